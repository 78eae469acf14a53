//! The reference that a bank gives a booked payment, in camt and MT940.
//!
//! It finds a payment again in a file that says more about it. Banks use references again, and some write the same one
//! everywhere. A booked payment keeps its day and its amount, so a reference counts only together with both.

use std::collections::{BTreeSet, HashMap};

use super::{ImportItem, digest::Digest, text_of};

/// What it means that two equal payments in two files have different references.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Differing {
    /// Statements overlap, and some banks renew their references at each download.
    SaysNothing,
    /// A notice tells of each payment once.
    TwoPayments,
}

/// Whether this is more than a filler such as `NONREF` or `0000`.
pub(super) fn is_reference(text: &str) -> bool {
    text.contains(|letter| matches!(letter, '1'..='9'))
}

/// Lets each payment be found by its `bank_reference`, unless another one of the file would be found by it too.
pub(super) fn identify(payments: &mut [ImportItem], differing: Differing) {
    let marks: Vec<_> = payments.iter().map(marks_of).collect();
    let mut counts = HashMap::<&str, usize>::new();
    for mark in marks.iter().flatten() {
        *counts.entry(mark).or_default() += 1;
    }
    for (payment, marks) in payments.iter_mut().zip(&marks) {
        let own: Vec<String> = marks.iter().filter(|mark| counts[mark.as_str()] == 1).cloned().collect();
        if differing == Differing::TwoPayments {
            payment.identity.given = own.first().map(|mark| format!("notice:{mark}"));
        }
        payment.identity.likely.splice(..0, own);
    }
}

/// One mark for the booking day and one for the value date, since a notice may have only the second.
fn marks_of(payment: &ImportItem) -> BTreeSet<String> {
    let text = |name| text_of(&payment.fields, name);
    let Some(reference) = text("bank_reference").filter(|text| is_reference(text)) else { return BTreeSet::new() };
    let (account, amount) = (text("account").unwrap_or_default(), text("amount").unwrap_or_default());
    let days = ["date", "value_date"].into_iter().filter_map(text);
    days.map(|day| format!("reference:{account}:{reference}:{amount}:{day}")).collect()
}

/// Finds the payments that come twice in one file because its statements overlap.
#[derive(Default)]
pub(super) struct Overlaps(HashMap<Digest, u64>);

impl Overlaps {
    /// Whether another statement had a payment of this description. Equal payments within one statement are several.
    pub(super) fn is_repeated(&mut self, payment: [&str; 5], statement: u64) -> bool {
        *self.0.entry(Digest::of(payment)).or_insert(statement) != statement
    }
}
