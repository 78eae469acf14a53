//! The parts that several rows of format 2 have. A field that begins with `_` is only passed.

use serde::{Deserialize, Serialize};

use crate::fields::{Case, Id, Opaque, Time};

/// A record's kind and its id.
pub(super) type RecordPath<'a> = (&'a str, &'a str);
/// A relay's URL, and the name of a mailbox there.
pub(super) type MailboxAddress<'a> = (&'a str, Id);
/// Seconds and nanoseconds.
pub(super) type Duration = (u64, u32);
/// A clause of terms for machines, and its sentence in each language.
pub(super) type Clause<'a> = (&'a str, Vec<(&'a str, &'a str)>);
/// A domain, and the key that it is said to name.
pub(super) type DomainClaim<'a> = (&'a str, Opaque);

pub(super) const HOME: RecordPath<'static> = ("contact", "me");

#[derive(Deserialize)]
pub(super) enum Selector<'a> {
    Field(#[serde(borrow)] RecordPath<'a>, &'a str),
    Column { _kind: &'a str, _field: &'a str },
}

/// The keys of one generation of a relationship's sessions.
#[derive(Deserialize)]
pub(super) struct KeySet {
    _generation: u32,
    _routes: [Id; 2],
    _psk: Opaque,
}

/// An ask that has no peer yet.
#[derive(Deserialize)]
pub(super) struct PlannedAsk<'a> {
    #[serde(borrow)]
    _required_and_optional: [Vec<Selector<'a>>; 2],
    _purpose_reason_and_benefit: [&'a str; 3],
    _until: Option<Time>,
    _duration: Option<Duration>,
    _mode: Case,
    _clauses: Option<Vec<Clause<'a>>>,
}

/// A relay's URL, and who named it. In format 2 a proxy is its whole URL.
pub(super) type RelayAccess<'a, Proxy = &'a str> = (&'a str, NamedBy<Proxy>);

#[derive(Serialize, Deserialize)]
pub(super) enum NamedBy<Proxy> {
    Us(Option<Proxy>),
    Others,
}
