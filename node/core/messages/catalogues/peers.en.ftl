## Doubts after a restore.

doubt-paused = A device says it is { $peer }, restored from a backup. Unless the old device objects, it takes over on { $at }. Its six words: { $words }
    .try = wait, or ask { $peer } whether it did this, then: allod peer resume { $peer } --backup
doubt-restore-waits = A device says it is { $peer }, restored from a backup just before your update. Only your yes lets it in.
    .try = ask { $peer } whether it did this, then: allod peer resume { $peer } --backup
doubt-backup-waits = A computer says it is { $peer }, restored from a backup of { $at }. Only your yes or a verified website lets it in. Its six words: { $words }
    .try = ask { $peer } whether it did this, then: allod peer resume { $peer } --backup
doubt-claim-home-runs = On { $at }, someone restored a backup of { $peer }, whose old device still runs. The restored copy gets nothing.
    .try = if { $peer } did restore it, ask for its six words, then: allod peer resume { $peer } --backup --words "SIX WORDS"
doubt-claim-twice = A backup of { $peer } was restored more than once, most recently on { $at }. None of these copies gets anything.
    .try = if { $peer } did restore it, ask for its six words, then: allod peer resume { $peer } --backup --words "SIX WORDS"
doubt-claim-declined = You said no to a restored backup of { $peer } before. The copy that called on { $at } gets nothing.
    .try = if { $peer } did restore it, ask for its six words, then: allod peer resume { $peer } --backup --words "SIX WORDS"
doubt-claim-approved = You accepted the restored backup of { $peer }. It takes over the next time it connects.
    .try = leave Allod running; to change your mind: allod peer resume { $peer } --backup --decline
doubt-loans-ended = Your loans to { $peer } have ended, because both of you restored a backup.
    .try = lend again what you still want it to have: allod lend --help
doubt-rival = On { $at } a second computer said it was { $peer }, but didn’t take over. Someone may have a copy of that data.
    .try = ask { $peer }; if a copy of its data was stolen: allod peer forget { $peer }
doubt-contested = Two computers say they are { $peer }. Sharing with both has stopped.
    .try = allod peer forget { $peer }, then connect again; or { $peer } restores a backup and gives you its six words
doubt-we-are-older = Your data here is older than the version { $peer } last saw. { $peer } may still be able to read what you lent from the newer version, even if it isn’t listed here.
    .try = use the newer version of your data, if you have it; otherwise allod take-back { $peer }, which ends those loans too
doubt-we-are-replaced = { $peer } says another computer has taken your place using a copy of your data. Sharing with { $peer } has stopped.
    .try = tell { $peer } to end the connection, type allod peer forget { $peer }, then connect again
doubt-we-are-contested = { $peer } has heard from two computers claiming to be you, and has stopped sharing with both.
    .try = stop Allod on your old computer, type allod peer forget { $peer }, then connect again
doubt-we-have-a-rival = Someone has a copy of your data. It told { $peer } that it is you, as you learned on { $at }.
    .try = if it’s yours, run allod stop on the one you no longer use; if not, tell { $peer }, or: allod peer forget { $peer }, then connect again; a shop types allod code replace, and allod admin domain prove SITE --new-key
doubt-we-are-paused = Because you restored your data, { $peer } accepts nothing but take-backs from you until { $at }. Your six words: { $words }
    .try = wait, or tell { $peer } it was you, so it can accept you now
doubt-we-need-a-yes = Because you restored your data, { $peer } accepts nothing but take-backs from you until it has confirmed that it’s you. Your six words: { $words }
    .try = tell { $peer } it was you, and leave Allod running
doubt-we-need-words = { $peer } isn’t sure that this restored copy is you, and needs your six words: { $words }
    .try = give these words to { $peer }, and leave Allod running
contested = Sharing with { $peer } has stopped because its data or yours is in use on two computers.
    .try = allod peer show { $peer }
no-backup-waits = No restored backup from { $peer } is waiting for your approval.
    .try = allod peer show { $peer }
claim-needs-words = Allod can’t tell which device is { $peer }, so it needs the six words that the real one shows.
    .try = ask { $peer } for them, then: allod peer resume { $peer } --backup --words "SIX WORDS"
claim-words-differ = No restored backup of { $peer } has these six words.
    .try = check their spelling and order with { $peer }
claim-changed = Another restored backup of { $peer } has appeared since you looked. Nothing was confirmed.
    .try = allod peer show { $peer }
claim-unlisted = No restored backup of { $peer } has these six words so far. Check them with { $peer }. If they’re right, it will be accepted when it next connects.
delivery-paused = { delivery-word-queued }. { $peer } says it restored its data from a backup, and gets this once that’s confirmed.
    .try = allod peer show { $peer }
delivery-contested = { $peer } won’t get this because its data or yours is in use on two computers.
    .try = allod peer show { $peer }
delivery-paused-there = { delivery-word-queued }. { $peer } will accept this once it has confirmed your restore.
    .try = allod peer show { $peer }
delivery-relay = { delivery-keep-open } { $relay_count ->
    [0] No relay through which you reach { $peer } has it yet.
    [1] You reach { $peer } through { $relay }, which doesn’t have it yet.
   *[other] You reach { $peer } through { $relay }, which don’t have it yet.
 }
    .try = allod peer show { $peer }
delivery-login = { delivery-word-queued }. You reach { $peer } through { $relay }, whose proxy needs its password again.
    .try = allod relay login { $relay }
delivery-failing-relays = Allod can’t reach { $peer } through { $relay }.
event-restore-waits = there is news about a restore that concerns { $peer }; for details, see allod peer show NAME
event-doubt = a second computer says it is { $peer }, or you; for details, see allod peer show NAME
log-doubt-pause = paused or resumed lending after a restore
log-doubt-rival = heard from a second computer using the other side’s name
log-doubt-contested = stopped sharing, because two computers used the other side’s name

## Errors.

no-peer = You’re not connected with anyone called "{ $name }".{ $has-nearest ->
    [yes] {" "}Did you mean { $nearest }?
   *[no] {""}
 }
    .try = allod peer list
bad-petname = You can’t use "{ $name }" as a name. A name must be short. It can’t contain a slash, start like an ID (a-, g-), or be "everybody" or "nobody".
    .try = a short name, for example acme
petname-taken = You’re already using the name "{ $name }" for someone else.
    .try = allod peer list
older-copy = Your data here is older than the version { $peer } last saw, so sharing with it has stopped.
    .try = the newer version of your data, if you have it; otherwise allod peer forget { $peer }, then connect again
forked = You and { $peer } have different histories. Both have been kept, but sharing has stopped.
    .try = allod peer forget { $peer }, and ask the other side to do the same; then connect again
peer-closed = You and { $peer } are no longer connected.
    .try = allod peer invite
peer-too-old = { $peer } uses an older version of Allod that can’t read this. Nothing was sent.
    .try = ask them to update Allod, then try again
peer-restored = Your data was restored from a backup, so sharing with { $peer } is paused.
    .try = allod peer resume { $peer }
not-heard-yet = You haven’t heard from { $peer } since your data was restored. It may know about changes that aren’t in your backup.
    .try = again when { $peer } is online (allod peer list)
not-suspended = None of your loans to { $peer } are paused.
    .try = allod loans --given { $peer }
peer-pending = You’re not connected with { $peer } yet. You must both confirm the six words.
    .try = allod peer invite

## Output.

no-peers = You’re not connected with anyone yet.
unproven = It calls itself { $name }; nobody has checked this.
about-peer = This is about { $peer }.
online = online
never-seen = not seen yet
bad-account = An account can’t be called "{ $account }", because --about uses that word to mean all customers or none.
    .try = the same command with the customer’s number
only-companies-accounts = Only a company can give accounts to its customers.
    .try = allod peer rename OLD NEW
help-peer-customer = Link a customer to one of your company’s customer numbers, which they never see
help-peer-customer-peer = The customer’s ID or name
help-peer-customer-number = The number, as it appears in your files and systems
help-peer-customer-remove = Remove the number; their records stay theirs
page-company-account = Their account with you is { $account }.
page-company-self-named = They may have chosen their current name. Your files are only matched to an account or a name that you entered.
help-peer-account = Set a customer’s account at your company, for use with --about
help-peer-account-peer = The customer’s name or ID
help-peer-account-account = The account, as it appears in your files
help-peer-account-remove = Remove the account; their records stay theirs
peer-renamed = { $old } is now called { $new } on this computer.
no-grants-with = There are no loans between you and { $peer }.
peer-undelivered = { $peer } hasn’t been told that it no longer gets { $things }. { $status } { $reading ->
    [until] It can still read its copy until { $until } at the latest.
    [over] Its access to its copy ended on { $until }.
   *[open] It can read its copy until it hears about this.
 }
    .try = leave Allod running so it can keep trying; if they have moved, ask them for a new invitation, then: allod peer accept --moved { $peer }
peer-undelivered-relay = { peer-undelivered }
    .try = leave Allod running in case the relay comes back; if { $peer } has a new one: allod relay follow { $peer }
peer-undelivered-login = { peer-undelivered }
    .try = enter that password; allod relay list shows the command
peer-undelivered-paused = { peer-undelivered }
    .try = ask { $peer } whether it restored a backup, then: allod peer resume { $peer } --backup
peer-undelivered-online = { peer-undelivered }
    .try = leave Allod running for a few minutes; allod doctor checks whether this network lets it through
peer-undelivered-copy = { $peer } hasn’t confirmed to this copy of your data that it no longer gets { $things }. { $status }
    .try = look on the other copy, or run allod stop there and leave this one running
peer-undelivered-away = { delivery-word-queued }: Allod hasn’t reached it since { $since }.
kind-person = person
kind-company = company
kind-agent = assistant
peer-unreachable = couldn’t be reached
peer-refused = a computer at its address responded but didn’t recognise you
concern-clock-ahead = The clock used by { $peer } is { $count } minutes ahead of yours. Taking back still works, but you may lose access to what it lends you.
    .try = check the date and time on this computer; if they are right, tell { $peer }
concern-clock-behind = The clock used by { $peer } is { $count } minutes behind yours. Taking back still works, but it may lose access to what you lend.
    .try = check the date and time on this computer; if they are right, tell { $peer }
concern-false-claim = { $peer } claimed that your data here is an older version but couldn’t prove it. The claim was ignored.
    .try = ask { $peer } why; if you no longer trust it, allod peer forget { $peer }
concern-old-keys = The keys you share with { $peer } are { $count } days old. They change by themselves once you’re both online.
    .try = allod peer sync { $peer }; if the keys don’t change, ask it to update its software
concern-over-quota = The disk is nearly full, and { $peer } has used up its share. Anything it sends now will have to wait.
    .try = free up space on this disk
concern-older = { $peer } uses an older version of Allod that can’t read something you sent. It will be read once they update.
    .try = ask them to update Allod
concern-newer = { $peer } sent something that your Allod is too old to read. It will be kept until you update.
    .try = update Allod
peer-misbehaved = it sent something that breaks the rules, and Allod refused it

## Events and history.

event-peer-online = { $peer } is online
event-peer-offline = { $peer } is offline
event-closed = you and { $peer } are no longer connected
event-forked = sharing with { $peer } has stopped: your histories differ
event-peer-restored = { $peer } says it restored its data from a backup
event-resumed = your loans to { $peer } have resumed
event-notice = { $peer } sent a notice; see allod log
log-profile = changed name or addresses; calls itself { $name } (not checked)
log-hint-topic = sent its details again, with the same name and addresses; calls itself { $name } (not checked)
log-resumed = listed what is still active after a restore
log-closed = disconnected
log-close-repeated = repeated that the connection has ended
log-closed-automatically = disconnected automatically
log-closed-by-restore = disconnected automatically, since the restored backup is older than the company’s first answer
log-rekey = a step in the monthly key change
log-speaks = said what its version of Allod can read
log-too-old = can’t read message { $seq } until Allod is updated
log-dropped = received message { $seq } but won’t act on it
log-breach = reported a data leak ({ $selectors }): “{ $text }”

## Help.

help-peer = List, invite, verify, rename or forget those you’re connected with
help-peer-list = List the companies and people you’re connected with
help-peer-show = Show the details of one of them
help-peer-rename = Change what you call one of them
help-peer-rename-old = The current name
help-peer-rename-new = The new name
help-peer-sync = Send and fetch changes now

## The page, where the other side is a person.

page-company-call-person = What do you want to call them?
page-give-back-what-person = Your copy will be removed, and they’ll be told.
page-take-back-drop-person = They must delete their copy
page-taken-until-person = If they don’t respond, they may be able to read their copy until { $day }.
page-ask-once-person = They get this once, as it is now.

## A company's feed and systems

only-companies = This is only for companies. This Allod belongs to a person.
    .try = allod --home FOLDER init --kind company
system-unknown = There’s no system called { $name }.
    .try = allod admin system list
system-name-taken = There’s already a system called { $name }.
    .try = allod admin system list
system-bad-name = You can’t use "{ $name }" as a system name. Use up to 64 letters and digits, with - _ or . between them.
    .try = allod admin system add crm
system-too-many = You already have { $most } systems. That’s the limit.
    .try = allod admin system list
feed-bad-cursor = This isn’t a cursor for the feed.
    .try = send the "cursor" from the feed’s last response, unchanged
feed-old-cursor = This cursor is from before a restore, or from another company. Nothing was confirmed.
    .try = read the feed again from the beginning
