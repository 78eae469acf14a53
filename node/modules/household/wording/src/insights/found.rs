//! Summarises an imported statement: its contracts, what they cost a month, and which prices went
//! up.

use std::cmp::Reverse;

use allod_api::ContractJson;
use allod_messages::locale::Locale;
use itertools::Itertools;
use rust_decimal::Decimal;

use super::figures::rose_within;

/// The most expensive contracts that are named.
const NAMED_MAX: usize = 8;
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

    /// The most expensive contracts, and as many again whose price rose in the last [`RISE_DAYS`]
    /// days.
    pub fn highlights(&self) -> Vec<&'c ContractJson> {
        let (dearest, others) = self.contracts.split_at(self.contracts.len().min(NAMED_MAX));
        let risen = others
            .iter()
            .filter(|contract| rose_within(self.locale, contract, RISE_DAYS));
        dearest
            .iter()
            .chain(risen.take(NAMED_MAX))
            .copied()
            .collect()
    }
}
