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
node-import-contradicts = Nothing was imported: this file disagrees with { $changed } of the { $known } values of “{ $field }” that Allod already has for the same records. For example, { $now } would become { $then }.
    .try = check that it’s the right file; to replace those values, use the same command with --yes
node-import-may-repeat = This file wasn’t imported yet: { $count ->
    [one] one of its payments looks like one from { $file }:
   *[other] { $count } of its payments look like those from { $file }, such as
 } { $payee }, { $amount } on { $day }.
    .try = if they’re the same payments, use the same command with --same-payments true; if not, with --same-payments false
import-progress = { $percent }% read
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
export-done = { $count } { $count ->
    [one] record
   *[other] records
 } written to { $file }.
export-needs-kind = A CSV file can only hold one kind of record.
    .try = allod export --format csv --kind transaction
export-no-day = { $path } was left out because it has no date.
export-nothing = You have no matching records of your own. What others lend you is theirs, so it isn’t exported.
no-imports = You haven’t imported any files yet.
help-export = Export your own records, but not what’s lent to you
help-export-format = zip holds everything, json everything except original files, vcard contacts, ics events, csv one kind [default: based on the file name, otherwise json]
help-export-to = Write to this new file, which only you can read [default: stdout]
