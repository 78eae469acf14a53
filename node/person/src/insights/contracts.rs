//! Describes the contracts that the payments show, with their cancellations.

use std::collections::HashMap;

use allod_api::{CancelledJson, ContractJson, LateDebitJson, PAYMENT_PREFIX};
use allod_app::{
    index::with_index,
    server::{Api, Reply},
};
use allod_core::{
    finance::{Books, contracts::Contract},
    index::Index,
};
use allod_messages::insights::{contract_json, figures::label, written};
use itertools::Itertools;

use crate::{buying::switches, letters::cancellations::Cancellation};

/// Returns the contracts, each with its cancellation, and all cancellations. Some end a contract that has stopped.
pub async fn read(api: &Api, books: &Books) -> Reply<(Vec<ContractJson>, Vec<CancelledJson>)> {
    let mut labels = labels(api, books).await?;
    let all = Cancellation::all(api, books).await?;
    let replacing = switches::replacing(api, books).await?;
    let described = |one: &Cancellation| CancelledJson {
        request: one.request.clone(),
        company: one.who.clone(),
        sent: one.sent.into(),
        last_day: one.last_day.map(String::from),
        sure: one.is_sure,
        debit: one.debit(books).map(|paid| LateDebitJson {
            date: paid.day.to_string(),
            amount: written(paid.amount),
            currency: paid.currency.to_string(),
        }),
    };
    let marked = |contract: &Contract| ContractJson {
        record: last_record(books, contract).to_owned(),
        label: labels.remove(last_record(books, contract)).filter(|label| !label.is_empty()),
        cancelled: all.iter().find(|one| one.ends(contract)).map(described),
        replaced_by: replacing.get(last_record(books, contract)).cloned(),
        ..contract_json(contract)
    };
    Ok((books.contracts.iter().map(marked).collect(), all.iter().map(described).collect()))
}

/// The id of a contract's last payment.
fn last_record<'b>(books: &'b Books, contract: &Contract) -> &'b str {
    contract.payments.last().and_then(|place| books.payments.get(*place)).map_or("", |payment| &*payment.record)
}

/// The bank's texts of the contracts whose payee has several, by the id of their last payment.
async fn labels(api: &Api, books: &Books) -> Reply<HashMap<String, String>> {
    let counts = books.contracts.iter().counts_by(|contract| &contract.key);
    let ambiguous = books.contracts.iter().filter(|contract| counts[&contract.key] > 1);
    let ids: Vec<_> = ambiguous.map(|contract| last_record(books, contract).to_owned()).collect();
    if ids.is_empty() {
        return Ok(HashMap::new());
    }
    with_index(api, move |index| {
        ids.iter().map(|id| (id.clone(), label_of(index, &format!("{PAYMENT_PREFIX}{id}")))).collect()
    })
    .await
}

/// The bank's label of the payment in this record.
pub fn label_of(index: &Index, record: &str) -> String {
    label(["counterparty", "description"].map(|field| index.text(record, field).unwrap_or_default()))
}
