## Moving house: where the move stands.

moving-title-waiting = You’re moving on { $date }
moving-title-held = Your move is on hold
moving-title-moved = Your address has changed
moving-title-done = Your move is complete
moving-title-cancelled = Your move is cancelled
moving-left = { $count ->
    [0] There’s no one left to tell.
    [1] There’s one item left on your moving checklist.
   *[other] There are { $count } items left on your moving checklist.
 }
moving-left-cancelled = { $count ->
    [0] There’s no one left to tell.
    [1] One organisation may still think you’re moving.
   *[other] { $count } organisations may still think you’re moving.
 }
moving-restored = You restored a backup, and your plans may have changed since it was made. Your address won’t change until you confirm the move.
moving-edited = Your address was edited after you planned this move. Allod won’t replace it until you confirm the move.
moving-effect = Your address changes on { $date }, or the first time Allod is running and unlocked after that. Until then, the new one isn’t lent to anyone and only appears in letters about your move.
moving-effect-now = Your moving date is { $date }, so your address will change as soon as you confirm.

## The checklist.

moving-my-bank = The bank you have your current account with
moving-my-employer = Your employer or pension provider
moving-my-insurer = Your home insurer
moving-my-energy = Your energy and water suppliers
moving-is-untold = Not told yet.
moving-is-unaddressed = No letter yet. Allod needs to know where to send it.
moving-is-draft = Your letter is ready to send.
moving-is-outdated = You’ve changed the date or address since you told them.
moving-is-misled = You told them you were moving. Let them know you’re staying.
moving-is-paused = Your loan is paused, so they won’t get your new address until you resume it.
moving-is-fixed = They still have your old address, because your loan doesn’t update.
moving-is-fixed-later = Your loan won’t give them your new address. You can send it once you’ve moved.
moving-is-following = Your loan keeps them up to date.
moving-is-sent = You sent them your new address.
moving-is-told = You told them yourself.
moving-is-skipped = You marked this as not needed.
moving-switched = Your former supplier may send a final bill. Tell your new supplier too.

## Errors.

moving-half-address = Enter the street and the city, and the postcode or region where that country has them.
    .try = allod letter moving --street STREET --postcode POSTCODE --city CITY --country COUNTRY --on DATE
moving-long-line = Each line of the address can have up to { $most } bytes.
    .try = a shorter address
moving-needs-day = Enter your moving date.
    .try = the same command with --on DATE
moving-of-company = Only a person can plan a move.
    .try = allod data me --change
moving-already = This is already your address in Allod, so the change can’t be postponed or cancelled. Change back to your old address first.
    .try = allod data me --change
moving-none = You don’t have a move planned.
    .try = allod letter moving
moving-on-hold = Your move is on hold. Confirm or cancel it before you write about your address.
    .try = allod letter moving
moving-not-listed = { $who } isn’t on your moving checklist.
    .try = allod letter moving
moving-supply = End the supply, and read the meter on moving day.
moving-supply-guessed = If they supply your home, end the supply and read the meter.
moving-supply-follows = Your address updates automatically, but you still need to end the supply and read the meter.
