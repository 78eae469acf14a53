//! The commands about what the person owes in all: `bill owed`, `bill upcoming`,
//! `bill earlier` and `bill statement`.

use allod_api::{
    AcceptStatement, AnswerEarlierBills, DocumentJson, InstalmentJson, ListDocuments,
    OwedAmountJson, OwedJson, OwedSumJson, ShowOwed, ShowUpcoming, UpcomingPaymentJson,
};
use allod_household_wording::bills::{Worded, id_of, upcoming_kind_id};
use itertools::Itertools;

use allod_cli::terminal::{
    CliResult, Session,
    formatting::{fit_cell, format_money},
    row::print_table,
    screen::{locale, print, print_message, print_paragraph, print_properties, translate},
};

pub async fn show(session: &Session, company: Option<String>) -> CliResult {
    let request = ShowOwed::new().company(company.clone());
    print_owed(&session.call_or_print_json(request).await?)?;

    let request = ListDocuments::new().company(company).current(true);
    let current = session.call(request).await?.items;
    let count = current.iter().filter(|it| it.is_unread()).count();
    if count > 0 {
        print_paragraph(msg!("documents-unread-next", count = count))?;
    }
    Ok(())
}

/// Prints the sums below a table of bills.
pub async fn print_below_list(session: &Session, company: Option<&String>) -> CliResult {
    let owed = session.call(ShowOwed::new().company(company)).await?;
    print("")?;
    print_owed(&owed)
}

pub async fn show_upcoming(session: &Session) -> CliResult {
    let upcoming = session.call_or_print_json(ShowUpcoming::new()).await?;
    if upcoming.payments.is_empty() {
        return print_message("documents-upcoming-none");
    }

    print_table(&upcoming.payments, |payment: &UpcomingPaymentJson| {
        row! {
            "documents-label-date" => &payment.date,
            "label-company" => fit_cell(&payment.name),
            "column-amount" => format_money(&payment.amount, &payment.currency),
            "documents-label-payment" => translate(upcoming_kind_id(payment.kind)),
        }
    })?;
    print("")?;
    print_properties(&[("documents-upcoming", format_amounts(&upcoming.total))])
}

/// Prints a table of a bill's instalments, if it has any.
pub fn print_instalments(bill: &DocumentJson) -> CliResult {
    if bill.instalments.is_empty() {
        return Ok(());
    }

    print("")?;
    print_table(&bill.instalments, |instalment: &InstalmentJson| {
        let [_, state, amount] = Worded::new(bill, locale()).instalment_words(instalment);
        row! {
            "documents-label-due" => instalment.due,
            "documents-instalments" => state,
            "column-amount" => amount,
        }
    })
}

/// Says that the earlier bills are `paid` or `unpaid`, and the opposite of those in `except`.
pub async fn answer_earlier(session: &Session, answer: &str, except: &[String]) -> CliResult {
    let is_paid = answer == "paid";
    let except = except.iter().map(|document| id_of(document)).collect_vec();
    let request = AnswerEarlierBills::new().paid(is_paid).except(except);
    session.call_or_print_json(request).await?;
    print_message(if is_paid {
        "documents-earlier-paid"
    } else {
        "documents-earlier-unpaid"
    })
}

pub async fn accept_statement(session: &Session, id: &str, undo: bool) -> CliResult {
    let success = if undo {
        "documents-statement-undone"
    } else {
        "documents-statement-accepted"
    };
    let request = AcceptStatement::new(id).undo(undo);
    session.call_and_report(request, success).await
}

/// Prints each sum that has a bill, and how to answer the open questions.
fn print_owed(owed: &OwedJson) -> CliResult {
    let total = if owed.total.count == 0 {
        translate("label-nothing")
    } else {
        format_sum(&owed.total)
    };
    print_properties(&row! {
        "documents-total" => total,
        "label-overdue" => format_sum(&owed.overdue),
        "documents-later" => format_sum(&owed.later),
        "documents-by-debit" => format_sum(&owed.by_debit),
        "documents-tag-check" => format_sum(&owed.in_doubt),
        "documents-tab-older" => format_sum(&owed.earlier),
        "documents-tag-credit" => format_sum(&owed.credit),
        "statements-label-end" => owed.as_of,
    })?;

    if owed.awaiting_statement.count > 0 {
        print_paragraph("statements-import-next")?;
    }
    for statement in &owed.statements {
        print_paragraph(msg!(
            "documents-statement-next",
            name = &statement.name,
            id = &statement.id
        ))?;
    }
    if owed.earlier.count > 0 {
        print_paragraph("documents-earlier-next")?;
    }
    Ok(())
}

/// Formats a sum as in "€291.08 (3 bills)". It is empty if it has no bill.
fn format_sum(sum: &OwedSumJson) -> String {
    if sum.count == 0 {
        return String::new();
    }

    let count = translate(msg!("documents-count", count = sum.count));
    let amounts = format_amounts(&sum.amounts);
    if amounts.is_empty() {
        return count;
    }
    format!("{amounts} ({count})")
}

fn format_amounts(amounts: &[OwedAmountJson]) -> String {
    amounts
        .iter()
        .map(|part| format_money(&part.amount, &part.currency))
        .join(", ")
}
