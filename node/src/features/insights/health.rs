//! The figures of sleep, weight and pulse, which are means over days. Steps add up, and come from the books.

use std::{collections::BTreeMap, ops::RangeInclusive};

use allod_api::IN_BED;
use allod_core::{
    failure::Failure,
    finance::{row::Row, sums::Step},
};
use allod_formats::import::health::{Device, KIND};
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::figures::measure;
use crate::{api::Api, features::records::search::with_index, page::Locale};

/// Larger figures are left out, so that no sum can overflow.
const FIGURE_MAX: u32 = 1_000_000;

/// The lowest counts: whether it is only time in bed, the sort of its source, and that source's name.
type Rank = (bool, Device, String);

/// The mean of the days of one period that have a figure.
pub struct Mean {
    pub period: (Date, Date),
    pub group: &'static str,
    pub unit: &'static str,
    pub value: Decimal,
    pub days: u64,
}

/// The means of one of [`AVERAGED`], oldest first.
pub async fn means(api: &Api, of: &str, days: RangeInclusive<Date>, step: Step) -> Result<Vec<Mean>, Failure> {
    let (kind, measure, unit) = match of {
        "sleep" => ("sleep", "sleep", "h"),
        "weight" => (KIND, "weight", "kg"),
        _ => (KIND, "pulse", "bpm"),
    };
    let figures = with_index(api, move |index| {
        // Of several records of a day, the best source counts alone.
        let mut best: BTreeMap<Date, (Rank, &str, Decimal)> = BTreeMap::new();
        index.each(kind, &mut |row| {
            let day = row.text("date").parse::<Date>().ok().filter(|day| days.contains(day));
            let Some((day, (group, value))) = day.zip(figure(row, measure, unit)) else { return };
            let ranked = (group == IN_BED, Device::named(row.label("device")), row.label("source").to_owned());
            if best.get(&day).is_none_or(|(known, ..)| ranked < *known) {
                best.insert(day, (ranked, group, value));
            }
        })?;
        Ok(best)
    });
    let mut sums: BTreeMap<_, (Decimal, u64)> = BTreeMap::new();
    for (day, (_, group, value)) in figures.await? {
        let (sum, count) = sums.entry((step.around(day), group)).or_default();
        (*sum, *count) = (*sum + value, *count + 1);
    }
    let mean = |((period, group), (sum, days)): (_, (Decimal, u64))| Mean {
        period,
        group,
        unit,
        value: (sum / Decimal::from(days)).round_dp(2),
        days,
    };
    Ok(sums.into_iter().map(mean).collect())
}

/// A record's figure for a measure, with its group.
fn figure(row: &Row, measure: &'static str, unit: &str) -> Option<(&'static str, Decimal)> {
    let of = |group, field| {
        let value = row.label(field).parse::<Decimal>().ok()?;
        (Decimal::ZERO..FIGURE_MAX.into()).contains(&value).then_some((group, value))
    };
    match measure {
        "sleep" => of(measure, "hours_asleep").or_else(|| of(IN_BED, "hours_in_bed")),
        _ => of(measure, "mean").filter(|_| row.text("measure") == measure && row.text("unit") == unit),
    }
}

/// What to call a record of one day's figure, such as `26 December · 10,879 steps`. `text` gives a field as it is
/// stored. Returns `None` for any other record.
pub fn day_title(locale: &Locale, kind: &str, text: impl Fn(&str) -> String) -> Option<String> {
    let (group, field, unit) = match (kind, text("measure").as_str()) {
        ("steps", _) => ("steps", "count", "steps"),
        ("sleep", _) if text("hours_asleep").is_empty() => (IN_BED, "hours_in_bed", "h"),
        ("sleep", _) => ("sleep", "hours_asleep", "h"),
        (KIND, "steps") => ("steps", "sum", "steps"),
        (KIND, "sleep") => ("sleep", "sum", "h"),
        (KIND, IN_BED) => (IN_BED, "sum", "h"),
        (KIND, "weight") => ("weight", "mean", "kg"),
        (KIND, "pulse") => ("pulse", "mean", "bpm"),
        _ => return None,
    };
    let is_plausible = |value: &Decimal| (Decimal::ZERO..Decimal::from(FIGURE_MAX)).contains(value);
    let value = text(field).parse::<Decimal>().ok().filter(is_plausible)?;
    if kind == KIND && text("unit") != unit {
        return None;
    }
    let (day, amount) = (locale.date_text(text("date").parse().ok()?), measure(locale, value, unit));
    Some(locale.text(msg!("insights-day-title", day, group, amount)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::messages::Lang;

    #[test]
    fn the_running_month_is_told_as_unfinished() {
        let locale = Locale::new(Lang::English);
        let said = |days| super::super::figures::used(&locale, "steps", "9 steps".into(), locale.day_ahead(days));
        assert!(said(0).starts_with("You have walked 9 steps so far in "));
        assert!(said(-31).starts_with("You walked 9 steps in "));
    }

    #[test]
    fn a_day_is_called_by_its_figure() {
        let title = |kind: &str, fields: &[(&str, &str)]| {
            let text = |name: &str| {
                let found = fields.iter().chain(&[("date", "2020-03-02")]).find(|(known, _)| *known == name);
                found.map(|(_, value)| (*value).to_owned()).unwrap_or_default()
            };
            day_title(&Locale::new(Lang::French), kind, text).map(|title| title.replace(['\u{a0}', '\u{202f}'], " "))
        };
        assert_eq!(title("steps", &[("count", "10879")]).unwrap(), "2 mars 2020 · 10 879 pas");
        assert_eq!(title("sleep", &[("hours_asleep", "7.5")]).unwrap(), "2 mars 2020 · 7 h 30 min de sommeil");
        let in_bed = [("measure", IN_BED), ("unit", "h"), ("sum", "8")];
        assert_eq!(title(KIND, &in_bed).unwrap(), "2 mars 2020 · 8 h 00 min au lit");
        assert_eq!(title(KIND, &[("measure", "weight"), ("unit", "lb"), ("mean", "154")]), None);
        assert_eq!(title("sleep", &[("hours_asleep", &Decimal::MAX.to_string())]), None);
    }
}
