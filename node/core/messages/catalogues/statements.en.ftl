## How far the statements go.

statements-as-of = as of { $day }
statements-end = Your statements end on { $day }
statements-ends = Your statements end on { $days }
statements-none = Without one, Allod can’t see what you’ve paid
duplicates-title = Some payments may count twice
duplicates-lead = Two of your files seem to have the same payments
duplicates-check = Check
duplicates-shared = { $one } and { $other } seem to share { $count ->
    [one] one payment:
   *[other] { $count } payments, such as
 } { $payee }, { $amount } on { $day }.
duplicates-next = Some payments may count twice. To check: allod spending duplicates
duplicates-answer = To answer: allod spending duplicates --same { $id }, or --different { $id }
duplicates-none = No payment seems to count twice.
help-spending-duplicates = Check payments that two of your files seem to share
help-spending-duplicates-same = These two files have the same payments, so count them once
help-spending-duplicates-different = These two files have different payments, so count both

## Watching a folder for one bank’s files.

node-no-example-statement = { $file } isn’t a bank statement in that folder that Allod can read.
    .try = allod import FILE, then allod import folder add FOLDER --like NAME
help-import-folder-add-like = Read only the statements of one bank, like the file of this name in the folder
