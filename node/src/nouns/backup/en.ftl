## Errors.

node-backup-under-way = Another backup is being made or fetched.
    .try = the same again when it is done
node-backup-no-room = There is no room for the backup, which is put together in { $home } first.
    .try = free some space, then again
node-no-backup = { $path } is no backup.
    .try = a file that allod backup made
node-backup-newer = { $path } was made by a newer Allod (format { $version }).
    .try = a newer Allod
node-backup-damaged = { $path } was cut short or changed since it was made; nothing of it was brought back.
    .try = another copy of it, or another backup
node-backup-wrong-phrase = These 24 words do not open { $path }.
    .try = the words that allod init showed for the home that was backed up
node-backup-unread = { $path } could not be read: { $detail }.
    .try = another copy of it
cli-backup-needs-file = A backup goes into a file of its own, and not to stdout.
    .try = allod backup FILE
cli-backup-no-room = There is too little room for { $file }.
    .try = a file on another disk

## Output.

backup-done = { $file }: { $records } { $records ->
    [one] record
   *[other] records
 }, { $kib } KiB, as of { $at }.
backup-words = The 24 words of this home open it; without them nobody can, you neither.
restore-done = { $name } is back in { $home }: { $records } { $records ->
    [one] record
   *[other] records
 } and { $peers } { $peers ->
    [one] peer
   *[other] peers
 }, as of { $at }.
restore-removed = What was removed after that is back too; what was written after that is not.
restore-suspended = What you lend is paused. When a company is online, type: allod resume COMPANY
restore-old-node = Do not run Allod on the old computer any more: others would stop sharing with both. What they lend you comes back after three days.
passphrase-changed = The vault has a new passphrase.
passphrase-removed = The vault has no passphrase any more: whoever reads this home's files reads everything in it.

## Help.

help-backup = Everything, sealed, into a file that the 24 words open
help-backup-file = The new file, readable by you alone
help-backup-force = In the place of a file that is there
help-backup-more = It shows one moment. While it is put together the node answers nobody: about a second for 100,000 records. What is removed later stays in it.
help-restore = Makes a node of a backup and the 24 words, where there is none
help-restore-file = What allod backup wrote
help-restore-phrase-file = The 24 words stand in this file, alone [else asked for, or on stdin]
help-restore-passphrase-file = The new passphrase stands in this file, alone
help-restore-no-passphrase = No passphrase: whoever reads the files reads everything
help-restore-engine = What keeps the store: sled or redb [else sled]
help-restore-more = Without --passphrase-file and --no-passphrase a new passphrase is asked for; without a terminal it is refused (6). The node listens where it did. Exit code 7 if the file was cut short or changed.
help-passphrase = Gives the vault another passphrase, or none
help-passphrase-from-phrase = Open the vault with the 24 words, asked for or on stdin; needs no running node
help-passphrase-new-passphrase-file = The new passphrase stands in this file, alone
help-passphrase-no-passphrase = No passphrase from now on
