## The findings of "Test my sign". Each says the fix, since the page shows no advice.

check-app = app
check-relay = relay
sign-demo = The demo has no app and no relay, so there is nothing to test.
sign-this-computer = { $host } works, but only on this computer. No phone can reach it.
sign-no-such-host = Allod can’t find { $host }. Check its spelling before you print anything: whoever buys that name would get your customers.
    .try = allod admin app, or allod relay list
sign-not-public = { $host } is in a private network, so phones elsewhere can’t reach it. Use a public address.
    .try = allod admin app, or allod relay list
sign-certificate = Phones won’t trust the certificate of { $host }. It may have expired, or be for another name. Tell whoever runs it.
    .try = open its address in a browser
sign-unanswered = { $host } didn’t respond. Check its spelling and your connection, or ask whoever runs it.
    .try = allod code test
sign-redirected = { $host } redirects to another address. Enter that address instead.
    .try = open https://{ $host } in a browser, and see where it leads
sign-status = { $url } gave the answer { $status }. Check the address, or ask whoever runs it.
    .try = open that address in a browser

sign-app-ok = { $host } serves the app.
sign-app-none = You haven’t set an app address, so a phone’s camera opens nothing.
    .try = allod admin app https://app.example
sign-app-other = { $host } doesn’t serve Allod’s app. Check its spelling before you print anything.
    .try = allod admin app https://app.example
sign-app-damaged = Some of the app’s files on { $host } are incomplete or changed. Its host should unpack the app again, and add nothing to it.
    .try = send its host the page “Publish Allod” of the book
sign-app-policy = { $host } adds a Content-Security-Policy, which can keep the app from starting. Its host should use the settings that come with Allod.
    .try = send its host the page “Publish Allod” of the book
sign-app-types = { $host } sends the app’s files with the wrong types, so phones can’t start it. Its host should use the settings that come with Allod.
    .try = send its host the page “Publish Allod” of the book
sign-app-uncompressed = { $host } sends the app uncompressed, so a first visit takes three times as long. Its host should use the settings that come with Allod.
    .try = send its host the page “Publish Allod” of the book
sign-app-shared = { $host } shares its domain with your website or a relay, so customers get a warning. Use an app that somebody independent hosts.
    .try = allod admin app https://app.example

sign-relay-ok = Phones can reach you through { $host }.
sign-relay-none = You have no relay, and phones can only reach you through one.
    .try = allod relay add relay.example
sign-relay-other = { $host } isn’t a relay, or goes by another address. Check the address with whoever runs it.
    .try = allod relay list
sign-relay-no-cors = Phones aren’t allowed to call { $host }. Its proxy must pass on OPTIONS requests, and add no CORS header of its own.
    .try = send its operator the page “Use or run a relay” of the book
sign-relay-read-only = Phones can’t send anything through { $host }. Its proxy must pass on POST, PUT and DELETE requests.
    .try = send its operator the page “Use or run a relay” of the book
sign-relay-no-secret = Phones can’t collect your answers from { $host }. Its proxy must pass on the header “Authorization”.
    .try = send its operator the page “Use or run a relay” of the book
sign-relay-small-posts = A large message didn’t get through to { $host }. If that happens again, its proxy must allow requests of 5 MB.
    .try = send its operator the page “Use or run a relay” of the book
sign-relay-no-card = { $host } doesn’t have the request of one of your codes. Keep Allod running, and test again in a minute.
    .try = allod code list
sign-code-without-relay = One of your codes names none of your relays, so phones can’t use it. Withdraw it, and print a new one.
    .try = allod code list

sign-site-ok = Phones show { $site } as your verified site.
sign-site-none = Customers read “Not verified” until you verify your website.
sign-site-unanswered-since-change = { $site } gave no usable answer. Your counter codes are refused unless its file has their current key, which Allod hasn’t seen there.
    .try = open https://{ $site }/.well-known/allod.json in a browser, and compare it with allod admin domain
sign-site-unanswered = { $site } gave no usable answer over HTTPS at a public address, so customers read “Not verified”.
    .try = open https://{ $site }/.well-known/allod.json in a browser

## Commands.

sign-test-found = { $count ->
    [one] One thing keeps phones from using your sign as they should.
   *[other] { $count } things keep phones from using your sign as they should.
    }
    .try = fix what is named above, then allod code test
sign-scan-it = Now scan your printed sign with a phone, since Allod can’t see what is on the paper.
help-code-test = Fetch the app, your relays and your website as a phone would, and say what to fix

## The page.

sign-test = Test my sign
sign-test-lead = Allod fetches the app, your relays and your website as a phone would.
sign-part-app = App
sign-part-relay = Relay
sign-part-site = Your website
sign-works = Works
sign-fails = Needs fixing
sign-unverified = Not verified
sign-fix = Change
sign-make = Make my sign

## What the publisher proposes.

proposed-title = Recommended for this version
proposed-app = App
proposed-relays = { $count ->
    [one] Relay
   *[other] Relays
    }
proposed-how = Whoever published this version of Allod recommends these. Allod contacts them only if you agree.
proposed-use = Use these
proposed-other = Use another relay
proposed-app-hint = This version of Allod recommends { $app }. To use it: allod admin app --recommended
proposed-app-ask = Your codes will open { $app }, whose host could read what customers keep in the app. Use it?
proposed-none = This version of Allod recommends none, so you have to name one.
    .try = allod relay add relay.example, or allod admin app https://app.example
help-relay-add-recommended = Add the relays that the publisher of this version recommends
help-admin-app-recommended = Use the app that the publisher of this version recommends
