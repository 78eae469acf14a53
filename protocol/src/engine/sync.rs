//! Delivers what is due to a connected peer, and acts on the notes that a step has left
//! (`docs/PROTOCOL.md` §11).

use super::{Live, links::is_over};
use crate::{
    dispatch::capability_entries,
    exchanges::{offers, rekey, threads, wishes},
    model::{
        id::{AskId, RelationshipId},
        refusal::Refusal,
        time::Timestamp,
    },
    operations::restore,
    peer::{
        arrival::Arrival,
        case::Case,
        domain,
        log::{self, HeadReceived},
        postings::{Owed, Postings},
        relationship::{PeerRef, Relationship},
        watch_event,
    },
    sharing::{clauses::sets, delivery, expiry, grant::Grant, recalls::Recalls, usage},
    step::{
        command::{Direction, FieldView, NodeKind, PeerState},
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
pub(super) enum Heard {
    /// We are in sync with the peer, so reads that wait for it can proceed.
    Word(RelationshipId),
    /// The peer has acknowledged our log up to this sequence.
    Arrived {
        relationship: RelationshipId,
        through: u64,
    },
    /// A live read was answered.
    Served {
        nonce: [u8; 16],
        answer: Box<Result<FieldView, Refusal>>,
    },
    /// An ask arrived that a rule may answer.
    Asked(RelationshipId, AskId),
    /// Both sides confirmed the pairing.
    Paired(RelationshipId),
    /// Our log to a peer ended, so the awaited entries in it will never be acknowledged.
    Ended(RelationshipId),
}

/// Whether a peer was connected before its newest session.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Presence {
    WasOnline,
    WasOffline,
}

impl Live {
    /// Marks a session as authenticated, once the peer has shown that it holds the keys.
    pub(super) fn proved(&mut self, tx: &mut Tx<'_>, session: SessionRef) -> StepResult<()> {
        let Some(state) = self.sessions.get_mut(session) else {
            return Ok(());
        };
        if state.proved || state.objection.is_some() {
            return Ok(());
        }

        let id = state.relationship;
        let link = state.link;
        let resuming = state.resuming;
        let presence = if self.sessions.is_live(id) {
            Presence::WasOnline
        } else {
            Presence::WasOffline
        };

        // An unconfirmed pairing may have been erased in the meantime.
        let Some(relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };

        self.recognised(tx, id)?;
        if !self.dialled.contains_key(&link) {
            self.send_recall(tx, &relationship, link)?;
        }

        let own_log = log::own(tx, &relationship)?;
        if resuming {
            // So far it has proved only the restore keys.
            self.sessions.prove(session, own_log.acknowledged);
            self.dialler.connected(id);
            self.sessions.want(session);
            return Ok(());
        }

        restore::arrived(tx, &relationship)?;
        self.sessions.prove(session, own_log.acknowledged);
        self.peer_connected(tx, session, relationship, presence)
    }

    /// Sends a newly connected peer everything that is pending for it.
    pub(super) fn peer_connected(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        mut relationship: Relationship,
        presence: Presence,
    ) -> StepResult<()> {
        let id = relationship.id;
        let written_at = tx.wall();
        heard_from(tx, &mut relationship, written_at)?;
        if Arrival::is_chosen_seller(tx, &relationship)? {
            self.confirm_here(tx, Relationship::load(tx, id)?)?;
        }

        tx.effect(Effect::Protect { link: session.link });
        self.dialler.connected(id);
        log::heard(tx, &relationship)?;
        if relationship.boxes.is_needed {
            Postings::change(tx, id, |row| {
                row.owes = Owed::Nothing;
                row.went_back_to = None;
            })?;
        }
        if presence == Presence::WasOffline {
            watch_event::of_peer(tx, &relationship, "peer_online");
        }

        if matches!(relationship.state, PeerState::Paired | PeerState::Restored) {
            // An older program stored claims without checking them.
            domain::plan_check(tx, &relationship)?;
            self.tell_profile(tx, Relationship::load(tx, id)?)?;
            usage::report(tx, &relationship)?;
            expiry::tell_early_ends(tx, &relationship)?;
            offers::catch_up(tx, &relationship)?;
            delivery::leaves(tx, &relationship)?;
            threads::release(tx, &relationship)?;
            self.give_owed(tx, &relationship)?;
            self.cut_all(tx, &relationship)?;
            rekey::start_if_due(tx, &mut Relationship::load(tx, id)?)?;
            rekey::reply_if_due(tx, &mut Relationship::load(tx, id)?)?;
        }

        capability_entries::tell_if_changed(tx, &relationship)?;
        // The cells that were just appended may remove a value, so the peer stays on the waiting
        // list until it has them.
        let own = log::own(tx, &relationship)?;
        if self.settings.kind == NodeKind::Vendor && own.acknowledged + 1 == own.next {
            tx.delete(&Key::waiting(id));
        }

        self.plan_renewal(tx, &relationship)?;
        self.try_direct(tx, &relationship);
        self.sessions.want(session);
        Ok(())
    }

    /// Appends the due changes of all our grants to a peer.
    pub(super) fn cut_all(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
    ) -> StepResult<()> {
        for mut grant in delivery::due_to(tx, relationship.id)? {
            delivery::cut(tx, relationship, &mut grant)?;
        }
        Ok(())
    }

    /// Schedules the renewal of our head at half of the shortest lease that we lend to this peer.
    pub(super) fn plan_renewal(
        &mut self,
        tx: &Tx<'_>,
        relationship: &Relationship,
    ) -> StepResult<()> {
        let Some(session) = self.sessions.of(relationship.id) else {
            return Ok(());
        };

        let grants = Grant::open_with(tx, relationship.id)?;
        let active = grants.iter().filter(|grant| grant.is_lending(tx.wall()));
        let shortest = active.filter_map(Grant::lease).min();
        if let Some(session) = self.sessions.get_mut(session) {
            session.renew_every = shortest.map(|lease| lease / 2);
        }

        self.next_renewal = self.sessions.renew(tx.now.running);
        Ok(())
    }

    /// Starts or stops asking a lender for a new head. A head from the future renews no lease, and
    /// by itself the lender sends the next one only after half a lease.
    pub(super) fn plan_asking(
        &mut self,
        tx: &Tx<'_>,
        id: RelationshipId,
        head: HeadReceived,
    ) -> StepResult<()> {
        let is_leased =
            |grant: &Grant| grant.direction == Direction::Held && grant.lease().is_some();
        let lacks_head =
            head == HeadReceived::FromTheFuture && Grant::open_with(tx, id)?.iter().any(is_leased);

        if let Some(session) = self.sessions.newest_mut(id)
            && session.lacks_head != lacks_head
        {
            session.lacks_head = lacks_head;
            self.next_renewal = self.sessions.renew(tx.now.running);
        }
        Ok(())
    }

    /// Sends our profile if it changed since this peer last got it.
    pub(super) fn tell_profile(
        &mut self,
        tx: &mut Tx<'_>,
        mut relationship: Relationship,
    ) -> StepResult<()> {
        let mut profile = self.profile(&relationship);
        if let Some(announced) = &relationship.told_profile
            && self.is_cut_off_from(announced)
        {
            // The old addresses may work again once the network is back.
            profile.addresses.clone_from(&announced.addresses);
        }

        // Our addresses are not reliable before the network is up, or while they are changing.
        let are_addresses_settled = self.is_network_up && self.settles_at.is_none();
        let is_paired = matches!(relationship.state, PeerState::Paired | PeerState::Restored);
        if !is_paired || !are_addresses_settled {
            return Ok(());
        }

        self.provide_boxes(tx, &mut relationship, &profile)?;
        let counter = relationship.counter_to_tell(tx)?;
        let has_changed = relationship
            .told_profile
            .as_ref()
            .is_some_and(|announced| *announced != profile)
            || relationship.boxes.is_untold
            || relationship.told_counter != counter
            || domain::is_untold(tx, relationship.id)?
            || sets::is_untold(tx, relationship.id)?;

        if has_changed {
            let extras = Extras::of(domain::tell(tx, &relationship)?.as_ref())
                .with_some(sets::tell(tx, relationship.id)?);
            let extras = relationship.add_home(tx, extras)?;
            log::append_with(tx, &relationship, &profile, &extras, None)?;
            self.wait_for(tx, &relationship)?;
            relationship.told_profile = Some(profile);
            relationship.boxes.is_untold = false;
            relationship.told_counter = counter;
            relationship.save(tx);
        }
        Ok(())
    }

    /// Puts a peer on a company's stored waiting list, so that it is dialled, also after a restart,
    /// until it has all our entries.
    pub(super) fn wait_for(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
    ) -> StepResult<()> {
        let key = Key::waiting(relationship.id);
        let needs_listing = self.settings.kind == NodeKind::Vendor && relationship.can_be_dialled();
        if needs_listing && !tx.has(&key)? {
            tx.put(&key, &PeerRef(relationship.id));
        }
        Ok(())
    }

    /// Puts a connected company that lacks entries on the waiting list. Unlike a person, it would
    /// not dial us again if we crashed now.
    pub(super) fn wait_for_vendor(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
    ) -> StepResult<()> {
        if self.settings.kind == NodeKind::Vendor
            && let Some(peer) = Relationship::find(tx, id)?
                .filter(|peer| peer.their_profile.kind == NodeKind::Vendor)
            && log::own(tx, &peer)?.is_ahead()
        {
            self.wait_for(tx, &peer)?;
        }
        Ok(())
    }

    /// Makes sure that a peer soon learns of a revocation or a removal, by a dial or by a post.
    pub(super) fn press_end(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
    ) -> StepResult<()> {
        self.replace_post(tx, relationship);
        self.wait_for(tx, relationship)
    }

    /// Lets this step's answer carry the entries that were appended in it, so that no request of
    /// our own is needed.
    pub(super) fn carried_by_answer(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
    ) -> StepResult<()> {
        let Some(state) = self.sessions.get_mut(session) else {
            return Ok(());
        };
        if state.objection.is_some() {
            return Ok(());
        }

        let id = state.relationship;
        // Only an answer to a request of ours shows that the peer got our acknowledgement. After
        // that, the two can disconnect.
        state.wanted = std::mem::take(&mut state.is_doubtful) || is_over(tx, id)?;
        for other in tx.take_touched() {
            if other == id {
                self.wait_for_vendor(tx, id)?;
            } else {
                tx.touch(other);
            }
        }
        Ok(())
    }

    /// Records whether the disk is nearly full. Once it has space again, peers resend the entries
    /// that were skipped.
    pub(super) fn room(&mut self, tx: &mut Tx<'_>, is_low: bool) -> StepResult<()> {
        self.is_short_of_room = is_low;
        self.pairings.room(is_low);
        if is_low {
            return Ok(());
        }

        self.quotas_used_bytes = 0;
        // A new session makes the peer resend the entries that we skipped.
        for link in self.sessions.with_entries_left() {
            self.close(tx, link);
        }
        Ok(())
    }

    /// Whether this peer is held to its quota, so that it cannot fill the disk and block our
    /// revocations. A pending peer is exempt, since it writes one entry at most.
    pub(super) fn has_quota(&self, tx: &Tx<'_>, id: RelationshipId) -> StepResult<bool> {
        if !self.is_short_of_room {
            return Ok(false);
        }
        Ok(Relationship::find(tx, id)?
            .is_some_and(|relationship| relationship.state != PeerState::Pending))
    }

    /// Updates the in-memory state from the notes that the step has left so far.
    pub(super) fn read_notes(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for note in tx.take_notes() {
            match note {
                Note::Deadline(at) => {
                    self.ends_at = Some(self.ends_at.map_or(at, |earliest| earliest.min(at)));
                }
                Note::Asked(peer, ask) => self.heard.push(Heard::Asked(peer, ask)),
                Note::Confirmed(id) => {
                    let peer = Relationship::load(tx, id)?;
                    if Arrival::confirms_itself(tx, &peer)? {
                        self.confirm_here(tx, peer)?;
                    } else {
                        self.pair_if_both(tx, peer)?;
                    }
                }
                Note::Rekeyed(id) => self.hints.learn(&Relationship::load(tx, id)?, tx),
                Note::Recall(id) => {
                    self.recalling.changed.insert(id);
                }
                Note::Believed(id) => self.sessions.pause_ended(id),
                Note::Described(id) => rekey::start_if_due(tx, &mut Relationship::load(tx, id)?)?,
                Note::PauseDue => self.probes.next_at = Some(tx.now.running),
                Note::ProfileChanged => self.tell_where_we_are(tx)?,
                Note::MarketsChanged => self.markets_changed(tx)?,
                Note::Wish(id) => {
                    wishes::tend(tx, self, id)?;
                    self.read_notes(tx)?;
                }
                Note::Reached(limit, peer) => {
                    self.reached.insert(limit, (tx.wall(), peer));
                }
                Note::Uninvited(id) => self.uninvite(tx, id)?,
                Note::Ended(id) => {
                    let peer = Relationship::load(tx, id)?;
                    self.uses.report_last(tx, &peer)?;
                    self.press_end(tx, &peer)?;
                }
                Note::Served { peer, body, value } => {
                    let lender = Relationship::load(tx, peer)?;
                    self.read_served(tx, &lender, &body, value.map(|value| *value))?;
                }
            }
        }
        Ok(())
    }

    /// Records that our user confirmed that the words match.
    pub(super) fn confirm_here(
        &mut self,
        tx: &mut Tx<'_>,
        mut relationship: Relationship,
    ) -> StepResult<()> {
        if relationship.confirmed_here {
            return Ok(());
        }

        let profile = self.profile(&relationship);
        relationship.told_counter = relationship.counter_to_tell(tx)?;
        relationship.confirm(tx, profile.clone());
        capability_entries::begin_log(tx, &relationship, &Paired { profile })?;
        self.keep_in_touch(tx, &relationship);
        self.pair_if_both(tx, relationship)
    }

    /// Completes a pairing if both sides have confirmed it.
    fn pair_if_both(&mut self, tx: &mut Tx<'_>, mut relationship: Relationship) -> StepResult<()> {
        if !relationship.confirmed_here
            || !relationship.confirmed_there
            || relationship.state != PeerState::Pending
        {
            return Ok(());
        }

        relationship.state = PeerState::Paired;
        relationship.since = tx.wall();
        relationship.save(tx);

        self.sessions.paired(relationship.id);
        self.heard.push(Heard::Paired(relationship.id));
        self.hints.learn(&relationship, tx);
        self.keep_in_touch(tx, &relationship);
        self.try_direct(tx, &relationship);
        watch_event::of_peer(tx, &relationship, "paired");
        crate::sharing::ask::welcome(tx, &relationship)
    }

    /// Keeps dialling this peer if we are a person. Companies wait to be dialled.
    fn keep_in_touch(&mut self, tx: &Tx<'_>, relationship: &Relationship) {
        if self.settings.kind == NodeKind::Person && relationship.can_be_dialled() {
            self.dialler.want(relationship.id, tx.now.running);
        }
    }

    /// Checks that a lender's answer matches our live read, and queues its value or refusal for the
    /// waiting command.
    fn read_served(
        &mut self,
        tx: &Tx<'_>,
        relationship: &Relationship,
        body: &Served,
        value: Option<StepResult<FieldView>>,
    ) -> StepResult<()> {
        let Some(read) = self.waits.read_of(relationship.id, &body.nonce) else {
            return Ok(());
        };

        let asked = (read.grant, read.selector, read.record);
        if asked != (body.grant, body.selector, body.record) {
            return Err(Misbehaviour::NotAllowed.into());
        }

        let peer = relationship.petname.clone();
        let path = read.path.clone();
        let answer = match body.outcome {
            ServedOutcome::Value { .. } => match value {
                Some(view) => Ok(FieldView { path, ..view? }),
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

        self.heard.push(Heard::Served {
            nonce: body.nonce,
            answer: Box::new(answer),
        });
        Ok(())
    }

    /// Passes the step's events to the waiting commands, once the whole message was accepted.
    pub(super) fn tell_those_who_wait(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for event in std::mem::take(&mut self.heard) {
            match event {
                Heard::Word(id) => {
                    self.release_reads_of(tx, id)?;
                    wishes::heard_from(tx, id)?;
                    self.read_notes(tx)?;
                }
                Heard::Arrived {
                    relationship,
                    through,
                } => self.waits.arrived(tx, relationship, through),
                Heard::Served { nonce, answer } => match *answer {
                    Ok(view) => {
                        let Some((peer, copies)) = self.waits.served(tx, &nonce, view) else {
                            continue;
                        };
                        for (grant, selector) in copies.counted {
                            self.uses
                                .count(peer, grant, selector, &copies.reason, tx.now);
                        }
                    }
                    Err(refusal) => self.waits.refused(tx, &nonce, refusal),
                },
                Heard::Asked(peer, ask) => self.apply_rules(tx, peer, ask)?,
                Heard::Paired(id) => self.pairings.paired(tx, id),
                Heard::Ended(id) => self.waits.gone(tx, id),
            }
        }
        Ok(())
    }
}

/// Does the upkeep that has to wait until a peer is known to be online: it forgets a lost mailbox,
/// and gives a relationship of an earlier release its live keys.
pub(super) fn heard_from(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    written_at: Timestamp,
) -> StepResult<()> {
    if !relationship.is_doubted() {
        relationship.forget_lost_box(tx, written_at)?;
    }

    if relationship.live_seed.is_none() && relationship.state != PeerState::Pending {
        relationship.leave_legacy_keys(tx);
        for grant in Grant::with(tx, relationship.id)? {
            if grant.direction == Direction::Given && !grant.awaited().is_empty() {
                Recalls::add_loan(tx, &grant)?;
            }
        }
    }
    Ok(())
}
