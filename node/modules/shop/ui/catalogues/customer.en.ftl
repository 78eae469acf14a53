# A company's screen of one customer.

page-serve-resume = Resume
page-serve-requests = Their requests
page-code-outdated = Out of date
page-code-local = Local only
page-code-untested = Not tested
page-serve-invoice-bad-total = Enter the total as a number, like 12.50. With lines, it must match them or be blank.
page-serve-invoice-bad-paid = Enter the amount already paid as a number, like 12.50.
page-serve-invoice-bad-date = Choose a date.
page-serve-invoice-due-early = It would be due before its own date. Correct that, or tick the box.
page-serve-invoice-overpaid = More is paid than its total, so you would owe the rest. Correct that, or tick the box.
page-serve-invoice-both-odd = It would be due before its own date, and more is paid than its total. Correct that, or tick the box.
page-serve-invoice-vat-rate = VAT in %
page-serve-invoice-net-amount = Total before VAT
page-serve-invoice-credit = For a credit note, enter a negative total.
page-serve-all-halted = Stopped
page-serve-all-sent = Done
page-serve-all-sending = Sending
page-serve-all-to = Asked
page-serve-unreadable = Unavailable
page-serve-last-heard = Last heard from
page-serve-account = Account { $account }
page-serve-message = Message
page-serve-date = Date
page-serve-off = Off
page-serve-their-terms = Their terms
page-serve-lends = Lent to you
page-serve-no-end = until they take it back
page-serve-mode-follow = Kept up to date
page-serve-mode-once = No updates
page-serve-mode-reference = No copy
page-serve-unheard = You can read it again once they’ve been online.
page-serve-show-why = Note they’ll see (optional)
page-serve-compare = Add a note, or compare with your record
page-serve-values-only = Use only for: <b>{ $purpose }</b>
page-serve-values-none = Nothing to show right now. No use was counted.
page-serve-values-counted = { $peer } will be told of this use. Delete any copy you make when the loan ends.
page-serve-values-as-of = As of { $day }: { $things }.
page-serve-values-cut = They’re lending more than this screen can show.
page-serve-values-live = Not shown, because you don’t have a copy: { $things }.
page-serve-ended = No longer lent
page-serve-taken-back = Taken back
page-serve-given-back = Given back
page-serve-dropped = Copy removed
page-serve-dropping = Stop using it
page-serve-waits = <b>Waiting for { $systems }.</b> { $peer } is told once every copy is gone.
page-serve-our-asks = Your requests
page-serve-ask-declined = Said no
page-serve-withdrawn = Request withdrawn.
page-serve-record-invoice = Invoice
page-serve-records = Invoices and records
page-serve-given = Theirs to keep
page-serve-gives = You send them
page-serve-gift = Theirs to keep. New ones and changes are sent automatically.

page-serve-shared = { $count ->
        [one] One other customer has this number too.
       *[other] { $count } other customers have this number too.
    }
page-serve-link = Link a customer number
page-serve-relink = Change the customer number
page-serve-unlink = Remove the number
page-serve-link-title = Which of your customers is { $peer }?
page-serve-link-how = Number in your till or customer list
page-serve-same = They have the same six words
page-serve-same-how = Have someone you know to be this customer read them out. Don’t read them out yourself.
page-serve-same-number = Their phone shows { $number }
page-serve-same-number-how = Check it with someone you know to be this customer. If they aren’t here, or the number is shared, send them an invitation instead.
page-serve-link-gets = Anyone can choose any name. Whatever you file under this number can be sent to { $peer }.
page-serve-link-empty = Enter the customer number.
page-serve-link-several = Your customer list has { $count } people with the number { $number }, and this customer could ask for all their records. Correct the list, or tick the box.
page-serve-link-taken = { $peer } already has the number { $number }. Correct it, or tick the box.
page-serve-link-similar = Your customer list has no number { $number }, but it has { $listed }. Correct it, or tick the box.
page-serve-is-right = I’ve checked, and it’s right
page-serve-link-compare = Nothing was linked. Compare with their screen first.
page-serve-linked = { $peer } now has the customer number { $number }.
page-serve-unlinked = Number removed. Your records stay linked to { $peer }.
page-serve-end-loans = All loans end, and Allod deletes what they lent you.
page-serve-end-silence = You can’t ask or send them anything until they connect again.
page-serve-end-records = You keep your own records. They can still ask to see or delete them.

page-serve-ask = Ask for details
page-serve-ask-title = Ask { $peer } for details
page-serve-ask-sent = { $peer } has your request.
page-serve-ask-queued = { $peer } gets your request when they’re next online.
page-serve-all = Ask all customers
page-serve-all-confirm = { $count ->
        [0] There’s no one to ask
        [one] Ask one customer?
       *[other] Ask { $count } customers?
    }
page-serve-all-then = This also asks those who said no or took it back. You can only withdraw it one customer at a time.
page-serve-all-last = Last request
page-serve-all-running = You can leave this page. Allod carries on.
page-serve-all-stopped = The disk was full. Free some space and send it again. No one gets it twice.

page-serve-invoice-total = Total with VAT
page-serve-invoice-lines = Add lines and VAT
page-serve-invoice-line = Line { $number }
page-serve-invoice-name = Item
page-serve-invoice-quantity = Quantity
page-serve-invoice-more = Deposit, correction or credit note
page-serve-invoice-paid = Already paid
page-serve-invoice-preceding = Invoice it replaces or credits
page-serve-invoice-original = PDF or XML, up to 700 KB (optional)
page-serve-invoice-bad-lines = Give each line an item and a total before VAT, like 12.50.
page-serve-invoice-bad-note = Shorten the description to 2,000 characters.
page-serve-invoice-bad-original = Choose a PDF or XML file of up to 700 KB.
page-serve-invoice-choose-again = Choose the file again.
page-serve-invoice = Send an invoice
page-serve-invoice-title = Send { $peer } an invoice
page-serve-invoice-text = Description (optional)
page-serve-invoice-keeps = { $peer } keeps it for good. Later changes and other invoices you file for them can be sent too.
page-serve-invoice-bad-number = Enter an invoice number of 40 characters or fewer.
page-serve-invoice-bad-currency = Enter the currency as three letters, like EUR.
page-serve-invoice-given = { $peer } has received invoice { $number }.
page-serve-invoice-queued = Invoice { $number } is saved. { $peer } will get it when they can be reached.

# A company's terms, leaks and website.

page-serve-terms = Customers’ terms
page-serve-terms-lead = Allod signs the ticked ones for you. In them, “I” is the customer.
page-serve-terms-waiting = Waiting for you
page-serve-terms-binding = Signing binds your company. What’s signed still applies if you untick it later.
page-serve-terms-do = Accept ticked terms

page-serve-leak = Report a data leak
page-serve-leak-lead = Tells everyone who lent you these details through Allod, even former customers. No one else is told.
page-serve-leak-what = What might have been leaked?
page-serve-leak-everything = All their usual personal details
page-serve-leak-other-how = Allod’s names for it, like transaction/*/amount
page-serve-leak-since = Since when? (blank if unknown)
page-serve-leak-text = What happened?
page-serve-leak-text-how = Give the risks, what you’ve done and who to contact.
page-serve-leak-confirm = { $count ->
        [0] No one lent you this during that time
        [one] Tell one person?
       *[other] Tell { $count } people?
    }
page-serve-leak-final = The report is signed, and can’t be withdrawn.
page-serve-leak-told = { $count ->
        [0] Your report hasn’t reached anyone yet.
        [one] Your report has reached one person.
       *[other] Your report has reached { $count } people.
    }
page-serve-leak-queued = { $count ->
        [one] One person will get it when they can be reached.
       *[other] { $count } people will get it when they can be reached.
    } Contact them another way too.
page-serve-leak-undelivered = { $peers } can’t receive it because their version of Allod is too old. Contact them another way.

page-serve-site = Verify your website
page-serve-site-lead = Shows customers that your name is really yours.
page-serve-site-name = Your website, like shop.example
page-serve-site-warns = Customers may see a warning while Allod’s file is missing from the site.
page-serve-site-file = Save allod.json
page-serve-site-put = Upload it to this address
page-serve-site-put-how = It holds no secret. It must stay there, without a redirect.
page-serve-site-check = Check it’s there
page-serve-site-check-do = Check now
page-serve-site-proven = { $site } confirms who you are. Your customers will see this once their Allod has checked it too.
page-serve-site-denied = { $site } doesn’t confirm who you are yet. The file is missing, or it’s the wrong one.
page-serve-site-unchecked = { $site } didn’t respond over HTTPS. Check the spelling and try again later.
page-serve-site-other = Use a different website
page-serve-site-key = Replace the key
page-serve-site-key-what = Do this if someone may have one of your backups and your 24 words. Customers see a warning until you publish the new file.
page-serve-site-remove = Remove verification
page-serve-site-remove-what = Your customers will see a warning until you verify a website again.
