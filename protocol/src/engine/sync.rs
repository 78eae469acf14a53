//! Delivers what is due to a connected peer, and acts on the notes that a step has left
//! (`docs/protocol/core.md` §11).

use super::{EngineState, links::is_settled};
use crate::{
    dispatch::capability_entries,
    exchanges::{offers, quote_requests, rekey, threads},
    model::{
        id::{AskId, RelationshipId},
        refusal::Refusal,
        time::Timestamp,
    },
    operations::{
        restore,
        restore::{claim, claim::SignOfLife},
    },
    peer::{
        arrival::Arrival,
        card_key,
        case::Case,
        company_key, domain, log,
        log::HeadReceived,
        postings::{PendingReply, Postings},
        relationship::{PeerRef, Relationship},
        watch_event,
    },
    sharing::{clauses::sets, delivery, grant::Grant, usage},
    step::{
        command::{Direction, EventKind, FieldView, NodeKind, PeerState},
        effect::{Effect, SessionRef},
        table::Key,
        tx::{Misbehaviour, Note, StepResult, Tx},
    },
    wire::{
        body::{Paired, Served, ServedOutcome},
        extras::Extras,
    },
};

/// Events for waiting commands. They are passed on at the end of the step, so a message that is
/// refused halfway has no effect on them.
pub(super) enum WaitEvent {
    /// We are in sync with the peer, so reads that wait for it can proceed.
    InSync(RelationshipId),
    /// The peer has acknowledged our log up to this sequence.
    Acknowledged {
        relationship: RelationshipId,
        through: u64,
    },
    /// A live read was answered.
    LiveReadAnswered {
        nonce: [u8; 16],
        answer: Box<Result<Option<FieldView>, Refusal>>,
    },
    /// An ask arrived that a rule may answer.
    AskReceived(RelationshipId, AskId),
    /// Both sides confirmed the pairing.
    Paired(RelationshipId),
    /// Our log to a peer ended, so the awaited entries in it will never be acknowledged.
    LogEnded(RelationshipId),
}

/// Which side sent the request. A request always gets an answer, and an answer may need no
/// follow-up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Requester {
    Us,
    Them,
}

/// Whether a peer was connected before its newest session.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Presence {
    WasOnline,
    WasOffline,
}

impl EngineState {
    /// Marks a session as authenticated, once the peer has shown that it holds the keys, and sends
    /// the peer what is pending. A session under the restore keys only starts a sync, in which a
    /// new log can be offered. `speaks_first` is the side that sent the hello.
    pub(super) fn on_session_authenticated(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        speaks_first: Requester,
    ) -> StepResult<()> {
        let Some(state) = self.sessions.get_mut(session) else {
            return Ok(());
        };
        if !state.awaits_proof() {
            return Ok(());
        }

        let id = state.relationship;
        let link = state.link;
        let resuming = state.is_resuming();
        let presence = if self.sessions.is_connected(id) {
            Presence::WasOnline
        } else {
            Presence::WasOffline
        };

        // An unconfirmed pairing may have been erased in the meantime.
        let Some(mut relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };
        self.discovery.remove(id);
        if self.links.is_outbound(link)
            && let Some(place) = self.pairings.place_of(link)
        {
            relationship.set_place(tx, place);
        }

        // Our ordinary dials send the recall as soon as their link is up.
        if !self.links.is_outbound(link) {
            self.send_recall(tx, &relationship, link)?;
        }

        let own_log = log::load_own(tx, &relationship)?;
        if resuming {
            // So far it has proved only the restore keys.
            self.sessions
                .mark_authenticated(session, own_log.acknowledged);
            if speaks_first == Requester::Us {
                self.dialler.record_connection(id);
                self.sessions.force_request(session);
            }
            return Ok(());
        }

        restore::forget_own_offer(tx, &relationship)?;
        self.sessions
            .mark_authenticated(session, own_log.acknowledged);
        self.on_peer_connected(tx, session, relationship, presence)
    }

    /// Sends a newly connected peer everything that is pending for it.
    pub(super) fn on_peer_connected(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        mut relationship: Relationship,
        presence: Presence,
    ) -> StepResult<()> {
        let id = relationship.id;
        let written_at = tx.wall();
        on_peer_alive(tx, &mut relationship, written_at)?;
        claim::contest(tx, &mut relationship, SignOfLife::Session);
        if Arrival::is_chosen_seller(tx, &relationship)? {
            self.confirm_pairing_locally(tx, Relationship::load(tx, id)?)?;
        }

        tx.push_effect(Effect::Protect { link: session.link });
        self.dialler.record_connection(id);
        log::mark_peer_seen(tx, &relationship)?;
        if relationship.mailboxes.is_needed {
            Postings::update(tx, id, |row| {
                row.pending_reply = PendingReply::Nothing;
                row.went_back_to = None;
            })?;
        }
        if presence == Presence::WasOffline {
            watch_event::emit_for_peer(tx, &relationship, EventKind::PeerOnline);
        }

        if matches!(relationship.state, PeerState::Paired | PeerState::Restored) {
            // A claim that our clock made invalid when it came may be valid now.
            domain::schedule_check(tx, &relationship)?;
            self.send_profile_if_changed(tx, Relationship::load(tx, id)?)?;
            usage::send_report(tx, &relationship)?;
            offers::catch_up(tx, &relationship)?;
            delivery::mark_once_delivered(tx, &relationship)?;
            threads::send_unsent(tx, &relationship)?;
            self.make_owed_gifts(tx, &relationship)?;
            self.deliver_all_due(tx, &relationship)?;
            rekey::start_if_due(tx, &mut Relationship::load(tx, id)?)?;
            rekey::reply_if_due(tx, &mut Relationship::load(tx, id)?)?;
        }

        capability_entries::announce_if_changed(tx, &relationship)?;
        // The cells that were just appended may remove a value, so the peer stays on the waiting
        // list until it has them.
        let own = log::load_own(tx, &relationship)?;
        if self.settings.is_company() && own.acknowledged + 1 == own.next_sequence {
            tx.delete(&Key::peer_to_dial(id));
        }

        self.schedule_head_renewal(tx, &relationship)?;
        self.try_direct_dial(tx, &relationship);
        self.sessions.request_sync(session);
        Ok(())
    }

    /// Appends the queued changes of each of our grants to a peer, as far as they fit into one
    /// entry for each grant. A grant whose last values are unacknowledged is skipped.
    pub(super) fn deliver_all_due(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
    ) -> StepResult<()> {
        for mut grant in delivery::grants_due_to(tx, relationship.id)? {
            delivery::append_next_entry(tx, relationship, &mut grant)?;
        }
        Ok(())
    }

    /// Schedules how often a connected peer gets a newly signed head, which extends the leases on
    /// its copies. The interval is half of the shortest lease among our active grants to it.
    pub(super) fn schedule_head_renewal(
        &mut self,
        tx: &Tx<'_>,
        relationship: &Relationship,
    ) -> StepResult<()> {
        let Some(session) = self.sessions.newest(relationship.id) else {
            return Ok(());
        };

        let grants = Grant::load_open_with(tx, relationship.id)?;
        let active = grants.iter().filter(|grant| grant.is_lending(tx.wall()));
        let shortest = active.filter_map(Grant::lease_to_renew).min();
        let interval = shortest.map(|lease| lease / 2);
        self.sessions
            .set_renewal_interval(session, interval, tx.now.running);
        Ok(())
    }

    /// Starts to ask a lender regularly for a new head if its last one was dated too far ahead of
    /// our clock, and stops otherwise. Such a head renews no lease, and by itself the lender sends
    /// the next one only after half a lease.
    pub(super) fn schedule_head_requests(
        &mut self,
        tx: &Tx<'_>,
        id: RelationshipId,
        head: HeadReceived,
    ) -> StepResult<()> {
        let is_leased =
            |grant: &Grant| grant.direction == Direction::Held && grant.lease().is_some();
        let lacks_head = head == HeadReceived::FromTheFuture
            && Grant::load_open_with(tx, id)?.iter().any(is_leased);

        self.sessions.set_lacks_head(id, lacks_head, tx.now.running);
        Ok(())
    }

    /// Appends our profile to a peer's log if anything in it has changed since we last sent it,
    /// including our mailboxes, our domain and the terms that we accept.
    pub(super) fn send_profile_if_changed(
        &mut self,
        tx: &mut Tx<'_>,
        mut relationship: Relationship,
    ) -> StepResult<()> {
        let mut profile = self.profile_for(tx, &relationship)?;
        if let Some(announced) = &relationship.announced_profile
            && self.addresses.has_lost_network_since(&announced.addresses)
        {
            // The old addresses may work again once the network is back.
            profile.addresses.clone_from(&announced.addresses);
        }

        let is_paired = matches!(relationship.state, PeerState::Paired | PeerState::Restored);
        if !is_paired || !self.addresses.are_settled() {
            return Ok(());
        }

        self.provide_mailboxes(tx, &mut relationship, &profile)?;
        let counter = relationship.counter_to_announce(tx)?;
        let has_changed = relationship
            .announced_profile
            .as_ref()
            .is_some_and(|announced| *announced != profile)
            || relationship.mailboxes.needs_announcing
            || relationship.announced_counter != counter
            || domain::needs_announcing(tx, relationship.id)?
            || company_key::needs_announcing(tx, relationship.id)?
            || card_key::needs_announcing(tx, relationship.id)?
            || sets::needs_announcing(tx, relationship.id)?;

        if has_changed {
            let extras = Extras::from_option(domain::announce(tx, &relationship)?.as_ref())
                .with_optional(company_key::announce(tx, &relationship)?)
                .with_optional(card_key::announce(tx, &relationship)?)
                .with_optional(sets::mark_announced(tx, relationship.id)?);
            let extras = relationship.add_home_extras(tx, extras)?;
            log::append_with_extras(tx, &relationship, &profile, &extras, None)?;
            self.add_to_waiting_list(tx, &relationship)?;
            relationship.announced_profile = Some(profile);
            relationship.mailboxes.needs_announcing = false;
            relationship.announced_counter = counter;
            relationship.save(tx);
        }
        Ok(())
    }

    /// Puts a peer on a company's stored waiting list, so that it is dialled, also after a restart,
    /// until it has all our entries.
    pub(super) fn add_to_waiting_list(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
    ) -> StepResult<()> {
        let key = Key::peer_to_dial(relationship.id);
        let needs_listing = self.settings.is_company() && relationship.can_be_dialled();
        if needs_listing && !tx.has(&key)? {
            tx.put(&key, &PeerRef(relationship.id));
        }
        Ok(())
    }

    /// If we are a company, puts a connected peer on the stored list of peers to dial, provided
    /// that it is a company too and lacks entries of ours. Unlike a person, it would not dial us
    /// again if we crashed now.
    pub(super) fn add_company_to_waiting_list(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
    ) -> StepResult<()> {
        if self.settings.is_company()
            && let Some(peer) = Relationship::find(tx, id)?
                .filter(|peer| peer.their_profile.kind == NodeKind::Company)
            && log::load_own(tx, &peer)?.has_unacknowledged()
        {
            self.add_to_waiting_list(tx, &peer)?;
        }
        Ok(())
    }

    /// Makes sure that a peer soon learns of a revocation or a removal, by a dial or by a post.
    pub(super) fn expedite_delivery(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
    ) -> StepResult<()> {
        self.replace_post(tx, relationship);
        self.add_to_waiting_list(tx, relationship)
    }

    /// Lets this step's answer carry the entries that were appended in it, so that no request of
    /// our own is needed.
    pub(super) fn piggyback_on_answer(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
    ) -> StepResult<()> {
        let Some(state) = self.sessions.get_mut(session) else {
            return Ok(());
        };
        if state.objection().is_some() {
            return Ok(());
        }

        let id = state.relationship;
        state.replace_request_by_answer();
        // Only an answer to a request of ours shows that the peer got our acknowledgement. After
        // that, the two can disconnect.
        if is_settled(tx, id)? {
            state.request_sync();
        }

        // The answer carries this peer's news. Those of the other peers are put back for the end of
        // the step.
        for other in tx.take_peers_with_news() {
            if other == id {
                self.add_company_to_waiting_list(tx, id)?;
            } else {
                tx.note_has_news(other);
            }
        }
        Ok(())
    }

    /// Records whether the disk is nearly full. Once it has space again, peers resend the entries
    /// that were skipped.
    pub(super) fn set_disk_low(&mut self, tx: &mut Tx<'_>, is_low: bool) -> StepResult<()> {
        self.disk.set_low(is_low);
        self.publish_cards_soon(tx);
        if is_low {
            return Ok(());
        }

        // A new session makes the peer resend the entries that we skipped.
        for link in self.sessions.links_with_skipped_entries() {
            self.close_link(tx, link);
        }
        Ok(())
    }

    /// Whether this peer's entries are limited to a small quota of writes. That applies while the
    /// disk is nearly full, so that no peer can fill it and block our revocations. A pending peer
    /// is exempt, since it writes one entry at most.
    pub(super) fn is_held_to_quota(&self, tx: &Tx<'_>, id: RelationshipId) -> StepResult<bool> {
        if !self.disk.is_low() {
            return Ok(false);
        }
        Ok(Relationship::find(tx, id)?
            .is_some_and(|relationship| relationship.state != PeerState::Pending))
    }

    /// Acts on the [`Note`]s that the step has left so far. Lower layers can't reach the engine's
    /// in-memory state, so they leave a note in the transaction for each change that concerns it.
    pub(super) fn apply_notes(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for note in tx.take_notes() {
            match note {
                Note::Deadline(at) => self.due_times.add_deadline(at),
                Note::AskReceived(peer, ask) => {
                    self.wait_events.push(WaitEvent::AskReceived(peer, ask))
                }
                Note::PairingConfirmed(id) => {
                    let peer = Relationship::load(tx, id)?;
                    let arrival = Arrival::load_or_default(tx, id)?;
                    if arrival.is_newcomer(&peer) {
                        self.welcome_customer(tx, peer)?;
                    } else if arrival.by_offer.is_some() && !peer.confirmed_here {
                        // Nobody compares the words of a chosen offer, so our side follows the other's.
                        self.confirm_pairing_locally(tx, peer)?;
                    } else {
                        self.complete_pairing_if_confirmed(tx, peer)?;
                    }
                }
                Note::Rekeyed(id) => self
                    .hints
                    .add_relationship(&Relationship::load(tx, id)?, tx),
                Note::RecallChanged(id) => self.recall_sender.mark_changed(id),
                Note::ProfileReceived(id) => {
                    rekey::start_if_due(tx, &mut Relationship::load(tx, id)?)?
                }
                Note::ClaimantExpected(id) => self.dial_claimant(tx, id),
                Note::ProfileChanged => self.announce_profile(tx)?,
                Note::RelaysChanged => self.on_relays_changed(tx)?,
                Note::QuoteRequestDue(id) => {
                    quote_requests::handle_due(tx, self, id)?;
                    self.apply_notes(tx)?;
                }
                Note::LimitReached(limit, peer) => {
                    self.reached_limits.record(limit, peer, tx.wall());
                }
                Note::InvitationClaimed(id, person) => self.claim_for_customer(tx, id, person)?,
                Note::InvitationChanged(id) => self.publish_invitation(tx, id)?,
                Note::CardsChanged => self.publish_cards_soon(tx),
                Note::InvitationDropped(id) => self.cancel_choice_invitation(tx, id)?,
                Note::Ended(id) => {
                    let peer = Relationship::load(tx, id)?;
                    self.uses.report_last(tx, &peer)?;
                    self.expedite_delivery(tx, &peer)?;
                }
                Note::Served {
                    peer,
                    body,
                    at,
                    value,
                } => {
                    let lender = Relationship::load(tx, peer)?;
                    self.on_live_read_answer(tx, &lender, &body, at, value.map(|value| *value))?;
                }
            }
        }
        Ok(())
    }

    /// Confirms a pairing on our side: it appends our `Paired` entry, and completes the pairing if
    /// the peer has confirmed too. It does nothing if we have confirmed already.
    pub(super) fn confirm_pairing_locally(
        &mut self,
        tx: &mut Tx<'_>,
        mut relationship: Relationship,
    ) -> StepResult<()> {
        if relationship.confirmed_here {
            return Ok(());
        }

        let profile = self.profile_for(tx, &relationship)?;
        relationship.announced_counter = relationship.counter_to_announce(tx)?;
        relationship.confirm(tx, profile.clone());
        capability_entries::begin_log(tx, &relationship, &Paired { profile })?;
        self.keep_dialling_if_person(tx, &relationship);
        self.complete_pairing_if_confirmed(tx, relationship)
    }

    /// Completes a pairing if both sides have confirmed it.
    fn complete_pairing_if_confirmed(
        &mut self,
        tx: &mut Tx<'_>,
        mut relationship: Relationship,
    ) -> StepResult<()> {
        if !relationship.confirmed_here
            || !relationship.confirmed_there
            || relationship.state != PeerState::Pending
        {
            return Ok(());
        }

        relationship.state = PeerState::Paired;
        relationship.since = tx.wall();
        relationship.save(tx);

        self.sessions.mark_paired(relationship.id);
        self.wait_events.push(WaitEvent::Paired(relationship.id));
        self.hints.add_relationship(&relationship, tx);
        self.keep_dialling_if_person(tx, &relationship);
        self.try_direct_dial(tx, &relationship);
        watch_event::emit_for_peer(tx, &relationship, EventKind::Paired);
        crate::sharing::ask::send_invitation_ask(tx, &relationship)
    }

    /// Keeps dialling this peer if we are a person. Companies wait to be dialled.
    fn keep_dialling_if_person(&mut self, tx: &Tx<'_>, relationship: &Relationship) {
        if self.settings.kind == NodeKind::Person && relationship.can_be_dialled() {
            self.dialler.add(relationship.id, tx.now.running);
            self.stay_in_contact(tx, relationship.id);
        }
    }

    /// Checks that a lender's answer matches our live read, and queues its value or refusal for the
    /// waiting command. `value` is the result of decrypting the answer's payload, if it had one. An
    /// answer that no read waits for is ignored.
    fn on_live_read_answer(
        &mut self,
        tx: &Tx<'_>,
        relationship: &Relationship,
        body: &Served,
        at: Timestamp,
        value: Option<StepResult<FieldView>>,
    ) -> StepResult<()> {
        let Some(read) = self.replies.find_live_read(relationship.id, &body.nonce) else {
            return Ok(());
        };

        let asked = (read.grant, read.selector, read.record);
        if asked != (body.grant, body.selector, body.record) {
            return Err(Misbehaviour::NotAllowed.into());
        }

        let peer = relationship.petname.clone();
        let path = read.path.clone();
        let answer = match body.outcome {
            // A lender answers the reads of one message in one step, in which no address changes.
            _ if !self.replies.note_answer_time(&read, at) => Err(Refusal::NoLiveAnswer { peer }),
            ServedOutcome::Nothing if read.may_be_empty => Ok(None),
            ServedOutcome::Value { .. } => match value {
                Some(view) => Ok(Some(FieldView { path, ..view? })),
                // The lender withdrew the payload after a revocation or removal.
                None => Err(Refusal::NoLiveAnswer { peer }),
            },
            ServedOutcome::Nothing => Err(Refusal::NotArrived { peer, path }),
            ServedOutcome::Refused => Err(Refusal::NoGrantFrom { peer, path }),
            ServedOutcome::TooMany { .. } => {
                let most = Grant::find(tx, relationship.id, body.grant)?
                    .map_or(0, |grant| grant.reads_per_hour.into());
                Err(Refusal::TooManyReads { peer, path, most })
            }
        };

        self.wait_events.push(WaitEvent::LiveReadAnswered {
            nonce: body.nonce,
            answer: Box::new(answer),
        });
        Ok(())
    }

    /// Passes the step's events to the waiting commands, once the whole message was accepted.
    pub(super) fn dispatch_wait_events(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for event in std::mem::take(&mut self.wait_events) {
            match event {
                WaitEvent::InSync(id) => {
                    self.release_delayed_reads(tx, id)?;
                    quote_requests::recheck_choices(tx, id)?;
                    self.apply_notes(tx)?;
                }
                WaitEvent::Acknowledged {
                    relationship,
                    through,
                } => self.replies.on_acknowledged(tx, relationship, through),
                WaitEvent::LiveReadAnswered { nonce, answer } => match *answer {
                    Ok(view) => {
                        let Some((peer, copies)) =
                            self.replies.complete_live_read(tx, &nonce, view)
                        else {
                            continue;
                        };
                        for (grant, selector) in copies.selectors {
                            self.uses
                                .count_read(peer, grant, selector, &copies.reason, tx.now);
                        }
                    }
                    Err(refusal) => self.replies.fail_live_read(tx, &nonce, refusal),
                },
                WaitEvent::AskReceived(peer, ask) => self.apply_rules(tx, peer, ask)?,
                WaitEvent::Paired(id) => self.pairings.complete(tx, id),
                WaitEvent::LogEnded(id) => self.replies.stop_waiting_for(tx, id),
            }
        }
        Ok(())
    }
}

/// Does the upkeep that has to wait for a message from the peer, which it wrote at `written_at`. It
/// clears the record that our mailbox for the peer was lost.
pub(super) fn on_peer_alive(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    written_at: Timestamp,
) -> StepResult<()> {
    if !relationship.is_contested() {
        relationship.clear_lost_mailbox(tx, written_at)?;
    }
    Ok(())
}
