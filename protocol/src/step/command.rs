//! The commands that the engine takes, and their answers.
//!
//! A [`Command`] is a struct that names the type of its output. Those that need the engine's memory
//! stand in the table below. All others are [`Task`]s, and stand in the module that they concern.
//! All are given in the same way.
//!
//! A command comes with a ticket; its answer carries the same ticket, and comes after all that it
//! depends on is durable. Peers are named by petname, ids by any unambiguous beginning: the engine
//! resolves them, since it alone knows what exists. Values cross this door only where a person
//! asked for them.

use std::{fmt::Debug, time::Duration};

pub use crate::step::answer::*;
use crate::{
    model::{
        answer::MonthlyAnswers,
        audit::{Actor, LineView},
        id::{AgentId, InvitationId, RelationshipId},
        market::{IntentId, MarketUrl, OfferId},
        path::{FieldName, FieldPath, Kind, Path, RecordPath, Selector},
        purpose::Purpose,
        time::Timestamp,
        value::{Type, Value},
    },
    step::{
        shared::ChangedNames,
        task::{AnyTask, Rider, Task},
    },
    wire::post::SignedOffer,
};

/// A page of a listing: at most `limit` items, after the one whose cursor is `after`.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Page {
    pub limit: usize,
    pub after: Option<String>,
}

impl Page {
    /// One page with every item.
    pub const ALL: Self = Self {
        limit: usize::MAX - 1,
        after: None,
    };

    /// Returns this page of an in-memory list. An unknown cursor starts from the first item.
    pub fn of<T>(&self, items: Vec<T>, cursor: impl Fn(&T) -> String) -> Listing<T> {
        let start = match &self.after {
            Some(after) => items
                .iter()
                .position(|item| cursor(item) == *after)
                .map_or(0, |place| place + 1),
            None => 0,
        };
        self.cut(items.into_iter().skip(start), cursor)
    }

    /// The page that begins with the first of these items.
    pub(crate) fn cut<T>(
        &self,
        items: impl Iterator<Item = T>,
        cursor: impl Fn(&T) -> String,
    ) -> Listing<T> {
        let mut rest: Vec<T> = items.take(self.limit.saturating_add(1)).collect();
        let more = rest.len() > self.limit;
        rest.truncate(self.limit);
        let next = if more { rest.last().map(&cursor) } else { None };
        Listing { items: rest, next }
    }
}

/// One field to write.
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
    /// Text to parse as the field's type. `readings` are its values in the types that the caller
    /// parses itself.
    Written { text: String, readings: Vec<Value> },
    /// A value that has its type already (lists, maps, bytes, importers).
    Typed(Value),
}

/// Prints no content, since it may be a value.
impl std::fmt::Debug for Input {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Input(..)")
    }
}

/// One record as an importer read it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportItem {
    /// Its path if it matches no existing record.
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
        Self {
            record,
            fields,
            identity: Identity::default(),
            about: None,
        }
    }
}

/// What identifies a record across changes and wherever it appears in its file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Identity {
    /// The source's own identifier with a prefix for its sort: `uid:…`, `fitid:ACCOUNT:…`.
    /// Different identifiers mean different records.
    pub given: Option<String>,
    /// Natural keys, best first, used when the identifier is missing or new: a name with an e-mail
    /// address, or a payment's day, amount and text with a counter. One match is enough.
    pub likely: Vec<String>,
}

impl Identity {
    /// The prefix of a natural key that older programs stored. The key behind it is looked up, and
    /// not stored again.
    pub const FORMER: &str = "former:";
    /// The prefix of a natural key made of all cells of a row, which stays the same however the row
    /// is parsed.
    pub const EXACT: &str = "cells:";
}

/// The blinded names of the record that an item proposes. A plan has found that its identities lead
/// nowhere else.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settled {
    pub(crate) kind: [u8; 8],
    pub(crate) tag: [u8; 16],
}

/// A page of an import. Repeating it changes nothing.
#[derive(Debug, Default)]
pub struct ImportPage {
    pub items: Vec<ImportItem>,
    /// What is settled about the first items, one for each. The others are matched.
    pub settled: Vec<Settled>,
    /// Whether a watcher wants an event for each field, also of the new records that are settled.
    pub is_watched: bool,
    /// Where its values come from, as the history of a field shows it.
    pub source: String,
    /// Says what would happen, and writes nothing.
    pub dry_run: bool,
    /// Whether lent fields may change. If not, those changes are held back.
    pub consent: Consent,
    /// The file's single record is the person's own. Only such a record goes to `contact/me`.
    pub is_me: bool,
    /// The state that the previous page returned.
    pub so_far: ImportSoFar,
}

/// Whether our person agreed to change values that others hold.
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
    /// Only grants for this purpose count. It may be left out where a field is lent for one
    /// purpose.
    pub purpose: Option<Purpose>,
    /// A few words that the lender sees with the count; empty if there are none.
    pub reason: String,
}

/// A request from our own side to the engine.
pub trait Command: Debug + Send + 'static {
    /// What it returns if it is not refused.
    type Output: Output;

    /// The form in which it travels to the engine.
    fn erase(self) -> AnyCommand;

    /// The form in which its output travels back.
    fn output(output: Self::Output) -> AnyOutput {
        Box::new(output)
    }
}

impl<T: Task> Command for T {
    type Output = T::Output;

    fn erase(self) -> AnyCommand {
        AnyCommand::Task(Box::new(self))
    }
}

/// Gives a command to an assistant's engine. Only a [`crate::engine::host::Host`] takes it.
#[derive(Debug)]
pub struct AsAgent<C>(pub AgentId, pub C);

impl<C: Command> Command for AsAgent<C> {
    type Output = C::Output;

    fn erase(self) -> AnyCommand {
        AnyCommand::AsAgent(self.0, Box::new(self.1.erase()))
    }
}

/// Runs a command that lends computed answers, and fixes them in its step. If it is refused,
/// nothing is fixed.
#[derive(Debug)]
pub struct WithAnswers<C>(pub MonthlyAnswers, pub C);

impl<C: Command> Command for WithAnswers<C> {
    type Output = C::Output;

    fn erase(self) -> AnyCommand {
        AnyCommand::WithAnswers(self.0, Box::new(self.1.erase()))
    }
}

impl AnyCommand {
    /// The same command for a shard, which writes to `changed` which of the company's shared items
    /// it changes.
    #[must_use]
    pub fn noting(self, changed: ChangedNames) -> Self {
        Self::Noting(changed, Box::new(self))
    }

    /// The same command from an employee or a key, whom the audit then names.
    #[must_use]
    pub fn by(self, actor: Actor) -> Self {
        match self {
            // The host of assistants has to recognise these, and their engines keep no audit.
            Self::AsAgent(..) | Self::AddAgent { .. } => self,
            command => Self::By(actor, Box::new(command)),
        }
    }

    /// The same command, whose step also writes the rider if it changes anything.
    #[must_use]
    pub fn riding(self, rider: std::sync::Arc<dyn Rider>) -> Self {
        Self::Riding(rider, Box::new(self))
    }

    /// The command without what [`Self::noting`], [`Self::by`] and [`Self::riding`] put around it.
    #[must_use]
    pub fn bare(&self) -> &Self {
        match self {
            Self::Noting(_, command) | Self::By(_, command) | Self::Riding(_, command) => {
                command.bare()
            }
            command => command,
        }
    }
}

/// Makes a struct that is a [`Command`], and a case of [`AnyCommand`], from each line.
macro_rules! commands {
    ($( $(#[$doc:meta])* $name:ident { $($(#[$note:meta])* $field:ident: $of:ty),* $(,)? } -> $output:ty; )*) => {
        /// A command of any type, on its way to the engine. Only [`Command::erase`] makes one.
        #[derive(Debug)]
        pub enum AnyCommand {
            #[non_exhaustive]
            Task(Box<dyn AnyTask>),
            #[non_exhaustive]
            AsAgent(AgentId, Box<AnyCommand>),
            #[non_exhaustive]
            WithAnswers(MonthlyAnswers, Box<AnyCommand>),
            #[non_exhaustive]
            Noting(ChangedNames, Box<AnyCommand>),
            #[non_exhaustive]
            By(Actor, Box<AnyCommand>),
            #[non_exhaustive]
            Riding(std::sync::Arc<dyn Rider>, Box<AnyCommand>),
            $( #[non_exhaustive] $name { $($field: $of),* }, )*
        }
        $(
            $(#[$doc])*
            #[derive(Debug)]
            pub struct $name { $($(#[$note])* pub $field: $of),* }

            impl Command for $name {
                type Output = $output;

                fn erase(self) -> AnyCommand {
                    AnyCommand::$name { $($field: self.$field),* }
                }
            }
        )*
    };
}

commands! {
    /// Makes an engine for an assistant and pairs it with the person's. Only a
    /// [`crate::engine::host::Host`] takes it.
    AddAgent { name: String, company: Option<String> } -> ();
    Status {} -> StatusView;

    // Records.
    /// Writes fields and sets whom records are about, atomically. [`crate::peer::about::read`]
    /// resolves the names.
    Set { items: Vec<SetItem>, about: Vec<(RecordPath, String)> } -> Vec<Written>;
    Import { page: ImportPage } -> ImportedView;
    /// Undoes one page of an import, newest first. `after` is the page undone last. Later manual
    /// changes stay.
    UndoImport { import: String, consent: Consent, after: Option<u32> } -> UndoneView;
    Get { paths: Vec<Path>, from: Option<String>, why: Why } -> Vec<FieldView>;
    List { kind: Option<Kind>, record: Option<RecordPath>, from: Option<String>, page: Page } -> Listing<RecordView>;
    /// Returns how many fields were removed.
    Remove { path: Path } -> u64;

    // Pairing.
    /// Returns the invitation's id, its text and when it expires.
    Invite {
        lifetime: Duration,
        /// The label of the customer's account.
        account: Option<String>,
        /// The company's own number for the customer, which is never sent.
        customer: Option<String>,
        /// It goes out once both sides are paired, unless its `until` has passed by then.
        ask: Option<Box<Asking>>,
    } -> (InvitationId, String, Timestamp);
    /// Makes a counter code with our present addresses. Whoever pairs by it gets the ask.
    AddCode { ask: Option<Box<Asking>>, at: CodeAt, app: Option<String> } -> CodeView;
    /// The counter codes that are not withdrawn, newest first.
    Codes {} -> Vec<CodeView>;
    /// Accepts an invitation or a counter code.
    Accept { text: String, petname: Option<String> } -> PairingView;
    /// Looks for a known peer at the addresses of an invitation. Returns its petname and these
    /// addresses.
    Moved { text: String, peer: String } -> (String, Vec<String>);
    /// How far a pairing is now.
    Pairing { id: InvitationId } -> PairingView;
    /// Answers once the pairing has gone past `seen`.
    AwaitPairing { id: InvitationId, seen: PairingStage } -> PairingView;
    Confirm { id: InvitationId, words: WordsAre } -> PairingView;
    Invitations {} -> Vec<InvitationView>;
    CancelInvitations {} -> Vec<InvitationView>;
    Peers {} -> Vec<PeerView>;
    /// Up to `limit` peers in the order of their ids, for a company that has too many for one step.
    SomePeers { after: Option<RelationshipId>, limit: usize } -> Vec<PeerView>;
    Peer { name: String } -> PeerView;
    Rename { old: String, new: String } -> ();
    Sync { peer: Option<String> } -> Vec<PeerView>;
    /// Ends a relationship. Returns the ids of the grants that this revoked.
    Forget { peer: String } -> Vec<String>;
    /// Resumes the suspended grants to this peer.
    Resume { peer: String } -> Vec<GrantView>;
    /// Accepts a peer's restored backup that waits for our person's approval.
    AcceptBackup { peer: String } -> ();

    // Lending.
    /// Returns the ask's id.
    Ask { lending: Lending, optional: Vec<Selector>, reason: Option<String>, benefit: Option<String> } -> String;
    WithdrawAsk { ask: String } -> ();
    AnswerAsk {
        ask: String,
        only: Vec<Selector>,
        until: Option<Timestamp>,
        /// Defaults to the mode of the ask.
        mode: Option<Mode>,
        /// Defaults to the person's default terms.
        terms: Option<String>,
    } -> GrantedView;
    DeclineAsk { ask: String, reason: Option<String> } -> ();
    Grant { lending: Lending, lease: Option<Duration> } -> GrantedView;
    /// Writes fields of one record about a customer, and gives them for good, all or nothing.
    /// Repeating it changes nothing. With `everybody` as the peer, it writes a record about
    /// everybody and makes no gift.
    Give { peer: String, items: Vec<SetItem>, purpose: Purpose } -> ();
    RevokeGrant { grant: String } -> RevokedView;
    RevokePeer { peer: String, selectors: Vec<Selector> } -> RevokedView;
    /// Ends a grant that we hold.
    GiveBack { grant: String } -> ();
    /// Removes one page of what a grant in mode give brought, after this record. Returns how many
    /// fields were removed, and the next cursor.
    RemoveGift { grant: String, after: Option<RecordPath> } -> (u64, Option<RecordPath>);
    /// A company's customers, each with what it lends for these purposes, or for any. The output
    /// follows `people`, and ends early once it is large, though never before the first. An unknown
    /// id is listed as closed.
    ReadPeople { people: Vec<RelationshipId>, purposes: Option<Vec<Purpose>>, usage: Usage } -> Vec<PersonView>;
    /// Who read, downloaded or answered what, newest first. It may be narrowed to a customer and to
    /// an actor's name.
    ReadAudit { customer: Option<String>, by: Option<String>, page: Page } -> Listing<LineView>;
    /// Our limits that others have reached in the last day of this run.
    LimitsReached {} -> Vec<ReachedView>;
    /// Counts one use of each field, durably, without reading it. It is refused unless all are lent
    /// for this purpose.
    ReportUse { peer: String, paths: Vec<FieldPath>, purpose: Purpose, reason: String } -> ();
    /// Chooses an offer for a wish, and returns whether all is lent already. If not, the choice
    /// waits for the seller or for its signature. The caller has tested the offer's criteria, and
    /// checked a stranger's domain. Computed answers among what is lent come by [`WithAnswers`].
    ChooseOffer {
        wish: IntentId,
        offer: Picked,
        /// The part of the offer's `asks` to lend. Without it all are lent, unless one is delicate.
        only: Option<Vec<FieldPath>>,
        /// Defaults to the wish's terms.
        terms: Option<String>,
        /// The markets that the user's other companies run. One is used only where either side has
        /// no other.
        shunned: Vec<MarketUrl>,
    } -> bool;
    /// Acts on a post from one of a seller's boxes for choices. Repeating it is harmless.
    TakeChoice { post: Vec<u8> } -> ChoiceIs;
}

/// The offer that a person chooses.
#[derive(Clone, Debug)]
pub enum Picked {
    /// One that the engine lists for the wish.
    Held(OfferId),
    /// A standing offer from a board.
    Board(Box<SignedOffer>),
}

/// What has become of a stranger's choice at its seller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChoiceIs {
    /// The pairing is under way or has to wait. Pass the post again after a while, since the
    /// customer may not answer at once.
    Waiting,
    Connected,
    /// It does not open, its offer cannot be chosen, or its invitation is used, expired or names an
    /// address.
    Refused,
}

/// A person's verdict after comparing the pairing words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WordsAre {
    TheSame,
    Different,
}

impl Get {
    /// A read that names no purpose.
    #[must_use]
    pub fn new(paths: Vec<Path>, from: Option<String>) -> Self {
        Self {
            paths,
            from,
            why: Why::default(),
        }
    }
}

impl Invite {
    /// An invitation that names no customer and asks for nothing.
    #[must_use]
    pub const fn new(lifetime: Duration) -> Self {
        Self {
            lifetime,
            account: None,
            customer: None,
            ask: None,
        }
    }
}

impl Import {
    /// An import of one page that may change whatever others hold.
    #[must_use]
    pub fn new(items: Vec<ImportItem>, source: &str) -> Self {
        Self {
            page: ImportPage {
                items,
                source: source.to_owned(),
                consent: Consent::Given,
                ..ImportPage::default()
            },
        }
    }
}

/// What a preview does with a field that does not exist.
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
        for input in [
            Input::Typed(Value::text("CANARY")),
            Input::Written {
                text,
                readings: vec![Value::text("CANARY")],
            },
        ] {
            assert!(!format!("{input:?}").contains("CANARY"));
        }
    }
}
