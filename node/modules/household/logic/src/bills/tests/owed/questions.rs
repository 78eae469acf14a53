//! What counts only after the person's answer.

use allod_api::{BillState, OpenValue, Subtype};
use allod_bills::{
    document::{Confirmations, Document, DocumentOrigin, OtherDays},
    transaction::Transaction,
};

use super::{COMPANY, Household, day, debit, due_on, further, invoice, shown};
use crate::bills::{
    document::PAID_BY_HAND, listing::readings::apply_answers, owed::sum_up, tests::HIS,
};

fn paying(payments: Vec<Transaction>) -> Household {
    Household {
        payments,
        statements_begin: Some(-60),
        ..Household::default()
    }
}

fn quoting(on: i64, text: &str) -> Transaction {
    Transaction {
        text: text.to_owned(),
        payee: "Ondelle".to_owned(),
        ..debit(on, COMPANY, "")
    }
}

/// What is left of each bill, with `?` if a payment is offered for it.
fn left(household: &Household, bills: &[Document]) -> Vec<String> {
    let listed = household.list(bills).documents.into_iter();
    let describe = |json: allod_api::DocumentJson| {
        let mark = if json.is_guessed("paid_by") { "?" } else { "" };
        format!("{}{mark}", json.left.unwrap().trim_end_matches(".00"))
    };
    listed.map(|listed| describe(listed.json)).collect()
}

#[test]
fn a_payment_that_fits_an_open_bill_and_a_marked_one_is_a_question() {
    let december = Document {
        paid_by: PAID_BY_HAND.to_owned(),
        ..due_on(14, invoice(0, 20))
    };
    let bills = [december, due_on(45, invoice(31, 20))];
    assert_eq!(left(&paying(vec![quoting(36, "")]), &bills), ["0", "20?"]);

    let both = paying(vec![quoting(10, ""), quoting(36, "")]);
    assert_eq!(left(&both, &bills), ["0", "0"]);
}

#[test]
fn another_invoice_number_is_a_question_once_for_its_payee() {
    let mut bills = [invoice(0, 20), invoice(30, 20), invoice(60, 20)];
    let standing_order = |text| paying([2, 32, 62].map(|on| quoting(on, text)).into());
    for text in ["VIR F-2026-911", "MIETE F 2026/911", "RECHNUNG NR 4471"] {
        assert_eq!(left(&standing_order(text), &bills), ["20?"; 3], "{text}");
    }
    assert_eq!(left(&standing_order("MANDAT 20270102"), &bills), ["0"; 3]);

    bills[0].paid_by = "transaction/2".to_owned();
    assert_eq!(left(&standing_order("VIR F-2026-911"), &bills), ["0"; 3]);
}

#[test]
fn a_second_payment_under_one_number_is_owed_back_only_after_a_yes() {
    let quoted = |on| Transaction {
        quoted_numbers: vec!["F2027000".to_owned()],
        ..quoting(on, "F-2027-000")
    };
    let bills = [invoice(0, 20), invoice(30, 20)];
    let mut household = paying(vec![quoted(2), quoted(32)]);
    assert_eq!(left(&household, &bills), ["0", "20?"]);
    assert_eq!(left(&household, &bills[..1]), ["0?"]);

    household.part_payments = vec![Confirmations::part_payment(&bills[0].id, "transaction/32")];
    assert_eq!(left(&household, &bills), ["-20", "20"]);
}

#[test]
fn an_imported_reminder_joins_its_bill_unless_it_names_a_new_account() {
    let reminder = |account: &str| Document {
        origin: DocumentOrigin::File,
        reference: "F-2027-090".to_owned(),
        account_list: account.to_owned(),
        ..further(99, 25, Subtype::Reminder)
    };
    let household = Household::default();
    assert_eq!(left(&household, &[invoice(90, 20), reminder("")]), ["25"]);
    assert_eq!(left(&household, &[invoice(90, 20), reminder(HIS)]).len(), 2);
}

/// A bill in prose, as it is read for somebody in this country.
fn prose(on: i64, amount: i64, country: &str, change: fn(&mut Document)) -> Document {
    let mut bill = Document {
        guessed: ["category", "amount"].map(str::to_owned).into(),
        amount_lines: vec![(amount.into(), format!("Total for March {amount}.00"))],
        asks_transfer: true,
        ..invoice(on, amount)
    };
    change(&mut bill);
    apply_answers(&mut bill, &Confirmations::default(), country);
    bill
}

#[test]
fn an_amount_from_prose_counts_once_a_payment_has_confirmed_its_label() {
    let bills = [prose(60, 20, "", |_| {}), prose(90, 31, "", |_| {})];
    let unpaid = paying(Vec::new()).list(&bills);
    assert_eq!(shown(&sum_up(&unpaid).in_doubt), "2: 51.00 EUR");
    let reading = unpaid.documents[1].json.reading.as_ref().unwrap();
    assert_eq!(reading.line.as_deref(), Some("Total for March 31.00"));

    let paid = paying(vec![quoting(62, "")]).list(&bills);
    assert_eq!(paid.documents[0].json.state, BillState::Paid);
    assert_eq!(shown(&sum_up(&paid).total), "1: 31.00 EUR");
}

#[test]
fn a_dollar_and_its_days_are_those_of_her_country_and_stay_open() {
    let in_dollars = |bill: &mut Document| {
        bill.currency = "USD".to_owned();
        bill.has_currency_guess = true;
        bill.due = Some(day(60));
        bill.other_days = Some(OtherDays {
            is_month_first: false,
            date: bill.date,
            due: Some(day(33)),
            instalments: Vec::new(),
        });
    };
    for (country, currency, due) in [("AU", "AUD", 33), ("US", "USD", 60), ("CA", "CAD", 60)] {
        let bill = prose(0, 20, country, in_dollars);
        assert_eq!(
            (bill.currency.as_str(), bill.due),
            (currency, Some(day(due)))
        );
        assert!(bill.open_values.contains(&OpenValue::Currency));
        assert!(bill.open_values.contains(&OpenValue::DayOrder));
    }
}

#[test]
fn a_bill_whose_figures_include_the_last_one_asks_and_counts_it_once() {
    let imported = |document: Document, lines: &[i64]| Document {
        origin: DocumentOrigin::File,
        author: "Ondelle".to_owned(),
        amount_lines: Vec::from_iter(lines.iter().map(|line| ((*line).into(), String::new()))),
        ..document
    };
    let in_doubt = |lines: &[i64], payments: Vec<Transaction>| {
        let bills = [
            imported(invoice(0, 20), &[]),
            imported(invoice(30, 56), lines),
        ];
        let listed = paying(payments).list(&bills).documents;
        Vec::from_iter(listed.iter().map(|bill| bill.json.in_doubt))
    };

    let carrying = [20, 30, 6, 56];
    assert_eq!(in_doubt(&carrying, vec![]), [true, false]);
    assert_eq!(in_doubt(&carrying, vec![quoting(35, "")]), [false, true]);
    assert_eq!(in_doubt(&carrying, vec![quoting(5, "")]), [false, false]);
    assert_eq!(in_doubt(&[20, 47, 9, 56], vec![]), [false, false]);
}
