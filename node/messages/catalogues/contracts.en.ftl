## Contracts

contracts-place = Contracts
contracts-one = Contract
contracts-count = { $count ->
        [one] 1 contract
       *[other] { $count } contracts
    }
contracts-each-month = Each month
contracts-a-month = a month
contracts-a-year = a year
contracts-rises = Price rises
contracts-rise = +{ $amount } a year
contracts-column-next = Next payment
contracts-column-changes = Changes
contracts-column-month = A month
contracts-column-end = End
contracts-price = Price
contracts-before = Before { $day }
contracts-ended = Ended
contracts-cancelled = Cancelled
contracts-by-price = { $amount } contract
contracts-renews = Renewal
contracts-next = Around { $day }
contracts-missed = Was expected { $day }
contracts-estimated = Estimated from your payments. Check each contract for its notice period.
contracts-with-others = { $count ->
        [one] With 1 more
       *[other] With { $count } more
    }
contracts-compare = Compare offers
contracts-see-choice = See your choice
contracts-switched = Switched
contracts-final-bill = A final bill may follow
contracts-ends = { $sure ->
        [1] Ends { $day }
       *[other] Ends around { $day }
    }
contracts-notice-given = Notice given on { $day }
contracts-charged-after = Charged { $amount } on { $day }, after you cancelled
contracts-switched-short = switched
contracts-name-hint = such as “Car”; only you see it
contracts-named = This contract is now called { $name }.

## A company’s page

company-page-has = What it has
company-page-income = See what it paid you
company-page-paid = Paid
company-page-asked = Quote requested
company-page-offered = { $count ->
    [one] One offer
   *[other] { $count } offers
 }
company-page-chosen = You chose its offer
