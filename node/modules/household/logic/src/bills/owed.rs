//! What the person owes in all, and their answers about earlier bills and collected statements.
//!
//! Every screen and the command line take their totals from [`sum_up`], so that they agree.

use std::collections::{BTreeMap, BTreeSet};

use allod_api::{
    BillState, CollectedStatementJson, DocumentJson, OwedAmountJson, OwedJson, OwedSumJson, Text,
    invoice::format_with_cents,
};
use allod_handlers::server::{Api, Reply};
use itertools::Itertools;
use rust_decimal::Decimal;

use super::{
    earlier_answers::EarlierAnswers,
    listing::{ListedDocument, Listing},
};
use crate::collected_statements::statement_id;

/// Records that all earlier bills are paid, or that all are due. The opposite holds for those whose
/// id or path is in `except`.
pub async fn answer_earlier(
    api: &Api,
    bills: &[ListedDocument],
    are_paid: bool,
    except: &[String],
) -> Reply<()> {
    let except: BTreeSet<&str> = except
        .iter()
        .filter_map(|path| path.rsplit('/').next())
        .collect();
    let mut answers = Vec::new();
    for bill in bills {
        if bill.json.state == BillState::Earlier {
            let is_exception = bill
                .documents
                .iter()
                .any(|document| except.contains(&*document.id));
            // The answer is about the newest document, so that one that comes later still counts.
            let newest = bill.documents.last().unwrap_or(&bill.document);
            answers.push((newest.id.clone(), are_paid != is_exception));
        }
    }

    let change = move |row: &mut EarlierAnswers| {
        for (id, is_paid) in answers {
            row.record(&id, is_paid);
        }
    };
    api.change_row(change).await.map(drop)
}

/// Sums up what is left of the listed bills.
pub fn sum_up(listing: &Listing) -> OwedJson {
    let bills = || listing.documents.iter().map(|listed| &listed.json);
    let owed = || bills().filter(|bill| bill.is_owed() && !bill.direct_debit);
    let automatic = bills().filter(|bill| bill.is_owed() && bill.direct_debit);
    let with_state = |state: BillState| bills().filter(move |bill| bill.state == state);

    let statements = listing
        .documents
        .iter()
        .flat_map(|listed| &listed.awaited_statements)
        .counts();
    let statements = statements.into_iter().sorted();
    let statements = statements.map(|(name, bill_count)| CollectedStatementJson {
        id: statement_id(name),
        name: name.clone(),
        bills: bill_count as u64,
    });

    let credits = with_state(BillState::Credit).filter(|bill| !bill.in_doubt);
    OwedJson {
        total: sum_to_pay(owed()),
        overdue: sum_to_pay(owed().filter(|bill| bill.overdue)),
        later: sum_bills(owed().filter(|bill| bill.later.is_some()), later_of),
        by_debit: sum_bills(automatic, |bill| left_of(bill) + later_of(bill)),
        in_doubt: sum_to_pay(with_state(BillState::Due).filter(|bill| bill.in_doubt)),
        earlier: sum_to_pay(with_state(BillState::Earlier)),
        credit: sum_bills(credits, |bill| -left_of(bill)),
        statements_begin: listing.statements_begin.map(|day| day.to_string()),
        as_of: listing.statements_end.map(|day| day.to_string()),
        awaiting_statement: sum_to_pay(owed().filter(|bill| bill.awaits_statement)),
        statements: statements.collect(),
    }
}

/// Counts bills, and adds up in each currency what is left to pay.
pub fn sum_to_pay<'b>(bills: impl Iterator<Item = &'b DocumentJson>) -> OwedSumJson {
    sum_bills(bills, left_of)
}

/// Counts bills, and adds up in each currency their amounts that are positive.
fn sum_bills<'b>(
    bills: impl Iterator<Item = &'b DocumentJson>,
    amount_of: impl Fn(&DocumentJson) -> Decimal,
) -> OwedSumJson {
    let amounts = bills
        .map(|bill| (bill.currency.as_text(), amount_of(bill)))
        .collect_vec();
    OwedSumJson {
        count: amounts.len() as u64,
        amounts: sum_by_currency(amounts.into_iter()),
    }
}

/// Adds up the positive amounts in each currency.
pub fn sum_by_currency<'c>(
    amounts: impl Iterator<Item = (&'c str, Decimal)>,
) -> Vec<OwedAmountJson> {
    let mut sums = BTreeMap::<&str, Decimal>::new();
    for (currency, amount) in amounts.filter(|(_, amount)| *amount > Decimal::ZERO) {
        let sum = sums.entry(currency).or_default();
        *sum = sum.saturating_add(amount);
    }

    let describe = |(currency, sum): (&str, Decimal)| OwedAmountJson {
        amount: format_with_cents(sum),
        currency: currency.to_owned(),
    };
    sums.into_iter().map(describe).collect()
}

fn left_of(bill: &DocumentJson) -> Decimal {
    parse_or_zero(bill.left.as_deref())
}

fn later_of(bill: &DocumentJson) -> Decimal {
    parse_or_zero(bill.later.as_deref())
}

fn parse_or_zero(amount: Option<&str>) -> Decimal {
    amount.unwrap_or_default().parse().unwrap_or_default()
}
