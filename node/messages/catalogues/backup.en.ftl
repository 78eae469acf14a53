## Errors.

node-backup-under-way = Another copy of your data is being saved right now.
    .try = again when it is finished
node-backup-no-room = There is not enough space in { $home }, where the copy is prepared.
    .try = free some space, then again
node-no-backup = { $path } is not a copy of your data.
    .try = a file that allod backup made
node-backup-newer = { $path } was made by a newer Allod (format { $version }).
    .try = a newer Allod
node-backup-damaged = { $path } is incomplete or was changed. Nothing was restored.
    .try = another copy of your data
node-backup-wrong-phrase = These 24 words do not open { $path }.
    .try = the 24 words that you wrote down when you set up this data
node-backup-unread = { $path } could not be read: { $detail }.
    .try = another copy of it
cli-backup-needs-file = The copy must be saved to a file, not to stdout.
    .try = allod backup FILE
cli-backup-no-room = There is not enough space for { $file }.
    .try = a file on another disk

## Output.

backup-done = { $file }: { $records } { $records ->
    [one] record
   *[other] records
 }, { $kib } KiB, as of { $at }.
backup-words = You need your 24 words to open this copy. Nobody can open it without them.
restore-done = { $name } is back in { $home }: { $records } { $records ->
    [one] record
   *[other] records
 } and { $peers } { $peers ->
    [one] connection
   *[other] connections
 }, as of { $at }.
restore-removed = Changes made after that date are missing, and anything you removed since is back.
restore-suspended = What you lend is paused. When a company is online, type: allod resume COMPANY
restore-old-node = Do not run Allod on the old computer any more: others would stop sharing with both. What they lend you comes back after three days.
passphrase-changed = Your passphrase is changed.
passphrase-removed = You no longer have a passphrase. Anyone who can read Allod's folder can read all your data.

## Help.

help-backup = Saves an encrypted copy of your data, which your 24 words open
help-backup-file = The file to create; only you can read it
help-backup-force = Overwrite FILE if it exists
help-backup-more = Allod pauses while it makes the copy, about a second for 100,000 records. What you remove later stays in the copy.
help-restore = Restores a copy of your data into a new folder
help-restore-file = A file saved by allod backup
help-restore-phrase-file = Read your 24 words from this file [default: ask, or read stdin]
help-restore-passphrase-file = Read the new passphrase from this file
help-restore-no-passphrase = Use no passphrase: anyone who can read the folder can read your data
help-restore-engine = The database to use: sled or redb [default: sled]
help-restore-more = Allod asks for a new passphrase. Without a terminal, give --passphrase-file or --no-passphrase, or it exits with 6. The network settings are restored too. The exit code is 7 if the file is incomplete or was changed.
help-passphrase = Changes or removes your passphrase
help-passphrase-from-phrase = Use your 24 words instead of the old passphrase; also works while Allod is stopped
help-passphrase-new-passphrase-file = Read the new passphrase from this file
help-passphrase-no-passphrase = Remove the passphrase
