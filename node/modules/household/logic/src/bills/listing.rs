//! Loads the documents, and combines them with the register and the person's payments.
//!
//! One screen asks for the listing several times, so it is cached with all that it was made from.
//! The cache is attached to the books, so locking the node drops it.

pub(super) mod doubts;
pub(super) mod readings;

use std::{
    cmp::Reverse,
    collections::{HashMap, HashSet},
    sync::Arc,
};

use allod_api::{
    BillWarning, DOCUMENT_KIND, DocumentJson, INVOICE_KIND, OpenValue, Standing,
    WAITING_DOCUMENT_KIND,
};
use allod_bills::{
    debts::{self, Debt, grouping::Joins},
    document::{Confirmations, Document, DocumentOrigin},
    payment_matching::ledger::{Evidence, Ledger},
};
use allod_handlers::{
    index::with_index,
    server::{Api, Reply},
};
use allod_protocol::{
    model::refusal::Refusal,
    sharing::gift::acceptance::{Decision, ListDecisions},
};
use allod_search::Index;
use allod_text::{account, address::Country, names, row::Row, time_text};
use itertools::{Itertools, izip};
use jiff::civil::Date;
use rust_decimal::Decimal;
use tokio::sync::Mutex;

use super::{
    document::PAID_BY_HAND,
    earlier_answers::EarlierAnswers,
    fraud_warnings::{self, Assessment},
    identity,
    payment_history::{self, Statements},
    transfer,
    views::{self, StateContext},
};
use crate::{
    books::books,
    collected_statements::{AcceptedStatements, believed_books},
    companies::register::RegisterSources,
    excerpt, today,
};

/// The fewest characters of an id that name a document.
const ID_MIN: usize = 4;
/// The kinds of records that a listing reads. It also reads the person's own IBAN and country, but a
/// change of those drops the books, and the listing with them.
const SOURCE_KINDS: [&str; 4] = [
    DOCUMENT_KIND,
    WAITING_DOCUMENT_KIND,
    INVOICE_KIND,
    "transaction",
];

/// A debt or another document, with all that is shown about it.
#[derive(Clone)]
pub struct ListedDocument {
    /// The main document, which states the debt.
    pub document: Document,
    /// All its documents, oldest first.
    pub documents: Vec<Document>,
    pub json: DocumentJson,
    /// Whether its sender is confirmed.
    pub is_trusted: bool,
    /// The names of the collected statements that have a payment for it, and are not accepted.
    pub awaited_statements: Vec<String>,
    /// The `transaction` records that the person named for it, each with how much it takes of them.
    pub named_payments: Vec<(String, Decimal)>,
}

impl ListedDocument {
    /// The register's id under which it is listed: that of its company once its sender is
    /// confirmed, and until then that of the sender itself. It is empty if there is none.
    pub fn filed_under(&self) -> &str {
        let document = &self.document;
        let is_unjoined_peer =
            matches!(document.origin, DocumentOrigin::Shop(_)) && !document.identity.is_joined_peer;
        if self.is_trusted && !is_unjoined_peer {
            &document.company_id
        } else {
            &document.identity.own_id
        }
    }

    /// The register's id of its company, if its sender is confirmed and it is not suspect.
    pub fn confirmed_company(&self) -> Option<&str> {
        let id = self.filed_under();
        (self.json.is_trusted() && !id.is_empty()).then_some(id)
    }

    /// The amount of the payment that is offered for it, unless that is in another currency.
    pub fn offered_amount(&self) -> Option<Decimal> {
        let payment = self.json.payment.as_ref()?;
        let currency = &self.document.currency;
        let is_comparable =
            currency.is_empty() || payment.currency.is_empty() || *currency == payment.currency;
        if is_comparable && self.json.is_guessed("paid_by") {
            payment.amount.parse().ok()
        } else {
            None
        }
    }

    /// Whether its sender is confirmed, and it waits for the answer how that sender's bills are to
    /// be read.
    pub fn asks_terms(&self) -> bool {
        let mut open = self.json.reading.iter().flat_map(|reading| &reading.open);
        self.json.standing == Standing::Confirmed && open.any(|value| *value != OpenValue::Amount)
    }

    /// Those of its documents that are from its confirmed sender. A suspect bill has none.
    pub fn confirmed_documents(&self) -> impl Iterator<Item = &Document> {
        let main = &self.document;
        self.documents.iter().filter(move |document| {
            let is_from_same = document.id == main.id
                || document.origin == main.origin
                    && (main.has_proven_sender()
                        || !main.mail_digest.is_empty()
                            && document.mail_digest == main.mail_digest);
            self.json.is_trusted() && is_from_same
        })
    }
}

/// The debts and other documents, newest first.
#[derive(Default)]
pub struct Listing {
    pub documents: Vec<ListedDocument>,
    /// The day of the first payment in the person's statements, unless there is no document.
    pub statements_begin: Option<Date>,
    /// The last day that the statements of all accounts cover, unless there is no document.
    pub statements_end: Option<Date>,
}

/// All that a listing depends on, besides the books.
#[derive(Clone, PartialEq)]
struct ListingInputs {
    today: Date,
    /// The revision of each of the [`SOURCE_KINDS`].
    revisions: [u64; SOURCE_KINDS.len()],
    /// That of the register's sources, which are read at another moment.
    register_revision: u64,
    /// The shops whose invoices the person accepted.
    shops: Vec<Decision>,
    confirmations: Confirmations,
    joins: Joins,
    earlier_answers: EarlierAnswers,
    accepted: AcceptedStatements,
}

/// The listing that was built last.
struct CachedListing {
    inputs: ListingInputs,
    listing: Arc<Listing>,
}

/// Finds the debts and other documents in one of whose documents each of the `words` begins a word.
/// An amount or a phone number among them is found however it is written.
pub async fn search<'l>(
    api: &Api,
    listing: &'l Arc<Listing>,
    words: &str,
) -> Reply<Vec<&'l ListedDocument>> {
    let split = |text: &str| -> Vec<String> {
        names::key(text)
            .split_whitespace()
            .map(|word| format!(" {word}"))
            .collect()
    };
    let number = allod_search::NumberSearch::parse(words)
        .map(|number| (split(number.other_words()), number));
    let words = split(words);
    let mut documents = Vec::from_iter(&listing.documents);
    if words.is_empty() || documents.is_empty() {
        return Ok(documents);
    }

    let all = Arc::clone(listing);
    let found = with_index(api, move |index| {
        let mut found = find_documents(index, &all.documents, &words);
        if let Some((other_words, number)) = &number {
            let others = find_documents(index, &all.documents, other_words);
            found.extend(
                others
                    .into_iter()
                    .filter(|record| index.has_number(record, number)),
            );
        }
        found
    })
    .await?;
    documents.retain(|listed| {
        let mut documents = listed.documents.iter();
        documents.any(|document| found.contains(&document.record_path()))
    });
    Ok(documents)
}

/// Loads all debts and other documents, with the day on which the statements begin.
pub async fn load_listing(api: &Api) -> Reply<Arc<Listing>> {
    let mut shops = api.output(ListDecisions(Vec::new())).await?;
    shops.retain(|shop| shop.kind.as_str() == INVOICE_KIND && shop.accepted == Some(true));
    let has_documents = with_index(api, |index| {
        index.revision(DOCUMENT_KIND) != 0 || index.revision(WAITING_DOCUMENT_KIND) != 0
    });
    if !has_documents.await? && shops.is_empty() {
        return Ok(Arc::default());
    }

    // The revisions are read before the documents, so a change in between makes the next call
    // build.
    let sources = RegisterSources::load_without_peers(api).await?;
    let inputs = ListingInputs {
        today: today(api).date(),
        revisions: with_index(api, |index| SOURCE_KINDS.map(|kind| index.revision(kind))).await?,
        register_revision: sources.revision(),
        shops,
        confirmations: api.load_row().await?,
        joins: api.load_row().await?,
        earlier_answers: api.load_row().await?,
        accepted: api.load_row().await?,
    };

    let shared = sources
        .books
        .get_or_derive(|_| Mutex::<Option<CachedListing>>::default());
    let mut slot = shared.lock().await;
    let cached = match slot.take().filter(|cached| cached.inputs == inputs) {
        Some(cached) => cached,
        None => CachedListing {
            listing: Arc::new(build_listing(api, sources, inputs.clone()).await?),
            inputs,
        },
    };
    Ok(Arc::clone(&slot.insert(cached).listing))
}

/// Reads the documents, groups them into debts, and describes those.
async fn build_listing(
    api: &Api,
    sources: RegisterSources,
    inputs: ListingInputs,
) -> Reply<Listing> {
    let ListingInputs {
        today,
        shops,
        confirmations,
        joins,
        earlier_answers,
        accepted,
        ..
    } = inputs;
    let mut documents = with_index(api, move |index| read_documents(index, &shops)).await?;
    if documents.is_empty() {
        return Ok(Listing::default());
    }

    let statements_end = believed_books(api).await?.coverage.end();
    // A statement that waits for a yes may suggest payments.
    let all_books = books(api).await?;
    let listing = with_index(api, move |index| {
        let register = sources.register();
        let statements = Statements::new(&all_books, &accepted, index);
        // A bill that is paid by direct debit prints the user's own account.
        let own_accounts = statements.own_accounts(index);
        let country = index
            .field_text("contact/me", "country")
            .unwrap_or_default();
        let country = Country::find(&country).map_or_else(String::new, |it| it.code.to_uppercase());
        for document in &mut documents {
            readings::apply_answers(document, &confirmations, &country);
            let other_accounts = document
                .accounts()
                .filter(|account| !own_accounts.iter().any(|own| account.is_named_by(own)));
            document.account_list = account::join(other_accounts).unwrap_or_default();
            if document.paid_by.is_empty() && earlier_answers.is_paid(document) {
                document.paid_by = PAID_BY_HAND.to_owned();
                document.is_paid_earlier = true;
            }
        }

        identity::identify(&mut documents, &register, sources.answers(), &confirmations);

        let debts = debts::group_into_debts(documents, &joins);
        let history =
            payment_history::build_history(&debts, &statements, &register, &confirmations, index);
        let verdicts = fraud_warnings::assess_debts(&debts, &history, &confirmations);
        let is_doubtful = verdicts.iter().map(|verdict| {
            !verdict.is_trusted
                || verdict.warnings.iter().any(BillWarning::is_grave)
                || verdict.warnings.contains(&BillWarning::AccountDisputed)
        });
        let suggestions = debts::suggest_joins(&debts, &is_doubtful.collect_vec(), &joins);
        let context = StateContext {
            earlier_answers: &earlier_answers,
            statements_begin: statements.first_day(),
            statements_end,
            today,
        };
        let accounts_to_pay = verdicts
            .iter()
            .map(|verdict| verdict.sender.account_to_pay.clone())
            .collect_vec();
        let mut listed = describe_all(debts, &verdicts, &context);
        doubts::mark(&mut listed, &suggestions);
        for (bill, account) in listed.iter_mut().zip(accounts_to_pay) {
            if let Some(account) = account {
                bill.json.transfer = transfer::offer(&bill.document, &account, &bill.json);
            }
        }

        // A date in the future must not keep a stranger's bill at the top.
        let listed =
            listed
                .into_iter()
                .sorted_by_cached_key(|ListedDocument { document, .. }| {
                    Reverse((
                        document
                            .day()
                            .map(|day| day.min(document.received_on().unwrap_or(day))),
                        document.received,
                    ))
                });
        Listing {
            documents: listed.collect(),
            statements_begin: context.statements_begin,
            statements_end,
        }
    });
    listing.await
}

/// Describes each debt, with the question about what nothing confirms. `verdicts` are in the order
/// of `debts`.
pub(super) fn describe_all(
    debts: Vec<Debt>,
    verdicts: &[Assessment<'_>],
    context: &StateContext<'_>,
) -> Vec<ListedDocument> {
    let ledgers = verdicts.iter().map(|verdict| &verdict.ledger).collect_vec();
    let paid_labels = readings::find_paid_labels(&debts, &ledgers);
    let describe = |(debt, verdict): (Debt, &Assessment<'_>)| {
        let mut listed = ListedDocument {
            json: views::describe_debt(&debt, verdict, context),
            is_trusted: verdict.is_trusted,
            awaited_statements: verdict.ledger.awaited_statements(),
            named_payments: list_named_payments(&debt, &verdict.ledger),
            document: debt.bill,
            documents: debt.documents,
        };
        readings::ask(&mut listed, &verdict.ledger, &paid_labels);
        listed
    };
    izip!(debts, verdicts).map(describe).collect()
}

fn list_named_payments(debt: &Debt, ledger: &Ledger<'_>) -> Vec<(String, Decimal)> {
    let mut named = Vec::new();
    for (settlement, counted) in &ledger.payments {
        let taken = match settlement.evidence {
            Evidence::Person => debt.marked_paid.unwrap_or_default(),
            Evidence::Part => *counted,
            _ => continue,
        };
        named.push((settlement.transaction.record.clone(), taken));
    }
    named
}

/// Reads all documents from the index.
fn read_documents(index: &Index, shops: &[Decision]) -> Vec<Document> {
    let mut documents = Vec::new();
    let mut add = |mut document: Document| {
        let record = document.record_path();
        document.stored = index.first_written_at(&record).and_then(time_text::to_jiff);
        if document.origin == DocumentOrigin::File && index.collected_from(&record).is_some() {
            document.origin = DocumentOrigin::Collected;
        }
        documents.push(document);
    };
    for kind in [DOCUMENT_KIND, WAITING_DOCUMENT_KIND] {
        index.for_each_row(kind, &mut |row| {
            add(Document::from_record(row, kind == WAITING_DOCUMENT_KIND));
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
            let mut invoice =
                Document::from_invoice(row, shop.giver.to_full_string(), &shop.peer, received);
            invoice.added_later = index.fields_given_after(&record, "number");
            add(invoice);
        }
    });
    documents
}

/// Finds the document with this id, or the only one whose id starts with it. Returns its debt and
/// the document.
pub async fn find_document(api: &Api, id: &str) -> Reply<(ListedDocument, Document)> {
    let listing = load_listing(api).await?;
    let debts = &listing.documents;
    let documents = || {
        debts
            .iter()
            .enumerate()
            .flat_map(|(index, debt)| debt.documents.iter().map(move |document| (index, document)))
    };
    let exact_match = documents().find(|(_, document)| document.id == id);
    let prefix_match = || {
        documents()
            .filter(|(_, document)| id.len() >= ID_MIN && document.id.starts_with(id))
            .exactly_one()
            .ok()
    };
    let not_found = || Refusal::NoRecord {
        record: format!("{DOCUMENT_KIND}/{}", excerpt(id)),
    };
    let (index, document) = exact_match
        .or_else(prefix_match)
        .map(|(index, document)| (index, document.clone()))
        .ok_or_else(not_found)?;
    Ok((debts[index].clone(), document))
}

/// The record paths of those `documents` that have all `words`.
fn find_documents(
    index: &Index,
    documents: &[ListedDocument],
    words: &[String],
) -> HashSet<String> {
    let documents = documents.iter().flat_map(|listed| &listed.documents);
    let by_path: HashMap<_, _> = documents
        .map(|document| (document.record_path(), document))
        .collect();

    let mut found = HashSet::new();
    for kind in [DOCUMENT_KIND, WAITING_DOCUMENT_KIND, INVOICE_KIND] {
        index.for_each_row(kind, &mut |row| {
            let record = format!("{kind}/{}", row.id);
            if let Some(document) = by_path.get(&record)
                && matches_words(document, row, words)
            {
                found.insert(record);
            }
        });
    }
    found
}

/// Whether a document's searchable fields contain all `words`, each of which starts with a space.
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
        .flat_map(|text| [" ".to_owned(), names::key(text)])
        .collect();
    words.iter().all(|word| text.contains(word))
}
