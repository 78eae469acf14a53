## Labels.

documents-label-amount = Amount
documents-mark-settled = Mark as settled
documents-mark-paid = Mark as paid
documents-mark-unpaid = Mark as unpaid
documents-warning-account = The bank account is different from the one Allod has for { $name }.
documents-advice = Ask the company before you pay. Don’t use a number or link from this bill.
documents-scam-title = Possible scam. Don’t pay yet.
documents-count = { $count ->
        [one] 1 bill
       *[other] { $count } bills
    }
documents-total = Total to pay
documents-tag-scam = Possible scam
documents-tag-earlier = Paid or not?
documents-tag-no-amount = No amount
documents-tag-credit = Owed to you
documents-tag-paid = Paid
documents-tag-settled = Settled
documents-transfer = Pay by transfer
documents-transfer-payee = Pay to
documents-transfer-code = QR code for this transfer
documents-transfer-scan = Scan it with your banking app.
documents-copy = Copy
documents-copied = Copied

## Today.

documents-news-more = { $count ->
        [one] One more bill
       *[other] { $count } more bills
    }
