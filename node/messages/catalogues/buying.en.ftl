## Wishes.

wishes-state-private = private
wishes-state-queued = waiting for a market
wishes-state-published = published
wishes-state-sent = sent in your name
wishes-state-chosen = offer chosen
wishes-state-closed = closed
wishes-column-wish = Quote request
wishes-column-category = Category
wishes-column-sent = Sent to
wishes-column-offers = Offers
wishes-column-site = Website
wishes-column-unsent = Not yet at
wishes-column-choice = Choice
wishes-column-offer = Offer
wishes-column-company = Company
wishes-column-name = Name
wishes-column-price = First year
wishes-column-saving = Saving
wishes-column-asks = Asks for
wishes-column-terms = Accepts your terms
wishes-column-notes = Notes
wishes-cell-pending = { $from } (pending)
wishes-cell-failed = { $from } (failed)
wishes-cell-cancelled = { $from } (cancelled)
wishes-cell-about = about { $price }
wishes-cell-current = your current deal
wishes-cell-over-max = above your maximum
wishes-cell-omits-kwh = usage not included
wishes-cell-other-currency = different currency
wishes-cell-unverified = company not verified
wishes-cell-unmet = requirement not met: { $criterion }
wishes-cell-unchecked = requirement can’t be checked: { $criterion }
wishes-criterion = “{ $label }” ({ $wanted })
wishes-last-day = End date
wishes-sentence = Your message
wishes-added = Your quote request { $id } is open until { $day }. It stays on this computer.
wishes-next-type = To enter an offer: allod offer add { $id } --from NAME --price AMOUNT
wishes-next-choose = To see an offer in full, then choose it: allod offer accept OFFER
wishes-none = You don’t have any quote requests yet. To create one: allod intent add "Cheaper electricity" --category energy
wishes-closed = The quote request is closed.
wishes-closing = { $relays } may still show your quote request. Allod will keep asking for it to be taken down.
wishes-leaves-relay = This will be sent to { $relays }, where anyone can read it:
wishes-stays-relay = Your name, the title of your quote request, your maximum price, your terms and your readings stay on this computer.
wishes-relay-sees = The market sees your IP address. You could be identified if your quote request is unusual, the market is quiet, or you also send it in your name.
wishes-ask-publish = Publish this quote request?
wishes-now-at = Your quote request is published at { $relays }.
wishes-queued = Your quote request hasn’t reached a market yet. Allod will keep trying while it’s running.
wishes-relay-partly = Only some of the offers at { $relay } could be read.
wishes-leaves-peer = This will be sent to { $peer } in your name:
wishes-under = Under these terms:
wishes-stays-peer = The title of your quote request, your maximum price and your readings stay on this computer.
wishes-also-published = This quote request is also published at { $relays }. { $peer } could match the two and work out that the published one is yours.
wishes-ask-send = Ask { $peer } for an offer?

## The letter.

wishes-letter-subject = Request for a quote: { $category }
wishes-letter-opening = I am comparing offers and would like to receive one from you. This is what I am looking for:
wishes-letter-area = Country or area
wishes-letter-wanted = Please reply in writing by { $day }, stating all prices including tax, the minimum contract term, any conditions I must meet and the personal data you would need.
wishes-letter-terms = Please also confirm whether you accept these terms for my personal data:
wishes-letter-only = This request is not an order. I am giving you my details only so that you can reply, and not for marketing.
wishes-letter-written = Here’s a letter for you to send to { $peer }: { $files }. Check the address first. When you get a reply: allod offer add { $id } --from NAME --price AMOUNT

## Offers.

wishes-typed = The offer from { $from } has been saved as { $offer }.
wishes-typed-current = Your current deal with { $from } has been saved as { $offer }. Other offers will be compared with it.
wishes-removed = The offer has been removed.
wishes-offers-none = There are no offers for this quote request yet.
wishes-left-out = { $count ->
        [one] One standing offer from a website you blocked is hidden.
       *[other] { $count } standing offers from websites you blocked are hidden.
    }
wishes-unpriced-no-readings = Allod needs your electricity readings (allod import FILE) or your yearly usage, for example: allod set preference/energy/yearly_kwh=3500
wishes-unpriced-no-off-peak = Allod needs your meter’s off-peak hours, for example: allod set preference/energy/off_peak=22:00-06:00
wishes-unpriced-unknown-zone = Its hours are in a time zone that Allod doesn’t recognise.
wishes-unpriced-two-clocks = It mixes your meter’s hours with hours in a different time zone from yours, so Allod can’t work out the cost.
wishes-unpriced-out-of-range = Its figures or your readings are too high to be realistic.
wishes-estimated-few-days = Energy costs are estimates: your readings cover less than a year, so they were scaled up.
wishes-estimated-coarse-readings = Daily readings were spread evenly across the day to estimate the cost.
wishes-estimated-cut-readings = The cost is an estimate: a rate starts or ends partway through some of your readings.
wishes-estimated-typed-usage = Energy costs are estimates, based on your yearly usage, spread evenly over day and night.
wishes-price-once = { $price } one-off
wishes-price-monthly = { $price } a month
wishes-price-kwh = { $price } per kWh
wishes-price-rate = { $price } per kWh ({ $when })
wishes-price-meter = off-peak hours
wishes-price-zone = not in your time zone but in
wishes-weekdays = Mon|Tue|Wed|Thu|Fri|Sat|Sun
wishes-needs-min = at least { $number }
wishes-needs-max = at most { $number }
wishes-quoted = “{ $text }”
wishes-offer-adds = The company adds: “{ $name }”: { $value }
wishes-offer-typed = You entered it yourself.
wishes-offer-of-peer = It’s from { $peer }. You’re connected to them, and your Allod has checked their website.
wishes-offer-unchecked = It’s from { $peer }. You’re connected to them, but no website confirms that name.
wishes-offer-by-relay = A market says it’s from this website. Your Allod only checks that when you choose it.
wishes-offer-by-me = It was found at a market and is signed by a company whose website your Allod has checked.
wishes-follows = You’ve asked to see standing offers from { $peer }: { $categories }.
wishes-unfollowed = You’ll no longer see the standing offers that { $peer } sends its customers.
wishes-follows-none = You aren’t following any company’s offers. To start: allod offer follow WHO
wishes-blocked = You’ll no longer see offers from { $domain } or its subdomains. It won’t be told.
wishes-unblocked = You’ll see offers from { $domain } again.
wishes-blocked-none = You haven’t blocked any websites.

## Choosing.

wishes-lends = You’ll lend this to { $from } until { $day } ({ $purpose }):
wishes-lends-changes = Until the loan ends, { $from } will also get any changes you make.
wishes-lends-once = A computed answer is lent once and isn’t updated.
wishes-lends-nothing = { $from } will know that you chose it. It isn’t asking for any of your details.
wishes-lends-none-named = { $from } will know that you chose it. You didn’t list any of the details it asks for, so none will be lent.
wishes-introduced = You’ll be connected to { $from }. It will see the name you use in Allod, “{ $name }”, and may see your IP address.
wishes-learns-met = { $from } will also know that you meet its requirements.
wishes-reveals = Choosing this tells { $from } that your answer to “{ $label }” is { $wanted }. This is sensitive. It isn’t a loan, so you can’t take it back.
wishes-asks-site = Allod will first check with { $site } that this offer is its own. That website will see your IP address.
wishes-asks-relays = Your choice will be sealed and left for the company at { $relays }, which sees your IP address. The new connection will continue through it.
wishes-watched = Your choice has to go through { $relay }, which is part of { $peer }’s website. { $peer } knows you, and could find out that you chose another company and which one.
wishes-waits = If the company is offline, Allod will keep trying for up to three days. You can cancel as long as nothing has been lent.
wishes-cancelled = There’s no longer a pending choice for this quote request. Its offers have been kept.
wishes-ask-choose = Choose the offer from { $from }?
wishes-typed-untold = Allod only makes a note of your choice. Nothing is lent, and you’ll need to contact { $from } yourself.
wishes-next-contact = Contact { $peer } to take up the offer, and ask for confirmation in writing.
wishes-next-await = It’s now up to { $peer } to send you a contract or confirm your order. If you don’t hear within a few days, contact them.
wishes-chose-noted = Allod has noted your choice of { $from }, and hasn’t contacted them about it.
wishes-chose-lent = You chose “{ $name }” from { $from } and lent the details it asks for.
wishes-chose-queued = You chose “{ $name }” from { $from }.
wishes-chose-failed = Your choice of “{ $name }” from { $from } failed, and nothing was lent.
wishes-choice-unposted = Nothing has been lent yet, and your choice hasn’t reached a market. Allod will keep trying while it’s running, until three days after you chose or until the offer ends.
wishes-choice-seller = Nothing has been lent yet, because { $from } hasn’t responded. Leave Allod running and it will continue automatically, until three days after you chose or until the offer ends.
wishes-choice-terms = Nothing will be lent until { $from } has signed your terms. Allod will wait until three days after you chose or until the offer ends.
wishes-choice-away = { $from } can’t be reached right now. It will get your choice and the details you’re lending once it can be reached.
wishes-choice-cancelled = You cancelled your choice of “{ $name }”. Nothing was lent.
wishes-choice-late = { $from } didn’t respond in time, so Allod stopped waiting.
wishes-choice-unproven = { $from } connected, but then stopped proving that it owns the website. It will stay in your connections until you remove it.
wishes-choice-ended = The offer ended before your choice went through.
wishes-choice-declined = { $from } said no to your terms.
wishes-choice-gone = You’re no longer connected to { $from }.
wishes-choice-impossible = A detail you were going to lend no longer exists, or your terms have changed or couldn’t be signed.

## Errors.

node-wishes-bad-category = The categories are energy, phone, insurance, bank, home, moving, vehicles, travel, shopping and other.
    .try = choose one of these, such as --category energy
node-wishes-bad-area = Allod needs to know your area: a country such as FR, or a region such as FR-69.
    .try = add --area FR, with your own country
node-wishes-refused = Your quote request wasn’t published: { $problem ->
        [limit] { $relay } refused it because one of its limits has been reached.
       *[refused] { $relay } refused it.
    }
    .try = try again tomorrow, or add another market: allod relay add URL
node-wishes-preview-changed = The information to be sent has changed since you saw it, so it wasn’t sent.
    .try = start again, and check what will be sent
node-wishes-fits-several = Offer { $id } matches more than one of your quote requests.
    .try = allod offer accept { $id } --intent { $wish }
node-wishes-not-eligible = You can’t choose this offer because its requirement { $answer } isn’t met. The company hasn’t been told anything.
    .try = allod offer list { $wish }
node-wishes-asks-missing = This offer asks for { $path }, which Allod doesn’t have. The company hasn’t been told anything.
    .try = { $how ->
        [computed] allod answers
       *[typed] allod set { $path }
    }
node-wishes-offer-gone = This offer has been withdrawn or replaced. The company hasn’t been told anything.
    .try = allod offer list { $wish }
node-wishes-seller-denied = The website { $domain } doesn’t confirm that this offer is its own, so your choice wasn’t sent.
    .try = choose another offer; to hide this one: allod offer block { $domain }
node-wishes-seller-silent = The website { $domain } didn’t respond, so Allod can’t check that this offer is its own. Your choice wasn’t sent.
    .try = check your connection, then try again
node-wishes-choice-failed = Your choice failed, and nothing was lent: { $why ->
        [declined] { $from } said no to your terms.
        [ended] the offer from { $from } has ended.
       *[other] it couldn’t be completed with { $from }.
    }
    .try = allod intent list
wishes-reveals-unnamed = Choosing this would tell { $from } that your answer to “{ $label }” is { $wanted }. This is sensitive, so you need to list it along with each detail you lend. The company hasn’t been told anything.
    .try = { $example }
wishes-from-missing = An offer needs a company name.
    .try = allod offer add REQUEST --from NAME --price AMOUNT
wishes-price-missing = An offer needs a price, or a file that contains one.
    .try = add --price "620.00 EUR", or --file FILE
wishes-bad-site = "{ $name }" isn’t a website name. If the name has accents, use its xn-- form.
    .try = a name such as shop.example
wishes-shared-ending = Many unrelated websites end in { $name }, so it hasn’t been blocked.
    .try = the full name of one website, such as shop.{ $name }
node-wishes-not-blocked = { $domain } isn’t on your list of blocked websites.
    .try = allod offer blocked

## Help.

help-intent = Records what you want to buy and asks companies for offers
help-intent-more = A quote request stays on this computer until you publish or send it. Its title and your maximum price are never sent.
help-intent-add = Saves a new quote request on this computer
help-intent-add-text = What you want, in your own words. This is never sent
help-intent-add-category = energy, phone, insurance, bank, home, moving, vehicles, travel, shopping or other
help-intent-add-area = A country such as FR, or a region such as FR-69 [default: your country]
help-intent-add-max = The most you’d pay in the first year, such as "620.00 EUR". This is never sent
help-intent-add-until = When the quote request ends, within 30 days [default: 30d]
help-intent-add-terms = The terms a company must accept [default: your usual terms]
help-intent-list = Shows your quote requests
help-intent-publish = Publishes a quote request at your markets, after showing what will be sent
help-intent-send = Asks one company for an offer in your name, through Allod or by letter
help-intent-send-who = The company
help-intent-send-to = The file or folder for the letter, if the company doesn’t use Allod
help-intent-close = Closes a quote request, including at its markets
help-any-intent = The quote request’s id, or the start of it
help-any-tell = A computed answer to include, such as answer/energy/yearly; up to three
help-any-say = One sentence that companies can read
help-offer = Compares and chooses offers; for a company, publishes and makes them
help-offer-more = Offers are compared on this computer. When your Allod reads a market’s offers, that market sees your IP address, the category and the country.
help-offer-list = Compares the offers for a quote request: those you qualify for first, then the cheapest
help-offer-list-offline = Don’t contact any markets
help-offer-add = Adds an offer, or your current deal, by hand
help-offer-add-from = The company’s name
help-offer-add-price = A one-off price, such as "620.00 EUR"
help-offer-add-file = An offer file, for prices per month or per kWh
help-offer-add-current = This is your current deal
help-offer-remove = Removes an offer you entered
help-offer-remove-offer = The offer’s id, or the start of it
help-offer-accept = Chooses an offer, after showing what will be sent
help-offer-accept-offer = The offer’s id, or the start of it
help-offer-accept-only = Which of the requested details to lend; a sensitive detail is only lent if you list it
help-offer-accept-terms = Terms to use instead of those in the quote request
help-offer-accept-intent = The quote request, if the offer matches more than one
help-offer-cancel = Cancels a pending choice, and keeps the quote request and its offers
help-offer-follow = Asks a connected company to show you its standing offers
help-offer-follow-who = The company
help-offer-follow-category = Only this category; the company will see it [default: all]
help-offer-unfollow = Stops following a company’s offers
help-offer-unfollow-who = The company
help-offer-followed = Shows whose offers you follow
help-offer-block = Hides all offers from a website, and cancels any pending choice of one
help-offer-block-domain = Its name, such as shop.example
help-offer-unblock = Shows a website’s offers again
help-offer-unblock-domain = Its name, such as shop.example
help-offer-blocked = Shows the websites you’ve blocked
wishes-yearly-on-bill = Prices assume the { $kwh } kWh a year on your bill { $document }. To correct that: allod set preference/energy/yearly_kwh=KWH
