## Errors.

cli-phrase-unseen = Your 24 words could not be shown, because the output is full or closed. The setup in { $home } is not finished.
    .try = allod init, in a terminal
cli-no-own-name = Allod needs your name, and cannot ask for it without a terminal.
    .try = allod init --name NAME
cli-no-autostart = This system does not start Allod for you: { $why }.
    .try = allod run
cli-service-silent = Allod was started and does not answer.
    .try = journalctl --user -u { $unit }
cli-doctor-found = { $count } { $count ->
    [one] check needs
   *[other] checks need
 } your attention.
    .try = the advice under each of them

## Output.

init-done = Allod is ready, { $name }. Your data is in { $home }.
init-phrase = These 24 words open your data if you forget the passphrase. Write them on paper: they are not shown again.
init-phrase-alone = You need these 24 words to open a copy of your data. Write them on paper: they are not shown again.
init-backup = The words alone restore nothing: if this computer is lost, you also need a backup. Once Allod runs, choose a folder on another disk: allod backups set FOLDER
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
init-ask-name-again = Type a short name.
run-ready = ready
run-announced = Others are told to call:
run-locked = Allod is locked. Nobody can reach you until you open it: allod unlock
run-stands-by = This Allod stands by. It takes over when the one that serves its shard stops or fails.
run-awaits-writer = This shard was not handed back. Allod waits up to ten seconds, in case another Allod still serves it.
run-stays = Leave this window open: Allod runs as long as it does. To start it with your computer: allod service install
service-installed = Allod starts when you log in.
service-needs-desktop = There is no systemd for you here, so Allod only starts when you log in to a desktop.
service-absent = Allod does not start by itself.
service-runs = It is running now.
service-rests = It is not running now.
stop-done = Allod has stopped.
lock-done = Allod is locked. To open it again: allod unlock
unlock-done = Allod is unlocked.
status-up = { $name }'s Allod has been running for { $up } (version { $version }).
status-sealed = Allod is locked. To open it: allod unlock
status-shard = { $role ->
    [standby] It stands by for shard { $shard }, and takes over when the Allod that serves it stops or fails.
   *[writer] It serves shard { $shard }, which is kept in PostgreSQL.
 }
status-database-awaited = { $role ->
    [standby] It stands by for shard { $shard }, and has been waiting for the database since { $since }.
   *[writer] It has been waiting for the database since { $since }. Until that is back, it serves nobody of shard { $shard }.
 }
status-disk-short = The disk is nearly full, so others can send you very little. See: allod doctor
status-disk-full = The disk is full, so Allod saves nothing new. See: allod doctor
status-problem = Last problem: { $problem }
status-records = Records
status-announced = Announced
status-reach = From elsewhere
status-reach-direct = at a public address (not tried)
status-reach-market = through a market
status-reach-none = nobody can call you
status-records-value = { $records } with { $fields } { $fields ->
    [one] thing
   *[other] things
 }
status-grants = Loans
status-grants-value = { $given } by you, { $held } to you
status-peers = Connections
status-peers-value = { $paired } in all, { $online } online
status-due = Waiting
status-due-value = { $due } { $due ->
    [one] value
   *[other] values
 } to send
status-store-shards = All shards
status-store = On disk
status-store-value = { $kib } KiB
status-index = Search index
status-memory = Memory
check-ok = ok: { $name }: { $detail }
check-absent = absent: { $name }: { $detail }
check-not-ok = not ok: { $name }: { $detail }
check-home = folder
check-vault = keys
check-store = database
check-disk = disk
check-logs = history
check-clock = clock
check-reachability = network
check-markets = markets
check-peers = connections
check-node = Allod
check-backup = backup
check-limits = limits
check-review = restore
check-memory = memory
check-defences = defences
doctor-home-ok = only you can open it
doctor-home-open = Other users of this computer can open { $path } ({ SYSTEM() ->
    [windows] { $mode }
   *[unix] mode { $mode }
 }).
    .try = { HIDE($bare-path) }
doctor-home-odd = Something is wrong with Allod's folder: { $detail }
    .try = allod --home with the right folder
doctor-home-closed = Allod cannot write to its folder: { $detail }.
    .try = free some space; if there is enough, check the disk{ SYSTEM() ->
    [linux] {" "}(sudo dmesg)
   *[other] {""}
 }
doctor-not-running = Allod is not running, so the database, the history and the network were not checked.
    .try = allod run
doctor-vault-ok = protected by a passphrase
doctor-vault-unprotected = no passphrase: anyone who can read Allod's folder can read your data
    .try = allod passphrase
doctor-vault-bad = The file with your keys is damaged ({ $detail }).
    .try = allod restore FILE with a new --home; without such a file, use an earlier copy of this folder and connect again
doctor-vault-unread = The file with your keys could not be checked ({ $detail }). It may be intact.
    .try = allod run, which says why
doctor-store-ok = { $engine }, { $bytes } bytes
doctor-store-damaged = The database is damaged: { $detail }
    .try = allod restore FILE with a new --home; without such a file, use an earlier copy of this folder and connect again
doctor-store-unreadable = The database cannot be read: { $detail }
    .try = allod stop, then allod run
doctor-disk-ok = { $free } MiB free
doctor-disk-short = Only { $free } MiB of the disk are free. Others can send you very little until { $kept } MiB are free again.
    .try = free some space; you can still change your data and take things back
doctor-disk-full = The disk is full, so Allod saves nothing new. It holds { $reserve } KiB in reserve for taking things back.
    .try = free some space; until then you can read your data, and take things back while the reserve lasts
doctor-disk-used-up = The disk is full, and Allod's reserve is used up or missing. Starting Allod and taking things back may fail.
    .try = free some space; 10 MiB are enough to take things back
doctor-disk-no-reserve = { $free } MiB are free, but Allod holds none in reserve. On a full disk you could not take things back.
    .try = allod run, which makes the reserve; if Allod is running, its disk cannot reserve space, so keep some free
doctor-disk-unknown = the free space is unknown
doctor-logs-ok = intact ({ $entries } { $entries ->
    [one] entry
   *[other] entries
 })
doctor-logs-gaps = { $gaps } { $gaps ->
    [one] gap
   *[other] gaps
 } in { $entries } entries
    .try = allod log --verify
doctor-logs-locked = not checked, because Allod is locked
    .try = allod unlock
doctor-logs-failed = could not be checked ({ $detail })
    .try = allod log --verify
doctor-clock-ok = looks right
doctor-clock-early = The clock shows a time before this program was made.
    .try = set the clock
doctor-clock-back = The clock is { $seconds } seconds behind Allod's newest file.
    .try = set the clock
doctor-listen-public = Allod listens at a public address. It has not checked whether a firewall lets others in.
doctor-listen-market = Others reach you through a market when they can't reach you directly. No port needs to be opened.
doctor-listen-named = From another network, only those whose invitation named a market can reach you, through that market. To see who: allod markets
doctor-market-silent = Your market { $market } does not answer.
    .try = check this computer's connection; if the market stays away: allod market remove { $market }
doctor-market-needed = { $peer } has no public address. If they are in another network and can't call you either, you both need the same market.
    .try = on both sides: allod market add URL; then they send an invitation, for: allod accept --moved { $peer }
doctor-market-theirs = { $peer } can be reached at the market { $market }, which you don't use. Unless you can reach each other directly, they hear nothing from you, not even what you take back.
    .try = allod market add { $market }
doctor-listen-nearby = Only computers in your own network can reach you, but you can reach others. Between two homes, you need a market.
doctor-listen-private = Only computers in your own network can reach you, since all your addresses are private. Customers elsewhere can't connect, and what they take back does not arrive.
    .try = allod market add URL; or forward port { $port } to this computer, then: allod run --announce /dns/YOUR-NAME/tcp/{ $port } (or /ip4/OUTER-ADDRESS/tcp/{ $port })
doctor-announce-public = Others are told to call { $addresses }. Allod has not checked whether that leads to this computer.
doctor-announce-local = Others are told an outer address, but Allod listens for this computer alone. Their calls arrive only if a program here passes them on.
    .try = add --listen /ip4/0.0.0.0/tcp/{ $port } to allod run
doctor-moved = { $count ->
    [one] { $count } customer knows only an old address of yours
   *[other] { $count } customers know only an old address of yours
 }, such as { $address }. Unless it still leads here, they can't call you to take something back.
    .try = listen at the old address too (if it is forwarded here, name it in --announce), and announce a name for the next move; or list your addresses in your proven domain's file, which allod domain prints; or send a new invitation, which the customer takes with allod accept --moved
doctor-listen-local = Nobody can reach you from another computer.
    .try = allod run --listen /ip4/0.0.0.0/tcp/{ $port }
doctor-listen-here = Nobody can reach you from another computer, but you can reach others. To let them reach you: allod invite
doctor-listen-none = Nobody can reach you, not even from this computer.
    .try = allod run --listen /ip4/0.0.0.0/tcp/{ $port }
doctor-peers-ok = { $peers } in all, { $online } online
doctor-peers-refused = A computer at the address of { $peers } answered but did not recognise you. It may be another one than theirs, their Allod may be locked, they may have disconnected, or your data was restored on another computer.
    .try = the other computer, if there is one; otherwise ask them
doctor-peers-waiting = Not reached: { $peers }
    .try = allod peers show NAME
doctor-peers-older = Your data is an older copy than the one known to { $peers }. Nothing more is shared with them.
    .try = the newer copy of your data, if you have it; else allod forget NAME, and ask the other side to do the same; then connect again
doctor-peers-frozen = Your history differs from that of { $peers }.
    .try = allod forget NAME, and ask the other side to do the same; then connect again
doctor-peers-restored = Your data was restored from a copy, so what you lend is paused for { $peers }.
    .try = allod resume { $peer }
doctor-peers-suspended = A * now gives each customer only their own records. What you lent with a * is paused until you have checked it, for { $peers }.
    .try = allod resume NAME
doctor-peers-locked = not checked, because Allod is locked
    .try = allod unlock
doctor-memory-ok = keys are kept out of swap
doctor-memory-swappable = the system may write keys to swap{ SYSTEM() ->
    [linux] {" "}(ulimit -l unlimited, before allod run, keeps them in memory)
   *[other] {""}
 }
doctor-defences-ok = the page knows which user calls, and files are read in a process that is shut off from everything else
doctor-gap-reads = If a hostile file takes over the process that reads it, this system lets it read your other files.
doctor-gap-writes = If a hostile file takes over the process that reads it, this system lets it change your other files.
doctor-gap-connects = If a hostile file takes over the process that reads it, this system lets it use the network.
doctor-gap-starts = If a hostile file takes over the process that reads it, this system lets it start programs.
doctor-gap-grows = This system does not limit the memory of the process that reads files. Allod watches that process, and ends it if it takes too much.
doctor-gap-memory = This system lets a program that you run get at your keys while Allod is unlocked.
demo-start = Allod is set up and started for { $name }, in { $home }.
demo-runs = It runs as process { $process }.
demo-import = Ana brings in a contact file: { $file }.
demo-imported = { $record } is saved. The city is { $city }.
demo-pair = Ana shows an invitation as a QR picture; the shop reads the picture, and both compare six words.
demo-words = Both screens show: { $words }
demo-refused = { $name } tries, and is refused: { $what }
demo-ask = The shop asks for city and email, and if possible for the phone number, to deliver goods.
demo-lend = Ana lends two of the three.
demo-reads = { $name } reads { $path }: { $value }
demo-change = Ana changes the city; the shop's copy follows.
demo-revoke = Ana takes both things back, then changes the city again.
demo-purged = { $name } says that it dropped its copy.
demo-limits = The shop can no longer read anything newer. It may remember what it read before: no program can take that back.
demo-log = This is the history that { $name } keeps. It is complete and signed.
demo-wish = Ana is moving. She connects with a mover too, and asks both companies for an offer, with her terms.
demo-compare = Both answer. Ana compares the offers on her own computer.
demo-offer = { $from } offers { $price }, and asks for her name.
demo-choose = Ana chooses the cheaper one. Only that company is lent her name.
demo-done = { $steps } steps, each checked, in { $seconds } s.
demo-kept = Allod keeps running for all three. To continue by hand:
demo-kept-page = Ana’s page, for one visit within a minute: { $link }
demo-kept-node = allod --home { SHELL($home) } status
demo-failed = The demo stopped at "{ $step }": { $why }
    .try = allod demo --keep, then read the files in each log folder

## Help.

help-init = Sets up Allod, and shows your 24 words
help-init-name = Your name, as others will see it
help-init-kind = person, or vendor for a company [default: person]
help-init-no-passphrase = Use no passphrase: anyone who can read the folder can read your data
help-init-more = Allod asks for a passphrase. Without a terminal, give --passphrase-file or --no-passphrase, or it exits with 6. Your 24 words are shown only once.
help-run = Runs Allod in this window until you press Ctrl-C
help-run-listen = Listen at this multiaddr; can be repeated [default: as in config.toml]
help-run-announce = Tell others to call this multiaddr instead, such as /dns/NAME/tcp/PORT; can be repeated [default: as in config.toml]
help-run-first-visit = If Allod is not set up yet, start with the setup page
help-run-standby = With a store in PostgreSQL: wait, and take over when the Allod that serves this shard stops or fails
help-run-locked = Start locked, and wait for allod unlock
help-service = Starts Allod with your computer, or says whether it does
help-service-install = Starts Allod now, and whenever you log in
help-service-install-passphrase-file = Read the passphrase from this file [default: start locked]
help-service-remove = Stops Allod, and no longer starts it when you log in
help-service-status = Shows whether Allod starts by itself and is running
help-service-more = On a server, where nobody logs in: loginctl enable-linger
help-status = Shows whether Allod is running, who is online, and how much you keep
help-stop = Stops Allod
help-lock = Locks Allod, and wipes your keys from memory
help-unlock = Unlocks Allod
help-unlock-from-phrase = Use your 24 words, typed or on stdin
help-demo = Shows how lending works, with a made-up person and shop
help-demo-keep = Leave both running afterwards
help-doctor = Looks for problems, and says what to do about them
help-doctor-strict = Exit code 1 if something needs attention
help-doctor-more = The exit code is 7 if your data is damaged, or if someone's history differs from yours.
