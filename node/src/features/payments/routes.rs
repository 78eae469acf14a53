//! The route that lists the payments behind a figure (`/v1/payments`).

use std::collections::{BTreeSet, HashSet};

use allod_core::{
    failure::{Failure, NodeRefusal},
    finance::{
        Books,
        sums::{Filter, Flow, Group, INCOME, Line, NOT_SPENT, REFUNDS, Step, Total},
    },
    index::Index,
};
use allod_formats::{import::mail, payee::category};
use allod_protocol::model::refusal::Code;
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{Api, Parameters, Reply, Routes, bad_parameter, routes},
    features::{
        companies::register::Register,
        insights::{
            figures::label,
            period::NO_CURRENCY,
            routes::{days, written},
        },
        records::search::{books, with_index},
    },
};

/// What the path of each payment's record begins with.
pub(super) const KIND: &str = "transaction/";

pub fn routes() -> Routes {
    routes!("insights", [list_payments])
}

/// One payment, refund or credit.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PaymentJson {
    pub record: String,
    pub date: String,
    /// What it adds to the figure. Among spending, a payment is positive and a refund is negative.
    pub amount: String,
    /// Empty where the file names none.
    pub currency: String,
    /// Who got or sent the money. Cash and cheques have none.
    pub payee: Option<String>,
    pub category: String,
    /// False once the person has set the category.
    pub guessed: bool,
    /// The money came in.
    pub credit: bool,
    /// The bank's own text.
    pub label: String,
}

/// The sum of all pages in one currency.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PaymentsTotalJson {
    pub amount: String,
    pub currency: String,
    /// The lines that were added.
    pub count: u64,
    /// The lines that were taken off.
    pub refunds: u64,
}

/// A page of payments.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct PaymentsJson {
    pub items: Vec<PaymentJson>,
    /// Give it as `after` to read on; absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
    /// One for each currency, the most used first. There are none with `record`.
    pub totals: Vec<PaymentsTotalJson>,
    /// The names that `company` or `payee` stood for.
    pub payees: Vec<String>,
}

/// Every category that can be asked for, those of spending first.
pub fn categories() -> impl Iterator<Item = &'static str> {
    category::ALL.into_iter().chain([category::TRANSFERS, category::CARD, category::OTHER]).chain(NOT_SPENT)
}

/// The payments behind a figure, newest first. Without a category, these are all spending and its refunds.
#[utoipa::path(get, path = "/v1/payments", responses((status = 200, body = PaymentsJson)),
    params(
        ("company" = Option<String>, Query, description = "A company of the register, or else as `payee`"),
        ("payee" = Option<String>, Query, description = "A payee's name, or words of it"),
        ("contract" = Option<String>, Query, description = "Only the contract that has the payment with this id"),
        ("category" = Option<String>, Query,
            description = "A category of spending, or `income`, `refunds`, `own`, `repaid` or `future`"),
        ("currency" = Option<String>, Query, description = "Such as `EUR`, or `none` where the file names none"),
        ("since" = Option<String>, Query, description = "The first day"),
        ("until" = Option<String>, Query, description = "The last day"),
        ("record" = Option<Vec<String>>, Query, description = "Only these records, whatever they count as"),
        ("limit" = Option<usize>, Query), ("after" = Option<usize>, Query)))]
async fn list_payments(api: Api, parameters: Parameters) -> Reply<PaymentsJson> {
    let (limit, skip) = (parameters.page()?.limit, parameters.read::<usize>("after", "a cursor")?.unwrap_or(0));
    let books = books(&api).await?;
    let (filter, records) = (filter(&api, &books, &parameters).await?, parameters.all("record"));
    let list = move |index: &mut Index| {
        let (mut lines, mut totals) = if records.is_empty() {
            (books.lines(&filter, skip, limit + 1), books.totals(&filter, Step::Whole, Group::Nothing))
        } else {
            let ids: HashSet<&str> = records.iter().filter_map(|record| record.strip_prefix(KIND)).collect();
            (books.lines_of(&ids, &filter.days).into_iter().skip(skip).collect(), Vec::new())
        };
        let next = (lines.len() > limit).then(|| (skip + limit).to_string());
        lines.truncate(limit);
        totals.sort_by_key(|total| std::cmp::Reverse(total.count));
        Ok(PaymentsJson {
            items: lines.iter().map(|line| PaymentJson::of(line, index)).collect(),
            next,
            totals: totals.iter().map(Into::into).collect(),
            payees: filter.payees.into_iter().flatten().collect(),
        })
    };
    Ok(Json(with_index(&api, list).await?))
}

async fn filter(api: &Api, books: &Books, parameters: &Parameters) -> Result<Filter, Failure> {
    let category = parameters.one("category")?;
    if let Some(name) = category.as_ref().filter(|name| categories().all(|known| known != *name)) {
        let (name, known) = (name.chars().take(64).collect(), Vec::from_iter(categories()).join(", "));
        return Err(NodeRefusal::NoPaymentCategory { name, known }.into());
    }
    let currency = parameters.one("currency")?.map(|code| if code == NO_CURRENCY { String::new() } else { code });
    let payees = match (parameters.one("company")?, parameters.one("payee")?) {
        (None, None) => None,
        (Some(who), None) => Some(some(of_company(api, books, &who).await?, who)?),
        (None, Some(name)) => Some(some(books.payees_named(&name), name)?),
        (Some(_), Some(_)) => return Err(bad_parameter("payee", "does not go with company")),
    };
    let flow = category.as_deref().map_or(Flow::Spending, Flow::of);
    let filter = Filter { flow, days: days(parameters)?, category, payees, currency, only: None };
    let Some(id) = parameters.one("contract")? else { return Ok(filter) };
    if filter.payees.is_some() {
        return Err(bad_parameter("contract", "does not go with company or payee"));
    }
    let is_named = |place: &usize| books.payments.get(*place).is_some_and(|payment| *payment.record == *id.as_str());
    // A correction may have ended the contract, which then has no payments.
    let contract = books.contracts.iter().find(|contract| contract.payments.iter().any(is_named));
    Ok(Filter {
        payees: contract.map(|contract| BTreeSet::from([contract.name.clone()])),
        only: Some(contract.map(|contract| contract.payments.clone()).unwrap_or_default()),
        ..filter
    })
}

fn some(payees: BTreeSet<String>, name: String) -> Result<BTreeSet<String>, Failure> {
    if payees.is_empty() { Err(NodeRefusal::NeverPaid { name }.into()) } else { Ok(payees) }
}

/// The payees that the register joins under this company. A name that it does not know may still be a payee's.
async fn of_company(api: &Api, books: &Books, who: &str) -> Result<BTreeSet<String>, Failure> {
    match Register::find(api, who).await {
        Ok(entry) => Ok(books.payees().filter(|name| entry.keys.contains(&mail::key(name))).map(Into::into).collect()),
        Err(failure) if failure.code == Code::NotFound => Ok(books.payees_named(who)),
        Err(failure) => Err(failure),
    }
}

impl PaymentJson {
    fn of(Line { payment, category, amount }: &Line<'_>, index: &Index) -> Self {
        let record = format!("{KIND}{}", payment.record);
        let texts = ["counterparty", "description"].map(|field| index.text(&record, field).unwrap_or_default());
        Self {
            label: label(texts),
            record,
            date: payment.day.to_string(),
            amount: written(*amount),
            currency: payment.currency.to_string(),
            payee: payment.payee.as_ref().map(|payee| payee.name.clone()),
            category: (*category).to_owned(),
            guessed: payment.is_guessed,
            credit: amount.is_sign_negative() || [INCOME, REFUNDS].contains(category),
        }
    }
}

impl From<&Total<'_>> for PaymentsTotalJson {
    fn from(&Total { amount, currency, count, refunds, .. }: &Total<'_>) -> Self {
        Self { amount: written(amount), currency: currency.to_owned(), count, refunds }
    }
}
