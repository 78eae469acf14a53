## Errors.

no-such-grant = There’s no loan with the id { $id }.
    .try = allod loans
no-grant = { $peer } isn’t lending you { $path }.
    .try = allod ask { $peer } { $path } --purpose PURPOSE
nothing-lent = { $has-selector ->
    [yes] You aren’t lending { $selector } to { $peer }.
   *[no] You aren’t lending anything to { $peer }.
 }
    .try = allod loans access { $peer }
lent-in-column = You’re lending { $selector } to { $peer } as part of { $column }, which you can only take back as a whole.
    .try = allod take-back { $peer } { $column }
taken-back = { $peer } took back { $path } on { $at }.
    .try = allod loans --held { $peer }
several-purposes = { $peer } lends you { $path } for several purposes: { $purposes }. Choose the one you’re reading it for.
    .try = allod get { $path } --from { $peer } --purpose PURPOSE
mixed-address = { $peer } lent you these parts of an address at different times, so they may belong to different addresses.
    .try = allod get { $record } --from { $peer }
other-purpose = { $peer } lends you { $path } for { $purposes }, not for { $purpose }.
    .try = allod ask { $peer } { $path } --purpose { $purpose }
given-back = You gave { $path } back to { $peer } on { $at }.
    .try = allod ask { $peer } { $path } --purpose PURPOSE
is-gift = { $peer } gave you { $path } to keep, so it’s in your own records.
    .try = allod data list { $kind }
only-companies-give = Only a company can give data away permanently. You lend yours, and can take it back.
    .try = the same command without --mode give
gift-asked = You can only ask to borrow data, not to keep it.
    .try = the same command without --mode give
reserved-kind = Allod uses "{ $kind }" for your private records. They can’t be asked for, lent or given.
    .try = save what you want to lend under a different name
only-for-by-name = A detail that is filled in for one company can’t be asked for or lent by the name of its record.
    .try = name it only_for/*/{ $name }
own-grant = { $id } came from you, so you can’t give it back.
    .try = allod take-back { $id }
no-grant-of-record = { $peer } isn’t lending you anything from { $record }.
    .try = allod data list --from { $peer }
grant-is-over = Loan { $id } is no longer active: { $state ->
    [revoked] it was taken back
    [given_back] it was given back
    [expired] it ended as agreed
   *[other] it ended
 }.
    .try = allod loans show { $id }
grant-expired = { $peer } lent you { $path } until { $at }. That loan has ended.
    .try = allod ask { $peer } { $path } --purpose PURPOSE, if you still need it
clocks-differ = You can’t read your copy because your clock and the one at { $peer } are { $minutes } minutes apart.
    .try = check the date and time on this computer; if they’re right, tell { $peer }
lease-over = You haven’t heard from { $peer } since { $heard }, so your copy could only be read until { $ended }.
    .try = allod peer show { $peer }
not-arrived = There’s no value for { $path } from { $peer }. It’s empty, or hasn’t arrived yet.
    .try = allod peer sync { $peer }
no-live-answer = { $peer } has to be online for you to read this, and it didn’t respond.
    .try = allod peer show { $peer }
too-many-reads = You’ve read { $path } from { $peer } { $most } times in an hour. That’s the limit.
    .try = again in an hour
bad-end = That date is in the past.
    .try = --until 30d
bad-lease = --lease must be between { $least_s } and { $most_s } seconds.
    .try = --lease 7d
revoke-no-date = Until { $peer } hears of this, it may go on reading its copy.
bad-proposed-lease = In a request, --lease must be 1 to { $days } whole days.
    .try = --lease 60d
order-mode = An order needs a copy of your address. Nothing was sent.
    .try = the same command with --mode once
order-too-long = The loan for an order can last { $days } days at most. Nothing was sent.
    .try = --until 30d
ask-lease = Pauses without contact
ask-lease-days = after { $days } { $days ->
    [one] day
   *[other] days
 }
address-removal-order = { $peer } can no longer send order { $order } to this address.
no-lease = { $mode ->
    [give] --lease doesn’t apply: what you give is theirs to keep.
   *[reference] --lease doesn’t apply: in this mode they don’t keep a copy.
 }
    .try = the same command without --lease, or with --mode follow
bad-selection = You can lend or ask for between 1 and { $most } details at a time.
    .try = a path like contact/me/email, or transaction/*/amount for all amounts
lent-not-heard = You haven’t heard from { $peer } since your data was restored. It may have taken this back in the meantime.
    .try = again when { $peer } is online (allod peer list)

## Output.

leaving = This is what { $peer } will get.
grant-ask = Lend this to { $peer }?
grant-done = Lent to { $peer } until you take it back: { $selectors } ({ $grant }).
grant-take-back = To take it back: allod take-back { $grant }
older-loan-title = Older loans
older-loan-end = End your older loan
older-loan-goes-on = Otherwise it goes on lending { $things } { $purpose }, { $until }.
older-loan-passed = It includes passing details to { $names }.
older-loan-check = Nothing is lent yet. An older loan would go on beside this one: end it below, or keep it.
older-loan-end-ask = End that loan when you lend this?
gift-ask = Give this to { $peer } permanently?
gift-done = Given to { $peer } to keep: { $selectors } ({ $grant }).
gift-stop = To stop later changes: allod take-back { $grant }
gift-stopped = { $peer } won’t get any more updates to { $things }, but keeps what it has already received.
gift-refused = You no longer get { $things } from { $peer }.
gift-stays = What you’ve already received is still yours. To remove that too: allod loans give-back { $grant } --remove
gift-removed = { $count ->
    [0] There was nothing left to remove.
    [1] 1 value was removed.
   *[other] { $count } values were removed.
 }
give-back-done = You gave { $things } back to { $peer }, and can no longer read it.
give-back-told = { $peer } has been told.
give-back-queued = { $peer } will be told as soon as possible.
access-given = You gave { $thing } to { $peer } to keep.
mode-give = to keep, with later changes
revoke-heard = { delivery-word-delivered }. { $peer } hasn’t yet said it has removed its copy.
revoke-purge-confirmed = { delivery-word-confirmed }. { $peer } says it has removed its copy.
revoke-away = { delivery-keep-open } { $peer } will be told as soon as they can be reached.
revoke-relayed = { delivery-word-relayed }. A relay can lose a message, so open Allod and look again until { $peer } has confirmed.
revoke-relayed-failing = { delivery-word-relayed }, but Allod can’t use { $relay } right now. { $peer } may not get it from there.
revoke-relayed-copy = { delivery-word-relayed }. { $peer } may already have it: while another copy of your data is running, that one may get the confirmation.
revoke-doubted = { delivery-keep-open } { $peer } says it restored a backup, so its answer only counts once that’s confirmed.
loans-unlisted = This copy of your data may not list all that { $peer } gets from you. Taking everything back ends the rest too.
    .try = allod take-back { $peer }
loans-all-taken-back = { delivery-word-delivered }: you took everything back from { $peer } on { $day }. This copy of your data can’t show whether another has lent anything since.
page-take-back-since = End any loans made since
revoke-anything = anything
used-downloaded = { $count ->
        [one] downloaded as a file once
       *[other] downloaded as a file { $count } times
    }
page-downloaded = Downloaded as a file: { $things }, last on { $day }
page-downloaded-remains = Taking back asks { $peer } to delete the file. Allod can’t do that itself.
page-happened-downloaded = { $peer } downloaded { $things } as a file.
no-grants = You aren’t lending anything, and no one is lending you anything.
no-use = No use has been reported.
no-access = No one gets { $thing } at the moment.
access-has = { $peer } gets { $thing } { $has-until ->
    [yes] until { $until }.
   *[no] until you take it back.
 }
access-suspended = { $peer } has { $thing } but isn’t getting updates, because your loans to it are paused.
access-had = { $peer } had { $thing } until { $ended } and may remember it.
access-undelivered = { $peer } hasn’t been told that it no longer gets { $thing }. { $reading ->
    [until] It can still read its copy until { $readable } at the latest.
    [over] Its access to its copy expired on { $readable }.
   *[open] It can read its copy until it’s been told.
 }
access-held = { $peer } lends you { $thing }.
used-kept = kept in its own database; reads there aren’t counted
purge-confirmed = removed, they say
purge-unconfirmed-heard = { $peer } has been told, but hasn’t confirmed in writing that it has removed its copy.
purge-unconfirmed-lost = { $peer } has had no record of this since its data or yours was restored. It hasn’t confirmed that it has removed its copy, and may still have one elsewhere.
purge-unconfirmed-unanswered = This loan has ended, and its end is at the relay. { $peer } never answered your scan, so Allod can’t confirm that it has no copy.
direction-given = you lend
direction-held = lent to you
mode-follow = with later changes
mode-once = as it is now
mode-reference = read here each time

## Events and history.

event-granted = lent between you and { $peer }: { $selectors } ({ $grant })
event-revoked = taken back between you and { $peer }: { $selectors } ({ $grant })
event-gave-back = given back between you and { $peer }: { $selectors } ({ $grant })
event-expired = ended as agreed between you and { $peer }: { $selectors } ({ $grant })
event-lapsed = unavailable until { $peer } is heard from again: { $selectors } ({ $grant })
event-purged = { $peer } says it has removed its copy ({ $grant })
event-used = { $peer } read { $path } ({ $grant })
event-kept = { $peer } keeps { $path } in its own database; reads there aren’t counted ({ $grant })
log-unlisted = something that isn’t listed here
log-things = { $has-selectors ->
    [no] { log-unlisted }
   *[yes] { $selectors }
 }
log-kept = kept in its own database: { log-things }; reads there aren’t counted
log-used-and-kept = used { log-things } ({ $count } { $count ->
    [1] time
   *[other] times
 }), and kept in its own database: { $kept }; reads there aren’t counted
log-granted = lent { log-things }, for { $purpose }, { $mode ->
    [follow] with later changes
    [once] as it is now
   *[reference] to be read here each time
 }
log-keys = new keys for { log-things }
log-cells = { $count } { $count ->
    [1] value
   *[other] values
 } of { log-things }{ $gone ->
    [0] {""}
   *[other] {" "}({ $gone } removed)
 }
log-revoked = took back { log-things }
log-revoked-on-close = stopped lending { log-things }, since the connection had ended
log-end-repeated = repeated that the loan of { log-things } has ended
log-ended-automatically = stopped lending { log-things } automatically
log-ended-by-restore = stopped lending { log-things } automatically, after a restore
log-expired = said the loan of { log-things } has ended
log-gave-back = gave back { log-things }
log-gift = gave { log-things } to keep
log-gift-stopped = stopped sending updates to { log-things }
log-gift-refused = refused further updates to { log-things }
log-refusal-withdrawn = agreed to get { log-things } again
log-gift-ended = expects no more updates to { log-things }
log-purged = said it had removed its copy of { log-things }
log-purged-unknown = said it had removed its copy of a loan that isn’t listed here
log-purged-cells = said it had discarded the values removed from { log-things }
log-read = asked to read { log-things }
log-served = replied with the value of { log-things }
log-served-nothing = replied that { log-things } is empty
log-served-refused = refused to provide { log-things }
log-served-too-many = refused: too many reads of { log-things }
log-used = used { log-things } ({ $count } { $count ->
    [1] time
   *[other] times
 })

## Help.

help-lend = Lend details to a company or a person, after showing them to you
help-lend-lease = How long they can read their copy while you are offline [default: 30d, or 90d with --mode once]
help-loans = List what you lend or borrow, see who used it, print receipts, or give it back
help-loans-list = List what you lend and what is lent to you, as allod loans does
help-loans-given = Only what you lend
help-loans-list-given = { help-loans-given }
help-loans-held = Only what is lent to you
help-loans-list-held = { help-loans-held }
help-loans-show = Show one loan, its history and how it was used
help-loans-used = Show what others say they’ve used
help-take-back = Take back one loan, individual details or everything someone has
help-take-back-target = The id of a loan, or the name of whoever has it
help-take-back-more = Once the command finishes, they won’t get anything new, even after a power cut. They may remember what they’ve already read.
help-lend-mode = follow (later versions too), once (this version), reference (fetched each time it’s read), give (from a company, to keep) [default: follow]
help-loans-give-back = Give back what you were lent, or refuse a gift from a company
help-loans-give-back-remove = Also remove the values that were given, except those you changed
help-loans-access = Show who has a detail, or what you and someone else lend each other
help-loans-access-target = A path like contact/me/email, or the name of a company or a person
lapse-ahead = Lapses on { $day } unless you open Allod by then.
lapse-ahead-shop = Lapses on { $day } unless they open Allod by then.
lapse-past = Lapsed on { $day }. It resumes once Allod reaches them.
lapse-past-shop = Lapsed on { $day }. You can read it again once they open Allod.
lapse-tag = Lapsed
