//! One document as its record describes it, and what the user confirmed or denied.

use std::collections::{BTreeMap, BTreeSet};

use allod_api::{
    ACCOUNT_SEPARATOR, DOCUMENT_KIND, ID_PREFIX, INVOICE_KIND, Subtype, WAITING_DOCUMENT_KIND,
    is_shared_sender,
};
use allod_app::server::rows::SingletonRow;
use allod_finance::row::{Row as Record, compact_reference, truncate_label};
use allod_formats::import::mail::name_key;
use allod_protocol::model::codec::Coded;
use itertools::Itertools;
use jiff::{civil::Date, tz::TimeZone};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

use crate::non_empty;

pub const BILL: &str = "bill";
pub const CREDIT_NOTE: &str = "credit_note";
pub const OTHER: &str = "other";
/// The value of `paid_by` if the person marked a bill as paid and named no payment.
pub const BY_HAND: &str = "me";
const ACCOUNTS_MAX: usize = 16;
/// A company's name is looked for in this many words.
const NAME_WORDS_MAX: usize = 6;

/// Where a document came from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    /// The person typed it.
    #[default]
    Typed,
    /// A file that was imported or collected, or a gift.
    File,
    /// A mail whose sender the provider did not confirm.
    Unconfirmed,
    /// A mail from this confirmed sender.
    Mail(String),
    /// An invoice from the connected shop with this id.
    Shop(String),
}

#[derive(Clone, Default)]
pub struct Document {
    pub id: String,
    pub is_waiting: bool,
    pub origin: Origin,
    /// The whole host of a confirmed sender, where that is more than its registered domain.
    pub host: String,
    pub received: Option<jiff::Timestamp>,
    /// The digest of the mail that brought it.
    pub mail: String,
    pub title: String,
    pub file_name: String,
    pub category: String,
    pub subtype: Option<Subtype>,
    /// The company's name, and whether the person typed it.
    pub company: String,
    pub is_company_typed: bool,
    /// The register's id of the company. Names alone join a company, so this proves nothing about a
    /// sender.
    pub company_id: String,
    /// Whether the register lists that company.
    pub is_company_listed: bool,
    pub author: String,
    pub date: Option<Date>,
    pub due: Option<Date>,
    pub is_due_typed: bool,
    pub amount: Option<Decimal>,
    pub payable: Option<Decimal>,
    pub vat: Option<Decimal>,
    pub former_amount: Option<Decimal>,
    /// The last day of each discount, and what it takes off.
    pub discounts: Vec<(Date, Decimal)>,
    pub currency: String,
    pub reference: String,
    /// The number of the invoice that it corrects or credits.
    pub refers_to: String,
    /// The accounts that it names, with [`ACCOUNT_SEPARATOR`] between them.
    pub account: String,
    pub is_debited: bool,
    pub guessed: Vec<String>,
    /// A `transaction` record or [`BY_HAND`], if the person said that it is paid.
    pub paid_by: String,
    pub bytes: u64,
    pub original: String,
}

impl Document {
    pub fn of(record: &Record, is_waiting: bool) -> Self {
        let text = |name: &str| record.short_text(name).to_owned();

        let mut guessed: Vec<String> =
            serde_json::from_str(record.text("guessed")).unwrap_or_default();
        guessed.retain(|name| !record.is_typed(name) && !record.text(name).is_empty());
        // A giver writes each field of its gift, so these say nothing about a mail or about the
        // person's word.
        let own = |name: &str| {
            if record.is_given() && !record.is_typed(name) {
                String::new()
            } else {
                text(name)
            }
        };
        let discounts: BTreeMap<String, serde_json::Value> =
            serde_json::from_str(record.short_text("discounts")).unwrap_or_default();
        let discount = |(until, amount): (String, serde_json::Value)| {
            Some((
                until.parse().ok()?,
                money(amount.to_string().trim_matches('"'))?,
            ))
        };
        let is_other = ["", OTHER].contains(&record.short_text("category"));
        let subtype = Subtype::parse(record.short_text("subtype"));
        let received = own("received_at").parse().ok();
        let sender = own("sender");
        let original = own("original");
        let is_by_hand = record.cells.iter().any(|cell| cell.is_typed)
            && (record.is_typed("iban") || text("iban").is_empty());
        let origin = match received {
            Some(_) if sender.is_empty() => Origin::Unconfirmed,
            Some(_) => Origin::Mail(sender),
            None if original.is_empty() && !record.is_given() && is_by_hand => Origin::Typed,
            None => Origin::File,
        };
        let or = |name: &str, other: &str| {
            non_empty(record.short_text(name)).unwrap_or(other.to_owned())
        };
        let accounts = record
            .text("iban")
            .split(',')
            .take(ACCOUNTS_MAX)
            .map(|account| compact_reference(truncate_label(account)));
        Self {
            id: record.id.clone(),
            is_waiting,
            origin,
            host: own("sender_host"),
            received,
            mail: own("mail_digest"),
            title: or("title", &record.id),
            file_name: text("file_name"),
            // She may have corrected its category since.
            subtype: subtype.filter(|subtype| {
                is_other == matches!(subtype, Subtype::Unread | Subtype::PriceNotice)
            }),
            category: or("category", OTHER),
            company: text("company"),
            is_company_typed: record.is_typed("company"),
            author: text("author"),
            date: record.parse("date"),
            due: record.parse("due"),
            is_due_typed: record.is_typed("due"),
            amount: money(record.short_text("amount")),
            payable: money(record.short_text("payable")),
            former_amount: money(record.short_text("former_amount")),
            discounts: discounts.into_iter().filter_map(discount).collect(),
            refers_to: text("refers_to"),
            currency: text("currency"),
            reference: text("reference"),
            account: accounts
                .filter(|account| !account.is_empty())
                .join(ACCOUNT_SEPARATOR),
            is_debited: record.text("direct_debit") == "true",
            guessed,
            paid_by: own("paid_by"),
            bytes: record.parse("bytes").unwrap_or(0),
            original,
            ..Self::default()
        }
    }

    /// An invoice that a shop gave. The shop names itself nowhere in it, so it can't pass for
    /// another.
    pub fn of_invoice(
        record: &Record,
        shop: String,
        name: &str,
        received: Option<jiff::Timestamp>,
    ) -> Self {
        let plain = Self::of(record, false);
        // Her corrections have the names of a document's fields.
        let or = |own: &str, given: &str| {
            record.short_text(
                if record.is_typed(own) || record.short_text(given).is_empty() {
                    own
                } else {
                    given
                },
            )
        };
        let amount = money(or("amount", "total"));
        let reference = or("reference", "number").to_owned();
        let is_credit = amount.is_some_and(|amount| amount < Decimal::ZERO);
        let category = if is_credit { CREDIT_NOTE } else { BILL }.to_owned();

        Self {
            origin: Origin::Shop(shop),
            received,
            title: format!("{name} {reference}"),
            category: if record.is_typed("category") {
                plain.category.clone()
            } else {
                category
            },
            subtype: (!is_credit && !plain.refers_to.is_empty()).then_some(Subtype::Correction),
            company: if plain.is_company_typed {
                plain.company.clone()
            } else {
                name.to_owned()
            },
            author: String::new(),
            amount,
            vat: money(record.short_text("vat")),
            reference,
            guessed: Vec::new(),
            original: if plain.file_name.is_empty() {
                String::new()
            } else {
                record.id.clone()
            },
            ..plain
        }
    }

    pub fn is_guessed(&self, field: &str) -> bool {
        self.guessed.iter().any(|guessed| guessed == field)
    }

    /// What it says is left: to pay, or if negative to get back.
    pub fn balance(&self) -> Option<Decimal> {
        self.payable.or(self.amount)
    }

    /// The sender that the provider confirmed.
    pub fn sender(&self) -> Option<&str> {
        if let Origin::Mail(sender) = &self.origin {
            Some(sender)
        } else {
            None
        }
    }

    pub fn record(&self) -> String {
        let kind = if self.is_waiting {
            WAITING_DOCUMENT_KIND
        } else {
            DOCUMENT_KIND
        };
        format!(
            "{}/{}",
            if matches!(self.origin, Origin::Shop(_)) {
                INVOICE_KIND
            } else {
                kind
            },
            self.id
        )
    }

    pub fn accounts(&self) -> impl Iterator<Item = &str> {
        self.account
            .split(ACCOUNT_SEPARATOR)
            .filter(|account| !account.is_empty())
    }

    /// The ids that the companies would have with whose name its company, its seller or its sender
    /// begins.
    pub fn namesakes(&self) -> Vec<String> {
        let mut ids = vec![self.company_id.clone()];
        for name in [
            &self.company,
            &self.author,
            self.sender().unwrap_or_default(),
        ] {
            let mut id = ID_PREFIX.to_owned();
            let words = name
                .split(|letter: char| !letter.is_alphanumeric())
                .filter(|word| !word.is_empty());
            for word in words.take(NAME_WORDS_MAX) {
                id.push_str(&name_key(word));
                ids.push(id.clone());
            }
        }
        ids
    }

    /// What a bill asks the person to pay, if anything.
    pub fn owed(&self) -> Option<Decimal> {
        self.balance()
            .filter(|owed| self.category == BILL && *owed > Decimal::ZERO)
    }

    pub fn received_on(&self) -> Option<Date> {
        self.received
            .map(|at| TimeZone::system().to_datetime(at).date())
    }

    /// Its own date, or else the day on which it came.
    pub fn day(&self) -> Option<Date> {
        self.date.or_else(|| self.received_on())
    }

    /// Whom the person vouches for by confirming this document. Nobody else can send a mail that
    /// has the same issuer.
    pub fn issuer(&self) -> String {
        match &self.origin {
            Origin::Mail(sender) if !is_shared_sender(sender) => format!("mail {sender}"),
            Origin::Mail(sender) if !self.account.is_empty() => {
                format!("mail {sender} {}", self.account)
            }
            Origin::Shop(shop) => format!("shop {shop}"),
            Origin::File if !self.company_id.is_empty() => format!("file {}", self.company_id),
            _ => format!("document {}", self.id),
        }
    }
}

/// An amount that no sum can overflow with.
fn money(text: &str) -> Option<Decimal> {
    text.parse::<Decimal>()
        .ok()
        .filter(|amount| amount.abs() < 1_000_000_000_000_000_i64.into())
}

/// What the person confirmed and denied. It is not a record, so no file and no gift can add to it.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Confirmations {
    /// Each [`Document::issuer`] with the accounts of a document. They are empty where the document
    /// named none.
    pub confirmed: BTreeSet<(String, String)>,
    /// Ids of documents, each with a `transaction` record that did not pay it.
    pub not_paid_by: BTreeSet<(String, String)>,
}

impl Coded for Confirmations {}

impl SingletonRow for Confirmations {
    const NAME: &'static str = "documents.said";
}

impl Confirmations {
    pub fn knows(&self, issuer: &str) -> bool {
        self.accounts(issuer).next().is_some()
    }

    pub fn accounts<'s>(&'s self, issuer: &'s str) -> impl Iterator<Item = &'s str> {
        let from = self.confirmed.range((issuer.to_owned(), String::new())..);
        from.take_while(move |(known, _)| known == issuer)
            .flat_map(|(_, accounts)| accounts.split(ACCOUNT_SEPARATOR))
    }
}
