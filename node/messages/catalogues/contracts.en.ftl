## Contracts

contracts-place = Contracts
contracts-renewing = Next to renew
contracts-coming = Next payments
contracts-frequent = Other regular payments
contracts-cancelled = Cancelled
contracts-by-price = { $amount } contract
contracts-renews = Renews around <b>{ $day }</b>.
contracts-next = Next payment around <b>{ $day }</b>.
contracts-missed = A payment was expected on { $day }. It isn’t in the statements you’ve imported.
contracts-switched = You’ve switched supplier. There may still be a final bill. Your new contract will appear here after a few payments.
contracts-switched-short = switched
contracts-yearly = About { $amount } a year.
contracts-name = A name for this contract
contracts-name-hint = For example, “Car” or “Sam’s phone”. Only you see it. Leave it blank to reset it.
contracts-named = This contract is now called { $name }.

## A company’s page

company-page-see = More about { $name }
company-page-has = What it has
company-page-sent = Your letters and requests
company-page-offers = Offers
company-page-asked = You asked it for a quote.
company-page-offered = { $count ->
        [one] You have one offer from it
       *[other] You have { $count } offers from it
    }.
company-page-chosen = You chose its offer.
company-page-unconfirmed = { $count ->
        [one] One document uses this name, but its sender isn’t confirmed
       *[other] { $count } documents use this name, but their senders aren’t confirmed
    }
