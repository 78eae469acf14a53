//! Commands that change our records and deliver the changes to the peers that follow them.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    engine::{EngineState, pending_replies::PendingDelivery},
    model::{
        id::{GrantId, RelationshipId},
        path::{FieldName, Path, RecordPath, Selector},
        postal::{self, Line},
    },
    operations::restore::early_resume,
    peer::{
        case::Case,
        relationship::{Freeze, Relationship},
        subject,
    },
    record,
    sharing::{delivery, flight, grant::Grant, lent_address, reassign},
    step::{
        command::{
            self, AnyOutput, Command, DeliveryObstacle, Direction, PeerState, RecordRemoval,
            RecordSubject, RemovedField, SetItem, Ticket, WrittenField,
        },
        edit::Edit,
        job::{Job, ResealRound},
        tx::{StepResult, Tx},
    },
};

impl EngineState {
    /// Writes fields, records whom each record in `about` is about, and replies once the changes
    /// are delivered.
    pub(super) fn set_fields(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        items: &[SetItem],
        about: Vec<(RecordPath, String)>,
    ) -> StepResult<()> {
        let mut subjects = Vec::new();
        for (record, name) in about {
            subjects.push((
                record,
                subject::resolve_subject(tx, &name, subject::NameOrigin::Typed)?,
            ));
        }

        let written = record::set(tx, items)?;
        let deliveries = self.deliver_changes(tx, &written, &subjects)?;
        self.replies.reply_when_delivered(
            tx,
            ticket,
            command::Set::box_output(written),
            deliveries,
        );
        Ok(())
    }

    /// Replaces the address in each record, and replies once the changes are delivered.
    pub(super) fn set_address(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        records: &[RecordPath],
        lines: &[(Line, String)],
        beside: &[SetItem],
    ) -> StepResult<()> {
        let mut written = record::set(tx, beside)?;
        let mut emptied = Vec::new();
        for record in records {
            let (new_lines, old_lines) = record::replace_address(tx, record, lines)?;
            written.extend(new_lines);
            emptied.extend(old_lines);
        }

        let mut marked = self.mark_changes(tx, &written, &[])?;
        marked.extend(self.mark_removals(tx, &emptied)?);
        let deliveries = self.deliver_marked(tx, marked)?;
        self.replies.reply_when_delivered(
            tx,
            ticket,
            command::SetAddress::box_output(written),
            deliveries,
        );
        Ok(())
    }

    /// Runs an edit, and delivers its changes.
    pub(super) fn run_edit(
        &mut self,
        tx: &mut Tx<'_>,
        edit: Box<dyn Edit>,
    ) -> StepResult<AnyOutput> {
        let (output, changes) = edit.run(tx)?;

        // All changes are marked before any is delivered, so that an address leaves in one entry.
        let mut marked = self.mark_changes(tx, &changes.written, &changes.about)?;
        marked.extend(self.mark_removals(tx, &changes.emptied)?);
        self.withdraw_removed_fields(tx, changes.removed)?;
        self.deliver_marked(tx, marked)?;
        Ok(output)
    }

    /// Queues the removal of fields that stay in their history. Returns the grants that follow
    /// them, each with its peer.
    fn mark_removals(
        &mut self,
        tx: &mut Tx<'_>,
        removed: &[RemovedField],
    ) -> StepResult<BTreeSet<(RelationshipId, GrantId)>> {
        let mut followers = delivery::Followers::new(tx)?;
        let mut marked = BTreeSet::new();
        for field in removed {
            let audience = subject::load_audience(tx, &field.path.record)?;
            let is_recipient = |peer, selector: &Selector| audience.may_go_to(peer, selector);
            marked.extend(followers.mark_due(
                tx,
                &field.path,
                Some(field.version),
                audience,
                is_recipient,
            )?);
        }

        self.expedite_marked(tx, &marked)?;
        Ok(marked)
    }

    /// Queues changed fields for delivery to the holders that follow them, and appends the values
    /// at once for holders within reach. `about` names records that get a new subject, which
    /// changes who may have them. Returns one pending delivery for each holder.
    pub(in crate::engine) fn deliver_changes(
        &mut self,
        tx: &mut Tx<'_>,
        written: &[WrittenField],
        about: &[(RecordPath, RecordSubject)],
    ) -> StepResult<Vec<PendingDelivery>> {
        let marked = self.mark_changes(tx, written, about)?;
        self.deliver_marked(tx, marked)
    }

    /// Like [`Self::deliver_changes`], but only queues the fields. Returns the grants that follow
    /// them, each with its peer.
    fn mark_changes(
        &mut self,
        tx: &mut Tx<'_>,
        written: &[WrittenField],
        about: &[(RecordPath, RecordSubject)],
    ) -> StepResult<BTreeSet<(RelationshipId, GrantId)>> {
        let mut marked = reassign::reassign_records(tx, about, written)?;
        self.expedite_marked(tx, &marked)?;

        let mut followers = delivery::Followers::new(tx)?;
        for field in written.iter().filter(|field| !field.unchanged) {
            let audience = subject::load_audience(tx, &field.path.record)?;
            let is_recipient = |peer, selector: &Selector| audience.may_go_to(peer, selector);
            marked.extend(followers.mark_due(tx, &field.path, None, audience, is_recipient)?);

            // A record's id can be lent too, and it exists as soon as the record has a field.
            if field.made_record {
                let id_field = field.path.record.field(FieldName::id());
                marked.extend(followers.mark_due(tx, &id_field, None, audience, is_recipient)?);
            }
        }
        Ok(marked)
    }

    /// Makes sure that the holders of these grants soon get their updates, which may remove a
    /// value. Each holder's post at the relays is replaced at once, and a company keeps dialling
    /// the holder.
    pub(in crate::engine) fn expedite_marked(
        &mut self,
        tx: &mut Tx<'_>,
        marked: &BTreeSet<(RelationshipId, GrantId)>,
    ) -> StepResult<()> {
        let peers: BTreeSet<_> = marked.iter().map(|(peer, _)| *peer).collect();
        for peer in peers {
            self.expedite_delivery(tx, &Relationship::load(tx, peer)?)?;
        }
        Ok(())
    }

    /// Appends the queued changes of the `marked` grants to the logs of the holders that are within
    /// reach, and schedules a post for each holder with mailboxes. Returns one pending delivery for
    /// each holder.
    pub(in crate::engine) fn deliver_marked(
        &mut self,
        tx: &mut Tx<'_>,
        marked: BTreeSet<(RelationshipId, GrantId)>,
    ) -> StepResult<Vec<PendingDelivery>> {
        let mut deliveries: BTreeMap<RelationshipId, PendingDelivery> = BTreeMap::new();
        for (id, grant) in marked {
            let relationship = Relationship::load(tx, id)?;
            let mut sequence = None;
            if self.is_within_reach(id)
                && let Some(mut grant) = Grant::find(tx, id, grant)?
            {
                sequence = delivery::append_next_entry(tx, &relationship, &mut grant)?;
                if delivery::is_due(tx, &grant)? {
                    // The changes exceed one entry. The rest follows once this one is acknowledged.
                    sequence = None;
                }
            }

            let mut because = self.value_hindrance(&relationship);
            if because == DeliveryObstacle::Suspended && early_resume::has(tx, relationship.id)? {
                because = DeliveryObstacle::PausedThere;
            }
            self.schedule_post(tx, &relationship);
            let posting = Self::initial_post_stage(&relationship, because);
            let delivery = PendingDelivery {
                relationship: id,
                petname: relationship.petname,
                sequence,
                hindrance: because,
                post_stage: posting,
                relays: relationship.mailboxes.shared_relays(),
                recall: None,
            };

            // A holder's delivery is complete with its last entry, and only if all its grants have
            // one.
            let entry = deliveries.entry(id).or_insert(delivery);
            entry.sequence = match (entry.sequence, sequence) {
                (Some(one), Some(other)) => Some(one.max(other)),
                _ => None,
            };
        }
        Ok(deliveries.into_values().collect())
    }

    /// The reason to report if a changed value has not reached this peer. A freeze or a restore
    /// takes precedence over the state of the connection.
    fn value_hindrance(&self, relationship: &Relationship) -> DeliveryObstacle {
        match (relationship.state, relationship.frozen) {
            (_, Some(Freeze::WeAreOlder)) => DeliveryObstacle::OlderCopy,
            (_, Some(Freeze::Forked)) => DeliveryObstacle::Forked,
            (_, Some(Freeze::Contested | Freeze::ContestedWhileRestored | Freeze::Replaced)) => {
                DeliveryObstacle::Contested
            }
            _ if relationship.is_contested_by_peer() => DeliveryObstacle::Contested,
            (PeerState::Restored, None) => DeliveryObstacle::Suspended,
            _ => self.connection_hindrance(relationship),
        }
    }

    /// Removes a field or a whole record, and replies once its holders are notified.
    pub(super) fn remove_path(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        path: &Path,
    ) -> StepResult<()> {
        let (record, field) = match path {
            Path::Record(record) => (record, None),
            Path::Field(path) => (&path.record, Some(&path.field)),
        };
        let whose = subject::load_audience(tx, record)?;
        let removed = record::remove(tx, record, field)?;
        let count = u64::try_from(removed.len()).unwrap_or(u64::MAX);

        let gone = RecordRemoval {
            record: record.clone(),
            subject: whose,
            fields: removed,
        };
        let deliveries = self.withdraw_removed_fields(tx, vec![gone])?;
        self.replies.reply_when_delivered(
            tx,
            ticket,
            command::Remove::box_output(count),
            deliveries,
        );
        Ok(())
    }

    /// Removes all lines of a record's address, and replies once its holders are notified.
    pub(super) fn remove_address(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        record: RecordPath,
    ) -> StepResult<()> {
        let whose = subject::load_audience(tx, &record)?;
        let (count, removed) = record::remove_address(tx, &record)?;

        let gone = RecordRemoval {
            record,
            subject: whose,
            fields: removed,
        };
        let deliveries = self.withdraw_removed_fields(tx, vec![gone])?;
        self.replies.reply_when_delivered(
            tx,
            ticket,
            command::RemoveAddress::box_output(count),
            deliveries,
        );
        Ok(())
    }

    /// Revokes those of these saved addresses that have no line left, in every mode. Returns the
    /// peers that held one.
    fn revoke_removed_addresses(
        &mut self,
        tx: &mut Tx<'_>,
        addresses: Vec<RecordPath>,
    ) -> StepResult<BTreeSet<RelationshipId>> {
        let removed = lent_address::find_removed(tx, addresses)?;
        let mut holders = BTreeSet::new();
        if removed.is_empty() {
            return Ok(holders);
        }

        for listed in Grant::load_all(tx)? {
            if lent_address::lost_indexes(&listed, &removed).is_empty() {
                continue;
            }
            // Revoking an earlier grant may have delivered under this one.
            let holder = Relationship::load(tx, listed.relationship)?;
            let mut grant = Grant::find(tx, holder.id, listed.id)?.unwrap_or(listed);
            self.revoke_removed_address(tx, &holder, &mut grant, &removed)?;
            holders.insert(holder.id);
        }
        lent_address::detach_removed(tx, &removed)?;
        Ok(holders)
    }

    /// Stops delivering removed fields, notifies their holders, and schedules the key rotations
    /// that make the store's old bytes of them unreadable. Returns one pending delivery for each
    /// holder.
    pub(super) fn withdraw_removed_fields(
        &mut self,
        tx: &mut Tx<'_>,
        removed: Vec<RecordRemoval>,
    ) -> StepResult<Vec<PendingDelivery>> {
        if removed.is_empty() {
            return Ok(Vec::new());
        }

        let mut in_flight = flight::grants_in_flight(tx, removed.iter().map(|gone| gone.subject))?;
        let mut followers = delivery::Followers::new(tx)?;
        let mut marked = BTreeSet::new();
        let mut paths = BTreeSet::new();
        let mut columns = BTreeSet::new();
        let mut addresses = Vec::new();
        for RecordRemoval {
            record,
            subject: whose,
            mut fields,
        } in removed
        {
            let was_recipient = |peer, selector: &Selector| whose.may_go_to(peer, selector);
            // A record whose last field is gone loses its id too, which may have been lent.
            let id = record.field(FieldName::id());
            if record::current_value(tx, &id)?.is_none() {
                fields.push(RemovedField {
                    path: id,
                    version: record::ID_VERSION,
                });
            }

            marked.extend(delivery::withdraw_removed(
                tx,
                &mut in_flight,
                &record,
                &fields,
                was_recipient,
            )?);
            for field in fields {
                marked.extend(followers.mark_due(
                    tx,
                    &field.path,
                    Some(field.version),
                    whose,
                    was_recipient,
                )?);
                columns.insert((record.kind.clone(), field.path.field.clone()));
                // A line of a saved address may have been lent as a line of the home address.
                if record.kind.as_str() == postal::ADDRESS_KIND && Line::at(&field.path).is_some() {
                    paths.insert(postal::home().field(field.path.field.clone()));
                }
                paths.insert(field.path);
            }
            // The deleted rows become permanently unreadable once their bucket has a new key. The
            // first byte of a tag or an id is the number of its bucket.
            Job::schedule_reseal(tx, tx.record_tag(&record)[0])?;
            if record.kind.as_str() == postal::ADDRESS_KIND {
                addresses.push(record);
            }
        }

        let holders = self.revoke_removed_addresses(tx, addresses)?;
        self.expedite_marked(tx, &marked)?;
        let mut deliveries = self.deliver_marked(tx, marked)?;
        deliveries.retain(|delivery| !holders.contains(&delivery.relationship));
        for holder in holders {
            deliveries.push(self.revocation_delivery(tx, &Relationship::load(tx, holder)?)?);
        }

        // Delivered payloads must become unreadable too: old bytes of the log's rows hold the chain
        // values that open them. A large company has too many grants to look for those, so its
        // round reseals every bucket.
        if ResealRound::enqueue_if_paced(tx, 0..=u8::MAX)? {
            return Ok(deliveries);
        }

        let is_removed = |selector: &Selector| match selector {
            Selector::Field(path) => paths.contains(path),
            Selector::Column { kind, field } => columns.contains(&(kind.clone(), field.clone())),
        };
        for grant in Grant::load_all(tx)? {
            if grant.direction == Direction::Given
                && grant
                    .selectors
                    .iter()
                    .any(|lent| is_removed(&lent.selector))
            {
                Job::schedule_reseal(tx, grant.relationship.as_bytes()[0])?;
                // The rows that queued the grant's changes named the record.
                Job::schedule_reseal(tx, grant.id.as_bytes()[0])?;
            }
        }
        Ok(deliveries)
    }
}
