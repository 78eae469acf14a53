//! The labels that our own side chose for a relationship: the account in our invitation, a name
//! typed here, and a customer number.
//!
//! A petname often comes from what the peer calls itself, so it does not identify the peer. These
//! labels do, since nothing that a peer sends can change them. A relationship without a row has
//! none.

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
pub struct ChosenLabels {
    /// The label of the customer's account, which our invitation carried.
    pub account: Option<String>,
    /// The name as it was typed. The petname differs if a number had to be appended.
    pub name: Option<String>,
    /// A company's own number for this customer. Unlike the account, the customer never sees it.
    pub customer: Option<String>,
}

impl Coded for ChosenLabels {}

/// An index entry from a label to one of the relationships that have it.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct LabelIndexRow;

impl Coded for LabelIndexRow {}

impl ChosenLabels {
    /// Replaces the labels of a relationship. An empty label counts as none.
    pub fn save(self, tx: &mut Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        let clean = |label: Option<String>| {
            label
                .as_deref()
                .map(normalise_label)
                .filter(|label| !label.is_empty())
        };
        let new = Self {
            account: clean(self.account),
            name: clean(self.name),
            customer: clean(self.customer),
        };
        let old = Self::load_or_default(tx, id)?;
        if old == new {
            return Ok(());
        }

        for label in old.labels() {
            tx.delete(&index_prefix(tx, label).join(id.as_bytes()));
        }

        for label in new.labels() {
            tx.put(&index_prefix(tx, label).join(id.as_bytes()), &LabelIndexRow);
        }

        if old.has_number() && !new.has_number() {
            tx.delete(&Key::number_to_link(id));
        }

        if new == Self::default() {
            tx.delete(&Key::chosen_names(id));
        } else {
            tx.put(&Key::chosen_names(id), &new);
        }
        Ok(())
    }

    /// The labels of a relationship.
    pub fn load_or_default(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Key::chosen_names(id))?.unwrap_or_default())
    }

    /// Notes that the records which carry this customer's number are to be linked to them. Without
    /// a number it does nothing.
    pub(crate) fn queue_linking(tx: &mut Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        if Self::load_or_default(tx, id)?.has_number() {
            tx.put_raw(&Key::number_to_link(id), Vec::new());
        }
        Ok(())
    }

    /// The relationships that have this label. The match is case-sensitive.
    pub fn peers_with_label(tx: &Tx<'_>, label: &str) -> StoreResult<Vec<RelationshipId>> {
        let keys = tx.scan_keys(&index_prefix(tx, &normalise_label(label)))?;
        Ok(keys
            .into_iter()
            .map(|key| RelationshipId::from_bytes(key.last_id()))
            .collect())
    }

    /// Lets a remote store fetch, with two round trips, the relationships that have these labels or
    /// whole ids, and their labels.
    pub fn prefetch_named<'a>(
        tx: &Tx<'_>,
        names: impl Iterator<Item = &'a String> + Clone,
    ) -> StoreResult<()> {
        if !tx.is_remote() {
            return Ok(());
        }
        let tags = names
            .clone()
            .map(|name| tx.petname_tag(&normalise_label(name)));
        tx.prefetch([Table::ChosenNames], tags)?;

        let mut people = Vec::new();
        for name in names {
            people.extend(Self::peers_with_label(tx, name)?);
            people.extend(RelationshipId::parse(name));
        }
        tx.prefetch([Table::Relationships, Table::ChosenNames], people)
    }

    /// Whether there is a customer number or an account.
    pub(crate) const fn has_number(&self) -> bool {
        self.customer.is_some() || self.account.is_some()
    }

    /// The customer number, or else the account.
    #[must_use]
    pub fn customer_or_account(self) -> Option<String> {
        self.customer.or(self.account)
    }

    /// The name, the account and the customer number, as far as they exist.
    pub(crate) fn labels(&self) -> impl Iterator<Item = &str> {
        self.name
            .iter()
            .chain(&self.account)
            .chain(&self.customer)
            .map(String::as_str)
    }
}

/// A label as it is stored: trimmed, and in NFC.
pub fn normalise_label(label: &str) -> String {
    label.trim().nfc().collect()
}

/// The prefix under which the relationships with this label are indexed.
fn index_prefix(tx: &Tx<'_>, label: &str) -> Key {
    Key::table(Table::ChosenNames).join(&tx.petname_tag(label))
}
