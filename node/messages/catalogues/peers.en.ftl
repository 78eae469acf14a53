## Doubts after a restore.

doubt-paused = { $peer } says it restored its data from a copy. In case that copy was stolen, it gets nothing from you until { $at }.
    .try = wait, or ask { $peer } whether it did this, then: allod resume { $peer }
doubt-backup-waits = A computer says it is { $peer }, restored from a copy that last heard from you on { $at }. It gets nothing unless you say yes.
    .try = ask { $peer } whether it did this, then: allod resume { $peer } --backup
doubt-rival-let-in = On { $at } two computers said they were { $peer }, and a restored copy has since taken its place. If you do nothing, it gets what you lend within three days.
    .try = ask { $peer }; if a copy was stolen: allod forget { $peer }
doubt-rival = On { $at } a second computer said it was { $peer }, and did not take its place. Somebody may have a copy of that data.
    .try = ask { $peer }; if a copy was stolen: allod forget { $peer }
doubt-contested = Two computers say they are { $peer }. Nothing more is shared with either of them.
    .try = allod forget { $peer }, then connect again; if nothing was stolen, { $peer } can restore once more and ask for your yes
doubt-we-are-older = Your data here is an older copy than the one { $peer } knows. { $peer } may still read what you lent from the newer copy, even if it is not listed here.
    .try = use the newer copy of your data, if you have it; else allod forget { $peer }, which stops the reading once { $peer } is reached
doubt-we-are-replaced = { $peer } says that another computer has taken your place with a copy of your data. Nothing more is shared with { $peer }.
    .try = tell { $peer } to end the connection, type allod forget { $peer }, then connect again
doubt-we-are-contested = { $peer } has met two computers that say they are you, and shares nothing more with either.
    .try = stop Allod on your old computer, type allod forget { $peer }, then connect again
doubt-we-have-a-rival = On { $at } { $peer } met a second computer that said it was you. That computer has a copy of your data.
    .try = if it is yours, allod stop on the one that you no longer use; if not: allod forget { $peer }, then connect again
doubt-we-are-paused = Because you restored your data, { $peer } lends you nothing until { $at }.
    .try = wait, or tell { $peer } that it was you: it can end the pause
doubt-we-are-connected = { $peer } is still connected to another computer of yours, and does not let this one in.
    .try = allod stop on your old computer; if that one is not running, tell { $peer }
doubt-we-need-a-yes = { $peer } has to say yes to this copy of your data: it is very old, was restored too often, or is in use elsewhere.
    .try = tell { $peer } that it was you, and leave Allod running
peer-paused = { $peer } says it restored its data from a copy, and gets nothing from you for now.
    .try = allod resume { $peer }
contested = Nothing more is shared with { $peer }: its data or yours is in use on two computers.
    .try = allod peers show { $peer }
no-backup-waits = No restored copy of { $peer } is waiting for your yes.
    .try = allod peers show { $peer }
told-paused = { $peer } gets this later: it says it restored its data from a copy, so what you lend it is paused.
    .try = allod peers show { $peer }
told-contested = { $peer } does not get this: its data or yours is in use on two computers.
    .try = allod peers show { $peer }
peer-state-paused = paused: it restored a copy
peer-state-contested = stopped: two computers in one name
event-doubt = a second computer says it is { $peer }, or you; allod peers show tells more
log-doubt-lifted = ended the pause after a restore
log-doubt-rival = met a second computer that used the other side's name
log-doubt-paused = paused lending, because the other side restored a copy
log-doubt-contested = stopped sharing, because two computers used the other side's name

## Errors.

no-peer = You are not connected with anyone called "{ $name }".{ $has-nearest ->
    [yes] {" "}Did you mean { $nearest }?
   *[no] {""}
 }
    .try = allod peers
bad-petname = You cannot use "{ $name }" as a name. A name is short, has no slash, does not begin like an id (a-, g-), and is not "everybody" or "nobody".
    .try = a short name, for example acme
petname-taken = You already call someone else "{ $name }".
    .try = allod peers
older-copy = Your data here is an older copy than the one { $peer } knows, so nothing more is shared with it.
    .try = the newer copy of your data, if you have it; else allod forget { $peer }, then connect again
forked = You and { $peer } have different histories. Both are kept, and nothing more is shared.
    .try = allod forget { $peer }, and ask the other side to do the same; then connect again
peer-closed = You and { $peer } are no longer connected.
    .try = allod invite
peer-too-old = { $peer } uses an older Allod that cannot read this. Nothing was sent.
    .try = ask them to update Allod, then try again
peer-restored = Your data was restored from a copy, so what you lend { $peer } is paused.
    .try = allod resume { $peer }
not-heard-yet = You have not heard from { $peer } since your data was restored. It may know of changes that your copy lacks.
    .try = again when { $peer } is online (allod peers)
not-suspended = Nothing that you lend { $peer } is paused.
    .try = allod grants --given { $peer }
peer-pending = You are not connected with { $peer } yet. You must both confirm the six words.
    .try = allod invite

## Output.

no-peers = You are not connected with anyone yet.
calls-itself = { $name } (not checked)
unproven = It calls itself { $name }; nobody has checked this.
about-peer = This is about { $peer }.
online = online
never-seen = not seen yet
bad-account = An account cannot be called "{ $account }": --about uses that word for all customers, or for none.
    .try = the same command with the customer’s number
only-companies-accounts = Only a company gives accounts to its customers.
    .try = allod peers rename OLD NEW
peer-account-set = { $has-account ->
    [yes] { $peer } now has the account { $account }.
   *[no] { $peer } has no account now.
 }
peer-self-named = { $peer } may be a name that they chose themselves, so --about does not take it. Make sure who they are, and give them their account.
    .try = allod peers account { $id } ACCOUNT
peer-column-account = Account
peer-column-id = Id
peer-column-customer = Customer number
peer-customer-set = { $has-number ->
    [yes] { $peer } now has the customer number { $number }.
   *[no] { $peer } has no customer number now.
 }
peer-customer-words = { $peer } came by your counter code or by choosing an offer, which anybody can do. Does the customer whom you mean see these six words: { $words }?
help-peers-customer = For a company: links a customer to one of your customer numbers, which they never see
help-peers-customer-peer = The customer’s id or name
help-peers-customer-number = The number, as your files and systems write it
help-peers-customer-remove = Take the number away; their records stay theirs
page-company-account = Their account with you is { $account }.
page-company-self-named = They may have chosen their present name themselves. Records are filed only under an account, or under a name that you typed.
help-peers-account = For a company: sets a customer’s account, which --about takes
help-peers-account-peer = The customer’s name or id
help-peers-account-account = The account, as your files write it
help-peers-account-remove = Take the account away; their records stay theirs
peer-renamed = { $old } is now called { $new } on this computer.
sync-started = { $has-peer ->
    [yes] Contacting { $peer }.
   *[no] Contacting everyone you are connected with.
 }
no-grants-with = Nothing is lent between you and { $peer }.
peer-state-paired = connected
peer-state-visited = in touch when there is news
peer-column-next-visit = Next contact by
peer-state-offline = offline
peer-state-unreached = not reached
peer-state-unanswered = has not answered
peer-untold = { $peer } has not heard that it no longer gets { $things }: it was not reached since { $since }. { $reading ->
    [until] It can still read its copy, until { $until } at the latest.
    [over] Its time to read its copy ran out on { $until }.
   *[open] It can read its copy until it hears of this.
 }
    .try = leave Allod running, and it keeps trying; if they have moved, ask them for a new invitation, then: allod accept --moved { $peer }
peer-state-pending = not confirmed yet
peer-state-frozen = stopped: your histories differ
peer-state-older = stopped: your data is an older copy
peer-state-restored = paused after a restore
peer-state-closed = disconnected
kind-person = person
kind-vendor = company
kind-agent = assistant
peer-unreachable = no answer at any of its addresses
peer-refused = a computer at its address answered but did not recognise you
concern-clock-ahead = The clock of { $peer } is { $count } minutes ahead of yours. Taking back still works, but you may lose access to what it lends you.
    .try = check the date and time on this computer; if they are right, tell { $peer }
concern-clock-behind = The clock of { $peer } is { $count } minutes behind yours. Taking back still works, but it may lose access to what you lend.
    .try = check the date and time on this computer; if they are right, tell { $peer }
concern-false-claim = { $peer } claimed that your data here is an older copy, and could not prove it. The claim was ignored.
    .try = ask { $peer } why; if you no longer trust it, allod forget { $peer }
concern-old-keys = The keys that you share with { $peer } are { $count } days old. They should change every month.
    .try = allod sync { $peer }; if the keys stay old, ask it to update its program
peer-by-code = You are connected by a counter code or a chosen offer. Before the company links an account, both sides compare these six words: { $words }
concern-over-quota = The disk is nearly full, and { $peer } has used up its share. What it sends now has to wait.
    .try = make room on this disk
concern-older = { $peer } uses an older Allod that cannot read something you sent. It will be read after an update.
    .try = ask them to update Allod
concern-newer = { $peer } sent something that your Allod is too old to read. It is kept until you update.
    .try = update Allod
peer-misbehaved = it sent something that breaks the rules, and Allod refused it

## Events and history.

event-peer-online = { $peer } is online
event-peer-offline = { $peer } is offline
event-closed = you and { $peer } are no longer connected
event-forked = nothing more is shared with { $peer }: your histories differ
event-peer-restored = { $peer } restored its data from a copy
event-resumed = { $peer } gets its things again
event-notice = { $peer } sent a notice; allod log shows it
log-profile = changed name or addresses; calls itself { $name } (not checked)
log-mailbox = started again; calls itself { $name } (not checked)
log-resumed = listed what is still open after a restore
log-closed = disconnected
log-rekey = a step of the monthly change of keys
log-speaks = said what its version of Allod can read
log-too-old = cannot read message { $seq } until Allod is updated
log-dropped = received message { $seq } but will not act on it
log-breach = reported a data leak ({ $selectors }): “{ $text }”

## Help.

help-peers = Lists the companies and people that you are connected with
help-peers-show = Shows the details of one of them
help-peers-rename = Changes what you call one of them
help-peers-rename-old = The current name
help-peers-rename-new = The new name
help-sync = Sends and fetches changes now

## The page, where the other side is a person.

page-untold-do-person = Allod keeps trying while it runs. You can also tell { $peer } yourself. If they have a new computer or address, ask them for a new code.
page-calls-itself-person = They call themselves “{ $name }”; nobody has checked this.
page-company-it-asks-person = They ask for { $count ->
    [one] one thing
   *[other] { $count } things
 }.
page-company-away-person = <b>Can’t be reached { $since }.</b> What you change waits here and goes out when they can be reached again.
page-company-pending-person = <b>Not connected yet:</b> they have not said yes.
page-company-told-person = What they told you
page-company-rename-person = Call them something else
page-company-call-person = What do you want to call them?
page-gifts-title-person = What they lend you
page-held-lent-person = Lent to you. They can take it back.
page-give-back-what-person = Your copy is dropped, and they are told.
page-used-title-person = They used your things { $count ->
    [one] once
   *[other] { $count } times
 } in { $month }
page-used-what-person = What they used
page-used-counted-person = { $peer } counts this and signs it.
page-end-what-person = You take back whatever you lend, and { $peer } can’t ask you to lend anything again.
page-end-silence-person = { $peer } can’t ask you to lend anything again, unless you two reconnect.
page-take-back-nothing-new-person = From now on they get nothing new.
page-take-back-drop-person = They must drop their copy and say so. You see when they have.
page-may-remember-person = They may remember what they have already read.
page-taken-you-at-person = { $at }. They get nothing new.
page-taken-away-person = { $peer } can’t be reached now. They hear of this if they can be reached again.
page-taken-waiting-person = Waiting for { $peer } to say that the copy is dropped
page-taken-dropped-person = { $peer } says that the copy is dropped
page-taken-until-person = Usually within minutes. If they don’t answer, they may read their copy until { $day }.
page-ask-purpose-person = They want this { $purpose }.
page-ask-words-person = You compared the six words with them on { $day }.
page-ask-stays-needed-person = <b>Stays with you.</b> { $peer } says that this is needed.
page-ask-until-shorter-person = In 3 months. They can ask you again.
page-ask-once-person = They get this once, as it is now.
page-ask-reference-person = They keep no copy: each time they look, they ask this computer.
page-ask-may-remember-person = You can take it back at any time. From then on { $peer } gets nothing new. They may remember what they have already read.
page-lent-waits-person = They get this as soon as they can be reached.
page-lent-see-person = Each time they use something, you see it under <a href="/">Today</a>.
page-lent-has-person = They have { $count ->
    [one] it
   *[other] these { $count } things
 } now.
page-end-takes-person = You take back what { $peer } has. They must drop their copies of what you lent.

## A company's feed and systems

only-companies = This is for a company. This Allod belongs to a person.
    .try = allod --home FOLDER init --kind vendor
system-unknown = No system is called { $name }.
    .try = allod systems
system-name-taken = A system is already called { $name }.
    .try = allod systems
system-bad-name = "{ $name }" can't be the name of a system. Use up to 64 letters and digits, with - _ or . between them.
    .try = allod systems add crm
system-too-many = There are already { $most } systems, and there can't be more.
    .try = allod systems
feed-bad-cursor = This is not a cursor of the feed.
    .try = send the "cursor" of the feed's last answer, unchanged
feed-old-cursor = This cursor is from before a restore, or from another company. Nothing was confirmed.
    .try = read the feed again from its beginning
