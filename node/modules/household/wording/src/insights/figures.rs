//! Formats and groups sums for the page and the terminal.

use std::{cmp::Reverse, collections::BTreeMap};

use allod_api::{
    CancelledJson, ContractJson, ContractPeriod, PaymentsTotalJson, PriceSource, SumJson, Url,
};
use allod_messages::{
    figures::{parse_day, parse_number},
    locale::Locale,
    plain,
};
use allod_text::{row, time_text::days_between};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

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

/// Whether that day is today or one of the next [`CONTRACT_NEAR_DAYS`].
pub fn is_near(locale: &Locale, day: &str) -> bool {
    (0..=CONTRACT_NEAR_DAYS).contains(&days_until(locale, day))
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

#[cfg(test)]
mod tests {
    use allod_messages::Lang;

    use super::*;
    use crate::insights::period::Period;

    #[test]
    fn the_running_month_is_told_as_unfinished() {
        allod_messages::install(&[crate::CATALOGUE]);
        let locale = Locale::new(Lang::English);
        let text = |days| Period::month(locale.day_ahead(days)).so_far_text(&locale);
        assert!(text(0).starts_with("so far in "));
        assert!(text(-31).starts_with("in "));
    }
}
