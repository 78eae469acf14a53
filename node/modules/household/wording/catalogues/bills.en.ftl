documents-label-payment = Payment
documents-refund = Refund
documents-no-seller = an unknown seller
documents-guessed = { $value } (guessed)

## Where a bill stands.

documents-settled = Nothing left to pay or get back
documents-change-amount = changed from { $before } to { $after }
documents-change-new-amount = amount set to { $after }
documents-change-due = now due { $day }
documents-change-account = new bank account
documents-cancelled = Cancelled by a credit note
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
documents-no-statements = no statement to check against

## Warnings.

documents-warning-unconfirmed = Your email provider didn’t confirm who sent this.
documents-warning-demand = You pay { $name } by direct debit, but this asks for a transfer.
documents-demands-transfer = Asks for a transfer, but you pay { $name } by direct debit
documents-short-demand = sudden demand for a transfer
documents-warning-no-account = Allod can’t read a bank account on this bill, although { $name } gave one on another bill.
documents-warning-unknown-account = You’ve never paid or confirmed the bank account on this bill.
documents-warning-disputed = Another bill from this sender doesn’t name this bank account, and one of them may be forged. Ask the company before you pay, using details you already have.
documents-short-disputed = bank account in doubt
documents-short-no-account = bank account missing
documents-short-unknown-account = unknown bank account
documents-imitates = Uses the name of { $name }, which writes from { $usual }
documents-other-account = Not the usual bank account of { $name }
documents-short-unconfirmed = sender not confirmed
documents-short-account = different bank account
documents-short-terms = details not confirmed
documents-short-amount = amount not confirmed
documents-short-maybe-part = may belong to { $other }
documents-short-maybe-whole = may be changed by { $other }
documents-tag-automatic = Automatic
documents-instalment-earlier = Before your statements
documents-instalment-later = Later
documents-upcoming-contract = Estimated
documents-may-be-partly-paid = may be partly paid
documents-payment-returned = payment came back
documents-may-be-paid = may be paid already
documents-may-be-paid-twice = may be paid twice
documents-unknown-sender = Unknown sender
documents-connected-company = A connected company
documents-tag-to-pay = To pay
documents-warning-unanswered = You haven’t confirmed who sent this.
documents-warning-imitation = { $name } writes from { $usual }. This is from somewhere else.
documents-short-imitation = uses another company’s name
documents-noted-part-paid = Noted: that payment covers part of the bill from { $name }.
documents-reading-amount = Allod read { $amount } in “{ $line }”, and nothing confirms it.
documents-reading-amount-alone = Nothing confirms the amount that Allod read.
