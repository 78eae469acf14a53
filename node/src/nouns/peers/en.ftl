## Doubts after a restore.

doubt-paused = { $peer } says it restored its data from a copy. In case that copy was stolen, it gets nothing from you until { $at }.
    .try = wait, or ask { $peer } whether it did this, then: allod resume { $peer }
doubt-backup-waits = A computer says it is { $peer }, restored from a copy that last heard from you on { $at }. It gets nothing unless you say yes.
    .try = ask { $peer } whether it did this, then: allod resume { $peer } --backup
doubt-rival = On { $at } a second computer said it was { $peer }, and was turned away. Somebody may have a copy of that data.
    .try = ask { $peer }; if a copy was stolen: allod forget { $peer }
doubt-contested = Two computers say they are { $peer }. Nothing more is shared with either of them.
    .try = allod forget { $peer }, then connect again; if nothing was stolen, { $peer } can restore once more and ask for your yes
doubt-we-are-replaced = { $peer } says that another computer has taken your place with a copy of your data. Nothing more is shared with { $peer }.
    .try = tell { $peer } to end the connection, type allod forget { $peer }, then connect again
doubt-we-are-contested = { $peer } has met two computers that say they are you, and shares nothing more with either.
    .try = stop Allod on your old computer, type allod forget { $peer }, then connect again
doubt-we-have-a-rival = On { $at } { $peer } turned away a second computer that said it was you. That computer has a copy of your data.
    .try = if it is your new computer: allod stop; if not: allod forget { $peer }, then connect again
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
resume-ask-sure = Are you sure that this is { $peer }? It gets all that you lend it.
resume-backup-done = { $peer } is let in the next time it connects.
peer-state-paused = paused: it restored a copy
peer-state-contested = stopped: two computers in one name
event-doubt = a second computer says it is { $peer }, or you; allod peers show tells more
log-doubt-lifted = ended the pause after a restore
log-doubt-rival = turned away a second computer that used the other side's name
log-doubt-paused = paused lending, because the other side restored a copy
log-doubt-contested = stopped sharing, because two computers used the other side's name
help-resume-backup = Let in a restored copy of their data that is waiting for your yes

## Errors.

no-peer = No peer is called "{ $name }".{ $has-nearest ->
    [yes] {" "}Did you mean { $nearest }?
   *[no] {""}
 }
    .try = allod peers
bad-petname = "{ $name }" cannot be a peer's name: it is empty, too long, holds a slash or a control character, begins like an id, or means everybody or nobody.
    .try = a short name, for example acme
petname-taken = Another peer is called "{ $name }" already.
    .try = allod peers
older-copy = Your data here is an older copy than the one { $peer } knows, so nothing more is shared with it.
    .try = the newer copy of your data, if you have it; else allod forget { $peer }, then connect again
forked = { $peer } and this node know two different histories; both are kept, and nothing more is exchanged.
    .try = allod forget { $peer } on both sides, then pair again
peer-closed = The relationship with { $peer } is closed.
    .try = allod invite
peer-too-old = { $peer } uses an older Allod that cannot read this. Nothing was sent.
    .try = ask them to update Allod, then try again
peer-restored = This node was put back from a backup, and what you lend { $peer } is suspended.
    .try = allod resume { $peer }
not-heard-yet = { $peer } was not heard since this node was put back: it may have been told of changes that the backup does not hold.
    .try = the same again when { $peer } is online (allod peers)
not-suspended = Nothing that you lend { $peer } is suspended.
    .try = allod grants --given { $peer }
peer-pending = The pairing with { $peer } is not finished: both people must confirm it.
    .try = allod invite

## Output.

no-peers = You are connected with nobody yet.
calls-itself = { $name } (unproven)
unproven = It calls itself { $name }; nobody has checked this.
about-peer = This is about { $peer }.
online = online
never-seen = not seen yet
peer-renamed = { $old } is called { $new } here from now on.
sync-started = { $has-peer ->
    [yes] Syncing with { $peer }.
   *[no] Syncing with all peers.
 }
no-grants-with = Nothing is lent between you and { $peer }.
resume-ask = Lend this to { $peer } again?
resume-done = { $count } { $count ->
    [one] grant goes on
   *[other] grants go on
 }.
forget-ask = End the relationship with { $peer }, and all that is lent both ways?
forget-done = You and { $peer } are no longer connected.{ $count ->
    [0] {""}
   *[other] {" "}What you lent is taken back.
 }
peer-state-paired = paired
peer-state-pending = not confirmed yet
peer-state-frozen = stopped: it showed two histories
peer-state-older = stopped: your data is an older copy
peer-state-restored = restored: lending is suspended
peer-state-closed = closed
kind-person = person
kind-vendor = vendor
kind-agent = assistant
peer-unreachable = no answer at any of its addresses
peer-refused = it answered, and did not know this relationship
concern-clock-ahead = The clock of { $peer } is { $count } minutes ahead of yours. Taking back still works, but you may lose access to what it lends you.
    .try = check the date and time on this computer; if they are right, tell { $peer }
concern-clock-behind = The clock of { $peer } is { $count } minutes behind yours. Taking back still works, but it may lose access to what you lend.
    .try = check the date and time on this computer; if they are right, tell { $peer }
concern-false-claim = { $peer } claimed that your data here is an older copy, and could not prove it. The claim was ignored.
    .try = ask { $peer } why; if you no longer trust it, allod forget { $peer }
concern-old-keys = The keys that you share with { $peer } are { $count } days old. They should change every month.
    .try = allod sync { $peer }; if the keys stay old, ask it to update its program
concern-over-quota = The disk is nearly full, and { $peer } has used up its share. What it sends now has to wait.
    .try = make room on this disk
peer-misbehaved = what it sent does not hold, and was refused
peer-older = its Allod is too old to read something you sent; it will read it after an update
peer-newer = it sent something that your Allod is too old to read; update Allod to see it

## Events and history.

event-peer-online = { $peer } is online
event-peer-offline = { $peer } is offline
event-closed = the relationship with { $peer } is closed
event-forked = nothing more is shared with { $peer }: what it knows of your past and what this computer knows differ
event-peer-restored = { $peer } was put back from a backup and begins anew
event-resumed = what you lend { $peer } goes on
event-notice = { $peer } sent a notice; allod log shows it
log-profile = changed name or addresses; calls itself { $name } (unproven)
log-mailbox = started again; calls itself { $name } (unproven)
log-resumed = began anew after a restore, and said what goes on
log-closed = ended the relationship
log-rekey = a step of the monthly change of keys
log-speaks = said what its version of Allod can read
log-too-old = cannot read message { $seq } until Allod is updated
log-dropped = received message { $seq } but will not act on it
log-breach = reported a data leak ({ $selectors }): “{ $text }”

## Help.

help-peers = Who is paired with this node
help-peers-show = Everything about one peer
help-peers-rename = Gives a peer another name here
help-peers-rename-old = The name it has
help-peers-rename-new = The name it gets
help-sync = Syncs now, with all peers or with one
help-resume = Resumes the grants to a peer that were suspended, after showing what it would get
help-resume-more = A restore suspends all grants; they can be resumed once the peer was heard. A company's grants with a * from before records said whom they are about are suspended too: look at each customer's rows, and set what is missing with allod set RECORD --about PEER.
help-forget = Ends a relationship, and all that is lent both ways
help-forget-more = What was read before may be remembered.
