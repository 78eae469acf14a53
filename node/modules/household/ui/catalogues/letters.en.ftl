letter-needs-kind = Say what kind of contract it is: subscription, phone, energy, insurance (car or home), health, tenancy, furnished or other.{ $has-guess ->
    [yes] { " " }From your payments to { $peer }, Allod guesses: { $guess }.
   *[no] { "" }
 }
    .try = the same command with --kind KIND
letter-none-written = You cancelled this contract without a letter.
    .try = allod letter show { $id }
letter-earlier-open = Your request of { $day } is still open: { $what }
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
letter-rule-read = Read the law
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
letter-ends-correct = Correct the end date
letter-goes-on = I’m keeping the contract
letter-goes-on-hint = Allod will treat it as active again. { $peer } won’t be told, and may still cancel it.
letter-next-send = Letter ready to send
letter-next-resume = Waiting for your reply
letter-next-remind = No reply yet
letter-next-complain = A complaint is ready ({ $to })
letter-next-inquire = Ask for an update ({ $to })
letter-next-reply = Reply expected by { $day }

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
help-letter-ends = Record the end date of a contract you cancelled
help-letter-ends-day = The end date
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

## Sending through the email account.

help-letter-send = Show the letter that’s waiting and send it from your email account
help-letter-send-from = The email account to send from, if you have several
help-letter-send-again = Send it even though it may already have been sent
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
letter-own-confirm = Confirm the address

letter-replies = Emails
letter-replies-full = Allod only keeps a few replies per request. Check your email account for later ones.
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
letter-number-on-bill = Your bill gives the customer number { $value }. To see it: allod bill show { $document }
letter-recipient-on-bill = Your bill gives this address: { $value }. To see it: allod bill show { $document }
letter-recipient-ask = Write to this address?
