//! Answers to commands, and events for watchers.
//!
//! They are apart from the commands because a transaction needs them, and commands need a
//! transaction. [`crate::step::command`] re-exports them.

mod check_ins;
mod events;
mod grants;
mod peers;
mod people;
mod records;

use std::{
    any::Any,
    fmt::{self, Debug},
};

pub use self::{check_ins::*, events::*, grants::*, peers::*, people::*, records::*};
use crate::model::{refusal::Refusal, target::IS_PHONE_BUILD, time::Timestamp};
pub use crate::wire::body::{Mode, NodeKind};

/// The number that matches an answer to its command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ticket(pub u64);

/// Items, and the cursor of the next page if there is one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listing<T> {
    /// The items of this page.
    pub items: Vec<T>,
    /// The cursor of the last item, unless this is the last page.
    pub next: Option<String>,
}

/// The output of a command that succeeded, and who has received what it wrote.
pub type Answer<T> = (T, Vec<DeliveryStatus>);

/// A command's outcome.
pub type Outcome<T = AnyOutput> = Result<Answer<T>, Refusal>;

/// What `status` shows of the engine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatusView {
    /// This node's name.
    pub name: String,
    /// Who runs it.
    pub kind: NodeKind,
    /// How many peers are paired.
    pub peers_paired: u64,
    /// The paired peers with whom no restore of ours holds anything up. Frozen relationships don't
    /// count.
    pub peers_back: u64,
    /// The paired peers with whom a restore of ours still does. Frozen relationships don't count.
    pub peers_away: u64,
    /// How many peers are connected.
    pub peers_online: u64,
    /// How many records we have.
    pub records: u64,
    /// How many fields they have.
    pub fields: u64,
    /// How many grants we lend.
    pub grants_given: u64,
    /// How many grants we hold.
    pub grants_held: u64,
    /// How many changes wait to be written into logs.
    pub due: u64,
    /// The peers that have seen more of our log than we have, which shows that this home is an
    /// older copy.
    pub older_than: Vec<String>,
    /// The addresses that this node announces to peers.
    pub addresses: Vec<String>,
}

/// One entry of a log, as `log` shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryView {
    /// When it was written.
    pub at: Timestamp,
    /// For a report of uses, the time of the last one. A holder that was offline reports it later.
    pub used_at: Option<Timestamp>,
    /// The peer's petname.
    pub peer: String,
    /// `sent` or `received`.
    pub direction: &'static str,
    /// The log's full id, since a peer could make its short form ambiguous.
    pub log: String,
    /// Its sequence in that log.
    pub seq: u64,
    /// The kind's name, such as `Granted`, or `unknown kind N`.
    pub kind: String,
    /// The message id of its one line, and the facts for it.
    pub summary: (&'static str, Vec<(&'static str, String)>),
    /// The grant that it is about, if any.
    pub grant: Option<String>,
    /// The selectors that it is about.
    pub selectors: Vec<String>,
}

/// The result of verifying a relationship's logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerifiedView {
    /// Whether nothing is missing or wrong.
    pub ok: bool,
    /// How many entries were checked.
    pub entries: u64,
    /// What is missing or wrong, one line each: message id and facts.
    pub gaps: Vec<(&'static str, Vec<(&'static str, String)>)>,
    /// (log, sequence, hex of the hash).
    pub heads: Vec<(String, u64, String)>,
}

impl VerifiedView {
    /// The gap that is no damage: the logs are intact, and the peer has seen a newer copy of this
    /// home.
    pub const OLDER_COPY: &str = "older-copy";
}

/// What a command may return.
pub trait Output: Any + Debug + Send + Sync {}

impl<T: Any + Debug + Send + Sync> Output for T {}

/// A command's output on its way back. The caller knows its type.
pub type AnyOutput = Box<dyn ErasedOutput>;

/// A type-erased [`Output`].
pub trait ErasedOutput: Any + Send + Sync {
    /// Writes it as [`Debug`] does.
    fn debug_output(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result;
}

impl<T: Output> ErasedOutput for T {
    fn debug_output(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        debug_unless_phone(self, f)
    }
}

impl Debug for dyn ErasedOutput {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.debug_output(f)
    }
}

/// Writes a value for a trait object's [`Debug`]. A phone prints no task and no output, but with
/// `Debug` as a supertrait it would download that code for each type.
pub(super) fn debug_unless_phone(value: &impl Debug, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    if IS_PHONE_BUILD {
        return f.write_str("..");
    }
    value.fmt(f)
}

/// Casts the type-erased output in a command's answer back to `T`. `None` if it has another type,
/// which is a bug.
pub fn downcast<T: Output>((output, deliveries): Answer<AnyOutput>) -> Option<Answer<T>> {
    let output: Box<dyn Any> = output;
    Some((*output.downcast().ok()?, deliveries))
}
