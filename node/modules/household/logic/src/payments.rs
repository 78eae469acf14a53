//! The handler that lists the payments behind a figure.

use std::{
    cmp::Reverse,
    collections::{BTreeSet, HashSet},
};

use allod_api::{
    ID_PREFIX, ListPayments, NO_CURRENCY, PAYMENT_PREFIX, PaymentJson, PaymentsJson,
    PaymentsTotalJson,
};
use allod_finance::{
    Books,
    sums::{Filter, Flow, GroupBy, INCOME, Line, PeriodLength, REFUNDS, Total, categories},
};
use allod_handlers::{
    index::with_index,
    server::{Api, Reply, Routes, bad_parameter, parse_page},
};
use allod_household_wording::insights::decimal_text;
use allod_protocol::model::refusal::Code;
use allod_runtime::failure::NodeRefusal;
use allod_search::{Index, NumberSearch};
use allod_text::sender_names::name_key;
use itertools::Itertools;

use crate::{
    collected_statements::believed_books,
    companies::register::Register,
    excerpt,
    insights::{contracts::bank_label, routes::parse_day_range},
};

pub fn routes() -> Routes {
    routes!("insights", [list_payments])
}

/// Lists one page of the payments that pass the request's filter, with their totals. A request that
/// names records gets only those, and no totals.
async fn list_payments(api: Api, mut request: ListPayments) -> Reply<PaymentsJson> {
    let limit = parse_page(request.limit, None)?.limit;
    let skip = request.after.unwrap_or(0);
    let books = believed_books(&api).await?;
    let records = std::mem::take(&mut request.record);
    let filter = build_filter(&api, &books, request).await?;

    with_index(&api, move |index| {
        // One line beyond the limit shows that there is another page.
        let mut lines = if records.is_empty() {
            books.lines(&filter, skip, limit + 1)
        } else {
            lines_of_paths(&books, &records, &filter, skip)
        };
        let next = (lines.len() > limit).then(|| (skip + limit).to_string());
        lines.truncate(limit);

        let totals = if records.is_empty() {
            totals_by_currency(&books, &filter)
        } else {
            Vec::new()
        };
        PaymentsJson {
            items: lines.iter().map(|line| payment_json(line, index)).collect(),
            next,
            totals,
            payees: filter.payees.into_iter().flatten().collect(),
        }
    })
    .await
}

/// The payments with these record paths on the filter's days, after the first `skip`.
fn lines_of_paths<'b>(
    books: &'b Books,
    paths: &[String],
    filter: &Filter,
    skip: usize,
) -> Vec<Line<'b>> {
    let ids: HashSet<&str> = paths
        .iter()
        .filter_map(|path| path.strip_prefix(PAYMENT_PREFIX))
        .collect();
    let lines = books.lines_of_records(&ids, &filter.days);
    lines.into_iter().skip(skip).collect()
}

/// Sums the payments that pass a filter. The currency with the most payments comes first.
fn totals_by_currency(books: &Books, filter: &Filter) -> Vec<PaymentsTotalJson> {
    let mut totals = books.totals(filter, PeriodLength::Whole, GroupBy::Nothing);
    totals.sort_by_key(|total| Reverse(total.count));
    totals.iter().map(total_json).collect()
}

/// Validates a request's parameters, and turns them into a filter.
async fn build_filter(api: &Api, books: &Books, request: ListPayments) -> Reply<Filter> {
    let flow = match &request.category {
        Some(category) => {
            require_known_category(category)?;
            Flow::for_category(category)
        }
        None => Flow::Spending,
    };
    let searched = match (request.company, request.payee) {
        (None, None) => None,
        (Some(who), None) => Some((find_company_payees(api, books, &who).await?, who)),
        (None, Some(name)) => Some((books.find_payees(&name), name)),
        (Some(_), Some(_)) => return Err(bad_parameter("payee", "does not go with company")),
    };
    let (payees, payment_indexes) = match searched {
        None => (None, None),
        Some((payees, text)) if payees.is_empty() => (
            Some(payees),
            Some(require_payments_of_amount(books, flow, text)?),
        ),
        Some((payees, _)) => (Some(payees), None),
    };
    let currency = match request.currency {
        Some(code) if code == NO_CURRENCY => Some(String::new()),
        other => other,
    };

    let filter = Filter {
        flow,
        days: parse_day_range(request.since, request.until)?,
        category: request.category,
        payees,
        currency,
        payment_indexes,
    };
    match request.contract {
        Some(payment_id) => restrict_to_contract(filter, books, &payment_id),
        None => Ok(filter),
    }
}

fn require_known_category(name: &str) -> Reply<()> {
    if categories().any(|known| known == name) {
        return Ok(());
    }
    Err(NodeRefusal::NoPaymentCategory {
        name: excerpt(name),
        known: categories().join(", "),
    }
    .into())
}

/// Narrows a filter to the contract that has the payment with this id.
fn restrict_to_contract(mut filter: Filter, books: &Books, payment_id: &str) -> Reply<Filter> {
    if filter.payees.is_some() {
        return Err(bad_parameter(
            "contract",
            "does not go with company or payee",
        ));
    }

    let has_id = |index: &usize| &*books.payments[*index].record == payment_id;
    let mut contracts = books.contracts.iter();
    match contracts.find(|contract| contract.payments.iter().any(has_id)) {
        Some(contract) => {
            filter.payees = Some(BTreeSet::from([contract.name.clone()]));
            filter.payment_indexes = Some(contract.payments.clone());
        }
        // A correction may have ended the contract, which then has no payments.
        None => filter.payment_indexes = Some(Vec::new()),
    }
    Ok(filter)
}

/// Reads a search that names no payee as an amount. Returns the indexes of the spending of that amount,
/// and refuses the search if there is none.
fn require_payments_of_amount(books: &Books, flow: Flow, text: String) -> Reply<Vec<usize>> {
    let indexes = match NumberSearch::parse(&text) {
        Some(number) if flow == Flow::Spending && number.other_words().is_empty() => books
            .payments
            .iter()
            .positions(|payment| number.is_in(&payment.amount.to_string()))
            .collect(),
        _ => Vec::new(),
    };
    if indexes.is_empty() {
        return Err(NodeRefusal::NeverPaid { name: text }.into());
    }
    Ok(indexes)
}

/// Finds the payees that the register joins under this company. A name that it does not know may
/// still be a payee's.
async fn find_company_payees(api: &Api, books: &Books, who: &str) -> Reply<BTreeSet<String>> {
    let found = if who.starts_with(ID_PREFIX) {
        Register::find_including_hidden(api, who).await
    } else {
        Register::find_entry(api, who).await
    };

    match found {
        Ok(entry) => Ok(books
            .payees()
            .filter(|name| entry.keys.contains(&name_key(name)))
            .map(Into::into)
            .collect()),
        Err(failure) if failure.code == Code::NotFound => Ok(books.find_payees(who)),
        Err(failure) => Err(failure),
    }
}

fn payment_json(line: &Line<'_>, index: &Index) -> PaymentJson {
    let payment = line.payment;
    let record = payment.path();
    PaymentJson {
        label: bank_label(index, &record),
        record,
        date: payment.day.to_string(),
        amount: decimal_text(line.amount),
        currency: payment.currency.to_string(),
        payee: payment.payee.as_ref().map(|payee| payee.name.clone()),
        category: line.category.to_owned(),
        guessed: payment.is_guessed,
        credit: line.amount.is_sign_negative() || [INCOME, REFUNDS].contains(&line.category),
    }
}

fn total_json(total: &Total<'_>) -> PaymentsTotalJson {
    PaymentsTotalJson {
        amount: decimal_text(total.amount),
        currency: total.currency.to_owned(),
        count: total.count,
        refunds: total.refunds,
    }
}
