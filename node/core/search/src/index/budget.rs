//! Limits what others can make the index hold: the values of gifts, and the text of files that came
//! by mail.
//!
//! A record beyond its budget is indexed without these. It stays whole in the store, and is indexed
//! whole again once the budget allows it.

use std::collections::{BTreeMap, BTreeSet};

use allod_protocol::{model::limits::LABEL_MAX_BYTES, sharing::gift::ID_PREFIX};

use super::encoding::{DOCUMENT_TEXT, EncodedRecord, MAIL_RECEIVED_AT};

/// The most that a field takes besides its texts.
const FIELD_BYTES: usize = 20;

/// What is charged.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum BudgetClass {
    /// Given values that await acceptance.
    Waiting,
    /// The long values of accepted gifts and of answers to requests. Payments and readings have
    /// none.
    Given,
    /// The text of a mail's files, at about 3 KB a bill.
    Mail,
}

impl BudgetClass {
    /// The budget for one party, and for all parties together.
    pub(super) const fn max_bytes(self) -> [usize; 2] {
        match self {
            Self::Waiting => [8 << 20, 16 << 20],
            Self::Given => [32 << 20, 64 << 20],
            Self::Mail => [4 << 20, 32 << 20],
        }
    }
}

/// Whom a record is charged to.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Party {
    class: BudgetClass,
    /// A giver's id or a confirmed sender. It is empty for all unconfirmed senders together, and
    /// for all answers.
    name: Vec<u8>,
}

/// How many bytes are charged to whom.
#[derive(Default)]
pub(super) struct Budgets {
    used_by_party: BTreeMap<Party, usize>,
    used_by_class: [usize; 3],
    /// The parties of whom something is left out.
    over_budget: BTreeSet<Party>,
}

impl Budgets {
    /// Charges a record to the memory budget of whoever gave or mailed it, unless that budget is
    /// used up. Returns whether the record may be indexed in full. If not, its party is remembered
    /// as over budget.
    pub(super) fn try_charge(&mut self, record: EncodedRecord<'_>) -> bool {
        let Some((party, _)) = charge_of(record) else {
            return true;
        };

        let has_capacity = self.is_below_share(&party, 1);
        if has_capacity {
            self.charge(record);
        } else {
            self.over_budget.insert(party);
        }
        has_capacity
    }

    /// Charges a record, even beyond the budget.
    pub(super) fn charge(&mut self, record: EncodedRecord<'_>) {
        if let Some((party, bytes)) = charge_of(record) {
            self.used_by_class[party.class as usize] += bytes;
            *self.used_by_party.entry(party).or_default() += bytes;
        }
    }

    /// Undoes the charge for a record.
    pub(super) fn release(&mut self, record: EncodedRecord<'_>) {
        if let Some((party, bytes)) = charge_of(record) {
            self.used_by_class[party.class as usize] -= bytes;
            let remaining = self.used_by_party.remove(&party).unwrap_or(bytes) - bytes;
            if remaining > 0 {
                self.used_by_party.insert(party, remaining);
            }
        }
    }

    /// Whether values were left out that would fit now. Half of the budget must be free, so that
    /// nobody can force a refill with each small change.
    pub(super) fn is_worth_refilling(&self) -> bool {
        self.over_budget
            .iter()
            .any(|party| self.is_below_share(party, 2))
    }

    #[cfg(test)]
    pub(super) fn bytes(&self) -> usize {
        self.used_by_class.iter().sum()
    }

    /// Whether anything was left out.
    pub(super) fn is_exceeded(&self) -> bool {
        !self.over_budget.is_empty()
    }

    /// Whether the party and its class each use less than their budget divided by `divisor`.
    fn is_below_share(&self, party: &Party, divisor: usize) -> bool {
        let [party_max, class_max] = party.class.max_bytes();
        let party_used = self.used_by_party.get(party).copied().unwrap_or(0);
        let class_used = self.used_by_class[party.class as usize];
        party_used < party_max / divisor && class_used < class_max / divisor
    }
}

/// Returns the party whose memory budget a record is charged to, and the bytes. Returns `None` if
/// nothing in it is charged.
fn charge_of(record: EncodedRecord<'_>) -> Option<(Party, usize)> {
    if record.id().starts_with(ID_PREFIX.as_bytes()) || record.giver().is_some() {
        gift_charge(record)
    } else {
        mail_charge(record)
    }
}

/// Returns the party and the bytes to charge for a record that a peer gave. Only the values that
/// await acceptance and the long ones count, and `None` means that it has neither.
fn gift_charge(record: EncodedRecord<'_>) -> Option<(Party, usize)> {
    let bytes: usize = record
        .fields()
        .filter(|field| field.awaits_acceptance || field.text.len() > LABEL_MAX_BYTES)
        .map(|field| {
            FIELD_BYTES
                + field.name.len()
                + field.source.len()
                + field.text.len()
                + field.search_text.len()
        })
        .sum();
    if bytes == 0 {
        return None;
    }

    let class = if record.fields().any(|field| field.awaits_acceptance) {
        BudgetClass::Waiting
    } else {
        BudgetClass::Given
    };
    let name = record
        .giver()
        .map(|giver| giver.as_bytes().to_vec())
        .unwrap_or_default();
    Some((Party { class, name }, bytes))
}

/// Returns the sender and the bytes to charge for the text of a document that came by mail, or
/// `None` for any other record.
fn mail_charge(record: EncodedRecord<'_>) -> Option<(Party, usize)> {
    let field = |name: &str| record.fields().find(|field| field.name == name.as_bytes());
    let content = field(DOCUMENT_TEXT)?;
    // A document that did not come by mail is not charged.
    field(MAIL_RECEIVED_AT)?;

    let name = field("sender")
        .map(|sender| sender.text.to_vec())
        .unwrap_or_default();
    let bytes = FIELD_BYTES + content.text.len() + content.search_text.len();
    Some((
        Party {
            class: BudgetClass::Mail,
            name,
        },
        bytes,
    ))
}
