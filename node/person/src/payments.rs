//! The handler that lists the payments behind a figure.

use std::{
    cmp::Reverse,
    collections::{BTreeSet, HashSet},
};

use allod_api::{
    ID_PREFIX, ListPayments, NO_CURRENCY, PAYMENT_PREFIX, PaymentJson, PaymentsJson,
    PaymentsTotalJson,
};
use allod_app::{
    books::books,
    index::with_index,
    server::{Api, Reply, Routes, bad_parameter, parse_page},
};
use allod_core::failure::NodeRefusal;
use allod_finance::{
    Books,
    sums::{Filter, Flow, GroupBy, INCOME, Line, PeriodLength, REFUNDS, Total, categories},
};
use allod_formats::import::mail;
use allod_messages::insights::decimal_text;
use allod_protocol::model::refusal::Code;
use allod_search::Index;
use itertools::Itertools;

use crate::{
    companies::register::Register,
    excerpt,
    insights::{contracts::label_of, routes::days},
};

pub fn routes() -> Routes {
    routes!("insights", [list_payments])
}

async fn list_payments(api: Api, mut request: ListPayments) -> Reply<PaymentsJson> {
    let limit = parse_page(request.limit, None)?.limit;
    let skip = request.after.unwrap_or(0);
    let books = books(&api).await?;
    let records = std::mem::take(&mut request.record);
    let filter = filter(&api, &books, request).await?;
    let list = move |index: &mut Index| {
        let (mut lines, mut totals) = if records.is_empty() {
            (
                books.lines(&filter, skip, limit + 1),
                books.totals(&filter, PeriodLength::Whole, GroupBy::Nothing),
            )
        } else {
            let ids: HashSet<&str> = records
                .iter()
                .filter_map(|record| record.strip_prefix(PAYMENT_PREFIX))
                .collect();
            (
                books
                    .lines_of_records(&ids, &filter.days)
                    .into_iter()
                    .skip(skip)
                    .collect(),
                Vec::new(),
            )
        };
        let next = (lines.len() > limit).then(|| (skip + limit).to_string());
        lines.truncate(limit);
        totals.sort_by_key(|total| Reverse(total.count));

        PaymentsJson {
            items: lines.iter().map(|line| payment_json(line, index)).collect(),
            next,
            totals: totals.iter().map(total_json).collect(),
            payees: filter.payees.into_iter().flatten().collect(),
        }
    };
    with_index(&api, list).await
}

async fn filter(api: &Api, books: &Books, request: ListPayments) -> Reply<Filter> {
    let category = request.category;
    if let Some(name) = category
        .as_ref()
        .filter(|name| categories().all(|known| known != *name))
    {
        return Err(NodeRefusal::NoPaymentCategory {
            name: excerpt(name),
            known: categories().join(", "),
        }
        .into());
    }

    let currency = request.currency.map(|code| {
        if code == NO_CURRENCY {
            String::new()
        } else {
            code
        }
    });
    let payees = match (request.company, request.payee) {
        (None, None) => None,
        (Some(who), None) => Some(some(of_company(api, books, &who).await?, who)?),
        (None, Some(name)) => Some(some(books.find_payees(&name), name)?),
        (Some(_), Some(_)) => return Err(bad_parameter("payee", "does not go with company")),
    };
    let flow = category
        .as_deref()
        .map_or(Flow::Spending, Flow::for_category);

    let filter = Filter {
        flow,
        days: days(request.since, request.until)?,
        category,
        payees,
        currency,
        payment_indexes: None,
    };

    let Some(id) = request.contract else {
        return Ok(filter);
    };

    if filter.payees.is_some() {
        return Err(bad_parameter(
            "contract",
            "does not go with company or payee",
        ));
    }

    let is_named = |place: &usize| {
        books
            .payments
            .get(*place)
            .is_some_and(|payment| *payment.record == *id.as_str())
    };

    // A correction may have ended the contract, which then has no payments.
    let contract = books
        .contracts
        .iter()
        .find(|contract| contract.payments.iter().any(is_named));
    Ok(Filter {
        payees: contract.map(|contract| BTreeSet::from([contract.name.clone()])),
        payment_indexes: Some(
            contract
                .map(|contract| contract.payments.clone())
                .unwrap_or_default(),
        ),
        ..filter
    })
}

fn some(payees: BTreeSet<String>, name: String) -> Reply<BTreeSet<String>> {
    if payees.is_empty() {
        Err(NodeRefusal::NeverPaid { name }.into())
    } else {
        Ok(payees)
    }
}

/// The payees that the register joins under this company. A name that it does not know may still be
/// a payee's.
async fn of_company(api: &Api, books: &Books, who: &str) -> Reply<BTreeSet<String>> {
    let found = if who.starts_with(ID_PREFIX) {
        Register::find_any(api, who).await
    } else {
        Register::find(api, who).await
    };
    match found {
        Ok(entry) => Ok(books
            .payees()
            .filter(|name| entry.keys.contains(&mail::name_key(name)))
            .map(Into::into)
            .collect()),
        Err(failure) if failure.code == Code::NotFound => Ok(books.find_payees(who)),
        Err(failure) => Err(failure),
    }
}

fn payment_json(
    Line {
        payment,
        category,
        amount,
    }: &Line<'_>,
    index: &Index,
) -> PaymentJson {
    let record = payment.path();
    PaymentJson {
        label: label_of(index, &record),
        record,
        date: payment.day.to_string(),
        amount: decimal_text(*amount),
        currency: payment.currency.to_string(),
        payee: payment.payee.as_ref().map(|payee| payee.name.clone()),
        category: (*category).to_owned(),
        guessed: payment.is_guessed,
        credit: amount.is_sign_negative() || [INCOME, REFUNDS].contains(category),
    }
}

fn total_json(
    &Total {
        amount,
        currency,
        count,
        refunds,
        ..
    }: &Total<'_>,
) -> PaymentsTotalJson {
    PaymentsTotalJson {
        amount: decimal_text(amount),
        currency: currency.to_owned(),
        count,
        refunds,
    }
}
