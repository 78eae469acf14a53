//! Describes sums, periods and what an import found.

pub mod figures;
pub mod found;
pub mod period;

use allod_api::{ContractJson, PriceSource, addressee_id};
use allod_finance::contracts::Contract;
use allod_text::rhythm::Rhythm;
use rust_decimal::Decimal;

/// Converts a detected contract to its JSON. What only the home knows is left empty: its record,
/// its names, its documents, its corrections and its end.
pub fn contract_json(contract: &Contract) -> ContractJson {
    let (before, since) = contract
        .price_rise
        .map(|(before, since)| (decimal_text(before), since.to_string()))
        .unzip();
    let (months, weeks) = match contract.rhythm {
        Rhythm::Months(months) => (months, 0),
        Rhythm::Weeks(weeks) => (0, weeks),
    };
    let mut json = ContractJson {
        from: contract.last_day.to_string(),
        to: contract.next_day.to_string(),
        day_is_stated: false,
        missed: contract.next_day < contract.statements_end,
        offers_can_come: false,
        value: decimal_text(contract.price),
        unit: contract.currency.clone(),
        group: contract.name.clone(),
        company_id: addressee_id("", &contract.name),
        peer_id: None,
        category: contract.category.to_owned(),
        is_water: contract.is_water(),
        source: PriceSource::Payments,
        source_id: None,
        paid: None,
        overruled: None,
        corrected: Vec::new(),
        bill: None,
        announced: None,
        renews: None,
        notice: None,
        notice_by: None,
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
        chosen_for: None,
    };

    // A payment for a quarter or longer renews the contract.
    if months >= 3 && json.can_cancel() {
        json.renews = Some(json.to.clone());
    }
    json
}

/// An amount as the API writes it, without trailing zeros.
pub fn decimal_text(amount: Decimal) -> String {
    amount.normalize().to_string()
}
