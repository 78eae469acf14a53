//! Lets customers visit a company that has more of them than sessions
//! (`docs/protocol/connections.md` §11.1).
//!
//! The company ends its longest idle session, and says when to return. The customer bounds that
//! time itself, and dials at once whenever it has something to send, so a dismissal delays none of
//! the customer's entries.

use std::time::Duration;

use super::EngineState;
use crate::{
    link::session::GuestKind,
    model::{
        id::RelationshipId,
        limits::{IDLE_SESSIONS_MAX, VISIT_WITHIN},
    },
    peer::{capabilities, case::Case, relationship::Relationship},
    sharing::grant::Grant,
    step::{
        command::{Mode, PeerState},
        effect::{Channel, Effect, Message, SessionRef},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::{dismissal::Dismissal, extras::Extras},
};

/// The shortest absence, so that no company makes a customer dial without a pause.
const AWAY_MIN: Duration = Duration::from_secs(1);

impl EngineState {
    /// When to dismiss idle sessions next, on the monotonic clock. `None` unless this is a company
    /// with too many sessions.
    pub(super) fn next_dismissal(&self) -> Option<Duration> {
        self.sessions
            .next_dismissal_at(self.links.protected_count())
    }

    /// Ends idle sessions while a company has too many. A peer is told when to return, unless its
    /// program can't read that, in which case it is just disconnected. If too few sessions are
    /// idle, it checks again shortly.
    pub(super) fn dismiss_surplus_sessions(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.sessions.drop_spares();
        self.clean_up_ended_sessions(tx)?;

        let surplus = self.sessions.surplus(self.links.protected_count());
        let leaving = self
            .sessions
            .choose_sessions_to_end(surplus, tx.now.running, |peer| classify_guest(tx, peer))?;

        for (session, peer, guest) in leaving {
            if guest == GuestKind::ReadsNoDismissals {
                self.disconnect(peer);
            } else {
                self.send_dismissal(tx, session, peer)?;
            }
        }
        Ok(())
    }

    /// Asks a peer to leave, and says when it should return.
    fn send_dismissal(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        peer: RelationshipId,
    ) -> StepResult<()> {
        let longest =
            u32::try_from(longest_absence(tx, peer)?.as_secs()).expect("it is six hours at most");
        // The jitter keeps those who came together from returning together.
        let jitter = tx.rng.next_u32() % (longest / 2 + 1);
        let dismissal = Dismissal {
            seconds: longest - jitter,
        };

        let outbound_id = self.new_outbound_id();
        if let Some(bytes) = self
            .sessions
            .seal_dismissal(tx, session, dismissal, outbound_id)
        {
            tx.push_effect(Effect::Send {
                outbound_id,
                link: session.link,
                channel: Channel::Session,
                message: Message::Bytes(bytes),
            });
        }
        Ok(())
    }

    /// Ends a session whose peer has answered its dismissal.
    pub(super) fn disconnect_if_dismissed(&mut self, session: SessionRef) {
        if let Some(peer) = self.sessions.take_dismissed(session) {
            self.disconnect(peer);
        }
    }

    /// Disconnects from a peer. It is dialled again only if it lacks entries.
    fn disconnect(&mut self, peer: RelationshipId) {
        self.dialler.remove(peer);
        self.sessions.remove_peer(peer);
    }

    /// Schedules our return to a full company that is about to disconnect us. The wait that it asks
    /// for is clamped to our own bounds.
    pub(super) fn on_dismissed(
        &mut self,
        tx: &Tx<'_>,
        peer: RelationshipId,
        dismissal: Dismissal,
    ) -> StepResult<()> {
        let wait = dismissal
            .delay()
            .min(longest_absence(tx, peer)?)
            .max(AWAY_MIN);
        self.dialler.record_dismissal(peer, wait, tx.now);
        Ok(())
    }

    /// Whether our entries are expected to reach a peer within moments: it is connected, or it is a
    /// company that dismissed us or that rests, and that we can dial again.
    pub(super) fn is_within_reach(&self, peer: RelationshipId) -> bool {
        self.sessions.is_connected(peer) || self.dialler.next_visit(peer).is_some()
    }

    /// Whether a peer may be online although it is not connected, because one side may have
    /// dismissed the other for lack of room. That is so if we are a company with many sessions, or
    /// the peer has told us when to return.
    pub(super) fn may_be_visiting(&self, peer: RelationshipId) -> bool {
        let is_nearly_full =
            self.settings.is_company() && self.sessions.connected_count() > IDLE_SESSIONS_MAX / 2;
        !self.sessions.is_connected(peer)
            && (is_nearly_full || self.dialler.next_visit(peer).is_some())
    }
}

/// Classifies a connected peer, which decides how soon a full company ends its session.
fn classify_guest(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<GuestKind> {
    if Relationship::find(tx, peer)?.is_none_or(|peer| peer.state == PeerState::Pending) {
        return Ok(GuestKind::Pairing);
    }
    if !capabilities::peer_reads(tx, peer, (Dismissal::KIND, 1), &Extras::default())? {
        return Ok(GuestKind::ReadsNoDismissals);
    }

    let is_read_live = |grant: &Grant| grant.mode == Mode::Reference && grant.is_active(tx.wall());
    Ok(
        if Grant::load_open_with(tx, peer)?.iter().any(is_read_live) {
            GuestKind::ReadLive
        } else {
            GuestKind::Visitor
        },
    )
}

/// The longest time that a dismissed peer may stay away: a quarter of the shortest lease in either
/// direction, and [`VISIT_WITHIN`] at most.
fn longest_absence(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Duration> {
    let grants = Grant::load_open_with(tx, peer)?;
    let leases = grants
        .iter()
        .filter(|grant| grant.is_active(tx.wall()))
        .filter_map(Grant::lease);
    Ok(leases
        .map(|lease| lease / 4)
        .fold(VISIT_WITHIN, Duration::min))
}
