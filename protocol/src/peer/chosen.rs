//! The labels that our own side chose for a relationship: the account in our invitation, a name
//! typed here, and a customer number.
//!
//! A petname often comes from what the peer calls itself, so it does not identify the peer. These
//! labels do, since nothing that a peer sends can change them. A relationship without a row has
//! none, and that includes all those from older releases.

use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

use crate::{
    model::{codec::Coded, id::RelationshipId},
    step::{
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// What our side chose for one relationship.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chosen {
    pub account: Option<String>,
    /// The name as it was typed. The petname differs if a number had to be appended.
    pub name: Option<String>,
    /// A company's own number for this customer. Unlike the account, the customer never sees it.
    pub customer: Option<String>,
}

impl Coded for Chosen {}

/// An index entry from a label to one of the relationships that have it.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct WordRow;

impl Coded for WordRow {}

impl Chosen {
    /// Replaces the labels of a relationship. An empty label counts as none.
    pub fn save(self, tx: &mut Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        let kept = |word: Option<String>| {
            word.as_deref()
                .map(normalised)
                .filter(|word| !word.is_empty())
        };
        let now = Self {
            account: kept(self.account),
            name: kept(self.name),
            customer: kept(self.customer),
        };
        let before = Self::of(tx, id)?;
        if before == now {
            return Ok(());
        }

        for word in before.words() {
            tx.delete(&index(tx, word).and(id.as_bytes()));
        }

        for word in now.words() {
            tx.put(&index(tx, word).and(id.as_bytes()), &WordRow);
        }

        if now == Self::default() {
            tx.delete(&Key::chosen(id));
        } else {
            tx.put(&Key::chosen(id), &now);
        }
        Ok(())
    }

    /// The labels of a relationship.
    pub fn of(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Key::chosen(id))?.unwrap_or_default())
    }

    /// The relationships that have this label. The match is case-sensitive.
    pub(crate) fn holders(tx: &Tx<'_>, word: &str) -> StoreResult<Vec<RelationshipId>> {
        let keys = tx.keys(&index(tx, &normalised(word)))?;
        Ok(keys
            .into_iter()
            .map(|key| RelationshipId::from_bytes(key.last_id()))
            .collect())
    }

    /// The customer number, or else the account.
    #[must_use]
    pub fn number(self) -> Option<String> {
        self.customer.or(self.account)
    }

    /// The name, the account and the customer number, as far as they exist.
    pub(crate) fn words(&self) -> impl Iterator<Item = &str> {
        self.name
            .iter()
            .chain(&self.account)
            .chain(&self.customer)
            .map(String::as_str)
    }
}

/// A label as it is stored: trimmed, and in NFC.
pub(crate) fn normalised(word: &str) -> String {
    word.trim().nfc().collect()
}

fn index(tx: &Tx<'_>, word: &str) -> Key {
    Key::table(Table::Chosen).and(&tx.petname_tag(word))
}
