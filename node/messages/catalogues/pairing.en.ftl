## Errors.

bad-expiry = An invitation can last from 1 to { $most_s } seconds.
    .try = --expires 10m
connected-already = You and { $peer } are connected already.
    .try = allod peers show { $peer }; if this is someone else, or they no longer know you, the same with --name and another name
broken-off = The other side stopped before the six words were shown. Perhaps you are connected already.
    .try = allod peers
too-many-open = You already have { $most } open invitations. That is the limit.
    .try = allod invitations cancel
not-an-invitation = This is not an invitation: it begins with "{ $begins }", and an invitation begins with "ALLOD:".
    .try = the text that allod invite shows
invitation-cut = The end of this invitation is missing.
    .try = copy it whole, or use --image
invitation-damaged = A character of this invitation is wrong.
    .try = copy it again, or use --image
invitation-newer = This invitation was made by a newer Allod (format { $version }).
    .try = a newer Allod here too
invitation-expired = { $seconds ->
    [0] This invitation has expired.
    [one] This invitation expired { $seconds } second ago.
   *[other] This invitation expired { $seconds } seconds ago.
 }
    .try = ask them to run allod invite again; if they just did, check both clocks
invitation-used = This invitation was used already. If that was not you, someone else tried.
    .try = ask for a new one, sent in another way
invitation-own = This invitation is your own.
    .try = allod accept on the other person's computer
inviter-silent = Nobody answered at the addresses in this invitation.
    .try = check that allod invite is still running there, and that you can reach their network
moved-not-proved = The computer at the addresses in this invitation did not prove that it is { $peer }. Nothing was changed.
    .try = an invitation that comes from { $peer } itself (a large company must make it on the computer that has you); if it has lost all its data, connect anew: allod accept without --moved
moved-silent = Nobody answered for { $peer } at the addresses in this invitation. Nothing was changed.
    .try = check that this computer is online, and ask { $peer } whether its Allod is running
no-address = Nobody could use your invitation, because Allod is not listening on any address.
    .try = allod doctor, which says how to listen, or allod accept with the code of the other side
pairing-failed = The connection broke, or the computer that answered did not make this invitation.
    .try = a new invitation
words-differ = Not connected: you said that the words differ.
    .try = a new invitation, seen on the other person's own screen
other-declined = Not connected: the other person said no.
    .try = a new invitation, if both want it
pairing-timed-out = Not connected: nobody confirmed in time.
    .try = a new invitation, with both people at their screens
pairing-unheard = You confirmed, but { $peer } has not answered yet. Allod waits for up to 30 days.
    .try = allod peers show { $peer }
no-such-pairing = There is no such invitation.
    .try = allod invitations
pairing-cancelled = Not connected: the invitation was cancelled.
    .try = allod invite
invite-nothing-asked = You named a purpose, but nothing to ask for.
    .try = the same with --ask contact/me/email
cli-not-a-picture = { $file } is not a PNG or JPEG picture.
    .try = a photo or a screenshot, or paste the text
cli-picture-too-large = The picture { $file } is too large.
    .try = a smaller picture, or paste the text
cli-no-code = No QR code could be read in { $file } ({ $width } x { $height }).
    .try = a closer and straighter photo, or paste the text
cli-other-code = The picture holds a QR code, but not an Allod invitation (it begins with "{ $begins }").
    .try = a picture of the code that allod invite shows
cli-code-too-long = The invitation is longer than a QR code can hold.
    .try = fewer addresses: allod run with one --listen

## Output.

ask-invitation = Invitation (the text that begins with ALLOD:):{" "}
ask-invitation-rest = The end is missing. The rest of it:{" "}
invite-how = Show this to the other person, or send it. They type: allod accept
    It works until { $expires }, while this command runs.
invite-unseen = The invitation could not be shown, because the output is closed. It was withdrawn.
    .try = allod invite, with its output on the screen or in a file
invite-too-small = This window is too small for the QR code: allod invite --png FILE
invite-here = Nobody outside this computer can use this code.
invite-reach-none = For somebody in another home, you need a market that answers: allod market add URL
invite-reach-market = Your code names your market, so it works from any network.
invite-ways = Do you want to
      1  let other computers reach this one from now on, and show them the code
      2  type in the code of the company instead
ask-way = 1 or 2?{" "}
invite-picture = The QR code is in { $file }.
accept-calling = Connecting…
accept-missed = Allod does not reach { $peers } at present. If this invitation is from one of them, use it with: allod accept --moved NAME
moved-how = Allod will look for { $peer } at { $addresses }. Only the real one can answer as { $peer }.
    Whoever is there learns that you look for a company that you know, and nothing that you lend.
moved-ask = Is this invitation from { $peer }?
moved-done = { $peer } has proved who it is at its new address.
moved-caught-up = It has now heard all that was waiting for it.
moved-not-caught-up = It has not yet confirmed all that was waiting for it.
    .try = allod peers show { $peer }
pairing-compare = Both screens must show the same words:
pairing-account = This is for the account “{ $account }”. If that is the wrong account, say no.
pairing-with = You are connecting with { $peer }.
pairing-ask = Does the other screen show the same?
pairing-waiting = Waiting until the other person has confirmed too…
pairing-done = You are connected with { $peer }.
pairing-next = Nothing is lent yet. To lend something: allod grant { SHELL($peer) } contact/me/city --purpose delivery
    To ask for something: allod ask { SHELL($peer) } contact/me/city --purpose delivery
pairing-others = { $count ->
    [one] Someone else tried this invitation once.
   *[other] Someone else tried this invitation, { $count } times.
 } If that was not you, ask for a new one, sent in another way.
pairing-by-code = Anybody can print a code, or stick one over another. Connecting lends nothing, and a request will wait for your answer.
pairing-by-code-ask = Do you want to connect?
pairing-by-code-next = Nothing is lent yet. If it asks for something, you find that with: allod asks
    Before it links you to your account there, it compares these six words with you:
      { $words }
    You find them again with: allod peers show { SHELL($peer) }
invitations-cancelled = All open invitations are cancelled.
no-invitations = There are no invitations.
invitation-state-open = open
invitation-state-used = used
invitation-state-expired = expired
invitation-state-cancelled = cancelled

## Events and history.

event-paired = you are connected with { $peer }
event-pairing = connecting with someone
log-paired-by-code = connected by a counter code; calls itself { $name } (not checked)
log-paired = confirmed the words; calls itself { $name } (not checked)

## Help.

help-invite = Shows an invitation, so that a company or a person can connect with you
help-invite-png = Write the QR code to this PNG file
help-invite-svg = Write the QR code to this SVG file
help-invite-expires = How long the invitation works [default: 2m]
help-invite-account = The customer’s account: they see it before they confirm, and --about takes it
help-invite-customer = Your own number for the customer, which they never see
help-any-needed = Ask for this once you are connected, like contact/me/email; can be repeated
help-any-welcome = Something that they may leave out; can be repeated
help-any-in-return = What they get in return
help-any-lasts = For how long you ask, from the day on which they connect: 30d, 1y [default: until they take it back]
help-any-own-terms = Your company’s own terms, by their name in allod terms
help-accept = Accepts an invitation, or the code at a company’s counter
help-accept-text = The invitation, or a link or a message that holds it [default: ask, or read stdin]
help-accept-image = A photo or screenshot of the QR code
help-accept-moved = The invitation is from this company, which you know and which has moved
help-invitations = Lists your recent invitations
help-invitations-cancel = Cancels all open invitations

## The page, for somebody who scanned a counter code.

page-by-code-title = Connect with { $peer }?
page-by-code-sticker = Anybody can print a code, or stick one over another. Connecting lends nothing, and a request will wait for your answer.
page-by-code-yes = Yes, connect
page-by-code-no = No, don’t connect
page-by-code-nothing-lent = Nothing was lent.
page-by-code-again = Scan a code
