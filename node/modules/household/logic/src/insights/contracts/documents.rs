//! What confirmed bills and price notices do to the contracts.
//!
//! A document counts only while no payment is newer. It must fit a contract by its company, its
//! currency, its amount and its day, since a company also bills other things.

use std::collections::HashMap;

use allod_api::{ID_PREFIX, Means, PriceSource};
use allod_finance::{
    Books, Payment,
    contracts::{Contract, is_within_percent},
};
use allod_text::{
    rhythm::Rhythm,
    time_text::{add_days, days_between},
};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::record::{AnnouncedPrice, Record, is_denied};
use crate::bills::contract_document::{ContractDocument, ContractDocumentKind};

/// A bill without a due day is written at most this many days before it is paid.
const AHEAD_DAYS_MAX: i64 = 62;
/// A due day may be this many days further from the expected day than a payment may.
const DUE_SLACK_DAYS: i64 = 3;
/// By how much a document's amount may differ from a steady price, from one that varies, and from
/// last year's only payment. The payments of one contract are held to the same.
const STEADY_PERCENT: i64 = 60;
const VARIABLE_PERCENT: i64 = 200;
const YEARLY_PERCENT: i64 = 25;
/// In these categories most bills are for purchases, so they change no price.
const SHOP_CATEGORIES: [&str; 4] = ["groceries", "restaurants", "shopping", "travel"];

impl ContractDocument {
    fn is_in(&self, currency: &str) -> bool {
        self.currency.is_empty() || currency.is_empty() || self.currency == currency
    }

    /// How far its price is from that of a contract, if it can be about that contract.
    fn distance_to(&self, record: &Record) -> Option<Decimal> {
        let terms = &record.terms;
        if !self.is_in(&terms.currency) || record.is_switched {
            return None;
        }
        if self.kind != ContractDocumentKind::Notice {
            self.payment_day(record)?;
        } else if self.day <= terms.last_day {
            return None;
        }

        let percent = match record.source {
            PriceSource::Unknown => return Some(Decimal::ZERO),
            PriceSource::Offer | PriceSource::Former => VARIABLE_PERCENT,
            _ if self.kind != ContractDocumentKind::Notice
                && SHOP_CATEGORIES.contains(&terms.category) =>
            {
                0
            }
            _ if terms.is_variable => VARIABLE_PERCENT,
            _ => STEADY_PERCENT,
        };
        let stated = self.former_amount.unwrap_or(self.amount);
        is_within_percent(stated, terms.price, percent).then(|| (stated - terms.price).abs())
    }

    /// The day on which this bill is paid, if it is for a payment of the contract that the
    /// statements don't show yet.
    fn payment_day(&self, record: &Record) -> Option<Date> {
        let Contract {
            rhythm, last_day, ..
        } = record.terms;
        if record.observed.payments.is_empty() {
            return (self.day > last_day).then_some(self.day);
        }

        let count = rhythm.intervals_between(last_day, self.day);
        if count < 1 {
            return None;
        }

        let expected = rhythm.add_intervals(last_day, count);
        let distance = days_between(self.day, expected).abs();
        if self.has_due_day {
            (distance <= rhythm.tolerance_days() + DUE_SLACK_DAYS).then_some(self.day)
        } else {
            (distance <= AHEAD_DAYS_MAX).then_some(expected.max(self.day))
        }
    }
}

/// Finds the id under which each record's documents are filed, and adds the yearly contracts that a
/// bill shows. `register_id` gives the register's id of a payee.
pub fn identify_contracts(
    records: &mut Vec<Record>,
    books: &Books,
    documents: &[ContractDocument],
    register_id: impl Fn(&str) -> Option<String>,
) {
    for record in records.iter_mut() {
        record.documents_id = if record.company_id.starts_with(ID_PREFIX) {
            register_id(&record.observed.name)
        } else {
            Some(record.company_id.clone())
        };
        pass_over_balance(record, books, documents);
    }

    for document in documents {
        let is_open = matches!(
            document.kind,
            ContractDocumentKind::Unpaid | ContractDocumentKind::MarkedPaid
        );
        let company = Some(&document.company_id);
        if !is_open || records.iter().any(|it| it.documents_id.as_ref() == company) {
            continue;
        }

        if let Some(contract) = find_yearly_contract(books, document, &register_id) {
            let mut record = Record::assumed(contract);
            record.documents_id = company.cloned();
            records.push(record);
        }
    }
}

/// Keeps the price before, if the last payment was the balance of a bill and so no instalment.
fn pass_over_balance(record: &mut Record, books: &Books, documents: &[ContractDocument]) {
    let [.., previous, last] = record.observed.payments[..] else {
        return;
    };
    let is_balance = documents.iter().any(|document| {
        record.documents_id.as_ref() == Some(&document.company_id)
            && document.balance == Some(books.payments[last].amount)
    });
    let is_price = record.terms.price == books.payments[last].amount;
    if is_balance && is_price && record.source == PriceSource::Payments {
        record.terms.price = books.payments[previous].amount;
        record.terms.price_rise = None;
    }
}

/// Finds the contract that a bill renews: its company's only payment was a year before, and was a
/// premium or a direct debit of about that amount.
fn find_yearly_contract(
    books: &Books,
    bill: &ContractDocument,
    register_id: &impl Fn(&str) -> Option<String>,
) -> Option<Contract> {
    let rhythm = Rhythm::Months(12);
    let year_before = rhythm.add_intervals(bill.day, -1);
    let days_after = if bill.has_due_day {
        rhythm.tolerance_days()
    } else {
        AHEAD_DAYS_MAX
    };
    let payments = &books.payments;
    let position_of = |day: Date| payments.partition_point(|payment| payment.day < day);
    let start = position_of(add_days(year_before, -rhythm.tolerance_days()));
    let end = position_of(add_days(year_before, days_after + 1));

    let fits = |payment: &Payment| {
        (payment.category == "insurance" || payment.means == Some(Means::DirectDebit))
            && bill.is_in(&payment.currency)
            && is_within_percent(payment.amount, bill.amount, YEARLY_PERCENT)
            && register_id(payment.payee_name()).as_ref() == Some(&bill.company_id)
    };
    let position = (start..end).find(|index| fits(&payments[*index]))?;

    let contract = Contract::assume(payments, &[position], rhythm)?;
    let later = &payments[position + 1..];
    let is_paid_again = later.iter().any(|it| it.payee_name() == contract.name);
    if is_paid_again || is_denied(books, &contract) {
        return None;
    }
    Some(contract)
}

/// The positions of the records, by the id under which their documents are filed.
fn group_by_company(records: &[Record]) -> HashMap<String, Vec<usize>> {
    let ids = records.iter().map(|record| record.documents_id.clone());
    ids.enumerate()
        .filter_map(|(position, id)| Some((id?, position)))
        .into_group_map()
}

/// Applies each document to the contract that it fits best, the earliest first.
pub fn apply_documents(records: &mut [Record], documents: &[ContractDocument], today: Date) {
    let by_company = group_by_company(records);

    // Of a notice and a bill for one day, the bill is the last word.
    let current = documents
        .iter()
        .rev()
        .filter(|document| document.kind != ContractDocumentKind::Superseded)
        .sorted_by_key(|document| (document.day, document.kind != ContractDocumentKind::Notice));
    for document in current {
        let candidates = by_company.get(&document.company_id).into_iter().flatten();
        let nearest = candidates
            .filter_map(|position| Some((document.distance_to(&records[*position])?, *position)))
            .min();
        let Some((_, position)) = nearest else {
            continue;
        };

        if document.kind == ContractDocumentKind::Notice {
            apply_notice(&mut records[position], document, today);
            apply_schedule(&mut records[position], document, documents);
        } else {
            apply_bill(&mut records[position], document, today);
        }
    }
    fill_in_currency(records, documents);
}

/// Gives a currency to the contracts whose statements name none. A document shows it if its company
/// was paid exactly its amount, and so does a chosen offer, unless they disagree.
fn fill_in_currency(records: &mut [Record], documents: &[ContractDocument]) {
    let is_paid_exactly = |document: &&ContractDocument| {
        records.iter().any(|record| {
            record.observed.currency.is_empty()
                && record.observed.price == document.amount
                && record.documents_id.as_ref() == Some(&document.company_id)
        })
    };
    let paid = documents.iter().filter(is_paid_exactly);
    let of_documents = paid.map(|document| &document.currency);
    let chosen = records.iter().filter(|record| record.choice.is_some());
    let of_offers = chosen.map(|record| &record.terms.currency);
    let mut currencies = of_documents.chain(of_offers).filter(|it| !it.is_empty());
    let Some(currency) = currencies.all_equal_value().ok().cloned() else {
        return;
    };

    for record in records {
        if record.terms.currency.is_empty() {
            record.terms.currency.clone_from(&currency);
        }
    }
}

/// Takes the first day of a schedule for the next payment, if a bill has closed the schedule
/// before.
fn apply_schedule(
    record: &mut Record,
    schedule: &ContractDocument,
    documents: &[ContractDocument],
) {
    if !schedule.is_schedule || !schedule.has_due_day || record.bill.is_some() {
        return;
    }

    let is_closed = documents.iter().any(|document| {
        document.kind != ContractDocumentKind::Notice
            && document.company_id == schedule.company_id
            && document.day > record.terms.last_day
            && document.day < schedule.day
    });
    if is_closed {
        record.terms.next_day = schedule.day;
        record.is_day_stated = true;
    }
}

fn apply_notice(record: &mut Record, notice: &ContractDocument, today: Date) {
    if notice.day <= today {
        record.set_price(notice.amount, notice.day, PriceSource::Notice, &notice.id);
    } else if notice.amount != record.terms.price {
        record.announced = Some(AnnouncedPrice {
            price: notice.amount,
            from: notice.day,
            document: notice.id.clone(),
        });
    }
}

fn apply_bill(record: &mut Record, bill: &ContractDocument, today: Date) {
    let Some(day) = bill.payment_day(record) else {
        return;
    };
    // Another payment comes before this one.
    let rhythm = record.terms.rhythm;
    let next_day = record.terms.next_day;
    if next_day >= today && rhythm.intervals_between(next_day, day) > 0 {
        return;
    }

    record.set_price(bill.amount, day, PriceSource::Bill, &bill.id);
    record.announced = None;
    if bill.kind == ContractDocumentKind::Unpaid {
        record.terms.next_day = day;
        record.bill = Some(bill.id.clone());
        record.is_day_stated = bill.has_due_day;
    } else {
        record.terms.next_day = rhythm.add_intervals(day, 1);
        record.bill = None;
        record.is_day_stated = false;
    }
}

/// The position of each record that has a bill, with the path of its newest. `documents` come
/// newest first.
pub fn newest_bill_paths(
    records: &[Record],
    documents: &[ContractDocument],
) -> Vec<(usize, String)> {
    let by_company = group_by_company(records);

    let mut paths = HashMap::new();
    for bill in documents {
        let Some(positions) = by_company.get(&bill.company_id) else {
            continue;
        };
        for &position in positions {
            if bill.is_bill_for(records[position].terms.price, positions.len()) {
                paths.entry(position).or_insert_with(|| bill.path.clone());
            }
        }
    }
    paths.into_iter().collect()
}
