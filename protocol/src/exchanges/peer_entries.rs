//! Handlers for the entries that begin, describe and end a relationship.

use crate::{
    model::time::Timestamp,
    peer::{
        arrival::Arrival,
        capabilities,
        case::Case,
        company_key, domain,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
        watch_event,
    },
    sharing::{
        grant::{Ended, Grant},
        holding::drop_all,
        revocation::revoke_as,
        suspended,
    },
    step::{
        command::{Direction, EventKind, Mode, PeerState},
        store::StoreResult,
        tx::{Note, StepResult, Tx},
    },
    wire::body::{Closed, Paired, Profile},
    wire::extras::Automatic,
};

impl EntryHandler for Paired {
    type Row = ();
    const LINES: LogMessages = &[
        ("log-paired", &["name"]),
        ("log-paired-by-code", &["name"]),
        ("log-paired-by-offer", &["name"]),
        ("log-paired-nameless", &[]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    /// Records that the peer has confirmed the pairing, and stores the profile, the live key and
    /// the capabilities that came with the confirmation.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        peer.confirmed_there = true;
        if peer.finish_opening() {
            if let Some(admission) = entry.extras().get() {
                Arrival::take_admission(tx, peer, admission)?;
            }
            watch_event::emit_for_case(tx, peer, EventKind::CheckIn, peer.id.to_full_string());
        }

        peer.set_their_profile(entry.body().profile.clone(), entry.extras(), tx.wall());
        peer.set_their_live(tx, entry.extras().get());
        company_key::learn(tx, peer, entry.extras())?;
        domain::learn_card_key(tx, peer, entry.extras())?;
        domain::schedule_check(tx, peer)?;
        capabilities::set_peer_capabilities(tx, peer.id, entry.extras().get().unwrap_or_default())?;
        peer.save(tx);
        tx.note(Note::PairingConfirmed(peer.id));
        Ok(())
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        if self.profile.name.is_empty() {
            return Ok(LogLine::new("log-paired-nameless"));
        }
        let id = match Arrival::load_or_default(names.tx, names.peer.id)? {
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
    const LINES: LogMessages = &[("log-profile", &["name"]), ("log-profile-nameless", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        peer.set_their_profile(entry.body().clone(), entry.extras(), tx.wall());
        peer.learn_first_live_key(tx, entry.extras().get())?;
        domain::schedule_check(tx, peer)?;
        company_key::learn(tx, peer, entry.extras())?;
        domain::learn_card_key(tx, peer, entry.extras())?;
        tx.note(Note::ProfileReceived(peer.id));
        peer.save(tx);
        Ok(())
    }

    fn log_line(&self, _: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        if self.name.is_empty() {
            return Ok(LogLine::new("log-profile-nameless"));
        }
        Ok(LogLine::new("log-profile").fact("name", &self.name))
    }
}

impl EntryHandler for Closed {
    type Row = ();
    const LINES: LogMessages = &[("log-closed", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        handle_closed_by_peer(tx, peer, entry.at())
    }
}

/// Handles the peer's end of the relationship: drops what we hold from it, and revokes what we lent
/// to it.
fn handle_closed_by_peer(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    at: Timestamp,
) -> StepResult<()> {
    if relationship.state == PeerState::Pending {
        relationship.erase(tx)?;
        return Ok(());
    }

    let was_closed = relationship.state == PeerState::Closed;
    let next_sequence_before = log::load_own(tx, relationship)?.next_sequence;
    for mut grant in Grant::load_all_with(tx, relationship.id)? {
        match grant.direction {
            Direction::Held if grant.ended.is_none() => {
                let ended = Ended::Revoked { at };
                drop_all(tx, relationship, &mut grant, ended)?;
            }
            Direction::Held => {}
            Direction::Given => {
                let indexes = grant.live_indexes();
                if grant.is_revocable() {
                    // A gift that the peer keeps is not refused by leaving.
                    grant.given_back = grant.mode != Mode::Give;
                    revoke_as(
                        tx,
                        relationship,
                        &mut grant,
                        &indexes,
                        Some(Automatic::OTHER),
                    )?;
                }
                // `Closed` does not confirm a purge. But if the holder's `Purged` came before it,
                // the purge may be complete now.
                grant.mark_purged(tx, &[]);
            }
        }
    }

    suspended::delete_all(tx, relationship.id)?;
    relationship.state = PeerState::Closed;
    relationship.save(tx);
    crate::exchanges::rights::parcel::send_withheld_parts(tx, relationship)?;
    crate::exchanges::quote_requests::handle_closed(tx, relationship)?;
    crate::exchanges::threads::withdraw_waiting(tx, relationship)?;
    if !was_closed {
        crate::exchanges::devices::handle_closed_by_peer(tx, relationship)?;
    }

    // `Note::Ended` can cause a post at a relay, which the peer's quota does not limit. So a
    // repeated `Closed` causes one only if we have appended entries.
    if !was_closed || log::load_own(tx, relationship)?.next_sequence > next_sequence_before {
        tx.note(Note::Ended(relationship.id));
    }
    if !was_closed {
        watch_event::emit_for_peer(tx, relationship, EventKind::Closed);
    }
    Ok(())
}
