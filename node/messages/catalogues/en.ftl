# What the program says, in English. One message an id; what to try is its attribute `.try`.
#
# A fact named N comes with `has-N`, which is `yes` or `no`, since Fluent cannot ask whether a text is empty. In `.try`, facts are quoted
# for a shell; elsewhere `SHELL()` does that. The French catalogue has the same ids with the same facts: a test compares them.

## Refusals of the engine.

ambiguous-id = Several ids begin with "{ $beginning }": { $fits }.
    .try = type one more character
unknown-purpose = Allod does not know the purpose "{ $word }". The closest are: { $nearest }.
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
    .try = allod { $verb } --help
too-many-cases = You already have { $most } of these open with { $peer }, which is the limit.
    .try = allod { $verb }
too-much-to-say = That is too much to send at once. Nothing was done.
    .try = less at once
disk-full = The disk is full. This change was not saved.
    .try = free some space, then again
store-failed = Allod could not write to its database and is stopping. This change was not saved.
    .try = allod doctor
damaged = The database is damaged.
    .try = allod restore FILE with a new --home; without such a file, use an earlier copy of this folder and connect again
locked = Allod is locked.
    .try = allod unlock
busy = Allod is too busy right now.
    .try = again in a moment

## Refusals of the program around the engine.

node-no-home = Allod is not set up in { $home } yet.
    .try = allod init
node-home-exists = Allod is already set up in { $home }.
    .try = the same command with another --home; to change your name, edit config.toml there and restart Allod
node-home-not-empty = { $home } already holds other files.
    .try = the same command with another --home
node-home-half-made = The setup in { $home } was interrupted.
    .try = repeat what was interrupted: allod init, allod restore FILE or allod store join
node-home-open-to-others = Other users of this computer can open { $path } ({ SYSTEM() ->
    [windows] { $mode }
   *[unix] mode { $mode }
 }).
    .try = { HIDE($bare-path) }
node-home-of-another = { $home } belongs to another user ({ $owner }). Allod would create files there that this user cannot open.
    .try = the same command as that user{ SYSTEM() ->
    [windows] {""}
   *[unix] , without sudo
 }
node-caller-unknown = This system does not tell Allod which user calls its page, so the page stays closed.
    .try = { SYSTEM() ->
    [linux] mount /proc, or use the commands, which need no page: allod --help
   *[other] use the commands, which need no page: allod --help
 }
node-home-newer = This data was written by a newer Allod (format { $version }). It was not touched.
    .try = a newer Allod
node-home-io = { $path } could not be read or written: { $detail }.
    .try = allod doctor
node-home-moved = { $home } was moved, replaced or removed while Allod was running, so Allod stopped.
    .try = put it back in its place, then allod run
node-too-few-files = This process may have only { $allowed } files open at once. Allod needs { $least }.
    .try = a higher limit (ulimit -n), then again
node-already-running = Allod is already running with this data (process { $process }).
    .try = allod status
node-bad-settings = { $path } cannot be read: { $why }.
    .try = correct the file; allod --home OTHER init writes an example
node-settings-gone = { $path } is missing. Your keys are still there.
    .try = copy that file from another Allod folder, and set store.engine to what it was
node-socket-path-too-long = The path { $path } is too long for a socket. The limit is { $most } bytes.
    .try = allod --home with a shorter folder
node-secrets-would-be-logged = SSLKEYLOGFILE is set: the keys of all connections would be written to that file.
    .try = env -u SSLKEYLOGFILE allod run
node-bad-listen = "{ $address }" is not an address to listen at.
    .try = the form /ip4/0.0.0.0/tcp/PORT or /ip4/0.0.0.0/udp/PORT/quic-v1, with your usual port; a name belongs in --announce
node-bad-announce = "{ $address }" is not an address that others can call.
    .try = the form /dns/NAME/tcp/PORT or /ip4/ADDRESS/udp/PORT/quic-v1, with the name or address and the port that they see
node-too-many-announced = Allod can announce at most { $most } addresses.
    .try = fewer --announce; one name can stand for several addresses
node-own-port-taken = Another program on this computer already listens on port { $port }. A company keeps its port, because its customers call there.
    .try = stop that program; ss -tulpn sport = :{ $port } names it
node-network-failed = The network could not start: { $why }.
    .try = in --listen or config.toml, keep the port and write 0.0.0.0 as the address; an outer address belongs in --announce
node-port-taken = Another program on this computer already listens on port { $port }.
    .try = allod run --listen { $listen }
node-no-vault = The file with your keys (vault) is missing from { $home }.
    .try = allod restore FILE with a new --home; without such a file, use an earlier copy of this folder and connect again
node-vault-damaged = The file with your keys is damaged and was not opened.
    .try = allod restore FILE with a new --home; without such a file, use an earlier copy of this folder and connect again
node-vault-newer = The file with your keys was written by a newer Allod (format { $version }). It was not touched.
    .try = a newer Allod
node-wrong-passphrase = That is not the right passphrase.
    .try = again, or allod passphrase --from-phrase with your 24 words
node-wrong-phrase = These 24 words do not open your data.
    .try = the 24 words that you wrote down when you set up this data
node-bad-phrase = { $fault ->
    [word-count] Allod needs 24 words, and you gave { $number }.
    [unknown-word] Word { $number } is not in Allod's list. Check its spelling.
    [checksum] One of these 24 words is wrong, or two are swapped.
   *[too-long] This text is too long to be your 24 words.
 }
    .try = the 24 words that allod init showed, in their order
node-no-passphrase = Allod is locked, and cannot ask for your passphrase without a terminal.
    .try = allod run --passphrase-file FILE
node-passphrase-file = The passphrase file { $path } cannot be read: { $detail }.
    .try = --passphrase-file with a file in UTF-8 that you may read
node-too-little-memory = There is not enough memory to check your passphrase. It takes { $kib } KiB.
    .try = end another program, then again
node-bad-name = You cannot use that name. A name has 1 to { $most } bytes, no slash, and does not begin like an id (a-, g-).
    .try = --name with a short name
node-bad-passphrase = { $fault ->
    [empty] The passphrase is empty.
    [long] The passphrase is too long. The limit is { $most } bytes.
   *[lines] A passphrase is a single line.
 }
    .try = a sentence that you can remember
node-weak-passphrase = That passphrase is too easy to guess. Use at least ten characters, ideally several words, and no common password.
    .try = a sentence of your own, or these random words: { $suggestion }
node-no-passphrase-set = You have not set a passphrase.
    .try = allod passphrase
node-clock-before-1970 = The clock of this computer shows a time before 1970, so Allod cannot run.
    .try = set the clock, then again
node-other-store = { $path } says "{ $wanted }", but this data is "{ $found }".
    .try = engine = "{ $found }" in that file
node-store-damaged = The database is damaged and was not opened: { $detail }.
    .try = allod restore FILE with a new --home; without such a file, use an earlier copy of this folder and connect again
node-store-io = The database could not be read or written: { $detail }.
    .try = allod doctor
node-outcome-unknown = { $cause ->
    [full] The disk is full, and Allod is stopping.
    [shard] Allod no longer serves its shard, and is stopping.
   *[other] Allod could not write to the disk and is stopping.
    } It does not know whether this change was saved.
    .try = { $cause ->
        [shard] on the machine that serves the shard now, see whether the change is there (allod grants, allod log)
       *[other] allod doctor; then start Allod again, and see whether the change is there (allod grants, allod log)
     }
node-no-room-to-start = Allod cannot start, because the disk is full.
    .try = stop any program that keeps filling the disk, free some space, then allod run
node-stopped-full = Allod stopped, because the disk is full.
    .try = stop any program that keeps filling the disk, free some space, then allod run
node-import-cut-short = The disk became full during the import, so only a part of it may have come in.
    .try = free some space, then the same import again; nothing comes in twice
node-stopping = Allod is stopping.
    .try = allod run
node-standby = This Allod stands by for shard { $shard }, and answers only once it has taken over.
    .try = the same on the machine that serves the shard; to see what this one does: allod status
node-standby-without-shard = Only a home whose store is in PostgreSQL can stand by.
    .try = allod run; or make a home for a standby: allod store join --url-file FILE --secret-file FILE --shard 0
node-shard-written = Another Allod is serving shard { $shard } right now.
    .try = to take over when it stops or fails: allod run --standby
node-database-awaited = The database has confirmed nothing for { $seconds } seconds. Until it does, Allod answers nobody, since another Allod may have taken over.
    .try = again in a few seconds; if it lasts, check the database and its replica
node-shard-left = This Allod no longer serves shard { $shard }, and is stopping.
    .try = the same on the machine that serves the shard now
node-engine-fault = Allod stopped because of an internal problem: { $detail }.
    .try = allod doctor
node-no-route = The control API has nothing at { $path }.
    .try = /v1/openapi.json
node-no-method = { $path } exists, but not with this method.
    .try = /v1/openapi.json
node-bad-body = The body is not the JSON that is expected here: { $why }.
    .try = /v1/openapi.json
node-bad-parameter = The parameter "{ $name }" { $why }.
    .try = /v1/openapi.json
node-body-too-large = The request is larger than { $most } bytes.
    .try = several smaller ones
node-too-slow = The request did not arrive within { $seconds } { $seconds ->
    [one] second
   *[other] seconds
 }.
    .try = again
node-too-many-watchers = { $most } programs are already watching Allod. That is the limit.
    .try = end one of them
node-other-user = Only the user who started Allod can use it.
    .try = the same command as that user
node-bad-time = "{ $text }" is not a time.
    .try = RFC 3339, for example 2026-12-31T18:00:00Z
node-internal = Allod had an internal problem: { $what }.
    .try = allod doctor

## What the command line itself refuses.

cli-not-running = Allod is not running for { $home }.
    .try = allod run
cli-no-node-here = Allod is not set up in { $home } yet.
    .try = allod init
cli-not-yours = The data in { $home } belongs to another user.
    .try = the same command as that user
cli-socket-failed = The control socket in { $home } cannot be used: { $why }.
    .try = allod doctor
cli-node-silent = Allod in { $home } did not answer within { $seconds } { $seconds ->
    [one] second
   *[other] seconds
 }.
    .try = allod doctor
cli-node-broke-off = The connection to Allod in { $home } broke: { $why }.
    .try = allod doctor
cli-node-stopped = Allod has stopped.
    .try = allod run
cli-fault = This command had an internal problem: { $why }.
    .try = again, and report it if it keeps happening
cli-output-failed = The answer could not be written: { $why }. The command may have worked anyway.
    .try = free some space, then allod log
cli-question-unseen = Allod did not ask you, because the output is closed and you could not see what it is about.
    .try = the same command, with its output on the screen
cli-no-home-directory = Allod cannot find your home folder.
    .try = allod --home DIR
cli-no-such-file = There is no file { $path }.
    .try = another path
cli-no-such-directory = There is no folder { $path }; nothing was written.
    .try = mkdir { $path }, or another path
cli-file-exists = { $path } already exists. It was not overwritten.
    .try = another name
cli-file-is-ours = Allod keeps your data in { $path }. It was not overwritten.
    .try = a file in another folder
cli-no-space = The disk is full; { $path } was not written.
    .try = free some space, then again
letter-font-lacks = The PDF cannot draw { $letters }, and shows a code in brackets instead. The email and the plain text are right.
cli-file-failed = { $path } could not be read or written: { $why }.
    .try = another path
cli-needs-yes = This command needs your yes, and cannot ask for it without a terminal.
    .try = the same command with --yes
cli-not-confirmed = Nothing was done.
    .try = again, if you change your mind
cli-no-terminal = Allod is locked, and cannot ask for your passphrase without a terminal.
    .try = the same command with --passphrase-file FILE
cli-no-new-passphrase = A new passphrase is needed, and there is no terminal to ask for it.
    .try = the same command with { $option } FILE, or with --no-passphrase
cli-passphrases-differ = The two passphrases differ.
    .try = again
cli-bad-time = "{ $text }" is not a time for { $option }.
    .try = 30d, 2026-12-31 or 2026-12-31T18:00:00Z
cli-bad-duration = "{ $text }" is not a duration for { $option }.
    .try = 10s, 10m, 24h, 30d or 1y
cli-bad-cursor = "{ $cursor }" is not a place in this list.
    .try = without --after

## What the operating system says.

system-not-there = it does not exist
system-not-allowed = you may not open it
system-is-folder = it is a folder
system-no-folder = a part of its path is not a folder
system-read-only = nothing can be written on that disk
system-full = the disk is full
system-port-taken = another program has that port
system-no-address = this computer does not have that address
system-hung-up = the other side closed it
system-cut-short = it ends too early

## Wrong usage.

cli-no-verb = A command is missing.
    .try = allod --help
cli-unknown-verb = There is no command "{ $verb }".
    .try = { $help }
cli-unknown-verb-near = There is no command "{ $verb }". Did you mean { $nearest }?
    .try = { $help }
cli-unknown-option = "{ $option }" is not expected here.
    .try = { $help }
cli-unknown-option-near = "{ $option }" is not expected here. Did you mean { $nearest }?
    .try = { $help }
cli-missing = { $command } needs { $what ->
    [path] a path
    [peer] a name
    [path-peer] a path or a name
    [grant-peer] a name, or the id of what was lent
    [selector] a path
    [ask] the id of a request
    [grant] the id of what was lent
    [purpose] a purpose
    [file] a file
    [old] a name
    [new] a new name
   *[other] something more
 }.
    .try = { $example }
cli-option-needs-value = { $option } needs a value.
    .try = { $help }
cli-bad-option-value = "{ $value }" is not a value for { $option }.
    .try = { $help }
cli-bad-option-word = "{ $value }" is not a value for { $option }. Choose from: { $valid }.
    .try = { $help }
cli-option-twice = { $option } is given twice.
    .try = { $help }
cli-options-conflict = { $option } and { $other } do not go together.
    .try = { $help }
cli-too-many-values = There are too many values for { $option }.
    .try = { $help }
cli-not-utf8 = An argument is not UTF-8.
    .try = { $help }
cli-wrong-usage = That is not how this command is used.
    .try = { $help }

## Frames.

label-try = try:{" "}
label-colon = :{" "}
interrupted = Stopped.
more-follow = There are more: --after { $cursor }
ask-yes-no = [y/N]
ask-again = Please answer y or n.
ask-value = Value for { $path }:{" "}
ask-passphrase = Passphrase for your data in { $home }:{" "}
ask-new-passphrase = New passphrase:{" "}
ask-passphrase-again = Type it again:{" "}
ask-phrase = Your 24 words:{" "}
passphrase-file-open = Others on this computer can read the passphrase: { HIDE($bare-path) }

## Naming things.

own-thing = your { $field }
things-and = { $things } and { $last }

## Who was told.

told-delivered = { $peers } { $count ->
    [one] has
   *[other] have
 } it.
told-offline = { $peers } { $count ->
    [one] is offline. This waits here until it
   *[other] are offline. This waits here until they
 } can be reached, directly or through a market, so leave Allod running.
told-unanswered = { $peers } { $count ->
    [one] is online, but has not confirmed this yet.
   *[other] are online, but have not confirmed this yet.
 }
told-suspended = { $peer } does not get this: what you lend it is paused since your data was restored.
    .try = allod resume { $peer }
told-older-copy = { $peer } does not get this: your data is an older copy than the one it knows, and nothing more is shared with it.
    .try = allod forget { $peer }, and ask the other side to do the same; then connect again
told-forked = { $peer } does not get this: your histories differ, so nothing more is shared with it.
    .try = allod forget { $peer }, and ask the other side to do the same; then connect again
no-end = no end

## Columns.

column-about = About
column-addresses = Addresses
column-agreement = Terms
column-ask = Request
column-at = When
column-benefit = Benefit
column-calls-itself = Calls itself
column-changed = Changed
column-declined-because = Declined because
column-direction = Direction
column-ended = Ended
column-expires = Works until
column-fields = Things
column-files = Files
column-from = From
column-grant = Loan
column-import = Id
column-kind = Kind
column-last-delivery = Last sent
column-last-problem = Last problem
column-last-use = Last use
column-lease = Can read while you are offline until
column-log-mine = Entries sent
column-log-theirs = Entries received
column-mode = Mode
column-new = Added
column-now = Now
column-path = Path
column-peer = Who
column-purge = The copy
column-purpose = Purpose
column-queued = Waiting
column-readable = You can read until
column-reason = Reason
column-record = Record
column-seen = Last seen
column-selector = Part of
column-selectors = Things
column-seq = Number
column-since = Since
column-source = Source
column-state = State
column-taken-back = Taken back
column-then = Then
column-type = Type
column-undone = Undone
column-until = Until
column-uses = How often
column-detail = About you
column-value = Value
column-version = Version
column-way = Direction
column-what = What
column-where = Where
column-why = Why

## Purposes.

purpose-RequestedServiceProvision = Providing the service asked for
purpose-DeliveryOfGoods = Delivery of goods
purpose-PaymentManagement = Payment
purpose-CustomerCare = Customer care
purpose-CustomerOrderManagement = Handling the order
purpose-CustomerClaimsManagement = Handling claims
purpose-IdentityVerification = Checking identity
purpose-AgeVerification = Checking age
purpose-FraudPreventionAndDetection = Preventing fraud
purpose-LegalCompliance = Obeying the law
purpose-ServicePersonalisation = Personalising the service
purpose-PersonalisedBenefits = Personal benefits
purpose-ProvideProductRecommendations = Recommending products
purpose-ServiceUsageAnalytics = Measuring use of the service
purpose-DirectMarketing = Direct marketing
purpose-TargetedAdvertising = Targeted advertising
purpose-SellDataToThirdParties = Selling data to others
purpose-ResearchAndDevelopment = Research and development
purpose-DataAltruism = For the common good
purpose-VendorSelectionAssessment = Comparing offers
purpose-RightsFulfilment = Answering your request about your data

## Help.

help-heading-usage = Usage:
help-heading-commands = Commands
help-heading-options = Options
help-heading-arguments = Arguments
help-group-start = Start and stop
help-group-data = Keep your data
help-group-files = Bring in and export
help-group-connect = Connect with others
help-group-lend = Lend and take back
help-group-watch = See what happens with your data
help-group-rights = Companies, rights and terms
help-group-trade = Buy and sell
help-group-safe = Back up and recover
help-group-tools = Assistants and your shell
help-value-command = COMMAND
help-first-steps = First step: allod open shows Allod in your browser. Without a browser: allod init, then allod run; then, in another window, allod me and allod invite. To see it all at once: allod demo
help-json = With --json: { $keys }
    A key with ? may be missing or null. Text for people may change between versions. JSON does not: keys are only added.
help-exit-codes = Exit codes: 0 done (or waiting for someone who is offline), 1 failed, 2 wrong usage, 3 Allod is not running, 4 not found, 5 refused, 6 locked or wrong passphrase, 7 damaged data or differing histories, 8 no answer, 130 Ctrl-C. Unknown codes mean failure.

help-any-help = Show this help; --help shows more than -h
help-any-version = Show the version
help-any-home = The folder with your data [default: ALLOD_HOME, or your system's data folder]
help-any-json = Print JSON: answers on stdout, failures on stderr
help-any-lang = The language: en or fr [default: your system's]
help-any-limit = Show at most N items
help-any-after = Continue a list: give the `next` of the previous page
help-any-yes = Answer yes to every question
help-any-passphrase-file = Read the passphrase from this file
help-any-peer = A company or a person, by the name in allod peers
help-any-from = Look at what this company or person lends you
help-any-purpose = What it is for: delivery, payment, care, identity, marketing… or a W3C DPV term
help-any-until = Until when: a duration (30d), a date (end of that day) or RFC 3339
help-any-mode = follow (later versions too), once (this version), reference (each reading asks) [default: follow]
help-any-terms = The terms to lend under, by their name in allod terms [else your default]
help-any-name = What you want to call them
help-any-ask = The id of a request, or its first letters
help-any-grant = The id of a loan, or its first letters
help-any-path = A thing like contact/me/email, or a whole record like contact/me
help-any-paths = A thing like contact/me/email, or a whole record like contact/me
help-any-selectors = A thing like contact/me/email; transaction/*/amount means every amount
help-any-kind = Only records of this kind
help-any-reason = Why, in your own words

help-allod = Keep your data on your own computer, lend parts of it to companies, and take them back

help-completions = Prints a script that completes commands in your shell
help-completions-shell = bash, zsh, fish, elvish or powershell
help-man = Prints the manual
help-man-verb = Only the page for this command
help-man-to = Write all pages into this folder
