## How far the statements go.

statements-as-of = as of { $day }
statements-end = Your statements end on { $day }
statements-ends = Your statements end on { $days }
statements-none = Without one, Allod can’t see what you’ve paid

## Watching a folder for one bank’s files.

node-no-example-statement = { $file } isn’t a bank statement in that folder that Allod can read.
    .try = allod import FILE, then allod import folder add FOLDER --like NAME
help-import-folder-add-like = Read only the statements of one bank, like the file of this name in the folder
