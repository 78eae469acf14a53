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
node-list-not-fetched = The list did not come from { $from }: { $fault ->
    [status] the site does not offer it.
    [redirected] the site points to another one.
    [too-large] it is too large.
   *[other] the site can't be reached.
 }
    .try = download it in your browser, then allod companies update --from FILE
node-not-a-list = Allod can't read { $from } as the list of datenanfragen.de or of the CNIL.
    .try = allod companies update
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
companies-next-ask = To ask what it has about you: allod rights request { SHELL($name) } access
companies-next-check = Allod guessed where your letters go. To confirm or correct it: allod companies add { SHELL($name) } --email EMAIL
companies-next-address = To say where your letters go: allod companies add { SHELL($name) } --email EMAIL
companies-company = Company
companies-has = Has
companies-may-have = May have
companies-known-by = Known from
companies-first = First seen
companies-last = Last seen
companies-writes-from = Writes from
companies-legal-name = Legal name
companies-web = Web site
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
    With Gmail, open takeout.google.com. Choose Mail alone, and download the archive when it is ready.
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
help-companies-note = Notes what a company has
help-companies-note-who = The company's name or its domain
help-companies-note-what = address, email, phone, a thing like contact/me/city, or your own words in quotation marks
help-companies-note-not = It does not have these: removes your note or Allod's guess
help-companies-remove = Takes a company off your list until you add it again
help-companies-remove-who = The company's name or its domain
help-companies-find = Searches the public list of companies, on this computer
help-companies-find-text = A part of its name or of its domain
help-companies-update = Fetches the public list of companies from datenanfragen.de
help-companies-update-from = A copy of that list, or the CNIL's file of organisations with a data protection officer
help-companies-discover = Finds companies in your mail and your payments
help-companies-discover-file = An mbox file, a ZIP archive that holds one, or the folder of a mail program
