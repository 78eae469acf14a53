//! Handlers for sums and contracts.

use std::{cmp::Reverse, ops::RangeInclusive};

use allod_api::{
    AVERAGED, ContractJson, InsightsJson, Items, LEFT_OUT, ListContracts, ListSums, MeterJson,
    MeterSourceJson, NameContract, ShowInsights, SumGroup, SumJson, SumPeriod,
};
use allod_app::{
    books::books,
    server::{Api, Reply, Routes, bad_parameter},
};
use allod_core::failure::NodeRefusal;
use allod_finance::{
    Books, add_days,
    readings::Usage,
    sums::{Filter, Flow, GroupBy, INCOME, PeriodLength, REFUNDS, Total, Totals},
};
use allod_messages::insights::decimal_text;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{contracts, health, names};

pub fn routes() -> Routes {
    routes!(
        "insights",
        [
            insights_sums,
            insights_contracts,
            insights_name,
            insights_overview
        ]
    )
}

/// A sum of payments, with its period cut to the days that were asked for.
fn sum_json(total: &Total<'_>, days: &RangeInclusive<Date>) -> SumJson {
    SumJson {
        from: total.period.0.max(*days.start()).to_string(),
        to: total.period.1.min(*days.end()).to_string(),
        value: decimal_text(total.amount),
        unit: total.currency.to_owned(),
        group: total.group.to_owned(),
        count: total.count,
    }
}

/// Reads `since` and `until`. Without them, the days are all that a payment can have.
pub fn days(since: Option<String>, until: Option<String>) -> Reply<RangeInclusive<Date>> {
    let day = |name, text: Option<String>, open| {
        text.map_or(Ok(open), |text| text.parse())
            .map_err(|_| bad_parameter(name, "is not a date"))
    };
    Ok(day("since", since, Date::ZERO)?..=day("until", until, Date::MAX)?)
}

async fn insights_sums(api: Api, request: ListSums) -> Reply<Items<SumJson>> {
    let (of, is_name) = match (request.of, request.payee) {
        (of, None) => (of.unwrap_or_else(|| "spend".to_owned()), false),
        (None, Some(name)) => (name, true),
        (Some(_), Some(_)) => return Err(bad_parameter("payee", "does not go with of")),
    };
    let step = match request.by {
        Some(SumPeriod::Day) => PeriodLength::Day,
        Some(SumPeriod::Month) | None => PeriodLength::Month,
        Some(SumPeriod::Year) => PeriodLength::Year,
        Some(SumPeriod::Whole) => PeriodLength::Whole,
    };
    let group = request.group.map(|group| match group {
        SumGroup::Category => GroupBy::Category,
        SumGroup::Payee => GroupBy::Payee,
        SumGroup::None => GroupBy::Nothing,
    });
    let days = days(request.since, request.until)?;
    let largest = request.largest;
    if !is_name && AVERAGED.contains(&of.as_str()) {
        let means = health::means(&api, &of, days.clone(), step).await?;
        return Ok(means.iter().map(|mean| sum_json(mean, &days)).collect());
    }

    let books = books(&api).await?;
    let all = |flow| Filter::new(flow, days.clone());
    let mut totals = match (is_name, of.as_str()) {
        (false, "spend") => books.totals(
            &all(Flow::Spending),
            step,
            group.unwrap_or(GroupBy::Category),
        ),
        (false, INCOME) => books.totals(&all(Flow::Income), step, group.unwrap_or(GroupBy::Payee)),
        (false, LEFT_OUT) => books.totals(
            &all(Flow::Excluded),
            step,
            group.unwrap_or(GroupBy::Category),
        ),
        (false, "energy" | "steps") => measured(&books, of == "steps", &days, step),
        (_, name) => {
            let filter = Filter {
                payees: Some(books.find_payees(name)),
                ..all(Flow::Spending)
            };
            if books
                .lines(
                    &Filter {
                        days: Date::MIN..=Date::MAX,
                        ..filter.clone()
                    },
                    0,
                    1,
                )
                .is_empty()
            {
                return Err(NodeRefusal::NeverPaid { name: of }.into());
            }
            books.totals(&filter, step, group.unwrap_or(GroupBy::Payee))
        }
    };

    if largest.is_some() {
        totals.sort_by_key(|total| (total.period, total.currency, Reverse(total.amount)));
    }

    let alike =
        totals.chunk_by(|one, other| (one.period, one.currency) == (other.period, other.currency));
    let items = alike.flat_map(|alike| alike.iter().take(largest.unwrap_or(usize::MAX)));
    Ok(items.map(|total| sum_json(total, &days)).collect())
}

/// The sums of steps, or else of all meters. Their unit stands in place of a currency.
fn measured<'b>(
    books: &'b Books,
    of_steps: bool,
    days: &RangeInclusive<Date>,
    step: PeriodLength,
) -> Vec<Total<'b>> {
    let mut totals = Totals::default();
    for usage in books
        .usage
        .iter()
        .filter(|usage| (usage.group == "steps") == of_steps)
    {
        for (day, amount) in usage.days.iter().filter(|(day, _)| days.contains(day)) {
            totals
                .entry(step.period_containing(*day), &usage.unit, &usage.group)
                .add(*amount);
        }
    }
    totals.into_vec()
}

async fn insights_contracts(api: Api, _: ListContracts) -> Reply<Items<ContractJson>> {
    Ok(Items::single_page(
        contracts::read(&api, &*books(&api).await?).await?.0,
    ))
}

async fn insights_name(api: Api, NameContract { id, name }: NameContract) -> Reply<ContractJson> {
    let books = books(&api).await?;
    let place = names::give(&api, &books, &id, &name).await?;
    Ok(contracts::read(&api, &books).await?.0.swap_remove(place))
}

fn compared(usage: &Usage) -> Option<MeterJson> {
    let last = *usage.days.last_key_value()?.0;
    let mut days = 0;
    let mut value = Decimal::ZERO;
    let mut before = Decimal::ZERO;
    for (day, amount) in usage.days.range(last.first_of_year()..) {
        if let Some(earlier) = Date::new(day.year() - 1, day.month(), day.day())
            .ok()
            .and_then(|day| usage.days.get(&day))
        {
            days += 1;
            value += amount;
            before += earlier;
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
        last: last.to_string(),
        days,
        value: decimal_text(value),
        before: decimal_text(before),
        sources: sources.collect(),
    })
}

/// Sums the seven days up to the last payment: all spending, and then only the refunds.
fn last_week(books: &Books) -> [Vec<SumJson>; 2] {
    let newest = [&books.payments, &books.refunds]
        .into_iter()
        .filter_map(|list| Some(list.last()?.day))
        .max();
    let Some(last) = newest else {
        return Default::default();
    };

    let days = add_days(last, -6)..=last;
    let refunds = Filter {
        category: Some(REFUNDS.to_owned()),
        ..Filter::new(Flow::Excluded, days.clone())
    };
    [Filter::new(Flow::Spending, days.clone()), refunds].map(|filter| {
        let payees = books.totals(&filter, PeriodLength::Whole, GroupBy::Payee);
        let sum = |total: Total<'_>| {
            let paid = payees
                .iter()
                .filter(|payee| payee.currency == total.currency && payee.amount > Decimal::ZERO);
            let group = paid
                .max_by_key(|payee| payee.amount)
                .map_or("", |payee| payee.group);
            sum_json(&Total { group, ..total }, &days)
        };

        books
            .totals(&filter, PeriodLength::Whole, GroupBy::Nothing)
            .into_iter()
            .map(sum)
            .collect()
    })
}

async fn insights_overview(api: Api, _: ShowInsights) -> Reply<InsightsJson> {
    let books = books(&api).await?;
    let [week, refunded] = last_week(&books);
    let (contracts, cancelled) = contracts::read(&api, &books).await?;
    Ok(InsightsJson {
        week,
        refunded,
        skipped: books.skipped,
        contracts,
        cancelled,
        meters: books.usage.iter().filter_map(compared).collect(),
    })
}
