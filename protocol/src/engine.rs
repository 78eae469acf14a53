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

mod applying_rules;
mod card_fetches;
mod card_publishing;
mod census;
mod checking_in;
mod command;
mod delayed_reads;
mod dialling;
mod event_source;
#[cfg(test)]
pub(crate) mod fixtures;
pub mod host;
#[cfg(test)]
mod hostile_peer_tests;
mod incoming;
mod intake;
mod jobs;
#[cfg(test)]
mod key_rotation_tests;
mod limits;
mod links;
mod mailboxes;
mod moved_peers;
mod openings;
#[cfg(test)]
mod pairing_abuse_tests;
mod pause_ends;
mod pending_replies;
mod presence;
mod recall_delivery;
mod relayed_messages;
mod resuming;
mod retirement;
mod starting;
mod sync;
#[cfg(test)]
mod tests;
mod timers;
mod visits;

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use allod_crypto::Vault;
use census::Census;
use delayed_reads::DelayedReads;
use mailboxes::MailboxReview;
use moved_peers::Search;
use pause_ends::PauseEnds;
use pending_replies::PendingReplies;
use rand_core::CryptoRng;
use recall_delivery::RecallSender;
use sync::WaitEvent;

use self::{card_fetches::CardFetches, card_publishing::CardPublisher, openings::Openings};
use crate::{
    back_office::audit::AuditBuffer,
    engine::event_source::EventSource,
    exchanges::rekey,
    link::{
        dialler::{DialProblem, Dialler},
        hints::Hints,
        invariants,
        post_scheduler::{POST_DELAY, PostOutcome, PostScheduler},
        session::Sessions,
        shares,
        shares::Shares,
    },
    model::{
        id::{Link, OutboundId, RelationshipId},
        limit::Limit,
        time::{Now, Timestamp},
    },
    operations::{feed_updates, relocation::Departure, restore::former_keys::FormerKeys, shared},
    peer::{
        backlog::Backlog, pairing::Pairings, platform::Platform, quiet_start::StartCause,
        relationship::Relationship,
    },
    sharing::{reading::ReadCache, reassign, usage, usage::UseCounter},
    step::{
        command::{NodeKind, PeerState},
        effect::{Channel, Effect, MailboxAudience, Message},
        event::Event,
        job::{Job, ResealStage},
        store::{Batch, StoreResult, View},
        table::Key,
        tx::{RecordChange, StepError, StepResult, Tx},
    },
    wire::hint::TOPICS,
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
        }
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
    sessions: Sessions,
    dialler: Dialler,
    /// When the quiet start ends. `None` if there is none.
    quiet_until: Option<Timestamp>,
    post_scheduler: PostScheduler,
    recall_sender: RecallSender,
    pairings: Pairings,
    card_fetches: CardFetches,
    card_publisher: CardPublisher,
    openings: Openings,
    replies: PendingReplies,
    delayed_reads: DelayedReads,
    cache: ReadCache,
    /// The events that the current step has produced for waiting commands. They are cleared after
    /// each step.
    wait_events: Vec<WaitEvent>,
    uses: UseCounter,
    audit: AuditBuffer,
    hints: Hints,
    pause_ends: PauseEnds,
    /// The running searches for peers that have moved. Each is keyed by the outbound id of its
    /// dial, and later by that of its hello.
    searches: BTreeMap<OutboundId, Search>,
    listen_addresses: Vec<String>,
    /// When to tell peers about a change of our listening addresses.
    addresses_settle_at: Option<Duration>,
    /// All open links.
    links: BTreeSet<Link>,
    /// The links of peers and of pairings. Only these count when a full company dismisses
    /// customers, so strangers displace nobody.
    protected_links: BTreeSet<Link>,
    /// The links that we opened, and the peers to which we sent a hello over each.
    outbound_links: BTreeMap<Link, BTreeSet<RelationshipId>>,
    /// The links that came in through one of our mailboxes at a relay, each with whom that mailbox
    /// is for.
    mailbox_links: BTreeMap<Link, MailboxAudience>,
    /// The running pass that updates the mailboxes of all relationships. `None` once it is done.
    mailbox_review: Option<MailboxReview>,
    /// The outbound requests that decline a pairing, and their links.
    declines: BTreeMap<OutboundId, Link>,
    next_outbound_id: u64,
    /// Whether the network has reported our listening addresses.
    is_network_up: bool,
    /// Whether the store may hold background jobs.
    may_have_jobs: bool,
    /// The job that ran most recently.
    last_job: Option<Key>,
    /// Whether the tags by which we recognise gossip hints still have to be computed for this hour.
    are_hints_stale: bool,
    /// The cursor of the search for peers that know an outdated address of ours. `None` once the
    /// search is done.
    announce_cursor: Option<RelationshipId>,
    rotation: Rotation,
    /// The disk is nearly full, so the remaining space is reserved for our own writes.
    is_disk_low: bool,
    /// The bytes that all peers' entries have written since the disk became nearly full.
    quotas_used_bytes: u64,
    /// The disk is full, and the reserve is kept for revocations.
    is_disk_full: bool,
    /// The next stored deadline.
    next_deadline: Option<Timestamp>,
    /// When a session next has to renew its head.
    next_renewal: Option<Duration>,
    /// When to check for due key changes, and to send delayed use reports.
    next_rekey: Duration,
    /// When the round of resealing comes to its next bucket. `None` while no bucket waits for it.
    next_reseal: Option<Duration>,
    /// No session is dismissed before this time, because the candidates were busy.
    dismissals_resume_at: Duration,
    /// The bytes that each peer has made us send through relays, in sessions and as receipts.
    /// They are rate-limited.
    frame_shares: Shares,
    /// When each of our limits was last reached, and by whom.
    reached_limits: BTreeMap<Limit, (Timestamp, Option<RelationshipId>)>,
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
    /// `StoreFault` if the store fails or is damaged.
    pub fn open(
        view: &dyn View,
        vault: Vault,
        settings: Settings,
        now: Now,
        rng: &mut dyn CryptoRng,
    ) -> StoreResult<(Self, Step)> {
        let dialler = Dialler::new(settings.kind, now.running);
        let live = EngineState {
            sessions: Sessions::new(settings.kind),
            settings,
            started_at: now.wall,
            is_retired: Departure::exists(view)?,
            dialler,
            quiet_until: None,
            post_scheduler: PostScheduler::new(now.running),
            recall_sender: RecallSender::new(now.running),
            pairings: Pairings::default(),
            card_fetches: CardFetches::default(),
            card_publisher: CardPublisher::default(),
            openings: Openings::default(),
            replies: PendingReplies::default(),
            delayed_reads: DelayedReads::default(),
            cache: ReadCache::default(),
            wait_events: Vec::new(),
            uses: UseCounter::default(),
            audit: AuditBuffer::default(),
            hints: Hints::default(),
            pause_ends: PauseEnds::new(now.running),
            searches: BTreeMap::new(),
            listen_addresses: Vec::new(),
            addresses_settle_at: None,
            links: BTreeSet::new(),
            protected_links: BTreeSet::new(),
            outbound_links: BTreeMap::new(),
            mailbox_links: BTreeMap::new(),
            mailbox_review: Some(MailboxReview::FIRST),
            declines: BTreeMap::new(),
            next_outbound_id: 1,
            is_network_up: false,
            may_have_jobs: true,
            last_job: None,
            are_hints_stale: true,
            announce_cursor: None,
            rotation: Rotation::Idle,
            is_disk_low: false,
            quotas_used_bytes: 0,
            is_disk_full: false,
            next_deadline: Some(Timestamp::from_millis(0)),
            next_renewal: None,
            next_rekey: now.running + rekey::CHECK_INTERVAL,
            next_reseal: None,
            dismissals_resume_at: Duration::ZERO,
            frame_shares: Shares::new(shares::FRAME_RATES),
            reached_limits: BTreeMap::new(),
            census: None,
        };

        let mut engine = Self { vault, state: live };
        let mut tx = Tx::new(view, &engine.vault, rng, now);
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
                self.state.may_have_jobs |= tx.started_job();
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
            && session.link.is_through_relay()
            && let Some(peer) = self.state.sessions.peer_of(session)
        {
            self.state
                .frame_shares
                .charge(peer, bytes.len(), now.running);
        }
        Ok(bytes)
    }

    /// How long the driver may wait for other events before it sends [`Event::Tick`]. `None` means
    /// that no tick is needed.
    #[must_use]
    pub fn wake_in(&self, now: Now) -> Option<Duration> {
        if self.state.rotation == Rotation::Replacing {
            return None;
        }
        self.state.next_timer(now)
    }

    /// Whether the home is moving to another device, so that the engine only reads and revokes.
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
        if self.state.rotation == Rotation::Replacing {
            if matches!(event, Event::VaultReplaced) {
                self.state.rotation = Rotation::Idle;
                self.state.may_have_jobs = true;
            }
            return Ok(None);
        }
        if !self.state.may_have_jobs {
            return Ok(None);
        }

        let next = Job::load_next(
            &Tx::new(view, &self.vault, &mut *rng, now),
            self.state.last_job.as_ref(),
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

        self.state.rotation = Rotation::Replacing;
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
            return Ok(self.recall_sender.resume(tx)?);
        }

        // Records whether this home lends as a company or as a person. If that has changed, the
        // grants with a `*` are suspended.
        reassign::adopt_rule(tx, self.settings.kind)?;
        self.settings.platform.save(tx)?;
        if self.settings.kind == NodeKind::Company {
            feed_updates::prepare(tx)?;
        }

        FormerKeys::expire_all(tx)?;
        if Backlog::next_peer(tx, None)?.is_some() {
            Job::ApplyBacklogs { after: None }.start(tx);
        }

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
        self.audit.collect_step(tx, self.is_disk_full)?;
        Ok(())
    }

    /// Passes an event to its handler.
    fn route_event(&mut self, event: Event, tx: &mut Tx<'_>) -> StepResult<()> {
        // The outbound id shows whether a dial or a request belongs to a search for a moved peer,
        // a recall, a card or an opening. Those arms come before the general ones.
        match event {
            Event::Command { ticket, command } => {
                self.run_command_and_count_revision(tx, ticket, command)
            }
            Event::Tick => self.tick(tx),
            Event::Listening { addresses } => {
                self.on_listening(tx, addresses);
                Ok(())
            }
            Event::NetworkChanged => {
                self.pause_ends.listening_since = tx.now.running;
                self.dialler.reset_all_backoffs(tx.now.running, tx.rng);
                self.post_scheduler.reschedule_all(tx.now.running);
                self.recall_sender.scheduler.reschedule_all(tx.now.running);
                self.publish_cards_soon(tx);
                Ok(())
            }

            Event::LinkUp {
                link,
                outbound_id: Some(outbound_id),
            } if self.searches.contains_key(&outbound_id) => {
                self.on_search_connected(tx, link, outbound_id)
            }
            Event::DialFailed { outbound_id } | Event::Failed { outbound_id }
                if self.searches.contains_key(&outbound_id) =>
            {
                self.on_search_ended(tx, outbound_id, None)
            }
            Event::Answered { outbound_id, bytes } if self.searches.contains_key(&outbound_id) => {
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
            Event::CardsLost => {
                self.publish_cards_soon(tx);
                Ok(())
            }
            Event::LinkUp { link, outbound_id } => self.on_link_up(tx, link, outbound_id),
            Event::Located { link, place } => {
                if self.links.contains(&link) {
                    self.pairings.places.insert(link, place);
                }
                Ok(())
            }
            Event::Called { link, origin } => {
                self.pairings.counter.origins.insert(link, origin);
                self.on_link_up(tx, link, None)
            }
            Event::CalledAtMailbox { link, serves } => {
                self.mailbox_links.insert(link, serves);
                self.on_link_up(tx, link, None)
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
                Some(mut peer) => Ok(peer.handle_missing_mailbox(tx, &address)?),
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

            Event::DiskLow { is_low: is_short } => self.set_disk_low(tx, is_short),
            Event::DiskFull { is_full } => {
                self.is_disk_full = is_full;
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

    /// Records that the network is up. The first time, a company or a gossip carrier also
    /// subscribes to all topics of gossip hints, since any subset would identify the node. A person
    /// dials every peer anyway and needs no hints.
    fn subscribe_to_hints(&mut self, tx: &mut Tx<'_>) {
        let needs_hints = self.settings.carrier || self.settings.kind == NodeKind::Company;
        let was_network_up = std::mem::replace(&mut self.is_network_up, true);
        if !was_network_up && needs_hints {
            tx.push_effect(Effect::Subscribe {
                topics: (0..TOPICS).collect(),
            });
        }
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
            self.pairings.on_relationship_erased(tx, id);
        }

        for (link, request) in self.pairings.take_timeout_declines() {
            if self.links.contains(&link) {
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
            }
            if !self.leaves_alone(tx, id)? {
                self.notify_peer(tx, id)?;
            }
        }
        self.skip_delayed_posts(tx);
        self.send_sync_requests(tx)?;

        feed_updates::apply_writes(tx)?;
        shared::mark_changed_items(tx)?;
        Ok(self.update_census(tx)?)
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
                .is_some_and(|session| session.renew_every.is_some());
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
