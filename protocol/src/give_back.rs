//! A holder ends a grant itself: it gives back what it was lent, or refuses what a company gives.
//!
//! `GaveBack` ends the grant on both sides. `Purged` follows once the holder's keys and cells are gone, as after a revocation.

use crate::{
    command::Direction,
    grant::{Ended, Grant},
    happening, holding,
    job::{Announce, Job},
    lending::stop_lending,
    log,
    refusal::Refusal,
    relationship::Relationship,
    suspended,
    tx::{Stop, Tx},
    wire::body::{Body, GaveBack},
};

/// The grant that the beginning of an id names, if we are its holder.
pub(crate) fn held(tx: &Tx<'_>, beginning: &str) -> Result<Grant, Stop> {
    let grant = Grant::named(tx, beginning)?;
    match grant.direction {
        Direction::Held => Ok(grant),
        Direction::Given => Err(Refusal::OwnGrant { id: grant.shown.to_string() }.into()),
    }
}

/// Ends a grant that we hold. Returns the sequence of the entry that says so.
pub(crate) fn end(tx: &mut Tx<'_>, peer: &Relationship, grant: &mut Grant) -> Result<u64, Stop> {
    let at = tx.wall();
    grant.given_back = true;
    holding::drop_all(tx, peer, grant, Ended::Revoked { at }, Announce::Tell)?;
    happening::tell(tx, peer, "gave_back", Some(grant), at);
    log::append(tx, peer, &Body::GaveBack(GaveBack { grant: grant.id }), None)
}

/// The holder ended a grant of ours.
pub(crate) fn received(tx: &mut Tx<'_>, peer: &Relationship, grant: &mut Grant) -> Result<(), Stop> {
    suspended::end(tx, grant, |_| true)?;
    if grant.can_be_taken_back() {
        let places = grant.live_selectors();
        grant.given_back = true;
        stop_lending(tx, peer, grant, &places)?;
        happening::tell(tx, peer, "gave_back", Some(grant), tx.wall());
    }
    Ok(())
}

/// After a restore the lender states a grant as open. If we gave it back, the entries that said so were lost, and are written again.
pub(crate) fn repeat(tx: &mut Tx<'_>, peer: &Relationship, grant: &Grant) -> Result<(), Stop> {
    if grant.direction != Direction::Held || !grant.given_back {
        return Ok(());
    }
    log::append(tx, peer, &Body::GaveBack(GaveBack { grant: grant.id }), None)?;
    let selectors = (0..).take(grant.selectors.len()).collect();
    Job::Purge { relationship: peer.id, grant: grant.id, selectors, announce: Announce::Tell }.start(tx);
    Ok(())
}
