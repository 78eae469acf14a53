# A person's orders at a web shop

order-title = Send this order to this address?
order-recipient = Name on the parcel
order-recipients-name = the recipient’s name
order-no-recipient = Fill in the name that goes on the parcel. Nothing has been lent yet.
order-not-home = This isn’t my home address
order-reads = { $peer } reads it for the label, { $until }.
order-carriers = { $count ->
    [one] { $names } gets it.
   *[other] { $names } may get it.
}
order-site-keeps = The website keeps only a code and { $town }.
order-site-keeps-town = The website keeps only a code, the postcode and the town.
order-invoice = An invoice may keep your name and address for as long as tax law requires.
order-follows = If you change this address before the delivery, the shop gets the new one.
order-send = Send here
order-type-it = Go back and type it
order-other-tab = Switch to the shop’s tab, and type your address there.
order-failed = This order can’t use Allod
order-not-ready = Allod needs you first: it is being moved or has been restored.
order-open-allod = Open Allod
order-other-home = Is Allod on your Home Screen?
order-other-home-how = If so, open it from its icon, choose “Scan a code” and paste the link. Then type your parcel code at the shop.
order-other-home-yes = Yes, copy the link
order-other-home-no = No, it’s my first time
order-code = Your parcel code
order-copy = Copy the code
order-copied = Copied
order-type-only = Type this only at { $site }.
order-town = Town to type
order-country = Country
order-finish = You still have to finish your order on the website.
order-back = Back to { $site }
order-list = Your orders
order-only = Only what your orders need
order-ended-list = Latest ended orders
order-lent = Lent { $until }
order-no-label = No label has been made yet.
order-correct = Correct the address
order-stranded = The shop doesn’t have this address. If you’re waiting for the parcel, give it your address another way.
order-read = Read for order { $number }.
order-given = Given to { $names } for order { $number }.
order-invoiced = Your address is on an invoice.
order-ended = Ended on { $day }
order-taken-back = Ended early on { $day }
order-given-back = Given back on { $day }
order-cannot-send = { $peer } can’t send your parcel without this.
order-not-cancelled = It doesn’t cancel your order.
order-label-made = The label has been made already.
order-removed = Its Allod has removed your address for { $count ->
    [one] order
   *[other] orders
 } { $orders }.
order-take-back-title = Take back { $things } from { $peer } for order { $order }?
order-goes-on = { $peer } still has your details for order { $order }.
order-site-still-keeps = The website keeps your town and what you typed there.
order-question = Did you place order { $number } at { $peer }?
order-question-line = Asks whether you placed order { $number }
order-question-why = It holds one of your parcel codes, which was used before or has ended.
order-question-risk = If somebody else placed it, a yes could show them your name and address.
order-not-mine = I didn’t order this
order-mine = It’s mine, send here
