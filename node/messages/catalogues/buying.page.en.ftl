## The place "To buy".

page-place-buy = To buy
wishes-page-title = { $count ->
        [0] Say what you want and compare offers on your computer
        [one] You have one quote request
       *[other] You have { $count } quote requests
    }
wishes-page-lead = Offers come to you and are compared on this computer, using your own data. You decide who sees each quote request.
wishes-page-new = New quote request
wishes-page-private = Allod hasn’t sent this quote request to anyone.
wishes-page-asked = You asked { $peers } for an offer.
wishes-page-public = Anyone can read this quote request at { $markets }.
wishes-page-back = Back to offers
wishes-page-close = Close quote request
wishes-page-close-title = Close this quote request?
wishes-page-close-what = You won’t get any more offers for it, and you won’t be able to choose one.
wishes-page-close-told = Anyone who has the quote request will be told it has ended, but not why.
wishes-page-close-choice = Your pending choice will be cancelled, and nothing will be lent.

## A new wish.

wishes-page-compare-offers = Compare offers
wishes-page-new-title = What do you want to buy?
wishes-page-new-lead = Your quote request stays on this computer until you send it.
wishes-page-new-markets = If you use a market, Allod reads its offers for this category and country. The market sees that, and your IP address.
wishes-page-guessed = Allod has filled this in with a guess based on your payments. Change anything that’s wrong.
wishes-page-exists = You already have a quote request in this category. You can create another under To buy.
wishes-page-less-than = Find a cheaper deal than { $from }
wishes-page-text = In your own words
wishes-page-text-hint = Only you can see this.
wishes-page-text-wrong = Enter a few words so you can find this quote request again.
wishes-page-category = Category
wishes-page-category-none = Choose one
wishes-page-category-wrong = Choose a category.
wishes-page-area = Country
wishes-page-area-hint = For example France or FR. To narrow it to your area, add the start of your postcode: FR-69.
wishes-page-area-wrong = Enter a country, such as France or FR, or an area such as FR-69.
wishes-page-paid-now = Your current provider
wishes-page-paid-now-hint = If you have one. They won’t be told.
wishes-page-more = Maximum price, end date and terms
wishes-page-max = The most you want to pay in the first year
wishes-page-max-hint = Only you can see this.
wishes-page-currency = Currency
wishes-page-currency-wrong = Enter the currency as three letters, such as EUR.
wishes-page-amount-wrong = Enter an amount such as 12.50, with up to two decimal places.
wishes-page-until = End date
wishes-page-until-hint = A quote request lasts 30 days, unless you choose an earlier date.
wishes-page-until-wrong = Choose a date in the next 30 days.
wishes-page-terms = Your terms
wishes-page-terms-usual = Your usual terms
wishes-page-keep = Save quote request
wishes-page-kept = Your quote request has been saved.

## Typing an offer in.

wishes-page-current-title = What do you pay now?
wishes-page-type-title = Enter an offer
wishes-page-type-lead = Copy the prices, including tax, from a bill or price list. Leave blank any that don’t apply. They stay on this computer.
wishes-page-from = Company
wishes-page-from-wrong = Enter the company’s name.
wishes-page-name = Offer name
wishes-page-name-hint = If it has one.
wishes-page-monthly = Fixed monthly charge
wishes-page-monthly-hint = Don’t include usage charges.
wishes-page-kwh = Electricity price per kWh
wishes-page-kwh-hint = For example 0.2016, not in pence or cents.
wishes-page-kwh-wrong = Enter the price per kWh, such as 0.2016.
wishes-page-has-off-peak = Some hours are cheaper
wishes-page-off-peak = Off-peak price per kWh
wishes-page-hours = Off-peak hours
wishes-page-hours-hint = For example 22:00-06:00. Leave blank to use your meter’s hours.
wishes-page-hours-wrong = Enter the hours like this: 22:00-06:00. Separate periods with commas.
wishes-page-zone = Time zone for these hours
wishes-page-zone-wrong = Enter a time zone such as Europe/Paris.
wishes-page-once = One-off cost
wishes-page-once-hint = The full purchase price, or a joining fee.
wishes-page-price-wrong = Enter at least one price.
wishes-page-is-current = This is my current deal
wishes-page-is-current-hint = Other offers will then show how much you’d save.
wishes-page-compare = Compare
wishes-page-change = Change
wishes-page-remove = Remove
wishes-page-meter-hours = Your meter’s off-peak hours
wishes-page-meter-hours-hint = You’ll find them on your bill, for example 22:00-06:00 or 01:30-07:30, 12:30-14:30. They stay on this computer.
wishes-page-meter-needed = An offer needs your off-peak hours
wishes-page-meter-known = Your off-peak hours: { $hours }
wishes-page-yearly-needed = How much electricity do you use?
wishes-page-yearly-known = Your yearly usage: { $kwh }
wishes-page-yearly = Yearly usage in kWh
wishes-page-yearly-hint = You’ll find it on your bill or annual statement. Allod uses it on this computer to work out prices.
wishes-page-yearly-wrong = Enter your yearly usage as a whole number of kWh, such as 3,500.
wishes-page-yearly-import = Import meter readings instead

## Offers side by side.

wishes-page-count = { $count ->
        [0] No offers to compare
        [one] One offer
       *[other] { $count } offers
    }
wishes-page-saves = { $peer } would save you { $saves } in the first year
wishes-page-saves-about = { $peer } would save you about { $saves } in the first year
wishes-page-chosen = You chose { $peer }
wishes-page-waiting = Waiting for { $peer }
wishes-page-cancel = Cancel choice and keep quote request
wishes-page-your-choice = Your choice
wishes-page-see-lent = See what { $peer } has, or take it back
wishes-page-outside = The contract and payment are handled outside Allod. Choosing an offer here doesn’t commit you to buying, and doesn’t cancel any existing contract.
wishes-page-about = about
wishes-page-lowest = Lowest price
wishes-page-first-year = in the first year, including tax
wishes-page-no-price = No price yet
wishes-page-not-eligible = You can’t choose this offer because one of its requirements isn’t met.
wishes-page-against-terms = It doesn’t accept your terms, so you can’t choose it under them.
wishes-page-row-price = Price breakdown
wishes-page-row-other = Other information
wishes-page-row-criteria = Requirements
wishes-page-row-learns = What you’d lend
wishes-page-row-terms = Your terms
wishes-page-row-origin = Source
wishes-page-terms-refused = Not accepted
wishes-page-by-market = According to a market.
wishes-page-unchecked = A market says which website each of its offers is from. Allod only checks that when you choose one.
wishes-page-unstated = not stated
wishes-page-no-criteria = none
wishes-page-percent = { $number }%
wishes-page-met = Met
wishes-page-not-met = Not met.
wishes-page-answer-own = Yours: { $value }.
wishes-page-answer-missing = Allod doesn’t have enough data to tell.
wishes-page-answer-unknown = Allod can’t check this.
wishes-page-learns-nothing = None of your details
wishes-page-keeps = For { $count } { $unit ->
        [years] { $count ->
            [one] year
           *[other] years
        }
       *[days] { $count ->
            [one] day
           *[other] days
        }
    }
wishes-page-choose = Choose
wishes-page-see-terms = See its terms
wishes-page-usage = Energy costs are based on your own readings, which stay on this computer: { $kwh } in { $days ->
        [one] one day
       *[other] { $days } days
    }, from { $from } to { $to }. Your usage next year may be different.
wishes-page-reads = When you open this quote request, Allod reads the offers at { $markets }. A market sees your IP address, the category and the country.
wishes-page-chart = What it would have cost, month by month
wishes-page-chart-which = Offer to show
wishes-page-chart-sides = For each month, <b>{ $left }</b> is on the left and <b>{ $right }</b> on the right.
wishes-page-chart-note = One-off costs aren’t included.
wishes-page-chart-partial = Some months only have readings for some days.
wishes-page-part-of = { $month } (partial)
wishes-page-ways = Get more offers to compare
wishes-page-way-current = Enter what you pay now
wishes-page-way-current-how = Each offer will then show how much you’d save.
wishes-page-way-type = Enter an offer
wishes-page-way-type-how = From a leaflet, website or letter. No one is told.
wishes-page-way-ask = Ask a company
wishes-page-way-ask-how = In your name: through Allod if you’re connected, otherwise by letter.
wishes-page-way-follow = See standing offers from your companies
wishes-page-way-follow-how = The company can see that you’re interested in this category until you stop following it.
wishes-page-way-publish = Ask companies you don’t know
wishes-page-way-publish-how = Your quote request goes to a market without your name. You can check it before it’s sent.

## Asking and publishing.

wishes-page-ask-title = Which company do you want to ask?
wishes-page-ask-title-lead = It will see that the quote request is from you, along with the category, area ({ $area }) and end date. Nothing is sent yet: you’ll check it on the next screen.
wishes-page-publish-title = Ask companies you don’t know
wishes-page-publish-title-lead = Anyone can read a published quote request: its category, area ({ $area }), end date and anything you add. Nothing is sent yet: you’ll check it on the next screen.
wishes-page-who = One of your companies
wishes-page-who-none = Choose one
wishes-page-who-connected = { $peer }, through Allod
wishes-page-who-letter = { $peer }, by letter
wishes-page-who-other = Or another company’s name
wishes-page-who-other-hint = Allod will add it to your companies and write a letter for you to send.
wishes-page-tell = What else do you want to include?
wishes-page-tell-how = Only what’s <mark>marked</mark> is sent, up to { $count } computed answers. The data behind an answer stays with you.
wishes-page-tell-none = Allod doesn’t have enough data for a computed answer, such as your yearly electricity usage. You can still ask without one.
wishes-page-tell-wrong = You’ve ticked too many answers.
wishes-page-say = Add a short message
wishes-page-say-hint = Optional. It’s sent exactly as you write it.
wishes-page-look = Check what will be sent
wishes-page-leaves-allod = Ask { $peer } for an offer?
wishes-page-leaves-market = Publish this quote request?
wishes-page-leaves-letter = Your letter to { $peer }
wishes-page-letter-lead = Allod won’t send this. Send it yourself by email or post. When you get a reply, enter the prices here.
wishes-page-stays-read = You can close the quote request at any time. Anyone who has read it may remember it.
wishes-page-send = Send what’s marked
wishes-page-publish = Publish what’s marked
wishes-page-sent = { $peer } has your quote request. If it makes an offer, you’ll see it here.
wishes-page-sent-later = { $peer } doesn’t have your quote request yet. It will be sent as soon as possible.
wishes-page-no-market = You need a market for this, and you don’t have one you can use.

## Choosing.

wishes-page-choose-title = Choose { $peer }?
wishes-page-choose-yes = Choose { $peer }
wishes-page-goes = { $peer } will get this until { $day }
wishes-page-asks = { $peer } asks for { $things }
wishes-page-take-back = You can take it back at any time. After that, { $peer } won’t get anything new.
wishes-page-may-remember = { $peer } may remember what it has read, even after you take it back.
wishes-page-missing = It also needs { $things }
wishes-page-missing-how = You can choose the offer once you’ve filled this in. Saving it doesn’t lend anything.
wishes-page-delicate = This offer requires { $things }, which is sensitive. Tick to lend it, or choose another offer.
wishes-page-reveals = Tell { $from } that this applies to you: { $criterion }. This is sensitive. It isn’t a loan, so you can’t take it back.
wishes-page-delicate-income = This offer requires your income, which is sensitive. Tick to lend it, or choose another offer.
wishes-page-their-terms = Its terms, not yours
wishes-page-their-terms-how = { $peer } doesn’t accept your terms. If you choose it, you’ll lend under these terms instead.
wishes-page-choice-closes = Choosing an offer closes the quote request. Allod only tells the other companies that it has ended.
wishes-switch-title = What happens next
wishes-switch-confirm = Get confirmation from { $peer }
wishes-switch-confirmed = You have confirmation from { $peer }
wishes-switch-is-confirmed = I’ve had confirmation
wishes-switch-drop = It isn’t going ahead
wishes-switch-dropped = This didn’t go ahead
wishes-switch-undo = Undo
wishes-switch-end-old = Make sure your old contract ends
wishes-switch-old = This offer replaces your contract with { $contract }.
wishes-switch-old-guessed = Going by your payments, this offer probably replaces your contract with { $contract }.
wishes-switch-correct = Not the right contract?
wishes-switch-pick = Does this replace one of your contracts?
wishes-switch-which = Contract it replaces
wishes-switch-none = None
wishes-switch-wait = Don’t cancel your old contract until the new one is confirmed.
wishes-switch-ends-energy = Your new energy supplier usually ends the old contract for you. Cancelling it yourself could interrupt your supply, so only do that if they ask you to or you’re moving house.
wishes-switch-ends-phone = If you’re keeping your number, your new provider usually ends the old contract, and cancelling it yourself could mean losing the number. Otherwise, ask whether you need to cancel.
wishes-switch-ends-insurance = Ask your new insurer whether they’ll cancel the old policy for you. If not, cancel it yourself, with no gap in your cover.
wishes-switch-ends-same = You seem to be staying with the same company. Ask them to move you to the new offer, so you don’t need to cancel.
wishes-switch-ends-other = You’ll usually need to cancel the old contract yourself.
wishes-switch-cancel = Cancel it myself
wishes-switch-is-done = It’s taken care of
wishes-switch-cancellation = See your cancellation
wishes-switch-done = Nothing more to do here
wishes-switch-see = See next steps
wishes-switch-see-choice = See the offer you chose
wishes-switch-news-end = Make sure your contract with { $peer } ends
wishes-switch-news-guessed = The offer you chose probably replaces it.

## Where offers come from.

wishes-page-sources = Where offers come from
wishes-page-markets = Markets
wishes-page-markets-see = View or add markets
wishes-page-market-how = { markets-what } Anyone can run one, so get an address from an organisation or friend you trust. Without a market, you can still enter offers and ask companies yourself.
wishes-page-market-add = Add a market
wishes-page-followed = Companies whose offers you follow
wishes-page-followed-none = None yet. You can start from a connected company’s page or from a quote request.
wishes-page-follow = Follow { $peer }
wishes-page-unfollow = Stop following
wishes-page-follow-begin = Follow its offers
wishes-page-follow-change = Change which offers you follow
wishes-page-follow-which = { $peer } will see what you tick. Untick everything to stop following.
wishes-page-following = You follow its standing offers: { $categories }. { $count ->
        [0] It hasn’t sent any.
        [one] It has sent one, which is shown under quote requests in that category.
       *[other] It has sent { $count }, which are shown under quote requests in the same category.
    }
wishes-page-block = Block this website
wishes-page-block-title = Block { $peer }?
wishes-page-block-what = You’ll no longer see offers from this website or its subdomains. It won’t be told, and you can undo this.
wishes-page-blocked = Blocked websites
wishes-page-unblock = Unblock

## Today.

wishes-page-news = { $count ->
        [one] An offer
       *[other] { $count } offers
    } for “{ $text }”
wishes-page-news-from = From { $peers }. Nothing is lent until you choose.
wishes-page-news-failed = Your choice for “{ $text }” didn’t go through
wishes-page-notice = You have an offer.
wishes-page-notice-failed = Your choice of offer didn’t go through.
wishes-page-notice-line = Nothing has been lent. Open Allod to compare.
