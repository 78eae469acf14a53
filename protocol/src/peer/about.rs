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
    /// The fields that an act has given to this very recipient. They go with the row when the
    /// record changes hands.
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
    row.map_or(Whose::Nobody, |row| {
        row.0.map_or(Whose::Everybody, Whose::Peer)
    })
}

/// Whom a record is about, in a word that [`read`] takes: a typed name, an account, an id, or
/// `everybody`.
pub fn named(tx: &Tx<'_>, record: &RecordPath) -> StoreResult<Option<String>> {
    Ok(match whose(tx, record)? {
        Whose::Ours | Whose::Nobody => None,
        Whose::Everybody => Some(EVERYBODY.to_owned()),
        Whose::Peer(peer) => Some(word_for(tx, peer)?),
    })
}

/// The first word that means this peer and no other.
pub(crate) fn word_for(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<String> {
    for word in Chosen::of(tx, peer)?.words() {
        if Chosen::holders(tx, word)? == [peer] {
            return Ok(word.to_owned());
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
    Typed,
    /// In a file, `c-17` is the number of a customer who has not paired. It must not pass for the
    /// beginning of an id.
    File,
}

/// Resolves a word that the company chose: an account, a name that it typed, an id, `everybody` or
/// `nobody`. A closed relationship counts, since its customer keeps their rights.
///
/// # Errors
/// [`Refusal::AboutUs`] in a person's home, [`Refusal::AboutUnknown`], [`Refusal::AboutNotChosen`],
/// [`Refusal::AboutSeveral`] or [`Refusal::PeerPending`].
pub fn read(tx: &Tx<'_>, word: &str, origin: Origin) -> StepResult<Whose> {
    if !is_companys(tx)? {
        return Err(Refusal::AboutUs {}.into());
    }

    match word {
        EVERYBODY => return Ok(Whose::Everybody),
        NOBODY => return Ok(Whose::Nobody),
        _ => {}
    }

    let mut fitting = Relationship::chosen_as(tx, word)?;
    let letters_min = if origin == Origin::File {
        SHOWN_LETTERS
    } else {
        1
    };
    if fitting.is_empty() && word.len() >= RelationshipId::PREFIX.len() + letters_min {
        fitting = Relationship::beginning_with(tx, word)?;
    }

    let is_pending = !fitting.is_empty();
    fitting.retain(|peer| peer.state != PeerState::Pending);
    fitting.sort_by_key(|peer| peer.since);
    let name = word.to_owned();
    Err(match fitting.as_slice() {
        [only] => return Ok(Whose::Peer(only.id)),
        [] if is_pending => Refusal::PeerPending { peer: name },
        [] => match calls_itself(tx, word)? {
            Some(PeerRef(id)) => Refusal::AboutNotChosen {
                name,
                id: id.long(),
                account: Chosen::of(tx, id)?.account.unwrap_or_default(),
            },
            None => Refusal::AboutUnknown { name },
        },
        [oldest, ..] => {
            let fits = id::some_of(fitting.iter().map(|peer| peer.id.long()));
            Refusal::AboutSeveral {
                name,
                fits,
                id: oldest.id.long(),
            }
        }
    }
    .into())
}

/// The peer whose petname came from this word.
fn calls_itself(tx: &Tx<'_>, word: &str) -> StoreResult<Option<PeerRef>> {
    match tx.get(&Key::petname(tx.petname_tag(word)))? {
        None if super::petname::looks_like_number(word) => tx.get(&Key::petname(
            tx.petname_tag(&super::petname::set_apart(word)),
        )),
        found => Ok(found),
    }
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
            if let (Whose::Peer(peer), now) = (whose(tx, &record)?, read(tx, &name, Origin::Typed)?)
                && now != Whose::Peer(peer)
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
        for word in self.0 {
            match read(tx, &word, Origin::File) {
                Err(StepError::Refused(why)) if !matches!(why, Refusal::AboutUs {}) => {
                    unusable.push((word, why))
                }
                other => drop(other?),
            }
        }
        Ok(unusable)
    }
}

fn among(tx: &Tx<'_>, record: &RecordPath, whose: Whose) -> Option<Key> {
    let peer = match whose {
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
pub(crate) fn note(tx: &mut Tx<'_>, record: &RecordPath, now: Whose) -> StoreResult<()> {
    let before = whose(tx, record)?;
    if before == now || before == Whose::Ours {
        return Ok(());
    }
    if let Some(key) = among(tx, record, before) {
        tx.delete(&key);
    }

    let about = Key::about(tx.record_tag(record));
    match among(tx, record, now) {
        Some(key) => {
            let peer = if let Whose::Peer(peer) = now {
                Some(peer)
            } else {
                None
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
    let row: Option<AmongRow> =
        among(tx, record, whose(tx, record)?).map_or(Ok(None), |key| tx.get(&key))?;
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
        tx.delete(&Key::about(key.sixteen(24)));
        tx.delete(&key);
    }
    Ok(())
}
