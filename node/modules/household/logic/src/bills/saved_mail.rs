//! Finds the usual account among the saved mails that have one `From` line.
//!
//! A forger writes that line and the mail's date, so neither decides. An account that the person
//! paid or confirmed does. Otherwise the mails that Allod stored first do, as far as the payments
//! agree with them. If that leaves several accounts, none is the usual one.

use std::collections::{BTreeSet, HashSet};

use allod_api::Subtype;
use allod_text::account::Account;
use itertools::Itertools;
use jiff::SignedDuration;

use allod_bills::{
    debts::{Debt, is_follow_up},
    document::{BILL, Document},
    payment_matching::ledger::Ledger,
};

/// Mails that were stored within this time count as one import, whose order a forger can choose by
/// the name or the date of his.
const ONE_IMPORT: SignedDuration = SignedDuration::from_hours(1);

/// What the saved mails of one sender show about its accounts.
pub enum UsualAccount<'d> {
    /// This document has the usual accounts, which may be none.
    On(&'d Document),
    /// Nothing shows which are the usual ones. Only those that all documents name are beyond doubt.
    Disputed { shared: BTreeSet<Account> },
}

impl<'d> UsualAccount<'d> {
    /// Decides among a sender's `documents`. `paid` is what [`find_paid`] found, and `is_known`
    /// tells whether the person paid a document's company at an account, or confirmed it.
    pub fn find(
        documents: &[&'d Document],
        paid: &HashSet<&str>,
        is_known: impl Fn(&Document, &Account) -> bool,
    ) -> Self {
        let mut stating = documents.to_vec();
        if stating.iter().any(|document| states_how_to_pay(document)) {
            stating.retain(|document| states_how_to_pay(document));
        }
        stating.sort_by_key(|document| document.stored);

        let known = stating.iter().copied().find(|document| {
            !document.account_list.is_empty()
                && document.accounts().all(|it| is_known(document, &it))
        });
        if let Some(document) = known {
            return Self::On(document);
        }

        let paid_accounts: HashSet<_> = stating
            .iter()
            .filter(|document| paid.contains(document.id.as_str()))
            .map(|document| accounts_of(document))
            .collect();
        let first_stored = stating.first().and_then(|document| document.stored);
        let candidates = stating.iter().copied().filter(|document| {
            let times = document.stored.zip(first_stored);
            let is_later = times.is_some_and(|(at, first)| at.duration_since(first) > ONE_IMPORT);
            !is_later
                && (paid_accounts.is_empty() || paid_accounts.contains(&accounts_of(document)))
        });
        if let Ok(document) = candidates.unique_by(|it| accounts_of(it)).exactly_one() {
            return Self::On(document);
        }

        let lists = stating.iter().map(|document| accounts_of(document));
        let shared = lists.reduce(|shared, list| &shared & &list);
        Self::Disputed {
            shared: shared.unwrap_or_default(),
        }
    }
}

/// The ids of the saved bills that a payment settled. A forger's copy may have taken the payment,
/// so each bill of that sender counts which has the payment's amount, or a number that it quotes.
pub fn find_paid<'d>(debts: &'d [Debt], ledgers: &[Ledger<'_>]) -> HashSet<&'d str> {
    let saved = debts
        .iter()
        .zip(ledgers)
        .filter_map(|(debt, ledger)| Some((debt.bill.claimed_sender()?, debt, ledger)));

    let mut amounts = HashSet::new();
    let mut numbers = HashSet::new();
    for (sender, _, ledger) in saved.clone() {
        for (settlement, _) in &ledger.payments {
            let payment = settlement.transaction;
            amounts.insert((sender, payment.amount));
            for number in &payment.quoted_numbers {
                numbers.insert((sender, number.clone()));
            }
        }
    }

    let mut paid = HashSet::new();
    for (sender, debt, ledger) in saved {
        let instalments = debt.bill.instalments.iter().map(|(_, amount)| *amount);
        let mut asked = debt.settling_amounts().into_iter().chain(instalments);
        let mut references = debt.references();
        if !ledger.payments.is_empty()
            || asked.any(|amount| amounts.contains(&(sender, amount)))
            || references.any(|(number, _)| numbers.contains(&(sender, number)))
        {
            paid.insert(debt.bill.id.as_str());
        }
    }
    paid
}

/// Whether a document names an account, or is a whole bill and so would have named one.
fn states_how_to_pay(document: &Document) -> bool {
    let is_whole_bill = document.category == BILL
        && document.subtype != Some(Subtype::Announcement)
        && !is_follow_up(document);
    is_whole_bill || !document.account_list.is_empty()
}

fn accounts_of(document: &Document) -> BTreeSet<Account> {
    document.accounts().collect()
}
