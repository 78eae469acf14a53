//! Tracks our unacknowledged entries ("flights") that carry keys or values of a grant.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::GrantId, limits::UNFETCHED_ANSWERS_MAX},
    peer::{log, relationship::Relationship},
    sharing::grant::Grant,
    step::{store::StoreFault, table::Key, tx::Tx},
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FlightRow {
    pub(crate) grant: GrantId,
}

impl Coded for FlightRow {}

/// Records that an entry carries a payload of this grant, until the peer acknowledges it.
pub fn note_flight(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    sequence: u64,
) -> Result<(), StoreFault> {
    grant.unacknowledged.push(sequence);
    let log = log::own(tx, relationship)?.log;
    tx.put(&Key::flight(log, sequence), &FlightRow { grant: grant.id });
    Ok(())
}

/// Drops the oldest unfetched answers to live reads, so that one more fits. Their reader has stopped waiting.
pub(crate) fn make_room_for_an_answer(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
) -> Result<(), StoreFault> {
    let log = log::own(tx, relationship)?.log;
    let too_many = (grant.unacknowledged.len() + 1).saturating_sub(UNFETCHED_ANSWERS_MAX);
    for sequence in grant.unacknowledged.drain(..too_many) {
        log::drop_payload(tx, relationship.id.scope(log), sequence);
        tx.delete(&Key::flight(log, sequence));
    }
    Ok(())
}
