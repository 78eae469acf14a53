## Errors.

markets-too-many = You use { $most } markets already, and Allod uses no more than that.
    .try = allod markets
markets-no-such = { $market } is not one of your markets.
    .try = allod markets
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
node-markets-not-allowed = Allod does not contact { $market }, since somebody else named it and it is not at a public address.
    .try = if you trust it: allod market add { $market }
node-markets-unreachable = The market { $market } did not answer.
    .try = check its address and your connection, then try again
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
markets-added = You now use { $market }. Others can reach you through it when they can't reach you directly.
markets-added-selling = You now sell at { $market }. Its wishes are in: allod intents
markets-removed = { $market } is no longer one of your markets. If somebody you are connected with can only be reached there, Allod still calls them there.
markets-none = You use no market. You need one to connect two homes, or to get offers from companies that you don't know: allod market add URL
markets-suggested = One that comes with Allod: { $market }
markets-answers = answers
markets-silent = does not answer
markets-column-market = Market
markets-column-state = Now
markets-column-sells = You sell
markets-column-areas = Where
markets-column-proxy = Proxy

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
