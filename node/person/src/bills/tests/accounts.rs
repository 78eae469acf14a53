//! Changed accounts and sudden demands for a transfer, and the genuine bills that look like them.

use allod_api::{BillWarning::*, DocumentJson, Subtype};

use super::{COMPANY, HIS, OURS, account, answered, bill, confirming, debit, paying, warnings};
use crate::bills::{
    debts::{Joins, group_into_debts},
    document::{Confirmations, Document, KnownCompany},
    fraud_warnings::assess_debts,
    payment_history::PaymentHistory,
    transaction::Transaction,
};

const ROOFER: &str = "Sort code 60-16-13 / 31926819";

fn asking(sender: &str, on: i64, account: &str) -> Document {
    Document {
        asks_transfer: true,
        ..bill(sender, on, account)
    }
}

fn collected(sender: &str, on: i64, footer: &str) -> Document {
    Document {
        is_direct_debit: true,
        ..bill(sender, on, footer)
    }
}

/// Statements with a direct debit to the company on each of these days.
fn debited(days: &[i64]) -> PaymentHistory {
    let debits = days.iter().map(|on| Transaction {
        is_transfer: false,
        ..debit(*on, COMPANY, "")
    });
    PaymentHistory {
        debiting_companies: [COMPANY.to_owned()].into(),
        ..paying(debits.collect())
    }
}

/// Whether the payments bear out the sender of each bill.
fn fitting(bills: &[Document], paid: &PaymentHistory) -> Vec<bool> {
    let debts = group_into_debts(bills.to_vec(), &Joins::default());
    let assessments = assess_debts(&debts, paid, &Confirmations::default());
    let fits = debts.iter().zip(assessments).map(|(debt, assessment)| {
        let mut json = DocumentJson::default();
        assessment.sender.describe(&debt.bill, &mut json);
        json.sender_fits_payments
    });
    fits.collect()
}

#[test]
fn another_sort_code_is_a_change_and_the_same_account_as_an_iban_is_none() {
    let by_mail = Document {
        subtype: Some(Subtype::Announcement),
        ..asking("roofer.example", 0, ROOFER)
    };
    let bills = [
        by_mail,
        asking("roofer.example", 30, "Sort code 04-00-75 / 31926819"),
        asking("roofer.example", 60, "GB29NWBK60161331926819"),
    ];
    assert_eq!(
        warnings(&bills, &paying(Vec::new()), &confirming(&bills[0])),
        [vec![], vec![AccountChanged], vec![]]
    );
}

#[test]
fn a_sudden_demand_stays_red_after_a_yes_and_takes_no_payment_until_it_is_checked() {
    let paid = debited(&[5, 35]);
    for to in [HIS, ""] {
        let bills = [collected("ondelle.fr", 0, ""), asking("ondelle.fr", 34, to)];
        let bills = bills.map(|bill| answered(&bill, to));
        assert_eq!(
            warnings(&bills, &paid, &Confirmations::default()),
            [vec![], vec![TransferDemand]]
        );
    }

    let alone = [asking("ondelle.xyz", 90, HIS)];
    assert_eq!(
        warnings(&alone, &paid, &Confirmations::default()),
        [[UnconfirmedSender, TransferDemand]]
    );
    assert_eq!(warnings(&alone, &paid, &confirming(&alone[0])), [[]]);
}

#[test]
fn neither_a_footer_nor_a_senders_usual_wording_is_a_demand() {
    let mut paid = debited(&[5, 35]);
    paid.companies
        .insert(COMPANY.to_owned(), [account(OURS)].into());
    let with_footer = [(0, ""), (30, HIS), (90, HIS)]
        .map(|(on, footer)| answered(&collected("ondelle.fr", on, footer), ""));
    let none = Confirmations::default();
    assert!(warnings(&with_footer, &paid, &none).concat().is_empty());

    let usual = [0, 30, 90].map(|on| answered(&asking("ondelle.fr", on, ROOFER), ROOFER));
    let paid = debited(&[5, 35]);
    assert!(warnings(&usual, &paid, &none).concat().is_empty());
}

#[test]
fn a_second_sender_imitates_nobody_if_the_person_keeps_paying_its_bills() {
    let second = |on| {
        let mut bill = collected("freetelecom.fr", on, "");
        bill.identity.claim = Some(KnownCompany {
            id: COMPANY.to_owned(),
            domain: Some("free-mobile.fr".to_owned()),
            ..KnownCompany::default()
        });
        bill
    };
    let first = Document {
        amount: Some(9.into()),
        ..collected("free-mobile.fr", -1, "")
    };
    let bills = [first, second(0), second(30), second(60)];
    let none = Confirmations::default();

    let paid = debited(&[5, 35]);
    assert_eq!(warnings(&bills, &paid, &none)[3], [UnconfirmedSender]);
    assert_eq!(fitting(&bills, &paid), [false, true, true, true]);
    assert_eq!(warnings(&bills, &debited(&[5]), &none)[3], [Imitation]);
}

#[test]
fn no_payment_bears_out_a_copy_or_a_backdated_demand() {
    let paid = debited(&[5, 35]);
    let copies = [
        (0, "ondelle.fr"),
        (30, "ondelle.fr"),
        (1, "x.example"),
        (31, "x.example"),
    ];
    let copies = copies.map(|(on, sender)| collected(sender, on, ""));
    assert_eq!(fitting(&copies, &paid), [true, true, false, false]);

    let backdated = [0, 30].map(|on| Document {
        received: bill("", 90, "").received,
        ..asking("x.example", on, HIS)
    });
    assert_eq!(fitting(&backdated, &paid), [false, false]);
}
