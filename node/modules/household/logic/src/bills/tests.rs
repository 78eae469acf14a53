//! The rules for payments and warnings, against the moves of a fraudster.

mod accounts;
mod debts;
mod owed;
mod senders;

use std::{collections::BTreeSet, sync::Arc};

use allod_api::BillWarning::{self, *};
use allod_bills::{
    debts::{group_into_debts, grouping::Joins},
    document::{BILL, Confirmations, Document, DocumentOrigin, sender::SenderAnswer},
    transaction::{PaymentHistory, Transaction},
};
use allod_text::account::Account;
use jiff::civil::{Date, date};

use super::{
    document::PAID_BY_HAND, fraud_warnings::assess_debts, identity::accepted_key, quota::Quota,
};

const OURS: &str = "FR7630006000011234567890189";
const HIS: &str = "DE89370400440532013000";
const COMPANY: &str = "company/ondelle";

fn day(number: i64) -> Date {
    date(2027, 1, 1).saturating_add(jiff::Span::new().days(number))
}

/// A bill over 20 euros under the name of Ondelle, which was written and came on this day.
fn bill(sender: &str, on: i64, account: &str) -> Document {
    Document {
        id: format!("{sender}{on}"),
        origin: DocumentOrigin::Mail(sender.to_owned()),
        received: Some(format!("{}T12:00:00Z", day(on)).parse().unwrap()),
        category: BILL.to_owned(),
        company_id: COMPANY.to_owned(),
        date: Some(day(on)),
        amount: Some(20.into()),
        currency: "EUR".to_owned(),
        reference: format!("F-2027-{on:03}"),
        account_list: account.to_owned(),
        ..Document::default()
    }
}

fn debit(on: i64, company: &str, label: &str) -> Transaction {
    let record = format!("transaction/{on}");
    let company_id = company.to_owned();
    let label = label.to_owned();
    Transaction {
        record,
        day: day(on),
        amount: 20.into(),
        company_id,
        label,
        is_transfer: true,
        ..Transaction::default()
    }
}

fn paying(debits: Vec<Transaction>) -> PaymentHistory {
    PaymentHistory {
        companies: [(COMPANY.to_owned(), BTreeSet::new())].into(),
        transactions: debits,
        ..PaymentHistory::default()
    }
}

fn account(text: &str) -> Account {
    Account::parse(text).unwrap()
}

/// The entry which says that the person checked this bill.
fn checked(bill: &Document) -> (String, String) {
    (accepted_key(&bill.sender_key()), bill.account_list.clone())
}

fn confirming(bill: &Document) -> Confirmations {
    Confirmations {
        confirmed: [checked(bill)].into(),
        ..Confirmations::default()
    }
}

/// A document whose sender the person said yes to, when they saw these accounts.
fn answered(document: &Document, accounts: &str) -> Document {
    let mut document = document.clone();
    document
        .identity
        .answer
        .get_or_insert(Arc::new(SenderAnswer {
            accounts: vec![accounts.to_owned()],
            ..SenderAnswer::default()
        }));
    document
}

fn warnings(
    bills: &[Document],
    paid: &PaymentHistory,
    confirmations: &Confirmations,
) -> Vec<Vec<BillWarning>> {
    assess_debts(
        &group_into_debts(bills.to_vec(), &Joins::default()),
        paid,
        confirmations,
    )
    .into_iter()
    .map(|verdict| verdict.warnings)
    .collect()
}

/// The day of each bill's payment, with `?` if it is a guess.
fn settled(
    bills: &[Document],
    debits: Vec<Transaction>,
    confirmations: &Confirmations,
) -> Vec<String> {
    let paid = paying(debits);
    let all = assess_debts(
        &group_into_debts(bills.to_vec(), &Joins::default()),
        &paid,
        confirmations,
    )
    .into_iter();
    let all = all.map(|verdict| {
        verdict
            .ledger
            .guess
            .or(verdict.ledger.payments.first().map(|(by, _)| *by))
    });
    let shown = all.map(|by| {
        by.map(|by| {
            by.transaction.record.replace("transaction/", "") + ["", "?"][usize::from(by.is_guess)]
        })
    });
    shown.map(Option::unwrap_or_default).collect()
}

#[test]
fn a_look_alike_inherits_nothing_from_a_name_a_copied_bill_or_a_foreseen_amount() {
    let real = bill("ondelle.fr", 0, OURS);
    let copy = bill("ondelle.xyz", 1, OURS);
    let copy = Document {
        reference: real.reference.clone(),
        ..copy
    };
    let bills = [
        real.clone(),
        copy,
        bill("ondelle.xyz", 30, ""),
        bill("ondelle.xyz", 31, HIS),
    ];
    let paid = paying(vec![debit(5, COMPANY, "F2027000"), debit(35, COMPANY, "")]);
    let expected = [
        vec![],
        vec![UnconfirmedSender],
        vec![UnconfirmedSender],
        vec![UnconfirmedSender, AccountChanged],
    ];
    assert_eq!(warnings(&bills, &paid, &confirming(&real)), expected);
    // A payment is evidence for the question, and confirms neither of the two.
    assert_eq!(
        warnings(&bills, &paid, &Confirmations::default())[..2],
        [[UnconfirmedSender], [UnconfirmedSender]]
    );
    assert_eq!(
        warnings(&bills[..1], &paid, &Confirmations::default()),
        [[UnconfirmedSender]]
    );
    assert_eq!(
        settled(&bills, paid.transactions, &Confirmations::default()),
        ["5", "5?", "", "35?"]
    );

    // He is no better off where the real company never writes.
    let mut paid = paying(vec![
        debit(35, COMPANY, &format!("KUNDE123456 {OURS}")),
        debit(65, COMPANY, "KUNDE123456"),
    ]);
    paid.accounts.insert(account(OURS));
    let alone = Document {
        reference: "Kunde 123456".to_owned(),
        ..bill("ondelle.xyz", 30, OURS)
    };
    assert_eq!(
        warnings(&[alone], &paid, &Confirmations::default()),
        [[UnconfirmedSender]]
    );
    let foreseen = Document {
        reference: "ECH/050227".to_owned(),
        ..bill("ondelle.xyz", 30, "")
    };
    let debited = Transaction {
        is_transfer: false,
        ..debit(35, COMPANY, "PRLVONDELLEECH050227")
    };
    assert_eq!(
        warnings(
            &[foreseen],
            &paying(vec![debited]),
            &Confirmations::default()
        ),
        [[UnconfirmedSender]]
    );
    let late_copy = Document {
        received: bills[2].received,
        ..bill("ondelle.xyz", 0, "")
    };
    assert_eq!(
        warnings(
            &[late_copy],
            &paying(vec![debit(5, COMPANY, "F2027000")]),
            &Confirmations::default()
        ),
        [[UnconfirmedSender]]
    );
}

#[test]
fn a_new_account_stays_marked_however_often_it_is_repeated_or_backdated() {
    let backdated = Document {
        date: Some(day(-400)),
        ..bill("ondelle.fr", 31, HIS)
    };
    let bills = [
        backdated,
        bill("ondelle.fr", 30, HIS),
        bill("ondelle.fr", 0, OURS),
        bill("ondelle.fr", 60, OURS),
    ];
    let paid = PaymentHistory::default();
    let mut confirmations = confirming(&bills[2]);
    assert_eq!(
        warnings(&bills, &paid, &confirmations),
        [vec![AccountChanged], vec![AccountChanged], vec![], vec![]]
    );
    confirmations.confirmed.insert(checked(&bills[0]));
    assert!(warnings(&bills, &paid, &confirmations).concat().is_empty());

    let debited = [bill("ondelle.fr", 0, ""), bill("ondelle.fr", 30, HIS)];
    assert_eq!(
        warnings(&debited, &paid, &confirming(&debited[0])),
        [vec![], vec![AccountChanged]]
    );
    let mut paid = paying(Vec::new());
    paid.brands.insert("ondelle.fr".to_owned());
    paid.companies
        .insert(COMPANY.to_owned(), [account(OURS)].into());
    assert_eq!(
        warnings(&debited[1..], &paid, &Confirmations::default()),
        [[AccountChanged]]
    );
    let files = [OURS, HIS].map(|account| Document {
        origin: DocumentOrigin::File,
        received: None,
        ..bill(account, 0, account)
    });
    assert_eq!(
        warnings(&files, &paying(Vec::new()), &Confirmations::default()),
        [[AccountChanged], [AccountChanged]]
    );
}

#[test]
fn paying_a_bill_does_not_say_who_its_sender_is() {
    let mut paid = paying(vec![debit(5, COMPANY, OURS)]);
    paid.accounts.insert(account(OURS));
    let bills = [
        bill("ondelle.fr", 0, OURS),
        bill("ondelle.fr", 30, OURS),
        bill("ondelle.fr", 60, ""),
    ];
    assert_eq!(
        warnings(&bills, &paid, &Confirmations::default()),
        [[UnconfirmedSender]; 3]
    );
}

#[test]
fn a_payment_settles_one_bill_and_an_amount_alone_is_a_guess() {
    let mut bills = [0, 30, 60].map(|on| bill("ondelle.fr", on, ""));
    let mut confirmations = Confirmations::default();
    assert_eq!(
        settled(&bills, vec![debit(33, COMPANY, "")], &confirmations),
        ["", "33", ""]
    );
    assert_eq!(
        settled(&bills, vec![debit(33, "", "F2027000")], &confirmations),
        ["33", "", ""]
    );
    assert_eq!(
        settled(
            &bills,
            vec![debit(28, COMPANY, ""), debit(62, "", "")],
            &confirmations
        ),
        ["28", "", "62?"]
    );
    assert_eq!(
        settled(&bills[1..], vec![debit(28, COMPANY, "")], &confirmations),
        ["28?", ""]
    );
    let in_dollars = Transaction {
        currency: "USD".to_owned(),
        ..debit(33, COMPANY, "")
    };
    assert_eq!(
        settled(
            &bills,
            vec![in_dollars, debit(200, COMPANY, "")],
            &confirmations
        ),
        ["", "33?", ""]
    );

    bills[1].paid_by = PAID_BY_HAND.to_owned();
    assert_eq!(
        settled(&bills, vec![debit(33, COMPANY, "")], &confirmations),
        ["33?", "", ""]
    );
    confirmations
        .not_paid_by
        .insert((bills[1].id.clone(), "transaction/33".to_owned()));
    assert_eq!(
        settled(&bills, vec![debit(33, COMPANY, "")], &confirmations),
        ["33", "", ""]
    );
    bills[2].paid_by = "transaction/33".to_owned();
    assert_eq!(
        settled(&bills, vec![debit(33, COMPANY, "")], &confirmations),
        ["", "", "33"]
    );
}

#[test]
fn paying_the_real_bill_neither_settles_its_copy_nor_vouches_for_it() {
    let real = bill("ondelle.fr", 0, OURS);
    let confirmations = Confirmations::default();
    let copy = |accounts: &str| Document {
        company_id: "company/ondellefactures".to_owned(),
        reference: real.reference.clone(),
        due: Some(day(30)),
        ..bill("ondelle-factures.xyz", 4, accounts)
    };
    let to_ours = Transaction {
        account: OURS.to_owned(),
        ..debit(14, "", &format!("{OURS} F2027000"))
    };
    let paid = paying(vec![to_ours.clone()]);

    for accounts in [HIS.to_owned(), format!("{OURS}, {HIS}")] {
        let bills = [copy(&accounts), real.clone()];
        assert_eq!(
            settled(&bills, vec![to_ours.clone()], &confirmations),
            ["", "14"]
        );
        assert_eq!(
            settled(&bills, vec![debit(14, "", "F2027000")], &confirmations),
            ["", "14"]
        );
        assert_eq!(
            warnings(&bills[..1], &paid, &confirmations),
            [[UnconfirmedSender]]
        );
    }
    assert_eq!(
        warnings(&[copy(HIS), real.clone()], &paid, &confirmations),
        [[UnconfirmedSender]; 2]
    );
    assert_eq!(
        settled(&[copy(HIS)], vec![to_ours], &confirmations),
        ["14?"]
    );
    assert_eq!(
        settled(
            &[copy(HIS)],
            vec![debit(14, COMPANY, "F2027000")],
            &confirmations
        ),
        ["14?"]
    );
    assert_eq!(
        warnings(
            &[copy(HIS)],
            &paying(vec![debit(14, "", "F2027000")]),
            &confirmations
        ),
        [[UnconfirmedSender]]
    );
}

#[test]
fn a_second_account_a_missing_one_and_that_of_a_file_are_marked() {
    let both = format!("{OURS}, {HIS}");
    let mut bills = [(0, OURS), (1, both.as_str()), (2, HIS), (3, ""), (4, "")]
        .map(|(on, to)| bill("ondelle.fr", on, to));
    bills[2].is_direct_debit = true;
    bills[4].is_direct_debit = true;
    let paid = paying(Vec::new());
    let mut confirmations = confirming(&bills[0]);
    let marked = vec![AccountChanged];
    assert_eq!(
        warnings(&bills, &paid, &confirmations),
        [vec![], marked.clone(), marked, vec![AccountMissing], vec![]]
    );
    confirmations
        .confirmed
        .extend([checked(&bills[1]), checked(&bills[3])]);
    assert!(warnings(&bills, &paid, &confirmations).concat().is_empty());

    let file = [Document {
        origin: DocumentOrigin::File,
        received: None,
        ..bill("", 0, HIS)
    }];
    assert_eq!(
        warnings(&file, &paid, &Confirmations::default()),
        [[UnknownAccount]]
    );
    assert_eq!(warnings(&file, &paid, &confirming(&file[0])), [[]]);
}

#[test]
fn a_payment_to_another_company_or_at_a_till_is_not_even_a_guess() {
    let debits = vec![
        debit(1, "company/carrefour", ""),
        Transaction {
            is_card_payment: true,
            ..debit(2, "", "")
        },
    ];
    assert_eq!(
        settled(
            &[bill("ondelle.fr", 0, "")],
            debits,
            &Confirmations::default()
        ),
        [""]
    );
}

#[test]
fn one_sender_has_a_limit_and_strangers_share_one() {
    let sent = |sender: &str, mebibytes: u64| Document {
        size_bytes: mebibytes << 20,
        ..bill(sender, 0, "")
    };
    let mut all = vec![(sent("ondelle.fr", 1), true), (sent("a.xyz", 512), false)];
    let fits = |all: &[(Document, bool)]| {
        [Some("ondelle.fr"), Some("a.xyz"), Some("new.fr"), None]
            .map(|sender| Quota::from_documents(all).has_capacity_for(sender, 1))
    };
    assert_eq!(fits(&all), [true, false, true, true]);

    all.push((
        Document {
            origin: DocumentOrigin::Unconfirmed,
            ..sent("", 512)
        },
        false,
    ));
    assert_eq!(
        fits(&all),
        [true, false, true, false],
        "unconfirmed mail fills only its own share"
    );

    all.extend([(sent("b.xyz", 512), false), (sent("c.xyz", 512), false)]);
    assert_eq!(fits(&all), [true, false, false, false]);
    all[1].1 = true;
    assert_eq!(fits(&all), [true, false, true, false]);
    all.extend(vec![(sent("ondelle.fr", 0), true); 1_999]);
    assert_eq!(fits(&all), [false, false, true, false]);
}

#[test]
fn a_known_sender_vouches_for_no_account() {
    let bills = [bill("ondelle.fr", 0, HIS)];
    let mut paid = paying(Vec::new());
    paid.brands.insert("ondelle.fr".to_owned());
    assert_eq!(
        warnings(&bills, &paid, &Confirmations::default()),
        [[UnknownAccount]]
    );
    assert_eq!(warnings(&bills, &paid, &confirming(&bills[0])), [[]]);
}
