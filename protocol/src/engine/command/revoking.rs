//! Commands that end grants, or a whole relationship.
//!
//! A restored or copied home may not know all its grants. Revoking everything therefore also sends
//! a sweep, which ends whatever the peer holds.

use crate::{
    back_office::downloads,
    engine::{
        EngineState,
        pending_replies::{PendingDelivery, PostStage, RecallProgress},
    },
    exchanges::check_ins::receipt::OwnCheckIn,
    model::{
        id::GrantId,
        limits::SELECTORS_MAX,
        lookup::{Lookup, PeerLookup},
        path::{RecordPath, Selector},
        postal,
        refusal::Refusal,
        time::Timestamp,
    },
    operations::view,
    peer::{backlog::Backlog, case::Case, log, relationship::Relationship, subject, watch_event},
    sharing::revocation::revoke_as,
    sharing::{
        delivery, give_back,
        grant::{Ended, Grant},
        holding::drop_all,
        lent_address, recalls,
        recalls::Recalls,
        recipients,
        revocation::{find_overlapping, revoke},
        revocation_scope::{RevocationScope, columns_covering},
        suspended, usage,
    },
    step::{
        command,
        command::{
            Command, DeliveryObstacle, Direction, EventKind, Mode, PeerState, PurgeState,
            RevokedGrant, RevokedView, Ticket,
        },
        tx::{StepResult, Tx},
    },
    wire::body::Closed,
    wire::extras::{Automatic, Extras},
};

impl EngineState {
    /// Ends a grant that we hold, and notifies its lender.
    pub(super) fn give_back(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        id: &Lookup<GrantId>,
    ) -> StepResult<()> {
        let deliveries = vec![self.end_held_grant(tx, id)?];
        let output = command::GiveBack::box_output(());
        self.replies
            .reply_when_delivered(tx, ticket, output, deliveries);
        Ok(())
    }

    /// Gives a grant back, and returns the entry that tells its lender.
    pub(super) fn end_held_grant(
        &mut self,
        tx: &mut Tx<'_>,
        id: &Lookup<GrantId>,
    ) -> StepResult<PendingDelivery> {
        let grant = give_back::find_held(tx, id)?;
        if grant.ended.is_some() {
            let state = if grant.given_back {
                "given_back"
            } else {
                grant.state(tx.wall()).as_str()
            };
            return Err(Refusal::GrantIsOver {
                id: grant.shown_id.to_string(),
                state: state.to_owned(),
            }
            .into());
        }

        let relationship = Relationship::load(tx, grant.relationship)?;
        if relationship.state == PeerState::Paired {
            // Uses must be logged before the end. Reporting them changes the grant's row, so it is
            // read again below.
            self.flush_uses(tx)?;
            usage::send_report(tx, &relationship)?;
        }

        let sequence = give_back::end(tx, &relationship, &mut give_back::find_held(tx, id)?)?;
        self.add_to_waiting_list(tx, &relationship)?;
        Ok(self.entry_delivery(&relationship, sequence))
    }

    /// Revokes all selectors of one grant that are still lent. If the grant is suspended, it can no
    /// longer be resumed.
    pub(super) fn revoke_grant(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        mut grant: Grant,
    ) -> StepResult<()> {
        if let Some(revoked) = suspended::revoke_for_good(tx, &grant, |_| true)? {
            let relationship = Relationship::load(tx, grant.relationship)?;
            return self.finish_revocation(tx, ticket, &relationship, vec![(grant, revoked)]);
        }

        if !grant.is_revocable() {
            let state = grant.state(tx.wall()).as_str().to_owned();
            return Err(Refusal::GrantIsOver {
                id: grant.shown_id.to_string(),
                state,
            }
            .into());
        }

        let relationship = Relationship::load(tx, grant.relationship)?;
        let indices = grant.live_indexes();
        let revoked = revoke(tx, &relationship, &mut grant, &indices)?;
        self.finish_revocation(tx, ticket, &relationship, vec![(grant, revoked)])
    }

    /// Runs a command, and then revokes those of these grants that are still running. The command
    /// comes first, so that it proposes the address that the person was shown.
    pub(super) fn run_and_end_grants(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        command: command::AnyCommand,
        ids: &[String],
    ) -> StepResult<()> {
        let mut keys = Vec::new();
        for id in ids {
            keys.push(Grant::find_by_prefix_where(tx, id, Grant::is_ours)?.key());
        }

        self.run_command(tx, ticket, command)?;
        for (peer, id) in keys {
            if let Some(grant) = Grant::find(tx, peer, id)?
                && grant.is_lending(tx.wall())
            {
                self.end_grant(tx, grant, None)?;
            }
        }
        Ok(())
    }

    /// Revokes a running grant of ours, in the step of a command that replies for itself.
    pub(in crate::engine) fn end_grant(
        &mut self,
        tx: &mut Tx<'_>,
        mut grant: Grant,
        automatic: Option<Automatic>,
    ) -> StepResult<()> {
        let relationship = Relationship::load(tx, grant.relationship)?;
        let indices = grant.live_indexes();
        revoke_as(tx, &relationship, &mut grant, &indices, automatic)?;

        self.schedule_head_renewal(tx, &relationship)?;
        self.expedite_delivery(tx, &relationship)?;
        Ok(())
    }

    /// Revokes what a grant of ours lends of a saved address that was removed. `removed` are the
    /// records that this step has emptied.
    pub(in crate::engine) fn revoke_removed_address(
        &mut self,
        tx: &mut Tx<'_>,
        holder: &Relationship,
        grant: &mut Grant,
        removed: &[RecordPath],
    ) -> StepResult<()> {
        let indexes = lent_address::lost_indexes(grant, removed);
        if indexes.is_empty() {
            return Ok(());
        }

        revoke(tx, holder, grant, &indexes)?;
        // Cells of other selectors that shared a withdrawn payload are resent.
        if self.sessions.is_connected(holder.id) {
            self.deliver_all_due(tx, holder)?;
        }
        self.schedule_head_renewal(tx, holder)?;
        self.expedite_delivery(tx, holder)
    }

    /// Revokes these selectors in all grants to a peer, or everything if there are none. A line of
    /// an address takes the other lines with it.
    pub(super) fn revoke_peer(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        peer: &PeerLookup,
        selectors: &[Selector],
    ) -> StepResult<()> {
        if selectors.len() > SELECTORS_MAX {
            return Err(Refusal::BadSelection {
                most: SELECTORS_MAX as u64,
            }
            .into());
        }
        let relationship = Relationship::look_up(tx, peer)?;
        let scope = RevocationScope::load(tx, &relationship, selectors)?;
        let selectors = scope.named.as_slice();

        // Revoking everything also sends a sweep, which ends grants that this home does not know.
        let is_sweep_queued = selectors.is_empty() && queue_sweep(tx, &relationship)?;

        let mut revoked = Vec::new();
        let mut not_lent: Vec<&Selector> = selectors.iter().collect();
        for mut grant in Grant::load_all_with(tx, relationship.id)? {
            let filled = scope.lines_ended_in(tx, &grant)?;
            for line in &filled {
                not_lent.retain(|selector| **selector != grant.source_selector(line));
            }
            let is_selected =
                |lent: &Selector| scope.ends_in_all_grants(lent) || filled.contains(lent);

            if let Some(revocation) = suspended::revoke_for_good(tx, &grant, is_selected)? {
                not_lent.retain(|selector| !revocation.selectors.contains(selector));
                revoked.push((grant, revocation));
                continue;
            }
            if grant.direction != Direction::Given || !grant.is_revocable() {
                continue;
            }

            let mut indices = Vec::new();
            for index in grant.live_indexes() {
                let lent = grant.selector(index);
                not_lent.retain(|selector| *selector != lent);
                if is_selected(lent) {
                    indices.push(index);
                }
            }
            if !indices.is_empty() {
                let revocation = revoke(tx, &relationship, &mut grant, &indices)?;
                revoked.push((grant, revocation));
            }
        }

        // An address may be named with all its lines, although the peer got only some.
        not_lent.retain(|selector| {
            let mut ended = revoked.iter().flat_map(|(_, ended)| &ended.selectors);
            !postal::is_in_whole_address(selector, selectors)
                || !ended.any(|line| postal::are_of_one_address(selector, line))
        });
        let may_lack_grants = recalls::may_lack_grants(tx, &relationship)?;
        if let Some(selector) = not_lent.first() {
            let columns = columns_covering(tx, &relationship, &[Selector::clone(selector)])?;
            if let Some(column) = columns.first() {
                return Err(Refusal::LentInColumn {
                    peer: peer.to_string(),
                    selector: selector.to_string(),
                    column: column.to_string(),
                }
                .into());
            }
            if may_lack_grants {
                return Err(Refusal::LoansUnlisted {
                    peer: peer.to_string(),
                }
                .into());
            }
            return Err(Refusal::NothingLent {
                peer: peer.to_string(),
                selector: selector.to_string(),
            }
            .into());
        }

        // A copy of a home learns that it is old only from the peer. So without a session our list
        // of grants may be stale, and the sweep goes out even if nothing was revoked here.
        let knows_all_grants = !may_lack_grants && self.sessions.is_connected(relationship.id);
        if revoked.is_empty() && (knows_all_grants || !is_sweep_queued) {
            return Err(Refusal::NothingLent {
                peer: peer.to_string(),
                selector: String::new(),
            }
            .into());
        }
        self.finish_revocation(tx, ticket, &relationship, revoked)
    }

    /// Follows up on revocations that are already in the log: speeds up their delivery, and replies
    /// with what the peer can still read.
    fn finish_revocation(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        relationship: &Relationship,
        mut revoked: Vec<(Grant, RevokedGrant)>,
    ) -> StepResult<()> {
        self.refuse_revocation_if_retired()?;

        let mut sources = Vec::new();
        for (grant, revocation) in &revoked {
            sources.extend(
                revocation
                    .selectors
                    .iter()
                    .map(|lent| grant.source_selector(lent)),
            );
        }
        let ends_only_orders = revoked.iter().all(|(grant, _)| grant.parcel.is_some());
        let still_lent = find_overlapping(tx, relationship.id, &sources, ends_only_orders)?;

        let mut open_orders = Vec::new();
        if revoked.iter().any(|(grant, _)| grant.parcel.is_some()) {
            let open = Grant::load_open_with(tx, relationship.id)?;
            let lending = open.iter().filter(|grant| grant.is_lending(tx.wall()));
            open_orders.extend(lending.filter_map(Grant::order_name));
        }

        // Another copy of this home may have lent for longer, or may renew the lease.
        let may_hold_unlisted = recalls::may_lack_grants(tx, relationship)?;
        let lease_until = if view::may_be_renewed_elsewhere(tx, relationship)? {
            None
        } else {
            self.last_lease_end(tx, relationship, &revoked)?
        };

        let mut downloaded = false;
        for (grant, revocation) in &revoked {
            for (index, lent) in (0..).zip(&grant.selectors) {
                // A grant names each selector once.
                if revocation.selectors.contains(&lent.selector) {
                    downloaded |= downloads::was_reported(tx, grant.relationship, grant.id, index)?;
                }
            }
        }

        // Cells of other selectors that shared a withdrawn payload are resent.
        if self.sessions.is_connected(relationship.id) {
            for (grant, _) in &mut revoked {
                if grant.ended.is_none() && delivery::is_due(tx, grant)? {
                    delivery::append_next_entry(tx, relationship, grant)?;
                }
            }
        }

        self.schedule_head_renewal(tx, relationship)?;
        self.expedite_delivery(tx, relationship)?;

        let named_recipients = revoked.iter().flat_map(|(grant, revocation)| {
            recipients::narrow_to_selectors(&grant.recipients, &revocation.selectors)
        });
        let output = command::RevokeGrant::box_output(RevokedView {
            recipients: named_recipients.collect(),
            revoked: revoked
                .into_iter()
                .map(|(_, revocation)| revocation)
                .collect(),
            still_lent,
            open_orders,
            purge: PurgeState::Awaited,
            lease_until,
            downloaded,
            may_hold_unlisted,
        });
        let deliveries = vec![self.revocation_delivery(tx, relationship)?];
        self.replies
            .reply_when_delivered(tx, ticket, output, deliveries);
        Ok(())
    }

    /// The latest time until which a holder that never learns of these revocations can read its
    /// copies. Copies without a time limit make the result `None`, and so does a holder that can
    /// read none.
    fn last_lease_end(
        &self,
        tx: &Tx<'_>,
        holder: &Relationship,
        revoked: &[(Grant, RevokedGrant)],
    ) -> StepResult<Option<Timestamp>> {
        let mut last_contact = log::load_peer(tx, holder)?.last_contact();
        if self.sessions.is_connected(holder.id) {
            last_contact = last_contact.max(Some(tx.wall()));
        }

        let newest_head = last_contact.map(|at| (at, Timestamp::NEVER));
        let last_end = revoked
            .iter()
            .filter_map(|(grant, _)| grant.readable_until(newest_head))
            .max();
        Ok(last_end.filter(|end| *end != Timestamp::NEVER))
    }

    /// Describes the delivery that the reply to a revocation waits for. That is the acknowledgement
    /// of our newest entry and, while a recall is unconfirmed, also the recall's post or receipt.
    pub(super) fn revocation_delivery(
        &self,
        tx: &Tx<'_>,
        peer: &Relationship,
    ) -> StepResult<PendingDelivery> {
        let mut delivery = self.newest_entry_delivery(tx, peer)?;
        if !recalls::has_unconfirmed(tx, peer)? {
            return Ok(delivery);
        }

        if recalls::may_lack_grants(tx, peer)? {
            // The log says nothing of the grants that another copy of this home made, and its
            // newest entry may be acknowledged already.
            delivery.sequence = None;
            delivery.post_stage = PostStage::Skipped;
        }

        let is_away = matches!(
            delivery.hindrance,
            DeliveryObstacle::Offline | DeliveryObstacle::Paused | DeliveryObstacle::Relay
        );
        // Without an entry to wait for, the recall is the only carrier of the revocation.
        let relies_on_recall = delivery.sequence.is_none();
        delivery.relays = peer.recall_relays(tx.wall());
        let should_post_recall = relies_on_recall && !delivery.relays.is_empty();
        delivery.recall = Some(RecallProgress {
            post_stage: if should_post_recall {
                PostStage::Scheduled
            } else {
                PostStage::Skipped
            },
            awaits_receipt: relies_on_recall && !is_away,
        });
        Ok(delivery)
    }

    /// Ends a relationship: revokes all that we lent, drops all that we hold, and notifies the
    /// peer.
    pub(super) fn end_relationship(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        peer: &PeerLookup,
    ) -> StepResult<()> {
        let mut relationship = Relationship::look_up(tx, peer)?;

        if relationship.state == PeerState::Pending {
            if let Some((link, request)) =
                self.pairings.cancel_for_relationship(tx, relationship.id)
            {
                self.decline_pairing(tx, link, &request);
            }
            relationship.erase(tx)?;
            self.replies.reply_when_delivered(
                tx,
                ticket,
                command::Forget::box_output(Vec::new()),
                Vec::new(),
            );
            return Ok(());
        }

        if relationship.state == PeerState::Closed {
            return Err(Refusal::PeerClosed {
                peer: peer.to_string(),
            }
            .into());
        }

        let revoked = self.close_relationship(tx, &mut relationship, None)?;
        let deliveries = vec![self.revocation_delivery(tx, &relationship)?];
        self.replies.reply_when_delivered(
            tx,
            ticket,
            command::Forget::box_output(revoked),
            deliveries,
        );
        Ok(())
    }

    /// Closes a relationship that is neither pending nor closed. Returns the ids of the grants that
    /// it has revoked. The entries say if this is `automatic`, and not its person's act.
    pub(in crate::engine) fn close_relationship(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &mut Relationship,
        automatic: Option<Automatic>,
    ) -> StepResult<Vec<String>> {
        if relationship.state == PeerState::Paired {
            // This is the last chance to report pending uses.
            self.flush_uses(tx)?;
            usage::send_report(tx, relationship)?;
        }

        queue_sweep(tx, relationship)?;
        let revoked = end_all_grants(tx, relationship, automatic)?;
        Backlog::load_or_default(tx, relationship.id)?.shred_payloads(tx)?;
        suspended::delete_all(tx, relationship.id)?;
        OwnCheckIn::delete(tx, relationship.id)?;

        let extras = Extras::from_option(automatic.as_ref());
        log::append_with_extras(tx, relationship, &Closed {}, &extras, None)?;
        self.expedite_delivery(tx, relationship)?;
        relationship.state = PeerState::Closed;
        relationship.save(tx);
        crate::exchanges::rights::parcel::send_withheld_parts(tx, relationship)?;
        crate::exchanges::quote_requests::handle_closed(tx, relationship)?;
        crate::exchanges::devices::handle_closed_by_us(tx, relationship)?;
        watch_event::emit_for_peer(tx, relationship, EventKind::Closed);
        Ok(revoked)
    }
}

/// Revokes all that we lend to a peer, and drops all that we hold of it. Returns the ids of the
/// revoked grants.
fn end_all_grants(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    automatic: Option<Automatic>,
) -> StepResult<Vec<String>> {
    let mut revoked = Vec::new();
    for mut grant in Grant::load_open_with(tx, peer.id)? {
        if grant.ended.is_some() {
            continue;
        }

        match grant.direction {
            Direction::Given => {
                let indices = grant.live_indexes();
                revoke_as(tx, peer, &mut grant, &indices, automatic)?;
                revoked.push(grant.shown_id.to_string());
            }
            Direction::Held => {
                // The lender sees it the same way. A gift that we keep is not refused by leaving.
                grant.given_back = grant.mode != Mode::Give;
                let ended = Ended::Revoked { at: tx.wall() };
                drop_all(tx, peer, &mut grant, ended)?;
            }
        }
    }
    Ok(revoked)
}

/// Queues a sweep, the signed revocation of all grants to a peer, including those that this copy of
/// a person's home does not know. Returns whether it did: a company sends none, and neither does a
/// pending relationship.
fn queue_sweep(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<bool> {
    if peer.state == PeerState::Pending || subject::is_company(tx)? {
        return Ok(false);
    }
    Recalls::add_sweep(tx, peer)?;
    Ok(true)
}
