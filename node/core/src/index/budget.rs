//! What others may make the index hold: values that were given, and the text of files that came by
//! mail.
//!
//! A record beyond its budget is indexed without these. It stays whole in the store, and is indexed
//! whole again once there is room.

use std::collections::{BTreeMap, BTreeSet};

use allod_protocol::{model::limits::LABEL_MAX_BYTES, sharing::gift::ID_PREFIX};

use super::encoding::{MAIL_FIELDS, Record};

/// The most that a field takes besides its texts.
const FIELD_BYTES: usize = 20;

/// What is charged.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Class {
    /// Given values that await acceptance.
    Waiting,
    /// The long values of accepted gifts and of answers to requests. Payments and readings have
    /// none.
    Given,
    /// The text of a mail's files, at about 3 KB a bill.
    Mail,
}

impl Class {
    /// The budget for one party, and for all.
    pub(super) const fn max_bytes(self) -> [usize; 2] {
        match self {
            Self::Waiting => [8 << 20, 16 << 20],
            Self::Given => [32 << 20, 64 << 20],
            Self::Mail => [4 << 20, 32 << 20],
        }
    }
}

/// A class with a giver's id or a confirmed sender. All unconfirmed senders are one party, and so
/// are all answers.
type Party = (Class, Vec<u8>);

#[derive(Default)]
pub(super) struct Budgets {
    each: BTreeMap<Party, usize>,
    all: [usize; 3],
    /// Those of whom something is left out.
    cut: BTreeSet<Party>,
}

impl Budgets {
    /// Counts a record if its party has room, and returns whether it had.
    pub(super) fn admit(&mut self, record: Record<'_>) -> bool {
        let Some((party, _)) = charge_of(record) else {
            return true;
        };
        let has_room = self.has_room(&party, 1);
        if has_room {
            self.add(record);
        } else {
            self.cut.insert(party);
        }
        has_room
    }

    pub(super) fn add(&mut self, record: Record<'_>) {
        if let Some((party, bytes)) = charge_of(record) {
            self.all[party.0 as usize] += bytes;
            *self.each.entry(party).or_default() += bytes;
        }
    }

    pub(super) fn remove(&mut self, record: Record<'_>) {
        if let Some((party, bytes)) = charge_of(record) {
            self.all[party.0 as usize] -= bytes;
            let left = self.each.remove(&party).unwrap_or(bytes) - bytes;
            if left > 0 {
                self.each.insert(party, left);
            }
        }
    }

    /// Whether values were left out for which there is room now. Half of it must be free, so that
    /// nobody can force a refill with each small change.
    pub(super) fn is_worth_refilling(&self) -> bool {
        self.cut.iter().any(|party| self.has_room(party, 2))
    }

    #[cfg(test)]
    pub(super) fn bytes(&self) -> usize {
        self.all.iter().sum()
    }

    pub(super) fn is_reached(&self) -> bool {
        !self.cut.is_empty()
    }

    /// Whether less than this fraction of both budgets is used.
    fn has_room(&self, party: &Party, fraction: usize) -> bool {
        let [each, all] = party.0.max_bytes().map(|bytes| bytes / fraction);
        self.each.get(party).copied().unwrap_or(0) < each && self.all[party.0 as usize] < all
    }
}

/// Whom a record is charged to, and how much.
fn charge_of(record: Record<'_>) -> Option<(Party, usize)> {
    let field = |name: &str| record.fields().find(|field| field.name == name.as_bytes());
    if record.id().starts_with(ID_PREFIX.as_bytes()) || record.giver().is_some() {
        let class = if record.fields().any(|field| field.waits) {
            Class::Waiting
        } else {
            Class::Given
        };
        let charged = record
            .fields()
            .filter(|field| field.waits || field.text.len() > LABEL_MAX_BYTES);
        let bytes = charged.map(|one| {
            FIELD_BYTES + one.name.len() + one.source.len() + one.text.len() + one.searched.len()
        });
        let giver = record
            .giver()
            .map(|giver| giver.as_bytes().to_vec())
            .unwrap_or_default();
        return Some(((class, giver), bytes.sum())).filter(|(_, bytes)| *bytes > 0);
    }

    let [text, _] = [field(MAIL_FIELDS[0])?, field(MAIL_FIELDS[1])?];
    let sender = field("sender")
        .map(|sender| sender.text.to_vec())
        .unwrap_or_default();
    Some((
        (Class::Mail, sender),
        FIELD_BYTES + text.text.len() + text.searched.len(),
    ))
}
