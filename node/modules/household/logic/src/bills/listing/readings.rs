//! Decides which values that were read from prose count, and asks about the others.
//!
//! An amount counts if its bill confirms it, or if it stands at a label that is known for its
//! sender: from the person's answer, or from a bill that a payment of that very amount settled. A
//! currency, an order of days and a way to pay that the bill doesn't prove count once the person has
//! answered for its sender, or their payments to it show the same.

use std::collections::HashSet;

use allod_api::{
    BillState, OpenValue, ReadingJson, SenderKind, Standing, Subtype, invoice::format_with_cents,
};
use allod_bills::{
    debts::Debt,
    document::{BILL, CREDIT_NOTE, Confirmations, Document, OTHER, OtherDays},
    payment_matching::ledger::Ledger,
};
use allod_handlers::server::{Api, Reply};
use allod_text::{
    address::currency_of,
    sender_names::{name_key, short_name_key},
    vocabulary::{WORDS, parse_month},
};
use itertools::Itertools;
use rust_decimal::Decimal;

use super::ListedDocument;
use crate::companies::sender_answers::digest;

/// What the person can confirm for a sender. Each is a key of [`Confirmations`] with that sender.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Topic {
    Label,
    Currency,
    MonthFirst,
    /// Whether those of its bills are paid automatically that say so.
    StatedDebit,
    /// Whether those are that don't.
    UnstatedDebit,
}

impl Topic {
    const ALL: [Self; 5] = [
        Self::Label,
        Self::Currency,
        Self::MonthFirst,
        Self::StatedDebit,
        Self::UnstatedDebit,
    ];

    const fn of_debit(document: &Document) -> Self {
        if document.says_direct_debit {
            Self::StatedDebit
        } else {
            Self::UnstatedDebit
        }
    }

    fn key(self, document: &Document) -> String {
        let name = match self {
            Self::Label => "label",
            Self::Currency => "currency",
            Self::MonthFirst => "month first",
            Self::StatedDebit => "stated debit",
            Self::UnstatedDebit => "unstated debit",
        };
        format!("{name} of {}", digest(&writer_of(document)))
    }

    fn answer<T: std::str::FromStr>(self, document: &Document, row: &Confirmations) -> Option<T> {
        row.confirmed_lists(&self.key(document))
            .next()?
            .parse()
            .ok()
    }
}

/// What the person says about how a sender's bills are to be read.
#[derive(Default)]
pub struct Answer {
    /// The amount that the document in question asks for.
    pub amount: Option<Decimal>,
    pub currency: Option<String>,
    pub is_month_first: Option<bool>,
    pub is_direct_debit: Option<bool>,
}

impl Answer {
    /// The answer that all is right which is open about a document, apart from its amount.
    pub fn as_read(document: &Document) -> Self {
        let is_open = |value| document.open_values.contains(&value);
        Self {
            amount: None,
            currency: is_open(OpenValue::Currency).then(|| document.currency.clone()),
            is_month_first: is_open(OpenValue::DayOrder).then(|| is_month_first(document)),
            is_direct_debit: is_open(OpenValue::DirectDebit).then_some(document.is_direct_debit),
        }
    }

    /// This answer, completed by `other`.
    pub fn or(self, other: Self) -> Self {
        Self {
            amount: self.amount.or(other.amount),
            currency: self.currency.or(other.currency),
            is_month_first: self.is_month_first.or(other.is_month_first),
            is_direct_debit: self.is_direct_debit.or(other.is_direct_debit),
        }
    }

    /// Stores it for the sender of `document`. A label joins the known ones, and any other value
    /// replaces the one before.
    pub async fn store(self, api: &Api, document: &Document) -> Reply<()> {
        let label = self.amount.and_then(|amount| label_of(document, amount));
        let label = label.map(|label| (Topic::Label.key(document), label));
        let terms = [
            (Topic::Currency, self.currency),
            (
                Topic::MonthFirst,
                self.is_month_first.map(|it| it.to_string()),
            ),
            (
                Topic::of_debit(document),
                self.is_direct_debit.map(|it| it.to_string()),
            ),
        ];
        let terms = terms.into_iter();
        let terms = terms.filter_map(|(topic, value)| Some((topic.key(document), value?)));
        let terms = terms.collect_vec();
        if terms.is_empty() && label.is_none() {
            return Ok(());
        }

        let change = move |row: &mut Confirmations| {
            let is_replaced = |key: &String| terms.iter().any(|(new, _)| new == key);
            row.confirmed.retain(|(key, _)| !is_replaced(key));
            row.confirmed.extend(terms.into_iter().chain(label));
        };
        api.change_row(change).await.map(drop)
    }
}

/// Every key under which the person may have said how this document's sender is to be read.
pub fn keys_of(document: &Document) -> [String; 5] {
    Topic::ALL.map(|topic| topic.key(document))
}

/// Whether a document's days are read with the month first.
pub fn is_month_first(document: &Document) -> bool {
    let other = document.other_days.as_ref();
    other.is_some_and(|other| !other.is_month_first)
}

/// Reads a document as the person has said for its sender, or else as their `country` suggests, and
/// notes what stays open. The country is a code in capitals, or empty.
pub fn apply_answers(document: &mut Document, confirmations: &Confirmations, country: &str) {
    if document.category == OTHER {
        return;
    }

    let is_local = document.has_currency_guess;
    if document.has_currency_guess {
        let is_meant = |home: &&str| document.currency.is_empty() || WORDS.may_stand_for("$", home);
        let answered = Topic::Currency.answer::<String>(document, confirmations);
        if answered.is_none() {
            document.open_values.push(OpenValue::Currency);
        }
        let home = currency_of(country).filter(is_meant).map(str::to_owned);
        if let Some(currency) = answered.or(home) {
            document.currency = currency;
        }
    }

    if document.other_days.is_some() {
        // Canada writes both orders.
        let is_usual = is_local && !["", "CA"].contains(&country);
        let answered = Topic::MonthFirst.answer::<bool>(document, confirmations);
        if answered.is_none() {
            document.open_values.push(OpenValue::DayOrder);
        }
        if answered.or(is_usual.then_some(country == "US")) == Some(!is_month_first(document)) {
            swap_days(document);
        }
    }

    apply_way_to_pay(document, confirmations);
    if document.is_prose() {
        apply_labels(document, confirmations);
    } else {
        document.open_values.clear();
    }
}

fn swap_days(document: &mut Document) {
    let Some(other) = document.other_days.take() else {
        return;
    };
    document.other_days = Some(OtherDays {
        is_month_first: !other.is_month_first,
        date: document.date,
        due: document.due,
        instalments: std::mem::replace(&mut document.instalments, other.instalments),
    });
    if !document.is_date_typed {
        document.date = other.date;
    }
    if !document.is_due_typed {
        document.due = other.due;
    }
}

fn apply_way_to_pay(document: &mut Document, confirmations: &Confirmations) {
    let was_prose = document.is_prose() || !document.amount_lines.is_empty();
    let is_settled = document.is_collection_typed
        || document.is_paid_by_hand
        || document.subtype == Some(Subtype::Reminder);
    if !was_prose || is_settled || document.category != BILL {
        return;
    }

    match Topic::of_debit(document).answer::<bool>(document, confirmations) {
        Some(is_direct_debit) => {
            document.is_paid_by_hand = document.is_direct_debit && !is_direct_debit;
            document.is_direct_debit = is_direct_debit;
            document.guessed.retain(|field| field != "direct_debit");
        }
        // Only a request for a transfer speaks for itself.
        None if document.asks_transfer && !document.is_direct_debit => {}
        None => document.open_values.push(OpenValue::DirectDebit),
    }
}

/// Takes the amount at a label that the person has confirmed, or else leaves the amount open.
fn apply_labels(document: &mut Document, confirmations: &Confirmations) {
    let field = document.balance_field();
    if document.balance().is_some() && !document.is_guessed(field) {
        return;
    }

    let key = Topic::Label.key(document);
    let known: HashSet<&str> = confirmations.confirmed_lists(&key).collect();
    let lines = document.amount_lines.iter();
    let labelled = lines.filter(|(_, line)| known.contains(label_in(line).as_str()));
    let labelled = labelled.map(|(amount, _)| *amount).collect_vec();

    let read = document.balance().map(|balance| balance.abs());
    if let [only] = labelled[..]
        && read != Some(only)
    {
        let amount = Some(if document.category == CREDIT_NOTE {
            -only
        } else {
            only
        });
        if document.payable.is_some() {
            document.payable = amount;
        } else {
            document.amount = amount;
        }
    } else if !read.is_some_and(|read| labelled.contains(&read)) {
        document.open_values.insert(0, OpenValue::Amount);
        return;
    }
    document.guessed.retain(|guessed| guessed != field);
}

/// The sender and the label of each bill that a payment of its very amount settled.
pub fn find_paid_labels(debts: &[Debt], ledgers: &[&Ledger<'_>]) -> HashSet<(String, String)> {
    let label_of_paid = |(debt, ledger): (&Debt, &&Ledger<'_>)| {
        let bill = &debt.bill;
        let mut payments = ledger.payments.iter();
        if !payments.any(|(by, _)| by.transaction.amount_in_currency_of(bill) == bill.balance()) {
            return None;
        }
        Some((writer_of(bill), label_of(bill, bill.balance()?)?))
    };
    debts
        .iter()
        .zip(ledgers)
        .filter_map(label_of_paid)
        .collect()
}

/// Closes what the person's payments and their answer about its sender confirm of a debt, and asks
/// about the rest. `ledger` has its payments.
pub fn ask(
    bill: &mut ListedDocument,
    ledger: &Ledger<'_>,
    paid_labels: &HashSet<(String, String)>,
) {
    let main = &bill.document;
    let latest = ledger.latest_to_company;
    let is_paid_in_its_currency = latest.is_some_and(|it| it.currency == main.currency);
    let is_answered = main.identity.answer.is_some();
    let is_confirmed = |document: &Document, value: &OpenValue| match value {
        // One that was stored without its lines is as the person saw it with its sender.
        OpenValue::Amount if document.amount_lines.is_empty() && document.balance().is_some() => {
            bill.json.confirmed
        }
        OpenValue::Amount => {
            let label = document.balance().and_then(|it| label_of(document, it));
            let is_harmless_reminder = document.id != main.id
                && document.category == BILL
                && document.owed() == main.owed();
            is_harmless_reminder
                || label.is_some_and(|label| paid_labels.contains(&(writer_of(document), label)))
        }
        _ if is_answered || document.id != main.id => true,
        OpenValue::Currency => is_paid_in_its_currency,
        OpenValue::DayOrder => is_paid_in_its_currency && main.currency != "CAD",
        OpenValue::DirectDebit => latest.is_some_and(|it| {
            !main.is_direct_debit || it.is_direct_debit || it.is_recurring || it.is_card_payment
        }),
    };
    let open_values = |document: &Document| {
        let values = document.open_values.iter().copied();
        values
            .filter(|value| !is_confirmed(document, value))
            .collect_vec()
    };

    let changes_sum = |document: &&Document| {
        document.category == CREDIT_NOTE && document.amount.is_some()
            || document.subtype == Some(Subtype::Reminder)
    };
    let further = bill.documents.iter().filter(changes_sum);
    let is_asked = matches!(bill.json.state, BillState::Due | BillState::Credit);
    let is_sender_asked = bill.json.standing != Standing::Confirmed;
    let reading = [main].into_iter().chain(further).find_map(|document| {
        let mut open = open_values(document);
        open.retain(|value| is_asked && (*value == OpenValue::Amount || !is_sender_asked));
        (!open.is_empty()).then(|| describe(document, open))
    });

    bill.document.open_values = open_values(main);
    bill.json.reading = reading;
    // Files have no sender but the name on them.
    if bill.asks_terms() && bill.document.sender_kind() == SenderKind::File {
        bill.json.sender_id = Some(digest(&writer_of(&bill.document)));
    }
}

fn describe(document: &Document, open: Vec<OpenValue>) -> ReadingJson {
    let amount = document.payable.or(document.amount);
    ReadingJson {
        document: document.record_path(),
        month_first: open
            .contains(&OpenValue::DayOrder)
            .then(|| is_month_first(document)),
        open,
        field: document.balance_field().to_owned(),
        amount: amount.map(format_with_cents),
        line: amount
            .and_then(|it| line_of(document, it))
            .map(str::to_owned),
    }
}

/// Who wrote a document, as far as its layout goes. It proves nothing.
fn writer_of(document: &Document) -> String {
    match document.mail_sender() {
        Some(sender) => format!("mail {sender}"),
        None if name_key(&document.author).is_empty() => document.document_key(),
        None => format!("file {}", short_name_key(&document.author)),
    }
}

fn line_of(document: &Document, amount: Decimal) -> Option<&str> {
    let mut lines = document.amount_lines.iter();
    let (_, line) = lines.find(|(printed, _)| *printed == amount.abs())?;
    Some(line)
}

fn label_of(document: &Document, amount: Decimal) -> Option<String> {
    Some(label_in(line_of(document, amount)?)).filter(|label| !label.is_empty())
}

/// The digest of the words of a line that are the same each month. It is empty if there are none.
fn label_in(line: &str) -> String {
    let words = line.split_whitespace();
    let words = words.filter(|word| !word.contains(|letter: char| letter.is_ascii_digit()));
    let words = words
        .map(name_key)
        .filter(|word| parse_month(word).is_none());
    match String::from_iter(words).as_str() {
        "" => String::new(),
        label => digest(label),
    }
}
