## Errors.

node-backup-folder = { $why ->
        [missing] No copy can be saved: the folder { $folder } is not there.
        [full] No copy can be saved: there is not enough space in { $folder }.
        [forbidden] No copy can be saved: Allod may not write in { $folder }.
        [inside] { $folder } is inside Allod’s own folder, and would be lost with it.
       *[failed] The last copy could not be saved in { $folder }.
    }
    .try = a folder that exists, best on another disk

## Output.

backups-none = No copies are saved by themselves. To begin, type: allod backups set FOLDER
backups-daily = Allod saves a copy to { $folder } each day that it is open, and keeps each for { $days ->
        [one] one day
       *[other] { $days } days
    }. The newest always stays.
backups-same-disk = That folder is on the same disk as your data. If the disk breaks, the copies are lost too.
backups-stopped = No more copies are saved by themselves. Those in the folder stay until you remove them.
backups-hold = Your daily copies may still hold it until { $day }. Allod removes them after that, once it has saved a newer one.
backups-restored = Since your data was restored, no copies are saved by themselves. Choose a folder again. The earlier copies in { $folder } stay until you remove them.
backups-lent = A copy also holds what customers lend you, and keeps it after they take it back. Keep copies for a few days only.
backups-column-file = File
backups-column-at = Saved
backups-column-until = Kept until

doctor-backup-none = no backup has been made on this computer, and your 24 words alone restore nothing
    .try = allod backups set FOLDER
doctor-backup-old = The last backup is from { $at }. If this computer is lost, you lose everything added since then.
    .try = allod backups set FOLDER
doctor-backup-recent = the last one is from { $at }

## The page.

backups-first-title = Keep a backup too
backups-first-why = Without a backup, the 24 words can’t bring your data back. Allod can save one every day.
backups-first-which = Backup folder <span class="hint">Optional. Type its whole path. Best on another disk or a USB stick.</span>
backups-first-failed = Choose another backup folder in Settings.
backups-today-none = No backup has been made on this computer. If it is lost, your 24 words alone won’t bring your data back.
backups-today-old = Your last backup was { $day }. If this computer is lost, you lose everything added since then.
backups-today-link = Set up backups
backups-page-offer = Allod can save a copy each day by itself, and keep the last { $days }.
backups-page-choose = Choose a folder
backups-page-change = Choose another folder
backups-page-which = Which folder? <span class="hint">Best on another disk or a USB stick. Copies in a former folder stay there.</span>
backups-page-do = Save there each day
backups-page-stop = Stop saving each day
backups-page-saved = The first copy is saved.
backups-page-failing = Your daily copies are not being saved

## Help.

help-backups = Saves a copy of your data to a folder each day
help-backups-set = Saves a copy to this folder now, and each day while Allod is open; copies in a former folder stay there
help-backups-set-folder = A folder that exists, best on another disk
help-backups-set-keep = How many days a copy is kept, from 1 to 90 [default: 7]
help-backups-stop = Saves no more copies; those in the folder stay
