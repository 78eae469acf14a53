//! The pairings in memory, with indexes, so that no query costs more when there are thousands.
//!
//! At most one pairing is checked out for changing. It is in no index until the next one is checked
//! out, and each query looks at it separately. So whoever changes a pairing cannot forget an index.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use super::state::{Pairing, PairingQuota};
use crate::model::id::{InvitationId, Link, RelationshipId};

/// All pairings of this run, until ten minutes after their end.
#[derive(Default)]
pub(super) struct PairingTable {
    all: BTreeMap<InvitationId, Pairing>,
    checked_out: Option<InvitationId>,
    deadlines: BTreeSet<(Duration, InvitationId)>,
    links: BTreeSet<(Link, InvitationId)>,
    relationships: BTreeMap<RelationshipId, InvitationId>,
    /// How many of the indexed pairings count towards each limit.
    loads: BTreeMap<PairingQuota, usize>,
}

impl PairingTable {
    pub(super) fn insert(&mut self, id: InvitationId, pairing: Pairing) -> &mut Pairing {
        self.check_out(id);
        self.all.entry(id).insert_entry(pairing).into_mut()
    }

    /// Returns a pairing for changing. It leaves the indexes until another one is accessed in this
    /// way, and is then indexed with its new values.
    pub(super) fn get_mut(&mut self, id: InvitationId) -> Option<&mut Pairing> {
        self.check_out(id);
        self.all.get_mut(&id)
    }

    pub(super) fn remove(&mut self, id: InvitationId) {
        self.check_out(id);
        self.all.remove(&id);
    }

    /// Takes this pairing out of the indexes, so that it can be changed, and puts the one that was
    /// taken out before back in.
    fn check_out(&mut self, id: InvitationId) {
        if let Some(previous) = self.checked_out.replace(id) {
            self.add_to_indexes(previous);
        }
        self.remove_from_indexes(id);
    }

    fn add_to_indexes(&mut self, id: InvitationId) {
        let Some(pairing) = self.all.get(&id) else {
            return;
        };

        self.deadlines.insert((pairing.deadline, id));
        if let Some(link) = pairing.link {
            self.links.insert((link, id));
        }
        if let Some(relationship) = pairing.relationship {
            self.relationships.insert(relationship, id);
        }
        *self.loads.entry(pairing.quota()).or_default() += 1;
    }

    fn remove_from_indexes(&mut self, id: InvitationId) {
        let Some(pairing) = self.all.get(&id) else {
            return;
        };

        self.deadlines.remove(&(pairing.deadline, id));
        if let Some(link) = pairing.link {
            self.links.remove(&(link, id));
        }
        if let Some(relationship) = pairing.relationship {
            self.relationships.remove(&relationship);
        }
        *self.loads.entry(pairing.quota()).or_default() -= 1;
    }

    pub(super) fn get(&self, id: InvitationId) -> Option<&Pairing> {
        self.all.get(&id)
    }

    fn entry(&self, id: InvitationId) -> Option<(InvitationId, &Pairing)> {
        Some((id, self.all.get(&id)?))
    }

    /// The pairing that was last accessed for changing, and that is therefore in no index.
    fn checked_out(&self) -> Option<(InvitationId, &Pairing)> {
        self.entry(self.checked_out?)
    }

    /// The pairings that run or ran over a link.
    pub(super) fn on_link(&self, link: Link) -> impl Iterator<Item = (InvitationId, &Pairing)> {
        let lowest = (link, InvitationId::from_bytes([0; 16]));
        let highest = (link, InvitationId::from_bytes([0xff; 16]));
        let checked_out = self
            .checked_out()
            .filter(|(_, pairing)| pairing.link == Some(link));
        self.links
            .range(lowest..=highest)
            .filter_map(|(_, id)| self.entry(*id))
            .chain(checked_out)
    }

    /// The pairing that made a relationship.
    pub(super) fn find_by_relationship(
        &self,
        relationship: RelationshipId,
    ) -> Option<InvitationId> {
        if let Some((id, pairing)) = self.checked_out()
            && pairing.relationship == Some(relationship)
        {
            return Some(id);
        }
        self.relationships.get(&relationship).copied()
    }

    /// The earliest deadline, and whose it is.
    pub(super) fn next_deadline(&self) -> Option<(Duration, InvitationId)> {
        let indexed = self.deadlines.first().copied();
        let checked_out = self
            .checked_out()
            .map(|(id, pairing)| (pairing.deadline, id));
        indexed.into_iter().chain(checked_out).min()
    }

    /// How many pairings count towards this limit.
    pub(super) fn count(&self, load: PairingQuota) -> usize {
        let checked_out_counts = self
            .checked_out()
            .is_some_and(|(_, pairing)| pairing.quota() == load);
        self.loads.get(&load).copied().unwrap_or_default() + usize::from(checked_out_counts)
    }
}
