## Errors.

node-no-company = No company on your list is called "{ $name }".
    .try = allod companies, or allod companies add { $name }
node-bad-company-detail = { $what ->
    [name] A company needs a name, of 200 letters at most.
    [thing] Say what it has in a few words, 200 letters at most.
    [email] That is not an email address like privacy@example.com.
    [web] That is not a web address like https://example.com/privacy.
   *[other] That address is too long.
 }
    .try = allod companies --help
node-company-connected = { $name } is connected with you, so it stays on your list.
    .try = allod forget { $name }
node-several-companies = { $sort ->
    [both] "{ $name }" fits two entries: { $other } is the company on your list, and { $peer } is a connection with that name. Anybody can take a name, so Allod keeps them apart.
   *[other] "{ $name }" fits several entries: { $fits }.
 }
    .try = type { $other } or { $peer } instead of the name. If they are one company: allod companies merge { $peer } { $other }
node-same-company = These are one company already: { $name }.
    .try = allod companies
node-merges-no-company = { $name } is not connected as a company, so it can't be joined with one.
    .try = allod peers rename { $name } NAME
node-not-merged = You have corrected nothing about { $name }, so there is nothing to undo.
    .try = allod companies corrections
node-list-not-fetched = The list did not come from { $from }: { $fault ->
    [status] the site does not offer it.
    [redirected] the site points to another one.
    [too-large] it is too large.
   *[other] the site can't be reached.
 }
    .try = download it in your browser, then allod companies update --from FILE
node-not-a-list = Allod can't read { $from } as the list of datenanfragen.de or of the CNIL.
    .try = allod companies update
companies-set-missing = Say what to set: --category or --contract.
    .try = allod companies set "Corner Shop" --category groceries
companies-no-list = The public list of companies is not on this computer yet.
    .try = allod companies update
companies-no-mail = Allod found no mail that it can read in { $name }.
    .try = allod import --how mail

## Output.

companies-none = Allod knows none of your companies yet. Bring in a bank statement or your mail: allod import FILE
companies-nobody-has = Allod knows no company that has this.
companies-added = { $name } is on your list.
companies-noted = Your note about { $name } is saved.
companies-removed = { $name } is off your list. It is not told, and it keeps what it has.
companies-updated = The public list on this computer has { $count } { $count ->
    [one] company
   *[other] companies
 }, as of { $day }.
companies-not-listed = The public list has no such company. To add it by hand: allod companies add { SHELL($name) } --email EMAIL
companies-mail-read = Allod looked at { $count } { $count ->
    [one] mail
   *[other] mails
 }, and keeps no subject and no text.
companies-discovered = Your mail and your payments show { $count } { $count ->
    [one] company
   *[other] companies
 }. { $new ->
    [0] None is new.
    [one] One is new.
   *[other] { $new } are new.
 }
companies-next-list = To see who has what: allod companies
companies-next-add = To put one on your list: allod companies add { SHELL($name) }
companies-next-ask = To ask what it has about you: allod rights request { SHELL($who) } access
companies-next-check = Allod guessed where your letters go. To confirm or correct it: allod companies add { SHELL($who) } --email EMAIL
companies-next-address = To say where your letters go: allod companies add { SHELL($who) } --email EMAIL
companies-next-choose = Several senders write as { $name }: { $claims }. Anybody can take a name, so Allod guesses none. Check on a bill, then: allod companies add { SHELL($who) } --email EMAIL
companies-next-country = The public list has an address for some countries only. To say where you live: allod set contact/me/country=COUNTRY
companies-namesake = Another entry has this name, so type { $who } for this one. If both are one company: allod companies merge { SHELL($who) } { $other }
companies-merge-counts = They become one company, called { $name }. Their payments, mail and letters count together, also those to come.
companies-merge-requests = Your requests to { $name } will go through Allod to the connection “{ $peer }”, with the details in them, such as a new address. Say yes only if you know that it is this company.
companies-merge-letters = Your letters to { $name } will go to { $to }.
companies-merge-undo = Nothing is lent or sent now. To undo it later: allod companies reset { SHELL($who) }
companies-merge-ask = Are they one company?
companies-merged = They are one company now: { $name }.
companies-apart = Your corrections of it are undone.
companies-merged-from = Joined from
companies-connected-as = Connection
companies-by-salary = { $count } { $count ->
    [one] salary
   *[other] salaries
 }
companies-company = Company
companies-has = Has
companies-may-have = May have
companies-known-by = Known from
companies-first = First seen
companies-last = Last seen
companies-writes-from = Writes from
companies-legal-name = Legal name
companies-web = Web site
companies-contract-email = Email for contracts
companies-contract-address = Address for contracts
companies-number = Your number there
companies-requests = Your requests
companies-by-mail = { $count } { $count ->
    [one] mail
   *[other] mails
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
import-from-mail = Get your mail, to see which companies know you
import-how-mail =
    Connect your mailbox, and skip the other steps. On the page, choose Connect a mailbox. In a terminal: allod mail add ADDRESS
    If you would rather not, get a file. With Gmail, open takeout.google.com. Choose Mail alone, and download the archive when it is ready.
    With another provider, use a mail program. In Thunderbird, take the file INBOX from the folder ImapMail of your profile. In Apple Mail, choose Export Mailbox.
    Bring in the file as it is. It can have any size.

## Help.

help-companies = Lists the companies that have something of yours, and how Allod knows
help-companies-has = Only those that have or may have this: address, email, phone, or a thing like contact/me/city
help-companies-show = Shows what one company has, and where your letters go
help-companies-show-who = The company's name or its domain
help-companies-add = Adds a company, or changes where your letters to it go
help-companies-add-name = The company's name
help-companies-add-email = Its email address for questions about your data
help-companies-add-address = Its postal address
help-companies-add-web = Its web site, or its form for requests
help-companies-add-contract-email = Its email address for cancelling a contract or telling of a move
help-companies-add-contract-address = Its postal address for that
help-companies-add-number = Your customer or contract number there
help-companies-note = Notes what a company has
help-companies-note-who = The company's name or its domain
help-companies-note-what = address, email, phone, a thing like contact/me/city, or your own words in quotation marks
help-companies-note-not = It does not have these: removes your note or Allod's guess
help-companies-remove = Takes a company off your list until you add it again
help-companies-remove-who = The company's name or its domain
help-companies-merge = Joins two entries that are one company, after saying what follows
help-companies-merge-who = A name, a domain or an id
help-companies-merge-into = The entry whose name and address stay
help-companies-merge-yes = Joins them without asking
help-companies-reset = Undoes all your corrections of a company or a payee
help-companies-reset-who = The company's name or its domain
help-companies-find = Searches the public list of companies, on this computer
help-companies-find-text = A part of its name or of its domain
help-companies-update = Fetches the public list of companies from datenanfragen.de
help-companies-update-from = A copy of that list or of the CNIL's; the word cnil fetches the CNIL's list of French organisations
help-companies-discover = Finds companies in your mail and your payments
help-companies-discover-file = An mbox file, a ZIP archive that holds one, or the folder of a mail program

## The page.

page-kind-company = Companies
page-register-count = { $count ->
    [one] One company is on your list
   *[other] { $count } companies are on your list
 }
page-register-title = Companies without Allod
page-register-lead = You note what they have, and write to them. Allod prepares the letter.
page-register-who-address = Who has my address?
page-register-empty = Most companies don’t run Allod yet
page-register-empty-how = They have things about you all the same. Your mail and your payments show which ones, and Allod prepares the letters that they must answer.
page-register-find = Find companies that have your data
page-register-find-others = Find others in your mail and payments
page-register-add = Note a company without Allod
page-register-due = must answer by <b>{ $day }</b>
page-register-late = had to answer by <b>{ $day }</b>
page-register-since = since <b>{ $month }</b>
page-register-has = It has { $things }.
page-register-may-have = It may have { $things }.
page-register-one = { $name } has { $count ->
    [one] one thing
   *[other] { $count } things
 } of yours{ $more ->
    [0] {""}
    [one] , and maybe one more
   *[other] , and maybe { $more } more
 }
page-register-one-noted = You noted { $count ->
    [one] one thing
   *[other] { $count } things
 } that { $name } has
page-register-one-unknown = { $name } may have things of yours
page-register-one-lead = It isn’t connected through Allod, so you can’t take anything back here. You can write to it, and it must answer.
page-register-besides = What it has from elsewhere
page-register-other-thing = In your words
page-register-mails = { $count } { $count ->
    [one] mail
   *[other] mails
 } from { $sender }{ $bills ->
    [0] .
    [one] , one about a bill or an order.
   *[other] , { $bills } about bills or orders.
 }
page-register-last = The last was on { $day }.
page-register-unproven = Your mail provider did not confirm the sender.
page-register-charges = See all years
page-register-you-noted = You noted it.
page-register-maybe = It may have this.
page-register-yes = Yes, it has
page-register-no = It doesn’t have this
page-register-note = Note another thing
page-register-note-what = What does { $name } have?
page-register-note-do = Note it
page-register-write = Write to { $name }
page-register-access = What do you have about me?
page-register-access-how = It must tell you, and it costs you nothing.
page-register-rectify = Correct something
page-register-rectify-how = A new address, for example.
page-register-erase = Delete what you no longer need
page-register-erase-how = It keeps what your contract and the law need, such as bills.
page-register-other = Stop its ads, cancel a contract, or something else
page-register-where = Where does your letter go?
page-register-where-how = One of them is enough. Look for “privacy” at the foot of its web site.
page-register-guessed = Allod guessed this. Check it before you write.
page-register-nowhere = Allod doesn’t know yet.
page-register-confirm = Confirm or correct it
page-register-say-where = Enter an address
page-register-not-mine = Not one of your companies?
page-register-remove-how = Your notes about it go too. It stays off your list until you add it again.
page-register-hide-how = Its payments still count. It stays off your list until you undo this or add it again.
page-register-remove = Take it off your list
page-register-add-title = Which company has something of yours?
page-register-add-name = Its name
page-register-add-has = What does it have?
page-register-add-has-how = One thing on each line. Leave it out if you don’t know, and ask.
page-register-add-web = A form on its web site
page-register-add-do = Add it
page-register-new = { $name } is new among your companies
page-register-news = { $count ->
    [one] A new company knows you
   *[other] { $count } new companies know you
 }
page-having-title = { $count ->
    [one] One company has
   *[other] { $count } companies have
 } { $thing }
page-having-maybe-title = { $count ->
    [0] Allod knows no company that has
    [one] One company may have
   *[other] { $count } companies may have
 } { $thing }
page-having-may = { $count ->
    [one] 1 company may have this
   *[other] { $count } companies may have this
 }
page-having-see = See all companies that have or may have it
page-having-other = Who has what
page-having-others = Apart from companies, you lend it to { $names }.
page-having-sure = Certain
page-having-maybe = Maybe
page-having-maybe-how = Nothing proves it. Open a company to say yes or no, or to ask it.
page-find-title = Which companies have your data?
page-find-lead = Your mail and your payments know. Allod looks there, and nothing leaves this computer.
page-find-mail = Your mail, as a file
page-find-only = Allod reads who wrote, when, and the subject. Never the mail itself.
page-find-how = How to get this file
page-find-payments = Allod also looks through { $count ->
    [one] the payment that is
   *[other] the { $count } payments that are
 } already here.
page-find-no-payments = Bring in a bank statement too
page-find-do = Find them
page-find-by-name = Look for one by its name
page-find-no-mail = Allod found no mail in this file. Nothing has changed.
page-found-see = See which companies know you
page-found-companies = { $count ->
    [0] Allod has found no company yet
    [one] One company knows you
   *[other] { $count } companies know you
 }
page-found-companies-lead = Your mail and your payments show it. No company learns that you looked.
page-found-paid = Your payments show them
page-found-writing = Likely: they only write to you
page-found-untick = Untick any that are not companies.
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
page-found-people-why = Their mail looks personal, so Allod leaves them out.
page-found-people-add = One of them is a company
page-directory-search = Search the public list of companies
page-directory-known = <b>on your list</b>
page-directory-unknown = not on your list
page-directory-none = The association datenanfragen.de keeps a free list of where to write to companies. Allod fetches all of it, so nobody learns whom you look for.
page-directory-fetch = Fetch the list
page-directory-newest = Fetch the newest
page-directory-country = Allod suggests only addresses that serve that country.
page-directory-cnil = Few French companies are in that list. The CNIL publishes where to write to every organisation that has a data protection officer. Allod fetches all of it from data.gouv.fr, about 30 MB.
page-directory-cnil-fetch = Fetch the list of the CNIL
page-directory-cnil-newest = Fetch the newest of the CNIL
page-directory-lost = The public list of companies is gone
page-directory-lost-why = A copy of your data does not hold the public list. The addresses that you confirmed are still here, and those that Allod guessed come back when you fetch the list again.
page-directory-by-hand = Not here? Add it by hand
page-register-peer = { $name } (connected through Allod)
page-register-writes-most = Who writes to you most
page-register-ads = { $count } of its mails look like ads.
page-register-stop-ads = Tell it to stop
page-register-unused = Companies that you may no longer use
page-register-unpaid-since = Your statements show no payment since { $month }.
page-register-silent-since = It has not written since { $month }.
page-register-ask-to-delete = Ask it to delete your data
page-register-more = { $count } more
page-register-contracts = Contracts
page-register-others = Others
page-register-shops = { $count ->
    [one] One shop
   *[other] { $count } shops
 } where you only paid by card
page-register-shops-why = Paying by card at a till tells a shop neither your bank account nor your address.
page-register-one-shop = Nothing shows that { $name } has anything of yours
page-register-shop-lead = You only paid there by card. At a till, that tells a shop neither your bank account nor your address.
page-register-debit = It takes direct debits from your account.
page-register-salary = It pays your salary into your account.
page-register-unproven-by-bank = It may have this. Your payments do not prove it.
page-register-former = This is what it was at that time. You have changed it since.
page-register-country = The country where you live
page-register-country-why = The public list has an address for some countries only, and Allod does not know yours.
page-register-country-link = Say where you live
page-having-earlier = { $count ->
    [one] 1 company may have a former one
   *[other] { $count } companies may have a former one
 }
page-guess-check = Allod can’t tell what is right. Check on a bill or the web site of { $name } before you choose an address. Until then, Allod writes no letter with your details.
page-guess-claims = <b>Several senders write as { $name }:</b> { $senders }. Anybody can take a name, so Allod prefers none.
page-guess-listed = A guess from the public list, for { $name }.
page-guess-mail = A guess from your mail.
page-guess-do = I have checked: write there
page-guess-done = Your letters go to the address that you chose.
page-guess-none = You chose no address, so nothing has changed.
page-which-title = Which { $name } do you mean?
page-which-lead = Anybody who connects can take a company’s name, so Allod does not take one for the other.
page-same-namesake = Another entry is called { $name } too. A connection chooses its own name, so Allod keeps them apart.
page-same-see-other = See the other one
page-same-they-are = They are the same company
page-same-twice = On your list twice?
page-same-one = You said that these are one company
page-same-parts = You joined { $names }.
page-same-link = Same as…
page-same-part = Part them again
page-same-apart = The entries are apart again.
page-same-title = Which company is the same as { $name }?
page-same-lead = You see what follows before anything changes.
page-same-nobody = Allod finds no other company.
page-same-ask = Are these two one company?
page-same-connected = Connected through Allod on { $day }.
page-same-was-connected = Connected through Allod on { $day }, and disconnected since.
page-same-typed = You noted it yourself.
page-same-senders = It writes from { $senders }.
page-same-follows = If you say yes
page-same-undo = Nothing is lent or sent now. You can part them again on the company’s page.
page-same-do = Yes, they are one company
page-same-not = No, keep them apart

## Newsletters.

help-companies-unsubscribe = Leaves a company's newsletters, if its mail offers a way to do so
help-companies-unsubscribe-who = The company's name or its domain
help-companies-unsubscribe-yes = Unsubscribes without asking
unsubscribe-title = Newsletters
unsubscribe-list = To stop the newsletters from { $sender }, Allod sends a request to the site { $host }.
unsubscribe-learns = The site learns which subscription ends, and sees this computer’s internet address.
unsubscribe-ask = Unsubscribe from { $name }?
unsubscribe-do = Unsubscribe
unsubscribe-done = { $name } took your request to unsubscribe. It may need two days. If Allod finds more advertising in your mail after that, Today tells you.
unsubscribe-changed = Nothing was sent: a newer mail from { $name } names another site. Please look again.
unsubscribe-not-offered = The mail from { $name } has no unsubscribe button that Allod can trust. You can object to its advertising by letter.
unsubscribe-next-object = To write that letter: allod rights request "{ $who }" object
unsubscribe-since = You unsubscribed from { $sender } on { $day }.
unsubscribe-goes-on = { $name } still writes to you
unsubscribe-goes-on-why = You unsubscribed from { $sender } on { $day }. A mail that looks like advertising came on { $last }.
unsubscribe-object = Object to its advertising
unsubscribe-notice = A company still writes to you after you unsubscribed.
node-not-unsubscribed = { $host } did not confirm that you are unsubscribed: { $fault ->
    [status] it refused the request.
    [redirected] it points to another page, which Allod does not follow.
    [not-allowed] it is not a public site, so Allod sent nothing.
   *[other] it can't be reached.
 }
    .try = again later, or object by letter: allod rights request "{ $name }" object
