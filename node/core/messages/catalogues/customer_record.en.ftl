# A company’s own records of its customers, beside what they lend.

customers-column-record = Your record
customers-unconnected = Not connected
customers-in-allod = In Allod: { $name }
downloads-form-connected = Customers who have never connected aren’t in the file.
customer-record-unconnected = When they connect, give them their customer number to link this record.
customer-record-may-differ = What they lend may be newer: { $things }.
customer-record-differs = Differs
customer-record-same = Same
customer-record-number = Enter a customer number
customer-record-number-how = The record is linked to the customer you give this number to, now or later.
