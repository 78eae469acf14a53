## Errors.

cli-phrase-unseen = Your 24 words couldn’t be shown because the output is full or closed. Setup in { $home } isn’t finished.
    .try = allod init, in a terminal
cli-no-own-name = Allod needs your name and can’t ask for it without a terminal.
    .try = allod init --name NAME
cli-no-autostart = This system can’t start Allod automatically: { $why }.
    .try = allod start
cli-service-silent = Allod was started but isn’t responding.
    .try = journalctl --user -u { $unit }
cli-service-still-runs = Allod will no longer start automatically, but it’s still running.
    .try = allod stop
start-already-elsewhere = Allod is already running, so its addresses can’t be changed.
    .try = { $stop }, then this command again
cli-doctor-found = { $count } { $count ->
    [one] check needs
   *[other] checks need
 } your attention.
    .try = the advice under each one

## Output.

init-done = Allod is ready, { $name }. Your data is in { $home }.
init-phrase = These 24 words unlock your data if you forget the passphrase. Write them down on paper. They won’t be shown again.
init-phrase-alone = You need these 24 words to open a backup of your data. Write them down on paper. They won’t be shown again.
init-backup = The words alone can’t restore your data. If you lose this computer, you’ll also need a backup. Once Allod is running, choose a folder on another disk: allod backup schedule FOLDER
init-next = What to do next:
    {"  "}allod start      starts Allod in the background.
    {"  "}allod data me    saves your name, address and phone number, ready to lend.
    {"  "}allod pair       connects you with a company.
init-next-company = What to do next:
    {"  "}allod start     starts Allod in the background.
    {"  "}allod pair      connects you with a customer.
init-ask-name = { $kind ->
    [company] What is your company called? Customers will see this name:
   *[person] What is your name? Companies you connect with will see it:
 }{" "}
init-ask-name-again = Type a name.
run-ready = ready
run-announced = Others are told to connect to:
run-locked = Allod is locked. No one can reach you until you unlock it: allod unlock
run-stands-by = This Allod is on standby. It will take over if the one serving its shard stops or fails.
run-awaits-writer = This shard wasn’t released. Allod will wait up to 10 seconds in case another Allod is still serving it.
run-stays = Leave this window open to keep Allod running. To start it with your computer: allod service install
start-done = Allod is running in the background. To stop it: { $stop }
start-already = Allod is already running. To stop it: { $stop }
service-installed = Allod starts when you log in.
service-needs-desktop = systemd isn’t available for your account, so Allod only starts when you log in to a desktop.
service-absent = Allod doesn’t start automatically.
service-runs = It’s running now.
service-rests = It isn’t running now.
stop-done = Allod has stopped.
unlock-done = Allod is unlocked.
status-up = { $name }’s Allod has been running for { $up } (version { $version }).
status-sealed = Allod is locked. To unlock it: allod unlock
status-shard = { $role ->
    [standby] It’s on standby for shard { $shard } and will take over if the Allod serving it stops or fails.
   *[writer] It’s serving shard { $shard }, which is stored in PostgreSQL.
 }
status-database-awaited = { $role ->
    [standby] It’s on standby for shard { $shard } and has been waiting for the database since { $since }.
   *[writer] It has been waiting for the database since { $since }. Until the database is back, it can’t serve anyone on shard { $shard }.
 }
status-disk-short = The disk is nearly full, so others can send you very little. See: allod doctor
status-disk-full = The disk is full, so Allod can’t save anything new. See: allod doctor
status-problem = Last problem: { $problem }
status-records = Records
status-announced = Announced
status-reach = Outside access
status-reach-direct = at a public address
status-reach-relay = through a relay
status-reach-none = no one can reach you
status-records-value = { $records } with { $fields } { $fields ->
    [one] detail
   *[other] details
 }
status-grants = Loans
status-grants-value = { $given } by you, { $held } to you
status-peers = Connections
status-peers-value = { $paired } in total, { $online } online
status-due-value = { $due } { $due ->
    [one] value
   *[other] values
 } to send
status-store-shards = All shards
status-store = On disk
status-store-value = { $kib } KiB
status-index = Search index
status-memory = Memory
doctor-home-ok = only you can open it
check-proxy = proxy
doctor-proxy-ok = Allod reaches the internet only through { $via }
doctor-proxy-failed = { $cause ->
    [bad_proxy] The address of your SOCKS proxy isn’t valid.
    [proxy_login] Your proxy { $via } wants a user name and password, which Allod doesn’t save.
   *[other] Your proxy { $via } isn’t responding.
 } Allod doesn’t go around it, so nothing reaches the internet, not even what you take back.
    .try = { $cause ->
        [proxy_login] put USER:PASSWORD@ before the proxy’s name in ALL_PROXY, then run allod doctor to pass it on
       *[other] start the proxy, or correct ALL_PROXY and run allod doctor to pass it on; { connect-drop-socks }
    }
doctor-proxy-unsaved = Allod couldn’t save your choice of proxy, and would forget it when it stops: { $detail }
    .try = make room on the disk, then run allod doctor again
doctor-home-synced = { $program } seems to copy { $path }, and your data is in there. That can damage it, and if a second copy ever runs, all sharing stops.
    .try = allod stop, then move Allod’s folder out of there, and name its new place with --home; only backups are safe in a synced folder
doctor-home-open = Other users of this computer can open { $path } ({ SYSTEM() ->
    [windows] { $mode }
   *[unix] mode { $mode }
 }).
    .try = { HIDE($bare-path) }
doctor-home-odd = Something is wrong with Allod’s folder: { $detail }
    .try = allod --home with the right folder
doctor-home-closed = Allod can’t write to its folder: { $detail }.
    .try = free up some space; if there’s already enough, check the disk{ SYSTEM() ->
    [linux] {" "}(sudo dmesg)
   *[other] {""}
 }
doctor-not-running = Allod isn’t running, so the database, history and network weren’t checked.
    .try = allod start
doctor-vault-ok = protected by a passphrase
doctor-vault-unprotected = no passphrase: anyone who can read Allod’s folder can read your data
    .try = allod passphrase
doctor-vault-bad = Your key file is damaged ({ $detail }).
    .try = allod backup restore FILE with a new --home; if you have no backup file, use an earlier copy of this folder and connect again
doctor-vault-unread = Your key file couldn’t be checked ({ $detail }). It may be intact.
    .try = allod start, which will tell you why
doctor-store-ok = { $engine }, { $bytes } bytes
doctor-store-damaged = The database is damaged: { $detail }
    .try = allod backup restore FILE with a new --home; if you have no backup file, use an earlier copy of this folder and connect again
doctor-store-unreadable = The database can’t be read: { $detail }
    .try = allod stop, then allod start
doctor-disk-ok = { $free } MiB free
doctor-disk-short = Only { $free } MiB of disk space is left. Others can send you very little until { $kept } MiB is free again.
    .try = free up some space; you can still change your data and take details back
doctor-disk-full = The disk is full, so Allod can’t save anything new. It keeps { $reserve } KiB in reserve so you can take details back.
    .try = free up some space; until then you can read your data, and take details back while the reserve lasts
doctor-disk-used-up = The disk is full, and Allod’s reserve is used up or missing. You may not be able to start Allod or take details back.
    .try = free up some space; 10 MiB is enough to take details back
doctor-disk-no-reserve = { $free } MiB is free, but Allod has no space in reserve. If the disk filled up, you couldn’t take details back.
    .try = allod start, which creates the reserve; if Allod is already running, its disk can’t reserve space, so keep some free
doctor-disk-unknown = free space unknown
doctor-logs-locked = not checked, because Allod is locked
    .try = allod unlock
doctor-logs-failed = couldn’t be checked ({ $detail })
    .try = allod log --verify
doctor-clock-ok = looks right
doctor-clock-early = The clock is set to a time before this program was built.
    .try = set the clock
doctor-clock-back = The clock is { $seconds } seconds behind Allod’s newest file.
    .try = set the clock
doctor-listen-public = Allod is listening on a public address. It hasn’t checked whether your firewall lets others in.
doctor-listen-relay = Others reach you through a relay when they can’t reach you directly. You don’t need to open a port.
doctor-listen-named = From another network, you can only be reached by those whose invitation included a relay, and only through that relay. To see who: allod relay list
doctor-relay-needed = { $peer } has no public address. If they’re on another network and can’t reach you either, you both need the same relay.
    .try = on both sides: allod relay add URL; then ask them for an invitation and run: allod peer accept --moved { $peer }
doctor-relay-theirs = { $peer } can be reached at the relay { $relay }, which you don’t use. Unless you can reach each other directly, they won’t get any updates from you, even when you take something back.
    .try = allod relay follow { $peer }
relays-lost-none = No customer’s messages are known to be lost.
doctor-listen-nearby = Only computers on your own network can reach you, but you can reach others. To connect two computers behind routers, you need a relay.
doctor-listen-private = Only computers on your own network can reach you, because all your addresses are private. Customers elsewhere can’t connect or tell you when they take something back.
    .try = allod relay add URL; or allod admin reach router; or forward port { $port } to this computer yourself, then: allod admin reach address YOUR-NAME
doctor-announce-public = Others are told to connect to { $addresses }. Allod hasn’t checked whether that leads to this computer.
doctor-announce-local = Others are given an external address, but Allod only accepts connections from this computer. They can only get through if a program here forwards their connections.
    .try = add --listen /ip4/0.0.0.0/tcp/{ $port } to allod start
doctor-moved = { $count ->
    [one] { $count } customer only has an old address for you
   *[other] { $count } customers only have an old address for you
 }, such as { $address }. Unless it still leads here, they can’t reach you to take something back.
    .try = listen on the old address too (if it’s forwarded here, add it to --announce) and announce a host name before your next move; or list your addresses in your verified domain’s file, which allod admin domain prints; or send a new invitation, which the customer accepts with allod peer accept --moved NAME
doctor-listen-local = No one can reach you from another computer.
    .try = allod start --listen /ip4/0.0.0.0/tcp/{ $port }
doctor-listen-here = No one can reach you from another computer, but you can reach others. To let them reach you: allod peer invite
doctor-listen-none = No one can reach you, not even from this computer.
    .try = allod start --listen /ip4/0.0.0.0/tcp/{ $port }
doctor-peers-ok = { $peers } in total, { $online } online
doctor-peers-refused = A computer at the address for { $peers } responded but didn’t recognise you. It may not be their computer, their Allod may be locked, they may have disconnected, or your data may have been restored on another computer.
    .try = the other computer, if there is one; otherwise ask them
doctor-peers-waiting = Couldn’t reach: { $peers }
    .try = allod peer show NAME
doctor-peers-undelivered-relay = { doctor-peers-undelivered } { delivery-failing-relays }
    .try = { doctor-peers-undelivered.try }
doctor-peers-undelivered-login = { doctor-peers-undelivered } The proxy for { $relay } needs its password again.
    .try = allod relay login { $relay }
doctor-peers-older = Your data is older than the version last seen by { $peers }. Sharing with them has stopped.
    .try = the newer version of your data, if you have it; otherwise allod peer forget NAME, and ask the other side to do the same; then connect again
doctor-peers-frozen = Your history doesn’t match the one held by { $peers }.
    .try = allod peer forget NAME, and ask the other side to do the same; then connect again
doctor-peers-restored = Your data was restored from a backup, so sharing with { $peers } is paused.
    .try = allod peer resume { $peer }
doctor-peers-suspended = A * now gives each customer only their own records. Your loans to { $peers } that use a * are paused until you’ve checked them.
    .try = allod peer resume NAME
doctor-peers-locked = not checked, because Allod is locked
    .try = allod unlock
doctor-memory-ok = keys are kept out of swap
doctor-memory-swappable = the system may write keys to swap{ SYSTEM() ->
    [linux] {" "}(ulimit -l unlimited, before allod start, keeps them in memory)
   *[other] {""}
 }
doctor-defences-ok = the page knows which user is connecting, and files are read in an isolated process
doctor-gap-reads = If a malicious file takes over the process that reads it, this system lets it read your other files.
doctor-gap-writes = If a malicious file takes over the process that reads it, this system lets it change your other files.
doctor-gap-connects = If a malicious file takes over the process that reads it, this system lets it use the network.
doctor-gap-starts = If a malicious file takes over the process that reads it, this system lets it start programs.
doctor-gap-grows = This system doesn’t limit the memory of the process that reads files. Allod monitors that process and stops it if it uses too much.
doctor-gap-memory = This system lets programs you run access your keys while Allod is unlocked.

## Help.

help-init = Set up Allod and show your 24 words
help-init-name = Your name, as others will see it
help-init-kind = person or company [default: person]
help-init-no-passphrase = Don’t use a passphrase: anyone who can read the folder can read your data
help-init-more = Allod asks for a passphrase. Without a terminal, give --passphrase-file or --no-passphrase, or it exits with 6. Your 24 words are shown only once.
help-start = Start Allod in the background, and return when it’s ready
help-start-listen = Listen on this multiaddr; can be repeated [default: as in config.toml]
help-start-announce = Tell others to connect to this multiaddr instead, such as /dns/NAME/tcp/PORT; can be repeated [default: as in config.toml]
help-start-locked = Start locked and wait for allod unlock
help-start-more = Allod asks for your passphrase if you have one. Without a terminal, give --passphrase-file or --locked, or it exits with 6. Its log is log/node.log in the folder that holds your data.
help-run = Run Allod in this window until you press Ctrl-C
help-run-listen = Listen on this multiaddr; can be repeated [default: as in config.toml]
help-run-announce = Tell others to connect to this multiaddr instead, such as /dns/NAME/tcp/PORT; can be repeated [default: as in config.toml]
help-run-first-visit = If Allod isn’t set up yet, start with the setup page
help-run-check = Only check that this version understands the options and your data
help-run-standby = With a store in PostgreSQL: wait, and take over if the Allod serving this shard stops or fails
help-run-locked = Start locked and wait for allod unlock
help-service = Install, check or remove the service that starts Allod when you log in
help-service-install = Start Allod now, and whenever you log in
help-service-install-passphrase-file = Read the passphrase from this file [default: start locked]
help-service-remove = Stop Allod and turn off starting at login
help-service-status = Show whether Allod starts automatically and is running
help-service-more = On a server, where no one logs in: loginctl enable-linger
help-status = Show whether Allod is running, who is online, and how much is stored
help-stop = Stop Allod
help-lock = Lock Allod and wipe your keys from memory
help-unlock = Unlock Allod
help-unlock-from-phrase = Use your 24 words, typed or on stdin
help-doctor = Check for problems and suggest how to fix them
help-doctor-strict = Exit with code 1 if something needs attention
help-doctor-more = The exit code is 7 if your data is damaged, or if someone’s history differs from yours.
