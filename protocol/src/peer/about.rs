//! Tracks whom each record is about, which decides who may get it.
//!
//! A person lends their own records, and a `*` covers every record of its kind. A company keeps
//! records about many people. There, no selector gives one peer's record to another, a `*` covers
//! the records about its borrower or about everybody, and a record about nobody is lent only by
//! name. All lending checks this with [`Whose::goes_to`] for one record, or `record::covered` for a
//! `*`.
//!
//! In any home, a record of the kind [`ONLY_FOR`] goes to one peer alone: see [`audience`].

use serde::{Deserialize, Serialize};

pub(crate) use super::home_rule::is_companys;
pub(crate) use super::home_rule::{RuleRow, rule};
use crate::{
    model::{
        codec::Coded,
        id::{self, RelationshipId, SHOWN_LETTERS},
        path::{FieldName, FieldPath, ONLY_FOR, RecordPath},
        refusal::Refusal,
    },
    peer::{
        chosen::Chosen,
        petname::{EVERYBODY, NOBODY},
        relationship::{PeerRef, Relationship},
    },
    step::{
        command::{PeerState, Whose},
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
};

/// Whom a company's record is about, with `None` for everybody. A record about nobody has no row.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct AboutRow(Option<RelationshipId>);

impl Coded for AboutRow {}

/// An index entry: it lets a `*` find the records about one peer, or about everybody, without a
/// full scan.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct AmongRow {
    /// The fields that were given one by one to this very recipient. They are deleted with the row
    /// when the record's subject changes.
    given: Vec<FieldName>,
}

impl Coded for AmongRow {}

/// Refuses unless this is a company's home.
pub(crate) fn require_company(tx: &Tx<'_>) -> StepResult<()> {
    if is_companys(tx)? {
        Ok(())
    } else {
        Err(Refusal::OnlyCompanies {}.into())
    }
}

/// Whom a record of ours is about.
pub fn whose(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Whose> {
    if !is_companys(tx)? {
        return Ok(Whose::Ours);
    }
    Ok(of_row(tx.get(&Key::about(tx.record_tag(record)))?))
}

/// To whom a record may go. That follows from whom it is about, unless it was filled in for the
/// peer that its id names.
pub(crate) fn audience(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Whose> {
    if record.kind.as_str() == ONLY_FOR {
        return Ok(RelationshipId::whole(record.id.as_str()).map_or(Whose::Nobody, Whose::Peer));
    }
    whose(tx, record)
}

/// Whom a company's record was about before this step.
pub(crate) fn whose_before(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Whose> {
    Ok(of_row(tx.before(&Key::about(tx.record_tag(record)))?))
}

fn of_row(row: Option<AboutRow>) -> Whose {
    match row {
        None => Whose::Nobody,
        Some(AboutRow(None)) => Whose::Everybody,
        Some(AboutRow(Some(peer))) => Whose::Peer(peer),
    }
}

/// Whom a record is about, as a name that [`read`] takes: a typed name, an account, an id, or
/// `everybody`.
pub fn named(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Option<String>> {
    Ok(match whose(tx, record)? {
        Whose::Ours | Whose::Nobody => None,
        Whose::Everybody => Some(EVERYBODY.to_owned()),
        Whose::Peer(peer) => Some(word_for(tx, peer)?),
    })
}

/// The first name that means this peer and no other.
pub(crate) fn word_for(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<String> {
    for name in Chosen::of(tx, peer)?.words() {
        if Chosen::holders(tx, name)? == [peer] {
            return Ok(name.to_owned());
        }
    }
    Ok(peer.long())
}

/// Refuses a field whose record is about another peer.
pub(crate) fn refuse_another(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    path: &FieldPath,
) -> StepResult<()> {
    match whose(tx, &path.record)? {
        Whose::Peer(about) if Some(about) != peer => {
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
pub enum Origin {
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
pub fn read(tx: &Tx<'_>, name: &str, origin: Origin) -> StepResult<Whose> {
    if !is_companys(tx)? {
        return Err(Refusal::AboutUs {}.into());
    }

    match name {
        EVERYBODY => return Ok(Whose::Everybody),
        NOBODY => return Ok(Whose::Nobody),
        _ => {}
    }

    let mut candidates = Relationship::chosen_as(tx, name)?;
    let letters_min = if origin == Origin::File {
        SHOWN_LETTERS
    } else {
        1
    };
    if candidates.is_empty() && name.len() >= RelationshipId::PREFIX.len() + letters_min {
        candidates = Relationship::beginning_with(tx, name)?;
    }

    let had_candidates = !candidates.is_empty();
    candidates.retain(|peer| peer.state != PeerState::Pending);
    candidates.sort_by_key(|peer| peer.since);

    let refusal = match candidates.as_slice() {
        [only] => return Ok(Whose::Peer(only.id)),
        [] if had_candidates => Refusal::PeerPending {
            peer: name.to_owned(),
        },
        [] => unknown_name_refusal(tx, name)?,
        [oldest, ..] => Refusal::AboutSeveral {
            name: name.to_owned(),
            fits: id::some_of(candidates.iter().map(|peer| peer.id.long())),
            id: oldest.id.long(),
        },
    };
    Err(refusal.into())
}

/// The refusal for a name that the company did not choose. It points out a peer who chose that name
/// itself.
fn unknown_name_refusal(tx: &Tx<'_>, name: &str) -> StoreResult<Refusal> {
    let mut self_named: Option<PeerRef> = tx.get(&Key::petname(tx.petname_tag(name)))?;
    if self_named.is_none() && super::petname::looks_like_number(name) {
        let petname = super::petname::set_apart(name);
        self_named = tx.get(&Key::petname(tx.petname_tag(&petname)))?;
    }

    let name = name.to_owned();
    Ok(match self_named {
        Some(PeerRef(id)) => Refusal::AboutNotChosen {
            name,
            id: id.long(),
            account: Chosen::of(tx, id)?.account.unwrap_or_default(),
        },
        None => Refusal::AboutUnknown { name },
    })
}

/// Refuses if one of these records is about a different customer than the one named with it.
/// Commands that write values run this first, so that a reused account number does not hand over
/// the record.
#[derive(Debug)]
pub struct NoOthers(pub Vec<(RecordPath, String)>);

impl Task for NoOthers {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        for (record, name) in self.0 {
            let current = whose(tx, &record)?;
            let requested = read(tx, &name, Origin::Typed)?;
            if let Whose::Peer(peer) = current
                && requested != current
            {
                return Err(Refusal::AboutTaken {
                    record: record.to_string(),
                    about: word_for(tx, peer)?,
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
pub struct Unusable(pub Vec<String>);

impl Task for Unusable {
    type Output = Vec<(String, Refusal)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut unusable = Vec::new();
        for name in self.0 {
            match read(tx, &name, Origin::File) {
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
fn among(tx: &Tx<'_>, record: &RecordPath, subject: Whose) -> Option<Key> {
    let peer = match subject {
        Whose::Ours | Whose::Nobody => return None,
        Whose::Everybody => None,
        Whose::Peer(peer) => Some(peer),
    };
    Some(Key::among(
        peer,
        tx.kind_tag(&record.kind),
        tx.record_tag(record),
    ))
}

/// Stores whom a record is about, without notifying any peer.
pub(crate) fn note(tx: &mut Tx<'_>, record: &RecordPath, subject: Whose) -> StoreResult<()> {
    let before = whose(tx, record)?;
    if before == subject || before == Whose::Ours {
        return Ok(());
    }
    if let Some(key) = among(tx, record, before) {
        tx.delete(&key);
    }

    let about = Key::about(tx.record_tag(record));
    match among(tx, record, subject) {
        Some(key) => {
            let peer = match subject {
                Whose::Peer(peer) => Some(peer),
                _ => None,
            };
            tx.put(&key, &AmongRow::default());
            tx.put(&about, &AboutRow(peer));
        }
        None => tx.delete(&about),
    }
    Ok(())
}

/// The fields of a record that were given, one by one, to whom it is about.
pub(crate) fn given(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Vec<FieldName>> {
    let Some(key) = among(tx, record, whose(tx, record)?) else {
        return Ok(Vec::new());
    };
    let row: Option<AmongRow> = tx.get(&key)?;
    Ok(row.unwrap_or_default().given)
}

/// Notes that these fields of a record are given to whom it is about. Returns those that were not
/// before.
pub(crate) fn note_given(
    tx: &mut Tx<'_>,
    record: &RecordPath,
    mut fields: Vec<FieldName>,
) -> StoreResult<Vec<FieldName>> {
    let mut given = given(tx, record)?;
    fields.retain(|field| !given.contains(field));
    if let Some(key) = among(tx, record, whose(tx, record)?)
        && !fields.is_empty()
    {
        given.extend(fields.iter().cloned());
        tx.put(&key, &AmongRow { given });
        tx.note_changed(record);
    }
    Ok(fields)
}

/// Makes the records about an erased peer records about nobody.
pub(crate) fn forget(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    for key in tx.keys(&Key::all_among(peer))? {
        tx.delete(&Key::about(key.indexed_record_tag()));
        tx.delete(&key);
    }
    Ok(())
}
