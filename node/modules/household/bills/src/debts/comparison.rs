//! What two documents have in common. Grouping and suggesting both build on this.

use allod_api::Subtype;
use allod_text::{account::compact_reference, time_text::days_between};
use itertools::Itertools;
use rust_decimal::Decimal;

use crate::document::{BILL, CREDIT_NOTE, Document};

/// A document is compared with at most this many others that share a number or an amount, since a
/// stranger can send thousands.
pub(super) const COMPARED_MAX: usize = 16;
/// A reminder, a correction or a credit note follows its bill within this time.
pub(super) const FOLLOWS_WITHIN_DAYS: i64 = 330;
/// Two bills of one amount that lie further apart are those of two months.
pub(super) const SAME_WITHIN_DAYS: i64 = 20;

/// A bill carries over the balance of the one before within this time, which covers a quarter.
pub(super) const CARRIED_WITHIN_DAYS: i64 = 100;
/// The most lines that a bill's own charges are looked for in: their sum, its tax and a fee.
const CHARGE_LINES_MAX: usize = 3;

/// Whether a document is a bill or a credit note, and neither a scam nor the balance of a running
/// account.
pub(super) fn may_be_grouped(document: &Document) -> bool {
    [BILL, CREDIT_NOTE].contains(&document.category.as_str())
        && !document.is_scam()
        && document.subtype != Some(Subtype::Balance)
}

/// The days from `earlier` to `document`, or zero if one has no day.
pub(super) fn days_after(document: &Document, earlier: &Document) -> i64 {
    match (earlier.day(), document.day()) {
        (Some(first), Some(second)) => days_between(first, second),
        _ => 0,
    }
}

pub(super) fn came_in_one_mail(document: &Document, other: &Document) -> bool {
    !document.mail_digest.is_empty() && document.mail_digest == other.mail_digest
}

pub(super) fn has_number(document: &Document) -> bool {
    !compact_reference(&document.reference).is_empty()
}

pub(super) fn has_same_number(document: &Document, other: &Document) -> bool {
    is_number_of(&document.reference, other)
}

/// Whether `document` names `other` as the invoice that it corrects or credits.
pub(super) fn refers_to(document: &Document, other: &Document) -> bool {
    is_number_of(&document.refers_to, other)
}

fn is_number_of(number: &str, document: &Document) -> bool {
    has_number(document) && compact_reference(number) == compact_reference(&document.reference)
}

pub(super) fn differ_in_currency(document: &Document, other: &Document) -> bool {
    !document.currency.is_empty()
        && !other.currency.is_empty()
        && document.currency != other.currency
}

/// Whether both documents state their seller exactly, and it is not the same.
pub(super) fn differ_in_seller(document: &Document, other: &Document) -> bool {
    let is_exact =
        |document: &Document| !document.author.is_empty() && !document.is_guessed("author");
    is_exact(document)
        && is_exact(other)
        && compact_reference(&document.author) != compact_reference(&other.author)
}

/// Whether a bill's figures show that it may ask for what an `earlier` one did, on top of its own
/// charges. This is arithmetic, so it works in any language, and may be chance.
pub fn may_carry_over(bill: &Document, earlier: &Document) -> bool {
    let (Some(owed), Some(carried)) = (bill.owed(), earlier.owed()) else {
        return false;
    };
    let is_next = (1..=CARRIED_WITHIN_DAYS).contains(&days_after(bill, earlier));
    if !is_next || carried <= Decimal::ZERO || carried >= owed || differ_in_currency(bill, earlier)
    {
        return false;
    }

    let charges = owed - carried;
    let lines = bill.amount_lines.iter().map(|(amount, _)| *amount);
    let is_sum_of = |count: usize| {
        let mut parts = lines.clone().combinations(count);
        parts.any(|parts| parts.into_iter().sum::<Decimal>() == charges)
    };
    bill.amount == Some(charges)
        || (lines.clone().contains(&carried) && (1..=CHARGE_LINES_MAX).any(is_sum_of))
}

/// Whether `document` names a bank account that `other` does not.
pub(super) fn names_another_account(document: &Document, other: &Document) -> bool {
    document
        .accounts()
        .any(|account| !other.accounts().contains(&account))
}
