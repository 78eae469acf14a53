# What a customer reads about a web shop’s use of her parcel code.

parcel-ask-warning = Your parcel code was used on order { $order }. Say yes only if you placed that order: somebody else could get your address on their invoice.
parcel-ask-where = Allod doesn’t know where order { $order } goes. If it’s yours and goes to your home: allod request answer { $ask } --address contact/me
log-order-label = made a label for order { $order }
log-order-passed = gave the address to { $recipients } for order { $order }
log-order-invoice = put the name and address on the invoice for order { $order }
log-order-ended = stopped lending { log-things } for an order
page-happened-order-ended = Your loan to { $peer } for an order ended early.
page-happened-order-label = { $peer } made a label for order { $order }.
page-happened-order-passed = { $peer } gave the address to { $names } for order { $order }.
page-happened-order-invoice = { $peer } put the name and address on the invoice for order { $order }.
