//! Finds the balances of running accounts that no longer hold.
//!
//! Each statement of such an account includes the one before, so only the last one says what the
//! company owes.

use allod_api::Subtype;
use itertools::Itertools;

use super::Debt;
use crate::document::{BILL, Document};

/// Marks each balance that a later balance or bill for the same account follows.
pub(super) fn mark_outdated(debts: &mut [Debt]) {
    let by_account = debts
        .iter_mut()
        .filter(|debt| is_balance(&debt.bill) || debt.bill.category == BILL)
        .filter(|debt| debt.owed.is_some() && !debt.bill.is_scam())
        .into_group_map_by(|debt| account_of(&debt.bill));

    for mut statements in by_account.into_values() {
        statements.sort_by_key(|debt| (debt.first_day, is_balance(&debt.bill)));
        statements.pop();
        for earlier in statements {
            earlier.is_outdated = is_balance(&earlier.bill);
        }
    }
}

fn is_balance(document: &Document) -> bool {
    document.subtype == Some(Subtype::Balance)
}

/// The issuer and the customer's number. No stranger's document has this issuer.
fn account_of(document: &Document) -> (String, String) {
    let issuer = document
        .proven_issuer()
        .unwrap_or_else(|| document.issuer());
    (issuer, document.customer_number.clone())
}
