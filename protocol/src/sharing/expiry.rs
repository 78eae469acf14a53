//! Expiry of grants, on which lender and holder must agree even if a clock is wrong.
//!
//! If the lender's clock jumps past a grant's end, the lender destroys its keys for good while the
//! holder still considers the grant active. The lender therefore announces the expiry in an entry.
//! A holder that is too old to read that entry gets a revocation instead, if its own clock shows
//! that it would keep reading.

use std::time::Duration;

use crate::{
    model::{id::GrantId, limits::SELECTORS_MAX, time::Timestamp},
    peer::{
        capabilities::ignore_peer_too_old,
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::{PeerRef, Relationship},
    },
    sharing::{
        grant::{Ended, Grant},
        holding,
        revocation::{close_expired, revoke_as},
    },
    step::{
        command::{Direction, PurgeState},
        store::StoreResult,
        table::Key,
        tx::{Note, StepResult, Tx},
    },
    wire::body::Expired,
    wire::extras::Automatic,
};

/// The most overdue grants that one call of [`settle_overdue`] looks at.
const ENDS_AT_ONCE: usize = 64;
/// An older holder whose clock is this close to the end is left to expire the grant itself.
const CLOCK_TOLERANCE: Duration = Duration::from_secs(30);

/// Ends a grant of ours that has expired by our clock, and notifies its holder.
pub(crate) fn expire(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &mut Grant,
    end: Timestamp,
) -> StepResult<()> {
    close_expired(tx, peer, grant, end)?;
    notify_holder(tx, peer, grant)
}

/// Sends `Expired` for a grant that has expired by our clock, unless the holder has already
/// confirmed the purge. If the holder is too old to read that entry, the grant is left for
/// [`settle_overdue`].
fn notify_holder(tx: &mut Tx<'_>, peer: &Relationship, grant: &mut Grant) -> StepResult<()> {
    let Some(end) = grant.not_after else {
        return Ok(());
    };
    if grant.purge != PurgeState::Awaited {
        return Ok(());
    }

    let own_log = log::load_own(tx, peer)?;
    match ignore_peer_too_old(log::append(tx, peer, &Expired { grant: grant.id }, None))? {
        Some(sequence) => {
            grant.revoked_in = Some((own_log.log, sequence));
            grant.save(tx);
        }
        None => tx.put(&Key::overdue(peer.id, end, grant.id), &PeerRef(peer.id)),
    }

    tx.note(Note::Ended(peer.id));
    Ok(())
}

/// Handles the grants with one peer that have expired by our clock, but perhaps not by the peer's.
///
/// A grant that we hold is dropped once `trusted_head_at`, the time of the peer's newest verified
/// head, has reached its end. A grant of ours is listed here only if its holder cannot read
/// `Expired`. It is revoked if `peer_now`, the time that the peer's clock has just shown, is well
/// before its end.
pub(crate) fn settle_overdue(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    trusted_head_at: Timestamp,
    peer_now: Option<Timestamp>,
) -> StepResult<()> {
    for (key, _) in tx.scan_raw(&Key::overdue_of(peer.id), None, ENDS_AT_ONCE)? {
        // The key holds the relationship (16 bytes), the grant's end (8) and the grant's id (16).
        let end = Timestamp::from_millis(key.u64_at(16));
        match Grant::find(tx, peer.id, GrantId::from_bytes(key.id_at(24)))? {
            Some(mut grant) if grant.direction == Direction::Given => {
                let Some(peer_now) = peer_now else { continue };
                if peer_now.after(CLOCK_TOLERANCE) < end && grant.is_revocable() {
                    let indexes = grant.live_indexes();
                    revoke_as(tx, peer, &mut grant, &indexes, Some(Automatic::REPEAT))?;
                }
            }
            Some(_) if end > trusted_head_at => continue,
            Some(mut grant) if grant.ended.is_none() => {
                let ended = Ended::Expired { at: end };
                holding::drop_all(tx, peer, &mut grant, ended)?;
            }
            Some(_) | None => {}
        }
        tx.delete(&key);
    }
    Ok(())
}

/// Ends a grant of ours if the holder reports that it has `dropped` all its live selectors, at a
/// time `at` that is not before the grant's end. The grant has then expired at the holder, even if
/// our own clock was set back.
pub(crate) fn end_if_expired_at_holder(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &mut Grant,
    (dropped, at): (&[u16], Timestamp),
) -> StepResult<()> {
    let is_all_dropped = grant.ended.is_none()
        && grant
            .live_indexes()
            .iter()
            .all(|index| dropped.contains(index));
    match grant.not_after.filter(|end| is_all_dropped && *end <= at) {
        Some(end) => close_expired(tx, peer, grant, end),
        None => Ok(()),
    }
}

impl EntryHandler for Expired {
    type Row = Grant;
    const LINES: LogMessages = &[("log-expired", &["selectors"])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Grant>> {
        Ok(
            Grant::find_with_direction(tx, peer.id, self.grant, Direction::Held)?
                .filter(|grant| grant.not_after.is_some()),
        )
    }

    fn apply(
        _: &Authorized<Self>,
        mut grant: Grant,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        if let Some(end) = grant.not_after
            && grant.ended.is_none()
        {
            let ended = Ended::Expired {
                at: end.min(tx.wall()),
            };
            holding::drop_all(tx, peer, &mut grant, ended)?;
        }
        Ok(())
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let live = names
            .find_case::<Grant>(self.grant)?
            .map(|grant| grant.live_indexes())
            .filter(|live| !live.is_empty());
        names.grant_line(
            "log-expired",
            self.grant,
            live.unwrap_or_else(|| (0..).take(SELECTORS_MAX).collect()),
        )
    }

    fn concerns_grant(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}
