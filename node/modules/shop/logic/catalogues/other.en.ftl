## The check of the published files.

check-checkout = checkout
checkout-published = { $site } has your checkout’s current files, and phones can read them.
checkout-file-unanswered = { $url } didn’t respond over HTTPS at a public address, so Allod couldn’t check it.
    .try = open that address in a browser, then allod checkout
checkout-file-missing = { $url } is missing, so customers can’t order with Allod yet.
    .try = allod checkout --to DIR or allod checkout --wordpress ZIP, then upload what it writes
checkout-file-redirected = { $url } redirects to another address. Your website must serve the file at exactly this one.
    .try = remove the redirect for /.well-known/, then allod checkout
checkout-file-differs = { $url } isn’t the current file, so orders with Allod may fail. Upload the current one, and clear your website’s cache.
    .try = allod checkout --to DIR or allod checkout --wordpress ZIP, then upload what it writes
checkout-file-no-cors = Phones can’t read { $url }. Your web server must send it with the header “Access-Control-Allow-Origin: *”, exactly once.
    .try = for Apache, upload .htaccess too; for nginx, add_header Access-Control-Allow-Origin *;
customers-column-id = Id
customers-column-name = Customer
customers-column-self-named = Name not checked
customers-column-number = Customer number
customers-column-since = Since
customers-column-connected = Connected
customers-column-lends = Lends
customers-column-rest = Other details
customers-as-of = as of
customers-file-stem = customers

customers-column-address = Postal address
domain-own-stops-codes = Your counter codes are refused, or show you as “Not verified”, until the file on { $site } has their current key.
    .try = allod admin domain > allod.json, then publish that file at /.well-known/allod.json
domain-own-redirected = { $site } redirects to another name, which Allod doesn’t follow. Verify that name instead, or send the file without a redirect.
    .try = allod admin domain prove NAME, with the name that a browser ends up at
domain-own-hidden = Phones can’t read the file on { $site }, and show you as “Not verified”. Serve it without a redirect, and with one header “Access-Control-Allow-Origin: *”.
    .try = for Apache, Header set Access-Control-Allow-Origin "*"; for nginx, add_header Access-Control-Allow-Origin *;
mirror-down = The mirror is down, so customers aren’t being told that copies of their data have been removed. { mirror-why }
    .try = { mirror-why.try }
mirror-locked = The database won’t let Allod change the rows for { $count ->
    [one] one customer
   *[other] { $count } customers
 }. Allod will keep trying.
    .try = look for long transactions in pg_stat_activity, and for your own keys that refer to the allod schema
mirror-answers = no problems detected
check-mirror = mirror
doctor-mailboxes-lost = The relay { $relay } has lost messages or gone offline. You may not have heard that these customers took their data back: { $peers }.
    .try = don’t use their data until they’re back in touch; allod relay lost lists them all
doctor-relay-single = Customers reach you through one relay, { $relay }. If it fails or loses its messages, you won’t learn that they took their data back.
    .try = allod relay add URL, with a second relay
doctor-codes-unfiled = One of your relays isn’t accepting your counter codes, so customers may not be able to use them.
    .try = check this computer’s date and time, then allod relay list
doctor-codes-dead = { $count ->
    [one] One printed code names
   *[other] { $count } printed codes name
 } only relays that you no longer use, so phones can’t connect with { $count ->
    [one] it.
   *[other] them.
 }
    .try = allod code list, then print a new one
doctor-certificate-refused = The gateway refused its new certificate, and still uses the old one.
    .try = read the reason in Allod’s log, correct the files, and reload Allod
doctor-certificate-ending = The gateway’s certificate has expired, or expires within { $days } days.
    .try = renew it, and reload Allod
review-waits = The restore needs your review. Until then, keys, counter codes, invoices or confirmations of deletion are on hold.
    .try = allod admin review
review-old-codes = The relay { $relay } hasn’t turned off your old signs yet. Until it does, a customer can lend through one, and you never get that loan. Allod keeps trying.
    .try = allod relay list; if the relay responds, ask its operator to update it, and take your old signs down
