//! Changed accounts and sudden demands for a transfer, and the genuine bills that look like them.

use allod_api::{BillWarning::*, DocumentJson, Subtype};
use allod_bills::{
    debts::{group_into_debts, grouping::Joins},
    document::{CREDIT_NOTE, Confirmations, Document, DocumentOrigin, KnownCompany},
    transaction::{PaymentHistory, Transaction},
};
use allod_text::account::compact_reference;

use super::{COMPANY, HIS, OURS, account, answered, bill, confirming, debit, paying, warnings};
use crate::bills::fraud_warnings::assess_debts;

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

/// The bill as a saved mail that Allod stored on this day.
fn saved(document: Document, stored_on: i64) -> Document {
    Document {
        saved_from: document.confirmed_sender().unwrap().to_owned(),
        origin: DocumentOrigin::Unconfirmed,
        stored: bill("", stored_on, "").received,
        ..document
    }
}

#[test]
fn the_saved_mail_that_was_stored_first_has_the_usual_account_whatever_its_date() {
    let bills = [
        saved(asking("vet.example", 30, OURS), 40),
        saved(asking("vet.example", 0, HIS), 41),
    ];
    assert_eq!(
        warnings(&bills, &paying(Vec::new()), &Confirmations::default()),
        [
            vec![UnconfirmedSender],
            vec![UnconfirmedSender, AccountChanged]
        ]
    );
}

#[test]
fn saved_mails_of_one_import_are_both_in_doubt_until_one_is_paid_or_checked() {
    let bills = [(100, OURS), (0, HIS)].map(|(on, to)| {
        let document = Document {
            amount: Some((120 - on).into()),
            ..asking("vet.example", on, to)
        };
        answered(&saved(document, 110), "")
    });
    let none = Confirmations::default();
    let unpaid = paying(Vec::new());
    assert_eq!(warnings(&bills, &unpaid, &none), [[AccountDisputed]; 2]);

    let decided = [vec![], vec![AccountChanged]];
    assert_eq!(warnings(&bills, &unpaid, &confirming(&bills[0])), decided);
    let paid = paying(vec![debit(105, COMPANY, "")]);
    assert_eq!(warnings(&bills, &paid, &none), decided);
}

#[test]
fn two_payments_that_quote_bills_vouch_for_their_account_and_an_amount_does_not() {
    let bills = [0, 30, 60].map(|on| answered(&saved(asking("vet.example", on, ROOFER), 70), ""));
    let quoting = |on: i64| Transaction {
        quoted_numbers: [compact_reference(&format!("F-2027-{on:03}"))].into(),
        ..debit(on + 5, COMPANY, "")
    };
    let last_warnings =
        |payments| warnings(&bills, &paying(payments), &Confirmations::default()).remove(2);

    assert_eq!(last_warnings(vec![quoting(0), quoting(30)]), []);
    assert_eq!(last_warnings(vec![quoting(0)]), [UnknownAccount]);
    let unnamed = vec![debit(5, COMPANY, ""), debit(35, COMPANY, "")];
    assert_eq!(last_warnings(unnamed), [UnknownAccount]);
}

#[test]
fn a_backdated_copy_of_a_paid_bill_does_not_make_its_account_the_usual_one() {
    let bills = [(3, OURS), (0, HIS)]
        .map(|(on, to)| answered(&saved(asking("vet.example", on, to), 40), ""));
    let paid = paying(vec![debit(5, COMPANY, "")]);
    assert_eq!(
        warnings(&bills, &paid, &Confirmations::default()),
        [[AccountDisputed]; 2]
    );
}

#[test]
fn a_yes_to_saved_bills_covers_no_credit_note_that_copies_their_account() {
    let genuine = saved(bill("ondelle.fr", 0, OURS), 5);
    let next = saved(bill("ondelle.fr", 30, OURS), 35);
    let credit = Document {
        category: CREDIT_NOTE.to_owned(),
        ..next.clone()
    };
    assert_eq!(next.sender_key(), genuine.sender_key());
    assert_eq!(credit.sender_key(), credit.document_key());
}

#[test]
fn a_new_account_on_a_saved_mail_is_a_change_even_if_it_speaks_of_a_direct_debit() {
    let forged = Document {
        amount: Some(306.into()),
        ..collected("ondelle.fr", 90, HIS)
    };
    let bills = [collected("ondelle.fr", 0, ""), forged].map(|bill| answered(&saved(bill, 95), ""));
    assert_eq!(
        warnings(&bills, &debited(&[5]), &Confirmations::default()),
        [vec![], vec![AccountChanged]]
    );
}

#[test]
fn a_payment_bears_out_a_saved_mail_by_its_account_and_never_by_its_date() {
    let bills = [saved(asking("vet.example", 0, OURS), 40)];
    let paying_with = |label| paying(vec![debit(5, COMPANY, label)]);
    assert_eq!(fitting(&bills, &paying_with(OURS)), [true]);
    assert_eq!(fitting(&bills, &paying_with("")), [false]);

    let guessed = [0, 30].map(|on| saved(collected("x.example", on, ""), 40));
    assert_eq!(fitting(&guessed, &debited(&[5, 35])), [false, false]);
}
