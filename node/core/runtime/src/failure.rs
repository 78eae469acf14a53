//! The error type that the API, the command line and the log share.
//!
//! The engine refuses with a [`Refusal`]. Errors outside it, such as those of files, passphrases
//! and malformed requests, are a [`NodeRefusal`]. Each has a code for programs, its facts, and the
//! id of the message that explains it.

mod faults;

use allod_crypto::PhraseError;
use allod_platform::sandbox::Stopped;
use allod_protocol::{
    model::refusal::{Code, Fact, Refusal},
    step::store::StoreFault,
};
use allod_upgrade::{Unsupported, UpgradeError};

pub use self::faults::{PassphraseFault, SecretFault, TlsFault, UnknownOutcomeCause};

allod_protocol::refusals! {
    /// An error that arises outside the engine.
    NodeRefusal:

    // The home, and starting a node.
    NoHome { home: Text } = "node-no-home", NotFound;
    HomeExists { home: Text } = "node-home-exists", AlreadyExists;
    HomeNotEmpty { home: Text } = "node-home-not-empty", Conflict;
    /// Creating this home was interrupted.
    HomeIncomplete { home: Text } = "node-home-half-made", Conflict;
    HomeOpenToOthers { path: Text, mode: Text } = "node-home-open-to-others", Failed;
    /// The home belongs to another user, whose id is `owner`.
    HomeOfAnother { home: Text, owner: Text } = "node-home-of-another", Failed;
    /// The system does not say which user calls the page, so the page lets nobody in.
    CallerUnknown { } = "node-caller-unknown", Failed;
    HomeNewer { version: Number } = "node-home-newer", Failed;
    HomeOlder { } = "node-home-older", Failed;
    HomeIo { path: Text, detail: Text } = "node-home-io", Failed;
    HomeOnUnusableDisk { home: Text } = "node-home-unusable-disk", Failed;
    HomeReadOnly { home: Text } = "node-home-read-only", Failed;
    /// A read-only home could not be copied to a place where it can be opened.
    RescueFailed { detail: Text } = "node-rescue-failed", Failed;
    /// The program that a restart would run does not start with this home.
    ProgramUnfit { program: Text } = "node-program-unfit", Failed;
    /// The home or its store was moved while the node ran.
    HomeMoved { home: Text } = "node-home-moved", Failed;
    /// The limit on open files is too low.
    TooFewFiles { allowed: Number, least: Number } = "node-too-few-files", Failed;
    AlreadyRunning { process: Text } = "node-already-running", Conflict;
    BadSettings { path: Text, why: Text } = "node-bad-settings", Usage;
    /// The settings are missing, although the vault exists.
    SettingsMissing { path: Text } = "node-settings-gone", Damaged;
    SocketPathTooLong { path: Text, most: Number } = "node-socket-path-too-long", Usage;
    /// The secrets of connections would be written to a file.
    SecretsWouldBeLogged { } = "node-secrets-would-be-logged", Failed;
    BadListen { address: Text } = "node-bad-listen", Usage;
    /// `listen` is the same address with a free port.
    PortTaken { port: Number, listen: Text } = "node-port-taken", Conflict;
    /// A company's port is taken. No other is proposed, since its customers would not find it
    /// there.
    OwnPortTaken { port: Number } = "node-own-port-taken", Conflict;
    BadAnnounce { address: Text } = "node-bad-announce", Usage;
    TooManyAnnounced { most: Number } = "node-too-many-announced", Usage;
    /// The input is not a host name or an IP address on the internet.
    NoPublicAddress { address: Text } = "node-no-public-address", Usage;
    /// `why` is the name of a `RouterState`.
    NotForwarded { why: Text } = "node-not-forwarded", Conflict;
    NetworkFailed { why: Text } = "node-network-failed", Failed;
    /// A demo's node was asked to reach outside the demo.
    NotInDemo { } = "node-not-in-demo", Declined;

    // The vault.
    NoVault { home: Text } = "node-no-vault", Damaged;
    VaultDamaged { } = "node-vault-damaged", Damaged;
    VaultNewer { version: Number } = "node-vault-newer", Failed;
    WrongPassphrase { } = "node-wrong-passphrase", Locked;
    WrongPhrase { } = "node-wrong-phrase", Locked;
    /// The words are not a recovery phrase of any home.
    BadPhrase { fault: Text, number: Number } = "node-bad-phrase", Invalid;
    /// There is neither a terminal for a prompt nor a passphrase file.
    NoPassphrase { } = "node-no-passphrase", Locked;
    /// The program in which the node runs has given no passphrase for a vault that has one.
    PassphraseNotGiven { home: Text } = "node-passphrase-not-given", Locked;
    /// That program could not keep the recovery phrase of a new home.
    PhraseNotKept { detail: Text } = "node-phrase-not-kept", Failed;
    PassphraseFile { path: Text, detail: Text } = "node-passphrase-file", Locked;
    WeakPassphrase { suggestion: Text } = "node-weak-passphrase", Usage;
    /// `fault` names a [`PassphraseFault`].
    BadPassphrase { fault: Text, most: Number } = "node-bad-passphrase", Usage;
    NoPassphraseSet { } = "node-no-passphrase-set", Conflict;
    TooLittleMemory { kib: Number } = "node-too-little-memory", Failed;

    // The node and its store.
    BadName { } = "node-bad-name", Usage;
    ClockBefore1970 { } = "node-clock-before-1970", Failed;
    /// The settings name a different engine from the one that wrote this home's store.
    OtherStore { path: Text, wanted: Text, found: Text } = "node-other-store", Usage;
    StoreDamaged { detail: Text } = "node-store-damaged", Damaged;
    StoreIo { detail: Text } = "node-store-io", Failed;
    /// The store failed after the engine had handled the command. `cause` names an
    /// [`UnknownOutcomeCause`].
    OutcomeUnknown { cause: Text } = "node-outcome-unknown", Failed;
    NoRoomToStart { } = "node-no-room-to-start", Failed;
    StoppedFull { } = "node-stopped-full", Failed;
    Stopping { } = "node-stopping", Failed;
    EngineFault { detail: Text } = "node-engine-fault", Failed;

    // A store in PostgreSQL. None of these has a part of the URL.
    /// The file of the URL or of the secret can't be read.
    DatabaseFile { path: Text, detail: Text } = "node-database-file", Usage;
    /// A URL was given instead of the name of the file that holds it.
    DatabaseUrlTyped { } = "node-database-url-typed", Usage;
    /// `fault` names the part of the URL that is wrong.
    DatabaseBadUrl { fault: Text } = "node-database-bad-url", Usage;
    /// `fault` names a [`SecretFault`].
    DatabaseBadSecret { fault: Text, least: Number, most: Number }
        = "node-database-bad-secret", Usage;
    /// `fault` names the kind of fault. `sqlstate` is the server's code, or empty.
    DatabaseFailed { fault: Text, sqlstate: Text } = "node-database-failed", Unreachable;
    DatabaseEmpty { } = "node-database-empty", NotFound;
    DatabaseVersion { found: Text, wanted: Text } = "node-database-version", Failed;
    DatabaseWrongSecret { } = "node-database-wrong-secret", Locked;
    DatabaseSameSecret { } = "node-database-same-secret", Usage;
    /// A node of the company runs while the secret is to be replaced.
    DatabaseOlder { } = "node-database-older", Conflict;
    DatabaseInUse { } = "node-database-in-use", Conflict;
    DatabaseDamaged { column: Text } = "node-database-damaged", Damaged;
    NoShard { } = "node-shard-unknown", NotFound;
    /// The move that began this shard has not ended.
    ShardFilling { shard: Number } = "node-shard-filling", Conflict;
    /// Another node is the shard's writer, and this one was not started as a standby.
    ShardWritten { shard: Number } = "node-shard-written", Conflict;
    StandbyWithoutShard { } = "node-standby-without-shard", Usage;
    /// With this and the next two, the node does not hold its shard's lease, and has changed
    /// nothing.
    Standby { shard: Number } = "node-standby", Unreachable;
    DatabaseAwaited { seconds: Number } = "node-database-awaited", Unreachable;
    ShardLeft { shard: Number } = "node-shard-left", Unreachable;
    ShardFenced { } = "node-shard-fenced", Failed;
    ShardWentBack { } = "node-shard-went-back", Damaged;
    /// The node stopped while the database was unreachable.
    ShardGivenUp { } = "node-shard-given-up", Failed;
    /// The command is about a passphrase or a vault file, and this home has neither.
    VaultInDatabase { } = "node-database-has-vault", Conflict;
    /// The file is a pipe or similar, which a later start would not find.
    DatabaseFileTemporary { path: Text } = "node-database-file-passing", Usage;
    /// The shard was made for another home, which calls itself `name`.
    ShardOfAnother { shard: Number, name: Text } = "node-shard-of-another", Conflict;
    /// The home's shard was added after the moment that the database went back to.
    ShardLost { shard: Number } = "node-shard-lost", Damaged;
    /// Somebody commits to a shard that was to be restored.
    ShardServed { shard: Number } = "node-shard-served", Conflict;
    /// Nothing shows that the shard went back in time, and the caller has not declared it.
    ShardNotBehind { shard: Number } = "node-shard-not-behind", Usage;
    /// Another command has seized the shard.
    ShardContested { } = "node-shard-contested", Conflict;
    /// The database failed in the middle of a command that can be repeated.
    DatabaseInterrupted { } = "node-database-broke-off", Unreachable;
    MoveOfPerson { } = "node-move-person", Usage;
    /// The database has this home's store, complete, although the home does not name it.
    MovedFromCopy { } = "node-move-from-copy", Conflict;
    /// The home names another database or shard already.
    MovedElsewhere { path: Text } = "node-move-elsewhere", Conflict;
    /// The rows that were read back are not those that were copied.
    MoveDiffers { } = "node-move-differs", Failed;
    NotMoved { } = "node-move-none", Conflict;

    // Requests.
    NoRoute { path: Text } = "node-no-route", NotFound;
    NoMethod { path: Text } = "node-no-method", Usage;
    BadBody { why: Text } = "node-bad-body", Usage;
    BadParameter { name: Text, why: Text } = "node-bad-parameter", Usage;
    UnknownCountry { text: Text } = "node-unknown-country", Invalid;
    BodyTooLarge { most: Number } = "node-body-too-large", TooLarge;
    TooSlow { seconds: Number } = "node-too-slow", Failed;
    TooManyWatchers { most: Number } = "node-too-many-watchers", Conflict;

    /// A computed answer lacks its inputs. `missing` names the data that is missing.
    AnswerLacks { path: Text, missing: Text } = "node-answer-lacks", NotFound;
    /// An answer names no selectors, and its asker may be posing as somebody else.
    MayBeImpostor { peer: Text, ask: Text } = "node-may-be-impostor", Conflict;
    /// An answer names no selectors, and all those of its ask are optional or sensitive.
    NothingByDefault { ask: Text, selectors: Text } = "node-nothing-by-default", Usage;

    // Assistants and other callers.
    /// The request needs the passphrase, because an assistant is connected.
    AgentGate { } = "node-agent-gate", Locked;
    /// With this and the next two, an assistant could open the vault by itself.
    AgentUnprotected { } = "node-agent-unprotected", Conflict;
    AgentFile { } = "node-agent-file", Conflict;
    AgentKeyring { } = "node-agent-keyring", Conflict;
    /// The description of where a model runs is empty or too long.
    AgentWhere { most: Number } = "node-agent-where", Usage;
    /// The passphrase can't be removed while an assistant is connected.
    AgentKeepsPassphrase { } = "node-agent-keeps-passphrase", Conflict;
    /// The vault file belongs to another home.
    VaultSwapped { } = "node-vault-swapped", Damaged;
    /// Someone other than the node's owner called.
    OtherUser { } = "node-other-user", Declined;

    // A company's gateway.
    GatewayAddress { address: Text } = "node-gateway-address", Usage;
    GatewayPort { address: Text, why: Text } = "node-gateway-port", Conflict;
    GatewayNeedsTls { address: Text } = "node-gateway-needs-tls", Usage;
    /// `fault` names a [`TlsFault`].
    GatewayTls { path: Text, fault: Text } = "node-gateway-tls", Usage;
    /// The address for employees is not `HOST:PORT`, names no single address, or is not loopback
    /// behind a proxy.
    StaffAddress { address: Text } = "node-staff-bad-address", Usage;
    StaffPort { address: Text, why: Text } = "node-staff-port", Conflict;
    GatewayNoRoute { path: Text } = "node-gateway-no-route", NotFound;
    /// The node is locked, busy or stopping. `cause` is the id of that refusal.
    GatewayAway { cause: Text } = "node-gateway-away", Unreachable;
    /// `cause` is `down`, `no-gateway`, `no-answer`, `certificate`, `in-doubt` or `unknown`.
    ShardAway { shard: Number, cause: Text } = "node-gateway-shard-away", Unreachable;
    LacksScope { scope: Text } = "node-gateway-lacks-scope", Forbidden;
    /// The call is for a key that belongs to a system.
    NeedsSystem { } = "node-gateway-needs-system", Forbidden;
    /// With this and the next four, a call with an `Idempotency-Key` was not carried out.
    CallKeyReused { } = "node-gateway-call-reused", Conflict;
    CallUnderWay { } = "node-gateway-call-under-way", Conflict;
    CallAnswerLost { } = "node-gateway-call-answer-lost", Conflict;
    /// A repeated read might return data without its customer being notified.
    CallOutdated { } = "node-gateway-call-outdated", Conflict;
    TooManyCalls { } = "node-gateway-call-too-many", Conflict;
    BadWebhook { } = "node-gateway-bad-webhook", Usage;
    PrivateWebhook { } = "node-gateway-private-webhook", Usage;

    // The checkout of a web shop.
    NoCheckout { } = "node-checkout-none", NotFound;
    CheckoutBadPage { } = "node-checkout-bad-page", Usage;
    CheckoutOtherSite { host: Text, site: Text } = "node-checkout-other-site", Usage;
    CheckoutTooLong { days: Number } = "node-checkout-too-long", Usage;
    CheckoutNeedsApp { } = "node-checkout-needs-app", Usage;
    CheckoutNeedsRelay { } = "node-checkout-needs-relay", Usage;
    CheckoutOutdated { page: Text } = "node-checkout-outdated", Conflict;

    // Choosing and calling a relay.
    BadApp { } = "node-bad-app", Usage;
    CodeBeyondPhones { what: Text } = "node-code-beyond-phones", Usage;
    BadRelay { } = "node-relays-bad-address", Usage;
    /// It has no facts, since a proxy's address may hold a password.
    BadProxy { } = "node-relays-bad-proxy", Usage;
    /// `what` is `category`, `area`, or `both` if one of the two is missing.
    BadSelling { what: Text } = "node-relays-bad-selling", Usage;
    /// Selling needs a domain whose file names our key.
    SellerUnproven { } = "node-relays-needs-domain", Declined;
    /// The relay calls itself `own`, and takes no message that names it otherwise.
    RelayElsewhere { relay: Text, own: Text } = "node-relays-elsewhere", Conflict;
    /// An invitation names these relays, which are not ours, and the caller has not agreed to
    /// them.
    RelaysNotAgreed { relays: Text } = "node-relays-not-agreed", Declined;
    /// An inviter answered neither at its addresses nor at these relays.
    SilentAtRelays { relays: Text } = "node-relays-inviter-silent", Unreachable;
    /// A replaced code names mailboxes that are closed, so its company can't say that it is
    /// withdrawn.
    CodeSilentAtRelays { relays: Text } = "node-relays-code-silent", Unreachable;
    /// With this and `CodeNeedsRelay`, nobody answered, and the invitation or code names neither a
    /// public address nor a relay.
    InviterNeedsRelay { } = "node-relays-inviter-needs", Unreachable;
    /// With this and `CodeOnlyLoopback`, it names no address but its maker's loopback.
    InviterOnlyLoopback { } = "node-relays-inviter-closed", Unreachable;
    CodeOnlyLoopback { } = "node-relays-code-closed", Unreachable;
    /// A phone was given a code that names no relay.
    CodeNotForPhones { } = "node-relays-code-not-for-phones", Unreachable;
    CodeNeedsRelay { } = "node-relays-code-needs", Unreachable;
    RelayNotAllowed { relay: Text } = "node-relays-not-allowed", Declined;
    RelayUnreachable { relay: Text } = "node-relays-unreachable", Unreachable;
    /// Its facts are those of a [`crate::failed_path::FailedPath`].
    NotConnected { host: Text, kind: Word, cause: Word, via: Text, direct: Word }
        = "node-not-connected", Unreachable;
    NotARelay { relay: Text } = "node-relays-not-one", Unreachable;
    RelayLimit { relay: Text } = "node-relays-limit", Declined;
    RelayUnproven { relay: Text } = "node-relays-unproven", Declined;
    RelayBanned { relay: Text } = "node-relays-banned", Declined;
    /// The relay has no such mailbox, or does not carry that board.
    RelayLacks { relay: Text } = "node-relays-lacks", NotFound;
    RelayOver { relay: Text } = "node-relays-over", Expired;
    RelayRefused { relay: Text } = "node-relays-refused", Declined;
    RelayFailed { relay: Text } = "node-relays-failed", Failed;

    // Selling.
    OnlySellers { } = "node-offers-only-companies", Usage;
    /// No customer and no market has this quote request open.
    QuoteRequestNotOpen { id: Text } = "node-offers-quote-request-over", Expired;
    /// The categories of a quote and of its quote request.
    OtherCategory { offer: Text, quote_request: Text } = "node-offers-other-category", Usage;

    // Queries.
    BadQuery { why: Text } = "node-bad-query", Usage;
    QueryOnlyReads { } = "node-query-only-reads", Usage;
    /// A query ran out of time or memory.
    QueryTooLarge { } = "node-query-too-large", TooLarge;
    /// No payment names this payee.
    NeverPaid { name: Text } = "node-never-paid", NotFound;
    NoPaymentCategory { name: Text, known: Text } = "node-no-payment-category", Usage;
    BadTime { text: Text } = "node-bad-time", Usage;

    // Imports.
    ImportTooLarge { bytes: Number, most: Number } = "node-import-too-large", Invalid;
    ImportTooManyRecords { most: Number } = "node-import-too-many-records", Invalid;
    ImportItemTooLarge { item: Number, most: Number } = "node-import-item-too-large", Invalid;
    ImportDocumentTooLarge { bytes: Number, most: Number } = "node-import-document-too-large", Invalid;
    ImportTooManyColumns { columns: Number, most: Number }
        = "node-import-too-many-columns", Invalid;
    /// The format is unknown. `looks_like` names the apparent file type.
    ImportUnknown { looks_like: Text } = "node-import-unknown", Invalid;
    ImportNeedsKind { format: Text } = "node-import-needs-kind", Invalid;
    ImportNoHeader { line: Number, cell: Text } = "node-import-no-header", Invalid;
    /// A table can't be read without guessing. `topic` is the first uncertain point.
    ImportUnsure { topic: Text } = "node-import-unsure", Usage;
    ImportNoColumn { column: Text } = "node-import-no-column", Invalid;
    ImportBadMap { why: Text } = "node-import-bad-map", Usage;
    ImportBroken { line: Number, column: Number, fault: Text } = "node-import-broken", Invalid;
    ImportNewer { version: Text } = "node-import-newer", Invalid;
    /// The file has no records. `skip` is empty, or is the reason why the first item was skipped,
    /// whose facts are then added.
    ImportNothing { looks_like: Text, skip: Text } = "node-import-nothing", Invalid;
    /// The disk became full between two pages of an import.
    ImportCutShort { } = "node-import-cut-short", Failed;
    /// A company's file names its own records, or holds a reserved kind.
    ImportForeignExport { } = "node-import-foreign-export", Invalid;
    /// A company's file holds records that a grant would pass on.
    ImportWouldLeave { } = "node-import-would-leave", Invalid;
    /// A file would replace `changed` of the `known` values of a field, such as `now` by `then`.
    ImportContradicts { changed: Number, known: Number, field: Text, now: Text, then: Text }
        = "node-import-contradicts", Conflict;
    /// `count` payments of a file may be those that `file` has brought. The rest describes one.
    ImportMayRepeat { count: Number, file: Text, day: Text, payee: Text, amount: Text }
        = "node-import-may-repeat", Conflict;
    /// Reading a file was aborted. `cause` names an [`allod_platform::sandbox::Stopped`], and
    /// `file` may be empty.
    FileStopped { file: Text, cause: Text } = "node-file-stopped", Invalid;
    /// The system would not start or confine the process that reads files.
    ReaderNotStarted { } = "node-reader-not-started", Failed;
    NoOwnCard { cards: Number } = "node-no-own-card", Invalid;
    SeveralOwnCards { fits: Text } = "node-several-own-cards", Invalid;
    NoFolder { folder: Text } = "node-no-folder", NotFound;
    NoExampleStatement { file: Text } = "node-no-example-statement", Invalid;
    NotCollected { folder: Text } = "node-not-collected", NotFound;
    NotGivenUp { file: Text } = "node-not-given-up", NotFound;
    TooManyFolders { most: Number } = "node-too-many-folders", Conflict;

    // Mail accounts. None of these has a part of the password.
    /// `what` is `address`, `imap`, `smtp`, `user`, `password`, `ca` or `every`.
    BadMailAccount { what: Text } = "node-mail-bad-setting", Usage;
    NoMailAccount { mail_account: Text } = "node-mail-no-mail-account", NotFound;
    NoMailQuestion { id: Text } = "node-mail-no-question", NotFound;
    NoMailAccounts { } = "node-mail-no-mail-accounts", NotFound;
    SeveralMailAccounts { first: Text } = "node-mail-several", Usage;
    TooManyMailAccounts { most: Number } = "node-mail-too-many", Conflict;
    /// Neither the table of providers nor an autoconfig file names the servers of this address.
    MailServersUnknown { mail_account: Text } = "node-mail-servers-unknown", NotFound;
    MailNoSmtp { mail_account: Text } = "node-mail-no-smtp", Usage;
    MailNoPassword { mail_account: Text } = "node-mail-no-password", Conflict;
    MailLoginRefused { mail_account: Text, host: Text, said: Text } = "node-mail-login-refused", LoginRefused;
    /// The server refused a login, and its answer has no code that says why.
    MailLoginFailed { mail_account: Text, host: Text, said: Text } = "node-mail-login-failed", Rejected;
    MailBusy { host: Text, said: Text } = "node-mail-busy", Unreachable;
    MailNeedsOauth { mail_account: Text } = "node-mail-needs-oauth", NeedsOauth;
    MailUntrusted { mail_account: Text, host: Text } = "node-mail-untrusted", Untrusted;
    /// The server offers no TLS at this port.
    MailNoTls { mail_account: Text, host: Text } = "node-mail-no-tls", Untrusted;
    MailUnreachable { host: Text } = "node-mail-unreachable", Unreachable;
    /// The server does not follow the protocol, or exceeds a limit.
    MailMisbehaved { host: Text } = "node-mail-misbehaved", Unreachable;
    /// `said` holds the server's own words.
    MailRejected { host: Text, said: Text } = "node-mail-rejected", Rejected;
    /// A mail was sent to the server, and no answer came.
    MailOutcomeUnknown { host: Text } = "node-mail-outcome-unknown", Failed;

    // Quote requests, and choosing an offer.
    BadCategory { } = "node-quote-requests-bad-category", Usage;
    /// The area is malformed, or is missing and no country is known.
    BadArea { } = "node-quote-requests-bad-area", Usage;
    /// Each relay is under the domain of a peer.
    RelayOfPeer { relay: Text, peer: Text } = "node-quote-requests-relay-of-peer", Declined;
    /// Every relay refused a quote request. `problem` is `limit` or `refused`.
    QuoteRequestRefused { relay: Text, problem: Text } = "node-quote-requests-refused", Declined;
    PreviewChanged { } = "node-quote-requests-preview-changed", Conflict;
    OfferFitsSeveral { id: Text, quote_request: Text } = "node-quote-requests-fits-several", Usage;
    NotEligible { answer: Text, quote_request: Text } = "node-quote-requests-not-eligible", Declined;
    /// An offer asks for a path without a value. `how` is `typed` or `computed`.
    OfferAsksMissing { path: Text, how: Text } = "node-quote-requests-asks-missing", NotFound;
    /// No market lists the offer any longer.
    OfferGone { quote_request: Text } = "node-quote-requests-offer-gone", Expired;
    SellerDenied { domain: Text } = "node-quote-requests-seller-denied", Declined;
    SellerSilent { domain: Text } = "node-quote-requests-seller-silent", Unreachable;
    /// `why` is a word such as `declined` or `ended`.
    ChoiceFailed { from: Text, why: Text } = "node-quote-requests-choice-failed", Declined;
    NotBlocked { domain: Text } = "node-quote-requests-not-blocked", NotFound;

    // The register of companies.
    NoCompany { name: Text } = "node-no-company", NotFound;
    /// The name is ambiguous. `sort` is `both` for a company and a peer that were not merged, or
    /// else `peers`. The other fields hold ids to type instead.
    SeveralCompanies { name: Text, peer: Text, other: Text, fits: Text, sort: Text }
        = "node-several-companies", Usage;
    SameCompany { name: Text } = "node-same-company", Conflict;
    /// A person or an assistant can't be merged.
    MergesNoCompany { name: Text } = "node-merges-no-company", Usage;
    NotMerged { name: Text } = "node-not-merged", Conflict;
    NoCorrection { id: Text } = "node-no-correction", NotFound;
    NoPayment { id: Text } = "node-no-payment", NotFound;
    NoCategory { name: Text, known: Text } = "node-no-category", Usage;
    RenamesToAPeer { who: Text, name: Text } = "node-renames-to-a-peer", Conflict;
    /// `what` is `name`, `thing`, `email`, `address` or `web`.
    BadCompanyDetail { what: Text } = "node-bad-company-detail", Usage;
    /// A company stays in the register while its relationship runs.
    CompanyConnected { name: Text } = "node-company-connected", Conflict;
    /// `fault` names a [`crate::http_client::WebError`].
    ListNotFetched { from: Text, fault: Text } = "node-list-not-fetched", Unreachable;
    /// `fault` names a [`crate::http_client::WebError`].
    NotUnsubscribed { name: Text, host: Text, fault: Text }
        = "node-not-unsubscribed", Unreachable;
    /// The file is neither of the two public lists.
    NotAList { from: Text } = "node-not-a-list", Invalid;

    // An offer's file.
    /// The fields are those of `OfferError` in `allod-finance`.
    BadOffer { member: Text, fault: Text, detail: Text } = "node-bad-offer", Invalid;
    /// The text is no amount such as `620.00 EUR`.
    BadAmount { text: Text } = "node-bad-amount", Usage;

    // The mirror.
    /// `fault` names the part of the URL that is wrong.
    MirrorBadUrl { fault: Text } = "node-mirror-bad-url", Usage;
    /// `fault` names the kind of fault. `sqlstate` is the server's code, or empty.
    MirrorFailed { fault: Text, sqlstate: Text } = "node-mirror-failed", Unreachable;
    /// The database that the mirror would leave could not be emptied.
    MirrorNotEmptied { fault: Text, sqlstate: Text } = "node-mirror-not-emptied", Conflict;

    DocumentsNotJoined { } = "node-documents-not-joined", Invalid;
    /// The person has named all of a payment for other bills.
    PaymentUsedUp { } = "node-payment-used-up", Conflict;
    NotACurrency { text: Text } = "node-not-a-currency", Invalid;
    NotAnAccount { text: Text } = "node-not-an-account", Invalid;
    InvoiceOfOther { number: Text } = "node-invoice-of-other", Conflict;
    InvoiceExists { number: Text } = "node-invoice-exists", Conflict;

    // The originals of documents and answers.
    NotAPhoto { } = "node-not-a-photo", Invalid;
    /// `id` is that of the bill whose file it is.
    BillKnown { id: Text } = "node-bill-known", Conflict;
    NoFile { } = "node-no-file", NotFound;
    FileTooLarge { mebibytes: Number } = "node-file-too-large", TooLarge;
    /// No record names this file of an export.
    FileUnnamed { } = "node-file-unnamed", Invalid;

    // Backups.
    BackupUnderWay { } = "node-backup-under-way", Conflict;
    BackupNoRoom { home: Text } = "node-backup-no-room", Failed;
    BackupFolder { folder: Text, why: Text } = "node-backup-folder", Failed;
    NoBackup { path: Text } = "node-no-backup", Invalid;
    BackupNewer { path: Text, version: Number } = "node-backup-newer", Failed;
    BackupOlder { path: Text } = "node-backup-older", Failed;
    BackupDamaged { path: Text } = "node-backup-damaged", Damaged;
    BackupWrongPhrase { path: Text } = "node-backup-wrong-phrase", Locked;
    NoRelayBackup { relay: Text } = "node-no-relay-backup", NotFound;
    /// The relay's program is too old to keep backups.
    RelayKeepsNoBackups { relay: Text } = "node-relay-keeps-no-backups", Declined;
    RelayBackupTooLarge { relay: Text, mib: Number } = "node-relay-backup-too-large", TooLarge;
    /// A company's backup holds what its customers lend.
    RelayBackupOfCompany { } = "node-relay-backup-of-company", Usage;
    /// A company's backup was to be restored on a phone.
    CompanyOnPhone { } = "node-company-on-phone", Usage;
    SheetWithoutRelay { } = "node-sheet-without-relay", Usage;
    /// A lost device's loans were to be ended with this home's own sheet, or with a company's.
    NotAnotherDevice { } = "node-not-another-device", Usage;
    DevicesOfCompany { } = "node-devices-of-company", Usage;
    BackupUnread { path: Text, detail: Text } = "node-backup-unread", Failed;

    // Moving a home away. None of these has a part of the code.
    RelocationOfShard { } = "node-relocation-of-shard", Conflict;
    RelocationByLogin { } = "node-relocation-by-login", Forbidden;
    RelocationBadKey { } = "node-relocation-bad-key", Invalid;
    RelocationTooLarge { mib: Number } = "node-relocation-too-large", TooLarge;
    /// A limit of the relay keeps it from storing the copy today.
    RelocationOverLimit { relay: Text } = "node-relocation-over-limit", Declined;
    /// The home is staged, and its relay does not answer.
    RelocationStaged {} = "node-relocation-staged", Unreachable;
    /// Nothing shows that the staged home has lost its move, so it may be the only copy.
    RelocationNotLost {} = "node-relocation-not-lost", Conflict;
    /// The relay shows neither our copy nor an authentic mark.
    RelocationUndecided { relay: Text } = "node-relocation-undecided", Conflict;
    /// A move was to be cancelled after its file was made.
    RelocationByFile { } = "node-relocation-by-file", Conflict;
    /// A revocation was refused, since the new device may run.
    RelocationNotCancelled { } = "node-relocation-not-cancelled", Conflict;
    /// A home was to be erased although nothing shows that the new one runs.
    RelocationNotArrived { } = "node-relocation-not-arrived", Conflict;
    /// The home has moved away and is erased.
    HomeRelocated { home: Text } = "node-relocation-home-gone", NotFound;

    // Moving a home in.
    RelocationBadCode { } = "node-relocation-bad-code", Invalid;
    RelocationNotFound { relay: Text } = "node-relocation-not-found", NotFound;
    RelocationProxyUnusable { proxy: Text } = "node-relocation-proxy-unusable", Usage;
    RelocationProxyLogin { proxy: Text } = "node-relocation-proxy-login", Usage;
    /// Another device has taken the copy.
    RelocationUsed { } = "node-relocation-used", Conflict;
    RelocationCancelled { } = "node-relocation-cancelled", Declined;
    /// The relay has a newer copy than the staged one.
    RelocationOutdated { } = "node-relocation-outdated", Conflict;
    /// The relay shows neither the staged copy nor an authentic mark.
    RelocationUnconfirmed { relay: Text } = "node-relocation-unconfirmed", Conflict;
    /// The staged copy still waits at the relay.
    RelocationUnfinished { } = "node-relocation-unfinished", Conflict;
    /// Another home is staged here.
    RelocationOfAnother { } = "node-relocation-of-another", AlreadyExists;
    RelocationOfCompany { } = "node-relocation-of-company", Usage;
    RelocationNoFile { } = "node-relocation-no-file", Invalid;
    /// The file is sealed to a key that this device does not have.
    RelocationOtherKey { } = "node-relocation-other-key", Invalid;
    RelocationOtherVersion { } = "node-relocation-other-version", Failed;
    RelocationDamaged { } = "node-relocation-damaged", Damaged;
    RelocationUnread { detail: Text } = "node-relocation-unread", Failed;

    Internal { what: Text } = "node-internal", Failed;
}

impl NodeRefusal {
    /// The refusal of a home in the format with this number.
    #[must_use]
    pub const fn other_format(unsupported: Unsupported, version: u64) -> Self {
        match unsupported {
            Unsupported::Newer => Self::HomeNewer { version },
            Unsupported::Older => Self::HomeOlder {},
        }
    }

    /// The refusal for words that are not a recovery phrase.
    #[must_use]
    pub fn bad_phrase(error: PhraseError) -> Self {
        let (fault, number) = match error {
            PhraseError::WordCount { found } => ("word-count", found as u64),
            PhraseError::UnknownWord { position } => ("unknown-word", position as u64),
            PhraseError::Checksum => ("checksum", 0),
            PhraseError::TooLong => ("too-long", 0),
        };
        Self::BadPhrase {
            fault: fault.to_owned(),
            number,
        }
    }

    /// The refusal for a command that may or may not have taken effect.
    #[must_use]
    pub fn outcome_unknown(cause: UnknownOutcomeCause) -> Self {
        Self::OutcomeUnknown {
            cause: cause.as_str().to_owned(),
        }
    }
}

/// An error with all that is needed to show it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The id of its message in the catalogues.
    pub id: &'static str,
    pub code: Code,
    /// The named arguments of that message.
    pub facts: Vec<(&'static str, Fact)>,
    /// How a table was interpreted, as JSON, if it was refused because that needed a guess.
    pub table: Option<Box<serde_json::Value>>,
}

impl Failure {
    /// The failure for a file whose reading was aborted. `file` may be empty.
    #[must_use]
    pub fn from_stopped_reader(why: Stopped, file: &str) -> Self {
        match why {
            Stopped::NotStarted => NodeRefusal::ReaderNotStarted {}.into(),
            _ => NodeRefusal::FileStopped {
                file: file.to_owned(),
                cause: why.as_str().to_owned(),
            }
            .into(),
        }
    }

    /// A file or directory of the home could not be read or written.
    #[must_use]
    pub fn io(path: &std::path::Path, error: &dyn std::fmt::Display) -> Self {
        NodeRefusal::HomeIo {
            path: path.display().to_string(),
            detail: error.to_string(),
        }
        .into()
    }
}

impl From<Refusal> for Failure {
    fn from(refusal: Refusal) -> Self {
        Self {
            id: refusal.id(),
            code: refusal.code(),
            facts: refusal.facts(),
            table: None,
        }
    }
}

impl From<NodeRefusal> for Failure {
    fn from(refusal: NodeRefusal) -> Self {
        Self {
            id: refusal.id(),
            code: refusal.code(),
            facts: refusal.facts(),
            table: None,
        }
    }
}

impl From<UpgradeError> for Failure {
    fn from(error: UpgradeError) -> Self {
        match error {
            UpgradeError::Store(fault) => fault.into(),
            UpgradeError::Older => NodeRefusal::HomeOlder {}.into(),
        }
    }
}

impl From<StoreFault> for Failure {
    fn from(fault: StoreFault) -> Self {
        match fault {
            StoreFault::Damaged { detail } => NodeRefusal::StoreDamaged { detail }.into(),
            StoreFault::Full => Refusal::DiskFull {}.into(),
            StoreFault::Io { detail } => NodeRefusal::StoreIo { detail }.into(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_id_of_the_node_is_an_id_of_the_engine_or_used_twice() {
        let mut ids: Vec<_> = NodeRefusal::CASES
            .iter()
            .chain(Refusal::CASES)
            .map(|case| case.0)
            .collect();
        let count = ids.len();
        ids.sort_unstable();
        ids.dedup();
        assert_eq!(ids.len(), count);
        assert!(
            NodeRefusal::CASES
                .iter()
                .all(|case| case.0.starts_with("node-"))
        );
    }
}
