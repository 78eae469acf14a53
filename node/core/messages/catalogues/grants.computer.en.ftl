## Errors.

loan-older-entries = Older entries or uses are left out. To see them all: allod log { $peer }, and allod loans used { $peer }
cli-revoke-selectors-of-peer = { $grant } refers to a whole loan. To take back part of it, give the name of whoever has it.
    .try = allod take-back NAME PATH
cli-revoke-needs-peer = Say who you want to take { $path } back from.
    .try = allod loans --given, then allod take-back NAME { $path }

## Output.

leaving-nothing-yet = (nothing yet; anything you add later will be sent too)
leaving-more = and { $count } more
leaving-more-at-least = and at least { $count } more
leaving-purpose = for: { $purpose }
leaving-until = until: { $until }
leaving-no-end = until: you take it back
leaving-mode-follow = If you change these, { $peer } gets the new version too.
leaving-mode-once = { $peer } gets these as they are now, without any later changes.
leaving-mode-reference = { $peer } doesn’t keep a copy and asks this computer each time. It can still write down what it reads.
grant-done-until = Lent to { $peer } until { $until }: { $selectors } ({ $grant }).
older-loan-until = An older loan to { $peer } goes on until { $until }: { $things } ({ $purpose }).
older-loan-no-end = An older loan to { $peer } goes on until you take it back: { $things } ({ $purpose }).
leaving-mode-give = { $peer } keeps these permanently and gets later changes too. You can stop the changes, but you can’t take anything back.
gift-no-end = until: you stop it
gift-needs-yes = It only counts once { $peer } has accepted it. To see whether it’s been refused: allod loans show { $grant }
gift-not-taken = { $peer } doesn’t accept gifts of this kind from you. It refused this one and didn’t keep any of it. Give it again once it has agreed to accept them.
access-given-to-us = { $peer } gave you { $thing } to keep.
gift-direction-given = you give
gift-direction-held = given to you
grant-state-returned = given back
grant-state-refused = refused
grant-state-stopped = stopped
revoke-ask = Take all of this back from { $peer }?
revoke-done = { $peer } no longer gets { $things }.
revoke-done-undelivered = { $peer } won’t get { $things }. This device hadn’t sent it yet.
revoke-still-lent = { $peer } can still read { $thing } because you lent it twice.
    .try = allod take-back { $grant }
revoke-readable = { $peer } stops reading by { $until }.
order-revoked = { $peer } no longer gets your details for order { $order }.
address-removal-loan = { $peer } no longer gets this address ({ $grant }).
answer-proposed-lease = { $peer } asks to keep reading for { $days } { $days ->
    [one] day
   *[other] days
 } after it last hears from you. You can choose another time with --lease.
help-ask-lease = How many days you’d like to keep reading while they are offline, such as 60d
help-request-answer-lease = How long they can read their copy while you are offline [default: as they ask, or 30d, or 90d in mode once]
revoke-everything = You’ve taken everything back from { $peer }, including what another copy of your data has lent.
revoke-everything-ask = This copy of your data may not list all your loans. Take everything back from { $peer }?
revoke-limits = { $peer } may remember what it has already read.
revoke-downloaded = { $peer } downloaded some of this as a file, which it may still have. Its Allod asks it to delete the file, but can’t delete the file itself.
access-had-and-has = { $peer } had { $thing } until { $ended } and may remember it. It hasn’t yet said it has removed its copy.
access-ended-early = { $peer } had { $thing } and may remember it. This computer’s clock was ahead, so the loan ended before { $until }. You can lend it again.
used-by-them = read { $count } { $count ->
    [1] time
   *[other] times
 }
used-kept-by-us = kept in your own database; reads there aren’t counted
used-by-us = you read it { $count } { $count ->
    [1] time
   *[other] times
 }
purge-said = { $peer } said on { $at } that it had removed its copy.
purge-not-said = { $peer } hasn’t yet said it has removed its copy.{ $has-until ->
    [yes] {" "}It can read it until { $until } at the latest.
   *[no] {""}
 }
purge-undelivered = not delivered yet
purge-unconfirmed-undelivered = { $peer } hasn’t been told yet. { $reading ->
    [until] It can still read its copy until { $readable } at the latest.
    [over] Its access to its copy expired on { $readable }.
   *[open] It can read its copy until it’s been told.
 }
purge-heard = told, not confirmed in writing
purge-lost = lost in a restore, not confirmed
purge-unanswered = never answered, not confirmed
purge-by-us = you removed it
purge-awaited = removal not confirmed
purge-none = {""}
grant-state-active = active
grant-state-suspended = paused
grant-state-revoked = taken back
grant-state-expired = ended as agreed
grant-state-early = ended early (clock was wrong)

## Help.

grant-state-lapsed = lapsed
