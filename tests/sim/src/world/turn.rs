//! One turn of a node: a batch of events, one commit, then the effects in order.
//!
//! The node can crash between any two of them.

use std::time::Duration;

use allod_protocol::{
    engine::Step,
    model::codec::Coded,
    sharing::reading::parse_pseudonym,
    step::{
        command::{AnyCommand, EventKind, WatchEvent},
        effect::{DiscoveryAction, Effect, Message, RelayAction},
        event::Event,
        store::{Batch, Overlay},
    },
    wire::pair::PairAnswer,
};

use super::{Coming, World, micros};
use crate::{invariant::ObservedChange, network::NodeId};

/// As in the daemon: what waits is handled together up to this many events.
const BATCH_EVENTS_MAX: usize = 256;
/// As in the daemon: and up to this many bytes of writes.
const BATCH_MAX_BYTES: usize = 256 * 1024;
/// Steps of one node in one simulated second, over which its engine counts as one that never
/// sleeps.
const STEPS_PER_SECOND_MAX: u32 = 20_000;
/// Most idle wake-ups in a row. A few are normal, since wake-up times are rounded.
const WOKEN_IDLY_MAX: u32 = 10;

/// The node stopped in the middle of what it did.
pub(super) struct Gone;

/// Steps that share a commit, as in the daemon's driver.
#[derive(Default)]
pub(super) struct Together {
    writes: Batch,
    overflow: Option<Batch>,
    effects: Vec<Effect>,
    replaces_vault: bool,
    /// When the relayed message that it takes left its writer. Such a message has a commit of its
    /// own, so that the checks know what came by it.
    posted_us: Option<u64>,
}

impl Together {
    pub(super) fn add(&mut self, step: Step) {
        if self.writes.is_empty()
            || self.writes.size_bytes() + step.writes.size_bytes() <= BATCH_MAX_BYTES
        {
            self.writes.append(step.writes);
        } else {
            self.overflow = Some(step.writes);
        }

        self.replaces_vault |= step
            .effects
            .iter()
            .any(|effect| matches!(effect, Effect::ReplaceVault));
        self.effects.extend(step.effects);
    }

    pub(super) fn is_full(&self) -> bool {
        self.replaces_vault
            || self.posted_us.is_some()
            || self.overflow.is_some()
            || self.writes.size_bytes() >= BATCH_MAX_BYTES
    }
}

impl World {
    /// Puts an event in a node's inbox, and schedules its turn.
    pub(super) fn receive(&mut self, id: NodeId, event: Event) {
        if !self.is_running(id) {
            return;
        }
        self.nodes[id.0].inbox.push_back(event);
        if self.nodes[id.0].run_at.is_none() {
            let wait = self.chance.between(50, 2_000);
            let place = self.plan(wait, Coming::Run(id));
            self.nodes[id.0].run_at = Some(place);
        }
    }

    /// One turn of the driver: a batch, its commit, its effects.
    pub(super) fn run(&mut self, id: NodeId) {
        let now_us = self.now_us;
        let node = &mut self.nodes[id.0];
        let Some(engine) = &node.engine else { return };
        if engine.wake_in(node.now(now_us)) == Some(Duration::ZERO) {
            node.inbox.push_front(Event::Tick);
        }

        node.woken_idly = if node.inbox.is_empty() {
            node.woken_idly + 1
        } else {
            0
        };
        assert!(
            node.woken_idly < WOKEN_IDLY_MAX,
            "seed {}: {} is woken for nothing",
            self.seed,
            node.name
        );

        let mut batch = Together::default();
        let mut count = 0;
        let mut has_paired = false;
        while count < BATCH_EVENTS_MAX && !batch.is_full() {
            let Some(event) = self.nodes[id.0].inbox.pop_front() else {
                break;
            };
            if count > 0 && matches!(event, Event::Collected { .. }) {
                self.nodes[id.0].inbox.push_front(event);
                break;
            }

            if let Event::Answered { bytes, .. } = &event {
                has_paired |= matches!(PairAnswer::decode(bytes), Ok(PairAnswer::Done { .. }));
            }
            if let Event::Command { command, .. } = &event {
                has_paired |= matches!(command, AnyCommand::CheckIn { .. });
            }
            batch.posted_us = self.posted_at(&event);
            if self.handle(id, event, &mut batch).is_err() {
                return;
            }
            count += 1;
        }

        if self.finish(id, batch).is_ok() {
            self.plan_next(id);
        }
        if has_paired {
            self.record_scans(id);
        }
    }

    /// Ticks the engine if its wake-up time has come, and returns whether it did.
    pub(super) fn tick_if_due(&mut self, id: NodeId) -> bool {
        let node = &self.nodes[id.0];
        let now = node.now(self.now_us);
        let is_due = node
            .engine
            .as_ref()
            .is_some_and(|engine| engine.wake_in(now) == Some(Duration::ZERO));
        if is_due {
            self.run(id);
        }
        is_due
    }

    /// When a node runs or ticks next.
    pub(super) fn plan_next(&mut self, id: NodeId) {
        let now_us = self.now_us;
        let node = &mut self.nodes[id.0];
        if let Some(place) = node.tick_at.take() {
            self.queue.remove(&place);
        }

        let node = &mut self.nodes[id.0];
        let Some(engine) = &node.engine else { return };
        let wake_in = engine.wake_in(node.now(now_us));
        if node.run_at.is_none() && (!node.inbox.is_empty() || wake_in == Some(Duration::ZERO)) {
            let place = self.plan(200, Coming::Run(id));
            self.nodes[id.0].run_at = Some(place);
        } else if let Some(wait) = wake_in {
            let place = self.plan(micros(wait).max(1), Coming::Tick(id));
            self.nodes[id.0].tick_at = Some(place);
        }
    }

    pub(super) fn handle(
        &mut self,
        id: NodeId,
        event: Event,
        batch: &mut Together,
    ) -> Result<(), Gone> {
        let now_us = self.now_us;
        if self.trace.is_read() {
            let words = format!("{} takes in {}", self.nodes[id.0].name, in_words(&event));
            self.trace.log(now_us, || words);
        }

        let node = &mut self.nodes[id.0];
        let now = node.now(now_us);
        if self.trace.is_hashed() {
            self.trace
                .note(now_us, &[node.name.as_bytes(), in_words(&event).as_bytes()]);
        }

        let second = u32::try_from(now_us / 1_000_000 % 1_000).expect("below a thousand");
        node.restless = if node.restless / 1_000_000 == second {
            node.restless + 1
        } else {
            second * 1_000_000
        };
        assert!(
            node.restless % 1_000_000 < STEPS_PER_SECOND_MAX,
            "seed {}: the engine of {} never sleeps",
            self.seed,
            node.name
        );

        let Some(engine) = &mut node.engine else {
            return Err(Gone);
        };

        let view = Overlay::new(&node.disk, &batch.writes);
        match engine.handle(event, now, &mut node.rng, &view) {
            Ok(step) => {
                batch.add(step);
                Ok(())
            }
            Err(fault) => {
                self.faulted(id, fault);
                Err(Gone)
            }
        }
    }

    pub(super) fn finish(&mut self, id: NodeId, batch: Together) -> Result<(), Gone> {
        for writes in std::iter::once(batch.writes).chain(batch.overflow) {
            if writes.is_empty() {
                continue;
            }

            self.boundary(id)?;
            for (key, value) in writes.writes() {
                self.trace
                    .note(self.now_us, &[key, value.unwrap_or_default()]);
            }
            if let Err(fault) = self.nodes[id.0].disk.commit(&writes) {
                self.faulted(id, fault);
                return Err(Gone);
            }
            self.watch(id, &writes, batch.posted_us.unwrap_or(self.now_us));
        }

        for effect in batch.effects {
            self.boundary(id)?;
            self.perform(id, effect)?;
        }
        self.boundary(id)
    }

    /// Notes what a commit says about heads and cells, if anybody watches.
    pub(super) fn watch(&mut self, id: NodeId, writes: &Batch, sent_us: u64) {
        if self.seen.is_none() {
            return;
        }
        let Some(engine) = &mut self.nodes[id.0].engine else {
            return;
        };

        let vault = engine.vault_mut();
        let found = writes
            .writes()
            .filter_map(|(key, stored)| ObservedChange::read(vault, writes, key, stored?));
        for mut what in found.collect::<Vec<_>>() {
            if let ObservedChange::Cell {
                grant,
                place,
                record,
                text,
                ..
            } = &mut what
            {
                *text = self.held_text(id, *grant, *place, *record);
            }
            self.seen.get_or_insert_default().push((sent_us, id, what));
        }
    }

    /// A place where a crash can hit.
    pub(super) fn boundary(&mut self, id: NodeId) -> Result<(), Gone> {
        let node = &mut self.nodes[id.0];
        node.boundaries += 1;
        match &mut node.crashes_after {
            Some(0) => {
                self.crash(id);
                Err(Gone)
            }
            Some(left) => {
                *left -= 1;
                Ok(())
            }
            None => Ok(()),
        }
    }

    // Effects.

    pub(super) fn perform(&mut self, id: NodeId, effect: Effect) -> Result<(), Gone> {
        let now_us = self.now_us;
        let process = self.nodes[id.0].process();
        if self.trace.is_read() && !matches!(effect, Effect::Reply { .. }) {
            let words = format!("{} {}", self.nodes[id.0].name, effect_in_words(&effect));
            self.trace.log(now_us, || words);
        }

        match effect {
            Effect::Reply { ticket, outcome } => {
                if self.trace.is_read() {
                    let words = format!("{} answers {outcome:?}", self.nodes[id.0].name);
                    self.trace.log(now_us, || words);
                }
                self.answers.insert(ticket.0, outcome);
            }
            Effect::Notify(happening) => self.happens(id, happening),
            Effect::Send {
                outbound_id,
                link,
                channel,
                message,
            } => {
                if let Some(bytes) = self.bytes_of(id, message)? {
                    self.send(process, outbound_id, link, channel, bytes);
                }
            }
            Effect::Answer { exchange, message } => {
                let bytes = self.bytes_of(id, message)?;
                self.answer(process, exchange, bytes);
            }
            Effect::Refuse { exchange } => self.answer(process, exchange, None),
            Effect::Dial {
                outbound_id,
                addresses,
                ..
            } => {
                let to = if self.nodes[process.node.0].dials() {
                    self.found_at(&addresses)
                } else {
                    None
                };
                let wait = 3 * self.network.lines.delay_us(&mut self.chance);
                self.plan(
                    wait,
                    Coming::Dialled {
                        from: process,
                        to,
                        outbound_id,
                    },
                );
            }
            Effect::Close { link } => self.break_link(link),
            Effect::Discovery(DiscoveryAction::Announce(announcement)) => {
                self.announcements.push(announcement);
                self.repeat_announcements();
            }
            Effect::Discovery(DiscoveryAction::Browse) => self.nodes[id.0].browse_count += 1,
            Effect::Protect { .. } => {}
            Effect::Publish { topic, bytes } => self.publish(id, topic, &bytes),
            Effect::Subscribe { topics } => self.nodes[id.0].topics = topics,
            Effect::Relay(errand) => self.run_errand(process, errand),
            Effect::ReplaceVault => {
                let node = &mut self.nodes[id.0];
                let Some(engine) = &node.engine else {
                    return Err(Gone);
                };

                let bytes = engine.vault_bytes(&mut node.rng).to_vec();
                self.trace.note(now_us, &[&bytes]);
                if let Err(fault) = node.disk.replace_vault(bytes) {
                    self.faulted(id, fault);
                    return Err(Gone);
                }

                self.boundary(id)?;
                let mut batch = Together::default();
                self.handle(id, Event::VaultReplaced, &mut batch)?;
                self.finish(id, batch)?;
            }
        }
        Ok(())
    }

    pub(super) fn happens(&mut self, id: NodeId, happening: WatchEvent) {
        if happening.event == EventKind::RecordChanged
            && let (Some(peer), Some(record)) = (&happening.peer, &happening.record)
            && parse_pseudonym(record.id.as_str()).is_none()
        {
            for field in &happening.fields {
                let path = &record.field(field.clone()).text();
                let Some(value) = self.peek_named(id, peer, path) else {
                    continue;
                };
                let known = self.known.entry((id, path.clone())).or_default();
                if known.last() != Some(&value) {
                    known.push(value);
                }
            }
        }
        self.happened.push((id, happening));
    }

    /// Every value of a field that a node ever was in a position to read, in order.
    #[must_use]
    pub fn known_to(&self, id: NodeId, path: &str) -> Vec<String> {
        self.known
            .get(&(id, path.to_owned()))
            .cloned()
            .unwrap_or_default()
    }

    pub(super) fn bytes_of(
        &mut self,
        id: NodeId,
        message: Message,
    ) -> Result<Option<Vec<u8>>, Gone> {
        if !matches!(message, Message::Bytes(_)) {
            self.note_signed_head(id);
        }

        let now_us = self.now_us;
        let node = &mut self.nodes[id.0];
        let now = node.now(now_us);
        let Some(engine) = &mut node.engine else {
            return Err(Gone);
        };

        match engine.message_bytes(message, now, &mut node.rng, &node.disk) {
            Ok(bytes) => {
                self.trace
                    .note(now_us, &[bytes.as_deref().unwrap_or_default()]);
                Ok(bytes)
            }
            Err(fault) => {
                self.faulted(id, fault);
                Err(Gone)
            }
        }
    }
}

fn in_words(event: &Event) -> String {
    match event {
        Event::Command { ticket, .. } => format!("command {}", ticket.0),
        Event::Tick => "a tick".to_owned(),
        Event::Listening { addresses } => format!("its addresses {addresses:?}"),
        Event::Located { link, .. } => format!("the place of link {link}"),
        Event::NetworkChanged => "a change of its network".to_owned(),
        Event::LinkUp { link, outbound_id } => format!("link {link} up for {outbound_id:?}"),
        Event::Called { link, origin } => format!("link {link} up from {origin}"),
        Event::LinkDown { link } => format!("link {link} down"),
        Event::DialFailed { outbound_id } => format!("failed dial {outbound_id}"),
        Event::Request {
            link,
            exchange,
            channel,
            bytes,
        } => {
            format!(
                "request {exchange} on {channel:?} over link {link}, {} bytes",
                bytes.len()
            )
        }
        Event::Answered { outbound_id, bytes } => {
            format!("answer to {outbound_id}, {} bytes", bytes.len())
        }
        Event::Failed { outbound_id } => format!("no answer to {outbound_id}"),
        Event::Hint { topic, .. } => format!("a hint on topic {topic}"),
        Event::DiskLow { is_low: is_short } => (if *is_short {
            "a disk that is nearly full"
        } else {
            "a disk with room"
        })
        .to_owned(),
        Event::DiskFull { is_full } => format!("a disk that is full: {is_full}"),
        Event::VaultReplaced => "its vault is replaced".to_owned(),
        Event::CalledAtMailbox { link, .. } => format!("is called at a mailbox over link {link}"),
        Event::PostStored { outbound_id } => format!("outbound {outbound_id} is stored"),
        Event::Collected { post, .. }
        | Event::CollectedAtCounter { post }
        | Event::OpeningCollected { post, .. } => {
            format!("collects {} bytes", post.len())
        }
        Event::MailboxOpened { address, .. } => {
            format!("has a mailbox opened at {}", address.relay)
        }
        Event::MailboxMissing { address, .. } => format!("finds no mailbox at {}", address.relay),
        Event::Browsed { .. } => "a browse".to_owned(),
        Event::Announced(_) => "an announcement".to_owned(),
        Event::CaughtUp { .. } => "the end of its mailboxes".to_owned(),
        Event::CardsLost => "the loss of its cards".to_owned(),
        Event::Closing => "closing".to_owned(),
    }
}

fn effect_in_words(effect: &Effect) -> String {
    let message = |message: &Message| match message {
        Message::Bytes(_) => "a handshake",
        Message::Sync { .. } | Message::SyncAnswer { .. } => "news",
    };
    match effect {
        Effect::Reply { ticket, .. } => format!("answers command {}", ticket.0),
        Effect::Notify(happening) => format!(
            "tells its watchers: {} {:?}",
            happening.event.as_str(),
            happening.peer
        ),
        Effect::Dial {
            outbound_id,
            addresses,
            ..
        } => format!("dials {addresses:?} as outbound {outbound_id}"),
        Effect::Close { link } => format!("closes link {link}"),
        Effect::Protect { link } => format!("protects link {link}"),
        Effect::Send {
            outbound_id,
            link,
            message: what,
            ..
        } => {
            format!(
                "sends {} over link {link} as outbound {outbound_id}",
                message(what)
            )
        }
        Effect::Answer {
            exchange,
            message: what,
        } => format!("answers request {exchange} with {}", message(what)),
        Effect::Refuse { exchange } => format!("refuses request {exchange}"),
        Effect::Publish { topic, .. } => format!("hints on topic {topic}"),
        Effect::Subscribe { topics } => format!("listens to {} topics", topics.len()),
        Effect::Relay(RelayAction::Dial {
            outbound_id,
            addresses,
            mailboxes,
            ..
        }) => {
            format!(
                "dials {addresses:?} and {} mailboxes as outbound {outbound_id}",
                mailboxes.len()
            )
        }
        Effect::Relay(RelayAction::Open(own) | RelayAction::Create(own)) => {
            format!(
                "opens a mailbox for {:?} at {}",
                own.audience, own.relay.url
            )
        }
        Effect::Relay(RelayAction::Rest(own)) => {
            format!("takes no calls of {:?} at {}", own.audience, own.relay.url)
        }
        Effect::Relay(RelayAction::Close(own)) => {
            format!(
                "closes a mailbox for {:?} at {}",
                own.audience, own.relay.url
            )
        }
        Effect::Relay(RelayAction::Reserve { relay, passes, .. }) => {
            format!("reserves {} passes at {relay}", passes.len())
        }
        Effect::Relay(RelayAction::Store {
            outbound_id, post, ..
        }) => {
            format!("posts {} bytes as outbound {outbound_id}", post.len())
        }
        Effect::Relay(RelayAction::PublishCard { outbound_id, .. }) => {
            format!("files a card as outbound {outbound_id}")
        }
        Effect::Relay(RelayAction::WithdrawCards { outbound_id, .. }) => {
            format!("withdraws its lost cards as outbound {outbound_id}")
        }
        Effect::Relay(RelayAction::DeleteOpening { mailbox, .. }) => {
            format!("deletes an opening at {}", mailbox.relay.url)
        }
        Effect::Relay(RelayAction::CatchUp { .. }) => "reads its relays to their end".to_owned(),
        Effect::Discovery(_) => "turns to the local network".to_owned(),
        Effect::ReplaceVault => "replaces its vault".to_owned(),
    }
}
