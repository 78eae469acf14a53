## Contracts

contracts-place = Contracts
contracts-by-price = { $amount } contract
contracts-price-unknown = Not known yet
contracts-source-payments = From your payments
contracts-source-bill = From a bill
contracts-source-notice = As announced
contracts-source-offer = From the offer you chose
contracts-source-former = Estimated from your old contract
contracts-source-you = Set by you
contracts-days = { $count ->
        [one] 1 day
       *[other] { $count } days
    }
contracts-weeks = { $count ->
        [one] 1 week
       *[other] { $count } weeks
    }
contracts-months = { $count ->
        [one] 1 month
       *[other] { $count } months
    }

## A company’s page

company-page-has = What it has
