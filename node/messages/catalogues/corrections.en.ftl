## Errors.

node-no-correction = You made no correction with the id "{ $id }".
    .try = allod companies corrections
node-no-payment = No payment in your sums has the id "{ $id }".
    .try = allod list transaction
node-no-category = Allod has no category "{ $name }". It has these: { $known }.
    .try = allod companies set WHO --category groceries
node-renames-to-a-peer = Another entry is called { $name }, and one of the two is a connection. A new name would join them, and send your requests there.
    .try = choose another name, or if they are one company: allod companies merge { $who } { $name }

## What was corrected, for the terminal and the page.

corrections-did-merge = { $name } and { $value } are one company.
corrections-did-rename = { $name } is now called { $value }.
corrections-did-category = Your payments to { $name } count as { $value }, also those to come.
corrections-did-own = { $name } is your own account. What goes there is no spending, and what comes from there is no income.
corrections-did-payment = One payment{ $named ->
    [0] {""}
   *[other] {" "}({ $name })
 } counts as “{ $value }”.
corrections-did-contract = { $name } is a contract.
corrections-did-no_contract = { $name } is no contract.
corrections-did-no_contract_at = The regular payment of { $value } to { $name } is no contract.
corrections-did-no_company = { $name } is off your list of companies.
corrections-did-leave = Allod no longer asks about { $name }.
corrections-undone = { $count ->
    [one] The correction is undone.
   *[other] The { $count } corrections are undone.
 }
corrections-none = You have corrected nothing yet.
corrections-next-undo = To undo it: allod companies undo { SHELL($id) }
corrections-id = Id
corrections-day = Day
corrections-what = Correction
corrections-category = Category
corrections-guess = { $category } (a guess)
corrections-guess-mark = a guess
corrections-own = My own account

## Help.

help-companies-rename = Gives a company or a payee another name, for past and later payments, mail and letters
help-companies-rename-who = A company, or anybody whom you paid
help-companies-rename-name = The new name. If another company has it, the two become one
help-companies-set = Says what your payments to somebody are, also those to come
help-companies-set-who = A company, or anybody whom you paid
help-companies-set-category = groceries, restaurants, home and so on, or own for your own account
help-companies-set-contract = Whether the payments are a contract
help-companies-set-amount = With --contract no: only the regular payment of this amount, if there are several
help-companies-corrections = Lists what you corrected, the newest first
help-companies-undo = Undoes one correction
help-companies-undo-id = Its id, as allod companies corrections shows it

## The page.

corrections-link = Correct
corrections-choose = Choose a category
corrections-category-of = Category of all payments to { $name }
corrections-no-contract = This is no contract
corrections-is-contract = This is a contract
corrections-undo = Undo
corrections-unchanged = You chose nothing new, so nothing has changed.
corrections-title = Your corrections
corrections-lead = They win over Allod’s guesses, also in the files that you bring in later.
corrections-back = Back
corrections-one-title = Correct { $name }
corrections-one-lead = What you say here counts for past and later payments, mail and letters. You can undo it.
corrections-more = Rename it, or correct something else
corrections-name = Name
corrections-rename = Rename
corrections-contract = Contract
corrections-contract-guessed = Allod guesses that this is a contract.
corrections-contract-said = You said that this is a contract.
corrections-contract-none = Allod does not count this as a contract.
corrections-contract-price = A regular payment of { $amount }
corrections-company = Company
corrections-listed = It is on your list of companies.
corrections-not-listed = It is not on your list of companies.
corrections-no-company = This is no company
corrections-is-company = Put it on your list
corrections-payee = Paid to
corrections-payer = Paid by
corrections-payment-category = Category of this payment
corrections-credit = What this money is
corrections-refund = Refund: { $category }
corrections-refund-of = A refund of
corrections-from-own = From my own account
corrections-for-all = Save for all its payments
corrections-for-one = Only for this payment
corrections-unknown-title = { $count ->
    [one] What do you pay this payee for?
   *[other] What do you pay these { $count } payees for?
 }
corrections-unknown-share = { $share ->
    [0] Allod has no category for { $count ->
        [one] it
       *[other] them
     }.
   *[other] Allod has no category for { $count ->
        [one] it, and it makes
       *[other] them, and they make
     } { $share }% of your spending.
 }
corrections-unknown-do = Say what they are
corrections-unknown-lead = Your answers also count for later payments. Skip those that you don’t know.
corrections-unknown-paid = { $count ->
    [one] One payment of { $amount }, on { $day }
   *[other] { $count } payments, { $amount } in all, the last on { $day }
 }
corrections-unknown-leave = Leave it, and don’t ask again
corrections-unknown-saved = { $count ->
    [one] Your answer is saved.
   *[other] Your { $count } answers are saved.
 }
corrections-unknown-none = Allod has no question about your payees
