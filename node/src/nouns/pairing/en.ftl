## Errors.

bad-expiry = An invitation is good for 1 to { $most_s } seconds.
    .try = --expires 10m
connected-already = You and { $peer } are connected already.
    .try = allod peers show { $peer }; if this is someone else, the same with --name and another name
broken-off = The other side stopped before there were words to compare. Perhaps you are connected already.
    .try = allod peers
too-many-open = { $most } invitations or pairings are open, which is the most at once.
    .try = allod invitations cancel
not-an-invitation = This is not an invitation: it begins with "{ $begins }", and an invitation begins with "ALLOD:".
    .try = the text that allod invite shows
invitation-cut = This is the beginning of an invitation; its end is missing.
    .try = copy it whole, or use --image
invitation-damaged = A character of this invitation is wrong.
    .try = copy it again, or use --image
invitation-newer = This invitation was made by a newer Allod (format { $version }).
    .try = a newer Allod here too
invitation-expired = { $seconds ->
    [0] This invitation is not good any more.
    [one] This invitation ended { $seconds } second ago.
   *[other] This invitation ended { $seconds } seconds ago.
 }
    .try = ask the other side to run allod invite again; if it did just now, one of the two clocks is wrong
invitation-used = This invitation was used already. If that was not you, someone else tried.
    .try = ask for a new one, on another channel
invitation-own = This invitation is your own.
    .try = allod accept on the other person's node
inviter-silent = Nobody answered at the addresses in this invitation.
    .try = allod invite running on the other side, and both on a network that joins them
no-address = Nobody outside this computer could use an invitation from it: Allod listens nowhere.
    .try = allod run --listen /ip4/0.0.0.0/tcp/0, or allod accept with the code of the other side
pairing-failed = The other side is not the one that made this invitation, or the connection broke off.
    .try = a new invitation
words-differ = Not paired: you said that the words differ.
    .try = a new invitation, seen on the other person's own screen
other-declined = Not paired: the other person said no.
    .try = a new invitation, if both want it
pairing-timed-out = Not paired: nobody confirmed in time.
    .try = a new invitation, with both people at their screens
pairing-unheard = You confirmed, and { $peer } was not heard in time. It stays pending until it is heard, for 30 days at most.
    .try = allod peers show { $peer }
no-such-pairing = There is no such pairing or invitation.
    .try = allod invitations
pairing-cancelled = Not paired: the invitation was cancelled.
    .try = allod invite
cli-not-a-picture = { $file } is not a PNG or JPEG picture.
    .try = a photo or a screenshot, or paste the text
cli-picture-too-large = { $file } is larger than a picture may be.
    .try = a smaller picture, or paste the text
cli-no-code = No QR code could be read in { $file } ({ $width } x { $height }).
    .try = closer, straighter, or paste the text
cli-other-code = The picture holds a QR code, but not an Allod invitation (it begins with "{ $begins }").
    .try = a picture of the code that allod invite shows
cli-code-too-long = The invitation is longer than a QR code can hold.
    .try = fewer addresses: allod run with one --listen

## Output.

ask-invitation = Invitation (the text that begins with ALLOD:):{" "}
ask-invitation-rest = The end is missing. The rest of it:{" "}
invite-how = Show this to the other person, or send it; there: allod accept
    It is good until { $expires }, while this command runs.
invite-too-small = This window is too small for the QR code: allod invite --png FILE
invite-here = Nobody outside this computer can use this code.
invite-ways = Do you want to
      1  let other computers reach this one from now on, and show them the code
      2  type in the code of the company instead
ask-way = 1 or 2?{" "}
invite-picture = The QR code is in { $file }.
accept-calling = Calling the other side…
pairing-compare = Both screens must show the same words:
pairing-account = This is for the account “{ $account }”. If that is the wrong account, say no.
pairing-with = You are connecting with { $peer }.
pairing-ask = Does the other screen show the same?
pairing-waiting = Waiting until the other person has confirmed too…
pairing-done = You are connected with { $peer }.
pairing-next = Nothing is lent yet. To lend something: allod grant { SHELL($peer) } kind/id/field --purpose PURPOSE
    To ask for something: allod ask { SHELL($peer) } kind/id/field --purpose PURPOSE
pairing-others = { $count ->
    [one] Someone else tried this invitation once.
   *[other] Someone else tried this invitation, { $count } times.
 } If that was not you, ask for a new one on another channel.
invitations-cancelled = All open invitations are cancelled.
no-invitations = There are no invitations.
invitation-state-open = open
invitation-state-used = used
invitation-state-expired = over
invitation-state-cancelled = cancelled

## Events and history.

event-paired = paired with { $peer }
event-pairing = a pairing goes on
log-paired = confirmed the words; calls itself { $name } (unproven)

## Help.

help-invite = Shows an invitation, waits for the other side, and asks whether the words are the same
help-invite-png = Write the QR code to this PNG file
help-invite-svg = Write the QR code to this SVG file
help-invite-expires = How long it is good [else 2m]
help-invite-account = The customer’s account, shown to them before they confirm
help-accept = Accepts an invitation
help-accept-text = The invitation's text, also in several pieces [else it is asked for, or read from stdin]
help-accept-image = A photo or screenshot of the QR code
help-invitations = Recent invitations
help-invitations-cancel = Cancels all that are open
