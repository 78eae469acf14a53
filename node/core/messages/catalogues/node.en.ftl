## Output.

lock-done = Allod is locked. To unlock it again: allod unlock
status-due = Waiting
check-ok = ok: { $name }: { $detail }
check-absent = absent: { $name }: { $detail }
check-note = note: { $name }: { $detail }
check-not-ok = not ok: { $name }: { $detail }
check-home = folder
check-vault = keys
check-store = database
check-disk = disk
check-logs = history
check-clock = clock
check-reachability = network
check-relays = relays
check-peers = connections
check-node = Allod
check-backup = backup
check-mailboxes = lost messages
check-redundancy = second relay
check-codes = counter codes
check-certificate = certificate
check-limits = limits
check-review = restore
check-domain = website
check-memory = memory
check-defences = defences
doctor-logs-ok = intact ({ $entries } { $entries ->
    [one] entry
   *[other] entries
 })
doctor-logs-gaps = { $gaps } { $gaps ->
    [one] gap
   *[other] gaps
 } in { $entries } entries
    .try = allod log --verify
doctor-logs-older = Your history is intact, but another copy of your data has a newer one.
    .try = use the newer copy, if you have it; allod log --verify says who has seen it
doctor-relay-silent = Your relay { $relay } isn’t responding.
    .try = check this computer’s connection; if the relay stays offline: allod relay remove { $relay }
doctor-peers-undelivered = What you took back may still be readable by { $peers }. No confirmation has arrived yet.
    .try = leave Allod running; allod peer show { $peer } says more
