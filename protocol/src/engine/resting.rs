//! Ends a person's session with a company while nothing is open between them, so that the company
//! does not see when she is online (`docs/protocol/connections.md` §11.2).
//!
//! A resting relationship is not dialled, and its mailboxes take posts but no calls. She calls now
//! and then, since the company may have been restored or have no other way to her. Any dial of hers
//! ends the rest. The relationship is not closed, since invoices and notices of leaks must arrive.

use std::time::Duration;

use super::{EngineState, mailboxes};
use crate::{
    dispatch::cases,
    exchanges::rules,
    model::{
        id::RelationshipId,
        limits::{CALL_DAILY, CALL_MONTHLY, REST_AFTER},
        time::Timestamp,
    },
    peer::{case::Case, domain, log, platform::Platform, relationship::Relationship},
    sharing::{ask::Ask, delivery, grant::Grant, recalls},
    step::{
        command::{Mode, NodeKind, PeerState},
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
};

/// An overdue call is made within this time, so that it does not show when she has started.
const OVERDUE_CALL_WITHIN: Duration = Duration::from_secs(600);
/// The same on a phone, whose app is seldom open for longer.
const OVERDUE_CALL_WITHIN_ON_PHONE: Duration = Duration::from_secs(30);

impl EngineState {
    /// Takes up a relationship after a start. Returns whether it rests, and so is not to be dialled.
    pub(super) fn rest_if_idle(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
    ) -> StepResult<bool> {
        let is_idle = self.classify(tx, peer)?;
        if is_idle {
            // The pass that follows a start has its mailboxes read.
            self.rests.begin(peer.id);
            self.schedule_call(tx, peer)?;
        }
        Ok(is_idle)
    }

    /// Keeps a person in contact with a peer for a while, since she has written to it or asked for
    /// its news.
    pub(super) fn stay_in_contact(&mut self, tx: &Tx<'_>, id: RelationshipId) {
        if self.settings.kind == NodeKind::Person {
            self.rests.mark_busy(id, tx.now.running);
        }
    }

    /// Reviews the resting companies if this step has changed a rule, which may lend to one.
    pub(super) fn review_rests_after_rules(&mut self, tx: &Tx<'_>) {
        if tx.changed_records.iter().any(rules::is_rule_change) {
            self.rests.review_idle(tx.now.running);
        }
    }

    /// Begins or ends the rest of one company whose review is due.
    pub(super) fn review_next_rest(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Some(id) = self.rests.take_due(tx.now.running) else {
            return Ok(());
        };
        let Some(peer) = Relationship::find(tx, id)? else {
            return Ok(());
        };

        if !self.classify(tx, &peer)? {
            self.call_if_resting(tx, &peer);
            return Ok(());
        }
        // A slow answer may bring the notice for which she has called.
        if self.sessions.unanswered_since(id).is_some() || self.sessions.has_pending_hello(id) {
            self.rests.on_activity(id, tx.now.running);
            return Ok(());
        }

        let is_connected = self.sessions.is_connected(id);
        let awaits_answer = earliest_call(tx, &peer)? <= tx.wall() || self.dialler.is_dialling(id);
        if !is_connected && (self.rests.is_resting(id) || awaits_answer) {
            return Ok(());
        }

        self.sessions.remove_peer(id);
        self.discovery.remove(id);
        if self.rests.begin(id) {
            mailboxes::rest_mailboxes(tx, &peer);
        }
        // The end of a session schedules the call itself.
        if !is_connected {
            self.schedule_call(tx, &peer)?;
        }
        Ok(())
    }

    /// Ends a company's rest with a call. It does nothing for any other peer.
    pub(super) fn call_if_resting(&mut self, tx: &mut Tx<'_>, peer: &Relationship) {
        if self.end_rest(tx, peer) {
            self.dialler.dial_now(peer.id, tx.now.running);
        }
    }

    /// Has a company stop dialling a customer who may rest, since its calls would go unanswered or
    /// show it when she is online.
    pub(super) fn leave_alone_if_level(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
    ) -> StepResult<()> {
        let is_level_customer = self.settings.is_company()
            && peer.their_profile.kind == NodeKind::Person
            && peer.state == PeerState::Paired
            && !self.sessions.is_connected(peer.id)
            && !self.knows_stale_address(peer)
            && !log::load_own(tx, peer)?.has_unacknowledged();
        if !is_level_customer {
            return Ok(());
        }

        for grant in Grant::load_open_with(tx, peer.id)? {
            let is_copy_of_ours = grant.is_ours() && matches!(grant.mode, Mode::Give | Mode::Once);
            if !is_copy_of_ours || delivery::is_due(tx, &grant)? {
                return Ok(());
            }
        }

        self.dialler.remove(peer.id);
        if tx.has(&Key::peer_to_dial(peer.id))? {
            tx.delete(&Key::peer_to_dial(peer.id));
        }
        Ok(())
    }

    /// Lets a resting relationship take calls again. Returns whether it was resting.
    pub(super) fn end_rest(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> bool {
        let was_resting = self.rests.end(peer.id);
        if was_resting {
            mailboxes::reopen_mailboxes(tx, peer, peer.mailboxes.own_relays.clone());
        }
        was_resting
    }

    /// Records whether a peer is a company with which nothing is open, and returns that. Its website
    /// is checked only while a loan or an answer may depend on the result.
    fn classify(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<bool> {
        if peer.their_profile.kind != NodeKind::Company && peer.state != PeerState::Pending {
            return Ok(false);
        }

        let is_idle = is_idle(tx, peer)?;
        if is_idle {
            self.rests.mark_idle(peer.id);
        } else {
            self.rests.mark_busy(peer.id, tx.now.running);
        }

        let may_lend = !is_idle
            || !Ask::load_open_with(tx, peer.id)?.is_empty()
            || rules::any_lends_to(tx, peer)?;
        if may_lend {
            domain::resume_checks(tx, peer)?;
        } else {
            domain::pause_checks(tx, peer)?;
        }
        Ok(is_idle)
    }

    /// Schedules the next call to a resting company, at a time that says nothing about her day.
    pub(super) fn schedule_call(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        let earliest = earliest_call(tx, peer)?;
        let spread = match self.settings.platform {
            _ if earliest > tx.wall() => call_interval(peer) / 6,
            Platform::Computer => OVERDUE_CALL_WITHIN,
            Platform::Phone => OVERDUE_CALL_WITHIN_ON_PHONE,
        };
        let wait = earliest.since(tx.wall()) + random_part(tx, spread);
        self.dialler.schedule_call(peer.id, wait, tx.now);
        Ok(())
    }
}

/// Whether neither side waits for the other. A company's request does not count, since it could
/// keep her connected by asking.
fn is_idle(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    let now = tx.wall();
    let is_in_doubt =
        peer.is_doubted_by_peer() || peer.doubts.has_claim(now) || peer.doubts.is_warned(now);

    Ok(peer.state == PeerState::Paired
        && peer.opening.is_none()
        && peer.can_be_dialled()
        && !is_in_doubt
        && now.since(peer.since) >= REST_AFTER
        && !peer.has_former_mailboxes(tx)?
        && !log::load_own(tx, peer)?.has_unacknowledged()
        && !recalls::has_unconfirmed(tx, peer)?
        && !cases::any_needs_session(tx, peer.id)?)
}

/// The longest time between two calls.
fn call_interval(peer: &Relationship) -> Duration {
    if peer.mailboxes.has_shared_relay() {
        CALL_MONTHLY
    } else {
        CALL_DAILY
    }
}

/// From when a call is due: five sixths of the interval after the last session. It is due at once
/// if our clock was set back since.
fn earliest_call(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Timestamp> {
    let last_seen = log::load_peer(tx, peer)?.last_seen.unwrap_or(peer.since);
    Ok(if last_seen > tx.wall() {
        tx.wall()
    } else {
        last_seen.after(call_interval(peer) * 5 / 6)
    })
}

fn random_part(tx: &mut Tx<'_>, whole: Duration) -> Duration {
    whole.mul_f64(f64::from(tx.rng.next_u32()) / f64::from(u32::MAX))
}
