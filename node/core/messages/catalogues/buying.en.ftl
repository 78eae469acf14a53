## Quote requests.

quote-requests-state-private = private
quote-requests-state-queued = waiting for a market
quote-requests-state-published = published
quote-requests-state-sent = sent in your name
quote-requests-state-chosen = offer chosen
quote-requests-state-closed = closed
quote-requests-column-quote-request = Quote request
quote-requests-column-category = Category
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

## The letter.

quote-requests-letter-subject = Request for a quote: { $category }
quote-requests-letter-opening = I am comparing offers and would like to receive one from you. This is what I am looking for:
quote-requests-letter-area = Country or area
quote-requests-letter-wanted = Please reply in writing by { $day }, stating all prices including tax, the minimum contract term, any conditions I must meet and the personal data you would need.
quote-requests-letter-terms = Please also confirm whether you accept these terms for my personal data:
quote-requests-letter-only = This request is not an order. I am giving you my details only so that you can reply, and not for marketing.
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

## Errors.

node-quote-requests-bad-category = The categories are energy, phone, insurance, bank, home, moving, vehicles, travel, shopping and other.
    .try = choose one of these, such as --category energy
node-quote-requests-bad-area = Allod needs to know your area: a country such as FR, or a region such as FR-69.
    .try = add --area FR, with your own country
node-quote-requests-refused = Your quote request wasn’t published: { $problem ->
        [limit] { $relay } refused it because one of its limits has been reached.
       *[refused] { $relay } refused it.
    }
    .try = try again tomorrow, or add another relay that hosts a market: allod relay add URL
node-quote-requests-preview-changed = The information to be sent has changed since you saw it, so it wasn’t sent.
    .try = start again, and check what will be sent
node-quote-requests-fits-several = Offer { $id } matches more than one of your quote requests.
    .try = allod offer accept { $id } --quote-request { $quote_request }
node-quote-requests-not-eligible = You can’t choose this offer because its requirement { $answer } isn’t met. The company hasn’t been told anything.
    .try = allod offer list { $quote_request }
node-quote-requests-asks-missing = This offer asks for { $path }, which Allod doesn’t have. The company hasn’t been told anything.
    .try = { $how ->
        [computed] allod data short-answers
       *[typed] allod set { $path }
    }
node-quote-requests-offer-gone = This offer has been withdrawn or replaced. The company hasn’t been told anything.
    .try = allod offer list { $quote_request }
node-quote-requests-seller-denied = The website { $domain } doesn’t confirm that this offer is its own, so your choice wasn’t sent.
    .try = choose another offer; to hide this one: allod offer block { $domain }
node-quote-requests-seller-silent = The website { $domain } didn’t respond, so Allod can’t check that this offer is its own. Your choice wasn’t sent.
    .try = check your connection, then try again
node-quote-requests-choice-failed = Your choice failed, and nothing was lent: { $why ->
        [declined] { $from } said no to your terms.
        [ended] the offer from { $from } has ended.
       *[other] it couldn’t be completed with { $from }.
    }
    .try = allod quote list
quote-requests-reveals-unnamed = Choosing this would tell { $from } that your answer to “{ $label }” is { $wanted }. This is sensitive, so you need to list it along with each detail you lend. The company hasn’t been told anything.
    .try = { $example }
quote-requests-from-missing = An offer needs a company name.
    .try = allod offer add REQUEST --from NAME --price AMOUNT
quote-requests-price-missing = An offer needs a price, or a file that contains one.
    .try = add --price "620.00 EUR", or --file FILE
quote-requests-bad-site = "{ $name }" isn’t a website name. If the name has accents, use its xn-- form.
    .try = a name such as shop.example
quote-requests-shared-ending = Many unrelated websites end in { $name }, so it hasn’t been blocked.
    .try = the full name of one website, such as shop.{ $name }
node-quote-requests-not-blocked = { $domain } isn’t on your list of blocked websites.
    .try = allod offer blocked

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
help-any-quote-request = The quote request’s id, or the start of it
help-any-tell = A computed answer to include, such as answer/energy/yearly; up to three
help-any-say = One sentence that companies can read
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
