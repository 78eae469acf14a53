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
        dialler::{DialProblem, Dialler},
        hints::Hints,
        invariants,
        keeper::{Keeper, PostOutcome, REST},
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
    /// The rows to commit, all or none.
    pub writes: Batch,
    /// What to send, dial and reply after the commit, in order.
    pub effects: Vec<Effect>,
    /// The changes that the writes make to our own records. A change may be listed more than once.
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
    /// The name that this node shows to its peers.
    pub name: String,
    /// Whether the node is a person's, a company's or an assistant's.
    pub kind: NodeKind,
    /// Whether the node relays gossip for others.
    pub carrier: bool,
    /// The kind of device that the node runs on.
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
    /// What this step has to pass on to the commands that wait.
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
    /// All open links.
    links: BTreeSet<Link>,
    /// The links of peers and of pairings. Only these count when a full company dismisses
    /// customers, so strangers displace nobody.
    protected: BTreeSet<Link>,
    /// The links that we opened, and the peers to which we sent a hello over each.
    dialled: BTreeMap<Link, BTreeSet<RelationshipId>>,
    /// The links that came through a mailbox of ours, and whom each serves.
    boxed: BTreeMap<Link, Serves>,
    review: Option<Review>,
    /// The outbound requests that decline a pairing, and their links.
    declines: BTreeMap<OutboundId, Link>,
    next_outbound_id: u64,
    /// Whether the network has reported our listening addresses.
    is_network_up: bool,
    /// Whether the store may hold background jobs.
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
    /// When a session next has to renew its head.
    next_renewal: Option<Duration>,
    /// When to check for due key changes, and to send delayed use reports.
    next_rekey: Duration,
    /// When the round of resealing comes to its next bucket. `None` while no bucket waits for it.
    next_bucket: Option<Duration>,
    /// No session is dismissed before this time, because the candidates were busy.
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
    /// Opens the engine on a store, and resumes unfinished work. The driver commits the returned
    /// step like any other.
    ///
    /// # Errors
    /// `StoreFault` if the store fails, is damaged, or has a layout that this program does not
    /// read.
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

        let source = Blame::of(&event, &self.live.sessions);
        let mut tx = Tx::new(view, &self.vault, &mut *rng, now);
        let outcome = self.live.run_step(event, &mut tx);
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
                effects: source.refused(refusal),
                ..Step::default()
            }),
            Err(StepError::Misbehaved(_)) => {
                if let Some(link) = source.link()
                    && let Some(peer) = self.live.sessions.at_link(link)
                {
                    self.live
                        .dialler
                        .failed(peer, DialProblem::Misbehaved, now, rng);
                }
                Ok(Step {
                    effects: source.misbehaved(),
                    ..Step::default()
                })
            }
        }
    }

    /// Builds the bytes of a message that is about to be sent. `None` if there is no longer
    /// anything to send.
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged.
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

        let has_old_key = self.vault.bucket(bucket).previous().is_some();
        match stage {
            ResealStage::Waiting if !has_old_key => {
                if self.vault.begin_rotation(bucket, rng).is_err() {
                    return Ok(None);
                }
            }
            ResealStage::Finished if has_old_key => self.vault.finish_rotation(bucket, rng),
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
    /// Resumes the work of an earlier run. A company's waiting peers are read later, by the
    /// dialler.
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
            self.resume_relationships(tx)?;
        }

        self.recalling.take_up(tx)?;
        self.review_boxes(tx)?;
        Ok(self.pairings.take_up(tx)?)
    }

    /// Erases the pairings of a person that were never confirmed, and plans a dial to every other
    /// peer that has an address, unless its relationship is settled.
    fn resume_relationships(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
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
        Ok(())
    }

    /// Handles an event and all that follows from it.
    fn run_step(&mut self, event: Event, tx: &mut Tx<'_>) -> StepResult<()> {
        self.on(event, tx)?;
        self.follow_up(tx)?;
        self.audit.keep(tx, self.is_disk_full)?;
        Ok(())
    }

    /// Passes an event to its handler. The outbound id tells whether a dial or a request belongs to
    /// a probe, a search or a recall, so those arms come before the general ones.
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
                self.recall_posted(tx, outbound_id, PostOutcome::Stored)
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
            Event::Stored { outbound_id } => self.posted(tx, outbound_id, PostOutcome::Stored),
            Event::Failed { outbound_id } if self.keeper.has(outbound_id) => {
                self.posted(tx, outbound_id, PostOutcome::Failed)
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

    /// Stores the uses that were counted in memory, and reports them to their lenders: at once in a
    /// session, or else in a kept message.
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

    /// Subscribes to all hint topics or to none, since any other set would identify this node. A
    /// person dials every peer anyway and needs none.
    fn subscribe(&mut self, tx: &mut Tx<'_>) {
        let needs_hints = self.settings.carrier || self.settings.kind == NodeKind::Vendor;
        let was_network_up = std::mem::replace(&mut self.is_network_up, true);
        if !was_network_up && needs_hints {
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
            self.notify_peer(tx, id)?;
        }
        self.wait_for_posts(tx);
        self.send_sync_requests(tx)?;

        listing::follow(tx)?;
        shared::follow(tx)?;
        Ok(self.count(tx)?)
    }

    /// Gets a step's changes to a peer: over its session if it is connected, and otherwise by a
    /// kept message, a dial and a hint.
    fn notify_peer(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StepResult<()> {
        if let Some(session) = self.sessions.of(id) {
            self.sessions.want(session);
            if session.link.is_through_market() {
                self.keeper.plan(id, tx.now.running + REST);
            }
            return self.wait_for_vendor(tx, id);
        }

        let Some(mut relationship) = Relationship::find(tx, id)? else {
            return Ok(());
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
        Ok(())
    }

    /// Sends a sync request in each session that needs one.
    fn send_sync_requests(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for (session, peer, link) in self.sessions.take_wanted() {
            let renews_lease = self
                .sessions
                .get_mut(session)
                .is_some_and(|session| session.renew_every.is_some());
            if renews_lease && let Some(relationship) = Relationship::find(tx, peer)? {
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
        Ok(())
    }
}
