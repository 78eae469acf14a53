//! What the person's bank statements show about the companies and the accounts that bills name.

use std::collections::{BTreeSet, HashMap, HashSet};

use allod_api::PAYMENT_PREFIX;
use allod_finance::{
    Books, Payment, days_between,
    row::{compact_reference, truncate_label},
};
use allod_formats::{
    import::mail::name_key,
    payee::{brands, means::Means},
};
use allod_search::Index;
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{debts::Debt, document::DocumentOrigin, payment_matching::Transaction};
use crate::companies::register::Register;

/// A prepayment lies at most this long before its bill.
const PREPAID_DAYS: i64 = 365;
/// The fewest characters of a bill's number that a payment's text can quote.
const QUOTED_MIN: usize = 3;
/// The most runs of letters or of digits that a quoted number consists of.
const PARTS_MAX: usize = 6;

/// The part of the person's payments that matters for bills.
#[derive(Default)]
pub struct PaymentHistory {
    /// The id of each company that was paid, with the accounts that the money went to.
    pub companies: HashMap<String, BTreeSet<String>>,
    /// Each account that was paid, with the first day.
    pub accounts: HashMap<String, Date>,
    /// The senders that are the listed domain of a brand that was paid.
    pub brands: HashSet<String>,
    /// The payments and refunds that may belong to a bill.
    pub transactions: Vec<Transaction>,
    /// The days of the first and of the last payment.
    pub statement_period: Option<(Date, Date)>,
}

/// A text of a payment's record, made [`compact_reference`]. It is empty if the record has none.
fn compact_text(index: &Index, record: &str, field: &str) -> String {
    compact_reference(&index.field_text(record, field).unwrap_or_default())
}

/// Each payee's name with the accounts at which it was paid, and the first day of each. It is
/// cached with the books.
struct PayeeAccounts(HashMap<String, HashMap<String, Date>>);

/// The payments that come from the person's own statements, and not from a company.
fn own_payments(books: &Books) -> impl Iterator<Item = &Payment> {
    books
        .payments
        .iter()
        .filter(|payment| !payment.is_from_company)
}

impl PayeeAccounts {
    fn collect(books: &Books, index: &Index) -> Self {
        let mut payees: HashMap<String, HashMap<String, Date>> = HashMap::new();
        for payment in own_payments(books) {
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

/// The person's own bank accounts: those that they paid from, and the IBAN in their details.
pub fn own_accounts(books: &Books, index: &Index) -> HashSet<String> {
    let account = |payment: &Payment| index.field_text(&payment.path(), "account");
    let paid_from =
        books.get_or_derive(|books| PaidFrom(own_payments(books).filter_map(account).collect()));
    paid_from
        .0
        .iter()
        .chain(&index.field_text("contact/me", "iban"))
        .map(|account| compact_reference(account))
        .collect()
}

/// Collects the companies and accounts that were paid, and the payments and refunds that may belong
/// to one of `debts`.
pub fn build_history(
    debts: &[Debt],
    books: &Books,
    register: &Register,
    index: &Index,
) -> PaymentHistory {
    let company_id_of = |name: &str| {
        if name.is_empty() {
            return None;
        }
        register.find_payee(&name_key(name)).map(|entry| entry.id())
    };
    let mut history = PaymentHistory::default();
    for (name, accounts) in &books
        .get_or_derive(|books| PayeeAccounts::collect(books, index))
        .0
    {
        if let Some(id) = company_id_of(name) {
            // A number that is not an IBAN can't be compared with the one on a bill.
            let ibans = accounts
                .keys()
                .filter(|account| account.starts_with(char::is_alphabetic));
            history
                .companies
                .entry(id)
                .or_default()
                .extend(ibans.cloned());
        }
        for (account, day) in accounts {
            history
                .accounts
                .entry(account.clone())
                .and_modify(|first| *first = *day.min(first))
                .or_insert(*day);
        }
    }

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

    let papers = || debts.iter().flat_map(|debt| &debt.papers);
    let amounts: HashSet<Decimal> = debts.iter().flat_map(Debt::settling_amounts).collect();
    let marked_payments: HashSet<&str> = papers()
        .filter_map(|paper| paper.paid_by.strip_prefix(PAYMENT_PREFIX))
        .collect();
    let numbers: HashSet<String> = debts
        .iter()
        .flat_map(Debt::references)
        .map(|(number, _)| number)
        .collect();
    let billing_companies: HashSet<&str> = debts
        .iter()
        .filter(|debt| debt.owed.is_some())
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
        let quotes = texts
            .0
            .get(&payment.record)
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
                company_id: company_id.clone(),
                ..to_transaction(payment, sign, index)
            });
        }
    }

    history.statement_period = own_payments(books)
        .next()
        .map(|first| first.day)
        .zip(own_payments(books).last().map(|last| last.day));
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
    let account = compact_text(index, &record, "counterparty_account");
    let is_comparable =
        account.starts_with(char::is_alphabetic) && payment.means != Some(Means::DirectDebit);
    let local = index
        .field_text(&record, "local_amount")
        .and_then(|amount| amount.parse::<Decimal>().ok());

    Transaction {
        account: if is_comparable {
            account
        } else {
            String::new()
        },
        is_card_payment: payment.means == Some(Means::Card),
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
