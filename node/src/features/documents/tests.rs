//! The rules for payments and warnings, against the moves of a fraudster.

use std::collections::BTreeSet;

use jiff::civil::{Date, date};

use super::{
    document::{BILL, BY_HAND, Document, Origin, Said},
    settling::Debit,
    trust::{Paid, Warning, Warning::*, judge},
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
        origin: Origin::Mail(sender.to_owned()),
        received: Some(format!("{}T12:00:00Z", day(on)).parse().unwrap()),
        category: BILL.to_owned(),
        company_id: COMPANY.to_owned(),
        date: Some(day(on)),
        amount: Some(20.into()),
        currency: "EUR".to_owned(),
        reference: format!("F-2027-{on:03}"),
        account: account.to_owned(),
        ..Document::default()
    }
}

fn debit(on: i64, company: &str, label: &str) -> Debit {
    let (record, company_id, label) = (format!("transaction/{on}"), company.to_owned(), label.to_owned());
    Debit { record, day: day(on), amount: 20.into(), company_id, label, is_transfer: true, ..Debit::default() }
}

fn paying(debits: Vec<Debit>) -> Paid {
    Paid { companies: [(COMPANY.to_owned(), BTreeSet::new())].into(), debits, ..Paid::default() }
}

fn confirming(bill: &Document) -> Said {
    Said { confirmed: [(bill.issuer(), bill.account.clone())].into(), ..Said::default() }
}

fn warnings(bills: &[Document], paid: &Paid, said: &Said) -> Vec<Vec<Warning>> {
    judge(bills, paid, said).into_iter().map(|verdict| verdict.warnings).collect()
}

/// The day of each bill's payment, with `?` if it is a guess.
fn settled(bills: &[Document], debits: Vec<Debit>, said: &Said) -> Vec<String> {
    let paid = paying(debits);
    let all = judge(bills, &paid, said).into_iter().map(|verdict| verdict.settlement);
    let shown =
        all.map(|by| by.map(|by| by.debit.record.replace("transaction/", "") + ["", "?"][usize::from(by.is_guess)]));
    shown.map(Option::unwrap_or_default).collect()
}

#[test]
fn a_look_alike_inherits_nothing_from_a_name_a_copied_bill_or_a_foreseen_amount() {
    let (real, copy) = (bill("ondelle.fr", 0, OURS), bill("ondelle.xyz", 1, OURS));
    let copy = Document { reference: real.reference.clone(), ..copy };
    let bills = [real.clone(), copy, bill("ondelle.xyz", 30, ""), bill("ondelle.xyz", 31, HIS)];
    let paid = paying(vec![debit(5, COMPANY, "F2027000"), debit(35, COMPANY, "")]);
    let expected = [vec![], vec![UnknownSender], vec![UnknownSender], vec![UnknownSender, AccountChanged]];
    assert_eq!(warnings(&bills, &paid, &Said::default()), expected);
    assert_eq!(warnings(&bills, &paid, &confirming(&real)), expected);
    assert_eq!(settled(&bills, paid.debits, &Said::default()), ["5", "", "", "35?"]);

    // He is no better off where the real company never writes.
    let mut paid = paying(vec![debit(35, COMPANY, &format!("KUNDE123456 {OURS}")), debit(65, COMPANY, "KUNDE123456")]);
    paid.accounts.insert(OURS.to_owned(), day(5));
    let alone = Document { reference: "Kunde 123456".to_owned(), ..bill("ondelle.xyz", 30, OURS) };
    assert_eq!(warnings(&[alone], &paid, &Said::default()), [[UnknownSender]]);
    let foreseen = Document { reference: "ECH/050227".to_owned(), ..bill("ondelle.xyz", 30, "") };
    let debited = Debit { is_transfer: false, ..debit(35, COMPANY, "PRLVONDELLEECH050227") };
    assert_eq!(warnings(&[foreseen], &paying(vec![debited]), &Said::default()), [[UnknownSender]]);
    let late_copy = Document { received: bills[2].received, ..bill("ondelle.xyz", 0, "") };
    assert_eq!(
        warnings(&[late_copy], &paying(vec![debit(5, COMPANY, "F2027000")]), &Said::default()),
        [[UnknownSender]]
    );
}

#[test]
fn a_new_account_stays_marked_however_often_it_is_repeated_or_backdated() {
    let backdated = Document { date: Some(day(-400)), ..bill("ondelle.fr", 31, HIS) };
    let bills = [backdated, bill("ondelle.fr", 30, HIS), bill("ondelle.fr", 0, OURS), bill("ondelle.fr", 60, OURS)];
    let (paid, mut said) = (Paid::default(), confirming(&bills[2]));
    assert_eq!(warnings(&bills, &paid, &said), [vec![AccountChanged], vec![AccountChanged], vec![], vec![]]);
    said.confirmed.insert((bills[0].issuer(), HIS.to_owned()));
    assert!(warnings(&bills, &paid, &said).concat().is_empty());

    let debited = [bill("ondelle.fr", 0, ""), bill("ondelle.fr", 30, HIS)];
    assert_eq!(warnings(&debited, &paid, &confirming(&debited[0])), [vec![], vec![AccountChanged]]);
    let mut paid = paying(Vec::new());
    paid.brands.insert("ondelle.fr".to_owned());
    paid.companies.insert(COMPANY.to_owned(), [OURS.to_owned()].into());
    assert_eq!(warnings(&debited[1..], &paid, &Said::default()), [[AccountChanged]]);
    let files =
        [OURS, HIS].map(|account| Document { origin: Origin::File, received: None, ..bill(account, 0, account) });
    assert_eq!(warnings(&files, &paying(Vec::new()), &Said::default()), [[AccountChanged], [AccountChanged]]);
}

#[test]
fn confirming_a_bill_vouches_for_nobody_who_can_borrow_its_sender() {
    let unconfirmed = |on| Document { origin: Origin::Unconfirmed, ..bill("", on, OURS) };
    let (bills, paid) = ([unconfirmed(0), unconfirmed(1)], Paid::default());
    assert_eq!(warnings(&bills, &paid, &confirming(&bills[0])), [vec![], vec![UnconfirmedSender]]);
    let bills = [(0, OURS), (30, OURS), (31, ""), (32, HIS)].map(|(on, to)| bill("ondelle via @sendgrid.net", on, to));
    let expected = [vec![], vec![], vec![NeverPaid], vec![NeverPaid, AccountChanged]];
    assert_eq!(warnings(&bills, &paid, &confirming(&bills[0])), expected);
}

#[test]
fn paying_a_new_account_after_its_bill_came_vouches_for_that_account_alone() {
    let mut paid = paying(vec![debit(5, COMPANY, OURS)]);
    paid.accounts.insert(OURS.to_owned(), day(5));
    let bills = [bill("ondelle.fr", 0, OURS), bill("ondelle.fr", 30, OURS), bill("ondelle.fr", 60, "")];
    assert_eq!(warnings(&bills, &paid, &Said::default()), [vec![], vec![], vec![UnknownSender]]);
}

#[test]
fn a_payment_settles_one_bill_and_an_amount_alone_is_a_guess() {
    let (mut bills, mut said) = ([0, 30, 60].map(|on| bill("ondelle.fr", on, "")), Said::default());
    assert_eq!(settled(&bills, vec![debit(33, COMPANY, "")], &said), ["", "33", ""]);
    assert_eq!(settled(&bills, vec![debit(33, "", "F2027000")], &said), ["33", "", ""]);
    assert_eq!(settled(&bills, vec![debit(28, COMPANY, ""), debit(62, "", "")], &said), ["28", "", "62?"]);
    assert_eq!(settled(&bills[1..], vec![debit(28, COMPANY, "")], &said), ["28?", ""]);
    let in_dollars = Debit { currency: "USD".to_owned(), ..debit(33, COMPANY, "") };
    assert_eq!(settled(&bills, vec![in_dollars, debit(200, COMPANY, "")], &said), ["", "", ""]);

    bills[1].paid_by = BY_HAND.to_owned();
    assert_eq!(settled(&bills, vec![debit(33, COMPANY, "")], &said), ["", "33", ""]);
    said.not_paid_by.insert((bills[1].id.clone(), "transaction/33".to_owned()));
    assert_eq!(settled(&bills, vec![debit(33, COMPANY, "")], &said), ["33", "", ""]);
    bills[2].paid_by = "transaction/33".to_owned();
    assert_eq!(settled(&bills, vec![debit(33, COMPANY, "")], &said), ["", "", "33"]);
}
