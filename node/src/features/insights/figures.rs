//! Formats and groups sums for the page and the terminal.

use std::{cmp::Reverse, collections::BTreeMap};

use allod_api::{ContractJson, MeterJson, SumJson, Url};
use allod_core::finance::{days_between, row};
use jiff::{Span, civil::Date};
use maud::{Markup, html};
use rust_decimal::{Decimal, RoundingStrategy::MidpointAwayFromZero, prelude::ToPrimitive};

use super::period::Period;
use crate::{
    messages::plain,
    page::{Locale, bdi},
};

pub fn number(text: &str) -> Decimal {
    text.parse().unwrap_or_default()
}

pub fn day(text: &str) -> Date {
    text.parse().unwrap_or_default()
}

pub fn months_before(day: Date, months: i64) -> Date {
    day.saturating_sub(Span::new().months(months))
}

/// Scales `part` so that `whole` equals `steps`.
pub fn share(part: Decimal, whole: Decimal, steps: usize) -> usize {
    (part * Decimal::from(steps)).checked_div(whole).and_then(|share| share.round().to_usize()).unwrap_or(0)
}

/// Formats a quantity, such as `212 kWh`. Below 100 it keeps one decimal, as in `7.4 kWh`. Hours are written with
/// their minutes.
pub fn measure(locale: &Locale, amount: Decimal, unit: &str) -> String {
    if unit == "h" && amount >= Decimal::ZERO {
        let minutes = share(amount, Decimal::ONE, 60);
        return format!("{}\u{a0}h\u{a0}{:02}\u{a0}min", minutes / 60, minutes % 60);
    }
    let rounded = amount.round_dp_with_strategy((amount.abs() < Decimal::ONE_HUNDRED).into(), MidpointAwayFromZero);
    let unit = if unit == "steps" { locale.text("insights-unit-steps") } else { plain(unit) };
    format!("{}\u{a0}{unit}", locale.amount(&rounded.normalize().to_string())).trim_end().to_owned()
}

/// Joins the two texts that a bank gives a payment.
pub fn label([counterparty, description]: [String; 2]) -> String {
    let joined =
        if description.contains(&counterparty) { description } else { format!("{counterparty} {description}") };
    row::label(joined.trim()).to_owned()
}

/// The name of a category, or of what a meter counts.
pub fn group_name(locale: &Locale, group: &str) -> String {
    let id = format!("insights-group-{}", group.replace('_', "-"));
    if locale.has(&id) { locale.text(&id) } else { plain(group) }
}

/// A month's name from one of the catalogue's lists.
pub fn month_name(locale: &Locale, list: &str, day: Date) -> String {
    locale.text(list).split('|').nth(usize::from(day.month().unsigned_abs()) - 1).unwrap_or_default().to_owned()
}

/// Formats a month, such as `December 2026`.
pub fn month(locale: &Locale, day: Date) -> String {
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

    fn split(sums: &'s [SumJson], group: fn(&SumJson) -> &str) -> Vec<Self> {
        let mut parts: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for sum in sums {
            parts.entry((sum.unit.as_str(), group(sum))).or_default().push(sum);
        }
        let mut all: Vec<Self> = parts.into_iter().map(|((unit, group), sums)| Self { unit, group, sums }).collect();
        all.sort_by_key(|series| Reverse(series.count()));
        all
    }

    pub fn count(&self) -> u64 {
        self.sums.iter().map(|sum| sum.count).sum()
    }

    pub fn total(&self) -> Decimal {
        self.sums.iter().map(|sum| number(&sum.value)).sum()
    }

    /// The first day of the last period.
    pub fn last(&self) -> Date {
        self.sums.last().map(|sum| day(&sum.from)).unwrap_or_default()
    }

    /// The total of each period, by its first day.
    pub fn periods(&self) -> BTreeMap<Date, Decimal> {
        let mut periods = BTreeMap::new();
        for sum in &self.sums {
            *periods.entry(day(&sum.from)).or_default() += number(&sum.value);
        }
        periods
    }

    /// The total of each group from a day on, the largest first.
    pub fn groups(&self, since: Date) -> Vec<(&'s str, Decimal)> {
        let mut groups: BTreeMap<&str, Decimal> = BTreeMap::new();
        for sum in self.sums.iter().filter(|sum| day(&sum.from) >= since) {
            *groups.entry(&sum.group).or_default() += number(&sum.value);
        }
        let mut groups: Vec<_> = groups.into_iter().collect();
        groups.sort_by_key(|(_, total)| Reverse(*total));
        groups
    }
}

/// The day of a contract's next payment. A day that has passed is named as such, since the statements may be old.
pub fn expected(locale: &Locale, contract: &ContractJson) -> String {
    let text = locale.date_text(day(&contract.to));
    if day(&contract.to) < locale.day_ahead(0) { locale.text(msg!("insights-was-expected", day = text)) } else { text }
}

/// The screen of a contract's payments.
pub fn payments_url(contract: &ContractJson) -> Url {
    Url::new("/payments").with("contract", &contract.record)
}

/// Renders the bank's text that tells a contract from the payee's other contracts, if there are any.
pub fn hint(contract: &ContractJson) -> Markup {
    html! { @if let Some(label) = &contract.label { " " span.hint { (bdi(label)) } } }
}

/// The payee's name with that text, for the terminal.
pub fn full_name(contract: &ContractJson) -> String {
    match &contract.label {
        Some(label) => plain(&format!("{} ({label})", contract.group)),
        None => plain(&contract.group),
    }
}

/// Formats the price, such as `€26.99 a month`.
pub fn price(locale: &Locale, contract: &ContractJson) -> String {
    let amount = locale.money(number(&contract.value), &contract.unit);
    locale.text(match contract.months {
        0 => msg!("insights-price-weeks", amount, weeks = contract.weeks),
        1 if contract.per_year < 12 => msg!("insights-price-paused", amount, count = contract.per_year),
        months => msg!("insights-price", amount, months),
    })
}

/// Whether a contract runs for a quarter or longer, and renews within `days`.
pub fn renews_within(locale: &Locale, contract: &ContractJson, days: i64) -> bool {
    contract.cancelled.is_none()
        && contract.months >= 3
        && (0..=days).contains(&days_between(locale.day_ahead(0), day(&contract.to)))
}

pub fn rose_within(locale: &Locale, contract: &ContractJson, days: i64) -> bool {
    contract.cancelled.is_none() && contract.since.as_ref().is_some_and(|since| day(since) >= locale.day_ahead(-days))
}

/// Returns a title such as "You used 8% less electricity than in 2025", and the figures behind it. Returns `None`
/// without an earlier year.
pub fn comparison(locale: &Locale, meter: &MeterJson) -> Option<(String, String)> {
    let (value, before, year) = (number(&meter.value), number(&meter.before), day(&meter.last).year());
    if before <= Decimal::ZERO {
        return None;
    }
    let title = msg!(
        "insights-against",
        group = meter.group.clone(),
        what = group_name(locale, &meter.group),
        percent = share((value - before).abs(), before, 100),
        way = if value < before { "less" } else { "more" },
        year = (year - 1).to_string()
    );
    let line = msg!(
        "insights-against-line",
        amount = measure(locale, value, &meter.unit),
        before = measure(locale, before, &meter.unit),
        year = year.to_string(),
        days = meter.days
    );
    Some((locale.text(title), locale.text(line)))
}

/// Returns a sentence such as "You used 212 kWh of electricity in December 2026".
pub fn used(locale: &Locale, group: &str, amount: String, day: jiff::civil::Date) -> String {
    if let Some(so_far) = Period::month(day).so_far(locale, group, &amount) {
        return so_far;
    }
    let (what, month) = (group_name(locale, group), month(locale, day));
    locale.text(msg!("insights-used", group, what, amount, month))
}
