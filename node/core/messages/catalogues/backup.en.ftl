## Errors.

node-backup-under-way = Another backup is already in progress.
    .try = again when it has finished
node-backup-no-room = There isn’t enough space in { $home }, where the backup is prepared.
    .try = free up some space, then run the command again
node-no-backup = { $path } isn’t a backup of your data.
    .try = a file created by allod backup create
node-backup-newer = { $path } was made with a newer version of Allod (format { $version }).
    .try = a newer version of Allod
node-backup-older = { $path } was made with an older version of Allod, and this version can’t read it. Nothing was restored.
    .try = restore it with the version that made it, run allod export there, and import that file here
node-backup-damaged = { $path } is incomplete or has been changed. Nothing was restored.
    .try = a different backup
node-backup-wrong-phrase = These 24 words don’t open { $path }.
    .try = the 24 words you wrote down when you first set up Allod with this data
node-backup-unread = { $path } couldn’t be read: { $detail }.
    .try = another copy of the file
cli-backup-needs-file = The backup must be saved to a file, not to stdout.
    .try = allod backup create FILE
cli-backup-no-room = There isn’t enough space for { $file }.
    .try = a file on another disk

## Output.

backup-done = { $file }: { $records } { $records ->
    [one] record
   *[other] records
 }, { $kib } KiB, as of { $at }.
backup-words = You need your 24 words to open this backup. No one can open it without them.
restore-done = { $name } has been restored to { $home }: { $records } { $records ->
    [one] record
   *[other] records
 } and { $peers } { $peers ->
    [one] connection
   *[other] connections
 }, as of { $at }.
restore-removed = Changes made after that date are missing, and anything you’ve removed since then is back.
restore-suspended = Your loans are paused. Later ones aren’t listed, and one that you took back since may be listed again.
    For each company that should have them again, type: allod peer resume COMPANY
restore-no-loans = This backup has no loans to resume. Before you lend to a company again, type: allod peer resume COMPANY
restore-old-node = Don’t run Allod on the old computer again, or others may stop sharing with both computers. What they lend you is usually available again after three days.
passphrase-changed = Your passphrase has been changed.
passphrase-removed = You no longer have a passphrase. Anyone who can read Allod’s folder can read all your data.

## Help.

help-backup = Create, schedule, list or restore backups
help-backup-create = Save an encrypted backup that you can open with your 24 words
help-backup-create-file = The file to create; only you can read it
help-backup-create-force = Overwrite FILE if it exists
help-backup-create-more = Allod pauses while it backs up, for about a second per 100,000 records. Anything you remove later stays in the backup.
help-backup-restore = Restore a backup into a new folder
help-backup-restore-file = A file saved by allod backup create
help-backup-restore-phrase-file = Read your 24 words from this file [default: ask, or read stdin]
help-backup-restore-passphrase-file = Read the new passphrase from this file
help-backup-restore-no-passphrase = Don’t use a passphrase: anyone who can read the folder can read your data
help-backup-restore-engine = The database to use: sled or redb [default: sled]
help-backup-restore-more = A restore pauses your loans. If your old computer still works, use allod device move instead. Allod asks for a new passphrase. Without a terminal, give --passphrase-file or --no-passphrase, or it exits with 6. The network settings are restored too. The exit code is 7 if the file is incomplete or has been changed.
help-passphrase = Change or remove your passphrase
help-passphrase-from-phrase = Use your 24 words instead of the old passphrase; also works while Allod is stopped
help-passphrase-new-passphrase-file = Read the new passphrase from this file
help-passphrase-no-passphrase = Remove the passphrase
