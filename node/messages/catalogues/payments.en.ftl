## Help

help-payments = Lists the payments behind a figure, newest first
help-payments-company = Only those to this company, or to anyone you’ve paid
help-payments-category = Only this category, such as groceries; or income, refunds, own (to your own accounts), repaid or future
help-payments-since = The start date, or how long ago (90d)
help-payments-until = The end date
help-payments-more = The amounts add up to the figure in allod insights: a payment is positive, and a refund is negative. Each currency is added up separately.

## Answers

node-no-payment-category = There is no category "{ $name }". The categories are: { $known }.
    .try = allod payments --category groceries
payments-none = No payments match. Income is listed separately: allod payments --category income
payments-guess-sign = A question mark means Allod guessed the category from the bank’s description.
payments-counted = { $count ->
        [0] {""}
        [one] one payment
       *[other] { $count } payments
    }{ $refunds ->
        [0] {""}
       *[other] { payments-and }{ payments-refunds }
    }
payments-and = { $count ->
        [0] {""}
       *[other] {" "}and{" "}
    }
payments-refunds = { $refunds ->
        [one] one refund
       *[other] { $refunds } refunds
    }

## Screens

payments-title-none = No matching payments
payments-title-income = You received { $amount } { $when }
payments-title-left-out = { $amount } didn’t count as spending { $when }
payments-caption = Newest first
payments-caption-all = Newest first. As on your statement, money out has a minus sign.
payments-column-date = Date
payments-column-payee = To or from
payments-column-label = Bank description
payments-total = Total of { $lines }
payments-no-payee = No name
payments-in-no-sum = Not in any total
payments-guess = { $category } (a guess)
payments-note = Refunds have a minus sign. Changing a category changes it for all payments to that name, including future ones.
payments-note-income = Income is money in, except what looks like a refund or a transfer from your own accounts. Allod can get this wrong.
payments-see-income = See what { $name } paid you
payments-of-company = { $count ->
        [one] See your payment
       *[other] See your { $count } payments
    }
payments-of-contract = This only shows payments from the last three years that Allod thinks belong to one contract.
payments-of-search = See payments to { $name } and their total
payments-choose = Choose other payments
payments-all-spending = All spending
payments-since = Start date
payments-until = End date
payments-show = Show payments
