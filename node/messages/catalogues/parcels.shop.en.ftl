# A web shop’s orders: from a parcel code to a label.

parcel-bad-code = That isn’t a parcel code, or one of its characters is wrong.
    .try = copy the order’s street line, which has twelve letters and digits
parcel-bad-order = An order’s number is one word of at most { $most } letters, digits and - _ . /
    .try = use the number that the customer got from your website, such as 1042
parcel-unknown = No loan has the parcel code { $code }. It was made for another shop, or its loan was lost.
    .try = ask the customer for the address in another way, such as by email
parcel-relays-unread = No loan here has the parcel code { $code } yet, but Allod hasn’t been able to read all your relays.
    .try = check your internet connection, and use the code again in a minute
parcel-ambiguous = Two loans have the parcel code { $code }, so Allod can’t tell whose order this is.
    .try = ask the customer for the address in another way, such as by email
parcel-asked = This code doesn’t give an address for order { $order } without its owner’s yes, so Allod has asked them.
    .try = hold the order, tell the buyer to open Allod, and use the code again later
parcel-declined = The owner of this code said no to order { $order }. Somebody else may have placed it.
    .try = ask the buyer for an address of their own, or cancel the order
parcel-gone = The customer no longer lends an address for order { $order }, and Allod can’t ask them again.
    .try = ask the customer for the address in another way, such as by email
parcel-overused = The parcel code { $code } was used on too many other orders, so Allod won’t ask its owner again.
    .try = ask the buyer for an address of their own, or cancel the order
parcel-not-heard = The address of this order can’t be read until the customer’s Allod has been in touch.
    .try = tell the customer to open Allod, or ask them for the address in another way
parcel-recipient-not-named = The customer didn’t agree that “{ $name }” gets the address of this order.
    .try = leave the recipient out, to see who may get it
parcel-moved = The address has changed since the order. Throw away any earlier label, and check the shipping price.
parcel-contact = { $name ->
        [phone] Phone: { $value }
       *[email] Email: { $value }
    }
parcel-name-recipient = Before you hand it over, repeat this with --for and one of these names: { $names }.
parcel-give-back-how = Once it’s delivered: allod parcel { $code } --give-back
parcel-given-back = You gave the address back. The customer is told.
parcel-ended-before = That loan had already ended.
help-parcel = Turn the parcel code of a web order into its label
help-parcel-code = The parcel code, or the order’s whole street line in quotation marks
help-parcel-order = The order’s number, which the customer reads. A code serves one order
help-parcel-recipient = Your carrier’s name, or invoice. The customer is told that you handed it over
help-parcel-give-back = Give the address back, once the order is delivered
parcel-advice = What to do: { $advice }.
parcel-title = Web order
parcel-code = Parcel code
parcel-order = Order number
parcel-get-label = Get the label
parcel-order-title = Order { $order }
parcel-lent = Lent for this order,
parcel-for-invoice = For the invoice
parcel-print-for = Print for { $name }
parcel-copy-for-invoice = Copy for the invoice
parcel-back-to-order = Back to the order
parcel-told = The customer is told. Don’t paste the address into your website.
parcel-changed = The customer has changed or ended a loan. Get the label again.
parcel-delivered = Delivered?
parcel-give-back-lead = For another label after this, the customer has to be asked.
parcel-give-back = Give the address back
