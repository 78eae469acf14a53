## Errors.

node-backup-folder = { $why ->
        [missing] Backups can’t be saved: the folder { $folder } can’t be found. Is its disk connected?
        [full] Backups can’t be saved: there isn’t enough space in { $folder }.
        [forbidden] Backups can’t be saved: Allod doesn’t have permission to write to { $folder }.
        [damaged] There’s no backup in { $folder } that can be restored. Allod is saving a new one.
        [inside] { $folder } is inside Allod’s own folder, and would be lost with it.
       *[failed] The last backup couldn’t be saved in { $folder }.
    }
    .try = { $why ->
        [missing] connect its disk, or choose a folder that exists: allod backup schedule FOLDER
       *[other] an existing folder, ideally on another disk
    }

## Output.

doctor-backup-none = no backup has been made on this computer, and your 24 words alone can’t restore your data
    .try = allod backup schedule FOLDER
