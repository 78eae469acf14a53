## Errors.

node-no-folder = { $folder } is not a folder that Allod can open.
    .try = allod collect add FOLDER, or allod import FILE for one file
node-not-collected = Allod does not read the folder { $folder }.
    .try = allod collect list
node-not-given-up = { $file } is not among the files that Allod gave up on.
    .try = allod collect list
node-too-many-folders = Allod already reads { $most } folders, and can't take more.
    .try = allod collect remove FOLDER

## Output.

collect-added = Allod now reads the files in { $folder }, and each new one. It changes none of them, and nothing that you lend.{ SYSTEM() ->
    [windows] {" "}On Windows, a file that succeeds in attacking Allod could read your other files and pass them on.
   *[other] {""}
 }
collect-removed = Allod no longer reads { $folder }. What came from there stays.
collect-none = Allod reads no folder. To add one: allod collect add FOLDER
collect-unreadable = { $folder } can't be opened now. Allod reads it again when it is back.
collect-why-lent = { $file } waits, because a company would get something from it.
collect-why-question = { $file } waits, because Allod is not sure how to read it.
collect-by-hand = If you want it: allod import { SHELL($file) }
collect-why-memory = Allod stopped reading { $file }, because it needed too much memory.
collect-why-time = Allod stopped reading { $file }, because it took too long.
collect-why-output = Allod stopped reading { $file }, because it would have become too much data.
collect-why-crashed = Allod stopped reading { $file }, because the reader crashed.
collect-why-interrupted = Allod was stopped while it read { $file }, so some or all of it may be missing.
collect-again = Allod will not try again by itself. If you trust the file: allod collect retry { SHELL($file) }
collect-retried = Allod will read { $file } once more. If that fails too, the file is listed again.
collect-folder = Folder
collect-last = Last addition
collect-records = Records

## The page.

page-collect-title = Let Allod read a folder
page-collect-lead = Statements, mail, contacts, calendars and readings then come in by themselves. Allod leaves other files alone, and no company gets anything this way.
page-collect-add = Add a folder
page-collect-downloads = Read my downloads
page-collect-mail = Read my mail program’s folder
page-collect-which = Which folder? <span class="hint">For example Documents/Bank</span>
page-collect-do = Read this folder
page-collect-stop = Stop reading
page-collect-brought = { $count ->
    [0] Nothing has come from it yet.
    [one] One record came from it, on { $day }.
   *[other] { $count } records came from it, the last on { $day }.
 }
page-collect-by-hand = If you want it, choose it at the top of this page. If not, take it out of the folder.
page-collect-given-up = Allod will not try again by itself. If you don’t know this file, take it out of the folder.
page-collect-retry = Try again
page-collect-waits = { $count ->
    [one] A file in your folder waits for you
   *[other] { $count } files in your folders wait for you
 }

## Help.

help-collect = Reads each file that appears in a folder
help-collect-add = Reads the files of a folder now, and each new one while Allod is open
help-collect-add-folder = Any folder, such as your downloads or that of your mail program
help-collect-list = Lists the folders, and the files that wait for you
help-collect-remove = Stops reading a folder; what came from it stays
help-collect-remove-folder = A folder that allod collect list shows
help-collect-retry = Reads a file once more that Allod gave up on
help-collect-retry-file = A file that allod collect list shows

## Recipes of `import --how`.

import-from-vdirsyncer = Let contacts and calendars come by themselves, with vdirsyncer
import-how-vdirsyncer =
    Install vdirsyncer. It works with Nextcloud, iCloud, Fastmail and other CardDAV or CalDAV servers.
    In its settings, join your server, with read_only = true, to a storage of the type filesystem in ~/Collected/contacts.
    Run it once, and have your system run it each hour. Allod’s guide has the settings and the commands, under "Let Allod read a folder".
    Type: allod collect add ~/Collected
import-from-mbsync = Let a copy of your mail show companies, with mbsync
import-how-mbsync =
    For most mailboxes, allod mail add ADDRESS is simpler, and it also brings bills and replies.
    Otherwise install isync (on Windows, in WSL). In ~/.mbsyncrc, have a channel only pull your inbox into a Maildir in ~/Collected/mail.
    Run mbsync -a, and have your system run it each hour.
    Type: allod collect add ~/Collected
import-from-woob = Let your payments come by themselves, with woob
import-how-woob =
    Install woob, and add your bank with woob bank. It is another project’s program, and it will have your bank’s password. Check that your bank allows this.
    Find the id of your account with woob bank list.
    Each week, run: woob bank history ID -n 500 -f ofx > ~/Collected/bank.ofx
    Type: allod collect add ~/Collected
