## Output.

code-how = Print this code. Anyone can use it to connect with you, and you don’t need to confirm.
    It works until you withdraw it: allod code remove { $id }
code-reach-internet = It contains a public address. Allod hasn’t checked that this leads to you, so test the code from another network before you print it.
code-reach-relay = It works from any network through your relay. While your Allod is stopped or locked, loans wait there for you. After two weeks without you, the code takes no new customers.
code-reach-network = It only works on your own network. To use a code in a letter, create a new one after allod relay add URL, or after setting a public address (allod admin reach --help).
code-reach-computer = It only works on this computer. Run allod doctor to see how to let others reach you, then create a new code.
code-reach-nowhere = Allod no longer gives out the addresses in this code, so it may not work any more. Create a new one.
code-replaced = Take down the old codes, and print the new ones: allod code show ID --png code.png
code-replaced-publish = The new codes don’t work until you publish the file on { $site } again: allod admin domain > allod.json
code-risk-down = No one can connect with this code right now, because the Allod it leads to is down. It will work again when that Allod is back or a standby takes over.
## Errors.

code-none-to-draw = You don’t have a counter code yet.
    .try = allod code add --ask contact/me/email --purpose delivery --png code.png
code-which = You have several counter codes, so you need to choose one.
    .try = allod code show { $id } --png code.png

## Output.

page-code-reach-relay = Any network
code-from-relay = through a relay
code-replace-ask = Your printed codes and open invitations through a relay will stop working. New customers whose loans haven’t reached you must scan again. Replace all counter codes?
code-replaces = { $new } replaces { $old }.
code-replaced-none = The counter has new keys. You have no codes to print.
code-risk-unfiled = One of your relays isn’t accepting your codes, so customers may not be able to use them. Check this computer’s date and time, and that the relay is running.
code-risk-one-computer = This code is missing an address that Allod now gives out. If that’s your standby’s address, no one can use the code while the standby is serving. A new code would include them all.
code-only-unfiled = a relay isn’t accepting it
code-only-down = its shard is down
code-only-one-computer = missing an address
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
app-code-opens = A phone’s camera opens it in { $app }.
app-page-set = Set the app address
