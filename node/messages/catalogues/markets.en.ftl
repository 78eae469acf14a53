## Errors.

markets-too-many = You use { $most } markets already, and Allod uses no more than that.
    .try = allod markets
markets-no-such = { $market } is not among the markets that you added. A market that only an invitation named is used until that connection has ended.
    .try = allod markets
markets-needs-area = --sell needs --area, which says where you sell.
    .try = allod market add { $market } --sell { $sell } --area { $area }
markets-needs-sell = --area needs --sell, which says what you sell.
    .try = allod market add { $market } --sell { $sell } --area { $area }
node-markets-bad-address = That is not the address of a market. It is the name of a web site, with nothing after it.
    .try = allod market add market.example
node-markets-bad-proxy = That is not the address of a proxy. It begins with socks5://, http:// or https://, and special characters in its password are written with %.
    .try = allod market add market.example --proxy socks5://127.0.0.1:9050
node-markets-bad-selling = { $what ->
    [category] The categories are energy, phone, insurance, bank, home, moving, vehicles, travel, shopping and other.
    [area] An area is a country such as FR, or a part of it such as FR-69. You can name up to 32.
   *[both] Say both what you sell and where.
 }
    .try = allod market add market.example --sell energy --area FR
node-markets-needs-domain = Only a company whose web site confirms it can sell at a market, and no web site confirms you just now.
    .try = allod domain prove --help
node-markets-elsewhere = The market at { $market } says that its address is { $own }.
    .try = allod market add { $own }
node-markets-not-agreed = This invitation goes through { $markets }, which Allod contacts only if you agree.
    .try = allod accept asks you; a program lists it under "markets" in its request
node-markets-inviter-silent = Nobody answered, neither directly nor through { $markets }.
    .try = check that their Allod is open and their code still valid, and that this computer is online
node-markets-inviter-needs = Nobody answered at the addresses in this invitation. They work only within one network, so between two homes you need a market.
    .try = check that allod invite is still running there; if they are elsewhere, they type allod market add URL and invite again
node-markets-code-needs = Nobody answered at the address in this code. It works only on the company’s own network, so from elsewhere the company needs a market.
    .try = use the company's Wi-Fi, or tell the company
node-markets-not-allowed = Allod does not contact { $market }, since somebody else named it and it is not at a public address.
    .try = if you trust it: allod market add { $market }
node-markets-unreachable = The market { $market } did not answer.
    .try = check its address and your connection, then try again
node-markets-proxy-silent = Either your proxy or the market { $market } did not answer.
    .try = check that the proxy is running, and both addresses, then try again
node-markets-not-one = What answers at { $market } is no market that this version of Allod understands.
    .try = check the address with whoever gave it to you
node-markets-limit = The market { $market } refused this, because one of its limits is reached.
    .try = try again tomorrow, or use another market: allod market add URL
node-markets-unproven = The market { $market } could not confirm your web site, so it refused this.
    .try = allod domain
node-markets-banned = Whoever runs the market { $market } has banned this.
    .try = ask them why, or use another market: allod market add URL
node-markets-lacks = The market { $market } has no place for this. The other side may have left, or it does not serve this category and country.
    .try = allod markets
node-markets-over = The market { $market } says that this wish or offer has ended.
    .try = look at the list again
node-markets-refused = The market { $market } did not accept this message.
    .try = check this computer's clock, and that Allod is up to date: allod doctor
node-markets-failed = The market { $market } has a fault of its own.
    .try = try again later

## Output.

markets-sees = The market sees your internet address, when you are online and which addresses you talk to. It can't read what you lend.
markets-sees-proxy = The market sees your proxy's internet address, when you are online and which addresses you talk to. It can't read what you lend.
markets-add-ask = Contact { $market }, and use it from now on?
markets-added = You now use { $market }. Others can reach you through it when they can’t reach you directly.
markets-added-selling = You now sell at { $market }. Its wishes are in: allod intents
markets-removed = { $market } is no longer one of your markets. Whoever you could reach only there no longer hears from you, even when you take something back.
markets-cut-off = It was your only market in common with { $peers }. Unless you can reach each other directly, nothing passes between you until you add it again.
markets-cut-off-lent = Careful: what you lent to { $peers } may stay readable there until its time runs out, even if you take it back.
markets-removed-selling = Your offers stay at that market until they expire, and you no longer see it when somebody chooses one there. To withdraw them, add the market again first.
markets-none-own = You have added no market of your own. To add one: allod market add URL
markets-by-invitation = { $market } is used only to reach { $peers }, whose invitation named it. That stops once you have ended the connection (allod forget) and they have heard of it.
markets-none = You use no market. You need one to connect two homes, or to get offers from companies that you don't know: allod market add URL
markets-suggested = One that comes with Allod: { $market }
markets-answers = answers
markets-silent = does not answer
markets-column-market = Market
markets-column-state = Now
markets-column-sells = You sell
markets-column-areas = Where
markets-column-proxy = Proxy
markets-online = online, through a market
markets-column-shared = Markets in common
markets-accept-names = This invitation goes through { $count ->
    [one] the market { $markets }, if they can't be reached directly. It sees
   *[other] the markets { $markets }, if they can't be reached directly. They see
 } your internet address and when you two talk, but not what you lend.
markets-accept-ask = Go on?
markets-told-kept = { $count ->
    [one] { $peers } has not received it yet. A market says that it has it, sealed, for when they are back.
   *[other] { $peers } have not received it yet. A market says that it has it, sealed, for when they are back.
 }
markets-reach-direct = You have a public address, so others can call you directly unless a firewall stops them.
markets-reach-market = Others reach you through a market when they can’t reach you directly.
markets-reach-none = Nobody outside your own network can call you. You can still call companies. To connect with another home, you need a market that answers.
markets-reach-none-shop = Customers outside your own network can’t call you. For that you need a public address, or a market that answers.

## The page.

page-markets-title = Markets
page-markets-link = See your markets
page-markets-lead = A market is optional. It passes on sealed messages when two computers can’t reach each other, as between two homes, and it carries wishes and offers. You can use up to three.
page-markets-none = You use no market.
page-markets-none-own = You have added no market of your own.
page-markets-by-invitation = { $market } is used only to reach { $peers }, whose code named it. That stops once you have ended the connection and they have heard of it.
page-markets-answers = It answers.
page-markets-silent = It does not answer now.
page-markets-sells = You sell here: { $things }. Where: { $areas }.
page-markets-through = Contacted only through { $proxy }
page-markets-remove = Stop using it
page-markets-add = Add a market
page-markets-address = Its address <span class="hint">From an association or a friend. For a market that you already use, this form replaces its settings.</span>
page-markets-what = What do you sell there? <span class="hint">Tick nothing if customers should only reach you. Selling needs a proven web site.</span>
page-markets-where = Where do you sell? <span class="hint">A country such as FR, or parts of it such as FR-69, FR-38</span>
page-markets-proxy = Go through a proxy, such as Tor
page-markets-proxy-address = The proxy’s address <span class="hint">For Tor, socks5://127.0.0.1:9050. The market then sees its address in place of yours.</span>
page-markets-proxy-again = Type the proxy’s address again too.
page-markets-sees = <b>The market sees your internet address,</b> when you are online and which addresses you talk to. It can’t read what you lend.
page-markets-do = Contact and use this market
page-markets-needed = To connect with somebody in another home, you need a market.
page-markets-needed-shop = Customers outside your own network can’t reach you, and you won’t learn when they take data back. You need a public address or a market.
page-markets-via-direct = Connected directly.
page-markets-via-market = Connected through a market, which can’t read what is lent.
page-markets-between = They have no public address. If they are in another network and can’t call you either, you both need the same market.
page-markets-theirs = They can be reached at the market { $market }, which you don’t use.
page-markets-accept-title = { $count ->
    [one] This code goes through a market
   *[other] This code goes through markets
 }
page-markets-accept-lead = The other side chose this. If they can’t be reached directly, Allod calls them there, now and later, and uses it for nothing else. Nothing has been contacted yet.
page-markets-accept-do = Agree and connect
page-markets-taken = A market says that it has it for { $peer }
page-markets-taken-how = { $peer } has not received it yet, and can fetch it there even while your computer is off.

## Help.

help-market = Adds or removes a market, or runs one
help-market-more = A market is optional. It passes sealed messages between those who can't reach each other directly, and shows wishes and offers. You can use three.
help-market-add = Uses a market, after telling you what it will see; for one that you use, replaces its options
help-market-add-url = Its address, from an association or a friend
help-market-add-sell = For a company with a proven web site: energy, phone, insurance, bank, home, moving, vehicles, travel, shopping or other
help-market-add-area = Where you sell: a country (FR) or a part of it (FR-69); can be repeated
help-market-add-proxy = Contact it only through this proxy, such as Tor's socks5://127.0.0.1:9050. A password typed here stays in your shell's history
help-market-remove = Stops using a market
help-market-remove-url = An address that allod markets shows
help-markets = Lists your markets, and whether they answer
