# What the program says, in English. One message an id; what to try is its attribute `.try`.
#
# A fact named N comes with `has-N`, which is `yes` or `no`, since Fluent cannot ask whether a text is empty. In `.try`, facts are quoted
# for a shell; elsewhere `SHELL()` does that. The French catalogue has the same ids with the same facts: a test compares them.

## Refusals of the engine.

ambiguous-id = Several ids start with "{ $beginning }": { $fits }.
    .try = type one more character
unknown-purpose = Allod doesn’t recognise the purpose "{ $word }". Closest matches: { $nearest }.
    .try = --purpose with one of these
text-too-long = The { $what ->
    [reason] reason
    [benefit] benefit
    [name] name
   *[other] text
 } is too long. The limit is { $most } bytes.
    .try = fewer words
no-such-case = Nothing here has the id { $id }.
    .try = allod { $verb }
case-is-over = { $id } has already ended.
    .try = allod { $verb }
other-sides-step = Only the other side can do this with { $id }.
    .try = allod { $verb }
too-many-cases = You already have { $most } of these open with { $peer }, which is the limit.
    .try = allod { $verb }
too-much-to-say = That’s too much to send at once. Nothing was done.
    .try = sending less at a time
disk-full = The disk is full. This change wasn’t saved.
    .try = free up some space, then try again
store-failed = Allod couldn’t write to its database and is stopping. This change wasn’t saved.
    .try = allod doctor
damaged = The database is damaged.
    .try = allod backup restore FILE with a new --home; if you have no backup file, use an earlier copy of this folder and connect again
locked = Allod is locked.
    .try = allod unlock
busy = Allod is too busy right now.
    .try = again in a moment

## Refusals of the program around the engine.

node-no-home = Allod isn’t set up in { $home } yet.
    .try = allod init
node-home-exists = Allod is already set up in { $home }.
    .try = the same command with another --home; to change your name, edit config.toml there and restart Allod
node-home-not-empty = { $home } already contains other files.
    .try = the same command with another --home
node-home-half-made = Setup in { $home } was interrupted.
    .try = the interrupted command again: allod init, allod backup restore FILE or allod admin store join
node-home-open-to-others = Other users of this computer can open { $path } ({ SYSTEM() ->
    [windows] { $mode }
   *[unix] mode { $mode }
 }).
    .try = { HIDE($bare-path) }
node-home-of-another = { $home } belongs to another user ({ $owner }). Allod would create files there that its owner can’t open.
    .try = the same command as that user{ SYSTEM() ->
    [windows] {""}
   *[unix] , without sudo
 }
node-caller-unknown = This system doesn’t tell Allod which user is connecting to its page, so the page stays closed.
    .try = { SYSTEM() ->
    [linux] mount /proc, or use the commands, which work without the page: allod --help
   *[other] use the commands, which work without the page: allod --help
 }
node-home-newer = This data was saved by a newer version of Allod (format { $version }). It hasn’t been changed.
    .try = a newer version of Allod
node-home-older = This data was saved by an older version of Allod, and this version can’t read it. It hasn’t been changed.
    .try = run allod export with the version that saved it, and import that file into a new folder with this version
node-home-io = { $path } couldn’t be read or written: { $detail }.
    .try = allod doctor
node-home-moved = { $home } was moved, replaced or removed while Allod was running, so Allod stopped.
    .try = move it back, then allod start
node-too-few-files = This process can only have { $allowed } files open at once. Allod needs { $least }.
    .try = raise the limit (ulimit -n), then try again
node-already-running = Allod is already running with this data (process { $process }).
    .try = allod status, or allod stop to end it
node-bad-settings = { $path } can’t be read: { $why }.
    .try = correct the file; allod --home OTHER init writes an example
node-settings-gone = { $path } is missing. Your keys are still there.
    .try = copy that file from another Allod folder, and set store.engine to its previous value
node-socket-path-too-long = The path { $path } is too long for a socket. The limit is { $most } bytes.
    .try = allod --home with a shorter path
node-secrets-would-be-logged = SSLKEYLOGFILE is set, so the keys for all connections would be written to that file.
    .try = env -u SSLKEYLOGFILE allod start
node-bad-listen = "{ $address }" isn’t an address Allod can listen on.
    .try = the format /ip4/0.0.0.0/tcp/PORT or /ip4/0.0.0.0/udp/PORT/quic-v1, with your usual port; a host name goes in --announce
node-bad-announce = "{ $address }" isn’t an address that others can connect to.
    .try = the format /dns/NAME/tcp/PORT or /ip4/ADDRESS/udp/PORT/quic-v1, with the host name or address and the port they see
node-too-many-announced = Allod can announce at most { $most } addresses.
    .try = fewer --announce options; one host name can cover several addresses
node-own-port-taken = Another program on this computer is already listening on port { $port }. A company needs to keep the same port because its customers connect to it.
    .try = stop that program; ss -tulpn sport = :{ $port } shows which one it is
node-network-failed = The network couldn’t start: { $why }.
    .try = in --listen or config.toml, keep the port and use 0.0.0.0 as the address; an external address goes in --announce
node-port-taken = Another program on this computer is already listening on port { $port }.
    .try = allod start --listen { $listen }
node-no-vault = Your key file (vault) is missing from { $home }.
    .try = allod backup restore FILE with a new --home; if you have no backup file, use an earlier copy of this folder and connect again
node-vault-damaged = Your key file is damaged and wasn’t opened.
    .try = allod backup restore FILE with a new --home; if you have no backup file, use an earlier copy of this folder and connect again
node-vault-newer = Your key file was saved by a newer version of Allod (format { $version }). It hasn’t been changed.
    .try = a newer version of Allod
node-wrong-passphrase = That isn’t the right passphrase.
    .try = again, or allod passphrase --from-phrase with your 24 words
node-wrong-phrase = These 24 words don’t unlock your data.
    .try = the 24 words you wrote down when you set up this data
node-bad-phrase = { $fault ->
    [word-count] Allod needs 24 words, but you entered { $number }.
    [unknown-word] Word { $number } isn’t in Allod’s list. Check the spelling.
    [checksum] One of these 24 words is wrong, or two are in the wrong order.
   *[too-long] This text is too long to be your 24 words.
 }
    .try = the 24 words that allod init showed you, in the same order
node-no-passphrase = Allod is locked and can’t ask for your passphrase without a terminal.
    .try = allod start --passphrase-file FILE
node-passphrase-file = The passphrase file { $path } can’t be read: { $detail }.
    .try = --passphrase-file with a UTF-8 file you have permission to read
node-too-little-memory = There isn’t enough memory to check your passphrase. It needs { $kib } KiB.
    .try = close another program, then try again
node-bad-name = The name is empty.
    .try = --name with your name, or your company’s
node-bad-passphrase = { $fault ->
    [empty] The passphrase is empty.
    [long] The passphrase is too long. The limit is { $most } bytes.
   *[lines] The passphrase must be on one line.
 }
    .try = a sentence you can remember
node-weak-passphrase = That passphrase is too easy to guess. Use at least 10 characters, ideally several words, and avoid common passwords.
    .try = a sentence of your own, or these random words: { $suggestion }
node-no-passphrase-set = You haven’t set a passphrase.
    .try = allod passphrase
node-clock-before-1970 = This computer’s clock is set to a date before 1970, so Allod can’t run.
    .try = set the clock, then try again
node-other-store = { $path } says "{ $wanted }", but this data uses "{ $found }".
    .try = engine = "{ $found }" in that file
node-store-damaged = The database is damaged and wasn’t opened: { $detail }.
    .try = allod backup restore FILE with a new --home; if you have no backup file, use an earlier copy of this folder and connect again
node-store-io = The database couldn’t be read or written: { $detail }.
    .try = allod doctor
node-outcome-unknown = { $cause ->
    [full] The disk is full, and Allod is stopping.
    [shard] Allod is no longer serving its shard and is stopping.
   *[other] Allod couldn’t write to the disk and is stopping.
    } It doesn’t know whether this change was saved.
    .try = { $cause ->
        [shard] on the machine now serving the shard, check whether the change was saved (allod loans, allod log)
       *[other] allod doctor; then start Allod again and check whether the change was saved (allod loans, allod log)
     }
node-no-room-to-start = Allod can’t start because the disk is full.
    .try = stop any program that keeps filling the disk, free up some space, then allod start
node-stopped-full = Allod stopped because the disk is full.
    .try = stop any program that keeps filling the disk, free up some space, then allod start
node-import-cut-short = The disk filled up during the import, so it may be incomplete.
    .try = free up some space, then run the same import again; nothing is imported twice
node-stopping = Allod is stopping.
    .try = allod start
node-standby = This Allod is on standby for shard { $shard } and won’t respond until it takes over.
    .try = the same command on the machine serving the shard; to see what this one is doing: allod status
node-standby-without-shard = Only a data folder whose store is in PostgreSQL can run as a standby.
    .try = allod run; or create a standby data folder: allod admin store join --url-file FILE --secret-file FILE --shard 0
node-shard-written = Another Allod is serving shard { $shard } right now.
    .try = to take over when it stops or fails: allod run --standby
node-database-awaited = The database hasn’t confirmed anything for { $seconds } seconds. Until it does, Allod won’t respond to anyone, because another Allod may have taken over.
    .try = again in a few seconds; if this continues, check the database and its replica
node-shard-left = This Allod is no longer serving shard { $shard } and is stopping.
    .try = the same command on the machine now serving the shard
node-engine-fault = Allod stopped because of an internal problem: { $detail }.
    .try = allod doctor
node-no-route = The control API has nothing at { $path }.
    .try = /v1/openapi.json
node-no-method = { $path } exists, but doesn’t support this method.
    .try = /v1/openapi.json
node-bad-body = The body isn’t the expected JSON: { $why }.
    .try = /v1/openapi.json
node-bad-parameter = The parameter "{ $name }" { $why }.
    .try = /v1/openapi.json
node-body-too-large = The request is larger than { $most } bytes.
    .try = several smaller requests
node-too-slow = The request didn’t arrive within { $seconds } { $seconds ->
    [one] second
   *[other] seconds
 }.
    .try = again
node-too-many-watchers = { $most } programs are already watching Allod, which is the limit.
    .try = close one of them
node-other-user = Only the user who started Allod can use it.
    .try = the same command as that user
node-bad-time = "{ $text }" isn’t a recognised date and time.
    .try = RFC 3339, for example 2026-12-31T18:00:00Z
node-internal = Allod had an internal problem: { $what }.
    .try = allod doctor

## What the command line itself refuses.

cli-not-running = Allod isn’t running for { $home }.
    .try = allod start
cli-no-node-here = Allod isn’t set up in { $home } yet.
    .try = allod init
cli-not-yours = The data in { $home } belongs to another user.
    .try = the same command as that user
cli-socket-failed = The control socket in { $home } can’t be used: { $why }.
    .try = allod doctor
cli-node-silent = Allod in { $home } didn’t respond within { $seconds } { $seconds ->
    [one] second
   *[other] seconds
 }.
    .try = wait if it’s doing something long; otherwise allod stop, which also ends a frozen Allod, then allod start
cli-node-broke-off = The connection to Allod in { $home } was lost: { $why }.
    .try = allod doctor
cli-node-stopped = Allod has stopped.
    .try = allod start
cli-fault = This command had an internal problem: { $why }.
    .try = again, and report it if it keeps happening
cli-output-failed = The output couldn’t be written: { $why }. The command may have worked anyway.
    .try = free up some space, then allod log
cli-question-unseen = Allod didn’t ask you to confirm because the output is closed, so you couldn’t have seen the question.
    .try = the same command, with its output shown on screen
cli-no-home-directory = Allod can’t find your home folder.
    .try = allod --home DIR
cli-no-such-file = The file { $path } doesn’t exist.
    .try = another path
cli-no-such-directory = The folder { $path } doesn’t exist. Nothing was written.
    .try = mkdir { $path }, or another path
cli-file-exists = { $path } already exists. It wasn’t overwritten.
    .try = another name
cli-file-is-ours = Allod keeps your data in { $path }. It wasn’t overwritten.
    .try = a file in another folder
cli-no-space = The disk is full, so { $path } wasn’t saved.
    .try = free up some space, then try again
letter-font-lacks = The PDF can’t display { $letters }, so it shows a code in brackets instead. The email and plain text versions are correct.
cli-file-failed = { $path } couldn’t be read or written: { $why }.
    .try = another path
cli-needs-yes = This command needs your confirmation and can’t ask for it without a terminal.
    .try = the same command with --yes
cli-not-confirmed = Nothing was done.
    .try = again, if you change your mind
cli-no-terminal = Allod is locked and can’t ask for your passphrase without a terminal.
    .try = the same command with --passphrase-file FILE
cli-no-new-passphrase = Allod needs a new passphrase and can’t ask for it without a terminal.
    .try = the same command with { $option } FILE, or with --no-passphrase
cli-passphrases-differ = The passphrases don’t match.
    .try = again
cli-bad-time = "{ $text }" isn’t a date or time you can use with { $option }.
    .try = 30d, 2030-12-31 or 2030-12-31T18:00:00Z
cli-bad-duration = "{ $text }" isn’t a duration you can use with { $option }.
    .try = 10s, 10m, 24h, 30d or 1y
cli-bad-cursor = "{ $cursor }" isn’t a position in this list.
    .try = the same command without --after

## What the operating system says.

system-not-there = it doesn’t exist
system-not-allowed = you don’t have permission to open it
system-is-folder = it’s a folder
system-no-folder = part of its path isn’t a folder
system-read-only = the disk is read-only
system-full = the disk is full
system-port-taken = another program is using that port
system-no-address = this computer doesn’t have that address
system-hung-up = the other side closed it
system-cut-short = it ends unexpectedly

## Wrong usage.

cli-no-verb = You need to enter a command.
    .try = { $help }
cli-unknown-verb = There’s no "{ $verb }" command.
    .try = { $help }
cli-unknown-verb-near = There’s no "{ $verb }" command. Did you mean { $nearest }?
    .try = { $help }
cli-unknown-option = "{ $option }" isn’t expected here.
    .try = { $help }
cli-unknown-option-near = "{ $option }" isn’t expected here. Did you mean { $nearest }?
    .try = { $help }
cli-missing = { $command } needs { $what ->
    [path] a path
    [peer] a name
    [path-peer] a path or a name
    [grant-peer] a name, or the id of a loan
    [selector] a path
    [ask] the id of a request for details
    [grant] the id of a loan
    [purpose] a purpose
    [file] a file
    [old] a name
    [new] a new name
   *[other] { $option }
 }.
    .try = { $example }
cli-option-needs-value = { $option } needs a value.
    .try = { $help }
cli-bad-option-value = "{ $value }" can’t be used with { $option }.
    .try = { $help }
cli-bad-option-word = "{ $value }" can’t be used with { $option }. Choose from: { $valid }.
    .try = { $help }
cli-option-twice = { $option } can only be used once.
    .try = { $help }
cli-options-conflict = { $option } and { $other } can’t be used together.
    .try = { $help }
cli-too-many-values = There are too many values for { $option }.
    .try = { $help }
cli-not-utf8 = An argument isn’t UTF-8.
    .try = { $help }
cli-wrong-usage = This command can’t be used that way.
    .try = { $help }

## Frames.

label-try = try:{" "}
label-colon = :{" "}
interrupted = Stopped.
more-follow = To see more: --after { $cursor }
ask-yes-no = [y/N]
ask-again = Please answer y or n.
ask-value = Value for { $path }:{" "}
ask-passphrase = Passphrase for your data in { $home }:{" "}
ask-new-passphrase = New passphrase:{" "}
ask-passphrase-again = Type it again:{" "}
ask-phrase = Your 24 words:{" "}
passphrase-file-open = Other users of this computer can read the passphrase: { HIDE($bare-path) }

## Naming things.

own-thing = your { $field }
things-and = { $things } and { $last }

## Who was told.

delivery-delivered = { delivery-word-delivered } to { $peers }.
delivery-word-queued = Not sent yet
delivery-word-relayed = Waiting at the relay
delivery-word-delivered = Delivered
delivery-word-confirmed = Confirmed
delivery-keep-open = { delivery-word-queued }. Keep Allod open.
delivery-kept = { delivery-word-relayed }. { $peers } { $count ->
    [one] hasn’t
   *[other] haven’t
 } received it yet.
delivery-offline = { delivery-keep-open } { $peers } will get it as soon as they can be reached.
delivery-unanswered = { delivery-keep-open } { $peers } { $count ->
    [one] was online just now, but no answer has arrived.
   *[other] were online just now, but no answer has arrived.
 }
delivery-suspended = { $peer } won’t get this: your data was restored, so your loans to them are paused.
    .try = allod peer resume { $peer }
delivery-older-copy = { $peer } won’t get this: your data is older than the version they last saw, so sharing with them has stopped.
    .try = allod peer forget { $peer }, and ask the other side to do the same; then connect again
delivery-forked = { $peer } won’t get this: your histories don’t match, so sharing with them has stopped.
    .try = allod peer forget { $peer }, and ask the other side to do the same; then connect again
no-end = no end date

## Columns.

column-about = About
column-addresses = Addresses
column-agreement = Terms
column-ask = Request
column-at = When
column-benefit = Benefit
column-calls-itself = Calls itself
column-declined-because = Reason declined
column-direction = Direction
column-ended = Ended
column-expires = Valid until
column-fields = Details
column-from = From
column-grant = Loan
column-kind = Kind
column-last-delivery = Last sent
column-last-problem = Last problem
column-last-use = Last used
column-lease = If you’re offline, readable until
column-log-mine = Entries sent
column-log-theirs = Entries received
column-mode = Mode
column-path = Path
column-peer = Who
column-amount = Amount
column-total = Total
column-left-to-pay = Left to pay
column-former-price = Old price
column-year-before = Year before
column-change = Change
column-purge = Copy
column-purpose = Purpose
column-queued = Waiting
column-readable = You can read until
column-reason = Reason
column-record = Record
column-seen = Last seen
column-selector = Part of
column-selectors = Details
column-seq = Number
column-since = Since
column-source = Source
column-state = Status
column-taken-back = Taken back
column-type = Type
column-until = Until
column-uses = Usage
column-detail = About you
column-value = Value
column-version = Version
column-way = Direction
column-what = What

## Purposes.

purpose-RequestedServiceProvision = Providing the requested service
purpose-DeliveryOfGoods = Delivery of goods
purpose-PaymentManagement = Payment
purpose-CustomerCare = Customer care
purpose-CustomerOrderManagement = Handling the order
purpose-CustomerClaimsManagement = Handling claims
purpose-IdentityVerification = Checking identity
purpose-AgeVerification = Checking age
purpose-FraudPreventionAndDetection = Preventing fraud
purpose-LegalCompliance = Complying with the law
purpose-ServicePersonalisation = Personalising the service
purpose-PersonalisedBenefits = Personalised benefits
purpose-ProvideProductRecommendations = Recommending products
purpose-ServiceUsageAnalytics = Measuring use of the service
purpose-DirectMarketing = Direct marketing
purpose-TargetedAdvertising = Targeted advertising
purpose-SellDataToThirdParties = Selling data to others
purpose-ResearchAndDevelopment = Research and development
purpose-DataAltruism = For the common good
purpose-VendorSelectionAssessment = Comparing offers
purpose-RightsFulfilment = Replying to your data request

## Help.

help-heading-usage = Usage:
help-heading-commands = Commands
help-heading-options = Options
help-heading-arguments = Arguments
help-group-start = Start and stop
help-group-data = Manage your data
help-group-connect = Deal with companies
help-group-lend = Lend and take back
help-group-safe = Back up and stay reachable
help-group-tools = Assistants and your shell
help-group-company = For companies
help-value-command = COMMAND
help-subcommands = Most nouns have subcommands. To see them, type for example: allod backup --help
help-first-steps = To try Allod, run allod demo. To use it in your browser, run allod open. In a terminal, begin with allod init, allod start and allod pair.
help-json = With --json: { $keys }
    A key marked ? may be missing or null.
help-stable = This command is stable. Later versions keep its options and only add keys to its JSON. Human-readable text may change.
help-unstable = This command is unstable. A later version may change its name, its options and its JSON.
help-exit-codes = Exit codes: 0 done (or waiting for someone who is offline), 1 failed, 2 incorrect usage, 3 Allod isn’t running, 4 not found, 5 refused, 6 locked or wrong passphrase, 7 damaged data or mismatched histories, 8 no response, 130 Ctrl-C. Unknown codes mean failure.

help-any-help = Show this help; --help shows more than -h
help-any-version = Show the version
help-any-home = The folder that holds your data [default: ALLOD_HOME, or your system’s data folder]
help-any-json = Print JSON: results on stdout, failures on stderr
help-any-lang = The language: en or fr [default: your system’s]
help-any-limit = Show at most N items
help-any-after = Continue a list: use the `next` value from the previous page
help-any-yes = Answer yes to every question
help-any-passphrase-file = Read the passphrase from this file
help-any-peer = A company or person, as named in allod peer list
help-any-from = Show what this company or person lends you
help-any-purpose = What it’s for: delivery, payment, care, identity, marketing… or a W3C DPV term
help-any-until = When it ends: a duration (30d), a date (end of that day) or RFC 3339
help-any-mode = follow (later versions too), once (this version), reference (requested each time it’s read) [default: follow]
help-any-terms = The terms to lend under, as named in allod terms list [otherwise your default terms]
help-any-name = What you want to call them
help-any-ask = The id of a request for details, or its first few characters
help-any-grant = The id of a loan, or its first few characters
help-any-path = A detail like contact/me/email, or a whole record like contact/me
help-any-paths = A detail like contact/me/email, or a whole record like contact/me
help-any-selectors = A detail like contact/me/email; transaction/*/amount means every amount
help-any-kind = Only records of this kind
help-any-reason = Why, in your own words

help-allod = Keep your data on your own computer, lend parts of it to companies, and take them back

help-completions = Print a script that completes commands in your shell
help-completions-shell = bash, zsh, fish, elvish or powershell
help-man = Print the manual
help-man-verb = Only the page for this command
help-man-to = Write all pages into this folder
