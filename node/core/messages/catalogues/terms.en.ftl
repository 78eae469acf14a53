## Errors.

terms-unknown = There are no terms called { $name }.
    .try = allod terms list
terms-default-gone = You chose the terms { $name }, but they no longer exist. Nothing was lent.
    .try = allod terms default SD-BASE-DP --for { $scope }
terms-no-clause = “{ $word }” isn’t a ready-made clause or a full sentence.
    .try = allod terms clauses
terms-no-scope = “{ $word }” isn’t a purpose. The closest are: { $nearest }.
    .try = --for with one of these, or with everyday, tailoring, promotion or studies
terms-bad-name = Your terms can’t be called “{ $name }”.
    .try = another name without spaces, such as my-terms
terms-exist = You already have terms called { $name }.
    .try = the same command with --replace
terms-too-long = Terms need 1 to 64 clauses, with at most 2 KB per sentence and 32 KB in total.
    .try = fewer or shorter clauses
terms-only-people = Only a person can propose terms. A company replies, or sends its own with a request for details.
    .try = allod terms proposals
terms-only-companies = Only a company can accept terms in advance, or send terms with a request for details.
    .try = allod terms propose --help
terms-one-counter = There can only be one counter-offer. You can now accept or decline.
    .try = allod terms show { $id }
terms-answered = The terms { $id } are no longer waiting for a reply.
    .try = allod terms show { $id }
terms-not-in-ask = The request for details { $id } has no terms of its own.
    .try = allod request show { $id }
terms-not-signed = { $peer } hasn’t signed your terms. Nothing was lent.
    .try = allod terms propose { $peer } { $name }
terms-awaited = Your terms are waiting for { $peer } to sign them. Nothing was lent. Try again once it has signed.
    .try = allod terms show { $id }
terms-differ = { $peer } wants different terms from yours, and you haven’t replied yet. Nothing was lent.
    .try = allod terms show { $id }
terms-refused = { $peer } said no to your terms. Nothing was lent.
    .try = to lend under Allod’s basic terms, the same command with --terms built-in
terms-cannot-sign = { $peer } can’t sign terms: its version of Allod is too old, or it isn’t a company. Nothing was lent.
    .try = to lend under Allod’s basic terms, the same command with --terms built-in
terms-agreement-gone = The signed terms for { $id } aren’t here, so there’s no receipt. Allod keeps them for five years after they end.
    .try = allod terms agreements

## Sets and clauses.

terms-set-built-in = Allod’s basic terms
terms-set-sd-base-dp = Only what I asked for
terms-set-sd-base-a-dp = That, plus measuring their service
terms-set-sd-base-atp-dp = Tracking and profiling too
terms-hint-built-in = One purpose, no passing on. No one signs.
terms-hint-sd-base-dp = The company signs, and sends your data on request.
terms-hint-sd-base-a-dp = It may use your details for its statistics.
terms-hint-sd-base-atp-dp = It may track you on its own pages, and profile you.
terms-hint-software = Enforced by Allod
terms-hint-check = Can be checked
terms-hint-promise = A promise
terms-clause-purpose-only = Only use my details for the agreed purpose.
terms-clause-analytics = Only use my details for the agreed purpose, and to measure your own service.
terms-clause-profiling = Use my details for the agreed purpose. You may also measure your service, track me on your own pages and build a profile of me.
terms-clause-no-sharing = Don’t pass my details on to anyone.
terms-clause-drop-copy = When I take my details back or the loan ends, delete your copy and confirm it to me.
terms-clause-report-use = Tell me each time you use my details.
terms-clause-tell-changes = Tell me before you change how you use my details.
terms-clause-drop-after-90-days = Delete your copy 90 days after you last use it.
terms-clause-no-ai-training = Don’t use my details to train AI.
terms-clause-human-decision = Have a person review my case before you turn me down.

## Output.

terms-none = There are none.
terms-no-agreements = No one has signed terms with you yet.
terms-more = To read one: allod terms show SD-BASE-DP. To see what’s waiting for a reply: allod terms proposals
terms-written = Saved as { $name }. These terms haven’t been sent to anyone.
terms-weaker = These terms replace Allod’s basic terms and leave some of them out. To keep them all, start your list of clauses with built-in.
terms-own-words = Two companies that compare their terms could recognise a person by a sentence that no one else uses.
terms-chosen = From now on, a company must sign these terms before it gets anything new. What you’ve already lent stays as it is.
terms-chosen-built-in = From now on, you lend under the basic terms, unless a company has signed different ones with you.
terms-accepting = From now on, Allod signs these terms for you as soon as someone proposes them: { $names }.
terms-is-proposed-out = Your terms are waiting for { $peer }
terms-is-proposed-in = { $peer } is asking you to sign terms
terms-is-countered-out = { $peer } wants different terms
terms-is-countered-in = Your counter-offer is waiting for { $peer }
terms-is-declined-out = { $peer } said no to your terms
terms-is-declined-in = You said no to the terms from { $peer }
terms-is-accepted = You and { $peer } have both signed
terms-is-ended = Your agreement with { $peer } has ended, and is kept as proof
terms-is-lapsed = The terms with { $peer } were never signed
terms-under-built-in = These are Allod’s basic terms. { $peer } gets them with each detail, but doesn’t sign them.
terms-under-unsent = { $peer } has to sign your terms first. If it doesn’t sign straight away, nothing is sent and you can lend later.
terms-under-announced = { $peer } agrees to your terms, and will sign them before anything is sent.
terms-under-differs = { $peer } has different terms from yours.
terms-under-cannot-sign = { $peer } can’t sign your terms: its version of Allod is too old, or it isn’t a company.
terms-under-proposed = { $peer } hasn’t signed these terms yet. You can lend once it has.
terms-under-countered = { $peer } replied with different terms.
terms-under-accepted = { $peer } has signed these terms.
terms-under-declined = { $peer } said no to these terms.
terms-until = They apply to anything lent before { $day }.
terms-changes = This differs from what you proposed:
terms-quoted = “{ $text }”
terms-queued = { $peer } hasn’t received this yet. Allod will keep trying.
terms-ended = ended
terms-column-name = Name

## Receipts.

receipt-title = Receipt for loan { $id }
receipt-holder = To (the name it gives itself):
receipt-what = What:
receipt-purpose = For: { $purpose }
receipt-mode = How:
receipt-from = From:
receipt-until = Until:
receipt-terms = The terms:
receipt-unsigned = This loan is under Allod’s basic terms, which no one signs. This receipt is a record, and proves nothing to anyone else.
receipt-half-signed = Both sides signed the terms, but one side’s signature for this loan has not arrived.
receipt-domain = A key in the name of { $domain } signed too. This only shows who signed if https://{ $domain }/.well-known/allod.json lists this key.
receipt-nobody = No domain’s key vouches for this receipt, so no one can tell who signed: anyone can create keys.
receipt-limits = The lender is identified only by a key that is not used with anyone else. This receipt shows how the loan began, not whether it has been taken back since.
receipt-how = Each signature is Ed25519 over its message, all written in hexadecimal. Allod’s docs/protocol/terms.md says how to compare the messages with the terms and the loan.
receipt-kept = Until the loan ends or is taken back.
receipt-kept-for-good = It was given, and may be kept.
receipt-not-stated = Not stated, unless the terms say so.
receipt-hash = Hash of the agreement:
receipt-text-hash = Hash of the text:
receipt-salt = Its random bytes:
receipt-by-person = The person
receipt-by-company = The company
receipt-by-domain = Using its domain’s key, the company
receipt-about-proffer = proposed terms
receipt-about-counter = made a counter-offer
receipt-about-accept = accepted the terms above
receipt-about-decline = declined the counter-offer
receipt-about-loan = signed the loan
receipt-key = Key:
receipt-message = Message:
receipt-signature = Signature:

## Events and history.

event-terms-proposed = terms between you and { $peer } are waiting for a reply ({ $id })
event-terms-countered = there is a counter-offer between you and { $peer } ({ $id })
event-terms-accepted = you and { $peer } have both signed terms ({ $id })
event-terms-declined = terms between you and { $peer } were declined ({ $id })
log-terms-proposed = terms { $id } proposed
log-terms-countered = counter-offer to the terms { $id }
log-terms-accepted = terms { $id } accepted
log-terms-declined = a version of the terms { $id } declined
log-terms-receipt = signed the receipt for a loan

## Help.

help-terms = Show, write, propose or accept the terms of loans, and list signed agreements
help-terms-list = List the terms you can lend under
help-terms-show = Show terms, clause by clause
help-terms-show-set = A name from allod terms list, or the id of a proposal, an agreement or a request for details
help-terms-clauses = List the ready-made clauses
help-terms-new = Create your own terms
help-terms-new-name = A name without spaces; only you see it
help-terms-new-clauses = Ready-made terms, a word from allod terms clauses, "A sentence", or WORD="A sentence in its place"; "English | French" gives both
help-terms-new-replace = Replace any terms with this name; signed terms stay as they are
help-terms-default = Choose the terms a company must sign before it gets anything
help-terms-default-set = A name from allod terms list
help-terms-default-scope = Only for one purpose, or for a class: everyday, tailoring, promotion, studies
help-terms-propose = Sign terms and send them to a company, or write a letter
help-terms-propose-who = The company’s name
help-terms-propose-set = A name from allod terms list
help-terms-propose-to = The file or folder for the letter, if the company doesn’t use Allod
help-terms-proposals = List what was proposed, and who has to reply
help-terms-answer = Reply to a proposal, a counter-offer, or the terms in a request for details
help-terms-answer-proposal = The id of the proposal or request for details, or the start of it
help-terms-answer-answer = accept, decline, or counter (offer different terms, once only)
help-terms-answer-set = The terms you’re offering instead
help-terms-accept = Choose the terms that your company signs automatically
help-terms-accept-sets = Names from allod terms list; they replace the previous list
help-terms-accept-none = Clear the list
help-terms-agreements = List the terms that both sides signed
help-loans-receipt = Print a loan’s receipt, which others can check
help-loans-receipt-format = text, or iso27560 (JSON-LD) [default: text]
help-ask-terms = Your company’s own terms, by their name in allod terms list

## The page.

terms-page = Your terms
terms-page-wants-signature = Asks you to sign terms
terms-page-wants-others = Wants different terms
terms-page-instead-of = Yours: { $text }
terms-page-is-your-turn = Your turn
terms-page-is-lapsed = Never signed
terms-page-is-signed = Signed by both
terms-page-is-ended = Ended
terms-page-is-declined = Declined
terms-page-with = Terms with { $peer }
terms-page-from-now = For new loans only. With any but the basic terms, nothing is lent until the company signs.
terms-page-copies = Allod can’t delete what a company saved elsewhere.
terms-page-signed-text = Wording that companies sign
terms-page-agreements = Agreements
terms-page-other = For some purposes you chose “{ $name }”
terms-page-choose = Change terms
terms-page-propose = Ask a company to sign
terms-page-which-hint = If it doesn’t use Allod, you’ll get a letter to send.
terms-page-propose-do = Propose my terms
terms-page-what = Which terms do you want?
terms-page-more = Add conditions
terms-page-own = Write your own
terms-page-own-label = A full sentence, in your own words
terms-page-sign = Sign
terms-page-machine = The machine-readable version, which is also signed
terms-page-receipts = Receipts
terms-page-receipt-data = Machine-readable
terms-page-differs = { $count ->
    [0] { $peer } sent your terms back unchanged
    [1] { $peer } wants one change to your terms
   *[other] { $peer } wants { $count } changes to your terms
 }
terms-page-asks = It asks for { $things } { $purpose }.
terms-page-changed = Changed
terms-page-added = Added
terms-page-dropped = Removed
terms-page-accept = Accept its version
terms-page-accept-hint = Only for this company. Nothing is lent yet.
terms-page-decline = Keep my terms
terms-page-decline-hint = It can sign yours or say no.
terms-page-no = Don’t lend
terms-page-no-hint = It’s told that you said no.
terms-page-answer-do = Reply to { $peer }
terms-page-basic = Allod’s basic terms (not signed)
terms-page-anyway = Lend under Allod’s basic terms instead
terms-page-held = Nothing was lent, because { $peer } hasn’t signed your terms.
terms-page-waits = Nothing is agreed until you reply.
terms-page-theirs = It has its own terms
terms-page-lending-accepts = By lending, you sign these instead of yours.
