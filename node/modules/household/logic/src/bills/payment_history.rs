//! What the person's bank statements show about the companies and the accounts that bills name.
//!
//! Anybody can get a file into a collected folder. So a statement from there shows nothing until
//! the person accepts it, and its payments are only suggested.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use allod_api::{Means, PAYMENT_PREFIX};
use allod_bills::{
    debts::Debt,
    document::{Confirmations, DocumentOrigin, OTHER},
    transaction::Transaction,
};
use allod_finance::{
    Books, Payment,
    payee::{self, brands},
};
use allod_protocol::model::time::Timestamp;
use allod_search::Index;
use allod_text::{
    account::{Account, compact_reference},
    names,
    row::truncate_label,
    sender_names::name_key,
    time_text::days_between,
};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use crate::{collected_statements::AcceptedStatements, companies::register::Register};

pub use allod_bills::transaction::PaymentHistory;

/// A prepayment lies at most this long before its bill.
const PREPAID_DAYS: i64 = 365;
/// A company collects its money once it has made this many direct debits. One may be an e-check.
const DEBITS_MIN: usize = 2;
/// The fewest characters of a bill's number that a payment's text can quote.
const QUOTED_MIN: usize = 3;
/// The most runs of letters or of digits that a quoted number consists of.
const PARTS_MAX: usize = 6;
/// The words with which banks label a payment that repeats by itself. `ppd` is the American code
/// for a prearranged debit.
const RECURRING_LABELS: [&str; 11] = [
    " standing order ",
    " sto ",
    " stdo ",
    " repeatpmt ",
    " autopay ",
    " auto pay ",
    " recurring ",
    " ppd ",
    " dauerauftrag ",
    " vir permanent ",
    " virement permanent ",
];

/// A text of a payment's record, made [`compact_reference`]. It is empty if the record has none.
fn compact_text(index: &Index, record: &str, field: &str) -> String {
    compact_reference(&index.field_text(record, field).unwrap_or_default())
}

/// The account that a payment went to, if its statement names one in a known form.
fn payee_account(index: &Index, record: &str) -> Option<Account> {
    let number = index.field_text(record, "counterparty_account")?;
    let bank = index.field_text(record, "counterparty_bank");
    Account::from_parts(&bank.unwrap_or_default(), &number)
}

/// The payments that come from the person's own statements, and not from a company.
fn own_payments(books: &Books) -> impl Iterator<Item = &Payment> {
    books
        .payments
        .iter()
        .filter(|payment| !payment.is_from_company)
}

/// What some of the person's payments show.
#[derive(Default)]
struct Summary {
    /// How each payee was paid, by its name.
    payees: HashMap<String, PayeeSummary>,
    /// The accounts from which they were paid.
    paid_from: HashSet<String>,
    first_day: Option<Date>,
}

#[derive(Default)]
struct PayeeSummary {
    accounts: HashSet<Account>,
    direct_debits: usize,
}

/// A summary for each collected file and time of writing, and one under `None` for all that the
/// person imported. They are cached with the books.
struct Summaries(HashMap<Option<(String, Timestamp)>, Summary>);

impl Summaries {
    fn collect(books: &Books, index: &Index) -> Self {
        let mut summaries = HashMap::<_, Summary>::new();
        for payment in own_payments(books) {
            let record = payment.path();
            let source = index
                .collected_from(&record)
                .map(|(name, written_at)| (name.to_owned(), written_at));
            let summary = summaries.entry(source).or_default();
            summary.first_day.get_or_insert(payment.day);
            summary
                .paid_from
                .extend(index.field_text(&record, "account"));

            let payee = payment.payee_name().to_owned();
            let paid = summary.payees.entry(payee).or_default();
            paid.accounts.extend(payee_account(index, &record));
            paid.direct_debits += usize::from(payment.means == Some(Means::DirectDebit));
        }
        Self(summaries)
    }
}

/// The person's bank statements.
pub struct Statements<'s> {
    books: &'s Books,
    accepted: &'s AcceptedStatements,
    summaries: Arc<Summaries>,
}

impl<'s> Statements<'s> {
    pub fn new(books: &'s Books, accepted: &'s AcceptedStatements, index: &Index) -> Self {
        Self {
            books,
            accepted,
            summaries: books.get_or_derive(|books| Summaries::collect(books, index)),
        }
    }

    /// The day of the first payment.
    pub fn first_day(&self) -> Option<Date> {
        self.believed()
            .filter_map(|summary| summary.first_day)
            .min()
    }

    /// The person's own bank accounts: those that they paid from, and the IBAN in their details.
    pub fn own_accounts(&self, index: &Index) -> HashSet<String> {
        let own_iban = index.field_text("contact/me", "iban");
        self.believed()
            .flat_map(|summary| &summary.paid_from)
            .chain(&own_iban)
            .map(|account| compact_reference(account))
            .collect()
    }

    /// The summaries of what the person imported or accepted.
    fn believed(&self) -> impl Iterator<Item = &Summary> {
        let summaries = self.summaries.0.iter();
        summaries
            .filter(move |(source, _)| match source {
                Some((name, written_at)) => self.accepted.covers(name, *written_at),
                None => true,
            })
            .map(|(_, summary)| summary)
    }

    /// The name of the collected file that a payment is from, unless the person accepted it.
    fn awaited_file(&self, payment: &Payment, index: &Index) -> Option<String> {
        let (name, written_at) = index.collected_from(&payment.path())?;
        if self.accepted.covers(name, written_at) {
            None
        } else {
            Some(name.to_owned())
        }
    }
}

/// Collects the companies and accounts that were paid, and the payments and refunds that may belong
/// to one of `debts`.
pub fn build_history(
    debts: &[Debt],
    statements: &Statements<'_>,
    register: &Register,
    confirmations: &Confirmations,
    index: &Index,
) -> PaymentHistory {
    let books = statements.books;
    let company_id_of = |name: &str| {
        if name.is_empty() {
            return None;
        }
        register.find_payee(&name_key(name)).map(|entry| entry.id())
    };
    let mut history = PaymentHistory::default();
    let mut debits = HashMap::<String, usize>::new();
    for (name, paid) in statements.believed().flat_map(|summary| &summary.payees) {
        history.accounts.extend(paid.accounts.iter().cloned());
        if let Some(id) = company_id_of(name) {
            *debits.entry(id.clone()).or_default() += paid.direct_debits;
            let accounts = history.companies.entry(id).or_default();
            accounts.extend(paid.accounts.iter().cloned());
        }
    }
    debits.retain(|_, count| *count >= DEBITS_MIN);
    history.debiting_companies = debits.into_keys().collect();

    for document in debts.iter().map(|debt| &debt.bill) {
        if let DocumentOrigin::Mail(sender) = &document.origin
            && !sender.contains('@')
            && let Some(id) =
                brands::find_by_domain(sender).and_then(|brand| company_id_of(brand.name))
            && history.companies.contains_key(&id)
        {
            history.brands.insert(sender.clone());
        }
    }

    let documents = || debts.iter().flat_map(|debt| &debt.documents);
    let instalments = debts.iter().flat_map(|debt| &debt.bill.instalments);
    let mut amounts: HashSet<Decimal> = debts.iter().flat_map(Debt::settling_amounts).collect();
    amounts.extend(instalments.map(|(_, amount)| *amount));
    let marked_payments: HashSet<&str> = documents()
        .map(|document| document.paid_by.as_str())
        .chain(confirmations.part_payments().map(|(_, record)| record))
        .filter_map(|record| record.strip_prefix(PAYMENT_PREFIX))
        .collect();
    let numbers: HashSet<String> = debts
        .iter()
        .flat_map(Debt::references)
        .map(|(number, _)| number)
        .collect();
    let billing_companies: HashSet<&str> = debts
        .iter()
        .filter(|debt| debt.bill.category != OTHER)
        .map(|debt| &*debt.bill.company_id)
        .collect();
    let earliest_bill_day = debts.iter().filter_map(|debt| debt.first_day).min();
    let texts = books.get_or_derive(|books| PaymentTexts::collect(books, index));
    let mut company_id_cache = HashMap::new();
    let credits = books
        .refunds
        .iter()
        .chain(&books.income)
        .filter(|credit| !credit.is_from_company);

    for (payment, sign) in own_payments(books)
        .map(|payment| (payment, Decimal::ONE))
        .chain(credits.map(|credit| (credit, -Decimal::ONE)))
    {
        let is_marked = marked_payments.contains(&*payment.record);
        if !is_marked
            && earliest_bill_day.is_none_or(|earliest_bill_day| {
                days_between(payment.day, earliest_bill_day) > PREPAID_DAYS
            })
        {
            continue;
        }

        let company_id = company_id_cache
            .entry(payment.payee_name())
            .or_insert_with(|| company_id_of(payment.payee_name()).unwrap_or_default());
        let text = texts.0.get(&payment.record);
        let quotes = text
            .map(|text| find_quoted_numbers(text, &numbers))
            .unwrap_or_default();
        let is_to_billing_company =
            !company_id.is_empty() && billing_companies.contains(company_id.as_str());

        if is_marked
            || is_to_billing_company
            || !quotes.is_empty()
            || amounts.contains(&payment.amount)
        {
            history.transactions.push(Transaction {
                quoted_numbers: quotes,
                text: text.cloned().unwrap_or_default(),
                company_id: company_id.clone(),
                collected_from: statements.awaited_file(payment, index),
                ..to_transaction(payment, sign, index)
            });
        }
    }

    history
}

/// Converts a payment for matching. `sign` is -1 for money that came in.
fn to_transaction(payment: &Payment, sign: Decimal, index: &Index) -> Transaction {
    let record = payment.path();
    let texts = [
        "counterparty",
        "counterparty_account",
        "description",
        "reference",
    ];
    let account = match payee_account(index, &record) {
        Some(account) if payment.means != Some(Means::DirectDebit) => account.to_string(),
        _ => String::new(),
    };
    let local = index
        .field_text(&record, "local_amount")
        .and_then(|amount| amount.parse::<Decimal>().ok());

    Transaction {
        account,
        is_card_payment: payment.means == Some(Means::Card),
        is_direct_debit: payment.means == Some(Means::DirectDebit),
        is_recurring: is_labelled_as_recurring(index, &record),
        label: texts
            .map(|name| compact_text(index, &record, name))
            .join(" "),
        original_amount: local
            .map(|amount| amount.abs() * sign)
            .zip(index.field_text(&record, "local_currency")),
        record,
        is_transfer: payment.means == Some(Means::Transfer),
        day: payment.day,
        amount: payment.amount * sign,
        currency: payment.currency.to_string(),
        payee: payment.payee_name().to_owned(),
        ..Transaction::default()
    }
}

fn is_labelled_as_recurring(index: &Index, record: &str) -> bool {
    let words_of = |field| names::key(&index.field_text(record, field).unwrap_or_default());
    let types = payee::TYPE_FIELDS.map(words_of);
    let texts = ["counterparty", "description"].map(words_of);
    let padded = format!(" {} {} ", types.join(" "), texts.join(" "));

    // As a word of a description, "so" means nothing.
    types.iter().any(|words| words == "so")
        || RECURRING_LABELS.iter().any(|label| padded.contains(label))
}

/// The texts of the payments that were not made by card, by their records. They are cached with the
/// books.
struct PaymentTexts(HashMap<Box<str>, String>);

impl PaymentTexts {
    fn collect(books: &Books, index: &Index) -> Self {
        let payments = own_payments(books)
            .chain(&books.refunds)
            .chain(&books.income)
            .filter(|payment| payment.means != Some(Means::Card));
        let text = |payment: &Payment| {
            let texts = ["description", "reference"]
                .into_iter()
                .filter_map(|field| index.field_text(&payment.path(), field));
            (
                payment.record.clone(),
                texts
                    .map(|text| truncate_label(&text).to_ascii_uppercase())
                    .join(" "),
            )
        };
        Self(payments.map(text).collect())
    }
}

/// Finds those of `numbers` that an upper-case text quotes in full, with any punctuation between
/// their parts.
fn find_quoted_numbers(text: &str, numbers: &HashSet<String>) -> Vec<String> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric());
    let parts = words.flat_map(|word| {
        word.as_bytes()
            .chunk_by(|byte, next| byte.is_ascii_digit() == next.is_ascii_digit())
    });
    let parts = parts.collect_vec();
    let mut found = Vec::new();
    let mut joined = String::new();
    for start in 0..parts.len() {
        joined.clear();
        for part in parts[start..].iter().take(PARTS_MAX) {
            joined.extend(part.iter().copied().map(char::from));
            if joined.len() >= QUOTED_MIN && numbers.contains(&joined) && !found.contains(&joined) {
                found.push(joined.clone());
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_quoted_only_whole() {
        let numbers = ["20260042", "R52004", "42"].map(str::to_owned).into();
        assert_eq!(
            find_quoted_numbers("VIR SEPA FACT2026/0042 ET R-52004 42", &numbers),
            ["20260042", "R52004"]
        );
        assert!(find_quoted_numbers("REF 1202600421 R-520041", &numbers).is_empty());
    }
}
