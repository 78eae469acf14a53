//! Which address a peer gets in place of the home address (docs/PROTOCOL.md §10.9).
//!
//! The peer always reads `contact/me`. If the person chose another address for it, those lines are
//! filled from that record. The peer does not learn this, and gets no change of her home. If the
//! record is removed, the peer has no address: it never falls back to her home.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{GrantId, RelationshipId},
        path::{FieldPath, RecordPath, Selector},
        postal,
    },
    peer::case::Case,
    sharing::grant::Grant,
    step::{
        command::{Direction, Mode},
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// The address that the person chose for one peer. A peer without a row gets her home.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct OtherAddressRow {
    record: RecordPath,
    /// The open `once` grants from before this choice, each with the record that it lent.
    lent_once: Vec<(GrantId, RecordPath)>,
}

impl Coded for OtherAddressRow {}

/// The record whose address a peer gets.
pub(crate) fn load(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<RecordPath> {
    let row: Option<OtherAddressRow> = tx.get(&Key::other_address(peer))?;
    Ok(row.map_or_else(postal::home, |row| row.record))
}

/// Stores the record whose address a peer gets from now on. It delivers nothing.
pub(crate) fn save(tx: &mut Tx<'_>, peer: RelationshipId, record: RecordPath) -> StoreResult<()> {
    let street = postal::Line::Street.path_in(&postal::home());
    let mut lent_once = Vec::new();
    for grant in Grant::load_open_with(tx, peer)? {
        if grant.direction == Direction::Given && grant.mode == Mode::Once {
            lent_once.push((grant.id, source_under(tx, &grant, &street)?.record));
        }
    }

    tx.put(
        &Key::other_address(peer),
        &OtherAddressRow { record, lent_once },
    );
    Ok(())
}

/// The field whose value a peer would get under a new grant of `path`.
pub(crate) fn source_for(
    tx: &Tx<'_>,
    peer: Option<RelationshipId>,
    path: &FieldPath,
) -> StoreResult<FieldPath> {
    match peer {
        Some(peer) if postal::is_home_line(path) => Ok(load(tx, peer)?.field(path.field.clone())),
        _ => Ok(path.clone()),
    }
}

/// The field whose value a grant of ours delivers as `path`.
pub(crate) fn source_under(tx: &Tx<'_>, grant: &Grant, path: &FieldPath) -> StoreResult<FieldPath> {
    if !postal::is_home_line(path) {
        return Ok(path.clone());
    }
    let Some(row) = tx.get::<OtherAddressRow>(&Key::other_address(grant.relationship))? else {
        return Ok(path.clone());
    };

    let earlier = row.lent_once.iter().find(|(id, _)| *id == grant.id);
    let record = earlier.map_or(&row.record, |(_, record)| record);
    Ok(record.field(path.field.clone()))
}

/// The record that fills a grant's lines of the home address, if it has any and that is another.
pub(crate) fn find_for_grant(tx: &Tx<'_>, grant: &Grant) -> StoreResult<Option<String>> {
    for lent in &grant.selectors {
        if let Selector::Field(path) = &lent.selector
            && postal::is_home_line(path)
        {
            let source = source_under(tx, grant, path)?;
            return Ok((source != *path).then(|| source.record.to_string()));
        }
    }
    Ok(None)
}

/// The peers that get the field at `path` as a line of the home address. There are none unless it
/// is a line of a saved address.
pub(crate) fn peers_getting(tx: &Tx<'_>, path: &FieldPath) -> StoreResult<Vec<RelationshipId>> {
    if path.record.kind.as_str() != postal::ADDRESS_KIND || postal::Line::at(path).is_none() {
        return Ok(Vec::new());
    }

    let rows = tx.scan_all::<OtherAddressRow>(&Key::table(Table::OtherAddresses))?;
    Ok(rows
        .into_iter()
        .filter(|(_, row)| row.record == path.record)
        .map(|(key, _)| RelationshipId::from_bytes(key.first_id()))
        .collect())
}
