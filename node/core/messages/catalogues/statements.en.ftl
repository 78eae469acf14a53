## Watching a folder for one bank’s files.

node-no-example-statement = { $file } isn’t a bank statement in that folder that Allod can read.
    .try = allod import FILE, then allod import folder add FOLDER --like NAME
