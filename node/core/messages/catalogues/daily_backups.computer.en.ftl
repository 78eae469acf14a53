## Output.

backups-none = Automatic backups are off. To turn them on, type: allod backup schedule FOLDER
backups-daily = Allod saves a backup to { $folder } soon after each change, and keeps each day’s first and last for up to { $days ->
        [one] one day
       *[other] { $days } days
    }. The latest is always kept.
backups-same-disk = That folder is on the same disk as your data. If the disk fails, you’ll lose the backups too.
backups-stopped = Automatic backups have stopped. Existing backups stay in the folder until you remove them.
backups-hold = Your daily backups may still contain it until { $day }. Allod removes them after that, once it has saved a newer one.
backups-restored = Automatic backups have been off since your data was restored or moved. Choose a folder again. Earlier backups in { $folder } stay until you remove them.
backups-lent = Backups don’t contain what customers lend you. They do keep your own records about customers after you remove them, so only keep backups for a few days.
backups-column-file = File
backups-column-at = Saved
backups-column-until = Kept until

doctor-backup-old = The last backup is from { $at }. If you lose this computer, you’ll lose everything added since then.
    .try = allod backup schedule FOLDER
doctor-backup-recent = the last one is from { $at }

## The page.

backups-first-why = Without a backup, your 24 words can’t restore your data.
backups-today-none = No backup has been made on this computer. Your 24 words alone can’t restore your data.
backups-today-old = Your last backup was { $day }.
backups-page-offer = Allod saves a backup here soon after each change, and keeps each day’s first and last for up to { $days } days.
backups-page-choose = Choose folder
backups-page-which = Where should backups go?
backups-page-do = Back up here
backups-today-restored = Off since your data was restored or moved
backups-page-earlier = Backups in the previous folder stay there.
backups-page-where = A USB stick or another disk is best.
backups-page-title = Automatic backups
backups-page-stop = Stop automatic backups
backups-page-saved = Your first backup has been saved.
backups-page-failing = Not saved

## Help.

help-backup-list = Show your daily backups and your backup at a relay
help-backup-schedule = Back up to this folder now, then soon after each change and at least daily; backups in a previous folder stay there
help-backup-schedule-folder = An existing folder, ideally on another disk
help-backup-schedule-keep = How many days to keep each backup, from 1 to 90 [default: 7]
help-backup-stop = Stop daily backups; existing ones stay in the folder
