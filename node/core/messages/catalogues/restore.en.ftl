## The recovery sheet, restoring with it, resuming loans, and starting again.

node-sheet-without-relay = Enter the address of the relay that keeps the backup. A phone’s recovery sheet names it.
    .try = the same command with --relay URL
node-not-another-device = That isn’t the sheet of another of your devices, so nothing was taken back.
    .try = the lost phone’s own recovery sheet
restore-sheet = Your recovery sheet
restore-sheet-file-title = Allod recovery sheet
restore-sheet-off = Keep it off this phone
restore-sheet-off-how = Print it, or move it to your computer. Anyone who has it can read your data and pose as you.
restore-sheet-relay = Relay
restore-sheet-no-relay = No relay keeps your backup, so you also need its file.
restore-sheet-where = Only enter these words at { $host }, after typing that address yourself, or in Allod on your computer. Never after scanning a code or following a link.
restore-words-where = Only ever type them into Allod on your own computer. No company, website or code needs them.
restore-sheet-print = Print
restore-sheet-copy = Copy
restore-sheet-copied = Copied
restore-sheet-done = I have my sheet
restore-sheet-missing = Save or print it. Your backup won’t open without it.
restore-check-host = You’re at <b>{ $host }</b>. Check that your sheet names this site.
restore-not-after-code = Not after scanning a code. Close this, then open Allod from its icon or type its address yourself.
restore-choose = Choose your saved recovery sheet
restore-text = Or paste it, or type its 24 words
restore-relay = Its relay, if you typed the words
restore-no-sheet = Choose your recovery sheet, paste it, or type its 24 words.
restore-from-file = My backup is a file
restore-file-again = Choose the file again.
restore-renew = Keep backing up at this relay
restore-renew-how = Untick if someone else can unlock your old phone. They could read new backups.
restore-resume-title = Resume your loans?
restore-resume-line = Each loan then waits until the company confirms it’s you, or for three days. Taking back works at once.
restore-loans-unknown = These are the loans in your backup. Later ones aren’t listed, and a loan that you took back since may be listed again.
restore-resume-all = Resume all
restore-resumed = You’ve chosen to resume your loans.
restore-waiting = Waiting
restore-unreached = { $peer } hasn’t been reached since your restore. Your loans go on once Allod reaches it and it confirms it’s you.
restore-not-yet = You can’t lend to { $peer } yet
restore-message-held = They restored a backup. It’s sent to their new device once that’s confirmed.
restore-again = Start again
restore-again-title = Remove your data and start again?
restore-again-restore-title = Remove your data here, then restore a backup?
restore-again-lost = What this phone loses
restore-again-data = { $count ->
    [0] The details that you’ve entered here.
    [one] Your details, your messages, your bills and your connection to one company.
   *[other] Your details, your messages, your bills and your connections to { $count } companies.
}
restore-again-loans = Loans that would go on
restore-again-no-take-back = You couldn’t take these back afterwards. Take them back or back up first.
restore-again-with-sheet = Your backup stays at the relay. Only your recovery sheet can bring it back.
restore-again-for-good = This can’t be undone.
restore-again-do = Remove my data
