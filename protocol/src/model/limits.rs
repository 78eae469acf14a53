//! Every cap of this crate: name, value, unit, and why.

use std::time::Duration;

/// Kind and field names: what fits a column header. Bytes.
pub const NAME_MAX_BYTES: usize = 64;
/// Record ids: a UUID, a date and a counter, or a short title fit. Bytes.
pub const RECORD_ID_MAX_BYTES: usize = 128;
/// A text by which sums are grouped, such as a meter or a payee. Banks' own labels end at 140 letters. Bytes.
pub const LABEL_MAX_BYTES: usize = 256;
/// Values that one page of whole records holds, beyond its last record. A giver chooses how large records are. Bytes.
pub const EXPORT_PAGE_MAX_BYTES: usize = 8 << 20;
/// One value: a scanned page as a JPEG, not a film. Bytes of its encoding.
pub const VALUE_MAX_BYTES: usize = 256 * 1024;
/// One entry, header to payload: one value of the largest size, padded, and its neighbours. Bytes.
pub const ENTRY_MAX_BYTES: usize = 512 * 1024;
/// One message between nodes: one entry of the largest size and room for others. Bytes.
pub const MESSAGE_MAX_BYTES: usize = 1024 * 1024;
/// Fields in one record: a row of a wide table. Count.
pub const FIELDS_PER_RECORD_MAX: usize = 512;
/// Where a field came from: a file's name. A record's row holds it once a field, and is below a message's cap. Bytes.
pub const SOURCE_MAX_BYTES: usize = 256;
/// Scalars in a list or pairs in a map. Count.
pub const ITEMS_PER_VALUE_MAX: usize = 1024;
/// Held-back changes that an import lists: more than anybody reads. Count.
pub const HELD_BACK_MAX: usize = 1_000;
/// Files of one import that are named. Count.
pub const IMPORT_SOURCES_MAX: usize = 64;
/// Writes in one step: a commit stays short, so that others wait little. Count.
pub const STEP_WRITES_MAX: usize = 1_000;
/// Bytes in one step; one value of the largest size may exceed it, alone. Bytes.
pub const STEP_MAX_BYTES: usize = 256 * 1024;
/// Selectors in one ask or grant. Count.
pub const SELECTORS_MAX: usize = 256;
/// Values of one column that are shown before it is lent: more than anybody reads. Count.
pub const PREVIEW_MAX_VALUES: usize = 1_000;
/// Texts that people write: reason, benefit, decline. Bytes.
pub const TEXT_MAX_BYTES: usize = 2_048;
/// Names of nodes and petnames. Bytes.
pub const PETNAME_MAX_BYTES: usize = 64;
/// Addresses that one peer may tell. Count.
pub const ADDRESSES_MAX: usize = 8;
/// One address as text. Bytes.
pub const ADDRESS_MAX_BYTES: usize = 256;
/// Use reports that go to one peer at once. Later ones are batched hourly until an hour has none, so that frequent reads do not fill both logs.
/// Count.
pub const USED_REPORTS_AT_ONCE: u32 = 6;
/// Relationships that are pending at once: each costs a row and two keys. Count.
pub const PENDING_MAX: usize = 64;
/// Invitations that are open at once. Count.
pub const INVITATIONS_MAX: usize = 32;
/// Asks of one peer that are open at once: more are refused, so that nobody floods a person. Count.
pub const OPEN_ASKS_MAX: usize = 32;
/// Entries in one sync message, whatever their size. Count.
pub const ENTRIES_PER_SYNC_MAX: usize = 256;
/// Cells in one `Cells` entry. Count.
pub const CELLS_PER_ENTRY_MAX: usize = 1_000;
/// Cases of one type and direction that survive a restore, since one entry must state them all. The rest end. Count.
pub const STATED_MAX: usize = 1_024;
/// Selectors of these in all. Count.
pub const STATED_SELECTORS_MAX: usize = 16_384;
/// Cases of all types in one statement: with the selectors of both sides they still fit one entry. Count.
pub const STATED_IN_ALL_MAX: usize = 8_192;
/// Extras on one body. Count.
pub const EXTRAS_MAX: usize = 32;
/// Parts of one parcel: some three million values. Count.
pub const PARTS_MAX: u32 = 16_384;
/// Kinds in the list of what a node reads: ten times as many as exist. Count.
pub const SPOKEN_KINDS_MAX: usize = 256;
/// Entries of one peer that wait for an update. They are acted upon in one step, so they are as many as one message holds. Count.
pub const BACKLOG_MAX: usize = ENTRIES_PER_SYNC_MAX;
/// The payloads of these together. Bytes.
pub const BACKLOG_MAX_BYTES: u64 = MESSAGE_MAX_BYTES as u64;
/// The reason for a read, or the label of an account: one line. Bytes.
pub const SHORT_TEXT_MAX_BYTES: usize = 128;
/// A domain name, as in DNS. Bytes.
pub const DOMAIN_MAX_BYTES: usize = 253;
/// Clauses in one set of terms, and codes of accepted terms: more than anybody reads. Count.
pub const CLAUSES_MAX: usize = 64;
/// Languages of one clause: those of the European Union fit. Count.
pub const LANGUAGES_MAX: usize = 32;
/// The highest epoch, so that a peer cannot overflow the counter by stating a large one. Count.
pub const EPOCH_MAX: u32 = 1 << 31;
/// Times that a peer may begin anew beyond one in [`REKEY_EVERY`] since the pairing. Count.
pub const RESTORES_AHEAD_MAX: u64 = 8;
/// The read cache of grants and keys: some 30,000 peers, or 75,000 single fields. Bytes.
pub const READ_CACHE_MAX_BYTES: usize = 32 * 1024 * 1024;
/// Live sessions kept in memory; the longest unused is dropped, with its connection: a vendor has more customers than there are connections, and each
/// has to be heard some time. Count.
pub const SESSIONS_MAX: usize = 448;

/// The time a pairing may stay unconfirmed.
pub const PENDING_LIFETIME: Duration = Duration::from_secs(600);
/// The same once our person has confirmed, so that the pairing survives a laptop that stays closed for weeks.
pub const UNHEARD_LIFETIME: Duration = Duration::from_secs(30 * 86_400);
/// How long an invitation is good unless told otherwise.
pub const INVITATION_LIFETIME: Duration = Duration::from_secs(120);
/// The longest that an invitation may be good.
pub const INVITATION_LIFETIME_MAX: Duration = Duration::from_secs(3_600);
/// The lease of a follow grant unless told otherwise.
pub const LEASE_DEFAULT: Duration = Duration::from_secs(7 * 86_400);
/// The shortest lease: shorter ones would end between two syncs.
pub const LEASE_MIN: Duration = Duration::from_secs(10);
/// The longest lease: what a revocation may at most have to wait for at an honest node that is cut off.
pub const LEASE_MAX: Duration = Duration::from_secs(90 * 86_400);
/// How far ahead of our clock a signed time may lie.
pub const CLOCK_AHEAD_MAX: Duration = Duration::from_secs(120);
/// How often a lender is asked for a new head while its heads lie ahead of our clock: reads work this soon after a clock is set right.
pub const HEAD_ASKED_EVERY: Duration = Duration::from_secs(600);
/// The age from which keys are reported: one change was missed altogether.
pub const KEYS_OLD_AFTER: Duration = Duration::from_secs(60 * 86_400);
/// How long a peer's false acknowledgement is reported.
pub const FALSE_CLAIM_SHOWN_FOR: Duration = Duration::from_secs(30 * 86_400);
/// What one peer's entries may write while the disk is nearly full: some twenty revocations. Bytes.
pub const QUOTA_BYTES: u64 = 32 * 1024;
/// The same for all peers together, in one run: an eighth of the least that is kept for the owner. Bytes.
pub const ALL_QUOTAS_BYTES: u64 = 2 * 1024 * 1024;
/// Assistants of one home: each has an engine in memory and a socket. Count.
pub const AGENTS_MAX: usize = 16;
/// The longest loan to an assistant unless the person names an end: enough for one task.
pub const AGENT_LOAN: Duration = Duration::from_secs(3_600);
/// The longest loan to an assistant.
pub const AGENT_LOAN_MAX: Duration = Duration::from_secs(86_400);
/// Live reads an hour under one reference grant.
pub const READS_PER_HOUR: u32 = 60;
/// Answers to live reads under one grant that are queued for their reader: twice what it may ask for in an hour. Count.
pub const UNFETCHED_ANSWERS_MAX: usize = 2 * READS_PER_HOUR as usize;
/// The longest delay of a use report, unless reports are being batched.
pub const USED_REPORT_EVERY: Duration = Duration::from_secs(2);
/// How often keys between two nodes are renewed.
pub const REKEY_EVERY: Duration = Duration::from_secs(30 * 86_400);
/// Changes of keys that a peer may begin beyond one in [`REKEY_EVERY`] since the pairing: its clock may leap now and then. Those over it wait.
/// Count.
pub const REKEYS_AHEAD_MAX: u64 = 8;
/// One sync per relationship follows from hints in this time.
pub const HINT_EVERY: Duration = Duration::from_secs(60);
/// How long a peer that began anew gets no values: the true owner's node has a long weekend to show up.
pub const RESTORE_PAUSE: Duration = Duration::from_secs(72 * 3_600);
/// How long the keys that a peer's restore replaced are kept.
pub const FORMER_KEYS_KEPT: Duration = Duration::from_secs(30 * 86_400);
/// Replaced homes of one peer whose keys are kept: a hello may cost a handshake for each. Count.
pub const FORMER_HOMES_MAX: usize = 8;
/// An older backup needs a person's yes. Thirteen months let a yearly backup pass.
pub const BACKUP_AGE_MAX: Duration = Duration::from_secs(396 * 86_400);
/// How long an offer that waits for a yes keeps others out after it was last repeated. A running node repeats it every five minutes.
pub const OFFER_KEEPS_ITS_PLACE: Duration = Duration::from_secs(3_600);
/// A peer is told of a second node in its name at most this often.
pub const RIVAL_TOLD_EVERY: Duration = Duration::from_secs(86_400);
/// How long a request, its answer or an agreement stays as proof after the last word on it: five years, the usual limitation period.
pub const PROOF_KEPT: Duration = Duration::from_secs(1_827 * 86_400);
