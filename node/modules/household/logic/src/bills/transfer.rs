//! Decides whether a bill offers a way to pay it.
//!
//! Every interface shows only what [`offer`] returns, so none can lead to paying a doubted bill.

use allod_api::{DocumentJson, TransferJson};
use allod_text::account::Account;

use allod_bills::document::Document;

/// The transfer that pays what is left of a debt to `account`. `bill` is its main document, and
/// `json` describes it.
///
/// There is none while a question about it is open, while it has a warning, if a payment may have
/// settled it, or if its company collects the money.
pub fn offer(bill: &Document, account: &Account, json: &DocumentJson) -> Option<TransferJson> {
    let is_beyond_doubt = json.warnings.is_empty() && !json.is_guessed("paid_by");
    if !json.is_owed() || !is_beyond_doubt || json.direct_debit {
        return None;
    }

    // A bank compares the payee's name with that of the account's holder.
    let is_first_account = bill.accounts().next().as_ref() == Some(account);
    let payee = if is_first_account && !bill.payee.is_empty() {
        &bill.payee
    } else {
        bill.printed_seller().unwrap_or(json.name())
    };
    let bic = if is_first_account { &bill.bic } else { "" };
    let reference = if bill.payment_reference.is_empty() {
        &bill.reference
    } else {
        &bill.payment_reference
    };
    let left = json.left.as_deref()?;
    TransferJson::new(payee, account, bic, reference, left, &bill.currency)
}
