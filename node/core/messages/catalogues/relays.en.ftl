## Errors.

relays-too-many = You already use { $most } relays, which is the limit.
    .try = allod relay list
relays-no-such = { $relay } isn’t one of the relays you added. A relay that only came from an invitation is used until that connection ends.
    .try = allod relay list
node-relays-bad-address = That isn’t a relay address. Use the name of a website, with nothing after it.
    .try = allod relay add relay.example
node-bad-app = A code can’t open that address. Use an https address without a path, of up to 128 characters, such as https://app.example.
    .try = allod admin app https://app.example
node-relays-bad-proxy = That isn’t a proxy address. It must start with socks5://, http:// or https://, and special characters in the password must be encoded with %.
    .try = allod relay add relay.example --proxy socks5://127.0.0.1:9050
relays-no-proxy = You don’t use a proxy for { $relay }.
    .try = allod relay list
node-relays-bad-selling = { $what ->
    [category] The categories are energy, phone, insurance, bank, home, moving, vehicles, travel, shopping and other.
    [area] An area is a country such as FR, or a region such as FR-69. You can list up to 32.
   *[both] Say both what you sell and where.
 }
    .try = allod relay add relay.example --sell energy --area FR
node-relays-needs-domain = Only companies with a verified website can sell at a market, and you don’t have one at the moment.
    .try = allod admin domain prove --help
node-relays-elsewhere = The relay at { $relay } says that its address is { $own }.
    .try = allod relay add { $own }
node-relays-not-agreed = This invitation goes through { $relays }, which Allod will only contact if you agree.
    .try = allod peer accept asks you; a program lists it under "relays" in its request
node-relays-inviter-silent = No one responded, either directly or through { $relays }.
    .try = check that their Allod is open and their code is still valid, and that this computer is online
node-relays-code-silent = No one responded to this code, either directly or through { $relays }. The company may have replaced it, or may be offline.
    .try = ask the company for its current code; if this is it, check that you’re online and try again later
node-relays-inviter-needs = No one responded at the addresses in this invitation. They only work on the same network, so you need a relay to connect two computers behind routers.
    .try = check that they’re still running allod peer invite; if they’re on another network, ask them to run allod relay add URL and invite you again
node-relays-inviter-closed = No one responded. This invitation only works on the computer that made it, because their Allod doesn’t accept connections from other computers.
    .try = ask them to run allod peer invite without --yes, and to let other computers reach theirs; if they’re on another network, they first need: allod relay add URL
node-relays-code-closed = No one responded. This code only works on the company’s own computer, because it names no address that other computers can reach.
    .try = tell the company; allod doctor shows it how to let others reach it, and it then needs a new code
node-relays-code-needs = No one responded at the address in this code. It only works on the company’s own network, so the company needs a relay to be reached from anywhere else.
    .try = use the company’s Wi-Fi, or tell the company
node-relays-not-allowed = Allod won’t contact { $relay }, because someone else suggested it and it doesn’t have a public address.
    .try = if you trust it: allod relay add { $relay }
node-relays-unreachable = The relay { $relay } didn’t respond.
    .try = check its address and your connection, then try again
node-relays-not-one = The server at { $relay } isn’t a relay that this version of Allod can use.
    .try = check the address with whoever gave it to you
node-relays-limit = The relay { $relay } refused this because one of its limits has been reached.
    .try = try again tomorrow, or use another relay: allod relay add URL
node-relays-unproven = The relay { $relay } refused this because it couldn’t verify your website.
    .try = allod admin domain
node-relays-banned = The operator of the relay { $relay } has banned this.
    .try = ask them why, or use another relay: allod relay add URL
node-relays-lacks = The relay { $relay } has nowhere to deliver this. The other side may have left, or the relay’s market may not cover this category and country.
    .try = allod relay list
node-relays-over = The relay { $relay } says that this quote request or offer has ended.
    .try = check the list again
node-relays-refused = The relay { $relay } didn’t accept this message.
    .try = check this computer’s clock, and that Allod is up to date: allod doctor
node-relays-failed = Something went wrong at the relay { $relay }.
    .try = try again later

## Output.

relays-sees = The relay sees your IP address, the times you’re online and which addresses you talk to. It can’t read what you lend.
relays-added = You’re now using { $relay }. Others can reach you through it when they can’t reach you directly.
relays-added-selling = You’re now selling at { $relay }. To see its quote requests: allod quote received
relays-removed = { $relay } is no longer one of your relays.
relays-still-read = Allod still collects messages there from { $peers } while their loans run, so that they can take them back.
relays-unheard = You may have missed something taken back there by { $peers }. Don’t use their data until they’re back in touch.
relays-offered = Can also be reached at { $relay }
relays-offered-why = It helps if another way fails.
relays-offered-line = { $peer } can also be reached at { $relay }, which you don’t use yet.
    .try = allod relay follow { $peer }
relays-follow = Use it
relays-follow-ask = Contact { $relay } to reach { $peer }?
relays-followed = You now also reach { $peer } through { $relay }.
relays-follow-none = { $peer } hasn’t named a relay that is new to you.
    .try = if you can’t reach them, ask them for a new code, then: allod peer accept --moved { $peer }
relays-two = Use two relays. With only one, you won’t learn that customers have taken their data back if it fails or loses its messages.
relays-lost-peer = The relay { $relay } has lost messages or gone offline. { $peer } may have taken something back without your knowing.
    .try = don’t use their data until they’re back in touch
event-mailbox-lost = the relay { $id } has lost its messages from { $peer }, who may have taken something back
relays-cut-off = It was the only relay you shared with { $peers }. Unless you can reach each other directly, nothing will get through until you add it again.
relays-cut-off-lent = Warning: { $peers } may still be able to read what you lent until it expires, even if you take it back.
relays-removed-selling = Your offers will stay at that relay’s market until they expire, but you won’t know if someone chooses one there. To withdraw them, add the relay again first.
relays-by-invitation = { $relay } is only used to reach { $peers }, until you disconnect (allod peer forget) and they’ve been told.
relays-none = You aren’t using any relays. You need one to connect two computers behind routers, or to get offers from companies you don’t know: allod relay add URL
relays-suggested = This version of Allod recommends { $relay }
relays-answers = responding
relays-silent = not responding
relays-logged-in = Allod now contacts { $relay } through its proxy.
relays-online = online, through a relay
relays-reach-direct = You have a public address, so others can reach you directly unless a firewall blocks them.
relays-reach-relay = Others reach you through a relay when they can’t reach you directly.
relays-reach-none = No one outside your own network can reach you. You can still contact companies. To connect to another home, you need a working relay.
relays-reach-none-shop = Customers outside your own network can’t reach you. You need a public address or a working relay.

## The page.

page-relays-title = Relays
page-relays-link = See your relays
page-relays-lead = They pass on sealed messages and list offers. You can use up to three.
relays-what = A relay is a website that passes on sealed messages when two computers can’t reach each other. It may also host a market, which lists quote requests and offers.
page-relays-none = You haven’t added any relays.
page-relays-by-invitation = Only used to reach { $peers }
page-relays-sells = Selling { $things } in { $areas }
page-relays-offline = Not responding
page-relays-online = Responding
page-relays-through = Contacted only through { $proxy }
page-relays-remove = Stop using it
page-relays-add = Add a relay
page-relays-address = Relay address
page-relays-replaces = Adding a relay again replaces all its settings.
page-relays-selling = Sell there too
page-relays-selling-needs = To sell, you need a verified site.
page-relays-what = What you sell
page-relays-where = Where you sell, such as FR or FR-69, FR-38
page-relays-proxy = Use a proxy, such as Tor
page-relays-proxy-address = Proxy address
page-relays-proxy-how = For Tor, use socks5://127.0.0.1:9050. The relay then sees the proxy’s address instead of yours.
page-relays-proxy-again = Enter the proxy address again too.
page-relays-login = The proxy’s user name and password
page-relays-login-why = Backups hold no passwords. Allod won’t contact this relay until { $proxy } has its login again.
page-relays-login-how = Put a colon between them, as in ana:secret.
page-relays-sees = The relay sees your IP address, when you’re online and who you contact, but not what is lent.
page-relays-do = Contact and use this relay
page-relays-needed = To connect from another network, you need a relay.
page-relays-needed-shop = Customers outside your network can’t reach you, and you won’t know when they take data back. You need a public address or a relay.
page-relays-via-direct = Connected directly.
page-relays-via-relay = Connected through a relay.
page-relays-between = If you can’t reach each other, you both need the same relay.
page-relays-accept-title = { $count ->
    [one] Use this relay?
   *[other] Use these relays?
    }
page-relays-accept-lead = Carries sealed messages. Sees your IP address and who you contact.

## Help.

help-relay = Add, list or run relays, which carry sealed messages and may host a market
help-relay-more = { relays-what } Relays are optional, and you can use up to three.
help-relay-add = Add a relay, after telling you what it will see; if you already use it, replace its options
help-relay-add-url = Its address, from an organisation or a friend
help-relay-add-sell = What your company sells at this relay’s market, once its website is verified: energy, phone, insurance, bank, home, moving, vehicles, travel, shopping or other
help-relay-add-area = Where you sell: a country (FR) or a region (FR-69); can be repeated
help-relay-add-no-proxy = Stop using the proxy that it has. It then sees your IP address
help-relay-add-proxy = Contact it only through this proxy, such as Tor’s socks5://127.0.0.1:9050. A password typed here stays in your shell’s history
help-relay-remove = Stop using a relay
help-relay-remove-url = An address listed by allod relay list
help-relay-follow = Use the relays that a company has newly named, for that company alone
help-relay-follow-peer = Its name in allod peer list
help-relay-login = Give a relay’s proxy its user name and password, such as after a restore
help-relay-login-url = An address listed by allod relay list
help-relay-login-login-file = Read USER:PASSWORD from this file instead of asking
help-relay-lost = List the customers whose messages a relay has lost, and who haven’t been in touch since
help-relay-list = List your relays and whether they’re responding

## What is sold at a relay, and why one fails.

quote-requests-category-energy = Energy
quote-requests-category-phone = Phone and internet
quote-requests-category-insurance = Insurance
quote-requests-category-bank = Banking
quote-requests-category-home = Home
quote-requests-category-moving = Moving house
quote-requests-category-vehicles = Vehicles
quote-requests-category-travel = Travel
quote-requests-category-shopping = Shopping
quote-requests-category-other = Other
node-quote-requests-relay-of-peer = Your quote request can’t go to any market: { $relay } is part of { $peer }’s website, and { $peer } knows you.
    .try = add another relay that hosts a market: allod relay add URL
page-relays-accept-more = Continuing accepts this relay, also for later codes. A company’s website, if its code names one, sees your IP address too.
page-relays-accepted = Accepted for codes
page-relays-ask-again = Ask again
page-relays-will-ask = The next code that names this relay will need your agreement again.
relays-company-key = For more customers, ask a relay’s operator to give an allowance to your key: { $name }
page-relays-allowance = Allowance for { $count ->
    [one] one customer
   *[other] { $count } customers
 }
