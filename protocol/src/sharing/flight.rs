//! Tracks our unacknowledged entries ("flights") that carry keys or values of a grant.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::GrantId, limits::UNFETCHED_ANSWERS_MAX},
    peer::{case::Case, log, relationship::Relationship},
    sharing::grant::Grant,
    step::{
        command::RecordSubject,
        short_id::ShownIdRow,
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// The grant whose payload an unacknowledged entry carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FlightRow {
    pub(crate) grant: GrantId,
}

impl Coded for FlightRow {}

/// Records that an entry carries a payload of this grant, until the peer acknowledges it.
pub fn mark_in_flight(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    sequence: u64,
) -> StoreResult<()> {
    grant.unacknowledged.push(sequence);
    let log = log::load_own(tx, relationship)?.log;
    tx.put(&Key::flight(log, sequence), &FlightRow { grant: grant.id });
    Ok(())
}

/// Loads our open grants that have an unacknowledged payload and may carry a record about one of
/// the subjects in `about`. If every subject is a single peer, only the grants to those peers are
/// read.
pub(crate) fn grants_in_flight(
    tx: &Tx<'_>,
    about: impl IntoIterator<Item = RecordSubject>,
) -> StoreResult<Vec<Grant>> {
    let single_peers: Option<BTreeSet<_>> = about
        .into_iter()
        .map(|whose| match whose {
            RecordSubject::Peer(peer) => Some(peer),
            _ => None,
        })
        .collect();

    let mut grants = Vec::new();
    if let Some(peers) = single_peers {
        for peer in peers {
            grants.extend(Grant::load_open_with(tx, peer)?);
        }
    } else {
        let flights = tx.scan_all::<FlightRow>(&Key::table(Table::Flights))?;
        let ids: BTreeSet<_> = flights
            .into_iter()
            .map(|(_, flight)| flight.grant)
            .collect();
        for id in ids {
            if let Some(ShownIdRow { relationship, .. }) = tx.get(&Key::shown_grant_id(id))? {
                grants.extend(Grant::find(tx, relationship, id)?);
            }
        }
    }

    grants.retain(|grant| !grant.is_over() && grant.is_ours() && !grant.unacknowledged.is_empty());
    Ok(grants)
}

/// Drops the payloads of a grant's oldest unacknowledged answers to live reads, so that one more
/// answer fits within the limit. The holder has stopped waiting for them.
pub(crate) fn drop_oldest_answers(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
) -> StoreResult<()> {
    let log = log::load_own(tx, relationship)?.log;
    let excess = (grant.unacknowledged.len() + 1).saturating_sub(UNFETCHED_ANSWERS_MAX);
    for sequence in grant.unacknowledged.drain(..excess) {
        log::drop_payload(tx, relationship.id.scope(log), sequence);
        tx.delete(&Key::flight(log, sequence));
    }
    Ok(())
}
