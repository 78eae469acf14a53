## Errors.

letter-no-name = A letter needs your name, and Allod doesn’t have it yet.
    .try = allod data me
letter-unconfirmed = This letter contains your details, so Allod only addresses it to a recipient you’ve confirmed. { $sort ->
    [guess] For { $peer } it only has a guess: { $found }.
    [claims] Several senders claim to be { $peer }: { $found }.
   *[other] It has no address for { $peer } that suits this letter.
 }
    .try = check a bill, then allod company add { $who } { $about ->
        [paper] --contract-address ADDRESS
        [contract] --contract-email EMAIL (or --contract-address ADDRESS)
       *[other] --email EMAIL (or --address ADDRESS)
    }
letter-no-address = Allod doesn’t have your street and city yet.
    .try = allod data me
letter-needs-text = { $right ->
    [rectify] Say what’s wrong and what it should be.
    [restrict] Say why: your data is wrong or is being used unlawfully, you need it for a legal claim, or you have objected.
    [review] Say which decision you mean, and when it was made.
   *[undo] Say what you bought, the order number, and when you ordered and received it.
 }
    .try = the same command with --text TEXT
letter-needs-kind = Say what kind of contract it is: subscription, phone, energy, insurance (car or home), health, tenancy, furnished or other.{ $has-guess ->
    [yes] { " " }From your payments to { $peer }, Allod guesses: { $guess }.
   *[no] { "" }
 }
    .try = the same command with --kind KIND
letter-needs-number = Give your contract or customer number. For a tenancy, give the address of the property.
    .try = the same command with --number TEXT
letter-needs-day = { $peer } needs to know your moving date.
    .try = the same command with --on DATE
letter-which-contract = You pay { $peer } for several contracts: { $prices }. Say which one you mean.
    .try = the same command with --price AMOUNT
letter-wrong-way = You can’t send this letter that way. Notice to end a tenancy must be on paper.
    .try = the same command with --by post, once you have sent it by registered post
letter-no-contract = This request doesn’t cancel a contract.
    .try = allod letter show { $id }
letter-none-written = You cancelled this contract without a letter.
    .try = allod letter show { $id }
letter-needs-ground = Enter the reason the company gave, or say that it didn’t give one.
    .try = the same command with --ground TEXT
letter-too-long = Your text is longer than { $most } characters.
    .try = the same command with shorter text
letter-bad-day = "{ $text }" isn’t a date.
    .try = a date such as 2026-12-14
letter-future = That date is in the future.
    .try = the same command with today’s date or an earlier one
letter-out-of-order = That date is too early: it’s before the previous step.
    .try = allod letter show { $id }
letter-not-sent = You haven’t marked the letter as sent yet.
    .try = allod letter sent { $id }
letter-not-late = { $peer } still has time to reply.
    .try = allod letter show { $id }
letter-remind-first = For a contract, you must send the company a reminder before you can complain.
    .try = allod letter remind { $id }
letter-no-pause = The law doesn’t allow the clock to be stopped for this request.
    .try = allod letter show { $id }
letter-not-running = This request has no deadline running.
    .try = allod letter show { $id }
letter-not-paused = The clock isn’t stopped for this request.
    .try = allod letter show { $id }
letter-no-extension = The deadline hasn’t changed. A company can only extend it once, where the law allows, and must tell you before the deadline.
    .try = if it told you in time: allod letter answer { $id } extend --on DATE --ground TEXT
node-import-foreign-export = This file could change your own details or rules, so Allod won’t accept it from a company.
    .try = allod import FILE --dry-run
node-import-would-leave = Records in this file were left out because they could reach someone you lend to. You can import the file yourself.
    .try = allod import FILE --dry-run
letter-over-allod = This only works for letters, and that request was sent through Allod.
    .try = allod letter show { $id }

## Before a letter goes out.

letter-warn-erase = Your account with { $peer } may stop working. Your order history, points and anything you stored there may be lost for good. If you want a copy, ask for it first. This doesn’t cancel a contract.
letter-warn-cancel = Your service from { $peer } stops on the last day of the contract, and you pay until then. There may be a fee for leaving early. For energy, insurance or a phone number, arrange your next contract first.
letter-warn-tenancy = You must move out by the last day, and you pay rent until then. If other people signed the tenancy agreement too, this notice may not be enough to end it.
letter-warn-move-energy = This letter ends the supply at your old address. Take meter readings on the day, and arrange a contract for your new home.
letter-warn-restrict = Services from { $peer } that need your data may stop working in the meantime.
letter-company-first = In the UK, you complain to the company first. After that: { $authority }.
letter-foreign = Allod doesn’t know the law in your country. The law in this letter may not apply to you or to { $peer }.
letter-guessed = Allod guessed this recipient. Check it on the { $peer } website, or a stranger could get your details.
letter-earlier-sent = You sent { $peer } such a request on { $day } ({ $id }), and it’s still open. A second one gets its own deadline.
letter-earlier-draft = You already wrote { $peer } a request of this kind on { $day } ({ $id }). It hasn’t been sent yet.
letter-earlier-open = Your request of { $day } is still open: { $what }
letter-no-recipient = Allod has no address for { $peer }. Look on a bill, or on the privacy page of its website.
letter-law-note = Law used: { $law }, as of { $day }. This is not legal advice.
letter-law-eu = European Union
letter-law-fr = France
letter-law-uk = United Kingdom
letter-law-california = California
letter-by-email = By email, to { $to }
letter-by-email-hint = Check that your email app shows the whole text.
letter-by-post = By post, to { $to }
letter-by-post-hint = Print it and sign it. Registered post gives you proof of when it arrived.
letter-by-form = { $has-to ->
    [yes] Online, at { $to }
   *[no] Using the form on its website
 }
letter-by-form-hint = Copy the text and paste it into the form.
letter-by-registered = By registered post with proof of delivery, to { $to }
letter-by-registered-hint = Print it, sign it by hand and send it by registered post. Keep the receipt, because the notice period starts on the day it arrives.
letter-by-hand = Deliver by hand and get a signature
letter-by-hand-hint = Print two copies and sign them. Get your copy signed and dated when you hand the letter over.

## Cancelling a contract.

letter-cancel-title = Cancel with { $peer }?
letter-which-kind = What kind of contract with { $peer }?
letter-ask-kind = Which kind is it?{ $has-guess ->
    [yes] { " " }[Allod guesses: { $guess }]
   *[no] { "" }
 }
letter-kind-subscription = A subscription or membership
letter-kind-phone = Phone or internet
letter-kind-energy = Electricity or gas
letter-kind-insurance = Car or home insurance
letter-kind-health = Top-up health insurance
letter-kind-tenancy = Renting an unfurnished home
letter-kind-furnished = Renting a furnished home
letter-kind-other = Something else
letter-other-kind = Another kind of contract
letter-which-price = Which contract?
letter-rule = The law
letter-rule-source = Source: { $cite }, version dated { $version }. It may have changed since. This is not legal advice.
letter-rule-read = Read the law
letter-unchecked = Allod hasn’t checked the law for this kind of contract where you live. Your contract says how much notice to give and how to send it.
letter-unchecked-tenancy = Allod hasn’t checked the law on tenancies where you live. Your tenancy agreement says how much notice to give. To be safe, send a signed letter on paper and get proof of delivery.
letter-cites-nothing = The letter doesn’t cite any law. This is not legal advice.
letter-instead-title-button = Cancel on its website instead
letter-instead-button = If { $peer } lets people sign up online, by law it must offer a cancel button there too. Look on its website or in its app, and keep the confirmation.
letter-instead-title-insurer = Let a new insurer cancel instead
letter-instead-insurer = If your contract with { $peer } is more than a year old, give the policy number to your new insurer. They’ll give notice and make sure you stay covered.
letter-done-button = I cancelled it online today
letter-done-insurer = My new insurer gave notice today
letter-number = Your contract or customer number
letter-home = The address you’re leaving
letter-home-hint = (the old one, with the floor or flat number)
letter-reason = Reason for one month’s notice
letter-reason-hint = (such as “zone tendue”, with proof; otherwise three months)
letter-direct-notice = { $peer } gets only your notice and this number.
letter-goes-to = It goes to { $to }
letter-contract-email = Its customer service email
letter-paper-address = Your landlord’s postal address
letter-ends-if-today = If your notice arrives today, the contract will probably end on { $day }.
letter-ends-likely = The end date is probably { $day }.
letter-ended-likely = It probably ended on { $day }.
letter-ends-said = The end date is { $day }.
letter-ends-unknown = Allod can’t work out the end date. You’ll find it in your contract or in the reply.
letter-ends-correct = Correct the end date
letter-goes-on = I’m keeping the contract
letter-goes-on-hint = Allod will treat it as active again. { $peer } won’t be told, and may still cancel it.
letter-is-cancelled = You cancelled your contract with { $peer }
letter-step-by-button = You cancelled it online
letter-step-by-insurer = Your new insurer gave notice

## Where a request stands.

rights-state-doubtful = may not have been sent
letter-is-draft = Your letter to { $peer } is ready
letter-is-asked = You asked { $peer } to reply by { $day }
letter-is-paused = { $peer } is waiting for you, so the clock has stopped
letter-is-complained = You complained about { $peer }
letter-is-answered = { $peer } replied
letter-is-partly = { $peer } replied in part
letter-is-withdrawn = You closed your request to { $peer }
letter-counted-received = The time limit runs from { $day }, when your letter arrived.
letter-counted-sent = The time limit runs from { $day }, when you sent your letter.
letter-counted-post = The time limit runs from { $day }: Allod allows { $post } days for the post.
letter-confirm-by = { $peer } must confirm by { $day } that it has received your request.
letter-extendable = { $peer } may take until { $day } if it tells you why before the deadline.
letter-pause-restarts = If it asked for proof of identity, the month starts again: enter the date it received the proof as the date your letter arrived.
letter-next-send = Letter ready to send
letter-next-resume = Waiting for your reply
letter-next-remind = No reply yet
letter-next-complain = A complaint is ready ({ $to })
letter-next-inquire = Ask for an update ({ $to })
letter-next-reply = Reply expected by { $day }
letter-step-by = { $by ->
    [email] { " " }by email
    [post] { " " }by post
    [form] { " " }using an online form
    [hand] { " " }by hand
   *[other] { "" }
 }
letter-step-request = You sent the letter{ letter-step-by }
letter-step-reminder = You sent a reminder{ letter-step-by }
letter-step-escalation = You complained to { $peer }{ letter-step-by }
letter-step-complaint = You sent a complaint{ letter-step-by } ({ $authority })
letter-step-arrived = It arrived
letter-step-paused = { $peer } asked you for details, and the clock stopped
letter-step-resumed = You replied, and the clock resumed
letter-step-extended = { $peer } extended the deadline
letter-step-answered = Its reply arrived
letter-step-partly = Part of its reply arrived
letter-step-refused = Its refusal arrived
letter-step-withdrawn = You closed the request. Allod doesn’t tell { $peer }
letter-event = { $to }: last day to reply ({ $id })
letter-file = { $has-kept ->
    [yes] { $name } has been saved.
   *[no] { $name } is too large for Allod to keep, so keep it yourself.
 } { $count ->
    [0] Allod didn’t import any records from it.
    [1] One record was imported.
   *[other] { $count } records were imported.
 }
letter-question-copy = What do you hold about me?
letter-question-purposes = What do you use it for?
letter-question-source = Where did you get it?
letter-question-recipients = Who else has it?
letter-question-retention = How long do you keep it?

## The terminal.

letter-ask = Save this letter to send yourself?
letter-written = Saved: { $files }
letter-column-from-arrival = Counted from arrival
letter-column-from-estimate = Counted from likely arrival
letter-column-from-sending = Counted from sending
letter-column-confirm-by = Confirmation due by
letter-column-extendable = Can be extended to
letter-column-complain-after = You can complain after
letter-column-complain-to = Complaints go to
letter-column-update-by = Update due by
letter-column-end = End date
letter-column-likely-end = Likely end date
letter-column-missing = Seems unanswered
letter-column-records = Records imported
letter-how-send = Allod won’t send it. Once you’ve sent it: allod letter sent { $id } --by email (or post, or form)
letter-how-post = Allod won’t send it. Once you’ve sent it by registered post: allod letter sent { $id } --by post
letter-how-instead = Once that’s done: allod letter write { SHELL($who) } cancel --kind { $kind } --by { $by }
letter-how-country = To see the rule for your country: allod set contact/me/country=COUNTRY
letter-how-return = The letter doesn’t include your postal address. To send it on paper, add --return-address.
letter-how-resume = Once you’ve replied: allod letter resume { $id }
letter-how-remind = To write a reminder: allod letter remind { $id }
letter-how-complain = To write a complaint: allod letter complain { $id }
letter-how-answer = When the reply arrives: allod letter answer { $id } done --file FILE
letter-how-move = { $sure ->
    [1] { $peer } has your old address.
   *[0] { $peer } may have your old address.
 } To tell it: allod letter write { SHELL($who) } rectify address --on DAY

## Help.

help-letter-write-to = Where to save a letter: a folder, or one .pdf, .eml or .txt file [default: all three, in this folder]
help-letter-write-law = Which law the letter uses: eu, fr, uk or california [default: your country’s]
help-letter-write-return-address = Put your postal address on the letter
help-letter-write-kind = What you’re cancelling: subscription, phone, energy, insurance (car or home), health, tenancy, furnished or other [otherwise Allod asks]
help-letter-write-number = Your contract or customer number, which Allod remembers; for a tenancy, the address of the property
help-letter-write-reason = Why a shorter notice period applies to your tenancy
help-letter-write-price = The amount of one payment, if you have several contracts with the company
help-letter-write-by = You cancelled without a letter: button (online), or insurer (your new insurer did it)
help-letter-write-on = The date you move, or the date you cancelled without a letter
help-letter-ends = Record the end date of a contract you cancelled
help-letter-ends-day = The end date
help-letter-show-to = Save the latest letter (.pdf, .eml, .txt) or the deadline (.ics)
help-letter-answer-file = A file you received in reply to your letter; it’s saved and imported
help-letter-answer-on = The date the reply to your letter arrived [default: today]
help-letter-sent = Mark the latest letter as sent, which starts the clock
help-letter-sent-on = The date you sent it [default: today]
help-letter-sent-received = The date it arrived, if you know
help-letter-sent-by = email, post, form (on a website) or hand; for a contract also button or insurer
help-letter-remind = Write a reminder when a reply is late or incomplete
help-letter-remind-text = What’s missing, in your own words
help-letter-remind-to = { help-letter-write-to }
help-letter-complain = Write a complaint to the authority or company the law specifies
help-letter-complain-text = What went wrong, in your own words
help-letter-complain-to = { help-letter-write-to }
help-letter-complain-named = The company may be told who is complaining
help-letter-pause = Stop the clock while the company waits for you (not in California)
help-letter-pause-on = The date it asked you [default: today]
help-letter-resume = Resume a stopped clock
help-letter-resume-on = The date you replied [default: today]

## The page.

letter-their-email = Its email address
letter-their-address = Or its postal address
letter-your-name = Your full name
letter-where-you-live = The law where you live
letter-language = Language of the letter
letter-settings = Law and language
letter-needs-country = Choose its country to get an address
letter-sending = Sending
letter-reference = Reference
letter-reply-due = Reply due by
letter-reply-asked-by = Reply requested by
letter-end-unknown = Unknown
letter-if-today = If your notice arrives today
letter-clock = How the deadline is counted
letter-questions = Your questions
letter-record-reply = Record a reply
letter-answer-says = What does it say?
letter-do-review = Review
letter-sender-verified = Verified sender
letter-mail-twice = It may arrive twice.
letter-title-request = Your letter
letter-title-reminder = Your reminder
letter-title-complaint = Your complaint
letter-complaint-lead = It goes to: { $authority }. Add any proof of delivery and replies.
letter-enclosed = Enclosed
letter-named = The company may be told who I am
letter-named-hint = Without your name, it’s hard to ask the company about your case.
letter-update = Update the letter
letter-change = Change
letter-discard = Discard
letter-back = Your request
letter-read = Read the letter
letter-as-pdf = PDF
letter-as-eml = Email draft
letter-as-txt = Plain text
letter-send-now = Send your letter
letter-copy = Text
letter-copy-subject = Subject
letter-do-copy = Copy
letter-copied = Copied
letter-open-mail = Open in my email app
letter-open-mail-enclosed = Only the email draft includes the enclosed documents.
letter-webmail = I use email in my browser
letter-return = Put my postal address on the letter
letter-return-hint = Needed for a reply by post. The company will then have it.
letter-no-return = This letter has no return address.
letter-drafts = { $count } letters to send
letter-when = When did you send your letter?
letter-sent-on = Date sent
letter-came-on = Date it arrived, if you know
letter-i-sent = I sent it
letter-days-left = { $days ->
    [0] Today is the last day
    [1] One day left
   *[other] { $days } days left
 }
letter-do-remind = Remind
letter-do-complain = Complain
letter-do-calendar = Add to my calendar
letter-do-dates = Change the dates
letter-do-missing = Ask for what’s missing
letter-answer-file = Its files, or a photo
letter-answer-on = Date the reply arrived
letter-answer-ground = The reason it gave, if any
letter-it-answered = It did what I asked
letter-it-partly = Only in part
letter-it-refused = It refused
letter-it-extended = It needs more time
letter-upload-failed = The files are too large or didn’t upload completely. Nothing was saved.
letter-compared = { $found } of { $count } seem answered
letter-question-found = Found
letter-question-open = Not found
letter-correct = Correct this list
letter-correct-why = Allod only looks for keywords, and can’t read PDFs or images.
letter-which-day = On what date?
letter-if-paused = It asked who I am or what I mean
letter-if-paused-hint = If { $peer } has a good reason to ask, the clock stops until you reply.
letter-if-resumed = I’ve replied to its question
letter-if-withdrawn-hint = Allod stops counting the days. { $peer } won’t be told, and may still do what your letter asks.
letter-close = Close the request
letter-move-day = Your moving date
letter-move-subject = Update my address
letter-move-role-bank = Your bank and lenders
letter-move-needs-bank = They need the date, and often proof of your new address.
letter-move-role-employer = Your employer
letter-move-needs-employer = They need the date for your payslips.
letter-move-role-insurer = Your insurers
letter-move-needs-insurer = They need the date and your policy number. Insure your new home before you get the keys, and ask whether you need to use registered post.
letter-move-role-energy = Energy and water
letter-move-needs-energy = They need the date, your customer number and your meter readings on that date. The letter ends the supply at your old address.
letter-move-role-public = Public bodies
letter-move-needs-public = Most let you change it in your account with them.
letter-move-role-landlord = Your landlord
letter-move-needs-landlord = They need your new address to return your deposit. This doesn’t end your tenancy: you have to give notice separately.
letter-move-role-phone = Phone and internet
letter-move-needs-phone = They need the date and your customer number. Moving a line can take weeks.
letter-move-role-supplier = Other contracts
letter-move-needs-supplier = They need the date and your customer number.
letter-move-role-other = Others
letter-move-needs-other = Companies you no longer use don’t need your new address.
letter-privacy-mailbox = This address seems to be for data protection queries, so writing to it may not cancel a contract. Check your contract for where to give notice.

## Errors of sending and of replies.

letter-nothing-to-send = This request has no letter waiting to be sent.
    .try = allod letter show { $id }
letter-no-email = This letter can’t be emailed: either it must be on paper, or there’s no email address Allod can use.
    .try = save it and send it yourself: allod letter show { $id } --to letter.pdf
letter-maybe-sent = Allod tried to send this letter before, and can’t tell whether it went. Nothing was sent this time.
    .try = allod letter send { $id } --again (or, if it arrived: allod letter sent { $id } --by email --on { $on })
letter-changed = Since you saw the letter, it or its recipient has changed, or Allod has tried to send it. Nothing was sent this time.
    .try = allod letter send { $id }
letter-rejected = Nothing was sent. Your mail server rejected the letter to { $to }, saying: “{ $said }”.
    .try = again later, or correct the address: allod company add { $who } { $about ->
        [contract] --contract-email
       *[other] --email
    } ADDRESS
letter-too-many-mails = Allod has sent as many emails for this request as it can keep track of.
    .try = save the letter and send it yourself: allod letter show { $id } --to letter.eml
letter-no-reply = This request has no such reply.
    .try = allod letter show { $id }
letter-no-answer = That email is a report from a mail server, so it can’t be recorded as a reply.
    .try = allod letter show { $id }
letter-filed-already = You’ve already recorded this reply.
    .try = allod letter show { $id }

## Sending through the email account.

help-letter-send = Show the letter that’s waiting and send it from your email account
help-letter-send-from = The email account to send from, if you have several
help-letter-send-again = Send it even though it may already have been sent
help-letter-answer-reply = The email to record as the reply, as listed by allod letter show; its attachments are imported
letter-how-mail = Nothing has been sent yet. To send it from your email account: allod letter send { $id }
    If you send it yourself: allod letter sent { $id } --by email (or post, or form)
letter-how-doubt = To send it again: allod letter send { $id } --again
    If it arrived: allod letter sent { $id } --by email --on { $on }
letter-how-reply = If this is the reply to your request: allod letter answer { $id } done --reply { $reply }
letter-mail-encloses = This copy is attached as a PDF:
letter-mail-goes = This email will go to { $to } from { $from }.
letter-mail-which = This email will go to { $to }. From which email account?
letter-mail-ask = Send it to { $to } now?
letter-mail-ask-again = Send it to { $to } again? It may then arrive twice.
letter-mail-ask-same = Your last email to { $to } bounced. Send it to the same address again?
letter-mail-do-again = Send again
letter-mail-connect = Send from my email account
letter-mail-sent = Your letter was sent to { $to }. There’s a copy in your Sent folder.
letter-mail-sent-no-copy = Your letter was sent to { $to }. Allod has saved it, but couldn’t put a copy in your Sent folder.
letter-is-in-doubt = Your letter to { $peer } may not have been sent
letter-is-bounced = Your letter to { $peer } bounced
letter-mail-unknown = On { $day }, Allod started sending it to { $address } but got no confirmation. It counts as not sent, and will only be sent again if you say so.
letter-mail-bounced = The email you sent on { $day } couldn’t be delivered to { $address }, so it counts as not sent. Check the address, or send it another way.
letter-mail-refused = Your mail server didn’t accept the letter to { $address }. Check the address, or try again later.
letter-mail-it-left = I know it arrived

## Replies.

letter-answer-which = Which one answers your request?
letter-answer-elsewhere = A reply that came another way
letter-answer-imports = Its attachments will be imported into your data.
letter-own-do-other = Write to the company
letter-own-again = Write it again
letter-own-to = To
letter-own-files = Attachments, up to { $megabytes } MB
letter-own-files-hint = Allod removes the location that a camera stores in a photo.
letter-own-preview = Preview
letter-own-check = Check your reply
letter-own-not-to = This goes to the address you wrote to. It won’t go to { $from }, because that sender isn’t confirmed.
letter-own-yourself = Send it yourself
letter-own-send-it = Send it to { $to }.
letter-own-pdf-alone = The PDF has only your message. If you post it, print the attachments too.
letter-own-sent = Your reply was sent to { $to }. There’s a copy in your Sent folder.
letter-own-sent-no-copy = Your reply was sent to { $to }. Allod has saved it, but couldn’t put a copy in your Sent folder.
letter-own-is-sent = You replied to { $to }
letter-own-is-bounced = Your reply to { $to } bounced
letter-own-is-in-doubt = Your reply to { $to } may not have been sent
letter-own-confirm = Confirm the address
letter-own-guessed = Your letter went to { $to }, which was Allod’s guess. Check that it belongs to { $peer } before you reply.
    .try = if it does: allod company add { $who } --email ADDRESS (or --address)
letter-own-wrong-recipient = A reply can only go to the address you wrote to, or to a confirmed sender at that company.
    .try = allod letter show { $id }
letter-own-empty = Your reply needs a message or an attachment.
    .try = write a message, or attach a file
letter-own-changed = This reply or its request has changed since you checked it. Nothing was sent this time.
    .try = check it again, then send it
letter-own-too-many = Allod can’t keep any more of your replies for this request. You can still reply from your email app.
    .try = keep the reference in the subject, so that Allod finds their reply
letter-own-too-large = You can attach up to { $most } files, and { $megabytes } MB in total.
    .try = fewer or smaller files
letter-own-file-gone = An attachment is no longer available, so nothing was sent.
    .try = attach your files again

letter-replies = Emails
letter-replies-full = Allod only keeps a few replies per request. Check your email account for later ones.
letter-reply-is-reply = A reply{ $has-from ->
    [yes] { " " }from { $from }
   *[no] { "" }
 }
letter-reply-is-automatic = An automatic reply{ $has-from ->
    [yes] { " " }from { $from }
   *[no] { "" }
 }
letter-reply-is-bounce = Your email to { $address } bounced
letter-reply-resent = The letter was resent to { $address } on { $day }.
letter-reply-is-delay = A mail server says it’s still trying to deliver your letter
letter-reply-sure = Your email provider confirms it came from the domain you wrote to.
letter-reply-unsure-thread = It’s a reply to your email, but nothing confirms that { $peer } wrote it.
letter-reply-unsure-reference = It quotes your reference, but nothing confirms that { $peer } wrote it. Check before you send documents or open its attachments.
letter-reply-cut = Allod couldn’t keep all of it. The full email is in your email account.
letter-reply-filed = You recorded this as a reply to your request.
letter-reply-aside = You said this isn’t the reply to your request.
letter-reply-files = Attachments: { $files }
letter-reply-read = What it says
letter-reply-ask = Record this email as the reply and import its attachments?
letter-reply-do-aside = Not the reply
letter-news-reply = Replied on { $day }
letter-news-automatic = Automatic reply on { $day }
letter-news-unsure = An email arrived on { $day }
letter-news-unfiled = Is its email the reply?
letter-news-to = Letter to { $address }
letter-notice-reply = { $peer } replied to your letter
letter-notice-unsure = An email arrived about your letter to { $peer }
letter-from-bill = From your { $peer } bill of { $day }
letter-from-undated-bill = From your { $peer } bill
letter-number-on-bill = Your bill gives the customer number { $value }. To see it: allod bill show { $document }
letter-recipient-on-bill = Your bill gives this address: { $value }. To see it: allod bill show { $document }
letter-recipient-ask = Write to this address?
letter-from-document = From your { $peer } document of { $day }
