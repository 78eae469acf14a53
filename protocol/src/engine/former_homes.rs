//! Probes for a peer's old home after a restore, and ends the pause if it is not found.
//!
//! A person's old node dials us by itself. A company's does not, so during the pause we probe its
//! old addresses and boxes with its old keys every hour. That goes on for the full time if the
//! company's domain ends the pause early.

use std::{collections::BTreeMap, time::Duration};

use super::{EngineState, mailboxes};
use crate::{
    model::{
        codec::Coded,
        id::{Link, OutboundId, RelationshipId, RouteId},
        limits::FORMER_KEYS_RETENTION,
        time::Timestamp,
    },
    operations::restore::{
        claim,
        former_keys::{FormerHome, FormerKeys},
    },
    peer::{
        locality::DialPurpose,
        relationship::{KeySet, Relationship},
        restore_key,
    },
    step::{
        effect::{Channel, Effect, Message, SessionRef},
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::{doubt::Objection, session::SessionAnswer},
};

const PROBE_EVERY: Duration = Duration::from_secs(3_600);

/// The probes that are in flight, and when the next are due. A probe dials the home that a peer had
/// before its restore, with the old keys, to find out whether that home still runs.
#[derive(Default)]
pub(super) struct Probes {
    /// Keyed by the outbound id of the dial, and later by that of the hello.
    in_flight: BTreeMap<OutboundId, (RelationshipId, KeySet)>,
    /// When the next probes are due, on the monotonic clock. `None` while no former keys are kept.
    pub(super) next_at: Option<Duration>,
    /// When the earliest pause of a restored peer ends, if any is running.
    pub(super) pause_ends: Option<Timestamp>,
}

impl Probes {
    /// Whether this is the dial or the hello of a probe.
    pub(super) fn contains(&self, outbound_id: OutboundId) -> bool {
        self.in_flight.contains_key(&outbound_id)
    }

    fn is_probing(&self, id: RelationshipId) -> bool {
        self.in_flight.values().any(|(probed, _)| *probed == id)
    }
}

impl EngineState {
    /// Dials the homes that paused peers had before their restores, to find out whether those still
    /// run. It also ends the pauses that are over, drops the former keys that have expired, and
    /// schedules the next round.
    pub(super) fn probe_former_homes(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let now = tx.now;
        let rows = tx.scan_all::<FormerKeys>(&Key::table(Table::FormerKeys))?;
        self.probes.next_at = (!rows.is_empty()).then_some(now.running + PROBE_EVERY);
        self.probes.pause_ends = None;

        for (key, former) in rows {
            let id = key.relationship_id();
            let Some(peer) = Relationship::find(tx, id)?.filter(Relationship::may_notify) else {
                former.expire(tx, id, now.wall);
                continue;
            };
            let paused_until = peer.doubts.paused_until;
            if paused_until.is_none() && !restore_key::was_pause_ended_early(tx, id)? {
                former.expire(tx, id, now.wall);
                continue;
            }

            if let Some(until) = paused_until
                && now.wall < until
                && self.probes.pause_ends.is_none_or(|first| until < first)
            {
                self.probes.pause_ends = Some(until);
            }

            if !self.probes.is_probing(id) {
                for home in &former.homes {
                    self.probe_home(tx, &peer, home);
                }
                self.lift_pause_if_due(tx, id)?;
            }
        }
        Ok(())
    }

    /// Dials the addresses and the boxes of a former home separately, since a thief may answer
    /// at the addresses.
    fn probe_home(&mut self, tx: &mut Tx<'_>, relationship: &Relationship, home: &FormerHome) {
        let Some(keys) = home.sets.first() else {
            return;
        };

        // The boxes of this home are those that the peer stopped listing at the moment when the
        // home was replaced.
        let mut routes = Vec::new();
        for former in &relationship.their_former_boxes {
            if former.replaced_at.after(FORMER_KEYS_RETENTION) == home.until
                && let Some(market) = relationship.boxes.access_to(&former.address.market)
            {
                routes.push(relationship.route_to(market.clone(), former.address.name));
            }
        }

        for (addresses, routes) in [(home.addresses.clone(), Vec::new()), (Vec::new(), routes)] {
            if !addresses.is_empty() || !routes.is_empty() {
                let outbound_id = self.new_outbound_id();
                self.probes
                    .in_flight
                    .insert(outbound_id, (relationship.id, keys.duplicate()));
                let private = relationship.private_addresses(DialPurpose::Routine);
                tx.push_effect(mailboxes::dial_effect(
                    outbound_id,
                    addresses,
                    private,
                    routes,
                ));
            }
        }
    }

    /// Sends a hello with the former keys over the link that a probe has opened.
    pub(super) fn on_probe_connected(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        dial: OutboundId,
    ) -> StepResult<()> {
        self.on_link_up(tx, link, Some(dial))?;
        let Some((id, keys)) = self.probes.in_flight.remove(&dial) else {
            return Ok(());
        };

        let outbound_id = self.new_outbound_id();
        let relationship = Relationship::load(tx, id)?;
        self.send_recall(tx, &relationship, link)?;
        if let Some(bytes) =
            self.sessions
                .start_handshake(tx, &relationship, &keys, link, outbound_id)
        {
            self.probes.in_flight.insert(outbound_id, (id, keys));
            tx.push_effect(Effect::Send {
                outbound_id,
                link,
                channel: Channel::Session,
                message: Message::Bytes(bytes),
            });
        }
        Ok(())
    }

    /// Ends a probe of a peer's former home. `answer` is the answer to its hello, or `None` if the
    /// dial or the hello failed. If the old home completes the handshake, the relationship is
    /// frozen as contested. Otherwise the peer's pause ends if its time is over.
    pub(super) fn on_probe_ended(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
        answer: Option<&[u8]>,
    ) -> StepResult<()> {
        let Some((id, _)) = self.probes.in_flight.remove(&outbound_id) else {
            return Ok(());
        };

        if let Some(hello) = self.sessions.take_hello(outbound_id) {
            let link = hello.link;
            if let Some(Ok(SessionAnswer::Welcome { noise })) = answer.map(SessionAnswer::decode)
                && let Ok(session) = self
                    .sessions
                    .finish_handshake(hello, &noise, tx.now.running)
            {
                // The former home still runs, so two nodes claim to be the peer.
                claim::freeze_as_contested(tx, &mut Relationship::load(tx, id)?)?;
                self.sessions.set_objection(session, Objection::Replaced);
                self.send_objection(tx, session);
            }
            self.close_link_if_unused(tx, link, None);
            self.dial_again_later(tx, id);
        }
        self.lift_pause_if_due(tx, id)
    }

    /// Answers a hello that was made with the keys that the peer had before its restore. Returns
    /// the encoded answer, or `None` if no such keys fit. The session carries only the objection
    /// `Replaced`. The hello may be a replay, so nothing is frozen until a message decrypts in that
    /// session.
    pub(super) fn answer_former_home(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        session: SessionRef,
        route: RouteId,
        generation: u32,
        noise: &[u8],
    ) -> StepResult<Option<Vec<u8>>> {
        let former = FormerKeys::load_or_default(tx, relationship.id)?;
        let mut sets = former.keys_for_hello(route, generation, tx.wall());
        let answer = sets.find_map(|set| {
            self.sessions
                .answer_hello(tx, relationship, session, set, noise)
        });
        if answer.is_some() {
            self.sessions.set_objection(session, Objection::Replaced);
        }
        Ok(answer)
    }

    /// Ends the pause of a restored peer if its time is over and no probe of its former home is
    /// still running. A connected peer then gets the values that were held back.
    fn lift_pause_if_due(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StepResult<()> {
        let mut relationship = Relationship::load(tx, id)?;
        let is_due = relationship
            .doubts
            .paused_until
            .is_some_and(|until| until <= tx.wall());
        if is_due
            && !self.probes.is_probing(id)
            && claim::lift_pause(tx, &mut relationship)?
            && self.sessions.is_connected(id)
        {
            self.deliver_all_due(tx, &relationship)?;
        }
        Ok(())
    }
}
