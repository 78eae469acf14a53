## Errors.

cli-log-not-whole = The history is damaged.
    .try = allod doctor
cli-log-older = The history is intact, but this is an older copy of your data.
    .try = allod doctor
cli-log-forked = The history is intact, but the other side has a different one.
    .try = allod doctor

## Output.

no-entries = Nothing has been exchanged yet.
verify-ok = The history is intact ({ $count } { $count ->
    [one] entry
   *[other] entries
 }).
way-sent = sent
way-received = received
verify-missing = Entry { $seq } of log { $log } with { $peer } is missing.
verify-broken = Entry { $seq } of log { $log } with { $peer } doesn’t follow on from the one before it.
verify-signature = The signature on entry { $seq } of log { $log } with { $peer } is wrong.
verify-body = The content of entry { $seq } in log { $log } with { $peer } can’t be decrypted or has been changed.
verify-head = Log { $log } with { $peer } doesn’t end where it should, at entry { $seq }.
verify-fork = You and { $peer } have different histories after entry { $seq } of log { $log }.
verify-counts = The database doesn’t have the expected number of records ({ $seq }).

## Events and history.

log-unreadable = sent a message that this version of Allod can’t read (kind { $kind })
log-unknown = sent a message that needs a newer version of Allod (kind { $kind })

## Help.

help-log = Show the history of your exchanges without the values, or watch events live
help-log-since = Start from this long ago (24h), this date or this RFC 3339 time
help-log-follow = Keep showing new entries
help-log-verify = Check that the history is complete and signed; exit with code 7 if not
