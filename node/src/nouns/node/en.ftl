## Errors.

cli-phrase-unseen = The recovery phrase could not be shown, since this output is full or nobody reads it. The node in { $home } is not finished.
    .try = allod init, where you can read what it says
cli-no-own-name = What are you called? There is no terminal to ask at.
    .try = allod init --name NAME
cli-no-autostart = This system does not start Allod for you: { $why }.
    .try = allod run
cli-service-silent = Allod was started and does not answer.
    .try = journalctl --user -u { $unit }
cli-doctor-found = { $count } { $count ->
    [one] check needs
   *[other] checks need
 } your attention.
    .try = what stands below each of them

## Output.

init-done = It is ready, { $name }. Your data is in { $home }.
init-phrase = These 24 words open it if you forget the passphrase. Write them on paper: they are not shown again.
init-next = What to do next:
    {"  "}allod run       starts Allod. Leave that window open, and open another one for the rest.
    {"  "}allod me        notes your name, address and phone, for you to lend.
    {"  "}allod invite    connects you with a company.
init-next-vendor = What to do next:
    {"  "}allod run       starts Allod. Leave that window open, and open another one for the rest.
    {"  "}allod invite    connects you with a customer.
init-ask-name = { $kind ->
    [vendor] What is your company called? Customers will see this name:
   *[person] What is your name? The companies that you connect with will see it:
 }{" "}
init-ask-name-again = Type a name, not longer than a line.
run-ready = ready
run-locked = Allod is locked. Nobody can reach you until you open it: allod unlock
run-stays = Leave this window open: Allod runs as long as it does. To start it with your computer: allod service install
service-installed = Allod starts when you log in.
service-needs-desktop = There is no systemd for you here, so Allod only starts when you log in to a desktop.
service-absent = Allod does not start by itself.
service-runs = It runs now.
service-rests = It does not run now.
stop-done = The node stopped.
lock-done = The vault is locked: the keys are gone from memory until allod unlock.
unlock-done = The vault is open.
status-up = { $name } is up for { $up } (Allod { $version }).
status-sealed = The vault is locked. To open it: allod unlock
status-disk-short = The disk is nearly full, so others can send you very little. See: allod doctor
status-problem = Last problem: { $problem }
status-records = Records
status-records-value = { $records } with { $fields } { $fields ->
    [one] field
   *[other] fields
 }
status-grants = Grants
status-grants-value = { $given } given, { $held } held
status-peers = Peers
status-peers-value = { $paired } paired, { $online } online
status-due = Waiting
status-due-value = { $due } { $due ->
    [one] value
   *[other] values
 } for peers that have not taken them yet
status-store = Store
status-store-value = { $kib } KiB
status-memory = Memory
check-ok = ok: { $name }: { $detail }
check-not-ok = not ok: { $name }: { $detail }
check-home = home
check-vault = vault
check-store = store
check-disk = disk
check-logs = logs
check-clock = clock
check-reachability = reachability
check-peers = peers
check-node = node
check-memory = memory
doctor-home-ok = yours alone
doctor-home-open = Others on this machine may enter { $path } (mode { $mode }).
    .try = chmod go-rwx { $path }
doctor-home-odd = The home is not as it should be: { $detail }
    .try = allod --home with the right directory
doctor-home-closed = Nothing can be written in this home: { $detail }.
    .try = room on this disk; if it has some, the disk itself (sudo dmesg)
doctor-not-running = The node is not running: store, logs and network were not looked at.
    .try = allod run
doctor-vault-ok = protected by a passphrase
doctor-vault-unprotected = without a passphrase: whoever reads this home's files reads everything
    .try = allod passphrase
doctor-vault-bad = The vault does not read ({ $detail }).
    .try = allod restore FILE with a new --home; with no backup, a copy of this home made earlier, and new pairings
doctor-vault-unread = The vault could not be looked at, and may be whole ({ $detail }).
    .try = allod run, which says why
doctor-store-ok = { $engine }, { $bytes } bytes
doctor-store-damaged = The store is damaged: { $detail }
    .try = allod restore FILE with a new --home; with no backup, a copy of this home made earlier, and new pairings
doctor-store-unreadable = The store does not read: { $detail }
    .try = allod stop, then allod run
doctor-disk-ok = { $free } MiB free
doctor-disk-short = Only { $free } MiB of the disk are free. Others can send you very little until { $kept } MiB are free again.
    .try = make room on this disk; what you write and take back yourself still works
doctor-disk-unknown = the system does not tell how much room there is
doctor-logs-ok = { $entries } { $entries ->
    [one] entry holds
   *[other] entries hold
 } together
doctor-logs-gaps = { $gaps } { $gaps ->
    [one] gap
   *[other] gaps
 } in { $entries } entries
    .try = allod log --verify
doctor-logs-locked = not looked at: the vault is locked
    .try = allod unlock
doctor-logs-failed = could not be looked at ({ $detail })
    .try = allod log --verify
doctor-clock-ok = plausible
doctor-clock-early = The clock shows a time before this program was made.
    .try = set the clock
doctor-clock-back = The clock is { $seconds } seconds behind this home's newest file.
    .try = set the clock
doctor-listen-ok = listening at { $addresses } { $addresses ->
    [one] address
   *[other] addresses
 }
doctor-listen-local = Nobody can reach you from another computer.
    .try = allod run --listen /ip4/0.0.0.0/tcp/{ $port }
doctor-listen-here = Nobody can reach you from another computer, and you can reach others. To let them reach you: allod invite
doctor-listen-none = Nobody can reach you, not even from this computer.
    .try = allod run --listen /ip4/0.0.0.0/tcp/{ $port }
doctor-peers-ok = { $peers } paired, { $online } online
doctor-peers-refused = { $peers } answered, and did not know this relationship: this home was put back elsewhere, or theirs is locked, or they ended it.
    .try = the newer home, if there is one; else ask them
doctor-peers-waiting = Not reached: { $peers }
    .try = allod peers show PEER
doctor-peers-older = Your data is an older copy than others know: { $peers }. Nothing more is shared with them.
    .try = the newer copy of your data, if you have it; else allod forget PEER on both computers, then connect again
doctor-peers-frozen = This node and others know two different histories: { $peers }.
    .try = allod forget PEER on both sides, then pair again
doctor-peers-restored = This node was put back from a backup; what you lend is suspended for { $peers }.
    .try = allod resume PEER
doctor-peers-suspended = A * in a grant now gives each customer only their own records. What you lent that way has stopped until you have seen it, for { $peers }.
    .try = allod resume PEER
doctor-peers-locked = not looked at: the vault is locked
    .try = allod unlock
doctor-memory-ok = keys are kept out of swap
doctor-memory-swappable = the system may write keys to swap (ulimit -l unlimited, before allod run, keeps them in memory)
demo-start = A node is made and started for { $name }, in { $home }.
demo-runs = It runs as process { $process }.
demo-import = Ana imports a contact file: { $file }.
demo-imported = { $record } is in; its city is { $city }.
demo-pair = Ana shows an invitation as a QR picture; the shop reads the picture, and both compare six words.
demo-words = Both screens show: { $words }
demo-refused = { $name } tries, and is refused: { $what }
demo-ask = The shop asks for city and email, and if possible for the phone number, to deliver goods.
demo-lend = Ana lends two of the three.
demo-reads = { $name } reads { $path }: { $value }
demo-change = Ana changes the city; the shop's copy follows.
demo-revoke = Ana takes both fields back, then changes the city again.
demo-purged = { $name } dropped its keys and its copies, and said so.
demo-limits = The shop can no longer read anything newer. What it read before, it may remember: no program can take that back.
demo-log = All that passed, as { $name } keeps it; the log's chain and signatures hold.
demo-done = { $steps } steps, each checked, in { $seconds } s.
demo-kept = Both nodes go on. To go on by hand:
demo-kept-page = Ana’s page, for one visit within a minute: { $link }
demo-kept-node = allod --home { SHELL($home) } status
demo-failed = The demo stopped at "{ $step }": { $why }
    .try = allod demo --keep, then look into the homes' log directories

## Help.

help-init = Makes a node: its directory, keys and recovery phrase
help-init-name = What the node calls itself; peers see it
help-init-kind = person or vendor: a label, no more [else person]
help-init-no-passphrase = No passphrase: whoever reads the files reads everything
help-init-more = Without --passphrase-file and --no-passphrase the passphrase is asked for; without a terminal it is refused (6). The 24 words are shown once.
help-run = Runs the node, in the foreground, until Ctrl-C or SIGTERM
help-run-listen = Listen at this multiaddr; may be repeated [else as in config.toml]
help-run-passphrase-file = The passphrase stands in this file, alone
help-run-first-visit = Where there is no home, begin with the page that makes one
help-run-locked = Start locked, and wait for allod unlock
help-service = Starts Allod with your computer, or says whether it does
help-service-install = Starts it when you log in, and now unless it runs
help-service-install-passphrase-file = The passphrase stands in this file, alone [else it starts locked]
help-service-remove = Stops it, and starts it no more
help-service-status = Whether it starts by itself, and runs
help-service-more = On a server, where nobody logs in: loginctl enable-linger
help-status = Is it up, who is there, what is in it
help-stop = Stops the node cleanly
help-lock = Wipes the keys from the node's memory until it is unlocked
help-unlock = Opens the vault again
help-unlock-from-phrase = Open it with the 24 words, asked for or on stdin
help-demo = Shows the main job on two nodes of its own
help-demo-keep = Keep both nodes' directories afterwards
help-doctor = Checks home, store, logs, clock and network, and says what to do
help-doctor-strict = Exit code 1 if something needs attention
help-doctor-more = Exit code 7 if data is damaged or a peer knows another history.
