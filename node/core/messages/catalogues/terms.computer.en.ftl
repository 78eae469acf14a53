## Errors.

terms-counter-with-what = Give the name of some terms after counter, but not after accept or decline.
    .try = allod terms show { $id }
terms-letter-has-no-end = { $peer } can’t sign through Allod, and terms in a letter can’t have an end date.
    .try = the same command without --until

## Sets and clauses.

terms-kept-software = enforced by Allod
terms-kept-check = can be checked
terms-kept-promise = a promise
terms-scope-all = any purpose
terms-scope-everyday = everyday services
terms-scope-tailoring = tailored offers
terms-scope-promotion = ads and selling data
terms-scope-studies = measurement and research
terms-scope-accepted = signing automatically

## Output.

terms-accepting-none = From now on, Allod only signs terms automatically if you sent them with a request for details.
terms-you-say = You say: { $text }
terms-it-says = It says: { $text }
terms-says-nothing = nothing about this
terms-next-accept = To sign this version: allod terms answer { $id } accept
terms-next-decline = To say no: allod terms answer { $id } decline
terms-next-insist = To keep your terms: allod terms answer { $id } decline
terms-next-counter = To make a counter-offer (once only): allod terms answer { $id } counter REF
terms-lent-under = It’s lent under the terms you both signed ({ $id }). For a receipt: allod loans receipt { $grant }
terms-column-clauses = Clauses
terms-column-used = Used for
terms-column-word = Word
terms-column-kept = Safeguard
terms-column-sentence = Sentence
terms-column-proposal = Proposal
terms-column-agreement = Agreement
terms-column-signed = Signed
terms-letter-written = { $peer } can’t sign through Allod, so this is a letter for you to send: { $files }. Check the address first. Only a written yes makes it an agreement.
