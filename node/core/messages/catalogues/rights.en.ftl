## Errors.

not-a-company = { $peer } isn’t a company, and you can only send these requests to companies.
    .try = allod peer list
right-is-open = You’ve sent { $peer } this request already, as { $id }, and it hasn’t replied yet. Nothing was sent.
    .try = allod letter show { $id }
cannot-extend = You can only extend a deadline once, only during the first month, and not for a contract or a purchase.
    .try = allod letter show { $id }
needs-ground = You must say why you’re refusing, only doing part of it, or need more time.
    .try = the same command with --ground TEXT

## Output.

right-access = Tell me what data you hold about me
right-erase = Delete the data you hold about me
right-port = Give me my data so I can take it elsewhere
right-rectify = Correct the data you hold about me
right-restrict = Keep my data, but stop using it for now
right-object = I object to your use of my data
right-review = Have a person review your automated decision
right-cancel = Cancel my contract
right-undo = I’m cancelling my purchase
rights-only = This is only about { $paths }.
rights-ask = Send this request to { $peer }?
rights-requested = { $peer } must reply by { $day }. To track it: allod letter show { $id }
rights-forgotten = You disconnected from { $peer }, so its name alone isn’t enough to send it your new details.
    .try = allod company list, to find the company you mean; or the same command with { $id }, if it’s this one
rights-withdrawn = You withdrew your request to { $peer }.
rights-extended = You now have until { $day } to reply to { $peer }.
rights-answered = You replied to { $peer }.
rights-delivered = { $peer } has received it.
rights-stuck = This can’t reach { $peer } until your connection is repaired.
    .try = allod doctor
rights-none = There are no requests.
rights-late = You can remind { $peer }, or complain to your data protection authority.
rights-in-doubt = Someone else may be using a copy of { $peer }’s data. Before you act, find another way to check who’s asking.
rights-state-waiting = waiting
rights-state-extended = deadline extended
rights-state-answered = replied
rights-state-partly = partly done
rights-state-refused = refused
rights-state-withdrawn = withdrawn
rights-state-cancelled = contract cancelled
rights-state-complained = complaint sent
rights-state-paused = clock stopped
rights-state-bounced = bounced
rights-state-draft = not sent yet
rights-column-request = Request
rights-column-due = Reply by
rights-column-asked = Asked
rights-column-paths = Only about
rights-column-text = Message
rights-column-ground = Reason
rights-column-passed = Request passed on to

## Answers over Allod.

rights-nothing-to-keep = You hold nothing matching { $path } about this person, so nothing was done.
    .try = allod letter show { $id }
rights-keep-what = A partial reply must say what you keep, so nothing was done.
    .try = choose what you keep, or name it with --keep. To see the choices: allod letter show { $id }
erasure-make-backup = Make a backup now, and keep it beside your earlier ones. Otherwise a restore brings this data back.
rights-keeps-only-partly = You can only leave records out when you hand over, delete or correct some of them.
    .try = allod letter answer { $id } partly --keep PATH --ground TEXT
rights-takes-no-answer = { $peer } used an older version of Allod, which can’t receive records with a reply.
    .try = send them with allod lend --mode give, then: allod letter answer { $id } done --by-hand
rights-asker-in-doubt = Allod can’t currently be sure this request is from { $peer }, so nothing was changed.
    .try = allod doctor; after a restore from backup, wait three days. Or check who is asking, do it yourself and add --by-hand
rights-corrections-missing = The correct values from { $peer } haven’t arrived.
    .try = allod letter show { $id }
rights-heading = { $heading }:
rights-list-given = What was handed over
rights-list-gone = What the reply says was removed
rights-connection-stays = The company’s Allod still has the history of what was exchanged, without the values. It keeps the connection’s name and customer number until you have disconnected and nothing else is kept.
rights-mind-invoices = The law may require you to keep invoices. If it does, reply in part and keep them.
rights-list-corrected = What was corrected
rights-list-kept = What is kept
rights-list-withheld = What was not handed over
rights-list-unchanged = What was not corrected
rights-list-nothing = Nothing in Allod.
rights-would-access = What a full reply hands over
rights-would-erase = What a full reply deletes for good
rights-would-rectify = What a full reply corrects
rights-tally = { $kind }: { $count ->
    [one] one record
   *[other] { $count } records
 } ({ $what })
rights-kept-until = This is kept until { $until }.
rights-kept-no-end = The reply doesn’t say how long this will be kept.
rights-column-old = You have
rights-column-new = It should be
rights-not-found = no clear match: correct it yourself
rights-concluded = { $peer } concluded: { $thing } = { $value }. Its criteria: “{ $criteria }”
rights-yours = These records are yours now. To see some: allod data list { $kind }
rights-data-coming = The data from { $peer } is still on its way. After you restore a backup, this takes three days.
rights-data-ready = The data will wait here until { $peer } collects it.
rights-data-held = Allod is holding the data back until it’s sure who { $peer } is. After a restore from backup, this takes three days.
rights-data-lost = Some of the data never arrived. A new request is needed to send it again.
event-right-data-arrived = the data from { $peer } has arrived ({ $id })
event-right-data-lost = some data from { $peer } didn’t arrive ({ $id })
log-right-fetch = is ready for the data of request { $id }
log-right-part = sent data for request { $id }
log-right-part-gone = no longer has the data of request { $id }
help-letter-answer-keep = With partly: a kind, record or detail to leave out [when deleting: all your own records]
help-letter-answer-until = With partly: the date you’ll keep it until
help-letter-answer-by-hand = You did it yourself: Allod only signs the reply
help-letter-lend = Lend the data from a reply to another company
help-letter-lend-paths = Only this kind, record or detail [default: everything that isn’t sensitive]
page-kind-lent_copy = Copies of what you lent
page-kind-former_value = Previous values
page-kind-quote_request = Quote requests
page-kind-followed_offers = Offers followed
page-kind-chosen_offer = Offers chosen
page-kind-quote = Offers received
page-label-quote_request-answers = Computed answers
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
page-kind-company_log = Connection history
page-label-former_value-of = Detail
page-label-former_value-value = Previous value
page-label-former_value-since = Recorded
page-label-lent_copy-copy_of = Copy of
page-label-lent_copy-lent_for = Lent for
page-label-company_log-known_as = The company’s name for you
page-label-company_log-calls_itself = The name you gave
page-label-company_log-addresses = Network addresses
page-label-company_log-lines = Log
page-answer-count = Number
page-answer-proof = Kept as proof until
page-answer-lend-line = It gets what’s marked once, and may remember what it has read.
page-answer-concluded = What { $peer } concluded
page-answer-criteria = Its criteria:
page-answer-has = What { $peer } holds
page-answer-yours = Saved in My data
page-answer-wrong = Correct it
page-answer-lend = Lend it to another company
page-answer-erase = Ask it to delete my data
page-answer-its-word = This is { $peer }’s word. Allod can’t see into its other systems.
page-answer-more = and { $count } more
page-answer-tick-one = Nothing was sent. Tick at least one detail.
page-answer-lend-title = Lend what { $peer } gave you?
page-answer-lend-nobody = No other company is connected.
page-answer-lend-done = You lent { $count ->
    [one] one detail
   *[other] { $count } details
 } to { $peer }.
page-correct-title = What should { $peer } correct?
page-correct-first = Wrong here too? Change it first
page-correct-keeps = { $peer } keeps what’s marked. You can’t take it back.
page-happened-you-requested = You sent { $peer } a request.
page-happened-requested = { $peer } sent you a <a href="/requests/received">request</a>.
page-happened-answered = { $peer } replied to <a href="/requests">your request</a>.
page-answer-their-id = The company’s reference
page-answer-criteria-of = { $thing }: criteria
page-queue-title = { $count ->
    [0] No requests are waiting for your reply
    [one] One request is waiting for your reply
   *[other] { $count } requests are waiting for your reply
 }
page-queue-answer = Your reply
page-queue-elsewhere = Allod does this for the data linked to this customer. Your other systems are up to you.
page-queue-only-words = Do it in your own systems, then reply here.
page-queue-done = Yes, all of it
page-queue-partly = Only part of it
page-queue-extend = We need two more months
page-queue-keep = What to leave out, if only part
page-queue-until = Keep it until
page-queue-ground = Your reason, unless it’s a full yes
page-queue-told = Who else you told, separated by commas
page-queue-owners = Only the owner can reply.
page-queue-by-hand = We did it ourselves. Allod only signs the reply.
page-queue-final = This is final: what it deletes is gone, and what it hands over is theirs.
page-queue-send = Sign and send

## Records that are not linked.

rights-includes-nothing = You can only include records when you’re handing over or deleting records, so nothing was done.
    .try = allod letter answer { $id } without --include
rights-probable = Left out, though they may be about this person (a guess)
rights-probable-more = At least { $count } more may match. Search to find them.
rights-included = You’re linking these to this person, and the reply covers them too
rights-left-out = The reply left these out, though they may be about this person (a guess)
rights-same-number = Same customer number,
rights-same-email = Same email,
rights-same-phone = Same phone,
rights-same-name-and-postcode = Same name and postcode,
rights-same-name = Same name,
rights-same-part-of-name = Part of the name matches,
rights-by-own-word = based only on what this person says.
rights-by-our-records = based on your records about this person.
help-letter-answer-include = A record about this person that isn’t linked to any customer. No others are ever included
page-probable-title = More about this customer?
page-probable-goes = What you tick is linked to this customer and removed too. They aren’t told about the rest.
page-probable-given = What you tick is linked to this customer and handed over too, with previous values if they asked for a copy. They aren’t told about the rest.
page-probable-search = Name, email or number
page-probable-no-other = Nothing else matches.
page-probable-new = Nothing was sent: there are matches you haven’t seen yet. Check them, then sign.
page-probable-left = { $count ->
    [one] The reply left out one record that may be about this person.
   *[other] The reply left out { $count } records that may be about this person.
 }
page-queue-earlier = Earlier
page-queue-open = To answer
page-queue-none = No requests are waiting for your reply.
page-queue-closed-on = Closed
page-queue-further = Message and other options
page-probable-own-word = Anyone can give any name or address. Check first, for example by writing to the address you have.
page-queue-no-earlier = No earlier requests.
page-queue-number = Customer number
page-queue-unidentified = Not linked to any of your own records, so you may have to ask who this is.
page-queue-customer = Customer

## The parts of a company's systems.

rights-parts-missing = The reply is still waiting for the part from { $systems }, so nothing was sent.
    .try = again once that part has arrived; allod letter show { $id } shows which have
rights-owes-no-part = { $name } was added without --rights, so it doesn’t contribute to replies.
    .try = allod admin system list
rights-part-no-records = Only a reply to an access or port request can contain records, so this part wasn’t accepted.
    .try = the same part without "records"
rights-part-page = Page { $page } of this part arrived before page { $next }, so it wasn’t accepted.
    .try = the pages in order, from page 1
rights-part-too-large = This part is too large. The limit is 32 pages of 1,000 records and 512 KiB each, with 32 kinds and 512 value names in total.
    .try = smaller pages, each with "page":N and all but the last with "more":true
rights-part-record-twice = This part contains { $record } twice, so it wasn’t accepted.
    .try = one entry for each record
rights-part-keeps-badly = To keep { $kind }, a part needs a reason, and its end date can’t be in the past.
    .try = the same part with "ground", and with "until" in the future or left out
rights-systems = The company’s other systems
rights-system-nothing = { $system } has nothing for this request.
rights-system-given = { $system } hands over { $count ->
    [one] one record
   *[other] { $count } records
 } ({ $kind }).
rights-system-gone = { $system } says it has removed { $count ->
    [one] one record
   *[other] { $count } records
 } ({ $kind }).
rights-system-keeps = { $system } is keeping { $count ->
    [one] one record
   *[other] { $count } records
 } ({ $kind }) until { $until }. Its reason: “{ $ground }”
rights-system-keeps-no-end = { $system } is keeping { $count ->
    [one] one record
   *[other] { $count } records
 } ({ $kind }), and doesn’t say for how long. Its reason: “{ $ground }”
rights-system-waits = { $system } hasn’t sent its part yet. The reply is waiting for it.
rights-system-makes-partial = One of the systems is keeping something, so the reply will say the request was only partly done.
rights-list-given-back = What was given back, and may still be in the company’s systems
rights-copies-remain = { $peer } hasn’t yet confirmed that all its copies of what you lent are gone.
rights-copies-remain-here = One of your systems may still have a copy of what { $peer } lent. They can see this too, until all your systems have confirmed.

## Events and history.

event-right-requested = { $peer } sent you a request about their data ({ $id })
event-right-received = { $peer } received your request ({ $id })
event-right-extended = { $peer } needs two more months for your request ({ $id })
event-right-answered = a request between you and { $peer } has had a reply ({ $id })
event-right-withdrawn = { $peer } withdrew a request ({ $id })
event-right-overdue = a request between you and { $peer } has passed its deadline ({ $id })
log-right-access = asked to see their data
log-right-erase = asked the company to delete their data
log-right-port = asked for their data, to take it elsewhere
log-right-rectify = asked the company to correct their data
log-right-restrict = asked the company to stop using their data for now
log-right-object = objected to the use of their data
log-right-review = asked for a person to review a decision
log-right-cancel = asked to cancel a contract
log-right-undo = cancelled a purchase
log-right-received = confirmed request { $id } arrived
log-right-extended = needs two more months for request { $id }
log-right-done = says request { $id } is done
log-right-partly = says request { $id } is partly done
log-right-refused = refused request { $id }
log-right-withdrawn = says request { $id } is withdrawn
log-right-settled = says request { $id } has already had a reply

## Help.

help-letter = Write, list or answer letters that ask to see or erase data, or cancel a contract
help-letter-list = List your requests to companies, or your customers’ requests to you
help-letter-list-incoming = Only requests to you
help-letter-list-outgoing = Only your own requests
help-letter-write = Send a request through Allod, or write it as a letter for you to send
help-letter-write-who = The company’s name
help-letter-write-right = access (see), port (take elsewhere), rectify, erase, restrict, object, review (by a person), cancel (a contract) or undo (a purchase)
help-letter-write-paths = What the request is about [default: everything]; use "rectify address" to report a move
help-letter-show = Show one request with its deadline and its reply
help-letter-answer = Record the reply to your letter; as a company, hand over, delete or correct the records, and sign the reply
help-letter-answer-outcome = done, partly, refuse, or extend (two more months)
help-letter-answer-ground = Why you’re refusing, keeping something, or need more time
help-letter-answer-told = Someone you passed the request on to
help-letter-answer-text = A message to the person
help-letter-write-text = A message to the company
help-letter-withdraw = Withdraw your request
help-any-request = A request’s id, or the start of it

## The page.

request-topic-access = Copy of data
request-topic-erase = Data deletion
request-topic-port = Data transfer
request-topic-rectify = Correction
request-topic-restrict = Pause of use
request-topic-object = Objection
request-topic-review = Decision review
request-topic-cancel = Cancellation
request-topic-undo = Purchase cancellation
request-topic-move = New address
request-deadline = Deadline
request-due = Due { $day }
request-days-late = { $days ->
    [one] 1 day late
   *[other] { $days } days late
 }
request-maybe-unsent = Maybe not sent
request-see-company = See the company
page-request-no-receipt = { $peer } hasn’t confirmed receiving it.
page-requests-none = Ask a company what data it has about you, or to delete it.
page-request-new = New request
page-request-who = Which company?
page-request-what = What do you want from { $peer }?
page-request-text = Message (optional)
page-request-is-waiting = { $peer } must reply by { $day }
page-request-is-extended = { $peer } needs more time, and must reply by { $day }
page-request-is-overdue = { $peer } should have replied by { $day }
page-request-is-answered = { $peer } says it has done what you asked
page-request-is-partly = { $peer } says it has done part of what you asked
page-request-is-refused = { $peer } refused
page-request-is-withdrawn = You withdrew your request to { $peer }
page-request-sent = You asked
page-request-received = { $peer } received it
page-request-longer = { $peer } extended the deadline by two months
page-request-withdraw = I no longer need this
page-request-withdraw-what = { $peer } won’t have to reply. If you ask again, the month starts again.
page-request-withdraw-do = Withdraw it

## The screens that requests share with letters.

letter-too-old = { $peer } uses an older version of Allod that can’t read this request, so here it is as a letter.
letter-company = Company name
letter-hint-access = Including where you got it and who else has it.
letter-hint-rectify = Give the correct details below.
letter-hint-erase = Your account there may stop working for good. The company may keep what it has to by law, such as bills.
letter-hint-object = You don’t need a reason to stop ads. For any other use, say which one and why below.
letter-hint-restrict = While you settle a disagreement. Say why below.
letter-hint-port = As a file that another company can read.
letter-hint-review = For example, a loan refused by a computer. Say which decision below.
letter-hint-undo = In Europe you have 14 days for most online purchases. Say what you bought and when below.
letter-own-words = In your own words
letter-direct = { $peer } gets only the sentence you chose and your own words.
letter-send-details = Send up-to-date details
letter-show = See the letter
letter-move-tell = Tell { $peer } about your move?
moving-title = Moving house
