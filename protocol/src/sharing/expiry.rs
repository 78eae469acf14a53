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
        capabilities::unless_too_old,
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, Lines, LogLine, Names},
        log,
        relationship::{PeerRef, Relationship},
    },
    sharing::{
        grant::{Ended, Grant},
        holding,
        revocation::{close_expired, take_back},
    },
    step::{
        command::{Direction, Purge},
        job::Announce,
        store::StoreResult,
        table::Key,
        tx::{Note, StepResult, Tx},
    },
    wire::body::Expired,
};

const ENDS_AT_ONCE: usize = 64;
/// An older holder whose clock is this close to the end is left to expire the grant itself.
const NEAR_ENOUGH: Duration = Duration::from_secs(30);

/// Ends a grant of ours that has expired by our clock, and notifies its holder.
pub(crate) fn end(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &mut Grant,
    end: Timestamp,
) -> StepResult<()> {
    close_expired(tx, peer, grant, end)?;
    tell(tx, peer, grant)
}

/// Tells the holder that a grant expired here, unless it has already confirmed the purge.
fn tell(tx: &mut Tx<'_>, peer: &Relationship, grant: &mut Grant) -> StepResult<()> {
    let Some(end) = grant.not_after else {
        return Ok(());
    };
    if grant.purge != Purge::Awaited {
        return Ok(());
    }

    let own_log = log::own(tx, peer)?;
    match unless_too_old(log::append(tx, peer, &Expired { grant: grant.id }, None))? {
        Some(sequence) => {
            grant.revoked_in = Some((own_log.log, sequence));
            grant.save(tx);
        }
        None => tx.put(&Key::overdue(peer.id, end, grant.id), &PeerRef(peer.id)),
    }

    tx.note(Note::Ended(peer.id));
    Ok(())
}

/// Announces expiries that an earlier release did not announce. Only grants whose end is still in
/// the future by the corrected clock matter.
pub(crate) fn tell_early_ends(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
    for mut grant in Grant::with(tx, peer.id)? {
        if grant.direction == Direction::Given
            && grant.revoked_in.is_none()
            && grant.ended_early(tx.wall())
        {
            tell(tx, peer, &mut grant)?;
        }
    }
    Ok(())
}

/// Settles the grants that have expired by our clock only. `trusted_head_at` is the time of the
/// peer's head that we trust, and `peer_now` is the time that the peer's clock has just shown.
pub(crate) fn confirm(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    trusted_head_at: Timestamp,
    peer_now: Option<Timestamp>,
) -> StepResult<()> {
    for (key, _) in tx.scan_raw(&Key::overdue_of(peer.id), None, ENDS_AT_ONCE)? {
        let end = Timestamp::from_millis(key.number(16));
        match Grant::find(tx, peer.id, GrantId::from_bytes(key.sixteen(24)))? {
            Some(mut grant) if grant.direction == Direction::Given => {
                let Some(peer_now) = peer_now else { continue };
                if peer_now.after(NEAR_ENOUGH) < end && grant.can_be_taken_back() {
                    let indexes = grant.live_selectors();
                    take_back(tx, peer, &mut grant, &indexes)?;
                }
            }
            Some(_) if end > trusted_head_at => continue,
            Some(mut grant) if grant.ended.is_none() => {
                let ended = Ended::Expired { at: end };
                holding::drop_all(tx, peer, &mut grant, ended, Announce::Tell)?;
            }
            Some(_) | None => {}
        }
        tx.delete(&key);
    }
    Ok(())
}

/// Ends a grant of ours that the holder has dropped entirely because it expired there. Our own
/// clock may have been set back since.
pub(crate) fn ended_there(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &mut Grant,
    (dropped, at): (&[u16], Timestamp),
) -> StepResult<()> {
    let is_all_dropped = grant.ended.is_none()
        && grant
            .live_selectors()
            .iter()
            .all(|index| dropped.contains(index));
    match grant.not_after.filter(|end| is_all_dropped && *end <= at) {
        Some(end) => close_expired(tx, peer, grant, end),
        None => Ok(()),
    }
}

impl EntryHandler for Expired {
    type Row = Grant;
    const LINES: Lines = &[("log-expired", &["selectors"])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn allowed(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Grant>> {
        Ok(Grant::find_as(tx, peer.id, self.grant, Direction::Held)?
            .filter(|grant| grant.not_after.is_some()))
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
            holding::drop_all(tx, peer, &mut grant, ended, Announce::Tell)?;
        }
        Ok(())
    }

    fn line(&self, names: &Names<'_, '_>) -> StoreResult<LogLine> {
        let live = names
            .case::<Grant>(self.grant)?
            .map(|grant| grant.live_selectors())
            .filter(|live| !live.is_empty());
        names.of_grant(
            "log-expired",
            self.grant,
            live.unwrap_or_else(|| (0..).take(SELECTORS_MAX).collect()),
        )
    }

    fn concerns(&self, grant: GrantId) -> bool {
        self.grant == grant
    }
}
