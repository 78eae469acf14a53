//! Says where a debt stands, and turns it and its papers into answers.

use allod_api::{
    BillState, BillWarning, DiscountJson, DocumentJson, PaperJson, SettlingPaymentJson,
};
use allod_finance::days_between;
use allod_formats::{invoice::format_with_cents, time_text};
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{
    debts::Debt,
    document::{BILL, CREDIT_NOTE, Confirmations, Document, Origin},
    fraud_warnings::Verdict,
    payment_matching::{Account, Settlement},
};
use crate::non_empty;

/// A bill whose due day is longer ago is no longer called due. Most were paid from a statement that
/// Allod never saw.
const DUE_FOR_DAYS: i64 = 60;
/// The same for a bill that the statements show as unpaid or partly paid, and for money that is due
/// back.
const UNPAID_FOR_DAYS: i64 = 400;
/// A reminder that is dated this soon after the payment crossed with it.
const CROSSED_DAYS: i64 = 10;

pub struct Circumstances<'c> {
    pub confirmations: &'c Confirmations,
    /// The days that the person's statements cover.
    pub statements: Option<(Date, Date)>,
    pub today: Date,
}

pub fn debt(
    debt: &Debt,
    Verdict {
        account, warnings, ..
    }: &Verdict<'_>,
    around: &Circumstances<'_>,
) -> DocumentJson {
    let bill = &debt.bill;
    let left = account.left(debt);
    let confirmed = around.confirmations.knows(&bill.issuer());
    let due = if bill.origin != Origin::Unconfirmed || bill.is_due_typed || confirmed {
        bill.due
    } else {
        None
    };
    let state = state(debt, account, due, warnings, around);
    let last = account
        .payments
        .iter()
        .map(|(by, _)| by)
        .rfind(|by| by.debit.amount > Decimal::ZERO);
    let shown = account.guess.as_ref().or(last);
    let mut guessed = bill.guessed.clone();
    guessed.retain(|name| name != "amount" || last.map(|by| by.debit.amount) != bill.amount);
    let has_guessed_credit = debt
        .papers
        .iter()
        .any(|paper| paper.category == CREDIT_NOTE && paper.is_guessed("amount"));
    let stated_by = if bill.payable.is_some() {
        "payable"
    } else {
        "amount"
    };
    let is_left_guessed =
        has_guessed_credit || guessed.iter().any(|name| name == stated_by) || !debt.fee().is_zero();
    if is_left_guessed && left.is_some_and(|left| !left.is_zero()) {
        guessed.push("left".to_owned());
    }

    guessed.extend(account.guess.map(|_| "paid_by".to_owned()));
    let discounts = bill
        .discounts
        .iter()
        .filter(|(until, _)| *until >= around.today && state == BillState::Due);
    let discount = discounts.max_by_key(|(_, discount)| *discount).zip(left);

    // A reminder that she marked as paid is one that she has seen.
    let paid_on = last
        .map(|by| by.debit.day)
        .or_else(|| debt.papers.iter().rfind(|it| !it.paid_by.is_empty())?.day());
    let is_seen = debt
        .papers
        .last()
        .is_some_and(|newest| !newest.paid_by.is_empty());
    let is_after = |day: &Date| paid_on.is_some_and(|paid| days_between(paid, *day) > CROSSED_DAYS);
    let reminded = debt
        .reminder
        .map(|(day, _)| day)
        .filter(|day| state == BillState::Paid && !is_seen && is_after(day));

    DocumentJson {
        due: due.map(|due| due.to_string()),
        due_withheld: due != bill.due,
        left: if state == BillState::None {
            None
        } else {
            left.map(format_with_cents)
        },
        discount: discount.map(|((until, off), left)| DiscountJson {
            until: until.to_string(),
            amount: format_with_cents(left - off),
        }),
        warnings: warnings.clone(),
        guessed,
        state,
        paid_by: shown.map(|by| by.debit.record.clone()),
        payment: shown.map(payment),
        payments: account.payments.iter().map(|(by, _)| payment(by)).collect(),
        papers: if debt.papers.len() > 1 {
            debt.papers.iter().map(paper).collect()
        } else {
            Vec::new()
        },
        reminded: reminded.map(|day| day.to_string()),
        marked_paid: debt.marked.is_some(),
        confirmed,
        waiting: debt.papers.iter().any(|paper| paper.is_waiting),
        ..alone(bill)
    }
}

fn state(
    debt: &Debt,
    account: &Account<'_>,
    due: Option<Date>,
    warnings: &[BillWarning],
    around: &Circumstances<'_>,
) -> BillState {
    let bill = &debt.bill;
    let age = |day| days_between(day, around.today);
    let is_watched = around
        .statements
        .is_some_and(|(first, last)| Some(first) <= debt.since && Some(last) > due);
    let late_days_max = match () {
        () if bill.is_debited && debt.reminder.is_none() => 0,
        () if is_watched && account.guess.is_none() || !account.payments.is_empty() => {
            UNPAID_FOR_DAYS
        }
        () => DUE_FOR_DAYS,
    };

    // The promise of a refund is a common bait.
    let is_bait = bill.category == CREDIT_NOTE
        && warnings
            .iter()
            .any(|warning| *warning != BillWarning::NeverPaid);
    let is_recent = debt
        .papers
        .iter()
        .filter_map(Document::day)
        .max()
        .is_none_or(|day| age(day) <= UNPAID_FOR_DAYS);

    match account.left(debt) {
        _ if ![BILL, CREDIT_NOTE].contains(&bill.category.as_str()) => BillState::None,
        None if debt.marked.is_some() => BillState::Paid,
        Some(left) if left.is_zero() => BillState::Paid,
        Some(left) if left < Decimal::ZERO && is_recent && !is_bait => BillState::Credit,
        _ if bill.category == CREDIT_NOTE => BillState::None,
        Some(left) if left > Decimal::ZERO && due.is_some_and(|due| age(due) <= late_days_max) => {
            BillState::Due
        }
        _ => BillState::Open,
    }
}

/// A paper with its own values, and nothing of its debt.
pub fn alone(paper: &Document) -> DocumentJson {
    DocumentJson {
        document: paper.record(),
        title: paper.title.clone(),
        category: paper.category.clone(),
        subtype: paper.subtype,
        company: non_empty(&paper.company),
        company_id: if paper.is_company_listed {
            non_empty(&paper.company_id)
        } else {
            None
        },
        author: non_empty(&paper.author),
        sender_host: non_empty(&paper.host),
        sender: paper.sender().map(str::to_owned),
        received: paper
            .received
            .and_then(time_text::from_jiff)
            .map(time_text::rfc3339),
        date: paper.date.map(|date| date.to_string()),
        due: paper.due.map(|due| due.to_string()),
        amount: paper.amount.map(format_with_cents),
        payable: paper.payable.map(format_with_cents),
        vat: paper.vat.map(format_with_cents),
        former_amount: paper.former_amount.map(format_with_cents),
        currency: non_empty(&paper.currency),
        reference: non_empty(&paper.reference),
        iban: non_empty(&paper.account),
        direct_debit: paper.is_debited,
        guessed: paper.guessed.clone(),
        waiting: paper.is_waiting,
        bytes: paper.bytes,
        original: non_empty(&paper.original),
        from_shop: matches!(paper.origin, Origin::Shop(_)),
        ..DocumentJson::default()
    }
}

pub fn paper(paper: &Document) -> PaperJson {
    PaperJson {
        document: paper.record(),
        category: paper.category.clone(),
        subtype: paper.subtype,
        reference: non_empty(&paper.reference),
        date: paper.day().map(|day| day.to_string()),
        amount: paper.amount.map(format_with_cents),
        amount_guessed: paper.is_guessed("amount"),
        currency: non_empty(&paper.currency),
        file_name: non_empty(&paper.file_name),
        waiting: paper.is_waiting,
    }
}

fn payment(Settlement { debit, .. }: &Settlement<'_>) -> SettlingPaymentJson {
    SettlingPaymentJson {
        record: debit.record.clone(),
        amount: format_with_cents(debit.amount),
        currency: debit.currency.clone(),
        date: debit.day.to_string(),
        payee: debit.payee.clone(),
    }
}
