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
use itertools::Itertools;

use crate::{
    companies::stored_record::{bad_detail, lock, remove, set},
    excerpt,
};

/// A reserved kind, so that no name is ever lent or given.
const KIND: &str = "renewal";
/// How many payments a name lists. With several, it survives when the last import is undone.
const PAYMENTS_LISTED: usize = 24;
/// A contract shows only three years of payments, so a list that is this many days behind is
/// written again.
const BEHIND_DAYS: i64 = 366;
/// The most words of a guessed name.
const WORDS_MAX: usize = 3;
/// Words of a bank's text that say how something was paid, and not what for.
const BANK_WORDS: &str = "prlv prelevement prélèvement sepa vir virement carte paiement ech emetteur mdt mandat ref \
    rum ics lib motif direct debit card payment";

/// A name that the person gave.
struct Given {
    record: String,
    name: String,
    /// The contract's place in the books.
    contract: usize,
    /// The days from its newest listed payment to the contract's last one.
    behind_days: i64,
}

/// The names of the running contracts. Of two for one contract, the newer comes last.
async fn stored(api: &Api, books: &Books) -> Reply<Vec<Given>> {
    let rows = with_index(api, |index| {
        let mut rows = Vec::new();
        index.for_each_row(KIND, &mut |row| {
            if !row.is_given() && !row.text("title").is_empty() {
                rows.push((
                    row.id.clone(),
                    plain(row.short_text("title")),
                    row.text("payments").to_owned(),
                ));
            }
        });
        rows
    })
    .await?;

    if rows.is_empty() {
        return Ok(Vec::new());
    }

    let mut places = HashMap::new();
    for (place, contract) in books.contracts.iter().enumerate() {
        for payment in contract.payments.iter().map(|at| &books.payments[*at]) {
            places.insert(
                &*payment.record,
                (place, days_between(payment.day, contract.last_day)),
            );
        }
    }

    let found = rows.into_iter().filter_map(|(id, name, payments)| {
        let (contract, behind_days) = *payments
            .split(' ')
            .find_map(|payment| places.get(payment))?;
        Some(Given {
            record: format!("{KIND}/{id}"),
            name,
            contract,
            behind_days,
        })
    });
    Ok(found.sorted_by_key(|given| -given.behind_days).collect())
}

/// The names that the person gave, by each contract's place in the books.
pub async fn given(api: &Api, books: &Books) -> Reply<HashMap<usize, String>> {
    let newest: HashMap<_, _> = stored(api, books)
        .await?
        .into_iter()
        .map(|one| (one.contract, one))
        .collect();
    for one in newest.values() {
        if one.behind_days > BEHIND_DAYS {
            // The old list serves for two more years, so a failed write must not hide the
            // contracts.
            set(
                api,
                &one.record,
                vec![payments(books, &books.contracts[one.contract])],
            )
            .await
            .ok();
        }
    }

    Ok(newest
        .into_iter()
        .map(|(place, one)| (place, one.name))
        .collect())
}

/// The field that lists a contract's payments, the newest first.
fn payments(books: &Books, contract: &Contract) -> (&'static str, Value) {
    let mut ids = contract
        .payments
        .iter()
        .rev()
        .take(PAYMENTS_LISTED)
        .map(|at| &books.payments[*at].record);
    ("payments", Value::text(ids.join(" ")))
}

/// Names the contract that has this payment, and returns its place in the books. An empty name
/// removes the given one.
pub async fn give(api: &Api, books: &Books, payment: &str, name: &str) -> Reply<usize> {
    let name = plain(name).trim().to_owned();
    if name.chars().count() > CONTRACT_NAME_MAX {
        return Err(bad_detail("contract"));
    }

    let has_it = |contract: &Contract| {
        contract
            .payments
            .iter()
            .any(|at| &*books.payments[*at].record == payment)
    };
    let place = books
        .contracts
        .iter()
        .position(has_it)
        .ok_or_else(|| NodeRefusal::NoPayment {
            id: excerpt(payment),
        })?;
    let _lock = lock(api).await;
    let mut former = stored(api, books).await?;
    former.retain(|one| one.contract == place);

    if !name.is_empty() {
        let new = || format!("{KIND}/name-{:x}", short_digest(payment.as_bytes()));
        let record = former.pop().map_or_else(new, |one| one.record);
        set(
            api,
            &record,
            vec![
                ("title", Value::text(name)),
                payments(books, &books.contracts[place]),
            ],
        )
        .await?;
    }

    for one in former {
        remove(api, &one.record).await?;
    }
    Ok(place)
}

/// Removes the names whose payments are all gone. A name alone can tell what somebody paid for.
pub async fn after_removal(api: &Api, kind: Option<&Kind>) -> Reply<()> {
    if api.is_company() || kind.is_some_and(|kind| kind.as_str() != "transaction") {
        return Ok(());
    }

    let _lock = lock(api).await;
    let orphans = with_index(api, |index| {
        let mut names = Vec::new();
        index.for_each_row(KIND, &mut |row| {
            if !row.is_given() && !row.text("payments").is_empty() {
                names.push((
                    format!("{KIND}/{}", row.id),
                    row.text("payments").to_owned(),
                ));
            }
        });
        let is_gone = |id: &str| {
            index
                .field_text(&format!("transaction/{id}"), "amount")
                .is_none()
        };
        names.retain(|(_, payments)| payments.split(' ').all(is_gone));
        names
    });

    for (record, _) in orphans.await? {
        remove(api, &record).await?;
    }
    Ok(())
}

/// The words of a bank's text, in small letters and without its references.
pub fn words(label: &str) -> Vec<String> {
    let is_word = |word: &&str| word.chars().count() > 2 && word.chars().all(char::is_alphabetic);
    let all = label
        .split([' ', '/', ',', ':', '*'])
        .filter(is_word)
        .map(str::to_lowercase);
    all.filter(|word| BANK_WORDS.split(' ').all(|known| known != word))
        .unique()
        .collect()
}

/// Makes a name of the words that a contract's last two payments share, and that are its own.
pub fn guess([last, before]: &[String; 2], is_own: impl Fn(&str) -> bool) -> Option<String> {
    let before = words(before);
    let name = words(last)
        .iter()
        .filter(|word| before.contains(word) && is_own(word))
        .take(WORDS_MAX)
        .join(" ");
    let mut letters = name.chars();
    Some(
        letters
            .next()?
            .to_uppercase()
            .chain(letters)
            .take(CONTRACT_NAME_MAX)
            .collect(),
    )
}
