//! Reads the documents, and joins them with the register and the person's payments.

use std::{
    cmp::Reverse,
    collections::{HashMap, HashSet},
};

use allod_api::{
    ACCOUNT_SEPARATOR, BillState, DOCUMENT_KIND, Day, DocumentJson, ID_PREFIX, PAYMENT_PREFIX, SettlingPaymentJson,
    WAITING_DOCUMENT_KIND,
};
use allod_app::{
    index::with_index,
    server::{Api, Reply},
};
use allod_core::{
    finance::{
        Books, Payment, days_between,
        row::{Row, compact},
    },
    index::Index,
};
use allod_formats::{
    import::mail::{key, short_key},
    payee,
    payee::{brands, means::Means},
    time_text,
};
use allod_protocol::model::refusal::Refusal;
use itertools::{Itertools, izip};
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{
    document::{BILL, Confirmations, Document, Origin},
    fraud_warnings,
    fraud_warnings::{PaymentHistory, Verdict},
    payment_matching::Debit,
};
use crate::{
    companies::register::{Register, Sources},
    excerpt, non_empty,
};

/// A bill whose due day is longer ago is no longer called due. Most were paid from a statement that Allod never saw.
const DUE_FOR_DAYS: i64 = 60;
/// The fewest characters of an id that name a document.
const ID_MIN: usize = 4;

/// A document, with all that is shown about it.
pub struct ListedDocument {
    pub document: Document,
    pub json: DocumentJson,
    /// Whether the person confirmed or paid its issuer.
    pub is_trusted: bool,
}

/// The documents in which each of these words begins a word, newest first.
pub async fn read(api: &Api, words: &str) -> Reply<Vec<ListedDocument>> {
    let words: Vec<String> = payee::key(words).split_whitespace().map(|word| format!(" {word}")).collect();
    let (mut documents, found) = with_index(api, move |index| {
        let (mut documents, mut found) = (Vec::new(), Vec::new());
        for kind in [DOCUMENT_KIND, WAITING_DOCUMENT_KIND] {
            index.each(kind, &mut |row| {
                documents.push(Document::of(row, kind == WAITING_DOCUMENT_KIND));
                found.push(words.is_empty() || has_words(row, &words));
            });
        }
        (documents, found)
    })
    .await?;
    if documents.is_empty() {
        return Ok(Vec::new());
    }
    let (sources, confirmations, today) =
        (Sources::without_peers(api).await?, api.row::<Confirmations>().await?, Day::of(api.now()).date());
    let judged = with_index(api, move |index| {
        let register = sources.join();
        // A bill that is paid by direct debit prints the user's own account.
        let mine = own_accounts(&sources.books, index);
        for document in &mut documents {
            name_company(document, &register);
            let others = document.accounts().filter(|one| !mine.contains(*one)).join(ACCOUNT_SEPARATOR);
            document.account = others;
        }
        let paid = paid(&documents, &sources.books, &register, index);
        let verdicts = fraud_warnings::judge(&documents, &paid, &confirmations);
        let all = izip!(documents, verdicts, found).filter(|(.., is_found)| *is_found);
        let all = all.map(|(document, verdict, _)| describe(document, verdict, &confirmations, today));
        // A date in the future must not keep a stranger's bill at the top.
        let all = all.sorted_by_cached_key(|ListedDocument { document, .. }| {
            Reverse((document.day().map(|day| day.min(document.received_on().unwrap_or(day))), document.received))
        });
        all.collect()
    });
    judged.await
}

/// The document with this id, or the only one whose id begins like this.
pub async fn one(api: &Api, id: &str) -> Reply<ListedDocument> {
    let mut all = read(api, "").await?;
    let is_whole = all.iter().any(|one| one.document.id == id);
    all.retain(|one| one.document.id == id || !is_whole && id.len() >= ID_MIN && one.document.id.starts_with(id));
    if !is_whole && all.len() != 1 {
        return Err(Refusal::NoRecord { record: format!("{DOCUMENT_KIND}/{}", excerpt(id)) }.into());
    }
    Ok(all.swap_remove(0))
}

fn has_words(row: &Row, words: &[String]) -> bool {
    const SEARCHED: [&str; 8] = ["title", "company", "author", "sender", "reference", "amount", "file_name", "text"];
    let text: String = SEARCHED.iter().flat_map(|name| [" ".to_owned(), payee::key(row.text(name))]).collect();
    words.iter().all(|word| text.contains(word))
}

/// Gives a document the name and the id that its company has in the register.
fn name_company(document: &mut Document, register: &Register) {
    let name = if document.company.is_empty() { &document.author } else { &document.company };
    let sender = document.sender().filter(|_| !document.is_company_typed).and_then(|sender| register.sender(sender));
    let has_name = !key(name).is_empty();
    // The key leaves no sign in a name, so a stranger's name is never taken for an id.
    let named = || register.payee(&key(name)).or_else(|| register.payee(&short_key(name))).filter(|_| has_name);
    if let Some(entry) = sender.or_else(named) {
        (document.company, document.company_id) = (entry.name.clone(), entry.id());
        document.is_company_listed = entry.is_listed;
    } else if has_name {
        document.company_id = format!("{ID_PREFIX}{}", short_key(name));
    }
}

/// A text of a payment's record, made [`compact`]. It is empty if the record has none.
fn compact_text(index: &Index, record: &str, field: &str) -> String {
    compact(&index.text(record, field).unwrap_or_default())
}

/// Each payee's name with the accounts at which it was paid, and the first day of each. It is cached with the books.
struct Payees(HashMap<String, HashMap<String, Date>>);

fn own(books: &Books) -> impl Iterator<Item = &Payment> {
    books.payments.iter().filter(|payment| !payment.is_foreign)
}

impl Payees {
    fn of(books: &Books, index: &Index) -> Self {
        let mut payees: HashMap<String, HashMap<String, Date>> = HashMap::new();
        for payment in own(books) {
            let accounts = payees.entry(payment.payee_name().to_owned()).or_default();
            let account = compact_text(index, &payment.path(), "counterparty_account");
            if !account.is_empty() {
                accounts.entry(account).or_insert(payment.day);
            }
        }
        Self(payees)
    }
}

/// The accounts from which the person paid. They are cached with the books.
struct PaidFrom(HashSet<String>);

fn own_accounts(books: &Books, index: &Index) -> HashSet<String> {
    let account = |payment: &Payment| index.text(&payment.path(), "account");
    let paid_from = books.derived(|books| PaidFrom(own(books).filter_map(account).collect()));
    paid_from.0.iter().chain(&index.text("contact/me", "iban")).map(|account| compact(account)).collect()
}

fn paid(documents: &[Document], books: &Books, register: &Register, index: &Index) -> PaymentHistory {
    let company = |name: &str| register.payee(&key(name)).filter(|_| !name.is_empty()).map(|entry| entry.id());
    let mut paid = PaymentHistory::default();
    for (name, accounts) in &books.derived(|books| Payees::of(books, index)).0 {
        if let Some(id) = company(name) {
            // A number that is not an IBAN can't be compared with the one on a bill.
            let ibans = accounts.keys().filter(|account| account.starts_with(char::is_alphabetic));
            paid.companies.entry(id).or_default().extend(ibans.cloned());
        }
        for (account, day) in accounts {
            paid.accounts.entry(account.clone()).and_modify(|first| *first = *day.min(first)).or_insert(*day);
        }
    }
    for document in documents {
        if let Origin::Mail(sender) = &document.origin
            && !sender.contains('@')
            && let Some(id) = brands::by_domain(sender).and_then(|brand| company(brand.name))
            && paid.companies.contains_key(&id)
        {
            paid.brands.insert(sender.clone());
        }
    }
    let amounts: HashSet<Decimal> = documents.iter().filter_map(Document::owed).collect();
    let named: HashSet<&str> = documents.iter().filter_map(|one| one.paid_by.strip_prefix(PAYMENT_PREFIX)).collect();
    let debit = |payment: &Payment| {
        let record = payment.path();
        let texts = ["counterparty", "counterparty_account", "description", "reference"];
        let account = compact_text(index, &record, "counterparty_account");
        let is_comparable = account.starts_with(char::is_alphabetic) && payment.means != Some(Means::DirectDebit);
        Debit {
            account: if is_comparable { account } else { String::new() },
            is_at_till: payment.means == Some(Means::Card),
            label: texts.map(|name| compact_text(index, &record, name)).join(" "),
            record,
            is_transfer: payment.means == Some(Means::Transfer),
            day: payment.day,
            amount: payment.amount,
            currency: payment.currency.to_string(),
            payee: payment.payee_name().to_owned(),
            company_id: company(payment.payee_name()).unwrap_or_default(),
        }
    };
    let wanted = own(books).filter(|payment| amounts.contains(&payment.amount) || named.contains(&*payment.record));
    paid.debits = wanted.map(debit).collect();
    paid
}

fn describe(document: Document, verdict: Verdict<'_>, confirmations: &Confirmations, today: Date) -> ListedDocument {
    let Verdict { settlement, warnings, is_trusted } = verdict;
    let confirmed = confirmations.knows(&document.issuer());
    let is_settled = settlement.is_some_and(|settlement| !settlement.is_guess);
    let is_vouched = document.origin != Origin::Unconfirmed || document.is_due_typed || confirmed;
    let due = document.due.filter(|_| is_vouched);
    let late_days_max = if document.is_debited { 0 } else { DUE_FOR_DAYS };
    let state = match document.owed() {
        _ if document.category != BILL => BillState::None,
        _ if is_settled || !document.paid_by.is_empty() || document.payable == Some(Decimal::ZERO) => BillState::Paid,
        Some(_) if due.is_some_and(|due| days_between(due, today) <= late_days_max) => BillState::Due,
        _ => BillState::Open,
    };
    let mut guessed = document.guessed.clone();
    guessed.retain(|name| !(name == "amount" && is_settled && settlement.map(|by| by.debit.amount) == document.amount));
    guessed.extend(settlement.filter(|settlement| settlement.is_guess).map(|_| "paid_by".to_owned()));

    let json = DocumentJson {
        document: document.record(),
        title: document.title.clone(),
        category: document.category.clone(),
        company: non_empty(&document.company),
        company_id: non_empty(&document.company_id).filter(|_| document.is_company_listed),
        author: non_empty(&document.author),
        sender_host: non_empty(&document.host),
        sender: document.sender().map(str::to_owned),
        received: document.received.and_then(time_text::from_jiff).map(time_text::rfc3339),
        date: document.date.map(|date| date.to_string()),
        due: due.map(|due| due.to_string()),
        due_withheld: due != document.due,
        amount: document.amount.map(with_cents),
        payable: document.payable.map(with_cents),
        currency: non_empty(&document.currency),
        warnings,
        reference: non_empty(&document.reference),
        iban: non_empty(&document.account),
        direct_debit: document.is_debited,
        guessed,
        state,
        paid_by: settlement.map(|settlement| settlement.debit.record.clone()),
        payment: settlement
            .map(|by| SettlingPaymentJson { date: by.debit.day.to_string(), payee: by.debit.payee.clone() }),
        marked_paid: !document.paid_by.is_empty(),
        confirmed,
        waiting: document.is_waiting,
        bytes: document.bytes,
        original: non_empty(&document.original),
    };
    ListedDocument { document, json, is_trusted }
}

/// An amount with at least two decimals. It is never rounded.
fn with_cents(mut amount: Decimal) -> String {
    amount.rescale(amount.scale().max(2));
    amount.to_string()
}
