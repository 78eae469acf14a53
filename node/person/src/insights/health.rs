//! The figures of sleep, weight and pulse, which are means over days. Steps add up, and come from
//! the books.

use std::{collections::BTreeMap, ops::RangeInclusive};

use allod_api::IN_BED;
use allod_app::{
    index::with_index,
    server::{Api, Reply},
};
use allod_finance::{
    row::Row,
    sums::{PeriodLength, Total, Totals},
};
use allod_formats::import::health::{Device, KIND};
use allod_messages::insights::figures::parse_plausible;
use jiff::civil::Date;
use rust_decimal::Decimal;

/// The lowest counts: whether it is only time in bed, the sort of its source, and that source's
/// name.
type Rank = (bool, Device, String);

/// The means of one of [`allod_api::AVERAGED`], oldest first.
pub async fn means(
    api: &Api,
    of: &str,
    days: RangeInclusive<Date>,
    step: PeriodLength,
) -> Reply<Vec<Total<'static>>> {
    let (kind, measure, unit) = match of {
        "sleep" => ("sleep", "sleep", "h"),
        "weight" => (KIND, "weight", "kg"),
        _ => (KIND, "pulse", "bpm"),
    };
    let figures = with_index(api, move |index| {
        // Of several records of a day, the best source counts alone.
        let mut best: BTreeMap<Date, (Rank, &str, Decimal)> = BTreeMap::new();
        index.for_each_row(kind, &mut |row| {
            let day = row
                .text("date")
                .parse::<Date>()
                .ok()
                .filter(|day| days.contains(day));
            let Some((day, (group, value))) = day.zip(figure(row, measure, unit)) else {
                return;
            };

            let ranked = (
                group == IN_BED,
                Device::from_name(row.short_text("device")),
                row.short_text("source").to_owned(),
            );
            if best.get(&day).is_none_or(|(known, ..)| ranked < *known) {
                best.insert(day, (ranked, group, value));
            }
        });
        best
    });
    let mut totals = Totals::default();
    for (day, (_, group, value)) in figures.await? {
        totals
            .entry(step.period_containing(day), unit, group)
            .add(value);
    }

    let mean = |sum: Total<'static>| Total {
        amount: (sum.amount / Decimal::from(sum.count)).round_dp(2),
        ..sum
    };
    Ok(totals.into_vec().into_iter().map(mean).collect())
}

/// A record's figure for a measure, with its group.
fn figure(row: &Row, measure: &'static str, unit: &str) -> Option<(&'static str, Decimal)> {
    let of = |group, field| Some((group, parse_plausible(row.short_text(field))?));
    match measure {
        "sleep" => of(measure, "hours_asleep").or_else(|| of(IN_BED, "hours_in_bed")),
        _ if row.text("measure") == measure && row.text("unit") == unit => of(measure, "mean"),
        _ => None,
    }
}
