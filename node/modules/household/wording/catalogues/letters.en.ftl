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
letter-over-allod = This only works for letters, and that request was sent through Allod.
    .try = allod letter show { $id }
letter-warn-tenancy = You must move out by the last day, and you pay rent until then. If other people signed the tenancy agreement too, this notice may not be enough to end it.
letter-warn-move-energy = This letter ends the supply at your old address. Take meter readings on the day, and arrange a contract for your new home.
letter-company-first = In the UK, you complain to the company first. After that: { $authority }.
letter-foreign = Allod doesn’t know the law in your country. The law in this letter may not apply to you or to { $peer }.
letter-guessed = Allod guessed this recipient. Check it on the { $peer } website, or a stranger could get your details.
letter-earlier-sent = You sent { $peer } such a request on { $day } ({ $id }), and it’s still open. A second one gets its own deadline.
letter-earlier-draft = You already wrote { $peer } a request of this kind on { $day } ({ $id }). It hasn’t been sent yet.
letter-no-recipient = Allod has no address for { $peer }. Look on a bill, or on the privacy page of its website.
letter-law-note = Law used: { $law }, as of { $day }. This is not legal advice.
letter-law-eu = European Union
letter-law-fr = France
letter-law-uk = United Kingdom
letter-law-california = California
letter-rule-source = Source: { $cite }, version dated { $version }. It may have changed since. This is not legal advice.
letter-unchecked = Allod hasn’t checked the law for this kind of contract where you live. Your contract says how much notice to give and how to send it.
letter-unchecked-tenancy = Allod hasn’t checked the law on tenancies where you live. Your tenancy agreement says how much notice to give. To be safe, send a signed letter on paper and get proof of delivery.
letter-cites-nothing = The letter doesn’t cite any law. This is not legal advice.
letter-ends-if-today = If your notice arrives today, the contract will probably end on { $day }.
letter-ends-likely = The end date is probably { $day }.
letter-ended-likely = It probably ended on { $day }.
letter-ends-said = The end date is { $day }.
letter-ends-unknown = Allod can’t work out the end date. You’ll find it in your contract or in the reply.
letter-step-by-button = You cancelled it online
letter-step-by-insurer = Your new insurer gave notice
letter-counted-received = The time limit runs from { $day }, when your letter arrived.
letter-counted-sent = The time limit runs from { $day }, when you sent your letter.
letter-counted-post = The time limit runs from { $day }: Allod allows { $post } days for the post.
letter-confirm-by = { $peer } must confirm by { $day } that it has received your request.
letter-extendable = { $peer } may take until { $day } if it tells you why before the deadline.
letter-pause-restarts = If it asked for proof of identity, the month starts again: enter the date it received the proof as the date your letter arrived.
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
letter-mail-unknown = On { $day }, Allod started sending it to { $address } but got no confirmation. It counts as not sent, and will only be sent again if you say so.
letter-mail-bounced = The email you sent on { $day } couldn’t be delivered to { $address }, so it counts as not sent. Check the address, or send it another way.
letter-own-is-sent = You replied to { $to }
letter-own-is-bounced = Your reply to { $to } bounced
letter-own-is-in-doubt = Your reply to { $to } may not have been sent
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
