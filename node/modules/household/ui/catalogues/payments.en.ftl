## Help

help-spending-payments = List the payments behind a figure, newest first
help-spending-payments-company = Only those to this company, or to anyone you’ve paid
help-spending-payments-category = Only this category, such as groceries; or income, refunds, own (to your own accounts), repaid or future
help-spending-payments-since = The start date, or how long ago (90d)
help-spending-payments-until = The end date
help-spending-payments-more = The amounts add up to the figure in allod spending: a payment is positive, and a refund is negative. Each currency is added up separately.
payments-none = No payments match. Income is listed separately: allod spending payments --category income
payments-guess-sign = A question mark means Allod guessed the category from the bank’s description.

## Screens

payments-title-none = No matching payments
payments-column-date = Date
payments-column-payee = To or from
payments-column-label = Bank description
payments-no-payee = No name
payments-in-no-sum = Not in any total
payments-see-income = See what { $name } paid you
payments-of-contract = One contract, up to 3 years
payments-all-spending = All spending
payments-since = From
payments-until = To
payments-edit = Details and category
payments-to = Payments to { $name }
