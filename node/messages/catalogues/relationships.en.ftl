resume-ask-sure = Are you sure this is { $peer }? It will get everything you lend it.
resume-backup-done = { $peer } will be accepted the next time it connects.
resume-ask = Lend this to { $peer } again?
resume-done = { $count } { $count ->
    [one] loan is
   *[other] loans are
 } active again.
resume-pause-ended = Sharing with { $peer } is no longer paused on your side.
resume-still-paused = { $peer } has restored a backup too, and gets nothing until its pause ends.
    .try = if { $peer } tells you that it did this: allod resume { $peer }
forget-ask = Disconnect from { $peer } and end all loans between you?
forget-told = { $peer } has been told.
forget-readable = Until { $peer } has been told, it can read its copy of what you lent{ $has-until ->
    [yes] , until { $until } at the latest.
   *[no] .
 }
forget-done = You and { $peer } are no longer connected.{ $count ->
    [0] {""}
   *[other] {" "}Everything you lent has been taken back.
 }
help-resume-backup = Accept a restored backup of their data that’s waiting for your approval
help-resume = Resumes paused loans, after showing what would be sent
help-resume-more = Restoring your data pauses all your loans. You can resume them once the other side has been online. A company’s older loans with a * are paused too: check each customer’s rows, and name the customer wherever one is missing, using allod set RECORD --about NAME.
help-forget = Disconnects from someone and ends all loans between you
help-forget-more = They may remember what they’ve already read.
