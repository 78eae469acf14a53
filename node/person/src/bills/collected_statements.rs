//! Keeps the collected statements that the person has not accepted out of their contracts.
//!
//! Contracts are found in a second set of books, without those statements. It is built only while
//! there is one, and is cached with the full books.

use std::{collections::BTreeSet, sync::Arc};

use allod_api::{CollectedStatementJson, OwedJson};
use allod_app::{
    books::books,
    index::with_index,
    server::{Api, Reply},
};
use allod_finance::{Books, contracts::Contract};
use allod_search::Index;
use tokio::sync::Mutex;

use super::payment_history::{AcceptedStatements, Statements, statement_id};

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
    fn build(all: &Books, accepted: AcceptedStatements, index: &Index) -> Self {
        // Summarising the statements looks up each payment in the index, which is slow.
        let awaited = if index.has_collected("transaction") {
            Statements::new(all, &accepted, index).awaited_files()
        } else {
            BTreeSet::new()
        };
        let is_awaited = |record: &str| {
            let source = index.collected_from(record);
            source.is_some_and(|(name, at)| awaited.contains(name) && !accepted.covers(name, at))
        };
        let books = (!awaited.is_empty()).then(|| Arc::new(index.books_without(is_awaited)));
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

        let all = Arc::clone(all);
        let built = with_index(api, move |index| Self::build(&all, accepted, index)).await?;
        Ok(slot.insert(built).clone())
    }
}

/// Returns the books of the statements that the person imported or accepted.
pub async fn believed_books(api: &Api) -> Reply<Arc<Books>> {
    let all = books(api).await?;
    let believed = BelievedBooks::load(api, &all).await?;
    Ok(believed.books.unwrap_or(all))
}

/// Adds the statements that pay no bill to those that are asked about, if accepting would change a
/// contract.
pub(super) async fn ask_for_contracts(api: &Api, owed: &mut OwedJson) -> Reply<()> {
    let all = books(api).await?;
    let believed = BelievedBooks::load(api, &all).await?;
    let Some(books) = believed.books else {
        return Ok(());
    };
    let terms = |contract: &Contract| (contract.key.clone(), contract.price, contract.next_day);
    let before = books.contracts.iter().map(terms);
    if before.eq(all.contracts.iter().map(terms)) {
        return Ok(());
    }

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
