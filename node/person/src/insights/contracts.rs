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

/// Returns the contracts, each with its cancellation, and all cancellations. Some end a contract
/// that has stopped.
pub async fn read(api: &Api, books: &Books) -> Reply<(Vec<ContractJson>, Vec<CancelledJson>)> {
    let mut labels = labels(api, books).await?;
    let mut given = names::given(api, books).await?;
    let mut guessed = guessed_names(books, &labels);
    let all = Cancellation::all(api, books).await?;
    let described = |one: &Cancellation| CancelledJson {
        request: one.request.clone(),
        company: one.who.clone(),
        sent: one.sent.into(),
        last_day: one.last_day.map(String::from),
        sure: one.is_sure,
        debit: one.debit(books).map(|paid| LateDebitJson {
            date: paid.day.to_string(),
            amount: decimal_text(paid.amount),
            currency: paid.currency.to_string(),
        }),
    };

    let marked = |(place, contract): (usize, &Contract)| ContractJson {
        record: last_record(books, contract).to_owned(),
        label: labels
            .remove(&place)
            .map(|[last, _]| last)
            .filter(|label| !label.is_empty()),
        name: given.remove(&place).or_else(|| guessed.remove(&place)),
        cancelled: all.iter().find(|one| one.ends(contract)).map(described),
        ..contract_json(contract)
    };
    let contracts = books.contracts.iter().enumerate().map(marked).collect_vec();
    let contracts = crate::buying::switches::mark_replaced(api, books, contracts).await?;
    Ok((contracts, all.iter().map(described).collect()))
}

/// The id of a contract's last payment.
fn last_record<'b>(books: &'b Books, contract: &Contract) -> &'b str {
    contract
        .payments
        .last()
        .and_then(|place| books.payments.get(*place))
        .map_or("", |payment| &*payment.record)
}

/// The bank's texts of a contract's last payment and of the one before, by the contract's place in
/// the books.
type Labels = HashMap<usize, [String; 2]>;

/// The labels of the contracts whose payee has several.
async fn labels(api: &Api, books: &Books) -> Reply<Labels> {
    let counts = books.contracts.iter().counts_by(|contract| &contract.key);
    let mut records = Vec::new();
    for (place, contract) in books.contracts.iter().enumerate() {
        if let [.., before, last] = contract.payments[..]
            && counts[&contract.key] > 1
        {
            records.push((place, [last, before].map(|at| books.payments[at].path())));
        }
    }
    if records.is_empty() {
        return Ok(HashMap::new());
    }

    with_index(api, move |index| {
        records
            .iter()
            .map(|(place, pair)| {
                (
                    *place,
                    pair.each_ref().map(|record| label_of(index, record)),
                )
            })
            .collect()
    })
    .await
}

/// Names each of those contracts by the words that neither its payee's name nor the payee's other
/// contracts have.
fn guessed_names(books: &Books, labels: &Labels) -> HashMap<usize, String> {
    let mut guessed = HashMap::new();
    for (payee, all) in labels
        .iter()
        .into_group_map_by(|(place, _)| &books.contracts[**place].name)
    {
        let counts = all
            .iter()
            .map(|(_, [last, _])| last)
            .chain([payee])
            .flat_map(|text| names::words(text))
            .counts();
        for (place, pair) in all {
            guessed.extend(names::guess(pair, |word| counts[word] == 1).map(|name| (*place, name)));
        }
    }
    guessed
}

/// The bank's label of the payment in this record.
pub fn label_of(index: &Index, record: &str) -> String {
    payment_label(
        ["counterparty", "description"]
            .map(|field| index.field_text(record, field).unwrap_or_default()),
    )
}
