//! What the person's own statements show about the companies and the accounts that her bills name.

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

use super::{debts::Debt, document::Origin, payment_matching::Debit};
use crate::companies::register::Register;

/// A prepayment lies at most this long before its bill.
const PREPAID_DAYS: i64 = 365;
/// A quoted number has at least this many characters, in at most this many runs of letters or of
/// digits.
const QUOTED_MIN: usize = 3;
const PARTS_MAX: usize = 6;

#[derive(Default)]
pub struct PaymentHistory {
    /// The id of each company that was paid, with the accounts that the money went to.
    pub companies: HashMap<String, BTreeSet<String>>,
    /// Each account that was paid, with the first day.
    pub accounts: HashMap<String, Date>,
    /// The senders that are the listed domain of a brand that was paid.
    pub brands: HashSet<String>,
    /// The payments and refunds that may belong to a bill.
    pub debits: Vec<Debit>,
    /// The days of the first and of the last payment.
    pub statements: Option<(Date, Date)>,
}

/// A text of a payment's record, made [`compact_reference`]. It is empty if the record has none.
fn compact_text(index: &Index, record: &str, field: &str) -> String {
    compact_reference(&index.field_text(record, field).unwrap_or_default())
}

/// Each payee's name with the accounts at which it was paid, and the first day of each. It is
/// cached with the books.
struct Payees(HashMap<String, HashMap<String, Date>>);

fn own(books: &Books) -> impl Iterator<Item = &Payment> {
    books
        .payments
        .iter()
        .filter(|payment| !payment.is_from_company)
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

pub fn own_accounts(books: &Books, index: &Index) -> HashSet<String> {
    let account = |payment: &Payment| index.field_text(&payment.path(), "account");
    let paid_from = books.get_or_derive(|books| PaidFrom(own(books).filter_map(account).collect()));
    paid_from
        .0
        .iter()
        .chain(&index.field_text("contact/me", "iban"))
        .map(|account| compact_reference(account))
        .collect()
}

pub fn read(debts: &[Debt], books: &Books, register: &Register, index: &Index) -> PaymentHistory {
    let company = |name: &str| {
        if name.is_empty() {
            return None;
        }
        register.payee(&name_key(name)).map(|entry| entry.id())
    };
    let mut paid = PaymentHistory::default();
    for (name, accounts) in &books.get_or_derive(|books| Payees::of(books, index)).0 {
        if let Some(id) = company(name) {
            // A number that is not an IBAN can't be compared with the one on a bill.
            let ibans = accounts
                .keys()
                .filter(|account| account.starts_with(char::is_alphabetic));
            paid.companies.entry(id).or_default().extend(ibans.cloned());
        }
        for (account, day) in accounts {
            paid.accounts
                .entry(account.clone())
                .and_modify(|first| *first = *day.min(first))
                .or_insert(*day);
        }
    }

    for document in debts.iter().map(|debt| &debt.bill) {
        if let Origin::Mail(sender) = &document.origin
            && !sender.contains('@')
            && let Some(id) = brands::find_by_domain(sender).and_then(|brand| company(brand.name))
            && paid.companies.contains_key(&id)
        {
            paid.brands.insert(sender.clone());
        }
    }

    let papers = || debts.iter().flat_map(|debt| &debt.papers);
    let amounts: HashSet<Decimal> = debts.iter().flat_map(Debt::amounts).collect();
    let named: HashSet<&str> = papers()
        .filter_map(|one| one.paid_by.strip_prefix(PAYMENT_PREFIX))
        .collect();
    let numbers: HashSet<String> = debts
        .iter()
        .flat_map(Debt::references)
        .map(|(number, _)| number)
        .collect();
    let billing: HashSet<&str> = debts
        .iter()
        .filter(|debt| debt.owed.is_some())
        .map(|debt| &*debt.bill.company_id)
        .collect();
    let since = debts.iter().filter_map(|debt| debt.since).min();
    let texts = books.get_or_derive(|books| Texts::of(books, index));
    let mut ids = HashMap::new();
    let credits = books
        .refunds
        .iter()
        .chain(&books.income)
        .filter(|credit| !credit.is_from_company);

    for (payment, sign) in own(books)
        .map(|payment| (payment, Decimal::ONE))
        .chain(credits.map(|one| (one, -Decimal::ONE)))
    {
        let is_named = named.contains(&*payment.record);
        if !is_named && since.is_none_or(|since| days_between(payment.day, since) > PREPAID_DAYS) {
            continue;
        }

        let company_id = ids
            .entry(payment.payee_name())
            .or_insert_with(|| company(payment.payee_name()).unwrap_or_default());
        let quotes = texts
            .0
            .get(&payment.record)
            .map(|text| quoted(text, &numbers))
            .unwrap_or_default();
        let is_to_one = !company_id.is_empty() && billing.contains(company_id.as_str());

        if is_named || is_to_one || !quotes.is_empty() || amounts.contains(&payment.amount) {
            paid.debits.push(Debit {
                quotes,
                company_id: company_id.clone(),
                ..debit(payment, sign, index)
            });
        }
    }

    paid.statements = own(books)
        .next()
        .map(|first| first.day)
        .zip(own(books).last().map(|last| last.day));
    paid
}

fn debit(payment: &Payment, sign: Decimal, index: &Index) -> Debit {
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

    Debit {
        account: if is_comparable {
            account
        } else {
            String::new()
        },
        is_at_till: payment.means == Some(Means::Card),
        label: texts
            .map(|name| compact_text(index, &record, name))
            .join(" "),
        local: local
            .map(|amount| amount.abs() * sign)
            .zip(index.field_text(&record, "local_currency")),
        record,
        is_transfer: payment.means == Some(Means::Transfer),
        day: payment.day,
        amount: payment.amount * sign,
        currency: payment.currency.to_string(),
        payee: payment.payee_name().to_owned(),
        ..Debit::default()
    }
}

/// The texts of the payments that were not made by card, by their records. They are cached with the
/// books.
struct Texts(HashMap<Box<str>, String>);

impl Texts {
    fn of(books: &Books, index: &Index) -> Self {
        let all = own(books)
            .chain(&books.refunds)
            .chain(&books.income)
            .filter(|one| one.means != Some(Means::Card));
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
        Self(all.map(text).collect())
    }
}

/// Those of these numbers that a text in capitals quotes whole, with any signs between their parts.
fn quoted(text: &str, numbers: &HashSet<String>) -> Vec<String> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric());
    let parts = words.flat_map(|word| {
        word.as_bytes()
            .chunk_by(|one, next| one.is_ascii_digit() == next.is_ascii_digit())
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
            quoted("VIR SEPA FACT2026/0042 ET R-52004 42", &numbers),
            ["20260042", "R52004"]
        );
        assert!(quoted("REF 1202600421 R-520041", &numbers).is_empty());
    }
}
