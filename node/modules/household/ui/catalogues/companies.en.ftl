## Output.

companies-none = Allod hasn’t found any of your companies yet. Import a bank statement or your emails: allod import FILE
companies-no-list = The public list of companies isn’t on this computer yet.
    .try = allod company update
companies-no-mail = Allod didn’t find any emails it can read in { $name }.
    .try = allod import --how mail

## Output.

companies-nobody-has = Allod doesn’t know of any company that has this.
companies-added = { $name } is on your list.
companies-noted = Your note about { $name } is saved.
companies-changed = Your change to { $name } is saved.
companies-removed = { $name } has been removed from your list. It won’t be told, and it keeps the data it has.
companies-updated = The public list on this computer has { $count } { $count ->
    [one] company
   *[other] companies
 }, as of { $day }.
companies-not-listed = That company isn’t on the public list. To add it manually: allod company add { SHELL($name) } --email EMAIL
companies-discovered = Your emails and payments show { $count } { $count ->
    [one] company
   *[other] companies
 }. { $new ->
    [0] None are new.
    [one] One is new.
   *[other] { $new } are new.
 }
companies-namesake = Another entry has this name, so type { $who } for this one. If they’re the same company: allod company merge { SHELL($who) } { $other }
companies-merge-undo = Nothing is lent or sent now. To undo it later: allod company reset { SHELL($who) }
companies-merge-ask = Are they the same company?
companies-merged = They’re now one company: { $name }.
companies-apart = Your corrections to it have been undone.
companies-merged-from = Merged from
companies-connected-as = Connection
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
companies-by-typed = your note
companies-by-peer = Allod
companies-thing-email = Email
companies-thing-address = Address
companies-thing-birthday = Date of birth
companies-thing-bank_account = Bank account
companies-your-name = your name
companies-your-email = your email
companies-your-phone = your phone number
companies-your-birthday = your date of birth
companies-your-bank_account = your bank account
help-company-list = List the companies that have your data, and how Allod knows
help-company-list-has = Only those that have or may have this: address, email, phone, or a detail like contact/me/city
help-company-show = Show what one company has, and where your letters go
help-company-show-who = The company’s name or its domain
help-company-add = Add a company, or change where your letters to it go
help-company-add-name = The company’s name
help-company-add-email = Its email address for questions about your data
help-company-add-address = Its postal address
help-company-add-web = Its website, or its request form
help-company-add-contract-email = Its email address for cancelling a contract or reporting a change of address
help-company-add-contract-address = Its postal address for the same purposes
help-company-add-number = Your customer or contract number with it
help-company-note = Note what a company has
help-company-note-who = The company’s name or its domain
help-company-note-what = address, email, phone, a detail like contact/me/city, or your own words in quotation marks
help-company-note-not = Remove your note or Allod’s guess, because it doesn’t have these
help-company-remove = Remove a company from your list until you add it again
help-company-remove-who = The company’s name or its domain
help-company-merge = Merge two entries for the same company, after explaining what will change
help-company-merge-who = A name, a domain or an id
help-company-merge-into = The entry whose name and address are kept
help-company-merge-yes = Merge them without asking
help-company-reset = Undo all your corrections to a company or a payee
help-company-reset-who = The company’s name or its domain
help-company-find = Search the public list of companies, on this computer
help-company-find-text = Part of its name or domain
help-company-update = Download the public list of companies from datenanfragen.de
help-company-update-from = A copy of that list or the CNIL’s; the word cnil downloads the CNIL’s list of French organisations
help-company-discover = Find companies in your emails and payments
help-company-discover-file = An mbox file, a ZIP archive that contains one, or an email program’s folder

## The page.

page-register-title = Not connected
page-directory-general = Contact addresses, kept by an association
page-directory-whole = Downloaded whole, so your search stays private
page-directory-title = Public list of companies
page-register-remove-title = Remove { $name } from your list?
page-register-where-title = Contact for { $name }
page-register-unknown = Allod doesn’t know what it has.
page-register-due = Must reply by { $day }
page-register-late = Reply overdue
page-register-besides = It also has
page-register-mails = { $count ->
    [one] 1 email from { $sender }
   *[other] { $count } emails from { $sender }
 }
page-register-unproven = sender not verified
page-register-you-noted = You noted this
page-register-yes = Yes, it has this
page-register-no = It doesn’t have this
page-register-write = Write a letter
page-register-where = Contact
page-register-where-how = One is enough. Look for “privacy” on its website.
page-register-confirm = Check the address
page-register-remove-how = Your notes about it are removed too. It isn’t told, and keeps the data it has.
page-register-hide-how = Its payments still count. It isn’t told, and keeps the data it has.
page-register-remove = Remove from list
page-register-add-name = Company name
page-register-add-has = What does it have?
page-register-add-has-how = One detail per line
page-register-add-web = A form on its website
page-register-add-do = Add a company
page-having-title = Who has { $thing }
page-having-sure = Definitely
page-having-maybe = Maybe
page-find-title = Find your companies
page-find-mail = Your emails, as a file
page-find-only = Allod also imports the bills in it. Nothing leaves this computer.
page-find-how = How to get this file
page-find-payments = { $count } already imported
page-find-do = Find companies
page-find-by-name = Search by name
page-find-no-mail = Allod didn’t find any emails in this file. Nothing has changed.
page-found-companies = { $count ->
    [0] No companies found
    [one] One company found
   *[other] { $count } companies found
 }
page-found-paid = In your payments
page-found-writing = Only in your emails
page-found-untick = Untick any that aren’t companies.
page-found-keep = Keep ticked
page-found-keep-none = Keep none
page-directory-search = Search the public list
page-directory-known = On your list
page-directory-newest = Update
page-directory-country = (to suggest the right addresses)
page-directory-cnil = French organisations. About 30 MB, from data.gouv.fr
page-directory-lost = Not in your backup: download it again
page-directory-by-hand = Add manually
page-register-peer = { $name } (connected through Allod)
page-register-writes-most = Sending you ads
page-register-ads = { $count } emails look like ads
page-register-unused = Maybe no longer used
page-register-unpaid-since = No payments since { $month }
page-register-silent-since = No emails since { $month }
page-register-shops = { $count ->
    [one] One shop
   *[other] { $count } shops
 } where you only paid by card
page-register-shop-lead = Nothing known. You only paid there by card.
page-register-debit = It takes direct debits
page-register-printed = Printed on its bills
page-register-salary = It pays your salary
page-register-former = Changed since
page-register-country = The country you live in
page-register-country-why = The public list only has an address for some countries, and Allod doesn’t know yours.
page-register-country-link = Set your country
page-guess-check = Check a bill or its website before you choose.
page-guess-claims = <b>Several senders use the name { $name }:</b> { $senders }.
page-guess-listed = From the public list: { $name }
page-guess-mail = From your emails
page-which-title = Which { $name } do you mean?
page-which-lead = Anyone can use a company’s name.
page-same-namesake = Another entry is also called { $name }. Anyone can use a company’s name.
page-same-link = Same as…
page-same-part = Undo merge
page-same-apart = The entries are separate again.
page-same-title = Which company is the same as { $name }?
page-same-connected = Connected on { $day }
page-same-was-connected = Connected on { $day }, since disconnected
page-same-typed = Added by you
page-same-do = Merge
page-same-not = Keep separate

## Newsletters.

help-company-unsubscribe = Unsubscribe from a company’s newsletters, if its emails offer a way to do so
help-company-unsubscribe-who = The company’s name or its domain
help-company-unsubscribe-yes = Unsubscribe without asking
unsubscribe-title = Newsletters
unsubscribe-list = To stop newsletters from { $sender }, Allod will contact the website { $host }.
unsubscribe-learns = The website will know which subscription is ending, and will see this computer’s IP address.
unsubscribe-ask = Unsubscribe from { $name }?
unsubscribe-do = Unsubscribe
unsubscribe-done = { $name } received your request to unsubscribe. It may take two days. If Allod finds more advertising in your emails after that, you’ll see it on the Today page.
unsubscribe-changed = Nothing was sent: a newer email from { $name } points to a different website. Please check again.
unsubscribe-not-offered = Emails from { $name } have no unsubscribe button that Allod can trust. You can object to its advertising by letter.
unsubscribe-next-object = To write that letter: allod letter write "{ $who }" object
unsubscribe-since = You unsubscribed from { $sender } on { $day }.
unsubscribe-goes-on = You unsubscribed, but it’s still emailing you
unsubscribe-goes-on-why = You unsubscribed from { $sender } on { $day }. An email that looks like advertising arrived on { $last }.
unsubscribe-object = Stop ads
unsubscribe-notice = A company is still emailing you after you unsubscribed.
