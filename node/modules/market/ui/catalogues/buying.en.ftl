## Quote requests.

quote-requests-state-private = private
quote-requests-state-queued = waiting for a market
quote-requests-state-published = published
quote-requests-state-sent = sent in your name
quote-requests-state-chosen = offer chosen
quote-requests-state-closed = closed
quote-requests-column-quote-request = Quote request
quote-requests-column-sent = Sent to
quote-requests-column-offers = Offers
quote-requests-column-site = Website
quote-requests-column-unsent = Not yet at
quote-requests-column-choice = Choice
quote-requests-column-offer = Offer
quote-requests-column-company = Company
quote-requests-column-name = Name
quote-requests-column-price = First year
quote-requests-column-saving = Saving
quote-requests-column-asks = Asks for
quote-requests-column-terms = Accepts your terms
quote-requests-column-notes = Notes
quote-requests-cell-pending = { $from } (pending)
quote-requests-cell-failed = { $from } (failed)
quote-requests-cell-cancelled = { $from } (cancelled)
quote-requests-cell-about = about { $price }
quote-requests-cell-current = your current deal
quote-requests-cell-over-max = above your maximum
quote-requests-cell-omits-kwh = usage not included
quote-requests-cell-other-currency = different currency
quote-requests-cell-unverified = company not verified
quote-requests-cell-unmet = requirement not met: { $criterion }
quote-requests-cell-unchecked = requirement can’t be checked: { $criterion }
quote-requests-criterion = “{ $label }” ({ $wanted })
quote-requests-last-day = End date
quote-requests-sentence = Your message
quote-requests-added = Your quote request { $id } is open until { $day }. It stays on this computer.
quote-requests-next-type = To enter an offer: allod offer add { $id } --from NAME --price AMOUNT
quote-requests-next-choose = To see an offer in full, then choose it: allod offer accept OFFER
quote-requests-none = You don’t have any quote requests yet. To create one: allod quote add "Cheaper electricity" --category energy
quote-requests-closed = The quote request is closed.
quote-requests-closing = { $relays } may still show your quote request. Allod will keep asking for it to be taken down.
quote-requests-leaves-relay = This will be sent to { $relays }, where anyone can read it:
quote-requests-stays-relay = Your name, the title of your quote request, your maximum price, your terms and your readings stay on this computer.
quote-requests-relay-sees = The market sees your IP address. You could be identified if your quote request is unusual, the market is quiet, or you also send it in your name.
quote-requests-ask-publish = Publish this quote request?
quote-requests-now-at = Your quote request is published at { $relays }.
quote-requests-queued = Your quote request hasn’t reached a market yet. Allod will keep trying while it’s running.
quote-requests-relay-partly = Only some of the offers at { $relay } could be read.
quote-requests-leaves-peer = This will be sent to { $peer } in your name:
quote-requests-under = Under these terms:
quote-requests-stays-peer = The title of your quote request, your maximum price and your readings stay on this computer.
quote-requests-also-published = This quote request is also published at { $relays }. { $peer } could match the two and work out that the published one is yours.
quote-requests-ask-send = Ask { $peer } for an offer?
quote-requests-letter-written = Here’s a letter for you to send to { $peer }: { $files }. Check the address first. When you get a reply: allod offer add { $id } --from NAME --price AMOUNT

## Offers.

quote-requests-typed = The offer from { $from } has been saved as { $offer }.
quote-requests-typed-current = Your current deal with { $from } has been saved as { $offer }. Other offers will be compared with it.
quote-requests-removed = The offer has been removed.
quote-requests-offers-none = There are no offers for this quote request yet.
quote-requests-left-out = { $count ->
        [one] One standing offer from a website you blocked is hidden.
       *[other] { $count } standing offers from websites you blocked are hidden.
    }
quote-requests-unpriced-no-readings = Allod needs your electricity readings (allod import FILE) or your yearly usage, for example: allod set preference/energy/yearly_kwh=3500
quote-requests-unpriced-no-off-peak = Allod needs your meter’s off-peak hours, for example: allod set preference/energy/off_peak=22:00-06:00
quote-requests-unpriced-unknown-zone = Its hours are in a time zone that Allod doesn’t recognise.
quote-requests-unpriced-two-clocks = It mixes your meter’s hours with hours in a different time zone from yours, so Allod can’t work out the cost.
quote-requests-unpriced-out-of-range = Its figures or your readings are too high to be realistic.
quote-requests-estimated-few-days = Energy costs are estimates: your readings cover less than a year, so they were scaled up.
quote-requests-estimated-coarse-readings = Daily readings were spread evenly across the day to estimate the cost.
quote-requests-estimated-cut-readings = The cost is an estimate: a rate starts or ends partway through some of your readings.
quote-requests-estimated-typed-usage = Energy costs are estimates, based on your yearly usage, spread evenly over day and night.
quote-requests-price-once = { $price } one-off
quote-requests-price-monthly = { $price } a month
quote-requests-price-kwh = { $price } per kWh
quote-requests-price-rate = { $price } per kWh ({ $when })
quote-requests-price-meter = off-peak hours
quote-requests-price-zone = not in your time zone but in
quote-requests-weekdays = Mon|Tue|Wed|Thu|Fri|Sat|Sun
quote-requests-needs-min = at least { $number }
quote-requests-needs-max = at most { $number }
quote-requests-quoted = “{ $text }”
quote-requests-offer-adds = The company adds: “{ $name }”: { $value }
quote-requests-offer-typed = You entered it yourself.
quote-requests-offer-of-peer = It’s from { $peer }. You’re connected to them, and your Allod has checked their website.
quote-requests-offer-unchecked = It’s from { $peer }. You’re connected to them, but no website confirms that name.
quote-requests-offer-by-relay = A market says it’s from this website. Your Allod only checks that when you choose it.
quote-requests-offer-by-me = It was found at a market and is signed by a company whose website your Allod has checked.
quote-requests-follows = You’ve asked to see standing offers from { $peer }: { $categories }.
quote-requests-unfollowed = You’ll no longer see the standing offers that { $peer } sends its customers.
quote-requests-follows-none = You aren’t following any company’s offers. To start: allod offer follow WHO
quote-requests-blocked = You’ll no longer see offers from { $domain } or its subdomains. It won’t be told.
quote-requests-unblocked = You’ll see offers from { $domain } again.
quote-requests-blocked-none = You haven’t blocked any websites.

## Choosing.

quote-requests-lends = You’ll lend this to { $from } until { $day } ({ $purpose }):
quote-requests-lends-changes = Until the loan ends, { $from } will also get any changes you make.
quote-requests-lends-once = A computed answer is lent once and isn’t updated.
quote-requests-lends-nothing = { $from } will know that you chose it. It isn’t asking for any of your details.
quote-requests-lends-none-named = { $from } will know that you chose it. You didn’t list any of the details it asks for, so none will be lent.
quote-requests-introduced = You’ll be connected to { $from }. It will see the name you use in Allod, “{ $name }”, and may see your IP address.
quote-requests-learns-met = { $from } will also know that you meet its requirements.
quote-requests-reveals = Choosing this tells { $from } that your answer to “{ $label }” is { $wanted }. This is sensitive. It isn’t a loan, so you can’t take it back.
quote-requests-asks-site = Allod will first check with { $site } that this offer is its own. That website will see your IP address.
quote-requests-asks-relays = Your choice will be sealed and left for the company at { $relays }, which sees your IP address. The new connection will continue through it.
quote-requests-watched = Your choice has to go through { $relay }, which is part of { $peer }’s website. { $peer } knows you, and could find out that you chose another company and which one.
quote-requests-waits = If the company is offline, Allod will keep trying for up to three days. You can cancel as long as nothing has been lent.
quote-requests-cancelled = There’s no longer a pending choice for this quote request. Its offers have been kept.
quote-requests-ask-choose = Choose the offer from { $from }?
quote-requests-typed-untold = Allod only makes a note of your choice. Nothing is lent, and you’ll need to contact { $from } yourself.
quote-requests-next-contact = Contact { $peer } to take up the offer, and ask for confirmation in writing.
quote-requests-next-await = It’s now up to { $peer } to send you a contract or confirm your order. If you don’t hear within a few days, contact them.
quote-requests-chose-noted = Allod has noted your choice of { $from }, and hasn’t contacted them about it.
quote-requests-chose-lent = You chose “{ $name }” from { $from } and lent the details it asks for.
quote-requests-chose-queued = You chose “{ $name }” from { $from }.
quote-requests-chose-failed = Your choice of “{ $name }” from { $from } failed, and nothing was lent.
quote-requests-choice-unposted = Nothing has been lent yet, and your choice hasn’t reached a market. Allod will keep trying while it’s running, until three days after you chose or until the offer ends.
quote-requests-choice-seller = Nothing has been lent yet, because { $from } hasn’t responded. Leave Allod running and it will continue automatically, until three days after you chose or until the offer ends.
quote-requests-choice-terms = Nothing will be lent until { $from } has signed your terms. Allod will wait until three days after you chose or until the offer ends.
quote-requests-choice-away = { $from } can’t be reached right now. It will get your choice and the details you’re lending once it can be reached.
quote-requests-choice-cancelled = You cancelled your choice of “{ $name }”. Nothing was lent.
quote-requests-choice-late = { $from } didn’t respond in time, so Allod stopped waiting.
quote-requests-choice-unproven = { $from } connected, but then stopped proving that it owns the website. It will stay in your connections until you remove it.
quote-requests-choice-ended = The offer ended before your choice went through.
quote-requests-choice-declined = { $from } said no to your terms.
quote-requests-choice-gone = You’re no longer connected to { $from }.
quote-requests-choice-impossible = A detail you were going to lend no longer exists, or your terms have changed or couldn’t be signed.
quote-requests-reveals-unnamed = Choosing this would tell { $from } that your answer to “{ $label }” is { $wanted }. This is sensitive, so you need to list it along with each detail you lend. The company hasn’t been told anything.
    .try = { $example }

## Help.

help-quote = Add, publish or send a request for quotes; as a company, see those received
help-quote-more = A quote request stays on this computer until you publish or send it. Its title and your maximum price are never sent.
help-quote-add = Save a new quote request on this computer
help-quote-add-text = What you want, in your own words. This is never sent
help-quote-add-category = energy, phone, insurance, bank, home, moving, vehicles, travel, shopping or other
help-quote-add-area = A country such as FR, or a region such as FR-69 [default: your country]
help-quote-add-max = The most you’d pay in the first year, such as "620.00 EUR". This is never sent
help-quote-add-until = When the quote request ends, within 30 days [default: 30d]
help-quote-add-terms = The terms a company must accept [default: your usual terms]
help-quote-list = Show your quote requests
help-quote-publish = Publish a quote request at your markets, after showing what will be sent
help-quote-send = Ask one company for an offer in your name, through Allod or by letter
help-quote-send-who = The company
help-quote-send-to = The file or folder for the letter, if the company doesn’t use Allod
help-quote-close = Close a quote request, including at its markets
help-offer = Compare, choose, follow or block offers; as a company, make and publish them
help-offer-more = Offers are compared on this computer. When your Allod reads a market’s offers, that market sees your IP address, the category and the country.
help-offer-list = Compare the offers for a quote request: those you qualify for first, then the cheapest
help-offer-list-offline = Don’t contact any markets
help-offer-add = Add an offer, or your current deal, by hand
help-offer-add-from = The company’s name
help-offer-add-price = A one-off price, such as "620.00 EUR"
help-offer-add-file = An offer file, for prices per month or per kWh
help-offer-add-current = This is your current deal
help-offer-remove = Remove an offer you entered
help-offer-remove-offer = The offer’s id, or the start of it
help-offer-accept = Choose an offer, after showing what will be sent
help-offer-accept-offer = The offer’s id, or the start of it
help-offer-accept-only = Which of the requested details to lend; a sensitive detail is only lent if you list it
help-offer-accept-terms = Terms to use instead of those in the quote request
help-offer-accept-quote-request = The quote request, if the offer matches more than one
help-offer-cancel = Cancel a pending choice, and keep the quote request and its offers
help-offer-follow = Ask a connected company to show you its standing offers
help-offer-follow-who = The company
help-offer-follow-category = Only this category; the company will see it [default: all]
help-offer-unfollow = Stop following a company’s offers
help-offer-unfollow-who = The company
help-offer-followed = Show whose offers you follow
help-offer-block = Hide all offers from a website, and cancel any pending choice of one
help-offer-block-domain = Its name, such as shop.example
help-offer-unblock = Show a website’s offers again
help-offer-unblock-domain = Its name, such as shop.example
help-offer-blocked = Show the websites you’ve blocked
quote-requests-yearly-on-bill = Prices assume the { $kwh } kWh a year on your bill { $document }. To correct that: allod set preference/energy/yearly_kwh=KWH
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
