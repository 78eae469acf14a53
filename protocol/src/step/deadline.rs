//! Stored deadlines, in order of time. They survive restarts and restores, and
//! [`crate::dispatch::cases`] acts on them.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId, time::Timestamp},
    step::{
        table::Key,
        tx::{Note, Tx},
    },
    wire::statement::GRANT_CASE,
};

/// The type of the deadline by which a pairing has to be confirmed.
pub(crate) const PAIRING: u16 = 0;
/// The type of the deadline of a person's quote request, which belongs to no relationship.
pub(crate) const QUOTE_REQUEST: u16 = u16::MAX;
/// The type of the deadline of a company's offer, which belongs to no relationship.
pub(crate) const OFFER: u16 = u16::MAX - 1;
/// The type of the deadline at which one of a lender's loans may stop being readable.
pub(crate) const LOAN_CHECK: u16 = u16::MAX - 2;

/// One deadline's row. Its time and the id of its case are in its key.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct Deadline {
    pub(crate) relationship: RelationshipId,
    /// How often a pairing's deadline was postponed because the other side did not answer.
    pub(crate) tries: u8,
    /// The type of its case, or [`PAIRING`].
    pub(crate) case: u16,
}

impl Coded for Deadline {}

impl Deadline {
    /// A deadline in a relationship. `case` is the type of its case, [`PAIRING`] or
    /// [`LOAN_CHECK`].
    pub(crate) fn new(relationship: RelationshipId, case: u16) -> Self {
        Self {
            relationship,
            tries: 0,
            case,
        }
    }

    /// A deadline that belongs to no relationship. `case` is [`QUOTE_REQUEST`] or [`OFFER`].
    pub(crate) fn without_relationship(case: u16) -> Self {
        Self::new(RelationshipId::from_bytes([0; 16]), case)
    }

    /// Stores the deadline of the case with this id, and has the engine wake up for it.
    pub(crate) fn schedule(self, tx: &mut Tx<'_>, at: Timestamp, id: impl Into<[u8; 16]>) {
        tx.put(&self.key(at, id), &self);
        tx.note(Note::Deadline(at));
    }

    /// Deletes the deadline that [`Self::schedule`] stored with these arguments.
    pub(crate) fn cancel(self, tx: &mut Tx<'_>, at: Timestamp, id: impl Into<[u8; 16]>) {
        tx.delete(&self.key(at, id));
    }

    fn key(self, at: Timestamp, id: impl Into<[u8; 16]>) -> Key {
        let key = Key::deadline(at, self.relationship, id);
        // Peers choose ids, so the key includes the type, or one case's deadline could overwrite
        // another's.
        // The keys of pairings and grants have no type at their end.
        if self.case > GRANT_CASE {
            key.join(&self.case.to_be_bytes())
        } else {
            key
        }
    }
}
