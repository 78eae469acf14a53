## Errors.

node-no-relay-backup = { $relay } says it has no backup for these 24 words.
    .try = the exact address of the relay where you kept your backup, and the 24 words of that device
node-relay-keeps-no-backups = { $relay } doesn’t keep backups.
    .try = another relay, or allod backup schedule FOLDER
node-relay-backup-too-large = Your data is too large for { $relay }. A relay keeps up to { $mib } MiB.
    .try = allod backup schedule FOLDER
node-relay-backup-of-company = A company can’t keep its backup at a relay, because it contains records about customers.
    .try = allod backup schedule FOLDER

## Output and the page.

relay-backup-risk = Anyone with your 24 words can read this backup, without your passphrase. The relay can’t, but could lose it or keep old versions. It sees your IP address.
relay-backup-unchecked = Owner not checked.
relay-backup-question = Back up at a relay?
relay-backup-lead = Updated after every change, also at your own relays.
relay-backup-which = Two relays are safer than one
relay-backup-who = It’s run by whoever controls { $host }. Allod hasn’t checked who that is.
relay-backup-named-by = Chosen by { $peers }, who may run it.
relay-backup-other = Address of a relay that you know
relay-backup-words = Your 24 words alone open this backup: anyone who has them can fetch it and read everything, without your device or your passphrase. The relay can’t read it. It sees your IP address, the backup’s size and when it changes, and it could lose it or keep older versions.
relay-backup-ask = Keep a backup there?
relay-backup-none-chosen = Choose a relay, or enter the address of one.
relay-backup-restore-how = Your backup has been saved. Write { $relay } next to your 24 words. You’ll need both to restore it.
relay-backup-off = You don’t keep a backup at a relay.
relay-backup-current = Your backup at { $relay } is up to date.
relay-backup-checking = Allod is checking that { $relay } still has your backup.
relay-backup-also = An up-to-date backup is at { $relay }.
relay-backup-shortened = To fit, it leaves out some of what { $peers } sent you. It has your own data and all your loans.
relay-backup-superseded = Another device has saved a newer backup at { $relay }, so this one has stopped. To replace that backup with this device’s data, choose the relay again.
relay-backup-behind = Allod is updating your backup at { $relay }.
relay-backup-failing = { $relay } can’t be reached, or won’t take your latest backup. The one there may lack recent changes, and contain what you’ve removed since. Allod will keep trying.
relay-backup-without-files = To fit, it leaves out these original files: { $files }.
relay-backup-too-large = Your data is now too large for { $relay }. Save a backup as a file instead.
relay-backup-stays = The backup of { $day } stays there, with anything you’ve removed since.
relay-backup-restored = Your backup at { $relay } hasn’t been updated since you restored your data. Choose a relay again, or remove that backup.
relay-backup-thief = If your old device was stolen, whoever has it may have these 24 words too, and could read any new backup at a relay. In that case, take back your loans and set up Allod again with new words.
relay-backup-deleting = { $relay } hasn’t confirmed that it removed your earlier backup. Allod will keep asking.
relay-backup-stop = Remove backup
relay-backup-stopped = The relay says it no longer has a backup from this device.
relay-backup-replaced = Allod will replace your backup at { $relay } as soon as it can reach that relay.
relay-backup-holds = It stays in your earlier backup at { $relay } until you replace or remove that.
relay-backup-news = Your backup
relay-backup-news-deleting = A relay hasn’t confirmed removing an old one
relay-backup-news-too-large = Too large for the relay, and out of date
relay-backup-news-outgrown = Too large for the relay. The backup there is from { $day }.
relay-backup-news-superseded = Another device has saved a newer backup
relay-backup-news-behind = Out of date, and may hold what you removed
relay-backup-file = Save a backup as a file
doctor-backup-relay = { $relay } keeps one, and Allod replaces it after every change
doctor-backup-pending = Allod is checking or updating the one at { $relay }

## Help.

help-backup-schedule-relay = Keep one backup of up to 4 MiB at this relay instead, and replace it after every change; not for companies
help-backup-stop-relay = Stop the backup at a relay instead, and remove it
help-backup-restore-relay = Fetch the backup from this relay instead of a file
relay-backup-risk-phone = Next you get a recovery sheet, which alone opens this backup. The relay can’t read it, but could lose it or keep old versions.
