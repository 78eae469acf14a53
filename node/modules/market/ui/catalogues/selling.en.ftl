## Words for the terminal and the page.

offers-price-once = { $amount } one-off
offers-price-monthly = { $amount } a month
offers-price-kwh = { $amount } per kWh
offers-price-hours = { $amount } from { $from } to { $to }
offers-price-meter = { $amount } off-peak
offers-price-days = { $amount } at certain times on some days
offers-price-free = free of charge
offers-plain-name = Our offer
offers-state-sent = sent
offers-state-queued = waiting to be sent
offers-state-unsent = not delivered
offers-state-expired = expired
offers-state-withdrawn = withdrawn
offers-state-replaced = replaced
offers-state-leaving = ended; some may not know yet
offers-state-chosen = chosen
offers-state-closed = quote request closed
offers-closed = This offer can no longer be chosen. Allod isn’t told why a quote request ends.
offers-closed-at-relays = Your markets no longer list the quote request. Allod isn’t told why.
offers-offer-sent = { $relay } has it.
offers-offer-queued = { $relay } doesn’t have it yet. Allod will keep trying.
offers-offer-unsent = No market has it. Either the quote request has ended or its markets refused this offer.
offers-withdrawal-sent = { $relay } no longer shows it.
offers-withdrawal-queued = { $relay } may still show it. Allod will keep trying to get through.
offers-withdrawal-unsent = The person may still see it, but they’ll be turned down if they choose it.
offers-customer-offer-sent = { $peer } has it.
offers-customer-offer-queued = { $peer } may not have it yet. It will be sent next time you’re in contact.
offers-customer-withdrawal-sent = { $peer } no longer sees it.
offers-customer-withdrawal-queued = { $peer } may still see it until you’re next in contact.
offers-followers = { $count ->
    [0] No customers follow your offers in this category yet.
    [one] One customer follows your offers in this category and will get it when you’re in contact.
   *[other] { $count } customers follow your offers in this category and will get it when you’re in contact.
 }
offers-followers-later = Customers who have it will be told next time you’re in contact.
offers-at-no-relay = It isn’t listed at any market. For that, you need a verified website and a relay that hosts a market where you sell.
offers-behind = The quote requests from { $relay } may be out of date. Either it didn’t respond or Allod is still reading them.
offers-cut = Your markets have more quote requests than Allod can store, so the oldest are missing. Sell in fewer areas or categories to see them all.

## Output.

offers-no-quote-requests = No open quote requests found. Customers send theirs directly to you. To see other people’s: allod relay add URL --sell CATEGORY --area FR
offers-quote-requests-how = To reply to one: allod offer make { $id } --price "620.00 EUR"
offers-none = You haven’t made any offers. To publish one: allod offer publish FILE
offers-published = “{ $name }” is now one of your offers ({ $id }): { $price }.
offers-made = You replied with “{ $name }” ({ $id }): { $price }.
offers-withdrawn = “{ $name }” ({ $id }, { $price }) has ended. Anyone who chose it is still your customer.
offers-no-terms = It doesn’t list any terms you accept, so people who lend under their own terms can’t choose it as it stands. See: allod terms accept --help
offers-terms-accepted = You accept this customer’s terms:
offers-terms-open = You haven’t accepted these terms yet. To sign them if your offer is chosen, add --take-terms to allod offer make:
offers-stranger = a stranger
offers-everybody = everyone
offers-column-quote-request = Quote request
offers-column-says = Message
offers-column-from = From
offers-column-tells = Answers (not proven)
offers-column-quotes = Your offers
offers-column-offer = Offer
offers-column-name = Name
offers-column-for = For
offers-column-price = Price
offers-column-chosen = Chosen by

## Help.

help-quote-received = List the open quote requests from your company’s customers and markets
help-quote-received-quote-request = Show one quote request, with the customer’s terms: its id, or the start of it
help-quote-received-category = Only this category, such as energy
help-quote-received-area = Only quote requests in this area, such as FR or FR-69
help-quote-received-from = Only those from customers, or only those from markets
help-quote-received-offline = Don’t contact any markets; list what was already downloaded
help-offer-sent = List your company’s offers, and who chose them
help-offer-publish = Publish your company’s offer to its followers and markets, replacing any with the same name
help-offer-publish-file = The offer, as JSON; see make-offers.md in the guide
help-offer-withdraw = Withdraw one of your company’s offers
help-offer-withdraw-offer = The offer’s id, or the start of it
help-offer-make = Reply to a quote request with your company’s offer, up to three times
help-offer-make-quote-request = The quote request’s id in allod quote received, or the start of it
help-offer-make-price = A one-off price including tax, such as "620.00 EUR"
help-offer-make-file = The whole offer, as JSON
help-offer-make-name = What the offer is called
help-offer-make-ask = What the person lends when choosing it, like contact/me/name; can be repeated
help-offer-make-valid = How long it’s available: a duration or a date [default: 30d]
help-offer-make-take-terms = Sign this customer’s terms if the offer is chosen, even if you don’t accept them from everyone
## A company's offers.

offers-place-standing = Public
offers-place-quote-requests = Quote requests
offers-place-all = All offers
offers-write = New offer
offers-empty = No offers yet. People compare them in their own Allod.
offers-reach = Your reach
offers-reach-followers = Customers who follow your offers
offers-reach-domain = Verify your website to sell there
offers-for-customer = Reply to { $peer }
offers-for-stranger = Reply at a market
offers-customer-chose = { $count ->
    [one] Chosen offer
   *[other] Chosen offers
 }
offers-chosen-next = Choosing isn’t buying: send the contract or confirm the order yourself.
offers-who-may = Who can choose it
offers-no-criteria = Everyone
offers-only-requester = Only the person who asked
offers-you-get = You ask for
offers-kept-for = { $purpose }, for { $span }
offers-terms-none = None accepted
offers-terms-theirs = Theirs, signed if the offer is chosen
offers-change = Change offer
offers-change-how = This replaces the current offer. Anyone who chose it stays your customer.
offers-publish-how = It goes to customers who follow you and to your markets, where anyone can read it and see your website.
offers-withdraw-title = Withdraw “{ $name }”?
offers-withdraw-how = Once told, people can’t choose it any more. Anyone who chose it stays your customer.
offers-withdrawn-said = The offer has been withdrawn.

## The form.

offers-which-category = What are you offering?
offers-not-stated = not stated
offers-form-rest = Parts of this offer came from a file. They aren’t shown here, and won’t change.
offers-form-areas = Where
offers-form-areas-how = (such as FR, or FR-69, FR-38)
offers-form-price = Price, with tax
offers-form-price-once = One-off price
offers-form-price-kwh = Price per kWh
offers-form-kwh-how = (0 if usage is included)
offers-form-price-rates = Price per off-peak kWh
offers-form-asks-how = Include a way to reach them.
offers-form-keeps = Kept for
offers-form-facts = Conditions and details
offers-form-requires = Limit who can choose it
offers-form-requires-how = People see these limits. Their answers are rounded and not proven.
offers-form-adult = Only people aged 18 or over
offers-form-min = At least
offers-form-max = At most
offers-unit-age-band = Start of the group: 0, 18, 26, 35, 50 or 65
offers-unit-monthly = Per month, in your price’s currency
offers-unit-energy-yearly = kWh a year
offers-unit-energy-night-share = Percentage used from 22:00 to 06:00
offers-wrong-name = Give the offer a short name.
offers-wrong-taken = You already have an offer with this name. Change that one, or choose another name.
offers-wrong-areas = Enter where the offer is available, such as FR or FR-69. List each area only once.
offers-wrong-valid = Choose an end date within the next year.
offers-wrong-requires = Use numbers for a requirement. “At least” can’t be higher than “At most”.
offers-wrong-missing = If you set off-peak hours, enter both prices per kWh.
offers-wrong-number = Enter the amount as a number with no sign or symbol, such as 15.50.
offers-wrong-integer = Enter a whole number, such as 12.
offers-wrong-other = Something in this offer is too long, or can’t be read.

## Quote requests.

offers-filter-area = Area, such as FR-69
offers-filter-any = All
offers-quote-requests-none = No open quote requests.
offers-from-customers = Your customers
offers-from-markets = Markets
offers-quote-request-title = { $category } in { $area }
offers-quote-request-of-stranger = Someone at a market
offers-quote-request-answered = Replied
offers-quote-request-unanswered = Not answered
offers-quote-request-gone = That quote request is no longer open.
offers-quote-request-full = You’ve made three offers, which is the limit.
offers-quote-request-unproven = Not proven
offers-quote-request-terms = Customer terms
offers-quote-request-terms-accepted = Their terms, which you accept
offers-quote-request-terms-open = Their terms, which you haven’t accepted
offers-take-terms = Sign this customer’s terms if the offer is chosen
offers-reuse-title = Existing offer
offers-answer = Send the offer
offers-answer-how = Only this customer will get it.
offers-answer-relay-how = Only this person can read it. Their markets see your website and IP address. If they choose it, you’re connected.

## Today.

offers-today-quote-requests = { $count ->
        [one] One is waiting for your offer
       *[other] { $count } are waiting for your offer
    }
offers-today-relays = Quote requests at your markets
offers-today-chosen = Chose “{ $offer }”: send the contract
offers-today-chosen-many = { $count ->
        [1000] Chosen by at least { $count } customers
       *[other] Chosen by { $count } customers
    }
offers-today-customer = View customer
offers-notice-chosen = A customer chose one of your offers.
offers-notice-chosen-how = Open Allod to see who it is.
