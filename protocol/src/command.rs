//! What our side can want, and what it is told: the engine's front door.
//!
//! A command comes with a ticket; its answer carries the same ticket, and comes after all that it depends on is durable. Peers are named
//! by petname, ids by any unambiguous beginning: the engine resolves them, since it alone knows what exists. Values cross this door only
//! where a person asked for them.

use std::{collections::HashSet, time::Duration};

use serde::{Deserialize, Serialize};

use crate::{
    id::{ImportId, InvitationId, RelationshipId},
    limits::CLOCK_AHEAD_MAX,
    path::{FieldName, FieldPath, Kind, Path, RecordPath, Selector},
    purpose::Purpose,
    refusal::Refusal,
    task::{AnyOutput, AnyTask},
    time::Timestamp,
    value::{Type, Value},
};

/// Which answer belongs to which command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ticket(pub u64);

/// A page of a listing: at most `limit` items, after the one whose cursor is `after`.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Page {
    pub limit: usize,
    pub after: Option<String>,
}

impl Page {
    /// A page of what is in memory already.
    pub(crate) fn of<T>(&self, items: Vec<T>, cursor: impl Fn(&T) -> String) -> Listing<T> {
        let start = match &self.after {
            Some(after) => items.iter().position(|item| cursor(item) == *after).map_or(0, |place| place + 1),
            None => 0,
        };
        let mut rest: Vec<T> = items.into_iter().skip(start).take(self.limit.saturating_add(1)).collect();
        let more = rest.len() > self.limit;
        rest.truncate(self.limit);
        let next = if more { rest.last().map(&cursor) } else { None };
        Listing { items: rest, next }
    }
}

/// Items, and the cursor of the next page if there is one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listing<T> {
    pub items: Vec<T>,
    pub next: Option<String>,
}

/// How a field is written.
#[derive(Clone, Debug)]
pub struct SetItem {
    pub path: FieldPath,
    /// The type that the caller named.
    pub explicit: Option<Type>,
    /// The type that the kind's schema names.
    pub schema: Option<Type>,
    pub input: Input,
}

/// A value as it comes in.
#[derive(Clone)]
pub enum Input {
    /// Text, read as the field's type. `readings` are its values in those types whose written form is read outside of the engine.
    Written { text: String, readings: Vec<Value> },
    /// A value that has its type already (lists, maps, bytes, importers).
    Typed(Value),
}

/// Input may hold a value: it prints nothing of it.
impl std::fmt::Debug for Input {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Input(..)")
    }
}

/// One record as an importer read it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportItem {
    /// Where it goes if nothing like it is known yet.
    pub record: RecordPath,
    pub fields: Vec<(FieldName, Value)>,
    pub identity: Identity,
    /// Whom it is about, on a company's node: a peer's name, or `everybody`.
    pub about: Option<String>,
}

impl ImportItem {
    /// A record that nothing but its path identifies, about nobody.
    #[must_use]
    pub fn new(record: RecordPath, fields: Vec<(FieldName, Value)>) -> Self {
        Self { record, fields, identity: Identity::default(), about: None }
    }
}

/// What says which record this is, whatever else of it changes and wherever it stands in its file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Identity {
    /// An identifier that its writer gave it, with what it is called in front: `uid:…`, `fitid:ACCOUNT:…`. Two different ones are two records.
    pub given: Option<String>,
    /// What identifies it in life, the best first, for where there is no identifier or a new one: a name with an e-mail address, or day,
    /// amount and text of a payment with a count. One of them in common is enough.
    pub likely: Vec<String>,
}

/// A page of an import. Repeating it changes nothing.
#[derive(Debug, Default)]
pub struct ImportPage {
    pub items: Vec<ImportItem>,
    /// Where its values come from, as the history of a field shows it.
    pub source: String,
    /// Says what would happen, and writes nothing.
    pub dry_run: bool,
    /// Whether what others hold may change. What may not stays as it is, and waits.
    pub consent: Consent,
    /// The one record is our person's own: it goes to `contact/me`, where no other one goes.
    pub is_me: bool,
    /// What the page before it handed back.
    pub so_far: ImportSoFar,
}

/// Whether our person said yes to changing what others hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Consent {
    #[default]
    Missing,
    Given,
}

/// An import under way. Whoever sends its pages keeps it in between.
#[derive(Debug, Default)]
pub struct ImportSoFar {
    /// Pages of the same import have it; a first page begins one.
    pub import: Option<ImportId>,
    /// The records that its items are, shortened: two items are two records, unless one identifier says else.
    pub(crate) taken: HashSet<u64>,
}

impl ImportSoFar {
    /// A file that belongs to an import which is there already.
    #[must_use]
    pub fn of(import: Option<ImportId>) -> Self {
        Self { import, taken: HashSet::new() }
    }
}

/// How a grant passes on what it covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub enum Mode {
    /// This version and later ones.
    Follow,
    /// The version at the time of lending.
    Once,
    /// Nothing is kept by the other side; each read is live.
    Reference,
    /// This version and later ones become the other side's own records. Only a company gives.
    Give,
}

impl Mode {
    /// Whether later versions are handed over too.
    #[must_use]
    pub const fn follows(self) -> bool {
        matches!(self, Self::Follow | Self::Give)
    }

    /// The word on the command line and in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Follow => "follow",
            Self::Once => "once",
            Self::Reference => "reference",
            Self::Give => "give",
        }
    }

    /// The mode of that word.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        [Self::Follow, Self::Once, Self::Reference, Self::Give].into_iter().find(|mode| mode.as_str() == word)
    }
}

/// A person's node or a company's: a label that the node gives itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub enum NodeKind {
    Person,
    Vendor,
    /// A person's own assistant, which borrows as a company does.
    Agent,
}

impl NodeKind {
    /// The word on the command line and in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Person => "person",
            Self::Vendor => "vendor",
            Self::Agent => "agent",
        }
    }
}

/// Which way a grant or an ask goes, seen from here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub enum Direction {
    /// We lend, or were asked.
    Given,
    /// We hold, or asked.
    Held,
}

/// What `ask` and `grant` share.
#[derive(Clone, Debug)]
pub struct Lending {
    pub peer: String,
    pub selectors: Vec<Selector>,
    pub purpose: Purpose,
    pub until: Option<Timestamp>,
    pub mode: Mode,
}

/// Why a lent value is read.
#[derive(Clone, Debug, Default)]
pub struct Why {
    /// Only grants for this purpose count. It may be left out where a field is lent for one purpose.
    pub purpose: Option<Purpose>,
    /// A few words that the lender sees with the count; empty if there are none.
    pub reason: String,
}

/// Which part of a log is listed.
#[derive(Clone, Debug, Default)]
pub struct LogQuery {
    pub peer: Option<String>,
    pub since: Option<Timestamp>,
    pub page: Page,
}

/// All that our side can want of the engine.
#[derive(Debug)]
pub enum Command {
    Task(Box<dyn AnyTask>),
    Status,
    // Records.
    /// Writes fields, and says whom records are about: a peer's name, `everybody` or `nobody`. All of it or nothing.
    Set {
        items: Vec<SetItem>,
        about: Vec<(RecordPath, String)>,
    },
    /// Which of these names are none whom a record could be about.
    Unknown {
        names: Vec<String>,
    },
    Import(ImportPage),
    /// What each import brought, newest first.
    Imports {
        page: Page,
    },
    /// Takes back one page of an import, the newest first; `after` is the one that came before. What was changed by hand since stays.
    UndoImport {
        import: String,
        consent: Consent,
        after: Option<u32>,
    },
    Get {
        paths: Vec<Path>,
        from: Option<String>,
        why: Why,
    },
    List {
        kind: Option<Kind>,
        record: Option<RecordPath>,
        from: Option<String>,
        page: Page,
    },
    History {
        path: FieldPath,
        page: Page,
    },
    Remove {
        path: Path,
    },
    /// Whole records with values, for `export`.
    Export {
        kind: Option<Kind>,
        page: Page,
    },
    // Pairing.
    Invite {
        lifetime: Duration,
        /// The label of the customer's account that the invitation is for.
        account: Option<String>,
    },
    Accept {
        text: String,
        petname: Option<String>,
    },
    /// Answers once the pairing has gone past `seen`.
    AwaitPairing {
        id: InvitationId,
        seen: PairingStage,
    },
    Confirm {
        id: InvitationId,
        words: WordsAre,
    },
    Invitations,
    CancelInvitations,
    Peers,
    Peer {
        name: String,
    },
    Rename {
        old: String,
        new: String,
    },
    Sync {
        peer: Option<String>,
    },
    Forget {
        peer: String,
    },
    /// After a restore: what is lent to this peer goes on.
    Resume {
        peer: String,
    },
    /// Lets in the restored backup of a peer that waits for our person's yes.
    AcceptBackup {
        peer: String,
    },
    // Lending.
    Ask {
        lending: Lending,
        optional: Vec<Selector>,
        reason: Option<String>,
        benefit: Option<String>,
    },
    WithdrawAsk {
        ask: String,
    },
    Asks {
        direction: Option<Direction>,
        page: Page,
    },
    AskDetail {
        ask: String,
    },
    AnswerAsk {
        ask: String,
        only: Vec<Selector>,
        until: Option<Timestamp>,
        /// As asked unless given.
        mode: Option<Mode>,
    },
    DeclineAsk {
        ask: String,
        reason: Option<String>,
    },
    Grant {
        lending: Lending,
        lease: Option<Duration>,
    },
    /// The exact values that would leave for a peer under these selectors; where none is named, what would for anybody.
    Preview {
        peer: Option<String>,
        selectors: Vec<Selector>,
        missing: Missing,
    },
    Grants {
        direction: Option<Direction>,
        peer: Option<String>,
        page: Page,
    },
    GrantDetail {
        grant: String,
    },
    Used {
        peer: Option<String>,
        page: Page,
    },
    RevokeGrant {
        grant: String,
    },
    RevokePeer {
        peer: String,
        selectors: Vec<Selector>,
    },
    /// Ends a grant that we hold.
    GiveBack {
        grant: String,
    },
    /// Removes one page of what a grant in mode give brought, after this record.
    RemoveGift {
        grant: String,
        after: Option<RecordPath>,
    },
    AccessField {
        path: FieldPath,
    },
    AccessPeer {
        peer: String,
    },
    Log(LogQuery),
    /// The newest entries first, without routine ones.
    Latest {
        peer: Option<String>,
        skip: usize,
        limit: usize,
    },
    /// Checks the chains and signatures of all logs, or of one peer's, and the store's counts.
    Verify {
        peer: Option<String>,
    },
}

/// What two people say after comparing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WordsAre {
    TheSame,
    Different,
}

impl Command {
    /// A read that names no purpose.
    #[must_use]
    pub fn get(paths: Vec<Path>, from: Option<String>) -> Self {
        Self::Get { paths, from, why: Why::default() }
    }

    /// An import of one page that may change whatever others hold.
    #[must_use]
    pub fn import(items: Vec<ImportItem>, source: &str) -> Self {
        Self::Import(ImportPage { items, source: source.to_owned(), consent: Consent::Given, ..ImportPage::default() })
    }
}

/// What the command is told.
#[derive(Debug)]
pub enum Answer {
    Task { output: AnyOutput, told: Vec<Told> },
    Done,
    Status(Box<StatusView>),
    Written { written: Vec<WrittenView>, told: Vec<Told> },
    Imported(ImportedView),
    Imports(Listing<ImportView>),
    Undone(UndoneView),
    Unknown(Vec<String>),
    Fields(Vec<FieldView>),
    Records(Listing<RecordView>),
    Versions(Listing<FieldView>),
    Removed { removed: u64, told: Vec<Told> },
    Exported(Listing<ExportedRecord>),
    Invited { id: InvitationId, text: String, expires: Timestamp },
    Pairing(PairingView),
    Invitations(Vec<InvitationView>),
    Peers(Vec<PeerView>),
    Peer(Box<PeerView>),
    Forgotten { peer: String, revoked: Vec<String>, told: Vec<Told> },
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
    GaveBack { grant: String, told: Vec<Told> },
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
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrittenView {
    pub path: FieldPath,
    pub version: u64,
}

/// Whether a peer has it, durably, or will be told when it is back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Delivery {
    Delivered,
    Queued,
}

impl Delivery {
    /// The word in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Delivered => "delivered",
            Self::Queued => "queued",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Told {
    pub peer: String,
    pub state: Delivery,
    /// Why it does not have it; none if it does.
    pub because: Option<Hindrance>,
}

/// What stands between a peer and what it does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Hindrance {
    /// It is not connected.
    Offline,
    /// It is connected, and did not say in time that it has it.
    Unanswered,
    /// This home was restored, and its person has not said that what it lends goes on.
    Suspended,
    /// This home is an older copy than the peer knows: it takes nothing more from here.
    OlderCopy,
    /// The peer showed two histories: nothing more is lent to it.
    Forked,
    /// The peer was restored from a backup, and gets no values for now.
    Paused,
    /// Two nodes claim to be the same side.
    Contested,
}

impl Hindrance {
    /// The word in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Offline => "offline",
            Self::Unanswered => "unanswered",
            Self::Suspended => "suspended",
            Self::OlderCopy => "older_copy",
            Self::Forked => "forked",
            Self::Paused => "paused",
            Self::Contested => "contested",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct ImportCounts {
    pub records: u64,
    pub new: u64,
    pub changed: u64,
    pub unchanged: u64,
}

/// What a page of an import did, or would do.
#[derive(Debug, Default)]
pub struct ImportedView {
    pub counts: ImportCounts,
    /// Of those unchanged, how many a person removed and the file brings as they were.
    pub stay_removed: u64,
    /// The new and the changed ones.
    pub brought: Vec<BroughtView>,
    pub held_back: Vec<HeldBackView>,
    /// Things held back that are not listed.
    pub held_back_more: u64,
    pub so_far: ImportSoFar,
}

/// A record that an import made or changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BroughtView {
    pub record: RecordPath,
    /// What a person would call it, where it has a name.
    pub name: Option<String>,
    pub is_new: bool,
}

/// A field that a peer has, and that would change for it: it stays until our person says yes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HeldBackView {
    pub path: FieldPath,
    pub peer: String,
    /// None: it has no value.
    pub now: Option<Value>,
    /// None: it would be gone.
    pub then: Option<Value>,
}

/// What an import brought.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportView {
    pub import: ImportId,
    pub at: Timestamp,
    /// Of which files, as a field's history names them.
    pub sources: Vec<String>,
    /// Records that it made.
    pub new: u64,
    pub changed: u64,
    pub undone: Option<Timestamp>,
}

/// What undoing a page of an import did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UndoneView {
    pub import: ImportView,
    /// Records that it had made, and that are gone.
    pub removed: u64,
    /// Records whose values are what they were before.
    pub restored: u64,
    /// Records that were changed since, and stay.
    pub kept: u64,
    pub held_back: Vec<HeldBackView>,
    pub held_back_more: u64,
    /// The page after which to go on; none after the last.
    pub next: Option<u32>,
}

/// One value with where it comes from. `record` is a record's own id, or a pseudonym where only a column is lent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldView {
    pub path: String,
    pub value: Value,
    pub version: u64,
    pub at: Timestamp,
    pub source: String,
    pub peer: Option<String>,
    pub grant: Option<String>,
    /// Under which rule it would leave, in previews: the selector.
    pub selector: Option<Selector>,
    /// Whom a company's record is about, if anybody: a peer's name, or `everybody`.
    pub about: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordView {
    /// `kind/id`.
    pub id: String,
    pub kind: Kind,
    pub fields: Vec<String>,
    pub at: Timestamp,
    pub about: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExportedRecord {
    pub record: RecordPath,
    pub fields: Vec<(FieldName, FieldView)>,
    pub about: Option<String>,
}

/// How far a pairing is. Later stages are greater.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PairingStage {
    /// The invitation is open, or the other side is being dialled.
    Open,
    /// Both screens show the words: people compare.
    Comparing,
    /// We confirmed, the other side has not.
    Waiting,
    /// Both confirmed.
    Paired,
    /// It ended; the reason stands beside it.
    Ended,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PairingView {
    pub id: InvitationId,
    pub stage: PairingStage,
    pub peer: Option<String>,
    pub words: Vec<String>,
    pub emoji: Vec<EmojiView>,
    /// Why it ended.
    pub ended: Option<Refusal>,
    /// Somebody else tried the same invitation.
    pub others_tried: u64,
    /// The account that the inviter says this pairing is for.
    pub account: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EmojiView {
    pub emoji: String,
    pub name_en: String,
    pub name_fr: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvitationView {
    pub id: InvitationId,
    pub expires: Timestamp,
    /// `open`, `used`, `expired`.
    pub state: &'static str,
}

/// A relationship's state as people see it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub enum PeerState {
    Pending,
    Paired,
    Frozen,
    Closed,
    /// This home was put back from a backup: what it lends is suspended until its person says that it goes on.
    Restored,
}

impl PeerState {
    /// The word in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Paired => "paired",
            Self::Frozen => "frozen",
            Self::Closed => "closed",
            Self::Restored => "restored",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerView {
    /// What it is called for good.
    pub id: RelationshipId,
    pub peer: String,
    pub kind: Option<NodeKind>,
    pub calls_itself: String,
    pub since: Timestamp,
    pub online: bool,
    pub last_seen: Option<Timestamp>,
    /// Until when our grants held from this peer may be read without hearing from it.
    pub lease_until: Option<Timestamp>,
    pub theirs_seq: u64,
    pub mine_seq: u64,
    /// Entries of ours that it has not acknowledged.
    pub queued: u64,
    pub due: u64,
    pub state: PeerState,
    /// Something that we lend it waits for our person to say that it goes on.
    pub suspended: bool,
    /// It is frozen since this home is an older copy than the peer knows.
    pub knows_newer: bool,
    /// Doubts about who one of the two sides is, after somebody restored a backup.
    pub doubts: Vec<crate::doubts::DoubtView>,
    pub addresses: Vec<String>,
    /// Why it was not reached last: a message id of the catalogue, and when.
    pub last_problem: Option<(&'static str, Timestamp)>,
    pub concerns: Vec<Concern>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub enum AskState {
    Open,
    Granted,
    Partly,
    Declined,
    Withdrawn,
}

impl AskState {
    /// The word in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Granted => "granted",
            Self::Partly => "partly",
            Self::Declined => "declined",
            Self::Withdrawn => "withdrawn",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AskView {
    pub ask: String,
    pub peer: String,
    pub direction: Direction,
    /// Each with whether it is required.
    pub selectors: Vec<(Selector, bool)>,
    pub purpose: Purpose,
    pub reason: Option<String>,
    pub benefit: Option<String>,
    pub mode: Mode,
    pub until: Option<Timestamp>,
    pub at: Timestamp,
    pub state: AskState,
    pub declined_because: Option<String>,
    pub grant: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GrantedView {
    pub grant: String,
    pub mode: Mode,
    pub peer: String,
    pub selectors: Vec<Selector>,
    pub until: Option<Timestamp>,
    pub lease_until: Option<Timestamp>,
    pub told: Vec<Told>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub enum GrantState {
    Active,
    Suspended,
    Revoked,
    Expired,
}

impl GrantState {
    /// The word in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Active => "active",
            Self::Suspended => "suspended",
            Self::Revoked => "revoked",
            Self::Expired => "expired",
        }
    }
}

/// Whether the holder said that it dropped keys and cells.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub enum Purge {
    None,
    Awaited,
    Confirmed,
}

/// What is known of a copy whose holder has not signed that it dropped it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unconfirmed {
    /// The revocation arrived there.
    Heard,
    /// Since a restore the holder's node does not know the grant. Another copy of its data may.
    Lost,
}

impl Unconfirmed {
    /// The word in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Heard => "heard",
            Self::Lost => "lost",
        }
    }
}

impl Purge {
    /// The word in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::Awaited => "awaited",
            Self::Confirmed => "confirmed",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GrantView {
    pub grant: String,
    pub peer: String,
    pub direction: Direction,
    pub selectors: Vec<Selector>,
    /// Selectors that were taken back while the grant goes on.
    pub taken_back: Vec<Selector>,
    pub purpose: Purpose,
    pub mode: Mode,
    pub from: Timestamp,
    pub until: Option<Timestamp>,
    pub lease_until: Option<Timestamp>,
    pub state: GrantState,
    pub ended_at: Option<Timestamp>,
    /// Its holder ended it.
    pub given_back: bool,
    pub purge: Purge,
    pub purged_at: Option<Timestamp>,
    pub unconfirmed: Option<Unconfirmed>,
    /// Hex of the agreement's hash.
    pub agreement: String,
    pub last_delivery: Option<Timestamp>,
    pub last_use: Option<Timestamp>,
    pub uses: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RevokedGrant {
    pub grant: String,
    pub mode: Mode,
    pub selectors: Vec<Selector>,
    pub at: Timestamp,
    /// The newest version of any of its fields that was handed over, 0 if none was.
    pub delivered_through: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RevokedView {
    pub revoked: Vec<RevokedGrant>,
    pub still_lent: Vec<(String, Selector)>,
    pub told: Vec<Told>,
    pub purge: Purge,
    /// Until when an honest node that hears nothing may still read.
    pub lease_until: Option<Timestamp>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UsedView {
    pub at: Timestamp,
    pub peer: String,
    pub direction: Direction,
    pub grant: String,
    pub path: String,
    pub purpose: Purpose,
    pub count: u64,
    pub from: Timestamp,
    pub to: Timestamp,
    /// Why it was read, in the holder's words.
    pub reason: Option<String>,
    /// The holder keeps it in its own database, where reads are not counted.
    pub kept: bool,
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
pub struct Happening {
    pub at: Timestamp,
    /// `field_changed`, `granted`, `revoked`, `gave_back`, `asked`, `answered`, `declined`, `withdrawn`, `purged`, `used`, `peer_online`,
    /// `peer_offline`, `paired`, `closed`, `forked`, `pairing`, `peer_restored`, `doubt`, `resumed`, `notice`.
    pub event: &'static str,
    pub peer: Option<String>,
    pub grant: Option<String>,
    /// The id of a case that is neither a grant nor an ask.
    pub id: Option<String>,
    pub ask: Option<String>,
    pub selectors: Vec<String>,
    pub path: Option<String>,
}

/// What a preview does with a field that is not there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Missing {
    Refused,
    Skipped,
}

/// One thing to tell a person about a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Concern {
    ClockAhead {
        minutes: u64,
    },
    ClockBehind {
        minutes: u64,
    },
    /// It claimed to have an entry that we never wrote, and could not show our signature.
    FalseClaim,
    OldKeys {
        days: u64,
    },
    /// The disk is nearly full, and its entries wait until there is room.
    OverQuota,
}

impl Concern {
    /// Its id in the catalogues, and the number that its sentence names.
    #[must_use]
    pub const fn line(self) -> (&'static str, u64) {
        match self {
            Self::ClockAhead { minutes } => ("concern-clock-ahead", minutes),
            Self::ClockBehind { minutes } => ("concern-clock-behind", minutes),
            Self::FalseClaim => ("concern-false-claim", 0),
            Self::OldKeys { days } => ("concern-old-keys", days),
            Self::OverQuota => ("concern-over-quota", 0),
        }
    }

    /// Compares the time that a peer has just signed with our own.
    pub(crate) fn of_clock(theirs: Timestamp, ours: Timestamp) -> Option<Self> {
        let apart = theirs.since(ours).max(ours.since(theirs));
        let minutes = (apart.as_secs() + 30) / 60;
        let concern = if theirs > ours { Self::ClockAhead { minutes } } else { Self::ClockBehind { minutes } };
        (apart > CLOCK_AHEAD_MAX).then_some(concern)
    }
}

/// A write that changed something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Written {
    pub path: FieldPath,
    pub version: u64,
    /// The same value as before: no new version, and nothing to tell anyone.
    pub unchanged: bool,
    /// The record was not there before this field, whether or not it ever was.
    pub made_record: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_typed_is_printed_nowhere() {
        let text = "CANARY".to_owned();
        for input in
            [Input::Typed(Value::text("CANARY")), Input::Written { text, readings: vec![Value::text("CANARY")] }]
        {
            assert!(!format!("{input:?}").contains("CANARY"));
        }
    }
}
