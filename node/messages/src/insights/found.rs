//! Summarises an imported statement: its contracts, what they cost a month, and which prices went
//! up.

use std::cmp::Reverse;

use allod_api::ContractJson;
use itertools::Itertools;
use rust_decimal::Decimal;

use super::figures::{price_rise_text, rose_within};
use crate::locale::Locale;

/// The most expensive contracts that are named.
pub const NAMED_MAX: usize = 8;
/// A higher price is mentioned for this many days.
pub const RISE_DAYS: i64 = 365;

/// The contracts of some payments. There is at least one.
pub struct ContractSummary<'c> {
    pub locale: &'c Locale,
    /// By currency, and then the most expensive first.
    pub contracts: Vec<&'c ContractJson>,
}

impl<'c> ContractSummary<'c> {
    /// Summarises the contracts that still run. Returns `None` if there are none.
    pub fn new(locale: &'c Locale, contracts: &'c [ContractJson]) -> Option<Self> {
        let mut contracts: Vec<_> = contracts
            .iter()
            .filter(|contract| contract.is_running())
            .collect();
        contracts.sort_by_cached_key(|contract| {
            (&contract.unit, Reverse(contract.yearly(&contract.value)))
        });
        (!contracts.is_empty()).then_some(Self { locale, contracts })
    }

    /// What they cost a month, in each currency.
    pub fn monthly_cost(&self) -> String {
        let total = |same_currency: &[&ContractJson]| {
            let yearly: Decimal = same_currency
                .iter()
                .map(|contract| contract.yearly(&contract.value))
                .sum();
            self.locale.money(
                (yearly / Decimal::from(12)).round_dp(2),
                &same_currency[0].unit,
            )
        };

        let mut totals = self
            .contracts
            .chunk_by(|left, right| left.unit == right.unit)
            .map(total);
        totals.join(&format!(" {} ", self.locale.text("page-and")))
    }

    /// Returns a title such as "Allod found 17 regular payments, about €1,234.00 a month".
    pub fn title(&self) -> String {
        self.locale.text(msg!(
            "insights-found",
            count = self.contracts.len(),
            amount = self.monthly_cost()
        ))
    }

    /// The contracts whose price rose in the last [`RISE_DAYS`] days, the latest first, each with a
    /// sentence about the rise. There are at most [`NAMED_MAX`].
    pub fn price_rises(&self) -> Vec<(&'c ContractJson, String)> {
        let risen = self
            .contracts
            .iter()
            .filter(|contract| rose_within(self.locale, contract, RISE_DAYS));
        let latest = risen.sorted_by_key(|contract| Reverse(&contract.since));
        latest
            .filter_map(|contract| Some((*contract, price_rise_text(self.locale, contract)?)))
            .take(NAMED_MAX)
            .collect()
    }

    /// A text that says how many more contracts there are than the [`NAMED_MAX`] that are listed,
    /// if there are more.
    pub fn unnamed_text(&self) -> Option<String> {
        let count = self.contracts.len().saturating_sub(NAMED_MAX);
        if count == 0 {
            return None;
        }
        Some(self.locale.text(msg!("insights-found-others", count)))
    }
}
