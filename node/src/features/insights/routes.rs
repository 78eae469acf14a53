//! Routes for SQL queries (`/v1/query`) and sums (`/v1/insights`).
//!
//! Amounts are decimal strings, and days are dates.

use std::{collections::BTreeMap, num::NonZeroUsize, sync::Arc, time::Duration};

use allod_core::{
    failure::{Failure, NodeRefusal},
    finance::{Books, contracts::Contract, days_between, readings::Usage},
};
use axum::Json;
use clap::ValueEnum;
use jiff::civil::Date;
use rusqlite::ErrorCode;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{Api, Body, Items, Parameters, Reply, Routes, bad_parameter, internal, routes},
    features::records::search::{self, with_index},
};

/// The value of `of` for payments that are not spending. [`REFUNDS`] is the group of the refunds among them.
pub const LEFT_OUT: &str = "left-out";
pub const REFUNDS: &str = "refunds";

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

    fn around(self, day: Date) -> (Date, Date) {
        match self {
            Self::Day => (day, day),
            Self::Month => (day.first_of_month(), day.last_of_month()),
            Self::Year => (day.first_of_year(), day.last_of_year()),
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

fn written(amount: Decimal) -> String {
    amount.normalize().to_string()
}

/// What was spent or used, oldest first.
#[utoipa::path(get, path = "/v1/insights", responses((status = 200, body = Items<SumJson>)),
    params(
        ("of" = Option<String>, Query, description = "`spend` (the default), `energy`, `steps`, a company's name, or \
            `left-out` for what is guessed to be no spending, in the groups `refunds`, `own`, `repaid` and `future`"),
        ("by" = Option<String>, Query, description = "`day`, `month` (the default) or `year`"),
        ("since" = Option<String>, Query, description = "The first day"),
        ("until" = Option<String>, Query, description = "The last day")))]
async fn insights_sums(api: Api, parameters: Parameters) -> Reply<Items<SumJson>> {
    let of = parameters.one("of")?.unwrap_or_else(|| "spend".to_owned());
    let by = parameters.one("by")?.map_or(Ok(By::Month), |by| By::from_str(&by, false));
    let by = by.map_err(|_| bad_parameter("by", "is not day, month or year"))?;
    let day = |name| parameters.one(name)?.map_or(Ok(None), |_| parameters.read::<Date>(name, "a date"));
    let (since, until) = (day("since")?.unwrap_or(Date::MIN), day("until")?.unwrap_or(Date::MAX));
    let books = books(&api).await?;
    type Group<'a> = ((Date, Date), &'a str, &'a str);
    let mut sums: BTreeMap<Group<'_>, (Decimal, u64)> = BTreeMap::new();
    let mut add = |day, unit, group, amount: Decimal, counts: bool| {
        if (since..=until).contains(&day) {
            let (sum, count) = sums.entry((by.around(day), unit, group)).or_default();
            (*sum, *count) = (*sum + amount, *count + u64::from(counts));
        }
    };
    match of.as_str() {
        "spend" => {
            for (paid, amount) in books.spending() {
                add(paid.day, paid.currency.as_str(), paid.category, amount, amount > Decimal::ZERO);
            }
        }
        LEFT_OUT => {
            let refunds = books.refunds.iter().map(|refund| (refund, REFUNDS));
            for (paid, why) in books.left_out.iter().map(|paid| (paid, paid.category)).chain(refunds) {
                add(paid.day, &paid.currency, why, paid.amount, true);
            }
        }
        "energy" | "steps" => {
            for usage in books.usage.iter().filter(|usage| (usage.group == "steps") == (of == "steps")) {
                for (day, amount) in &usage.days {
                    add(*day, &usage.unit, &usage.group, *amount, true);
                }
            }
        }
        name => {
            let keys = books.payees_named(name);
            if keys.is_empty() {
                return Err(NodeRefusal::NeverPaid { name: of }.into());
            }
            for (paid, amount) in books.spending() {
                if let Some(payee) = paid.payee.as_ref().filter(|payee| keys.contains(payee.key.as_str())) {
                    add(paid.day, &paid.currency, &payee.name, amount, amount > Decimal::ZERO);
                }
            }
        }
    }
    let items = sums.into_iter().map(|(((from, to), unit, group), (sum, count))| SumJson {
        from: from.max(since).to_string(),
        to: to.min(until).to_string(),
        value: written(sum),
        unit: unit.to_owned(),
        group: group.to_owned(),
        count,
    });
    Ok(Json(Items { items: items.collect(), next: None }))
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
    /// Months between two payments.
    pub months: u8,
    /// The price before, if it went up when it last changed.
    pub before: Option<String>,
    /// The first day of the higher price.
    pub since: Option<String>,
}

impl From<&Contract> for ContractJson {
    fn from(contract: &Contract) -> Self {
        let (before, since) = contract.rise.map(|(before, since)| (written(before), since.to_string())).unzip();
        Self {
            from: contract.last.to_string(),
            to: contract.next.to_string(),
            value: written(contract.price),
            unit: contract.currency.clone(),
            group: contract.name.clone(),
            category: contract.category.to_owned(),
            months: contract.months,
            before,
            since,
        }
    }
}

/// The contracts that the payments show, the next to renew first.
#[utoipa::path(get, path = "/v1/insights/contracts", responses((status = 200, body = Items<ContractJson>)))]
async fn insights_contracts(api: Api) -> Reply<Items<ContractJson>> {
    Ok(Json(Items::all(books(&api).await?.contracts.iter().collect::<Vec<_>>())))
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

/// Sums the seven days up to the last payment, either all spending or only the refunds.
fn last_week(books: &Books, of_refunds: bool) -> Vec<SumJson> {
    let Some(last) = books.spending().map(|(paid, _)| paid.day).max() else { return Vec::new() };
    let mut currencies: BTreeMap<&str, (u64, BTreeMap<&str, Decimal>)> = BTreeMap::new();
    for (paid, amount) in books.spending().filter(|(paid, _)| days_between(paid.day, last) < 7) {
        let is_refund = amount < Decimal::ZERO;
        if is_refund || !of_refunds {
            let (count, payees) = currencies.entry(&paid.currency).or_default();
            *count += u64::from(is_refund == of_refunds);
            let name = paid.payee.as_ref().map_or("", |payee| &payee.name);
            *payees.entry(name).or_default() += if of_refunds { paid.amount } else { amount };
        }
    }
    let sums = currencies.into_iter().map(|(unit, (count, payees))| {
        let most = payees.iter().filter(|(_, sum)| **sum > Decimal::ZERO).max_by_key(|(_, sum)| **sum);
        SumJson {
            from: last.saturating_sub(jiff::Span::new().days(6)).to_string(),
            to: last.to_string(),
            value: written(payees.values().sum()),
            unit: unit.to_owned(),
            group: most.map_or("", |(name, _)| name).to_owned(),
            count,
        }
    });
    sums.collect()
}

/// The last week of spending, the contracts, and each meter against the year before.
#[utoipa::path(get, path = "/v1/insights/overview", responses((status = 200, body = InsightsJson)))]
async fn insights_overview(api: Api) -> Reply<InsightsJson> {
    let books = books(&api).await?;
    Ok(Json(InsightsJson {
        week: last_week(&books, false),
        refunded: last_week(&books, true),
        skipped: books.skipped,
        contracts: books.contracts.iter().map(Into::into).collect(),
        meters: books.usage.iter().filter_map(compared).collect(),
    }))
}
