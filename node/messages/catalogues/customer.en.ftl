
# A company's screen of one customer.

page-serve-title = { $count ->
        [0] { $peer } isn’t lending you anything
        [one] { $peer } is lending you one detail
       *[other] { $peer } is lending you { $count } details
    }
page-company-since-shop = Connected since { $since }. Last heard from: { $heard }.
page-serve-number = Customer number <b>{ $number }</b>.
page-serve-named = You entered this name yourself.
page-serve-resume = Resume with this customer
page-serve-requests = Their requests
page-serve-their-terms = Their terms
page-serve-lends = What they lend
page-serve-no-end = until they take it back
page-serve-mode-follow = You get changes automatically.
page-serve-mode-once = As it was when they lent it.
page-serve-mode-reference = You don’t have a copy. It’s read from their computer each time.
page-serve-unheard = This can’t be read until { $peer }’s computer has been online again.
page-serve-show-for = To see it, say what you need it for
page-serve-show-why = A short note (optional)
page-serve-show-counts = Showing it counts as one use. { $peer } will see this, along with the purpose and your note.
page-serve-show = Show (counts as one use)
page-serve-values = What { $peer } lends you
page-serve-values-only = Only use it for: <b>{ $purpose }</b>.
page-serve-values-none = Nothing can be read for this purpose right now, so no use was counted.
page-serve-values-counted = This counted as one use, and { $peer } will be told. Allod can’t take back anything you copy from here, so you must delete it yourself when the loan ends.
page-serve-values-as-of = Lent once ({ $day }), without later changes: { $things }.
page-serve-values-cut = They’re lending more than this screen can show.
page-serve-values-live = Not shown, because you don’t have a copy: { $things }.
page-serve-ended = No longer lent
page-serve-taken-back = Taken back.
page-serve-given-back = You gave it back.
page-serve-expired = The loan has expired.
page-serve-dropped = Allod has removed the copy.
page-serve-dropping = You must stop using it. Allod hasn’t yet confirmed to them that the copies have been removed.
page-serve-waits = <b>Waiting for { $systems }.</b> Allod has removed its own copy. { $peer } will only be told once { $count ->
        [one] this system has
       *[other] these systems have
    } done the same.
page-serve-asked = What you asked for
page-serve-ask-open = No response yet.
page-serve-ask-granted = They said yes.
page-serve-ask-partly = They said yes to some of it.
page-serve-ask-declined = They said no.
page-serve-ask-withdrawn = Withdrawn.
page-serve-withdraw = Withdraw the request
page-serve-withdrawn = You withdrew your request for details.
page-serve-records = Your records about them
page-serve-records-more = Only { $count } are shown here. You’ll find the rest in <a href="/data">Records</a>.
page-serve-given = given to them
page-serve-gives = What you give or lend them
page-serve-gift = Theirs to keep. Any new records and changes this covers are sent to them automatically.
page-serve-loan = Lent to them. You can take it back.
page-serve-refused = They’ve refused any more of these.
page-serve-stop = Stop

page-serve-who = Who this is
page-serve-by-code = { $peer } connected by using your counter code or choosing an offer, which anyone can do. These six words also appear on their own page, under your company’s name.
page-serve-shared = { $count ->
        [one] One other customer has this number too.
       *[other] { $count } other customers have this number too.
    }
page-serve-link = Link a customer number
page-serve-relink = Change the customer number
page-serve-unlink = Remove the number
page-serve-link-title = Which of your customers is { $peer }?
page-serve-link-how = As it appears in your customer list or on your till. The customer never sees it.
page-serve-same = Their page shows the same six words
page-serve-same-how = Ask someone you know to be this customer to read them out or show them to you. Don’t read them out yourself.
page-serve-link-sure = Check who it is
page-serve-link-gets = Anyone can choose any name. Anything you file under this number can be sent to { $peer }, for example when they ask what data you hold about them.
page-serve-link-do = Link this number
page-serve-link-empty = Enter the customer number.
page-serve-link-compare = Nothing was linked. Compare the six words first.
page-serve-linked = { $peer } now has the customer number { $number }.
page-serve-unlinked = { $peer } no longer has a customer number. Records about them are still linked to them.
page-serve-end-loans = All loans between you and { $peer } will end, and Allod will remove what they lent you.
page-serve-end-silence = You won’t be able to ask { $peer } for anything or give them anything unless they connect again.
page-serve-end-records = Your own records about { $peer } will be kept. They can still ask to see them, or ask you to delete them.

page-serve-ask = Ask for something
page-serve-ask-title = Ask { $peer } for something
page-serve-ask-sent = { $peer } has your request for details. You won’t get anything until they say yes.
page-serve-ask-queued = { $peer } will get your request for details when they can be reached.
page-serve-all = Ask all your customers
page-serve-all-count = See how many would be asked
page-serve-all-confirm = { $count ->
        [0] There’s no one to ask
        [one] Ask one customer?
       *[other] Ask { $count } customers?
    }
page-serve-all-then = Each customer decides for themselves. Anyone who said no before, or took it back, will be asked again. You can only withdraw the request one customer at a time.
page-serve-all-send = { $count ->
        [one] Send it to one customer
       *[other] Send it to { $count } customers
    }
page-serve-all-last = Your request for details from { $day }
page-serve-all-running = Asked so far: { $count }. You can leave this page. Allod will continue, even after a restart.
page-serve-all-stopped = The disk was full, so Allod stopped. Asked so far: { $count }. Free up some space and send the same request again. No one will get it twice.

page-kind-invoice = Invoices
page-label-invoice-number = Invoice number
page-label-invoice-date = Date
page-label-invoice-total = Total
page-label-invoice-currency = Currency
page-label-invoice-text = What it’s for
page-label-invoice-due = Due date
page-label-invoice-vat = VAT
page-label-invoice-payable = Left to pay
page-label-invoice-iban = Bank account to pay
page-label-invoice-refers_to = Preceding invoice
page-label-invoice-lines = Lines
page-label-invoice-file = Original file
page-label-invoice-file_name = File name
page-serve-invoice-total = Including VAT. Negative for a credit note.
page-serve-invoice-lines = Add lines and VAT
page-serve-invoice-line = Line { $number }
page-serve-invoice-name = Item
page-serve-invoice-quantity = Quantity
page-serve-invoice-net_amount = Line total before VAT
page-serve-invoice-vat_rate = VAT rate in %
page-serve-invoice-more = Deposit, correction or credit note
page-serve-invoice-paid = Already paid
page-serve-invoice-preceding = The number of the invoice that this one replaces or credits.
page-serve-invoice-original = A PDF or XML file of up to 700 KB. You can leave this out.
page-serve-invoice-bad-due_date = Choose the due date, or leave it blank.
page-serve-invoice-bad-lines = Give each line an item and a total before VAT, like 12.50.
page-serve-invoice-bad-paid_amount = Enter the amount already paid as a number, like 12.50.
page-serve-invoice-bad-payment_account = Check the IBAN: it has a mistake.
page-serve-invoice-bad-preceding_invoice = Enter the earlier invoice’s number in 40 characters or fewer.
page-serve-invoice-bad-note = Shorten the description to 2,000 characters.
page-serve-invoice-bad-original = Choose a PDF or XML file of up to 700 KB.
page-serve-invoice-choose-again = Choose the file again.
page-serve-invoice = Send an invoice
page-serve-invoice-title = Send { $peer } an invoice
page-serve-invoice-text = What was bought, and how to pay. You can leave this blank.
page-serve-invoice-keeps = { $peer } keeps the invoice permanently. Later changes to it, and other invoices you file for them, can be sent to them too.
page-serve-invoice-do = Send invoice
page-serve-invoice-bad-number = Enter an invoice number of 40 characters or fewer.
page-serve-invoice-bad-issue_date = Choose the invoice date.
page-serve-invoice-bad-total_with_vat = Enter the total including VAT as a number, like 12.50. If there are lines, it must match them, or you can leave it blank.
page-serve-invoice-bad-currency = Enter the currency as three letters, like EUR.
node-invoice-exists = You already have an invoice numbered { $number }. Nothing was changed or sent.
    .try = use the next free number; to correct an invoice, name it as the preceding one
page-serve-invoice-given = { $peer } has received invoice { $number }.
page-serve-invoice-queued = Invoice { $number } is saved. { $peer } will get it when they can be reached.

# A company's terms, leaks and website.

page-serve-terms = Your customers’ terms
page-serve-terms-title = { $count ->
        [0] You don’t sign any terms in advance
        [one] You sign one set of terms in advance
       *[other] You sign { $count } sets of terms in advance
    }
page-serve-terms-lead = Some customers only lend once you’ve signed their terms. Allod signs the terms you accept here straight away. For any others, it asks you each time.
page-serve-terms-waiting = Waiting for your response
page-serve-terms-which = Which do you accept?
page-serve-terms-voice = They’re written as if the customer is speaking to you.
page-serve-terms-binding = Signing is binding on your company. If you untick a set later, anything already signed still applies.
page-serve-terms-do = Accept ticked terms

page-serve-leak = Report a data leak
page-serve-leak-lead = Allod will tell everyone who lent you these details, including those who have left. Customers who never lent them through Allod won’t be told.
page-serve-leak-what = What might have been leaked?
page-serve-leak-everything = All their usual personal details
page-serve-leak-other = Something else
page-serve-leak-other-how = Use Allod’s format, such as transaction/*/amount. Separate entries with spaces.
page-serve-leak-since = Since when?
page-serve-leak-since-how = If you don’t know, leave this blank. Everyone who has ever lent it will be told.
page-serve-leak-text = What happened?
page-serve-leak-text-how = Explain the possible consequences, what you’ve done about it and who to contact.
page-serve-leak-count = See how many would be told
page-serve-leak-confirm = { $count ->
        [0] No one lent you this during that time
        [one] Tell one person?
       *[other] Tell { $count } people?
    }
page-serve-leak-final = The report is signed. It stays in their history and in yours.
page-serve-leak-send = { $count ->
        [one] Send it to one person
       *[other] Send it to { $count } people
    }
page-serve-leak-told = { $count ->
        [0] Your report hasn’t reached anyone yet.
        [one] Your report has reached one person.
       *[other] Your report has reached { $count } people.
    }
page-serve-leak-queued = { $count ->
        [one] One person will get it when they can be reached.
       *[other] { $count } people will get it when they can be reached.
    } Contact them another way too.
page-serve-leak-untold = { $peers } can’t receive it because their version of Allod is too old. Contact them another way.

page-serve-site = Verify your website
page-serve-site-lead = Anyone can use your company’s name. Add a small file to your website, and customers will see that the site confirms who you are.
page-serve-site-name = Your website
page-serve-site-name-how = For example, shop.example. You need to be able to upload a file to it.
page-serve-site-warns = While the file is missing from the site you enter, customers may see a warning.
page-serve-site-is = You entered { $site }
page-serve-site-file = Save this file
page-serve-site-download = Download allod.json
page-serve-site-put = Upload it to your website at exactly this address
page-serve-site-put-how = Whoever looks after your site can do this. There’s nothing secret in the file. It must stay there, and the address must not redirect.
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

# What a person does from a company's screen.

page-lend-link = Lend something
page-lend-for = Why are you lending to { $peer }?
page-lend-for-only = { $peer } may only use it for this purpose. Next, you’ll choose what it gets.
page-lend-other-purpose = Another purpose
page-lend-title = What do you want to lend to { $peer }?
page-lend-purpose = It may only use this { $purpose }.
page-lend-has = It already has { $things } for this purpose.
page-lend-nothing = There’s nothing else to lend. Add more details first.
page-lend-tick = Tick what it can have. Only what’s <mark>marked</mark> is sent.
page-lend-nothing-ticked = Nothing was ticked, so nothing was lent.
page-lend-done = You lent { $things } to { $peer }.
page-lend-requests = Ask { $peer } about your data
page-lend-see = See what it has
page-lend-correct = Ask for a correction
page-lend-erase = Ask for deletion
page-used-kept = Kept in its own database, where use isn’t counted
page-happened-kept = { $peer } keeps { $things } in its own database, where use isn’t counted.
page-company-unconfirmed = { $peer } has been told that it no longer gets { $things }. It hasn’t yet confirmed that it has removed its copies.
