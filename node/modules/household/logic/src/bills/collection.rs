//! Decides whether a debt is paid automatically, or the person has to pay it by hand.
//!
//! The newest sign decides. A document's own words and an automatic instalment say that it is
//! collected. A reminder and a returned payment say that this has failed. Without any sign, a bill
//! is paid as its company was paid last.

use allod_api::Subtype;
use jiff::civil::Date;
use rust_decimal::Decimal;

use allod_bills::{
    debts::Debt,
    document::{Document, DocumentOrigin},
    payment_matching::ledger::Ledger,
    transaction::Transaction,
};

/// A direct debit covers bills of up to this many times its last amount, and down to that part.
const VARIATION_MAX: i64 = 2;

/// Whether the rest of a debt leaves the person's account without their doing anything.
pub fn is_automatic(debt: &Debt, ledger: &Ledger<'_>) -> bool {
    let bill = &debt.bill;
    if bill.is_paid_by_hand && bill.is_collection_typed {
        return false;
    }

    let of_documents = debt.documents.iter().filter_map(sign_of_document);
    let of_payments = ledger.payments.iter().filter_map(|(settlement, _)| {
        let payment = settlement.transaction;
        if payment.amount < Decimal::ZERO {
            Some((Some(payment.day), false))
        } else if ledger.plan.is_some() && payment.is_automatic_for(bill) {
            Some((Some(payment.day), true))
        } else {
            None
        }
    });

    match of_documents.chain(of_payments).max_by_key(|(day, _)| *day) {
        Some((_, is_automatic)) => is_automatic,
        None => ledger
            .latest_to_company
            .is_some_and(|latest| continues(latest, debt)),
    }
}

/// The day of a document, and whether it says that the debt is collected.
fn sign_of_document(document: &Document) -> Option<(Option<Date>, bool)> {
    let is_reminder = document.subtype == Some(Subtype::Reminder);
    if document.is_direct_debit || document.is_paid_by_hand || is_reminder {
        Some((document.day(), document.is_direct_debit))
    } else {
        None
    }
}

/// Whether an automatic payment like `latest` will also pay a bill that does not say how it is
/// paid. One that names an account wants a transfer.
fn continues(latest: &Transaction, debt: &Debt) -> bool {
    let bill = &debt.bill;
    let is_entered = matches!(bill.origin, DocumentOrigin::Typed | DocumentOrigin::Shop(_));
    if is_entered || !bill.account_list.is_empty() || !latest.is_automatic_for(bill) {
        return false;
    }

    let Some(owed) = debt.owed else {
        return latest.is_direct_debit;
    };
    let factor = Decimal::from(VARIATION_MAX);
    let is_similar = owed <= latest.amount * factor && latest.amount <= owed * factor;
    owed == latest.amount || latest.is_direct_debit && is_similar
}
