//! Loads the documents, and combines them with the register and the person's payments.

use std::{cmp::Reverse, collections::HashMap};

use allod_api::{
    ACCOUNT_SEPARATOR, BillWarning, DOCUMENT_KIND, Day, DocumentJson, ID_PREFIX, INVOICE_KIND,
    WAITING_DOCUMENT_KIND,
};
use allod_app::{
    index::with_index,
    server::{Api, Reply},
};
use allod_finance::row::Row;
use allod_formats::{
    import::mail::{name_key, short_name_key},
    payee, time_text,
};
use allod_protocol::{
    model::refusal::Refusal,
    sharing::gift::acceptance::{Decision, ListDecisions},
};
use allod_search::Index;
use itertools::{Itertools, izip};

use super::{
    debts::{self, Joins},
    document::{Confirmations, Document},
    fraud_warnings, payment_history,
    views::{self, StateContext},
};
use crate::{
    companies::register::{Register, RegisterSources},
    excerpt,
};

/// The fewest characters of an id that name a document.
const ID_MIN: usize = 4;

/// A debt or another document, with all that is shown about it.
pub struct ListedDocument {
    /// The main paper, which states the debt.
    pub document: Document,
    /// All its papers, oldest first.
    pub papers: Vec<Document>,
    pub json: DocumentJson,
    /// Whether the person confirmed or paid its issuer.
    pub is_trusted: bool,
}

/// Loads the debts and other documents, newest first. Each of the search `words` must begin a word
/// in one of a debt's papers.
pub async fn load_documents(api: &Api, words: &str) -> Reply<Vec<ListedDocument>> {
    let words: Vec<String> = payee::key(words)
        .split_whitespace()
        .map(|word| format!(" {word}"))
        .collect();
    let mut shops = api.output(ListDecisions(Vec::new())).await?;
    shops.retain(|shop| shop.kind.as_str() == INVOICE_KIND && shop.accepted == Some(true));
    let (mut documents, matches_search) =
        with_index(api, move |index| read_papers(index, &shops, &words)).await?;
    if documents.is_empty() {
        return Ok(Vec::new());
    }

    let sources = RegisterSources::load_without_peers(api).await?;
    let today = Day::from_timestamp(api.now()).date();
    let confirmations = api.load_row::<Confirmations>().await?;
    let joins = api.load_row::<Joins>().await?;
    let listing = with_index(api, move |index| {
        let register = sources.build_register();
        // A bill that is paid by direct debit prints the user's own account.
        let own_accounts = payment_history::own_accounts(&sources.books, index);
        for document in &mut documents {
            resolve_company(document, &register);
            let other_accounts = document
                .accounts()
                .filter(|account| !own_accounts.contains(*account))
                .join(ACCOUNT_SEPARATOR);
            document.account_list = other_accounts;
        }

        let debts = debts::group_into_debts(documents, &joins);
        let history = payment_history::build_history(&debts, &sources.books, &register, index);
        let verdicts = fraud_warnings::assess_debts(&debts, &history, &confirmations);
        let is_doubtful = verdicts.iter().map(|verdict| {
            verdict
                .warnings
                .iter()
                .any(|warning| *warning != BillWarning::UnknownAccount)
        });
        let suggestions = debts::suggest_joins(&debts, &is_doubtful.collect_vec(), &joins);
        let suggestions = suggestions
            .into_iter()
            .map(|whole| Some(views::summarize_paper(&debts[whole?].bill)))
            .collect_vec();
        let context = StateContext {
            confirmations: &confirmations,
            statements: history.statement_period,
            today,
        };
        let listed = izip!(debts, verdicts, suggestions).filter(|(debt, ..)| {
            debt.papers
                .iter()
                .any(|paper| matches_search[&paper.record_path()])
        });

        let listed = listed.map(|(debt, verdict, maybe_part_of)| ListedDocument {
            json: DocumentJson {
                maybe_part_of,
                ..views::describe_debt(&debt, &verdict, &context)
            },
            is_trusted: verdict.is_trusted,
            document: debt.bill,
            papers: debt.papers,
        });

        // A date in the future must not keep a stranger's bill at the top.
        let listed = listed.sorted_by_cached_key(|ListedDocument { document, .. }| {
            Reverse((
                document
                    .day()
                    .map(|day| day.min(document.received_on().unwrap_or(day))),
                document.received,
            ))
        });
        listed.collect()
    });
    listing.await
}

/// Reads all papers from the index, and maps each record's path to whether it has these words.
fn read_papers(
    index: &Index,
    shops: &[Decision],
    words: &[String],
) -> (Vec<Document>, HashMap<String, bool>) {
    let mut documents = Vec::new();
    let mut matches_search = HashMap::new();
    let mut add = |document: Document, row: &Row| {
        matches_search.insert(
            document.record_path(),
            words.is_empty() || matches_words(&document, row, words),
        );
        documents.push(document);
    };
    for kind in [DOCUMENT_KIND, WAITING_DOCUMENT_KIND] {
        index.for_each_row(kind, &mut |row| {
            add(
                Document::from_record(row, kind == WAITING_DOCUMENT_KIND),
                row,
            )
        });
    }

    let giver_by_path = shops.iter().flat_map(|shop| {
        index
            .gift_paths(shop.giver, INVOICE_KIND)
            .into_iter()
            .map(move |path| (path, shop))
    });
    let giver_by_path: HashMap<String, &Decision> = giver_by_path.collect();
    index.for_each_row(INVOICE_KIND, &mut |row| {
        let record = format!("{INVOICE_KIND}/{}", row.id);
        if let Some(shop) = giver_by_path.get(&record) {
            let received = index.first_written_at(&record).and_then(time_text::to_jiff);
            add(
                Document::from_invoice(row, shop.giver.to_full_string(), &shop.peer, received),
                row,
            );
        }
    });
    (documents, matches_search)
}

/// Finds the paper with this id, or the only one whose id starts with it. Returns its debt and the
/// paper.
pub async fn find_document(api: &Api, id: &str) -> Reply<(ListedDocument, Document)> {
    let mut debts = load_documents(api, "").await?;
    let papers = || {
        debts
            .iter()
            .enumerate()
            .flat_map(|(index, debt)| debt.papers.iter().map(move |paper| (index, paper)))
    };
    let exact_match = papers().find(|(_, paper)| paper.id == id);
    let prefix_match = || {
        papers()
            .filter(|(_, paper)| id.len() >= ID_MIN && paper.id.starts_with(id))
            .exactly_one()
            .ok()
    };
    let not_found = || Refusal::NoRecord {
        record: format!("{DOCUMENT_KIND}/{}", excerpt(id)),
    };
    let (index, paper) = exact_match
        .or_else(prefix_match)
        .map(|(index, paper)| (index, paper.clone()))
        .ok_or_else(not_found)?;
    Ok((debts.swap_remove(index), paper))
}

/// Whether a paper's searchable fields contain all `words`, each of which starts with a space.
fn matches_words(document: &Document, row: &Row, words: &[String]) -> bool {
    const SEARCHED: [&str; 9] = [
        "company",
        "author",
        "sender",
        "reference",
        "amount",
        "total",
        "file_name",
        "text",
        "lines",
    ];

    let texts = SEARCHED
        .iter()
        .map(|name| row.text(name))
        .chain([document.title.as_str()]);
    let text: String = texts
        .flat_map(|text| [" ".to_owned(), payee::key(text)])
        .collect();
    words.iter().all(|word| text.contains(word))
}

/// Gives a document the name and the id that its company has in the register.
fn resolve_company(document: &mut Document, register: &Register) {
    let name = if document.company.is_empty() {
        &document.author
    } else {
        &document.company
    };
    let sender = match document.confirmed_sender() {
        Some(sender) if !document.is_company_typed => register.find_by_sender(sender),
        _ => None,
    };
    let has_name = !name_key(name).is_empty();

    // A name's key has no punctuation, so a stranger's name is never taken for an id.
    let find_by_name = || {
        if !has_name {
            return None;
        }
        register
            .find_payee(&name_key(name))
            .or_else(|| register.find_payee(&short_name_key(name)))
    };

    if let Some(entry) = sender.or_else(find_by_name) {
        document.company = entry.name.clone();
        document.company_id = entry.id();
        document.is_company_listed = entry.is_listed;
    } else if has_name {
        document.company_id = format!("{ID_PREFIX}{}", short_name_key(name));
    }
}
