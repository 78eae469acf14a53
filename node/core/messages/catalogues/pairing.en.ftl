## Errors.

bad-expiry = An invitation can last from 1 to { $most_s } seconds.
    .try = --expires 1h
connected-already = You’re already connected with { $peer }.
    .try = allod peer show { $peer }; if this is someone else, or they no longer know you, the same command with --name and a different name
broken-off = The other side stopped before the six words were shown. You may already be connected.
    .try = allod peer list
too-many-open = You already have { $most } open invitations. That’s the limit.
    .try = allod peer invitation cancel
not-an-invitation = This isn’t an invitation. It starts with "{ $begins }", but invitations start with "ALLOD:".
    .try = the text that allod peer invite shows
invitation-cut = The end of this invitation is missing.
    .try = copy all of it, or use --image
invitation-damaged = There’s a wrong character in this invitation.
    .try = copy it again, or use --image
code-older = This code comes from an earlier Allod, and no longer works.
    .try = ask the company for its new code
invitation-newer = This invitation was made with a newer version of Allod (format { $version }).
    .try = update Allod on this computer
invitation-expired = { $seconds ->
    [0] This invitation has expired.
    [one] This invitation expired { $seconds } second ago.
   *[other] This invitation expired { $seconds } seconds ago.
 }
    .try = ask them to run allod peer invite again; if they just did, check both clocks
invitation-used = This invitation has already been used. If that wasn’t you, someone else tried it.
    .try = ask for a new one, sent a different way
invitation-own = This is your own invitation.
    .try = allod peer accept on the other person’s computer
inviter-silent = There was no response from the addresses in this invitation.
    .try = check that allod peer invite is still running there, and that you can reach their network
moved-not-proved = The computer at the addresses in this invitation didn’t prove that it’s { $peer }. Nothing was changed.
    .try = an invitation that comes from { $peer } itself (a large company must make it on the computer that holds your connection); if it has lost all its data, connect again from scratch: allod peer accept without --moved
moved-silent = There was no response from { $peer } at the addresses in this invitation. Nothing was changed.
    .try = check that this computer is online, and ask { $peer } whether its Allod is running
no-address = No one would be able to use your invitation, because Allod isn’t listening on any address.
    .try = allod doctor, which explains how to fix this, or allod peer accept with the other side’s code
pairing-failed = The connection was lost, or the computer that responded didn’t create this invitation.
    .try = a new invitation
words-differ = Not connected: you said the words don’t match.
    .try = a new invitation, seen on the other person’s own screen
other-declined = Not connected: the other person said no.
    .try = a new invitation, if you both want to connect
pairing-timed-out = Not connected: no one confirmed in time.
    .try = a new invitation, with both people at their screens
pairing-unheard = You confirmed, but { $peer } hasn’t responded yet. Allod will wait for up to 30 days.
    .try = allod peer show { $peer }
no-such-pairing = That invitation doesn’t exist.
    .try = allod peer invitation list
pairing-cancelled = Not connected: the invitation was cancelled.
    .try = allod peer invite

## Output.

ask-invitation = Invitation (the text that starts with ALLOD:):{" "}
ask-way = 1 or 2?{" "}
accept-calling = Connecting…
accept-missed = Allod can’t reach { $peers } at the moment. If this invitation is from one of them, use it with: allod peer accept --moved NAME
moved-how = Allod will look for { $peer } at { $addresses }. No one else can respond as { $peer }.
    Whoever is there will learn that you’re looking for a company you know, but won’t see anything you lend.
moved-ask = Is this invitation from { $peer }?
moved-done = { $peer } has proved its identity at its new address.
pairing-compare = Both screens must show the same words:
pairing-account = This is for the account “{ $account }”. If that’s the wrong account, say no.
pairing-with = You’re connecting with { $peer }.
pairing-ask = Does the other screen show the same words?
pairing-waiting = Waiting for the other person to confirm…
pairing-done = You’re connected with { $peer }.
pairing-next = You haven’t lent anything yet. To lend something: allod lend { SHELL($peer) } contact/me/city --purpose delivery
    To ask for something: allod ask { SHELL($peer) } contact/me/city --purpose delivery
pairing-others = { $count ->
    [one] Someone else tried this invitation once.
   *[other] Someone else tried this invitation { $count } times.
 } If that wasn’t you, ask for a new one, sent a different way.
no-invitations = There are no invitations.

## Events and history.

event-paired = you’re connected with { $peer }
log-paired-by-code = connected using a counter code; calls itself { $name } (not checked)
log-paired = confirmed the words; calls itself { $name } (not checked)

## Help.

help-pair = Connect with a company or a person: accept their invitation, or show yours
help-pair-text = Their invitation, or a link or message containing it; - reads stdin [default: show yours]
help-pair-image = A photo or screenshot of their QR code
help-pair-more = One side shows an invitation, and the other accepts it. For more options, see allod peer invite --help and allod peer accept --help.
help-peer-invite = Show an invitation, so a company or person can connect with you
help-peer-invite-png = Write the QR code to this PNG file
help-peer-invite-svg = Write the QR code to this SVG file
help-peer-invite-expires = How long the invitation works, up to 1h [default: 2m]
help-peer-invite-account = The customer’s account: they see it before they confirm, and you can use it with --about
help-peer-invite-customer = Your own number for the customer, which they never see. It needs --account
help-any-needed = A detail to ask for once you’re connected, such as contact/me/email; can be repeated
help-any-welcome = An optional detail to ask for; can be repeated
help-any-in-return = What they get in return
help-any-lasts = How long you want it for, from the day they connect: 30d, 1y [default: until they take it back]
help-any-own-terms = Your company’s own terms, as named in allod terms list
help-peer-accept = Accept an invitation, or the code at a company’s counter
help-peer-accept-text = The invitation, or a link or message containing it [default: ask, or read stdin]
help-peer-accept-image = A photo or screenshot of the QR code
help-peer-accept-moved = The invitation is from this company, which you already know and which has moved
help-peer-invitation = List or cancel your invitations
help-peer-invitation-list = List your recent invitations
help-peer-invitation-cancel = Cancel all open invitations

## The page, for somebody who scanned a counter code.

page-by-code-title = Connect with { $peer }?
page-check-in-same = Same company as before.
page-check-in-similar = This name resembles { $peer }, which you know. Allod can’t confirm that the two are related.
page-check-in-namesake = Allod can’t confirm that this is the { $peer } you know. Anyone can copy a name.
page-check-in-has = Already lent
page-check-in-has-too = You’ve already lent it { $things }.
page-check-in-has-copy = It already has { $things } from { $day }, without updates.
page-check-in-more = Lend more
page-check-in-here-title = Tell { $peer } you’re here?
page-check-in-here = I’m here
page-check-in-only-here = Just say I’m here
page-check-in-link = Link
page-words-own-account = The account “{ $account }” is mine
page-check-in-own-account = This account is mine, and I asked to link it
page-check-in-nothing-new = Nothing new is lent.
page-invitation-title = Use this invitation?
page-invitation-words = You’ll compare six words next. Connecting doesn’t lend anything.
page-receipt = Your receipt
page-receipt-number = No. { $number }
page-receipt-lent = Lent
page-receipt-to = To
page-receipt-lent-to = Lent to { $peer }
page-receipt-at = Your receipt for { $peer }
page-receipt-received = Received. Scanned: { $when }
page-receipt-relayed = It’s stored at the relay, sealed. You can close Allod.
page-receipt-show = Show this at the counter
page-receipt-waiting = Waiting for { $peer }
page-receipt-still = Still lent
page-receipt-not-lent-yet = Nothing lent yet
page-receipt-terms = Once { $peer } has signed your terms, you can lend by answering its request.
page-receipt-terms-answered = { $peer } has replied to your terms. Review its request to decide.
page-receipt-not-lent = Not lent
page-receipt-request-over = The request from { $peer } ended without a loan.
page-receipt-unanswered = No answer
page-receipt-unanswered-how = { $peer } hasn’t answered for three days. Scan again to check whether your loan is still waiting for it.
page-receipt-unheard = { $peer } hasn’t been told yet.
page-receipt-unconfirmed = Not confirmed yet. It’s waiting at the relay for { $peer }, so you can close Allod.
page-receipt-heard = { $peer } has been told.
page-receipt-given-back = Given back
page-receipt-loan-ended = { $peer } has ended this loan.
page-receipt-disconnected = { $peer } has ended the connection.
page-unproven-title = This code isn’t confirmed
page-unproven = It claims to be from { $peer }, which hasn’t confirmed it to you. It could be someone else’s, so you can’t lend with it.
page-unproven-how = A message from { $peer } may confirm it. If not, tell the staff.
page-unsent = Not sent yet
page-unsent-open = Keep Allod open.
page-unsent-how = It will send as soon as it gets through.
check-in-ask = Tell { $peer } that you’re here?
check-in-connect-ask = Connect with { $peer }?
check-in-link-ask = Link to the account “{ $account }” at { $peer }?
check-in-link-risk = Whoever uses that account may see what you lend to { $peer }. If someone else sent you this, say no.
check-in-account-not-agreed = This invitation would link you to the account “{ $account }” at { $peer }. Nothing was sent, because you haven’t said that it’s yours.
    .try = open the invitation again and confirm the account, or name it with --account
look-alike-label = “{ $label }” has characters that only look like ordinary ones, so it could pass for another customer’s account or number.
    .try = an account or a number in one alphabet, without such characters
account-cannot-be-shown = This account has an invisible character or a quotation mark, so a customer could mistake it for their own.
    .try = an account without such characters
pairing-account-not-agreed = This invitation is for the account “{ $account }”. You weren’t connected, because you haven’t said that it’s yours.
    .try = ask for a new invitation and confirm the account, or name it with --account
customer-needs-account = An invitation with a customer number must also name an account, so that the customer can see whose it is.
    .try = the same command with --account and a label that they know, such as their login
help-peer-accept-account = Your account at the company, if the invitation names one
check-in-here = { $peer } knows that you’re here. Nothing new was lent.
check-in-lent = { $peer } has received what you lent.
check-in-relayed = Waiting at the relay for { $peer }, which hasn’t received it yet. You don’t need to stay online.
check-in-unsent = Not sent to { $peer } yet. Allod keeps trying while it’s running.
check-in-known-already = This code is from { $peer }, and you’re already connected.
    .try = the same command without --name
check-in-not-lent = Nothing was lent to { $peer }.
check-in-awaiting-terms = Nothing is lent yet, because { $peer } has to sign your terms first. Once it has, answer its request: allod request list
check-in-terms-answered = Nothing is lent yet. { $peer } has replied to your terms, so you can answer its request: allod request list
check-in-unanswered = { $peer } hasn’t answered for over three days, but may still receive what you sent. If it has a new code, scan that one.
check-in-given-back = { $peer } didn’t accept this. It may have withdrawn the code.
check-in-receipt = Show this at the counter: No. { $number }
check-in-lacks = { $peer } also asks for { $selectors }. To lend that, run allod peer accept --lend with the same code.
check-in-no-value = Nothing was lent, because you haven’t filled in { $missing }.
    .try = allod set PATH=VALUE, or scan the code on the page: allod open
check-in-terms-differ = Nothing was lent, because { $peer } has different terms from yours.
    .try = the same command with --their-terms, to sign them
check-in-may-be-impostor = Nothing was lent, because { $peer } may be posing as someone else.
    .try = the same command without --yes, to check before you decide
check-in-needs-words = You have to compare six words before you can lend with this invitation.
    .try = the same command without --lend, then allod request list
help-peer-accept-lend = Also lend the details that the code requires, after showing them
help-peer-accept-their-terms = Sign the company’s own terms, if the code has any
help-peer-accept-address = At a web shop’s checkout: the saved address that the order goes to, in place of your home
accept-order-reads = { $peer } reads the address for the label, until { $day }.
accept-order-code = Your parcel code is { $code }.
accept-order-back = Or open this link in the tab of your order:
loan-order-removed = Its Allod has removed your address for this order.
loan-order-invoiced = An invoice keeps your name and address for as long as tax law requires.
no-preview = This invitation has no request to show before you connect.
    .try = allod peer accept with the same invitation
preview-damaged = This request can’t be read.
    .try = scan the code again
words-needed = You aren’t connected with this company yet, so you need to compare six words first.
    .try = allod peer accept with the same invitation
check-in-failed = This request from { $peer } is out of date. Nothing was lent.
    .try = scan its code again
log-checked-in = scanned a code or an invitation
log-paired-nameless = connected without giving a name
log-profile-nameless = changed addresses
event-checked-in = { $peer } has scanned your code or invitation
event-served = Customers were taken off the counter’s queue
event-check-in = your answer to { $peer } has moved on
page-returning = They’re already your customer. The words are on their receipt.
page-returning-same = { $peer } was already your customer, and keeps any customer number they had.
