//! Identifies camt and MT940 payments by the bank's reference.
//!
//! The reference matches a payment in a later file that has more details. Banks reuse references,
//! and some write the same one everywhere. A booked payment keeps its day and its amount, so a
//! reference is used only together with both.

use std::collections::{BTreeSet, HashMap};

use super::{ImportItem, Records, digest::Digest, field_text};

/// What it means that two equal payments in two files have different references.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum DifferentReferences {
    /// Statements overlap, and some banks renew their references at each download.
    Inconclusive,
    /// A notice reports each payment only once, so they are different payments.
    TwoPayments,
}

/// Whether a bank's reference is real, and not a filler such as `NONREF` or `0000`. It must have a
/// digit other than 0.
pub(super) fn is_reference(text: &str) -> bool {
    text.contains(|letter| matches!(letter, '1'..='9'))
}

/// Adds keys made of the `bank_reference` to each payment's natural keys, except those that another
/// payment of the file has too. With [`DifferentReferences::TwoPayments`], the first such key also
/// becomes the payment's source identifier.
pub(super) fn add_to_identities(payments: &mut Records, differing: DifferentReferences) {
    let keys: Vec<_> = payments
        .iter()
        .map(|payment| reference_keys(&payment))
        .collect();
    let mut counts = HashMap::<&str, usize>::new();
    for key in keys.iter().flatten() {
        *counts.entry(key).or_default() += 1;
    }

    payments.edit(|index, payment| {
        let unique: Vec<String> = keys[index]
            .iter()
            .filter(|key| counts[key.as_str()] == 1)
            .cloned()
            .collect();
        if differing == DifferentReferences::TwoPayments {
            payment.identity.source_id = unique.first().map(|key| format!("notice:{key}"));
        }
        payment.identity.natural_keys.splice(..0, unique);
    });
}

/// The natural keys that a payment's bank reference gives it, together with its account and amount.
/// There is one for the booking day and one for the value date, since a notice may have only the
/// second. There are none without a reference.
fn reference_keys(payment: &ImportItem) -> BTreeSet<String> {
    let text = |name| field_text(&payment.fields, name);
    let Some(reference) = text("bank_reference").filter(|text| is_reference(text)) else {
        return BTreeSet::new();
    };
    let account = text("account").unwrap_or_default();
    let amount = text("amount").unwrap_or_default();
    let days = ["date", "value_date"].into_iter().filter_map(text);
    days.map(|day| format!("reference:{account}:{reference}:{amount}:{day}"))
        .collect()
}

/// Finds the payments that come twice in one file because its statements overlap.
#[derive(Default)]
pub(super) struct Overlaps(HashMap<Digest, u64>);

impl Overlaps {
    /// Records that the statement with the number `statement` has a payment with these five
    /// identifying texts. Returns whether another statement had it first. Equal payments within one
    /// statement are not repeats.
    pub(super) fn is_repeated(&mut self, payment: [&str; 5], statement: u64) -> bool {
        *self
            .0
            .entry(Digest::from_parts(payment))
            .or_insert(statement)
            != statement
    }
}
