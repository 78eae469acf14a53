## Errors.

cli-log-not-whole = The history is damaged.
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
verify-broken = Entry { $seq } of log { $log } with { $peer } does not follow the one before it.
verify-signature = The signature of entry { $seq } in log { $log } with { $peer } is wrong.
verify-body = The content of entry { $seq } in log { $log } with { $peer } cannot be decrypted, or was changed.
verify-head = Log { $log } with { $peer } does not end where it should, at entry { $seq }.
verify-fork = You and { $peer } have different histories after entry { $seq } of log { $log }.
verify-counts = The database does not have the expected number of records ({ $seq }).

## Events and history.

log-unreadable = sent a message that this version of Allod cannot read (kind { $kind })
log-unknown = sent a message that needs a newer Allod (kind { $kind })

## Help.

help-log = Shows the history of your exchanges, without the values
help-log-since = Start this long ago (24h), on this date, or at this RFC 3339 time
help-log-follow = Keep showing new entries
help-log-verify = Check that the history is complete and signed; exit with 7 if not
