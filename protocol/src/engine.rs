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
//! This module only routes events. Each part of the state has a type that owns it and its rules,
//! such as `Links`, `Dialler`, `Sessions`, `Pairings` and `DiskSpace`. The submodules that extend
//! `EngineState` hold what involves several of them.

mod applying_rules;
mod card_fetches;
mod card_publishing;
mod catching_up;
mod census;
mod checking_in;
mod command;
mod delayed_reads;
mod dialling;
mod discovery;
mod disk_space;
mod due_times;
mod event_source;
#[cfg(test)]
pub(crate) mod fixtures;
pub mod host;
#[cfg(test)]
mod hostile_peer_tests;
mod incoming;
mod intake;
mod job_scheduler;
mod jobs;
#[cfg(test)]
mod key_rotation_tests;
mod limits;
mod links;
mod mailbox_review;
mod mailboxes;
mod moved_peers;
mod openings;
#[cfg(test)]
mod pairing_abuse_tests;
mod pause_ends;
mod pending_replies;
mod presence;
mod reached_limits;
mod recall_delivery;
mod relayed_messages;
mod resting;
mod resuming;
mod retirement;
mod starting;
mod sync;
#[cfg(test)]
mod tests;
mod timers;
mod visits;

use std::time::Duration;

use allod_crypto::Vault;
use catching_up::CatchUp;
use census::Census;
use delayed_reads::DelayedReads;
use disk_space::DiskSpace;
use due_times::DueTimes;
use job_scheduler::JobScheduler;
use mailbox_review::MailboxReview;
use pause_ends::PauseEnds;
use pending_replies::PendingReplies;
use rand_core::CryptoRng;
use reached_limits::ReachedLimits;
use recall_delivery::RecallSender;
use sync::WaitEvent;

use self::{card_fetches::CardFetches, card_publishing::CardPublisher, openings::Openings};
use crate::{
    back_office::audit::AuditBuffer,
    engine::event_source::EventSource,
    link::{
        dialler::{DialProblem, Dialler},
        discovery::Discovery,
        hints::Hints,
        invariants,
        links::Links,
        listen_addresses::ListenAddresses,
        post_scheduler::{POST_DELAY, PostOutcome, PostScheduler},
        quiet_period::QuietPeriod,
        rests::Rests,
        searches::Searches,
        session::Sessions,
    },
    model::{
        id::{OutboundId, RelationshipId},
        target::IS_PHONE_BUILD,
        time::{Now, Timestamp},
    },
    operations::{
        feed_updates,
        relocation::Departure,
        restore::former_keys::FormerKeys,
        takeover::{self, ShardPlace},
    },
    peer::{
        backlog::Backlog, home_kind, pairing::Pairings, platform::Platform,
        quiet_start::StartCause, relationship::Relationship,
    },
    sharing::{
        reading::ReadCache,
        reassign,
        usage::{self, UseCounter},
    },
    step::{
        command::{NodeKind, PeerState},
        effect::{Channel, Effect, Message},
        event::Event,
        job::{Job, ResealStage},
        store::{Batch, StoreResult, View},
        table::Key,
        tx::{RecordChange, StepError, StepResult, Tx},
    },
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
    /// Ends a step. The relays in its effects get their proxies' logins here, since the rows that
    /// named them hold none.
    fn from_tx(mut tx: Tx<'_>) -> StoreResult<Self> {
        let mut effects = tx.take_effects();
        for effect in &mut effects {
            if let Effect::Relay(action) = effect {
                for relay in action.relays_mut() {
                    crate::peer::relays::add_proxy_login(&tx, relay)?;
                }
            }
        }

        let changed = std::mem::take(&mut tx.changed_records);
        let (writes, _) = tx.finish();
        Ok(Self {
            writes,
            effects,
            changed,
        })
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
    /// What has started it. After a code, a person's node leaves her companies alone for a while.
    pub started_by: StartCause,
    /// Its place in a store in PostgreSQL, if it has one.
    pub shard: Option<ShardPlace>,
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
            started_by: StartCause::Owner,
            shard: None,
        }
    }

    fn is_company(&self) -> bool {
        home_kind::runs_as_company(self.kind)
    }
}

/// The whole node, without a clock, random source, disk or network.
pub struct Engine {
    vault: Vault,
    state: EngineState,
}

/// The engine's in-memory state. [`Engine::open`] creates it at each start, and none of it is
/// stored.
struct EngineState {
    settings: Settings,
    started_at: Timestamp,
    /// Whether the home is moving. After a cancelled move it stays set until the next start.
    is_retired: bool,
    next_outbound_id: u64,

    // How peers are reached.
    addresses: ListenAddresses,
    dialler: Dialler,
    discovery: Discovery,
    quiet_period: QuietPeriod,
    rests: Rests,
    searches: Searches,
    links: Links,
    sessions: Sessions,
    hints: Hints,

    // What travels outside sessions.
    post_scheduler: PostScheduler,
    recall_sender: RecallSender,
    mailbox_review: MailboxReview,
    pause_ends: PauseEnds,

    // How relationships begin.
    pairings: Pairings,
    card_fetches: CardFetches,
    card_publisher: CardPublisher,
    openings: Openings,

    // The commands that wait for a peer.
    replies: PendingReplies,
    delayed_reads: DelayedReads,
    catch_up: CatchUp,
    /// The events that the current step has produced for waiting commands. They are cleared after
    /// each step.
    wait_events: Vec<WaitEvent>,

    // The store, and the work on it.
    disk: DiskSpace,
    jobs: JobScheduler,
    due_times: DueTimes,
    cache: ReadCache,

    // What is counted and reported.
    uses: UseCounter,
    audit: AuditBuffer,
    reached_limits: ReachedLimits,
    /// `None` until the counts are first needed.
    census: Option<Census>,
}

impl Engine {
    /// Opens the engine on a store, and resumes unfinished work. The driver commits the returned
    /// step like any other.
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged.
    pub fn open(
        view: &dyn View,
        vault: Vault,
        settings: Settings,
        now: Now,
        rng: &mut dyn CryptoRng,
    ) -> StoreResult<(Self, Step)> {
        let kind = settings.kind;
        let state = EngineState {
            settings,
            started_at: now.wall,
            is_retired: Departure::exists(view)?,
            next_outbound_id: 1,
            addresses: ListenAddresses::default(),
            dialler: Dialler::new(kind, now.running),
            discovery: Discovery::default(),
            quiet_period: QuietPeriod::default(),
            rests: Rests::default(),
            searches: Searches::default(),
            links: Links::new(),
            sessions: Sessions::new(kind),
            hints: Hints::default(),
            post_scheduler: PostScheduler::new(now.running),
            recall_sender: RecallSender::new(now.running),
            mailbox_review: MailboxReview::new(),
            pause_ends: PauseEnds::new(now.running),
            pairings: Pairings::default(),
            card_fetches: CardFetches::default(),
            card_publisher: CardPublisher::default(),
            openings: Openings::default(),
            replies: PendingReplies::default(),
            delayed_reads: DelayedReads::default(),
            catch_up: CatchUp::new(now),
            wait_events: Vec::new(),
            disk: DiskSpace::default(),
            jobs: JobScheduler::new(),
            due_times: DueTimes::new(now.running),
            cache: ReadCache::default(),
            uses: UseCounter::default(),
            audit: AuditBuffer::default(),
            reached_limits: ReachedLimits::default(),
            census: None,
        };

        let mut engine = Self { vault, state };
        let mut tx = Tx::new(view, &engine.vault, rng, now);
        if !IS_PHONE_BUILD && let Some(place) = engine.state.settings.shard {
            takeover::prepare(&mut tx, place)?;
        }
        engine
            .state
            .resume_work(&mut tx)
            .map_err(StepError::into_fault)?;
        let step = Step::from_tx(tx)?;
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
            && !self.state.is_retired
            && let Some(step) = self.rotate_key_if_due(&event, now, rng, view)?
        {
            return Ok(step);
        }

        // A command that has waited for the relays takes the place of a tick.
        let next_tick = self.state.due_times.next_rekey_check();
        self.state.catch_up.on_step(now, next_tick);
        let event = match event {
            Event::Tick => self.state.catch_up.take_released(now).unwrap_or(event),
            event => event,
        };

        let source = EventSource::from_event(&event, &self.state.sessions);
        let mut tx = Tx::new(view, &self.vault, &mut *rng, now);
        tx.started_at = self.state.started_at;
        let outcome = if self.state.is_retired {
            self.state.run_retired_step(event, &mut tx)
        } else {
            self.state.run_step(event, &mut tx)
        };
        self.state.wait_events.clear();

        match outcome {
            Ok(()) => {
                if tx.started_job() {
                    self.state.jobs.on_job_started();
                }
                invariants::check_step(&tx)?;
                let step = Step::from_tx(tx)?;
                self.state.is_retired |= step.writes.written(Departure::key().as_bytes()).is_some();
                self.state.cache.invalidate(&step.writes);
                self.state.track_protected_links(&step.effects);
                Ok(step)
            }
            Err(StepError::Fault(fault)) => Err(fault),
            Err(StepError::Refused(refusal)) => Ok(Step {
                effects: source.refusal_effects(refusal),
                ..Step::default()
            }),
            Err(StepError::Misbehaved(_)) => {
                if let Some(link) = source.link()
                    && let Some(peer) = self.state.sessions.peer_at_link(link)
                {
                    self.state
                        .dialler
                        .record_failure(peer, DialProblem::Misbehaved, now, rng);
                }
                Ok(Step {
                    effects: source.misbehaviour_effects(),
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
            // An earlier step of the batch that retired the home may have planned this message.
            _ if self.state.is_retired => return Ok(None),
            Message::Sync {
                session,
                outbound_id,
            } => (session, None, Some(outbound_id)),
            Message::SyncAnswer { session, counter } => (session, Some(counter), None),
        };

        let bytes = self
            .state
            .sessions
            .build_message(&mut tx, session, answers, outbound_id)?;
        if let Some(bytes) = bytes.as_ref()
            && let Some(peer) = self.state.sessions.peer_of(session)
        {
            self.state
                .links
                .record_sent(session.link, peer, bytes.len(), now.running);
        }
        Ok(bytes)
    }

    /// How long the driver may wait for other events before it sends [`Event::Tick`]. `None` means
    /// that no tick is needed.
    #[must_use]
    pub fn wake_in(&self, now: Now) -> Option<Duration> {
        if self.state.jobs.awaits_vault_file() {
            return None;
        }
        self.state.next_timer(now)
    }

    /// Whether the home is moving to another device, so that the engine only reads.
    #[must_use]
    pub fn is_retired(&self) -> bool {
        self.state.is_retired
    }

    /// How many keys of held grants are in the read cache.
    #[must_use]
    pub fn cached_key_count(&self) -> usize {
        self.state.cache.key_count()
    }

    /// The current contents of the vault file, for the driver to write to disk.
    pub fn vault_bytes(&self, rng: &mut dyn CryptoRng) -> allod_crypto::Zeroizing<Vec<u8>> {
        self.vault.to_bytes(rng)
    }

    /// The vault, so that the daemon can change its passphrase between steps.
    pub fn vault_mut(&mut self) -> &mut Vault {
        &mut self.vault
    }

    /// Begins or ends the rotation of a storage bucket's key, if the next job needs that. It then
    /// returns a step that only tells the driver to rewrite the vault file. `None` means that the
    /// event is to be handled as usual.
    fn rotate_key_if_due(
        &mut self,
        event: &Event,
        now: Now,
        rng: &mut dyn CryptoRng,
        view: &dyn View,
    ) -> StoreResult<Option<Step>> {
        if self.state.jobs.awaits_vault_file() {
            if matches!(event, Event::VaultReplaced) {
                self.state.jobs.on_vault_replaced();
            }
            return Ok(None);
        }

        let next = self
            .state
            .jobs
            .peek(&Tx::new(view, &self.vault, &mut *rng, now))?;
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

        self.state.jobs.await_vault_file();
        Ok(Some(Step {
            effects: vec![Effect::ReplaceVault],
            ..Step::default()
        }))
    }
}

impl EngineState {
    /// Resumes the work of an earlier run when the engine opens: background jobs, recalls,
    /// mailboxes and invitations. A person's peers are scheduled for dialling here. A company reads
    /// the peers to dial later, a page at a time.
    fn resume_work(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        if self.is_retired {
            return Ok(());
        }

        // Records whether this home lends as a company or as a person. If that has changed, the
        // grants with a `*` are suspended.
        reassign::adopt_rule(tx, self.settings.kind)?;
        self.settings.platform.save(tx)?;
        if self.settings.is_company() {
            feed_updates::prepare(tx)?;
        }

        FormerKeys::expire_all(tx)?;
        if Backlog::next_peer(tx, None)?.is_some() {
            Job::ApplyBacklogs { after: None }.start(tx);
        }

        self.end_abandoned_orders(tx, Timestamp::NEVER)?;
        if self.settings.kind == NodeKind::Person {
            self.resume_relationships(tx)?;
        }

        self.publish_cards_soon(tx);
        self.recall_sender.resume(tx)?;
        self.review_mailboxes(tx)?;
        Ok(self.pairings.load_stored(tx)?)
    }

    /// Handles an event and all that follows from it.
    fn run_step(&mut self, event: Event, tx: &mut Tx<'_>) -> StepResult<()> {
        let is_command = matches!(event, Event::Command { .. });
        self.route_event(event, tx)?;
        self.finish_step(tx, is_command)?;
        self.audit.collect_step(tx, self.disk.is_full())?;
        Ok(())
    }

    /// Passes an event to its handler.
    fn route_event(&mut self, event: Event, tx: &mut Tx<'_>) -> StepResult<()> {
        // The outbound id shows whether a dial or a request belongs to a search for a moved peer,
        // a recall, a card or an opening. Those arms come before the general ones.
        match event {
            Event::Command { ticket, command } => self.run_or_hold_command(tx, ticket, command),
            Event::Tick => self.tick(tx),
            Event::Listening { addresses } => {
                self.on_listening(tx, addresses);
                Ok(())
            }
            Event::NetworkChanged => {
                self.pause_ends.on_network_changed(tx.now.running);
                self.dialler.reset_all_backoffs(tx.now.running, tx.rng);
                self.post_scheduler.reschedule_all(tx.now.running);
                self.recall_sender.on_network_changed(tx.now.running);
                self.discovery.on_network_changed();
                self.publish_cards_soon(tx);
                Ok(())
            }
            Event::Browsed { listener } => self.announce_listener(tx, &listener),
            Event::Announced(announcement) => {
                self.on_announcement(tx, &announcement);
                Ok(())
            }

            Event::LinkUp {
                link,
                outbound_id: Some(outbound_id),
            } if self.searches.contains(outbound_id) => {
                self.on_search_connected(tx, link, outbound_id)
            }
            Event::DialFailed { outbound_id } | Event::Failed { outbound_id }
                if self.searches.contains(outbound_id) =>
            {
                self.on_search_ended(tx, outbound_id, None)
            }
            Event::Answered { outbound_id, bytes } if self.searches.contains(outbound_id) => {
                self.on_search_ended(tx, outbound_id, Some(&bytes))
            }

            Event::LinkUp {
                link,
                outbound_id: Some(outbound_id),
            } if self.recall_sender.contains(outbound_id) => {
                self.on_recall_connected(tx, link, outbound_id)
            }
            Event::DialFailed { outbound_id } | Event::Failed { outbound_id }
                if self.recall_sender.contains(outbound_id) =>
            {
                self.on_recall_failed(tx, outbound_id)
            }
            Event::Answered { outbound_id, bytes } if self.recall_sender.contains(outbound_id) => {
                self.on_recall_answer(tx, outbound_id, &bytes)
            }
            Event::PostStored { outbound_id } if self.recall_sender.contains(outbound_id) => {
                self.on_recall_post_ended(tx, outbound_id, PostOutcome::Stored)
            }

            Event::LinkUp {
                link,
                outbound_id: Some(outbound_id),
            } if self.card_fetches.contains(outbound_id) => {
                self.on_card_link_up(tx, link, outbound_id)
            }
            Event::DialFailed { outbound_id } | Event::Failed { outbound_id }
                if self.card_fetches.contains(outbound_id) =>
            {
                self.finish_card_fetch(tx, outbound_id, None)
            }
            Event::Answered { outbound_id, bytes } if self.card_fetches.contains(outbound_id) => {
                self.finish_card_fetch(tx, outbound_id, Some(&bytes))
            }
            Event::PostStored { outbound_id } if self.card_publisher.contains(outbound_id) => {
                self.on_card_filed(tx, outbound_id, PostOutcome::Stored)
            }
            Event::Failed { outbound_id } if self.card_publisher.contains(outbound_id) => {
                self.on_card_filed(tx, outbound_id, PostOutcome::Failed)
            }
            Event::Answered { outbound_id, .. } | Event::Failed { outbound_id }
                if self.openings.contains(outbound_id) =>
            {
                self.on_opening_sent(tx, outbound_id)
            }
            Event::OpeningCollected {
                relay,
                sender,
                post,
            } => self.on_opening_collected(tx, relay, sender, post),
            Event::CaughtUp { outbound_id } => {
                self.catch_up.on_caught_up(outbound_id);
                Ok(())
            }
            Event::CardsLost => {
                self.publish_cards_soon(tx);
                Ok(())
            }
            Event::LinkUp { link, outbound_id } => self.on_link_up(tx, link, outbound_id),
            Event::Located { link, place } => {
                if self.links.is_open(link) {
                    self.pairings.set_place(link, place);
                }
                Ok(())
            }
            Event::Called { link, origin } => {
                self.pairings.set_origin(link, origin);
                self.links.on_inbound(link);
                Ok(())
            }
            Event::CalledAtMailbox { link, serves } => {
                self.links.on_inbound_at_mailbox(link, serves);
                Ok(())
            }
            Event::PostStored { outbound_id } => {
                self.on_post_ended(tx, outbound_id, PostOutcome::Stored)
            }
            Event::Failed { outbound_id } if self.post_scheduler.contains(outbound_id) => {
                self.on_post_ended(tx, outbound_id, PostOutcome::Failed)
            }
            Event::Collected { peer, post } => self.on_post_collected(tx, peer, &post),
            Event::CollectedAtCounter { post } => self.on_counter_collected(tx, post),
            Event::MailboxOpened { peer, address } => {
                if let Some(mut peer) = Relationship::find(tx, peer)? {
                    peer.mark_mailbox_opened(tx, &address);
                }
                Ok(())
            }
            Event::MailboxMissing { peer, address } => match Relationship::find(tx, peer)? {
                Some(mut peer) => {
                    peer.handle_missing_mailbox(tx, &address)?;
                    self.call_if_resting(tx, &peer);
                    Ok(())
                }
                None => Ok(()),
            },
            Event::LinkDown { link } => self.on_link_down(tx, link),
            Event::DialFailed { outbound_id } => self.on_dial_failed(tx, outbound_id),
            Event::Request {
                link,
                exchange,
                channel: Channel::Pair,
                bytes,
            } => self.on_pair_request(tx, link, exchange, &bytes),
            Event::Request {
                link,
                exchange,
                channel: Channel::Session,
                bytes,
            } => self.on_session_request(tx, link, exchange, &bytes),
            Event::Answered { outbound_id, bytes } => self.on_answer(tx, outbound_id, &bytes),
            Event::Failed { outbound_id } => self.on_request_failed(tx, outbound_id),
            Event::Hint { bytes, .. } => self.on_hint(tx, &bytes),

            Event::DiskLow { is_low } => self.set_disk_low(tx, is_low),
            Event::DiskFull { is_full } => {
                self.disk.set_full(is_full);
                Ok(())
            }
            Event::VaultReplaced => Ok(()),
            Event::Closing => {
                self.audit.flush(tx)?;
                self.flush_uses(tx)
            }
        }
    }

    /// A new id for a dial, a request or a post, by which the event with its result is matched to
    /// it.
    fn new_outbound_id(&mut self) -> OutboundId {
        self.next_outbound_id += 1;
        OutboundId(self.next_outbound_id)
    }

    /// Stores the uses of lent values that were counted in memory, and reports them to their
    /// lenders. A connected lender gets the report at once, unless it has had too many lately. For
    /// an offline one, a post to its mailboxes is scheduled.
    fn flush_uses(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for id in self.uses.flush(tx)? {
            if self.sessions.admit_report(id)
                && let Some(relationship) = Relationship::find(tx, id)?
                && relationship.state == PeerState::Paired
            {
                usage::send_report(tx, &relationship)?;
            } else if !self.sessions.is_connected(id) && tx.has(&Key::peer_with_mailboxes(id))? {
                self.post_scheduler
                    .schedule(id, tx.now.running + POST_DELAY);
            }
        }
        Ok(())
    }

    /// Does the follow-up work that any event may have caused. It drops the in-memory state of
    /// erased relationships, answers waiting commands, closes unused links, notifies each peer for
    /// which there is something new, and updates the feed and the counts. Only the news of a
    /// command ends a quiet start for its peer.
    fn finish_step(&mut self, tx: &mut Tx<'_>, is_command: bool) -> StepResult<()> {
        self.apply_notes(tx)?;
        for id in tx.take_erased() {
            self.sessions.remove_peer(id);
            self.dialler.remove(id);
            self.discovery.remove(id);
            self.rests.remove(id);
            self.pairings.on_relationship_erased(tx, id);
        }

        for (link, request) in self.pairings.take_timeout_declines() {
            if self.links.is_open(link) {
                self.decline_pairing(tx, link, &request);
            }
        }

        // Values that this step took into our own records, such as gifts, go on to their holders.
        let received = std::mem::take(&mut tx.received_fields);
        if !received.is_empty() {
            self.deliver_changes(tx, &received, &[])?;
        }

        self.dispatch_wait_events(tx)?;
        self.apply_notes(tx)?;
        self.schedule_changed_recalls(tx)?;
        self.clean_up_ended_sessions(tx)?;
        self.close_invitation_mailboxes(tx)?;

        for id in tx.take_peers_with_news() {
            if is_command {
                self.end_quiet_for(tx, id)?;
                self.stay_in_contact(tx, id);
            }
            if !self.quiet_period.covers(tx, id)? {
                self.notify_peer(tx, id)?;
            }
        }
        self.skip_delayed_posts(tx);
        self.send_sync_requests(tx)?;

        self.review_rests_after_rules(tx);
        self.emit_record_events(tx)?;
        feed_updates::apply_writes(tx)?;
        Ok(self.update_census(tx)?)
    }

    /// Tells watchers which records the step has changed, both our own and those lent to us.
    fn emit_record_events(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        crate::record::events::emit_events(tx)?;
        if let Some(deadline) = crate::sharing::reading::events::emit_events(tx)? {
            self.due_times.add_deadline(deadline);
        }
        Ok(())
    }

    /// Gets a step's changes to a peer. A connected peer gets them over its session. For any other,
    /// this schedules a post to its mailboxes and a dial, and publishes a gossip hint that asks it
    /// to call.
    fn notify_peer(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StepResult<()> {
        if let Some(session) = self.sessions.newest(id) {
            self.sessions.request_sync(session);
            if session.link.is_through_relay() {
                self.post_scheduler
                    .schedule(id, tx.now.running + POST_DELAY);
            }
            return self.add_company_to_waiting_list(tx, id);
        }

        let Some(mut relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };

        mailboxes::update_mailboxes(tx, &mut relationship)?;
        self.schedule_post(tx, &relationship);
        if relationship.can_be_dialled() {
            self.dialler.dial_now(id, tx.now.running);
            self.add_to_waiting_list(tx, &relationship)?;
        }

        if relationship.state == PeerState::Paired
            && let Some((topic, bytes)) = self.hints.make_hint(tx, &relationship)?
        {
            tx.push_effect(Effect::Publish { topic, bytes });
        }
        Ok(())
    }

    /// Sends a sync request in each session that needs one.
    fn send_sync_requests(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for (session, peer, link) in self.sessions.take_due_requests() {
            let renews_lease = self
                .sessions
                .get_mut(session)
                .is_some_and(|session| session.renews_leases());
            if renews_lease && let Some(relationship) = Relationship::find(tx, peer)? {
                // The head that we send now extends the peer's lease, even if a crash keeps us from
                // learning that it arrived.
                crate::peer::log::mark_peer_seen(tx, &relationship)?;
            }

            let outbound_id = self.new_outbound_id();
            let message = Message::Sync {
                session,
                outbound_id,
            };
            tx.push_effect(Effect::Send {
                outbound_id,
                link,
                channel: Channel::Session,
                message,
            });
        }
        Ok(())
    }
}
