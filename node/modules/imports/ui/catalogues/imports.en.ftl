cli-table-unreadable = This table has no dates or no amounts that Allod can read.
    .try = allod import FILE --kind document, if these aren’t payments; or set date_format in a file for --map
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
import-more-skipped = And { $count } more: allod import { SHELL($file) } { $is_told ->
    [0] {""}
   *[other] --kind { $kind }{" "}
 }--dry-run --json
import-where-why = { $place }: { $why }
import-other-documents = Allod found no bills in { $count } { $count ->
    [one] PDF
   *[other] PDFs
 }.
import-statement-as-csv = To import payments from a bank statement, get it as a CSV file: allod import --how bank
import-erasure-row = A customer had you delete this. The program that made this file still has it, so delete it there too.
import-erasure-anyway = Import anyway
help-import-allow = For a company: import this record, or the rows with this customer number, although a customer had you delete them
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
