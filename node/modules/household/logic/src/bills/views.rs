//! Computes the state of a debt, and converts it and its documents to JSON.

use allod_api::{
    BillChangeJson, BillState, DiscountJson, DocumentJson, DocumentSummaryJson, InstalmentJson,
    InstalmentState, SettlingPaymentJson, invoice::format_with_cents,
};
use allod_bills::{
    debts::{Debt, changes::Change},
    document::{BILL, CREDIT_NOTE, Document, DocumentOrigin},
    instalments::{Instalment, Progress},
    payment_matching::ledger::{Ledger, Settlement},
};
use allod_text::time_text::{self, add_days, days_between};
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{collection, earlier_answers::EarlierAnswers, fraud_warnings::Assessment};
use crate::non_empty;

/// Without statements, the person is asked about the bills that were this many days past their day
/// when Allod got them.
const EARLIER_DAYS: i64 = 60;
/// A reminder that is dated at most this many days after the payment crossed with it.
const CROSSED_DAYS: i64 = 10;

/// What a debt's state depends on besides its documents and its payments.
pub struct StateContext<'c> {
    pub earlier_answers: &'c EarlierAnswers,
    /// The day of the first payment in the person's bank statements.
    pub statements_begin: Option<Date>,
    /// The last day that the statements of all accounts cover.
    pub statements_end: Option<Date>,
    pub today: Date,
}

/// Describes a debt with its state, its payments, its warnings and what is left to pay.
pub fn describe_debt(
    debt: &Debt,
    Assessment {
        ledger: account,
        warnings,
        sender,
        ..
    }: &Assessment<'_>,
    context: &StateContext<'_>,
) -> DocumentJson {
    let progress = find_progress(debt, account, context);
    let bill = &with_current_terms(debt, account, progress.as_ref());
    let left = match &progress {
        Some(progress) => Some(progress.sum(InstalmentState::Due)),
        None => account.remaining(debt),
    };
    let state = compute_state(debt, account, left, context);
    let is_collected_by_company = bill.is_direct_debit;
    let is_past_due = bill.due.is_some_and(|due| due < context.today);
    let seems_overdue = state == BillState::Due && is_past_due && !is_collected_by_company;
    let is_due_day_covered = bill.due < context.statements_end;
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
        .documents
        .iter()
        .any(|document| document.category == CREDIT_NOTE && document.is_guessed("amount"));
    let is_left_guessed = has_guessed_credit
        || guessed.iter().any(|name| name == bill.balance_field())
        || !account.change_by_reminders(debt).is_zero();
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
            debt.documents
                .iter()
                .rfind(|document| !document.paid_by.is_empty())?
                .day()
        });
    let is_newest_marked_paid = debt
        .documents
        .last()
        .is_some_and(|newest| !newest.paid_by.is_empty());
    let is_after_payment =
        |day: &Date| paid_on.is_some_and(|paid| days_between(paid, *day) > CROSSED_DAYS);
    let reminded = debt
        .reminder
        .map(|(day, _)| day)
        .filter(|day| state == BillState::Paid && !is_newest_marked_paid && is_after_payment(day));

    let mut json = DocumentJson {
        overdue: seems_overdue && is_due_day_covered,
        awaits_statement: seems_overdue && !is_due_day_covered,
        as_of: match state {
            BillState::Due => context.statements_end.map(|day| day.to_string()),
            _ => None,
        },
        left: if matches!(state, BillState::None | BillState::Scam) {
            None
        } else {
            left.map(format_with_cents)
        },
        discount: discount.map(|((until, deduction), left)| DiscountJson {
            until: until.to_string(),
            amount: format_with_cents(left - deduction),
        }),
        later: progress
            .as_ref()
            .map(|progress| progress.sum(InstalmentState::Later))
            .filter(|later| !later.is_zero())
            .map(format_with_cents),
        instalments: progress
            .as_ref()
            .map(describe_instalments)
            .unwrap_or_default(),
        warnings: warnings.clone(),
        guessed,
        state,
        paid_by: shown_payment.map(|settlement| settlement.transaction.record.clone()),
        payment: shown_payment.map(describe_payment),
        payment_collected: account
            .guess
            .is_some_and(|guess| guess.transaction.collected_from.is_some()),
        payment_is_part: account.is_guess_a_part(debt),
        changes: debt.changes.iter().map(describe_change).collect(),
        payments: account
            .payments
            .iter()
            .map(|(settlement, _)| describe_payment(settlement))
            .collect(),
        documents: if debt.documents.len() > 1 || !debt.changes.is_empty() {
            debt.documents.iter().map(summarize_document).collect()
        } else {
            Vec::new()
        },
        reminded: reminded.map(|day| day.to_string()),
        marked_paid: debt.marked_paid.is_some(),
        waiting: debt.documents.iter().any(|document| document.is_waiting),
        ..describe_document(bill)
    };
    sender.describe(bill, &mut json);
    json
}

/// Works out where the instalments of a debt stand, if it has some and nothing is due back.
fn find_progress(debt: &Debt, ledger: &Ledger<'_>, context: &StateContext<'_>) -> Option<Progress> {
    let plan = ledger.plan.clone()?;
    let remaining = ledger
        .remaining(debt)
        .filter(|left| *left >= Decimal::ZERO)?;
    let first_paid_on = ledger.payments.first().map(|(by, _)| by.transaction.day);

    let known_from = context
        .statements_begin
        .unwrap_or_else(|| add_days(stored_on(debt, context), -EARLIER_DAYS));
    // If all instalments are earlier, the person is asked about the bill as a whole.
    let counts_all = plan.last_day() < known_from || is_known_unpaid(debt, context);
    let known_from = if counts_all { Date::MIN } else { known_from };
    Some(plan.progress(remaining, first_paid_on, known_from, context.today))
}

/// The debt's main document, with the due day and the way to pay that hold after its payments.
fn with_current_terms(debt: &Debt, ledger: &Ledger<'_>, progress: Option<&Progress>) -> Document {
    Document {
        due: progress.and_then(Progress::due).or(debt.bill.due),
        is_direct_debit: debt.bill.category == BILL && collection::is_automatic(debt, ledger),
        ..debt.bill.clone()
    }
}

/// Decides where a debt stands of which `left` is to pay. It is open until something settles it,
/// whatever its age.
fn compute_state(
    debt: &Debt,
    account: &Ledger<'_>,
    left: Option<Decimal>,
    context: &StateContext<'_>,
) -> BillState {
    let bill = &debt.bill;
    if bill.is_scam() {
        return BillState::Scam;
    }
    if ![BILL, CREDIT_NOTE].contains(&bill.category.as_str()) || debt.is_outdated {
        return BillState::None;
    }

    let has_payment = debt.marked_paid.is_some() || !account.payments.is_empty();
    match left {
        Some(left) if left.is_zero() => BillState::Paid,
        None if has_payment => BillState::Paid,
        None if bill.category == CREDIT_NOTE => BillState::None,
        _ if !has_payment && is_earlier(debt, context) => BillState::Earlier,
        Some(left) if left < Decimal::ZERO => BillState::Credit,
        _ => BillState::Due,
    }
}

/// Whether a debt may have been settled before the person's statements begin, and they have not
/// said so or denied it. It goes by the day on which Allod got it, so no bill turns earlier by
/// lying unpaid.
fn is_earlier(debt: &Debt, context: &StateContext<'_>) -> bool {
    let last_instalment = debt.bill.instalments.last().map(|(day, _)| *day);
    let Some(last_day) = debt.last_day().max(last_instalment) else {
        return false;
    };
    if is_known_unpaid(debt, context) {
        return false;
    }

    let time_to_pay_ends = debt.bill.due.map_or(last_day, |due| due.max(last_day));
    let late_days = days_between(time_to_pay_ends, stored_on(debt, context));
    match context.statements_begin {
        Some(first_day) => last_day < first_day && late_days > 0,
        None => late_days > EARLIER_DAYS,
    }
}

/// Whether the person typed a debt, or said that it is not paid.
fn is_known_unpaid(debt: &Debt, context: &StateContext<'_>) -> bool {
    debt.documents.iter().any(|document| {
        document.origin == DocumentOrigin::Typed || context.earlier_answers.is_unpaid(document)
    })
}

/// The day on which Allod got the first document of a debt.
fn stored_on(debt: &Debt, context: &StateContext<'_>) -> Date {
    let days = debt.documents.iter().filter_map(Document::stored_on);
    days.min().unwrap_or(context.today)
}

fn describe_instalments(progress: &Progress) -> Vec<InstalmentJson> {
    let describe = |instalment: &Instalment| InstalmentJson {
        due: progress.is_dated.then(|| instalment.day.to_string()),
        amount: format_with_cents(instalment.amount),
        left: format_with_cents(instalment.left),
        state: instalment.state,
    };
    progress.instalments.iter().map(describe).collect()
}

fn describe_change(change: &Change) -> BillChangeJson {
    let Change {
        document,
        before,
        after,
    } = change;
    BillChangeJson {
        document: summarize_document(document),
        before: before.amount.map(format_with_cents),
        after: after.amount.map(format_with_cents),
        due: after
            .due
            .filter(|due| Some(*due) != before.due)
            .map(|due| due.to_string()),
        iban: non_empty(&after.account_list).filter(|accounts| *accounts != before.account_list),
    }
}

/// Describes a document with its own values only, without the state of its debt.
pub fn describe_document(document: &Document) -> DocumentJson {
    DocumentJson {
        document: document.record_path(),
        title: document.title.clone(),
        category: document.category.clone(),
        subtype: document.subtype,
        company: non_empty(&document.company),
        company_id: if document.is_company_listed {
            non_empty(&document.company_id)
        } else {
            None
        },
        author: non_empty(&document.author),
        sender_host: non_empty(&document.sender_host),
        sender: document.confirmed_sender().map(str::to_owned),
        received: document
            .received
            .and_then(time_text::from_jiff)
            .map(time_text::rfc3339),
        date: document.date.map(|date| date.to_string()),
        due: document.due.map(|due| due.to_string()),
        amount: document.amount.map(format_with_cents),
        payable: document.payable.map(format_with_cents),
        vat: document.vat.map(format_with_cents),
        former_amount: document.former_amount.map(format_with_cents),
        currency: non_empty(&document.currency),
        reference: non_empty(&document.reference),
        iban: non_empty(&document.account_list),
        direct_debit: document.is_direct_debit,
        guessed: document.guessed.clone(),
        waiting: document.is_waiting,
        bytes: document.size_bytes,
        original: non_empty(&document.original),
        picture: document.is_picture,
        collected: document.origin == DocumentOrigin::Collected,
        from_shop: matches!(document.origin, DocumentOrigin::Shop(_)),
        ..DocumentJson::default()
    }
}

/// Describes a document as an item in a debt's list of documents.
pub fn summarize_document(document: &Document) -> DocumentSummaryJson {
    DocumentSummaryJson {
        document: document.record_path(),
        category: document.category.clone(),
        subtype: document.subtype,
        reference: non_empty(&document.reference),
        date: document.day().map(|day| day.to_string()),
        amount: document.amount.map(format_with_cents),
        amount_guessed: document.is_guessed("amount"),
        currency: non_empty(&document.currency),
        file_name: non_empty(&document.file_name),
        waiting: document.is_waiting,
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
