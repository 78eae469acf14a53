## Errors.

cli-log-not-whole = The logs do not hold together.
    .try = allod doctor

## Output.

no-entries = Nothing has passed yet.
verify-ok = All { $count } { $count ->
    [one] entry
   *[other] entries
 } hold together.
way-sent = sent
way-received = received
verify-missing = Entry { $seq } of log { $log } with { $peer } is missing.
verify-broken = Entry { $seq } of log { $log } with { $peer } does not follow the one before it.
verify-signature = The signature of entry { $seq } in log { $log } with { $peer } does not hold.
verify-body = The content of entry { $seq } in log { $log } with { $peer } does not open, or was changed.
verify-head = Log { $log } with { $peer } does not end where it should, at entry { $seq }.
verify-fork = { $peer } and this node know two different histories, after entry { $seq } of log { $log }.
verify-counts = The store does not hold as many records as it counted ({ $seq }).

## Events and history.

log-unreadable = said something that cannot be read (kind { $kind })
log-unknown = said something that a newer program understands (kind { $kind })

## Help.

help-log = All that passed, newest last; values never shown
help-log-since = From when: a duration back (24h), a date (its beginning) or RFC 3339
help-log-follow = Go on with what comes
help-log-verify = Check chains and signatures; exit code 7 while they do not hold
