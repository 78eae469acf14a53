//! What a relationship keeps of the invitation or counter code with which it began.
//!
//! Most relationships have no such row.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{AskId, RelationshipId},
        path::Selector,
        purpose::Purpose,
        time::Timestamp,
    },
    step::{command::Mode, store::StoreFault, table::Key, tx::Tx},
    wire::extras::Clause,
};

/// A checked ask that has no peer yet. It holds the text of its terms, so a later change of them does not touch it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedAsk {
    pub required: Vec<Selector>,
    pub optional: Vec<Selector>,
    pub purpose: Purpose,
    pub reason: String,
    pub benefit: String,
    pub until: Option<Timestamp>,
    pub lasts: Option<Duration>,
    pub mode: Mode,
    pub clauses: Option<Vec<Clause>>,
}

/// How a relationship began.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Arrival {
    /// The ask that is sent once the peer has acknowledged that we are paired.
    pub(crate) ask: Option<PlannedAsk>,
    pub(crate) by_code: Option<ByCode>,
}

/// What both sides keep of a pairing by a counter code.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ByCode {
    /// The code's name.
    pub(crate) name: [u8; 16],
    /// The six words, which nobody compared during the pairing.
    pub(crate) words: Vec<String>,
    /// The first ask that the scanner received, which no rule answers.
    pub(crate) request: Option<AskId>,
}

impl Coded for Arrival {}

impl Arrival {
    pub(crate) fn of(tx: &Tx<'_>, id: RelationshipId) -> Result<Self, StoreFault> {
        Ok(tx.get(&Key::arrival(id))?.unwrap_or_default())
    }

    /// Writes the row, or deletes it if it says nothing.
    pub(crate) fn save(&self, tx: &mut Tx<'_>, id: RelationshipId) {
        if *self == Self::default() {
            tx.delete(&Key::arrival(id));
        } else {
            tx.put(&Key::arrival(id), self);
        }
    }
}
