## Help.

help-bill = List, add or correct your bills, see what you owe, and mark them as paid
help-bill-list = List your bills and documents, showing what’s due and what’s paid
help-bill-list-more = Bills come from your email account (allod mail add) and from files (allod import). What Allod reads from a plain PDF and can’t confirm is marked with ?. A bill never counts as spending: the payment on your statement does.
help-bill-list-company = Only those from this company
help-bill-list-due = Only the unpaid bills, with their total
help-bill-list-search = Only those that contain all these words
help-bill-show = Show one document with its warnings
help-bill-save = Save the original file
help-bill-save-to = The new file
help-bill-transfer = Show how to pay a bill, with the QR code for a banking app
help-bill-transfer-png = Write the QR code to this file
help-bill-correct = Correct what was read; with no options, confirm that the guesses are right
help-bill-correct-amount = The total including tax; negative for a credit note
help-bill-correct-payable = What is left to pay after a deposit
help-bill-correct-currency = The currency, such as EUR
help-bill-correct-date = The date on the document
help-bill-correct-due = The due date; an empty value removes it
help-bill-correct-company = The company, by its name in allod company list
help-bill-correct-author = The seller printed on it
help-bill-correct-reference = The bill number
help-bill-correct-iban = The bank account to pay: an IBAN, or a bank code with the account number
help-bill-correct-category = What it is: bill, credit_note or other
help-bill-correct-direct-debit = Whether it’s paid automatically, such as by direct debit
help-bill-paid = Mark a bill as paid, or its instalments that are due
help-bill-paid-by = The payment, by its record in allod spending payments --json
help-bill-paid-undo = Mark it as unpaid, or with --by, say that one payment isn’t for this bill
help-bill-confirm = Confirm the sender and bank account on a bill you’ve checked
help-bill-confirm-undo = Undo what you confirmed about this sender
help-bill-accept = Add documents that arrived while you were lending all your documents
help-bill-join = Say that a document is about the same bill as another, or without one, that it’s a separate bill
help-bill-join-other = The other document’s id
help-bill-owed = Show what you owe in all, and what is owed to you
help-bill-owed-company = Only for this company
help-bill-upcoming = Show what will leave your account in the next 30 days
help-bill-earlier = Say whether the bills from before your statements are paid
help-bill-earlier-answer = Your answer for all of them
help-bill-earlier-except = A bill for which the opposite is true; can be repeated
help-bill-statement = Say that a statement Allod collected is yours, so that it settles bills
help-bill-statement-statement = Its id in allod bill owed
help-bill-statement-undo = Undo that

## Labels.

documents-label-id = Id
documents-label-what = Document
documents-label-category = Type
documents-label-author = Seller shown
documents-label-sender = Sent from
documents-label-received = Received
documents-label-payable = Left to pay
documents-label-vat = VAT
documents-label-documents = Documents and payments
documents-label-due = Due
documents-label-reference = Number
documents-label-iban = Bank account
documents-label-direct_debit = Paid automatically
documents-label-warning = Warning
documents-label-state = Status
documents-label-discounted = With discount
documents-label-discount-end = Discount until
documents-label-part-of = Belongs to
documents-status-due = due
documents-status-overdue = overdue
documents-status-earlier = older
documents-status-scam = scam
documents-status-debit = automatic
documents-status-paid = paid
documents-status-settled = nothing to pay
documents-status-credit = owed to you
documents-direct_debit-true = Yes

## Where a bill stands.

documents-may-change = another document may change it
documents-pending-hint = Nothing changes until you say yes
documents-payment-collected = It’s from a statement that Allod collected, so it counts only if you say yes.
documents-add-due = Add a due date
documents-ask-due = When is it due?
documents-due-missing = Choose a date first.
documents-discount = { $discounted } until { $day }
documents-reminded = A reminder came after that, on { $day }. Check that the payment arrived.
documents-maybe-part = You already have: { $other_in_full }.
documents-price-notice = { $prices ->
        [0] This email seems to announce a higher price.
        [1] It looks like the price is going up to { $amount }.
       *[other] It looks like the price is going up from { $former } to { $amount }.
    }{ $days ->
        [0] {""}
       *[other] {" "}It starts on { $start }.
    }
documents-unread-mail = This email may contain a bill, but Allod couldn’t read one. Look for it in your email account.
documents-unread-credit = Allod couldn’t read the amount of this credit note. Enter it, so that the bill that it names can count again.
documents-unread-file = This file may be a bill, but Allod couldn’t read its amount. You can enter it yourself.
documents-is-part = Yes, the same
documents-is-not-part = No, another
documents-part-of = Part of another bill
documents-see-bill = See the bill
documents-separate = Separate it
documents-joined = They’re now shown as one bill.
documents-separated = It’s shown as a separate bill.
documents-join-next = It may be the same bill as { $other }. If so: allod bill join { $id } { $other }. If not: allod bill join { $id }
documents-part-next = { $id } may belong to this bill. If so: allod bill join { $id } { $other }. If not: allod bill join { $id }
documents-unread-credit-next = Allod couldn’t read the amount of credit note { $id }. Enter it: allod bill correct { $id } --amount AMOUNT
documents-unread-next = { $count ->
        [one] One email or file may contain a bill that Allod couldn’t read. To see it: allod today
       *[other] { $count } emails or files may contain bills that Allod couldn’t read. To see them: allod today
    }
documents-not-its-payment = Not for this bill
documents-its-text = Document text
documents-no-text = No text to show. Download it to read it.
documents-text-cut = The rest is in the original.
documents-noted-unpaid = Noted: the bill from { $name } wasn’t paid that way.
documents-is-payment = Yes, it is
documents-is-not-payment = No, it isn’t
documents-see-payment = See the payment
documents-ask-earlier = { $count ->
        [one] Is one older bill paid?
       *[other] Are { $count } older bills paid?
    }
documents-before-statements = your statements only begin on { $day }
documents-earlier-why = None of your statements goes back to this bill. It isn’t counted until you say whether it’s paid.
documents-earlier-except = Keep some open
documents-earlier-which = Tick any that you still have to pay
documents-earlier-undo = You can change each bill afterwards.
documents-earlier-no = None is paid
documents-earlier-yes = Paid, unless ticked
documents-earlier-paid = Your older bills are marked as paid, apart from any you kept open.
documents-earlier-unpaid = Your answer about the older bills is saved. Unpaid ones now count.
documents-ask-statement = Is { $name } your bank statement?
documents-statement-pays = { $count ->
        [0] Allod collected it. It only counts once you say yes.
        [one] Allod collected it. It has a payment for 1 bill.
       *[other] Allod collected it. It has payments for { $count } bills.
    }
documents-statement-yes = Yes, it’s mine
documents-see-imports = See your imports
documents-statement-accepted = This statement now counts for your bills, contracts and spending.
documents-statement-undone = This statement no longer counts.

## Warnings.

documents-ask-demand = Did the company really ask for this?
documents-warning-advice = Before you pay, check with the company using contact details you already have. Do not use any phone number or link on this bill.
documents-ask-account = Is the bank account right?
documents-confirm-open = I’ve checked this bill
documents-confirm-bill = { $accounts ->
        [0] You confirm that this bill comes from { $name }.
       *[other] You confirm that this bill comes from { $name }, and that { $account } is its bank account.
    }
documents-confirm-do = Confirm
documents-confirm-ask = Have you checked this?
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

documents-none = You have no documents yet. Connect an email account with allod mail add, or import a PDF with allod import.
documents-none-found = No documents match.
documents-none-due = Allod doesn’t know of any bills due.
documents-guess-sign = ? marks a guess. To correct one: allod bill correct ID --amount 12.50
documents-warning-next = If a bill has a warning, check it before you pay it: allod bill show { $id }
documents-waiting-next = Some arrived while you were lending all your documents. No one gets them until you add them: allod bill accept
documents-earlier-next = Say whether the older bills are paid: allod bill earlier paid, or allod bill earlier unpaid
documents-statement-next = Allod collected { $name }, which doesn’t count yet. If it’s yours: allod bill statement { $id }
documents-confirm-next = Once you’ve checked it: allod bill confirm { $id }
documents-bad-amount = Enter an amount like 34.95.
documents-saved = The original is in { $file }.
documents-transfer-next = To see how to pay it: allod bill transfer { $id }
documents-transfer-line = { $label }: { $value }
documents-no-transfer = Allod offers no transfer for this bill. It’s settled, collected automatically or in doubt, or names no account.
    .try = allod bill show { $id }
documents-no-transfer-code = Only a transfer in euros to a SEPA account has a QR code.
    .try = allod bill transfer { $id }
documents-no-file = { $path } has no original file.
    .try = allod get { $path }

## The page.

documents-tab-unpaid = Unpaid
documents-tab-paid = Paid
documents-tab-older = Older
documents-tab-other = Other documents
documents-column-from = From
documents-by-debit = Automatic, not on a statement yet
documents-later = Later instalments
documents-instalments = Instalments
documents-instalment = Instalment { $number } of { $total }
documents-upcoming = Next 30 days
documents-upcoming-none = Allod expects no payment in the next 30 days.
documents-upcoming-count = { $count ->
        [one] 1 payment expected
       *[other] { $count } payments expected
    }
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
documents-as = as “{ $name }”
documents-days-late = { $count ->
        [one] 1 day late
       *[other] { $count } days late
    }
documents-nothing-to-pay = Allod knows of no bill to pay.
documents-only-new = Some bills are waiting for your answer.
documents-nothing-here = Nothing here yet.
documents-review = Review
documents-tag-check = To check
documents-tag-new-sender = New sender
documents-claims = Claims to be
documents-asks-for = Asks for
documents-usually = Usually { $usual }
documents-lent-to = Details lent to
documents-ask-paid = Is this its payment?
documents-ask-same = Is this the same bill?
documents-empty = Bills from your email account appear here.
documents-of-company = Bills and documents
documents-correct = Edit details
documents-correct-guessed = Read from the text. Check before you pay.
documents-correct-do = Looks right
documents-ask-reading = Did Allod read this correctly?
documents-reading-line = The document says
documents-reading-holds = Your answer also holds for this sender’s other bills.
documents-reading-no-bill = Not a bill
documents-reading-next = It isn’t counted yet. If that’s right: allod bill correct { $id }. If not, add --{ $field }, --currency, --due, --direct-debit or --category.
documents-reading-list-next = Some bills aren’t counted until you confirm what Allod read: allod bill show { $id }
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
documents-news-instalment = { $amount } for now, { $later } in later instalments
documents-news-debit = { $guesses ->
        [0] { $amount }, paid automatically
       *[other] { $amount }, probably paid automatically
    }
documents-news-debits = { $count ->
        [one] 1 automatic payment not on a statement yet
       *[other] { $count } automatic payments not on a statement yet
    }
documents-news-senders = { $count ->
        [one] 1 new sender
       *[other] { $count } new senders
    }
documents-news-waiting = { $count ->
        [one] One document is waiting for your approval
       *[other] { $count } documents are waiting for your approval
    }
documents-notice-count = { $count ->
        [one] 1 bill to pay
       *[other] { $count } bills to pay
    }{ $overdue ->
        [0] {""}
       *[other] , { $overdue } overdue
    }
documents-notice-as-of = As of { $day }. Open Allod for the details.
documents-notice-line = Open Allod for the details.
