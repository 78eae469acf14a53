//! How far the person's payments bear out each sender's bills.
//!
//! A fraudster can copy a real bill, and can guess an amount that is the same each month. So a
//! payment that another sender's bill claims as well shows nothing, and one suggested payment shows
//! little.

use std::collections::{BTreeSet, HashMap, HashSet};

use allod_finance::payee::brands;
use allod_text::{
    account::{Account, compact_reference},
    sender_names::is_government,
    time_text::days_between,
};

use allod_bills::{
    debts::Debt,
    document::{BILL, Document},
    payment_matching::ledger::Ledger,
    transaction::Transaction,
};

/// So many payments that fit a sender's bills are no chance.
const PAYMENTS_MIN: usize = 2;
/// A company may send its bill this long after it has collected the money.
const BILLED_AFTER_DAYS: i64 = 3;

/// The bills of one sender that the person's payments fit.
#[derive(Default)]
pub struct TrackRecord {
    bills: usize,
    fitting_bills: usize,
    /// The `transaction` records that fit them.
    payments: HashSet<String>,
    /// Whether one of those is more than a suggestion.
    has_sure_payment: bool,
    /// Whether one of the bills [`may_be_written_to_fit`].
    may_be_backdated: bool,
    /// The accounts that those bills name.
    accounts: BTreeSet<Account>,
    asks_for_transfers: bool,
}

impl TrackRecord {
    /// Builds the record of each sender, by its [`Document::sender_key`]. `ledgers` are in the
    /// order of `debts`. A debt for which `is_odd` holds adds nothing.
    pub fn of_all(
        debts: &[Debt],
        ledgers: &[Ledger<'_>],
        is_odd: impl Fn(&Debt) -> bool,
    ) -> HashMap<String, Self> {
        let settled = ledgers.iter().flat_map(sure_payments);
        let settled: HashSet<&str> = settled.map(|payment| payment.record.as_str()).collect();

        let mut claimants = HashMap::<&str, HashSet<String>>::new();
        for (debt, ledger) in debts.iter().zip(ledgers) {
            if let Some(guess) = ledger.guess {
                let senders = claimants.entry(&guess.transaction.record).or_default();
                senders.insert(debt.bill.sender_key());
            }
        }

        let mut records = HashMap::<String, Self>::new();
        for (debt, ledger) in debts.iter().zip(ledgers) {
            let bill = &debt.bill;
            if bill.category != BILL || bill.is_scam() || is_odd(debt) {
                continue;
            }

            let suggested = ledger.guess.map(|guess| guess.transaction);
            let suggested = suggested.filter(|payment| {
                let record = payment.record.as_str();
                let is_contested = settled.contains(record) || claimants[record].len() > 1;
                !is_contested && payment.collected_from.is_none()
            });
            let record = records.entry(bill.sender_key()).or_default();
            record.bills += 1;
            record.has_sure_payment |= !ledger.payments.is_empty();
            let payments = Vec::from_iter(sure_payments(ledger).chain(suggested));
            record.add(bill, &payments);
        }
        records
    }

    fn add(&mut self, bill: &Document, payments: &[&Transaction]) {
        if payments.is_empty() {
            return;
        }

        self.fitting_bills += 1;
        let records = payments.iter().map(|payment| payment.record.clone());
        self.payments.extend(records);
        self.accounts.extend(bill.accounts());
        self.asks_for_transfers |= bill.asks_transfer;
        self.may_be_backdated |= may_be_written_to_fit(bill, payments);
    }

    /// Whether several payments fit its bills, and at least half of them have one.
    pub fn is_established(&self) -> bool {
        self.payments.len() >= PAYMENTS_MIN && 2 * self.fitting_bills >= self.bills
    }

    /// Whether the person has paid any of its bills, as far as the statements show.
    pub fn was_paid(&self) -> bool {
        self.has_sure_payment || self.is_established()
    }

    /// Works like [`Self::was_paid`], unless the sender may have written its bills to fit.
    pub fn was_paid_beyond_doubt(&self) -> bool {
        self.was_paid() && !self.may_be_backdated
    }

    /// Whether a bill that the person paid named this account.
    pub fn has_account(&self, account: &Account) -> bool {
        self.was_paid() && self.accounts.contains(account)
    }

    /// Whether a bill that the person paid asked for a transfer.
    pub fn asks_for_transfers(&self) -> bool {
        self.was_paid() && self.asks_for_transfers
    }
}

fn sure_payments<'l>(ledger: &'l Ledger<'_>) -> impl Iterator<Item = &'l Transaction> {
    let payments = ledger.payments.iter();
    payments.map(|(settlement, _)| settlement.transaction)
}

/// Whether a forger who knew the amount can have written a bill after its payments, and gains by it.
fn may_be_written_to_fit(bill: &Document, payments: &[&Transaction]) -> bool {
    let number = compact_reference(&bill.reference);
    let is_named = payments.iter().any(|payment| {
        payment.quoted_numbers.contains(&number) || payment.went_to_account_of(bill)
    });
    if is_named {
        return false;
    }

    // A saved mail's date proves nothing. But a company's own address, without an account, leads
    // neither money nor letters to a forger.
    if let Some(sender) = bill.claimed_sender() {
        let is_official = is_government(sender)
            || !sender.contains('@') && brands::find_by_domain(sender).is_some();
        return !is_official || !bill.account_list.is_empty();
    }

    let came_first = bill.received_on().is_some_and(|day| {
        let mut payments = payments.iter();
        payments.any(|payment| days_between(payment.day, day) <= BILLED_AFTER_DAYS)
    });
    bill.asks_transfer && !came_first
}
