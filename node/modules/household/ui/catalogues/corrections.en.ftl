corrections-undone = { $count ->
    [one] The correction has been undone.
   *[other] The { $count } corrections have been undone.
 }
corrections-none = You haven’t made any corrections yet.
corrections-id = Id
corrections-day = Made on
corrections-what = Correction
corrections-category = Category

## Help.

help-company-rename = Rename a company or payee, for past and future payments, emails and letters
help-company-rename-who = A company, or anyone you’ve paid
help-company-rename-name = The new name. If another company has it, the two are merged
help-company-set = Set what your payments to someone count as, including future ones
help-company-set-who = A company, or anyone you’ve paid
help-company-set-category = groceries, restaurants, home and so on, or own for your own account
help-company-set-contract = Whether the payments are a contract
help-company-set-amount = With --contract no: only the regular payment of this amount, if there are several
help-company-corrections = List your corrections, newest first
help-company-undo = Undo one correction
help-company-undo-id = Its id, as shown by allod company corrections

## The page.

corrections-change = Change category
corrections-no-contract = Not a contract
corrections-is-contract = This is a contract
corrections-unchanged = Nothing was changed.
corrections-title = Your corrections
corrections-one-lead = Applies to past and future payments. You can undo it.
corrections-not-listed = Not on your list
corrections-is-company = Add to your list
corrections-refund = Refund: { $category }
corrections-refund-of = A refund for
corrections-from-own = From my own account
corrections-for-all = Save for all its payments
corrections-for-one = Only for this payment
corrections-unknown-title = Missing categories
corrections-unknown-share = { $count } { $count ->
    [one] payee
   *[other] payees
 }{ $share ->
    [0] {""}
   *[other] , { $share }% of your spending
 }
corrections-unknown-lead = Also applies to future payments.
corrections-unknown-leave = Skip and don’t ask again
corrections-unknown-saved = { $count ->
    [one] Your choice is saved.
   *[other] Your { $count } choices are saved.
 }
corrections-unknown-none = Nothing to sort.
