## Errors.

code-only-companies = Only a company can have a counter code.
    .try = for a single-use invitation: allod peer invite
code-too-many = You already have { $most } counter codes. That’s the limit.
    .try = allod code list, then allod code remove with one you no longer use
code-not-found = You don’t have a counter code with the id { $id }.
    .try = allod code list
code-withdrawn = The company has withdrawn this code.
    .try = ask the company for its current code
code-unknown-there = This code leads nowhere. The company may have switched it off, or replaced it.
    .try = ask the company for its current code
code-not-proved = The response to this code wasn’t signed by the company that created it.
    .try = another network, or ask the company for its current code
code-needs-check-in = This is a company’s counter code, not an invitation.
    .try = allod peer accept with the same code
opening-unanswered = { $peer } hasn’t responded to your first scan yet, so this invitation can’t link your account.
    .try = the same invitation once you have a number from the company
card-key-unproven = { $peer } hasn’t confirmed to you that this code is theirs. Nothing was lent.
    .try = again in a moment; if it still fails, tell the staff
opening-may-be-lost = { $peer } never answered your first scan, and hasn’t confirmed that this code is theirs. Nothing more was lent.
    .try = ask the staff; if they have printed new codes: allod peer forget { $peer }, then the same command again
card-expired = { $peer } hasn’t renewed this code for too long. Nothing was sent.
    .try = again once the company’s Allod has been online
code-outdated = { $peer } no longer uses this code. Nothing was sent.
    .try = ask the company for its current code
code-not-of-site = { $site } doesn’t confirm that this code is theirs. Nothing was sent.
    .try = ask the company for its current code; if this is it, the company needs to update its website
checkout-unverified = The shop’s website doesn’t confirm this checkout, or didn’t answer. Nothing was sent.
    .try = go back to the shop and type your address
checkout-needs-address = An order needs a name and a whole address. Nothing was sent.
    .try = lend both, or go back to the shop and type your address
order-needs-address = Allod doesn’t know where order { $order } goes, so you have to choose its address. Nothing was sent.
    .try = the same command with --address contact/me for your home, or with a saved address
checkout-needs-recipient = This address has no recipient’s name for the label. Nothing was sent.
    .try = allod set { $record }/recipient NAME
checkout-terms-unsigned = { $peer } hasn’t signed your terms, and an order can’t wait for that. Nothing was sent.
    .try = accept the shop’s terms, or go back to the shop and type your address
checkout-not-sent = Your address didn’t get through to the shop, so Allod has taken it back. It won’t be sent later.
    .try = again, or go back to the shop and type your address
order-is-fixed = This loan belongs to an order, whose address can’t be swapped for another.
    .try = ask the shop to change or cancel the order
code-silent = There was no response from the address in this code.
    .try = check that this computer is online; if it is, tell the company
code-busy = The company can’t take new customers right now.
    .try = again later, or tell the company
code-none-to-draw = You don’t have a counter code yet.
    .try = allod code add --ask contact/me/email --purpose delivery --png code.png
code-which = You have several counter codes, so you need to choose one.
    .try = allod code show { $id } --png code.png

## Output.

code-how = Print this code. Anyone can use it to connect with you, and you don’t need to confirm.
    It works until you withdraw it: allod code remove { $id }
code-reach-internet = It contains a public address. Allod hasn’t checked that this leads to you, so test the code from another network before you print it.
code-reach-relay = It works from any network through your relay. While your Allod is stopped or locked, loans wait there for you. After two weeks without you, the code takes no new customers.
page-code-reach-relay = Any network
code-from-relay = through a relay
code-reach-network = It only works on your own network. To use a code in a letter, create a new one after allod relay add URL, or after setting a public address (allod admin reach --help).
code-reach-computer = It only works on this computer. Run allod doctor to see how to let others reach you, then create a new code.
code-reach-nowhere = Allod no longer gives out the addresses in this code, so it may not work any more. Create a new one.
code-no-phones = Phones can’t use this code. They need one that was created after you added a relay.
code-dead-for-phones = Phones can no longer use this code, because you’ve removed every relay in it. Print a new one.
code-dead-listed = Phones can no longer use { $codes }, because you’ve removed every relay in { $count ->
    [one] that code
   *[other] those codes
}. Add a relay, then print new codes: allod code add
code-replace-ask = Your printed codes and open invitations through a relay will stop working. New customers whose loans haven’t reached you must scan again. Replace all counter codes?
code-replaces = { $new } replaces { $old }.
code-replaced = Take down the old codes, and print the new ones: allod code show ID --png code.png
code-replaced-none = The counter has new keys. You have no codes to print.
code-replaced-publish = The new codes don’t work until you publish the file on { $site } again: allod admin domain > allod.json
code-risk-unfiled = One of your relays isn’t accepting your codes, so customers may not be able to use them. Check this computer’s date and time, and that the relay is running.
code-risk-down = No one can connect with this code right now, because every shard it leads to is down. It will work again when one of them is back or a standby takes over.
code-risk-one-shard = This code only leads to one of your shards. No one can use it while that shard is down, or is served by a standby whose address isn’t in the code. A new code would lead to several shards.
code-risk-one-computer = This code is missing an address that Allod now gives out. If that’s your standby’s address, no one can use the code while the standby is serving. A new code would include them all.
code-only-unfiled = a relay isn’t accepting it
code-only-down = its shards are down
code-only-one-shard = one shard only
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
help-code-add-front = Use this multiaddr instead of Allod’s own, for a host name or load balancer in front of all shards; can be repeated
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
page-code-risk-down = No one can connect with this code right now: every customer group it leads to is down.
page-code-risk-one-group = This code leads to one customer group only, and may not work while that group’s computer is down. A new code would lead to several.
page-code-replace = Replace all codes
page-code-replace-title = Replace all codes?
page-code-replace-why = If someone has copied Allod’s files on this computer, they could pose as you with an old code.
page-code-replace-how = Printed codes and open invitations through a relay stop working. Customers stay connected, but new ones whose loans haven’t reached you must scan again.
page-code-replaced = Your codes have been replaced. Take down the old ones, and print these.
page-code-replaced-publish = Then download allod.json again in Settings, and upload it to your website.
page-code-dead-now = Phones can no longer use the counter code you created on { $day }. Print a new one.
node-code-beyond-phones = A code can’t ask for { $what }, because customers can’t answer that on a phone.
    .try = the same command without it, and allod ask for it once they’re connected
code-too-much-for-phones = This code asks for something that customers can’t answer on a phone. Create a new one.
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
app-page-none = Without an app address, a phone’s camera will open nothing.
app-page-set = Set the app address
help-admin-app = Show or set the address of the phone app that your codes and invitations open
help-admin-app-url = Where customers get Allod, such as https://app.example; choose an independent site
help-admin-app-remove = Remove the address; a phone’s camera then opens nothing
