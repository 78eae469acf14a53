## Errors.

invite-needs-code = An invitation lasts an hour at most. For an email, use a counter code, which works until you withdraw it.{ $account ->
        [0] {""}
       *[other] {" "}Once the customer has connected, set their account with allod peer account.
    }
    .try = { $example }
invite-nothing-asked = You gave a purpose but didn’t ask for any details.
    .try = the same command with --ask contact/me/email
cli-not-a-picture = { $file } isn’t a PNG or JPEG image.
    .try = a photo or a screenshot, or paste the text
cli-picture-too-large = The image { $file } is too large.
    .try = a smaller image, or paste the text
cli-no-code = No QR code could be read in { $file } ({ $width } x { $height }).
    .try = a closer photo taken straight on, or paste the text
cli-other-code = The image contains a QR code, but it isn’t an Allod invitation (it starts with "{ $begins }").
    .try = an image of the code that allod peer invite shows
cli-code-too-long = The invitation is too long to fit in a QR code.
    .try = fewer addresses: allod start with one --listen

## Output.

ask-invitation-rest = The end is missing. Enter the rest:{" "}
invite-how = Show this to the other person, or send it to them. They should run: allod peer accept
    It works until { $expires }, as long as this command is running.
invite-unseen = The invitation couldn’t be shown because the output is closed. It has been withdrawn.
    .try = allod peer invite, with its output on the screen or in a file
invite-not-drawn = { $why ->
        [locale] The QR code needs a UTF-8 terminal
       *[size] This window is too small for the QR code
    }: allod peer invite --png FILE
invite-here = This code only works on this computer.
invite-reach-none = To invite someone in another home, you need a relay that’s online: allod relay add URL
invite-reach-relay = Your code includes your relay, so it works from any network.
invite-ways = Do you want to
      1  let other computers reach this one from now on, and show the code
         (public Wi-Fi could recognise it)
      2  enter the company’s code instead
invite-picture = The QR code is in { $file }.
moved-caught-up = It has now received everything that was waiting for it.
moved-not-caught-up = It hasn’t yet confirmed everything that was waiting for it.
    .try = allod peer show { $peer }
pairing-by-code = Anyone can print a code or stick one over another. Connecting doesn’t lend anything. Any request for details will wait for you to respond.
invitations-cancelled = All open invitations have been cancelled.
invitation-state-open = open
invitation-state-used = used
invitation-state-expired = expired
invitation-state-cancelled = cancelled

## The page, for somebody who scanned a counter code.

accept-address-only-for-order = --address is only for a web shop’s checkout. Nothing was sent.
    .try = the same command without it
accept-order-needs-lend = This is the checkout of { $site }, which needs an address for your order. Nothing was sent.
    .try = allod peer accept --lend with the same link
accept-order-ask = Send this order to { $address }?
accept-order-also = { $peer } also gets { $things }.
accept-order-type = Type this only at { $site }, with { $town } as your town.
loan-column-parcel = Parcel code
loan-column-order = Order
