//! Instalments, and what is paid automatically.

use allod_api::Subtype;
use allod_bills::{
    document::{Confirmations, Document},
    transaction::Transaction,
};

use super::{COMPANY, Household, day, debit, due_on, further, invoice, shown};
use crate::bills::owed::sum_up;

/// A bill of day 0 with six instalments, 30 days apart from day 20 on. The first is the largest.
fn planned() -> Document {
    let amount_of = |position| if position == 0 { 55 } else { 50 };
    let instalments = (0..6).map(|it| (day(20 + 30 * it), amount_of(it).into()));
    Document {
        instalments: instalments.collect(),
        ..due_on(20, invoice(0, 305))
    }
}

fn paid(on: i64, amount: i64) -> Transaction {
    Transaction {
        amount: amount.into(),
        ..debit(on, COMPANY, "")
    }
}

fn collected(on: i64, amount: i64) -> Transaction {
    Transaction {
        is_direct_debit: true,
        ..paid(on, amount)
    }
}

fn household(payments: Vec<Transaction>) -> Household {
    Household {
        payments,
        statements_begin: Some(-60),
        ..Household::default()
    }
}

/// What is to pay by hand, what of it is overdue, what follows, and what is collected.
fn sums(household: &Household, documents: &[Document]) -> [String; 4] {
    let owed = sum_up(&household.list(documents));
    [&owed.total, &owed.overdue, &owed.later, &owed.by_debit].map(|sum| {
        let amount = sum.amounts.first();
        amount.map_or("-".to_owned(), |first| first.amount.replace(".00", ""))
    })
}

#[test]
fn the_instalments_whose_day_has_come_are_to_pay_or_else_the_next_one() {
    let all = [paid(19, 55), paid(52, 50), paid(80, 50)];
    for (count, expected) in [
        (3, ["50", "-", "100", "-"]),
        (2, ["50", "50", "150", "-"]),
        (0, ["155", "155", "150", "-"]),
    ] {
        let household = household(all[..count].to_vec());
        assert_eq!(sums(&household, &[planned()]), expected, "{count}");
    }

    let json = household(all.to_vec()).describe(&[planned()]);
    assert_eq!(json.due, Some(day(110).to_string()));
}

#[test]
fn a_mark_covers_the_due_instalments_and_their_payments_count_once() {
    let mut household = household(vec![paid(19, 55), paid(52, 50)]);
    household.part_payments = vec![Confirmations::paid_instalments(&planned().id, 3)];
    assert_eq!(sums(&household, &[planned()]), ["50", "-", "100", "-"]);

    household.payments.push(paid(99, 50));
    assert_eq!(sums(&household, &[planned()]), ["50", "-", "100", "-"]);
}

#[test]
fn instalments_from_before_the_statements_are_taken_as_paid() {
    let late_statements = Household {
        statements_begin: Some(60),
        ..household(vec![paid(80, 50)])
    };
    assert_eq!(
        sums(&late_statements, &[planned()]),
        ["50", "-", "100", "-"]
    );
}

#[test]
fn automatic_instalments_stand_apart_until_one_fails() {
    // The first debit is the last of the year before.
    let debits = [(2, 50), (20, 55), (50, 50), (80, 50)];
    let mut household = household(debits.map(|(on, amount)| collected(on, amount)).into());
    assert_eq!(sums(&household, &[planned()]), ["-", "-", "-", "150"]);

    household.payments.push(Transaction {
        amount: (-50).into(),
        ..debit(83, COMPANY, "RETURNED")
    });
    assert_eq!(sums(&household, &[planned()]), ["50", "50", "150", "-"]);
}

#[test]
fn equal_payments_that_make_up_a_bill_are_its_instalments() {
    let debits = |days: &[i64]| household(days.iter().map(|on| collected(*on, 47)).collect());
    let running = debits(&[-10, 20, 50, 80]);
    assert_eq!(sums(&running, &[invoice(0, 564)]), ["-", "-", "-", "423"]);

    // A repair is not paid by the contract's debits, even if it costs as much as four of them.
    assert_eq!(sums(&running, &[invoice(0, 188)]), ["188", "-", "-", "-"]);
    assert_eq!(sums(&running, &[invoice(0, 560)]), ["560", "-", "-", "-"]);
}

#[test]
fn a_bill_that_says_nothing_is_paid_as_its_company_was_paid_last() {
    let household = household(vec![collected(70, 22)]);
    let silent = Document {
        account_list: String::new(),
        ..invoice(90, 24)
    };
    assert_eq!(sums(&household, std::slice::from_ref(&silent))[3], "24");

    let changes: [fn(&mut Document); 4] = [
        |bill| bill.is_paid_by_hand = true,
        |bill| bill.account_list = super::OURS.to_owned(),
        |bill| bill.amount = Some(240.into()),
        |bill| bill.currency = "USD".to_owned(),
    ];
    for (number, change) in changes.into_iter().enumerate() {
        let mut bill = silent.clone();
        change(&mut bill);
        assert_eq!(sums(&household, &[bill])[3], "-", "case {number}");
    }
}

#[test]
fn a_reminder_makes_a_direct_debit_one_to_pay_by_hand() {
    let debited = Document {
        is_direct_debit: true,
        ..due_on(95, invoice(90, 20))
    };
    let documents = [debited, further(99, 20, Subtype::Reminder)];
    let owed = sum_up(&Household::default().list(&documents));
    assert_eq!(shown(&owed.overdue), "1: 20.00 EUR");
    assert_eq!(owed.by_debit.count, 0);
}
