## Errors.

node-offers-only-companies = Only companies can reply to quote requests and make offers. This Allod belongs to an individual.
    .try = allod quote list
node-offers-quote-request-over = Quote request { $id } isn’t open. Either it has ended or none of your markets list it.
    .try = allod quote received
node-offers-other-category = This offer is in the category { $offer }, but the quote request is in { $quote_request }.
    .try = remove "category" from the offer file, or reply to another quote request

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
