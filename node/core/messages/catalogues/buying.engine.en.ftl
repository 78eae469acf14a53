## What the engine refuses about quote requests and offers

trade-only-people = Only individuals can make quote requests and follow offers. This Allod belongs to a company.
    .try = allod quote received
trade-not-a-seller = { $peer } isn’t a company, so they don’t make offers.
    .try = allod peer list
trade-no-text = Describe your quote request in a few words, so you can find it again. They stay on this computer.
    .try = allod quote add "Cheaper electricity" --category energy --area FR
trade-no-area = This quote request has no area, and companies need one.
    .try = add it again with --area FR, or with a region such as --area FR-69
trade-bad-end = A quote request must end within the next 30 days.
    .try = --until 14d
trade-too-many-quote-requests = You already have { $most } open quote requests, which is the limit.
    .try = allod quote list
trade-bad-tells = A quote request can include up to { $most } computed answers, but never your income.
    .try = allod data short-answers
trade-quote-request-is-out = { $id } has already been sent there with different answers or a different message. That can’t be changed.
    .try = allod quote close { $id }, and add a new quote request
trade-no-relay = You don’t have a relay that can be used for this.
    .try = allod relay list
trade-choice-waits = You’ve chosen an offer for { $id } and are waiting for the company.
    .try = to cancel that, allod offer cancel { $id }
trade-no-offer = There’s no offer { $id } here. It may have been withdrawn.
    .try = to see the latest offers: allod offer list REQUEST
trade-bad-offer = This offer can’t be used. It’s too large, lasts more than a year, or is missing a name or a usable key.
    .try = shorten its facts, and check its name and how long it’s valid for
trade-offer-no-area = A public offer must say where it’s available.
    .try = add "areas": ["FR"] to its file
trade-too-many-offers = You already have { $most } of these offers, which is the limit.
    .try = allod offer sent
trade-too-many-typed = You’ve entered { $most } offers for this quote request, which is the limit.
    .try = remove one, or add another quote request
trade-too-many-blocked = You’ve blocked { $most } web addresses, which is the limit.
    .try = unblock one first
trade-too-many-quotes = You’ve made { $most } offers for this quote request, which is the limit.
    .try = allod offer sent
trade-offer-typed = This is your current deal with { $from }, so there’s nothing to switch to.
    .try = choose another offer, or keep this deal and close the quote request
trade-offer-ended = Offer { $id } is no longer valid. Nothing was lent.
    .try = allod quote list
trade-offer-purpose = Offer { $id } asks for your details for a purpose that this version of Allod doesn’t recognise. Nothing was lent.
    .try = update Allod, or choose another offer
trade-offer-against-terms = The company hasn’t said that it accepts your terms { $name }. Nothing was lent.
    .try = to lend under Allod’s basic terms, allod offer accept { $id } --terms built-in
trade-offer-delicate = This offer asks for { $path }, which is sensitive. List each detail you want to lend.
    .try = allod offer accept { $id } --only { $path }
trade-offer-does-not-ask = That offer doesn’t ask for { $path }.
    .try = the same command without --only { $path }

## In the log

log-quote-requested = asked for an offer
log-quote-request-ended = closed a quote request
log-followed = asked to see offers
log-unfollowed = stopped following offers
log-offered = offered “{ $name }”
log-quoted = replied to a quote request with “{ $name }”
log-offer-withdrawn = withdrew an offer
log-chosen = chose an offer
log-choice-ended = cancelled the choice of an offer
log-paired-by-offer = connected through a chosen offer; calls itself { $name } (not checked)

## For those who watch

event-quote-request = new quote request received ({ $id })
event-quote-request-ended = { $peer } has closed a quote request ({ $id })
event-quote-request-changed = your quote request has expired ({ $id })
event-offer = { $peer } has sent you an offer
event-offer-quoted = new offer for your quote request ({ $id })
event-offer-withdrawn = { $peer } has withdrawn an offer
event-offer-chosen = { $peer } has chosen your offer ({ $id })
event-offer-unchosen = { $peer } has cancelled their choice of your offer ({ $id })
event-choice-due = your choice is ready to send to the company ({ $id })
event-choice-lent = your choice of { $peer } is complete ({ $id })
event-choice-failed = your choice didn’t go through, and nothing was lent ({ $id })
