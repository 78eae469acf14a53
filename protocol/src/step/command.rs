//! The commands that the engine takes, and their answers.
//!
//! A [`Command`] is a struct that names the type of its output. Those that need the engine's memory
//! are declared in the table below. All others are [`Task`]s, and are declared in the module that
//! they concern. Callers run both in the same way.
//!
//! A command comes with a ticket. Its answer carries the same ticket, and comes after all that it
//! depends on is durable. A caller that has a peer's id passes it as a [`PeerLookup`]. Otherwise
//! peers are named by petname, and ids by any unambiguous beginning. The engine resolves those,
//! since it alone knows what exists. An answer holds values only where a person asked for them.

use std::{fmt::Debug, time::Duration};

use crate::{
    model::{
        answer::MonthlyAnswers,
        audit::{Actor, AuditLineView},
        id::{AgentId, GrantId, InvitationId, RelationshipId},
        lookup::{Lookup, PeerLookup},
        parcel_code::ParcelCode,
        path::{FieldName, FieldPath, Kind, Path, RecordPath, Selector},
        postal::Line,
        purpose::Purpose,
        relay::{OfferId, QuoteRequestId, RelayUrl},
        time::Timestamp,
        value::{Type, Value},
    },
    step::{
        edit::Edit,
        task::{AnyTask, Rider, Task},
    },
    wire::{card::CardAddress, post::SignedOffer},
};

pub use crate::step::answer::*;

/// A page of a listing: at most `limit` items, after the one whose cursor is `after`.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Page {
    /// The most items to return.
    pub limit: usize,
    /// The cursor of the last item of the previous page.
    pub after: Option<String>,
}

impl Page {
    /// One page with every item.
    pub const ALL: Self = Self {
        limit: usize::MAX - 1,
        after: None,
    };

    /// Returns this page of an in-memory list. An unknown cursor starts from the first item.
    pub fn select<T>(&self, items: Vec<T>, cursor: impl Fn(&T) -> String) -> Listing<T> {
        let start = match &self.after {
            Some(after) => items
                .iter()
                .position(|item| cursor(item) == *after)
                .map_or(0, |index| index + 1),
            None => 0,
        };
        self.collect(items.into_iter().skip(start), cursor)
    }

    /// Takes one page from `items`, which already start after the previous page. If more items
    /// follow, the listing has the `cursor` of its last one.
    pub fn collect<T>(
        &self,
        items: impl Iterator<Item = T>,
        cursor: impl Fn(&T) -> String,
    ) -> Listing<T> {
        // One more item than the limit shows whether another page follows.
        let mut items: Vec<T> = items.take(self.limit.saturating_add(1)).collect();
        let has_more = items.len() > self.limit;
        items.truncate(self.limit);
        let next = if has_more {
            items.last().map(&cursor)
        } else {
            None
        };
        Listing { items, next }
    }
}

/// One field to write.
#[derive(Clone, Debug)]
pub struct SetItem {
    /// The field.
    pub path: FieldPath,
    /// The type that the caller named.
    pub explicit_type: Option<Type>,
    /// The type that the kind's schema names.
    pub schema_type: Option<Type>,
    /// The new value.
    pub input: Input,
}

/// A value as it comes in.
#[derive(Clone)]
pub enum Input {
    /// Text to parse as the field's type.
    Written {
        /// The text as it was typed.
        text: String,
        /// The values that the caller has parsed from the text itself. One of the field's type is
        /// used in place of parsing the text.
        readings: Vec<Value>,
    },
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
    /// Its values.
    pub fields: Vec<(FieldName, Value)>,
    /// What matches it with an existing record.
    pub identity: RecordIdentity,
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
            identity: RecordIdentity::default(),
            about: None,
        }
    }
}

/// What identifies a record across changes and wherever it appears in its file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecordIdentity {
    /// The source's own identifier with a prefix for its sort: `uid:…`, `fitid:ACCOUNT:…`.
    /// Different identifiers mean different records.
    pub source_id: Option<String>,
    /// Natural keys, best first, used when the identifier is missing or new: a name with an e-mail
    /// address, or a payment's day, amount and text with a counter. One match is enough.
    pub natural_keys: Vec<String>,
}

impl RecordIdentity {
    /// The prefix of a natural key under which the row was stored if its amount was not read. The
    /// key behind it is looked up, and not stored again.
    pub const FORMER_PREFIX: &str = "former:";
    /// The prefix of a natural key made of all cells of a row, which stays the same however the row
    /// is parsed.
    pub const EXACT_PREFIX: &str = "cells:";
}

/// How a file came, which decides what it may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum ImportOrigin {
    /// It came by mail, or as a company's answer.
    #[default]
    Received,
    /// The person chose it. If it is a document that they removed, it comes back.
    Chosen,
    /// It appeared in a collected folder. It only adds, and each change is held back.
    Collected,
}

/// Whether our person agreed to change values that others hold, or that they typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Consent {
    /// They were not asked, or said no.
    #[default]
    Missing,
    /// They agreed.
    Given,
}

/// What `ask` and `grant` share.
#[derive(Clone, Debug)]
pub struct Lending {
    /// The peer.
    pub peer: PeerLookup,
    /// What is asked for or lent.
    pub selectors: Vec<Selector>,
    /// What it is for.
    pub purpose: Purpose,
    /// When the grant ends, if ever.
    pub until: Option<Timestamp>,
    /// How the values are passed on.
    pub mode: Mode,
    /// The set of terms that an ask brings, or that a grant goes under in place of the default.
    pub terms: Option<String>,
}

/// Why and how a lent value is read.
#[derive(Clone, Debug, Default)]
pub struct ReadContext {
    /// Only grants for this purpose count. It may be left out where a field is lent for one
    /// purpose.
    pub purpose: Option<Purpose>,
    /// A few words that the lender sees with the count; empty if there are none.
    pub reason: String,
    /// Whether to leave out the fields of which no copy may be kept, so that the lender is not
    /// asked for them.
    pub copies_only: bool,
}

/// A request from our own side to the engine.
pub trait Command: Debug + Send + 'static {
    /// What it returns if it is not refused.
    type Output: Output;

    /// The form in which it travels to the engine.
    fn into_any(self) -> AnyCommand;

    /// The form in which its output travels back.
    fn box_output(output: Self::Output) -> AnyOutput {
        Box::new(output)
    }
}

impl<T: Task> Command for T {
    type Output = T::Output;

    fn into_any(self) -> AnyCommand {
        AnyCommand::Task(Box::new(self))
    }
}

impl AnyCommand {
    /// The form in which an edit travels to the engine.
    pub fn edit(edit: impl Edit) -> Self {
        Self::Edit(Box::new(edit))
    }
}

/// Gives a command to an assistant's engine. Only a [`crate::engine::host::Host`] takes it.
#[derive(Debug)]
pub struct AsAgent<C>(pub AgentId, pub C);

impl<C: Command> Command for AsAgent<C> {
    type Output = C::Output;

    fn into_any(self) -> AnyCommand {
        AnyCommand::AsAgent(self.0, Box::new(self.1.into_any()))
    }
}

/// Runs a command that lends computed answers, and stores their values for the month in the same
/// step. An answer that was already disclosed in that month keeps its value. If the command is
/// refused, nothing is stored.
#[derive(Debug)]
pub struct WithAnswers<C>(pub MonthlyAnswers, pub C);

impl<C: Command> Command for WithAnswers<C> {
    type Output = C::Output;

    fn into_any(self) -> AnyCommand {
        AnyCommand::WithAnswers(self.0, Box::new(self.1.into_any()))
    }
}

/// Wraps a command that lends, and revokes these grants of ours in the same step. Each is named by
/// its id, or its beginning. One that has ended is skipped. If the command is refused, none ends.
#[derive(Debug)]
pub struct Ending<C>(pub Vec<String>, pub C);

impl<C: Command> Command for Ending<C> {
    type Output = C::Output;

    fn into_any(self) -> AnyCommand {
        if self.0.is_empty() {
            return self.1.into_any();
        }
        AnyCommand::Ending(self.0, Box::new(self.1.into_any()))
    }
}

impl AnyCommand {
    /// Wraps the command so that the audit log attributes it to `actor`, an employee or an API key.
    /// Commands for assistants stay as they are.
    #[must_use]
    pub fn with_actor(self, actor: Actor) -> Self {
        match self {
            // The host of assistants has to recognise these, and their engines keep no audit.
            Self::AsAgent(..) | Self::AddAgent { .. } => self,
            command => Self::WithActor(actor, Box::new(command)),
        }
    }

    /// Wraps the command so that its step also writes the rows of `rider`, atomically, and only if
    /// the command changes anything.
    #[must_use]
    pub fn with_rider(self, rider: std::sync::Arc<dyn Rider>) -> Self {
        Self::WithRider(rider, Box::new(self))
    }

    /// The command without what [`Self::with_actor`] and [`Self::with_rider`] put around it.
    #[must_use]
    pub fn innermost(&self) -> &Self {
        match self {
            Self::WithActor(_, command) | Self::WithRider(_, command) => command.innermost(),
            command => command,
        }
    }
}

/// Makes a struct that is a [`Command`], and a case of [`AnyCommand`], from each line.
macro_rules! commands {
    ($(
        $(#[$doc:meta])*
        $name:ident { $($(#[$note:meta])* $field:ident: $of:ty),* $(,)? } -> $output:ty;
    )*) => {
        /// A command of any type, on its way to the engine. Only [`Command::into_any`] makes one.
        #[derive(Debug)]
        pub enum AnyCommand {
            /// A command that needs only the store.
            #[non_exhaustive]
            Task(Box<dyn AnyTask>),
            /// A command of another crate that writes our records.
            #[non_exhaustive]
            Edit(Box<dyn Edit>),
            /// A command for this assistant's engine.
            #[non_exhaustive]
            AsAgent(AgentId, Box<AnyCommand>),
            /// A command that lends these computed answers.
            #[non_exhaustive]
            WithAnswers(MonthlyAnswers, Box<AnyCommand>),
            /// A command whose step also revokes these grants.
            #[non_exhaustive]
            Ending(Vec<String>, Box<AnyCommand>),
            /// A command that the audit log attributes to this actor.
            #[non_exhaustive]
            WithActor(Actor, Box<AnyCommand>),
            /// A command whose step also writes this rider.
            #[non_exhaustive]
            WithRider(std::sync::Arc<dyn Rider>, Box<AnyCommand>),
            $(
                #[doc = concat!("The command [`struct@", stringify!($name), "`].")]
                #[non_exhaustive]
                $name { $($(#[$note])* $field: $of),* },
            )*
        }
        $(
            $(#[$doc])*
            #[derive(Debug)]
            pub struct $name { $($(#[$note])* pub $field: $of),* }

            impl Command for $name {
                type Output = $output;

                fn into_any(self) -> AnyCommand {
                    AnyCommand::$name { $($field: self.$field),* }
                }
            }
        )*
    };
}

commands! {
    /// Makes an engine for an assistant and pairs it with the person's. Only a
    /// [`crate::engine::host::Host`] takes it.
    AddAgent {
        /// The assistant's petname.
        name: String,
        /// The company behind the assistant, if the person names one.
        company: Option<String>,
    } -> ();
    /// Summarises the state of the node.
    Status {} -> StatusView;

    // Records.
    /// Writes fields and sets whom records are about, atomically.
    Set {
        /// The fields to write.
        items: Vec<SetItem>,
        /// Records, each with a name that [`crate::peer::subject::resolve_subject`] resolves.
        about: Vec<(RecordPath, String)>,
    } -> Vec<WrittenField>;
    /// Replaces the address in each of these records, in one step. A line that is not named is
    /// emptied, and stays in its field's history.
    SetAddress {
        /// Records of the kinds `contact` and `address`.
        records: Vec<RecordPath>,
        /// The lines that have a value. There must be one.
        lines: Vec<(Line, String)>,
        /// Other fields to write in that step, such as a label.
        beside: Vec<SetItem>,
    } -> Vec<WrittenField>;
    /// Reads our own fields, or those that a peer lends.
    Get {
        /// The records and fields to read.
        paths: Vec<Path>,
        /// The lender's petname, or `None` for our own records.
        from: Option<String>,
        /// Why lent values are read.
        why: ReadContext,
    } -> Vec<FieldView>;
    /// Lists our own records, or those that a peer lends, without values.
    List {
        /// Only the records of this kind.
        kind: Option<Kind>,
        /// Only this record.
        record: Option<RecordPath>,
        /// The lender's petname, or `None` for our own records.
        from: Option<String>,
        /// The page to return.
        page: Page,
    } -> Listing<RecordView>;
    /// Removes a record or a field. Returns how many fields were removed.
    Remove {
        /// What to remove.
        path: Path,
    } -> u64;
    /// Removes all lines of a record's address in one step, as `Remove` does with one field.
    /// Lines that were emptied earlier lose their history too. Returns how many lines had a value.
    /// It is refused if there are none.
    RemoveAddress {
        /// The record. Its other fields stay.
        record: RecordPath,
    } -> u64;

    // Pairing.
    /// Makes an invitation. Returns its id, its text and when it expires.
    Invite {
        /// How long it stays open.
        lifetime: Duration,
        /// The label of the customer's account.
        account: Option<String>,
        /// The company's own number for the customer, which is never sent.
        customer: Option<String>,
        /// It goes out once both sides are paired, unless its `until` has passed by then.
        ask: Option<Box<PairingAsk>>,
    } -> (InvitationId, String, Timestamp);
    /// Makes a counter code.
    AddCode {
        /// It goes to whoever pairs by the code.
        ask: Option<Box<PairingAsk>>,
        /// The addresses that the code names.
        at: CodeAddresses,
    } -> CodeView;
    /// Makes a checkout code: a counter code on which each check-in is the loan of one order.
    AddCheckoutCode {
        /// What each order asks for. It must have the name and the address of `contact/me`, and a
        /// `duration`.
        ask: Box<PairingAsk>,
        /// The addresses that the code names.
        at: CodeAddresses,
    } -> CodeView;
    /// The counter codes that are not withdrawn, newest first.
    Codes {} -> Vec<CodeView>;
    /// Accepts an invitation.
    Accept {
        /// A text that contains it.
        text: String,
        /// The petname to give the new peer.
        petname: Option<String>,
    } -> PairingView;
    /// Dials a company for a card, and returns the filed card as it came. It connects nobody, uses
    /// nothing up, and sends the same whether we know the company or not.
    FetchCard {
        /// Where the card is filed.
        card: CardAddress,
        /// The multiaddrs to dial. The first that connects is asked.
        addresses: Vec<String>,
    } -> Vec<u8>;
    /// Like [`FetchCard`], from wherever the company announces itself on the local network.
    FetchCardNearby {
        /// Where the card is filed.
        card: CardAddress,
        /// The fingerprint of the company's key, from its counter code.
        company: [u8; 16],
    } -> Vec<u8>;
    /// Acts on a preview: connects if need be, tells the company that our person is here, and
    /// lends. All that is in our log when it answers, whether the company is online or not.
    /// Repeating it changes nothing.
    CheckIn {
        /// The `token` of the preview.
        token: String,
        /// The part of its ask to lend, which may be empty. What is lent already is left out.
        lend: Vec<Selector>,
        /// When the grant ends. Defaults to the end in the ask.
        until: Option<Timestamp>,
        /// Defaults to the mode of the ask.
        mode: Option<Mode>,
        /// The terms of the grant.
        terms: CheckInTerms,
        /// The record whose address this grant lends. Defaults to that of an earlier grant to the
        /// company, or else to `contact/me`.
        address: Option<RecordPath>,
        /// The account to which she agrees to be linked. It must be that of the preview.
        account: Option<String>,
    } -> OwnCheckInView;
    /// Looks for a known peer at the addresses of an invitation. Returns its petname and these
    /// addresses.
    Moved {
        /// A text that contains the invitation.
        text: String,
        /// The peer's petname.
        peer: String,
    } -> (String, Vec<String>);
    /// How far a pairing is now.
    Pairing {
        /// The pairing.
        id: InvitationId,
    } -> PairingView;
    /// Answers once the pairing has gone past a stage.
    AwaitPairing {
        /// The pairing.
        id: InvitationId,
        /// The last stage that the caller knows of.
        seen: PairingStage,
    } -> PairingView;
    /// Says that the account which an accepted invitation names is our person's own. Until then its
    /// words can't be confirmed. Any other account changes nothing.
    AgreeToAccount {
        /// The pairing.
        id: InvitationId,
        /// The account that she has recognised.
        account: String,
    } -> ();
    /// Confirms or declines a pairing, after our person has compared its words.
    Confirm {
        /// The pairing.
        id: InvitationId,
        /// The result of the comparison.
        words: WordsComparison,
    } -> PairingView;
    /// Lists our invitations.
    Invitations {} -> Vec<InvitationView>;
    /// Cancels our open invitations, and returns them.
    CancelInvitations {} -> Vec<InvitationView>;
    /// Lists all peers.
    Peers {} -> Vec<PeerView>;
    /// Lists peers in the order of their ids, for a company that has too many for one step.
    SomePeers {
        /// The last peer of the previous page.
        after: Option<RelationshipId>,
        /// The most peers to return.
        limit: usize,
    } -> Vec<PeerView>;
    /// Lists by petname the companies that the node tried and failed to reach, except those that
    /// no longer recognise it.
    UnreachableCompanies {
        /// The most companies to return.
        limit: usize,
    } -> Vec<PeerView>;
    /// Shows one peer.
    Peer {
        /// The peer.
        name: PeerLookup,
    } -> PeerView;
    /// Changes a peer's petname.
    Rename {
        /// The present petname.
        old: String,
        /// The new one.
        new: String,
    } -> ();
    /// Syncs with peers now.
    Sync {
        /// One peer, or `None` for all.
        peer: Option<PeerLookup>,
    } -> Vec<PeerView>;
    /// Ends a relationship. Returns the ids of the grants that this revoked.
    Forget {
        /// The peer.
        peer: PeerLookup,
    } -> Vec<String>;
    /// Resumes the suspended grants to a peer.
    Resume {
        /// The peer's petname.
        peer: String,
    } -> Vec<GrantView>;
    /// Says yes to a node that claims to be this peer, restored from a backup. It is believed when
    /// it next connects.
    AcceptBackup {
        /// The peer's petname.
        peer: String,
        /// The six words that the claimant shows. They may be empty unless the claim is contested.
        words: String,
        /// The words that the user was shown for an uncontested claim, if she saw any. Without
        /// `words`, the yes counts only while that claim is still the one that waits.
        shown: String,
    } -> ClaimMatch;
    /// Says no to all nodes that claim to be this peer. Only the peer's domain, or a yes with the
    /// claimant's words, can then let one in.
    DeclineBackup {
        /// The peer's petname.
        peer: String,
    } -> ();

    // Lending.
    /// Asks a peer for fields. Returns the ask's id.
    Ask {
        /// Whom to ask, and for which required fields.
        lending: Lending,
        /// The fields that we would also like.
        optional: Vec<Selector>,
        /// Why we ask.
        reason: Option<String>,
        /// What the lender gets in return.
        benefit: Option<String>,
        /// The lease that we propose, in whole days.
        lease: Option<Duration>,
    } -> String;
    /// Withdraws an open ask of ours.
    WithdrawAsk {
        /// The ask's id, or its beginning.
        ask: String,
    } -> ();
    /// Grants what a peer has asked for.
    AnswerAsk {
        /// The ask's id, or its beginning.
        ask: String,
        /// The part of the ask to grant. If it is empty, the ask is not narrowed.
        only: Vec<Selector>,
        /// When the grant ends. Defaults to the end in the ask.
        until: Option<Timestamp>,
        /// Defaults to the mode of the ask, and to once for an order to a saved address.
        mode: Option<Mode>,
        /// Defaults to the lease that the ask proposes, or else to the platform's.
        lease: Option<Duration>,
        /// Defaults to the person's default terms.
        terms: Option<String>,
        /// The record whose address this grant lends, as in [`struct@CheckIn`].
        address: Option<RecordPath>,
    } -> GrantedView;
    /// Declines a peer's ask.
    DeclineAsk {
        /// The ask's id, or its beginning.
        ask: String,
        /// The reason, which the peer sees.
        reason: Option<String>,
    } -> ();
    /// Lends fields without an ask.
    Grant {
        /// To whom, and what.
        lending: Lending,
        /// How long the holder may read without hearing from us, in place of the default.
        lease: Option<Duration>,
        /// The record whose address this grant lends, as in [`struct@CheckIn`].
        address: Option<RecordPath>,
    } -> GrantedView;
    /// Revokes a grant, and makes a new one on the same terms that lends another address.
    ReplaceAddress {
        /// The grant's id, or its beginning.
        grant: String,
        /// `contact/me`, or a record of the kind `address`.
        record: RecordPath,
    } -> GrantedView;
    /// Lends whole the addresses of which a grant lacks lines, in a new grant on the same terms.
    CompleteAddress {
        /// The grant's id, or its beginning.
        grant: String,
    } -> GrantedView;
    /// Writes fields of one record about a customer, and gives them for good, all or nothing.
    /// Repeating it changes nothing.
    Give {
        /// The customer. With `everybody`, it writes a record about everybody and makes no gift.
        peer: PeerLookup,
        /// The fields of the record.
        items: Vec<SetItem>,
        /// What they are given for.
        purpose: Purpose,
    } -> ();
    /// Revokes one grant.
    RevokeGrant {
        /// The grant's id, or its beginning.
        grant: String,
    } -> RevokedView;
    /// Revokes what we lend to a peer, in whichever grants it is.
    RevokePeer {
        /// The peer.
        peer: PeerLookup,
        /// What to revoke. If it is empty, everything is revoked.
        selectors: Vec<Selector>,
    } -> RevokedView;
    /// Ends a grant that we hold.
    GiveBack {
        /// The grant.
        grant: Lookup<GrantId>,
    } -> ();
    /// Removes one page of what a grant in mode give brought. Returns how many fields were removed,
    /// and the next cursor.
    RemoveGift {
        /// The grant's id, or its beginning.
        grant: String,
        /// The cursor that the previous page returned.
        after: Option<RecordPath>,
    } -> (u64, Option<RecordPath>);
    /// A company's customers, each with what it lends. The output follows `people`, and ends early
    /// once it is large, though never before the first. A list has room for one address of each
    /// customer, so a screen or a download gets only the latest.
    ReadPeople {
        /// The customers. An unknown id is listed as closed.
        people: Vec<RelationshipId>,
        /// Only the grants for these purposes, or `None` for all.
        purposes: Option<Vec<Purpose>>,
        /// What happens to the values.
        usage: Usage,
    } -> Vec<PersonView>;
    /// One customer of a company, with each address that she lends under its own grant.
    ReadPerson {
        /// The customer. An unknown id is answered as closed.
        person: RelationshipId,
        /// Only the grants for these purposes, or `None` for all.
        purposes: Option<Vec<Purpose>>,
        /// Only the grant whose id begins so, with all its own values. Other grants for its purpose
        /// add the name, phone and email that it lacks.
        grant: Option<String>,
        /// What happens to the values.
        usage: Usage,
    } -> PersonView;
    /// Looks for the loans that have a parcel code. It reads no value.
    FindParcel {
        /// The code.
        code: ParcelCode,
    } -> ParcelSearch;
    /// Reads the loan of one order, and tells its customer.
    ReadParcel {
        /// The code that the order holds.
        code: ParcelCode,
        /// The shop's number of the order.
        order: String,
        /// What happens if the code has served another order.
        if_other: IfOtherOrder,
        /// The name of the recipient to which the values are passed, if any.
        recipient: Option<String>,
    } -> ParcelOutcome;
    /// Ends the loan that has a parcel code. There is no delivery if it had ended already.
    GiveBackParcel {
        /// The code.
        code: ParcelCode,
    } -> ();
    /// Who read, downloaded or answered what, newest first.
    ReadAudit {
        /// Only the lines about this customer.
        customer: Option<String>,
        /// Only the lines of the actor with this name.
        by: Option<String>,
        /// The page to return.
        page: Page,
    } -> Listing<AuditLineView>;
    /// Our limits that others have reached in the last day of this run.
    LimitsReached {} -> Vec<ReachedLimitView>;
    /// Counts one use of each field, durably, without reading it. It is refused unless all are lent
    /// for this purpose.
    ReportUse {
        /// The lender.
        peer: PeerLookup,
        /// The fields that were used.
        paths: Vec<FieldPath>,
        /// What they were used for.
        purpose: Purpose,
        /// The beginning of the id of the grant under which they were used. Without it, that is the
        /// one from which they would be read now.
        grant: Option<String>,
        /// A few words that the lender sees with the count.
        reason: String,
    } -> ();
    /// Chooses an offer for a quote request, and returns whether all is lent already. If not, the
    /// choice waits for the seller or for its signature. The caller has tested the offer's
    /// criteria, and checked a stranger's domain. Computed answers among what is lent come by
    /// [`WithAnswers`].
    ChooseOffer {
        /// The quote request.
        quote_request: QuoteRequestId,
        /// The chosen offer.
        offer: ChosenOffer,
        /// The part of the offer's `asks` to lend. Without it all are lent, unless one is
        /// sensitive.
        only: Option<Vec<FieldPath>>,
        /// Defaults to the quote request's terms.
        terms: Option<String>,
        /// The relays that the user's other companies run. One is used only where either side has
        /// no other.
        avoided_relays: Vec<RelayUrl>,
    } -> bool;
    /// Acts on a post from one of a seller's mailboxes for choices. Repeating it is harmless.
    TakeChoice {
        /// The bytes of the post.
        post: Vec<u8>,
    } -> ChoiceStatus;
}

/// The offer that a person chooses.
#[derive(Clone, Debug)]
pub enum ChosenOffer {
    /// One that the engine lists for the quote request.
    Held(OfferId),
    /// A standing offer from a board.
    Board(Box<SignedOffer>),
}

/// What has become of a stranger's choice at its seller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChoiceStatus {
    /// The pairing is under way or has to wait. Pass the post again after a while, since the
    /// customer may not answer at once.
    Waiting,
    /// The seller is paired with the customer.
    Connected,
    /// It does not open, its offer cannot be chosen, or its invitation is used, expired or names an
    /// address.
    Refused,
}

/// A person's verdict after comparing the pairing words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WordsComparison {
    /// Both screens show the same words.
    Same,
    /// They differ, so somebody may be in the middle.
    Different,
}

impl Get {
    /// A read of our own fields, or of those that the peer `from` lends. It names neither a purpose
    /// nor a reason.
    #[must_use]
    pub fn new(paths: Vec<Path>, from: Option<String>) -> Self {
        Self {
            paths,
            from,
            why: ReadContext::default(),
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

/// What a preview does with a field that does not exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnMissingField {
    /// The command is refused.
    Refuse,
    /// The field is left out.
    Skip,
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
