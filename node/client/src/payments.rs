//! The categories by which payments are listed.

use allod_core::finance::sums::NOT_SPENT;
use allod_formats::payee::category;

/// Every category that can be asked for, those of spending first.
pub fn categories() -> impl Iterator<Item = &'static str> {
    category::ALL.into_iter().chain([category::TRANSFERS, category::CARD, category::OTHER]).chain(NOT_SPENT)
}
