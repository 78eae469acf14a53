//! Tracks whom each record is about, which decides who may get it.
//!
//! A person lends their own records, and a `*` covers every record of its kind. A company keeps
//! records about many people. There, no selector gives one peer's record to another, a `*` covers
//! the records about its borrower or about everybody, and a record about nobody is lent only by
//! name. All lending checks this with [`RecordSubject::may_go_to`] for one record, or
//! `record::scan_covered` for a `*`.
//!
//! In any home, a record of the kind [`ONLY_FOR`] goes to one peer alone: see [`load_audience`].

use serde::{Deserialize, Serialize};

pub use super::home_kind::is_company;
pub(crate) use super::home_kind::{HomeKindRow, load_home_kind};
use crate::{
    model::{
        codec::Coded,
        id::{self, RelationshipId, SHOWN_LETTERS},
        path::{FieldName, FieldPath, ONLY_FOR, RecordPath},
        refusal::Refusal,
    },
    peer::{
        chosen_labels::ChosenLabels,
        petname::{EVERYBODY, NOBODY},
        relationship::{PeerRef, Relationship},
    },
    step::{
        command::{PeerState, RecordSubject},
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
};

/// Whom a company's record is about, with `None` for everybody. A record about nobody has no row.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct SubjectRow(Option<RelationshipId>);

impl Coded for SubjectRow {}

/// An index entry: it lets a `*` find the records about one peer, or about everybody, without a
/// full scan.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct SubjectIndexRow {
    /// The fields that were given one by one to this very recipient. They are deleted with the row
    /// when the record's subject changes.
    given_fields: Vec<FieldName>,
}

impl Coded for SubjectIndexRow {}

/// Refuses unless this is a company's home.
pub fn require_company(tx: &Tx<'_>) -> StepResult<()> {
    if is_company(tx)? {
        Ok(())
    } else {
        Err(Refusal::OnlyCompanies {}.into())
    }
}

/// Whom a record of ours is about.
pub fn load_subject(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<RecordSubject> {
    if !is_company(tx)? {
        return Ok(RecordSubject::Ours);
    }
    Ok(subject_from_row(
        tx.get(&Key::record_subject(tx.record_tag(record)))?,
    ))
}

/// To whom a record may go. That is whom it is about, except for a record of the kind [`ONLY_FOR`],
/// which goes only to the peer that its id names.
pub fn load_audience(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<RecordSubject> {
    if record.kind.as_str() == ONLY_FOR {
        return Ok(RelationshipId::parse(record.id.as_str())
            .map_or(RecordSubject::Nobody, RecordSubject::Peer));
    }
    load_subject(tx, record)
}

fn subject_from_row(row: Option<SubjectRow>) -> RecordSubject {
    match row {
        None => RecordSubject::Nobody,
        Some(SubjectRow(None)) => RecordSubject::Everybody,
        Some(SubjectRow(Some(peer))) => RecordSubject::Peer(peer),
    }
}

/// Whom a record is about, as a name that [`resolve_subject`] takes: a typed name, an account, an
/// id, or `everybody`.
pub fn subject_name(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Option<String>> {
    Ok(match load_subject(tx, record)? {
        RecordSubject::Ours | RecordSubject::Nobody => None,
        RecordSubject::Everybody => Some(EVERYBODY.to_owned()),
        RecordSubject::Peer(peer) => Some(unambiguous_name(tx, peer)?),
    })
}

/// A name that means this peer and no other: the first label chosen by our side that no other peer
/// has, or else its whole id.
pub fn unambiguous_name(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<String> {
    for name in ChosenLabels::load_or_default(tx, peer)?.labels() {
        if ChosenLabels::peers_with_label(tx, name)? == [peer] {
            return Ok(name.to_owned());
        }
    }
    Ok(peer.to_full_string())
}

/// Refuses a field whose record is about a customer other than `peer`. If `peer` is `None`, it
/// refuses a record about any customer.
pub(crate) fn reject_other_subject(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    path: &FieldPath,
) -> StepResult<()> {
    match load_subject(tx, &path.record)? {
        RecordSubject::Peer(about) if Some(about) != peer => {
            let about = Relationship::load(tx, about)?.petname;
            Err(Refusal::AboutAnother {
                path: path.to_string(),
                about,
            }
            .into())
        }
        _ => Ok(()),
    }
}

/// Where a customer's name or account was given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameOrigin {
    /// A person typed it.
    Typed,
    /// In a file, `c-17` is the number of a customer who has not paired. It must not pass for the
    /// beginning of an id.
    File,
}

/// Resolves a name that the company chose: an account, a name that it typed, an id, `everybody` or
/// `nobody`. A closed relationship counts, since its customer keeps their rights.
///
/// # Errors
/// [`Refusal::AboutUs`] in a person's home, [`Refusal::AboutUnknown`], [`Refusal::AboutNotChosen`],
/// [`Refusal::AboutSeveral`] or [`Refusal::PeerPending`].
pub fn resolve_subject(tx: &Tx<'_>, name: &str, origin: NameOrigin) -> StepResult<RecordSubject> {
    if !is_company(tx)? {
        return Err(Refusal::AboutUs {}.into());
    }

    match name {
        EVERYBODY => return Ok(RecordSubject::Everybody),
        NOBODY => return Ok(RecordSubject::Nobody),
        _ => {}
    }

    let mut candidates = Relationship::find_by_label(tx, name)?;
    let letters_min = if origin == NameOrigin::File {
        SHOWN_LETTERS
    } else {
        1
    };
    if candidates.is_empty() && name.len() >= RelationshipId::PREFIX.len() + letters_min {
        candidates = Relationship::find_by_id_prefix(tx, name)?;
    }

    let had_candidates = !candidates.is_empty();
    candidates.retain(|peer| peer.state != PeerState::Pending);
    candidates.sort_by_key(|peer| peer.since);

    let refusal = match candidates.as_slice() {
        [only] => return Ok(RecordSubject::Peer(only.id)),
        [] if had_candidates => Refusal::PeerPending {
            peer: name.to_owned(),
        },
        [] => unknown_name_refusal(tx, name)?,
        [oldest, ..] => Refusal::AboutSeveral {
            name: name.to_owned(),
            fits: id::join_first_ids(candidates.iter().map(|peer| peer.id.to_full_string())),
            id: oldest.id.to_full_string(),
        },
    };
    Err(refusal.into())
}

/// The refusal for a name that the company did not choose. It points out a peer who chose that name
/// itself.
fn unknown_name_refusal(tx: &Tx<'_>, name: &str) -> StoreResult<Refusal> {
    let mut self_named: Option<PeerRef> = tx.get(&Key::petname(tx.petname_tag(name)))?;
    if self_named.is_none() && super::petname::looks_like_customer_number(name) {
        let petname = super::petname::with_peer_prefix(name);
        self_named = tx.get(&Key::petname(tx.petname_tag(&petname)))?;
    }

    let name = name.to_owned();
    Ok(match self_named {
        Some(PeerRef(id)) => Refusal::AboutNotChosen {
            name,
            id: id.to_full_string(),
            account: ChosenLabels::load_or_default(tx, id)?
                .account
                .unwrap_or_default(),
        },
        None => Refusal::AboutUnknown { name },
    })
}

/// In a company's home, refuses a name that a customer chose. Whatever lends or gives to a peer by
/// name runs this first, since anybody can choose any name.
#[derive(Debug)]
pub struct RejectSelfChosenName(pub String);

impl Task for RejectSelfChosenName {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Some(PeerRef(id)) = tx.get(&Key::petname(tx.petname_tag(&self.0)))? else {
            return Ok(());
        };

        let peer = Relationship::load(tx, id)?;
        if is_self_named(tx, &peer, &ChosenLabels::load_or_default(tx, id)?)? {
            return Err(unknown_name_refusal(tx, &self.0)?.into());
        }
        Ok(())
    }
}

/// Whether this is a company's home, and the peer's petname is neither its short number nor one of
/// the `labels` that the company chose.
pub(crate) fn is_self_named(
    tx: &Tx<'_>,
    peer: &Relationship,
    labels: &ChosenLabels,
) -> StoreResult<bool> {
    Ok(is_company(tx)?
        && peer.shown_number().is_none()
        && labels.labels().all(|label| label != peer.petname))
}

/// Refuses if one of these records is about a different customer than the one named with it.
/// Commands that write values run this first, so that a reused account number does not hand over
/// the record.
#[derive(Debug)]
pub struct RequireSameSubjects(pub Vec<(RecordPath, String)>);

impl Task for RequireSameSubjects {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        for (record, name) in self.0 {
            let current = load_subject(tx, &record)?;
            let requested = resolve_subject(tx, &name, NameOrigin::Typed)?;
            if let RecordSubject::Peer(peer) = current
                && requested != current
            {
                return Err(Refusal::AboutTaken {
                    record: record.to_string(),
                    about: unambiguous_name(tx, peer)?,
                    name,
                }
                .into());
            }
        }
        Ok(())
    }
}

/// Finds the names in a file that resolve to no single customer, each with the reason. A person's
/// home refuses it.
#[derive(Debug)]
pub struct FindUnusableNames(pub Vec<String>);

impl Task for FindUnusableNames {
    type Output = Vec<(String, Refusal)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        ChosenLabels::prefetch_named(tx, self.0.iter())?;
        let mut unusable = Vec::new();
        for name in self.0 {
            match resolve_subject(tx, &name, NameOrigin::File) {
                Ok(_) => {}
                Err(StepError::Refused(refusal)) if refusal != (Refusal::AboutUs {}) => {
                    unusable.push((name, refusal))
                }
                Err(error) => return Err(error),
            }
        }
        Ok(unusable)
    }
}

/// The record's key in the index by subject. `None` for a subject that is not indexed.
fn index_key(tx: &Tx<'_>, record: &RecordPath, subject: RecordSubject) -> Option<Key> {
    let peer = match subject {
        RecordSubject::Ours | RecordSubject::Nobody => return None,
        RecordSubject::Everybody => None,
        RecordSubject::Peer(peer) => Some(peer),
    };
    Some(Key::record_about(
        peer,
        tx.kind_tag(&record.kind),
        tx.record_tag(record),
    ))
}

/// Stores whom a record is about, without notifying any peer.
pub(crate) fn set_subject(
    tx: &mut Tx<'_>,
    record: &RecordPath,
    subject: RecordSubject,
) -> StoreResult<()> {
    let before = load_subject(tx, record)?;
    if before == subject || before == RecordSubject::Ours {
        return Ok(());
    }
    if let Some(key) = index_key(tx, record, before) {
        tx.delete(&key);
    }

    let about = Key::record_subject(tx.record_tag(record));
    match index_key(tx, record, subject) {
        Some(key) => {
            let peer = match subject {
                RecordSubject::Peer(peer) => Some(peer),
                _ => None,
            };
            tx.put(&key, &SubjectIndexRow::default());
            tx.put(&about, &SubjectRow(peer));
        }
        None => tx.delete(&about),
    }
    Ok(())
}

/// The fields of a record that the company has given by name to the customer whom it is about.
pub(crate) fn given_fields(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Vec<FieldName>> {
    let Some(key) = index_key(tx, record, load_subject(tx, record)?) else {
        return Ok(Vec::new());
    };
    let row: Option<SubjectIndexRow> = tx.get(&key)?;
    Ok(row.unwrap_or_default().given_fields)
}

/// Stores that these fields of a record are given to the customer whom it is about. Returns the
/// fields that had not been given before.
pub(crate) fn mark_given(
    tx: &mut Tx<'_>,
    record: &RecordPath,
    mut fields: Vec<FieldName>,
) -> StoreResult<Vec<FieldName>> {
    let mut given = given_fields(tx, record)?;
    fields.retain(|field| !given.contains(field));
    if let Some(key) = index_key(tx, record, load_subject(tx, record)?)
        && !fields.is_empty()
    {
        given.extend(fields.iter().cloned());
        tx.put(
            &key,
            &SubjectIndexRow {
                given_fields: given,
            },
        );
        tx.note_record_changed(record);
    }
    Ok(fields)
}

/// Makes the records about an erased peer records about nobody.
pub(crate) fn clear_subject(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    for key in tx.scan_keys(&Key::records_about(peer))? {
        tx.delete(&Key::record_subject(key.indexed_record_tag()));
        tx.delete(&key);
    }
    Ok(())
}
