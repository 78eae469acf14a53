//! All limits of this crate, each with its reason. `docs/protocol/limits.md` §18 lists those of the
//! protocol.

use std::time::Duration;

/// Longest name of a kind or field: enough for a column header.
pub const NAME_MAX_BYTES: usize = 64;
/// Longest record id: enough for a UUID, a date with a counter, or a short title.
pub(crate) const RECORD_ID_MAX_BYTES: usize = 128;
/// Longest label by which sums are grouped, such as a meter or a payee. Banks' own labels end at
/// 140 letters.
pub const LABEL_MAX_BYTES: usize = 256;
/// Size of the values in one export page, not counting its last record. A giver chooses how large
/// records are.
pub const EXPORT_PAGE_MAX_BYTES: usize = 8 << 20;
/// Largest encoded value: enough for a scanned page as a JPEG.
pub const VALUE_MAX_BYTES: usize = 256 * 1024;
/// Largest entry, from header to payload: enough for the largest value, padded, and some smaller
/// ones.
pub const ENTRY_MAX_BYTES: usize = 512 * 1024;
/// Largest message between nodes: enough for the largest entry and some others.
pub(crate) const MESSAGE_MAX_BYTES: usize = 1024 * 1024;
/// Most fields in one record: enough for a row of a wide table.
pub const FIELDS_PER_RECORD_MAX: usize = 512;
/// Longest source of a field, such as a file name. A record's row holds one per field, and must fit
/// in a message.
pub const SOURCE_MAX_BYTES: usize = 256;
/// Most scalars in a list, or pairs in a map.
pub const ITEMS_PER_VALUE_MAX: usize = 1024;
/// Most held-back changes that an import lists: more than anybody reads.
pub const HELD_BACK_MAX: usize = 1_000;
/// Most new and changed records that an import lists. The others are only counted.
pub const IMPORT_LISTED_MAX: usize = 100;
/// Most tags that the plan of an import looks up in one step. In the store's order they take a few
/// milliseconds.
pub const IMPORT_LOOKUPS_MAX: usize = 6_000;
/// A large import spreads its writes over at least this many steps, so that none rewrites many
/// packs of a large home.
pub const IMPORT_STEPS_MIN: usize = 32;
/// Most records in one row of an import's notes, which are undone in one step.
pub const UNDONE_PER_STEP_MAX: usize = 500;
/// Most file names that are kept for one import.
pub const IMPORT_SOURCES_MAX: usize = 64;
/// Most writes in one step, so that commits stay short and others wait little.
pub const STEP_WRITES_MAX: usize = 1_000;
/// Most bytes written in one step. A single value of the largest size may exceed it.
pub const STEP_MAX_BYTES: usize = 256 * 1024;
/// Most selectors in one ask or grant.
pub const SELECTORS_MAX: usize = 256;
/// Most values of one column in the preview before lending: more than anybody reads.
pub const PREVIEW_MAX_VALUES: usize = 1_000;
/// Longest text that people write: a reason, a benefit, or why they decline.
pub const TEXT_MAX_BYTES: usize = 2_048;
/// Longest node name or petname.
pub const PETNAME_MAX_BYTES: usize = 64;
/// Most addresses that one peer may announce.
pub const ADDRESSES_MAX: usize = 8;
/// Longest address, as text.
pub const ADDRESS_MAX_BYTES: usize = 256;
/// Use reports sent to one peer before batching starts. Later ones are batched hourly until an hour
/// has none, so that frequent reads do not fill both logs.
pub(crate) const USED_REPORTS_AT_ONCE: u32 = 6;
/// Most pairings under way as the scanner, and as many as a person's inviter. Each costs a row and
/// two keys.
pub const PENDING_MAX: usize = 64;
/// Bytes of the largest card before it is sealed. A longer ask is left out of it.
pub const CARD_MAX_BYTES: usize = 14 * 1024;
/// Bytes of the largest sealed and signed card, so that it fits into one answer while pairing.
pub const FILED_CARD_MAX_BYTES: usize = 16_000;
/// Most texts of terms that one card accepts: that of its ask, and the company's sets.
pub const CARD_TERMS_MAX: usize = 17;
/// How long a card takes new customers, and stands for the company's acceptance of its terms. A
/// shop can be closed for a holiday of two weeks.
pub const CARD_LIFETIME: Duration = Duration::from_secs(14 * 86_400);
/// How long a regular checks in by a card. She needs no prekey, and her post then has another 30
/// days to arrive within [`CARD_RETENTION`].
pub const CARD_LIFETIME_FOR_REGULARS: Duration = Duration::from_secs(30 * 86_400);
/// How long a relay keeps a card, and a company stands by its preview. A check-in by an older
/// card is ignored.
pub const CARD_RETENTION: Duration = Duration::from_secs(60 * 86_400);
/// Bytes of the largest opening, as a post. It holds a header and a relayed message of the third
/// size of padding.
pub const OPENING_MAX_BYTES: usize = 64 * 1024;
/// How long after her tap at a checkout she can get its parcel code. The loan is then taken back.
pub const ORDER_PATIENCE: Duration = Duration::from_secs(30);
/// How long an opening may be unanswered before the customer is told to scan again. A company keeps
/// a replaced prekey for as long.
pub const OPENING_PATIENCE: Duration = Duration::from_secs(3 * 86_400);
/// The short numbers, which are easy to say at a counter.
pub const SHORT_NUMBERS: std::ops::RangeInclusive<u16> = 1_000..=9_999;
/// Most keys that a company proves in a card: its present one, and those that it replaced last.
pub const COMPANY_KEYS_MAX: usize = 4;
/// Most open invitations of a person.
pub const INVITATIONS_MAX: usize = 32;
/// Most open invitations of a company, and most pairings under way that began with one.
pub const COMPANY_INVITATIONS_MAX: usize = 10_000;
/// Most counter codes that are not withdrawn: one for each counter and each kind of letter.
pub const CODES_MAX: usize = 32;
/// The new mailboxes that a relay allows one address in a day, unless the caller has an allowance.
pub const MAILBOXES_A_DAY: u64 = 500;
/// Most open asks from one peer. More are refused, so that nobody can flood a person.
pub const OPEN_ASKS_MAX: usize = 32;
/// The longest number of an order, in bytes. A UUID fits.
pub const ORDER_NUMBER_MAX_BYTES: usize = 40;
/// The most orders for which a shop asks a customer because of one parcel code.
pub const PARCEL_ASKS_MAX: usize = 32;
/// The most of those asks that she has not lent for, so that a thief of her code can't pester her.
pub const PARCEL_UNLENT_ASKS_MAX: usize = 3;
/// Most recipients of one purpose, ask or grant. A person has to read them all before consenting.
pub const RECIPIENTS_MAX: usize = 8;
/// Most selectors that one recipient gets.
pub const RECIPIENT_SELECTORS_MAX: usize = 32;
/// Most entries in one sync message, whatever their size.
pub const ENTRIES_PER_SYNC_MAX: usize = 256;
/// Most cells in one `Cells` entry.
pub(crate) const CELLS_PER_ENTRY_MAX: usize = 1_000;
/// Most cases of one type and direction that survive a restore, since one entry must list them all.
/// The rest end.
pub const STATED_MAX: usize = 1_024;
/// Most selectors in those cases together.
pub(crate) const STATED_SELECTORS_MAX: usize = 16_384;
/// Most cases of all types in one statement. With the selectors of both sides they still fit in one
/// entry.
pub(crate) const STATED_IN_ALL_MAX: usize = 8_192;
/// Most extras on one body.
pub(crate) const EXTRAS_MAX: usize = 32;
/// Most parts of one parcel: about three million values.
pub(crate) const PARTS_MAX: u32 = 16_384;
/// Most systems of one company. All are read for each purge.
pub(crate) const SYSTEMS_MAX: usize = 32;
/// Most kinds in each list of a system's part of an answer. The lists of all systems must fit in
/// one entry.
pub const PART_KINDS_MAX: usize = 32;
/// Longest reason for which a system keeps records: a line or two.
pub const PART_GROUND_MAX_BYTES: usize = 256;
/// Most kinds in a node's list of capabilities: ten times as many as exist.
pub(crate) const CAPABILITY_KINDS_MAX: usize = 256;
/// Most entries of one peer that wait for an update. They are applied in one step, like those of
/// one message.
pub(crate) const BACKLOG_MAX: usize = ENTRIES_PER_SYNC_MAX;
/// Total size of the payloads in one peer's backlog.
pub(crate) const BACKLOG_MAX_BYTES: u64 = MESSAGE_MAX_BYTES as u64;
/// Longest reason for a read, or label of an account: one line.
pub const SHORT_TEXT_MAX_BYTES: usize = 128;
/// Longest domain name, as in DNS.
pub(crate) const DOMAIN_MAX_BYTES: usize = 253;
/// Most clauses in one set of terms, and most codes of accepted terms: more than anybody reads.
pub(crate) const CLAUSES_MAX: usize = 64;
/// Most languages of one clause: enough for those of the European Union.
pub const LANGUAGES_MAX: usize = 32;
/// The highest epoch, so that a peer cannot overflow the counter by stating a large one.
pub const EPOCH_MAX: u32 = 1 << 31;
/// How many restores a peer may make beyond one per [`REKEY_EVERY`] since the pairing.
pub const RESTORES_AHEAD_MAX: u64 = 8;
/// Size of the read cache of grants and keys: about 30,000 peers, or 75,000 single fields.
pub(crate) const READ_CACHE_MAX_BYTES: usize = 32 * 1024 * 1024;
/// Most live sessions in memory. Beyond them the least recently used one is dropped with its
/// connection.
pub const SESSIONS_MAX: usize = 448;
/// Most sessions that a company keeps once they are idle. The rest up to [`SESSIONS_MAX`] is for
/// those who pair or call while others are being dismissed.
pub const IDLE_SESSIONS_MAX: usize = 384;
/// Most sessions of peers whose pairing is not confirmed yet. They fit beside the sessions that a
/// company keeps.
pub const PENDING_SESSIONS_MAX: usize = SESSIONS_MAX - IDLE_SESSIONS_MAX;
/// The longest time that a dismissed customer stays away, if a quarter of its lease is not shorter.
pub const VISIT_WITHIN: Duration = Duration::from_secs(6 * 3_600);
/// How long a person stays in contact with a company after she has paired with it or written to it,
/// since it may answer.
pub const REST_AFTER: Duration = Duration::from_secs(3_600);
/// The longest time between her calls to a resting company that can leave her a post. A restored
/// company can't, and waits for this call.
pub const CALL_MONTHLY: Duration = Duration::from_secs(30 * 86_400);
/// The same if they share no relay. A warning of her backup's thief must reach her within his pause
/// of 72 hours.
pub const CALL_DAILY: Duration = Duration::from_secs(86_400);
/// Most customers of a company that reseals a bucket at once. Each revocation reseals the rows of a
/// 128th of them.
pub const RESEALED_AT_ONCE_MAX: u64 = 1_000;
/// How often a larger company may reseal each bucket.
pub const RESEAL_ROUND: Duration = Duration::from_secs(86_400);

/// The time a pairing may stay unconfirmed.
pub(crate) const PENDING_LIFETIME: Duration = Duration::from_secs(600);
/// The same once our person has confirmed, so that the pairing survives a laptop that stays closed
/// for weeks.
pub(crate) const CONFIRMED_PENDING_LIFETIME: Duration = Duration::from_secs(30 * 86_400);
/// Default lifetime of an invitation.
pub const INVITATION_LIFETIME: Duration = Duration::from_secs(120);
/// Longest lifetime of an invitation.
pub const INVITATION_LIFETIME_MAX: Duration = Duration::from_secs(3_600);
/// How long accepting an invitation, or fetching a card, may take on a bad line. Connecting and each
/// request have half a minute.
pub const ACCEPT_WITHIN: Duration = Duration::from_secs(180);
/// The longest grant that an ask can name by its duration: a hundred years, so that its end is a
/// date that can be shown.
pub const GRANT_DURATION_MAX: Duration = Duration::from_secs(36_525 * 86_400);
/// The default lease of a computer's grant in mode follow. It outlasts a holiday.
pub const LEASE_DEFAULT: Duration = Duration::from_secs(30 * 86_400);
/// The shortest lease: shorter ones would end between two syncs.
pub const LEASE_MIN: Duration = Duration::from_secs(10);
/// The longest lease. It bounds how long an honest node that is cut off can read after a
/// revocation.
pub const LEASE_MAX: Duration = Duration::from_secs(90 * 86_400);
/// The most records of one kind that a step names in events. It is a sixteenth of the events that a
/// node retains, and reading more of them one by one is slower than reading them in pages.
pub const RECORD_EVENTS_MAX: usize = 64;
/// How far ahead of our clock a signed time may lie.
pub(crate) const CLOCK_AHEAD_MAX: Duration = Duration::from_secs(120);
/// How often a lender is asked for a new head while its heads are ahead of our clock. Reads work
/// again this soon after a clock is corrected.
pub(crate) const HEAD_REQUEST_INTERVAL: Duration = Duration::from_secs(600);
/// The age at which keys are reported as old: a whole rotation was missed.
pub(crate) const KEYS_OLD_AFTER: Duration = Duration::from_secs(60 * 86_400);
/// How long a peer's false acknowledgement is reported.
pub(crate) const FALSE_CLAIM_SHOWN_FOR: Duration = Duration::from_secs(30 * 86_400);
/// What one peer's entries may write while the disk is nearly full: about twenty revocations.
pub(crate) const QUOTA_BYTES: u64 = 32 * 1024;
/// The quota of all peers together in one run: an eighth of the smallest reserve that is kept for
/// the owner.
pub(crate) const ALL_QUOTAS_BYTES: u64 = 2 * 1024 * 1024;
/// The first part of each peer's quota, which others can't use up: two revocations.
pub(crate) const QUOTA_RESERVED_BYTES: u64 = 4 * 1024;
/// What one peer may make us store of each of its grants, asks, requests, spare keys and use
/// reports, ended ones included. It holds about 3,000 grants of an address, and loads in a few
/// hundredths of a second.
pub const PEER_BUDGET_BYTES: u64 = 4 << 20;
/// The size of one customer's log at a company. A million lent values take about 150 MB.
pub(crate) const CUSTOMER_LOG_BYTES: u64 = 256 << 20;
/// The size of one peer's log at a person. It holds the largest answer to a rights request.
pub(crate) const PEER_LOG_BYTES: u64 = 4 << 30;
/// The size of one peer's log on a phone, which holds its whole home in memory. Its growth allows a
/// report of uses every hour and a few invoices a month.
pub const PHONE_LOG_BYTES: u64 = 16 << 20;
/// Each of these budgets grows by this fraction in every [`REKEY_EVERY`] since the pairing, so that
/// none ends an old relationship. A rule that lends every day as often as it may uses about that
/// much.
pub(crate) const BUDGET_GROWTH: u64 = 8;
/// What a read or a write of a row may have before it counts as heavy work. Packs and usual rows
/// stay below it.
pub(crate) const LIGHT_ROWS_BYTES: usize = 8 * 1024;
/// The heavy work after which the rest of a message's entries wait to be resent.
pub(crate) const MESSAGE_HEAVY_BYTES: usize = 2 << 20;
/// The number of rows written after which the rest of a message's entries wait to be resent.
pub(crate) const MESSAGE_WRITES_MAX: usize = 16_384;
/// Most assistants in one home. Each has an engine in memory and a socket.
pub(crate) const AGENTS_MAX: usize = 16;
/// The duration of a grant to an assistant unless the person names an end: enough for one task.
pub const AGENT_GRANT_DURATION: Duration = Duration::from_secs(3_600);
/// The longest grant to an assistant.
pub const AGENT_GRANT_DURATION_MAX: Duration = Duration::from_secs(86_400);
/// Live reads an hour under one reference grant.
pub const READS_PER_HOUR: u32 = 60;
/// Most queued answers to live reads under one grant: twice the reader's hourly limit.
pub(crate) const UNFETCHED_ANSWERS_MAX: usize = 2 * READS_PER_HOUR as usize;
/// The longest delay of a use report, unless reports are being batched.
pub const USED_REPORT_EVERY: Duration = Duration::from_secs(2);
/// How often keys between two nodes are renewed.
pub(crate) const REKEY_EVERY: Duration = Duration::from_secs(30 * 86_400);
/// How many key rotations a peer may start beyond one per [`REKEY_EVERY`] since the pairing, since
/// its clock may jump. Further ones wait.
pub(crate) const REKEYS_AHEAD_MAX: u64 = 8;
/// Hints trigger at most one sync per relationship in this time.
pub(crate) const HINT_EVERY: Duration = Duration::from_secs(60);
/// How long a restored person waits until she is believed. Her former device has a long weekend to
/// contest that.
pub const RESTORE_PAUSE: Duration = Duration::from_secs(72 * 3_600);
/// The longest wait between two checks for a restore's key. It leaves time to believe a company
/// within ten minutes.
pub const RESTORE_KEY_POLL_MAX: Duration = Duration::from_secs(360);
/// Most keys of restores that a company's file names. They fill less than two thirds of it.
pub const RESTORE_KEYS_MAX: usize = 128;
/// How long the keys that a peer's restore replaced are kept.
pub const FORMER_KEYS_RETENTION: Duration = Duration::from_secs(30 * 86_400);
/// Most replaced homes of one peer whose keys are kept. A hello may cost a handshake for each.
pub(crate) const FORMER_HOMES_MAX: usize = 8;
/// A backup older than this needs a person's approval. Thirteen months let a yearly backup pass.
pub const BACKUP_AGE_MAX: Duration = Duration::from_secs(396 * 86_400);
/// How long a claim to be a restored peer lasts without being repeated, and a yes without its
/// claim.
pub const CLAIM_LIFETIME: Duration = Duration::from_secs(30 * 86_400);
/// Most claims that are stored for one peer. A yes also reaches one that others have pushed out.
pub const CLAIMS_MAX: usize = 4;
/// A peer is notified at most this often that a second node claims its identity.
pub(crate) const RIVAL_NOTICE_INTERVAL: Duration = Duration::from_secs(86_400);
/// How long a request, its answer or an agreement is kept as proof after the last entry about it:
/// five years, the usual limitation period.
pub const PROOF_RETENTION: Duration = Duration::from_secs(1_827 * 86_400);

/// The most relays that a node uses, and the most mailboxes that a quote request, an offer or an
/// invitation names.
pub const RELAYS_MAX: usize = 3;
/// The most mailboxes of one side of a relationship: at its own relays, and at those that the
/// invitation named.
pub const PEER_MAILBOXES_MAX: usize = 2 * RELAYS_MAX;
/// Longest address of a relay. Three of them must fit into a quote request.
pub const RELAY_URL_MAX_BYTES: usize = 100;
/// Largest post at a relay: a frame that holds a whole message of a session.
pub const POST_MAX_BYTES: usize = MESSAGE_MAX_BYTES + 8 * 1_024;
/// Total size of the entries in one relayed message. It fits [`RELAYED_AHEAD_MAX_BYTES`], one more
/// entry of the largest size, and an entry that ends a grant.
pub(crate) const RELAYED_MAX_BYTES: usize = 768 * 1024;
/// The largest post that a full relay still keeps in a mailbox.
pub const RELAYED_SMALL_BYTES: usize = 32 * 1024;
/// The plaintext of a recall, about 500 grants of an address. Its padding makes it 16 KiB, so its
/// post is a small one.
pub const RECALL_MAX_BYTES: usize = 16_000;
/// The last sweeps of its own that a lender names in a grant. An earlier one has long arrived or
/// expired.
pub const SWEEPS_NAMED_MAX: usize = 8;
/// The sweeps of a lender that a holder knows by their ids. It knows earlier ones by their time.
pub(crate) const SWEEPS_REMEMBERED_MAX: usize = 32;
/// How long revocations also go to a mailbox that the peer no longer lists: the longest lease.
pub(crate) const FORMER_MAILBOXES_RETENTION: Duration = LEASE_MAX;
/// Most such mailboxes of one peer: those of two lists.
pub(crate) const FORMER_MAILBOXES_MAX: usize = 2 * PEER_MAILBOXES_MAX;
/// No more entries of values are written for an offline peer once this many entries wait for it.
pub const RELAYED_AHEAD_MAX: u64 = 64;
/// Like [`RELAYED_AHEAD_MAX`], for the total size of the waiting entries.
pub(crate) const RELAYED_AHEAD_MAX_BYTES: usize = 192 * 1024;
/// The messages that we write to one peer in a day.
pub const MESSAGES_SENT_A_DAY: u32 = 50;
/// Our messages that wait for one peer. With [`RELAYED_AHEAD_MAX`] they leave room for values and
/// for a revocation.
pub const MESSAGES_WAITING_MAX: usize = 20;
/// A peer's messages that are stored or answered in a day. An honest one stays below: what waited,
/// and two of its days.
pub const MESSAGES_RECEIVED_A_DAY: u32 = 200;
/// The most devices that are linked or wait to be.
pub const DEVICES_MAX: usize = 8;
/// The encoded size of the grants that a device lists to another. That is about 800 grants of an
/// address.
pub const DEVICE_GRANTS_MAX_BYTES: usize = 96 * 1024;
/// A longer detail, such as a name or a street, is not offered to another device.
pub const DEVICE_DETAIL_MAX_BYTES: usize = 256;
/// The size of every posted quote request.
pub const QUOTE_REQUEST_BYTES: usize = 2_048;
/// The most computed answers in a quote request.
pub const QUOTE_REQUEST_ANSWERS_MAX: usize = 3;
/// The sentence of a quote request.
pub const QUOTE_REQUEST_SENTENCE_MAX_BYTES: usize = 400;
/// How long a quote request stays open at most, not counting the rest of its last day.
pub const QUOTE_REQUEST_LIFETIME_MAX: Duration = Duration::from_secs(30 * 86_400);
/// A posted offer, with its seller's keys and signature.
pub const OFFER_MAX_BYTES: usize = 6_144;
/// Largest offer, without its seller's keys and signature.
pub const OFFER_CONTENT_MAX_BYTES: usize = 4_096;
/// Most areas, rates, criteria, facts, requested fields or terms of one offer.
pub const OFFER_ITEMS_MAX: usize = 32;
/// How long an offer is valid at most.
pub const OFFER_LIFETIME_MAX: Duration = Duration::from_secs(366 * 86_400);
/// The most quotes that one seller makes for one quote request.
pub const QUOTES_PER_SELLER_MAX: usize = 3;
/// The size of every posted quote.
pub const QUOTE_BYTES: usize = 8_192;
/// The size of every posted choice.
pub const CHOICE_BYTES: usize = 4_096;
