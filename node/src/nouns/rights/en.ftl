## Errors.

not-a-company = { $peer } is not a company, and only companies get these requests.
    .try = allod peers
cannot-extend = You can extend a deadline only once, and only during the first month.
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
rights-ask = Send this request to { $peer }?
rights-requested = { $peer } must answer by { $day }. To follow it: allod rights show { $id }
rights-withdrawn = You withdrew your request to { $peer }.
rights-extended = You now have until { $day } to answer { $peer }.
rights-answered = You answered { $peer }. The answer itself sends and removes no records.
rights-delivered = { $peer } has received it.
rights-queued = { $peer } has not received it yet. Allod keeps trying.
rights-stuck = This can't reach { $peer } until your connection is repaired.
    .try = allod doctor
rights-none = There are no requests.
rights-no-receipt = { $peer } has not confirmed that it got your request. Until it does, the month counts from the day you asked.
rights-late = You can remind { $peer }, or complain to your data protection authority.
rights-in-doubt = Somebody else may be using a copy of the data of { $peer }. Check in another way who is asking before you act.
rights-how-access = Send { $peer } what you have (while you are connected: allod grant --mode give). Then answer: allod rights answer { $id } done
rights-how-erase = Remove what you have (allod remove, allod give-back, and your other systems). Then answer: allod rights answer { $id } done
rights-how-port = Send { $peer } the data that they gave you. Then answer: allod rights answer { $id } done
rights-how-rectify = Correct the data, and tell everybody who got it from you. Then answer: allod rights answer { $id } done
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

help-rights = Asks a company to show or delete what it has about you
help-rights-incoming = Only requests to you
help-rights-outgoing = Only your own requests
help-rights-request = Sends a request, also to a company that you have left
help-rights-request-who = The company's name
help-rights-request-right = access (see what it has) or erase (ask it to delete that)
help-rights-request-paths = What the request is about [else everything]
help-rights-show = Shows one request with its deadline and its answer
help-rights-answer = Signs the company's answer; sends and removes no records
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
page-request-nobody = Connect a company first
page-request-what = What do you want from { $peer }?
page-request-law = Under European law it must answer within one month, and it costs you nothing.
page-request-hint-access = And where you got it, and who else has it.
page-request-hint-erase = It may keep what the law makes it keep, such as bills.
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
