//! Commands that change our records and deliver the changes to the peers that follow them.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    engine::{Live, waits::Telling},
    model::{
        id::{GrantId, RelationshipId},
        path::{FieldName, Path, RecordPath, Selector},
    },
    operations::import,
    peer::{
        about,
        case::Case,
        relationship::{Freeze, Relationship},
    },
    record,
    sharing::{delivery, flight, grant::Grant, reassign},
    step::{
        command::{
            self, Command, Consent, Direction, Gone, Hindrance, ImportPage, ImportedView,
            PeerState, Removed, SetItem, Ticket, UndoneView, WatchEvent, Whose, Written,
        },
        job::{Job, Round},
        tx::{StepResult, Tx},
    },
};

impl Live {
    /// Writes fields, records whom each record in `about` is about, and replies once the changes
    /// are delivered.
    pub(super) fn set(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        items: &[SetItem],
        about: Vec<(RecordPath, String)>,
    ) -> StepResult<()> {
        let mut subjects = Vec::new();
        for (record, name) in about {
            subjects.push((record, about::read(tx, &name, about::Origin::Typed)?));
        }

        let written = record::set(tx, items)?;
        let deliveries = self.tell_changes(tx, &written, &subjects)?;
        self.waits
            .tell(tx, ticket, command::Set::output(written), deliveries);
        Ok(())
    }

    /// Imports one page of items, and delivers the changes.
    pub(super) fn import(
        &mut self,
        tx: &mut Tx<'_>,
        mut page: ImportPage,
    ) -> StepResult<ImportedView> {
        let items = std::mem::take(&mut page.items);
        let mut settled = std::mem::take(&mut page.settled).into_iter();
        let mut import = import::Import::begin(tx, page)?;
        for item in items {
            let outcome = import.take(tx, item, settled.next())?;
            import.count(outcome);
        }

        let import::Imported {
            view,
            written,
            gone,
            about,
        } = import.finish(tx)?;
        self.tell_changes(tx, &written, &about)?;
        self.tell_gone(tx, &gone)?;
        Ok(view)
    }

    /// Undoes one page of an import, and delivers the changes.
    pub(super) fn undo_import(
        &mut self,
        tx: &mut Tx<'_>,
        import: &str,
        consent: Consent,
        after: Option<u32>,
    ) -> StepResult<UndoneView> {
        let import::Undone {
            view,
            written,
            gone,
        } = import::undo(tx, import, consent, after)?;
        self.tell_changes(tx, &written, &[])?;
        self.withdraw(tx, gone)?;
        Ok(view)
    }

    /// Notifies the followers of fields that an import removed.
    fn tell_gone(&mut self, tx: &mut Tx<'_>, removed: &[Removed]) -> StepResult<()> {
        let mut followers = delivery::Followers::of(tx)?;
        let mut marked = BTreeSet::new();
        for field in removed {
            let audience = about::audience(tx, &field.path.record)?;
            let is_recipient = |peer, selector: &Selector| audience.goes_to(peer, selector);
            marked.extend(followers.mark(
                tx,
                &field.path,
                Some(field.version),
                audience,
                is_recipient,
            )?);
        }

        self.wait_for_all(tx, &marked)?;
        self.cut_marked(tx, marked)?;
        Ok(())
    }

    /// Marks changed fields and reassigned records as due, and cuts cells at once for connected
    /// followers.
    pub(in crate::engine) fn tell_changes(
        &mut self,
        tx: &mut Tx<'_>,
        written: &[Written],
        about: &[(RecordPath, Whose)],
    ) -> StepResult<Vec<Telling>> {
        let mut marked = reassign::records(tx, about, written)?;
        self.wait_for_all(tx, &marked)?;

        let mut followers = delivery::Followers::of(tx)?;
        for field in written.iter().filter(|field| !field.unchanged) {
            let audience = about::audience(tx, &field.path.record)?;
            let is_recipient = |peer, selector: &Selector| audience.goes_to(peer, selector);
            marked.extend(followers.mark(tx, &field.path, None, audience, is_recipient)?);

            // A record's id can be lent too, and it exists as soon as the record has a field.
            if field.made_record {
                let id_field = field.path.record.field(FieldName::id());
                marked.extend(followers.mark(tx, &id_field, None, audience, is_recipient)?);
            }

            tx.happened(WatchEvent {
                path: Some(field.path.text()),
                ..WatchEvent::new("field_changed", tx.wall())
            });
        }
        self.cut_marked(tx, marked)
    }

    /// Keeps dialling the holders of these grants and replaces their posts, since their updates may
    /// remove a value.
    pub(super) fn wait_for_all(
        &mut self,
        tx: &mut Tx<'_>,
        marked: &BTreeSet<(RelationshipId, GrantId)>,
    ) -> StepResult<()> {
        let peers: BTreeSet<_> = marked.iter().map(|(peer, _)| *peer).collect();
        for peer in peers {
            self.press_end(tx, &Relationship::load(tx, peer)?)?;
        }
        Ok(())
    }

    /// Sends the due changes of these grants to the holders that are within reach. Returns one
    /// pending delivery for each holder.
    pub(super) fn cut_marked(
        &mut self,
        tx: &mut Tx<'_>,
        marked: BTreeSet<(RelationshipId, GrantId)>,
    ) -> StepResult<Vec<Telling>> {
        let mut deliveries: BTreeMap<RelationshipId, Telling> = BTreeMap::new();
        for (id, grant) in marked {
            let relationship = Relationship::load(tx, id)?;
            let mut sequence = None;
            if self.is_within_reach(id)
                && let Some(mut grant) = Grant::find(tx, id, grant)?
            {
                sequence = delivery::cut(tx, &relationship, &mut grant)?;
                if delivery::is_due(tx, &grant)? {
                    // The changes exceed one entry. The rest follows once this one is acknowledged.
                    sequence = None;
                }
            }

            let because = self.withheld(&relationship);
            self.plan_post(tx, &relationship);
            let posting = Self::posting(&relationship, because);
            let delivery = Telling {
                relationship: id,
                peer: relationship.petname,
                sequence,
                because,
                posting,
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

    /// Why a value that changed does not reach a peer.
    fn withheld(&self, relationship: &Relationship) -> Hindrance {
        match (relationship.state, relationship.frozen) {
            (_, Some(Freeze::WeAreOlder)) => Hindrance::OlderCopy,
            (_, Some(Freeze::Forked)) => Hindrance::Forked,
            (_, Some(Freeze::Contested | Freeze::ContestedWhileRestored | Freeze::Replaced)) => {
                Hindrance::Contested
            }
            _ if relationship.is_contested_there() => Hindrance::Contested,
            (PeerState::Restored, None) => Hindrance::Suspended,
            _ if relationship.doubts.paused_until.is_some() => Hindrance::Paused,
            _ if relationship.is_paused_there() => Hindrance::PausedThere,
            _ => self.absence(relationship.id),
        }
    }

    /// Removes a field or a whole record, and replies once its holders are notified.
    pub(super) fn remove(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        path: &Path,
    ) -> StepResult<()> {
        let (record, field) = match path {
            Path::Record(record) => (record, None),
            Path::Field(path) => (&path.record, Some(&path.field)),
        };
        let whose = about::audience(tx, record)?;
        let removed = record::remove(tx, record, field)?;
        let count = u64::try_from(removed.len()).unwrap_or(u64::MAX);

        let gone = Gone {
            record: record.clone(),
            whose,
            fields: removed,
        };
        let deliveries = self.withdraw(tx, vec![gone])?;
        self.waits
            .tell(tx, ticket, command::Remove::output(count), deliveries);
        Ok(())
    }

    /// Stops delivering removed fields, notifies their holders, and makes the store's old bytes of
    /// them unreadable.
    pub(super) fn withdraw(
        &mut self,
        tx: &mut Tx<'_>,
        removed: Vec<Gone>,
    ) -> StepResult<Vec<Telling>> {
        if removed.is_empty() {
            return Ok(Vec::new());
        }

        let mut in_flight = flight::under_way(tx, removed.iter().map(|gone| gone.whose))?;
        let mut followers = delivery::Followers::of(tx)?;
        let mut marked = BTreeSet::new();
        let mut paths = BTreeSet::new();
        let mut columns = BTreeSet::new();
        for Gone {
            record,
            whose,
            mut fields,
        } in removed
        {
            let was_recipient = |peer, selector: &Selector| whose.goes_to(peer, selector);
            let id = record.field(FieldName::id());
            if record::present(tx, &id)?.is_none() {
                fields.push(Removed {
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
                marked.extend(followers.mark(
                    tx,
                    &field.path,
                    Some(field.version),
                    whose,
                    was_recipient,
                )?);
                columns.insert((record.kind.clone(), field.path.field.clone()));
                paths.insert(field.path);
            }
            // The deleted rows become permanently unreadable once their bucket has a new key.
            Job::reseal(tx, tx.record_tag(&record)[0])?;
        }

        self.wait_for_all(tx, &marked)?;
        let deliveries = self.cut_marked(tx, marked)?;

        // Delivered payloads must become unreadable too: old bytes of the log's rows hold the chain
        // values that open them. A large company has too many grants to look for those, so its
        // round reseals every bucket.
        if Round::takes(tx, 0..=u8::MAX)? {
            return Ok(deliveries);
        }

        let is_removed = |selector: &Selector| match selector {
            Selector::Field(path) => paths.contains(path),
            Selector::Column { kind, field } => columns.contains(&(kind.clone(), field.clone())),
        };
        for grant in Grant::all(tx)? {
            if grant.direction == Direction::Given
                && grant
                    .selectors
                    .iter()
                    .any(|lent| is_removed(&lent.selector))
            {
                Job::reseal(tx, grant.relationship.as_bytes()[0])?;
                // The grant's due marks named the record.
                Job::reseal(tx, grant.id.as_bytes()[0])?;
            }
        }
        Ok(deliveries)
    }
}
