duplicates-title = Some payments may count twice
duplicates-lead = Two of your files seem to have the same payments
duplicates-check = Check
duplicates-next = Some payments may count twice. To check: allod spending duplicates
duplicates-answer = To answer: allod spending duplicates --same { $id }, or --different { $id }
duplicates-none = No payment seems to count twice.
help-spending-duplicates = Check payments that two of your files seem to share
help-spending-duplicates-same = These two files have the same payments, so count them once
help-spending-duplicates-different = These two files have different payments, so count both
help-import-folder-add-like = Read only the statements of one bank, like the file of this name in the folder
## How far the statements go.

statements-ask-first = Import a bank statement
statements-ask-newer = Import a newer statement
statements-import-next = To see which bills are paid, import a statement: allod import FILE
statements-label-end = Statements end
statements-status-unknown = paid or not?
statements-was-due = { $amount }, was due { $day }
statements-overdue-on = Unpaid on { $day }
statements-no-payment = None in your statements, which end on { $day }
statements-not-covered = no statement for that day yet

## Direct debits that start or stop.

statements-debit-started = First direct debit in your statements: { $amount } on { $day }
statements-debit-stopped = No direct debit since { $day }. One was expected around { $missed }
statements-notice-started = A direct debit has started.
statements-notice-stopped = A direct debit seems to have stopped.

## Watching a folder for one bank’s files.

statements-offer = Pick up new statements from { $folder }?
statements-offer-how = Only files like { $file }. Each counts once you say it’s yours.
statements-offer-yes = Watch this folder
statements-offer-next = Allod can pick up this bank’s next statements: allod import folder add { SHELL($folder) } --like { SHELL($file) }
statements-watching = Allod is now watching { $folder } for statements like { $file }. It will ask you before one counts.
statements-only-like = Only statements like { $files }
statements-column-like = Only files like
