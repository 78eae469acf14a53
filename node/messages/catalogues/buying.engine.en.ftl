## What the engine refuses about wishes and offers

trade-only-people = Only a person has wishes and follows offers. This Allod belongs to a company.
    .try = allod intents
trade-not-a-seller = { $peer } is not a company, so it makes no offers.
    .try = allod peers
trade-no-text = A wish needs a few words, so that you find it again. They stay on this computer.
    .try = allod intent add "Cheaper electricity" --category energy --area FR
trade-no-area = This wish names no area, and companies need one.
    .try = add it again with --area FR, or with a part of a country such as --area FR-69
trade-bad-end = A wish ends in the future, and within 30 days.
    .try = --until 14d
trade-too-many-wishes = You already have { $most } open wishes, which is the limit.
    .try = allod intent list
trade-bad-tells = A wish tells { $most } answers at most, and never your income.
    .try = allod answers
trade-wish-is-out = { $id } has already gone there, with other answers or another sentence. That can’t be changed.
    .try = allod intent close { $id }, and add a new wish
trade-no-market = You have no market that can be used for this.
    .try = allod markets
trade-choice-waits = You have chosen an offer for { $id }, and are waiting for the company.
    .try = to cancel that, allod offer cancel { $id }
trade-no-offer = There is no offer { $id } here. It may have been withdrawn.
    .try = to see the offers as they are now: allod offer list WISH
trade-bad-offer = This offer can’t be used. It is too large, lasts more than a year, or lacks a name or a usable key.
    .try = shorten its facts, and check its name and how long it is valid
trade-offer-no-area = An offer for everybody has to say where it can be had.
    .try = add "areas": ["FR"] to its file
trade-too-many-offers = You already have { $most } of these offers, which is the limit.
    .try = allod offers
trade-too-many-typed = You have typed in { $most } offers for this wish, which is the limit.
    .try = remove one, or add another wish
trade-too-many-blocked = You have blocked { $most } web addresses, which is the limit.
    .try = unblock one first
trade-too-many-quotes = You have made { $most } offers for this wish, which is the limit.
    .try = allod offers
trade-offer-typed = You typed this offer in yourself, so Allod can’t choose it for you. Nothing was lent.
    .try = contact { $from } directly
trade-offer-ended = The offer { $id } is no longer valid. Nothing was lent.
    .try = allod intent list
trade-offer-purpose = The offer { $id } wants your information for a purpose that this Allod does not know. Nothing was lent.
    .try = update Allod, or choose another offer
trade-offer-against-terms = The company does not say that it takes your terms { $name }. Nothing was lent.
    .try = to lend under Allod’s basic terms, allod offer accept { $id } --terms built-in
trade-offer-delicate = This offer asks for { $path }, which is delicate. Name each thing that you lend.
    .try = allod offer accept { $id } --only { $path }
trade-offer-does-not-ask = That offer does not ask for { $path }.
    .try = the same without --only { $path }

## In the log

log-wished = asked for an offer
log-wish-ended = ended a wish
log-followed = asked to see offers
log-unfollowed = no longer wants to see offers
log-offered = offered “{ $name }”
log-quoted = answered a wish with “{ $name }”
log-offer-withdrawn = withdrew an offer
log-chosen = chose an offer
log-choice-ended = no longer chooses an offer
log-paired-by-offer = connected through a chosen offer; calls itself { $name } (not checked)

## For those who watch

event-intent = a wish has come in ({ $id })
event-intent-ended = { $peer } has ended a wish ({ $id })
event-intent-changed = the time of your wish is over ({ $id })
event-offer = { $peer } has sent you an offer
event-offer-quoted = an offer has come in for your wish ({ $id })
event-offer-withdrawn = { $peer } has withdrawn an offer
event-offer-chosen = { $peer } has chosen your offer ({ $id })
event-offer-unchosen = { $peer } no longer chooses your offer ({ $id })
event-choice-due = your choice is ready to go to the company ({ $id })
event-choice-lent = your choice of { $peer } is complete ({ $id })
event-choice-failed = your choice came to nothing, and nothing was lent ({ $id })
