## Errors.

letter-no-name = A letter needs your name, and Allod does not have it yet.
    .try = allod me
letter-unconfirmed = This letter holds your details, so Allod writes it only to a recipient that you have confirmed. { $sort ->
    [guess] For { $peer } it only has a guess: { $found }.
    [claims] Several senders write as { $peer }: { $found }.
   *[other] It has none for { $peer } that serves for this letter.
 }
    .try = check on a bill, then allod companies add { $who } { $about ->
        [paper] --contract-address ADDRESS
        [contract] --contract-email EMAIL (or --contract-address ADDRESS)
       *[other] --email EMAIL (or --address ADDRESS)
    }
letter-no-address = Allod does not have your street and city yet.
    .try = allod me
letter-needs-text = { $right ->
    [rectify] Say what is wrong, and what is right.
    [restrict] Say why: your data is wrong or used unlawfully, you need it for a legal claim, or you have objected.
    [review] Say which decision you mean, and when it was made.
   *[undo] Say what you bought, the order number, and when you ordered and received it.
 }
    .try = the same with --text TEXT
letter-needs-kind = Say what kind of contract it is: subscription, phone, energy, insurance (car or home), health, tenancy, furnished or other.{ $has-guess ->
    [yes] { " " }From your payments to { $peer }, Allod guesses: { $guess }.
   *[no] { "" }
 }
    .try = the same with --kind KIND
letter-needs-number = Give the contract's number or your customer number. For a tenancy, give the address of the home.
    .try = the same with --number TEXT
letter-needs-day = { $peer } needs to know the day on which you move.
    .try = the same with --on DATE
letter-which-contract = You pay { $peer } for several contracts: { $prices }. Say which one you mean.
    .try = the same with --price AMOUNT
letter-wrong-way = That way does not count for this letter. A notice to end a tenancy must go on paper.
    .try = the same with --by post, once you have sent it by registered post
letter-no-contract = This request ends no contract.
    .try = allod rights show { $id }
letter-none-written = You cancelled this contract without a letter.
    .try = allod rights show { $id }
letter-needs-ground = Write down the reason that the company gave, or that it gave none.
    .try = the same with --ground TEXT
letter-too-long = Your text is longer than { $most } characters.
    .try = the same with a shorter text
letter-bad-day = "{ $text }" is not a day.
    .try = a day such as 2026-12-14
letter-future = That day has not come yet.
    .try = the same with today or an earlier day
letter-out-of-order = That day is too early: it comes before the step that it follows.
    .try = allod rights show { $id }
letter-not-sent = You have not said yet that you sent the letter.
    .try = allod rights sent { $id }
letter-not-late = { $peer } still has time to answer.
    .try = allod rights show { $id }
letter-remind-first = About a contract, you must remind the company before you can complain.
    .try = allod rights remind { $id }
letter-no-pause = The law does not stop the clock of this request.
    .try = allod rights show { $id }
letter-not-running = No deadline is running for this request.
    .try = allod rights show { $id }
letter-not-paused = The clock of this request is not stopped.
    .try = allod rights show { $id }
letter-no-extension = The deadline stays. A company gets more time only once, where the law allows it, and if it tells you before the deadline.
    .try = if it told you in time: allod rights answer { $id } extend --on DATE --ground TEXT
node-import-foreign-export = This file could change your own details or rules, so Allod does not take it from a company.
    .try = allod import FILE --dry-run
node-import-would-leave = Records in this file were left out, since they could reach somebody you lend to. You can bring the file in yourself.
    .try = allod import FILE --dry-run
letter-over-allod = This is only for letters, and that request went over Allod.
    .try = allod rights show { $id }

## Before a letter goes out.

letter-too-old = { $peer } runs an older Allod that can't read this request, so here it is as a letter.
letter-warn-erase = Your account with { $peer } may stop working. Your order history, points and what you stored there may be lost for good. If you want a copy, ask for it first. This does not end a contract.
letter-warn-cancel = What { $peer } provides stops on the contract's last day, and you pay until then. Leaving early may cost a fee. For energy, insurance or a phone number, arrange the next contract first.
letter-warn-tenancy = You must have left the home by the last day, and you pay rent until then. If others signed the contract too, this notice may not be enough to end it.
letter-warn-move-energy = This letter ends the supply at your old address. Read the meters on that day, and arrange a contract for the new home.
letter-warn-restrict = Services of { $peer } that need your data may stop working meanwhile.
letter-company-first = In the United Kingdom you complain to the company first. After that: { $authority }.
letter-foreign = Allod does not know the law of your country. The law in this letter may not apply to you or to { $peer }.
letter-guessed = Allod guessed this recipient. Check it on the web site of { $peer }, or a stranger may get your details.
letter-no-recipient = Allod has no address for { $peer }. Look on a bill, or on the privacy page of its web site.
letter-law-note = Law used: { $law }, as of { $day }. This is not legal advice.
letter-law-eu = European Union
letter-law-fr = France
letter-law-uk = United Kingdom
letter-law-california = California
letter-by-email = By email, to { $to }
letter-by-email-hint = You open it in your mail program or copy it into your webmail, and press Send there.
letter-by-post = By post, to { $to }
letter-by-post-hint = You print it and sign it. Registered post proves the day it came.
letter-by-form = { $has-to ->
    [yes] On the web, at { $to }
   *[no] In the form on its web site
 }
letter-by-form-hint = You copy the text and paste it into the form.
letter-by-registered = By registered post with a return receipt, to { $to }
letter-by-registered-hint = You print it, sign it by hand and send it by registered post. Keep the receipt, since the notice counts from the day it arrives.
letter-by-hand = By hand, against a signature
letter-by-hand-hint = You print it twice and sign it. Have your copy dated and signed when you hand it over.

## Cancelling a contract.

letter-cancel-title = End your contract with { $peer }
letter-which-kind = What kind of contract do you have with { $peer }?
letter-ask-kind = Which kind is it?{ $has-guess ->
    [yes] { " " }[Allod guesses: { $guess }]
   *[no] { "" }
 }
letter-kind-subscription = A subscription or a membership
letter-kind-phone = Phone or internet
letter-kind-energy = Electricity or gas
letter-kind-insurance = Car or home insurance
letter-kind-health = Top-up health insurance
letter-kind-tenancy = Renting an unfurnished home
letter-kind-furnished = Renting a furnished home
letter-kind-other = Something else
letter-kind-guessed = Allod guessed this from your payments.
letter-other-kind = Another kind of contract
letter-which-price = You pay { $peer } for several contracts. Which one is it?
letter-country = The country where you live
letter-country-hint = Its law decides how a contract is ended.
letter-rule = The rule
letter-rule-source = Source: { $cite }, in its version of { $version }. It may have changed since. This is not legal advice.
letter-rule-read = Read the law
letter-unchecked = Allod has not checked the law for this kind of contract where you live. Your contract says how long the notice is, and how to send it.
letter-unchecked-tenancy = Allod has not checked the law for a tenancy where you live. Your contract says how long the notice is. To be safe, send it on paper, signed, with proof that it arrived.
letter-cites-nothing = The letter cites no law. This is not legal advice.
letter-instead-title-button = Its cancel button needs no letter
letter-instead-button = If { $peer } lets people sign up online, the law makes it offer a button to cancel there. Look on its web site or in its app, and keep the confirmation.
letter-instead-title-insurer = A new insurer cancels for you
letter-instead-insurer = If your contract with { $peer } is more than a year old, give its number to your new insurer. It gives notice, and sees to it that you stay covered.
letter-done-button = I cancelled it online today
letter-done-insurer = My new insurer gave notice today
letter-write = Give notice
letter-or-write = Or give notice in writing
letter-number = Your contract or customer number
letter-number-hint = It is on a bill. Allod remembers it. If you have several contracts, check that it is the right one.
letter-home = The address of the home that you leave
letter-home-hint = If you have changed your address in Allod already, type the old one. Add the floor or the number of the flat.
letter-reason = Your reason for one month of notice, if you have one
letter-reason-hint = Such as "zone tendue". Enclose its proof. Without a reason it is three months.
letter-direct-notice = { $peer } runs Allod. It gets your notice and this number, and nothing else.
letter-goes-to = It goes to { $to }
letter-contract-email = Its email address for customers
letter-contract-email-hint = Look on a bill. An address for questions about data may not do.
letter-contract-address = Or its postal address
letter-contract-address-hint = Your contract may name one for this.
letter-paper-address = The postal address of your landlord
letter-paper-address-hint = It is in your contract.
letter-ends-if-today = If your notice arrives today, the last day is likely { $day }.
letter-ends-likely = The last day is likely { $day }.
letter-ends-said = The last day is { $day }.
letter-ends-unknown = Allod cannot tell the last day. It is in your contract, or in the answer.
letter-ends-watched = Allod tells you if a statement that you add shows a later payment.
letter-ends-correct = I know the last day
letter-ends = The last day of the contract
letter-ends-hint = The company confirms it in its answer.
letter-goes-on = The contract goes on after all
letter-goes-on-hint = Allod counts it as running again. { $peer } is not told, and may still end it.
letter-is-cancelled = You cancelled your contract with { $peer }
rights-state-cancelled = contract cancelled
letter-step-by-button = You cancelled it online
letter-step-by-insurer = Your new insurer gave notice

## Where a request stands.

rights-state-draft = not sent yet
rights-state-bounced = came back
rights-state-doubtful = may not have left
rights-state-paused = clock stopped
rights-state-complained = complaint sent
letter-is-draft = Your letter to { $peer } is ready
letter-is-asked = You asked { $peer } to answer by { $day }
letter-is-paused = { $peer } is waiting for you, so its clock is stopped
letter-is-complained = You complained about { $peer }
letter-is-answered = { $peer } answered
letter-is-partly = { $peer } answered in part
letter-is-withdrawn = You closed your request to { $peer }
letter-counted-received = The time counts from { $day }, when your letter arrived.
letter-counted-sent = The time counts from { $day }, when you sent your letter.
letter-counted-post = The time counts from { $day }: Allod allows { $post } days for the post.
letter-confirm-by = { $peer } must confirm by { $day } that it got your request.
letter-extendable = { $peer } may take until { $day } if it tells you why before the deadline.
letter-pause-restarts = If it asked for proof of who you are, its month starts again: note the day it got the proof as the day your letter arrived.
letter-next-send = A letter is waiting for you to send it.
letter-next-resume = The clock runs again once you have answered { $peer }.
letter-next-remind = If nothing comes by { $day }, Allod prepares a reminder.
letter-next-remind-now = A reminder is ready. You decide whether it goes.
letter-next-complain = If nothing comes by { $day }, the next step is a complaint ({ $to }).
letter-next-complain-now = A complaint is ready ({ $to }). You decide whether it goes.
letter-next-inquire = You should hear by { $day } how your complaint stands ({ $to }).
letter-next-inquire-now = News of your complaint was due by { $day }. If you had none, ask for it ({ $to }).
letter-step-by = { $by ->
    [email] { " " }by email
    [post] { " " }by post
    [form] { " " }in a web form
    [hand] { " " }by hand
   *[other] { "" }
 }
letter-step-request = You sent the letter{ letter-step-by }
letter-step-reminder = You sent a reminder{ letter-step-by }
letter-step-escalation = You complained to { $peer }{ letter-step-by }
letter-step-complaint = You sent a complaint{ letter-step-by } ({ $authority })
letter-step-arrived = It arrived
letter-step-paused = { $peer } asked you for details, and the clock stopped
letter-step-resumed = You answered, and the clock ran again
letter-step-extended = { $peer } took more time
letter-step-answered = Its answer came
letter-step-partly = Part of its answer came
letter-step-refused = Its refusal came
letter-step-withdrawn = You closed the request. Allod does not tell { $peer }
letter-event = { $to }: last day to answer ({ $id })
letter-file = { $has-kept ->
    [yes] { $name } is kept.
   *[no] { $name } is too large for Allod to keep, so keep it yourself.
 } { $count ->
    [0] Allod read no records from it.
    [1] One record came into your data.
   *[other] { $count } records came into your data.
 }
letter-things = Among what it has: { $things }.
letter-question-copy = What do you have about me?
letter-question-purposes = What do you use it for?
letter-question-source = Where did you get it?
letter-question-recipients = Who else has it?
letter-question-retention = How long do you keep it?

## The terminal.

letter-ask = Save this letter, for you to send?
letter-written = Saved: { $files }
letter-not-found = Allod found nothing on these points. It only looks for words and reads no PDF or picture, so check for yourself:
letter-how-send = Allod sends nothing. Once you have sent it: allod rights sent { $id } --by email (or post, or form)
letter-how-post = Allod sends nothing. Once you have sent it by registered post: allod rights sent { $id } --by post
letter-how-instead = Once that is done: allod rights request { SHELL($who) } cancel --kind { $kind } --by { $by }
letter-how-country = To get the rule of your country: allod set contact/me/country=COUNTRY
letter-how-return = The letter does not give your postal address. To send it on paper, add --return-address.
letter-how-ends = If you know the last day: allod rights ends { $id } DATE
letter-how-moving = Change your address with allod me. Then, for each company: allod rights request COMPANY rectify address --on DAY --number NUMBER
letter-how-resume = Then: allod rights resume { $id }
letter-how-remind = To read it: allod rights remind { $id }
letter-how-complain = To read the complaint: allod rights complain { $id }
letter-how-missing = To ask for the rest: allod rights remind { $id } (--text says in your own words what is missing)
letter-how-answer = When the answer comes: allod rights answer { $id } done --file FILE
letter-how-calendar = For your calendar: allod rights show { $id } --to { $id }.ics
letter-how-move = { $sure ->
    [1] { $peer } has your old address.
   *[0] { $peer } may have your old address.
 } To tell it: allod rights request { SHELL($who) } rectify address --on DAY

## Help.

help-rights-request-to = Where a letter goes: a folder, or one .pdf, .eml or .txt file [else all three, here]
help-rights-request-law = The law of a letter: eu, fr, uk or california [else that of your country]
help-rights-request-return-address = Puts your postal address on the letter
help-rights-request-kind = What you cancel: subscription, phone, energy, insurance (car or home), health, tenancy, furnished or other [else Allod asks]
help-rights-request-number = Your contract or customer number, which Allod remembers; for a tenancy, the address of the home
help-rights-request-reason = Why a shorter notice applies to your tenancy
help-rights-request-price = What one payment is, if you have several contracts there
help-rights-request-by = You cancelled without a letter: button (online), or insurer (your new one did)
help-rights-request-on = The day of your move, or on which you cancelled without a letter
help-rights-ends = Notes the last day of a contract that you cancelled
help-rights-ends-day = That day
help-rights-moving = Lists whom to tell when you move house, and what each needs
help-rights-show-to = Saves the newest letter (.pdf, .eml, .txt) or the deadline (.ics)
help-rights-answer-file = A file that came in answer to your letter; it is kept and brought in
help-rights-answer-on = The day on which the answer to your letter came [else today]
help-rights-sent = Notes that you sent the newest letter, which starts its clock
help-rights-sent-on = The day on which you sent it [else today]
help-rights-sent-received = The day on which it arrived, if you know
help-rights-sent-by = email, post, form (on a web site) or hand; for a contract also button or insurer
help-rights-remind = Writes a reminder when an answer is late or incomplete
help-rights-remind-text = What is missing, in your own words
help-rights-remind-to = { help-rights-request-to }
help-rights-complain = Writes a complaint to the authority or company that the law names
help-rights-complain-text = What went wrong, in your own words
help-rights-complain-to = { help-rights-request-to }
help-rights-complain-named = The company may be told who complains
help-rights-pause = Stops the clock while the company waits for you (not in California)
help-rights-pause-on = The day on which it asked you [else today]
help-rights-resume = Lets a stopped clock run again
help-rights-resume-on = The day on which you answered [else today]

## The page.

letter-company = The company's name
letter-company-hint = Any company. It does not need Allod.
letter-hint-access = And where you got it, and who else has it.
letter-hint-rectify = Such as an old address or a wrong name. Say below what is right.
letter-hint-erase = Your account there may stop working, for good. It may keep what the law makes it keep, such as bills.
letter-hint-object = For ads you need no reason. For another use, say below which and why.
letter-hint-restrict = While you two sort out who is right. Say below why.
letter-hint-port = As a file that another company can read.
letter-hint-review = Such as a loan that a computer refused. Say below which decision.
letter-hint-undo = In Europe you have 14 days for most online purchases. Say below what you bought, and when.
letter-or-contract = Or is it about a contract?
letter-own-words = In your own words
letter-own-words-hint = The company reads this as you write it.
letter-direct = { $peer } runs Allod. It gets the sentence that you chose and your own words, and nothing else.
letter-send-details = Choose up-to-date details to send to { $peer }
letter-where = For the letter
letter-their-email = The company's email address
letter-their-email-hint = It is often on the privacy page of its web site.
letter-their-address = Or its postal address
letter-your-name = Your full name
letter-where-you-live = The law of the place where you live
letter-language = The language of the letter
letter-show = Show me the letter
letter-title-request = Your letter to { $peer }
letter-title-reminder = Your reminder to { $peer }
letter-title-escalation = Your complaint to { $peer }
letter-title-complaint = Your complaint about { $peer }
letter-offer-reminder = Remind { $peer }?
letter-offer-escalation = Complain to { $peer }?
letter-offer-complaint = Complain about { $peer }?
letter-lead = What is marked is about you. The letter says no more than { $peer } needs to find you.
letter-complaint-lead = It goes to: { $authority }. Add your proof of delivery and the company's answers, if you have any.
letter-enclosed = { $count ->
    [1] This paper goes with it
   *[other] These { $count } papers go with it
 }
letter-named = The company may be told who I am
letter-named-hint = Without your name, it is hard to ask the company about your case.
letter-update = Put this into the letter
letter-how-out = How will you send it?
letter-get-ready = Get it ready
letter-change = Change it
letter-discard = I won't send this letter
letter-back = Your request
letter-read = Read the letter
letter-as-pdf = Get the PDF
letter-as-eml = Get the email draft
letter-as-txt = Get the plain text
letter-send-now = Your letter is ready for you to send
letter-copy = The text to copy
letter-copy-to = The address to copy
letter-copy-subject = The subject to copy
letter-do-copy = Copy
letter-copied = Copied
letter-open-mail = Open it in my mail program
letter-open-mail-hint = Check that the whole text is there, since some programs cut a long one.
letter-open-mail-enclosed = That leaves out the enclosed papers. The email draft below has them.
letter-webmail = I write my mail in the browser
letter-return = Put my postal address on the letter
letter-return-hint = A letter on paper needs it for the answer. The company then has it.
letter-no-return = This letter has no return address.
letter-drafts = { $count } letters wait for you to send them
letter-when = When did your letter go out?
letter-when-why = Allod counts the days from its arrival, and tells you when the answer is due.
letter-sent-on = You sent it on
letter-came-on = It arrived on
letter-came-on-hint = Only if you know. Otherwise Allod counts { $post } days for the post.
letter-i-sent = I sent it
letter-days-left = { $days ->
    [0] This is the last day
    [1] One day left
   *[other] { $days } days left
 }
letter-days-late = { $days ->
    [1] One day late
   *[other] { $days } days late
 }
letter-do-remind = See the reminder
letter-do-complain = See the complaint
letter-do-calendar = Add the day to my calendar
letter-do-dates = Correct when it went or arrived
letter-do-missing = Ask for what is missing
letter-do-erase = Ask it to delete my data
letter-enough = That is enough
letter-did-it-answer = Did it answer?
letter-answered-again = It has written again
letter-answer-file = Keep its answer here
letter-answer-file-hint = A picture, or the files that it sent you.
letter-answer-on = The answer came on
letter-answer-ground = Its reason
letter-answer-ground-hint = If it refused, did only a part, or needs more time.
letter-it-answered = It answered
letter-it-partly = Only in part
letter-it-refused = It refused
letter-it-extended = It needs more time
letter-upload-failed = The files are too large or did not arrive whole. Nothing was noted.
letter-open-file = Get the file
letter-compared = { $peer } seems to have answered { $found } of your { $count } questions
letter-question-found = answered
letter-question-open = not found
letter-correct = Allod may have got this wrong. Correct it
letter-correct-which = Which questions did it answer?
letter-correct-why = Allod only looks for words, and reads no PDF or picture.
letter-note-it = Note this
letter-which-day = On which day?
letter-if-paused = It asked who I am, or what I mean
letter-if-paused-hint = If { $peer } has a good reason to ask, the clock stops until you answer.
letter-if-resumed = I have answered its question
letter-if-resumed-hint = The clock runs again from that day.
letter-if-withdrawn = I no longer need this
letter-if-withdrawn-hint = Allod stops counting the days. { $peer } is not told, and may still do what your letter asks.
letter-close = Close the request
letter-list-closed = Answered or closed
letter-move-who = Whom to tell
letter-move-how = You get a letter for each company that you tick, to read and then send yourself. Allod guessed from your payments what each one is.
letter-move-day = The day of your move
letter-move-day-hint = The letters name this day. Your address in Allod changes now.
letter-move-which-day = Say on which day you move, since the letters name it.
letter-move-subject = Note my new address
letter-move-tell = Tell { $peer } of your move
letter-move-number = Your number at { $peer }
letter-move-nobody = Your payments show none. If you have one, tell it yourself.
letter-move-yourself = Public bodies to tell yourself
letter-move-role-bank = Your bank
letter-move-needs-bank = It needs the day, and often a proof of your new address.
letter-move-role-employer = Your employer
letter-move-needs-employer = It needs the day, for your payslips.
letter-move-role-insurer = Your insurers
letter-move-needs-insurer = They need the day and the contract's number. Have the new home insured before you get its keys, and ask whether they want registered post.
letter-move-role-energy = Energy and water
letter-move-needs-energy = They need the day, your customer number and the meter readings of that day. The letter ends the supply at the old address.
letter-move-role-public = Public bodies
letter-move-needs-public = Most take the change in your account with them.
letter-move-role-landlord = Your landlord
letter-move-needs-landlord = It needs the new address to return your deposit. This does not end your tenancy, which takes a notice of its own.
letter-move-role-phone = Phone and internet
letter-move-needs-phone = They need the day and your customer number. Moving a line can take weeks.
letter-move-role-supplier = Other contracts
letter-move-needs-supplier = They need the day and your customer number.
letter-move-role-other = Others that may have your address
letter-move-needs-other = Each gets a request to correct it. One that you no longer use need not learn the new address.
letter-move-has = It has your address.
letter-move-may-have = It may have your address.
letter-privacy-mailbox = This mailbox seems to be for questions about data, and may not end a contract. Look in your contract for where to give notice.
letter-move-ask-where = Allod will ask you where the letter goes.
letter-move-say-where = Say where it goes
letter-move-unaddressed = No letter yet. Your new address goes only to a recipient that you have confirmed.
letter-move-saved = Your new address is saved. Where do the letters go?
letter-move-ready = Your letter is ready. Nothing has gone out yet.
letter-move-sent = You sent it your new address.
letter-move-title = { $count ->
    [1] Your new address is saved, and in a letter to one company
   *[other] Your new address is saved, and in letters to { $count } companies
 }

## Errors of sending and of replies.

letter-nothing-to-send = No letter of this request waits to be sent.
    .try = allod rights show { $id }
letter-no-email = This letter can't go by email: it must be on paper, or it has no email address that Allod can use.
    .try = save it and send it yourself: allod rights show { $id } --to letter.pdf
letter-maybe-sent = Allod tried to send this letter before, and can't tell whether it left. Nothing was sent now.
    .try = allod rights send { $id } --again (or, if it arrived: allod rights sent { $id } --by email --on { $on })
letter-changed = Since you were shown the letter, it or its recipient changed, or Allod tried to send it. Nothing was sent now.
    .try = allod rights send { $id }
letter-rejected = Nothing was sent. Your mail server refused the letter to { $to }, and said: “{ $said }”.
    .try = try again later, or correct the address: allod companies add { $who } { $about ->
        [contract] --contract-email
       *[other] --email
    } ADDRESS
letter-too-many-mails = Allod has sent as many emails for this request as it keeps track of.
    .try = save the letter and send it yourself: allod rights show { $id } --to letter.eml
letter-no-reply = This request has no such reply.
    .try = allod rights show { $id }
letter-no-answer = That mail is a mail server's report, so it can't be noted as an answer.
    .try = allod rights show { $id }
letter-filed-already = You have noted this reply already.
    .try = allod rights show { $id }

## Sending through the mailbox.

help-rights-send = Shows the letter that waits, and sends it from your mailbox
help-rights-send-from = The mailbox that sends, if you have several
help-rights-send-again = Sends it even though it may have left before
help-rights-answer-reply = The reply that is the answer, as rights show names it; its files are brought in
letter-how-mail = Nothing is sent yet. To send it from your mailbox: allod rights send { $id }
    If you send it yourself: allod rights sent { $id } --by email (or post, or form)
letter-how-correct = To correct the address: allod companies add { SHELL($who) } { $about ->
        [contract] --contract-email
       *[other] --email
    } ADDRESS
letter-how-doubt = To send it again: allod rights send { $id } --again
    If it arrived: allod rights sent { $id } --by email --on { $on }
letter-how-replies = Allod looks for the reply in your mailbox. To see what came: allod rights show { $id }
letter-how-reply = If this is the answer: allod rights answer { $id } done --reply { $reply }
letter-mail-encloses = This copy goes with it, in a PDF:
letter-mail-goes = This email goes to { $to }, from { $from }.
letter-mail-which = This email goes to { $to }. From which mailbox?
letter-mail-ask = Send it to { $to } now?
letter-mail-ask-again = Send it to { $to } again? It may then arrive twice.
letter-mail-ask-same = Your last email to { $to } came back. Send it to the same address again?
letter-mail-do-same = Send it to the same address again
letter-mail-do = Send this letter
letter-mail-do-again = Send it again, even if it arrives twice
letter-mail-yourself = Change it, or send it yourself
letter-mail-connect = Connect your mailbox, and Allod can send it and find the reply
letter-mail-sent = Your letter went to { $to }. A copy is in your Sent folder.
letter-mail-sent-no-copy = Your letter went to { $to }. Allod keeps it, but could not put a copy in your Sent folder.
letter-is-in-doubt = Your letter to { $peer } may not have left
letter-is-bounced = Your letter to { $peer } came back
letter-mail-unknown = On { $day }, Allod began to send it to { $address }, and got no confirmation. It counts as not sent, and goes again only if you say so.
letter-mail-bounced = Your email of { $day } could not be delivered to { $address }, so it counts as not sent. Check the address, or send it another way.
letter-mail-refused = Your mail server did not take the letter to { $address }. Check the address, or try again later.
letter-mail-it-left = I know that it arrived
letter-mail-correct = Correct the address

## Replies.

letter-replies = What came to your mailbox
letter-replies-full = Allod keeps only a few replies to one request. Look in your mailbox for later ones.
letter-reply-is-reply = A reply{ $has-from ->
    [yes] { " " }from { $from }
   *[no] { "" }
 }
letter-reply-is-automatic = An automatic reply{ $has-from ->
    [yes] { " " }from { $from }
   *[no] { "" }
 }
letter-reply-is-bounce = Your email to { $address } came back
letter-reply-resent = The letter went again on { $day }, to { $address }.
letter-reply-is-delay = A mail server says that it is still trying to deliver your letter
letter-reply-sure = Your mail provider confirms that it comes from the domain that you wrote to.
letter-reply-unsure-thread = It replies to your email, but nothing confirms that { $peer } wrote it.
letter-reply-unsure-reference = It quotes your reference, but nothing confirms that { $peer } wrote it. Check before you send papers or open its files.
letter-reply-cut = Allod could not keep all of it. The whole mail is in your mailbox.
letter-reply-filed = You noted it as an answer.
letter-reply-aside = You said that it is no answer.
letter-reply-files = Its files: { $files }
letter-reply-today = Today: mail has come, and you have not noted it as the answer
letter-reply-read = What it says
letter-reply-ask = Note this mail as the answer, and bring in its files?
letter-reply-what = Is this the answer? Nothing changes until you say so.
letter-reply-what-files = Is this the answer? If you note it as one, Allod brings its files into your data.
letter-reply-do-aside = This is no answer
letter-news-reply = { $peer } replied to your letter
letter-news-automatic = { $peer } sent an automatic reply
letter-news-unsure = A mail came about your letter to { $peer }
letter-news-running = It came on { $day }. The deadline stands until you say that it is the answer.
letter-news-stands = It came on { $day }. The deadline stands.
letter-news-unfiled = Mail has come, and you have not noted it as the answer.
letter-news-read = It came on { $day }. Read it, and say whether it is an answer.
