//! One document as its record describes it, and what the user confirmed or denied.

pub mod sender;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

pub use allod_api::PAID_BY_HAND;
use allod_api::{
    DOCUMENT_KIND, ID_PREFIX, INVOICE_KIND, OpenValue, Subtype, WAITING_DOCUMENT_KIND,
    file_format::PhotoFormat, is_shared_sender,
};
use allod_protocol::model::codec::Coded;
use allod_text::{
    account::{self, Account},
    row::Row as Record,
    sender_names::name_key,
};
use itertools::Itertools;
use jiff::{civil::Date, tz::TimeZone};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

pub use self::sender::{SenderAnswer, words_of};
use allod_handlers::server::rows::SingletonRow;

/// The category of a document that asks for a payment.
pub const BILL: &str = "bill";
/// The category of a document that reduces a bill or promises a refund.
pub const CREDIT_NOTE: &str = "credit_note";
/// The category of any other document.
pub const OTHER: &str = "other";
const PART_PREFIX: &str = "part of ";
/// The most instalments or discounts that are read from one document.
const AMOUNTS_BY_DAY_MAX: usize = 24;
/// A company's name is looked for in this many words.
const NAME_WORDS_MAX: usize = 6;

/// Where a document came from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum DocumentOrigin {
    /// The person typed it.
    #[default]
    Typed,
    /// A file that the person imported.
    File,
    /// A file that Allod took from a collected folder by itself, a gift, or a part of the answer to
    /// a request. Anybody can have written it.
    Collected,
    /// A mail whose sender the provider did not confirm.
    Unconfirmed,
    /// A mail from this confirmed sender.
    Mail(String),
    /// An invoice from the connected shop with this id.
    Shop(String),
}

/// A company that the person pays, typed or confirmed.
#[derive(Clone, Default)]
pub struct KnownCompany {
    pub id: String,
    pub name: String,
    /// Its listed domain, if mail came from there.
    pub domain: Option<String>,
}

/// What the register and the person's answers say about a document's sender.
#[derive(Clone, Default)]
pub struct Identity {
    pub answer: Option<Arc<SenderAnswer>>,
    /// The known company whose name it uses, unless the person has said who it is.
    pub claim: Option<KnownCompany>,
    /// The register's id of the sender itself. It is empty if that is a known company's.
    pub own_id: String,
    /// The name that its connected sender chose, or was given.
    pub petname: String,
    /// Whether the person joined its connected sender to a company.
    pub is_joined_peer: bool,
    /// Whether it came through a service, and was among the documents that the person said yes to.
    pub is_vouched_for: bool,
    /// Whether it is from a kept address, and an unanswered sender used one of its names earlier,
    /// or from a connected company, and another one bills under a name that looks the same.
    pub is_name_contested: bool,
}

/// One document, such as an invoice, a reminder or a credit note. A missing text is empty.
#[derive(Clone, Default)]
pub struct Document {
    pub id: String,
    /// Whether it waits for the user to accept it.
    pub is_waiting: bool,
    pub origin: DocumentOrigin,
    /// The whole host of a confirmed sender, where that is more than its registered domain.
    pub sender_host: String,
    /// The sender in the `From` line of the saved mail that brought it.
    pub saved_from: String,
    pub received: Option<jiff::Timestamp>,
    /// When Allod stored it.
    pub stored: Option<jiff::Timestamp>,
    /// The digest of the mail that brought it.
    pub mail_digest: String,
    pub title: String,
    pub file_name: String,
    /// One of [`BILL`], [`CREDIT_NOTE`] and [`OTHER`].
    pub category: String,
    pub subtype: Option<Subtype>,
    /// The company's name.
    pub company: String,
    pub is_company_typed: bool,
    /// The register's id of the company. Names alone join a company, so this proves nothing about a
    /// sender.
    pub company_id: String,
    /// Whether the register lists that company.
    pub is_company_listed: bool,
    pub identity: Identity,
    pub author: String,
    /// The name that its mail shows as the sender's, if it is the text of that mail.
    pub display_name: String,
    pub date: Option<Date>,
    pub is_date_typed: bool,
    pub due: Option<Date>,
    pub is_due_typed: bool,
    /// Its days in the other order of day and month, if it proves neither.
    pub other_days: Option<OtherDays>,
    /// The total.
    pub amount: Option<Decimal>,
    /// What is left to pay, if it states that apart from the total.
    pub payable: Option<Decimal>,
    pub vat: Option<Decimal>,
    pub former_amount: Option<Decimal>,
    /// The last day of each discount, and what it takes off.
    pub discounts: Vec<(Date, Decimal)>,
    /// The day and the amount of each instalment, in order.
    pub instalments: Vec<(Date, Decimal)>,
    pub currency: String,
    /// Whether its prose names no currency, or only a sign that several share.
    pub has_currency_guess: bool,
    /// The amounts in its prose, each with its line.
    pub amount_lines: Vec<(Decimal, String)>,
    /// What was read from its prose, and nothing has confirmed.
    pub open_values: Vec<OpenValue>,
    /// Its number, such as an invoice number.
    pub reference: String,
    /// The number of the invoice that it corrects or credits.
    pub refers_to: String,
    /// The number under which its company knows the person.
    pub customer_number: String,
    /// The accounts that it names, as they are stored. Compare them by [`Self::accounts`].
    pub account_list: String,
    /// Who holds its first account, and the BIC of that account's bank.
    pub payee: String,
    pub bic: String,
    /// What it asks to be quoted with a transfer.
    pub payment_reference: String,
    /// Whether it asks for a transfer. An account in its footer alone does not.
    pub asks_transfer: bool,
    /// Whether it is paid by direct debit.
    pub is_direct_debit: bool,
    /// Whether its own words say so, whatever the person has said about its sender.
    pub says_direct_debit: bool,
    /// Whether it asks the person to pay.
    pub is_paid_by_hand: bool,
    /// Whether the person said which of the two holds.
    pub is_collection_typed: bool,
    /// The names of the fields whose values were guessed from its text.
    pub guessed: Vec<String>,
    /// A `transaction` record or [`PAID_BY_HAND`], if the person marked it as paid.
    pub paid_by: String,
    /// Whether that mark is the answer about all bills from before the person's statements.
    pub is_paid_earlier: bool,
    pub size_bytes: u64,
    pub original: String,
    /// Whether its file is a photo that a browser can show.
    pub is_picture: bool,
    /// The fields that its shop added after it had delivered it.
    pub added_later: Vec<String>,
}

/// The days of a document in one order of day and month.
#[derive(Clone)]
pub struct OtherDays {
    pub is_month_first: bool,
    pub date: Option<Date>,
    pub due: Option<Date>,
    pub instalments: Vec<(Date, Decimal)>,
}

impl Document {
    /// Parses a document's record. Values that don't parse are left empty.
    pub fn from_record(record: &Record, is_waiting: bool) -> Self {
        let text = |name: &str| record.short_text(name).to_owned();

        let mut guessed: Vec<String> =
            serde_json::from_str(record.text("guessed")).unwrap_or_default();
        guessed.retain(|name| !record.is_typed(name) && !record.text(name).is_empty());
        // The sender of a gift writes all of its fields, so they prove nothing about a mail or
        // about what the person entered.
        let trusted_text = |name: &str| {
            if record.is_given() && !record.is_typed(name) {
                String::new()
            } else {
                text(name)
            }
        };
        let is_other = ["", OTHER].contains(&record.short_text("category"));
        let subtype = Subtype::parse(record.short_text("subtype"));
        let received = trusted_text("received_at").parse().ok();
        let sender = trusted_text("sender");
        let original = trusted_text("original");
        let is_by_hand = record.cells.iter().any(|cell| cell.is_typed)
            && (record.is_typed("iban") || text("iban").is_empty());
        // The file of a paper bill only illustrates what the person typed.
        let is_paper_bill = ["category", "company", "amount"]
            .iter()
            .all(|name| record.is_typed(name));
        let has_typed_values = is_by_hand && (original.is_empty() || is_paper_bill);
        let origin = match received {
            Some(_) if sender.is_empty() => DocumentOrigin::Unconfirmed,
            Some(_) => DocumentOrigin::Mail(sender),
            None if has_typed_values && !record.is_given() => DocumentOrigin::Typed,
            None if record.is_given() => DocumentOrigin::Collected,
            None => DocumentOrigin::File,
        };
        let text_or = |name: &str, default: &str| match record.short_text(name) {
            "" => default.to_owned(),
            text => text.to_owned(),
        };
        let amount_lines = parse_amount_lines(record.text("amount_lines"));
        let was_prose = !amount_lines.is_empty() || guessed.iter().any(|name| name == "currency");
        let is_bare_dollar = || {
            let mut codes = ["USD", "US$"].into_iter();
            text("currency") == "USD" && !codes.any(|code| record.text("text").contains(code))
        };
        let has_currency_guess = was_prose
            && !record.is_typed("currency")
            && (text("currency").is_empty() || is_bare_dollar());
        let other_days = record
            .parse("month_first")
            .map(|is_month_first: bool| OtherDays {
                is_month_first: !is_month_first,
                date: record.parse("other_date"),
                due: record.parse("other_due"),
                instalments: parse_amounts_by_day(record.text("other_instalments")),
            });
        Self {
            id: record.id.clone(),
            is_waiting,
            origin,
            sender_host: trusted_text("sender_host"),
            saved_from: trusted_text("claimed_sender"),
            received,
            mail_digest: trusted_text("mail_digest"),
            title: text_or("title", &record.id),
            file_name: text("file_name"),
            // The person may have corrected its category since.
            subtype: subtype.filter(|subtype| is_other == subtype.is_other()),
            category: text_or("category", OTHER),
            company: text("company"),
            is_company_typed: record.is_typed("company"),
            author: text("author"),
            display_name: text("display_name"),
            date: record.parse("date"),
            due: record.parse("due"),
            is_due_typed: record.is_typed("due"),
            amount: parse_amount(record.short_text("amount")),
            payable: parse_amount(record.short_text("payable")),
            former_amount: parse_amount(record.short_text("former_amount")),
            discounts: parse_amounts_by_day(record.short_text("discounts")),
            instalments: parse_amounts_by_day(record.text("instalments")),
            refers_to: text("refers_to"),
            customer_number: text("customer_number"),
            currency: text("currency"),
            reference: text("reference"),
            account_list: account::join(account::split(record.text("iban"))).unwrap_or_default(),
            payee: text("payee"),
            bic: text("bic"),
            payment_reference: text("payment_reference"),
            amount_lines,
            has_currency_guess,
            other_days,
            is_date_typed: record.is_typed("date"),
            asks_transfer: record.text("asks_transfer") == "true",
            is_direct_debit: record.text("direct_debit") == "true",
            says_direct_debit: record.text("direct_debit") == "true",
            is_paid_by_hand: record.text("direct_debit") == "false",
            is_collection_typed: record.is_typed("direct_debit"),
            guessed,
            paid_by: trusted_text("paid_by"),
            size_bytes: record.parse("bytes").unwrap_or(0),
            original,
            is_picture: PhotoFormat::from_media_type(record.short_text("media_type"))
                .is_some_and(PhotoFormat::is_displayable),
            ..Self::default()
        }
    }

    /// Parses an invoice that a connected company gave. The company's name comes from our petname
    /// and not from the invoice, so it can't pass for another.
    pub fn from_invoice(
        record: &Record,
        shop: String,
        petname: &str,
        received: Option<jiff::Timestamp>,
    ) -> Self {
        let base = Self::from_record(record, false);
        // The person's corrections are stored under the field names of a document. A shop can add
        // such fields to an invoice that it has delivered, so they count only if they were typed.
        let corrected_or_given = |corrected: &str, given: &str| {
            record.short_text(if record.is_typed(corrected) {
                corrected
            } else {
                given
            })
        };
        let amount = parse_amount(corrected_or_given("amount", "total"));
        let payable = base
            .payable
            .filter(|payable| record.is_typed("payable") || Some(*payable) <= amount);
        let reference = corrected_or_given("reference", "number").to_owned();
        let is_credit = amount.is_some_and(|amount| amount < Decimal::ZERO);
        // Until a record has a number, its shop can still change it.
        let category = if reference.is_empty() {
            OTHER
        } else if is_credit {
            CREDIT_NOTE
        } else {
            BILL
        };
        let is_correction = category == BILL && !base.refers_to.is_empty();

        Self {
            origin: DocumentOrigin::Shop(shop),
            received,
            title: format!("{petname} {reference}"),
            category: if record.is_typed("category") {
                base.category.clone()
            } else {
                category.to_owned()
            },
            subtype: is_correction.then_some(Subtype::Correction),
            company: if base.is_company_typed {
                base.company.clone()
            } else {
                petname.to_owned()
            },
            author: String::new(),
            display_name: String::new(),
            amount,
            payable,
            discounts: Vec::new(),
            instalments: Vec::new(),
            is_direct_debit: base.is_direct_debit && record.is_typed("direct_debit"),
            // Its shop could add these after the person has checked it.
            payee: String::new(),
            bic: String::new(),
            payment_reference: String::new(),
            amount_lines: Vec::new(),
            has_currency_guess: false,
            other_days: None,
            asks_transfer: !base.account_list.is_empty(),
            vat: parse_amount(record.short_text("vat")),
            reference,
            guessed: Vec::new(),
            original: if base.file_name.is_empty() {
                String::new()
            } else {
                record.id.clone()
            },
            ..base
        }
    }

    /// Whether the value of `field` was guessed from the document's text.
    pub fn is_guessed(&self, field: &str) -> bool {
        self.guessed.iter().any(|guessed| guessed == field)
    }

    /// Whether it was read from prose, and the person has not confirmed it as a whole.
    pub fn is_prose(&self) -> bool {
        let fields = ["category", "author", "date", "currency", "iban"];
        fields.into_iter().any(|field| self.is_guessed(field))
    }

    /// Whether it states its amount exactly, or the person does.
    pub fn is_exact(&self) -> bool {
        !self.is_guessed("amount") && !self.is_guessed("category")
    }

    /// The field that holds its [`Self::balance`].
    pub const fn balance_field(&self) -> &'static str {
        if self.payable.is_some() {
            "payable"
        } else {
            "amount"
        }
    }

    /// Whether its shop added `field` after it had delivered it.
    pub fn is_added_later(&self, field: &str) -> bool {
        self.added_later.iter().any(|added| added == field)
    }

    /// What it states as left to pay. A negative amount is owed to the person, as that of a credit
    /// note always is.
    pub fn balance(&self) -> Option<Decimal> {
        let balance = self.payable.or(self.amount)?;
        if self.category == CREDIT_NOTE && balance > Decimal::ZERO {
            Some(-balance)
        } else {
            Some(balance)
        }
    }

    /// The sender that the provider confirmed.
    pub fn confirmed_sender(&self) -> Option<&str> {
        if let DocumentOrigin::Mail(sender) = &self.origin {
            Some(sender)
        } else {
            None
        }
    }

    /// The sender that a saved mail names. Anybody can write that line.
    pub fn claimed_sender(&self) -> Option<&str> {
        let is_claimed = self.origin == DocumentOrigin::Unconfirmed && !self.saved_from.is_empty();
        is_claimed.then_some(&self.saved_from)
    }

    /// The confirmed sender, or else the claimed one.
    pub fn mail_sender(&self) -> Option<&str> {
        self.confirmed_sender().or_else(|| self.claimed_sender())
    }

    /// When it came, by a clock that its sender can't set. A saved mail's own date is no such clock.
    pub fn arrival(&self) -> Option<jiff::Timestamp> {
        match self.claimed_sender() {
            Some(_) => self.stored,
            None => self.received,
        }
    }

    /// The path of its record.
    pub fn record_path(&self) -> String {
        let kind = if self.is_waiting {
            WAITING_DOCUMENT_KIND
        } else {
            DOCUMENT_KIND
        };
        format!(
            "{}/{}",
            if matches!(self.origin, DocumentOrigin::Shop(_)) {
                INVOICE_KIND
            } else {
                kind
            },
            self.id
        )
    }

    /// The bank accounts that it names.
    pub fn accounts(&self) -> impl Iterator<Item = Account> {
        account::split(&self.account_list)
    }

    /// The ids of the companies that it could be taken for: its own, and one for each leading run
    /// of words in its company's, author's and sender's names.
    pub fn lookalike_company_ids(&self) -> Vec<String> {
        let mut ids = vec![self.company_id.clone()];
        for name in [
            &self.company,
            &self.author,
            self.confirmed_sender().unwrap_or_default(),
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

    /// Whether it is a credit note whose amount could not be read.
    pub fn lacks_credited_amount(&self) -> bool {
        self.category == CREDIT_NOTE && self.balance().is_none()
    }

    /// What a bill asks the person to pay, if anything.
    pub fn owed(&self) -> Option<Decimal> {
        self.balance()
            .filter(|owed| self.category == BILL && *owed > Decimal::ZERO)
    }

    /// The local day on which it arrived.
    pub fn received_on(&self) -> Option<Date> {
        self.received
            .map(|at| TimeZone::system().to_datetime(at).date())
    }

    /// The local day on which Allod stored it.
    pub fn stored_on(&self) -> Option<Date> {
        self.stored
            .map(|at| TimeZone::system().to_datetime(at).date())
    }

    /// A key that no document of anybody else can have: its confirmed sender, its shop, or the
    /// company that the person typed. What a file prints proves nothing, so a file has none. A
    /// document that came through a service or as saved mail has one only if the person vouched for it.
    pub fn proven_issuer(&self) -> Option<String> {
        match &self.origin {
            DocumentOrigin::Mail(sender) if !is_shared_sender(sender) => {
                Some(format!("mail {sender}"))
            }
            DocumentOrigin::Mail(_) if self.identity.is_vouched_for => Some(self.sender_key()),
            DocumentOrigin::Unconfirmed if self.identity.is_vouched_for => self.claim_key(),
            DocumentOrigin::Shop(shop) => Some(format!("shop {shop}")),
            DocumentOrigin::Typed if !self.company_id.is_empty() => {
                Some(format!("typed {}", self.company_id))
            }
            _ => None,
        }
    }

    /// Its own date, or else the day on which it came.
    pub fn day(&self) -> Option<Date> {
        self.date.or_else(|| self.received_on())
    }

    /// A key for the bills that seem to have one author.
    pub fn issuer(&self) -> String {
        match &self.origin {
            DocumentOrigin::Mail(sender) if !is_shared_sender(sender) => format!("mail {sender}"),
            DocumentOrigin::Mail(sender) if !self.account_list.is_empty() => {
                format!("mail {sender} {}", self.account_list)
            }
            DocumentOrigin::Shop(shop) => format!("shop {shop}"),
            DocumentOrigin::File if !self.company_id.is_empty() => {
                format!("file {}", self.company_id)
            }
            _ => format!("document {}", self.id),
        }
    }
}

/// Parses an amount. One so large that a sum could overflow is rejected.
pub fn parse_amount(text: &str) -> Option<Decimal> {
    text.parse::<Decimal>()
        .ok()
        .filter(|amount| amount.abs() < 1_000_000_000_000_000_i64.into())
}

/// Parses a JSON object that maps amounts to their lines.
fn parse_amount_lines(json: &str) -> Vec<(Decimal, String)> {
    let entries: BTreeMap<String, String> = serde_json::from_str(json).unwrap_or_default();
    let parse = |(amount, line): (String, String)| Some((parse_amount(&amount)?, line));
    let entries = entries.into_iter().take(AMOUNTS_BY_DAY_MAX);
    entries.filter_map(parse).collect()
}

/// Parses a JSON object that maps days to amounts. It returns the first of them, in order.
fn parse_amounts_by_day(json: &str) -> Vec<(Date, Decimal)> {
    let entries: BTreeMap<String, serde_json::Value> =
        serde_json::from_str(json).unwrap_or_default();
    let parse = |(day, amount): (String, serde_json::Value)| {
        let amount = parse_amount(amount.to_string().trim_matches('"'))?;
        Some((day.parse().ok()?, amount))
    };
    let entries = entries.into_iter().take(AMOUNTS_BY_DAY_MAX);
    entries.filter_map(parse).sorted().collect()
}

/// What the person confirmed and denied. It is not a record, so no file and no gift can add to it.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Confirmations {
    /// The key of each accepted sender, with the accounts of a document that the person checked.
    /// They are empty where the document named none. It also has each [`Self::part_payment`], and
    /// how the person said that each sender's bills are to be read.
    pub confirmed: BTreeSet<(String, String)>,
    /// Ids of documents, each with a `transaction` record that did not pay it.
    pub not_paid_by: BTreeSet<(String, String)>,
}

impl Coded for Confirmations {}

impl SingletonRow for Confirmations {
    const NAME: &'static str = "documents.said";
}

impl Confirmations {
    /// The entry which says that a `transaction` record paid a part of the document with this id.
    pub fn part_payment(id: &str, record: &str) -> (String, String) {
        (format!("{PART_PREFIX}{id}"), record.to_owned())
    }

    /// The id of the document and the `transaction` record of each [`Self::part_payment`].
    pub fn part_payments(&self) -> impl Iterator<Item = (&str, &str)> {
        let entries = self
            .confirmed
            .range((PART_PREFIX.to_owned(), String::new())..);
        entries.map_while(|(key, record)| Some((key.strip_prefix(PART_PREFIX)?, record.as_str())))
    }

    /// The entry which says that the first `count` instalments of the bill with this id are paid.
    pub fn paid_instalments(id: &str, count: usize) -> (String, String) {
        (format!("instalments of {id}"), count.to_string())
    }

    /// Whether the person confirmed anything under this key.
    pub fn is_confirmed(&self, key: &str) -> bool {
        self.confirmed_lists(key).next().is_some()
    }

    /// The list of accounts on each document that the person confirmed under this key.
    pub fn confirmed_lists<'s>(&'s self, key: &'s str) -> impl Iterator<Item = &'s str> {
        let entries = self.confirmed.range((key.to_owned(), String::new())..);
        entries
            .take_while(move |(known, _)| known == key)
            .map(|(_, accounts)| accounts.as_str())
    }
}
