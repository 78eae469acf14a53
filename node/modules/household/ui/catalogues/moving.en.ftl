moving-by-hand = Editing your address here changes it now, and puts the move on hold.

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
moving-checklist = Who to tell
moving-to-tell = { $count } to tell
moving-needs = What they need
moving-landlord = If this is your landlord, telling them doesn’t end your tenancy.
moving-state-untold = Not told
moving-state-draft = Letter ready
moving-state-outdated = Tell again
moving-state-told = Told
moving-was-told = You’ve given it your new address.
moving-address = Add recipient
moving-write = Write letter
moving-give-notice = Give notice on your tenancy
moving-send = Send address
moving-told = Mark as told
moving-skip = Not needed
moving-done = Done ({ $count })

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
moving-number = Customer no. { $number }
moving-contact = Contact them
moving-role = What they are to you
moving-others = See who else may have your address
moving-how-add = To add a company: allod company note COMPANY address
moving-column-from-bill = From your bills
