//! Handlers for sums and contracts.

use std::{cmp::Reverse, ops::RangeInclusive};

use allod_api::{
    ContractJson, CorrectContract, DebitChangeJson, InsightsJson, Items, LEFT_OUT, ListContracts,
    ListSums, MeterJson, MeterSourceJson, ShowInsights, ShowUpcoming, SumGroup, SumJson, SumPeriod,
    UpcomingJson,
};
use allod_finance::{
    Books,
    contracts::DebitChange,
    readings::Usage,
    sums::{Filter, Flow, GroupBy, INCOME, PeriodLength, Total, Totals},
};
use allod_handlers::server::{Api, Reply, Routes, bad_parameter};
use allod_household_wording::insights::decimal_text;
use allod_runtime::failure::NodeRefusal;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{
    contracts,
    duplicates::{answer_duplicates, list_duplicates},
    health,
    statements::show_statements,
    upcoming,
};
use crate::collected_statements::believed_books;

pub fn routes() -> Routes {
    routes!(
        "insights",
        [
            insights_sums,
            insights_contracts,
            insights_correct,
            insights_upcoming,
            insights_overview,
            show_statements,
            list_duplicates,
            answer_duplicates
        ]
    )
}

async fn insights_upcoming(api: Api, _: ShowUpcoming) -> Reply<UpcomingJson> {
    upcoming::load(&api).await
}

/// Describes a total, with its period cut to the days that were asked for.
fn sum_json(total: &Total<'_>, days: &RangeInclusive<Date>) -> SumJson {
    let (first_day, last_day) = total.period;
    SumJson {
        from: first_day.max(*days.start()).to_string(),
        to: last_day.min(*days.end()).to_string(),
        value: decimal_text(total.amount),
        unit: total.currency.to_owned(),
        group: total.group.to_owned(),
        count: total.count,
    }
}

/// Parses the parameters `since` and `until`. A missing one leaves that end of the range open.
///
/// # Errors
/// One of them is not a date.
pub fn parse_day_range(
    since: Option<String>,
    until: Option<String>,
) -> Reply<RangeInclusive<Date>> {
    let parse = |name, text: Option<String>, default: Date| match text {
        Some(text) => text
            .parse()
            .map_err(|_| bad_parameter(name, "is not a date")),
        None => Ok(default),
    };

    let first = parse("since", since, Date::ZERO)?;
    let last = parse("until", until, Date::MAX)?;
    Ok(first..=last)
}

/// What a request for sums is about.
enum SumSubject {
    /// All payments of a flow.
    Payments(Flow),
    /// The spending with the payees that match a name.
    Payee(String),
    Energy,
    Steps,
    Health(health::Measure),
}

impl SumSubject {
    /// Parses the parameters `of` and `payee`. A value of `of` that is no keyword is a payee's
    /// name.
    fn parse(of: Option<String>, payee: Option<String>) -> Reply<Self> {
        let of = match (of, payee) {
            (None, None) => return Ok(Self::Payments(Flow::Spending)),
            (None, Some(name)) => return Ok(Self::Payee(name)),
            (Some(of), None) => of,
            (Some(_), Some(_)) => return Err(bad_parameter("payee", "does not go with of")),
        };
        if let Some(measure) = health::Measure::from_name(&of) {
            return Ok(Self::Health(measure));
        }

        Ok(match of.as_str() {
            "spend" => Self::Payments(Flow::Spending),
            INCOME => Self::Payments(Flow::Income),
            LEFT_OUT => Self::Payments(Flow::Excluded),
            "energy" => Self::Energy,
            "steps" => Self::Steps,
            _ => Self::Payee(of),
        })
    }
}

/// Sums payments or meter readings, or averages a health measure, for each period.
async fn insights_sums(api: Api, request: ListSums) -> Reply<Items<SumJson>> {
    let subject = SumSubject::parse(request.of, request.payee)?;
    let days = parse_day_range(request.since, request.until)?;
    let period = match request.by {
        Some(SumPeriod::Day) => PeriodLength::Day,
        Some(SumPeriod::Month) | None => PeriodLength::Month,
        Some(SumPeriod::Year) => PeriodLength::Year,
        Some(SumPeriod::Whole) => PeriodLength::Whole,
    };
    let group_by = match (request.group, &subject) {
        (Some(SumGroup::Category), _) => GroupBy::Category,
        (Some(SumGroup::Payee), _) => GroupBy::Payee,
        (Some(SumGroup::None), _) => GroupBy::Nothing,
        (None, SumSubject::Payments(Flow::Income) | SumSubject::Payee(_)) => GroupBy::Payee,
        (None, _) => GroupBy::Category,
    };

    // Health measures are not in the books.
    if let SumSubject::Health(measure) = subject {
        let means = health::load_means(&api, measure, days.clone(), period).await?;
        return Ok(means.iter().map(|mean| sum_json(mean, &days)).collect());
    }

    let books = believed_books(&api).await?;
    let mut totals = match subject {
        SumSubject::Payments(flow) => {
            books.totals(&Filter::new(flow, days.clone()), period, group_by)
        }
        SumSubject::Payee(name) => {
            books.totals(&payee_filter(&books, name, &days)?, period, group_by)
        }
        SumSubject::Energy => sum_usage(
            books.usage.iter().filter(|usage| !is_steps(usage)),
            &days,
            period,
        ),
        SumSubject::Steps => sum_usage(
            books.usage.iter().filter(|usage| is_steps(usage)),
            &days,
            period,
        ),
        SumSubject::Health(_) => unreachable!("health measures are answered above"),
    };
    if request.largest.is_some() {
        totals.sort_by_key(|total| (total.period, total.currency, Reverse(total.amount)));
    }

    // The limit applies to each period and currency.
    let limit = request.largest.unwrap_or(usize::MAX);
    let chunks = totals.chunk_by(|a, b| a.period == b.period && a.currency == b.currency);
    let shown = chunks.flat_map(|chunk| chunk.iter().take(limit));
    Ok(shown.map(|total| sum_json(total, &days)).collect())
}

/// Builds the filter for the spending with the payees that match `name`. It refuses a name that was
/// never paid, on these days or any others.
fn payee_filter(books: &Books, name: String, days: &RangeInclusive<Date>) -> Reply<Filter> {
    let at_any_time = Filter {
        payees: Some(books.find_payees(&name)),
        ..Filter::new(Flow::Spending, Date::MIN..=Date::MAX)
    };
    if books.lines(&at_any_time, 0, 1).is_empty() {
        return Err(NodeRefusal::NeverPaid { name }.into());
    }

    Ok(Filter {
        days: days.clone(),
        ..at_any_time
    })
}

fn is_steps(usage: &Usage) -> bool {
    usage.group == "steps"
}

/// Sums daily usage for each period within `days`. In each total, the unit takes the place of a
/// currency.
fn sum_usage<'b>(
    usages: impl Iterator<Item = &'b Usage>,
    days: &RangeInclusive<Date>,
    period: PeriodLength,
) -> Vec<Total<'b>> {
    let mut totals = Totals::default();
    for usage in usages {
        for (day, amount) in usage.days.iter().filter(|(day, _)| days.contains(day)) {
            totals
                .entry(period.period_containing(*day), &usage.unit, &usage.group)
                .add(*amount);
        }
    }
    totals.into_vec()
}

async fn insights_contracts(api: Api, _: ListContracts) -> Reply<Items<ContractJson>> {
    let overview = contracts::load_overview(&api).await?;
    Ok(Items::single_page(overview.contracts))
}

async fn insights_correct(api: Api, request: CorrectContract) -> Reply<ContractJson> {
    contracts::correct(&api, &request).await
}

/// Compares the usage in the year of the last reading with the year before. Only the days that have
/// a reading in both years count.
fn compare_with_previous_year(usage: &Usage) -> Option<MeterJson> {
    let (last_day, _) = usage.days.last_key_value()?;

    let mut day_count = 0;
    let mut this_year = Decimal::ZERO;
    let mut previous_year = Decimal::ZERO;
    for (day, amount) in usage.days.range(last_day.first_of_year()..) {
        if let Ok(year_earlier) = Date::new(day.year() - 1, day.month(), day.day())
            && let Some(earlier_amount) = usage.days.get(&year_earlier)
        {
            day_count += 1;
            this_year += amount;
            previous_year += earlier_amount;
        }
    }

    let sources = usage
        .sources
        .iter()
        .map(|(source, (from, to))| MeterSourceJson {
            source: source.clone(),
            from: from.to_string(),
            to: to.to_string(),
        });
    Some(MeterJson {
        group: usage.group.clone(),
        unit: usage.unit.clone(),
        last: last_day.to_string(),
        days: day_count,
        value: decimal_text(this_year),
        before: decimal_text(previous_year),
        sources: sources.collect(),
    })
}

fn debit_change_json(change: &DebitChange) -> DebitChangeJson {
    DebitChangeJson {
        company: change.payee.clone(),
        amount: decimal_text(change.amount),
        currency: change.currency.clone(),
        date: change.day.to_string(),
        missed: change.missed_day.map(|day| day.to_string()),
    }
}

async fn insights_overview(api: Api, _: ShowInsights) -> Reply<InsightsJson> {
    let books = believed_books(&api).await?;
    let overview = contracts::load_overview(&api).await?;

    Ok(InsightsJson {
        skipped: books.skipped,
        contracts: overview.contracts,
        cancelled: overview.cancellations,
        debit_changes: books.debit_changes.iter().map(debit_change_json).collect(),
        meters: books
            .usage
            .iter()
            .filter_map(compare_with_previous_year)
            .collect(),
    })
}
