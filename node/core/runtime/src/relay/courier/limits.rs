//! The limits of links through relays, each with its reason. Where libp2p has the same one, the
//! value is the same.

use std::time::Duration;

use allod_platform::bucket::Rate;
use allod_protocol::model::backoff::Backoff;

/// How long direct addresses are tried alone.
pub const HEAD_START: Duration = Duration::from_secs(2);
/// How long mailboxes are tried after that. It covers four calls to a relay through Tor.
pub const DIAL_TIMEOUT: Duration = Duration::from_secs(10);
/// The waits before calling again at a mailbox that is not there. An inviter may still be opening
/// it.
pub const RETRY_DELAYS: [Duration; 3] = [
    Duration::from_millis(250),
    Duration::from_millis(750),
    Duration::from_secs(2),
];

/// All links through relays.
pub const LINKS_MAX: usize = 512;
/// Links of callers that have proved nothing yet, at one relay. So one relay can't take all
/// slots.
pub const STRANGERS_PER_RELAY: usize = 64;
/// The same at the mailbox of one peer or one invitation.
pub const STRANGERS_PER_MAILBOX: usize = 4;
/// The same at a company's counter, whose mailbox everybody knows.
pub const STRANGERS_PER_COUNTER: usize = 32;
/// How long a stranger keeps one of these slots while others want it. A pairing takes five round
/// trips.
pub const STRANGER_GRACE_PERIOD: Duration = Duration::from_secs(5);
/// The burst of calls at one mailbox that are answered, and how many a second after it. Each answer
/// counts against our own allowance at the relay. A relay lets one address post fewer, so it
/// can't use these up.
pub const CALLS_RATE: Rate = Rate {
    burst: 256,
    per_second: 4,
};
/// The same for other frames that belong to no link. A relay counts large ones only by their
/// bytes.
pub const STRAYS_RATE: Rate = Rate {
    burst: 32,
    per_second: 1,
};
/// The same for a stranger's requests, and for anybody's pings, on one link.
pub const REQUESTS_RATE: Rate = Rate {
    burst: 32,
    per_second: 8,
};
/// The items that are taken from one answer of a relay. An honest one sends no more.
pub const ITEMS_MAX: usize = 256;
/// The bytes of all strangers' requests that the engine has not answered yet.
pub const STRANGER_BUDGET_BYTES: usize = 4 << 20;
/// Unanswered requests on one link, in each direction.
pub const WINDOW: usize = 16;
/// Frames that wait to be posted on one link. Both windows fit twice, so only a peer that ignores
/// them fills it.
pub const QUEUED_MAX: usize = 4 * WINDOW;

/// The time for one exchange, including the peer's work.
pub const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
/// A link without a proven peer and without a request is closed after this.
pub const STRANGER_IDLE: Duration = Duration::from_secs(60);
/// A link that carried nothing for this long is pinged by its caller, unless the relay has reported
/// the peer present all the while.
pub const PING_AFTER: Duration = Duration::from_secs(45);
/// The other side waits this much longer, so that usually only one of them pings.
pub const PING_LATER: Duration = Duration::from_secs(10);
/// A link is pinged at once if nothing comes for this long after a request.
pub const PING_AFTER_REQUEST: Duration = Duration::from_secs(3);
/// A link ends if nothing comes for this long after a ping.
pub const PING_TIMEOUT: Duration = Duration::from_secs(12);
/// How long links may still use a mailbox that the engine has closed, so that their last answers
/// arrive.
pub const MAILBOX_CLOSE_DELAY: Duration = Duration::from_secs(5);

/// The peers' mailboxes that are tracked at one relay: those of all links, and of the 1,024 peers
/// that the engine dials.
pub const TRACKED_MAX: usize = 4 * LINKS_MAX;

/// The burst of reads at one relay, and how many a second after it. A relay that always answers
/// at once gets no more.
pub const READS_RATE: Rate = Rate {
    burst: 512,
    per_second: 50,
};
/// The pause after a read that came back early with nothing, and the first one after a relay was
/// lost.
pub const PAUSE_MIN: Duration = Duration::from_secs(1);
/// The longest pause before a lost relay is asked again.
pub const PAUSE_MAX: Duration = Duration::from_secs(16);
/// The pause after a read that has failed.
pub const READ_RETRY: Backoff = Backoff::new(PAUSE_MIN, PAUSE_MAX);
/// A waiting read is interrupted for new mailboxes at most this often, since each time costs a new
/// connection.
pub const INTERRUPT_INTERVAL: Duration = Duration::from_millis(250);
/// The same mailbox is opened at most this often, whatever its relay says.
pub const REOPEN_AFTER: Duration = Duration::from_secs(5);
/// How long no mailbox is opened at a relay that refused one.
pub const PAUSE_AFTER_REFUSED_OPEN: Duration = Duration::from_secs(60);
/// How long a refused counter or pass waits. Its limit lasts for the rest of the day.
pub const PAUSE_AFTER_REFUSED_RESERVATION: Duration = Duration::from_secs(3_600);
/// How long the engine's reads of lent values wait for a relay that does not answer.
pub const SILENCE_MAX: Duration = Duration::from_secs(10);

/// Cards that are on their way to one relay at a time.
pub const CONCURRENT_FILINGS_MAX: usize = 8;
/// Cards that wait to be filed. That is four rounds of 96 codes at eight relays.
pub const FILINGS_MAX: usize = 3_072;
/// Openings that are being deleted at one relay at a time. Nobody waits for that.
pub const CONCURRENT_DELETIONS_MAX: usize = 4;
/// Openings that wait to be deleted at one relay, at 48 bytes each.
pub const DELETIONS_MAX: usize = 65_536;
/// The engine hears at most this often that one relay has lost our cards, since it then files all
/// of them at every relay.
pub const CARDS_LOST_INTERVAL: Duration = Duration::from_secs(60);

/// Events that the engine has not taken. While as many more wait here, no mailbox is read.
pub const PENDING_EVENTS_MAX: usize = 16;
/// How long a courier may still post after its engine has ended.
pub const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(1);
