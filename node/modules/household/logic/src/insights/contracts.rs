//! Makes one record of each contract, from all that is known about it.
//!
//! The payments come first. A chosen offer (`offers`) and confirmed documents (`documents`) change
//! a record where they are newer than its last payment, and each can show a contract that the
//! payments don't show yet. The person's corrections come last. Every screen reads this one list.

mod documents;
pub mod offers;
mod record;
#[cfg(test)]
mod tests;

use std::collections::HashMap;

use allod_api::{CancelledJson, ContractJson, CorrectContract, LateDebitJson};
use allod_finance::Books;
use allod_handlers::{
    index::with_index,
    server::{Api, Reply},
};
use allod_household_wording::insights::{decimal_text, figures::payment_label};
use allod_runtime::failure::NodeRefusal;
use allod_search::Index;
use allod_text::sender_names::name_key;
use itertools::Itertools;
use jiff::civil::Date;

use self::{offers::ChosenOffers, record::Record};
use super::names;
use crate::{
    bills::{
        contract_document::{ContractDocument, printed_renewal},
        listing::load_listing,
    },
    collected_statements::believed_books,
    companies::register::RegisterSources,
    contract_notes::{self, NoteSubject},
    excerpt,
    insights::contracts::offers::has_offer_source,
    letters::cancellations::Cancellation,
    today,
};

/// The contracts and the cancellations, as the API shows them.
pub struct ContractOverview {
    /// The next to be paid comes first.
    pub contracts: Vec<ContractJson>,
    /// All cancellations, including those of contracts that have stopped.
    pub cancellations: Vec<CancelledJson>,
}

/// Describes all contracts and cancellations.
pub async fn load_overview(api: &Api) -> Reply<ContractOverview> {
    let believed = believed_books(api).await?;
    let books: &Books = &believed;
    let today = today(api).date();
    let records = load_records(api, books, today).await?;
    let mut labels = load_ambiguous_labels(api, books).await?;
    let mut guessed_names = guess_names(books, &labels);
    let cancellations = Cancellation::load_all(api, books).await?;
    let has_offer_source = has_offer_source(api, books).await?;

    // The records begin with the contracts of the books, in their order.
    let mut contracts = Vec::new();
    for (index, record) in records.iter().enumerate() {
        let label = labels.remove(&index).map(|labels| labels.last);
        let cancellation = cancellations
            .iter()
            .find(|cancellation| record.is_ended_by(cancellation));
        let json = record.describe(books, today);
        contracts.push(ContractJson {
            label: label.filter(|label| !label.is_empty()),
            name: json.name.clone().or_else(|| guessed_names.remove(&index)),
            cancelled: cancellation.map(|cancellation| cancellation_json(cancellation, books)),
            offers_can_come: has_offer_source && json.can_compare(),
            ..json
        });
    }
    contracts.sort_by(|a, b| a.to.cmp(&b.to));

    Ok(ContractOverview {
        contracts,
        cancellations: cancellations
            .iter()
            .map(|cancellation| cancellation_json(cancellation, books))
            .collect(),
    })
}

/// Stores the person's correction of a contract, and describes that contract.
///
/// # Errors
/// No contract has that id, or a value can't be read.
pub async fn correct(api: &Api, request: &CorrectContract) -> Reply<ContractJson> {
    let believed = believed_books(api).await?;
    let books: &Books = &believed;
    let not_found = || NodeRefusal::NoPayment {
        id: excerpt(&request.id),
    };

    let today = today(api).date();
    let records = load_records(api, books, today).await?;
    let record = records
        .iter()
        .find(|record| record.has_id(books, &request.id))
        .ok_or_else(not_found)?;
    contract_notes::save_note(api, books, &record.note_subject(), request).await?;

    let id = record.id(books);
    let contracts = load_overview(api).await?.contracts;
    let corrected = contracts.into_iter().find(|json| json.record == id);
    Ok(corrected.ok_or_else(not_found)?)
}

/// Builds the records. They begin with the contracts of the books, in their order.
async fn load_records(api: &Api, books: &Books, today: Date) -> Reply<Vec<Record>> {
    let mut records: Vec<Record> = books.contracts.iter().map(Record::detected).collect();
    for ChosenOffers(load) in api.contributions() {
        for offer in load(api, books).await? {
            offers::apply_offer(&mut records, books, &offer);
        }
    }
    if records.is_empty() && books.payments.is_empty() {
        return Ok(records);
    }

    let listing = load_listing(api).await?;
    let documents: Vec<ContractDocument> = listing
        .documents
        .iter()
        .filter_map(|listed| ContractDocument::read(listed, today))
        .collect();
    if !documents.is_empty() {
        let register = RegisterSources::load_without_peers(api).await?.register();
        let register_id = |name: &str| register.find_payee(&name_key(name)).map(|it| it.id());
        documents::identify_contracts(&mut records, books, &documents, register_id);
    }

    let subjects: Vec<NoteSubject<'_>> = records.iter().map(Record::note_subject).collect();
    let notes = contract_notes::load_notes(api, books, &subjects).await?;
    for (record, note) in records.iter_mut().zip(notes) {
        record.set_note(note);
    }

    documents::apply_documents(&mut records, &documents, today);
    load_printed_renewals(api, &mut records, &documents).await?;
    Ok(records)
}

/// Gives each record the renewal date that its newest bill prints.
async fn load_printed_renewals(
    api: &Api,
    records: &mut [Record],
    documents: &[ContractDocument],
) -> Reply<()> {
    let paths = documents::newest_bill_paths(records, documents);
    if paths.is_empty() {
        return Ok(());
    }

    let days = with_index(api, move |index| {
        let read = |(position, path): (usize, String)| (position, printed_renewal(index, &path));
        paths.into_iter().map(read).collect_vec()
    });
    for (position, day) in days.await? {
        records[position].printed_renewal = day;
    }
    Ok(())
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
