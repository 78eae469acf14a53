//! The JSON of a relay's routes, which its server writes and its clients read.
//!
//! Names, secrets and ids are lower-case hexadecimal, and bodies are standard Base64. A cursor is
//! opaque.

use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};

/// The most mailboxes that one call names, opens or forgets.
pub const MAILBOXES_PER_CALL_MAX: usize = 1_000;
/// The most mailboxes that one read tracks, that it untracks, and that its answer reports.
pub const TRACKED_PER_CALL_MAX: usize = 256;
/// The longest wait of a read, in seconds. Proxies commonly give up after 30.
pub const WAIT_MAX_S: u64 = 25;
/// The most items on one page of a board.
pub const PAGE_MAX: usize = 100;
/// A relay adds no further item to an answer whose bodies have this many bytes.
pub const ANSWER_BODIES_BYTES: usize = 2 << 20;

/// The largest backup that a relay stores.
pub const BACKUP_MAX_BYTES: usize = 4 << 20;
/// The name of that limit. A relay that does not list it stores no backups.
pub const BACKUP_LIMIT: &str = "backup_bytes";
/// The limits at which a relay refuses a backup that has grown, and would take a smaller one.
pub const BACKUP_ROOM_LIMITS: [&str; 2] = ["backups_size_bytes", "backup_growth_a_day"];

/// The longest cursor that a client sends back.
pub const CURSOR_MAX_BYTES: usize = 128;

/// Whether a relay's cursor can be put into a URL as it is.
#[must_use]
pub fn is_cursor(text: &str) -> bool {
    text.len() <= CURSOR_MAX_BYTES
        && text
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte))
}

/// Reads a name, a secret or an id.
#[must_use]
pub fn from_hex<const N: usize>(text: &str) -> Option<[u8; N]> {
    HEXLOWER.decode(text.as_bytes()).ok()?.try_into().ok()
}

/// The answer to `GET /v1/relay`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelayInfo {
    /// Always 1.
    pub format: u32,
    pub url: String,
    /// New quote requests and closings appear together, once in this many seconds.
    pub round_s: u64,
    /// Each limit by the name that a refusal gives it.
    pub limits: std::collections::BTreeMap<String, u64>,
    /// The number of customers for which the caller has proved an allowance. `limits` includes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub allowance: Option<u32>,
    /// The key that signs its pushes (RFC 8292): an uncompressed P-256 point in unpadded Base64url.
    /// A relay that sends none lacks it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub push_key: Option<String>,
}

/// The body of `PUT /v1/mailboxes/NAME/push`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PushSubscription {
    /// The URL that the browser's push service gave for this relay's key.
    pub endpoint: String,
    /// When to push once without any news, in seconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remind_at_s: Option<u64>,
    /// Whether news causes no push, so that only the reminder does.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub muted: bool,
}

/// The body of `POST /v1/cards/withdraw`.
#[derive(Serialize, Deserialize)]
pub struct WithdrawCardsRequest {
    /// The name of the caller's mailbox for openings. The cards that were filed with it stay.
    pub keep: String,
    /// The names of the caller's codes, for cards whose counter the relay does not know.
    pub codes: Vec<String>,
}

/// The answer to `PUT /v1/mailboxes/NAME`, and to the filing of a card.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Opened {
    /// The mailbox was not there, so whatever belongs to it must be posted again.
    pub created: bool,
}

/// The body of `POST /v1/mailboxes`, which opens or renews several mailboxes.
#[derive(Serialize, Deserialize)]
pub struct OpenRequest {
    pub secrets: Vec<String>,
}

/// The body of `POST /v1/passes`.
#[derive(Serialize, Deserialize)]
pub struct ReserveRequest {
    pub mailboxes: Vec<ReserveMailbox>,
}

/// One mailbox, with the ids of the passes to reserve there.
#[derive(Serialize, Deserialize)]
pub struct ReserveMailbox {
    pub secret: String,
    pub passes: Vec<String>,
}

/// The answer to `POST /v1/passes`, and to `POST /v1/mailboxes` if at least one of the mailboxes is
/// open.
#[derive(Serialize, Deserialize)]
pub struct RefusedMailboxes {
    /// The names of the mailboxes for which it was not done.
    pub refused: Vec<String>,
}

/// The answer to `GET /v1/mailboxes/NAME/backup`.
#[derive(Serialize, Deserialize)]
pub struct Backup {
    pub body: String,
}

/// The writer's name for one upload of a backup. A relay only compares it. It is written as 32
/// hexadecimal digits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct BackupVersion(pub u128);

impl BackupVersion {
    /// There is no backup.
    pub const NONE: Self = Self(0);

    /// Reads 32 lower-case hexadecimal digits.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        from_hex(text).map(|bytes| Self(u128::from_be_bytes(bytes)))
    }
}

impl std::fmt::Display for BackupVersion {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:032x}", self.0)
    }
}

/// The answer to `GET /v1/mailboxes/NAME/backup/version`.
#[derive(Serialize, Deserialize)]
pub struct StoredVersion {
    pub version: String,
}

/// The answer to a post.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Posted {
    pub id: String,
}

/// The body of `POST /v1/read`. It is answered when a mailbox has items or is missing, when there
/// is a report of presence, or after `wait_s`.
#[derive(Clone, Serialize, Deserialize)]
pub struct ReadRequest {
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mailboxes: Vec<ReadMailbox>,
    #[serde(default)]
    pub wait_s: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reader: Option<ReaderRequest>,
}

/// Asks the relay to remember a read's mailboxes, and to read those that it remembers too.
#[derive(Clone, Serialize, Deserialize)]
pub struct ReaderRequest {
    /// 32 bytes that the caller has drawn.
    pub secret: String,
    /// The reader's `next` in the last answer that arrived.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    /// The names of mailboxes that are no longer to be read.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub forget: Vec<String>,
    /// The names of others' mailboxes whose [`Presence`] is to be reported from now on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub track: Vec<String>,
    /// The names of those that are no longer to be reported.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub untrack: Vec<String>,
}

/// What became of a read's reader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReaderState {
    pub next: String,
    /// Whether the relay remembers all mailboxes that this read named.
    pub remembered: bool,
    /// The cursor was unknown, so the mailboxes of earlier reads have to be named again.
    pub restarted: bool,
    /// The tracked mailboxes that are new to the reader, or whose readers have changed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tracked: Vec<PresenceReport>,
}

/// The presence at a tracked mailbox. It may be the same as before, as after its owner's restart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PresenceReport {
    pub mailbox: String,
    pub presence: Presence,
}

/// Whether a node reads a mailbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Presence {
    /// A reader has it, and the relay reports when that ends.
    Present,
    /// Nobody would read a frame, and the relay reports when that ends.
    Absent,
    /// The relay can't tell, or has used a word of a later version.
    #[serde(other)]
    Unknown,
}

/// One mailbox to read.
#[derive(Clone, Serialize, Deserialize)]
pub struct ReadMailbox {
    pub secret: String,
    /// The `next` of the last answer for this mailbox. Without it, or if it is unknown, the mailbox
    /// is read from its start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
}

/// The answer to `POST /v1/read`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadResponse {
    /// Only the mailboxes that have items. One with more than fit is answered at once by the next
    /// read.
    pub mailboxes: Vec<MailboxPage>,
    /// The names of the mailboxes that are not open here.
    pub missing: Vec<String>,
    /// Absent if the read had no reader, or the relay has no room for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reader: Option<ReaderState>,
}

/// The items of one mailbox, oldest first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailboxPage {
    #[serde(rename = "mailbox")]
    pub name: String,
    pub items: Vec<Item>,
    pub next: String,
}

/// The answer to `GET /v1/boards/BOARD?after=`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BoardPage {
    pub items: Vec<Item>,
    /// The ids of items that were closed, withdrawn, replaced or banned after the cursor. Readers
    /// drop expired items by themselves.
    pub gone: Vec<String>,
    pub next: String,
    /// Whether another page follows now.
    #[serde(default)]
    pub more: bool,
    /// The cursor was unknown, so this is the first page again, and the reader drops what it had of
    /// this board.
    #[serde(default)]
    pub restarted: bool,
}

/// One message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Item {
    pub id: String,
    pub body: String,
    /// For an opening, 8 bytes that are the same for all that one network has sent to this mailbox.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sender: Option<String>,
}

/// The body of every refusal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefusalBody {
    pub error: Problem,
}

/// Why a relay refused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Problem {
    pub code: ProblemCode,
    /// An English sentence for developers. Allod never shows it, since a stranger wrote it.
    pub message: String,
    /// With [`ProblemCode::Limit`], the limit's name in [`RelayInfo::limits`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit: Option<String>,
}

/// The stable code of a refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ProblemCode {
    /// 400: not a valid message for this place, or one whose times are out of range.
    Malformed,
    /// 403: the secret is missing, or not that of this mailbox.
    Forbidden,
    /// 403: the seller's domain does not name its key, or could not be asked.
    Unproven,
    /// 403: the operator banned the domain or the quote request.
    Banned,
    /// 404: no such mailbox or route, or a board that this relay does not carry.
    NotFound,
    /// 409: the quote request is closed, or the offer was replaced or withdrawn, or the backup has
    /// another version, or a later card is filed.
    Over,
    /// 413.
    TooLarge,
    /// 429: a limit is reached. The relay keeps what it has.
    Limit,
    /// 500, or a code of a later version.
    #[serde(other)]
    Failed,
}
