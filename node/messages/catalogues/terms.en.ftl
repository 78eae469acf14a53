## Errors.

terms-unknown = There are no terms called { $name }.
    .try = allod terms
terms-default-gone = You chose the terms { $name }, but they are no longer here. Nothing was lent.
    .try = allod terms default SD-BASE-DP --for { $scope }
terms-no-clause = “{ $word }” is neither one of the ready clauses nor a whole sentence.
    .try = allod terms clauses
terms-no-scope = “{ $word }” is not a purpose. The closest are: { $nearest }.
    .try = --for with one of these, or with everyday, tailoring, promotion or studies
terms-bad-name = Your terms can’t be called “{ $name }”.
    .try = another name without spaces, such as my-terms
terms-exist = You already have terms called { $name }.
    .try = the same with --replace
terms-too-long = Terms need 1 to 64 clauses, with at most 2 KB for a sentence and 32 KB in all.
    .try = fewer or shorter clauses
terms-only-people = The person proposes terms. A company answers, or sends its own with a request.
    .try = allod terms proposals
terms-only-companies = Only a company can accept terms in advance, or send terms with a request.
    .try = allod terms propose --help
terms-one-counter = There can be only one counter-offer. You can now accept or decline.
    .try = allod terms show { $id }
terms-answered = The terms { $id } no longer wait for an answer.
    .try = allod terms show { $id }
terms-not-in-ask = The request { $id } brings no terms of its own.
    .try = allod asks show { $id }
terms-not-signed = { $peer } has not signed your terms. Nothing was lent.
    .try = allod terms propose { $peer } { $name }
terms-awaited = Your terms wait for the signature of { $peer }. Nothing was lent: do this again once it has signed.
    .try = allod terms show { $id }
terms-differ = { $peer } wants terms that differ from yours, and you have not answered that. Nothing was lent.
    .try = allod terms show { $id }
terms-refused = { $peer } said no to your terms. Nothing was lent.
    .try = to lend under Allod’s basic terms, the same with --terms built-in
terms-cannot-sign = { $peer } can’t sign terms: its Allod is too old, or it is not a company. Nothing was lent.
    .try = to lend under Allod’s basic terms, the same with --terms built-in
terms-agreement-gone = The signed terms of { $id } are not here, so there is no receipt. Allod keeps them for five years after their end.
    .try = allod agreements
terms-counter-with-what = Name terms after counter, and none after accept or decline.
    .try = allod terms show { $id }
terms-letter-has-no-end = { $peer } can’t sign in Allod, and terms in a letter have no last day.
    .try = the same without --until

## Sets and clauses.

terms-set-built-in = Allod’s basic terms
terms-set-sd-base-dp = Only what I asked for
terms-set-sd-base-a-dp = That, and learn how well it went
terms-set-sd-base-atp-dp = What they like, if they tell me
terms-hint-built-in = One use, no passing on, the copy dropped at the end, each use reported. Nobody has to sign.
terms-hint-sd-base-dp = Bring my parcel, send my bill, and nothing else.
terms-hint-sd-base-a-dp = They may count and measure to improve their service.
terms-hint-sd-base-atp-dp = They may also get to know me. They never pass it on.
terms-hint-software = Kept by Allod.
terms-hint-check = Can be checked.
terms-hint-promise = A promise.
terms-kept-software = kept by Allod
terms-kept-check = can be checked
terms-kept-promise = a promise
terms-behind-purpose-only = A company says what each use was for. You see it on Today, and can ask.
terms-behind-analytics = Ask the company what it uses your things for. By law it must tell you.
terms-behind-profiling = Ask the company what it has concluded about you. By law it must tell you.
terms-behind-ads = You can stop ads at any time, and it can’t refuse.
terms-behind-no-sharing = Ask the company who else has it. By law it must tell you.
terms-behind-helpers-only = Ask the company who they are. By law it must tell you.
terms-behind-drop-copy = The copy can’t be opened any more. Allod can’t reach what somebody has already written down.
terms-behind-report-use = The company counts, and signs. Nobody can see a use that it hides.
terms-behind-give-back = Ask for the file, and see whether it comes.
terms-behind-tell-changes = Nobody can see a change that the company hides.
terms-behind-no-ads = You see what comes.
terms-behind-drop-after-90-days = You see the last use, and can take it back yourself.
terms-behind-no-ai-training = Nobody can look inside.
terms-behind-human-decision = You can ask who did.
terms-behind-no-profiling = Ask the company what it has concluded about you.
terms-behind-eu-only = Ask the company where your things go.
terms-behind-own = Allod can’t read what it means, but the company signs it.
terms-wants-ads = It also wants to send you ads
terms-wants-analytics = It wants to measure its service with your things
terms-wants-profiling = It wants to build a profile of you
terms-wants-helpers-only = It passes your things to those who work for it
terms-scope-all = any purpose
terms-scope-everyday = everyday services
terms-scope-tailoring = tailored offers
terms-scope-promotion = ads and selling data
terms-scope-studies = measuring and research
terms-scope-accepted = signing without being asked

## Output.

terms-none = There are none.
terms-no-agreements = Nobody has signed terms with you yet.
terms-more = To read one: allod terms show SD-BASE-DP. To see what waits for an answer: allod terms proposals
terms-written = Saved as { $name }. Nobody has been sent these terms.
terms-weaker = These terms take the place of Allod’s basic ones, and leave out some of those. To keep them all, begin your list of clauses with built-in.
terms-own-words = Two companies that compare their terms could recognise a person by a sentence that nobody else uses.
terms-chosen = From now on a company signs these terms before it gets something new. What you have lent stays as it is.
terms-chosen-built-in = From now on you lend under the basic terms, unless a company has signed others with you.
terms-accepting = From now on Allod signs these terms for you as soon as somebody proposes them: { $names }.
terms-accepting-none = From now on Allod signs by itself only the terms that you send with a request.
terms-is-proposed-out = Your terms wait for { $peer }
terms-is-proposed-in = { $peer } asks you to sign terms
terms-is-countered-out = { $peer } wants other terms
terms-is-countered-in = Your counter-offer waits for { $peer }
terms-is-declined-out = { $peer } said no to your terms
terms-is-declined-in = You said no to the terms of { $peer }
terms-is-accepted = You and { $peer } have both signed
terms-is-ended = What you signed with { $peer } has ended, and is kept as proof
terms-is-lapsed = The terms with { $peer } were never signed
terms-under-built-in = These are Allod’s basic terms. { $peer } gets them with each thing, and does not sign them.
terms-under-unsent = { $peer } has to sign your terms first. If it doesn’t at once, nothing goes and you can lend later.
terms-under-announced = { $peer } agrees to your terms, and signs them before anything goes.
terms-under-differs = { $peer } has terms that differ from yours.
terms-under-cannot-sign = { $peer } can’t sign your terms: its Allod is too old, or it is not a company.
terms-under-proposed = { $peer } has not signed these terms yet. You can lend once it has.
terms-under-countered = { $peer } answered your terms with others.
terms-under-accepted = { $peer } has signed these terms.
terms-under-declined = { $peer } said no to these terms.
terms-until = They hold for what is lent before { $day }.
terms-changes = This differs from what you proposed:
terms-you-say = You say: { $text }
terms-it-says = It says: { $text }
terms-quoted = “{ $text }”
terms-says-nothing = nothing about this
terms-queued = { $peer } has not received this yet. Allod keeps trying.
terms-next-accept = To sign this version: allod terms answer { $id } accept
terms-next-decline = To say no: allod terms answer { $id } decline
terms-next-insist = To insist on yours: allod terms answer { $id } decline
terms-next-counter = To offer others, once: allod terms answer { $id } counter REF
terms-lent-under = It goes under the terms that you both signed ({ $id }). For a receipt: allod receipt { $grant }
terms-ended = ended
terms-column-name = Name
terms-column-clauses = Clauses
terms-column-used = Used for
terms-column-word = Word
terms-column-kept = Behind it
terms-column-sentence = Sentence
terms-column-proposal = Proposal
terms-column-agreement = Agreement
terms-column-signed = Signed

## The letter.

terms-letter-subject = My terms for the use of my personal data
terms-letter-greeting = Dear Sir or Madam,
terms-letter-opening = I propose the following terms for the personal data that I have entrusted to you, or will entrust to you:
terms-letter-answer = I ask you to tell me in writing whether you accept them, decline them, or propose others. They become an agreement between us only if you accept them expressly. I will not take your silence as acceptance.
terms-letter-rights = Whatever you answer, I keep all the rights that the law gives me.
terms-letter-closing = Yours faithfully,
terms-letter-written = { $peer } can’t sign in Allod, so this is a letter for you to send: { $files }. Check the address first. Only a written yes makes it an agreement.

## Receipts.

receipt-title = Receipt for the loan { $id }
receipt-holder = To (the name it gives itself):
receipt-what = What:
receipt-purpose = For: { $purpose }
receipt-mode = How:
receipt-from = From:
receipt-until = Until:
receipt-terms = The terms:
receipt-unsigned = This loan is under Allod’s basic terms, which nobody signs. This receipt is a record, and proves nothing to anybody else.
receipt-half-signed = Both sides signed the terms, but one side’s signature of this loan has not arrived.
receipt-domain = A key in the name of { $domain } signed too. That tells who signed only if https://{ $domain }/.well-known/allod.json names this key.
receipt-nobody = No domain’s key vouches for this receipt, so nobody can tell who signed: anybody can make keys.
receipt-limits = The lender is known only by a key that is used with nobody else. This receipt shows how the loan began, not whether it was taken back since.
receipt-how = Each signature is Ed25519 over its message, all written in hexadecimal. Section 15.3 of Allod’s PROTOCOL.md says how to compare the messages with the terms and the loan.
receipt-kept = Until the loan ends or is taken back.
receipt-kept-for-good = It was given, and may be kept.
receipt-not-stated = Not stated, unless the terms say so.
receipt-hash = Hash of the agreement:
receipt-text-hash = Hash of the text:
receipt-salt = Its random bytes:
receipt-by-person = The person
receipt-by-company = The company
receipt-by-domain = With its domain’s key, the company
receipt-about-proffer = proposed terms
receipt-about-counter = made a counter-offer
receipt-about-accept = accepted the terms above
receipt-about-decline = declined the counter-offer
receipt-about-loan = signed the loan
receipt-key = Key:
receipt-message = Message:
receipt-signature = Signature:

## Events and history.

event-terms-proposed = terms between you and { $peer } wait for an answer ({ $id })
event-terms-countered = there is a counter-offer between you and { $peer } ({ $id })
event-terms-accepted = you and { $peer } have both signed terms ({ $id })
event-terms-declined = terms between you and { $peer } were declined ({ $id })
log-terms-proposed = terms { $id } proposed
log-terms-countered = counter-offer to the terms { $id }
log-terms-accepted = terms { $id } accepted
log-terms-declined = a version of the terms { $id } declined
log-terms-receipt = signed the receipt of a loan

## Help.

help-terms = Shows, writes and proposes the terms under which you lend
help-terms-show = Shows terms, clause by clause
help-terms-show-set = A name from allod terms, or the id of a proposal, an agreement or a request
help-terms-clauses = Lists the ready clauses
help-terms-new = Writes terms of your own
help-terms-new-name = A name without spaces; only you see it
help-terms-new-clauses = Ready terms, a word from allod terms clauses, "A sentence", or WORD="A sentence in its place"; "English | French" gives both
help-terms-new-replace = Replace terms of this name; what was signed stays
help-terms-default = Chooses the terms that a company signs before it gets something
help-terms-default-set = A name from allod terms
help-terms-default-scope = Only for one purpose, or for a class: everyday, tailoring, promotion, studies
help-terms-propose = Signs terms and sends them to a company, or writes a letter
help-terms-propose-who = The company’s name
help-terms-propose-set = A name from allod terms
help-terms-propose-to = The file or folder for the letter, if the company has no Allod
help-terms-proposals = Lists what was proposed, and who has to answer
help-terms-answer = Answers a proposal, a counter-offer, or the terms of a request
help-terms-answer-proposal = The id of the proposal or the request, or its first letters
help-terms-answer-answer = accept, decline, or counter (offer others, once)
help-terms-answer-set = The terms that you offer instead
help-terms-accept = For a company: chooses the terms that it signs without being asked
help-terms-accept-sets = Names from allod terms; they replace the earlier list
help-terms-accept-none = Empty the list
help-agreements = Lists the terms that both sides signed
help-receipt = Prints a loan’s receipt, which others can check
help-receipt-format = text, or iso27560 (JSON-LD) [default: text]
help-ask-terms = Your company’s own terms, by their name in allod terms

## The page.

terms-page = Your terms
terms-page-title = { $count ->
    [0] Terms
    [1] Companies get your things under one term
   *[other] Companies get your things under { $count } terms
 }
terms-page-lead = They go with all that you lend. Beside each you see what stands behind it.
terms-page-other = For some purposes you chose “{ $name }”
terms-page-choose = Choose other terms
terms-page-who = Who has signed
terms-page-propose = Ask a company to sign them
terms-page-which = Which company?
terms-page-which-hint = For one without Allod you get a letter to send.
terms-page-propose-do = Propose my terms
terms-page-rules = Without asking you
terms-page-rules-see = See your rules
terms-page-what = What may companies do with your things?
terms-page-what-lead = Your answer holds for all companies from now on. What you have lent stays under the terms that you agreed then.
terms-page-more = Add more, if you like
terms-page-own = Write your own
terms-page-own-label = A whole sentence, in your own words
terms-page-use = Use these terms
terms-page-leave = Leave them as they are
terms-page-letter = Your letter to { $peer } is ready
terms-page-letter-lead = Check the address, and send it yourself. Only a written yes makes it an agreement.
terms-page-letter-mail = Open it as an email
terms-page-letter-print = Save it for printing
terms-page-sign = Sign these terms
terms-page-machine = The lines for programs, which are signed too
terms-page-receipts = Receipts
terms-page-receipts-lead = A receipt shows somebody else what you both signed. It names the things, and holds none of them.
terms-page-receipt = { $day }: { $things }
terms-page-receipt-data = For programs
terms-page-differs = { $count ->
    [0] { $peer } sends your terms back unchanged
    [1] { $peer } wants one change to your terms
   *[other] { $peer } wants { $count } changes to your terms
 }
terms-page-asks = It asks for { $things }.
terms-page-changed = It changes one of your terms
terms-page-added = It adds a term
terms-page-dropped = It leaves out one of your terms
terms-page-you-say = You say
terms-page-it-says = It says
terms-page-answer = What do you answer?
terms-page-accept = Accept its version
terms-page-accept-hint = It holds for { $peer } alone. Nothing is lent yet.
terms-page-decline = Insist on mine
terms-page-decline-hint = It can sign yours as they are, or say no. It can’t answer with others.
terms-page-no = Don’t lend
terms-page-no-hint = It gets nothing new.
terms-page-answer-do = Answer { $peer }
terms-page-go-with = Your terms go with it
terms-page-anyway = Lend under Allod’s basic terms instead
terms-page-broken = What if it doesn’t keep to them?
terms-page-broken-then = You can take everything back at once, write to { $peer }, and complain to the data protection office. If it has signed, your receipt shows that.
terms-page-held = Nothing was lent, because { $peer } has not signed your terms.
terms-page-waits = Nothing is agreed until you answer.
