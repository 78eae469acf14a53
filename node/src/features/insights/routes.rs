//! Routes for SQL queries (`/v1/query`) and sums (`/v1/insights`).
//!
//! Amounts are decimal strings, and days are dates.

use std::{cmp::Reverse, collections::BTreeMap, num::NonZeroUsize, ops::RangeInclusive, sync::Arc, time::Duration};

use allod_core::{
    failure::{Failure, NodeRefusal},
    finance::{
        Books,
        contracts::{Contract, Rhythm},
        readings::Usage,
        sums::{Filter, Flow, Group, INCOME, REFUNDS, Step, Total},
    },
};
use axum::Json;
use clap::ValueEnum;
use jiff::civil::Date;
use rusqlite::ErrorCode;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    cancelled::{self, CancelledJson},
    health::{self, AVERAGED, Mean},
};
use crate::{
    api::{Api, Body, Items, Parameters, Reply, Routes, bad_parameter, internal, routes},
    features::records::search::{self, with_index},
};

/// The value of `of` for payments that are not spending.
pub const LEFT_OUT: &str = "left-out";

const QUERY_WITHIN: Duration = Duration::from_secs(20);

pub fn routes() -> Routes {
    routes!("insights", [run_query, insights_sums, insights_contracts, insights_overview])
}

/// What `POST /v1/query` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct QueryRequest {
    sql: String,
    #[schema(value_type = Option<usize>, minimum = 1)]
    #[serde(default, deserialize_with = "allod_formats::json::integer")]
    limit: Option<NonZeroUsize>,
    after: Option<String>,
}

/// A row: its values by column.
#[derive(Serialize, ToSchema)]
#[schema(value_type = Object)]
pub struct QueryRowJson(serde_json::Value);

/// One `SELECT` over all own records: a table a kind, a column a field.
#[utoipa::path(post, path = "/v1/query", request_body = QueryRequest,
    responses((status = 200, body = Items<QueryRowJson>)))]
async fn run_query(api: Api, Body(request): Body<QueryRequest>) -> Reply<Items<QueryRowJson>> {
    let QueryRequest { sql, limit, after } = request;
    let skip = after.map_or(Ok(0), |after| after.parse()).map_err(|_| bad_parameter("after", "is not a cursor"))?;
    let query = with_index(&api, move |index| index.query(&sql)).await?;
    let stopping = api.stopping();
    let must_end = move || *stopping.borrow();
    let limit = limit.map_or(usize::MAX, NonZeroUsize::get);
    let run = tokio::task::spawn_blocking(move || query.run(skip, limit, QUERY_WITHIN, must_end));
    let refuse =
        |error: rusqlite::Error| if *api.stopping().borrow() { NodeRefusal::Stopping {} } else { refusal(error) };
    let (rows, has_more) = run.await.map_err(|_| internal("query"))?.map_err(refuse)?;
    let next = has_more.then(|| (skip + rows.len()).to_string());
    Ok(Json(Items { items: rows.into_iter().map(QueryRowJson).collect(), next }))
}

fn refusal(error: rusqlite::Error) -> NodeRefusal {
    use rusqlite::Error::{InvalidQuery, MultipleStatement, SqlInputError};
    match (error.sqlite_error_code(), error) {
        (Some(ErrorCode::AuthorizationForStatementDenied), _) | (_, InvalidQuery | MultipleStatement) => {
            NodeRefusal::QueryOnlyReads {}
        }
        (Some(ErrorCode::OperationInterrupted | ErrorCode::TooBig), _) => NodeRefusal::QueryTooLarge {},
        (_, SqlInputError { msg, .. }) => NodeRefusal::BadQuery { why: msg },
        (_, other) => NodeRefusal::BadQuery { why: other.to_string() },
    }
}

/// The length of a period.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum By {
    Day,
    Month,
    Year,
}

impl By {
    pub const fn word(self) -> &'static str {
        match self {
            Self::Day => "day",
            Self::Month => "month",
            Self::Year => "year",
        }
    }
}

/// The sum of one period, unit and group.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SumJson {
    /// The first day.
    pub from: String,
    /// The last day.
    pub to: String,
    /// Of spending: what was paid less what came back, which may be less than zero.
    pub value: String,
    /// A currency or a measure; empty where the file names none.
    pub unit: String,
    /// The category, the company, or what was measured.
    pub group: String,
    /// Payments, not counting refunds, or days with a reading.
    pub count: u64,
}

async fn books(api: &Api) -> Result<Arc<Books>, Failure> {
    search::books(api).await
}

pub fn written(amount: Decimal) -> String {
    amount.normalize().to_string()
}

impl SumJson {
    /// A sum of payments, with its period cut to the days that were asked for.
    fn of(total: &Total<'_>, days: &RangeInclusive<Date>) -> Self {
        Self {
            from: total.period.0.max(*days.start()).to_string(),
            to: total.period.1.min(*days.end()).to_string(),
            value: written(total.amount),
            unit: total.currency.to_owned(),
            group: total.group.to_owned(),
            count: total.count,
        }
    }
}

/// Reads `since` and `until`. Without them, the days are all that a payment can have.
pub fn days(parameters: &Parameters) -> Result<RangeInclusive<Date>, Failure> {
    let day = |name| parameters.one(name)?.map_or(Ok(None), |_| parameters.read::<Date>(name, "a date"));
    Ok(day("since")?.unwrap_or(Date::ZERO)..=day("until")?.unwrap_or(Date::MAX))
}

/// What was spent, earned or used, oldest first.
#[utoipa::path(get, path = "/v1/insights", responses((status = 200, body = Items<SumJson>)),
    params(
        ("of" = Option<String>, Query, description = "`spend` (the default), `income`, `energy`, `steps`, a company's \
            name, `sleep`, `weight` or `pulse` for the mean of a period's days, \
            or `left-out` for what is guessed to be no spending, in the groups `refunds`, `own`, `repaid` and \
            `future`"),
        ("payee" = Option<String>, Query,
            description = "A company's name, in place of `of`. It is never read as one of the words above"),
        ("by" = Option<String>, Query, description = "`day`, `month` (the default), `year`, or `whole` for one period"),
        ("group" = Option<String>, Query, description = "For money: `category`, `payee` or `none`. The default is \
            `payee` for income and for a company, else `category`"),
        ("largest" = Option<usize>, Query,
            description = "Only so many groups of each period and unit, the largest first"),
        ("since" = Option<String>, Query, description = "The first day"),
        ("until" = Option<String>, Query, description = "The last day")))]
async fn insights_sums(api: Api, parameters: Parameters) -> Reply<Items<SumJson>> {
    let (of, is_name) = match (parameters.one("of")?, parameters.one("payee")?) {
        (of, None) => (of.unwrap_or_else(|| "spend".to_owned()), false),
        (None, Some(name)) => (name, true),
        (Some(_), Some(_)) => return Err(bad_parameter("payee", "does not go with of").into()),
    };
    let steps = [("day", Step::Day), ("month", Step::Month), ("year", Step::Year), ("whole", Step::Whole)];
    let groups = [("category", Group::Category), ("payee", Group::Payee), ("none", Group::Nothing)];
    let (step, group) = (parameters.word("by", &steps)?.unwrap_or(Step::Month), parameters.word("group", &groups)?);
    let (days, largest) = (days(&parameters)?, parameters.read::<usize>("largest", "a number")?);
    if !is_name && AVERAGED.contains(&of.as_str()) {
        let sum = |Mean { period, group, unit, value, days: count }| {
            SumJson::of(&Total { period, currency: unit, group, amount: value, count, refunds: 0 }, &days)
        };
        return Ok(Json(Items::all(
            health::means(&api, &of, days.clone(), step).await?.into_iter().map(sum).collect(),
        )));
    }
    let (books, all) = (books(&api).await?, |flow| Filter::of(flow, days.clone()));
    let mut totals = match (is_name, of.as_str()) {
        (false, "spend") => books.totals(&all(Flow::Spending), step, group.unwrap_or(Group::Category)),
        (false, INCOME) => books.totals(&all(Flow::Income), step, group.unwrap_or(Group::Payee)),
        (false, LEFT_OUT) => books.totals(&all(Flow::LeftOut), step, group.unwrap_or(Group::Category)),
        (false, "energy" | "steps") => measured(&books, of == "steps", &days, step),
        (_, name) => {
            let filter = Filter { payees: Some(books.payees_named(name)), ..all(Flow::Spending) };
            if books.lines(&Filter { days: Date::MIN..=Date::MAX, ..filter.clone() }, 0, 1).is_empty() {
                return Err(NodeRefusal::NeverPaid { name: of }.into());
            }
            books.totals(&filter, step, group.unwrap_or(Group::Payee))
        }
    };
    if largest.is_some() {
        totals.sort_by_key(|total| (total.period, total.currency, Reverse(total.amount)));
    }
    let alike = totals.chunk_by(|one, other| (one.period, one.currency) == (other.period, other.currency));
    let items = alike.flat_map(|alike| alike.iter().take(largest.unwrap_or(usize::MAX)));
    Ok(Json(Items { items: items.map(|total| SumJson::of(total, &days)).collect(), next: None }))
}

/// The sums of steps, or else of all meters. Their unit stands in place of a currency.
fn measured<'b>(books: &'b Books, of_steps: bool, days: &RangeInclusive<Date>, step: Step) -> Vec<Total<'b>> {
    let mut sums: BTreeMap<_, (Decimal, u64)> = BTreeMap::new();
    for usage in books.usage.iter().filter(|usage| (usage.group == "steps") == of_steps) {
        for (day, amount) in usage.days.iter().filter(|(day, _)| days.contains(day)) {
            let (sum, count) = sums.entry((step.around(*day), usage.unit.as_str(), usage.group.as_str())).or_default();
            (*sum, *count) = (*sum + amount, *count + 1);
        }
    }
    let total =
        |((period, currency, group), (amount, count))| Total { period, currency, group, amount, count, refunds: 0 };
    sums.into_iter().map(total).collect()
}

/// Payments that will probably come again.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ContractJson {
    /// The day of the last payment.
    pub from: String,
    /// The day on which the next one is expected.
    pub to: String,
    /// The last payment.
    pub value: String,
    pub unit: String,
    /// The company.
    pub group: String,
    /// Such as `energy` or `other`, guessed from the payments' labels.
    pub category: String,
    /// Months between two payments, or 0 if it is paid by the week.
    pub months: u8,
    /// Weeks between two payments, or 0 if it is paid by the month.
    pub weeks: u8,
    /// The payments in a year, such as 13 for four weeks, or 11 if one month is always left out.
    pub per_year: u8,
    /// The price before, if it went up when it last changed.
    pub before: Option<String>,
    /// The first day of the higher price.
    pub since: Option<String>,
    /// The id of its last payment, which `/v1/payments` takes as `contract`.
    pub record: String,
    /// The number of its payments in the last three years.
    pub count: u64,
    /// The bank's text of its last payment, if the company has several contracts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// The cancellation that ends it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cancelled: Option<CancelledJson>,
}

impl From<&Contract> for ContractJson {
    fn from(contract: &Contract) -> Self {
        let (before, since) = contract.rise.map(|(before, since)| (written(before), since.to_string())).unzip();
        let (months, weeks) = match contract.rhythm {
            Rhythm::Months(months) => (months, 0),
            Rhythm::Weeks(weeks) => (0, weeks),
        };
        Self {
            from: contract.last.to_string(),
            to: contract.next.to_string(),
            value: written(contract.price),
            unit: contract.currency.clone(),
            group: contract.name.clone(),
            category: contract.category.to_owned(),
            months,
            weeks,
            per_year: contract.per_year,
            before,
            since,
            record: String::new(),
            count: contract.payments.len() as u64,
            label: None,
            cancelled: None,
        }
    }
}

/// The contracts that the payments show, the next to renew first.
#[utoipa::path(get, path = "/v1/insights/contracts", responses((status = 200, body = Items<ContractJson>)))]
async fn insights_contracts(api: Api) -> Reply<Items<ContractJson>> {
    Ok(Json(Items::all(cancelled::contracts(&api, &*books(&api).await?).await?.0)))
}

/// The latest figures.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct InsightsJson {
    /// The seven days up to the last payment or refund, for each currency. The group is who got most, if known.
    pub week: Vec<SumJson>,
    /// The refunds that were taken off in these days, for each currency.
    pub refunded: Vec<SumJson>,
    /// Records that are in no sum because there were too many meters, units or currencies.
    pub skipped: u64,
    pub contracts: Vec<ContractJson>,
    /// All cancellations, also of contracts whose payments have stopped.
    pub cancelled: Vec<CancelledJson>,
    pub meters: Vec<MeterJson>,
}

/// One thing that is measured, in its latest year against the year before. Only days that both years have are compared.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct MeterJson {
    pub group: String,
    pub unit: String,
    /// The day of the last reading.
    pub last: String,
    pub days: u64,
    pub value: String,
    pub before: String,
    pub sources: Vec<MeterSourceJson>,
}

/// A file or a company that readings came from.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct MeterSourceJson {
    pub source: String,
    pub from: String,
    pub to: String,
}

fn compared(usage: &Usage) -> Option<MeterJson> {
    let last = *usage.days.last_key_value()?.0;
    let (mut days, mut value, mut before) = (0, Decimal::ZERO, Decimal::ZERO);
    for (day, amount) in usage.days.range(last.first_of_year()..) {
        if let Some(earlier) =
            Date::new(day.year() - 1, day.month(), day.day()).ok().and_then(|day| usage.days.get(&day))
        {
            (days, value, before) = (days + 1, value + amount, before + earlier);
        }
    }
    let sources = usage.sources.iter().map(|(source, (from, to))| MeterSourceJson {
        source: source.clone(),
        from: from.to_string(),
        to: to.to_string(),
    });
    Some(MeterJson {
        group: usage.group.clone(),
        unit: usage.unit.clone(),
        last: last.to_string(),
        days,
        value: written(value),
        before: written(before),
        sources: sources.collect(),
    })
}

/// Sums the seven days up to the last payment: all spending, and then only the refunds.
fn last_week(books: &Books) -> [Vec<SumJson>; 2] {
    let newest = [&books.payments, &books.refunds].into_iter().filter_map(|list| Some(list.last()?.day)).max();
    let Some(last) = newest else { return Default::default() };
    let days = last.saturating_sub(jiff::Span::new().days(6))..=last;
    let refunds = Filter { category: Some(REFUNDS.to_owned()), ..Filter::of(Flow::LeftOut, days.clone()) };
    [Filter::of(Flow::Spending, days.clone()), refunds].map(|filter| {
        let payees = books.totals(&filter, Step::Whole, Group::Payee);
        let sum = |total: Total<'_>| {
            let paid = payees.iter().filter(|payee| payee.currency == total.currency && payee.amount > Decimal::ZERO);
            let group = paid.max_by_key(|payee| payee.amount).map_or("", |payee| payee.group);
            SumJson::of(&Total { group, ..total }, &days)
        };
        books.totals(&filter, Step::Whole, Group::Nothing).into_iter().map(sum).collect()
    })
}

/// The last week of spending, the contracts, and each meter against the year before.
#[utoipa::path(get, path = "/v1/insights/overview", responses((status = 200, body = InsightsJson)))]
async fn insights_overview(api: Api) -> Reply<InsightsJson> {
    let books = books(&api).await?;
    let [week, refunded] = last_week(&books);
    let (contracts, cancelled) = cancelled::contracts(&api, &books).await?;
    Ok(Json(InsightsJson {
        week,
        refunded,
        skipped: books.skipped,
        contracts,
        cancelled,
        meters: books.usage.iter().filter_map(compared).collect(),
    }))
}
