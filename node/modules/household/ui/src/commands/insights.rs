//! The commands `import`, `data search`, `data query`, `spending` and `contract`.

pub mod contract;
pub mod duplicates;

use std::{collections::HashMap, num::NonZeroUsize};

use allod_api::{
    AVERAGED, ContractJson, IN_BED, Items, LEFT_OUT, ListContracts, ListDocuments, MeterJson,
    RunQuery, ShowInsights, ShowStatements, Standing, SumJson, SumPeriod, value_text,
};
use allod_cli::{
    records::search::{SearchArgs, search_with_names},
    terminal::{
        CliResult, PagingArgs, Row, Session, Table,
        arguments::{SinceArg, UntilArg},
        formatting::format_money,
        response,
        row::{print_table, tabulate},
        screen::{
            is_accessible, is_json, locale, print, print_json_or_message, print_message,
            print_next_page_hint, print_notes, render_table, show_table, translate, zone,
        },
    },
};
use allod_finance::{CARD, sums::INCOME};
use allod_household_wording::{
    bills::Worded,
    insights::{
        figures::{Series, full_name, late_debit_warning},
        found::ContractSummary,
        period::Period,
    },
    statements::describe_end,
};
use allod_imports_ui::{commands as imports, commands::batch::ImportArgs};
use allod_messages::figures::{format_quantity, group_name, parse_day, parse_number, share};
use allod_protocol::model::time::Timestamp;
use allod_text::time_text;
use clap::Args;
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;
use serde_json::Value;

use crate::commands::collect;

/// Characters of the longest bar.
const BAR_WIDTH: usize = 30;

#[derive(Args)]
pub struct QueryArgs {
    sql: String,
    #[command(flatten)]
    page: PagingArgs,
}

pub async fn query(session: &Session, args: QueryArgs) -> CliResult {
    let limit = args
        .page
        .limit
        .and_then(|limit| NonZeroUsize::new(limit as usize));
    let answer = session
        .call_raw(RunQuery {
            sql: args.sql,
            limit,
            after: args.page.after,
        })
        .await?;
    let Items::<Value> { items, next } = response::parse(&answer)?;
    let rows = items.iter().filter_map(Value::as_object).collect_vec();
    if is_json() || rows.is_empty() {
        return print_json_or_message(&answer, "query-nothing");
    }

    let first = rows[0];
    let cell = |value: &Value| {
        if value.is_null() {
            "-".to_owned()
        } else {
            value_text(value)
        }
    };
    let cells = rows
        .iter()
        .map(|row| row.values().map(cell).collect())
        .collect();
    show_table(Table::new(first.keys().cloned().collect(), cells))?;
    print_next_page_hint(next);
    Ok(())
}

#[derive(Args)]
pub struct InsightsArgs {
    what: Option<String>,
    #[command(flatten)]
    since: SinceArg,
    #[command(flatten)]
    until: UntilArg,
    #[arg(long, value_name = "PERIOD")]
    by: Option<SumPeriod>,
    #[command(flatten)]
    page: PagingArgs,
}

/// What `spending` adds up.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Topic {
    Spending,
    Income,
    /// Payments that do not count as spending.
    LeftOut,
    /// Meter readings or health figures.
    Readings,
    /// Payments to one company.
    Company,
}

impl Topic {
    /// Any name that is not a keyword is taken as a company's.
    fn from_name(name: &str) -> Self {
        match name {
            "spend" => Self::Spending,
            INCOME => Self::Income,
            LEFT_OUT => Self::LeftOut,
            "energy" | "steps" => Self::Readings,
            _ if AVERAGED.contains(&name) => Self::Readings,
            _ => Self::Company,
        }
    }
}

pub async fn insights(session: &Session, args: InsightsArgs) -> CliResult {
    let what = args.what.as_deref().unwrap_or("spend");
    let is_all_time = args.since.since.is_none() && args.until.until.is_none();
    let topic = Topic::from_name(what);
    let by = args.by.unwrap_or(match topic {
        Topic::Company => SumPeriod::Year,
        _ => SumPeriod::Month,
    });
    let empty_id = if is_all_time && args.page.after.is_none() {
        "insights-none"
    } else {
        "insights-none-then"
    };
    let period = parse_period(&args.since, &args.until)?;
    let mut pages = session.unpaged_listing(period.list_sums().by(by).of(what), &args.page);
    let sums = pages.fetch_nonempty_or_end(empty_id).await?;
    let overview = session.call(ShowInsights::new()).await?;

    let mut tables = charts(topic, &sums, by);
    if topic == Topic::Readings && is_all_time {
        tables.push(comparison_table(&overview.meters, &sums));
    }
    tables.retain(|table| !table.is_empty());
    print(&tables.into_iter().map(render_table).join("\n\n"))?;

    print_caveats(what, &sums, by, overview.skipped)?;
    if topic != Topic::Readings {
        print_statements_end(session).await?;
    }
    print_next_page_hint(pages.next_cursor());
    Ok(())
}

/// Prints when the statements end, if there are any.
async fn print_statements_end(session: &Session) -> CliResult {
    let statements = session.call(ShowStatements::new()).await?;
    if statements.accounts.is_empty() {
        return Ok(());
    }
    print(&format!(
        "{}.",
        translate(describe_end(locale(), &statements))
    ))?;

    if statements.duplicates.is_some() {
        print_message("duplicates-next")?;
    }
    Ok(())
}

/// Prints where the sums are guessed or incomplete. `skipped` counts the records that are in no
/// sum.
fn print_caveats(what: &str, sums: &[SumJson], by: SumPeriod, skipped: u64) -> CliResult {
    let topic = Topic::from_name(what);
    let has_group = |group: &str| sums.iter().any(|sum| sum.group == group);
    let lacks_currency = topic != Topic::Readings && sums.iter().any(|sum| sum.unit.is_empty());
    let is_averaged = AVERAGED.contains(&what) && by != SumPeriod::Day;

    let notes = [
        ("insights-spending-guessed", topic == Topic::Spending),
        ("insights-card", topic == Topic::Spending && has_group(CARD)),
        ("insights-left-out-guessed", topic == Topic::LeftOut),
        ("insights-no-currency", lacks_currency),
        ("insights-in-bed-only", has_group(IN_BED)),
        ("insights-how-steps", what == "steps"),
        ("insights-how-sleep", what == "sleep"),
        ("insights-how-weight", what == "weight"),
        ("insights-how-pulse", what == "pulse"),
        ("insights-health-means", is_averaged),
        ("insights-skipped", skipped > 0),
    ];
    print_notes(&notes, &facts!(count = skipped))
}

/// Builds a chart by period for each currency or meter, and for money also one by group.
fn charts(topic: Topic, sums: &[SumJson], by: SumPeriod) -> Vec<Table> {
    let group_column = match topic {
        Topic::Spending => "insights-column-category",
        Topic::Income => "insights-column-payer",
        Topic::Company => "insights-column-company",
        Topic::LeftOut | Topic::Readings => {
            let series = Series::by_group(sums);
            return series
                .iter()
                .map(|it| period_chart(topic, it, by))
                .collect();
        }
    };

    let mut tables = Vec::new();
    for series in Series::by_unit(sums) {
        tables.push(period_chart(topic, &series, by));
        tables.push(group_chart(group_column, &series));
    }
    tables
}

fn period_chart(topic: Topic, series: &Series<'_>, by: SumPeriod) -> Table {
    let (period_column, pattern) = match by {
        SumPeriod::Day => ("insights-column-day", "%Y-%m-%d"),
        SumPeriod::Month => ("insights-column-month", "%Y-%m"),
        SumPeriod::Year | SumPeriod::Whole => ("insights-column-year", "%Y"),
    };
    let periods = series.periods();
    let largest = periods.values().copied().max().unwrap_or_default();

    tabulate(periods, |(start, sum)| {
        let amount = match topic {
            Topic::Readings => format_quantity(locale(), sum, series.unit),
            _ => locale().money(sum, series.unit),
        };
        row! {
            period_column => start.strftime(pattern).to_string(),
            "column-what" => group_name(locale(), series.group),
            "column-total" => amount,
            "column-chart" => bar(sum, largest),
        }
    })
}

/// A chart of money by category, payer or payee, which ends with the total.
fn group_chart(group_column: &'static str, series: &Series<'_>) -> Table {
    let groups = series.groups(Date::MIN);
    let largest = groups.first().map(|(_, sum)| *sum).unwrap_or_default();

    let mut lines = Vec::new();
    for (group, sum) in groups {
        let name = if group.is_empty() { "-" } else { group };
        lines.push((group_name(locale(), name), sum, bar(sum, largest)));
    }
    lines.push((translate("column-total"), series.total(), String::new()));

    tabulate(lines, |(name, sum, bar)| {
        row! {
            group_column => name,
            "column-amount" => locale().money(sum, series.unit),
            "column-chart" => bar,
        }
    })
}

/// Compares the last year of each meter in `sums` with the year before, over the days that have
/// readings in both.
fn comparison_table(meters: &[MeterJson], sums: &[SumJson]) -> Table {
    let is_comparable = |meter: &&MeterJson| {
        let is_same = |sum: &SumJson| sum.group == meter.group && sum.unit == meter.unit;
        sums.iter().any(is_same) && parse_number(&meter.before) > Decimal::ZERO
    };

    tabulate(meters.iter().filter(is_comparable), |meter| {
        let value = parse_number(&meter.value);
        let before = parse_number(&meter.before);
        let percent = share((value - before).abs(), before, 100);
        let sign = if value < before { '\u{2212}' } else { '+' };
        row! {
            "insights-column-year" => parse_day(&meter.last).year().to_string(),
            "column-what" => group_name(locale(), &meter.group),
            "column-total" => format_quantity(locale(), value, &meter.unit),
            "column-year-before" => format_quantity(locale(), before, &meter.unit),
            "column-change" => format!("{sign}{percent}%"),
            "column-days-compared" => meter.days,
        }
    })
}

/// Draws `amount` on a scale that ends at `largest`. A screen reader gets no bars.
fn bar(amount: Decimal, largest: Decimal) -> String {
    if is_accessible() || amount <= Decimal::ZERO {
        return String::new();
    }
    "▇".repeat(share(amount, largest, BAR_WIDTH))
}

pub fn contract_row(contract: &ContractJson) -> Row {
    let money = |amount: &String| format_money(amount, &contract.unit);
    row! {
        "insights-column-company" => full_name(locale(), contract),
        "column-amount" => money(&contract.value),
        "column-per-year" => usize::from(contract.per_year),
        "insights-column-next" => next_payment_day(contract),
        "insights-column-rose" => contract.since,
        "column-former-price" => contract.before.as_ref().map(money),
        "contracts-notice-by" => contract.notice_by,
        "documents-label-state" => contract_status(contract),
    }
}

/// The day of a running contract's next payment, unless that day has passed.
fn next_payment_day(contract: &ContractJson) -> Option<String> {
    let today = jiff::ZonedDateTime::now().date();
    let has_passed = contract.to.parse().is_ok_and(|day: Date| day < today);
    (contract.is_running() && !has_passed).then(|| contract.to.clone())
}

/// How a contract has ended, a warning if it was charged after its cancellation, or what is known
/// of a payment whose day has passed.
fn contract_status(contract: &ContractJson) -> Option<String> {
    match &contract.cancelled {
        Some(cancelled) => late_debit_warning(locale(), cancelled)
            .or_else(|| Some(translate("insights-cancelled-short"))),
        None if contract.switched => Some(translate("contracts-switched-short")),
        None if contract.missed => Some(translate(msg!("contracts-missed", day = &contract.to))),
        None if next_payment_day(contract).is_none() => {
            Some(translate(msg!("contracts-not-covered", day = &contract.to)))
        }
        None => None,
    }
}

/// Handles `import`, which ends by listing the contracts. It is here so that `imports` does not
/// depend on this module.
pub async fn import(session: &Session, args: ImportArgs) -> CliResult {
    let after_payments = async {
        print_running_contracts(session).await?;
        collect::print_offers(session).await
    };
    imports::import(session, args, after_payments).await
}

/// Prints the contracts that the payments show. The import is done, so it must not fail if they
/// can't be fetched.
async fn print_running_contracts(session: &Session) -> CliResult {
    let Ok(contracts) = session.call(ListContracts::new()).await else {
        return Ok(());
    };
    let Some(summary) = ContractSummary::new(locale(), &contracts.items) else {
        return Ok(());
    };

    print(&format!("\n{}.", summary.title()))?;
    print_table(summary.contracts, contract_row)?;
    print_message("insights-found-guessed")
}

/// Maps the record of each document whose sender is not confirmed to a name that says so, since its
/// own title is whatever the sender chose.
async fn name_unconfirmed_senders(session: &Session) -> HashMap<String, String> {
    let mut names = HashMap::new();
    // Some who may search, such as a company's staff, have no list of bills.
    let Ok(bills) = session.call(ListDocuments::new()).await else {
        return names;
    };

    for bill in &bills.items {
        let sender = Worded::new(bill, locale()).listed_name();
        let name = match bill.standing {
            Standing::Confirmed => continue,
            Standing::Unanswered => translate(msg!("search-unconfirmed", sender)),
            Standing::Scam => translate(msg!("senders-scam-from", address = sender)),
        };
        let documents = bill.documents.iter().map(|document| &document.document);
        for record in documents.chain([&bill.document]) {
            names.insert(record.clone(), name.clone());
        }
    }
    names
}

/// The days from `--since` to `--until`.
pub fn parse_period(since: &SinceArg, until: &UntilArg) -> CliResult<Period> {
    Ok(Period {
        since: since.parse()?.and_then(local_date),
        until: until.parse()?.and_then(local_date),
    })
}

/// The day of a time in the user's time zone.
fn local_date(time: Timestamp) -> Option<Date> {
    let timestamp = time_text::to_jiff(time)?;
    Some(zone().to_datetime(timestamp).date())
}

/// Runs `data search`, which says of a bill if its sender is not confirmed.
pub async fn search(session: &Session, args: SearchArgs) -> CliResult {
    search_with_names(session, args, name_unconfirmed_senders(session)).await
}
