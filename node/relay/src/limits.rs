//! Every bound of a relay. An address is one IPv4 address or one IPv6 /56.
//!
//! A single customer can get a whole IPv6 /48. All its addresses together get [`NETWORK_FACTOR`]
//! times what one address gets in a day or a minute, and [`NETWORK_SHARES`] bounds them at each
//! moment.

use std::time::Duration;

use allod_protocol::model::limits::{self, LEASE_MAX, QUOTES_PER_SELLER_MAX, RELAYED_SMALL_BYTES};
use allod_runtime::relay::json::BACKUP_MAX_BYTES;

/// A bound that a refusal names, and that `GET /v1/relay` lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limit {
    /// The name in refusals, in `GET /v1/relay` and in the metrics.
    pub name: &'static str,
    /// The largest amount that is allowed.
    pub max: u64,
}

/// What the operator has given to a company's key. It raises the limits that a busy shop reaches,
/// for that company alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Allowance {
    /// The customers who have a mailbox of the company here, over all its shards.
    pub customers: u32,
}

impl Allowance {
    /// A limit as it applies to the company. It can open all its mailboxes again in one day.
    pub(crate) fn raise(self, limit: Limit) -> Limit {
        let customers = u64::from(self.customers);
        let factor = customers.div_ceil(MAILBOXES_A_DAY.max).max(1);
        let max = if limit == WATCHED_MAILBOXES {
            // A shard that has restarted has two readers for a while.
            2 * customers + WATCHED_MAILBOXES.max / SHARES
        } else if limit == OPENINGS_A_MAILBOX {
            // Each post to a full mailbox counts them all.
            limit.max * factor.min(16)
        } else if RAISED.contains(&limit) {
            limit.max * factor
        } else {
            limit.max
        };
        Limit { max, ..limit }
    }
}

/// The limits that an allowance multiplies. They grow together, so that frames never use up what
/// revocations need.
const RAISED: [Limit; 11] = [
    MAILBOXES_A_DAY,
    COUNTERS_A_DAY,
    BYTES_A_DAY,
    FRAME_BYTES_A_DAY,
    PAIRING_FRAMES_A_DAY,
    READ_BYTES_A_MINUTE,
    VISITOR_MAILBOXES_A_DAY,
    VISITOR_BYTES_A_DAY,
    CARDS_A_DAY,
    OPENING_MAILBOXES_A_DAY,
    OPENINGS_A_DAY,
];

macro_rules! listed {
    ($($(#[$doc:meta])* $constant:ident: $name:literal = $most:expr;)+) => {
        $($(#[$doc])* pub const $constant: Limit = Limit { name: $name, max: $most };)+
        /// All of them, as they are without an allowance.
        pub const LISTED: &[Limit] = &[$($constant),+];
    };
}

listed! {
    /// New quote requests of one address in one UTC day.
    QUOTE_REQUESTS_A_DAY: "quote_requests_a_day" = 20;
    /// New choices of one address in one UTC day.
    CHOICES_A_DAY: "choices_a_day" = 100;
    /// New mailboxes of one address in one UTC day.
    MAILBOXES_A_DAY: "mailboxes_a_day" = limits::MAILBOXES_A_DAY;
    /// The bytes that one address posts in one UTC day.
    BYTES_A_DAY: "bytes_a_day" = 256 << 20;
    /// The frames among them. Others can make a node answer frames, and must not use up what its
    /// revocations need.
    FRAME_BYTES_A_DAY: "frame_bytes_a_day" = 192 << 20;
    /// The short frames of one address to one mailbox, in one minute and in one UTC day. Each costs
    /// the mailbox's owner an answer, and only the relay can tell callers apart. A link that is
    /// pinged all day needs about 4,000.
    SHORT_FRAMES_A_MINUTE: "short_frames_a_minute" = 120;
    SHORT_FRAMES_A_DAY: "short_frames_a_day" = 8_000;
    /// The pairing requests among the frames of one address to one mailbox in one UTC day. A
    /// pairing has four at most.
    PAIRING_FRAMES_A_DAY: "pairing_frames_a_day" = 200;
    /// The new counters of one address in one UTC day. Each has an address's limits of its own.
    COUNTERS_A_DAY: "counters_a_day" = 2;
    /// The mailboxes that one address opens for calls at one counter in one UTC day, beyond its
    /// own. Each pairing request may come over a new link.
    VISITOR_MAILBOXES_A_DAY: "visitor_mailboxes_a_day" = PAIRING_FRAMES_A_DAY.max;
    /// One counter's answers to one address in one UTC day, with that address's frames to it beyond
    /// its own limits. It is more than a node sends one peer in a day.
    VISITOR_BYTES_A_DAY: "visitor_bytes_a_day" = 64 << 20;
    /// The new cards of one address in one UTC day, and again those that expire within a day, as an
    /// invitation's does.
    CARDS_A_DAY: "cards_a_day" = 1_000;
    /// The filings of one card in one UTC day beyond its sender's limits or in a full relay, and
    /// again its withdrawals. A company files each card every hour.
    SPARE_FILINGS_A_DAY: "spare_filings_a_day" = 64;
    /// The mailboxes that one address lets take openings in one UTC day. Nobody's bytes pay for
    /// openings, and this many full ones hold as much as `bytes_a_day`.
    OPENING_MAILBOXES_A_DAY: "opening_mailboxes_a_day" = 4;
    /// The new openings of one address to one mailbox in one UTC day, and again its replacements.
    OPENINGS_A_DAY: "openings_a_day" = 200;
    /// The replacements of one opening in one UTC day beyond that.
    SPARE_REPLACEMENTS_A_DAY: "spare_replacements_a_day" = 8;
    /// The openings that wait in one mailbox.
    OPENINGS_A_MAILBOX: "openings_a_mailbox" = 1_024;
    /// The recalls of one pass in one UTC day beyond its holder's limits, and again its mailboxes.
    PASS_USES_A_DAY: "pass_uses_a_day" = 64;
    /// The frames of one pass's calls in one UTC day and in each direction, beyond their senders'
    /// limits. That is about sixty messages of a session.
    PASS_FRAME_BYTES_A_DAY: "pass_frame_bytes_a_day" = 256 << 10;
    /// All that is posted from one IPv6 /48, which a single customer can get.
    NETWORK_BYTES_A_DAY: "network_bytes_a_day" = 1 << 30;
    /// The items that one address reads in one minute, by their size in the answer.
    READ_BYTES_A_MINUTE: "read_bytes_a_minute" = 256 << 20;
    /// What is read of each mailbox in a minute beyond that, so that a flood at one mailbox keeps
    /// no revocation in another.
    SPARE_READ_BYTES_A_MINUTE: "spare_read_bytes_a_minute" = 64 << 10;
    /// The domains' files that one address makes the relay fetch in one UTC day.
    CHECKS_A_DAY: "checks_a_day" = 100;
    /// The fetches from the hosts below one registered domain in one minute, and again those from
    /// that domain itself, so that nobody can aim a relay at a third party.
    CHECKS_A_MINUTE: "checks_a_minute" = 10;
    /// The fetches that run at once.
    CHECKS_AT_ONCE: "checks_at_once" = 32;
    /// The open offers of one registered domain on one board.
    OFFERS_A_BOARD: "offers_a_board" = 20;
    /// The names of one registered domain on one board, with those that are withdrawn and still
    /// remembered.
    NAMES_A_BOARD: "names_a_board" = 1_000;
    /// The offers of one name on one board that have ended within [`GONE_LISTED_FOR`].
    VERSIONS_A_NAME: "versions_a_name" = 100;
    /// The quotes of one registered domain for one quote request.
    QUOTES_A_QUOTE_REQUEST: "quotes_a_quote_request" = QUOTES_PER_SELLER_MAX as u64;
    /// The quotes of all sellers for one quote request.
    QUOTES_A_MAILBOX: "quotes_a_mailbox" = 100;
    /// The bytes of each kind of message in one mailbox, so that one kind can't crowd out another.
    /// Small relayed messages don't count.
    MAILBOX_BYTES: "mailbox_bytes" = 4 << 20;
    /// The slots of relayed messages in one mailbox.
    SLOTS_A_MAILBOX: "slots_a_mailbox" = 256;
    /// The new slots that one address opens in one mailbox in one UTC day. Replacing a message
    /// opens none.
    SLOTS_A_DAY: "slots_a_day" = 16;
    /// The pushes for one mailbox in 24 hours. A further one waits.
    PUSHES_A_DAY: "pushes_a_day" = 3;
    /// The unread frames of one address in one mailbox.
    SENDER_FRAMES: "sender_frames" = 128;
    /// Their bytes. Two of the largest fit, and leave room for another address's.
    SENDER_FRAME_BYTES: "sender_frame_bytes" = 5 << 19;
    /// The unread frames of all mailboxes. One address gets an eighth of this, and of the four
    /// limits from `requests` on.
    FRAME_BYTES: "frame_bytes" = 48 << 20;
    /// The unread frames of counters, visitors and passes whose address has used up its part.
    RESERVE_FRAME_BYTES: "reserve_frame_bytes" = 16 << 20;
    /// The requests that are being answered, without the reads that may wait.
    REQUESTS: "requests" = 4_096;
    /// The reads that may wait. Beyond this and the next limit, a read is answered at once.
    WAITING_READS: "waiting_reads" = 8_192;
    /// The mailboxes that readers and waiting reads watch, at about 200 bytes each. A company with
    /// an allowance has room of its own.
    WATCHED_MAILBOXES: "watched_mailboxes" = 262_144;
    /// The mailboxes whose presence readers track, at about 200 bytes each. A node that finds no
    /// room pings and dials its peers instead.
    TRACKED_MAILBOXES: "tracked_mailboxes" = 262_144;
    /// The large bodies that are on their way in or out.
    BODY_BYTES: "body_bytes" = 64 << 20;
    /// One backup. Backups count against none of the limits above but the requests, so they crowd
    /// out no revocation.
    BACKUP_BYTES: "backup_bytes" = BACKUP_MAX_BYTES as u64;
    /// The backups that one address stores in one UTC day, and again those that it fetches.
    BACKUP_BYTES_A_DAY: "backup_bytes_a_day" = 128 << 20;
    /// The fetches of one backup in one UTC day to which no limit of an address applies.
    FREE_FETCHES_A_DAY: "free_fetches_a_day" = 3;
    /// The new backups of one address in one UTC day, and their bytes with the growth of its older
    /// ones.
    BACKUPS_A_DAY: "backups_a_day" = 100;
    BACKUP_GROWTH_A_DAY: "backup_growth_a_day" = 16 << 20;
    /// The backups that are on their way in or out.
    BACKUP_BODY_BYTES: "backup_body_bytes" = 96 << 20;
}

/// The name of the limit that the operator's size setting and the disk make.
pub const SIZE_BYTES: &str = "size_bytes";
/// The name of the limit on all backups together. They may fill this part of the operator's size,
/// beside that size.
pub const BACKUPS_SIZE_BYTES: &str = "backups_size_bytes";
/// All backups together may fill one part in this many of the operator's size.
pub const BACKUPS_SHARE: u64 = 4;
/// Backups leave this much of the disk free, so that they never make the relay count as full.
pub const BACKUP_DISK_RESERVE_BYTES: u64 = 4 * DISK_RESERVE_BYTES;
/// A backup reserves this part of its size for growing, and [`BACKUP_HEADROOM_BYTES`] more.
pub const BACKUP_HEADROOM_SHARE: usize = 4;
/// This is about ten new grants.
pub const BACKUP_HEADROOM_BYTES: usize = 32 << 10;
/// A backup that nobody renews is removed after this, which is a year and a month.
pub const BACKUP_LIFE: Duration = Duration::from_secs(396 * 86_400);
/// One address gets at most this part of what all callers share.
pub const SHARES: u64 = 8;
/// One IPv6 /48 gets at most this part of it.
pub const NETWORK_SHARES: u64 = 4;
/// One IPv6 /48 gets as much in a day or a minute as this many addresses, since a provider's
/// customers may share it.
pub const NETWORK_FACTOR: u64 = 4;
/// A stored message or a frame weighs at least this, which bounds their number too.
pub const WEIGHT_MIN_BYTES: usize = 512;
/// A frame below this size holds no message of a session, since those are padded.
pub const SHORT_FRAME_BYTES: usize = 4_096;
/// A relayed message may be this much larger than the space that its slot was given, since it may
/// be a revocation.
pub const RELAYED_GRACE_BYTES: usize = RELAYED_SMALL_BYTES;
/// The relayed messages of that size that a mailbox takes even if the relay is full: the news and
/// the recall of two copies of a peer's home.
pub const RESERVED_SLOTS: u64 = 4;
/// A sender who holds no more unread slots in a mailbox than this, which is one copy's, loses none
/// to another sender.
pub const SENDER_SAFE_SLOTS: u64 = 2;
/// A network gets this many openings into a mailbox that is full of replacements. So blocking one
/// takes at least 128 networks.
pub const OVERFLOW_OPENINGS_A_NETWORK: u64 = 8;
/// A card may be this much larger than the space that it was given. That is one more relay or
/// address, with its padding.
pub const CARD_GRACE_BYTES: usize = 1_024;
/// A sender may have this much unread in a mailbox that others have filled with frames, until the
/// mailbox has twice its size. A call and a pairing fit, and blocking them takes 66 addresses.
pub const SENDER_SAFE_FRAME_BYTES: u64 = 64 << 10;
/// The largest post that a pass holds. A recall is padded to 16 KiB at most.
pub const RECALL_POST_MAX_BYTES: usize = 17 << 10;
/// The passes that one mailbox keeps reserved, at itself and at its owner's counters. Two passes at
/// three places fit, and so does a peer's former live key beside one counter.
pub const PASS_ROWS_A_MAILBOX: usize = 8;
/// At least this many of the latest calls are remembered, at about 150 bytes each.
pub const CALLS_MAX: usize = 50_000;
/// The items in the answer to one read.
pub const ITEMS_AN_ANSWER: usize = 256;
/// The items and bytes of one mailbox in an answer to a reader. A link's requests and answers fit,
/// and a flooded mailbox adds little to the answer that brings a revocation.
pub const ITEMS_A_TURN: usize = 32;
pub const TURN_BYTES: usize = 128 << 10;
/// A reader counts as this many mailboxes beside its own, for the memory that it takes itself.
pub const READER_WEIGHT_MAILBOXES: usize = 4;
/// A reader that is silent for this long counts as absent. A running node reads every 25 s, and
/// gives up a dead connection after 40 s.
pub const ABSENT_AFTER: Duration = Duration::from_secs(45);
/// A reader that is silent for this long is forgotten.
pub const READER_LIFE: Duration = Duration::from_secs(120);
/// A reader's mailboxes count as read for this many days ahead, so that they need no daily write.
pub const READER_RENEWAL_DAYS: i64 = 30;
/// The largest allowance.
pub const CUSTOMERS_MAX: u32 = 10_000_000;
/// The reads of one address or /48 that are queued for the database's thread. Further ones wait.
pub const READS_AT_ONCE: usize = 4;
/// The space that stays free on the disk, so that closings can still be written.
pub const DISK_RESERVE_BYTES: u64 = 64 << 20;

pub const DAY: Duration = Duration::from_secs(86_400);
/// How long an unread frame stays in memory.
pub const FRAME_LIFE: Duration = Duration::from_secs(30);
/// How long a mailbox stores a choice.
pub const CHOICE_LIFE: Duration = Duration::from_secs(3_600);
/// How long a mailbox stores a small relayed message or opening. It may be a revocation, so it
/// outlives the longest lease, with a day to spare for wrong clocks.
pub const SMALL_POST_LIFE: Duration = LEASE_MAX.saturating_add(DAY);
/// How long it stores a larger one. A revocation in it also travels in a recall, which is small.
pub const LARGE_POST_LIFE: Duration = Duration::from_secs(30 * 86_400);
/// A shard gets no new customers once its card is this much older than another's. It files one
/// every hour.
pub const SHARD_SILENCE: Duration = Duration::from_secs(2 * 3_600);
/// How long the cards of a restored copy stay. A shop that is closed for the night keeps its codes.
pub const RESTORED_CARD_LIFE: Duration = DAY;
/// A quote outlives its quote request by this long, for a person who was away on the last day.
pub const QUOTE_GRACE: Duration = Duration::from_secs(7 * 86_400);
/// A mailbox that nobody reads or renews for this many days is removed. Every lease that its
/// owner has read there is over by then.
pub const MAILBOX_UNREAD_DAYS: i64 = (SMALL_POST_LIFE.as_secs() / DAY.as_secs()).cast_signed();
/// A board tells for this long that an item is gone. A reader that was last up to date before
/// yesterday starts over.
pub const GONE_LISTED_FOR: Duration = Duration::from_secs(2 * 86_400);
/// How far another computer's clock may be ahead.
pub const CLOCK_SKEW: Duration = Duration::from_secs(3_600);
/// The longest round. A longer one would hold up the database while it is released.
pub const ROUND_MAX: Duration = Duration::from_secs(3_600);

/// A seller's domain is checked again after this.
pub const PROOF_FRESH: Duration = DAY;
/// A seller whose site has not answered for this long loses its offers.
pub const PROOF_STALE: Duration = Duration::from_secs(7 * 86_400);
/// The result of a fetch is reused for this long, whatever it was.
pub const LOOKUP_REUSED: Duration = Duration::from_secs(30);
/// The keys that one table of counts or of fetches holds. Further addresses share their counts.
pub const KEYS_MAX: usize = 100_000;

/// Open connections. A few more than requests, so that a refusal can be sent.
pub const CONNECTIONS: Limit = Limit {
    name: "connections",
    max: REQUESTS.max + WAITING_READS.max + 512,
};
/// The connections to the port of the metrics.
pub const SCRAPES_AT_ONCE: usize = 8;
/// The files that the process needs beside its connections.
pub const OTHER_FILES: u64 = 256;
/// The request line and the headers of one request.
pub const HEAD_MAX_BYTES: usize = 16 * 1_024;
/// A body up to this size needs no share of [`BODY_BYTES`], so that no recall does, and no card
/// or opening of the usual size.
pub const SMALL_BODY_BYTES: usize = 20 << 10;
/// The JSON of a read, an opening or a reservation of the most mailboxes.
pub const READ_MAX_BYTES: usize = 256 * 1_024;
/// The time for a request's headers, again for its body, and again for taking its answer.
pub const CLIENT_DEADLINE: Duration = Duration::from_secs(30);
/// The jobs that wait for the database's thread, and the most in one commit.
pub const JOBS_MAX: usize = 1_024;
/// The rows of one table that one sweep removes.
pub const SWEEP_ROWS: usize = 2_000;

/// A push service's URL for one subscription. Those of the common browsers have under 600 bytes.
pub const ENDPOINT_MAX_BYTES: usize = 2_048;
/// News waits this long for its push, so that an open app can call it off.
pub const PUSH_DELAY: Duration = Duration::from_secs(5);
/// The pushes that are under way, each on a thread.
pub const PUSHES_AT_ONCE: usize = 64;
/// Those at one host, so that a host that hangs delays no other.
pub const PUSHES_A_HOST: usize = 8;
/// Those at all hosts below one wildcard, which strangers choose.
pub const PUSHES_A_SERVICE: usize = 24;
/// How long a push service may take to answer.
pub const PUSH_TIMEOUT: Duration = Duration::from_secs(10);
/// How long a push service holds a push for a phone that is off.
pub const PUSH_LIFE: Duration = Duration::from_secs(7 * 86_400);
/// The attempts of one push. Each pause is four times the last, which makes 85 minutes in all.
pub const PUSH_ATTEMPTS_MAX: u32 = 5;
pub const PUSH_RETRY_FIRST: Duration = Duration::from_secs(60);

/// The bytes that a message or a frame is charged in a limit: its length, but at least
/// [`WEIGHT_MIN_BYTES`].
pub(crate) fn weight(body: &[u8]) -> u64 {
    body.len().max(WEIGHT_MIN_BYTES) as u64
}

/// How long a mailbox stores this relayed message or opening.
pub(crate) const fn post_life(body: &[u8]) -> Duration {
    if body.len() <= RELAYED_SMALL_BYTES {
        SMALL_POST_LIFE
    } else {
        LARGE_POST_LIFE
    }
}
