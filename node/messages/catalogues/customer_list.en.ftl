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

## Help.

help-import-number = For a company: the column with your customer numbers. Rows are linked to the customers who have them, and the rest are imported unlinked

## The page.

customer-list-link = Link
customer-list-choose = Link to a customer
customer-list-who = Their customer number, or their name in Allod
customer-list-type-who = Enter a customer number or a name first.
customer-list-back = The record
customer-list-confirm = Link this record to { $peer }?
customer-list-since = Connected on { $day }.
customer-list-own-name = This person chose that name, and anyone can choose any name. Check who they are first.
customer-list-link-what = They can then ask for this whole record, including its previous values, or ask you to delete it. If you give them all records of this kind, they’ll get it straight away.
customer-list-linked-one = The record is linked.
customer-list-unlink = Unlink
customer-list-unlink-what = This record will be left out of replies to their requests. Anything you gave the customer to keep stays with them. If the record’s customer number is wrong, change that too.
customer-list-unlink-do = Unlink the record
customer-list-unlinked-one = The record is no longer linked.
customer-list-ask = Which column in { $file } has the customer number?
customer-list-ask-lead = Each row is linked to the customer you give that number to, now or later. Choose a column that you fill in, never one that customers fill in.
customer-list-ask-none = There’s no customer number
customer-list-ask-none-how = You can link its rows one by one.
customer-list-ask-do = Import the list
customer-list-see = See your customers
