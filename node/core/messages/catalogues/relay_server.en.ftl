## Errors.

relay-server-bad-round = A round must last between one second and one hour.
    .try = add --round 10m
relay-server-bad-country = "{ $name }" isn’t a country code.
    .try = use two letters, as in --country FR,BE
relay-server-bad-category = "{ $name }" isn’t a category.
    .try = use energy, phone, insurance, bank, home, moving, vehicles, travel, shopping or other
relay-server-bad-ban = "{ $name }" isn’t a domain or a quote request.
    .try = write it like shop.example or i-4k7m2p9x
relay-server-bad-key = "{ $name }" isn’t a company’s key.
    .try = ask the company for the key that allod relay list shows there
relay-server-needs-customers = An allowance needs a number of customers.
    .try = add --customers 100000
relay-server-no-such-allowance = That key has no allowance here.
    .try = allod relay allow
relay-server-running = A relay is already running from { $home }.
    .try = stop it first, or give this one its own folder with --home
relay-server-other-home = { $home } holds a person’s or company’s Allod. A relay needs its own folder.
    .try = choose another folder with --home
relay-server-no-home = No relay has run from { $home }.
    .try = add the --home you used with allod relay serve
relay-server-other-url = { $home } belongs to the relay { $name }, and a relay’s address can’t change.
    .try = use that address with --url, or start a new relay in another folder with --home
relay-server-other-format = The relay in { $home } was saved by another version of Allod, and this one can’t read it.
    .try = use the version that saved it, or start the relay in an empty folder
relay-server-database = The relay’s database in { $home } couldn’t be used: { $why }.
    .try = check the disk; if the file is damaged, move the folder elsewhere and start again, and people will repost what was lost
relay-server-port-taken = Another program is already listening on { $name }.
    .try = stop that program, or choose another port
relay-server-not-listening = The relay can’t listen on { $name }: { $why }.
    .try = use one of this computer’s addresses and a port above 1023
relay-server-no-such-quote-request = { $name } matches no quote request on the boards, or more than one.
    .try = enter the quote request’s full id
relay-server-no-such-ban = { $name } isn’t banned here.
    .try = allod relay ban
relay-server-bad-url = "{ $name }" can’t be a relay’s address. It must use https, and have nothing after the name or the port.
    .try = write it like https://relay.example
relay-server-bad-acme = "{ $name }" isn’t the address of a certificate authority’s ACME directory.
    .try = leave it out to use Let’s Encrypt, or write it like https://ca.example/directory
relay-install-bad-name = "{ $name }" isn’t a name that can get a certificate. It must be a domain, without a port.
    .try = allod relay install relay.example
relay-install-no-service = This command needs systemd and Allod’s package for Debian.
    .try = install the .deb first, or start the relay yourself: allod relay serve --url https://relay.example --listen [::]:443 --acme
relay-install-not-root = Only the administrator can install a service.
    .try = sudo allod relay install { $name }
relay-install-other = This computer already has a relay with another name. Nothing was changed.
    .try = use the name in { $file }
relay-install-own-options = This relay doesn’t get its certificate from an authority by itself. Nothing was changed.
    .try = put --acme into { $file }, then type the same command again
relay-install-not-started = The relay didn’t start. It said: { $why }
    .try = if a web server has port 443, run the relay behind it, as “Use or run a relay” in the book says
relay-install-no-certificate = { $name } got no certificate: { $why }
    .try = check that { $name } points at this server and that port 443 is open, then type the same command again
relay-install-too-slow = The relay got no certificate within four minutes.
    .try = read journalctl -u allod-relay, then type the same command again
relay-install-test-failed = The relay is running, but this computer can’t reach it at https://{ $name }.
    .try = from another computer: curl https://{ $name }/v1/relay

## Results.

relay-install-ask = A relay will run at https://{ $name }, now and at each boot. Its certificate from { $authority } makes the name public. Accept that authority’s terms and go on?
relay-install-waiting = The relay has started, and is waiting for its certificate…
relay-install-done = The relay works at https://{ $name }. Anybody can now use it: allod relay add { $name }
relay-server-ready = The relay { $name } is open and listening on { $address }.
relay-server-awaits-certificate = The relay { $name } is listening on { $address }, and opens once it has its certificate.
relay-server-banned = { $name } is banned from this relay. { $count ->
    [0] There was nothing to remove.
    [one] One message was removed.
   *[other] { $count } messages were removed.
 }
relay-server-lifted = { $name } is no longer banned. Anything that was removed will come back when it’s posted again.
relay-server-allowed = That company now has an allowance for { $count ->
    [one] one customer
   *[other] { $count } customers
 } at this relay.
relay-server-allowance = { $name }: { $count ->
    [one] one customer
   *[other] { $count } customers
 }
relay-server-disallowed = That company now has the same limits as everyone else. Its customers stay connected.
relay-server-no-allowances = No company has an allowance here.
relay-server-no-bans = Nothing is banned here.
relay-server-restored = Companies that use this relay will be told that it may have lost their customers’ messages.
relay-server-moved = The relay will treat this folder as complete, and won’t report lost messages when it starts.

## Help.

help-relay-install = Start a relay as a service on this Debian server, get its certificate, and test it
help-relay-install-name = The name that points at this server, such as relay.example
help-relay-install-acme = The ACME directory of another authority; without a URL, Let’s Encrypt
help-relay-serve = Run a relay, which gets its own certificate, uses yours, or sits behind your HTTPS proxy
help-relay-serve-acme = Get and renew a certificate from Let’s Encrypt or this ACME directory, and accept its terms
help-relay-serve-url = The address people use to reach it, such as https://relay.example
help-relay-serve-listen = Where it listens, such as [::]:443, or 127.0.0.1:8400 for a proxy
help-relay-serve-tls-cert = Its certificate with its chain, as PEM; without this or --acme, it needs a proxy for HTTPS
help-relay-serve-tls-key = That certificate’s private key, as PEM
help-relay-serve-round = How often new quote requests are released, as a batch; 10m by default, 1h at most
help-relay-serve-size = Stop accepting anything new after storing this many MiB; 16384 by default
help-relay-serve-metrics = Where it serves /metrics, without a key, such as 127.0.0.1:9400
help-relay-serve-country = Only host the market’s boards for these countries
help-relay-serve-category = Only host the market’s boards for these categories
help-relay-allow = Raise your relay’s limits for one large company
help-relay-allow-key = The key that allod relay list shows at the company; leave out to list the allowances
help-relay-allow-customers = How many of its customers may use this relay
help-relay-allow-undo = End this allowance
help-relay-ban = Ban a domain or a quote request from the relay you run
help-relay-ban-what = A domain (with its subdomains) or a quote request’s id; leave out to list the bans
help-relay-ban-undo = Lift this ban
help-relay-restored = Tell your relay’s users that messages may be lost, after you restore an older copy of it
help-relay-moved = Confirm that nothing was lost, after you move your stopped relay and before you start it
relay-server-bad-push-service = { $name } isn’t the address of a notification service. Use https, and no path.
    .try = the same command with --push-service https://push.example
help-relay-serve-push-service = Notify phones only through these services, such as https://*.push.example; by default, those of Apple, Google, Microsoft and Mozilla
help-relay-serve-no-push = Send no notifications to phones
