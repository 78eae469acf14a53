//! What holds for every household, in any order of import.

use std::collections::{BTreeMap, BTreeSet};

use allod_text::{account::compact_reference, time_text::add_days};
use jiff::civil::date;
use proptest::prelude::*;
use rust_decimal::Decimal;

use super::{
    debts::{Joins, group_into_debts},
    document::{BILL, Confirmations, Document, DocumentOrigin, PAID_BY_HAND},
    payment_matching::{ClaimPriority, match_payments},
    transaction::{PaymentHistory, Transaction},
};

/// What a person did about one monthly bill.
#[derive(Clone, Debug)]
struct Conduct {
    company: u8,
    amount: i64,
    /// The share that they paid, in quarters.
    quarters_paid: i64,
    days_to_pay: i64,
    quotes_number: bool,
    marks_it: bool,
}

fn conduct() -> impl Strategy<Value = Conduct> {
    let amounts = prop::sample::select(vec![40, 40, 80, 120]);
    let quarters = prop::sample::select(vec![0, 1, 4, 4, 4]);
    let marks = prop::bool::weighted(0.2);
    (0..3_u8, amounts, quarters, 0..90_i64, any::<bool>(), marks).prop_map(
        |(company, amount, quarters_paid, days_to_pay, quotes_number, marks_it)| Conduct {
            company,
            amount,
            quarters_paid,
            days_to_pay,
            quotes_number,
            marks_it,
        },
    )
}

/// One bill every ten days, and its payment if there is one.
fn household(conducts: &[Conduct]) -> Vec<(Document, Option<Transaction>)> {
    let build = |(index, conduct): (i64, &Conduct)| {
        let day = add_days(date(2027, 1, 1), 10 * index);
        let bill = Document {
            id: format!("bill-{index}"),
            origin: DocumentOrigin::File,
            category: BILL.to_owned(),
            company_id: format!("company/{}", conduct.company),
            date: Some(day),
            amount: Some(conduct.amount.into()),
            reference: format!("F-2027-{index:03}"),
            paid_by: if conduct.marks_it { PAID_BY_HAND } else { "" }.to_owned(),
            ..Document::default()
        };

        let mut payment = Transaction {
            record: format!("transaction/{index}"),
            day: add_days(day, conduct.days_to_pay),
            amount: (conduct.amount * conduct.quarters_paid / 4).into(),
            company_id: bill.company_id.clone(),
            payee: bill.company_id.clone(),
            is_transfer: true,
            ..Transaction::default()
        };
        if conduct.quotes_number {
            payment.text.clone_from(&bill.reference);
            payment.label = compact_reference(&bill.reference);
            payment.quoted_numbers = vec![payment.label.clone()];
        }
        (bill, (conduct.quarters_paid > 0).then_some(payment))
    };
    (0..).zip(conducts).map(build).collect()
}

/// What is left of a bill, what each payment settles of it, and the payment that is offered.
type Outcome = (Decimal, Vec<(String, Decimal)>, Option<String>);

fn settle(household: &[(Document, Option<Transaction>)]) -> BTreeMap<String, Outcome> {
    let bills = household.iter().map(|(bill, _)| bill.clone());
    let payments = household.iter().filter_map(|(_, payment)| payment.clone());
    let mut history = PaymentHistory {
        transactions: payments.collect(),
        ..PaymentHistory::default()
    };
    // The books have the payments by their days.
    history.transactions.sort_by_key(|payment| payment.day);
    for payment in &history.transactions {
        history
            .companies
            .insert(payment.company_id.clone(), BTreeSet::new());
    }

    let debts = group_into_debts(bills.collect(), &Joins::default());
    let priorities = vec![ClaimPriority::Trusted; debts.len()];
    let ledgers = match_payments(&debts, &priorities, &history, &Confirmations::default());
    let mut outcomes = BTreeMap::new();
    for (debt, ledger) in debts.iter().zip(&ledgers) {
        let counted = ledger.payments.iter();
        let counted = counted.map(|(by, counted)| (by.transaction.record.clone(), *counted));
        let offered = ledger.guess.map(|guess| guess.transaction.record.clone());
        let outcome = (ledger.remaining(debt).unwrap(), counted.collect(), offered);
        outcomes.insert(debt.bill.id.clone(), outcome);
    }
    outcomes
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(300))]

    #[test]
    fn no_payment_settles_more_than_its_amount_or_a_bill_whose_number_it_contradicts(
        conducts in prop::collection::vec(conduct(), 1..12),
    ) {
        let household = household(&conducts);
        let outcomes = settle(&household);
        for (bill, payment) in &household {
            prop_assert!(outcomes[&bill.id].0 >= Decimal::ZERO, "nobody paid too much");
            let Some(payment) = payment else { continue };

            let mut settled = Decimal::ZERO;
            for (id, (_, counted, _)) in &outcomes {
                for (_, amount) in counted.iter().filter(|(record, _)| *record == payment.record) {
                    settled += amount;
                    prop_assert!(payment.quoted_numbers.is_empty() || *id == bill.id);
                }
            }
            prop_assert!(settled <= payment.amount);
        }
    }

    #[test]
    fn payments_that_quote_their_bills_leave_exactly_what_is_owed(
        mut conducts in prop::collection::vec(conduct(), 1..12),
    ) {
        for conduct in &mut conducts {
            conduct.quotes_number = true;
        }
        let household = household(&conducts);
        let outcomes = settle(&household);
        for (conduct, (bill, _)) in conducts.iter().zip(&household) {
            let unpaid = if conduct.marks_it { 0 } else { 4 - conduct.quarters_paid };
            prop_assert_eq!(outcomes[&bill.id].0, (conduct.amount * unpaid / 4).into());
        }
    }

    #[test]
    fn the_order_of_import_changes_nothing(
        (conducts, order) in prop::collection::vec(conduct(), 1..12).prop_flat_map(|conducts| {
            let order = Just(Vec::from_iter(0..conducts.len())).prop_shuffle();
            (Just(conducts), order)
        }),
    ) {
        let household = household(&conducts);
        let shuffled = Vec::from_iter(order.iter().map(|index| household[*index].clone()));
        prop_assert_eq!(settle(&shuffled), settle(&household));
    }
}

#[test]
fn a_part_payment_that_quotes_a_short_number_to_a_similar_name_is_offered() {
    let is_offered = |label: &str| {
        let bill = Document {
            id: "bill".to_owned(),
            origin: DocumentOrigin::File,
            category: BILL.to_owned(),
            author: "Hehir Joinery Ltd".to_owned(),
            company_id: "company/1".to_owned(),
            date: Some(date(2027, 1, 1)),
            amount: Some(2_405.into()),
            reference: "1047".to_owned(),
            ..Document::default()
        };
        let payment = Transaction {
            record: "transaction/1".to_owned(),
            day: date(2027, 1, 9),
            amount: 1_500.into(),
            company_id: "company/2".to_owned(),
            label: compact_reference(label),
            quoted_numbers: vec!["1047".to_owned()],
            ..Transaction::default()
        };
        let history = PaymentHistory {
            transactions: vec![payment],
            ..PaymentHistory::default()
        };
        let debts = group_into_debts(vec![bill], &Joins::default());
        let priorities = [ClaimPriority::Trusted];
        let ledgers = match_payments(&debts, &priorities, &history, &Confirmations::default());
        assert!(ledgers[0].payments.is_empty());
        ledgers[0].guess.is_some()
    };
    assert!(is_offered("XQ HEHIR JOINERY INV 1047"));
    assert!(!is_offered("CORNER SHOP 1047"));
}
