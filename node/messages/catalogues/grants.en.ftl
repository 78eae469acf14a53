## Errors.

no-such-grant = No loan has the id { $id }.
    .try = allod grants
no-grant = { $peer } does not lend you { $path }.
    .try = allod ask { $peer } { $path } --purpose PURPOSE
nothing-lent = { $has-selector ->
    [yes] You do not lend { $selector } to { $peer }.
   *[no] You lend nothing to { $peer }.
 }
    .try = allod access { $peer }
taken-back = { $peer } took back { $path } on { $at }.
    .try = allod grants --held { $peer }
several-purposes = { $peer } lends you { $path } for several purposes: { $purposes }. Say which one you read it for.
    .try = allod get { $path } --from { $peer } --purpose PURPOSE
other-purpose = { $peer } lends you { $path } for { $purposes }, not for { $purpose }.
    .try = allod ask { $peer } { $path } --purpose { $purpose }
given-back = You gave { $path } back to { $peer } on { $at }.
    .try = allod ask { $peer } { $path } --purpose PURPOSE
is-gift = { $peer } gave you { $path } to keep, so it is among your own records.
    .try = allod list { $kind }
only-companies-give = Only a company gives data away for good. You lend yours, and can take it back.
    .try = the same command without --mode give
gift-asked = You can only ask to borrow data, not to keep it.
    .try = the same command without --mode give
reserved-kind = Allod keeps your own affairs under "{ $kind }". They can't be asked for, lent or given.
    .try = keep what you want to lend under another name
own-grant = { $id } comes from you, so you can't give it back.
    .try = allod revoke { $id }
no-grant-of-record = { $peer } lends you nothing of { $record }.
    .try = allod list --from { $peer }
grant-is-over = Loan { $id } is over: { $state ->
    [revoked] it was taken back
    [given_back] it was given back
    [expired] it ended as agreed
   *[other] it ended
 }.
    .try = allod grants show { $id }
grant-expired = { $peer } lent you { $path } until { $at }. That time is over.
    .try = allod ask { $peer } { $path } --purpose PURPOSE, if you still need it
clocks-differ = You cannot read your copy, because the clock of { $peer } and yours are { $minutes } minutes apart.
    .try = check the date and time on this computer; if they are right, tell { $peer }
lease-over = You have not heard from { $peer } since { $heard }, so your copy could only be read until { $ended }.
    .try = allod peers show { $peer }
not-arrived = No value for { $path } has arrived from { $peer } yet.
    .try = allod sync { $peer }
no-live-answer = { $peer } must be online for you to read this, and did not answer.
    .try = allod peers show { $peer }
too-many-reads = You have read { $path } from { $peer } { $most } times in an hour. That is the limit.
    .try = again in an hour
bad-end = That date is in the past.
    .try = --until 30d
bad-lease = --lease must be between { $least_s } and { $most_s } seconds.
    .try = --lease 7d
no-lease = { $mode ->
    [give] --lease does not apply: what you give is theirs to keep.
    [once] --lease does not apply: what you lend once can be read until the loan ends.
   *[reference] --lease does not apply: in this mode they keep no copy.
 }
    .try = the same command without --lease, or with --mode follow
bad-selection = You can lend or ask for 1 to { $most } things at a time.
    .try = a path like contact/me/email, or transaction/*/amount for all amounts
lent-not-heard = You have not heard from { $peer } since your data was restored. It may have taken this back in the meantime.
    .try = again when { $peer } is online (allod peers)
cli-revoke-selectors-of-peer = { $grant } names a whole loan. To take back a part, name who has it.
    .try = allod revoke NAME PATH
cli-revoke-needs-peer = Say who you want to take { $path } back from.
    .try = allod grants --given, then allod revoke NAME { $path }

## Output.

leaving = This goes to { $peer }.
leaving-nothing-yet = (nothing yet; what you add later is sent too)
leaving-more = and { $count } more
leaving-more-at-least = and at least { $count } more
leaving-purpose = for: { $purpose }
leaving-until = until: { $until }
leaving-no-end = until: you take it back
leaving-mode-follow = If you change these, { $peer } gets the new version too.
leaving-mode-once = { $peer } gets these as they are now, and no later change.
leaving-mode-reference = { $peer } keeps no copy and asks this computer each time. It can still write down what it reads.
grant-ask = Lend this to { $peer }?
grant-done = Lent to { $peer } until you take it back: { $selectors } ({ $grant }).
grant-done-until = Lent to { $peer } until { $until }: { $selectors } ({ $grant }).
grant-take-back = To take it back: allod revoke { $grant }
leaving-mode-give = { $peer } keeps these for good and gets later changes too. You can stop the changes, but take nothing back.
gift-no-end = until: you stop it
gift-ask = Give this to { $peer } for good?
gift-done = Given to { $peer } to keep: { $selectors } ({ $grant }).
gift-needs-yes = It counts for { $peer } only once it is accepted there. To see whether it is refused: allod grants show { $grant }
gift-not-taken = { $peer } takes no such gifts from you. It refused this one and kept nothing of it. Once it has accepted them, give it again.
gift-stop = To stop later changes: allod revoke { $grant }
gift-stopped = { $peer } gets no more changes of { $things }, and keeps what has arrived.
gift-refused = You no longer get { $things } from { $peer }.
gift-stays = What has arrived stays yours. To remove it too: allod give-back { $grant } --remove
gift-removed = { $count ->
    [0] Nothing of it was left to remove.
    [1] 1 value was removed.
   *[other] { $count } values were removed.
 }
give-back-done = You gave { $things } back to { $peer }, and can no longer read it.
give-back-told = { $peer } has been told.
give-back-queued = { $peer } will be told as soon as possible.
access-given = You gave { $thing } to { $peer } to keep.
access-given-to-us = { $peer } gave you { $thing } to keep.
gift-direction-given = you give
gift-direction-held = given to you
grant-state-returned = given back
grant-state-refused = refused
grant-state-stopped = stopped
mode-give = to keep, with later changes
revoke-ask = Take all of this back from { $peer }?
revoke-done = { $peer } no longer gets { $things }.
revoke-done-undelivered = { $peer } does not get { $things }: nothing had been sent yet.
revoke-still-lent = { $peer } can still read { $thing }, since you lent it twice.
    .try = allod revoke { $grant }
revoke-heard = { $peer } has been told. It has not yet said that it dropped its copy.
revoke-purge-confirmed = { $peer } has been told, and says that it dropped its copy.
revoke-away = { $peer } is offline. { $has-until ->
    [yes] It can read its copy until { $until } at the latest.
   *[no] It hears of this only if it can be reached again, so leave Allod running.
 }
revoke-kept = { $peer } has not received this yet. A market says that it has it for when they are back. { $has-until ->
    [yes] Until then they can read their copy, until { $until } at the latest.
   *[no] They hear of it once they fetch it.
 }
revoke-unanswered = { $peer } is online, but has not confirmed this yet. { $has-until ->
    [yes] It can read its copy until { $until } at the latest.
   *[no] {""}
 }
revoke-untold = { $peer } can't be told: your data is an older copy than the one it knows. { $has-until ->
    [yes] It can read its copy until { $until } at the latest.
   *[no] It keeps its copy.
 }
    .try = allod forget { $peer }, and ask the other side to do the same
revoke-limits = { $peer } may remember what it read before.
revoke-downloaded = { $peer } downloaded some of this as a file, which may remain. Its Allod asks it to delete that file, but can’t do so itself.
used-downloaded = { $count ->
        [one] downloaded as a file, once
       *[other] downloaded as a file, { $count } times
    }
page-downloaded = { $peer } downloaded { $things } as a file, last on { $day }.
page-downloaded-remains = Such a file may remain after you take back. Its Allod then asks it to delete it, but can’t do so itself.
page-happened-downloaded = { $peer } downloaded { $things } as a file.
no-grants = Nothing is lent, by you or to you.
no-use = No use has been reported.
no-access = Nobody gets { $thing } now.
access-has = { $peer } gets { $thing } { $has-until ->
    [yes] until { $until }.
   *[no] until you take it back.
 }
access-suspended = { $peer } has { $thing }, and gets nothing newer: what you lend it is paused.
access-had = { $peer } had { $thing } until { $ended } and may remember it.
access-had-and-has = { $peer } had { $thing } until { $ended } and may remember it. It has not yet said that it dropped its copy.
access-untold = { $peer } has not been told that it no longer gets { $thing }. { $reading ->
    [until] It can still read its copy, until { $readable } at the latest.
    [over] Its time to read its copy ran out on { $readable }.
   *[open] It can read its copy until it hears of this.
 }
access-ended-early = { $peer } had { $thing } and may remember it. The clock of this computer ran ahead, which ended the loan before { $until }. You can lend it again.
access-held = { $peer } lends you { $thing }.
used-by-them = read { $count } { $count ->
    [1] time
   *[other] times
 }
used-kept = kept in its own database; what is read there is not counted
used-kept-by-us = kept in your own database; what is read there is not counted
used-by-us = you read it { $count } { $count ->
    [1] time
   *[other] times
 }
purge-confirmed = dropped, they say
purge-said = { $peer } said on { $at } that it dropped its copy.
purge-not-said = { $peer } has not yet said that it dropped its copy.{ $has-until ->
    [yes] {" "}It can read it until { $until } at the latest.
   *[no] {""}
 }
purge-untold = not told yet
purge-unconfirmed-untold = { $peer } has not been told yet. { $reading ->
    [until] It can still read its copy, until { $readable } at the latest.
    [over] Its time to read its copy ran out on { $readable }.
   *[open] It can read its copy until it hears of this.
 }
purge-heard = told, not confirmed in writing
purge-lost = lost in a restore, not confirmed
purge-unconfirmed-heard = { $peer } has been told, but has not confirmed in writing that it dropped its copy.
purge-unconfirmed-lost = Since its data or yours was restored, { $peer } has no record of this. It has not confirmed that it dropped its copy, and may still have one elsewhere.
purge-by-us = you dropped it
purge-awaited = not yet dropped
purge-none = {""}
direction-given = you lend
direction-held = lent to you
grant-state-active = active
grant-state-suspended = paused
grant-state-revoked = taken back
grant-state-expired = ended as agreed
grant-state-early = ended early by a wrong clock
mode-follow = with later changes
mode-once = as it is now
mode-reference = read here each time

## Events and history.

event-granted = lent between you and { $peer }: { $selectors } ({ $grant })
event-revoked = taken back between you and { $peer }: { $selectors } ({ $grant })
event-gave-back = given back between you and { $peer }: { $selectors } ({ $grant })
event-purged = { $peer } says that it dropped its copy ({ $grant })
event-used = { $peer } read { $path } ({ $grant })
event-kept = { $peer } keeps { $path } in its own database; what is read there is not counted ({ $grant })
log-kept = kept in its own database: { $selectors }; what is read there is not counted
log-used-and-kept = used { $selectors } ({ $count } { $count ->
    [1] time
   *[other] times
 }), and kept in its own database: { $kept }; what is read there is not counted
log-granted = lent { $selectors }, for { $purpose }, { $mode ->
    [follow] with later changes
    [once] as it is now
   *[reference] to be read here each time
 }
log-keys = new keys for { $selectors }
log-cells = { $count } { $count ->
    [1] value
   *[other] values
 } of { $selectors }{ $gone ->
    [0] {""}
   *[other] {" "}({ $gone } removed)
 }
log-revoked = took back { $selectors }
log-expired = said that the loan of { $selectors } is over
log-gave-back = gave back { $selectors }
log-gift = gave { $selectors } to keep
log-gift-stopped = stopped sending changes of { $selectors }
log-gift-refused = refused any more of { $selectors }
log-gift-ended = expects no more changes of { $selectors }
log-purged = dropped its copy of { $selectors }
log-purged-cells = dropped the removed values of { $selectors }
log-read = asked to read { $selectors }
log-served = answered with the value of { $selectors }
log-served-nothing = answered that { $selectors } is empty
log-served-refused = refused to answer for { $selectors }
log-served-too-many = refused: too many reads of { $selectors }
log-used = used { $selectors } ({ $count } { $count ->
    [1] time
   *[other] times
 })

## Help.

help-grant = Lends things to a company or a person, after showing them
help-grant-lease = How long they can read their copy while you are offline [default: 7d]
help-grants = Lists what you lend and what is lent to you
help-grants-given = Only what you lend
help-grants-held = Only what is lent to you
help-grants-show = Shows one loan, its history and how it was used
help-used = Shows what others say that they used
help-revoke = Takes back one loan, single things, or everything that someone has
help-revoke-target = The id of a loan, or the name of who has it
help-revoke-more = Once the command ends, they get nothing new, even after a power cut. They may remember what they have already read.
help-grant-mode = follow (later versions too), once (this version), reference (each reading asks), give (from a company, to keep) [default: follow]
help-give-back = Gives back what you were lent, or refuses what a company gives
help-give-back-remove = Also remove the values that were given, except those you changed
help-access = Shows who has a thing, or what you and someone lend each other
help-access-target = A path like contact/me/email, or the name of a company or a person
