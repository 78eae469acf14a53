//! Whom a record is about, and who may therefore get it.
//!
//! A person lends their own records, and a `*` covers every record of its kind. A company keeps records about many people. There, no selector
//! gives one peer's record to another, a `*` covers the records about its borrower or about everybody, and a record about nobody is lent only by
//! name. All lending checks this with [`Whose::goes_to`] for one record, or `record::covered` for a `*`.

use serde::{Deserialize, Serialize};

use crate::{
    codec::Coded,
    command::{PeerState, Whose},
    id::RelationshipId,
    path::{FieldPath, RecordPath},
    petname::{EVERYBODY, NOBODY},
    refusal::Refusal,
    relationship::Relationship,
    store::StoreFault,
    table::Key,
    time::Timestamp,
    tx::{Stop, Tx},
};

/// Whom a company's record is about; a record about nobody has no row. None: everybody.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct AboutRow(Option<RelationshipId>);

impl Coded for AboutRow {}

/// An index entry: it lets a `*` find the records about one peer, or about everybody, without a full scan.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct AmongRow;

impl Coded for AmongRow {}

/// Whether this home lends by a company's rule or a person's, and since when.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct RuleRow {
    pub(crate) companys: bool,
    pub(crate) since: Timestamp,
}

impl Coded for RuleRow {}

pub(crate) fn rule(tx: &Tx<'_>) -> Result<Option<RuleRow>, StoreFault> {
    tx.get(&Key::meta("about"))
}

/// Whether this home keeps records about others.
pub fn is_companys(tx: &Tx<'_>) -> Result<bool, StoreFault> {
    if let Some(known) = tx.companys.get() {
        return Ok(*known);
    }
    let found = rule(tx)?.is_some_and(|rule| rule.companys);
    Ok(*tx.companys.get_or_init(|| found))
}

/// Whom a record of ours is about.
pub fn whose(tx: &Tx<'_>, record: &RecordPath) -> Result<Whose, StoreFault> {
    if !is_companys(tx)? {
        return Ok(Whose::Ours);
    }
    let row: Option<AboutRow> = tx.get(&Key::about(tx.record_tag(record)))?;
    Ok(row.map_or(Whose::Nobody, |row| row.0.map_or(Whose::Everybody, Whose::Peer)))
}

/// Whom a record is about, as people write it: a peer's name, or `everybody`.
pub fn named(tx: &Tx<'_>, record: &RecordPath) -> Result<Option<String>, StoreFault> {
    Ok(match whose(tx, record)? {
        Whose::Ours | Whose::Nobody => None,
        Whose::Everybody => Some(EVERYBODY.to_owned()),
        Whose::Peer(peer) => Some(Relationship::load(tx, peer)?.petname),
    })
}

/// Refuses a field whose record is about another peer.
pub fn refuse_another(tx: &Tx<'_>, peer: Option<RelationshipId>, path: &FieldPath) -> Result<(), Stop> {
    match whose(tx, &path.record)? {
        Whose::Peer(about) if Some(about) != peer => {
            let about = Relationship::load(tx, about)?.petname;
            Err(Refusal::AboutAnother { path: path.to_string(), about }.into())
        }
        _ => Ok(()),
    }
}

/// Resolves a peer's name, `everybody` or `nobody`.
///
/// # Errors
/// [`Refusal::AboutUs`] in a person's home, [`Refusal::NoPeer`] or [`Refusal::PeerPending`].
pub fn read(tx: &Tx<'_>, name: &str) -> Result<Whose, Stop> {
    if !is_companys(tx)? {
        return Err(Refusal::AboutUs {}.into());
    }
    match name {
        EVERYBODY => Ok(Whose::Everybody),
        NOBODY => Ok(Whose::Nobody),
        name => {
            let peer = Relationship::named(tx, name)?;
            if peer.state == PeerState::Pending {
                return Err(Refusal::PeerPending { peer: name.to_owned() }.into());
            }
            Ok(Whose::Peer(peer.id))
        }
    }
}

fn among(tx: &Tx<'_>, record: &RecordPath, whose: Whose) -> Option<Key> {
    let peer = match whose {
        Whose::Ours | Whose::Nobody => return None,
        Whose::Everybody => None,
        Whose::Peer(peer) => Some(peer),
    };
    Some(Key::among(peer, tx.kind_tag(&record.kind), tx.record_tag(record)))
}

/// Notes whom a record is about, and tells nobody.
pub(crate) fn note(tx: &mut Tx<'_>, record: &RecordPath, now: Whose) -> Result<(), StoreFault> {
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
            let peer = if let Whose::Peer(peer) = now { Some(peer) } else { None };
            tx.put(&key, &AmongRow);
            tx.put(&about, &AboutRow(peer));
        }
        None => tx.delete(&about),
    }
    Ok(())
}

/// Makes the records about an erased peer records about nobody.
pub(crate) fn forget(tx: &mut Tx<'_>, peer: RelationshipId) -> Result<(), StoreFault> {
    for (key, _) in tx.scan_raw(&Key::all_among(peer), None, usize::MAX)? {
        tx.delete(&Key::about(key.sixteen(24)));
        tx.delete(&key);
    }
    Ok(())
}
