## Errors.

markets-too-many = You already use { $most } markets, which is the limit.
    .try = allod markets
markets-no-such = { $market } isn’t one of the markets you added. A market that only came from an invitation is used until that connection ends.
    .try = allod markets
markets-needs-area = --sell needs --area, which says where you sell.
    .try = allod market add { $market } --sell { $sell } --area { $area }
markets-needs-sell = --area needs --sell, which says what you sell.
    .try = allod market add { $market } --sell { $sell } --area { $area }
node-markets-bad-address = That isn’t a market address. Use the name of a website, with nothing after it.
    .try = allod market add market.example
node-bad-app = A code can’t open that address. Use an https address without a path, of up to 128 characters, such as https://app.example.
    .try = allod app https://app.example
node-markets-bad-proxy = That isn’t a proxy address. It must start with socks5://, http:// or https://, and special characters in the password must be encoded with %.
    .try = allod market add market.example --proxy socks5://127.0.0.1:9050
markets-no-proxy = You don’t use a proxy for { $market }.
    .try = allod markets
markets-no-login = There’s no terminal to ask for the proxy’s user name and password.
    .try = put USER:PASSWORD in a file, then: allod market login { $market } --login-file FILE
node-markets-bad-selling = { $what ->
    [category] The categories are energy, phone, insurance, bank, home, moving, vehicles, travel, shopping and other.
    [area] An area is a country such as FR, or a region such as FR-69. You can list up to 32.
   *[both] Say both what you sell and where.
 }
    .try = allod market add market.example --sell energy --area FR
node-markets-needs-domain = Only companies with a verified website can sell at a market, and you don’t have one at the moment.
    .try = allod domain prove --help
node-markets-elsewhere = The market at { $market } says that its address is { $own }.
    .try = allod market add { $own }
node-markets-not-agreed = This invitation goes through { $markets }, which Allod will only contact if you agree.
    .try = allod accept asks you; a program lists it under "markets" in its request
node-markets-inviter-silent = No one responded, either directly or through { $markets }.
    .try = check that their Allod is open and their code is still valid, and that this computer is online
node-markets-code-silent = No one responded to this code, either directly or through { $markets }. The company may have replaced it, or may be offline.
    .try = ask the company for its current code; if this is it, check that you’re online and try again later
node-markets-inviter-needs = No one responded at the addresses in this invitation. They only work on the same network, so you need a market to connect two homes.
    .try = check that they’re still running allod invite; if they’re on another network, ask them to run allod market add URL and invite you again
node-markets-code-needs = No one responded at the address in this code. It only works on the company’s own network, so the company needs a market to be reached from anywhere else.
    .try = use the company’s Wi-Fi, or tell the company
node-markets-not-allowed = Allod won’t contact { $market }, because someone else suggested it and it doesn’t have a public address.
    .try = if you trust it: allod market add { $market }
node-markets-unreachable = The market { $market } didn’t respond.
    .try = check its address and your connection, then try again
node-markets-proxy-silent = Either your proxy or the market { $market } didn’t respond.
    .try = check both addresses and that the proxy is running, then try again
node-markets-not-one = The server at { $market } isn’t a market that this version of Allod can use.
    .try = check the address with whoever gave it to you
node-markets-limit = The market { $market } refused this because one of its limits has been reached.
    .try = try again tomorrow, or use another market: allod market add URL
node-markets-unproven = The market { $market } refused this because it couldn’t verify your website.
    .try = allod domain
node-markets-banned = The operator of the market { $market } has banned this.
    .try = ask them why, or use another market: allod market add URL
node-markets-lacks = The market { $market } has nowhere to deliver this. The other side may have left, or the market may not cover this category and country.
    .try = allod markets
node-markets-over = The market { $market } says that this quote request or offer has ended.
    .try = check the list again
node-markets-refused = The market { $market } didn’t accept this message.
    .try = check this computer’s clock, and that Allod is up to date: allod doctor
node-markets-failed = Something went wrong at the market { $market }.
    .try = try again later

## Output.

markets-sees = The market sees your IP address, the times you’re online and which addresses you talk to. It can’t read what you lend.
markets-sees-proxy = The market sees your proxy’s IP address, the times you’re online and which addresses you talk to. It can’t read what you lend.
markets-add-ask = Contact { $market } and use it from now on?
markets-added = You’re now using { $market }. Others can reach you through it when they can’t reach you directly.
markets-added-selling = You’re now selling at { $market }. To see its quote requests: allod intents
markets-removed = { $market } is no longer one of your markets.
markets-still-read = Allod still collects messages there from { $peers } while their loans run, so that they can take them back.
markets-unheard = You may have missed something taken back there by { $peers }. Don’t use their data until they’re back in touch.
markets-offered = Can also be reached at { $market }
markets-offered-why = It helps if another way fails.
markets-offered-line = { $peer } can also be reached at { $market }, which you don’t use yet.
    .try = allod market follow { $peer }
markets-follow = Use it
markets-follow-ask = Contact { $market } to reach { $peer }?
markets-followed = You now also reach { $peer } through { $market }.
markets-follow-none = { $peer } hasn’t named a market that is new to you.
    .try = if you can’t reach them, ask them for a new code, then: allod accept --moved { $peer }
markets-two = Use two markets. With only one, you won’t learn that customers have taken their data back if it fails or loses its messages.
markets-lost-peer = The market { $market } has lost messages or gone offline. { $peer } may have taken something back without your knowing.
    .try = don’t use their data until they’re back in touch
event-box-lost = the market { $id } has lost its messages from { $peer }, who may have taken something back
markets-cut-off = It was the only market you shared with { $peers }. Unless you can reach each other directly, nothing will get through until you add it again.
markets-cut-off-lent = Warning: { $peers } may still be able to read what you lent until it expires, even if you take it back.
markets-removed-selling = Your offers will stay at that market until they expire, but you won’t know if someone chooses one there. To withdraw them, add the market again first.
markets-none-own = You haven’t added any markets of your own. To add one: allod market add URL
markets-by-invitation = { $market } is only used to reach { $peers }, until you disconnect (allod forget) and they’ve been told.
markets-none = You aren’t using any markets. You need one to connect two homes, or to get offers from companies you don’t know: allod market add URL
markets-suggested = Included with Allod: { $market }
markets-answers = responding
markets-silent = not responding
markets-needs-login = proxy’s password needed
markets-ask-login = Login for { $proxy }, as USER:PASSWORD:
markets-proxy-kept = It keeps its proxy, { $proxy }. To contact it directly, add it with --no-proxy.
markets-logged-in = Allod now contacts { $market } through its proxy.
markets-column-market = Market
markets-column-state = Status
markets-column-sells = You sell
markets-column-areas = Where
markets-column-proxy = Proxy
markets-online = online, through a market
markets-column-shared = Markets in common
markets-accept-names = This invitation goes through { $count ->
    [one] the market { $markets } if the other side can’t be reached directly. It sees
   *[other] the markets { $markets } if the other side can’t be reached directly. They see
 } your IP address and when you two talk, but not what you lend.
markets-accept-ask = Continue?
markets-reach-direct = You have a public address, so others can reach you directly unless a firewall blocks them.
markets-reach-market = Others reach you through a market when they can’t reach you directly.
markets-reach-none = No one outside your own network can reach you. You can still contact companies. To connect to another home, you need a working market.
markets-reach-none-shop = Customers outside your own network can’t reach you. You need a public address or a working market.

## The page.

page-markets-title = Markets
page-markets-link = See your markets
page-markets-lead = They pass on sealed messages and list offers. You can use up to three.
markets-what = A market is a website that lists quote requests and offers, and passes on sealed messages when two computers can’t reach each other.
page-markets-none = You haven’t added any markets.
page-markets-by-invitation = Only used to reach { $peers }
page-markets-sells = Selling { $things } in { $areas }
page-markets-offline = Not responding
page-markets-online = Responding
page-markets-through = Contacted only through { $proxy }
page-markets-remove = Stop using it
page-markets-add = Add a market
page-markets-address = Market address
page-markets-replaces = Adding a market again replaces all its settings.
page-markets-selling = Sell there too
page-markets-selling-needs = To sell, you need a verified site.
page-markets-what = What you sell
page-markets-where = Where you sell, such as FR or FR-69, FR-38
page-markets-proxy = Use a proxy, such as Tor
page-markets-proxy-address = Proxy address
page-markets-proxy-how = For Tor, use socks5://127.0.0.1:9050. The market then sees the proxy’s address instead of yours.
page-markets-proxy-again = Enter the proxy address again too.
page-markets-login = The proxy’s user name and password
page-markets-login-why = Backups hold no passwords. Allod won’t contact this market until { $proxy } has its login again.
page-markets-login-how = Put a colon between them, as in ana:secret.
page-markets-sees = The market sees your IP address, when you’re online and who you contact, but not what is lent.
page-markets-do = Contact and use this market
page-markets-needed = To connect from another network, you need a market.
page-markets-needed-shop = Customers outside your network can’t reach you, and you won’t know when they take data back. You need a public address or a market.
page-markets-via-direct = Connected directly.
page-markets-via-market = Connected through a market.
page-markets-between = If you can’t reach each other, you both need the same market.
page-markets-accept-title = { $count ->
    [one] Use this market?
   *[other] Use these markets?
    }
page-markets-accept-lead = Carries sealed messages. Sees your IP address and who you contact.

## Help.

help-market = Adds or removes a market, or runs one
help-market-more = { markets-what } Markets are optional, and you can use up to three.
help-market-add = Adds a market, after telling you what it will see; if you already use it, replaces its options
help-market-add-url = Its address, from an organisation or a friend
help-market-add-sell = For a company with a verified website: energy, phone, insurance, bank, home, moving, vehicles, travel, shopping or other
help-market-add-area = Where you sell: a country (FR) or a region (FR-69); can be repeated
help-market-add-no-proxy = Stop using the proxy that it has. It then sees your IP address
help-market-add-proxy = Contact it only through this proxy, such as Tor’s socks5://127.0.0.1:9050. A password typed here stays in your shell’s history
help-market-remove = Stops using a market
help-market-remove-url = An address listed by allod markets
help-market-follow = Uses the markets that a company has newly named, for that company alone
help-market-follow-peer = Its name in allod peers
help-market-login = Gives a market’s proxy its user name and password, such as after a restore
help-market-login-url = An address listed by allod markets
help-market-login-login-file = Read USER:PASSWORD from this file instead of asking
help-market-lost = Lists the customers whose messages a market has lost, and who haven’t been in touch since
help-markets = Lists your markets and whether they’re responding

## What is sold at a market, and why one fails.

wishes-category-energy = Energy
wishes-category-phone = Phone and internet
wishes-category-insurance = Insurance
wishes-category-bank = Banking
wishes-category-home = Home
wishes-category-moving = Moving house
wishes-category-vehicles = Vehicles
wishes-category-travel = Travel
wishes-category-shopping = Shopping
wishes-category-other = Other
wishes-market-of-peer = { $market } was skipped because it’s part of { $peer }’s website, and { $peer } knows you. Any quote request already there will stay, and Allod will collect replies until you close it.
wishes-market-unreachable = { $market } didn’t respond.
wishes-market-refused = { $market } refused.
wishes-market-limit = { $market } refused because one of its limits has been reached.
node-wishes-market-of-peer = Your quote request can’t go to any market: { $market } is part of { $peer }’s website, and { $peer } knows you.
    .try = add another market: allod market add URL
page-markets-accept-more = Continuing accepts this market, also for later codes. A company’s website, if its code names one, sees your IP address too.
page-markets-accepted = Accepted for codes
page-markets-ask-again = Ask again
page-markets-will-ask = Allod will ask you before another code uses this market.
markets-column-allowance = Allowance (customers)
markets-company-key = For more customers, ask a market’s operator to give an allowance to your key: { $name }
page-markets-allowance = Allowance for { $count ->
    [one] one customer
   *[other] { $count } customers
 }
