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
moving-by-hand = Editing your address here changes it now, and puts the move on hold.
moving-effect = Your address changes on { $date }, or the first time Allod is running and unlocked after that. Until then, the new one isn’t lent to anyone and only appears in letters about your move.
moving-effect-now = Your moving date is { $date }, so your address will change as soon as you confirm.

## Planning, changing and cancelling.

moving-current = Current address
moving-new = New address
moving-day-hint = Your address changes on that date, once Allod is running and unlocked. If it’s today or earlier, it changes now.
moving-followers = Who gets your new address automatically
moving-followed = Updated automatically
moving-confirm = Confirm my move
moving-change = Change the date or address
moving-again = Plan another move
moving-cancel = Cancel my move
moving-announced = Already told about your move: { $names }. They’ll go back on your checklist, so you can tell them what’s changed.
moving-discards = Letters about this move that aren’t marked as sent will be discarded.

## The checklist.

moving-my-bank = The bank you have your current account with
moving-my-employer = Your employer or pension provider
moving-my-insurer = Your home insurer
moving-my-energy = Your energy and water suppliers
moving-checklist = Who to tell
moving-to-tell = { $count } to tell
moving-needs = What they need
moving-landlord = If this is your landlord, telling them doesn’t end your tenancy.
moving-state-untold = Not told
moving-state-draft = Letter ready
moving-state-outdated = Tell again
moving-state-told = Told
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
moving-was-told = You’ve given it your new address.
moving-switched = Your former supplier may send a final bill. Tell your new supplier too.
moving-address = Add recipient
moving-write = Write letter
moving-give-notice = Give notice on your tenancy
moving-send = Send address
moving-told = Mark as told
moving-skip = Not needed
moving-done = Done ({ $count })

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

## The terminal.

moving-ask = Save this move?
moving-column-group = Group
moving-column-name = Name
moving-how-plan = To plan your move: allod letter moving --street STREET --postcode POSTCODE --city CITY --on DATE
moving-how-write = To write to a company: allod letter write COMPANY rectify address
moving-how-tick = If you told them yourself: allod letter moving --told WHO
moving-how-confirm = To go ahead: allod letter moving --confirm
help-letter-moving = Plan a house move, and show who you still need to tell
help-letter-moving-street = Your new street, with the house number
help-letter-moving-postcode = Your new postcode
help-letter-moving-city = Your new town or city
help-letter-moving-country = Your new country, if you’re moving abroad
help-letter-moving-on = The date your address changes; changing it discards unsent letters
help-letter-moving-confirm = Go ahead with a move that’s on hold
help-letter-moving-told = Tick off someone you told yourself
help-letter-moving-skip = Tick off someone who doesn’t need to know
help-letter-moving-undo = Remove a tick
help-letter-moving-cancel = Cancel the move and discard its unsent letters
help-letter-moving-extra = Your new flat, building or neighbourhood
help-letter-moving-po-box = Your new PO box
help-letter-moving-region = Your new state or province, where the post needs it
moving-supply = End the supply, and read the meter on moving day.
moving-supply-guessed = If they supply your home, end the supply and read the meter.
moving-supply-follows = Your address updates automatically, but you still need to end the supply and read the meter.
moving-number = Customer no. { $number }
moving-contact = Contact them
moving-role = What they are to you
moving-others = See who else may have your address
moving-how-add = To add a company: allod company note COMPANY address
moving-column-from-bill = From your bills
