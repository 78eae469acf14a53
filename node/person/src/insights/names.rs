//! The names of contracts.
//!
//! Contracts are found anew after each import and have no id. So the record of a name lists some of
//! the contract's payments, and the name belongs to whichever contract has the newest of them.

use std::collections::HashMap;

use allod_api::CONTRACT_NAME_MAX;
use allod_app::{
    index::with_index,
    server::{Api, Reply, rows::short_digest},
};
use allod_core::failure::NodeRefusal;
use allod_finance::{Books, contracts::Contract, days_between};
use allod_formats::text::plain;
use allod_protocol::model::{path::Kind, value::Value};
use allod_search::Index;
use itertools::Itertools;

use crate::{
    companies::stored_record::{invalid_detail, lock_register, remove_path, set_fields},
    excerpt,
};

/// A reserved kind, so that no name is ever lent or given.
const KIND: &str = "renewal";
/// How many payments a name lists. With several, it survives when the last import is undone.
const LISTED_PAYMENTS_MAX: usize = 24;
/// A contract shows only three years of payments, so a list that is this many days behind is
/// written again.
const BEHIND_DAYS_MAX: i64 = 366;
/// The most words of a guessed name.
const WORDS_MAX: usize = 3;
/// Words of a bank's text that say how something was paid, and not what for.
const BANK_WORDS: &str = "prlv prelevement prélèvement sepa vir virement carte paiement ech \
    emetteur mdt mandat ref rum ics lib motif direct debit card payment";

/// The record of a name that the person gave.
struct NameRecord {
    path: String,
    name: String,
    /// The ids of some payments, newest first and separated by spaces.
    payments: String,
}

/// A name that the person gave, matched to a running contract.
struct GivenName {
    /// The path of its record.
    record: String,
    name: String,
    /// The contract's index in the books.
    contract_index: usize,
    /// The days from its newest listed payment to the contract's last one.
    behind_days: i64,
}

/// Reads the records that hold a name.
fn read_name_records(index: &Index) -> Vec<NameRecord> {
    let mut records = Vec::new();
    index.for_each_row(KIND, &mut |row| {
        if !row.is_given() && !row.text("title").is_empty() {
            records.push(NameRecord {
                path: format!("{KIND}/{}", row.id),
                name: plain(row.short_text("title")),
                payments: row.text("payments").to_owned(),
            });
        }
    });
    records
}

/// Loads the names of the running contracts. Of two for one contract, the newer comes last.
async fn load_matched_names(api: &Api, books: &Books) -> Reply<Vec<GivenName>> {
    let records = with_index(api, |index| read_name_records(index)).await?;
    if records.is_empty() {
        return Ok(Vec::new());
    }

    let mut by_payment_id = HashMap::new();
    for (contract_index, contract) in books.contracts.iter().enumerate() {
        for &payment_index in &contract.payments {
            let payment = &books.payments[payment_index];
            let behind_days = days_between(payment.day, contract.last_day);
            by_payment_id.insert(&*payment.record, (contract_index, behind_days));
        }
    }

    let mut names = Vec::new();
    for record in records {
        let newest_match = record
            .payments
            .split(' ')
            .find_map(|id| by_payment_id.get(id));
        if let Some(&(contract_index, behind_days)) = newest_match {
            names.push(GivenName {
                record: record.path,
                name: record.name,
                contract_index,
                behind_days,
            });
        }
    }
    names.sort_by_key(|name| -name.behind_days);
    Ok(names)
}

/// Loads the names that the person gave, by each contract's index in the books. A name whose list
/// of payments has fallen behind gets a new list.
pub async fn load_given_names(api: &Api, books: &Books) -> Reply<HashMap<usize, String>> {
    let mut newest = HashMap::new();
    for name in load_matched_names(api, books).await? {
        newest.insert(name.contract_index, name);
    }

    let mut names = HashMap::new();
    for (index, given) in newest {
        if given.behind_days > BEHIND_DAYS_MAX {
            let fields = vec![payments_field(books, &books.contracts[index])];
            // The old list serves for two more years, so a failed write must not hide the
            // contracts.
            set_fields(api, &given.record, fields).await.ok();
        }
        names.insert(index, given.name);
    }
    Ok(names)
}

/// The field that lists a contract's payments, the newest first.
fn payments_field(books: &Books, contract: &Contract) -> (&'static str, Value) {
    let newest = contract.payments.iter().rev().take(LISTED_PAYMENTS_MAX);
    let ids = newest.map(|index| &books.payments[*index].record).join(" ");
    ("payments", Value::text(ids))
}

/// Names the contract that has this payment, and returns its index in the books. An empty name
/// removes the given one.
///
/// # Errors
/// The name is longer than [`CONTRACT_NAME_MAX`] characters, or no contract has the payment.
pub async fn set_name(api: &Api, books: &Books, payment_id: &str, name: &str) -> Reply<usize> {
    let name = plain(name).trim().to_owned();
    if name.chars().count() > CONTRACT_NAME_MAX {
        return Err(invalid_detail("contract"));
    }
    let index = find_contract_index(books, payment_id).ok_or_else(|| NodeRefusal::NoPayment {
        id: excerpt(payment_id),
    })?;

    let _lock = lock_register(api).await;
    let mut former_names = load_matched_names(api, books).await?;
    former_names.retain(|former| former.contract_index == index);

    if !name.is_empty() {
        let record = match former_names.pop() {
            Some(newest) => newest.record,
            None => format!("{KIND}/name-{:x}", short_digest(payment_id.as_bytes())),
        };
        let fields = vec![
            ("title", Value::text(name)),
            payments_field(books, &books.contracts[index]),
        ];
        set_fields(api, &record, fields).await?;
    }

    for former in former_names {
        remove_path(api, &former.record).await?;
    }
    Ok(index)
}

/// Finds the index in the books of the contract that has the payment with this id.
pub(crate) fn find_contract_index(books: &Books, payment_id: &str) -> Option<usize> {
    let has_id = |index: &usize| {
        books
            .payments
            .get(*index)
            .is_some_and(|payment| &*payment.record == payment_id)
    };
    books
        .contracts
        .iter()
        .position(|contract| contract.payments.iter().any(has_id))
}

/// Removes the names whose payments are all gone, since a name alone can reveal what somebody paid
/// for. `kind` is that of the records that were just removed, or `None` for any.
pub async fn remove_orphaned_names(api: &Api, kind: Option<&Kind>) -> Reply<()> {
    if api.is_company() || kind.is_some_and(|kind| kind.as_str() != "transaction") {
        return Ok(());
    }

    let _lock = lock_register(api).await;
    for record in with_index(api, |index| find_orphaned_names(index)).await? {
        remove_path(api, &record).await?;
    }
    Ok(())
}

/// Returns the paths of the names that list only payments which no longer exist.
fn find_orphaned_names(index: &Index) -> Vec<String> {
    let mut names = Vec::new();
    index.for_each_row(KIND, &mut |row| {
        let payments = row.text("payments");
        if !row.is_given() && !payments.is_empty() {
            names.push((format!("{KIND}/{}", row.id), payments.to_owned()));
        }
    });

    let is_gone = |id: &str| {
        index
            .field_text(&format!("transaction/{id}"), "amount")
            .is_none()
    };
    names
        .into_iter()
        .filter(|(_, payments)| payments.split(' ').all(is_gone))
        .map(|(path, _)| path)
        .collect()
}

/// The distinct words of a bank's label in lower case, without references and banking terms.
pub fn significant_words(label: &str) -> Vec<String> {
    let is_word = |word: &&str| word.chars().count() > 2 && word.chars().all(char::is_alphabetic);
    let is_bank_word = |word: &str| BANK_WORDS.split(' ').any(|bank_word| bank_word == word);

    label
        .split([' ', '/', ',', ':', '*'])
        .filter(is_word)
        .map(str::to_lowercase)
        .filter(|word| !is_bank_word(word))
        .unique()
        .collect()
}

/// Makes a name of the distinctive words that the labels of a contract's last two payments share.
pub fn guess_name(
    last_label: &str,
    previous_label: &str,
    is_distinctive: impl Fn(&str) -> bool,
) -> Option<String> {
    let previous_words = significant_words(previous_label);
    let name = significant_words(last_label)
        .iter()
        .filter(|word| previous_words.contains(word) && is_distinctive(word))
        .take(WORDS_MAX)
        .join(" ");

    let mut letters = name.chars();
    let capitalized = letters.next()?.to_uppercase().chain(letters);
    Some(capitalized.take(CONTRACT_NAME_MAX).collect())
}
