//! Formats and groups sums for the page and the terminal.

use std::{cmp::Reverse, collections::BTreeMap};

use allod_api::{
    CancelledJson, ContractJson, ContractPeriod, HEALTH_KIND, IN_BED, PaymentsTotalJson,
    PriceSource, SumJson, Url,
};
use allod_text::{row, time_text::days_between};
use itertools::Itertools;
use jiff::{Span, civil::Date};
use rust_decimal::{Decimal, RoundingStrategy::MidpointAwayFromZero, prelude::ToPrimitive};

use crate::{Messages, locale::Locale, plain};

/// Larger figures are left out, so that no sum can overflow.
const FIGURE_MAX: u32 = 1_000_000;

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

/// Joins a payment's counterparty and description into one label. The counterparty is left out if
/// the description contains it.
pub fn payment_label([counterparty, description]: [String; 2]) -> String {
    let joined = if description.contains(&counterparty) {
        description
    } else {
        format!("{counterparty} {description}")
    };
    row::truncate_label(joined.trim()).to_owned()
}

/// The name of a category, or of what a meter counts.
pub fn group_name(locale: &Locale, group: &str) -> String {
    find_group_name(locale, group).unwrap_or_else(|| plain(group))
}

/// Like [`group_name`], but `None` if the catalogue has no name for the group.
///
/// The id is derived from the group, because categories come from a data table and a record can
/// name any commodity.
pub(crate) fn find_group_name(locale: &Locale, group: &str) -> Option<String> {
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

/// Sums that may be added up and drawn in one chart.
pub struct Series<'s> {
    pub unit: &'s str,
    /// Empty if the series mixes groups.
    pub group: &'s str,
    /// The sums, oldest first. There is at least one.
    pub sums: Vec<&'s SumJson>,
}

impl<'s> Series<'s> {
    /// Returns one series for each unit, the most used first.
    pub fn by_unit(sums: &'s [SumJson]) -> Vec<Self> {
        Self::split(sums, |_| "")
    }

    /// Returns one series for each unit and group.
    pub fn by_group(sums: &'s [SumJson]) -> Vec<Self> {
        Self::split(sums, |sum| &sum.group)
    }

    /// Splits sums into one series for each unit and value of `group`. The series with the most
    /// payments or days comes first.
    fn split(sums: &'s [SumJson], group: fn(&SumJson) -> &str) -> Vec<Self> {
        let parts = sums
            .iter()
            .into_group_map_by(|sum| (sum.unit.as_str(), group(sum)));
        let all = parts
            .into_iter()
            .map(|((unit, group), sums)| Self { unit, group, sums });
        all.sorted_by_cached_key(|series| (Reverse(series.count()), series.unit, series.group))
            .collect()
    }

    /// The number of payments or days in all periods.
    pub fn count(&self) -> u64 {
        self.sums.iter().map(|sum| sum.count).sum()
    }

    pub fn total(&self) -> Decimal {
        self.sums.iter().map(|sum| parse_number(&sum.value)).sum()
    }

    /// The first day of the last period.
    pub fn last_period_start(&self) -> Date {
        self.sums
            .last()
            .map(|sum| parse_day(&sum.from))
            .unwrap_or_default()
    }

    /// The total of each period, by its first day.
    pub fn periods(&self) -> BTreeMap<Date, Decimal> {
        let mut periods = BTreeMap::new();
        for sum in &self.sums {
            *periods.entry(parse_day(&sum.from)).or_default() += parse_number(&sum.value);
        }
        periods
    }

    /// The total of each group from a day on, the largest first.
    pub fn groups(&self, since: Date) -> Vec<(&'s str, Decimal)> {
        let later = self.sums.iter().filter(|sum| parse_day(&sum.from) >= since);
        let totals = later
            .map(|sum| (sum.group.as_str(), parse_number(&sum.value)))
            .into_grouping_map()
            .sum();
        totals
            .into_iter()
            .sorted_by_key(|&(group, total)| (Reverse(total), group))
            .collect()
    }
}

/// The screen of a contract's payments.
pub fn payments_url(contract: &ContractJson) -> Url {
    match contract.paid {
        Some(_) => Url::new("/payments").with_param("contract", &contract.record),
        None => Url::new("/payments").with_param("company", &contract.company_id),
    }
}

/// The name that distinguishes a contract from the payee's other contracts: its own name, or else
/// its price. A payee's only contract has none, unless it was named.
pub fn own_name(locale: &Locale, contract: &ContractJson) -> Option<String> {
    if contract.name.is_some() {
        return contract.name.clone();
    }

    // Only a contract that has siblings has a label.
    contract.label.as_ref()?;
    let amount = locale.money(parse_number(&contract.value), &contract.unit);
    Some(locale.text(msg!("contracts-by-price", amount)))
}

/// The payee's name with the contract's own, such as `Macif (Car)`.
pub fn full_name(locale: &Locale, contract: &ContractJson) -> String {
    match own_name(locale, contract) {
        Some(name) => plain(&format!("{} ({name})", contract.group)),
        None => plain(&contract.group),
    }
}

/// Formats the price, such as `€26.99 a month`.
pub fn price(locale: &Locale, contract: &ContractJson) -> String {
    if contract.source == PriceSource::Unknown {
        return locale.text("contracts-price-unknown");
    }
    price_at(locale, contract, &contract.value)
}

/// Formats what the contract would cost at this amount, such as `€29.99 a month`.
pub fn price_at(locale: &Locale, contract: &ContractJson, amount: &str) -> String {
    let amount = locale.money(parse_number(amount), &contract.unit);
    locale.text(match contract.months {
        0 => msg!("insights-price-weeks", amount, weeks = contract.weeks),
        1 if contract.per_year < 12 => {
            msg!("insights-price-paused", amount, count = contract.per_year)
        }
        months => msg!("insights-price", amount, months),
    })
}

/// The id of the words that say where a contract's price came from.
pub const fn source_id(source: PriceSource) -> &'static str {
    match source {
        PriceSource::Payments => "contracts-source-payments",
        PriceSource::Bill => "contracts-source-bill",
        PriceSource::Notice => "contracts-source-notice",
        PriceSource::Offer | PriceSource::Unknown => "contracts-source-offer",
        PriceSource::Former => "contracts-source-former",
        PriceSource::Correction => "contracts-source-you",
    }
}

/// A contract's notice period in words, if the person set one.
pub fn notice_period(locale: &Locale, contract: &ContractJson) -> Option<String> {
    let period = ContractPeriod::parse(contract.notice.as_ref()?)?;
    let id = match period {
        ContractPeriod::Days(_) => "contracts-days",
        ContractPeriod::Weeks(_) => "contracts-weeks",
        ContractPeriod::Months(_) => "contracts-months",
    };
    Some(locale.text(msg!(id, count = u64::from(period.parts().0))))
}

/// Today names a contract from this many days before it renews, or before the last day for notice.
pub const CONTRACT_NEAR_DAYS: i64 = 45;

/// The days from today to a day that the API gives. They are negative if it has passed.
pub fn days_until(locale: &Locale, day: &str) -> i64 {
    days_between(locale.day_ahead(0), parse_day(day))
}

/// Whether a running contract's price went up in the last `days`.
pub fn rose_within(locale: &Locale, contract: &ContractJson, days: i64) -> bool {
    contract.is_running()
        && contract
            .since
            .as_ref()
            .is_some_and(|since| parse_day(since) >= locale.day_ahead(-days))
}

/// How much more a year a contract costs, if its price went up when it last changed.
pub fn yearly_rise(contract: &ContractJson) -> Option<Decimal> {
    Some(contract.yearly(&contract.value) - contract.yearly(contract.before.as_ref()?))
}

/// Says that a payment followed a cancellation, if one did.
pub fn late_debit_warning(locale: &Locale, cancelled: &CancelledJson) -> Option<String> {
    let debit = cancelled.debit.as_ref()?;
    let id = if cancelled.last_day.is_some() {
        "insights-debit-late"
    } else {
        "insights-debit-since"
    };
    let amount = locale.money(parse_number(&debit.amount), &debit.currency);
    Some(locale.text(msg!(
        id,
        name = &cancelled.company,
        amount,
        day = locale.date_text(parse_day(&debit.date))
    )))
}

/// Returns a text such as "12 payments and one refund".
pub fn count_text(locale: &Locale, total: &PaymentsTotalJson) -> String {
    locale.text(msg!(
        "payments-counted",
        count = total.count,
        refunds = total.refunds
    ))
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Lang, insights::period::Period};

    #[test]
    fn the_running_month_is_told_as_unfinished() {
        let locale = Locale::new(Lang::English);
        let text = |days| Period::month(locale.day_ahead(days)).so_far_text(&locale);
        assert!(text(0).starts_with("so far in "));
        assert!(text(-31).starts_with("in "));
    }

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
