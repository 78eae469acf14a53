//! Reads and writes the numbers, months and quantities that the control API gives as text.

use allod_api::{HEALTH_KIND, IN_BED, Url};
use jiff::{Span, civil::Date};
use maud::{Html, ToHtml, html};
use rust_decimal::{Decimal, RoundingStrategy::MidpointAwayFromZero, prelude::ToPrimitive};

use crate::{Messages, locale::Locale, plain};

/// Parses a decimal from an API response. An invalid text gives zero.
pub fn parse_number(text: &str) -> Decimal {
    text.parse().unwrap_or_default()
}

/// Reads a day's figure, unless it is negative or too large.
pub fn parse_plausible(text: &str) -> Option<Decimal> {
    text.parse()
        .ok()
        .filter(|value| (Decimal::ZERO..FIGURE_MAX.into()).contains(value))
}

/// Parses a date from an API response. An invalid text gives the default date.
pub fn parse_day(text: &str) -> Date {
    text.parse().unwrap_or_default()
}

pub fn months_before(day: Date, months: i64) -> Date {
    day.saturating_sub(Span::new().months(months))
}

/// Returns `part / whole * steps`, rounded, such as a percentage for 100 steps. It is 0 if `whole`
/// is zero or the result is negative.
pub fn share(part: Decimal, whole: Decimal, steps: usize) -> usize {
    let scaled = (part * Decimal::from(steps)).checked_div(whole);
    scaled
        .and_then(|scaled| scaled.round().to_usize())
        .unwrap_or(0)
}

/// Formats a quantity, such as `212 kWh`. Below 100 it keeps one decimal, as in `7.4 kWh`. Hours
/// are written with their minutes.
pub fn format_quantity(locale: &Locale, amount: Decimal, unit: &str) -> String {
    if unit == "h" && amount >= Decimal::ZERO {
        let minutes = share(amount, Decimal::ONE, 60);
        return format!("{}\u{a0}h\u{a0}{:02}\u{a0}min", minutes / 60, minutes % 60);
    }

    let decimals = if amount.abs() < Decimal::ONE_HUNDRED {
        1
    } else {
        0
    };
    let rounded = amount.round_dp_with_strategy(decimals, MidpointAwayFromZero);
    let unit = if unit == "steps" {
        locale.text("insights-unit-steps")
    } else {
        plain(unit)
    };

    let digits = locale.amount(&rounded.normalize().to_string());
    format!("{digits}\u{a0}{unit}").trim_end().to_owned()
}

/// The name of a category, or of what a meter counts.
pub fn group_name(locale: &Locale, group: &str) -> String {
    find_group_name(locale, group).unwrap_or_else(|| plain(group))
}

/// Like [`group_name`], but `None` if the catalogue has no name for the group.
///
/// The id is derived from the group, because categories come from a data table and a record can
/// name any commodity.
pub fn find_group_name(locale: &Locale, group: &str) -> Option<String> {
    locale.find(&format!("insights-group-{}", group.replace('_', "-")))
}

/// The name of `day`'s month. `list` is the id of a message that lists all twelve, such as
/// `page-months`.
pub fn month_name(locale: &Locale, list: &str, day: Date) -> String {
    Messages::of(locale.lang()).listed_name(list, day.month())
}

/// Formats a month, such as `December 2026`.
pub fn format_month(locale: &Locale, day: Date) -> String {
    format!("{} {}", month_name(locale, "page-months", day), day.year())
}

/// What to call a record of one day's figure, such as `26 December · 10,879 steps`. `text` gives a
/// field as it is stored. Returns `None` for any other record.
pub fn day_title(locale: &Locale, kind: &str, text: impl Fn(&str) -> String) -> Option<String> {
    let (group, field, unit) = match (kind, text("measure").as_str()) {
        ("steps", _) => ("steps", "count", "steps"),
        ("sleep", _) if text("hours_asleep").is_empty() => (IN_BED, "hours_in_bed", "h"),
        ("sleep", _) => ("sleep", "hours_asleep", "h"),
        (HEALTH_KIND, "steps") => ("steps", "sum", "steps"),
        (HEALTH_KIND, "sleep") => ("sleep", "sum", "h"),
        (HEALTH_KIND, IN_BED) => (IN_BED, "sum", "h"),
        (HEALTH_KIND, "weight") => ("weight", "mean", "kg"),
        (HEALTH_KIND, "pulse") => ("pulse", "mean", "bpm"),
        _ => return None,
    };
    let value = parse_plausible(&text(field))?;
    if kind == HEALTH_KIND && text("unit") != unit {
        return None;
    }

    let day = locale.date_text(text("date").parse().ok()?);
    let amount = format_quantity(locale, value, unit);
    Some(locale.text(msg!("insights-day-title", day, group, amount)))
}

/// Renders a figure as a link to its payments.
pub fn payments_link(payments: &Url, figure: impl ToHtml) -> Html {
    html! { a.figure href=(payments.as_str()) { (figure) } }
}

/// Parses one of its days.
pub fn day_of(day: Option<&str>) -> Option<Date> {
    day?.parse().ok()
}

/// Larger figures are left out, so that no sum can overflow.
const FIGURE_MAX: u32 = 1_000_000;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Lang;

    #[test]
    fn a_day_is_called_by_its_figure() {
        let title = |kind: &str, fields: &[(&str, &str)]| {
            let text = |name: &str| {
                let found = fields
                    .iter()
                    .chain(&[("date", "2020-03-02")])
                    .find(|(known, _)| *known == name);
                found
                    .map(|(_, value)| (*value).to_owned())
                    .unwrap_or_default()
            };
            day_title(&Locale::new(Lang::French), kind, text)
                .map(|title| title.replace(['\u{a0}', '\u{202f}'], " "))
        };
        assert_eq!(
            title("steps", &[("count", "10879")]).unwrap(),
            "2 mars 2020 · 10 879 pas"
        );
        assert_eq!(
            title("sleep", &[("hours_asleep", "7.5")]).unwrap(),
            "2 mars 2020 · 7 h 30 min de sommeil"
        );

        let in_bed = [("measure", IN_BED), ("unit", "h"), ("sum", "8")];
        assert_eq!(
            title(HEALTH_KIND, &in_bed).unwrap(),
            "2 mars 2020 · 8 h 00 min au lit"
        );
        assert_eq!(
            title(
                HEALTH_KIND,
                &[("measure", "weight"), ("unit", "lb"), ("mean", "154")]
            ),
            None
        );
        assert_eq!(
            title("sleep", &[("hours_asleep", &Decimal::MAX.to_string())]),
            None
        );
    }
}
