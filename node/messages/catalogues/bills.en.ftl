## Help.

help-documents = Lists your bills and papers, with what is due and what is paid
help-documents-more = Bills come from your mailbox (allod mail add) and from files (allod import). What Allod reads from a plain PDF is a guess, and is marked with ?. A bill never counts as spending: the payment on your statement does.
help-documents-company = Only those of this company
help-documents-due = Only the bills that are due
help-documents-search = Only those in which all these words stand
help-any-document = The id of a document, or its first letters
help-documents-show = Shows one document with its warnings
help-documents-save = Writes the original file
help-documents-save-to = The new file
help-documents-correct = Corrects what was read; without an option, says that the guesses are right
help-documents-correct-amount = The total with tax; negative for a credit note
help-documents-correct-payable = What is left to pay after a deposit
help-documents-correct-currency = The currency, such as EUR
help-documents-correct-date = The date on the document
help-documents-correct-due = The day by which it must be paid; an empty text removes it
help-documents-correct-company = The company, by its name in allod companies
help-documents-correct-author = The seller that is printed on it
help-documents-correct-reference = The number of the bill
help-documents-correct-iban = The bank account to pay
help-documents-correct-category = What it is: bill, credit_note or other
help-documents-correct-direct-debit = Whether the company takes the money by direct debit
help-documents-paid = Marks a bill as paid
help-documents-paid-by = The payment, by its record in allod payments --json
help-documents-paid-undo = It is not paid, and the payment that is shown is not its own
help-documents-confirm = Confirms the sender and the bank account of a bill that you checked
help-documents-confirm-undo = Take back what you confirmed about this sender
help-documents-accept = Adds the documents that came while you lent all your documents

## Labels.

documents-label-id = Id
documents-label-what = Document
documents-label-category = Type
documents-label-company = Company
documents-label-author = Printed seller
documents-label-sender = Sent from
documents-label-received = Came on
documents-label-amount = Amount
documents-label-payable = Left to pay
documents-label-currency = Currency
documents-label-date = Date
documents-label-due = Due
documents-label-reference = Number
documents-label-iban = Bank account
documents-label-direct_debit = Direct debit
documents-label-warning = Warning
documents-label-state = State
documents-label-paid = Paid
documents-label-payment = Payment
documents-category-bill = Bill
documents-category-credit_note = Credit note
documents-category-other = Other paper
documents-direct_debit-false = No
documents-direct_debit-true = Yes
documents-no-seller = an unknown seller
documents-guessed = { $value } (guessed)
documents-from = { $category ->
        [credit_note] Credit note from { $name }
       *[other] Bill from { $name }
    }
page-kind-waiting_document = Documents that wait
page-label-document-received_at = Came on

## Where a bill stands.

documents-due = Due on { $due }.
documents-was-due = It was due on { $due }, and Allod can't tell that it was paid.
documents-debited = { $guesses ->
        [0] It says that it will be taken by direct debit, due on { $due }.
       *[other] It seems that it will be taken by direct debit, due on { $due }.
    }
documents-open-debited = { $guesses ->
        [0] It says that it will be taken by direct debit.
       *[other] It seems that it will be taken by direct debit.
    }
documents-was-debited = { $guesses ->
        [0] It says that it was to be taken by direct debit.
       *[other] It seems that it was to be taken by direct debit.
    }
documents-not-due-unconfirmed = It is not shown as due, because its sender is not confirmed. Confirm the bill, or enter its due day yourself.
documents-not-due-no-amount = It is not shown as due, because it has no amount.
documents-not-due-old = It is no longer shown as due, because its due day is more than 60 days ago.
documents-open = Allod can't tell whether it is paid.
documents-left = Left to pay: { $payable }.
documents-paid-on = Paid on { $paid }.
documents-paid-marked = You marked it as paid.
documents-paid-itself = It says that it is paid. Left to pay: { $payable }.
documents-maybe-paid = { $payees ->
        [0] A payment of the same amount on { $paid } may have settled it.
       *[other] A payment of the same amount to { $payee } on { $paid } may have settled it.
    }
documents-noted-paid = The bill from { $name } is marked as paid.
documents-noted-unpaid = Noted: the bill from { $name } was not paid that way.
documents-mark-paid = I paid it
documents-mark-unpaid = It is not paid
documents-is-payment = That is its payment
documents-is-not-payment = That is another payment
documents-see-payment = See the payment

## Warnings.

documents-warning-unconfirmed = Your mail provider did not confirm who sent this.
documents-warning-never-paid = Allod knows of no payment to { $sender }, and you never confirmed it.
documents-warning-unknown-sender = You have paid { $name }, but never confirmed that { $sender } belongs to it.
documents-warning-account = The bank account is not the one that Allod knows for { $name }.
documents-warning-no-account = Allod can read no bank account on this bill, although { $name } named one on another.
documents-warning-unknown-account = Anybody can write { $name } on a file, and you never paid or confirmed the bank account on this one.
documents-warning-new-account = You never paid or confirmed the bank account on this bill. A mail from { $sender } does not prove that the account belongs to { $name }.
documents-warning-look-alike = The name resembles that of a company that you pay, or whose bills come from another address. Nothing shows that { $sender } belongs to it.
documents-short-no-account = bank account missing
documents-short-unknown-account = unknown bank account
documents-short-look-alike = resembles another company
documents-warning-advice = Before you pay, ask the company in a way that you already know. Use no phone number and no link from this bill.
documents-short-unconfirmed = sender not confirmed
documents-short-never-paid = new payee
documents-short-unknown-sender = unknown sender
documents-short-account = other bank account
documents-short-paid = yes
documents-confirm-open = I checked this bill
documents-confirm-sender = { $accounts ->
        [0] You confirm that { $sender } belongs to a company that you deal with. Its bills then get no warning, unless they name a new bank account.
       *[other] You confirm that { $sender } belongs to a company that you deal with, and that { $account } is its bank account. Its bills then get no warning, unless they name another account.
    }
documents-confirm-bill = { $accounts ->
        [0] You confirm that this bill comes from { $name }.
       *[other] You confirm that this bill comes from { $name }, and that { $account } is its bank account.
    }
documents-confirm-do = Confirm
documents-confirm-ask = Did you check this?
documents-confirm-undo = Take back what I confirmed
documents-confirmed = You confirmed this bill from { $sender }.
documents-unconfirmed = You no longer vouch for { $sender }.

## Documents that wait.

documents-waiting-why = What comes by mail while you lend all your documents reaches nobody until you add it.
documents-waiting-who = { $count ->
        [one] Then { $peers } gets what you lend it of each.
       *[other] Then { $peers } get what you lend them of each.
    }
documents-accept = Add these to my documents
documents-accept-not = Let them wait
documents-accept-ask = Add these to your documents, so that whoever borrows all your documents gets them too?
documents-accepted = { $count ->
        [0] No document waits.
        [one] One document was added.
       *[other] { $count } documents were added.
    }

## The command.

documents-none = You have no documents yet. Connect a mailbox with allod mail add, or bring in a PDF with allod import.
documents-none-found = No document fits.
documents-none-due = Allod knows of no bill that is due.
documents-guess-sign = ? marks a guess. To correct one: allod documents correct ID --amount 12.50
documents-warning-next = Check a bill with a warning before you pay it: allod documents show { $id }
documents-waiting-next = Some came while you lent all your documents, and reach nobody until you add them: allod documents accept
documents-next = To see one: allod documents show { $id }
documents-confirm-next = Once you have checked it: allod documents confirm { $id }
documents-correct-next = To correct a guess: allod documents correct { $id } --amount 12.50
documents-bad-amount = Write the amount like 34.95.
documents-saved = The original is in { $file }.
documents-no-file = { $path } has no original file.
    .try = allod get { $path }

## The page.

documents-place = Bills
documents-title = { $count ->
        [0] No bills yet
        [one] One bill or paper
       *[other] { $count } bills and papers
    }
documents-title-due = { $count ->
        [0] Allod knows of no bill that is due
        [one] One bill is due
       *[other] { $count } bills are due
    }
documents-title-found = { $count ->
        [0] No document with “{ $words }”
        [one] One document with “{ $words }”
       *[other] { $count } documents with “{ $words }”
    }
documents-empty = Connect your mailbox, and the bills that companies send you come here by themselves.
documents-connect = Connect a mailbox
documents-search = Search your bills and papers
documents-search-example = A company, a number, any word
documents-see = See your bills and papers
documents-see-all = All bills and papers
documents-of-company = Bills and papers
documents-all-of-company = See all { $count }
documents-download = Download the original
documents-record = All its values and who has them
documents-look = Look at it
documents-correct = Correct what was read
documents-correct-guessed = Allod guessed these values from the text. Compare them with the original, and change what is wrong.
documents-correct-do = These values are right
documents-corrected = Your values are saved.

## Today.

documents-news-new = { $category ->
        [credit_note] New credit note from { $name }
       *[other] New bill from { $name }
    }
documents-news-due = A bill from { $name } is due
documents-news-check = Check a bill from { $sender }
documents-news-more-due = { $count ->
        [one] One more bill is due
       *[other] { $count } more bills are due
    }
documents-news-more-new = { $count ->
        [one] One more bill came
       *[other] { $count } more bills came
    }
documents-news-see = The list shows each amount, and any warning.
documents-news-waiting = { $count ->
        [one] One document waits for your yes
       *[other] { $count } documents wait for your yes
    }
documents-notice-new = A new bill came.
documents-notice-due = A bill is due.
documents-notice-line = Allod shows its amount and its day.
