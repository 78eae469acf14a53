## Errors.

not-a-company = { $peer } is not a company, and only companies get these requests.
    .try = allod peers
cannot-extend = You can extend a deadline only once, only during the first month, and not for a contract or a purchase.
    .try = allod rights show { $id }
needs-ground = You must say why you refuse, do only a part, or need more time.
    .try = the same with --ground TEXT

## Output.

right-access = Tell me what you have about me
right-erase = Delete what you have about me
right-port = Give me my data so that I can take it elsewhere
right-rectify = Correct what you have about me
right-restrict = Keep my data, but stop using it for now
right-object = I object to your use of my data
right-review = Have a person review your automatic decision
right-cancel = End my contract
right-undo = I withdraw from my purchase
rights-only = This is only about { $paths }.
rights-answer-ask = This can’t be undone. Answer { $peer } now?
rights-answer-but = You answer in part, and leave out: { $paths }
rights-answer-keeps-own = You answer in part, and keep all your own records.
rights-ask = Send this request to { $peer }?
rights-requested = { $peer } must answer by { $day }. To follow it: allod rights show { $id }
rights-forgotten = You disconnected from { $peer }, so its name alone does not send it your new details.
    .try = allod companies, to find the company that you mean; or the same command with { $id }, if it is this one
rights-withdrawn = You withdrew your request to { $peer }.
rights-extended = You now have until { $day } to answer { $peer }.
rights-answered = You answered { $peer }.
rights-delivered = { $peer } has received it.
rights-queued = { $peer } has not received it yet. Allod keeps trying.
rights-stuck = This can't reach { $peer } until your connection is repaired.
    .try = allod doctor
rights-none = There are no requests.
rights-no-receipt = { $peer } has not confirmed that it got your request. Until it does, the month counts from the day you asked.
rights-late = You can remind { $peer }, or complain to your data protection authority.
rights-in-doubt = Somebody else may be using a copy of the data of { $peer }. Check in another way who is asking before you act.
rights-how-access = First bring in what your other systems have about { $peer } (allod import --about). Then hand it over: allod rights answer { $id } done
rights-how-erase = Delete it in your other systems too. Then: allod rights answer { $id } done (or: partly --keep PATH --ground TEXT --until TIME)
rights-how-port = First bring in what your other systems have about { $peer } (allod import --about). Then hand it over: allod rights answer { $id } done
rights-how-rectify = Correct your other systems too, and tell everybody who got the data from you. Then: allod rights answer { $id } done --told NAME
rights-how-restrict = Keep the data, and stop using it in all your systems. Then answer: allod rights answer { $id } done
rights-how-object = Stop the use that { $peer } objects to. For advertising you can't refuse. Then answer: allod rights answer { $id } done
rights-how-review = Have a person look at the decision again, and give the result with --text. Then answer: allod rights answer { $id } done
rights-how-cancel = End the contract, and give its last day with --text. Then answer: allod rights answer { $id } done
rights-how-undo = Cancel the purchase and refund it. Then answer: allod rights answer { $id } done
rights-direction-in = to you
rights-direction-out = from you
rights-state-waiting = waiting
rights-state-extended = deadline extended
rights-state-overdue = late
rights-state-answered = answered
rights-state-partly = partly done
rights-state-refused = refused
rights-state-withdrawn = withdrawn
rights-column-request = Request
rights-column-due = Answer by
rights-column-asked = Asked
rights-column-received = Received
rights-column-extended = Extended
rights-column-paths = Only about
rights-column-text = Message
rights-column-ground = Reason
rights-column-passed = Passed on to

## Answers over Allod.

rights-nothing-to-keep = You have nothing like { $path } about this person, so nothing was done.
    .try = allod rights show { $id }
rights-keeps-only-partly = You can leave records out only when you give, delete or correct a part of them.
    .try = allod rights answer { $id } partly --keep PATH --ground TEXT
rights-takes-no-answer = { $peer } asked with an older Allod, which can’t receive records with an answer.
    .try = send them with allod grant --mode give, then: allod rights answer { $id } done --by-hand
rights-asker-in-doubt = Allod can’t be sure now that this request comes from { $peer }, so it changed nothing.
    .try = allod doctor; after a restored copy, wait three days. Or check who is asking, do it yourself and add --by-hand
rights-corrections-missing = The right values from { $peer } have not arrived.
    .try = allod rights show { $id }
rights-nothing-to-lend = The answer to this request has brought nothing like that to lend.
    .try = allod rights show { $id }
rights-not-told = The Allod of { $peer } no longer reads requests. Tell the company in another way.
rights-heading = { $heading }:
rights-list-given = What was handed over
rights-list-gone = What the answer says is gone
rights-connection-stays = The company’s Allod still has the name of this connection, its customer number and the history of what passed, without the values.
rights-mind-invoices = The law may require you to keep invoices. If it does, answer in part, and keep them.
rights-list-corrected = What was corrected
rights-list-kept = What is kept
rights-list-withheld = What was not handed over
rights-list-unchanged = What was not corrected
rights-list-nothing = Nothing in Allod.
rights-would-access = What a full answer hands over
rights-would-port = What a full answer hands over
rights-would-erase = What a full answer deletes for good
rights-would-rectify = What a full answer corrects
rights-tally = { $kind }: { $count ->
    [one] one record
   *[other] { $count } records
 } ({ $what })
rights-tally-lent = { $kind }: { $count ->
    [one] one lent copy
   *[other] { $count } lent copies
 } ({ $what })
rights-kept-until = This is kept until { $until }.
rights-kept-no-end = The answer does not say until when this is kept.
rights-column-old = You have
rights-column-new = It should be
rights-not-found = no clear match: correct it yourself
rights-concluded = { $peer } concluded: { $thing } = { $value }. Its criteria: “{ $criteria }”
rights-yours = These records are yours now. To see some: allod list { $kind }
rights-yours-lend = To lend them to another company: allod rights lend { $id } NAME --purpose PURPOSE
rights-lend-delicate = These are delicate, and stay with you unless you name them: { $paths }
rights-data-coming = The data from { $peer } is still on its way. After you restore a copy of your data, this takes three days.
rights-data-ready = The data waits here until { $peer } fetches it.
rights-data-held = Allod holds the data back while it is not sure who { $peer } is. After a restored copy, this lasts three days.
rights-data-lost = Some of the data never arrived. It takes a new request to send it again.
rights-proof-until = This request stays here as proof until { $until }.
event-right-data-arrived = the data from { $peer } has arrived ({ $id })
event-right-data-lost = some data from { $peer } did not arrive ({ $id })
log-right-fetch = is ready for the data of request { $id }
log-right-part = sent data for request { $id }
log-right-part-gone = no longer has the data of request { $id }
help-rights-answer-keep = With partly: a kind, record or thing to leave out [when deleting: all your own records]
help-rights-answer-until = With partly: until when you keep it
help-rights-answer-by-hand = You did it yourself: Allod only signs the answer
help-rights-lend = Lends what an answer brought to another company
help-rights-lend-paths = Only this kind, record or thing [else all that is not delicate]
page-kind-lent_copy = Copies of what you lent
page-kind-former_value = Earlier values
page-kind-quote_request = Quote requests
page-kind-followed_offers = Offers followed
page-kind-chosen_offer = Offers chosen
page-kind-quote = Quotes
page-label-quote_request-answers = Answers
page-label-quote_request-area = Area
page-label-quote_request-category = Category
page-label-quote_request-description = Description
page-label-quote_request-open_until = Open until
page-label-quote_request-received_at = Received
page-label-quote-made_at = Made
page-label-chosen_offer-offer = Offer
page-label-chosen_offer-chosen_at = Chosen
page-label-followed_offers-categories = Categories
page-label-quote-name = Name
page-label-quote-open_until = Valid until
page-kind-company_log = History of the connection
page-answer-lent = (lent copies)
page-answer-records = { $count ->
    [one] one record
   *[other] { $count } records
 }
page-answer-concluded = What { $peer } concluded about you
page-answer-criteria = Its criteria:
page-answer-has = What { $peer } has about you
page-answer-yours = All of this is now in <a href="/data">My data</a>. It stays yours, whatever { $peer } does.
page-answer-wrong = Have it corrected
page-answer-now = What now?
page-answer-lend = Lend it to another company
page-answer-erase = Ask it to delete this
page-answer-enough = That is enough
page-answer-its-word = { $peer } signed this answer. Allod can’t see into its other systems.
page-answer-back = The answer
page-answer-more = and { $count } more
page-answer-tick-one = Nothing was sent. Tick at least one thing.
page-answer-lend-title = Lend what { $peer } gave you
page-answer-lend-nobody = Connect another company first
page-answer-lend-to = To which company?
page-answer-lend-what = What does it get?
page-answer-lend-stays = What the first company concluded about you stays here. Delicate things go only if you tick them.
page-answer-lend-for = What for?
page-answer-lend-done = You lent { $count ->
    [one] one thing
   *[other] { $count } things
 } to { $peer }.
page-correct-title = What should { $peer } correct?
page-correct-how = { $peer } gets what you tick, as it is written here.
page-correct-first = If it is wrong here too, change it first.
page-correct-keeps = This is not a loan: { $peer } writes it into its own records.
page-happened-you-requested = You sent { $peer } a request.
page-happened-requested = { $peer } sent you a <a href="/requests/received">request</a>.
page-happened-answered = { $peer } answered <a href="/requests">your request</a>.
page-answer-their-id = The company’s reference
page-answer-criteria-of = { $thing }: criteria
page-queue = Requests from customers
page-queue-title = { $count ->
    [0] No request waits for your answer
    [one] One request waits for your answer
   *[other] { $count } requests wait for your answer
 }
page-queue-is-waiting = Answer { $peer } by { $day }
page-queue-is-overdue = You should have answered { $peer } by { $day }
page-queue-is-answered = You answered { $peer }
page-queue-is-partly = You did part of what { $peer } asked
page-queue-is-refused = You refused the request from { $peer }
page-queue-is-withdrawn = { $peer } withdrew the request
page-queue-answer = Your answer
page-queue-elsewhere = Allod does this for the records that are linked to this person. Your other systems are up to you.
page-queue-only-words = Allod can’t do this for you. Do it in your own systems, then answer here.
page-queue-done = Yes, all of it
page-queue-partly = Only a part
page-queue-refuse = No
page-queue-extend = We need two more months
page-queue-keep = If only a part: what do you leave out?
page-queue-until = Until when do you keep it?
page-queue-ground = Your reason, unless you do all of it
page-queue-told = Who else did you tell? Put commas between the names
page-queue-text = A message, if you like
page-queue-by-hand = We did it ourselves. Allod only signs the answer.
page-queue-final = An answer is signed and final. What it deletes is gone, and what it hands over belongs to the person.
page-queue-send = Sign and send the answer

## Records that are not linked.

rights-includes-nothing = You can include records only when you hand over or delete records, so nothing was done.
    .try = allod rights answer { $id } without --include
rights-probable = Left out, though they may be about this person (a guess)
rights-probable-how = To include one, add --include RECORD to the answer. To find others: allod search WORDS
rights-probable-more = At least { $count } more may fit. Search to find them.
rights-included = You link these to this person, and the answer covers them too
rights-left-out = The answer left these out, though they may be about this person (a guess)
rights-same-number = Same customer number,
rights-same-email = Same email,
rights-same-phone = Same phone,
rights-same-name-and-postcode = Same name and postcode,
rights-same-name = Same name,
rights-same-part-of-name = A part of the name is the same,
rights-by-own-word = only by this person’s own word.
rights-by-our-records = by what you noted about this person.
rights-own-word-warning = Anybody can call themselves anything, and lend any address, to get another customer’s record or have it removed. Before you rely on their own word, check it: write to the address in the record, for example.
help-rights-answer-include = A record that is linked to no customer and is about this person. No other is ever included
page-probable-title = { $count ->
    [0] Is there more about this person?
    [one] One more record may be about this person
   *[other] { $count } more records may be about this person
 }
page-probable-guess = This is Allod’s guess, among the records that are linked to no customer.
page-probable-goes = A record that you tick is linked to this person, and your answer deletes it too. The others stay, and the person hears nothing of them.
page-probable-given = A record that you tick is linked to this person, and your answer hands it over too, with its earlier values if they ask for access. The person hears nothing of the others.
page-probable-see = See all of it
page-probable-search = Search the records that are linked to no customer
page-probable-search-why = Allod can’t compare what this person has taken back. Try a name, an email, a phone or a number.
page-probable-no-other = No other record fits these words.
page-probable-new = Nothing was sent: there are records that you have not seen yet. Look at them, then sign.
page-probable-left = { $count ->
    [one] The answer left out one record that may be about this person.
   *[other] The answer left out { $count } records that may be about this person.
 }
page-queue-lead = A customer can ask to see, correct or delete what you have about them. You have one month to answer.
page-queue-earlier = Earlier requests
page-queue-no-earlier = There are no earlier requests
page-queue-number = Customer number { $number }.
page-queue-unidentified = You gave this person no customer number, and they chose their name themselves.
page-queue-customer = See this customer

## The parts of a company's systems.

rights-parts-missing = The answer still waits for the part of { $systems }, so nothing was sent.
    .try = again once that part has come; allod rights show { $id } shows which have
rights-owes-no-part = { $name } was added without --rights, so it has no part in answers.
    .try = allod systems
rights-part-no-records = Only an answer to access or port carries records, so this part was not taken.
    .try = the same part without "records"
rights-part-page = Page { $page } of this part came before page { $next }, so it was not taken.
    .try = the pages in order, from page 1
rights-part-too-large = This part is too large. It may have 32 pages of 1,000 records and 512 KiB each, with 32 kinds and 512 names of values in all.
    .try = smaller pages, each with "page":N and all but the last with "more":true
rights-part-record-twice = This part has { $record } twice, so it was not taken.
    .try = one entry for each record
rights-part-keeps-badly = To keep { $kind }, a part needs a reason, and an end that has not passed.
    .try = the same with "ground", and with "until" in the future or without it
rights-takes-no-file = An answer over Allod carries records, and takes no --file. Nothing was sent.
    .try = allod set document/NAME/file=@FILE --about CUSTOMER, and then the answer without --file
rights-systems = The company’s other systems
rights-system-nothing = { $system } has nothing for this request.
rights-system-given = { $system } hands over { $count ->
    [one] one record
   *[other] { $count } records
 } ({ $kind }).
rights-system-gone = { $system } says that it removed { $count ->
    [one] one record
   *[other] { $count } records
 } ({ $kind }).
rights-system-keeps = { $system } keeps { $count ->
    [one] one record
   *[other] { $count } records
 } ({ $kind }) until { $until }. Its reason: “{ $ground }”
rights-system-keeps-no-end = { $system } keeps { $count ->
    [one] one record
   *[other] { $count } records
 } ({ $kind }), and does not say until when. Its reason: “{ $ground }”
rights-system-waits = { $system } has not given its part yet. The answer waits for it.
rights-system-makes-partial = A system keeps something, so the answer will say that only a part was done.
rights-list-given-back = What was given back, and may still be in the company’s systems
rights-copies-remain = { $peer } has not yet confirmed that all its copies of what you lent are gone.
rights-copies-remain-here = One of your systems may still have a copy of what { $peer } lent. They read this too, until all your systems have confirmed.

## Events and history.

event-right-requested = { $peer } sent you a request about their data ({ $id })
event-right-received = { $peer } received your request ({ $id })
event-right-extended = { $peer } needs two more months for your request ({ $id })
event-right-answered = a request between you and { $peer } was answered ({ $id })
event-right-withdrawn = { $peer } withdrew a request ({ $id })
event-right-overdue = a request between you and { $peer } has passed its deadline ({ $id })
log-right-access = asked to see their data
log-right-erase = asked the company to delete their data
log-right-port = asked for their data, to take it elsewhere
log-right-rectify = asked the company to correct their data
log-right-restrict = asked the company to stop using their data for now
log-right-object = objected to the use of their data
log-right-review = asked for a person to review a decision
log-right-cancel = asked to end a contract
log-right-undo = withdrew from a purchase
log-right-received = confirmed that request { $id } arrived
log-right-extended = needs two more months for request { $id }
log-right-done = says that request { $id } is done
log-right-partly = says that request { $id } is partly done
log-right-refused = refused request { $id }
log-right-withdrawn = says that request { $id } is withdrawn
log-right-settled = says that request { $id } was answered before

## Help.

help-rights = Asks a company about your data or a contract, over Allod or by letter
help-rights-incoming = Only requests to you
help-rights-outgoing = Only your own requests
help-rights-request = Sends a request over Allod, or writes it as a letter for you to send
help-rights-request-who = The company's name
help-rights-request-right = access (see), port (take along), rectify, erase, restrict, object, review (by a person), cancel (a contract) or undo (a purchase)
help-rights-request-paths = What the request is about [else everything]; "rectify address" tells of a move
help-rights-show = Shows one request with its deadline and its answer
help-rights-answer = Files the answer to your letter. For a company: hands over, deletes or corrects the records, and signs that
help-rights-answer-outcome = done, partly, refuse, or extend (two more months)
help-rights-answer-ground = Why you refuse, keep something, or need more time
help-rights-answer-told = Somebody to whom you passed the request on
help-rights-answer-text = A message to the person
help-rights-request-text = A message to the company
help-rights-withdraw = Withdraws your request
help-any-request = A request's id, or its beginning

## The page.

page-requests = Your requests
page-requests-title = { $count ->
    [0] You are not waiting for an answer
    [1] You are waiting for one answer
   *[other] You are waiting for { $count } answers
 }
page-requests-none = You can ask a company what it has about you, or to delete it. This also works after you have left it.
page-request-new = Ask a company for something
page-request-who = Which company do you want to ask?
page-request-what = What do you want from { $peer }?
page-request-law = Under European law it must answer a request about your data within one month, and it costs you nothing.
page-request-text = A message, if you like
page-request-send = Send the request
page-request-other = Another company
page-request-is-waiting = { $peer } must answer by { $day }
page-request-is-extended = { $peer } needs more time, and must answer by { $day }
page-request-is-overdue = { $peer } should have answered by { $day }
page-request-is-answered = { $peer } says that it has done what you asked
page-request-is-partly = { $peer } says that it has done part of what you asked
page-request-is-refused = { $peer } refused
page-request-is-withdrawn = You withdrew your request to { $peer }
page-request-sent = You asked
page-request-received = { $peer } got it, and its month began
page-request-longer = { $peer } took two more months
page-request-today = Today: no answer yet
page-request-last-day = { $day }: last day to answer
page-request-withdraw = I no longer need this
page-request-withdraw-what = { $peer } will not have to answer. If you ask again, a new month begins.
page-request-withdraw-do = Withdraw the request
