## Labels.

documents-label-amount = Amount
documents-label-date = Date
documents-label-payment = Payment
documents-category-bill = Bill
documents-category-credit_note = Credit note
documents-category-other = Other document
documents-category-reminder = Reminder
documents-category-correction = Corrected bill
documents-category-announcement = Bill by email
documents-category-price_notice = Price change
documents-category-balance = Account balance
documents-category-self_billed = Self-billed invoice
documents-category-schedule = Payment schedule
documents-category-payslip = Payslip
documents-category-quote = Quote
documents-category-pro_forma = Pro forma invoice
documents-category-receipt = Receipt
documents-category-unread = Not read
documents-refund = Refund
documents-no-seller = an unknown seller
documents-guessed = { $value } (guessed)
page-kind-waiting_document = Waiting documents
page-label-document-payment_reference = Payment reference
page-label-document-payee = Account holder
page-label-document-bic = BIC
page-label-document-amount_lines = Lines with an amount
page-label-document-month_first = Month before day
page-label-document-other_date = Date, read the other way
page-label-document-other_due = Due date, read the other way
page-label-document-other_instalments = Instalments, read the other way
page-label-document-display_name = Sender’s name
page-label-document-asks_transfer = Asks for a transfer
page-label-document-customer_number = Customer number
page-label-document-author_address = Issuer’s address
page-label-document-author_email = Issuer’s email
page-label-document-yearly_kwh = Yearly use in kWh
page-label-document-renews_on = Renewal date
page-label-document-instalments = Instalments
page-label-document-received_at = Received

## Where a bill stands.

documents-settled = Nothing left to pay or get back
documents-change-amount = changed from { $before } to { $after }
documents-change-new-amount = amount set to { $after }
documents-change-due = now due { $day }
documents-change-account = new bank account
documents-cancelled = Cancelled by a credit note
node-documents-not-joined = Only two different bills, reminders or credit notes in the same currency can be joined.
    .try = allod bill correct ID --category bill
node-not-an-account = “{ $text }” isn’t a bank account. A digit may be wrong or missing.
    .try = compare it with the bill: an IBAN, or a bank code with the account number
node-not-a-currency = “{ $text }” isn’t a currency. Use its code of three letters.
    .try = EUR, GBP or USD
node-payment-used-up = You’ve already said that all of this payment is for another bill.
    .try = allod bill paid OTHER --undo
documents-mark-settled = Mark as settled
documents-paid-on = Paid on { $paid }
documents-paid-marked = Marked as paid by you
documents-paid-itself = The bill says it’s paid
documents-maybe-paid = { $payees ->
        [0] A payment of { $payment } on { $paid } may have settled it.
       *[other] A payment of { $payment } to { $payee } on { $paid } may have settled it.
    }
documents-maybe-partly-paid = { $payees ->
        [0] A payment of { $payment } on { $paid } may be part of it.
       *[other] A payment of { $payment } to { $payee } on { $paid } may be part of it.
    }
documents-maybe-paid-twice = A payment of { $payment } on { $paid } quotes this bill too. You may have paid it twice.
documents-noted-paid = The bill from { $name } is marked as paid.
documents-noted-instalment-paid = The instalment to { $name } is marked as paid.
documents-mark-paid = Mark as paid
documents-mark-unpaid = Mark as unpaid
documents-no-statements = no statement to check against

## Warnings.

documents-warning-unconfirmed = Your email provider didn’t confirm who sent this.
documents-warning-account = The bank account is different from the one Allod has for { $name }.
documents-warning-demand = You pay { $name } by direct debit, but this asks for a transfer.
documents-demands-transfer = Asks for a transfer, but you pay { $name } by direct debit
documents-short-demand = sudden demand for a transfer
documents-warning-no-account = Allod can’t read a bank account on this bill, although { $name } gave one on another bill.
documents-warning-unknown-account = You’ve never paid or confirmed the bank account on this bill.
documents-warning-disputed = Another bill from this sender doesn’t name this bank account, and one of them may be forged. Ask the company before you pay, using details you already have.
documents-short-disputed = bank account in doubt
documents-short-no-account = bank account missing
documents-short-unknown-account = unknown bank account
documents-advice = Ask the company before you pay. Don’t use a number or link from this bill.
documents-scam-title = Possible scam. Don’t pay yet.
documents-imitates = Uses the name of { $name }, which writes from { $usual }
documents-other-account = Not the usual bank account of { $name }
documents-short-unconfirmed = sender not confirmed
documents-short-account = different bank account
documents-short-terms = details not confirmed
documents-short-amount = amount not confirmed
documents-short-maybe-part = may belong to { $other }
documents-short-maybe-whole = may be changed by { $other }

## The page.

documents-place = Bills
documents-count = { $count ->
        [one] 1 bill
       *[other] { $count } bills
    }
documents-total = Total to pay
documents-tag-automatic = Automatic
documents-instalment-earlier = Before your statements
documents-instalment-later = Later
documents-upcoming-contract = Estimated
documents-may-be-partly-paid = may be partly paid
documents-payment-returned = payment came back
documents-may-be-paid = may be paid already
documents-may-be-paid-twice = may be paid twice
documents-due-on = due { $day }
documents-unknown-sender = Unknown sender
documents-connected-company = A connected company
documents-tag-scam = Possible scam
documents-tag-reported = Scam
documents-tag-earlier = Paid or not?
documents-tag-to-pay = To pay
documents-tag-no-amount = No amount
documents-tag-credit = Owed to you
documents-tag-paid = Paid
documents-tag-settled = Settled
documents-transfer = Pay by transfer
documents-transfer-payee = Pay to
documents-transfer-account = Account number
documents-transfer-reference = Reference
documents-transfer-code = QR code for this transfer
documents-transfer-scan = Scan it with your banking app.
documents-copy = Copy
documents-copied = Copied

## Today.

documents-news-more = { $count ->
        [one] One more bill
       *[other] { $count } more bills
    }
documents-warning-unanswered = You haven’t confirmed who sent this.
documents-warning-imitation = { $name } writes from { $usual }. This is from somewhere else.
documents-short-imitation = uses another company’s name
documents-noted-part-paid = Noted: that payment covers part of the bill from { $name }.
