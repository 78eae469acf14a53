# A company's screen of one customer.

page-kind-invoice = Invoices
page-label-invoice-number = Invoice number
page-label-invoice-date = Date
page-label-invoice-total = Total
page-label-invoice-currency = Currency
page-label-invoice-text = What it’s for
page-label-invoice-due = Due date
page-label-invoice-vat = VAT
page-label-invoice-payable = Left to pay
page-label-invoice-iban = Bank account to pay
page-label-invoice-refers_to = Preceding invoice
page-label-invoice-lines = Lines
page-label-invoice-file = Original file
page-label-invoice-file_name = File name
node-invoice-exists = You already have an invoice numbered { $number }. Nothing was changed or sent.
    .try = use the next free number; to correct an invoice, name it as the preceding one
node-invoice-of-other = Invoice { $number } went to another customer. Nothing was changed or sent.
    .try = check the number of the invoice that you want to correct or credit

# What a person does from a company's screen.

page-lend-link = Lend a detail
page-lend-for = Why are you lending to { $peer }?
page-lend-for-only = Your details may only be used for this.
page-lend-other-purpose = Another purpose
page-lend-title = Lend your details to { $peer }?
page-lend-has = Already lent
page-lend-nothing = There’s nothing else to lend.
page-lend-see = See what it has
page-lend-correct = Ask for a correction
page-lend-erase = Ask for deletion
page-used-kept = Kept in its own database, where use isn’t counted
page-happened-kept = { $peer } keeps { $things } in its own database, where use isn’t counted.
page-company-unconfirmed = { $peer } has been told that it no longer gets { $things }. It hasn’t yet confirmed that it has removed its copies.
