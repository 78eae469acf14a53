//! A holder ends a grant itself: it gives back what it was lent, or refuses what a company gives.
//!
//! `GaveBack` ends the grant on both sides. `Purged` follows once the holder's keys and cells are gone, as after a revocation.

use crate::{
    model::{id::GrantId, limits::SELECTORS_MAX, refusal::Refusal},
    peer::{
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, Lines, LogLine, Names},
        log,
        relationship::Relationship,
    },
    sharing::{
        gift::acceptance,
        grant::{Ended, Grant},
        grant_history, holding,
        lending::stop_lending,
        suspended,
    },
    step::{
        command::Direction,
        job::{Announce, Job},
        store::StoreFault,
        tx::{StepError, Tx},
    },
    wire::body::GaveBack,
};

/// The grant that the beginning of an id names, if we are its holder.
pub(crate) fn held(tx: &Tx<'_>, beginning: &str) -> Result<Grant, StepError> {
    let grant = Grant::named(tx, beginning)?;
    match grant.direction {
        Direction::Held => Ok(grant),
        Direction::Given => Err(Refusal::OwnGrant { id: grant.shown.to_string() }.into()),
    }
}

/// Ends a grant that we hold. Returns the sequence of the entry that says so.
pub(crate) fn end(tx: &mut Tx<'_>, peer: &Relationship, grant: &mut Grant) -> Result<u64, StepError> {
    end_here(tx, peer, grant)?;
    log::append(tx, peer, &GaveBack { grant: grant.id }, None)
}

fn end_here(tx: &mut Tx<'_>, peer: &Relationship, grant: &mut Grant) -> Result<(), StoreFault> {
    let at = tx.wall();
    grant.given_back = true;
    holding::drop_all(tx, peer, grant, Ended::Revoked { at }, Announce::Tell)?;
    grant_history::of_grant(tx, peer, "gave_back", grant, at);
    Ok(())
}

/// Refuses a grant that has just come in if it is a gift that we do not take. No value of it is ever opened.
pub(crate) fn refuse_unwanted(tx: &mut Tx<'_>, peer: &Relationship, id: GrantId) -> Result<(), StepError> {
    let Some(mut grant) = Grant::find_as(tx, peer.id, id, Direction::Held)? else { return Ok(()) };
    if !acceptance::is_unwanted(tx, &grant)? {
        return Ok(());
    }
    end_here(tx, peer, &mut grant)?;
    if !peer.may_be_told() {
        return Ok(());
    }
    match log::append(tx, peer, &GaveBack { grant: id }, None) {
        // A giver that says that it can't read a refusal is refused all the same.
        Ok(_) | Err(StepError::Refused(Refusal::PeerTooOld { .. })) => Ok(()),
        Err(stop) => Err(stop),
    }
}

/// After a restore the lender states a grant as open. If we gave it back, the entries that said so were lost, and are written again.
pub(crate) fn repeat(tx: &mut Tx<'_>, peer: &Relationship, grant: &Grant) -> Result<(), StepError> {
    if grant.direction != Direction::Held || !grant.given_back {
        return Ok(());
    }
    log::append(tx, peer, &GaveBack { grant: grant.id }, None)?;
    let selectors = (0..).take(grant.selectors.len()).collect();
    Job::Purge { relationship: peer.id, grant: grant.id, selectors, announce: Announce::Tell }.start(tx);
    Ok(())
}

impl EntryHandler for GaveBack {
    type Row = Grant;
    const LINES: Lines = &[("log-gave-back", &["selectors"])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn allowed(&self, tx: &Tx<'_>, peer: &Relationship) -> Result<Option<Grant>, StoreFault> {
        Grant::find_as(tx, peer.id, self.grant, Direction::Given)
    }

    fn apply(
        _: &Authorized<Self>,
        mut grant: Grant,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> Result<(), StepError> {
        suspended::end(tx, &grant, |_| true)?;
        if grant.can_be_taken_back() {
            let places = grant.live_selectors();
            grant.given_back = true;
            stop_lending(tx, peer, &mut grant, &places)?;
            grant_history::of_grant(tx, peer, "gave_back", &grant, tx.wall());
        }
        Ok(())
    }

    fn line(&self, names: &Names<'_, '_>) -> Result<LogLine, StoreFault> {
        names.of_grant("log-gave-back", self.grant, (0..).take(SELECTORS_MAX))
    }

    fn concerns(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}
