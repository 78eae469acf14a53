//! Lets a holder end a grant, by giving back a grant or refusing a company's gift.
//!
//! `GaveBack` ends the grant on both sides. `Purged` follows once the holder's keys and cells are
//! gone, as after a revocation.

use crate::{
    model::{id::GrantId, limits::SELECTORS_MAX, lookup::Lookup, refusal::Refusal},
    peer::{
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
    },
    sharing::{
        gift::acceptance,
        grant::{Ended, Grant, LentSelector},
        holding,
        revocation::stop_lending,
        suspended,
    },
    step::{
        command::{Direction, Mode},
        job::Job,
        store::StoreResult,
        tx::{StepError, StepResult, Tx},
    },
    wire::{body::GaveBack, extras::RefusalWithdrawn},
};

/// Finds a grant, and refuses unless we are its holder.
pub(crate) fn find_held(tx: &Tx<'_>, wanted: &Lookup<GrantId>) -> StepResult<Grant> {
    let grant = Grant::look_up(tx, wanted)?;
    match grant.direction {
        Direction::Held => Ok(grant),
        Direction::Given => Err(Refusal::OwnGrant {
            id: grant.shown_id.to_string(),
        }
        .into()),
    }
}

/// Ends a grant that we hold. Returns the sequence of the `GaveBack` entry.
pub(crate) fn end(tx: &mut Tx<'_>, peer: &Relationship, grant: &mut Grant) -> StepResult<u64> {
    end_locally(tx, peer, grant)?;
    log::append(tx, peer, &GaveBack { grant: grant.id }, None)
}

/// Marks a grant that we hold as given back, drops its keys and cells, and notifies watchers. The
/// caller sends `GaveBack`.
fn end_locally(tx: &mut Tx<'_>, peer: &Relationship, grant: &mut Grant) -> StoreResult<()> {
    let at = tx.wall();
    grant.given_back = true;
    holding::drop_all(tx, peer, grant, Ended::Revoked { at })
}

/// Refuses a newly received grant if it is an unwanted gift. None of its values is ever opened.
pub(crate) fn refuse_unwanted(tx: &mut Tx<'_>, peer: &Relationship, id: GrantId) -> StepResult<()> {
    let Some(mut grant) = Grant::find_with_direction(tx, peer.id, id, Direction::Held)? else {
        return Ok(());
    };
    if !acceptance::is_unwanted(tx, &grant)? {
        return Ok(());
    }

    end_locally(tx, peer, &mut grant)?;
    if !peer.may_notify() {
        return Ok(());
    }

    match log::append(tx, peer, &GaveBack { grant: id }, None) {
        // The gift is refused even if the giver claims that it cannot read the entry.
        Ok(_) | Err(StepError::Refused(Refusal::PeerTooOld { .. })) => Ok(()),
        Err(error) => Err(error),
    }
}

/// Resends `GaveBack` and `Purged` for a grant that we gave back, when a restored lender still
/// lists it as open.
pub(crate) fn resend(tx: &mut Tx<'_>, peer: &Relationship, grant: &Grant) -> StepResult<()> {
    if grant.direction != Direction::Held || !grant.given_back {
        return Ok(());
    }

    log::append_repeat(tx, peer, &GaveBack { grant: grant.id })?;
    let selectors = (0..).take(grant.selectors.len()).collect();
    Job::Purge {
        relationship: peer.id,
        grant: grant.id,
        selectors,
    }
    .start(tx);
    Ok(())
}

/// Forgets that the holder has refused our gifts that share a kind with this one.
fn forget_refusals_like(tx: &mut Tx<'_>, gift: &Grant) -> StoreResult<()> {
    let has_kind = |other: &LentSelector| {
        let mut own = gift.selectors.iter();
        own.any(|lent| lent.selector.kind() == other.selector.kind())
    };
    for mut other in Grant::load_all_with(tx, gift.relationship)? {
        let is_refused = other.is_ours() && other.mode == Mode::Give && other.given_back;
        if is_refused && other.selectors.iter().any(has_kind) {
            other.given_back = false;
            other.save(tx);
        }
    }
    Ok(())
}

impl EntryHandler for GaveBack {
    type Row = Grant;
    const LINES: LogMessages = &[("log-gave-back", &["selectors"])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Grant>> {
        Grant::find_with_direction(tx, peer.id, self.grant, Direction::Given)
    }

    /// Ends a grant of ours that its holder has given back. If the grant was suspended, it can't be
    /// resumed any more. A gift whose refusal is withdrawn stays ended, and hinders no new one.
    fn apply(
        entry: &Authorized<Self>,
        mut grant: Grant,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        suspended::revoke_for_good(tx, &grant, |_| true)?;
        if grant.is_revocable() {
            let indexes = grant.live_indexes();
            grant.given_back = true;
            stop_lending(tx, peer, &mut grant, &indexes)?;
        }
        if grant.mode == Mode::Give && entry.extras().get::<RefusalWithdrawn>().is_some() {
            forget_refusals_like(tx, &grant)?;
        }
        Ok(())
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        names.grant_line("log-gave-back", self.grant, (0..).take(SELECTORS_MAX))
    }

    fn concerns_grant(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}
