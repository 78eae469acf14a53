## Errors.

node-offers-only-companies = Only a company answers wishes and makes offers. This Allod belongs to a person.
    .try = allod intent list
node-offers-wish-over = The wish { $id } is not open. It has ended, or none of your markets lists it.
    .try = allod intents
node-offers-other-category = This offer is in the category { $offer }, and the wish is in { $wish }.
    .try = take "category" out of the offer’s file, or answer another wish

## Words for the terminal and the page.

offers-price-once = { $amount } once
offers-price-monthly = { $amount } a month
offers-price-kwh = { $amount } a kWh
offers-price-hours = { $amount } from { $from } to { $to }
offers-price-meter = { $amount } off-peak
offers-price-days = { $amount } at times on some days
offers-price-free = free of charge
offers-plain-name = Our offer
offers-state-sent = sent
offers-state-queued = waiting to go out
offers-state-unsent = not delivered
offers-state-expired = expired
offers-state-withdrawn = withdrawn
offers-state-replaced = replaced
offers-state-leaving = ended; some may not know yet
offers-offer-sent = { $market } has it.
offers-offer-queued = { $market } does not have it yet. Allod keeps trying.
offers-offer-unsent = No market holds it. The wish has ended, or its markets refused this offer.
offers-withdrawal-sent = { $market } no longer shows it.
offers-withdrawal-queued = { $market } may still show it. Allod keeps trying to tell it.
offers-withdrawal-unsent = The person may still see it, but a choice of it is refused.
offers-customer-offer-sent = { $peer } has it.
offers-customer-offer-queued = { $peer } may not have it yet. It goes out when you are next in contact.
offers-customer-withdrawal-sent = { $peer } no longer sees it.
offers-customer-withdrawal-queued = { $peer } may still see it until you are next in contact.
offers-followers = { $count ->
    [0] No customer follows your offers in this category yet.
    [one] One customer follows your offers in this category, and gets it when in contact with you.
   *[other] { $count } customers follow your offers in this category, and get it when in contact with you.
 }
offers-followers-later = Customers who have it are told when you are next in contact.
offers-at-no-market = It is at no market. For that you need a proven web site, and a market at which you sell.
offers-behind = The wishes of { $market } may be out of date. It did not answer, or Allod is still reading them.
offers-cut = Your markets have more wishes than Allod keeps, so the oldest are missing. Sell in fewer areas or categories to see them all.

## Output.

offers-no-wishes = No open wish was found. Customers send theirs to you. For those of strangers: allod market add URL --sell CATEGORY --area FR
offers-wishes-how = To answer one: allod offer make { $id } --price "620.00 EUR"
offers-none = You have made no offer. To publish one: allod offer publish FILE
offers-published = “{ $name }” is now an offer of yours ({ $id }): { $price }.
offers-made = You answered with “{ $name }” ({ $id }): { $price }.
offers-withdrawn = “{ $name }” ({ $id }, { $price }) has ended. Those who chose it stay your customers.
offers-no-terms = It names no terms that you accept, so people who lend under their own terms can’t simply choose it. See: allod terms accept --help
offers-terms-accepted = You accept these terms of the customer:
offers-terms-open = You don’t accept these terms so far. To sign them if your offer is chosen, add --take-terms to allod offer make:
offers-stranger = a stranger
offers-everybody = everybody
offers-column-wish = Wish
offers-column-says = Says
offers-column-from = From
offers-column-tells = Tells (not proven)
offers-column-quotes = Your offers
offers-column-offer = Offer
offers-column-name = Name
offers-column-for = For
offers-column-price = Price
offers-column-chosen = Chosen by

## Help.

help-intents = For a company: lists the open wishes of its customers and at its markets
help-intents-intent = Shows this one wish, with a customer’s terms: its id, or its first letters
help-intents-category = Only this category, such as energy
help-intents-area = Only wishes in this area, such as FR or FR-69
help-intents-from = Only those from customers, or only those from markets
help-intents-offline = Ask no market, and list what was read before
help-offers = For a company: lists its offers, and who chose them
help-offer-publish = For a company: publishes an offer to its followers and markets; the same name replaces it
help-offer-publish-file = The offer, as JSON; see the guide’s page offer-file.md
help-offer-withdraw = For a company: withdraws an offer
help-offer-withdraw-offer = The id of the offer, or its first letters
help-offer-make = For a company: answers a wish, three times at most
help-offer-make-intent = The id of the wish in allod intents, or its first letters
help-offer-make-price = One payment with taxes, such as "620.00 EUR"
help-offer-make-file = The whole offer, as JSON
help-offer-make-name = What the offer is called
help-offer-make-ask = What the person lends when choosing it, like contact/me/name; can be repeated
help-offer-make-valid = How long it can be chosen: a duration or a date [default: 30d]
help-offer-make-take-terms = Sign this customer’s terms if the offer is chosen, even if you don’t accept them from everybody
