//! The commands that the engine takes, and their answers.
//!
//! A command comes with a ticket; its answer carries the same ticket, and comes after all that it depends on is durable. Peers are named
//! by petname, ids by any unambiguous beginning: the engine resolves them, since it alone knows what exists. Values cross this door only
//! where a person asked for them.

use std::time::Duration;

pub use crate::step::answer::*;
use crate::{
    model::{
        id::{AgentId, InvitationId},
        path::{FieldName, FieldPath, Kind, Path, RecordPath, Selector},
        purpose::Purpose,
        time::Timestamp,
        value::{Type, Value},
    },
    step::task::AnyTask,
};

/// A page of a listing: at most `limit` items, after the one whose cursor is `after`.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Page {
    pub limit: usize,
    pub after: Option<String>,
}

impl Page {
    /// One page with every item.
    pub(crate) const ALL: Self = Self { limit: usize::MAX - 1, after: None };

    /// A page of what is in memory already.
    pub fn of<T>(&self, items: Vec<T>, cursor: impl Fn(&T) -> String) -> Listing<T> {
        let start = match &self.after {
            Some(after) => items.iter().position(|item| cursor(item) == *after).map_or(0, |place| place + 1),
            None => 0,
        };
        self.cut(items.into_iter().skip(start), cursor)
    }

    /// The page that begins with the first of these items.
    pub(crate) fn cut<T>(&self, items: impl Iterator<Item = T>, cursor: impl Fn(&T) -> String) -> Listing<T> {
        let mut rest: Vec<T> = items.take(self.limit.saturating_add(1)).collect();
        let more = rest.len() > self.limit;
        rest.truncate(self.limit);
        let next = if more { rest.last().map(&cursor) } else { None };
        Listing { items: rest, next }
    }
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

/// What identifies a record across changes and wherever it appears in its file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Identity {
    /// The source's own identifier with a prefix for its sort: `uid:…`, `fitid:ACCOUNT:…`. Different identifiers mean different records.
    pub given: Option<String>,
    /// Natural keys, best first, used when the identifier is missing or new: a name with an e-mail address, or a payment's day, amount and text
    /// with a counter. One match is enough.
    pub likely: Vec<String>,
}

impl Identity {
    /// The prefix of a natural key that older programs stored. The key behind it is looked up, and not stored again.
    pub const FORMER: &str = "former:";
    /// The prefix of a natural key that stands for all cells of a row. It is the same row, however it is read.
    pub const EXACT: &str = "cells:";
}

/// A page of an import. Repeating it changes nothing.
#[derive(Debug, Default)]
pub struct ImportPage {
    pub items: Vec<ImportItem>,
    /// Where its values come from, as the history of a field shows it.
    pub source: String,
    /// Says what would happen, and writes nothing.
    pub dry_run: bool,
    /// Whether lent fields may change. If not, those changes are held back.
    pub consent: Consent,
    /// The file's single record is the person's own. Only such a record goes to `contact/me`.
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
    /// The set of terms that an ask brings, or that a grant goes under in place of the default.
    pub terms: Option<String>,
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

/// A request from our own side to the engine.
#[derive(Debug)]
pub enum Command {
    Task(Box<dyn AnyTask>),
    Agent(AgentCommand),
    Status,
    // Records.
    /// Writes fields, and says whom records are about, as [`crate::peer::about::read`] takes it. All of it or nothing.
    Set {
        items: Vec<SetItem>,
        about: Vec<(RecordPath, String)>,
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
    /// Our person says that this invitation comes from a peer that we know. It is looked for at the invitation's addresses.
    Moved {
        text: String,
        peer: String,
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
    /// Resumes the suspended grants to this peer.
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
        /// The person's default unless given.
        terms: Option<String>,
    },
    DeclineAsk {
        ask: String,
        reason: Option<String>,
    },
    Grant {
        lending: Lending,
        lease: Option<Duration>,
    },
    /// The exact values that a peer would get under these selectors, or that anybody would if no peer is named.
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

/// What only a [`crate::engine::host::Host`] can do.
#[derive(Debug)]
pub enum AgentCommand {
    /// Makes an engine for an assistant and pairs it with the person's.
    Add { name: String, company: Option<String> },
    /// A command for that assistant's engine.
    As(AgentId, Box<Command>),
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
