## Errors.

node-no-market-backup = { $market } says it has no backup for these 24 words.
    .try = the exact address of the market where you kept your backup, and the 24 words of that device
node-market-keeps-no-backups = { $market } doesn’t keep backups.
    .try = another market, or allod backups set FOLDER
node-market-backup-too-large = Your data is too large for { $market }. A market keeps up to { $mib } MiB.
    .try = allod backups set FOLDER
node-market-backup-of-company = A company can’t keep its backup at a market, because it contains records about customers.
    .try = allod backups set FOLDER

## Output and the page.

market-backup-risk = Anyone with your 24 words can read this backup, without your passphrase. The market can’t, but could lose it or keep old versions. It sees your IP address.
market-backup-unchecked = Owner not checked.
market-backup-question = Back up at a market?
market-backup-lead = Updated after every change, also at your own markets.
market-backup-which = Two markets are safer than one
market-backup-who = It’s run by whoever controls { $host }. Allod hasn’t checked who that is.
market-backup-named-by = Chosen by { $peers }, who may run it.
market-backup-other = Address of a market that you know
market-backup-words = Your 24 words alone open this backup: anyone who has them can fetch it and read everything, without your device or your passphrase. The market can’t read it. It sees your IP address, the backup’s size and when it changes, and it could lose it or keep older versions.
market-backup-ask = Keep a backup there?
market-backup-none-chosen = Choose a market, or enter the address of one.
market-backup-restore-how = Your backup has been saved. Write { $market } next to your 24 words. You’ll need both to restore it.
market-backup-off = You don’t keep a backup at a market.
market-backup-current = Your backup at { $market } is up to date.
market-backup-checking = Allod is checking that { $market } still has your backup.
market-backup-also = An up-to-date backup is at { $market }.
market-backup-shortened = To fit, it leaves out some of what { $peers } sent you. It has your own data and all your loans.
market-backup-superseded = Another device has saved a newer backup at { $market }, so this one has stopped. To replace that backup with this device’s data, choose the market again.
market-backup-behind = Allod is updating your backup at { $market }.
market-backup-failing = { $market } can’t be reached, or won’t take your latest backup. The one there may lack recent changes, and contain what you’ve removed since. Allod will keep trying.
market-backup-too-large = Your data is now too large for { $market }. Save a backup as a file instead. { $kept ->
        [0] Don’t count on an older one there: Allod removes it once you remove or take back something.
       *[other] The old one stays there until you next remove or take back something.
    }
market-backup-restored = Your backup at { $market } hasn’t been updated since you restored your data. Choose a market again, or remove that backup.
market-backup-thief = If your old device was stolen, whoever has it may have these 24 words too, and could read any new backup at a market. In that case, take back your loans and set up Allod again with new words.
market-backup-deleting = { $market } hasn’t confirmed that it removed your earlier backup. Allod will keep asking.
market-backup-stop = Remove backup
market-backup-stopped = The market says it no longer has a backup from this device.
market-backup-replaced = Allod will replace your backup at { $market } as soon as it can reach that market.
market-backup-holds = It stays in your earlier backup at { $market } until you replace or remove that.
market-backup-news = Your backup
market-backup-news-deleting = A market hasn’t confirmed removing an old one
market-backup-news-too-large = Too large for the market, and out of date
market-backup-news-superseded = Another device has saved a newer backup
market-backup-news-behind = Out of date, and may hold what you removed
market-backup-file = Save a backup as a file
doctor-backup-market = { $market } keeps one, and Allod replaces it after every change
doctor-backup-pending = Allod is checking or updating the one at { $market }

## Help.

help-backups-set-market = Keep one backup of up to 4 MiB at this market instead, and replace it after every change; not for companies
help-backups-stop-market = Stop the backup at a market instead, and remove it
help-restore-market = Fetch the backup from this market instead of a file
market-backup-risk-phone = Next you get a recovery sheet, which alone opens this backup. The market can’t read it, but could lose it or keep old versions.
