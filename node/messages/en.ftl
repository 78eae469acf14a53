# What the program says, in English. One message an id; what to try is its attribute `.try`.
#
# A fact named N comes with `has-N`, which is `yes` or `no`, since Fluent cannot ask whether a text is empty. In `.try`, names and paths
# are quoted for a shell where they need it. The French catalogue has the same ids with the same facts: a test compares them.

## Refusals of the engine.

ambiguous-id = "{ $beginning }" fits several: { $fits }.
    .try = type one more character
unknown-purpose = "{ $word }" is not a purpose that this node knows. Near it: { $nearest }.
    .try = --purpose with one of these
text-too-long = The { $what ->
    [reason] reason
    [benefit] benefit
    [name] name
   *[other] text
 } is too long: { $most } bytes are the most.
    .try = fewer words
too-much-to-say = That is more than one entry of a log can hold, and nothing of it was done.
    .try = less at once
disk-full = The disk is full; nothing of this change was kept.
    .try = free some space, then again
store-failed = The store could not be written, and the node stops; nothing of this change was kept.
    .try = allod doctor
damaged = The store is damaged.
    .try = allod restore FILE with a new --home; with no backup, a copy of this home made earlier, and new pairings
locked = The vault is locked.
    .try = allod unlock
busy = The node has too much to do for one more request.
    .try = the same again in a moment

## Refusals of the program around the engine.

node-no-home = There is no node in { $home } yet.
    .try = allod init
node-home-exists = There is already a node in { $home }.
    .try = the same with another --home
node-home-not-empty = { $home } holds other things, and no node.
    .try = the same with another --home
node-home-half-made = Making the node in { $home } was interrupted.
    .try = allod init, or allod restore FILE, from the beginning
node-home-open-to-others = Others on this machine may enter { $path } (mode { $mode }).
    .try = chmod go-rwx { $path }
node-home-of-another = { $home } belongs to another user (number { $owner }). A node would leave files there that its owner may not use.
    .try = the same as that user, without sudo
node-home-newer = This home was written by a newer Allod (format { $version }). It was not touched.
    .try = a newer Allod
node-home-io = { $path } could not be read or written: { $detail }.
    .try = allod doctor
node-home-moved = { $home } was moved, replaced or removed while its node ran; the node stopped.
    .try = put it back in its place, then allod run
node-too-few-files = This process may have only { $allowed } files open at once; a node needs { $least }.
    .try = a higher limit (ulimit -n), then again
node-already-running = This home is in use by another running node (process { $process }).
    .try = allod status
node-bad-settings = { $path } does not read: { $why }.
    .try = correct it; the config.toml of a new home (allod --home OTHER init) shows how
node-settings-gone = { $path } is gone, and the vault beside it is not.
    .try = that file from a copy of this home, or from another home, with this one's store.engine
node-socket-path-too-long = The path of the control socket, { $path }, is longer than the { $most } bytes that a socket's may have.
    .try = allod --home with a shorter directory
node-secrets-would-be-logged = SSLKEYLOGFILE is set: the keys of all connections would be written to that file.
    .try = env -u SSLKEYLOGFILE allod run
node-bad-listen = "{ $address }" is not an address to listen at.
    .try = allod run --listen /ip4/0.0.0.0/tcp/0, or --listen /ip4/0.0.0.0/udp/0/quic-v1
node-network-failed = The network could not start: { $why }.
    .try = allod run --listen /ip4/0.0.0.0/tcp/0
node-port-taken = Another program on this computer already listens on port { $port }.
    .try = allod run --listen { $listen }
node-no-vault = { $home } holds no vault.
    .try = allod restore FILE with a new --home; with no backup, a copy of this home made earlier, and new pairings
node-vault-damaged = The vault is damaged and was not opened.
    .try = allod restore FILE with a new --home; with no backup, a copy of this home made earlier, and new pairings
node-vault-newer = The vault was written by a newer Allod (format { $version }). It was not touched.
    .try = a newer Allod
node-wrong-passphrase = That passphrase does not open this vault.
    .try = again, or allod passphrase --from-phrase with the 24 words
node-wrong-phrase = That recovery phrase does not open this vault.
    .try = again, or the phrase that this home showed when it was made
node-bad-phrase = { $fault ->
    [word-count] A recovery phrase has 24 words, and this one has { $number }.
    [unknown-word] Word { $number } is none of those that recovery phrases are made of.
    [checksum] All 24 words are known, but together they are no phrase: one is another word, or two are swapped.
   *[too-long] This is longer than any recovery phrase.
 }
    .try = the 24 words that allod init showed, in their order
node-no-passphrase = The vault is locked, and there is no terminal to ask for its passphrase.
    .try = allod run --passphrase-file FILE
node-passphrase-file = The passphrase file { $path } does not read: { $detail }.
    .try = --passphrase-file with a file that you may read
node-too-little-memory = Checking a passphrase takes { $kib } KiB of memory, and they are not there.
    .try = end another program, then again
node-bad-name = Others could not call you that: a name has 1 to { $most } bytes, no slash, and does not begin like an id (a-, g-).
    .try = --name with a short name
node-bad-passphrase = { $fault ->
    [empty] The passphrase is empty.
    [long] The passphrase is too long: { $most } bytes are the most.
   *[lines] A passphrase is a single line.
 }
    .try = a sentence that you can remember
node-no-passphrase-set = This home has no passphrase.
    .try = allod passphrase
node-clock-before-1970 = The clock of this computer shows a time before 1970; a node can't run then.
    .try = the clock set right, then again
node-other-store = { $path } says "{ $wanted }", but this data is "{ $found }".
    .try = engine = "{ $found }" in that file
node-store-damaged = The store is damaged and was not opened: { $detail }.
    .try = allod restore FILE with a new --home; with no backup, a copy of this home made earlier, and new pairings
node-store-io = The store could not be read or written: { $detail }.
    .try = allod doctor
node-stopping = The node is stopping.
    .try = allod run
node-engine-fault = The node found something that cannot be, and stopped: { $detail }.
    .try = allod doctor
node-no-route = The control API has nothing at { $path }.
    .try = /v1/openapi.json
node-no-method = The control API knows { $path }, but not with this method.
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
    .try = the same again
node-too-many-watchers = { $most } programs watch this node already, which is the most.
    .try = end one of them
node-other-user = Only the user who runs this node may command it.
    .try = the same as that user
node-bad-time = "{ $text }" is not a time.
    .try = RFC 3339, for example 2026-12-31T18:00:00Z
node-internal = A fault in the node: { $what }.
    .try = allod doctor

## What the command line itself refuses.

cli-not-running = No node is running for { $home }.
    .try = allod run
cli-no-node-here = { $home } holds no node.
    .try = allod init
cli-not-yours = The node in { $home } belongs to another user.
    .try = the same as that user
cli-socket-failed = The control socket in { $home } cannot be used: { $why }.
    .try = allod doctor
cli-node-silent = The node in { $home } did not answer within { $seconds } { $seconds ->
    [one] second
   *[other] seconds
 }.
    .try = allod doctor
cli-node-broke-off = The node in { $home } broke off: { $why }.
    .try = allod doctor
cli-node-stopped = The node stopped.
    .try = allod run
cli-fault = A fault in this command: { $why }.
    .try = the same again, and tell the makers if it comes back
cli-output-failed = The answer could not be written: { $why }. What was asked for may have been done.
    .try = free some space, then allod log
cli-no-home-directory = It is not known where your home directory is.
    .try = allod --home DIR
cli-no-such-file = There is no file { $path }.
    .try = another path
cli-no-such-directory = There is no directory { $path }; nothing was written.
    .try = mkdir { $path }, or another path
cli-file-exists = { $path } is there already, and is not overwritten.
    .try = another name
cli-no-space = The disk is full; { $path } was not written.
    .try = free some space, then again
cli-file-failed = { $path } could not be read or written: { $why }.
    .try = another path
cli-needs-yes = This asks for a yes, and there is no terminal to ask at.
    .try = the same with --yes
cli-not-confirmed = Nothing was done.
    .try = the same again, if you change your mind
cli-no-terminal = The vault is locked, and there is no terminal to ask for its passphrase.
    .try = the same with --passphrase-file FILE
cli-no-new-passphrase = A new passphrase is needed, and there is no terminal to ask for it.
    .try = the same with { $option } FILE, or with --no-passphrase
cli-passphrases-differ = The two passphrases differ.
    .try = the same again
cli-bad-time = "{ $text }" is not a time for { $option }.
    .try = 30d, 2026-12-31 or 2026-12-31T18:00:00Z
cli-bad-duration = "{ $text }" is not a duration for { $option }.
    .try = 10s, 10m, 24h, 30d or 1y
cli-no-terms = This version knows no terms but its own, which go with everything that is lent.
    .try = the same without --terms
cli-bad-cursor = "{ $cursor }" is not a place in this list.
    .try = without --after

## What the operating system says.

system-not-there = it is not there
system-not-allowed = you may not open it
system-is-folder = it is a folder
system-no-folder = a part of its path is no folder
system-read-only = nothing can be written on that disk
system-full = the disk is full
system-port-taken = another program has that port
system-no-address = this computer does not have that address
system-hung-up = it hung up
system-cut-short = it ends too early

## Wrong usage.

cli-no-verb = A command is missing.
    .try = allod --help
cli-unknown-verb = There is no command "{ $verb }".
    .try = { $help }
cli-unknown-verb-near = There is no command "{ $verb }". Near it: { $nearest }.
    .try = { $help }
cli-unknown-option = "{ $option }" is not expected here.
    .try = { $help }
cli-unknown-option-near = "{ $option }" is not expected here. Near it: { $nearest }.
    .try = { $help }
cli-missing = { $command } needs { $what ->
    [path] a field
    [peer] a name
    [path-peer] a field or a name
    [grant-peer] a name, or the id of what was lent
    [selector] a field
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
cli-bad-option-word = "{ $value }" is not a value for { $option }. There are: { $valid }.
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
ask-passphrase = Passphrase for the vault in { $home }:{" "}
ask-new-passphrase = New passphrase for the vault:{" "}
ask-passphrase-again = The same again:{" "}
ask-phrase = Recovery phrase (24 words):{" "}
passphrase-weak = That is soon guessed by whoever has your files. A sentence of several words is safer: allod passphrase
passphrase-file-open = Others on this computer can read the passphrase: chmod go-rwx { SHELL($path) }

## Pairing.

own-thing = your { $field }
things-and = { $things } and { $last }

## Lending.

told-delivered = { $peers } { $count ->
    [one] has
   *[other] have
 } it.
told-offline = { $peers } { $count ->
    [one] is offline. It gets
   *[other] are offline. They get
 } this when { $count ->
    [one] it is
   *[other] they are
 } back.
told-unanswered = { $peers } { $count ->
    [one] is online, and has not said yet that it has this.
   *[other] are online, and have not said yet that they have this.
 }
told-suspended = { $peer } does not get this: what you lend it is paused since your data was restored.
    .try = allod resume { $peer }
told-older-copy = { $peer } does not get this: your data is an older copy than the one it knows, and nothing more is shared with it.
    .try = allod forget { $peer } on both computers, then connect again
told-forked = { $peer } does not get this: it told two different stories of what you shared, and gets nothing more.
    .try = allod forget { $peer } on both computers, then connect again
no-end = no end

## Columns.

column-about = About
column-addresses = Addresses
column-agreement = Agreement
column-ask = Ask
column-at = At
column-benefit = Benefit
column-calls-itself = Calls itself
column-changed = Changed
column-declined-because = Declined because
column-direction = Direction
column-ended = Ended
column-expires = Good until
column-fields = Fields
column-files = Files
column-from = From
column-grant = Grant
column-import = Import
column-kind = Kind
column-last-delivery = Last delivery
column-last-problem = Last problem
column-last-use = Last use
column-lease = Can read while you are offline until
column-log-mine = Our log
column-log-theirs = Their log
column-mode = Mode
column-new = Added
column-now = Now
column-path = Path
column-peer = Peer
column-purge = The copy
column-purpose = Purpose
column-queued = Waiting
column-readable = You can read until
column-reason = Reason
column-record = Record
column-seen = Last seen
column-selector = Under
column-selectors = Selectors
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
column-way = Way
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
purpose-RightsFulfilment = Answering a right of yours

## Help.

help-heading-usage = Usage:
help-heading-commands = Commands
help-heading-options = Options
help-heading-arguments = Arguments
help-value-command = COMMAND
help-first-steps = First step: allod open shows Allod in your browser. Without a browser: allod init, then allod run; then, in another window, allod me and allod invite. To see it all at once: allod demo
help-json = With --json: { $keys }
    Text for people may change between versions. JSON does not: keys are only added.
help-exit-codes = Exit codes: 0 done (also when it is kept for a peer that is away), 1 failed, 2 wrong usage, 3 no node running, 4 not found, 5 refused, 6 locked or wrong passphrase, 7 damaged or forked, 8 no live answer, 130 Ctrl-C. Unknown codes mean failure.

help-any-help = Shows this; --help shows more than -h
help-any-version = Shows the version
help-any-home = The node's directory [else ALLOD_HOME, else the platform's data directory]
help-any-json = JSON on stdout, errors as JSON on stderr
help-any-lang = Language of text: en or fr [else the locale]
help-any-limit = At most so many items
help-any-after = Items after this cursor: `next` of the page before
help-any-yes = Yes to every question, for scripts
help-any-passphrase-file = The passphrase stands in this file, alone
help-any-peer = A peer's name here
help-any-from = Among what this peer lends
help-any-purpose = What it is for: a term of W3C DPV or a short word for it (delivery, payment, care, identity, marketing…)
help-any-until = Until when: a duration (30d), a date (end of that day) or RFC 3339
help-any-mode = follow (later versions too), once (this version), reference (each reading asks) [else follow]
help-any-terms = Terms to lend under, by their reference
help-any-name = What the other side is called here
help-any-ask = An ask's id, or its beginning
help-any-grant = A grant's id, or its beginning
help-any-path = kind/id/field, or kind/id for a whole record
help-any-paths = kind/id/field, or kind/id for a whole record
help-any-selectors = kind/id/field, or kind/*/field for that field in every record
help-any-kind = Records of this kind alone
help-any-reason = In your own words

help-allod = Records about yourself, lent field by field, until you say stop

help-completions = A script that completes commands for a shell
help-completions-shell = bash, zsh, fish, elvish or powershell
help-man = The manual page
help-man-verb = Of this command
help-man-to = Write all pages into this directory
