//! Describes the contracts that the payments show, with their names and cancellations.

use std::collections::HashMap;

use allod_api::{CancelledJson, ContractJson, LateDebitJson};
use allod_app::{
    index::with_index,
    server::{Api, Reply},
};
use allod_finance::{Books, contracts::Contract};
use allod_messages::insights::{contract_json, decimal_text, figures::payment_label};
use allod_search::Index;
use itertools::Itertools;

use super::names;
use crate::letters::cancellations::Cancellation;

/// The contracts and the cancellations, as the API shows them.
pub struct ContractOverview {
    /// In the order of [`Books::contracts`], each with its cancellation.
    pub contracts: Vec<ContractJson>,
    /// All cancellations, including those of contracts that have stopped.
    pub cancellations: Vec<CancelledJson>,
}

/// Describes all contracts and cancellations.
pub async fn load_overview(api: &Api, books: &Books) -> Reply<ContractOverview> {
    let mut labels = load_ambiguous_labels(api, books).await?;
    let mut given_names = names::load_given_names(api, books).await?;
    let mut guessed_names = guess_names(books, &labels);
    let cancellations = Cancellation::load_all(api, books).await?;

    let mut contracts = Vec::new();
    for (index, contract) in books.contracts.iter().enumerate() {
        let label = labels.remove(&index).map(|labels| labels.last);
        let cancellation = cancellations
            .iter()
            .find(|cancellation| cancellation.ends_contract(contract));
        contracts.push(ContractJson {
            record: last_payment_id(books, contract).to_owned(),
            label: label.filter(|label| !label.is_empty()),
            name: given_names
                .remove(&index)
                .or_else(|| guessed_names.remove(&index)),
            cancelled: cancellation.map(|cancellation| cancellation_json(cancellation, books)),
            ..contract_json(contract)
        });
    }

    Ok(ContractOverview {
        contracts: crate::buying::switches::mark_replaced(api, books, contracts).await?,
        cancellations: cancellations
            .iter()
            .map(|cancellation| cancellation_json(cancellation, books))
            .collect(),
    })
}

/// Describes a cancellation, with a debit that came in spite of it.
fn cancellation_json(cancellation: &Cancellation, books: &Books) -> CancelledJson {
    CancelledJson {
        request: cancellation.request.clone(),
        company: cancellation.who.clone(),
        sent: cancellation.sent_on.into(),
        last_day: cancellation.last_day.map(String::from),
        sure: cancellation.is_last_day_stated,
        debit: cancellation
            .find_later_debit(books)
            .map(|payment| LateDebitJson {
                date: payment.day.to_string(),
                amount: decimal_text(payment.amount),
                currency: payment.currency.to_string(),
            }),
    }
}

/// The id of a contract's last payment.
fn last_payment_id<'b>(books: &'b Books, contract: &Contract) -> &'b str {
    contract
        .payments
        .last()
        .and_then(|index| books.payments.get(*index))
        .map_or("", |payment| &*payment.record)
}

/// The bank's labels of a contract's last payment and of the one before.
struct RecentLabels {
    last: String,
    previous: String,
}

/// Loads the labels of the contracts whose payee has several, by the contract's index in the books.
async fn load_ambiguous_labels(api: &Api, books: &Books) -> Reply<HashMap<usize, RecentLabels>> {
    let contracts_per_payee = books.contracts.iter().counts_by(|contract| &contract.key);

    let mut records = Vec::new();
    for (contract_index, contract) in books.contracts.iter().enumerate() {
        if let [.., previous, last] = contract.payments[..]
            && contracts_per_payee[&contract.key] > 1
        {
            records.push((
                contract_index,
                books.payments[last].path(),
                books.payments[previous].path(),
            ));
        }
    }
    if records.is_empty() {
        return Ok(HashMap::new());
    }

    with_index(api, move |index| {
        let mut by_contract = HashMap::new();
        for (contract_index, last, previous) in records {
            let labels = RecentLabels {
                last: bank_label(index, &last),
                previous: bank_label(index, &previous),
            };
            by_contract.insert(contract_index, labels);
        }
        by_contract
    })
    .await
}

/// Names each contract by the words of its labels that neither its payee's name nor the payee's
/// other contracts have.
fn guess_names(books: &Books, labels: &HashMap<usize, RecentLabels>) -> HashMap<usize, String> {
    let by_payee = labels
        .iter()
        .into_group_map_by(|(index, _)| &books.contracts[**index].name);

    let mut guessed = HashMap::new();
    for (payee, contracts) in by_payee {
        let last_labels = contracts.iter().map(|(_, labels)| &labels.last);
        let word_counts = last_labels
            .chain([payee])
            .flat_map(|text| names::significant_words(text))
            .counts();
        let is_distinctive = |word: &str| word_counts[word] == 1;

        for (index, labels) in contracts {
            if let Some(name) = names::guess_name(&labels.last, &labels.previous, is_distinctive) {
                guessed.insert(*index, name);
            }
        }
    }
    guessed
}

/// The bank's label of the payment in this record.
pub fn bank_label(index: &Index, record: &str) -> String {
    let text = |field| index.field_text(record, field).unwrap_or_default();
    payment_label([text("counterparty"), text("description")])
}
