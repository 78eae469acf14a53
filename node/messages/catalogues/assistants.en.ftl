## Errors.

agent-unknown = No assistant called "{ $name }" is connected.
    .try = allod agent list
agent-name-taken = The name "{ $name }" is already in use.
    .try = the same with another name
agent-too-many = You can connect at most { $most } assistants.
    .try = allod agent remove NAME
agent-terms = { $peer } is an assistant. It borrows only what it asked for, without a copy, and for 24 hours at most.
    .try = let it ask, then: allod answer ASK
agent-no-values = You have saved none of what { $peer } asks for.
    .try = allod asks show { $ask }
agent-not-mcp = This command is for your assistant’s program, and what it received was not MCP.
    .try = allod agent show NAME
node-agent-gate = You must type your passphrase for this, so that no assistant can do it in your place.
    .try = the same in a terminal, or on the page: allod open
node-agent-unprotected = Choose a passphrase first. Without one, an assistant could read everything without asking.
    .try = allod passphrase
node-agent-file = No assistant can connect while Allod takes your passphrase from a file, because it could read that file.
    .try = remove the file, then start Allod (and install its service) again without --passphrase-file
node-agent-keyring = No assistant can connect while this computer keeps your passphrase. Turn off “Open Allod when I log in” in Settings.
    .try = allod open
node-agent-where = Name the company that runs the assistant, in at most { $most } characters.
    .try = the same with --runs-at COMPANY, or --runs-at "this machine"
node-agent-keeps-passphrase = You need a passphrase for as long as an assistant is connected.
    .try = allod agent remove NAME
node-vault-swapped = The file with your keys was replaced by another one while Allod was running.
    .try = put your own file "vault" back, or use a copy of your data: allod restore FILE

## Output.

agent-none = No assistant is connected.
    .try = allod agent add "My assistant" --runs-at "this machine"
agent-added = { $peer } can now ask you for things. Nothing is lent yet.
agent-added-gate = From now on Allod asks for your passphrase each time, except for status, stop, lock, decline and revoke. Never type it into a chat.
agent-runs-here = It runs on this computer.
agent-runs-there = What it reads goes to { $company }, the company that runs it.
agent-see-reads = What it read this week: allod used { $quoted } --since 7d
agent-lines-files = For Claude Desktop (claude_desktop_config.json), Cursor or LM Studio (mcp.json):
agent-lines-code = For VS Code (.vscode/mcp.json):
agent-lines-terminal = For Claude Code or Codex, type its line once:
agent-lines-restart = Close your assistant and open it again after you have saved the lines.
agent-sandbox = If it runs in a sandbox, it needs only the folder of { $socket }
agent-remove-ask = Disconnect { $peer } and take back all that it has?
agent-removed = { $peer } is disconnected. It can no longer ask or read.
agent-would-get = { $peer } could read exactly this, until { $until }:
agent-quoted = “{ $reason }”
agent-own-words = These are its own words. Allod can’t check them.
agent-longer-ask = Lend to { $peer } for more than an hour, until { $until }?
agent-lent = { $peer } can read this until { $until }. To end it sooner: allod revoke { $quoted }
agent-revoke-ask = Take back everything that you lend to { $peer }?
agent-status = An assistant is connected, so most commands ask for your passphrase.

## The page.

agent-yours = Your assistant
agent-my = My assistant
agent-connect = Connect an assistant
agent-connect-lead = It can then ask you for things, as a company does. It sees only what you lend it, for an hour, and you see each time it reads.
agent-not-yet = You can’t connect an assistant yet
agent-name = What do you call it?
agent-where = Where does it run?
agent-here = On this computer
agent-here-means = What it reads stays here, unless it sends it on.
agent-there = At a company
agent-there-means = What it reads goes to that company. Most assistants work this way.
agent-whose = Which company?
agent-whose-why = Allod shows it each time the assistant asks.
agent-more-often = From now on Allod asks for your passphrase more often
agent-more-often-when = When you open this page, before you lend to your assistant, and before another program on this computer may look in. So no program can say yes in your place.
agent-wrong = That is not your passphrase. Is Caps Lock on?
agent-door = Type your passphrase
agent-door-why = An assistant is connected, so Allod checks that it is you who opens this page.
agent-keyring-means = While this is on, no assistant can connect.
agent-lines = Copy these lines into your assistant
agent-lines-lead = They tell it where Allod is. There is no password in them.
agent-lines-file = Into its settings file
agent-lines-where = Where is that file?
agent-lines-where-is = In Claude Desktop, open Settings, Developer, Edit Config. In LM Studio, open Program, Install, Edit mcp.json. For Cursor, it is .cursor/mcp.json in your home folder. If something is in it already, add only the 4 lines from “allod” on, with a comma between the entries.
agent-lines-typed = It runs in a terminal
agent-lines-again = Show the lines for its settings
agent-ready = Allod is ready
agent-waiting = Waiting for { $peer }
agent-connected = Connected
agent-connected-then = Ask it something, and it asks you for what it needs.
agent-asks = { $peer } asks for { $count } { $count ->
        [one] thing
       *[other] things
    }, for { $minutes ->
        [60] an hour
        [1] a minute
       *[other] { $minutes } minutes
    }
agent-label-regular = Regular payments
agent-label-months = Spending and income by month
agent-label-month = Spending by category, { $month }
agent-summary-regular = Regular payments as of { $day }, guessed from the imported payments, the dearest first:
agent-summary-months = Spending and income of the last 24 months as of { $day }, from the imported payments. A month may be incomplete, and transfers between own accounts are left out by a guess:
agent-summary-month = Spending in { $month } as of { $day }, from the imported payments. The month may be incomplete, and categories may be guessed:
agent-summary-none = None found.
agent-summary-more = and { $count } more.
agent-summary-sums = { $month } spent { $spent }, received { $earned }
agent-summary-weekly = “{ $name }” { $amount } { $every ->
        [1] a week
       *[other] every { $every } weeks
    }, next { $day }
agent-summary-paused = “{ $name }” { $amount } a month, { $every } times a year, next { $day }
agent-summary-monthly = “{ $name }” { $amount } { $every ->
        [1] a month
        [12] a year
       *[other] every { $every } months
    }, next { $day }
agent-exactly = Exactly this would go there
agent-stays = <b>Stays with you.</b> It has to do without.
agent-missing = You have not saved this. It has to do without.
agent-back = What it asks
agent-why = Why it asks
agent-how-long = How long?
agent-hour = { $minutes ->
        [60] An hour
        [1] A minute
       *[other] { $minutes } minutes
    }, until { $until }
agent-hour-then = Then it ends by itself.
agent-tonight = Until tonight
agent-as-asked = Until { $until }, as it would like
agent-tomorrow = { $clock } tomorrow
agent-longer-then = Allod asks you once more before it begins.
agent-longer-do = Yes, lend for that long
agent-any-time = You can take it back at any time.
agent-keeps-here = It may keep what it has read.
agent-keeps-there = { $company } may keep what it has read.
agent-passphrase-why = This shows that the yes comes from you, and not from a program. You don’t need it to say no.
agent-go-on = It is lent. Tell your assistant to continue.
agent-read = { $peer } read { $count ->
        [0] nothing
        [one] 1 thing
       *[other] { $count } things
    } in 7 days
agent-has = { $count ->
        [0] It has nothing now.
        [one] It has 1 thing until { $until }.
       *[other] It has { $count } things until { $until }.
    }
agent-read-at = { $count ->
        [0] Not read yet
        [one] Read once: { $when }
       *[other] Read { $count } times, last: { $when }
    }
agent-take-back = { $count ->
        [one] Take it back now
        [2] Take both back now
       *[other] Take back all { $count } now
    }
agent-taken-back = You took everything back.
agent-days = The last 7 days
agent-did-read = It read { $things } ({ $count ->
        [one] once
       *[other] { $count } reads
    }).
agent-was-refused = It asked for { $things }. You said no.
agent-end = Disconnect from { $peer }
agent-end-means = It can’t ask for anything again, and its loans end at once. Your chats with it stay where they are.
agent-end-do = Disconnect

## Help.

help-agent = Connects your AI assistant, which then borrows like a company
help-agent-add = Connects an assistant and prints the lines for its settings
help-agent-add-name = What you call it
help-agent-add-runs-at = The company that runs its model, or "this machine"
help-agent-list = Lists your assistants
help-agent-show = Prints the lines for its settings again
help-agent-show-name = The name of the assistant
help-agent-remove = Disconnects an assistant and takes back all that it has
help-agent-remove-name = The name of the assistant
help-mcp = The MCP server that your assistant starts by itself
help-mcp-name = The name under which you added the assistant
help-mcp-socket = Its socket, if a sandbox shows it at another place
help-used-since = Only from this time on: a date, or a duration such as 7d
