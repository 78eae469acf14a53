//! Describes sums, periods and what an import found.

pub mod figures;
pub mod found;
pub mod period;

use allod_api::ContractJson;
use allod_finance::contracts::{Contract, Rhythm};
use rust_decimal::Decimal;

/// Converts a detected contract to its JSON. What only the home knows is left empty: its record,
/// its label, its name and its cancellation.
pub fn contract_json(contract: &Contract) -> ContractJson {
    let (before, since) = contract
        .price_rise
        .map(|(before, since)| (decimal_text(before), since.to_string()))
        .unzip();
    let (months, weeks) = match contract.rhythm {
        Rhythm::Months(months) => (months, 0),
        Rhythm::Weeks(weeks) => (0, weeks),
    };
    ContractJson {
        from: contract.last_day.to_string(),
        to: contract.next_day.to_string(),
        value: decimal_text(contract.price),
        unit: contract.currency.clone(),
        group: contract.name.clone(),
        category: contract.category.to_owned(),
        months,
        weeks,
        per_year: contract.per_year,
        before,
        since,
        record: String::new(),
        count: contract.payments.len() as u64,
        label: None,
        name: None,
        cancelled: None,
        replaced_by: None,
        switched: false,
        last_payment_ahead: false,
    }
}

/// An amount as the API writes it, without trailing zeros.
pub fn decimal_text(amount: Decimal) -> String {
    amount.normalize().to_string()
}
