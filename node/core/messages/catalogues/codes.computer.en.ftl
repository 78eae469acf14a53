## Errors.

code-none-to-draw = You don’t have a counter code yet.
    .try = allod code add --ask contact/me/email --purpose delivery --png code.png
code-which = You have several counter codes, so you need to choose one.
    .try = allod code show { $id } --png code.png

## Output.

page-code-reach-relay = Any network
code-from-relay = through a relay
code-dead-listed = Phones can no longer use { $codes }, because you’ve removed every relay in { $count ->
    [one] that code
   *[other] those codes
}. Add a relay, then print new codes: allod code add
code-replace-ask = Your printed codes and open invitations through a relay will stop working. New customers whose loans haven’t reached you must scan again. Replace all counter codes?
code-replaces = { $new } replaces { $old }.
code-replaced-none = The counter has new keys. You have no codes to print.
code-risk-unfiled = One of your relays isn’t accepting your codes, so customers may not be able to use them. Check this computer’s date and time, and that the relay is running.
code-risk-one-computer = This code is missing an address that Allod now gives out. If that’s your standby’s address, no one can use the code while the standby is serving. A new code would include them all.
code-only-unfiled = a relay isn’t accepting it
code-only-down = its shard is down
code-only-one-computer = missing an address
code-not-drawn = { $why ->
        [locale] The QR code needs a UTF-8 terminal
       *[size] This window is too small for the QR code
    }: add --png FILE
code-removed = The code has been withdrawn. Anyone who scans it will be told, and customers who already used it stay connected.
code-none = You don’t have a counter code. To create one: allod code add --ask contact/me/email --purpose delivery
code-column-id = Code
code-column-asks = Asks for
code-column-reach = Address
code-from-internet = public
code-from-network = this network only
code-from-computer = this computer only
code-from-nowhere = no longer yours

## Help.

help-code = Add, list, show or remove the QR codes that customers scan at your counter
help-code-list = List your codes
help-code-add = Create a code, with the request for details sent to everyone who uses it
help-code-add-front = Use this multiaddr instead of Allod’s own, for a host name or load balancer in front of it and its standbys; can be repeated
help-code-show = Show a code again
help-code-remove = Withdraw a code
help-code-replace = Replace every code with a new one, if someone may have had access to your Allod, or has a backup and your 24 words
help-any-code = The id of a counter code, or its first few characters
help-code-png = Write the QR code to this PNG file
help-code-svg = Write the QR code to this SVG file

## The page.

page-code-lead = With a relay, customers can lend while Allod is off or locked, and you see it when you’re back.
page-code-made = Created { $day }
page-code-picture = Code for customers to scan
page-code-as-text = Show as text
page-code-print = Print sign
page-code-another = New code
page-code-reach-internet = Test it from another network before you print it.
page-code-reach-network = It only works on your own network. Elsewhere, customers can’t connect or take details back. <a href="/settings/reach">Set up access</a>, then create a new code.
page-code-reach-computer = It only works on this computer. <a href="/settings/reach">Set up access</a>, then create a new code.
page-code-reach-demo = This code only works inside the demo, so your phone can’t use it.
page-code-reach-nowhere = Its address is no longer in use, so it may not work. Create and print a new code.
page-code-lasts = Lasts
page-code-days = { $count ->
    [one] One day
   *[other] { $count } days
 }
page-code-make = Create code
page-code-added = Your code is ready.
page-code-print-how = Check now and then that no one has stuck another code over it.
page-code-withdraw-title = Withdraw this code?
page-code-withdraw-how = Every printed copy stops working, for good. Customers who used it stay connected.
page-code-withdrawn = The code has been withdrawn.
page-code-risk-down = No one can connect with this code right now: the Allod it leads to is down.
page-code-replace = Replace all codes
page-code-replace-title = Replace all codes?
page-code-replace-why = If someone has copied Allod’s files on this computer, they could pose as you with an old code.
page-code-replace-how = Printed codes and open invitations through a relay stop working. Customers stay connected, but new ones whose loans haven’t reached you must scan again.
page-code-replaced = Your codes have been replaced. Take down the old ones, and print these.
page-code-replaced-publish = Then download allod.json again in Settings, and upload it to your website.
page-code-no-camera = No camera link
page-code-opens = Camera opens
page-code-sheet-address = Scan to lend us your address
page-code-sheet-details = Scan to lend us your details
page-code-sheet-connect = Scan to connect with us
page-code-sheet-opens = Opens { $app }
page-code-sheet-in-allod = With the Allod app
app-none = No app address is set, so a phone’s camera will open nothing. To set one: allod admin app URL
app-opens = Your codes and invitations open { $app }
app-code-opens = A phone’s camera opens it in { $app }.
app-print-again = Codes that you’ve already printed don’t change, so print them again.
app-page-title = App address
app-page-why = Your codes and invitations open Allod at this address. Without one, a phone’s camera opens nothing.
app-page-label = Where customers get Allod
app-page-trust = Use the one that other shops near you use, not your own site or your relay’s. Whoever provides the app could read what customers keep in it.
app-page-saved = Your codes and invitations now open this app.
app-page-set = Set the app address
help-admin-app = Show or set the address of the phone app that your codes and invitations open
help-admin-app-url = Where customers get Allod, such as https://app.example; choose an independent site
help-admin-app-remove = Remove the address; a phone’s camera then opens nothing
