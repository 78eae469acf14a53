## Help

help-payments = Lists the payments behind a figure, newest first
help-payments-company = Only those to this company, or to anybody whom you paid
help-payments-category = Only this category, such as groceries; or income, refunds, own (to your own accounts), repaid or future
help-payments-since = The first day: a date, or how long ago (90d)
help-payments-until = The last day
help-payments-more = The amounts add up to the figure in allod insights: a payment is positive, and a refund is negative. Each currency is added up by itself.

## Answers

node-no-payment-category = There is no category "{ $name }". There are: { $known }.
    .try = allod payments --category groceries
payments-none = No payment matches. Income is listed by itself: allod payments --category income
payments-total-line = Total: { $amount }, from { $lines }.
payments-guess-sign = A question mark shows a category that Allod guessed from the bank’s text.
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

payments-title-none = There are no such payments
payments-title-income = You received { $amount } { $when }
payments-title-left-out = { $amount } did not count as spending { $when }
payments-caption = Newest first
payments-caption-all = Newest first. As on your statement, what you paid has a minus.
payments-column-date = Date
payments-column-payee = Who
payments-column-label = The bank’s text
payments-total = Total of { $lines }
payments-no-payee = No name
payments-in-no-sum = In no total
payments-guess = { $category } (a guess)
payments-note = A refund has a minus. When you change a category, it changes for all payments to that name, later ones too.
payments-note-income = Income is what came in, without what looks like a refund or a transfer from your own accounts. Allod can be wrong about that.
payments-see-income = See what { $name } paid you
payments-of-company = { $count ->
        [one] See your payment
       *[other] See your { $count } payments
    }
payments-of-contract = These are only the payments that Allod takes for one contract, from the last three years.
payments-of-search = See the payments to { $name }, with their total
payments-choose = Choose other payments
payments-all-spending = All spending
payments-since = First day
payments-until = Last day
payments-show = Show them
