## Output.

collect-added = Allod is now reading the files in { $folder }, including any new ones. It won’t change them or anything you lend.{ SYSTEM() ->
    [windows] {" "}On Windows, a file that manages to attack Allod could read your other files and pass them on.
   *[other] {""}
 }
collect-removed = Allod has stopped reading { $folder }. Anything already imported from it is kept.
collect-none = Allod isn’t reading any folders. To add one: allod import folder add FOLDER
collect-unreadable = { $folder } can’t be opened right now. Allod will read it again when it’s available.
collect-why-lent = { $file } is on hold because it would change your data, or a company would get something from it.
collect-why-question = { $file } is on hold because Allod isn’t sure how to read it.
collect-by-hand = To import it anyway: allod import { SHELL($file) }
collect-why-memory = Allod stopped reading { $file } because it needed too much memory.
collect-why-time = Allod stopped reading { $file } because it took too long.
collect-why-output = Allod stopped reading { $file } because it would have produced too much data.
collect-why-crashed = Allod stopped reading { $file } because the reader crashed.
collect-why-interrupted = Allod was stopped while reading { $file }, so some or all of it may be missing.
collect-again = Allod won’t try again automatically. If you trust the file: allod import folder retry { SHELL($file) }
collect-retried = Allod will try reading { $file } again. If that fails too, the file will go back on the list.
collect-folder = Folder
collect-last = Last import
collect-records = Records

## The page.

page-collect-title = Folders
page-collect-lead = Allod imports the files that arrive here. Websites can put files in Downloads, so a statement or bill waits for your yes.
page-collect-add = Add a folder
page-collect-unreadable = Not available
page-collect-empty = Allod can import new files from a folder automatically.
folders-mail = Your email program
page-collect-mail = Read my email program’s folder
page-collect-which = Which folder should Allod read?
page-collect-do = Read this folder
page-collect-brought = { $count ->
    [0] Nothing imported yet
    [one] One item imported, { $day }
   *[other] { $count } items imported, the latest { $day }
 }
page-collect-by-hand = Import it yourself, or move it out of the folder.
page-collect-given-up = If you don’t recognise it, move it out of the folder.
page-collect-waits = { $count ->
    [one] A file not imported
   *[other] { $count } files not imported
 }

## Help.

help-import-folder = Read each file that appears in a folder
help-import-folder-add = Read the files in a folder now, and any new ones while Allod is open
help-import-folder-add-folder = Any folder, such as your downloads or your email program’s folder
help-import-folder-list = List the folders, and any files that need your attention
help-import-folder-remove = Stop reading a folder; anything already imported is kept
help-import-folder-remove-folder = A folder shown by allod import folder list
help-import-folder-retry = Retry a file that Allod gave up on
help-import-folder-retry-file = A file shown by allod import folder list
