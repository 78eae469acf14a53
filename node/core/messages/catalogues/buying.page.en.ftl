## The list of quote requests.

page-place-buy = Quotes
quote-requests-page-new = New quote request
quote-requests-page-none = Compare offers for energy, insurance or anything else.
quote-requests-page-state-failed = Choice failed
quote-requests-page-state-sent = Sent
quote-requests-page-nobody = No one
quote-requests-page-public = Anyone at { $relays }
quote-requests-page-close = Close request
quote-requests-page-close-title = Close this quote request?
quote-requests-page-close-what = You won’t get more offers, or be able to choose one.
quote-requests-page-close-told = Companies are told that it has ended, but not why.
quote-requests-page-close-choice = Your pending choice will be cancelled, and nothing will be lent.

## A new quote request.

quote-requests-page-compare-offers = Compare offers
quote-requests-page-new-lead = It stays on this computer until you send it.
quote-requests-page-new-relays = If you use a market, it sees the category, the country and your IP address when Allod looks for offers.
quote-requests-page-exists = You already have a quote request in this category.
quote-requests-page-less-than = Find a cheaper deal than { $from }
quote-requests-page-text = What do you want?
quote-requests-page-text-wrong = Enter a few words so you can find this quote request again.
quote-requests-page-category-none = Choose one
quote-requests-page-category-wrong = Choose a category.
quote-requests-page-area-hint = (such as France or FR-69)
quote-requests-page-area-wrong = Enter a country, such as France or FR, or an area such as FR-69.
quote-requests-page-paid-now = Current provider (optional)
quote-requests-page-more = Maximum price, end date and terms
quote-requests-page-max = Maximum for the first year
quote-requests-page-currency-wrong = Enter the currency as three letters, such as EUR.
quote-requests-page-amount-wrong = Enter an amount such as 12.50, with up to two decimal places.
quote-requests-page-until-hint = (within 30 days)
quote-requests-page-until-wrong = Choose a date in the next 30 days.
quote-requests-page-terms-usual = Your usual terms

## Typing an offer in.

quote-requests-page-type-title = Enter an offer
quote-requests-page-type-lead = Include tax. Prices stay on this computer.
quote-requests-page-from-wrong = Enter the company’s name.
quote-requests-page-name = Offer name (optional)
quote-requests-page-monthly = Fixed price per month
quote-requests-page-kwh-hint = (such as 0.2016)
quote-requests-page-kwh-wrong = Enter the price per kWh, such as 0.2016.
quote-requests-page-hours = Off-peak hours
quote-requests-page-hours-hint = (22:00-06:00, or blank for the meter’s)
quote-requests-page-hours-example = (such as 22:00-06:00)
quote-requests-page-hours-wrong = Enter the hours like this: 22:00-06:00. Separate periods with commas.
quote-requests-page-zone = Time zone
quote-requests-page-zone-wrong = Enter a time zone such as Europe/Paris.
quote-requests-page-price-wrong = Enter at least one price.
quote-requests-page-is-current = This is my current deal
quote-requests-page-meter-needed = What are your off-peak hours?
quote-requests-page-on-your-bill = See your bill. This stays on your computer.
quote-requests-page-meter-known = Your off-peak hours: { $hours }
quote-requests-page-yearly-needed = How much electricity do you use?
quote-requests-page-yearly-known = Your yearly usage: { $kwh }
quote-requests-page-yearly = Yearly usage in kWh
quote-requests-page-yearly-wrong = Enter your yearly usage as a whole number of kWh, such as 3,500.
quote-requests-page-yearly-import = Import readings

## Offers side by side.

quote-requests-page-saves = Saves { $amount }
quote-requests-page-dearer = { $amount } more
quote-requests-page-same = Same price
quote-requests-page-chosen = You chose { $peer }
quote-requests-page-no-offers = No offers yet.
quote-requests-page-cancel = Cancel choice
quote-requests-page-your-choice = Your choice
quote-requests-page-previous = Previous deal
quote-requests-page-see-lent = What you lent
quote-requests-page-outside = Choosing closes your quote request. It signs no contract and cancels none.
quote-requests-page-lowest = Lowest price
quote-requests-page-first-year = First year, with tax
quote-requests-page-no-price = No price yet
quote-requests-page-not-eligible = Not eligible
quote-requests-page-row-price = Price breakdown
quote-requests-page-row-other = Other
quote-requests-page-row-criteria = Requirements
quote-requests-page-row-learns = You’d lend
quote-requests-page-row-origin = Source
quote-requests-page-terms-refused = Not accepted
quote-requests-page-terms-accepted = Accepted
quote-requests-page-by-relay = { $site }, according to a market
quote-requests-page-typed = Entered by you
quote-requests-page-verified = Verified site
quote-requests-page-unconfirmed = No website confirms this name.
quote-requests-page-percent = { $number }%
quote-requests-page-met = Met
quote-requests-page-not-met = Not met (yours: { $value })
quote-requests-page-answer-missing = Not enough data
quote-requests-page-answer-unknown = Can’t be checked
quote-requests-page-see-terms = See its terms
quote-requests-page-usage = { $days ->
        [one] { $kwh } in one day
       *[other] { $kwh } in { $days } days
    }
quote-requests-page-readings = Your readings
quote-requests-page-estimates = Why “about”?
quote-requests-page-reads = They see your IP address, category and country
quote-requests-page-chart = Cost by month
quote-requests-page-chart-which = Offer to show
quote-requests-page-chart-sides = Left: <b>{ $left }</b>. Right: <b>{ $right }</b>.
quote-requests-page-chart-note = For the days with readings, without one-off costs.
quote-requests-page-part-of = { $month } (partial)
quote-requests-page-ways = More offers
quote-requests-page-way-current = Enter what you pay now
quote-requests-page-way-follow = Follow a company’s offers
quote-requests-page-way-follow-how = It will see that this category interests you.

## Asking and publishing.

quote-requests-page-ask-title = Ask a company
quote-requests-page-in-your-name = In your name
quote-requests-page-publish-title = Publish at a market
quote-requests-page-without-name = Public, without your name
quote-requests-page-who-connected = { $peer }, through Allod
quote-requests-page-who-letter = { $peer }, by letter
quote-requests-page-who-other = Or another company, by letter
quote-requests-page-tell = Add up to { $count } answers (optional)
quote-requests-page-tell-wrong = You’ve ticked too many answers.
quote-requests-page-look = You’ll see everything before it’s sent.
quote-requests-page-readers = Anyone can read it at { $relays }.
quote-requests-page-leaves-letter = Your letter to { $peer }
quote-requests-page-letter-lead = Send it yourself, then enter the prices from the reply.
quote-requests-page-stays-read = Closing it later can’t undo what was read.
quote-requests-page-publish = Publish
quote-requests-page-published = Published at { $relays }. Offers can take an hour to show on Today.
quote-requests-page-sent = { $peer } has your quote request.
quote-requests-page-sent-later = { $peer } doesn’t have your quote request yet. It will be sent as soon as possible.
quote-requests-page-no-relay = Companies read quote requests at a market. You have no usable relay that hosts one.

## Choosing.

quote-requests-page-choose-title = Choose { $peer }?
quote-requests-page-goes = { $peer } would get
quote-requests-page-lent-until = Lent until
quote-requests-page-gets-changes = It also gets your changes
quote-requests-page-introduced = Your name in Allod
quote-requests-page-learns-met = That you qualify
quote-requests-page-asks-site = Allod first checks the offer with { $site }, which sees your IP address.
quote-requests-page-asks-relays = Your choice and later messages go sealed through { $relays }, which sees your IP address.
quote-requests-page-connects = You’ll be connected to { $peer }, which may see your IP address.
quote-requests-page-may-remember = { $peer } may remember your details after you take them back.
quote-requests-page-missing = This offer needs
quote-requests-page-missing-how = Saving lends nothing. You choose next.
quote-requests-page-delicate = Sensitive, and required for this offer
quote-requests-page-reveals = Sensitive. Choosing reveals this, and you can’t take it back.
quote-requests-page-their-terms = { $peer } doesn’t accept your terms. You’d lend under these:
quote-requests-page-choice-closes = Choosing an offer closes the quote request. Allod only tells the other companies that it has ended.
quote-requests-switch-title = Next steps
quote-requests-switch-confirm = Get confirmation from { $peer }
quote-requests-switch-confirmed = Confirmed by { $peer }
quote-requests-switch-is-confirmed = It’s confirmed
quote-requests-switch-drop = It isn’t going ahead
quote-requests-switch-dropped = This didn’t go ahead
quote-requests-switch-undo = Undo
quote-requests-switch-end-old = Make sure your old contract ends
quote-requests-switch-old = Replaces your contract with { $contract }.
quote-requests-switch-old-guessed = Probably replaces your contract with { $contract }.
quote-requests-switch-pick = Which contract does it replace?
quote-requests-switch-which = Contract it replaces
quote-requests-switch-none = None
quote-requests-switch-wait = Don’t cancel before the new one is confirmed.
quote-requests-switch-ends-energy = The new supplier usually does this. Cancelling yourself could cut your supply: only do it if they ask, or if you’re moving.
quote-requests-switch-ends-phone = If you’re keeping your number, your new provider usually ends the old contract, and cancelling it yourself could mean losing the number. Otherwise, ask whether you need to cancel.
quote-requests-switch-ends-insurance = Ask your new insurer whether they’ll cancel the old policy for you. If not, cancel it yourself, with no gap in your cover.
quote-requests-switch-ends-same = You seem to be staying with the same company. Ask them to move you to the new offer, so you don’t need to cancel.
quote-requests-switch-ends-other = You’ll usually need to cancel the old contract yourself.
quote-requests-switch-cancel = Cancel it myself
quote-requests-switch-is-done = It’s taken care of
quote-requests-switch-cancellation = See cancellation
quote-requests-switch-done = All done
quote-requests-switch-news-confirm = Get confirmation of the offer you chose
quote-requests-switch-news-wait = Get confirmation before cancelling your old contract
quote-requests-switch-news-end = Make sure this contract ends
quote-requests-switch-news-guessed = Make sure this contract ends, if the offer replaces it

## Where offers come from.

quote-requests-page-sources = Where offers come from
quote-requests-page-followed = Companies you follow
quote-requests-page-followed-none = None yet. Start from a connected company’s page.
quote-requests-page-follow = Follow { $peer }
quote-requests-page-unfollow = Stop following
quote-requests-page-follow-begin = Follow its offers
quote-requests-page-follow-which = { $peer } will see what you tick.
quote-requests-page-following = Offers you follow
quote-requests-page-block = Block website
quote-requests-page-block-what = Offers from this website and its subdomains will be hidden. It won’t be told.
quote-requests-page-blocked = Blocked websites
quote-requests-page-unblock = Unblock

## Today.

quote-requests-page-news = { $count ->
        [one] An offer from { $sellers }
       *[other] { $count } offers from { $sellers }
    }
quote-requests-page-news-until = Until { $day }
quote-requests-page-news-failed = Your choice didn’t go through, and nothing was lent
quote-requests-page-news-waiting = You chose its offer. Nothing is lent yet
quote-requests-page-notice = You have an offer.
quote-requests-page-notice-failed = Your choice of offer didn’t go through.
quote-requests-page-notice-line = Nothing has been lent. Open Allod to compare.
quote-requests-page-yearly-source = Yearly usage
