node-passphrase-not-given = The data in { $home } is protected by a passphrase, and none was given.
    .try = the same start, with the passphrase
node-phrase-not-kept = Allod was not set up, because the 24 words couldn’t be saved: { $detail }.
    .try = the same start, which makes new words

## After an upgrade.

status-replaced = A new version of Allod is installed, but the old one is still running.
    .try = allod restart
status-other-version = The Allod that’s running is version { $version }, but this command is version { $own }.
    .try = allod stop, then allod start with the newer of the two
node-program-unfit = The installed Allod, { $program }, doesn’t start with your data. The one that was running keeps running.
    .try = install the newest version of Allod again; if you’ve edited config.toml, undo that
restart-done = Allod has restarted (version { $version }).
help-restart = Restart Allod with the version that’s installed
help-restart-more = After an update, Allod restarts by itself if it can unlock itself. This command asks for your passphrase if needed. Without a terminal, give --passphrase-file, or Allod stays locked.
upgrade-title = New version of Allod
upgrade-line = It’s installed. Restart Allod to use it.
upgrade-restart = Restart
upgrade-question = Restart Allod?
upgrade-means = Afterwards, open Allod again and unlock it. No one can reach you until then.
upgrade-restarting = Allod is restarting
upgrade-come-back = Close this tab. Open Allod again from your menu, or type:

## A node that does not stop.

stop-waiting = Allod hasn’t stopped yet. Waiting up to 30 seconds…
stop-killed = Allod didn’t respond, so it was forced to stop. Everything it had saved is still there.
cli-stop-stuck = Allod (process { $process }) doesn’t respond, and the system can’t end it. Its disk may be stuck.
    .try = reconnect that disk, or restart the computer
cli-stop-unproved = The program that’s using your data (process { $process }) doesn’t respond. It may do more than run Allod, so it wasn’t forced to stop.
    .try = check which program that is, and end it in your system’s task manager

## A read-only disk.

node-home-read-only = The disk that holds { $home } is read-only, so Allod can’t run. This often means that the disk is failing.
    .try = save your data to another disk with allod backup create FILE; then repair the disk and restart the computer, or use allod backup restore FILE on another one
node-home-unusable-disk = The disk that holds { $home } can’t keep a private folder with a socket, as FAT and exFAT can’t. Allod couldn’t run there.
    .try = choose a folder on your computer’s own disk, with --home
rescue-begins = The disk that holds your data is read-only, so Allod is reading a temporary copy.
rescue-wrong-passphrase = That isn’t the right passphrase.
    .try = again; or copy Allod’s whole folder to another disk, use only that copy from now on, and give your 24 words to allod --home FOLDER passphrase --from-phrase
node-rescue-failed = Your data couldn’t be copied from its read-only disk: { $detail }.
    .try = copy Allod’s whole folder to another disk, use only that copy from now on, and start it with allod --home FOLDER start
doctor-file-forbidden = Allod doesn’t have permission to change { $path }.
    .try = make yourself the owner of Allod’s folder and everything in it, with permission to write
help-backup-create-passphrase-file = If Allod’s disk is read-only, read the passphrase from this file
help-export-passphrase-file = If Allod’s disk is read-only, read the passphrase from this file

## A revocation that waits for the node to be unlocked.

status-revocation-waits = You took something back, and the company hasn’t been told yet. Allod can only tell it while running and unlocked.
    .try = allod unlock
cli-not-running-revocation-waits = Allod isn’t running for { $home }. You took something back, and the company hasn’t been told yet.
    .try = allod start
cli-read-only-revocation-waits = The disk that holds { $home } is read-only, so Allod can’t run. You took something back, and the company hasn’t been told yet.
    .try = save your data to another disk with allod backup create FILE; then use allod backup restore FILE on a disk that works, and start Allod there
page-locked-revocation-waits = You took something back, and the company hasn’t been told yet. Unlock Allod to send it.
