## Doubts after a restore.

peer-no-answer = { $peer } doesn’t answer. If it restored a backup from before you connected, it no longer knows you. Ask it first: a thief of its backup can also show you its code.
    .try = if it says so: allod peer forget { $peer }, then connect again
peer-state-paused = says it restored a backup
peer-state-contested = stopped: two computers using one name

## Output.

calls-itself = { $name } (not checked)
peer-account-set = { $has-account ->
    [yes] { $peer } now has the account { $account }.
   *[no] { $peer } no longer has an account.
 }
peer-self-named = { $peer } may be a name they chose themselves, so you can’t use it with --about. Check who they are, then set their account.
    .try = allod peer account { $id } ACCOUNT
peer-column-account = Account
peer-column-id = Id
peer-column-customer = Customer number
peer-customer-set = { $has-number ->
    [yes] { $peer } now has the customer number { $number }.
   *[no] { $peer } no longer has a customer number.
 }
peer-customer-words = { $peer } connected by using your counter code or choosing an offer, which anyone can do. Does the customer you have in mind see these six words: { $words }?
peer-customer-number = { $peer } connected by using your counter code, which anyone can do. Does the receipt of the customer you have in mind show No. { $number }?
sync-started = { $has-peer ->
    [yes] Contacting { $peer }.
   *[no] Contacting everyone you’re connected with.
 }
peer-state-paired = connected
peer-state-visited = in touch when something changes
peer-column-next-visit = Next contact by
peer-state-offline = offline
peer-state-unreached = not reached
peer-state-unanswered = hasn’t responded
peer-state-pending = not confirmed yet
peer-state-frozen = stopped: your histories differ
peer-state-older = stopped: your data is an older version
peer-state-restored = paused after a restore
peer-state-closed = disconnected
peer-by-code = You connected by using a counter code or choosing an offer. Before the company links an account, both sides compare these six words: { $words }
