## Errors.

no-such-import = No imported file has the id { $id }.
    .try = allod import list
import-is-undone = You already undid this import on { $at }.
    .try = allod import list
node-no-own-card = { $cards ->
    [0] There are no contacts in this file.
   *[other] None of the { $cards } contacts in this file has your name, email address or phone number.
 }
    .try = allod import FILE --me, with a file that contains only your own card
node-several-own-cards = Several contacts in this file could be you: { $fits }.
    .try = allod import FILE --me, with a file that contains only your own card
node-import-too-large = The file is { $bytes } bytes. The limit is { $most }.
    .try = split the file, and import the parts one at a time
node-import-document-too-large = The document is { $bytes } bytes. The limit is { $most }.
    .try = scan it again at a lower resolution, or save it in several parts
node-import-too-many-records = The file has more than { $most } records.
    .try = split the file, and import the parts one at a time
node-file-stopped = Allod stopped reading { $has-file ->
    [yes] { $file }
   *[no] the file
 } because { $cause ->
    [memory] it needed too much memory
    [time] it took too long
    [output] it would have produced far too much data for a file of its size
   *[crashed] the reader crashed
 }.
    .try = { $cause ->
        [memory] get the file again for a shorter period, or in another format
        [output] get the file again for a shorter period, or in another format
       *[other] import it again; if that fails too, get it in another format
    }
node-reader-not-started = Allod couldn’t start the separate process that it uses to read files safely.
    .try = close some programs and try again{ SYSTEM() ->
    [linux] ; in a container, allow seccomp filters
   *[other] {""}
 }
node-import-item-too-large = Item { $item } of the file is too large for a record. The limit is { $most } bytes.
    .try = put the file’s objects in a single array, or one per line
node-import-too-many-columns = The table has { $columns } columns. The limit is { $most }.
    .try = remove the columns you don’t need
# The page shows only the first line, so that names the remedy too where it is simple.
node-import-unknown = This is { import-looks-like }, which Allod { $looks_like ->
    [gzip] can’t read until you unpack it
    [tar] can’t read until you unpack it
    [seven-zip] can’t read until you unpack it
    [rar] can’t read until you unpack it
    [compressed] can’t read until you unpack it
    [markup-table] can’t read until you save it as .xlsx or CSV
    [old-office] can’t read until you save it as .xlsx, CSV or PDF
   *[other] can’t read
 }.
    .try = { $looks_like ->
        [gzip] { import-try-unpack }
        [tar] { import-try-unpack }
        [seven-zip] { import-try-unpack }
        [rar] { import-try-unpack }
        [compressed] { import-try-unpack }
        [too-large] { import-try-unpack }
        [zip] unpack it if it is an archive; save a spreadsheet as .xlsx or CSV, and another document as PDF
        [old-office] open it, and save it as .xlsx or CSV if it is a spreadsheet, or otherwise as PDF
        [markup-table] open it in a spreadsheet program, and save it as .xlsx or CSV
        [markup] get it as CSV or PDF; a browser can print a web page to PDF
        [sqlite] export its tables as CSV, and import those
        [picture] allod bill add FILE --company NAME --amount AMOUNT --due DAY, if it is a bill
        [empty] download or export it again
        [damaged] download it again; if it has a password, unpack it or save it without one
        [invitation] allod peer accept, with the code that the file contains
        [plain-text] allod import FILE --format vcard|csv|json, if it is one of these
       *[other] get the data in a format that Allod reads: allod import --how
    }
import-try-unpack = unpack it first, and import what was in it
node-import-needs-kind = What’s in the rows of this { $format } file?
    .try = allod import FILE --kind contact, if they are people; otherwise transaction, consumption, document…
node-import-no-header = Line { $line } should contain the column names, but "{ $cell }" isn’t a name.
    .try = add a first line with the column names, such as date;amount;description
node-import-unsure = Nothing was imported from this table: { $topic ->
    [kind] it may contain payments, but Allod isn’t sure
    [date] it isn’t clear which column is the date
    [days] its dates can be read in more than one way
    [counterparty] it isn’t clear which column says who was paid
    [amount] it isn’t clear which column is the amount
    [credit] it isn’t clear which way the money goes
    [direction] it isn’t clear which rows are going out and which are coming in
    [out] it isn’t clear which words mean that you paid
    [signs] it isn’t clear which way the money goes
    [credits] there’s a minus sign in the column for money in
    [decimal] it isn’t clear whether it uses a decimal point or a decimal comma
    [unit] its amounts may be in cents
    [fee] it isn’t clear whether its amounts include fees
    [currency] it isn’t clear which column is the currency
    [supply] it isn’t clear whether these readings are for electricity, gas or water
    [values] its numbers may be running totals from the meter
    [measure] it doesn’t give the unit of its readings
   *[other] you asked to see it first
 }.
    .try = allod import FILE --ask in a terminal; or check its map, save it as map.toml, and add --map map.toml
cli-table-unreadable = This table has no dates or no amounts that Allod can read.
    .try = allod import FILE --kind document, if these aren’t payments; or set date_format in a file for --map
node-import-no-column = The table has no column "{ $column }".
    .try = the name exactly as it appears in the file
node-import-bad-map = The file given with --map can’t be read: { $why }.
    .try = echo columns.amount = \"TITLE OF THE COLUMN\" > map.toml; allod import FILE --map map.toml
node-import-broken = The JSON has a problem at line { $line }, column { $column }: { $fault ->
    [cut] it ends too early
    [value] a value is expected
    [separator] a comma, a colon or a closing bracket is expected
    [trailing-comma] nothing follows a comma
    [name] a name in quotation marks is expected
    [number] a number isn’t written correctly
    [text] a string isn’t written correctly
    [more] there’s extra text after the end
    [too-deep] it is nested too deeply
    [records] an array of records is expected
   *[other] something else is expected
 }.
    .try = export the file again from its source; this one is damaged or cut off
node-import-newer = This export is version { $version }, but this Allod only reads version 1.
    .try = a newer version of Allod
node-import-nothing = { $has-skip ->
    [yes] No records can be imported from this file; { import-where }: { $skip }
   *[no] No records were found in { import-looks-like }
 }.
    .try = open the file to see what’s in it, or set its format with --format
cli-file-too-large = { $path } is too large. The limit is { $mebibytes } MiB.
    .try = split the file, and import the parts one at a time
cli-import-held-back = The details you typed or lend weren’t changed.
    .try = the same command with --yes
cli-import-skipped = { $count } { $count ->
    [one] part was
   *[other] parts were
 } skipped, and you used --strict.
    .try = the same command without --strict, to continue without them

## Output.

table-unsure = Allod isn’t sure how to read { $file }, so it hasn’t imported any of it yet.
table-asked = Nothing from { $file } will be imported until you say yes.
table-cells = The file starts like this:
table-head-number = Column
table-head-title = Title
table-head-row = Row { $number }
table-column = Column { $number }
table-no-column = None
table-guess = This is Allod’s guess:
table-would-come = They would be imported like this:
table-read = Allod read the table like this:
table-read-as-before = Allod read the table using your choices for an earlier one:
table-correct = If a table wasn’t read correctly: { $again } --ask
table-map = Here’s the same as a map. Lines with # ? are guesses, followed by the other options:
table-paid = you paid { $amount }
table-received = you received { $amount }
table-no-day = no date
table-no-amount = no amount
table-counts = The whole file has { $paid ->
    [0] no payments
    [one] 1 payment
   *[other] { $paid } payments
 } going out and { $received ->
    [0] none
    [one] 1
   *[other] { $received }
 } coming in.
table-type-number = Type its number
table-type-numbers = Type their numbers, or 0 for none
table-does-not-fit = Allod can’t read most rows that way.
table-confirm = Import them like this? Type y for yes, c to change something, or n for no:
table-ask-kind = What does the file contain?
table-answers-kind =
    Payments
    Contacts
    Meter readings
    Measurements
    Something else
table-ask-date = Which column is the payment date?
table-ask-days = What order are the dates written in?
table-answers-days =
    Day first: 03/04 is 3 April
    Month first: 03/04 is 4 March
    Year first: 26/03/04 is 4 March 2026
table-ask-counterparty = Which column says who was paid, or who paid you?
table-ask-amount = Which column is the amount? If there are two, choose the one for money out.
table-ask-credit = Is there a separate column for money in?
table-ask-direction = Is there a column that uses words or letters to show money in or out?
table-ask-out = Which of these mean that you paid?
table-ask-signs = Which amounts did you pay?
table-answers-signs =
    The ones with a minus sign. The rest are money in.
    The ones without a minus sign, as on many card statements. The rest are money in.
table-ask-credits = What does a minus sign mean in the column for money in?
table-answers-credits =
    Nothing: I received that money.
    The bank took that money back.
table-ask-decimal = Which decimal separator does it use?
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
table-ask-currency = Which column shows the currency of that amount?
table-ask-reading-date = Which column says when each reading was taken?
table-ask-reading-amount = Which column has the readings?
table-ask-reading-direction = Is there a column that says whether energy was used or exported?
table-ask-reading-out = Which of these mean energy you used? The others count as exported.
table-ask-supply = What do these readings measure?
table-answers-supply = 
    Electricity you used
    Electricity you exported
    Gas
    Water
table-ask-values = What does each number show?
table-answers-values = 
    How much was used in that period
    The running total on the meter
table-ask-measure = What unit are the readings in?
table-answers-measure = 
    kWh
    Wh
    Cubic metres
    Litres
    Average power in kW
    Average power in W
table-readings = { $what }{ $guesses ->
    [0] :
   *[other] {" "}(guessed, as the file doesn’t say):
 } { $amount } { $days ->
    [1] on { $from }
   *[other] from { $from } to { $to }
 }
node-import-contradicts = Nothing was imported: this file disagrees with { $changed } of the { $known } values of “{ $field }” that Allod already has for the same records. For example, { $now } would become { $then }.
    .try = check that it’s the right file; to replace those values, use the same command with --yes
node-import-may-repeat = This file wasn’t imported yet: { $count ->
    [one] one of its payments looks like one from { $file }:
   *[other] { $count } of its payments look like those from { $file }, such as
 } { $payee }, { $amount } on { $day }.
    .try = if they’re the same payments, use the same command with --same-payments true; if not, with --same-payments false
import-own-ask = Is this your own export?
import-own-lead = Say yes only if you made this file. It can then set your details, rules and terms, and mark bills as paid.
import-own-yes = Yes, it’s mine
import-own-no = No, leave those out
import-replace-ask = Replace them with the values in this file?
import-same-ask = Are they the same payments, from the same account?
import-same-yes = Same payments, count them once
import-same-no = Different payments, count both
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
        [one] the only record in this file was already here.
       *[other] all { $count } records in this file were already here.
     }
   *[0] { $count ->
        [one] 1 more was already here.
       *[other] { $count } more were already here.
     }
 }
import-stay-removed = { $count } { $count ->
    [one] record you removed earlier stays
   *[other] records you removed earlier stay
 } removed.
import-dry = Nothing was saved.
import-look = To view it: allod get { SHELL($record) }
import-look-at-kind = To view them: allod data list { $kind }
import-look-at-health = To see your daily figures: allod spending steps --by day, or sleep, weight or pulse instead of steps
import-look-at-all = To view them: allod data list
import-left-out = { $count } { $count ->
    [one] part was left out or needs
   *[other] parts were left out or need
 } checking:
import-would-reach = This would change what { $peers } { $count ->
    [one] has
   *[other] have
 }:
import-undo-would-reach = Undoing this would change what { $peers } { $count ->
    [one] has
   *[other] have
 }:
import-reach-ask = { $peers } { $count ->
    [one] will get
   *[other] will get
 } the new values if you say yes. Change them?
import-held-back = These weren’t changed, because { $peers } { $count ->
    [one] has
   *[other] have
 } them. To change them too: { $again } --yes
import-own-held-back = These weren’t changed, because they’re your own values. To replace them: { $again } --yes
import-would-replace-own = This would replace your own values:
import-undo-held-back = These weren’t undone, because { $peers } { $count ->
    [one] has
   *[other] have
 } them. To undo them too: { $again } --yes
import-and-more = And { $count } more.
import-not-released = They weren’t changed.
import-released = Changed.
import-undone = { $count } { $count ->
    [one] record added by this file was removed.
   *[other] records added by this file were removed.
 }
import-restored = { $count } { $count ->
    [one] record is back to how it was.
   *[other] records are back to how they were.
 }
import-kept = { $count } { $count ->
    [one] record was kept because it has changed since, or another import has it too.
   *[other] records were kept because they have changed since, or another import has them too.
 }
import-mailed = { $what ->
    [bills] bills from your email account
   *[other] companies from your email account
 }
import-mailed-ask = { $what ->
    [bills] Remove all bills and documents that came from your email account?
   *[other] Remove all companies that came from your email account?
 }
import-mailed-for-good = { $what ->
    [bills] The bills and documents from your email account won’t come back. Your emails stay with your provider.
   *[other] The companies from your email account won’t come back unless they email you again. Your emails stay with your provider.
 }
import-mailed-undone = { $count } { $count ->
    [one] record from your email account was removed.
   *[other] records from your email account were removed.
 }
import-nothing-to-undo = This import didn’t change anything, so there’s nothing to undo.
import-progress = { $percent }% read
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
    [others] other measurements
   *[further-on] further on
 }
import-where-why = { $place }: { $why }
import-other-documents = Allod found no bills in { $count } { $count ->
    [one] PDF
   *[other] PDFs
 }.
import-statement-as-csv = To import payments from a bank statement, get it as a CSV file: allod import --how bank
import-looks-like = { $looks_like ->
    [pdf] a PDF
    [zip] a ZIP archive or an office document
    [gzip] a gzip archive
    [tar] a tar archive
    [seven-zip] a 7z archive
    [rar] a RAR archive
    [compressed] a file compressed with bzip2, xz or Zstandard
    [picture] a picture
    [sqlite] an SQLite database
    [medical-record] an ECG or a medical record from Apple Health
    [old-office] an old office document
    [empty] an empty file
    [binary] binary data
    [mail] a file of emails
    [damaged] a damaged or password-protected archive or workbook
    [too-large] a file that’s too large when unpacked
    [invitation] an invitation
    [markup] XML or HTML
    [markup-table] a table in HTML or XML
    [plain-text] plain text
    [cut-cards] a vCard file with no complete card
    [no-cards] a file without BEGIN:VCARD
    [no-rows] a table with no complete row below its header
    [no-objects] JSON with no object that contains a value
    [no-records] an export with no records
    [no-invoice] a file with no complete invoice and total
   *[other] something else
 }
import-skip-above-header = this is above the column names
import-skip-header-again = this repeats the column names
import-skip-other-table = another table starts here; skipped up to line { $last_line }. To import it, put it in a separate file
import-skip-units = this gives the units for the columns
import-skip-total = this is a total
import-skip-balance = this is a balance, not a payment
import-skip-no-amount = this has no amount
import-skip-undone = this was declined or cancelled
import-skip-no-day = this has no date, so it isn’t part of the table
import-skip-remark = this is a comment
import-skip-short-row = this has { $cells } { $cells ->
    [one] cell
   *[other] cells
 } but the header has { $columns }; the missing ones were treated as empty
import-skip-stays-text = "{ $column }" can’t be read as a number or a date, so it was kept as text
import-skip-broken-letter = one character is damaged; the rest of the line was imported
import-skip-balance-gap = the balance doesn’t follow on from the previous line; a payment may be missing
import-skip-short-end = this is shorter than the payment rows, so it was treated as a balance
import-skip-reversal = this has the opposite sign to the others in its column, so it counts as a reversed payment
import-skip-balances-unrelated = the balances don’t match the amounts; payments may be missing
import-skip-open-quote = a quotation mark opens here and is never closed
import-skip-open-quotes = a quotation mark opens here and is never closed; skipped up to line { $last_line }
import-skip-other-width = this has { $cells } { $cells ->
    [one] cell
   *[other] cells
 } but the header has { $columns }
import-skip-too-many-fields = this has { $fields } values; the limit is { $most }
import-skip-no-value = this has no values
import-skip-same-row = this is the same as an earlier row
import-skip-same-item = this is the same as an earlier item
import-skip-same-card = the card that starts here is the same as an earlier one
import-skip-value-too-large = "{ $what }" is over the limit for a value (256 KiB, 1,024 items)
import-skip-no-object = this is { $noun ->
    [null] null
    [boolean] true or false
    [number] a number
    [text] a string
    [array] an array
   *[other] something else
 }, not an object
import-skip-other-list = { $count ->
    [one] this has 1 item of a different type
   *[other] this has { $count } items of a different type
 } from "{ $taken }", whose items were read
import-skip-no-record = this has no "record" in the form kind/id, or no "fields"
import-skip-other-kind = its kind is { $kind }, but you only asked for { $wanted }
import-skip-no-name = "{ $text }" can’t be a name: start with a to z, then use a to z, 0 to 9, _ . -, up to 64 characters
import-skip-own-id = the name "id" is reserved
import-skip-no-type = "{ $word }" isn’t a type
import-skip-not-of-type = "{ $text }" isn’t a value of type { $expected }
import-skip-bad-shape = lists and maps can hold up to { $most } single values, and a map must be sorted by name
import-skip-card-cut-off = the card that starts here is cut off: it has no END:VCARD
import-skip-card-too-long = the card that starts here has more than { $most } properties
import-skip-empty-card = the card that starts here is empty
import-skip-outside-cards = { $lines ->
    [one] this is outside any card
   *[other] { $lines } lines from here are outside any card
 }
import-skip-property-too-large = the property is { $bytes } bytes; the limit is { $most }
import-skip-no-colon = this has no colon, so it isn’t a property
import-skip-unreadable = the value of { $property } can’t be read
import-skip-record-full = { $property }: a record can hold up to { $most } details
import-skip-not-chosen = { $records } { $records ->
    [one] record
   *[other] records
 } left out: a customer ({ $id }) may have chosen this name themselves; check who they are, assign their account with allod peer account, then import the file again
import-skip-several-peers = { $records } { $records ->
    [one] record
   *[other] records
 } left out: this matches several customers ({ $fits }); keep it for one of them with allod peer account or allod peer rename, then import the file again
import-skip-erasure = a customer had you delete it, but the program that made this file still has it, so delete it there too; to import it anyway, add --allow { SHELL($record) }
import-skip-erasure-number = the customer with the number { $number } had you delete their data, but the program that made this file still has it, so delete it there too; to import it anyway, add --allow { SHELL($number) }
import-erasure-row = A customer had you delete this. The program that made this file still has it, so delete it there too.
import-erasure-anyway = Import anyway
help-import-allow = For a company: import this record, or the rows with this customer number, although a customer had you delete them
import-skip-about-other = held back: that record is about { $about }, but the row doesn’t say so; if the record is wrong, use allod set { SHELL($record) } --about, then import the file again
import-skip-no-peer = { $records } { $records ->
    [one] record
   *[other] records
 } left out: no customer has this account or name; connect with allod peer invite --account, then import the file again
import-skip-other-measure = { $count } { $count ->
    [one] entry
   *[other] entries
 }; Allod reads only steps, sleep, weight and pulse
import-skip-unreadable-samples = { $count } { $count ->
    [one] measurement
   *[other] measurements
 } with a time, value or unit that Allod can’t read
import-skip-export-full = the export has more measurements or devices than Allod can import at once, so it was only read up to here
import-skip-more = { $count } more { $count ->
    [one] was
   *[other] were
 } left out for similar reasons
import-skip-reserved = this could change your rules, terms, letters or payment corrections; if you made this file yourself, import it again with allod import and --me or --kind { $kind }
import-skip-origins = the sender or the mark as paid was left out of { $records } { $records ->
    [one] document
   *[other] documents
 }; if this is your own export, import it again as yours (--me)
import-skip-pending = this is still pending; it will be in a later file
import-skip-cut-off = the file is cut off or damaged here
import-skip-other-thing = this starts a section that Allod doesn’t read ({ $what })
import-skip-no-zone = the time has no known time zone, so it was kept as text
import-skip-older-version = this is an older version; the one on line { $later_line } was used
import-skip-batch-parts = a batch has { $parts } payments; the full amount counts, but only the first { $most } are listed in it
import-skip-unsigned-debits = this debit has no minus sign, like all the debits in this file; they count as money out. Please check the signs
import-skip-corrects = this replaces or cancels the payment "{ $identifier }", which isn’t in this file; if you have that payment, remove it
import-skip-between-readings = this falls between two regular readings that already cover that time
import-skip-not-energy = this isn’t a reading of energy or water used
import-skip-column-not-counted = the column “{ $column }” is kept, but its numbers aren’t counted
import-skip-other-meter = this is from another meter, which may measure something else; put each meter in its own file
import-skip-counter-fell = the meter shows less here than before, so this isn’t counted
import-skip-no-table = this has no table that Allod recognises
import-file-read = { $name }: { $count ->
    [one] 1 record
   *[other] { $count } records
 } read.
cli-import-no-file = Allod didn’t find any files there that it can read.
    .try = allod import --how
import-then = Then type: allod import FILE
import-from-bank = Get your payments from your bank
import-how-bank =
    Go to your bank’s website and log in. Type the address yourself. Allod never asks for your bank’s password.
    Choose your account, then Download or Export. It’s usually above or below the list of payments.
    Choose CSV and the longest period. OFX, QIF, MT940, CAMT and Excel (.xlsx) work too, but PDF doesn’t.
    Do this again when Today asks, in the same format. It’s fine if files overlap, and Allod can pick them up from Downloads.
import-from-contacts = Get your contacts from your phone
import-how-contacts =
    Open Contacts and choose Export. On an iPhone, open Lists and press and hold All Contacts.
    Choose vCard. The file ends in .vcf. Google’s CSV works too.
    Copy the file to this computer. You can also download it from contacts.google.com or icloud.com.
import-from-energy = Get your electricity usage from your supplier
import-how-energy =
    Log in to your supplier’s website. In France, Enedis has your readings whoever your supplier is.
    Go to your usage and choose Download. In North America, look for the Green Button.
    Leave the file as it is. Enedis gives you a workbook, EDF an archive, and Octopus a table.
import-from-calendar = Get your events from your calendar
import-how-calendar =
    Open your calendar on a computer. Most phone apps can’t export.
    Choose Export. It’s under Settings in Google, and under File in Apple and Outlook.
    Leave the file as it is. It ends in .ics or .zip.
import-from-health = Get your steps, sleep, weight and pulse from Apple Health
import-how-health =
    On your iPhone, open the Health app. Tap your picture at the top, then Export All Health Data.
    Send the archive to this computer. Using AirDrop or a cable keeps it away from other companies.
    Import the archive as it is. It can be any size, and a later one updates your days.
import-from-orders = Get your orders from Amazon
import-how-orders =
    Open Your Account, then Request Your Data. Choose Your Orders.
    Confirm using the email Amazon sends you. The file will be ready in a few hours or days.
    Download the archive. You don’t need to unpack it.
export-done = { $count } { $count ->
    [one] record
   *[other] records
 } written to { $file }.
export-needs-kind = A CSV file can only hold one kind of record.
    .try = allod export --format csv --kind transaction
export-no-day = { $path } was left out because it has no date.
export-nothing = You have no matching records of your own. What others lend you is theirs, so it isn’t exported.
no-imports = You haven’t imported any files yet.

## Help.

help-import = Import files, list or undo imports, or watch a folder for new files
help-import-file = Files, folders or ZIP archives: bank statements, contacts, meter readings, calendars, orders, tables, JSON
help-import-me = The file is your own card, or your own export with your rules and your marks as paid
help-import-dry-run = Show what would happen without saving anything
help-import-strict = Exit with code 1 if something was left out or held back
help-import-undo = Undo an import, except for what has changed since; allod import list lists the ids
help-import-yes = Also change details that you typed or lend, and replace values that the file contradicts
help-import-same-payments = Whether payments that look like those of another file are the same ones
help-import-more = Importing a file again changes nothing. Allod asks before it changes anything that you typed or lend. Without a terminal, it leaves those details as they are and lists them in held_back. Add --yes to change them.
help-import-list = List the files you’ve imported, newest first
help-import-format = Read it in this format, such as csv or ofx [default: detect it]
help-import-how = Show where to get these files: bank, contacts, energy, calendar, orders, health or mail
help-import-kind = Create records of this kind
help-import-map = Read what the columns mean from this file, and remember it for similar tables
help-import-ask = Show how a table of payments or readings is read, and let me correct it first
help-import-about = The column that identifies each row’s customer: their customer number, their account, a name you typed, or their id
help-export = Export your own records, but not what’s lent to you
help-export-format = zip holds everything, json everything except original files, vcard contacts, ics events, csv one kind [default: based on the file name, otherwise json]
help-export-to = Write to this new file, which only you can read [default: stdout]
