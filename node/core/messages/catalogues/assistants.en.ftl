## Errors.

agent-unknown = No assistant called "{ $name }" is connected.
    .try = allod assistant list
agent-name-taken = The name "{ $name }" is already in use.
    .try = the same command with a different name
agent-too-many = You can connect up to { $most } assistants.
    .try = allod assistant remove NAME
agent-terms = { $peer } is an assistant. It can only borrow what it asked for, without a copy, and for up to 24 hours.
    .try = let it ask, then: allod request answer ASK
node-agent-gate = You need to enter your passphrase for this, so that an assistant can’t do it for you.
    .try = the same command in a terminal, or on the page: allod open
node-agent-unprotected = Choose a passphrase first. Without one, an assistant could read everything without asking.
    .try = allod passphrase
node-agent-file = Assistants can’t connect while Allod gets your passphrase from a file, because they could read that file.
    .try = remove the file, then start Allod (and install its service) again without --passphrase-file
node-agent-keyring = Assistants can’t connect while this computer stores your passphrase. Turn off “Unlock Allod when I log in” in Settings.
    .try = allod open
node-agent-where = Enter the company that runs the assistant, in { $most } characters or fewer.
    .try = the same command with --runs-at COMPANY, or --runs-at "this machine"
node-agent-keeps-passphrase = You need a passphrase for as long as an assistant is connected.
    .try = allod assistant remove NAME
node-vault-swapped = The file containing your keys was replaced while Allod was running.
    .try = put your original "vault" file back, or restore a backup: allod backup restore FILE

## The page.

agent-where = Where does it run?
agent-label-regular = Regular payments
agent-label-months = Spending and income by month
agent-label-month = Spending by category, { $month }
