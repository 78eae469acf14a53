## Errors.

no-such-import = No file that you brought in has the id { $id }.
    .try = allod imports
import-is-undone = You already undid this file on { $at }.
    .try = allod imports
node-no-own-card = { $cards ->
    [0] There is no contact in this file.
   *[other] None of the { $cards } contacts in this file has your name, email address or phone number.
 }
    .try = allod import FILE --me, with a file that holds your own card alone
node-several-own-cards = Several contacts in this file could be you: { $fits }.
    .try = allod import FILE --me, with a file that holds your own card alone
node-import-too-large = The file has { $bytes } bytes. The limit is { $most }.
    .try = split the file, and bring in the parts one by one
node-import-paper-too-large = The document has { $bytes } bytes. The limit is { $most }.
    .try = scan it again at a lower resolution, or save it in several parts
node-import-too-many-records = The file holds more than { $most } records.
    .try = split the file, and bring in the parts one by one
node-file-stopped = Allod stopped reading { $has-file ->
    [yes] { $file }
   *[no] the file
 }, because { $cause ->
    [memory] it needed too much memory
    [time] it took too long
    [output] it would have become far more data than a file of its size holds
   *[crashed] the reader crashed
 }.
    .try = { $cause ->
        [memory] get the file again for a shorter period, or in another format
        [output] get the file again for a shorter period, or in another format
       *[other] bring it in once more; if that fails too, get it in another format
    }
node-reader-not-started = Allod could not start the separate process in which it reads files safely.
    .try = close some programs and try again{ SYSTEM() ->
    [linux] ; in a container, allow seccomp filters
   *[other] {""}
 }
node-import-item-too-large = Item { $item } of the file is too large for a record. The limit is { $most } bytes.
    .try = put the objects of the file into one array, or one on a line
node-import-too-many-columns = The table has { $columns } columns. The limit is { $most }.
    .try = remove the columns that you do not need
node-import-unknown = This is { import-looks-like }, which Allod cannot read.
    .try = { $looks_like ->
        [old-office] open it in a spreadsheet program, and save it as .xlsx or CSV
       *[other] allod import FILE --format vcard|csv|json, if it is one of these
    }
node-import-needs-kind = What are the rows of this { $format } file?
    .try = allod import FILE --kind contact, if they are people; else transaction, consumption, document…
node-import-no-header = Line { $line } should name the columns, but "{ $cell }" is not a name.
    .try = add a first line that names the columns, as date;amount;description
node-import-unsure = Nothing of this table was brought in: { $topic ->
    [kind] it may hold payments, but Allod is not sure
    [date] it is not clear which column holds the day
    [days] its dates can be read in more than one way
    [counterparty] it is not clear which column says who was paid
    [amount] it is not clear which column holds the amount
    [credit] it is not clear which way the money goes
    [direction] it is not clear which way the money goes
    [out] it is not clear which words mean that you paid
    [signs] it is not clear which way the money goes
    [credits] it has a minus in the column of money that came in
    [decimal] it is not clear whether cents follow a point or a comma
    [unit] its amounts may be in cents
    [fee] it is not clear whether its amounts include the fees
    [currency] it is not clear which column holds the currency
   *[other] you asked to see it first
 }.
    .try = allod import FILE --ask at a terminal; or check its map, save it as map.toml, and add --map map.toml
cli-table-unreadable = Allod finds no days or no amounts that it can read in this table.
    .try = allod import FILE --kind document, if these are no payments; or say date_format in a file for --map
node-import-no-column = The table has no column "{ $column }".
    .try = the name exactly as the file writes it
node-import-bad-map = The file given with --map cannot be read: { $why }.
    .try = echo columns.amount = \"TITLE OF THE COLUMN\" > map.toml; allod import FILE --map map.toml
node-import-broken = The JSON breaks at line { $line }, column { $column }: { $fault ->
    [cut] it ends in the middle
    [value] a value is expected
    [separator] a comma, a colon or a closing bracket is expected
    [trailing-comma] nothing follows a comma
    [name] a name in quotation marks is expected
    [number] a number is written wrongly
    [text] a text is written wrongly
    [more] there is more after its end
    [too-deep] it is nested too deep
    [records] an array of records is expected
   *[other] something else is expected
 }.
    .try = export the file again where it came from; this one is damaged or cut off
node-import-newer = This export has version { $version }, and this Allod reads version 1.
    .try = a newer Allod
node-import-nothing = { $has-skip ->
    [yes] No record of this file can be brought in; { import-where }: { $skip }
   *[no] No record was found in { import-looks-like }
 }.
    .try = open the file to see what it holds, or name its format with --format
cli-file-too-large = { $path } is too large. The limit is { $mebibytes } MiB.
    .try = split the file, and bring in the parts one by one
cli-import-held-back = The things that you lend were not changed.
    .try = the same command with --yes
cli-import-skipped = { $count } { $count ->
    [one] part was
   *[other] parts were
 } skipped, and --strict was given.
    .try = without --strict, to go on without them

## Output.

table-unsure = Allod is not sure how to read { $file }, and has brought in nothing of it yet.
table-asked = Nothing of { $file } is brought in until you say yes.
table-cells = The file begins like this:
table-head-number = Column
table-head-title = Title
table-head-row = Row { $number }
table-column = Column { $number }
table-no-column = None
table-guess = This is Allod’s guess:
table-would-come = They would come in like this:
table-read = Allod read the table like this:
table-read-as-before = Allod read the table as you said for an earlier one:
table-correct = If a table was read wrongly: { $again } --ask
table-map = This map says the same. Lines with # ? are guesses, followed by the other answers:
table-paid = you paid { $amount }
table-received = you received { $amount }
table-no-day = no day
table-no-amount = no amount
table-counts = In the whole file, { $paid ->
    [0] no payment goes
    [one] 1 payment goes
   *[other] { $paid } payments go
 } out and { $received ->
    [0] none comes
    [one] 1 comes
   *[other] { $received } come
 } in.
table-type-number = Type its number
table-type-numbers = Type their numbers, or 0 for none
table-does-not-fit = Allod cannot read most rows that way.
table-confirm = Bring them in like this? Type y for yes, c to change something, or n for no:
table-ask-kind = What are the rows?
table-answers-kind =
    Payments
    Contacts
    Meter readings
    Measurements
    Something else
table-ask-date = Which column is the day of the payment?
table-ask-days = In which order are the dates written?
table-answers-days =
    The day first: 03/04 is 3 April
    The month first: 03/04 is 4 March
    The year first: 26/03/04 is 4 March 2026
table-ask-counterparty = Which column says who was paid, or who paid you?
table-ask-amount = Which column is the amount? If there are two, choose the one for money that went out.
table-ask-credit = Does money that came in have a column of its own?
table-ask-direction = Does a column say in words or letters which way the money went?
table-ask-out = Which of these mean that you paid?
table-ask-signs = Which amounts did you pay?
table-answers-signs =
    Those with a minus. The others came in.
    Those without a minus, as on many card statements. The others came in.
table-ask-credits = What does a minus mean in the column of money that came in?
table-answers-credits =
    Nothing: I received that money.
    The bank took that money back.
table-ask-decimal = What stands before the cents?
table-answers-decimal =
    A point: 1,234 is more than a thousand
    A comma: 1.234 is more than a thousand
table-ask-unit = Are the amounts in cents?
table-answers-unit =
    No: 420 is 420.00
    Yes: 420 is 4.20
table-ask-fee = Does the amount include the fee?
table-answers-fee =
    Yes, it is included.
    No, I paid the fee on top.
table-ask-currency = Which column is the currency of that amount?
import-things = { $count } { $kind ->
    [company] { $count ->
        [one] company
       *[other] companies
     }
    [contact] { $count ->
        [one] contact
       *[other] contacts
     }
    [transaction] { $count ->
        [one] transaction
       *[other] transactions
     }
    [consumption] { $count ->
        [one] reading
       *[other] readings
     }
    [document] { $count ->
        [one] document
       *[other] documents
     }
    [event] { $count ->
        [one] event
       *[other] events
     }
    [order] { $count ->
        [one] ordered item
       *[other] ordered items
     }
   *[other] { $count ->
        [one] record
       *[other] records
     }
 }
import-added = { $count } { $kind ->
    [company] { $count ->
        [one] company added
       *[other] companies added
     }
    [contact] { $count ->
        [one] contact added
       *[other] contacts added
     }
    [transaction] { $count ->
        [one] transaction added
       *[other] transactions added
     }
    [consumption] { $count ->
        [one] reading added
       *[other] readings added
     }
    [document] { $count ->
        [one] document added
       *[other] documents added
     }
    [event] { $count ->
        [one] event added
       *[other] events added
     }
    [order] { $count ->
        [one] ordered item added
       *[other] ordered items added
     }
   *[other] { $count ->
        [one] record added
       *[other] records added
     }
 }{ $has-names ->
    [yes] : { $names }
   *[no] {""}
 }.
import-changed = { $count } { $kind ->
    [company] { $count ->
        [one] company updated
       *[other] companies updated
     }
    [contact] { $count ->
        [one] contact changed
       *[other] contacts changed
     }
    [transaction] { $count ->
        [one] transaction changed
       *[other] transactions changed
     }
    [consumption] { $count ->
        [one] reading changed
       *[other] readings changed
     }
    [document] { $count ->
        [one] document changed
       *[other] documents changed
     }
    [event] { $count ->
        [one] event changed
       *[other] events changed
     }
    [order] { $count ->
        [one] ordered item changed
       *[other] ordered items changed
     }
   *[other] { $count ->
        [one] record changed
       *[other] records changed
     }
 }{ $has-names ->
    [yes] : { $names }
   *[no] {""}
 }.
import-would-add = To be added: { import-things }{ $has-names ->
    [yes] {" "}({ $names })
   *[no] {""}
 }.
import-would-change = To be changed: { import-things }{ $has-names ->
    [yes] {" "}({ $names })
   *[no] {""}
 }.
import-names-more = { $names } and { $count } { $count ->
    [one] other
   *[other] others
 }
import-unchanged = { $is_all ->
    [1] Nothing new: { $count ->
        [one] the one record of this file was here already.
       *[other] all { $count } records of this file were here already.
     }
   *[0] { $count ->
        [one] 1 more was here already.
       *[other] { $count } more were here already.
     }
 }
import-stay-removed = { $count } { $count ->
    [one] record that you removed stays
   *[other] records that you removed stay
 } removed.
import-dry = Nothing was saved.
import-look = To look at it: allod get { SHELL($record) }
import-look-at-kind = To look at them: allod list { $kind }
import-look-at-health = To see your days: allod insights steps --by day, or sleep, weight or pulse in place of steps
import-look-at-all = To look at them: allod list
import-left-out = { $count } { $count ->
    [one] part was left out or needs
   *[other] parts were left out or need
 } a look:
import-would-reach = This would change what { $peers } { $count ->
    [one] has
   *[other] have
 }:
import-undo-would-reach = Undoing this would change what { $peers } { $count ->
    [one] has
   *[other] have
 }:
import-reach-ask = { $peers } { $count ->
    [one] gets
   *[other] get
 } the new values if you say yes. Change them?
import-held-back = These stay as they were, because { $peers } { $count ->
    [one] has
   *[other] have
 } them. To change them too: { $again } --yes
import-undo-held-back = These stay as they are, because { $peers } { $count ->
    [one] has
   *[other] have
 } them. To undo them too: { $again } --yes
import-and-more = And { $count } more.
import-not-released = They stay as they were.
import-released = Changed.
import-undone = { $count } { $count ->
    [one] record that this file had added is gone.
   *[other] records that this file had added are gone.
 }
import-restored = { $count } { $count ->
    [one] record is as it was before.
   *[other] records are as they were before.
 }
import-kept = { $count } { $count ->
    [one] record stays, because it was changed since.
   *[other] records stay, because they were changed since.
 }
import-mailed = { $what ->
    [bills] bills from your mailbox
   *[other] companies from your mailbox
 }
import-mailed-ask = { $what ->
    [bills] Remove all bills and papers that came from your mailbox?
   *[other] Remove all companies that came from your mailbox?
 }
import-mailed-for-good = { $what ->
    [bills] The bills and papers from your mailbox won't come back. Your mails stay with your provider.
   *[other] The companies from your mailbox won't come back, unless they write again. Your mails stay with your provider.
 }
import-mailed-undone = { $count } { $count ->
    [one] record that came from your mailbox is gone.
   *[other] records that came from your mailbox are gone.
 }
import-nothing-to-undo = This file had changed nothing, so there is nothing to undo.
import-progress = { $percent } % read
import-more-skipped = And { $count } more: allod import { SHELL($file) } { $is_told ->
    [0] {""}
   *[other] --kind { $kind }{" "}
 }--dry-run --json
import-where = { $place ->
    [line] line { $line }
    [item] item { $item }
    [record] record { $item }
    [record-field] record { $item }, { $field }
    [about] about { $field }
    [row-of] the row for { $field }
    [list] the list "{ $field }"
    [sheet] the sheet "{ $field }"
    [others] other measures
   *[further-on] further on
 }
import-where-why = { $place }: { $why }
import-other-papers = Allod found no bill in { $count } { $count ->
    [one] PDF
   *[other] PDFs
 }. For the payments of a bank statement, get its CSV file: allod import --how bank
import-looks-like = { $looks_like ->
    [pdf] a PDF
    [zip] a ZIP archive or an office document
    [gzip] a gzip archive
    [picture] a picture
    [sqlite] an SQLite database
    [medical-record] an ECG or a medical record from Apple Health
    [old-office] an old office document
    [empty] an empty file
    [binary] binary data
    [mail] a mailbox
    [damaged] an archive or a workbook that is damaged or has a password
    [too-large] a file that unpacks to too much
    [invitation] an invitation
    [markup] XML or HTML
    [plain-text] plain text
    [cut-cards] a vCard file without one whole card
    [no-cards] a file without BEGIN:VCARD
    [no-rows] a table without one whole row below its header
    [no-objects] JSON without an object that holds a value
    [no-records] an export without records
    [no-invoice] a file without one whole invoice and its total
   *[other] something else
 }
import-skip-above-header = is above the line that names the columns
import-skip-header-again = names the columns again
import-skip-other-table = another table begins here; skipped up to line { $last_line }. Put it into a file of its own to bring it in
import-skip-units = gives the units of the columns
import-skip-total = is a total
import-skip-balance = is a balance, not a payment
import-skip-no-amount = has no amount
import-skip-undone = was declined or cancelled
import-skip-no-day = has no date, so it is not part of the table
import-skip-remark = is a remark
import-skip-short-row = has { $cells } { $cells ->
    [one] cell
   *[other] cells
 } where the header has { $columns }; the missing ones were taken as empty
import-skip-stays-text = "{ $column }" cannot be read as a number or a date, and was kept as text
import-skip-broken-letter = one letter is damaged; the rest of the line came in
import-skip-balance-gap = the balance does not follow from the line before; a payment may be missing
import-skip-short-end = is shorter than the payments, and was taken for a balance
import-skip-reversal = has the opposite sign of the others in its column, so it counts as a payment that was reversed
import-skip-balances-unrelated = the balances do not follow from the amounts; payments may be missing
import-skip-open-quote = a quotation mark that opens here never closes
import-skip-open-quotes = a quotation mark that opens here never closes; skipped up to line { $last_line }
import-skip-other-width = has { $cells } { $cells ->
    [one] cell
   *[other] cells
 } where the header has { $columns }
import-skip-too-many-fields = has { $fields } values; the limit is { $most }
import-skip-no-value = holds no value
import-skip-same-row = is the same as a row above
import-skip-same-item = is the same as an item above
import-skip-same-card = the card that begins here is the same as one above
import-skip-value-too-large = "{ $what }" is larger than a value can be (256 KiB, 1,024 items)
import-skip-no-object = is { $noun ->
    [null] null
    [boolean] true or false
    [number] a number
    [text] a text
    [array] an array
   *[other] something else
 }, not an object
import-skip-other-list = { $count ->
    [one] holds 1 thing of another sort
   *[other] holds { $count } things of another sort
 } than "{ $taken }", whose items were read
import-skip-no-record = has no "record" of the form kind/id, or no "fields"
import-skip-other-kind = is of the kind { $kind }, and only { $wanted } was asked for
import-skip-no-name = "{ $text }" is not a name: a to z, then a to z, 0 to 9, _ . -, 64 at most
import-skip-own-id = the name "id" is reserved
import-skip-no-type = "{ $word }" is not a type
import-skip-not-of-type = "{ $text }" is not a value of the type { $expected }
import-skip-bad-shape = lists and maps hold up to { $most } single values, a map in order of name
import-skip-card-cut-off = the card that begins here is cut off: it has no END:VCARD
import-skip-card-too-long = the card that begins here has more than { $most } properties
import-skip-empty-card = the card that begins here is empty
import-skip-outside-cards = { $lines ->
    [one] is outside any card
   *[other] { $lines } lines from here are outside any card
 }
import-skip-property-too-large = the property has { $bytes } bytes; the limit is { $most }
import-skip-no-colon = has no colon, so it is not a property
import-skip-unreadable = the value of { $property } cannot be read
import-skip-record-full = { $property }: a record holds at most { $most } things
import-skip-not-chosen = { $records } { $records ->
    [one] record
   *[other] records
 } left out: a customer ({ $id }) may have chosen this name themselves; make sure who they are, give them their account with allod peers account, then bring in the file again
import-skip-several-peers = { $records } { $records ->
    [one] record
   *[other] records
 } left out: this fits several customers ({ $fits }); keep it for one of them with allod peers account or allod peers rename, then bring in the file again
import-skip-about-other = held back: that record is about { $about }, and the row does not say the same; if the record is wrong, use allod set { SHELL($record) } --about, then bring in the file again
import-skip-no-peer = { $records } { $records ->
    [one] record
   *[other] records
 } left out: no customer has this account or name; connect with allod invite --account, then bring in the file again
import-skip-other-measure = { $count } { $count ->
    [one] entry
   *[other] entries
 }; Allod reads only steps, sleep, weight and pulse
import-skip-unreadable-samples = { $count } { $count ->
    [one] measurement
   *[other] measurements
 } with a time, value or unit that Allod cannot read
import-skip-export-full = the export holds more measurements or devices than Allod takes at once, so it was read only up to here
import-skip-more = { $count } more { $count ->
    [one] was
   *[other] were
 } left out for reasons like these
import-skip-reserved = could change your rules, terms, letters or corrections of payments; if you made this file yourself, bring it in again with allod import and --me or --kind { $kind }
import-skip-pending = is not booked yet; a later file brings it
import-skip-cut-off = the file is cut off or damaged here
import-skip-other-thing = begins a part that Allod does not read ({ $what })
import-skip-no-zone = the time has no known time zone, and was kept as text
import-skip-older-version = is an older version; the one on line { $later_line } was taken
import-skip-batch-parts = a batch has { $parts } payments; its whole amount counts, but only the first { $most } are listed in it
import-skip-unsigned-debits = is a debit without a minus, like all in this file; they count as money out. Please check the signs
import-skip-corrects = replaces or cancels the payment "{ $identifier }", which is not in this file; if you have that payment, remove it
import-skip-between-readings = lies between two regular readings, which cover its time
import-skip-no-table = holds no table that Allod recognises
import-file-read = { $name }: { $count ->
    [one] 1 record
   *[other] { $count } records
 } read.
cli-import-no-file = Allod found no file there that it can read.
    .try = allod import --how
import-then = Then type: allod import FILE
import-from-bank = Get your payments from your bank
import-how-bank =
    Open your bank’s web site and log in. Type the address yourself. Allod never asks for your bank’s password.
    Choose your account, then Download or Export. It is usually above or below the list of payments.
    Choose CSV and the longest period. OFX, QIF, MT940, CAMT and Excel (.xlsx) work too, but PDF does not.
    Do it again every few months, in the same format. Banks keep 3 to 24 months, and files may overlap.
import-from-contacts = Get your contacts from your phone
import-how-contacts =
    Open Contacts and choose Export. On an iPhone, open Lists and hold your finger on All Contacts.
    Choose vCard. The file ends in .vcf. Google’s CSV works too.
    Copy the file to this computer. You can also download it at contacts.google.com or icloud.com.
import-from-energy = Get your electricity use from your supplier
import-how-energy =
    Log in at your supplier’s web site. In France, Enedis has your readings whoever your supplier is.
    Open your consumption and choose Download. In North America, look for the Green Button.
    Keep the file as it comes. Enedis gives a workbook, EDF an archive, and Octopus a table.
import-from-calendar = Get your events from your calendar
import-how-calendar =
    Open your calendar on a computer. Most phone apps cannot export.
    Choose Export. Google has it under Settings, and Apple and Outlook under File.
    Keep the file as it comes. It ends in .ics or .zip.
import-from-health = Get your steps, sleep, weight and pulse from Apple Health
import-how-health =
    On your iPhone, open the Health app. Tap your picture at the top, then Export All Health Data.
    Send the archive to this computer. AirDrop or a cable keeps it away from other companies.
    Bring in the archive as it is. It can have any size, and a later one adds only what is new.
import-from-orders = Get your orders from Amazon
import-how-orders =
    Open Your Account, then Request Your Data. Choose Your Orders.
    Confirm the email that Amazon sends. The file is ready after some hours or days.
    Download the archive. You do not need to unpack it.
export-done = { $count } { $count ->
    [one] record
   *[other] records
 } written to { $file }.
export-needs-kind = A CSV file holds one kind of records.
    .try = allod export --format csv --kind transaction
export-no-day = { $path } is left out: it has no day.
export-nothing = You have no such records of your own. What others lend you is theirs, and is not exported.
no-imports = You have not brought in any files yet.

## Help.

help-import = Brings in files; the same file twice changes nothing
help-import-file = Files, folders or ZIP archives: bank statements, contacts, meter readings, calendars, orders, tables, JSON
help-import-me = Save your own card from the file as contact/me
help-import-dry-run = Show what would happen, and save nothing
help-import-strict = Exit code 1 if something was left out or held back
help-import-undo = Undo a file, except what has changed since; allod imports lists the ids
help-import-yes = Also change things that you lend
help-import-more = Allod asks before it changes anything that you lend. Without a terminal it leaves those things as they are and lists them in held_back. Add --yes to change them.
help-imports = Lists the files that you brought in, newest first
help-import-format = Read it in this format, such as csv or ofx [default: detect it]
help-import-how = Say where to get such files: bank, contacts, energy, calendar or orders
help-import-kind = Make records of this kind
help-import-map = Read what the columns mean from this file, and remember it for similar tables
help-import-ask = Show how a table of payments is read, and let me correct it first
help-import-about = The column with the customer of each row: their account, a name that you typed, or their id
help-export = Exports your own records, without what is lent to you
help-export-format = zip holds everything, json all but original files, vcard contacts, ics events, csv one kind [default: by the name of the file, else json]
help-export-to = Write to this new file, which only you can read [default: stdout]
