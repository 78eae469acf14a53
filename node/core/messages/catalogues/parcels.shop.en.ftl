# A web shop’s orders: from a parcel code to a label.

parcel-bad-code = That isn’t a parcel code, or one of its characters is wrong.
    .try = copy the order’s street line, which has twelve letters and digits
parcel-bad-order = An order’s number is one word of at most { $most } letters, digits, dashes, dots, slashes or underscores.
    .try = use the number that the customer got from your website, such as 1042
parcel-unknown = No loan has the parcel code { $code }. It was made for another shop, or its loan was lost.
    .try = ask the customer for the address in another way, such as by email
parcel-relays-unread = No loan here has the parcel code { $code } yet, but Allod hasn’t been able to read all your relays.
    .try = check your internet connection, and use the code again in a minute
parcel-ambiguous = Two loans have the parcel code { $code }, so Allod can’t tell whose order this is.
    .try = ask the customer for the address in another way, such as by email
parcel-asked = This code has ended or may have served another order, so Allod has asked its owner about order { $order }.
    .try = hold the order, tell the buyer to open Allod, and use the code again later
parcel-other-order = This code was used for order { $served }, and not for { $order }.
    .try = look up order { $served } on your website, and see whether it has this code
parcel-never-served = This code has no order { $order } that you can correct.
    .try = give the number that you typed for this code before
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
