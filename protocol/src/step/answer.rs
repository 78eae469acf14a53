//! What the engine answers and reports. It lies below the step, which commands may use; callers find it all in [`crate::step::command`].

mod grants;
mod peers;
mod records;

use std::any::Any;

pub use self::{grants::*, peers::*, records::*};
use crate::model::{id::InvitationId, path::RecordPath, refusal::Refusal, time::Timestamp};
pub use crate::wire::body::{Mode, NodeKind};

/// Which answer belongs to which command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ticket(pub u64);

/// Items, and the cursor of the next page if there is one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listing<T> {
    pub items: Vec<T>,
    pub next: Option<String>,
}

/// The answer to a command that succeeded.
#[derive(Debug)]
pub enum Answer {
    Task { output: AnyOutput, told: Vec<DeliveryStatus> },
    Done,
    Status(Box<StatusView>),
    Written { written: Vec<WrittenView>, told: Vec<DeliveryStatus> },
    Imported(ImportedView),
    Imports(Listing<ImportView>),
    Undone(UndoneView),
    Fields(Vec<FieldView>),
    Records(Listing<RecordView>),
    Versions(Listing<FieldView>),
    Removed { removed: u64, told: Vec<DeliveryStatus> },
    Exported(Listing<ExportedRecord>),
    Invited { id: InvitationId, text: String, expires: Timestamp },
    Pairing(PairingView),
    Moved { peer: String, addresses: Vec<String>, told: Vec<DeliveryStatus> },
    Invitations(Vec<InvitationView>),
    Peers(Vec<PeerView>),
    Peer(Box<PeerView>),
    Forgotten { peer: String, revoked: Vec<String>, told: Vec<DeliveryStatus> },
    Resumed(Vec<GrantView>),
    Asked { ask: String, state: Delivery },
    Asks(Listing<AskView>),
    Ask { ask: Box<AskView>, values: Vec<FieldView> },
    Granted(Box<GrantedView>),
    Preview(Vec<FieldView>),
    Grants(Listing<GrantView>),
    Grant { grant: Box<GrantView>, entries: Vec<EntryView>, used: Vec<UsedView> },
    Used(Listing<UsedView>),
    Revoked(RevokedView),
    GaveBack { grant: String, told: Vec<DeliveryStatus> },
    GiftRemoved { removed: u64, next: Option<RecordPath> },
    Access(Vec<GrantView>),
    Log(Listing<EntryView>),
    Verified(VerifiedView),
}

/// A command's outcome.
pub type Outcome = Result<Answer, Refusal>;

/// What `status` shows of the engine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatusView {
    pub name: String,
    pub kind: NodeKind,
    pub peers_paired: u64,
    pub peers_online: u64,
    pub records: u64,
    pub fields: u64,
    pub grants_given: u64,
    pub grants_held: u64,
    pub due: u64,
    /// Peers that know more of this home than it does itself: it is an older copy.
    pub older_than: Vec<String>,
    /// Where peers are told that this node is.
    pub addresses: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryView {
    pub at: Timestamp,
    pub peer: String,
    /// `sent` or `received`.
    pub direction: &'static str,
    /// The whole id: a peer chooses how those of its logs begin.
    pub log: String,
    pub seq: u64,
    /// `Granted`, or `unknown kind N`.
    pub kind: String,
    /// The message id of its one line, and the facts for it.
    pub summary: (&'static str, Vec<(&'static str, String)>),
    pub grant: Option<String>,
    pub selectors: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerifiedView {
    pub ok: bool,
    pub entries: u64,
    /// What is missing or wrong, one line each: message id and facts.
    pub gaps: Vec<(&'static str, Vec<(&'static str, String)>)>,
    /// (log, sequence, hex of the hash).
    pub heads: Vec<(String, u64, String)>,
}

/// Something that happened, for `watch`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchEvent {
    pub at: Timestamp,
    /// `field_changed`, `granted`, `revoked`, `gave_back`, `asked`, `answered`, `declined`, `withdrawn`, `purged`, `used`, `peer_online`,
    /// `peer_offline`, `paired`, `closed`, `forked`, `pairing`, `peer_restored`, `doubt`, `resumed`, `notice`, `peer_unreached`.
    pub event: &'static str,
    pub peer: Option<String>,
    pub grant: Option<String>,
    /// The id of a case that is neither a grant nor an ask.
    pub id: Option<String>,
    pub ask: Option<String>,
    pub selectors: Vec<String>,
    pub path: Option<String>,
}

impl WatchEvent {
    pub(crate) fn new(event: &'static str, at: Timestamp) -> Self {
        Self { at, event, peer: None, grant: None, id: None, ask: None, selectors: Vec::new(), path: None }
    }
}

/// A task's output on its way back. The caller knows its type.
pub type AnyOutput = Box<dyn Any + Send + Sync>;
