help-any-document = A document’s id, or its first few characters

page-serve-on = On

insights-as-table = Show as a table

node-not-in-demo = This is turned off in the demo, which contacts no one and leaves nothing behind.
    .try = with your own data: allod open

node-mail-no-question = Allod has no question or answer about { $id }.
    .try = allod mail questions

## The list of quote requests.

page-place-buy = Quotes

customers-unreachable = Customers can’t connect: only this computer can reach your Allod.
customers-request-new = A customer has sent a request about their data
customers-request-new-how = You can see the deadline for replying under Requests.

## Output.

domain-names-none = It hasn’t given a website that can be checked.

answers-asked-once = A computed answer is lent once, so you get this month’s value and no updates.
answers-own-loan = The computed answers are a separate loan, which isn’t updated. To take it back: allod take-back { $grant }
answers-ask-missing = Allod doesn’t have the data for { $things }.
answers-ask-see = See what’s missing

## Answers

node-no-payment-category = There is no category "{ $name }". The categories are: { $known }.
    .try = allod spending payments --category groceries

customer-record-unconnected = When they connect, give them their customer number to link this record.
customer-record-may-differ = What they lend may be newer: { $things }.
customer-record-differs = Differs
customer-record-same = Same
customer-record-number = Enter a customer number
customer-record-number-how = The record is linked to the customer you give this number to, now or later.

## Errors.

node-offers-only-companies = Only companies can reply to quote requests and make offers. This Allod belongs to an individual.
    .try = allod quote list
node-offers-quote-request-over = Quote request { $id } isn’t open. Either it has ended or none of your markets list it.
    .try = allod quote received
node-offers-other-category = This offer is in the category { $offer }, but the quote request is in { $quote_request }.
    .try = remove "category" from the offer file, or reply to another quote request

offers-years = { $count ->
    [one] one year
   *[other] { $count } years
 }
offers-days = { $count ->
    [one] one day
   *[other] { $count } days
 }

## Errors.

node-no-correction = None of your corrections has the id "{ $id }".
    .try = allod company corrections
node-no-payment = No payment in your totals has the id "{ $id }".
    .try = allod data list transaction
node-no-category = Allod has no category "{ $name }". The categories are: { $known }.
    .try = allod company set WHO --category groceries
node-renames-to-a-peer = Another entry is called { $name }, and one of the two is a connection. Renaming would merge them and send your requests there.
    .try = choose another name, or if they’re the same company: allod company merge { $who } { $name }

## Errors.

companies-set-missing = Choose what to set: --category or --contract.
    .try = allod company set "Corner Shop" --category groceries
companies-next-check = Allod guessed where to send your letters. To confirm or correct it: allod company add { SHELL($who) } --email EMAIL
companies-next-address = To set where your letters go: allod company add { SHELL($who) } --email EMAIL
companies-next-choose = Several senders use the name { $name }: { $claims }. Anyone can use that name, so Allod won’t guess. Check a bill, then: allod company add { SHELL($who) } --email EMAIL
companies-next-country = The public list only has an address for some countries. To set your country: allod set contact/me/country=COUNTRY
companies-your-address = your address

## Help.

help-company = List, show or correct the companies that have your data, and see their leaks

## Errors.

node-no-folder = { $folder } isn’t a folder that Allod can open.
    .try = allod import folder add FOLDER, or allod import FILE for one file
node-not-collected = Allod isn’t reading the folder { $folder }.
    .try = allod import folder list
node-not-given-up = { $file } isn’t one of the files that Allod gave up on.
    .try = allod import folder list
node-too-many-folders = Allod is already reading { $most } folders and can’t add any more.
    .try = allod import folder remove FOLDER
folders-up = Up one folder
folders-all = Drives and places
folders-documents = Documents
folders-home = Home folder
folders-drive = Drive

## Errors.

node-checkout-none = You haven’t set up a web checkout.
    .try = allod checkout set https://shop.example/checkout/
node-checkout-bad-page = Use your checkout page’s full address, as your browser shows it. It must start with https:// and can’t contain a #.
    .try = allod checkout set https://shop.example/checkout/
node-checkout-other-site = The checkout page is on { $host }, but your verified website is { $site }. Customers are only sent back to your verified website.
    .try = a page on { $site }, or allod admin domain prove { $host }
node-checkout-too-long = An order can lend you an address for { $days } days at most.
    .try = the same command with --for 60d
node-checkout-needs-app = A web checkout needs the address of the app that its button opens.
    .try = allod admin app https://app.example
node-checkout-needs-relay = A web checkout needs a relay, because phones reach you through it.
    .try = allod relay add relay.example
node-checkout-outdated = Your web checkout stopped working when you removed its relay or your verified website. Set it up again.
    .try = allod checkout set { $page }
checkout-upload-again = Your web checkout has new files, and doesn’t work until you upload them: allod checkout --to DIR, or allod checkout --wordpress ZIP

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
