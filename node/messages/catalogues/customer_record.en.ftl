# A company’s own records of its customers, beside what they lend.

customers-column-record = Your record
customers-connected = Connected { $since }
customers-unconnected = Not connected
customers-in-allod = In Allod: { $name }
downloads-form-connected = Customers who have never connected aren’t in the file.
customer-record-title = Your own record
customer-record-unconnected = This customer isn’t connected. When they connect, give them their customer number to link this record.
customer-record-open = Open or edit the record
customer-record-may-differ = They also lend you: { $things }. Your record doesn’t follow their changes, so compare the two below before you rely on it.
customer-record-detail = Detail
customer-record-lent = What they lend
customer-record-differs = Differs
customer-record-lacks = Not in your record
customer-record-differences = { $count ->
        [0] Nothing differs from your record.
        [one] One detail differs from your record.
       *[other] { $count } details differ from your record.
    }
customer-record-not-copied = Allod never copies lent details into your record, since the customer couldn’t take them back from there.
customer-record-number = Enter a customer number
customer-record-number-how = The record is linked to the customer you give this number to, now or later.
