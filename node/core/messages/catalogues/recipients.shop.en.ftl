# A company’s recipients and its checks of a customer’s age.

recipient-bad-name = A recipient needs a name of at most { $most } bytes, on one line.
    .try = a short name that your customers know, such as DPD
recipient-bad-site = The website must be a plain name such as dpd.example, with nothing before or after it.
    .try = --site dpd.example
recipient-bad-selection = A recipient gets between 1 and { $most } details.
    .try = --gets contact/me/name contact/me/street
recipient-too-many = This purpose already has { $most } recipients, which is the limit.
    .try = allod admin recipient list
recipient-unknown = You have no recipient called “{ $name }”.
    .try = allod admin recipient list
recipient-not-named = No running loan of this customer lets you give anything to “{ $name }”.
    .try = check the name with allod admin recipient list, then send the customer a new request
several-addresses = This customer lends different addresses for that recipient, in the loans { $grants }. Nothing was handed over.
    .try = the same command with --loan and the id of this order’s loan
no-readable-grant = No running loan of this customer has the id { $id } and allows this.
    .try = allod loans --held
checked-malformed = An age check is about one customer, and holds only over_18 (true or false), how (wallet or document), on (a date that isn’t in the future) and, if you wish, issuer (at most 128 bytes).
    .try = send only the result, and nothing of the proof
help-get-loan = Read only this loan, such as the one for an order
help-get-recipient = Show what this recipient may get, and tell the lender that you handed it over
recipients-column = Who else gets it
recipients-used = given to { $name } ({ $count }×)
recipients-told-how = Name those you have told with --told NAME when you answer.
checked-their-word = Over 18: their word. Nothing that they lend about their age is proven.
