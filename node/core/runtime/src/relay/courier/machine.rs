//! The courier's decisions, without a clock or a network.
//!
//! [`Courier::handle_order`] and [`Courier::handle_outcome`] take what came in.
//! [`Courier::advance`] must follow each, and says when it must run next. What should go out
//! collects in [`Courier::out`].

use std::{
    collections::{BTreeMap, HashSet},
    time::Duration,
};

use allod_protocol::{
    model::{
        id::OutboundId,
        limits::RELAYED_SMALL_BYTES,
        pass::Pass,
        relay::{MailboxName, MailboxSecret, RelayAccess, RelayUrl},
    },
    step::{
        effect::{Destination, MailboxAudience, OwnMailbox, RelayAction, Urgency},
        event::Event,
    },
    wire::{
        frame::{Frame, LinkEnd, Part},
        post::Post,
    },
};
use rand_core::CryptoRng;

use super::{
    dials::{Dials, DirectDial},
    filings::Filings,
    limits::{ITEMS_MAX, PENDING_EVENTS_MAX},
    link::{LinkStage, MailboxLink},
    links::Links,
    mailboxes::{RelayLost, RelayState},
    messages::{Call, MailboxPair, Order, Outcome, Output, PostOrigin},
    resting::RestingMailboxes,
};
use crate::{
    relay::{
        client::RelayError,
        client_pool::Collection,
        json::{Item, Presence, ReadResponse},
    },
    system::Instant,
};

const SLEEP_MAX: Duration = Duration::from_secs(3_600);

/// The courier's state machine.
pub struct Courier {
    pub out: Output,
    relays: BTreeMap<RelayUrl, RelayState>,
    resting: BTreeMap<RelayUrl, RestingMailboxes>,
    links: Links,
    dials: Dials,
    /// How many relays have yet to answer for each relayed post that none has stored.
    pending_answers: BTreeMap<OutboundId, usize>,
    /// The relayed posts that are on their way to a mailbox, or wait for the one before them.
    uploads: Vec<Upload>,
    filings: Filings,
    /// The engine's request to read all relays to their end, until it is answered.
    catch_up: Option<OutboundId>,
    rng: Box<dyn CryptoRng + Send>,
}

/// The upload of one relayed post to one mailbox, where it waits for a peer that is away. A post
/// replaces the earlier one with the same `slot`. An older post that arrived later would replace a
/// revocation, so the uploads to a mailbox go in turn.
struct Upload {
    outbound_id: OutboundId,
    relay: RelayAccess,
    to: MailboxName,
    slot: Option<[u8; 16]>,
    /// Its bytes, until it is sent.
    unsent: Option<Vec<u8>>,
    urgency: Urgency,
    passes: Vec<Pass>,
}

impl Upload {
    fn is_for(&self, relay: &RelayUrl, to: MailboxName) -> bool {
        self.relay.url == *relay && self.to == to
    }
}

impl Courier {
    pub fn new(rng: Box<dyn CryptoRng + Send>) -> Self {
        Self {
            out: Output::default(),
            relays: BTreeMap::new(),
            resting: BTreeMap::new(),
            links: Links::default(),
            dials: Dials::default(),
            pending_answers: BTreeMap::new(),
            uploads: Vec::new(),
            filings: Filings::default(),
            catch_up: None,
            rng,
        }
    }

    /// Handles an order of the engine's thread.
    pub fn handle_order(&mut self, order: Order, now: Instant) {
        match order {
            Order::Errand(errand) => self.handle_errand(errand, now),
            Order::Command(command) => self.links.handle_command(command, now, &mut self.out),
            Order::Dialled { outbound_id, is_up } => {
                self.dials.on_direct_dial_ended(outbound_id, is_up, now)
            }
            Order::NetworkChanged => {
                for place in self.relays.values_mut() {
                    place.restart_reads(now, &mut self.out);
                }
                for resting in self.resting.values_mut() {
                    resting.restart_reads(now, &mut self.out);
                }
                for link in self.links.0.values_mut() {
                    link.schedule_ping(now);
                }
            }
        }
    }

    /// Starts what the engine wants done at relays: a dial, opening or closing one of our
    /// mailboxes, storing a post for a peer that is away, filing a card, or deleting an opening.
    fn handle_errand(&mut self, errand: RelayAction, now: Instant) {
        match errand {
            RelayAction::Dial {
                outbound_id,
                addresses,
                mailboxes,
                ..
            } => {
                let routes = mailboxes
                    .into_iter()
                    .map(|route| (route, self.random_end()))
                    .collect();
                let direct = if addresses.is_empty() {
                    DirectDial::NoAddresses
                } else {
                    DirectDial::Running
                };
                self.dials.start(outbound_id, direct, routes, now);
            }
            RelayAction::Open(own_mailbox) => self.open_mailbox(own_mailbox, now),
            RelayAction::CatchUp { outbound_id } => {
                self.catch_up = Some(outbound_id);
                for state in self.relays.values_mut() {
                    state.begin_catch_up(now, &mut self.out);
                }
            }
            RelayAction::Create(own_mailbox) => {
                relay_state(&mut self.relays, &own_mailbox.relay, &mut *self.rng, now)
                    .assume_missing(&own_mailbox.secret, now);
                self.open_mailbox(own_mailbox, now);
            }
            RelayAction::Rest(own_mailbox) => self.rest_mailbox(own_mailbox, now),
            RelayAction::Close(OwnMailbox { relay, secret, .. }) => {
                if let Some(resting) = self.resting.get_mut(&relay.url) {
                    resting.remove(secret.name(), &mut self.out);
                }
                self.dials.on_mailbox_closed(&relay.url, secret.name());
                relay_state(&mut self.relays, &relay, &mut *self.rng, now)
                    .close_mailbox(&secret, now);
            }
            RelayAction::Reserve {
                relay,
                name,
                passes,
            } => {
                if let Some(state) = self.relays.get_mut(&relay)
                    && state.mailboxes.contains_key(&name)
                {
                    state.reservations.set_passes(name, passes);
                }
            }
            RelayAction::Store {
                outbound_id,
                mailboxes,
                post,
                urgency,
            } => self.queue_relayed_post(outbound_id, mailboxes, &post, urgency),
            RelayAction::PublishCard {
                outbound_id,
                mailbox,
                counter,
                card,
            } => self
                .filings
                .push(outbound_id, mailbox, counter, card, &mut self.out),
            RelayAction::WithdrawCards {
                outbound_id,
                mailbox,
                codes,
            } => {
                let call = Call::WithdrawCards {
                    outbound_id,
                    kept: mailbox.secret.name(),
                    codes,
                };
                self.out.calls.push((mailbox.relay, call));
            }
            RelayAction::DeleteOpening { mailbox, post } => {
                if let Some(state) = self.relays.get_mut(&mailbox.relay.url) {
                    state.openings.delete(mailbox.secret, post);
                }
            }
        }
    }

    /// Starts watching one of our mailboxes for calls and posts. If the way to its relay has
    /// changed, such as the proxy, the links, dials and reads that used the old way are ended
    /// first.
    fn open_mailbox(&mut self, own_mailbox: OwnMailbox, now: Instant) {
        let OwnMailbox {
            relay,
            secret,
            audience: serves,
        } = own_mailbox;
        if let Some(resting) = self.resting.get_mut(&relay.url) {
            resting.remove(secret.name(), &mut self.out);
            resting.reroute(&relay, now, &mut self.out);
        }

        let state = relay_state(&mut self.relays, &relay, &mut *self.rng, now);
        if state.access != relay {
            // Nothing more may take the old route, which may be the one without a proxy.
            self.links.abort_at(state, &mut self.out);
            self.dials.on_relay_lost(&relay.url, now);
            self.filings.reroute(&relay);
            state.access = relay;
            state.restart_reads(now, &mut self.out);
        }
        state.open_mailbox(&secret, serves, now, &mut self.out);
    }

    /// Goes on reading a peer's mailbox, but takes no more calls at it.
    fn rest_mailbox(&mut self, own_mailbox: OwnMailbox, now: Instant) {
        let OwnMailbox {
            relay,
            secret,
            audience: MailboxAudience::Peer(peer),
        } = own_mailbox
        else {
            return;
        };

        self.dials.on_mailbox_closed(&relay.url, secret.name());
        if let Some(state) = self.relays.get_mut(&relay.url) {
            state.release_mailbox(&secret, now);
        }

        let resting = self
            .resting
            .entry(relay.url.clone())
            .or_insert_with(|| RestingMailboxes::new(relay.clone(), now));
        resting.reroute(&relay, now, &mut self.out);
        resting.insert(secret, peer, &mut self.out);
    }

    /// Queues the upload of a post for an absent peer to each of that peer's `mailboxes`. It
    /// replaces an unsent post for the same mailbox and slot, which then counts as failed there.
    /// The engine later gets `PostStored` or `Failed` for `outbound_id`.
    fn queue_relayed_post(
        &mut self,
        outbound_id: OutboundId,
        mailboxes: Vec<Destination>,
        post: &[u8],
        urgency: Urgency,
    ) {
        if mailboxes.is_empty() {
            self.out.events.push_back(Event::Failed { outbound_id });
            return;
        }

        self.pending_answers.insert(outbound_id, mailboxes.len());
        let slot = match Post::decode(post) {
            Ok(Post::Relayed { slot, .. } | Post::Opening { slot, .. }) => Some(slot),
            _ => None,
        };

        for destination in mailboxes {
            let unsent = Some(destination.adapt(post));
            let Destination {
                relay,
                name: to,
                passes,
            } = destination;
            let is_replaced = |older: &mut Upload| {
                older.is_for(&relay.url, to) && older.slot == slot && older.unsent.is_some()
            };
            let replaced: Vec<Upload> = self.uploads.extract_if(.., is_replaced).collect();
            let replaces_news = replaced.iter().any(|older| older.urgency == Urgency::News);
            for older in replaced {
                self.count_failed_upload(older.outbound_id);
            }

            self.uploads.push(Upload {
                outbound_id,
                relay: relay.clone(),
                to,
                slot,
                unsent,
                urgency: if replaces_news {
                    Urgency::News
                } else {
                    urgency
                },
                passes,
            });
            self.start_next_upload(&relay.url, to);
        }
    }

    /// Sends the oldest post for this mailbox, unless it is on its way.
    fn start_next_upload(&mut self, relay: &RelayUrl, to: MailboxName) {
        if let Some(first) = self
            .uploads
            .iter_mut()
            .find(|upload| upload.is_for(relay, to))
            && let Some(post) = first.unsent.take()
        {
            let sender = PostOrigin::RelayedPost(first.outbound_id);
            let state = self.relays.get(relay);
            let call = match state.and_then(|state| state.secret_for_openings(to)) {
                Some(secret) => Call::PostMarker {
                    secret,
                    post,
                    sender,
                },
                None => Call::Post {
                    to,
                    post,
                    sender,
                    urgency: first.urgency,
                    passes: first.passes.clone(),
                },
            };
            self.out.calls.push((first.relay.clone(), call));
        }
    }

    /// Records that a relay has stored the post `outbound_id`. The engine is notified only for the
    /// first such relay.
    fn count_stored_upload(&mut self, outbound_id: OutboundId) {
        if self.pending_answers.remove(&outbound_id).is_some() {
            self.out.events.push_back(Event::PostStored { outbound_id });
        }
    }

    /// Records that one upload of the post `outbound_id` has failed. The engine is notified once
    /// all its uploads have failed.
    fn count_failed_upload(&mut self, outbound_id: OutboundId) {
        match self.pending_answers.remove(&outbound_id) {
            None => {}
            Some(1) => self.out.events.push_back(Event::Failed { outbound_id }),
            Some(remaining) => {
                self.pending_answers.insert(outbound_id, remaining - 1);
            }
        }
    }

    /// Handles the outcome of a call to a relay.
    pub fn handle_outcome(&mut self, relay: &RelayUrl, outcome: Outcome, now: Instant) {
        match outcome {
            Outcome::Posted { sender, posted } => self.on_posted(relay, sender, &posted, now),
            Outcome::Opened { names, refused } => {
                if let Some(state) = self.relays.get_mut(relay) {
                    state.on_opened(&names, &refused, now, &mut self.out);
                }
            }
            Outcome::OpenedForCall { name, is_open } => {
                if let Some(state) = self.relays.get_mut(relay) {
                    state.finish_opening(name, is_open, &mut self.out);
                }
            }
            Outcome::Reserved { names, refused } => {
                if let Some(state) = self.relays.get_mut(relay) {
                    state.reservations.on_answered(&names, &refused, now);
                }
            }
            Outcome::Read { number, mail } => self.on_read(relay, number, mail, now),
            Outcome::Filed {
                outbound_id,
                result,
            } => {
                // A filing may open a lost mailbox before any read has missed it.
                if result.as_ref().is_ok_and(|opened| opened.created)
                    && let Some(state) = self.relays.get_mut(relay)
                {
                    state.openings.on_missing();
                }
                self.filings
                    .on_filed(relay, outbound_id, result.is_ok(), &mut self.out);
            }
            Outcome::CardsWithdrawn {
                outbound_id,
                result,
            } => self.out.events.push_back(match result {
                Ok(()) => Event::PostStored { outbound_id },
                Err(_) => Event::Failed { outbound_id },
            }),
            Outcome::Deleted { deletion, result } => {
                if let Some(state) = self.relays.get_mut(relay) {
                    state.openings.on_deleted(deletion, &result, now);
                }
            }
            Outcome::Closed => {}
        }
    }

    /// Handles the answer to the read `number` of our mailboxes at a relay, and dispatches up to
    /// [`ITEMS_MAX`] of its posts. If the relay has failed twice in a row, the links and dials
    /// through it are ended.
    fn on_read(
        &mut self,
        relay: &RelayUrl,
        number: u64,
        mail: Result<ReadResponse, RelayError>,
        now: Instant,
    ) {
        if let Some(resting) = self.resting.get_mut(relay)
            && resting.awaits_read(number)
        {
            return resting.on_read(mail, now, &mut self.out);
        }
        let Some(state) = self.relays.get_mut(relay) else {
            return;
        };

        let pages = match state.on_read(number, mail, now, &mut self.out) {
            Ok(pages) => pages,
            Err(RelayLost) => {
                tracing::debug!("a relay does not answer");
                self.links.abort_at(state, &mut self.out);
                self.dials.on_relay_lost(relay, now);
                return;
            }
        };

        let items = pages
            .iter()
            .flat_map(|(name, items)| items.iter().map(move |item| (*name, item)));
        for (name, item) in items.take(ITEMS_MAX) {
            self.on_item_received(relay, name, item, now);
        }
    }

    /// Passes the outcome of a post to the link, the dial or the upload that sent it.
    fn on_posted(
        &mut self,
        relay: &RelayUrl,
        sender: PostOrigin,
        result: &Result<(), RelayError>,
        now: Instant,
    ) {
        match sender {
            PostOrigin::Link(link) => {
                let Some(link) = self.links.0.get_mut(&link) else {
                    return;
                };

                link.on_posted(result.is_ok(), &mut self.out);
                // The peer gets no `Close`. If its mailbox is gone, it has no link left to close.
                if result.as_ref().is_err_and(|error| !error.is_not_found())
                    && link.was_proven()
                    && let Some(state) = self.relays.get_mut(relay)
                {
                    state.announce(link.mailboxes.own);
                }
            }
            PostOrigin::Dial(end) => {
                if let Err(error) = result {
                    self.dials.on_post_failed(end, error, now);
                }
            }
            PostOrigin::RelayedPost(outbound_id) => {
                match result {
                    Ok(()) => self.count_stored_upload(outbound_id),
                    Err(_) => self.count_failed_upload(outbound_id),
                }
                self.finish_upload(relay, outbound_id);
            }
            PostOrigin::Nobody => {}
        }
    }

    /// Removes an upload whose call has ended, and starts the next one for its mailbox.
    fn finish_upload(&mut self, relay: &RelayUrl, outbound_id: OutboundId) {
        let position = self
            .uploads
            .iter()
            .position(|upload| upload.outbound_id == outbound_id && upload.relay.url == *relay);
        if let Some(index) = position {
            let finished = self.uploads.remove(index);
            self.start_next_upload(relay, finished.to);
        }
    }

    /// Handles a post that was found in our mailbox `own`. A stored message goes to the engine if
    /// the mailbox is a peer's, or if it is the counter's and the message is small. The mailbox for
    /// openings yields nothing else. A frame goes to its link, or is handled as one without a link.
    /// Anything else is dropped.
    fn on_item_received(&mut self, relay: &RelayUrl, own: MailboxName, item: &Item, now: Instant) {
        let (Some(state), Some(post)) = (self.relays.get(relay), item.decode_body()) else {
            return;
        };

        let serves = state.mailboxes.get(&own).and_then(|mailbox| mailbox.serves);
        match (Post::decode(&post), serves) {
            (Ok(Post::Opening { .. }), Some(MailboxAudience::Openings)) => {
                self.out.events.push_back(Event::OpeningCollected {
                    relay: relay.clone(),
                    sender: item.decode_sender().unwrap_or_default(),
                    post,
                });
            }
            (_, Some(MailboxAudience::Openings)) => {}
            (Ok(Post::Relayed { .. }), Some(MailboxAudience::Peer(peer))) => {
                self.out.events.push_back(Event::Collected { peer, post });
            }
            (Ok(Post::Relayed { .. }), Some(MailboxAudience::Counter))
                if post.len() <= RELAYED_SMALL_BYTES =>
            {
                self.out
                    .events
                    .push_back(Event::CollectedAtCounter { post });
            }
            (Ok(Post::Frame(bytes)), serves) => {
                let Ok(frame) = Frame::decode(&bytes) else {
                    return;
                };

                let way = MailboxPair {
                    relay: state.access.clone(),
                    own,
                    peer: frame.reply,
                };
                let presence = state.tracking.presence(way.peer);
                if let Some(frame) = self
                    .links
                    .receive(&way, frame, presence, now, &mut self.out)
                {
                    self.on_frame_without_link(&way, &frame, serves, now);
                }
            }
            _ => {}
        }
    }

    /// Handles a frame that belongs to no link. `Close` refuses one of our dials, `Opened`
    /// completes one, and `Open` is a new caller, who is accepted if the mailbox `serves` anybody
    /// and there is room. Any frame that is left over is answered with `Close`, within the
    /// mailbox's rate limit.
    fn on_frame_without_link(
        &mut self,
        way: &MailboxPair,
        frame: &Frame,
        serves: Option<MailboxAudience>,
        now: Instant,
    ) {
        let ends = [frame.to, frame.from];
        if frame.part == Part::Close {
            return self.dials.on_refused(way, frame.to);
        }

        if frame.part == Part::Opened
            && self.links.has_capacity()
            && let Some(outbound_id) = self.dials.on_opened(way, frame.to)
        {
            let link = MailboxLink::new(way.clone(), ends, LinkStage::Stranger, now, &mut self.out);
            self.out.events.push_back(Event::LinkUp {
                link: link.id,
                outbound_id: Some(outbound_id),
            });
            self.links.0.insert(link.id, link);
            return;
        }

        if !self.take_reply_token(way, frame.part, now) {
            return;
        }

        let offered_ends = [self.random_end(), frame.from];
        let is_accepted = frame.part == Part::Open
            && serves.is_some_and(|serves| {
                self.links
                    .accept_open(way, offered_ends, serves, now, &mut self.out)
            });
        if !is_accepted {
            self.out
                .post_frame(way, ends, Part::Close, Vec::new(), PostOrigin::Nobody);
        }
    }

    /// Counts a frame without a link against the rate limit of our mailbox, and returns whether it
    /// may be answered.
    fn take_reply_token(&mut self, way: &MailboxPair, part: Part, now: Instant) -> bool {
        let state = self.relays.get_mut(&way.relay.url);
        let Some(mailbox) = state.and_then(|state| state.mailboxes.get_mut(&way.own)) else {
            return false;
        };

        if part == Part::Open {
            mailbox.open_limit.try_take(now)
        } else {
            mailbox.stray_limit.try_take(now)
        }
    }

    /// Does all that is due: posts frames, acts on timeouts, opens, reads and closes our mailboxes,
    /// and reports failed dials. Returns the latest time at which it must be called again.
    pub fn advance(&mut self, now: Instant) -> Instant {
        let Self {
            out,
            relays: places,
            resting,
            links,
            dials,
            catch_up,
            rng,
            ..
        } = self;
        dials.advance(now, out, |route, way, out| {
            let state = relay_state(places, &route.relay, &mut **rng, now);
            way.relay = state.access.clone();
            state.provide_reply_mailbox(route, now, out)
                && state.track_callee(way, now) != Presence::Absent
        });

        // A link that ends frees its mailbox, and a mailbox that goes ends its links.
        links.0.retain(|_, link| link.advance(now, out));
        let ways = links
            .0
            .values()
            .map(|link| &link.mailboxes)
            .chain(dials.mailbox_pairs());
        let used: HashSet<_> = ways.map(|way| way.own).collect();
        for state in places.values_mut() {
            let closed = state.close_unused(&used, now, out);
            for link in
                links.matching_mut(|way| way.relay == state.access && closed.contains(&way.own))
            {
                link.close(out);
            }

            links.track_peers(&state.access.url, &mut state.tracking, now);
            state.open_missing(now, out);
            state.reserve_due(now, out);
            state.openings.advance(&state.access, now, out);
            if out.events.len() < PENDING_EVENTS_MAX {
                state.start_read(now, out);
                state.give_up_if_silent(now, out);
            }
        }

        links.0.retain(|_, link| link.advance(now, out));
        places.retain(|_, state| !state.mailboxes.is_empty());

        resting.retain(|_, mailboxes| !mailboxes.is_empty());
        if out.events.len() < PENDING_EVENTS_MAX {
            for mailboxes in resting.values_mut() {
                mailboxes.advance(now, out);
            }
        }

        dials.report_finished(out);

        if !places.values().any(RelayState::is_catching_up)
            && let Some(outbound_id) = catch_up.take()
        {
            out.events.push_back(Event::CaughtUp { outbound_id });
        }
        out.wake.take().unwrap_or(now + SLEEP_MAX)
    }

    /// The secrets of our counters at a relay, under which it counts what we post and open.
    pub fn counters_at(&self, relay: &RelayUrl) -> Vec<MailboxSecret> {
        let state = self.relays.get(relay);
        state.map(RelayState::counters).unwrap_or_default()
    }

    /// Whether all that waited in our mailboxes has gone to the engine.
    pub fn collection(&self) -> Collection {
        if !self.out.events.is_empty() {
            return Collection::Pending;
        }
        let relays = self.relays.values().map(RelayState::collection);
        let resting = self.resting.values().map(RestingMailboxes::collection);
        relays.chain(resting).max().unwrap_or(Collection::Done)
    }

    /// Ends every link, dial and read. Only the last posts remain.
    pub fn shut_down(&mut self) {
        self.dials = Dials::default();
        for link in self.links.0.values_mut() {
            link.close(&mut self.out);
        }
        for state in std::mem::take(&mut self.relays).into_values() {
            state.shut_down(&mut self.out);
        }
        for mut resting in std::mem::take(&mut self.resting).into_values() {
            resting.cancel_read(&mut self.out);
        }
    }

    fn random_end(&mut self) -> LinkEnd {
        let mut end = LinkEnd::NONE;
        self.rng.fill_bytes(&mut end.0);
        end
    }
}

/// The state of a relay, which is created if there is none.
fn relay_state<'a>(
    relays: &'a mut BTreeMap<RelayUrl, RelayState>,
    relay: &RelayAccess,
    rng: &mut dyn CryptoRng,
    now: Instant,
) -> &'a mut RelayState {
    relays
        .entry(relay.url.clone())
        .or_insert_with(|| RelayState::new(relay.clone(), MailboxSecret::random(rng), now))
}
