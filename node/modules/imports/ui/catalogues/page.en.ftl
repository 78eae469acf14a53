page-now-import-how = A bank statement shows your contracts and price rises.

page-import-lead = Files are read on this computer, and sent to no one.
page-import-choose = Choose files or an archive, or drop them here
page-import-others = { $count ->
    [one] one other
   *[other] { $count } others
 }
page-import-companies = Companies found
page-import-health = Health
page-import-kind-self = Let Allod work it out
page-import-where = Where to find these files
page-table-title = How should Allod read { $file }?
page-table-lead = Nothing changes until you’ve checked the result.
page-table-answer = Choose how to read it
page-table-cells = The start of the file
page-table-questions = Your choices
page-table-others = Change something else
page-table-show = Preview
page-table-more = Something still isn’t clear. Check the questions below.
page-table-check = Are these payments right?
page-table-no-payments = These rows won’t count as payments
page-table-check-readings = Are these readings right?
page-import-replace = Replace my values with the ones in this file
page-table-remembers = The next file with this layout will be read the same way.
page-table-read = How Allod reads it
page-table-read-as-before = Read using your choices for an earlier file
page-table-correct = Read it differently
page-import-passed-over = { $count ->
        [one] One file in the archive was skipped
       *[other] { $count } files in the archive were skipped
    }
page-import-brought = Recent imports
page-import-nothing = Nothing imported
page-import-new = { $count ->
    [0] Nothing new
    [one] One new item
   *[other] { $count } new items
 }
page-import-files = { $read ->
        [one] { $read } of { $count } files was read
       *[other] { $read } of { $count } files were read
    }
page-import-is-new = New
page-import-changed = Changed
page-import-before = Unchanged
page-import-left-out = Skipped or worth checking
page-import-held = { $count ->
    [one] One value differs from what you typed or lend. It stays until you choose.
   *[other] { $count } values differ from what you typed or lend. They stay until you choose.
 }
page-import-unnamed = a file
page-held-title = Which is right?
page-held-lead = Only the marked values are kept. Changes go to those who have them.
page-held-have = Current · { $peers } { $count ->
    [one] has it.
   *[other] have it.
 }
page-held-own = Current
page-held-get = { $peers } would get it too.
page-held-kept = { $count ->
        [0] Nothing has changed.
        [one] The new value has been saved. Companies will get it if they can be reached.
       *[other] The { $count } new values have been saved. Companies will get them if they can be reached.
    }
page-undo-held = Undo what others have too?
page-undo-held-how = Everything else is undone. Those who have these would get the old values again.
page-undo-held-do = Undo these too
page-import-pdf = Is it a bank statement? Download it from your bank as a CSV file instead.
page-undo-title = Undo the import of { $file }?
page-undo-when = Imported
page-undo-new = Items to remove
page-undo-changed = Items to change back
page-undo-by-hand = Your own changes since then are kept, and so is the file.
page-undo-do = Undo import
page-undone = Undone
page-undone-now = The import has been undone.
