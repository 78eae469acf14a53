## Errors.

no-such-grant = No grant has the id { $id }.
    .try = allod grants
no-grant = { $peer } lends you nothing at { $path }.
    .try = allod ask { $peer } { $path } --purpose PURPOSE
nothing-lent = { $has-selector ->
    [yes] { $peer } holds nothing of yours at { $selector }.
   *[no] { $peer } holds nothing of yours.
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
    .try = the same without --mode give
gift-asked = You can only ask to borrow data, not to keep it.
    .try = the same without --mode give
own-grant = { $id } comes from you, so you can't give it back.
    .try = allod revoke { $id }
no-grant-of-record = { $peer } lends you nothing of { $record }.
    .try = allod list --from { $peer }
grant-is-over = The grant { $id } is over: { $state ->
    [revoked] it was taken back
    [given_back] it was given back
    [expired] it ended as agreed
   *[other] it ended
 }.
    .try = allod grants show { $id }
grant-expired = What { $peer } lent at { $path } ended on { $at }, as agreed.
    .try = allod ask { $peer } { $path } --purpose PURPOSE, if you still need it
grant-not-yet = What { $peer } lends at { $path } begins on { $at }.
    .try = the same again then
lease-over = Nothing was heard from { $peer } since { $heard }, and the lease ended on { $ended }.
    .try = allod peers show { $peer }
not-arrived = { $peer } lends you { $path }, but it is empty or still on its way.
    .try = allod sync { $peer }
no-live-answer = This is read live, and { $peer } did not answer.
    .try = allod peers show { $peer }
too-many-reads = { $path } of { $peer } was read { $most } times within the hour, which is the most.
    .try = the same again in an hour
bad-end = That date is in the past.
    .try = --until 30d
bad-lease = A lease lasts from { $least_s } to { $most_s } seconds.
    .try = --lease 7d
no-lease = { $mode ->
    [give] What is given is theirs to keep, and has no lease.
    [once] What is lent once may be read until the grant ends, and has no lease.
   *[reference] What is read live is not kept, and has no lease.
 }
    .try = the same without --lease, or with --mode follow
bad-selection = One to { $most } selectors go into one ask or grant.
    .try = kind/id/field or kind/*/field, for example contact/me/email
lent-not-heard = { $peer } was not heard since this node was put back: what it lends may have been taken back meanwhile.
    .try = the same again when { $peer } is online (allod peers)
cli-revoke-selectors-of-peer = { $grant } is a grant, and is taken back whole.
    .try = allod revoke PEER SELECTOR
cli-revoke-needs-peer = { $path } is a field: say from whom to take it back.
    .try = allod grants --given, then allod revoke PEER { $path }

## Output.

leaving = This goes to { $peer }.
leaving-nothing-yet = (no value yet; values that come later go out too)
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
gift-direction-given = we give
gift-direction-held = they give
grant-state-returned = given back
grant-state-refused = refused
grant-state-stopped = stopped
mode-give = to keep, with later changes
revoke-ask = Take all of this back from { $peer }?
revoke-done = { $peer } no longer gets { $things }.
revoke-done-undelivered = { $peer } does not get { $things }: nothing of it had been sent.
revoke-still-lent = { $peer } still gets { $thing }, since you lent it twice.
    .try = allod revoke { $grant }
revoke-heard = { $peer } has been told. It has not yet said that it dropped its copy.
revoke-purge-confirmed = { $peer } has been told, and says that it dropped its copy.
revoke-away = { $peer } is offline. { $has-until ->
    [yes] It can read its copy until { $until } at the latest.
   *[no] It hears of this when it is back.
 }
revoke-unanswered = { $peer } is online, and has not said yet that it heard this. { $has-until ->
    [yes] It can read its copy until { $until } at the latest.
   *[no] {""}
 }
revoke-untold = { $peer } can't be told: your data is an older copy than the one it knows. { $has-until ->
    [yes] It can read its copy until { $until } at the latest.
   *[no] It keeps its copy.
 }
    .try = allod forget { $peer } on both computers
revoke-limits = { $peer } may remember what it read before.
no-grants = Nothing is lent, either way.
no-use = Nothing was read that anybody told of.
no-access = Nobody gets { $thing } now.
access-has = { $peer } gets { $thing } { $has-until ->
    [yes] until { $until }.
   *[no] until you take it back.
 }
access-suspended = { $peer } has { $thing }, and gets nothing newer: what you lend it is paused.
access-had = { $peer } had { $thing } until { $ended } and may remember it.
access-had-and-has = { $peer } had { $thing } until { $ended } and may remember it. It has not yet said that it dropped its copy.
access-held = { $peer } lends you { $thing }.
used-by-them = read { $count } { $count ->
    [1] time
   *[other] times
 }
used-kept = kept in their own database, where reads are not counted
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
purge-heard = told, not confirmed in writing
purge-lost = lost in a restore, not confirmed
purge-unconfirmed-heard = { $peer } has been told, but has not confirmed in writing that it dropped its copy.
purge-unconfirmed-lost = Since a backup was restored, { $peer } has no record of this. It has not confirmed that it dropped its copy, and may still have one elsewhere.
purge-awaited = not yet dropped
purge-none = {""}
direction-given = we lend
direction-held = they lend
grant-state-active = active
grant-state-suspended = waits for your word
grant-state-revoked = taken back
grant-state-expired = ended as agreed
mode-follow = with later changes
mode-once = as it is now
mode-reference = read here each time

## Events and history.

event-granted = lent between you and { $peer }: { $selectors } ({ $grant })
event-revoked = taken back between you and { $peer }: { $selectors } ({ $grant })
event-gave-back = given back between you and { $peer }: { $selectors } ({ $grant })
event-purged = { $peer } says that it dropped what was lent ({ $grant })
event-used = { $peer } read { $path } ({ $grant })
log-granted = lent { $selectors }, for { $purpose }, { $mode ->
    [follow] with later changes
    [once] as it is now
   *[reference] to be read here each time
 }
log-keys = fresh keys for { $selectors }
log-cells = { $count } { $count ->
    [1] value
   *[other] values
 } of { $selectors }{ $gone ->
    [0] {""}
   *[other] {" "}({ $gone } removed)
 }
log-revoked = took back { $selectors }
log-gave-back = gave back { $selectors }
log-gift = gave { $selectors } to keep
log-gift-stopped = stopped sending changes of { $selectors }
log-gift-refused = refused any more of { $selectors }
log-gift-ended = expects no more changes of { $selectors }
log-purged = dropped keys and copies of { $selectors }
log-purged-cells = dropped what was removed of { $selectors }
log-read = asked to read { $selectors }
log-served = answered with the value of { $selectors }
log-served-nothing = answered: nothing at { $selectors }
log-served-refused = refused to answer for { $selectors }
log-served-too-many = refused: too many reads of { $selectors }
log-used = used { $selectors } ({ $count } { $count ->
    [1] time
   *[other] times
 })

## Help.

help-grant = Lends fields to a peer; shows the values first
help-grant-lease = How long it may be read without hearing from you [else 7d]
help-grants = Every grant and its state
help-grants-given = What we lend
help-grants-held = What others lend us
help-grants-show = One grant, its entries and its uses
help-used = Uses that peers reported
help-revoke = Takes back a grant, some selectors of a peer, or all that it holds
help-revoke-target = A grant's id, or a peer's name
help-revoke-more = It is durable before it is answered. It stops what comes next: what was read before may be remembered.
help-grant-mode = follow (later versions too), once (this version), reference (each reading asks), give (from a company, to keep) [else follow]
help-give-back = Gives back what you were lent, or refuses what a company gives
help-give-back-remove = Also remove the values that were given, except those you changed
help-access = Who holds a field, or what passes between us and a peer
help-access-target = kind/id/field, or a peer's name
