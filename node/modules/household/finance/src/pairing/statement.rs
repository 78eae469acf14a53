//! The payments that one file has of one account, as far as pairing needs them.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::RangeInclusive,
    sync::{Arc, OnceLock},
};

use allod_text::{
    row::{Row, file_of_source, import_folder},
    time_text::add_days,
};
use jiff::{civil::Date, tz::TimeZone};
use rust_decimal::Decimal;

use super::{Example, OTHER_ID};
use crate::{
    account_number::are_same_account,
    movement::{day_of, normalise_currency},
    parse_amount, payee,
};

/// A bank may book a payment this many days after it was made, over a long weekend.
pub(super) const NEAR_DAYS: i64 = 5;
/// The fields in which a bank gives a payment's id.
const BANK_ID_FIELDS: [&str; 3] = ["fitid", "bank_reference", "source_id"];
/// A shorter id is a position in its download.
const NUMBER_MIN_CHARS: usize = 5;

/// Collects rows, and groups them by file and account.
pub struct Statements {
    zone: TimeZone,
    /// Rows of other days are left out.
    days: RangeInclusive<Date>,
    entries: BTreeMap<(String, String), Vec<Entry>>,
    /// The names of the last row's fields, which the next row mostly shares.
    fields: Arc<[String]>,
}

impl Default for Statements {
    fn default() -> Self {
        Self {
            zone: TimeZone::system(),
            days: Date::MIN..=Date::MAX,
            entries: BTreeMap::new(),
            fields: Arc::default(),
        }
    }
}

impl Statements {
    /// Takes only the rows that are near enough in time to pair with these statements.
    #[must_use]
    pub fn around(others: &[Statement]) -> Self {
        let first = others.iter().map(Statement::first_day).min();
        let last = others.iter().map(Statement::last_day).max();
        let first = add_days(first.unwrap_or(Date::MAX), -NEAR_DAYS - 1);
        let last = add_days(last.unwrap_or(Date::MIN), NEAR_DAYS + 1);
        Self {
            days: first..=last,
            ..Self::default()
        }
    }

    /// Reads the stored payments of the person's own files for which `is_wanted` holds.
    /// `visit_records` calls its second argument for each record of a kind.
    pub fn read(
        mut self,
        visit_records: impl Fn(&str, &mut dyn FnMut(&Row)),
        is_wanted: impl Fn(&Row) -> bool,
    ) -> Vec<Statement> {
        let mut asked_companies = BTreeSet::new();
        visit_records("request", &mut |row| {
            asked_companies.insert(row.text("who").to_owned());
        });

        visit_records("transaction", &mut |row| {
            let folder = import_folder(&row.source);
            let is_from_company = folder.is_some_and(|folder| asked_companies.contains(folder));
            if !is_from_company && !row.is_given() && is_wanted(row) {
                self.add(0, row);
            }
        });
        self.finish()
    }

    /// Adds the row with this index in its file. Returns `None` if it is left out.
    pub fn add(&mut self, index: usize, row: &Row) -> Option<()> {
        let file = file_of_source(&row.source)?;
        let day = day_of(row, &self.zone).filter(|day| self.days.contains(day))?;
        let amount = parse_amount(row.short_text("amount"))?;

        let names = || row.cells.iter().map(|cell| &cell.field);
        if !names().eq(self.fields.iter()) {
            self.fields = names().cloned().collect();
        }
        let text = |field| row.short_text(field).to_owned();
        let entry = Entry {
            index,
            id: row.id.clone(),
            other_id: text(OTHER_ID),
            bank_ids: BANK_ID_FIELDS.map(|field| read_bank_id(row, field)),
            day,
            amount,
            currency: normalise_currency(row.short_text("currency")),
            counterparty: text("counterparty"),
            description: text("description"),
            fields: Arc::clone(&self.fields),
            is_edited: row.cells.iter().any(|cell| cell.is_typed),
            label: OnceLock::new(),
        };

        let key = (file.to_owned(), text("account"));
        self.entries.entry(key).or_default().push(entry);
        Some(())
    }

    #[must_use]
    pub fn finish(self) -> Vec<Statement> {
        let mut statements = Vec::new();
        for ((file, account), mut entries) in self.entries {
            entries.sort_by_cached_key(|entry| entry.day);
            statements.push(Statement {
                file,
                account,
                entries,
            });
        }
        statements
    }
}

/// The payments of one account that came from files of one name. There is at least one.
pub struct Statement {
    file: String,
    /// As the file writes it. It is empty if the file names none.
    account: String,
    /// Oldest first.
    pub(super) entries: Vec<Entry>,
}

impl Statement {
    pub(super) fn file(&self) -> &str {
        &self.file
    }

    pub(super) fn account(&self) -> &str {
        &self.account
    }

    pub(super) fn first_day(&self) -> Date {
        self.entries[0].day
    }

    pub(super) fn last_day(&self) -> Date {
        self.entries[self.entries.len() - 1].day
    }

    pub(super) fn days(&self) -> RangeInclusive<Date> {
        self.first_day()..=self.last_day()
    }

    /// A `false` for each entry.
    pub(super) fn no_marks(&self) -> Vec<bool> {
        vec![false; self.entries.len()]
    }

    /// The positions of the entries of these days.
    pub(super) fn positions_in(&self, days: &RangeInclusive<Date>) -> std::ops::Range<usize> {
        let start = self
            .entries
            .partition_point(|entry| entry.day < *days.start());
        let end = self
            .entries
            .partition_point(|entry| entry.day <= *days.end());
        start..end
    }

    /// Whether the two name the same account, if that is certain.
    pub(super) fn names_account_of(&self, other: &Self) -> Option<bool> {
        are_same_account(&self.account, &other.account)
    }
}

/// One payment of a statement. It has no `Debug`, so that it can't reach a log.
pub struct Entry {
    /// Its index in the file that is being imported.
    pub(super) index: usize,
    pub(super) id: String,
    /// See [`OTHER_ID`].
    pub(super) other_id: String,
    bank_ids: [String; BANK_ID_FIELDS.len()],
    pub(super) day: Date,
    pub(super) amount: Decimal,
    currency: String,
    counterparty: String,
    description: String,
    /// The names of its fields.
    pub(super) fields: Arc<[String]>,
    /// Whether the person typed any of its values.
    pub(super) is_edited: bool,
    /// Few entries need it, and reading it is slow.
    label: OnceLock<ReadLabel>,
}

/// The texts of an entry in the form of [`payee::key`].
struct ReadLabel {
    /// Empty if there is none, as for cash.
    payee: String,
    text: String,
}

impl Entry {
    /// What its reader knows it by. That is its id without the day, which changes when a pending
    /// payment is booked.
    pub(super) fn identity(&self) -> &str {
        without_day(&self.id)
    }

    /// The identity that [`OTHER_ID`] gives it, or an empty text.
    pub(super) fn other_identity(&self) -> &str {
        without_day(&self.other_id)
    }

    /// The id that its bank gave it, or an empty text.
    pub(super) fn bank_id(&self) -> &str {
        let mut ids = self.bank_ids.iter();
        ids.find(|id| !id.is_empty()).map_or("", String::as_str)
    }

    /// Whether its id stays the same when it is booked. A bank's reference counts only with its day
    /// and amount.
    pub(super) fn has_lasting_id(&self) -> bool {
        let [fitid, _, source_id] = &self.bank_ids;
        !fitid.is_empty() || !source_id.is_empty()
    }

    /// Whether the two have different ids in the same field.
    pub(super) fn has_other_bank_id_than(&self, other: &Self) -> bool {
        let mut ids = self.bank_ids.iter().zip(&other.bank_ids);
        ids.any(|(ours, theirs)| !ours.is_empty() && !theirs.is_empty() && ours != theirs)
    }

    /// Whether the two may be in the same currency. A file often names none.
    pub(super) fn has_currency_of(&self, other: &Self) -> bool {
        self.currency == other.currency || self.currency.is_empty() || other.currency.is_empty()
    }

    /// Whether one's payee stands in the other's label, or neither has one. A format may cut a name
    /// short, or put more around it.
    pub(super) fn has_payee_of(&self, other: &Self) -> bool {
        let ours = self.label();
        let theirs = other.label();
        let names = |one: &ReadLabel, other: &ReadLabel| {
            !one.payee.is_empty() && other.text.contains(&one.payee)
        };
        ours.payee == theirs.payee || names(ours, theirs) || names(theirs, ours)
    }

    /// Whether only one of the two names PayPal. They are then on two accounts: the bank paid PayPal,
    /// which paid the shop.
    pub(super) fn is_across_wallet_from(&self, other: &Self) -> bool {
        self.label().text.contains("paypal") != other.label().text.contains("paypal")
    }

    pub(super) fn example(&self) -> Example {
        let payee = payee::from_label(&self.counterparty, &self.description);
        Example {
            day: self.day,
            amount: self.amount,
            currency: self.currency.clone(),
            payee: payee.map_or_else(|| self.description.clone(), |payee| payee.name),
        }
    }

    fn label(&self) -> &ReadLabel {
        self.label.get_or_init(|| {
            let payee = payee::from_label(&self.counterparty, &self.description);
            ReadLabel {
                payee: payee.map(|payee| payee.key).unwrap_or_default(),
                text: allod_text::names::key(&format!(
                    "{} {}",
                    self.counterparty, self.description
                )),
            }
        })
    }
}

fn without_day(id: &str) -> &str {
    match id.split_at_checked("2031-01-31".len()) {
        Some((day, rest)) if !rest.is_empty() && day.parse::<Date>().is_ok() => rest,
        _ => id,
    }
}

/// A field's text if it identifies a payment, or else an empty one. Fillers such as `NONREF` and
/// `000000` have no digit but 0.
fn read_bank_id(row: &Row, field: &str) -> String {
    let text = row.short_text(field);
    let is_position = field != "bank_reference" && text.len() < NUMBER_MIN_CHARS;
    if is_position || !text.contains(|letter| matches!(letter, '1'..='9')) {
        return String::new();
    }
    text.to_owned()
}
