## Errors.

node-no-company = No company on your list is called "{ $name }".
    .try = allod companies, or allod companies add { $name }
node-bad-company-detail = { $what ->
    [name] A company needs a name of up to 200 characters.
    [contract] A contract’s name can have up to 60 characters.
    [thing] Describe what it has in a few words, up to 200 characters.
    [email] Enter an email address like privacy@example.com.
    [web] Enter a web address like https://example.com/privacy.
   *[other] That address is too long.
 }
    .try = allod companies --help
node-company-connected = { $name } is connected to you, so it stays on your list.
    .try = allod forget { $name }
node-several-companies = { $sort ->
    [both] "{ $name }" matches two entries: { $other } is the company on your list, and { $peer } is a connection with that name. Anyone can use a company’s name, so Allod keeps them separate.
   *[other] "{ $name }" matches several entries: { $fits }.
 }
    .try = type { $other } or { $peer } instead of the name. If they’re the same company: allod companies merge { $peer } { $other }
node-same-company = These are already the same company: { $name }.
    .try = allod companies
node-merges-no-company = { $name } isn’t connected as a company, so it can’t be merged with one.
    .try = allod peers rename { $name } NAME
node-not-merged = You haven’t made any corrections to { $name }, so there’s nothing to undo.
    .try = allod companies corrections
node-list-not-fetched = The list couldn’t be downloaded from { $from }: { $fault ->
    [status] the site doesn’t offer it.
    [redirected] the site redirects to another site.
    [too-large] it is too large.
   *[other] the site can’t be reached.
 }
    .try = download it in your browser, then allod companies update --from FILE
node-not-a-list = Allod can’t read { $from } as a list from datenanfragen.de or the CNIL.
    .try = allod companies update
companies-set-missing = Choose what to set: --category or --contract.
    .try = allod companies set "Corner Shop" --category groceries
companies-no-list = The public list of companies isn’t on this computer yet.
    .try = allod companies update
companies-no-mail = Allod didn’t find any emails it can read in { $name }.
    .try = allod import --how mail

## Output.

companies-none = Allod hasn’t found any of your companies yet. Import a bank statement or your emails: allod import FILE
companies-nobody-has = Allod doesn’t know of any company that has this.
companies-added = { $name } is on your list.
companies-noted = Your note about { $name } is saved.
companies-changed = Your change to { $name } is saved.
companies-removed = { $name } has been removed from your list. It won’t be told, and it keeps the data it has.
companies-updated = The public list on this computer has { $count } { $count ->
    [one] company
   *[other] companies
 }, as of { $day }.
companies-not-listed = That company isn’t on the public list. To add it manually: allod companies add { SHELL($name) } --email EMAIL
companies-mail-read = Allod looked at { $count } { $count ->
    [one] email
   *[other] emails
 }. It doesn’t keep their subjects or text.
companies-mail-no-bills = Attachments weren’t imported. To add your bills, connect your mailbox or import the bills themselves.
companies-discovered = Your emails and payments show { $count } { $count ->
    [one] company
   *[other] companies
 }. { $new ->
    [0] None are new.
    [one] One is new.
   *[other] { $new } are new.
 }
companies-next-list = To see who has what: allod companies
companies-next-check = Allod guessed where to send your letters. To confirm or correct it: allod companies add { SHELL($who) } --email EMAIL
companies-next-address = To set where your letters go: allod companies add { SHELL($who) } --email EMAIL
companies-next-choose = Several senders use the name { $name }: { $claims }. Anyone can use that name, so Allod won’t guess. Check a bill, then: allod companies add { SHELL($who) } --email EMAIL
companies-next-country = The public list only has an address for some countries. To set your country: allod set contact/me/country=COUNTRY
companies-namesake = Another entry has this name, so type { $who } for this one. If they’re the same company: allod companies merge { SHELL($who) } { $other }
companies-merge-counts = They’ll become one company called { $name }. Their payments, emails and letters will be combined, including future ones.
companies-merge-requests = Your requests to { $name } will go through Allod to the connection “{ $peer }”, along with the details in them, such as a new address. Only say yes if you know it really is this company.
companies-merge-letters = Your letters to { $name } will go to { $to }.
companies-merge-undo = Nothing is lent or sent now. To undo it later: allod companies reset { SHELL($who) }
companies-merge-ask = Are they the same company?
companies-merged = They’re now one company: { $name }.
companies-apart = Your corrections to it have been undone.
companies-merged-from = Merged from
companies-connected-as = Connection
companies-by-salary = { $count } { $count ->
    [one] salary payment
   *[other] salary payments
 }
companies-company = Company
companies-has = Has
companies-may-have = May have
companies-known-by = Source
companies-first = First seen
companies-last = Last seen
companies-writes-from = Emails from
companies-legal-name = Legal name
companies-web = Website
companies-contract-email = Email for contracts
companies-contract-address = Address for contracts
companies-number = Your reference
companies-requests = Your requests
companies-by-mail = { $count } { $count ->
    [one] email
   *[other] emails
 }
companies-by-bank = { $count } { $count ->
    [one] payment
   *[other] payments
 }
companies-by-typed = your note
companies-by-peer = Allod
companies-thing-name = Name
companies-thing-email = Email
companies-thing-phone = Phone
companies-thing-address = Address
companies-thing-birthday = Date of birth
companies-thing-bank_account = Bank account
companies-your-name = your name
companies-your-email = your email
companies-your-phone = your phone number
companies-your-address = your address
companies-your-birthday = your date of birth
companies-your-bank_account = your bank account
import-from-mail = Get your emails to see which companies have your data
import-how-mail =
    Connect your mailbox, and skip the other steps. On the page, choose Connect a mailbox. In a terminal: allod mail add ADDRESS
    If you’d rather not, get a file. With Gmail, go to takeout.google.com. Select only Mail, and download the archive when it’s ready.
    With another provider, use an email program. In Thunderbird, use the INBOX file in your profile’s ImapMail folder. In Apple Mail, choose Export Mailbox.
    Import the file as it is. It can be any size.

## Help.

help-companies = Lists the companies that have your data, and how Allod knows
help-companies-has = Only those that have or may have this: address, email, phone, or a detail like contact/me/city
help-companies-show = Shows what one company has, and where your letters go
help-companies-show-who = The company’s name or its domain
help-companies-add = Adds a company, or changes where your letters to it go
help-companies-add-name = The company’s name
help-companies-add-email = Its email address for questions about your data
help-companies-add-address = Its postal address
help-companies-add-web = Its website, or its request form
help-companies-add-contract-email = Its email address for cancelling a contract or reporting a change of address
help-companies-add-contract-address = Its postal address for the same purposes
help-companies-add-number = Your customer or contract number with it
help-companies-note = Notes what a company has
help-companies-note-who = The company’s name or its domain
help-companies-note-what = address, email, phone, a detail like contact/me/city, or your own words in quotation marks
help-companies-note-not = It doesn’t have these: removes your note or Allod’s guess
help-companies-remove = Removes a company from your list until you add it again
help-companies-remove-who = The company’s name or its domain
help-companies-merge = Merges two entries for the same company, after explaining what will change
help-companies-merge-who = A name, a domain or an id
help-companies-merge-into = The entry whose name and address are kept
help-companies-merge-yes = Merges them without asking
help-companies-reset = Undoes all your corrections to a company or a payee
help-companies-reset-who = The company’s name or its domain
help-companies-find = Searches the public list of companies, on this computer
help-companies-find-text = Part of its name or domain
help-companies-update = Downloads the public list of companies from datenanfragen.de
help-companies-update-from = A copy of that list or the CNIL’s; the word cnil downloads the CNIL’s list of French organisations
help-companies-discover = Finds companies in your emails and payments
help-companies-discover-file = An mbox file, a ZIP archive that contains one, or an email program’s folder

## The page.

page-kind-company = Companies
page-register-count = { $count ->
    [one] One company is on your list
   *[other] { $count } companies are on your list
 }
page-register-title = Companies without Allod
page-register-lead = Keep a note of what they have, and write to them. Allod prepares the letter.
page-register-who-address = Who has my address?
page-register-empty = Most companies don’t use Allod yet
page-register-empty-how = They still have data about you. Your emails and payments show which ones, and Allod prepares letters that they must reply to.
page-register-find = Find companies that have your data
page-register-find-others = Find more in your emails and payments
page-register-add = Add a company without Allod
page-register-due = must reply by <b>{ $day }</b>
page-register-late = was due to reply by <b>{ $day }</b>
page-register-since = since <b>{ $month }</b>
page-register-has = It has { $things }.
page-register-may-have = It may have { $things }.
page-register-one = { $name } has { $count ->
    [one] one
   *[other] { $count }
 } of your details{ $more ->
    [0] {""}
    [one] , and maybe one more
   *[other] , and maybe { $more } more
 }
page-register-one-noted = You noted { $count ->
    [one] one detail
   *[other] { $count } details
 } that { $name } has
page-register-one-unknown = { $name } may have some of your details
page-register-one-lead = It isn’t connected through Allod, so you can’t take anything back here. You can write to it about your data, and under the GDPR it must reply.
page-register-besides = What it has from other sources
page-register-other-thing = In your own words
page-register-mails = { $count } { $count ->
    [one] email
   *[other] emails
 } from { $sender }{ $bills ->
    [0] .
    [one] { $count ->
        [one] , about a bill or an order.
       *[other] , one about a bill or an order.
    }
   *[other] , { $bills } about bills or orders.
 }
page-register-last = The latest was on { $day }.
page-register-unproven = Your email provider didn’t confirm the sender.
page-register-you-noted = You noted this.
page-register-maybe = It may have this.
page-register-yes = Yes, it has this
page-register-no = It doesn’t have this
page-register-note = Add another detail
page-register-note-what = What does { $name } have?
page-register-note-do = Save note
page-register-write = Write to { $name }
page-register-access = What data do you have about me?
page-register-access-how = Under the GDPR it must tell you, normally for free.
page-register-rectify = Correct something
page-register-rectify-how = A new address, for example.
page-register-erase = Delete what you no longer need
page-register-erase-how = It keeps what your contract and the law require, such as bills.
page-register-other = Stop its ads, cancel a contract, or something else
page-register-where = Where should your letter go?
page-register-where-how = You only need one of these. Look for “privacy” at the bottom of its website.
page-register-guessed = Allod guessed this. Check it before you write.
page-register-nowhere = Allod doesn’t know yet.
page-register-confirm = Confirm or correct it
page-register-say-where = Enter an address
page-register-not-mine = Not one of your companies?
page-register-remove-how = Your notes about it will be removed too. It stays off your list until you add it again.
page-register-hide-how = Its payments still count. It stays off your list until you undo this or add it again.
page-register-remove = Remove from your list
page-register-add-title = Which company has your data?
page-register-add-name = Company name
page-register-add-has = What does it have?
page-register-add-has-how = One detail per line. If you don’t know, leave it blank and ask the company.
page-register-add-web = A form on its website
page-register-add-do = Add company
page-register-new = { $name } is new to your list of companies
page-register-news = { $count ->
    [one] A new company has your data
   *[other] { $count } new companies have your data
 }
page-having-title = { $count ->
    [one] One company has
   *[other] { $count } companies have
 } { $thing }
page-having-maybe-title = { $count ->
    [0] Allod doesn’t know of any company that has
    [one] One company may have
   *[other] { $count } companies may have
 } { $thing }
page-having-may = { $count ->
    [one] 1 company may have this
   *[other] { $count } companies may have this
 }
page-having-see = See all companies that have or may have it
page-having-other = Who has what
page-having-others = Besides companies, you lend it to { $names }.
page-having-sure = Definitely
page-having-maybe = Maybe
page-having-maybe-how = There’s no proof of this. Open a company to say yes or no, or to ask it.
page-find-title = Which companies have your data?
page-find-lead = Your emails and payments can tell you. Allod looks through them, and nothing leaves this computer.
page-find-mail = Your emails, as a file
page-find-only = Allod only reads the headers, such as the sender, date and subject, never the message itself.
page-find-how = How to get this file
page-find-payments = Allod also looks through { $count ->
    [one] the payment that is
   *[other] the { $count } payments that are
 } already here.
page-find-no-payments = Import a bank statement too
page-find-do = Find companies
page-find-by-name = Search by name
page-find-no-mail = Allod didn’t find any emails in this file. Nothing has changed.
page-found-see = See which companies have your data
page-found-companies = { $count ->
    [0] Allod hasn’t found any companies yet
    [one] One company has your data
   *[other] { $count } companies have your data
 }
page-found-companies-lead = This comes from your emails and payments. No company is told that you looked.
page-found-paid = Found in your payments
page-found-writing = Likely: only found in your emails
page-found-untick = Untick any that aren’t companies.
page-found-keep = Keep these companies
page-found-keep-none = Keep none
page-found-kept = { $count ->
    [0] You kept none of them.
    [one] You kept one of them.
   *[other] You kept { $count } of them.
 }
page-found-people = Not a company: { $count } { $count ->
    [one] person
   *[other] people
 }
page-found-people-why = Their emails look personal, so Allod leaves them out.
page-found-people-add = One of them is a company
page-directory-search = Search the public list of companies
page-directory-known = <b>on your list</b>
page-directory-unknown = not on your list
page-directory-none = The association datenanfragen.de keeps a free list of company contact addresses. Allod downloads the whole list, so no one finds out who you’re looking for.
page-directory-fetch = Download the list
page-directory-newest = Download the latest
page-directory-country = Allod only suggests addresses that cover that country.
page-directory-cnil = Few French companies are on that list. The CNIL publishes contact addresses for every organisation that has a data protection officer. Allod downloads the whole list (about 30 MB) from data.gouv.fr.
page-directory-cnil-fetch = Download the CNIL list
page-directory-cnil-newest = Update the CNIL list
page-directory-lost = The public list of companies is missing
page-directory-lost-why = Backups don’t include the public list. The addresses you confirmed are still here, and the ones Allod guessed will come back when you download the list again.
page-directory-by-hand = Not here? Add it manually
page-register-peer = { $name } (connected through Allod)
page-register-writes-most = Who emails you most
page-register-ads = { $count } of its emails look like ads.
page-register-stop-ads = Tell it to stop
page-register-unused = Companies you may no longer use
page-register-unpaid-since = Your statements show no payments since { $month }.
page-register-silent-since = It hasn’t emailed you since { $month }.
page-register-ask-to-delete = Ask it to delete your data
page-register-more = { $count } more
page-register-contracts = Contracts
page-register-others = Others
page-register-shops = { $count ->
    [one] One shop
   *[other] { $count } shops
 } where you only paid by card
page-register-shops-why = Paying by card at a till doesn’t give a shop your bank account or your address.
page-register-one-shop = There’s no sign that { $name } has any of your details
page-register-shop-lead = You’ve only paid there by card. At a till, that doesn’t give a shop your bank account or your address.
page-register-debit = It takes direct debits from your account.
page-register-salary = It pays your salary into your account.
page-register-unproven-by-bank = It may have this. Your payments don’t prove it.
page-register-former = You’ve changed it since.
page-register-country = The country you live in
page-register-country-why = The public list only has an address for some countries, and Allod doesn’t know yours.
page-register-country-link = Set your country
page-having-earlier = { $count ->
    [one] 1 company may have an old one
   *[other] { $count } companies may have an old one
 }
page-guess-check = Allod can’t tell what’s right. Check a bill or the { $name } website before you choose an address. Until then, Allod won’t write any letters with your details.
page-guess-claims = <b>Several senders use the name { $name }:</b> { $senders }. Anyone can use that name, so Allod doesn’t favour any of them.
page-guess-listed = Guessed from the public list’s entry for { $name }.
page-guess-mail = Guessed from your emails.
page-guess-do = I’ve checked: use this address
page-guess-done = Your letters will go to the address you chose.
page-guess-none = You didn’t choose an address, so nothing has changed.
page-which-title = Which { $name } do you mean?
page-which-lead = Anyone who connects can use a company’s name, so Allod doesn’t assume they’re the same.
page-same-namesake = Another entry is also called { $name }. A connection chooses its own name, so Allod keeps them separate.
page-same-see-other = See the other one
page-same-they-are = They’re the same company
page-same-twice = On your list twice?
page-same-one = You said these are the same company
page-same-parts = You merged { $names }.
page-same-link = Same as…
page-same-part = Separate them
page-same-apart = The entries are separate again.
page-same-title = Which company is the same as { $name }?
page-same-lead = You’ll see what this means before anything changes.
page-same-nobody = Allod can’t find any other companies.
page-same-ask = Are these the same company?
page-same-connected = Connected through Allod on { $day }.
page-same-was-connected = Connected through Allod on { $day }, but since disconnected.
page-same-typed = You added it yourself.
page-same-senders = It emails you from { $senders }.
page-same-follows = If you say yes
page-same-undo = Nothing is lent or sent now. You can separate them again on the company’s page.
page-same-do = Yes, they’re the same
page-same-not = No, keep them separate

## Newsletters.

help-companies-unsubscribe = Unsubscribes from a company’s newsletters, if its emails offer a way to do so
help-companies-unsubscribe-who = The company’s name or its domain
help-companies-unsubscribe-yes = Unsubscribes without asking
unsubscribe-title = Newsletters
unsubscribe-list = To stop newsletters from { $sender }, Allod will contact the website { $host }.
unsubscribe-learns = The website will know which subscription is ending, and will see this computer’s IP address.
unsubscribe-ask = Unsubscribe from { $name }?
unsubscribe-do = Unsubscribe
unsubscribe-done = { $name } received your request to unsubscribe. It may take two days. If Allod finds more advertising in your emails after that, you’ll see it on the Today page.
unsubscribe-changed = Nothing was sent: a newer email from { $name } points to a different website. Please check again.
unsubscribe-not-offered = Emails from { $name } have no unsubscribe button that Allod can trust. You can object to its advertising by letter.
unsubscribe-next-object = To write that letter: allod rights request "{ $who }" object
unsubscribe-since = You unsubscribed from { $sender } on { $day }.
unsubscribe-goes-on = { $name } is still emailing you
unsubscribe-goes-on-why = You unsubscribed from { $sender } on { $day }. An email that looks like advertising arrived on { $last }.
unsubscribe-object = Object to its advertising
unsubscribe-notice = A company is still emailing you after you unsubscribed.
node-not-unsubscribed = { $host } didn’t confirm that you are unsubscribed: { $fault ->
    [status] it refused the request.
    [redirected] it redirects to another page, which Allod doesn’t follow.
    [not-allowed] it isn’t a public site, so Allod sent nothing.
   *[other] it can’t be reached.
 }
    .try = again later, or object by letter: allod rights request "{ $name }" object
