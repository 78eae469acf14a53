//! A debt: the documents about one bill, and what they ask for together.
//!
//! `grouping` decides which documents belong together, and `suggestions` finds the pairs about
//! which the person is asked. This file then reads a group by four rules:
//!
//! 1. The *main document* states the debt. A correction outranks an invoice, which outranks a mail
//!    that announces it, which outranks a reminder.
//! 2. Credit notes lower what it asks for.
//! 3. Reminders may add a fee, and move the due day.
//! 4. Each account that a later bill names is one of the debt's.
//!
//! `changes` tells the person what each further document did, and `balances` finds the statements
//! that a later one has replaced. Payments are no part of a debt.

mod balances;
pub mod changes;
pub mod comparison;
pub mod grouping;
pub mod suggestions;

use std::collections::{HashMap, HashSet};

use allod_api::{ACCOUNT_SEPARATOR, Subtype};
use allod_text::account::compact_reference;
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

pub use self::{
    changes::Change, comparison::may_carry_over, grouping::Joins, suggestions::suggest_joins,
};
use super::document::{BILL, CREDIT_NOTE, Document, DocumentOrigin, PAID_BY_HAND};

/// The highest fixed fee of a reminder. One that adds more than this plus a fifth of the bill is
/// about several bills.
const FEE_MAX: i64 = 40;
/// Only this many of a debt's last reminders are compared with its payments.
const REMINDERS_MAX: usize = 16;

/// The documents about one bill. A document that is not a bill forms a group of its own.
pub struct Debt {
    /// Its documents, oldest first.
    pub documents: Vec<Document>,
    /// The main document, which states the debt, with the accounts and the due day of later ones.
    pub bill: Document,
    /// The day of its first document. Without one, it is its due day or the day on which it was
    /// stored, whichever is earlier.
    pub first_day: Option<Date>,
    /// What its documents ask for, without a reminder's fee. It is negative if the company owes
    /// money.
    pub owed: Option<Decimal>,
    /// The day of the last reminder, and the fee that it adds.
    pub reminder: Option<(Date, Decimal)>,
    /// What its last reminders ask for, oldest first.
    pub reminder_sums: Vec<ReminderSum>,
    /// What was owed when the person marked it as paid.
    pub marked_paid: Option<Decimal>,
    /// What its further documents changed, in the order in which they came, and then what its shop
    /// added to them.
    pub changes: Vec<Change>,
    /// Whether it is the balance of a running account, which a later document has replaced.
    pub is_outdated: bool,
}

/// What a reminder asks for, after the payments that its issuer had got.
pub struct ReminderSum {
    pub day: Date,
    pub asked: Decimal,
    /// Whether it also states the bill's total. Otherwise it may be about one instalment.
    pub is_for_whole_bill: bool,
}

impl Debt {
    /// Sums up one or more documents. `joins` tells which of them the person added.
    fn from_documents(mut documents: Vec<Document>, joins: &Joins) -> Self {
        documents.sort_by_cached_key(Position::of);
        let main = find_main(&documents, joins);
        let owed = sum_owed(main, &documents);
        let reminders = documents
            .iter()
            .filter(|document| document.subtype == Some(Subtype::Reminder))
            .filter(|reminder| reminder.day() >= main.day())
            .collect_vec();

        let mut bill = main.clone();
        bill.account_list = list_accounts(main, &documents);
        if let Some(source) = find_due_source(main, &reminders, &documents) {
            take_due_day(&mut bill, source);
        }

        Self {
            first_day: find_first_day(&bill, &documents),
            owed,
            reminder: find_last_reminder(&reminders, owed),
            reminder_sums: list_reminder_sums(main, &reminders),
            marked_paid: find_marked_amount(&documents, joins),
            changes: Vec::new(),
            is_outdated: false,
            bill,
            documents,
        }
    }

    /// The last day that one of its documents bears.
    pub fn last_day(&self) -> Option<Date> {
        let days = self.documents.iter().filter_map(Document::day);
        days.chain(self.first_day).max()
    }

    /// Whether the person marked it as paid, and named no payment.
    pub fn is_marked_by_hand(&self) -> bool {
        let mut documents = self.documents.iter();
        documents.any(|document| document.paid_by == PAID_BY_HAND && !document.is_paid_earlier)
    }

    /// The numbers that a payment may quote, each with whether it is certain.
    pub fn references(&self) -> impl Iterator<Item = (String, bool)> {
        let references = self.documents.iter().map(|document| {
            (
                compact_reference(&document.reference),
                !document.is_guessed("reference"),
            )
        });
        references
            .filter(|(reference, _)| reference.contains(|letter: char| letter.is_ascii_digit()))
    }

    /// The amounts with which one payment may have settled it, now or before a later document.
    pub fn settling_amounts(&self) -> Vec<Decimal> {
        let Some(owed) = self.owed else {
            return Vec::new();
        };
        if self.bill.category != BILL {
            return Vec::new();
        }

        let discounted = self
            .bill
            .discounts
            .iter()
            .map(|(_, discount)| owed - discount);
        let amounts = [owed, owed + self.reminder_fee()]
            .into_iter()
            .chain(discounted)
            .chain(self.documents.iter().filter_map(Document::owed));
        amounts
            .filter(|amount| *amount > Decimal::ZERO)
            .unique()
            .collect()
    }

    /// What its documents ask for, with a reminder's fee.
    fn asked(&self) -> Option<Decimal> {
        Some(self.owed? + self.reminder_fee())
    }

    /// The fee that reminders add, or zero.
    pub fn reminder_fee(&self) -> Decimal {
        self.reminder.map(|(_, fee)| fee).unwrap_or_default()
    }
}

/// Groups documents into debts, in the order of each debt's first document.
pub fn group_into_debts(documents: Vec<Document>, joins: &Joins) -> Vec<Debt> {
    let sum_up = |documents: Vec<Document>| Debt {
        changes: changes::list(&documents, joins),
        ..Debt::from_documents(documents, joins)
    };
    let groups = grouping::group(documents, joins);
    let mut debts = groups.into_iter().map(sum_up).collect_vec();
    balances::mark_outdated(&mut debts);
    debts
}

/// What these documents ask for as one debt, with a reminder's fee. There must be at least one.
pub fn asked_by(documents: Vec<Document>) -> Decimal {
    let debt = Debt::from_documents(documents, &Joins::default());
    debt.asked().unwrap_or_default()
}

/// Whether a document refers to an earlier bill: it is a credit note, a reminder or a correction.
pub fn is_follow_up(document: &Document) -> bool {
    document.category == CREDIT_NOTE
        || matches!(
            document.subtype,
            Some(Subtype::Reminder | Subtype::Correction)
        )
}

/// Whether a reminder about a bill of which `owed` is to pay may add this much as a fee.
pub fn is_plausible_fee(fee: Decimal, owed: Decimal) -> bool {
    owed > Decimal::ZERO
        && fee > Decimal::ZERO
        && fee <= Decimal::from(FEE_MAX) + owed / Decimal::from(5)
}

/// Where a document stands among those of its debt, the oldest first.
///
/// A shop's node delivers its documents in order, so they go by their arrival. A phone has the same
/// order, and so a mark that she has paid means the same on both.
#[derive(Default, PartialEq, Eq, PartialOrd, Ord)]
struct Position {
    day: Option<Date>,
    /// Only a shop's documents have it.
    delivery: Option<(jiff::Timestamp, Option<Date>)>,
    is_follow_up: bool,
    received: Option<jiff::Timestamp>,
    /// Of a shop's documents that came at once, the corrections are last, and then the number decides.
    tie: (bool, String),
}

impl Position {
    fn of(document: &Document) -> Self {
        let dated = Self {
            day: document.day(),
            is_follow_up: is_follow_up(document),
            received: document.received,
            ..Self::default()
        };
        let (DocumentOrigin::Shop(_), Some(received)) = (&document.origin, document.received)
        else {
            return dated;
        };

        Self {
            day: document.received_on(),
            delivery: Some((received, document.date)),
            tie: (is_correction(document), document.reference.clone()),
            ..dated
        }
    }

    /// Like [`Self::of`], but of documents that no shop delivered it tells only the day.
    fn of_version(document: &Document) -> Self {
        let position = Self::of(document);
        if position.delivery.is_some() {
            return position;
        }
        Self {
            day: position.day,
            ..Self::default()
        }
    }
}

fn is_correction(document: &Document) -> bool {
    document.subtype == Some(Subtype::Correction)
}

/// How much a document's word counts in its debt, the least first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Authority {
    NoBill,
    Reminder,
    Announcement,
    Invoice,
    Correction,
}

impl Authority {
    fn of(document: &Document) -> Self {
        if document.category != BILL {
            return Self::NoBill;
        }
        match document.subtype {
            Some(Subtype::Reminder) => Self::Reminder,
            Some(Subtype::Announcement) => Self::Announcement,
            Some(Subtype::Correction) => Self::Correction,
            _ => Self::Invoice,
        }
    }
}

/// Finds the document that states the debt. Of equal ones it is the first.
fn find_main<'d>(documents: &'d [Document], joins: &Joins) -> &'d Document {
    let corrections = documents.iter().filter(|document| is_correction(document));
    let replaced: HashSet<&str> = corrections
        .filter(|correction| !correction.refers_to.is_empty())
        .filter(|correction| correction.refers_to != correction.reference)
        .map(|correction| correction.refers_to.as_str())
        .collect();

    let rank = |document: &&Document| {
        let authority = Authority::of(document);
        // A copy that the person joined to a bill does not replace it.
        let may_replace = authority == Authority::Correction || !joins.is_joined(document);
        // A newer version replaces an older one. Of reminders, the first has no fee yet.
        let version = if authority > Authority::Reminder {
            let is_current = !replaced.contains(document.reference.as_str());
            Some((is_current, Position::of_version(document)))
        } else {
            None
        };
        let is_exact = document.is_exact();
        let is_readable = document.file_name.ends_with(".pdf");
        (authority, may_replace, version, is_exact, is_readable)
    };
    let main = documents.iter().rev().max_by_key(rank);
    main.expect("a debt has a document")
}

/// What the main document asks for, less the credit notes.
fn sum_owed(main: &Document, documents: &[Document]) -> Option<Decimal> {
    // Credit notes of one amount and day are copies, unless they state different numbers.
    let mut numbers_by_credit = HashMap::<_, HashSet<String>>::new();
    let credits = documents.iter();
    for credit in credits.filter(|other| lowers(other, main, documents)) {
        let amount = credit.amount.unwrap_or_default().abs();
        let numbers = numbers_by_credit.entry((amount, credit.day())).or_default();
        if !credit.reference.is_empty() && !credit.is_guessed("reference") {
            numbers.insert(compact_reference(&credit.reference));
        }
    }

    let credited: Decimal = numbers_by_credit
        .iter()
        .map(|((amount, _), numbers)| *amount * Decimal::from(numbers.len().max(1)))
        .sum();
    Some(main.balance()? - credited)
}

/// Whether a document is a credit note that lowers the main one.
fn lowers(credit: &Document, main: &Document, documents: &[Document]) -> bool {
    if credit.category != CREDIT_NOTE || main.category != BILL {
        return false;
    }

    if !is_correction(main)
        || compact_reference(&credit.refers_to) == compact_reference(&main.reference)
    {
        return true;
    }

    // A correction states the debt anew. It often comes with a credit note for the whole of the
    // invoice that it replaces.
    let is_credited_in_full = |invoice: &Document| {
        invoice.reference == credit.refers_to
            && invoice.balance() == credit.amount.map(|it| it.abs())
    };
    let is_earlier = Position::of_version(credit) <= Position::of_version(main);
    let cancels = || credit.day() <= main.day() && documents.iter().any(is_credited_in_full);
    !is_earlier && !cancels()
}

/// What was owed when the person last marked a document as paid. Later ones still count.
fn find_marked_amount(documents: &[Document], joins: &Joins) -> Option<Decimal> {
    let last_marked = documents
        .iter()
        .rposition(|document| !document.paid_by.is_empty())?;
    let seen = &documents[..=last_marked];
    Some(sum_owed(find_main(seen, joins), seen).unwrap_or_default())
}

/// The day of the last reminder, and the highest fee that any of them adds to `owed`.
fn find_last_reminder(reminders: &[&Document], owed: Option<Decimal>) -> Option<(Date, Decimal)> {
    let fee_of = |reminder: &&Document| {
        let fee = reminder.balance()? - owed?;
        is_plausible_fee(fee, owed?).then_some(fee)
    };
    let fee = reminders.iter().filter_map(fee_of).max();
    Some((reminders.last()?.day()?, fee.unwrap_or_default()))
}

fn list_reminder_sums(main: &Document, reminders: &[&Document]) -> Vec<ReminderSum> {
    let sum_of = |reminder: &&Document| {
        Some(ReminderSum {
            day: reminder.day()?,
            asked: reminder.owed()?,
            is_for_whole_bill: reminder.amount == main.amount,
        })
    };
    let last = reminders.iter().tail(REMINDERS_MAX);
    last.filter_map(sum_of).collect()
}

/// The accounts of the main document, and then those of the bills since.
fn list_accounts(main: &Document, documents: &[Document]) -> String {
    let later_bills = documents
        .iter()
        .filter(|document| document.category == BILL && document.day() >= main.day());
    main.accounts()
        .chain(later_bills.flat_map(Document::accounts))
        .unique()
        .join(ACCOUNT_SEPARATOR)
}

/// Finds the document whose due day holds: the main one if the person typed its day, or else that
/// with the latest day among it and the reminders, or else the newest bill that names a day.
fn find_due_source<'d>(
    main: &'d Document,
    reminders: &[&'d Document],
    documents: &'d [Document],
) -> Option<&'d Document> {
    if main.is_due_typed {
        return Some(main);
    }

    let names_day = |document: &&Document| document.due.is_some();
    let demands = reminders.iter().copied().chain([main]).filter(names_day);
    let mut bills = documents.iter().filter(|other| other.category == BILL);
    demands
        .max_by_key(|document| document.due)
        .or_else(|| bills.rfind(names_day))
}

/// Gives `bill` the due day of `source`, which stays a guess if it is one there.
fn take_due_day(bill: &mut Document, source: &Document) {
    if bill.due == source.due {
        return;
    }

    bill.due = source.due;
    bill.guessed.retain(|field| field != "due");
    if source.is_guessed("due") {
        bill.guessed.push("due".to_owned());
    }
}

fn find_first_day(bill: &Document, documents: &[Document]) -> Option<Date> {
    let first_dated = documents.iter().filter_map(Document::day).min();
    first_dated.or_else(|| bill.due.into_iter().chain(bill.stored_on()).min())
}
