//! The categories that finance adds to those of payees, and those that its rules single out.

use allod_text::row::Row;

use crate::{
    label,
    payee::{category, trades},
};

/// The category of a card repayment when the card's own payments were not imported.
pub const CARD: &str = category::CARD;
/// The category of a payment that is left out because it went to the person's own account.
pub(crate) const OWN_TRANSFER: &str = "own";
/// The category of a card repayment that is left out because the card's own payments are counted,
/// or predate the statements.
pub(crate) const REPAID: &str = "repaid";
/// The category of a payment that is left out because it is dated in the future.
pub const FUTURE: &str = "future";

// The rules for contracts and refunds single out these categories.
pub(crate) const GROCERIES: &str = "groceries";
pub(crate) const INSURANCE: &str = "insurance";
pub(crate) const SERVICES: &str = "services";
pub(crate) const SHOPPING: &str = "shopping";

/// Returns the name of each group that a payment can be counted in. A name may be repeated.
pub fn all_groups() -> impl Iterator<Item = &'static str> {
    category::ALL
        .into_iter()
        .chain([CARD, OWN_TRANSFER, REPAID, FUTURE])
}

/// The category with this id, if a person may choose it.
#[must_use]
pub fn parse_category(id: &str) -> Option<&'static str> {
    if id == OWN_TRANSFER {
        Some(OWN_TRANSFER)
    } else {
        category::from_id(id)
    }
}

/// The category in a payment's record, if the person typed it. The category in a bank's file is
/// only a guess, so it gives `None`. A word for savings gives [`OWN_TRANSFER`].
pub(crate) fn typed_category(row: &Row) -> Option<&'static str> {
    if !row.is_typed("category") {
        return None;
    }

    let text = row.short_text("category");
    parse_category(text)
        .or_else(|| label::is_savings(text).then_some(OWN_TRANSFER))
        .or_else(|| trades::category_of_heading(text))
}
