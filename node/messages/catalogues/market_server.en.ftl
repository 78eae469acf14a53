## Errors.

market-server-bad-round = A round lasts from one second to one hour.
    .try = add --round 10m
market-server-bad-country = "{ $name }" is not the code of a country.
    .try = write its two letters, as in --country FR,BE
market-server-bad-category = "{ $name }" is not a category.
    .try = use energy, phone, insurance, bank, home, moving, vehicles, travel, shopping or other
market-server-bad-gossip = "{ $name }" is not an address to listen on for other markets.
    .try = add --gossip /ip4/0.0.0.0/tcp/4100
market-server-bad-ban = "{ $name }" is no domain, no wish and no address of a market.
    .try = write it like shop.example, i-4k7m2p9x or https://market.example
market-server-running = A market already runs from { $home }.
    .try = stop it first, or give this one its own folder with --home
market-server-other-home = { $home } is the Allod of a person or a company. A market needs a folder of its own.
    .try = name another folder with --home
market-server-no-home = No market has run from { $home }.
    .try = add the --home that you gave to allod market serve
market-server-other-url = { $home } belongs to the market { $name }, and its wishes name that address.
    .try = give that address to --url, or start a new market in another folder with --home
market-server-newer = A newer Allod has written the market in { $home }.
    .try = install the newest Allod
market-server-database = The market's database in { $home } could not be used: { $why }.
    .try = check the disk; if the file is damaged, move the folder away and start again, and people will post again what was lost
market-server-port-taken = Another program already listens on { $name }.
    .try = stop that program, or choose another port
market-server-not-listening = The market can't listen on { $name }: { $why }.
    .try = use an address of this computer, and a port above 1023
market-server-itself = That is this market's own address.
    .try = name another market
market-server-too-many-links = A market is linked with { $most } others at most.
    .try = allod market link
market-server-no-such-link = You have not named the market { $name }.
    .try = allod market link
market-server-no-such-wish = No wish on the boards begins with { $name }, or several do.
    .try = give the wish's whole id
market-server-no-such-ban = { $name } is not banned here.
    .try = allod market ban

## Results.

market-server-ready = The market { $name } is open. It listens on { $address }.
market-server-banned = { $name } is banned from this market. { $count ->
    [0] Nothing of it was here.
    [one] One message was removed.
   *[other] { $count } messages were removed.
 }
market-server-lifted = { $name } is no longer banned. What was removed returns when it is posted or passed on again.
market-server-no-bans = Nothing is banned here.
market-server-no-links = This market is linked with no other.
market-server-link = { $state ->
    [linked] { $name } is linked. The two markets share their boards.
    [one_sided] { $name } does not let this market in. Nothing is shared until its operator names yours too.
    [idle] { $name } is named, but nothing is shared until your market runs with --gossip.
   *[unreachable] { $name } does not answer, or runs without --gossip. Your market keeps trying.
 }

## Help.

help-market-serve = Runs a market, behind your own HTTPS proxy
help-market-serve-url = The address at which people reach it, such as https://market.example
help-market-serve-listen = Where it listens for the proxy, such as 127.0.0.1:8400
help-market-serve-round = New wishes appear together, once in this time; 10m unless you say, and 1h at most
help-market-serve-size = It takes nothing new once it holds this many MiB; 16384 unless you say
help-market-serve-gossip = Where it listens for linked markets, such as /ip4/0.0.0.0/tcp/4100
help-market-serve-country = Carry only the boards of these countries
help-market-serve-category = Carry only the boards of these categories
help-market-ban = Bans a domain, a wish or another market from the market that you run
help-market-ban-what = A domain with all below it, a wish's id, or a market's https:// address; without it, lists the bans
help-market-ban-undo = End this ban
help-market-link = Shares the boards of your market with another, once its operator names yours too
help-market-link-url = The other market's address; without it, lists the links
help-market-unlink = Stops sharing boards with another market
help-market-unlink-url = An address that allod market link shows
