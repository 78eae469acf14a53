//! The commands about what the person owes in all: `bill owed`, `bill earlier` and
//! `bill statement`.

use allod_api::{AcceptStatement, AnswerEarlierBills, OwedJson, OwedSumJson, ShowOwed};
use allod_messages::bills::id_of;
use itertools::Itertools;

use crate::terminal::{
    CliResult, Session,
    formatting::format_money,
    screen::{print, print_message, print_paragraph, print_properties, translate},
};

pub async fn show(session: &Session, company: Option<String>) -> CliResult {
    let request = ShowOwed::new().company(company);
    print_owed(&session.call_or_print_json(request).await?)
}

/// Prints the sums below a table of bills.
pub async fn print_below_list(session: &Session, company: Option<&String>) -> CliResult {
    let owed = session.call(ShowOwed::new().company(company)).await?;
    print("")?;
    print_owed(&owed)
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
    print_properties(&[
        ("documents-total", total),
        ("label-overdue", format_sum(&owed.overdue)),
        ("documents-by-debit", format_sum(&owed.by_debit)),
        ("documents-tag-check", format_sum(&owed.in_doubt)),
        ("documents-tab-older", format_sum(&owed.earlier)),
        ("documents-tag-credit", format_sum(&owed.credit)),
    ])?;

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
    let amounts = sum
        .amounts
        .iter()
        .map(|part| format_money(&part.amount, &part.currency))
        .join(", ");
    if amounts.is_empty() {
        return count;
    }
    format!("{amounts} ({count})")
}
