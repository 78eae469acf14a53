## Errors.

market-server-bad-round = A round must last between one second and one hour.
    .try = add --round 10m
market-server-bad-country = "{ $name }" isn’t a country code.
    .try = use two letters, as in --country FR,BE
market-server-bad-category = "{ $name }" isn’t a category.
    .try = use energy, phone, insurance, bank, home, moving, vehicles, travel, shopping or other
market-server-bad-gossip = "{ $name }" isn’t an address to listen on for other markets.
    .try = add --gossip /ip4/0.0.0.0/tcp/4100
market-server-bad-ban = "{ $name }" isn’t a domain, a quote request or a market address.
    .try = write it like shop.example, i-4k7m2p9x or https://market.example
market-server-bad-key = "{ $name }" isn’t a company’s key.
    .try = ask the company for the key that allod markets shows there
market-server-needs-customers = An allowance needs a number of customers.
    .try = add --customers 100000
market-server-no-such-allowance = That key has no allowance here.
    .try = allod market allow
market-server-running = A market is already running from { $home }.
    .try = stop it first, or give this one its own folder with --home
market-server-other-home = { $home } holds a person’s or company’s Allod. A market needs its own folder.
    .try = choose another folder with --home
market-server-no-home = No market has run from { $home }.
    .try = add the --home you used with allod market serve
market-server-other-url = { $home } belongs to the market { $name }, and its quote requests refer to that address.
    .try = use that address with --url, or start a new market in another folder with --home
market-server-other-format = The market in { $home } was saved by another version of Allod, and this one can’t read it.
    .try = use the version that saved it, or start the market in an empty folder
market-server-database = The market’s database in { $home } couldn’t be used: { $why }.
    .try = check the disk; if the file is damaged, move the folder elsewhere and start again, and people will repost what was lost
market-server-port-taken = Another program is already listening on { $name }.
    .try = stop that program, or choose another port
market-server-not-listening = The market can’t listen on { $name }: { $why }.
    .try = use one of this computer’s addresses and a port above 1023
market-server-itself = That’s this market’s own address.
    .try = enter another market
market-server-too-many-links = A market can only be linked to { $most } others.
    .try = allod market link
market-server-no-such-link = You haven’t added a link to the market { $name }.
    .try = allod market link
market-server-no-such-wish = { $name } matches no quote request on the boards, or more than one.
    .try = enter the quote request’s full id
market-server-no-such-ban = { $name } isn’t banned here.
    .try = allod market ban

## Results.

market-server-ready = The market { $name } is open and listening on { $address }.
market-server-banned = { $name } is banned from this market. { $count ->
    [0] There was nothing to remove.
    [one] One message was removed.
   *[other] { $count } messages were removed.
 }
market-server-lifted = { $name } is no longer banned. Anything that was removed will come back when it’s posted or passed on again.
market-server-allowed = That company now has an allowance for { $count ->
    [one] one customer
   *[other] { $count } customers
 } at this market.
market-server-allowance = { $name }: { $count ->
    [one] one customer
   *[other] { $count } customers
 }
market-server-disallowed = That company now has the same limits as everyone else. Its customers stay connected.
market-server-no-allowances = No company has an allowance here.
market-server-no-bans = Nothing is banned here.
market-server-restored = Companies that use this market will be told that it may have lost their customers’ messages.
market-server-moved = The market will treat this folder as complete, and won’t report lost messages when it starts.
market-server-no-links = This market isn’t linked to any others.
market-server-link = { $state ->
    [linked] { $name } is linked. The two markets share their boards.
    [one_sided] { $name } hasn’t accepted this market. Nothing is shared until its operator adds yours too.
    [idle] { $name } has been added, but nothing is shared until your market runs with --gossip.
   *[unreachable] { $name } isn’t responding, or is running without --gossip. Your market will keep trying.
 }

## Help.

help-market-serve = Runs a market, with your certificate or behind your own HTTPS proxy
help-market-serve-url = The address people use to reach it, such as https://market.example
help-market-serve-listen = Where it listens, such as [::]:443, or 127.0.0.1:8400 for a proxy
help-market-serve-tls-cert = Its certificate with its chain, as PEM; without one, it needs a proxy for HTTPS
help-market-serve-tls-key = That certificate’s private key, as PEM
help-market-serve-round = How often new quote requests are released, as a batch; 10m by default, 1h at most
help-market-serve-size = Stop accepting anything new after storing this many MiB; 16384 by default
help-market-serve-gossip = Where it listens for linked markets, such as /ip4/0.0.0.0/tcp/4100
help-market-serve-metrics = Where it serves /metrics, without a key, such as 127.0.0.1:9400
help-market-serve-country = Only host the boards for these countries
help-market-serve-category = Only host the boards for these categories
help-market-allow = Raises your market’s limits for one large company
help-market-allow-key = The key that allod markets shows at the company; leave out to list the allowances
help-market-allow-customers = How many of its customers may use this market
help-market-allow-undo = End this allowance
help-market-ban = Bans a domain, a quote request or another market from the market you run
help-market-ban-what = A domain (with its subdomains), a quote request’s id, or a market’s https:// address; leave out to list the bans
help-market-ban-undo = Lift this ban
help-market-link = Shares your market’s boards with another market, once its operator adds yours too
help-market-link-url = The other market’s address; leave out to list the links
help-market-unlink = Stops sharing boards with another market
help-market-unlink-url = An address listed by allod market link
help-market-restored = After you restore an older copy of your market: tells its users that messages may be lost
help-market-moved = After you move your stopped market, and before you start it: confirms that nothing was lost
market-server-bad-push-service = { $name } isn’t the address of a notification service. Use https, and no path.
    .try = the same command with --push-service https://push.example
help-market-serve-push-service = Notify phones only through these services, such as https://*.push.example; by default, those of Apple, Google, Microsoft and Mozilla
help-market-serve-no-push = Send no notifications to phones
