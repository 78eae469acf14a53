//! Posts relayed messages for peers that are offline, and receives theirs (`docs/protocol/reach.md`
//! §27.4).
//!
//! A *relayed message* is a sync message that a relay stores until its peer collects it.
//!
//! A post can't be withdrawn: a relay may deliver any that it has ever seen, at any time. So what
//! a post carries counts as delivered in the step that writes it. A received post is a `Sync` like
//! any other, which is safe to repeat, except that it never counts as a sign that the peer is
//! online now.

use std::time::Duration;

use allod_crypto::{SecretKey, sha256};

use super::{
    EngineState, intake::Source, mailboxes, pending_replies::PostStage, sync::on_peer_alive,
};
use crate::{
    dispatch::capability_entries,
    exchanges::{quote_requests, rekey},
    link::{
        outgoing,
        outgoing::EntryBudget,
        post_scheduler::{POST_DELAY, PostInFlight, PostOutcome},
    },
    model::{
        id::{OutboundId, RelationshipId},
        limits::{CLOCK_AHEAD_MAX, RELAYED_AHEAD_MAX, RELAYED_AHEAD_MAX_BYTES, RELAYED_MAX_BYTES},
    },
    operations::{
        push,
        restore::{claim, claim::SignOfLife, former_keys::FormerKeys},
    },
    peer::{
        capabilities,
        case::Case,
        incarnation, log,
        mailboxes::derive_slot,
        postings::{PendingReply, Postings},
        relationship::Relationship,
    },
    sharing::{delivery, grant::Grant, usage},
    step::{
        command::{DeliveryObstacle, PeerState},
        effect::{Destination, Effect, RelayAction, Urgency},
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::{
        extras::Extras,
        header::{Hash, WireEntry},
        post::to_answer_slot,
        relayed::{RelayedBinding, RelayedMessage},
        session::SyncMessage,
    },
};

/// The longest time between two checks of a peer for which something is pending. The monotonic
/// clock stops during sleep.
const CHECK_WITHIN: Duration = Duration::from_secs(3_600);
/// How often uses are reported without a session, so that frequent reads do not fill the post.
const REPORT_EVERY: Duration = Duration::from_secs(3_600);
/// After so many failed posts an answer is no longer owed. The peer may have closed its mailboxes
/// for good.
const ANSWER_ATTEMPTS_MAX: u32 = 10;

/// Total size of the entries in an opening. With its head it fits the third size of padding.
const OPENING_ENTRIES_MAX_BYTES: usize = 52 * 1024;

/// A relayed message that is ready to be sealed.
struct Draft {
    relayed: RelayedMessage,
    /// A hash of its contents, which shows whether a relay has the same message already.
    digest: Hash,
    /// The sequence of the last entry of our log that it carries.
    through: u64,
    urgency: Urgency,
}

impl EngineState {
    /// Schedules a check of whether a message has to be posted to a peer's mailboxes. It does
    /// nothing if we share no relay with the peer.
    pub(super) fn schedule_post(&mut self, tx: &Tx<'_>, relationship: &Relationship) {
        if relationship.mailboxes.has_shared_relay() {
            self.post_scheduler
                .schedule(relationship.id, tx.now.running);
        }
    }

    /// Schedules an urgent post to a peer's mailboxes, which replaces the one stored there. It is
    /// called when something was revoked or removed, or a claim to be us must be contested.
    pub(super) fn replace_post(&mut self, tx: &Tx<'_>, relationship: &Relationship) {
        if relationship.mailboxes.has_shared_relay() {
            self.post_scheduler
                .schedule_urgently(relationship.id, tx.now.running);
        }
    }

    /// Whether a command's reply should wait for a post to a relay (`Scheduled`) or not
    /// (`Skipped`). A post helps only if the peer is offline and shares a relay with us.
    pub(super) fn initial_post_stage(
        relationship: &Relationship,
        hindrance: DeliveryObstacle,
    ) -> PostStage {
        let is_away = matches!(
            hindrance,
            DeliveryObstacle::Offline | DeliveryObstacle::Paused
        );
        if is_away && relationship.mailboxes.has_shared_relay() {
            PostStage::Scheduled
        } else {
            PostStage::Skipped
        }
    }

    /// Stops commands' replies from waiting for posts that are not due yet.
    pub(super) fn skip_delayed_posts(&mut self, tx: &mut Tx<'_>) {
        for id in self.replies.peers_awaiting_posts() {
            if !self.post_scheduler.is_due(id, tx.now.running) {
                self.replies
                    .advance_post(tx, id, PostStage::Scheduled, PostStage::Skipped);
            }
        }
    }

    /// Takes the next peer whose check is due, and posts a message to its mailboxes if it needs
    /// one. A peer that answers in a session gets none. Replies that wait for the post go on
    /// waiting only if it carries all that the peer lacks.
    pub(super) fn post_next_relayed_message(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Some((id, failures)) = self.post_scheduler.take_due(tx.now.running) else {
            return Ok(());
        };

        let mut is_complete = false;
        match self.sessions.unanswered_since(id) {
            // A peer whose laptop was closed seems connected until a request times out, and by then
            // we may be offline too. So it gets a post if it does not answer soon.
            Some(since) if tx.now.running < since + POST_DELAY => {
                self.post_scheduler.schedule(id, since + POST_DELAY)
            }
            None if self.sessions.is_connected(id) => {}
            _ => is_complete = self.post_if_due(tx, id, failures)?,
        }

        let stage = if is_complete {
            PostStage::InFlight
        } else {
            PostStage::Skipped
        };
        self.replies
            .advance_post(tx, id, PostStage::Scheduled, stage);
        Ok(())
    }

    /// Posts our unacknowledged entries and our head to a peer's mailboxes if a post is due, and
    /// otherwise schedules the next check. `failures` counts the posts that failed before. Returns
    /// whether it made a post that carries all that the peer lacks.
    fn post_if_due(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        failures: u32,
    ) -> StepResult<bool> {
        let Some(key) = find_post_key(tx, id)? else {
            return Ok(false);
        };

        // A resting company would learn from each new address that she has started.
        if !self.rests.is_resting(id) {
            self.append_pending_entries(tx, id)?;
        }
        let relationship = Relationship::load(tx, id)?;
        let postings = Postings::load_or_default(tx, id)?;
        let own_log = log::load_own(tx, &relationship)?;
        // A peer whose home was rolled back has less than it once acknowledged.
        let first = own_log
            .acknowledged
            .min(postings.went_back_to.unwrap_or(u64::MAX))
            + 1;
        let budget = EntryBudget {
            bytes: match relationship.opening {
                Some(_) => OPENING_ENTRIES_MAX_BYTES,
                None => RELAYED_MAX_BYTES,
            },
            allows_oversized_first: true,
        };
        let entries = outgoing::load_entries(tx, &relationship, first, budget)?;
        let through = first + entries.len() as u64 - 1;

        let mut grants = Grant::load_open_with(tx, id)?;
        grants.retain(|grant| grant.is_lending(tx.wall()));
        let mut is_complete = through + 1 == own_log.next_sequence;
        let mut has_head = true;
        for grant in &grants {
            is_complete &= !delivery::is_due(tx, grant)?;
            // A head would let the peer go on reading what was removed.
            has_head &=
                !relationship.may_receive_values() || !delivery::has_due_removal(tx, grant)?;
        }

        // Only the grants whose lease this post renews matter from here on.
        let renews_leases = has_head && relationship.state == PeerState::Paired;
        grants.retain(|grant| renews_leases && grant.lease_to_renew().is_some());
        let shortest_lease = grants.iter().filter_map(Grant::lease_to_renew).min();
        let digest = post_digest(&relationship, &entries, has_head);
        let due_in = postings.time_until_due(
            tx.wall(),
            own_log.has_unacknowledged().then_some(digest),
            shortest_lease,
        );
        if due_in != Some(Duration::ZERO) {
            self.schedule_next_check(tx, &relationship, due_in)?;
            return Ok(false);
        }

        for mut grant in grants {
            grant.posted_at = grant.posted_at.max(Some(tx.wall()));
            grant.save(tx);
        }
        // This comes second, since it writes some of the same rows.
        delivery::mark_once_delivered(tx, &relationship)?;

        let mut sync = outgoing::build_sync(tx, &relationship, entries)?;
        if !has_head {
            sync.heads.clear();
        }
        let relayed = RelayedMessage {
            at: tx.wall(),
            sync,
        };
        // A repetition is no news.
        let first_unposted = first.max(postings.stored_through + 1);
        let draft = Draft {
            relayed,
            digest,
            through,
            urgency: push::urgency_of(tx, &relationship, first_unposted..=through)?,
        };
        self.send_relayed_message(tx, &relationship, &key, draft, failures)?;
        Ok(is_complete)
    }

    /// Schedules the next check of a peer that needs no post now. `due_in` is the time until it
    /// needs one. Without that, a check is scheduled only if there are uses to report to the peer.
    fn schedule_next_check(
        &mut self,
        tx: &Tx<'_>,
        peer: &Relationship,
        due_in: Option<Duration>,
    ) -> StoreResult<()> {
        let has_uses = peer.state == PeerState::Paired && tx.has_any(&Key::uses_of(peer.id))?;
        let wait = match due_in {
            Some(wait) => wait.min(CHECK_WITHIN),
            None if has_uses => CHECK_WITHIN,
            None => return Ok(()),
        };
        self.post_scheduler.schedule(peer.id, tx.now.running + wait);
        Ok(())
    }

    /// Prepares our log for a post to an offline peer. It appends what a session would send at its
    /// beginning, as far as that fits into a post: changed values, use reports, key changes, our
    /// capabilities and our profile.
    fn append_pending_entries(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StepResult<()> {
        let relationship = Relationship::load(tx, id)?;
        for mut grant in delivery::grants_due_to(tx, id)? {
            if has_space_in_post(tx, &relationship)? {
                delivery::cut_without_waiting(tx, &relationship, &mut grant)?;
            }
        }
        if !has_space_in_post(tx, &relationship)? {
            return Ok(());
        }

        let next_before = log::load_own(tx, &relationship)?.next_sequence;
        let reported_at = Postings::load_or_default(tx, id)?.reported_at;
        let now = tx.wall();
        if relationship.state == PeerState::Paired
            && (now < reported_at || now.since(reported_at) >= REPORT_EVERY)
        {
            usage::send_report(tx, &relationship)?;
            if log::load_own(tx, &relationship)?.next_sequence > next_before {
                Postings::update(tx, id, |row| row.reported_at = now)?;
            }
        }

        // A copy of the holder's keys opens every post until they change, so that must not wait for
        // a session.
        rekey::start_if_due(tx, &mut Relationship::load(tx, id)?)?;
        rekey::reply_if_due(tx, &mut Relationship::load(tx, id)?)?;
        capability_entries::announce_if_changed(tx, &relationship)?;
        self.send_profile_if_changed(tx, Relationship::load(tx, id)?)
    }

    /// Seals a relayed message, and posts it to the peer's mailboxes. `failures` counts the posts
    /// that failed before it.
    fn send_relayed_message(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        key: &SecretKey,
        draft: Draft,
        failures: u32,
    ) -> StoreResult<()> {
        let Draft {
            relayed,
            digest,
            through,
            urgency,
        } = draft;
        let own_log = log::load_own(tx, relationship)?;
        let their_log = log::load_peer(tx, relationship)?;
        let binding = outgoing_binding(tx, relationship)?;
        if relationship.doubts.is_warned(tx.wall()) {
            self.post_contest(tx, relationship, key, &binding, &relayed);
        }

        let post = seal_post(tx, relationship, key, &relayed)?;
        let outbound_id = self.new_outbound_id();

        let flight = PostInFlight {
            peer: relationship.id,
            digest,
            at: relayed.at,
            log: own_log.log,
            through,
            acknowledges: their_log.last_hash,
            size_bytes: post.len(),
        };

        self.post_scheduler
            .start_post(outbound_id, flight, failures, tx.now.running);
        let to_destination = |(relay, name)| Destination {
            relay,
            name,
            passes: Vec::new(),
        };
        let mailboxes = relationship
            .mailboxes
            .shared_mailboxes()
            .map(to_destination);
        tx.push_effect(Effect::Relay(RelayAction::Store {
            outbound_id,
            mailboxes: mailboxes.collect(),
            post,
            urgency,
        }));
        Ok(())
    }

    /// Posts the acknowledgements of `relayed` alone, which contests a claim to be us. So short a
    /// post fits into our pass, and no neighbour on our IP address can keep it out.
    fn post_contest(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        key: &SecretKey,
        binding: &RelayedBinding,
        relayed: &RelayedMessage,
    ) {
        let contest = RelayedMessage {
            // The whole message follows, and must not look like a replay.
            at: relayed.at.before(Duration::from_millis(1)),
            sync: SyncMessage {
                heads: Vec::new(),
                have: relayed.sync.have.clone(),
                entries: Vec::new(),
                proof: relayed.sync.proof.clone(),
            },
        };
        let slot = to_answer_slot(derive_slot(&peer.mailbox_seed()));
        let post = contest.seal(key, binding, slot, tx.rng);

        let mailboxes = peer
            .mailboxes
            .shared_mailboxes()
            .map(|(relay, name)| Destination {
                passes: peer.passes_at(&relay.url),
                relay,
                name,
            });
        tx.push_effect(Effect::Relay(RelayAction::Store {
            outbound_id: self.new_outbound_id(),
            mailboxes: mailboxes.collect(),
            post,
            urgency: Urgency::Routine,
        }));
    }

    /// Handles the result of posting a relayed message. It tells the waiting replies, and records
    /// what the relay has stored. We stop owing the peer an answer if the post acknowledged all its
    /// entries, or too many posts have failed.
    pub(super) fn on_post_ended(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
        outcome: PostOutcome,
    ) -> StepResult<()> {
        let Some((flight, failures)) =
            self.post_scheduler
                .finish_post(outbound_id, outcome, tx.now.running)
        else {
            return Ok(());
        };
        self.replies
            .advance_post(tx, flight.peer, PostStage::InFlight, outcome.into());

        let Some(mut relationship) = Relationship::find(tx, flight.peer)? else {
            return Ok(());
        };

        // A restore may have ended the log that the post carried.
        let is_current_log = flight.log == log::load_own(tx, &relationship)?.log;
        let through = if is_current_log { flight.through } else { 0 };
        let is_stored = outcome == PostOutcome::Stored;
        let is_answered =
            is_stored && log::load_peer(tx, &relationship)?.last_hash == flight.acknowledges;
        Postings::update(tx, flight.peer, |row| {
            if is_stored {
                row.mark_stored(flight.digest, flight.at, through);
            }
            if is_answered || failures >= ANSWER_ATTEMPTS_MAX {
                row.pending_reply = PendingReply::Nothing;
            }
        })?;
        if is_stored {
            claim::begin_pauses(tx, &mut relationship, through);
        }
        Ok(mailboxes::update_mailboxes(tx, &mut relationship)?)
    }

    /// Receives a post from the mailbox that we have for a peer: a relayed message, or else a
    /// recall. Anybody may have put it there, so one that does not decrypt is dropped. If the
    /// message calls for an answer, a sync or a post of ours is scheduled.
    pub(super) fn on_post_collected(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        post: &[u8],
    ) -> StepResult<()> {
        let Some(mut relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };
        self.rests.on_activity(id, tx.now.running);

        let binding = incoming_binding(tx, &relationship)?;
        let open =
            |(generation, key)| Some((generation, RelayedMessage::open(post, &key, &binding)?));
        let Some((generation, RelayedMessage { at, sync })) =
            relationship.forward_keys().find_map(open)
        else {
            return self.on_other_post(tx, &mut relationship, post);
        };

        // A message that is no newer than the last may be a replay.
        let is_fresh = Postings::load_or_default(tx, id)?.last_received_at < at
            && at <= tx.wall().after(CLOCK_AHEAD_MAX);
        let has_entries = !sync.entries.is_empty();
        let was_warned = relationship.doubts.is_warned(tx.wall());
        let have = sync.have.first().map(|have| have.sequence);
        let acknowledged_before = log::load_own(tx, &relationship)?.acknowledged;
        let next_before = log::load_peer(tx, &relationship)?.next_sequence;

        rekey::drop_older_generations(tx, &mut relationship, generation)?;
        self.receive_sync(tx, Source::Relayed { peer: id, is_fresh }, sync)?;
        let Some(mut relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };

        let acknowledged = log::load_own(tx, &relationship)?.acknowledged;
        let next = log::load_peer(tx, &relationship)?.next_sequence;
        if !is_fresh && acknowledged == acknowledged_before && next == next_before {
            return Ok(());
        }

        let has_new_entries = next > next_before;
        if is_fresh {
            on_peer_alive(tx, &mut relationship, at)?;
            claim::contest(tx, &mut relationship, SignOfLife::Post(at));
        }
        if has_new_entries {
            quote_requests::recheck_choices(tx, id)?;
        }

        let owed = match self.sessions.newest(id) {
            Some(session) => {
                self.sessions.request_sync(session);
                PendingReply::Nothing
            }
            None if has_new_entries => PendingReply::Answer,
            None if has_entries && is_fresh => PendingReply::Reminder,
            None => PendingReply::Nothing,
        };

        Postings::update(tx, id, |row| {
            row.pending_reply = row.pending_reply.max(owed);
            if is_fresh {
                row.last_received_at = at;
                // A peer that has less than it acknowledged before was rolled back.
                row.went_back_to = have.filter(|have| *have < acknowledged);
            } else if acknowledged > acknowledged_before {
                row.went_back_to = None;
            }
        })?;
        mailboxes::update_mailboxes(tx, &mut relationship)?;
        self.leave_alone_if_level(tx, &relationship)?;
        // Our answer contests a claim, and a phone may be closed again in a second. Only the first
        // warning skips the delays, so that a peer can't spend our quota at the relay.
        if !was_warned && relationship.doubts.is_warned(tx.wall()) {
            self.replace_post(tx, &relationship);
        } else {
            self.schedule_post(tx, &relationship);
        }
        Ok(())
    }

    /// Receives a post from our mailbox for a peer that is no message of its present home: a marker
    /// of our own, a message of a home that we have replaced, or a recall.
    fn on_other_post(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &mut Relationship,
        post: &[u8],
    ) -> StepResult<()> {
        if self.pause_ends.take_marker(tx, peer, post) {
            return Ok(());
        }
        if FormerKeys::load_or_default(tx, peer.id)?.is_sign_of_life(peer, post, tx.wall()) {
            return claim::freeze_as_contested(tx, peer);
        }
        self.receive_posted_recall(tx, Some(peer.id), post)
    }
}

/// Seals our opening with the first entry of our log alone, for a direct link. The session that
/// follows brings the rest. `None` if we have no opening to send.
pub(super) fn seal_first_entry(
    tx: &mut Tx<'_>,
    peer: &Relationship,
) -> StoreResult<Option<Vec<u8>>> {
    if peer.opening.is_none() {
        return Ok(None);
    }
    let Some(key) = find_forward_key(tx, peer)? else {
        return Ok(None);
    };

    let entries = outgoing::load_entries(tx, peer, 1, EntryBudget::ONE_ENTRY)?;
    let mut sync = outgoing::build_sync(tx, peer, entries)?;
    // A head renews leases, which only a post or a session accounts for.
    sync.heads.clear();
    let relayed = RelayedMessage {
        at: tx.wall(),
        sync,
    };
    seal_post(tx, peer, &key, &relayed).map(Some)
}

/// Seals a relayed message as a post. It is an opening until the company has answered.
fn seal_post(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    key: &SecretKey,
    relayed: &RelayedMessage,
) -> StoreResult<Vec<u8>> {
    let binding = outgoing_binding(tx, peer)?;
    let post = relayed.seal(key, &binding, derive_slot(&peer.mailbox_seed()), tx.rng);
    Ok(match &peer.opening {
        Some(opening) => opening.wrap(post),
        None => post,
    })
}

/// The key that seals a post to this peer, or `None` if we can't post to it.
fn find_post_key(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<Option<SecretKey>> {
    match Relationship::find(tx, id)? {
        Some(peer) if peer.mailboxes.has_shared_relay() => find_forward_key(tx, &peer),
        _ => Ok(None),
    }
}

/// The key that seals a relayed message to this peer, or `None` if it would not read one. The key is
/// of the generation that our hellos use, which the peer has even in the middle of a change of keys.
fn find_forward_key(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<SecretKey>> {
    let reads_relayed_messages =
        capabilities::peer_reads(tx, peer.id, (RelayedMessage::KIND, 1), &Extras::default())?;
    if !reads_relayed_messages
        || peer.state == PeerState::Pending
        || incarnation::awaits_peer(tx, peer)?
    {
        return Ok(None);
    }

    Ok(peer
        .forward_keys()
        .find(|(generation, _)| *generation == peer.hello_generation)
        .map(|(_, key)| key))
}

/// The associated data under which our posts to a peer are sealed.
fn outgoing_binding(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<RelayedBinding> {
    Ok(RelayedBinding {
        tag: peer.tag,
        writer: peer.side.role(),
        writers_log: log::load_own(tx, peer)?.log,
        readers_log: log::load_peer(tx, peer)?.log,
    })
}

/// The associated data under which a peer's posts to us are sealed. It names both logs. A restored
/// home has a new log, so it can't open old posts, which could revive what has ended since its
/// backup.
fn incoming_binding(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<RelayedBinding> {
    let writers_log = log::load_peer(tx, peer)?.log;
    let readers_log = log::load_own(tx, peer)?.log;
    Ok(RelayedBinding {
        tag: peer.tag,
        writer: peer.side.role().other(),
        writers_log,
        readers_log,
    })
}

/// Whether so few entries are unacknowledged that more may be appended, and a revocation still fits
/// into the post after them.
fn has_space_in_post(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<bool> {
    let own = log::load_own(tx, relationship)?;
    let unacknowledged = own.acknowledged + 1..own.next_sequence;
    if unacknowledged.end - unacknowledged.start >= RELAYED_AHEAD_MAX {
        return Ok(false);
    }

    let mut bytes = 0;
    for sequence in unacknowledged {
        let entry = log::load_wire_entry(tx, relationship.id.scope(own.log), sequence)?;
        bytes += entry.map_or(0, |entry| entry.size_bytes());
    }
    Ok(bytes < RELAYED_AHEAD_MAX_BYTES)
}

/// A hash of a post's contents: its target mailboxes, whether it has a head, and its entries with
/// or without their payloads. The time and the acknowledgement are left out, so a mere repetition
/// has the same hash.
fn post_digest(relationship: &Relationship, entries: &[WireEntry], has_head: bool) -> Hash {
    let mailbox_names: Vec<u8> = relationship
        .mailboxes
        .shared_mailboxes()
        .flat_map(|(_, name)| name.0)
        .collect();
    let mut parts: Vec<&[u8]> = vec![&mailbox_names, if has_head { b"1" } else { b"0" }];
    for entry in entries {
        parts.extend([
            entry.signature.as_slice(),
            if entry.payload.is_empty() { b"0" } else { b"1" },
        ]);
    }
    sha256(&parts)
}
