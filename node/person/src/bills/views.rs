//! Computes the state of a debt, and converts it and its papers to JSON.

use allod_api::{
    BillState, BillWarning, DiscountJson, DocumentJson, PaperJson, SettlingPaymentJson,
};
use allod_finance::days_between;
use allod_formats::{invoice::format_with_cents, time_text};
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{
    debts::Debt,
    document::{BILL, CREDIT_NOTE, Confirmations, Document, DocumentOrigin},
    fraud_warnings::Assessment,
    payment_matching::{Ledger, Settlement},
};
use crate::non_empty;

/// A bill that is overdue by more than this many days is no longer shown as due. Most such bills
/// were paid from an account whose statement Allod never saw.
const DUE_FOR_DAYS: i64 = 60;
/// The same for a bill that the statements show as unpaid or partly paid, and for money that is due
/// back.
const UNPAID_FOR_DAYS: i64 = 400;
/// A reminder that is dated at most this many days after the payment crossed with it.
const CROSSED_DAYS: i64 = 10;

/// What a debt's state depends on besides its papers and its payments.
pub struct StateContext<'c> {
    pub confirmations: &'c Confirmations,
    /// The first and the last day that the person's bank statements cover.
    pub statements: Option<(Date, Date)>,
    pub today: Date,
}

/// Describes a debt with its state, its payments, its warnings and what is left to pay.
pub fn describe_debt(
    debt: &Debt,
    Assessment {
        ledger: account,
        warnings,
        ..
    }: &Assessment<'_>,
    context: &StateContext<'_>,
) -> DocumentJson {
    let bill = &debt.bill;
    let left = account.remaining(debt);
    let confirmed = context.confirmations.is_confirmed(&bill.issuer());
    let due = if bill.origin != DocumentOrigin::Unconfirmed || bill.is_due_typed || confirmed {
        bill.due
    } else {
        None
    };
    let state = compute_state(debt, account, due, warnings, context);
    let last_payment = account
        .payments
        .iter()
        .map(|(settlement, _)| settlement)
        .rfind(|settlement| settlement.transaction.amount > Decimal::ZERO);
    let shown_payment = account.guess.as_ref().or(last_payment);
    let mut guessed = bill.guessed.clone();
    guessed.retain(|name| {
        name != "amount"
            || last_payment.map(|settlement| settlement.transaction.amount) != bill.amount
    });
    let has_guessed_credit = debt
        .papers
        .iter()
        .any(|paper| paper.category == CREDIT_NOTE && paper.is_guessed("amount"));
    let amount_field = if bill.payable.is_some() {
        "payable"
    } else {
        "amount"
    };
    let is_left_guessed = has_guessed_credit
        || guessed.iter().any(|name| name == amount_field)
        || !debt.reminder_fee().is_zero();
    if is_left_guessed && left.is_some_and(|left| !left.is_zero()) {
        guessed.push("left".to_owned());
    }

    guessed.extend(account.guess.map(|_| "paid_by".to_owned()));
    let discounts = bill
        .discounts
        .iter()
        .filter(|(until, _)| *until >= context.today && state == BillState::Due);
    let discount = discounts.max_by_key(|(_, discount)| *discount).zip(left);

    // The person has already seen a reminder that they marked as paid.
    let paid_on = last_payment
        .map(|settlement| settlement.transaction.day)
        .or_else(|| {
            debt.papers
                .iter()
                .rfind(|paper| !paper.paid_by.is_empty())?
                .day()
        });
    let is_newest_marked_paid = debt
        .papers
        .last()
        .is_some_and(|newest| !newest.paid_by.is_empty());
    let is_after_payment =
        |day: &Date| paid_on.is_some_and(|paid| days_between(paid, *day) > CROSSED_DAYS);
    let reminded = debt
        .reminder
        .map(|(day, _)| day)
        .filter(|day| state == BillState::Paid && !is_newest_marked_paid && is_after_payment(day));

    DocumentJson {
        due: due.map(|due| due.to_string()),
        due_withheld: due != bill.due,
        left: if state == BillState::None {
            None
        } else {
            left.map(format_with_cents)
        },
        discount: discount.map(|((until, deduction), left)| DiscountJson {
            until: until.to_string(),
            amount: format_with_cents(left - deduction),
        }),
        warnings: warnings.clone(),
        guessed,
        state,
        paid_by: shown_payment.map(|settlement| settlement.transaction.record.clone()),
        payment: shown_payment.map(describe_payment),
        payments: account
            .payments
            .iter()
            .map(|(settlement, _)| describe_payment(settlement))
            .collect(),
        papers: if debt.papers.len() > 1 {
            debt.papers.iter().map(summarize_paper).collect()
        } else {
            Vec::new()
        },
        reminded: reminded.map(|day| day.to_string()),
        marked_paid: debt.marked_paid.is_some(),
        confirmed,
        waiting: debt.papers.iter().any(|paper| paper.is_waiting),
        ..describe_document(bill)
    }
}

/// Decides whether a debt is due, open, paid or a credit. `due` is its due day, if that can be
/// trusted.
fn compute_state(
    debt: &Debt,
    account: &Ledger<'_>,
    due: Option<Date>,
    warnings: &[BillWarning],
    context: &StateContext<'_>,
) -> BillState {
    let bill = &debt.bill;
    let age_days = |day| days_between(day, context.today);
    let is_covered_by_statements = context
        .statements
        .is_some_and(|(first, last)| Some(first) <= debt.first_day && Some(last) > due);
    let late_days_max = match () {
        () if bill.is_direct_debit && debt.reminder.is_none() => 0,
        () if is_covered_by_statements && account.guess.is_none()
            || !account.payments.is_empty() =>
        {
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
        .is_none_or(|day| age_days(day) <= UNPAID_FOR_DAYS);

    match account.remaining(debt) {
        _ if ![BILL, CREDIT_NOTE].contains(&bill.category.as_str()) => BillState::None,
        None if debt.marked_paid.is_some() => BillState::Paid,
        Some(left) if left.is_zero() => BillState::Paid,
        Some(left) if left < Decimal::ZERO && is_recent && !is_bait => BillState::Credit,
        _ if bill.category == CREDIT_NOTE => BillState::None,
        Some(left)
            if left > Decimal::ZERO && due.is_some_and(|due| age_days(due) <= late_days_max) =>
        {
            BillState::Due
        }
        _ => BillState::Open,
    }
}

/// Describes a paper with its own values only, without the state of its debt.
pub fn describe_document(paper: &Document) -> DocumentJson {
    DocumentJson {
        document: paper.record_path(),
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
        sender_host: non_empty(&paper.sender_host),
        sender: paper.confirmed_sender().map(str::to_owned),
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
        iban: non_empty(&paper.account_list),
        direct_debit: paper.is_direct_debit,
        guessed: paper.guessed.clone(),
        waiting: paper.is_waiting,
        bytes: paper.size_bytes,
        original: non_empty(&paper.original),
        from_shop: matches!(paper.origin, DocumentOrigin::Shop(_)),
        ..DocumentJson::default()
    }
}

/// Describes a paper as an item in a debt's list of papers.
pub fn summarize_paper(paper: &Document) -> PaperJson {
    PaperJson {
        document: paper.record_path(),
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

fn describe_payment(
    Settlement {
        transaction: debit, ..
    }: &Settlement<'_>,
) -> SettlingPaymentJson {
    SettlingPaymentJson {
        record: debit.record.clone(),
        amount: format_with_cents(debit.amount),
        currency: debit.currency.clone(),
        date: debit.day.to_string(),
        payee: debit.payee.clone(),
    }
}
