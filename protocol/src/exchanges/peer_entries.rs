//! Handlers for the entries that begin, describe and end a relationship.

use crate::{
    model::time::Timestamp,
    peer::{
        arrival::Arrival,
        capabilities,
        case::Case,
        domain,
        entry_handler::{AfterEnd, Authorized, EntryHandler, Lines, LogLine, Names},
        log,
        relationship::Relationship,
        watch_event,
    },
    sharing::{
        grant::{Ended, Grant},
        holding::drop_all,
        revocation::take_back,
        suspended,
    },
    step::{
        command::{Direction, PeerState},
        job::Announce,
        store::StoreResult,
        tx::{Note, StepResult, Tx},
    },
    wire::body::{Closed, Paired, Profile},
};

impl EntryHandler for Paired {
    type Row = ();
    const LINES: Lines = &[
        ("log-paired", &["name"]),
        ("log-paired-by-code", &["name"]),
        ("log-paired-by-offer", &["name"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn allowed(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        peer.confirmed_there = true;
        peer.describe(entry.body().profile.clone(), entry.extras(), tx.wall());
        peer.their_live = entry.extras().get();
        domain::plan_check(tx, peer)?;
        capabilities::heard(tx, peer.id, entry.extras().get().unwrap_or_default())?;
        peer.save(tx);
        tx.note(Note::Confirmed(peer.id));
        Ok(())
    }

    fn line(&self, names: &Names<'_, '_>) -> StoreResult<LogLine> {
        let id = match Arrival::of(names.tx, names.peer.id)? {
            Arrival {
                by_code: Some(_), ..
            } => "log-paired-by-code",
            Arrival {
                by_offer: Some(_), ..
            } => "log-paired-by-offer",
            _ => "log-paired",
        };
        Ok(LogLine::new(id).fact("name", &self.profile.name))
    }
}

impl EntryHandler for Profile {
    type Row = ();
    const LINES: Lines = &[("log-profile", &["name"])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn allowed(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        peer.describe(entry.body().clone(), entry.extras(), tx.wall());
        domain::plan_check(tx, peer)?;
        peer.learn_live_key(entry.extras().get());
        tx.note(Note::Described(peer.id));
        peer.save(tx);
        Ok(())
    }

    fn line(&self, _: &Names<'_, '_>) -> StoreResult<LogLine> {
        Ok(LogLine::new("log-profile").fact("name", &self.name))
    }
}

impl EntryHandler for Closed {
    type Row = ();
    const LINES: Lines = &[("log-closed", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn allowed(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        closed_there(tx, peer, entry.at())
    }
}

/// Handles the peer's end of the relationship: drops what we hold from it, and revokes what we lent
/// to it.
fn closed_there(tx: &mut Tx<'_>, relationship: &mut Relationship, at: Timestamp) -> StepResult<()> {
    if relationship.state == PeerState::Pending {
        relationship.erase(tx)?;
        return Ok(());
    }

    let was_closed = relationship.state == PeerState::Closed;
    let next_sequence_before = log::own(tx, relationship)?.next;
    for mut grant in Grant::with(tx, relationship.id)? {
        match grant.direction {
            Direction::Held if grant.ended.is_none() => {
                let ended = Ended::Revoked { at };
                drop_all(tx, relationship, &mut grant, ended, Announce::Tell)?;
            }
            Direction::Held => {}
            Direction::Given => {
                let indexes = grant.live_selectors();
                if grant.can_be_taken_back() {
                    take_back(tx, relationship, &mut grant, &indexes)?;
                }
                // `Closed` confirms nothing, but the holder's `Purged` may have come before it.
                grant.purged(tx, &[]);
            }
        }
    }

    suspended::forget(tx, relationship.id)?;
    relationship.state = PeerState::Closed;
    relationship.save(tx);
    crate::exchanges::rights::parcel::release(tx, relationship)?;
    crate::exchanges::wishes::closed(tx, relationship)?;
    crate::exchanges::threads::recall(tx, relationship)?;
    if !was_closed {
        crate::exchanges::devices::blocked_there(tx, relationship)?;
    }

    // The post of an end is not limited by the peer's share, so repeating `Closed` must not cause
    // another.
    if !was_closed || log::own(tx, relationship)?.next > next_sequence_before {
        tx.note(Note::Ended(relationship.id));
    }
    if !was_closed {
        watch_event::of_peer(tx, relationship, "closed");
    }
    Ok(())
}
