## Contracts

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
contracts-renews = Renewal
contracts-next = { $sure ->
        [1] On { $day }
       *[other] Around { $day }
    }
contracts-not-covered = No statement for { $day } yet
contracts-missed = Was expected { $day }
contracts-estimated = Estimated from your payments, unless a bill, an offer or you say otherwise.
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
contracts-not-paid-yet = No payment yet
contracts-source = Source
contracts-overruled = Allod found
contracts-announced = Announced price
contracts-from = From { $day }
contracts-announced-short = { $amount } from { $day }
contracts-notice = Notice period
contracts-notice-by = Last day for notice
contracts-notice-by-short = Notice by { $day }
contracts-notice-passed = Was { $day }
contracts-days-left = { $count ->
        [0] Last day
        [one] 1 day left
       *[other] { $count } days left
    }
contracts-news-notice = Renews on { $renews }, unless you give notice by { $day }
contracts-news-renews = Renews on { $day }
contracts-news-payment = { $sure ->
        [1] Next payment of { $amount }
       *[other] Next payment of about { $amount }
    }
contracts-news-was = was { $amount }
contracts-news-changed = Now { $price }, was { $before }
contracts-news-announced = { $price } from { $day }, instead of { $before }
contracts-notification-notice = You have until { $day } to give notice on a contract.
contracts-edit = Edit contract
contracts-edit-line = What you enter stays until you clear it, whatever a bill says.
contracts-edit-found = leave empty for { $found }
contracts-edit-every = Paid every
contracts-edit-automatic = Let Allod work it out
contracts-edit-renews = Renewal date
contracts-edit-renews-hint = and then each year
contracts-edit-unit = Counted in
contracts-unit-days = days
contracts-unit-weeks = weeks
contracts-unit-months = months
contracts-wrong-amount = Enter the price of one payment, such as 29.90.
contracts-wrong-renews = Enter the renewal date as a day, month and year.
contracts-wrong-notice = Enter the notice period as a whole number, for up to a year.
contracts-none-named = None of your contracts is called "{ $name }".
    .try = allod contract list
contracts-which = Several contracts fit: { $contracts }.
    .try = allod contract show { $id }

## Help

help-contract = List or correct your contracts and subscriptions
help-contract-list = List your contracts, with their prices and next payments
help-contract-show = Show one contract: its price, renewal and notice period
help-contract-show-which = Its company, its name or its id
help-contract-correct = Correct a contract’s name, price, renewal or notice period
help-contract-correct-more = What you set wins over payments, bills and offers. An empty value removes it.
help-contract-correct-which = Its company, its name or its id
help-contract-correct-name = What you call it
help-contract-correct-amount = The price of one payment
help-contract-correct-every = How often it’s paid: 1, 2 or 4 weeks, or 1, 2, 3, 6 or 12 months
help-contract-correct-renews = The day on which it renews, and then each year
help-contract-correct-notice = The notice period, such as 30 days or 2 months

## A company’s page

company-page-income = See what it paid you
company-page-paid = Paid
company-page-asked = Quote requested
company-page-offered = { $count ->
    [one] One offer
   *[other] { $count } offers
 }
company-page-chosen = You chose its offer
