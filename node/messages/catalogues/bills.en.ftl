## Help.

help-bills = Lists your bills and documents, showing what’s due and what’s paid
help-bills-more = Bills come from your mailbox (allod mail add) and from files (allod import). What Allod reads from a plain PDF is a guess, and is marked with ?. A bill never counts as spending: the payment on your statement does.
help-bills-company = Only those from this company
help-bills-due = Only the bills that are due
help-bills-search = Only those that contain all these words
help-any-document = A document’s id, or its first few characters
help-bills-show = Shows one document with its warnings
help-bills-save = Saves the original file
help-bills-save-to = The new file
help-bills-correct = Corrects what was read; with no options, confirms that the guesses are right
help-bills-correct-amount = The total including tax; negative for a credit note
help-bills-correct-payable = What is left to pay after a deposit
help-bills-correct-currency = The currency, such as EUR
help-bills-correct-date = The date on the document
help-bills-correct-due = The due date; an empty value removes it
help-bills-correct-company = The company, by its name in allod companies
help-bills-correct-author = The seller printed on it
help-bills-correct-reference = The bill number
help-bills-correct-iban = The bank account to pay
help-bills-correct-category = What it is: bill, credit_note or other
help-bills-correct-direct-debit = Whether the company takes the money by direct debit
help-bills-paid = Marks a bill as paid
help-bills-paid-by = The payment, by its record in allod payments --json
help-bills-paid-undo = Mark it as unpaid, or with --by, say that one payment isn’t for this bill
help-bills-confirm = Confirms the sender and bank account on a bill you’ve checked
help-bills-confirm-undo = Undo what you confirmed about this sender
help-bills-accept = Adds documents that arrived while you were lending all your documents
help-bills-join = Says that a document is about the same bill as another, or without one, that it’s a separate bill
help-bills-join-other = The other document’s id

## Labels.

documents-label-id = Id
documents-label-what = Document
documents-label-category = Type
documents-label-author = Seller shown
documents-label-sender = Sent from
documents-label-received = Received
documents-label-amount = Amount
documents-label-payable = Left to pay
documents-label-vat = VAT
documents-label-papers = Documents and payments
documents-label-date = Date
documents-label-due = Due
documents-label-reference = Number
documents-label-iban = Bank account
documents-label-direct_debit = Direct debit
documents-label-warning = Warning
documents-label-state = Status
documents-label-payment = Payment
documents-label-discounted = With discount
documents-label-discount-end = Discount until
documents-label-part-of = Belongs to
documents-status-due = due
documents-status-debit = direct debit
documents-status-paid = paid
documents-status-settled = nothing to pay
documents-status-credit = owed to you
documents-status-open = unknown
documents-category-bill = Bill
documents-category-credit_note = Credit note
documents-category-other = Other document
documents-category-reminder = Reminder
documents-category-correction = Corrected bill
documents-category-announcement = Bill by email
documents-category-price_notice = Price change
documents-category-unread = Not read
documents-refund = Refund
documents-direct_debit-true = Yes
documents-no-seller = an unknown seller
documents-guessed = { $value } (guessed)
page-kind-waiting_document = Waiting documents
page-label-document-received_at = Received

## Where a bill stands.

documents-not-due-unconfirmed = It isn’t shown as due because its sender isn’t confirmed. Confirm the bill, or enter its due date yourself.
documents-not-due-no-amount = It isn’t shown as due because it has no amount.
documents-not-due-old = It’s no longer shown as due because its due date was too long ago.
documents-settled = Nothing left to pay or get back
documents-cancelled = Cancelled by a credit note
documents-discount = { $discounted } until { $day }
documents-reminded = A reminder came after that, on { $day }. Check that the payment arrived.
documents-maybe-part = You already have: { $other }, { $other_day }, { $other_amount }.
documents-price-notice = { $prices ->
        [0] This email seems to announce a higher price.
        [1] It looks like the price is going up to { $amount }.
       *[other] It looks like the price is going up from { $former } to { $amount }.
    }{ $days ->
        [0] {""}
       *[other] {" "}It starts on { $start }.
    }
documents-unread-mail = This email may contain a bill, but Allod couldn’t read one. Look for it in your mailbox.
documents-unread-file = This file may be a bill, but Allod couldn’t read its amount. You can enter it yourself.
documents-is-part = Yes, the same
documents-is-not-part = No, another
documents-part-of = Part of another bill
documents-see-bill = See the bill
documents-separate = Separate it
documents-joined = They’re now shown as one bill.
documents-separated = It’s shown as a separate bill.
documents-join-next = It may be the same bill as { $other }. If so: allod bills join { $id } { $other }. If not: allod bills join { $id }
node-documents-not-joined = Only two different bills, reminders or credit notes in the same currency can be joined.
    .try = allod bills correct ID --category bill
documents-mark-settled = Mark as settled
documents-not-its-payment = Not for this bill
documents-its-text = Document text
documents-no-text = No text to show. Download it to read it.
documents-text-cut = The rest is in the original.
documents-paid-on = Paid on { $paid }
documents-paid-marked = Marked as paid by you
documents-paid-itself = The bill says it’s paid
documents-maybe-paid = { $payees ->
        [0] A payment of { $payment } on { $paid } may have settled it.
       *[other] A payment of { $payment } to { $payee } on { $paid } may have settled it.
    }
documents-noted-paid = The bill from { $name } is marked as paid.
documents-noted-unpaid = Noted: the bill from { $name } wasn’t paid that way.
documents-mark-paid = Mark as paid
documents-mark-unpaid = Mark as unpaid
documents-is-payment = Yes, it’s paid
documents-is-not-payment = No, it isn’t
documents-see-payment = See the payment

## Warnings.

documents-warning-unconfirmed = Your email provider didn’t confirm who sent this.
documents-warning-never-paid = Allod has no record of a payment to { $sender }, and you’ve never confirmed this sender.
documents-warning-new-sender = You’ve never confirmed that { $sender } belongs to the company you paid.
documents-short-new-sender = sender not checked
documents-warning-shop = This comes from a connected company that calls itself { $name }. Other bills in that name came from someone else.
documents-warning-shop-account = You’ve never paid or confirmed the bank account on this bill.
documents-warning-unknown-sender = You’ve paid { $name }, but never confirmed that { $sender } belongs to it.
documents-warning-account = The bank account is different from the one Allod has for { $name }.
documents-warning-no-account = Allod can’t read a bank account on this bill, although { $name } gave one on another bill.
documents-warning-unknown-account = Anyone can create a bill in the name of { $name }, and you’ve never paid or confirmed the bank account on this one.
documents-warning-new-account = You’ve never paid or confirmed the bank account on this bill. An email from { $sender } doesn’t prove that the account belongs to { $name }.
documents-warning-look-alike = The name is similar to that of a company you pay, or one whose bills come from a different address. There’s nothing to show that { $sender } belongs to it.
documents-short-no-account = bank account missing
documents-short-unknown-account = unknown bank account
documents-short-look-alike = looks like another company
documents-warning-advice = Before you pay, check with the company using contact details you already have. Do not use any phone number or link on this bill.
documents-advice = Ask the company before you pay. Don’t use a number or link from this bill.
documents-scam-title = Possible scam. Don’t pay yet.
documents-scam-genuine = Think it’s genuine?
documents-imitates = Uses the name of { $name }, which writes from { $usual }
documents-other-account = Not the usual bank account of { $name }
documents-new-senders = New senders
documents-new-senders-hint = Not counted until you confirm
documents-ask-known = Do you know { $sender }?
documents-ask-belongs = Does { $sender } belong to { $name }?
documents-ask-really = Is this really from “{ $name }”?
documents-ask-account = Is the bank account right?
documents-short-unconfirmed = sender not confirmed
documents-short-never-paid = new payee
documents-short-unknown-sender = unknown sender
documents-short-account = different bank account
documents-short-maybe-part = may be a duplicate
documents-confirm-open = I’ve checked this bill
documents-confirm-sender = { $accounts ->
        [0] You confirm that { $sender } belongs to a company you deal with. Its bills will no longer show a warning, unless they give a new bank account.
       *[other] You confirm that { $sender } belongs to a company you deal with, and that { $account } is its bank account. Its bills will no longer show a warning, unless they give a different account.
    }
documents-confirm-bill = { $accounts ->
        [0] You confirm that this bill comes from { $name }.
       *[other] You confirm that this bill comes from { $name }, and that { $account } is its bank account.
    }
documents-confirm-do = Confirm
documents-confirm-ask = Have you checked this?
documents-confirm-undo = Undo my confirmation
documents-confirmed = You confirmed this bill from { $sender }.
documents-unconfirmed = You’ve undone your confirmation of { $sender }.

## Documents that wait.

documents-waiting-why = No company gets this document until you add it.
documents-waiting-title = Add these documents?
documents-waiting-who = { $count ->
        [one] { $peers } will then get the details you lend it from each document.
       *[other] { $peers } will then get the details you lend them from each document.
    }
documents-accept = Add them
documents-accept-ask = Add these to your documents, so that anyone you lend all your documents to gets them too?
documents-accepted = { $count ->
        [0] No documents are waiting.
        [one] One document was added.
       *[other] { $count } documents were added.
    }

## The command.

documents-none = You have no documents yet. Connect a mailbox with allod mail add, or import a PDF with allod import.
documents-none-found = No documents match.
documents-none-due = Allod doesn’t know of any bills due.
documents-guess-sign = ? marks a guess. To correct one: allod bills correct ID --amount 12.50
documents-warning-next = If a bill has a warning, check it before you pay it: allod bills show { $id }
documents-waiting-next = Some arrived while you were lending all your documents. No one gets them until you add them: allod bills accept
documents-confirm-next = Once you’ve checked it: allod bills confirm { $id }
documents-bad-amount = Enter an amount like 34.95.
documents-saved = The original is in { $file }.
documents-no-file = { $path } has no original file.
    .try = allod get { $path }

## The page.

documents-place = Bills
documents-add = Add a bill
documents-not-from-emails = For a bill, choose its PDF. A saved email (.eml) adds no bill.
documents-tab-unpaid = Unpaid
documents-tab-paid = Paid
documents-tab-older = Older
documents-tab-other = Other documents
documents-column-from = From
documents-count = { $count ->
        [one] 1 bill
       *[other] { $count } bills
    }
documents-by-debit = By direct debit
documents-total = Total to pay
documents-without-debits = Without direct debits
documents-of-total = of { $amount }
documents-not-counted = not counted
documents-uncounted = { $count ->
        [one] 1 bill not counted yet
       *[other] { $count } bills not counted yet
    }
documents-uncounted-more = { $count ->
        [one] 1 more not counted yet
       *[other] { $count } more not counted yet
    }
documents-unchecked = unchecked
documents-may-be-paid = may be paid already
documents-as = as “{ $name }”
documents-due-on = due { $day }
documents-first-due = first due { $day }
documents-latest = latest { $day }
documents-days-late = { $count ->
        [one] 1 day late
       *[other] { $count } days late
    }
documents-unknown-sender = Unknown sender
documents-connected-company = A connected company
documents-nothing-to-pay = Allod knows of no bill to pay.
documents-only-new = Only bills from new senders are waiting.
documents-nothing-here = Nothing here yet.
documents-only-claimed = { $count ->
        [one] 1 more in this name, from an unconfirmed sender
       *[other] { $count } more in this name, from unconfirmed senders
    }
documents-review = Review
documents-tag-scam = Possible scam
documents-tag-to-pay = To pay
documents-tag-check = To check
documents-tag-new-sender = New sender
documents-tag-no-amount = No amount
documents-tag-no-due = No due date
documents-tag-credit = Owed to you
documents-tag-paid = Paid
documents-tag-settled = Settled
documents-tag-no-payment = No payment found
documents-claims = Claims to be
documents-asks-for = Asks for
documents-usually = Usually { $usual }
documents-no-payment = None found in your statements
documents-lent-to = Details lent to
documents-ask-paid = Is this its payment?
documents-ask-same = Is this the same bill?
documents-empty = Bills from your mailbox appear here.
documents-of-company = Bills and documents
documents-correct = Edit details
documents-correct-guessed = Read from the text. Check before you pay.
documents-correct-do = Looks right
documents-corrected = The details have been saved.

## Today.

documents-news-price = { $prices ->
        [0] Seems to announce a higher price
        [1] Price may go up to { $amount }
       *[other] Price may go up from { $former } to { $amount }
    }
documents-news-unread = May contain a bill: “{ $title }”
documents-news-back = Owes you { $left }
documents-news-reminded = Sent a reminder for a bill that looks paid
documents-news-left = { $amount } left to pay
documents-news-debit = { $guesses ->
        [0] { $amount } by direct debit
       *[other] { $amount }, probably by direct debit
    }
documents-news-more = { $count ->
        [one] One more bill
       *[other] { $count } more bills
    }
documents-news-senders = { $count ->
        [one] 1 new sender
       *[other] { $count } new senders
    }
documents-news-waiting = { $count ->
        [one] One document is waiting for your approval
       *[other] { $count } documents are waiting for your approval
    }
documents-notice-new = A new bill has arrived.
documents-notice-due = A bill is due.
documents-notice-line = Open Allod to see the amount and date.
