## Output.

customer-list-column-record = Record
customer-list-column-name = Name
customer-list-number = Customer number
customer-list-is-linked = Linked to { $peer }.
customer-list-is-offered = Not linked yet. { $peer } has this customer number.
customer-list-is-unlinked = Not linked to a customer.
customer-list-is-everybody = For all customers.
customer-list-none-linked = No row of the customer list is linked to a customer.
customer-list-none-unlinked = No row of the customer list is without a customer. To see the others: allod customer-list --linked
customer-list-linked-now = { $count ->
    [0] Nothing was linked: no other record has a number that belongs to exactly one connected customer.
    [one] One record is now linked to its customer.
   *[other] { $count } records are now linked to their customers.
 }
customer-list-numbered = { $count ->
    [0] No row has the number of a connected customer yet.
    [one] One row has the number of a connected customer.
   *[other] { $count } rows have the number of a connected customer.
 }

## Help.

help-customer-list = For a company: lists the contacts that are not linked to a customer
help-customer-list-linked = Lists those that are linked
help-customer-list-link = Links each record to the customer who has its customer number
help-import-number = For a company: the column with your customer numbers. Rows are linked to the customers who have them, and the others come in unlinked

## The page.

customer-list-title = { $count ->
    [0] No row of your list is linked to a customer
    [one] One row of { $all } is linked to a customer
   *[other] { $count } rows of { $all } are linked to customers
 }
customer-list-empty = You have no customer list yet
customer-list-lead = When a customer asks to see or delete their data, Allod does it for the rows that are linked to them.
customer-list-bring = Bring in a list
customer-list-later = Have customers connected, or got their number, since you brought the list in?
customer-list-link-all = Link all by customer number
customer-list-search = Search your records
customer-list-search-for = Name or number
customer-list-rows = Rows of the list
customer-list-show-unlinked = Not linked ({ $count })
customer-list-show-linked = Linked ({ $count })
customer-list-link = Link
customer-list-choose = Link to a customer
customer-list-who = Their customer number, or their name in Allod
customer-list-type-who = Type a customer number or a name first.
customer-list-back = The record
customer-list-confirm = Link this record to { $peer }?
customer-list-since = Connected on { $day }.
customer-list-own-name = This person chose that name, and anybody can choose any name. Make sure who it is first.
customer-list-link-what = They can then ask for all of this record, with its earlier values, or ask you to delete it. If you give them all records of this kind, they get it now.
customer-list-linked-one = The record is linked.
customer-list-unlink = Unlink
customer-list-unlink-what = Answers will leave this record out. What you gave for good stays with the customer. If its customer number is wrong, change that too, or it will be offered again.
customer-list-unlink-do = Unlink the record
customer-list-unlinked-one = The record is no longer linked.
customer-list-ask = Which column of { $file } is the customer number?
customer-list-ask-lead = Each row is linked to the connected customer to whom you gave that number. Choose a column that you fill, never one that customers type.
customer-list-ask-none = It has no customer number
customer-list-ask-none-how = You can link its rows one by one.
customer-list-ask-do = Bring in the list
customer-list-see = See the customer list
