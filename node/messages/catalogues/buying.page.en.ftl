## The list of quote requests.

page-place-buy = Quotes
wishes-page-new = New quote request
wishes-page-none = Compare offers for energy, insurance or anything else.
wishes-page-state-failed = Choice failed
wishes-page-state-sent = Sent
wishes-page-nobody = No one
wishes-page-public = Anyone at { $relays }
wishes-page-close = Close request
wishes-page-close-title = Close this quote request?
wishes-page-close-what = You won’t get more offers, or be able to choose one.
wishes-page-close-told = Companies are told that it has ended, but not why.
wishes-page-close-choice = Your pending choice will be cancelled, and nothing will be lent.

## A new wish.

wishes-page-compare-offers = Compare offers
wishes-page-new-lead = It stays on this computer until you send it.
wishes-page-new-relays = If you use a market, it sees the category, the country and your IP address when Allod looks for offers.
wishes-page-exists = You already have a quote request in this category.
wishes-page-less-than = Find a cheaper deal than { $from }
wishes-page-text = What do you want?
wishes-page-text-wrong = Enter a few words so you can find this quote request again.
wishes-page-category-none = Choose one
wishes-page-category-wrong = Choose a category.
wishes-page-area-hint = (such as France or FR-69)
wishes-page-area-wrong = Enter a country, such as France or FR, or an area such as FR-69.
wishes-page-paid-now = Current provider (optional)
wishes-page-more = Maximum price, end date and terms
wishes-page-max = Maximum for the first year
wishes-page-currency-wrong = Enter the currency as three letters, such as EUR.
wishes-page-amount-wrong = Enter an amount such as 12.50, with up to two decimal places.
wishes-page-until-hint = (within 30 days)
wishes-page-until-wrong = Choose a date in the next 30 days.
wishes-page-terms-usual = Your usual terms

## Typing an offer in.

wishes-page-type-title = Enter an offer
wishes-page-type-lead = Include tax. Prices stay on this computer.
wishes-page-from-wrong = Enter the company’s name.
wishes-page-name = Offer name (optional)
wishes-page-monthly = Fixed price per month
wishes-page-kwh-hint = (such as 0.2016)
wishes-page-kwh-wrong = Enter the price per kWh, such as 0.2016.
wishes-page-hours = Off-peak hours
wishes-page-hours-hint = (22:00-06:00, or blank for the meter’s)
wishes-page-hours-example = (such as 22:00-06:00)
wishes-page-hours-wrong = Enter the hours like this: 22:00-06:00. Separate periods with commas.
wishes-page-zone = Time zone
wishes-page-zone-wrong = Enter a time zone such as Europe/Paris.
wishes-page-price-wrong = Enter at least one price.
wishes-page-is-current = This is my current deal
wishes-page-meter-needed = What are your off-peak hours?
wishes-page-on-your-bill = See your bill. This stays on your computer.
wishes-page-meter-known = Your off-peak hours: { $hours }
wishes-page-yearly-needed = How much electricity do you use?
wishes-page-yearly-known = Your yearly usage: { $kwh }
wishes-page-yearly = Yearly usage in kWh
wishes-page-yearly-wrong = Enter your yearly usage as a whole number of kWh, such as 3,500.
wishes-page-yearly-import = Import readings

## Offers side by side.

wishes-page-saves = Saves { $amount }
wishes-page-dearer = { $amount } more
wishes-page-same = Same price
wishes-page-chosen = You chose { $peer }
wishes-page-no-offers = No offers yet.
wishes-page-cancel = Cancel choice
wishes-page-your-choice = Your choice
wishes-page-previous = Previous deal
wishes-page-see-lent = What you lent
wishes-page-outside = Choosing closes your quote request. It signs no contract and cancels none.
wishes-page-lowest = Lowest price
wishes-page-first-year = First year, with tax
wishes-page-no-price = No price yet
wishes-page-not-eligible = Not eligible
wishes-page-row-price = Price breakdown
wishes-page-row-other = Other
wishes-page-row-criteria = Requirements
wishes-page-row-learns = You’d lend
wishes-page-row-origin = Source
wishes-page-terms-refused = Not accepted
wishes-page-terms-accepted = Accepted
wishes-page-by-relay = { $site }, according to a market
wishes-page-typed = Entered by you
wishes-page-verified = Verified site
wishes-page-unconfirmed = No website confirms this name.
wishes-page-percent = { $number }%
wishes-page-met = Met
wishes-page-not-met = Not met (yours: { $value })
wishes-page-answer-missing = Not enough data
wishes-page-answer-unknown = Can’t be checked
wishes-page-see-terms = See its terms
wishes-page-usage = { $days ->
        [one] { $kwh } in one day
       *[other] { $kwh } in { $days } days
    }
wishes-page-readings = Your readings
wishes-page-estimates = Why “about”?
wishes-page-reads = They see your IP address, category and country
wishes-page-chart = Cost by month
wishes-page-chart-which = Offer to show
wishes-page-chart-sides = Left: <b>{ $left }</b>. Right: <b>{ $right }</b>.
wishes-page-chart-note = For the days with readings, without one-off costs.
wishes-page-part-of = { $month } (partial)
wishes-page-ways = More offers
wishes-page-way-current = Enter what you pay now
wishes-page-way-follow = Follow a company’s offers
wishes-page-way-follow-how = It will see that this category interests you.

## Asking and publishing.

wishes-page-ask-title = Ask a company
wishes-page-in-your-name = In your name
wishes-page-publish-title = Publish at a market
wishes-page-without-name = Public, without your name
wishes-page-who-connected = { $peer }, through Allod
wishes-page-who-letter = { $peer }, by letter
wishes-page-who-other = Or another company, by letter
wishes-page-tell = Add up to { $count } answers (optional)
wishes-page-tell-wrong = You’ve ticked too many answers.
wishes-page-look = You’ll see everything before it’s sent.
wishes-page-readers = Anyone can read it at { $relays }.
wishes-page-leaves-letter = Your letter to { $peer }
wishes-page-letter-lead = Send it yourself, then enter the prices from the reply.
wishes-page-stays-read = Closing it later can’t undo what was read.
wishes-page-publish = Publish
wishes-page-published = Published at { $relays }. Offers can take an hour to show on Today.
wishes-page-sent = { $peer } has your quote request.
wishes-page-sent-later = { $peer } doesn’t have your quote request yet. It will be sent as soon as possible.
wishes-page-no-relay = A market is a website where companies read quote requests. You have none that you can use.

## Choosing.

wishes-page-choose-title = Choose { $peer }?
wishes-page-goes = { $peer } would get
wishes-page-lent-until = Lent until
wishes-page-gets-changes = It also gets your changes
wishes-page-introduced = Your name in Allod
wishes-page-learns-met = That you qualify
wishes-page-asks-site = Allod first checks the offer with { $site }, which sees your IP address.
wishes-page-asks-relays = Your choice and later messages go sealed through { $relays }, which sees your IP address.
wishes-page-connects = You’ll be connected to { $peer }, which may see your IP address.
wishes-page-may-remember = { $peer } may remember your details after you take them back.
wishes-page-missing = This offer needs
wishes-page-missing-how = Saving lends nothing. You choose next.
wishes-page-delicate = Sensitive, and required for this offer
wishes-page-reveals = Sensitive. Choosing reveals this, and you can’t take it back.
wishes-page-their-terms = { $peer } doesn’t accept your terms. You’d lend under these:
wishes-page-choice-closes = Choosing an offer closes the quote request. Allod only tells the other companies that it has ended.
wishes-switch-title = Next steps
wishes-switch-confirm = Get confirmation from { $peer }
wishes-switch-confirmed = Confirmed by { $peer }
wishes-switch-is-confirmed = It’s confirmed
wishes-switch-drop = It isn’t going ahead
wishes-switch-dropped = This didn’t go ahead
wishes-switch-undo = Undo
wishes-switch-end-old = Make sure your old contract ends
wishes-switch-old = Replaces your contract with { $contract }.
wishes-switch-old-guessed = Probably replaces your contract with { $contract }.
wishes-switch-pick = Which contract does it replace?
wishes-switch-which = Contract it replaces
wishes-switch-none = None
wishes-switch-wait = Don’t cancel before the new one is confirmed.
wishes-switch-ends-energy = The new supplier usually does this. Cancelling yourself could cut your supply: only do it if they ask, or if you’re moving.
wishes-switch-ends-phone = If you’re keeping your number, your new provider usually ends the old contract, and cancelling it yourself could mean losing the number. Otherwise, ask whether you need to cancel.
wishes-switch-ends-insurance = Ask your new insurer whether they’ll cancel the old policy for you. If not, cancel it yourself, with no gap in your cover.
wishes-switch-ends-same = You seem to be staying with the same company. Ask them to move you to the new offer, so you don’t need to cancel.
wishes-switch-ends-other = You’ll usually need to cancel the old contract yourself.
wishes-switch-cancel = Cancel it myself
wishes-switch-is-done = It’s taken care of
wishes-switch-cancellation = See cancellation
wishes-switch-done = All done
wishes-switch-news-confirm = Get confirmation of the offer you chose
wishes-switch-news-wait = Get confirmation before cancelling your old contract
wishes-switch-news-end = Make sure this contract ends
wishes-switch-news-guessed = Make sure this contract ends, if the offer replaces it

## Where offers come from.

wishes-page-sources = Where offers come from
wishes-page-followed = Companies you follow
wishes-page-followed-none = None yet. Start from a connected company’s page.
wishes-page-follow = Follow { $peer }
wishes-page-unfollow = Stop following
wishes-page-follow-begin = Follow its offers
wishes-page-follow-which = { $peer } will see what you tick.
wishes-page-following = Offers you follow
wishes-page-block = Block website
wishes-page-block-what = Offers from this website and its subdomains will be hidden. It won’t be told.
wishes-page-blocked = Blocked websites
wishes-page-unblock = Unblock

## Today.

wishes-page-news = { $count ->
        [one] An offer from { $sellers }
       *[other] { $count } offers from { $sellers }
    }
wishes-page-news-until = Until { $day }
wishes-page-news-failed = Your choice didn’t go through, and nothing was lent
wishes-page-news-waiting = You chose its offer. Nothing is lent yet
wishes-page-notice = You have an offer.
wishes-page-notice-failed = Your choice of offer didn’t go through.
wishes-page-notice-line = Nothing has been lent. Open Allod to compare.
wishes-page-yearly-source = Yearly usage
