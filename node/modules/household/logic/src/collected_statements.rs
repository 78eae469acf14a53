//! Keeps the collected statements that the person has not accepted out of their companies, their
//! contracts and their spending, and from moving the day on which their statements end.
//!
//! These come from a second set of books, without those statements. It is built only while there is
//! one, and is cached with the full books.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use allod_api::{CollectedStatementJson, OwedJson};
use allod_finance::Books;
use allod_handlers::{
    index::with_index,
    server::{
        Api, Reply,
        rows::{SingletonRow, short_digest},
    },
};
use allod_protocol::model::{codec::Coded, time::Timestamp};
use allod_search::Index;
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;

use crate::books::{books, cache::books_without};

/// The collected statements that the person accepted, by their [`statement_id`], each with the time
/// of that answer. It does not cover what a file of the same name brings later.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct AcceptedStatements(pub BTreeMap<String, Timestamp>);

impl Coded for AcceptedStatements {}

impl SingletonRow for AcceptedStatements {
    const NAME: &'static str = "documents.statements";
}

impl AcceptedStatements {
    /// Whether the person accepted what the file of this name wrote at that time.
    pub fn covers(&self, name: &str, written_at: Timestamp) -> bool {
        let accepted_at = self.0.get(&statement_id(name));
        accepted_at.is_some_and(|accepted_at| written_at <= *accepted_at)
    }
}

/// The id of the collected statement with this file name.
pub fn statement_id(name: &str) -> String {
    format!("{:016x}", short_digest(name.as_bytes()))
}

/// The books without the statements that wait for the person's yes.
#[derive(Clone)]
struct BelievedBooks {
    accepted: AcceptedStatements,
    /// The names of the statements that were left out.
    awaited: BTreeSet<String>,
    /// There are none if nothing was left out, since the full books must not hold themselves.
    books: Option<Arc<Books>>,
}

impl BelievedBooks {
    fn build(accepted: AcceptedStatements, index: &Index) -> Self {
        let awaited_file = |record: &str| {
            let (name, written_at) = index.collected_from(record)?;
            (!accepted.covers(name, written_at)).then_some(name)
        };

        // Looking up each payment in the index is slow.
        let mut awaited = BTreeSet::new();
        if index.has_collected("transaction") {
            index.for_each_row("transaction", &mut |row| {
                let file = awaited_file(&format!("transaction/{}", row.id));
                awaited.extend(file.map(str::to_owned));
            });
        }

        let is_awaited = |record: &str| awaited_file(record).is_some();
        let books = (!awaited.is_empty()).then(|| Arc::new(books_without(index, is_awaited)));
        Self {
            accepted,
            awaited,
            books,
        }
    }

    async fn load(api: &Api, all: &Arc<Books>) -> Reply<Self> {
        let accepted: AcceptedStatements = api.load_row().await?;
        let shared = all.get_or_derive(|_| Mutex::<Option<Self>>::default());
        let mut slot = shared.lock().await;
        if let Some(cached) = slot.as_ref().filter(|cached| cached.accepted == accepted) {
            return Ok(cached.clone());
        }

        let built = with_index(api, move |index| Self::build(accepted, index)).await?;
        Ok(slot.insert(built).clone())
    }
}

/// Returns the books of the statements that the person imported or accepted.
pub async fn believed_books(api: &Api) -> Reply<Arc<Books>> {
    let all = books(api).await?;
    let believed = BelievedBooks::load(api, &all).await?;
    Ok(believed.books.unwrap_or(all))
}

/// Adds the statements that pay no bill to those that are asked about.
pub async fn add_other_statements(api: &Api, owed: &mut OwedJson) -> Reply<()> {
    let believed = BelievedBooks::load(api, &books(api).await?).await?;
    for name in believed.awaited {
        if owed.statements.iter().all(|asked| asked.name != name) {
            owed.statements.push(CollectedStatementJson {
                id: statement_id(&name),
                name,
                bills: 0,
            });
        }
    }
    Ok(())
}
