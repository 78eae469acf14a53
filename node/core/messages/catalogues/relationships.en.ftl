resume-ask-sure = Are you sure this is { $peer }? It will get everything you lend it.
resume-backup-done = { $peer } will be accepted the next time it connects.
resume-backup-declined = The restored backup of { $peer } gets nothing.
resume-ask = Lend this to { $peer } again?
resume-done = { $count } { $count ->
    [one] loan is
   *[other] loans are
 } active again.
resume-pause-ended = Sharing with { $peer } is no longer paused on your side.
resume-when-heard = Your loans to { $peer } go on as soon as it has confirmed your restore.
    .try = leave Allod running; to see what it waits for: allod peer show { $peer }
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
help-peer-resume-backup = Accept a restored backup of their data that’s waiting for your approval
help-peer-resume-words = The six words that their restored Allod shows; needed if another device claims to be them too
help-peer-resume-decline = Say no to their restored backup instead
help-peer-resume = Resume paused loans, after showing what would be sent
help-peer-resume-more = Restoring your data pauses all your loans. Those that you resume go on once the other side has confirmed your restore. A company’s older loans with a * are paused too: check each customer’s rows, and name the customer wherever one is missing, using allod set RECORD --about NAME.
help-peer-forget = Disconnect from someone and end all loans between you
help-peer-forget-more = They may remember what they’ve already read.
