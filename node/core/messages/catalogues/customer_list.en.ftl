## Output.

customer-list-number = Customer number
customer-list-is-linked = Linked to { $peer }.
customer-list-is-offered = Not linked yet. { $peer } has this customer number.
customer-list-is-unlinked = Not linked to a customer.
customer-list-is-everybody = For all customers.
customer-list-numbered = { $count ->
    [0] No row has the number of a connected customer yet.
    [one] One row has the number of a connected customer.
   *[other] { $count } rows have the number of a connected customer.
 }

## The page.

customer-list-link = Link
customer-list-choose = Link to a customer
customer-list-who = Customer number or name
customer-list-type-who = Enter a customer number or a name first.
customer-list-confirm = Link this record to { $peer }?
customer-list-own-name = Check who this is first: anyone can choose any name.
customer-list-link-what = They can then ask to see or delete it, earlier values included. If you send them all records of this kind, they get it now.
customer-list-unlink = Unlink
customer-list-unlink-what = It’s then left out of replies to their requests. They keep what you already gave them.
customer-list-ask = Which column has the customer number?
customer-list-ask-lead = Each row is linked to the customer you give that number to, now or later. Choose a column that you fill in, never one that customers fill in.
customer-list-ask-none = There’s no customer number
customer-list-ask-none-how = You can link its rows one by one.
