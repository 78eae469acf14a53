//! What the person says about a contract: its name, price, rhythm, renewal date and notice period.
//!
//! Contracts are found anew after each import and have no id. So the record of a note lists some of
//! the contract's payments, and belongs to whichever contract has the newest of them. The note of a
//! contract that came from a chosen offer also names that quote request.

use std::collections::HashMap;

use allod_api::{CONTRACT_NAME_MAX, ContractPeriod, CorrectContract};
use allod_finance::{Books, contracts::Contract};
use allod_handlers::{
    index::with_index,
    server::{Api, Reply, bad_parameter, rows::short_digest},
};
use allod_protocol::{
    exchanges::quote_requests::ListQuoteRequests,
    model::{path::Kind, value::Value},
};
use allod_search::Index;
use allod_text::{rhythm::Rhythm, time_text::days_between, untrusted::plain};
use itertools::Itertools;
use jiff::{Span, civil::Date};
use rust_decimal::Decimal;

use crate::{
    companies::stored_record::{invalid_detail, lock_register, remove_path, set_fields},
    non_empty,
};

/// A reserved kind, so that no note is ever lent or given.
const KIND: &str = "renewal";
/// The fields that hold the name, the price, the rhythm, the renewal date and the notice period.
const FIELDS: [&str; 5] = ["title", "amount", "every", "renews", "notice"];
/// How many payments a note lists. With several, it survives when the last import is undone.
const LISTED_PAYMENTS_MAX: usize = 24;
/// A contract shows only three years of payments, so a list that is this many days behind is
/// written again.
const BEHIND_DAYS_MAX: i64 = 366;
/// A price is below this, so that no total can overflow.
const PRICE_LIMIT: u32 = 1_000_000_000;

/// The person's corrections of one contract.
#[derive(Clone, Default)]
pub struct ContractNote {
    pub name: Option<String>,
    pub price: Option<Decimal>,
    pub rhythm: Option<Rhythm>,
    /// A day on which it renews, as it does each year.
    pub renews: Option<Date>,
    pub notice: Option<ContractPeriod>,
}

impl ContractNote {
    /// Reads the texts of [`FIELDS`]. One that is empty or can't be read gives `None`.
    fn parse([name, price, rhythm, renews, notice]: &[String; 5]) -> Self {
        let is_price = |price: &Decimal| {
            *price > Decimal::ZERO && *price < Decimal::from(PRICE_LIMIT) && price.scale() <= 3
        };
        let is_plausible = |day: &Date| (1900..2200).contains(&day.year());
        Self {
            name: non_empty(&plain(name)),
            price: price.parse().ok().filter(is_price),
            rhythm: ContractPeriod::parse(rhythm).and_then(to_rhythm),
            renews: renews.parse().ok().filter(is_plausible),
            notice: ContractPeriod::parse(notice),
        }
    }
}

fn to_rhythm(period: ContractPeriod) -> Option<Rhythm> {
    match period {
        ContractPeriod::Weeks(weeks @ (1 | 2 | 4)) => u8::try_from(weeks).ok().map(Rhythm::Weeks),
        ContractPeriod::Months(months @ (1 | 2 | 3 | 6 | 12)) => {
            u8::try_from(months).ok().map(Rhythm::Months)
        }
        _ => None,
    }
}

/// The first day from `today` on that is `day` or lies whole years after it.
pub fn next_anniversary(day: Date, today: Date) -> Date {
    let years = i64::from(today.year() - day.year()).max(0);
    let after = |years: i64| day.saturating_add(Span::new().years(years));
    if after(years) < today {
        after(years + 1)
    } else {
        after(years)
    }
}

/// A contract that a note can belong to.
pub struct NoteSubject<'c> {
    pub contract: &'c Contract,
    /// The id of the quote request whose chosen offer it came from.
    pub quote_request: Option<&'c str>,
}

impl NoteSubject<'_> {
    /// The ids of its latest payments, the newest first and separated by spaces.
    fn list_payments(&self, books: &Books) -> String {
        let newest = self.contract.payments.iter().rev();
        newest
            .take(LISTED_PAYMENTS_MAX)
            .map(|index| &books.payments[*index].record)
            .join(" ")
    }
}

/// The record of a note.
struct NoteRecord {
    path: String,
    /// The texts of [`FIELDS`].
    texts: [String; 5],
    /// As [`NoteSubject::list_payments`] writes them.
    payments: String,
    quote_request: String,
}

/// A note, matched to a running contract.
struct MatchedNote {
    record: NoteRecord,
    /// The index of its subject.
    subject: usize,
    /// The days from its newest listed payment to the contract's last one.
    behind_days: i64,
}

fn read_records(index: &Index) -> Vec<NoteRecord> {
    let mut records = Vec::new();
    index.for_each_row(KIND, &mut |row| {
        let record = NoteRecord {
            path: format!("{KIND}/{}", row.id),
            texts: FIELDS.map(|field| row.short_text(field).to_owned()),
            payments: row.text("payments").to_owned(),
            // Notes of format 2 have it as `wish`.
            quote_request: match row.short_text("quote_request") {
                "" => row.short_text("wish").to_owned(),
                id => id.to_owned(),
            },
        };
        let has_subject = !record.payments.is_empty() || !record.quote_request.is_empty();
        if has_subject && !row.is_given() {
            records.push(record);
        }
    });
    records
}

/// Matches notes to their subjects. Of two for one subject, the newer comes last.
fn match_records(
    records: Vec<NoteRecord>,
    books: &Books,
    subjects: &[NoteSubject<'_>],
) -> Vec<MatchedNote> {
    if records.is_empty() {
        return Vec::new();
    }

    let mut by_payment_id = HashMap::new();
    let mut by_quote_request = HashMap::new();
    for (position, subject) in subjects.iter().enumerate() {
        let contract = subject.contract;
        for &index in &contract.payments {
            let payment = &books.payments[index];
            let behind_days = days_between(payment.day, contract.last_day);
            by_payment_id.insert(&*payment.record, (position, behind_days));
        }
        if let Some(quote_request) = subject.quote_request {
            // A note that only its quote request finds lacks all payments.
            let behind_days = if contract.payments.is_empty() {
                0
            } else {
                i64::MAX
            };
            by_quote_request.insert(quote_request, (position, behind_days));
        }
    }

    let mut notes = Vec::new();
    for record in records {
        let mut listed = record.payments.split(' ');
        let found = listed
            .find_map(|id| by_payment_id.get(id).copied())
            .or_else(|| by_quote_request.get(record.quote_request.as_str()).copied());
        if let Some((subject, behind_days)) = found {
            notes.push(MatchedNote {
                record,
                subject,
                behind_days,
            });
        }
    }
    notes.sort_by_key(|note| -note.behind_days);
    notes
}

/// Loads the note of each subject, which may be empty. A note whose list of payments has fallen
/// behind gets a new list.
pub async fn load_notes(
    api: &Api,
    books: &Books,
    subjects: &[NoteSubject<'_>],
) -> Reply<Vec<ContractNote>> {
    let records = with_index(api, |index| read_records(index)).await?;
    let mut newest = HashMap::new();
    for matched in match_records(records, books, subjects) {
        newest.insert(matched.subject, matched);
    }

    let mut notes = vec![ContractNote::default(); subjects.len()];
    for (position, matched) in newest {
        if matched.behind_days > BEHIND_DAYS_MAX {
            let payments = Value::text(subjects[position].list_payments(books));
            // The note is still found without the new list, so a failed write must not hide the
            // contracts.
            set_fields(api, &matched.record.path, vec![("payments", payments)])
                .await
                .ok();
        }
        notes[position] = ContractNote::parse(&matched.record.texts);
    }
    Ok(notes)
}

/// The texts of [`FIELDS`] after a correction.
fn apply_request(mut texts: [String; 5], request: &CorrectContract) -> Reply<[String; 5]> {
    let requested = [
        &request.name,
        &request.amount,
        &request.every,
        &request.renews,
        &request.notice,
    ];
    for (text, new) in texts.iter_mut().zip(requested) {
        if let Some(new) = new {
            *text = plain(new).trim().to_owned();
        }
    }

    let note = ContractNote::parse(&texts);
    let [name, amount, every, renews, notice] = &texts;
    if name.chars().count() > CONTRACT_NAME_MAX {
        return Err(invalid_detail("contract"));
    }
    if !amount.is_empty() && note.price.is_none() {
        return Err(bad_parameter("amount", "is not an amount such as 29.90"));
    }
    if !every.is_empty() && note.rhythm.is_none() {
        return Err(bad_parameter(
            "every",
            "is not 1, 2 or 4 weeks, or 1, 2, 3, 6 or 12 months",
        ));
    }
    if !renews.is_empty() && note.renews.is_none() {
        return Err(bad_parameter("renews", "is not a date"));
    }
    if !notice.is_empty() && note.notice.is_none() {
        return Err(bad_parameter(
            "notice",
            "is not a number of days, weeks or months, up to a year",
        ));
    }
    Ok(texts)
}

/// Stores a correction in the note of a contract. A note that says nothing is removed.
///
/// # Errors
/// A value can't be read, or the name is longer than [`CONTRACT_NAME_MAX`] characters. Nothing is
/// changed then.
pub async fn save_note(
    api: &Api,
    books: &Books,
    subject: &NoteSubject<'_>,
    request: &CorrectContract,
) -> Reply<()> {
    let _lock = lock_register(api).await;
    let records = with_index(api, |index| read_records(index)).await?;
    let mut former = match_records(records, books, std::slice::from_ref(subject));

    let (path, old_texts) = match former.last() {
        Some(newest) => (newest.record.path.clone(), newest.record.texts.clone()),
        None => {
            let digest = short_digest(request.id.as_bytes());
            (format!("{KIND}/note-{digest:x}"), Default::default())
        }
    };
    let texts = apply_request(old_texts.clone(), request)?;

    if texts.iter().any(|text| !text.is_empty()) {
        former.pop();

        let anchors = [
            ("payments", subject.list_payments(books)),
            (
                "quote_request",
                subject.quote_request.unwrap_or_default().to_owned(),
            ),
        ];
        let mut fields = Vec::new();
        for (field, text) in FIELDS.into_iter().zip(texts.clone()).chain(anchors) {
            if !text.is_empty() {
                fields.push((field, Value::text(text)));
            }
        }
        set_fields(api, &path, fields).await?;

        for (position, field) in FIELDS.into_iter().enumerate() {
            if texts[position].is_empty() && !old_texts[position].is_empty() {
                remove_path(api, &format!("{path}/{field}")).await?;
            }
        }
    }

    for note in former {
        remove_path(api, &note.record.path).await?;
    }
    Ok(())
}

/// Removes the notes whose payments and quote request are all gone, since a note alone can reveal
/// what somebody paid for. `kind` is that of the records that were just removed, or `None` for any.
pub async fn remove_orphaned_notes(api: &Api, kind: Option<&Kind>) -> Reply<()> {
    if api.is_company() || kind.is_some_and(|kind| kind.as_str() != "transaction") {
        return Ok(());
    }

    let _lock = lock_register(api).await;
    let unpaid = with_index(api, |index| read_records_without_payments(index)).await?;
    if unpaid.is_empty() {
        return Ok(());
    }

    let quote_requests = api.output(ListQuoteRequests).await?;
    let quote_request_ids: Vec<String> = quote_requests
        .iter()
        .map(|quote_request| quote_request.id.to_full_string())
        .collect();
    for record in unpaid {
        if !quote_request_ids.contains(&record.quote_request) {
            remove_path(api, &record.path).await?;
        }
    }
    Ok(())
}

/// Reads the notes that list no payment which still exists.
fn read_records_without_payments(index: &Index) -> Vec<NoteRecord> {
    let is_gone = |id: &str| {
        index
            .field_text(&format!("transaction/{id}"), "amount")
            .is_none()
    };

    let mut records = read_records(index);
    records.retain(|record| record.payments.split_whitespace().all(is_gone));
    records
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_correction_changes_only_what_it_names_and_a_wrong_one_is_refused() {
        let request = || CorrectContract::new("t1");
        let old = ["Car", "41", "", "2031-03-01", ""].map(str::to_owned);

        let change = request().amount("").notice("2 months");
        let texts = apply_request(old.clone(), &change).ok();
        let expected = ["Car", "", "", "2031-03-01", "2 months"].map(str::to_owned);
        assert_eq!(texts, Some(expected));

        for wrong in [
            request().amount("-3"),
            request().amount("79228162514264337593543950335"),
            request().every("5 months"),
            request().every("30 days"),
            request().renews("2031-02-30"),
            request().notice("0 days"),
            request().notice("13 months"),
            request().notice("2"),
        ] {
            assert!(apply_request(old.clone(), &wrong).is_err());
        }
    }

    #[test]
    fn a_renewal_date_comes_again_each_year() {
        for (day, today, expected) in [
            ("2031-03-01", "2031-03-01", "2031-03-01"),
            ("2031-03-01", "2031-03-02", "2032-03-01"),
            ("2033-03-01", "2031-01-01", "2033-03-01"),
            ("2028-02-29", "2031-01-01", "2031-02-28"),
        ] {
            let next = next_anniversary(day.parse().unwrap(), today.parse().unwrap());
            assert_eq!(next.to_string(), expected);
        }
    }
}
