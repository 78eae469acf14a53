//! All links through relays, and the bounds on strangers among them.

use std::collections::BTreeMap;

use allod_protocol::{
    model::{
        id::{Exchange, Link},
        relay::RelayUrl,
    },
    step::{effect::MailboxAudience, event::Event},
    wire::frame::{Frame, LinkEnd, Part},
};

use super::{
    limits::{
        LINKS_MAX, STRANGER_BUDGET_BYTES, STRANGER_GRACE_PERIOD, STRANGERS_PER_COUNTER,
        STRANGERS_PER_MAILBOX, STRANGERS_PER_RELAY,
    },
    link::{LinkStage, MailboxLink},
    mailboxes::RelayState,
    messages::{LinkCommand, MailboxPair, Output},
    tracking::Tracking,
};
use crate::{relay::json::Presence, system::Instant};

/// All links through relays, by their ids.
#[derive(Default)]
pub struct Links(pub BTreeMap<Link, MailboxLink>);

impl Links {
    /// Carries out a command of the engine.
    pub fn handle_command(&mut self, command: LinkCommand, now: Instant, out: &mut Output) {
        match command {
            LinkCommand::Request {
                outbound_id,
                link,
                channel,
                bytes,
            } => {
                let is_queued = self
                    .0
                    .get_mut(&link)
                    .is_some_and(|link| link.queue_request(outbound_id, channel, bytes, now));
                if !is_queued {
                    out.events.push_back(Event::Failed { outbound_id });
                }
            }
            LinkCommand::Answer { exchange, bytes } => self.answer(exchange, Some(bytes)),
            LinkCommand::Refuse { exchange } => self.answer(exchange, None),
            LinkCommand::Close { link } => {
                if let Some(link) = self.0.get_mut(&link) {
                    link.close(out);
                }
            }
            LinkCommand::Protect { link } => {
                if let Some(link) = self.0.get_mut(&link)
                    && link.stage == LinkStage::Stranger
                {
                    link.stage = LinkStage::Proven;
                }
            }
        }
    }

    fn answer(&mut self, exchange: Exchange, body: Option<Vec<u8>>) {
        if let Some(link) = self.0.values_mut().find(|link| link.has_exchange(exchange)) {
            link.answer(exchange, body);
        }
    }

    /// Passes a frame that came through the mailboxes `way` to its link, and returns `None`. If it
    /// belongs to no link, the frame is returned. It must have come through that link's own
    /// mailbox, or a peer could test whether two mailboxes have one owner.
    pub fn receive(
        &mut self,
        way: &MailboxPair,
        frame: Frame,
        presence: Presence,
        now: Instant,
        out: &mut Output,
    ) -> Option<Frame> {
        let is_addressed =
            |link: &&MailboxLink| link.ends == [frame.to, frame.from] && link.mailboxes == *way;
        let Some(number) = self.0.values().find(is_addressed).map(|link| link.id) else {
            return Some(frame);
        };

        let strangers_bytes: usize = self
            .0
            .values()
            .filter(|link| link.stage != LinkStage::Proven)
            .map(MailboxLink::held_bytes)
            .sum();
        let budget_bytes = STRANGER_BUDGET_BYTES.saturating_sub(strangers_bytes);
        self.0
            .get_mut(&number)?
            .receive(frame, presence, budget_bytes, now, out);
        None
    }

    /// Accepts a caller's `Open` frame: creates a link with `ends`, which are our fresh end and the
    /// caller's, and posts `Opened`. `serves` says whom the called mailbox is for. Returns `false`
    /// if the limits on strangers or on links leave no room. A repeated `Open` creates nothing, and
    /// returns `true`.
    pub fn accept_open(
        &mut self,
        way: &MailboxPair,
        ends: [LinkEnd; 2],
        serves: MailboxAudience,
        now: Instant,
        out: &mut Output,
    ) -> bool {
        let [_, their_end] = ends;
        let is_repeated = self
            .0
            .values()
            .any(|link| link.ends[1] == their_end && link.mailboxes == *way);
        if is_repeated {
            return true;
        }

        let per_mailbox = if serves == MailboxAudience::Counter {
            STRANGERS_PER_COUNTER
        } else {
            STRANGERS_PER_MAILBOX
        };
        let has_capacity =
            self.free_stranger_slot(per_mailbox, |other| other.own == way.own, now, out)
                && self.free_stranger_slot(
                    STRANGERS_PER_RELAY,
                    |other| other.relay == way.relay,
                    now,
                    out,
                )
                && self.has_capacity();

        if has_capacity {
            let link = MailboxLink::new(way.clone(), ends, LinkStage::Offered(serves), now, out);
            link.post_unqueued(Part::Opened, out);
            self.0.insert(link.id, link);
        }
        has_capacity
    }

    /// Makes room for one more incoming link whose peer has not proved who it is, among the links
    /// whose mailboxes `is_counted` selects. If there are `limit` of them already, it evicts one.
    /// Returns whether there is room then.
    ///
    /// The oldest link that is only offered goes first, since its `Open` may be stale. Next is the
    /// oldest link that has had [`STRANGER_GRACE_PERIOD`] to pair or to greet.
    fn free_stranger_slot(
        &mut self,
        limit: usize,
        is_counted: impl Fn(&MailboxPair) -> bool,
        now: Instant,
        out: &mut Output,
    ) -> bool {
        let is_stranger = |link: &&MailboxLink| {
            !link.is_caller && link.stage != LinkStage::Proven && is_counted(&link.mailboxes)
        };
        let strangers = || self.0.values().filter(is_stranger);
        if strangers().count() < limit {
            return true;
        }

        let offer = strangers().find(|link| matches!(link.stage, LinkStage::Offered(_)));
        let oldest = offer
            .or_else(|| strangers().find(|link| now >= link.created_at + STRANGER_GRACE_PERIOD));
        let Some(number) = oldest.map(|link| link.id) else {
            return false;
        };

        if let Some(mut link) = self.0.remove(&number) {
            link.abort(out);
        }
        true
    }

    pub fn has_capacity(&self) -> bool {
        self.0.len() < LINKS_MAX
    }

    /// The links whose mailboxes match a predicate.
    pub fn matching_mut(
        &mut self,
        predicate: impl Fn(&MailboxPair) -> bool,
    ) -> impl Iterator<Item = &mut MailboxLink> {
        self.0
            .values_mut()
            .filter(move |link| predicate(&link.mailboxes))
    }

    /// Tracks the peers of the proven links through a relay, and checks those that it has reported.
    pub fn track_peers(&mut self, relay: &RelayUrl, tracking: &mut Tracking, now: Instant) {
        for link in self.matching_mut(|way| way.relay.url == *relay) {
            if link.stage == LinkStage::Proven {
                tracking.track(&link.mailboxes, now);
            }
        }

        let changed = tracking.take_changed();
        for link in self.matching_mut(|way| changed.contains(&way.peer) && way.relay.url == *relay)
        {
            link.on_presence_changed();
        }
    }

    /// Ends the links through a relay without another frame. The relay will tell their peers.
    pub fn abort_at(&mut self, state: &mut RelayState, out: &mut Output) {
        let relay = state.access.url.clone();
        for link in self.matching_mut(|way| way.relay.url == relay) {
            if link.was_proven() {
                state.announce(link.mailboxes.own);
            }
            link.abort(out);
        }
    }
}
