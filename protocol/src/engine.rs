//! The protocol engine, a state machine that turns events into writes and effects.
//!
//! ```text
//! Event -> handle(event, now, rng, &view) -> Step { writes, effects } -> commit -> effects
//! ```
//!
//! The engine never sends and never waits. The driver commits a step's writes and then performs its
//! effects. An effect only names a message that depends on a log, and [`Engine::message_bytes`]
//! builds it when it is sent.
//!
//! The engine keeps live sessions, handshakes and pending answers in memory. Apart from the tags of
//! hints and the times at which grants end, that state does not grow with the number of records,
//! entries or relationships.
//!
//! This module only routes events. Pairing, sessions, grants, holdings, asks and jobs each have a
//! module of their own.

mod blame;
mod boxes;
mod census;
mod command;
mod denials;
mod dialling;
mod first_word;
#[cfg(test)]
pub(crate) mod fixtures;
mod former_homes;
pub mod host;
#[cfg(test)]
mod hostile;
mod incoming;
mod intake;
mod jobs;
mod kept;
mod limits;
mod links;
mod moving;
#[cfg(test)]
mod new_keys;
mod presence;
mod recalling;
mod resuming;
mod ruling;
#[cfg(test)]
mod strangers;
mod sync;
#[cfg(test)]
mod tests;
mod timers;
mod visits;
mod waits;

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use allod_crypto::Vault;
use boxes::Review;
use census::Census;
use first_word::FirstWord;
use former_homes::Probes;
use moving::Search;
use rand_core::CryptoRng;
use recalling::Recalling;
use sync::Heard;
use waits::Waits;

use crate::{
    dispatch::cases::wants_contact,
    engine::blame::Blame,
    exchanges::rekey,
    link::{
        dialler::Dialler,
        hints::Hints,
        invariants,
        keeper::{Keeper, REST},
        session::Sessions,
        shares::{self, Shares},
    },
    model::{
        id::{Link, OutboundId, RelationshipId},
        limit::Limit,
        time::{Now, Timestamp},
    },
    operations::{listing, shared},
    peer::{
        backlog::Backlog,
        pairing::{Pairings, erase_unconfirmed},
        platform::Platform,
        relationship::Relationship,
    },
    sharing::{
        audit::Audit,
        reading::ReadCache,
        reassign,
        usage::{self, Uses},
    },
    step::{
        command::{NodeKind, PeerState},
        effect::{Channel, Effect, Message, Serves},
        event::Event,
        job::{Job, ResealStage},
        store::{Batch, StoreResult, View},
        table::Key,
        tx::{RecordChange, StepError, StepResult, Tx},
    },
    wire::hint::MAILBOXES,
};

/// The result of a step. The driver performs the effects once the writes are durable.
#[derive(Debug, Default)]
pub struct Step {
    pub writes: Batch,
    pub effects: Vec<Effect>,
    /// What the writes change of our own records. A change may be listed more than once.
    pub changed: Vec<RecordChange>,
}

impl Step {
    fn of(mut tx: Tx<'_>) -> Self {
        let changed = std::mem::take(&mut tx.changed);
        let (writes, effects) = tx.finish();
        Self {
            writes,
            effects,
            changed,
        }
    }
}

/// The user's settings for this node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    pub name: String,
    pub kind: NodeKind,
    /// Whether it carries gossip for others.
    pub carrier: bool,
    pub platform: Platform,
}

impl Settings {
    /// The settings of a computer that carries no gossip.
    #[must_use]
    pub fn new(name: impl Into<String>, kind: NodeKind) -> Self {
        Self {
            name: name.into(),
            kind,
            carrier: false,
            platform: Platform::Computer,
        }
    }
}

/// The whole node, without a clock, random source, disk or network.
pub struct Engine {
    vault: Vault,
    live: Live,
}

/// The engine's state that is not stored.
struct Live {
    settings: Settings,
    sessions: Sessions,
    dialler: Dialler,
    denials: denials::Denials,
    keeper: Keeper,
    recalling: Recalling,
    pairings: Pairings,
    waits: Waits,
    first_word: FirstWord,
    cache: ReadCache,
    /// This step's news for waiting commands.
    heard: Vec<Heard>,
    uses: Uses,
    audit: Audit,
    hints: Hints,
    probes: Probes,
    /// Keyed by the outbound id of the dial, and later by that of the hello.
    searches: BTreeMap<OutboundId, Search>,
    listening: Vec<String>,
    /// When to tell peers about a change of our listening addresses.
    settles_at: Option<Duration>,
    links: BTreeSet<Link>,
    /// The links of peers and of pairings. Only these count when a company makes room, so strangers
    /// displace nobody.
    protected: BTreeSet<Link>,
    /// The links that we opened, and the peers that we greeted over each.
    dialled: BTreeMap<Link, BTreeSet<RelationshipId>>,
    /// The links that came through a box of ours, and whom each serves.
    boxed: BTreeMap<Link, Serves>,
    review: Option<Review>,
    /// The outbound requests that decline a pairing, and their links.
    declines: BTreeMap<OutboundId, Link>,
    next_outbound_id: u64,
    /// Whether the network has reported our listening addresses.
    is_network_up: bool,
    /// There may be jobs in the store.
    jobs: bool,
    /// The job that ran most recently.
    last_job: Option<Key>,
    hints_stale: bool,
    /// The cursor of the search for peers that know an outdated address of ours. `None` once the
    /// search is done.
    looked_through: Option<RelationshipId>,
    rotation: Rotation,
    /// The disk is nearly full, so the remaining space is reserved for our own writes.
    is_short_of_room: bool,
    /// The bytes that all peers' entries have written since the disk became nearly full.
    quotas_used_bytes: u64,
    /// The disk is full, and the reserve is kept for revocations.
    is_disk_full: bool,
    /// The next stored deadline.
    ends_at: Option<Timestamp>,
    next_renewal: Option<Duration>,
    /// When to check for due key changes, and to send delayed use reports.
    next_rekey: Duration,
    /// When the round of resealing comes to its next bucket. `None` while no bucket waits for it.
    next_bucket: Option<Duration>,
    /// Until then no session is dismissed, since those in line were busy.
    dismisses_from: Duration,
    /// What each peer has made us send in sessions through markets.
    frame_shares: Shares,
    /// When each of our limits was last reached, and by whom.
    reached: BTreeMap<Limit, (Timestamp, Option<RelationshipId>)>,
    /// `None` until the counts are first needed.
    census: Option<Census>,
}

/// The state of a bucket key's rotation. The vault file is replaced before any row is sealed under
/// the new key, and the old key is removed only after the last row has been resealed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Rotation {
    Idle,
    /// The vault file is being replaced.
    Replacing,
}

impl Engine {
    /// Opens the engine on a store, and resumes unfinished work.
    pub fn open(
        view: &dyn View,
        vault: Vault,
        settings: Settings,
        now: Now,
        rng: &mut dyn CryptoRng,
    ) -> StoreResult<(Self, Step)> {
        let dialler = Dialler::of(settings.kind, now.running);
        let live = Live {
            sessions: Sessions::new(settings.kind),
            settings,
            dialler,
            denials: denials::Denials::default(),
            keeper: Keeper::new(now.running),
            recalling: Recalling::new(now.running),
            pairings: Pairings::default(),
            waits: Waits::default(),
            first_word: FirstWord::default(),
            cache: ReadCache::default(),
            heard: Vec::new(),
            uses: Uses::default(),
            audit: Audit::default(),
            hints: Hints::default(),
            probes: Probes::default(),
            searches: BTreeMap::new(),
            listening: Vec::new(),
            settles_at: None,
            links: BTreeSet::new(),
            protected: BTreeSet::new(),
            dialled: BTreeMap::new(),
            boxed: BTreeMap::new(),
            review: Some(Review::FIRST),
            declines: BTreeMap::new(),
            next_outbound_id: 1,
            is_network_up: false,
            jobs: true,
            last_job: None,
            hints_stale: true,
            looked_through: None,
            rotation: Rotation::Idle,
            is_short_of_room: false,
            quotas_used_bytes: 0,
            is_disk_full: false,
            ends_at: Some(Timestamp::from_millis(0)),
            next_renewal: None,
            next_rekey: now.running + rekey::LOOK_EVERY,
            next_bucket: None,
            dismisses_from: Duration::ZERO,
            frame_shares: Shares::new(shares::FRAMES),
            reached: BTreeMap::new(),
            census: None,
        };
        let mut engine = Self { vault, live };
        let mut tx = Tx::new(view, &engine.vault, rng, now);
        engine
            .live
            .take_up(&mut tx)
            .map_err(StepError::into_fault)?;
        let step = Step::of(tx);
        Ok((engine, step))
    }

    /// Handles one event. A refusal or a misbehaving peer yields a step without writes.
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged. The driver must report it and stop.
    pub fn handle(
        &mut self,
        event: Event,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> StoreResult<Step> {
        if matches!(event, Event::Tick | Event::VaultReplaced)
            && let Some(step) = self.rotate(&event, now, rng, view)?
        {
            return Ok(step);
        }

        let blame = Blame::of(&event, &self.live.sessions);
        let mut tx = Tx::new(view, &self.vault, &mut *rng, now);
        let outcome = self
            .live
            .on(event, &mut tx)
            .and_then(|()| self.live.follow_up(&mut tx));
        let outcome =
            outcome.and_then(|()| Ok(self.live.audit.keep(&mut tx, self.live.is_disk_full)?));
        self.live.heard.clear();

        match outcome {
            Ok(()) => {
                self.live.jobs |= tx.started_job();
                invariants::hold(&tx)?;
                let step = Step::of(tx);
                self.live.cache.forget(&step.writes);
                self.live.note_protected(&step.effects);
                Ok(step)
            }
            Err(StepError::Fault(fault)) => Err(fault),
            Err(StepError::Refused(refusal)) => Ok(Step {
                effects: blame.refused(refusal),
                ..Step::default()
            }),
            Err(StepError::Misbehaved(_)) => {
                if let Some(peer) = blame
                    .link()
                    .and_then(|link| self.live.sessions.at_link(link))
                {
                    self.live.dialler.failed(peer, "peer-misbehaved", now, rng);
                }
                Ok(Step {
                    effects: blame.misbehaved(),
                    ..Step::default()
                })
            }
        }
    }

    /// Builds the bytes of a message that is about to be sent. `None` if there is no longer
    /// anything to send.
    pub fn message_bytes(
        &mut self,
        message: Message,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> StoreResult<Option<Vec<u8>>> {
        let mut tx = Tx::new(view, &self.vault, rng, now);
        let (session, answers, outbound_id) = match message {
            Message::Bytes(bytes) => return Ok(Some(bytes)),
            Message::Sync {
                session,
                outbound_id,
            } => (session, None, Some(outbound_id)),
            Message::SyncAnswer { session, counter } => (session, Some(counter), None),
        };

        let bytes = self
            .live
            .sessions
            .message(&mut tx, session, answers, outbound_id)?;
        if let Some(bytes) = bytes.as_ref()
            && session.link.is_through_market()
            && let Some(peer) = self.live.sessions.peer_of(session)
        {
            self.live
                .frame_shares
                .charge(peer, bytes.len(), now.running);
        }
        Ok(bytes)
    }

    /// How long the driver may wait for other events before it sends [`Event::Tick`]. `None` means
    /// that no tick is needed.
    #[must_use]
    pub fn wake_in(&self, now: Now) -> Option<Duration> {
        if self.live.rotation == Rotation::Replacing {
            return None;
        }
        self.live.next_timer(now)
    }

    /// How many keys of held grants are in the read cache.
    #[must_use]
    pub fn cached_keys(&self) -> usize {
        self.live.cache.keys()
    }

    /// The current contents of the vault file, for the driver to write to disk.
    pub fn vault_bytes(&self, rng: &mut dyn CryptoRng) -> allod_crypto::Zeroizing<Vec<u8>> {
        self.vault.to_bytes(rng)
    }

    /// The vault, so that the daemon can change its passphrase between steps.
    pub fn vault_mut(&mut self) -> &mut Vault {
        &mut self.vault
    }

    /// Begins or ends the rotation of a bucket's key if that is due. Such a step writes nothing and
    /// does no other work.
    fn rotate(
        &mut self,
        event: &Event,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> StoreResult<Option<Step>> {
        if self.live.rotation == Rotation::Replacing {
            if matches!(event, Event::VaultReplaced) {
                self.live.rotation = Rotation::Idle;
                self.live.jobs = true;
            }
            return Ok(None);
        }
        if !self.live.jobs {
            return Ok(None);
        }

        let next = Job::next(
            &Tx::new(view, &self.vault, &mut *rng, now),
            self.live.last_job.as_ref(),
        )?;
        let Some((_, Job::Reseal { bucket, stage, .. })) = next else {
            return Ok(None);
        };

        let old_key_is_there = self.vault.bucket(bucket).previous().is_some();
        match stage {
            ResealStage::Waiting if !old_key_is_there => {
                if self.vault.begin_rotation(bucket, rng).is_err() {
                    return Ok(None);
                }
            }
            ResealStage::Finished if old_key_is_there => self.vault.finish_rotation(bucket, rng),
            _ => return Ok(None),
        }

        self.live.rotation = Rotation::Replacing;
        Ok(Some(Step {
            effects: vec![Effect::ReplaceVault],
            ..Step::default()
        }))
    }
}

impl Live {
    /// Resumes the work of an earlier run. A vendor's waiting peers are read later, by the dialler.
    fn take_up(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        crate::operations::layout::check(tx)?;
        reassign::adopt_rule(tx, self.settings.kind)?;
        self.settings.platform.adopt(tx)?;
        if self.settings.kind == NodeKind::Vendor {
            listing::take_up(tx)?;
        }

        self.probes.next_at = Some(tx.now.running);
        if Backlog::next(tx, None)?.is_some() {
            Job::Reread { after: None }.start(tx);
        }

        if self.settings.kind == NodeKind::Person {
            // A person dials every peer that has an address, except those of settled relationships.
            for relationship in Relationship::all(tx)? {
                if erase_unconfirmed(tx, &relationship, tx.now)? {
                    continue;
                }
                self.denials.take_up(tx, relationship.id)?;
                usage::totals::take_up(tx, &relationship)?;
                if relationship.can_be_dialled() && wants_contact(tx, &relationship)? {
                    self.dialler.want(relationship.id, tx.now.running);
                }
            }
        }

        self.recalling.take_up(tx)?;
        self.review_boxes(tx)?;
        Ok(self.pairings.take_up(tx)?)
    }

    fn on(&mut self, event: Event, tx: &mut Tx<'_>) -> StepResult<()> {
        match event {
            Event::Command { ticket, command } => self.counted_command(tx, ticket, command),
            Event::Tick => self.tick(tx),
            Event::Listening { addresses } => {
                self.listening(tx, addresses);
                Ok(())
            }
            Event::NetworkChanged => {
                self.dialler.hurry_all(tx.now.running, tx.rng);
                self.keeper.plan_all(tx.now.running);
                self.recalling.keeper.plan_all(tx.now.running);
                Ok(())
            }
            Event::LinkUp {
                link,
                outbound_id: Some(outbound_id),
            } if self.probes.has(outbound_id) => self.probe_connected(tx, link, outbound_id),
            Event::DialFailed { outbound_id } | Event::Failed { outbound_id }
                if self.probes.has(outbound_id) =>
            {
                self.probe_ended(tx, outbound_id, None)
            }
            Event::Answered { outbound_id, bytes } if self.probes.has(outbound_id) => {
                self.probe_ended(tx, outbound_id, Some(&bytes))
            }
            Event::LinkUp {
                link,
                outbound_id: Some(outbound_id),
            } if self.searches.contains_key(&outbound_id) => {
                self.search_connected(tx, link, outbound_id)
            }
            Event::DialFailed { outbound_id } | Event::Failed { outbound_id }
                if self.searches.contains_key(&outbound_id) =>
            {
                self.search_ended(tx, outbound_id, None)
            }
            Event::Answered { outbound_id, bytes } if self.searches.contains_key(&outbound_id) => {
                self.search_ended(tx, outbound_id, Some(&bytes))
            }
            Event::LinkUp {
                link,
                outbound_id: Some(outbound_id),
            } if self.recalling.has(outbound_id) => self.recall_connected(tx, link, outbound_id),
            Event::DialFailed { outbound_id } | Event::Failed { outbound_id }
                if self.recalling.has(outbound_id) =>
            {
                self.recall_failed(tx, outbound_id)
            }
            Event::Answered { outbound_id, bytes } if self.recalling.has(outbound_id) => {
                self.recall_answered(tx, outbound_id, &bytes)
            }
            Event::Stored { outbound_id } if self.recalling.has(outbound_id) => {
                self.recall_posted(tx, outbound_id, true)
            }
            Event::LinkUp { link, outbound_id } => self.link_up(tx, link, outbound_id),
            Event::Called { link, origin } => {
                self.pairings.called(link, origin);
                self.link_up(tx, link, None)
            }
            Event::CalledAtBox { link, serves } => {
                self.boxed.insert(link, serves);
                self.link_up(tx, link, None)
            }
            Event::Stored { outbound_id } => self.posted(tx, outbound_id, true),
            Event::Failed { outbound_id } if self.keeper.has(outbound_id) => {
                self.posted(tx, outbound_id, false)
            }
            Event::Collected { peer, post } => self.collected(tx, peer, &post),
            Event::CollectedAtCounter { post } => self.collect_recall(tx, None, &post),
            Event::BoxOpened { peer, address } => {
                if let Some(mut peer) = Relationship::find(tx, peer)? {
                    peer.box_opened(tx, &address);
                }
                Ok(())
            }
            Event::BoxMissing { peer, address } => match Relationship::find(tx, peer)? {
                Some(mut peer) => Ok(peer.box_missing(tx, &address)?),
                None => Ok(()),
            },
            Event::LinkDown { link } => self.link_down(tx, link),
            Event::DialFailed { outbound_id } => self.dial_failed(tx, outbound_id),
            Event::Request {
                link,
                exchange,
                channel: Channel::Pair,
                bytes,
            } => self.pair_request(tx, link, exchange, &bytes),
            Event::Request {
                link,
                exchange,
                channel: Channel::Session,
                bytes,
            } => self.session_request(tx, link, exchange, &bytes),
            Event::Answered { outbound_id, bytes } => self.answered(tx, outbound_id, &bytes),
            Event::Failed { outbound_id } => self.failed(tx, outbound_id),
            Event::Hint { bytes, .. } => self.hinted(tx, &bytes),
            Event::Room { is_short } => self.room(tx, is_short),
            Event::Full { is_full } => {
                self.is_disk_full = is_full;
                Ok(())
            }
            Event::VaultReplaced => Ok(()),
            Event::Closing => {
                self.audit.write(tx)?;
                self.write_uses(tx)
            }
        }
    }

    fn outbound_id(&mut self) -> OutboundId {
        self.next_outbound_id += 1;
        OutboundId(self.next_outbound_id)
    }

    fn write_uses(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for id in self.uses.write(tx)? {
            if self.sessions.takes_report(id)
                && let Some(relationship) = Relationship::find(tx, id)?
                && relationship.state == PeerState::Paired
            {
                usage::report(tx, &relationship)?;
            } else if !self.sessions.is_live(id) && tx.has(&Key::boxed(id))? {
                self.keeper.plan(id, tx.now.running + REST);
            }
        }
        Ok(())
    }

    /// Subscribes to all mailboxes or to none, since any other set would identify this node. A
    /// person dials every peer anyway and needs none.
    fn subscribe(&mut self, tx: &mut Tx<'_>) {
        let needs_hints = self.settings.carrier || self.settings.kind == NodeKind::Vendor;
        if !std::mem::replace(&mut self.is_network_up, true) && needs_hints {
            tx.effect(Effect::Subscribe {
                topics: (0..MAILBOXES).collect(),
            });
        }
    }

    /// Ends a step. It sends new entries to connected peers, and dials the others and publishes
    /// hints for them.
    fn follow_up(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.read_notes(tx)?;
        for id in tx.take_erased() {
            self.sessions.drop_peer(id);
            self.dialler.forget(id);
            self.pairings.erased(tx, id);
        }

        for (link, request) in self.pairings.take_late() {
            if self.links.contains(&link) {
                self.decline_pairing(tx, link, &request);
            }
        }

        self.redial_counters(tx);
        let received = std::mem::take(&mut tx.received);
        if !received.is_empty() {
            self.tell_changes(tx, &received, &[])?;
        }

        self.tell_those_who_wait(tx)?;
        self.read_notes(tx)?;
        self.start_recalls(tx)?;
        self.follow_ended(tx)?;
        self.close_invitation_boxes(tx)?;
        for id in tx.take_touched() {
            if let Some(session) = self.sessions.of(id) {
                self.sessions.want(session);
                if session.link.is_through_market() {
                    self.keeper.plan(id, tx.now.running + REST);
                }
                self.wait_for_vendor(tx, id)?;
                continue;
            }

            let Some(mut relationship) = Relationship::find(tx, id)? else {
                continue;
            };

            boxes::tend(tx, &mut relationship)?;
            self.plan_post(tx, &relationship);
            if relationship.can_be_dialled() {
                self.dialler.hurry(id, tx.now.running);
                self.wait_for(tx, &relationship)?;
            }

            if relationship.state == PeerState::Paired
                && let Some((topic, bytes)) = self.hints.send(tx, &relationship)?
            {
                tx.effect(Effect::Publish { topic, bytes });
            }
        }

        self.wait_for_posts(tx);
        for (session, peer, link) in self.sessions.take_wanted() {
            let lends_for_a_time = self
                .sessions
                .get_mut(session)
                .is_some_and(|session| session.renew_every.is_some());
            if lends_for_a_time && let Some(relationship) = Relationship::find(tx, peer)? {
                // The head that we send now extends the peer's lease, even if a crash keeps us from
                // learning that it arrived.
                crate::peer::log::heard(tx, &relationship)?;
            }

            let outbound_id = self.outbound_id();
            let message = Message::Sync {
                session,
                outbound_id,
            };
            tx.effect(Effect::Send {
                outbound_id,
                link,
                channel: Channel::Session,
                message,
            });
        }

        listing::follow(tx)?;
        shared::follow(tx)?;
        Ok(self.count(tx)?)
    }
}
