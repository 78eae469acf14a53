resume-ask-sure = Are you sure that this is { $peer }? It gets all that you lend it.
resume-backup-done = { $peer } is let in the next time it connects.
resume-ask = Lend this to { $peer } again?
resume-done = { $count } { $count ->
    [one] loan is
   *[other] loans are
 } active again.
forget-ask = Disconnect from { $peer }, and end everything that you lend each other?
forget-told = { $peer } has been told.
forget-readable = Until { $peer } hears of this, it can read its copy of what you lent{ $has-until ->
    [yes] , until { $until } at the latest.
   *[no] .
 }
forget-done = You and { $peer } are no longer connected.{ $count ->
    [0] {""}
   *[other] {" "}What you lent is taken back.
 }
help-resume-backup = Let in a restored copy of their data that is waiting for your yes
help-resume = Resumes paused loans, after showing what would be sent
help-resume-more = Restoring your data pauses all your loans. You can resume them once the other side has been online. A company's older loans with a * are paused too: check each customer's rows, and name the customer where it is missing with allod set RECORD --about NAME.
help-forget = Disconnects from someone, and ends everything that you lend each other
help-forget-more = They may remember what they have already read.
