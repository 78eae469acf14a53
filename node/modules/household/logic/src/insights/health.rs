//! The figures of sleep, weight and pulse, which are means over days. Steps add up, and come from
//! the books.

use std::{collections::BTreeMap, ops::RangeInclusive};

use allod_api::{HEALTH_KIND, IN_BED};
use allod_finance::sums::{PeriodLength, Total, Totals};
use allod_formats::import::health::Device;
use allod_handlers::{
    index::with_index,
    server::{Api, Reply},
};
use allod_messages::figures::parse_plausible;
use allod_search::Index;
use allod_text::row::Row;
use jiff::civil::Date;
use rust_decimal::Decimal;

/// A quantity whose figure for a period is the mean of its days: one of [`allod_api::AVERAGED`].
#[derive(Clone, Copy)]
pub enum Measure {
    Sleep,
    Weight,
    Pulse,
}

impl Measure {
    /// The measure that has this name in the API.
    pub fn from_name(name: &str) -> Option<Self> {
        [Self::Sleep, Self::Weight, Self::Pulse]
            .into_iter()
            .find(|measure| measure.name() == name)
    }

    fn name(self) -> &'static str {
        match self {
            Self::Sleep => "sleep",
            Self::Weight => "weight",
            Self::Pulse => "pulse",
        }
    }

    fn unit(self) -> &'static str {
        match self {
            Self::Sleep => "h",
            Self::Weight => "kg",
            Self::Pulse => "bpm",
        }
    }

    fn record_kind(self) -> &'static str {
        match self {
            Self::Sleep => "sleep",
            Self::Weight | Self::Pulse => HEALTH_KIND,
        }
    }
}

/// One record's value of a measure.
struct Figure {
    /// The measure's name, or [`IN_BED`] for a night of which only the time in bed is known.
    group: &'static str,
    value: Decimal,
}

/// How good a record is. The lowest rank is the best.
#[derive(PartialEq, PartialOrd)]
struct Rank {
    is_only_in_bed: bool,
    device: Device,
    source: String,
}

/// Computes the mean of a measure for each period within `days`, oldest first.
pub async fn load_means(
    api: &Api,
    measure: Measure,
    days: RangeInclusive<Date>,
    period: PeriodLength,
) -> Reply<Vec<Total<'static>>> {
    let figures = with_index(api, move |index| best_figure_per_day(index, measure, &days)).await?;

    let mut totals = Totals::default();
    for (day, (_, figure)) in figures {
        totals
            .entry(period.period_containing(day), measure.unit(), figure.group)
            .add(figure.value);
    }

    let mut means = totals.into_vec();
    for total in &mut means {
        total.amount = (total.amount / Decimal::from(total.count)).round_dp(2);
    }
    Ok(means)
}

/// Picks for each day the figure of the best source, since several devices may record the same day.
fn best_figure_per_day(
    index: &Index,
    measure: Measure,
    days: &RangeInclusive<Date>,
) -> BTreeMap<Date, (Rank, Figure)> {
    let mut best: BTreeMap<Date, (Rank, Figure)> = BTreeMap::new();
    index.for_each_row(measure.record_kind(), &mut |row| {
        if let Ok(day) = row.text("date").parse::<Date>()
            && days.contains(&day)
            && let Some(figure) = read_figure(row, measure)
        {
            let rank = Rank {
                is_only_in_bed: figure.group == IN_BED,
                device: Device::from_name(row.short_text("device")),
                source: row.short_text("source").to_owned(),
            };
            if best
                .get(&day)
                .is_none_or(|(best_rank, _)| rank < *best_rank)
            {
                best.insert(day, (rank, figure));
            }
        }
    });
    best
}

/// Reads a record's figure for a measure, if it has a plausible one.
fn read_figure(row: &Row, measure: Measure) -> Option<Figure> {
    let read = |group, field| {
        let value = parse_plausible(row.short_text(field))?;
        Some(Figure { group, value })
    };

    match measure {
        Measure::Sleep => {
            read(measure.name(), "hours_asleep").or_else(|| read(IN_BED, "hours_in_bed"))
        }
        _ if row.text("measure") == measure.name() && row.text("unit") == measure.unit() => {
            read(measure.name(), "mean")
        }
        _ => None,
    }
}
