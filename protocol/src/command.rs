//! What our side can want, and what it is told: the engine's front door.
//!
//! A command comes with a ticket; its answer carries the same ticket, and comes after all that it depends on is durable. Peers are named
//! by petname, ids by any unambiguous beginning: the engine resolves them, since it alone knows what exists. Values cross this door only
//! where a person asked for them.

mod grants;
mod peers;
mod records;

pub use self::{grants::*, peers::*, records::*};

use std::time::Duration;

use crate::{
    id::InvitationId,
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
        direction: Option<AskDirection>,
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
