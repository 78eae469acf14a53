//! Reads the documents, and joins them with the register and the person's payments.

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
    describing::{self, Circumstances},
    document::{Confirmations, Document},
    fraud_warnings, payment_history,
};
use crate::{
    companies::register::{Register, Sources},
    excerpt,
};

/// The fewest characters of an id that name a document.
const ID_MIN: usize = 4;

/// A debt or another document, with all that is shown about it.
pub struct ListedDocument {
    /// The paper that states it.
    pub document: Document,
    /// All its papers, oldest first.
    pub papers: Vec<Document>,
    pub json: DocumentJson,
    /// Whether the person confirmed or paid its issuer.
    pub is_trusted: bool,
}

/// The debts and other documents with a paper in which each of these words begins a word, newest
/// first.
pub async fn read(api: &Api, words: &str) -> Reply<Vec<ListedDocument>> {
    let words: Vec<String> = payee::key(words)
        .split_whitespace()
        .map(|word| format!(" {word}"))
        .collect();
    let mut shops = api.output(ListDecisions(Vec::new())).await?;
    shops.retain(|shop| shop.kind.as_str() == INVOICE_KIND && shop.accepted == Some(true));
    let (mut documents, found) =
        with_index(api, move |index| papers(index, &shops, &words)).await?;
    if documents.is_empty() {
        return Ok(Vec::new());
    }

    let sources = Sources::without_peers(api).await?;
    let today = Day::from_timestamp(api.now()).date();
    let confirmations = api.load_row::<Confirmations>().await?;
    let joins = api.load_row::<Joins>().await?;
    let judged = with_index(api, move |index| {
        let register = sources.join();
        // A bill that is paid by direct debit prints the user's own account.
        let mine = payment_history::own_accounts(&sources.books, index);
        for document in &mut documents {
            name_company(document, &register);
            let others = document
                .accounts()
                .filter(|one| !mine.contains(*one))
                .join(ACCOUNT_SEPARATOR);
            document.account = others;
        }

        let debts = debts::group(documents, &joins);
        let paid = payment_history::read(&debts, &sources.books, &register, index);
        let verdicts = fraud_warnings::judge(&debts, &paid, &confirmations);
        let is_doubtful = verdicts.iter().map(|verdict| {
            verdict
                .warnings
                .iter()
                .any(|one| *one != BillWarning::UnknownAccount)
        });
        let likely = debts::likely_parts(&debts, &is_doubtful.collect_vec(), &joins);
        let likely = likely
            .into_iter()
            .map(|whole| Some(describing::paper(&debts[whole?].bill)))
            .collect_vec();
        let around = Circumstances {
            confirmations: &confirmations,
            statements: paid.statements,
            today,
        };
        let all = izip!(debts, verdicts, likely)
            .filter(|(debt, ..)| debt.papers.iter().any(|one| found[&one.record()]));

        let all = all.map(|(debt, verdict, maybe_part_of)| ListedDocument {
            json: DocumentJson {
                maybe_part_of,
                ..describing::debt(&debt, &verdict, &around)
            },
            is_trusted: verdict.is_trusted,
            document: debt.bill,
            papers: debt.papers,
        });

        // A date in the future must not keep a stranger's bill at the top.
        let all = all.sorted_by_cached_key(|ListedDocument { document, .. }| {
            Reverse((
                document
                    .day()
                    .map(|day| day.min(document.received_on().unwrap_or(day))),
                document.received,
            ))
        });
        all.collect()
    });
    judged.await
}

/// All papers, and for the record of each whether it has these words.
fn papers(
    index: &Index,
    shops: &[Decision],
    words: &[String],
) -> (Vec<Document>, HashMap<String, bool>) {
    let mut documents = Vec::new();
    let mut found = HashMap::new();
    let mut add = |document: Document, row: &Row| {
        found.insert(
            document.record(),
            words.is_empty() || has_words(&document, row, words),
        );
        documents.push(document);
    };
    for kind in [DOCUMENT_KIND, WAITING_DOCUMENT_KIND] {
        index.for_each_row(kind, &mut |row| {
            add(Document::of(row, kind == WAITING_DOCUMENT_KIND), row)
        });
    }

    let given = shops.iter().flat_map(|shop| {
        index
            .gift_paths(shop.giver, INVOICE_KIND)
            .into_iter()
            .map(move |it| (it, shop))
    });
    let given: HashMap<String, &Decision> = given.collect();
    index.for_each_row(INVOICE_KIND, &mut |row| {
        let record = format!("{INVOICE_KIND}/{}", row.id);
        if let Some(shop) = given.get(&record) {
            let received = index.first_written_at(&record).and_then(time_text::to_jiff);
            add(
                Document::of_invoice(row, shop.giver.long(), &shop.peer, received),
                row,
            );
        }
    });
    (documents, found)
}

/// The debt of the paper with this id, or of the only one whose id begins like this, and that
/// paper.
pub async fn one(api: &Api, id: &str) -> Reply<(ListedDocument, Document)> {
    let mut all = read(api, "").await?;
    let papers = || {
        all.iter()
            .enumerate()
            .flat_map(|(at, one)| one.papers.iter().map(move |paper| (at, paper)))
    };
    let whole = papers().find(|(_, paper)| paper.id == id);
    let begun = || {
        papers()
            .filter(|(_, paper)| id.len() >= ID_MIN && paper.id.starts_with(id))
            .exactly_one()
            .ok()
    };
    let missing = || Refusal::NoRecord {
        record: format!("{DOCUMENT_KIND}/{}", excerpt(id)),
    };
    let (at, paper) = whole
        .or_else(begun)
        .map(|(at, paper)| (at, paper.clone()))
        .ok_or_else(missing)?;
    Ok((all.swap_remove(at), paper))
}

fn has_words(document: &Document, row: &Row, words: &[String]) -> bool {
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
fn name_company(document: &mut Document, register: &Register) {
    let name = if document.company.is_empty() {
        &document.author
    } else {
        &document.company
    };
    let sender = match document.sender() {
        Some(sender) if !document.is_company_typed => register.sender(sender),
        _ => None,
    };
    let has_name = !name_key(name).is_empty();

    // The key leaves no sign in a name, so a stranger's name is never taken for an id.
    let named = || {
        if !has_name {
            return None;
        }
        register
            .payee(&name_key(name))
            .or_else(|| register.payee(&short_name_key(name)))
    };

    if let Some(entry) = sender.or_else(named) {
        document.company = entry.name.clone();
        document.company_id = entry.id();
        document.is_company_listed = entry.is_listed;
    } else if has_name {
        document.company_id = format!("{ID_PREFIX}{}", short_name_key(name));
    }
}
