//! Describes the contracts that the payments show, with their cancellations.

use std::collections::HashMap;

use allod_api::{CancelledJson, ContractJson, LateDebitJson, PAYMENT_PREFIX};
use allod_app::{index::with_index, server::Api};
use allod_core::{
    failure::Failure,
    finance::{Books, contracts::Contract},
    index::Index,
};
use allod_messages::insights::{contract_json, figures::label};

use crate::letters::cancellations::Cancellation;

/// Returns the contracts, each with its cancellation, and all cancellations. Some end a contract that has stopped.
pub async fn read(api: &Api, books: &Books) -> Result<(Vec<ContractJson>, Vec<CancelledJson>), Failure> {
    let mut labels = labels(api, books).await?;
    let all = Cancellation::all(api, books).await?;
    let described = |one: &Cancellation| CancelledJson {
        request: one.request.clone(),
        company: one.who.clone(),
        sent: one.sent.into(),
        last_day: one.last_day.map(String::from),
        sure: one.is_sure,
        debit: one.debit(books).map(|paid| LateDebitJson {
            date: paid.day.to_string(),
            amount: paid.amount.normalize().to_string(),
            currency: paid.currency.to_string(),
        }),
    };
    let marked = |contract: &Contract| ContractJson {
        record: last_record(books, contract).to_owned(),
        label: labels.remove(last_record(books, contract)).filter(|label| !label.is_empty()),
        cancelled: all.iter().find(|one| one.ends(contract)).map(described),
        ..contract_json(contract)
    };
    Ok((books.contracts.iter().map(marked).collect(), all.iter().map(described).collect()))
}

/// The id of a contract's last payment.
fn last_record<'b>(books: &'b Books, contract: &Contract) -> &'b str {
    contract.payments.last().and_then(|place| books.payments.get(*place)).map_or("", |payment| &*payment.record)
}

/// The bank's texts of the contracts whose payee has several, by the id of their last payment.
async fn labels(api: &Api, books: &Books) -> Result<HashMap<String, String>, Failure> {
    let mut counts: HashMap<&str, usize> = HashMap::new();
    for contract in &books.contracts {
        *counts.entry(contract.key.as_str()).or_default() += 1;
    }
    let ambiguous = books.contracts.iter().filter(|contract| counts[contract.key.as_str()] > 1);
    let ids: Vec<_> = ambiguous.map(|contract| last_record(books, contract).to_owned()).collect();
    if ids.is_empty() {
        return Ok(HashMap::new());
    }
    with_index(api, move |index: &mut Index| {
        let mut found: HashMap<String, String> = HashMap::new();
        for id in ids {
            let record = format!("{PAYMENT_PREFIX}{id}");
            let texts = ["counterparty", "description"].map(|field| index.text(&record, field).unwrap_or_default());
            found.insert(id, label(texts));
        }
        found
    })
    .await
}
