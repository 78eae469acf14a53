//! Reads a bill or another document into a `document` record.
//!
//! A document is a PDF or an invoice in XML. An invoice in XML is exact, alone or inside a PDF, and
//! so is a payment part. All that is taken from prose is a guess, and the record lists it as one,
//! except an amount that the bill's own sum confirms. A PDF of which nothing can be read is still a
//! document. In variable names, a "reading" is the
//! [`DocumentContent`] that was extracted from a document.

mod confined;
pub mod guess;
mod invoice;
pub mod mail;
mod payment_part;
mod pdf;
mod rows;
mod signed;

use std::{collections::BTreeMap, path::Path};

use allod_api::{
    Subtype,
    file_format::{Format, find_pdf, is_pdf},
};
use allod_protocol::model::{
    path::{FieldName, RecordPath},
    value::{Date, Decimal, Scalar, Value},
};
use allod_text::{
    account::{self, Account},
    iban,
    untrusted::{plain, plain_lines},
    vocabulary::is_currency_code,
};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

pub use self::confined::*;
pub use self::guess::mail::{is_about_money, is_named_like_invoice, looks_like_bill};
use self::{guess::sums::Sums, payment_part::PaymentPart, rows::Row};
pub(super) use self::{
    invoice::{is_cii, is_facturae, is_fattura_pa, is_ubl},
    signed::signed_content,
};
pub use super::limits::DOCUMENT_MAX_BYTES;
use super::{
    EncodedImport, Hints, ImportError, ImportItem, Imported, LooksLike, Notes,
    budget::truncate_label, limits::DOCUMENT_TEXT_MAX_BYTES, signature::detect_signature,
};

/// With 96 bits in the id, nobody can make a file that takes the place of another person's bill.
const ID_DIGITS: usize = 24;
/// The most discounts of one bill. Few have more than two.
const DISCOUNTS_MAX: usize = 4;
/// The most instalments of one schedule, which are two years of monthly ones.
const INSTALMENTS_MAX: usize = 24;
/// For how many amounts of a bill the line is kept.
const AMOUNT_LINES_MAX: usize = 16;

/// A PDF or an invoice in XML, and the values that were extracted from it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DocumentFile {
    /// The file's [`fingerprint`].
    pub original: String,
    pub size_bytes: u64,
    pub file_name: String,
    pub format: Format,
    pub content: DocumentContent,
}

/// The values that were extracted from a document, such as a bill's author, date and amount.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct DocumentContent {
    pub category: Category,
    pub subtype: Option<Subtype>,
    /// What a document that is not a bill calls itself.
    pub heading: Option<String>,
    /// Who issued it, as printed. That is the seller, unless the invoice is self-billed.
    pub author: Option<String>,
    /// The name in the `From` header, if the document is the text of a mail.
    pub display_name: Option<String>,
    pub reference: Option<String>,
    /// The number of the invoice that it corrects or credits.
    pub refers_to: Option<String>,
    pub date: Option<Date>,
    pub due: Option<Date>,
    /// The total with tax. It is negative for credit.
    pub amount: Option<Decimal>,
    /// What earlier payments leave of the amount.
    pub payable: Option<Decimal>,
    /// The last day of each discount for paying early, and what it takes off.
    pub discounts: Vec<(Date, Decimal)>,
    /// The days of a schedule or of a bill in instalments, and what is to pay on each.
    pub instalments: Vec<(Date, Decimal)>,
    /// The price before a notice.
    pub former_amount: Option<Decimal>,
    pub currency: Option<String>,
    /// The accounts that it names in any country's form, as [`account::join`] lists them. One may
    /// be the customer's own.
    pub iban: Option<String>,
    /// Who holds its first account, and the BIC of that account's bank.
    pub payee: Option<String>,
    pub bic: Option<String>,
    /// What it asks to be quoted with a transfer.
    pub payment_reference: Option<String>,
    /// Whether it asks the reader for a transfer. An account in its footer alone does not.
    pub asks_transfer: bool,
    /// Whether the seller collects the money.
    pub direct_debit: bool,
    /// Whether it asks the reader to pay, so that no running direct debit covers it.
    pub is_paid_by_hand: bool,
    /// Whether the values come from XML. Otherwise each is a guess, unless something confirms it.
    pub is_exact: bool,
    /// Whether a payment part states its issuer, its currency and how to pay it.
    pub has_payment_part: bool,
    /// Whether its payment part or its own sum confirms what it asks for.
    pub is_amount_confirmed: bool,
    /// Amounts in its prose, each with its line. What it asks for comes first.
    pub amount_lines: Vec<(Decimal, String)>,
    /// Its days in the other order of day and month, if it proves neither.
    pub other_days: Option<OtherDays>,
    /// Whether exact values leave open who owes whom.
    pub is_sign_guessed: bool,
    /// Whether the due day of an exact invoice comes from terms in words.
    pub is_due_guessed: bool,
    pub details: Details,
    /// The words by which the document is found.
    pub text: String,
}

/// The days of a bill as they read in the order that was not guessed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OtherDays {
    pub is_month_first: bool,
    pub date: Option<Date>,
    pub due: Option<Date>,
    pub instalments: Vec<(Date, Decimal)>,
}

impl OtherDays {
    fn sanitised(mut self) -> Self {
        sanitise_amounts_by_day(&mut self.instalments, INSTALMENTS_MAX);
        Self {
            date: self.date.filter(is_valid_day),
            due: self.due.filter(is_valid_day),
            ..self
        }
    }
}

/// What a document says about the person's contract, and about how to reach its issuer. Anybody can
/// print these, so they prove nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Details {
    pub customer_number: Option<String>,
    /// The lines of the issuer's postal address, without its name, with `\n` between them.
    pub author_address: Option<String>,
    pub author_email: Option<String>,
    /// The electricity that was used in a year. It is always a guess.
    pub yearly_kwh: Option<Decimal>,
    /// The day on which the contract renews. It is always a guess.
    pub renews_on: Option<Date>,
}

impl Details {
    /// Guesses the details from the stored text of a document that `author` issued.
    #[must_use]
    pub fn guess(text: &str, author: Option<&str>) -> Self {
        let text = &text[..text.floor_char_boundary(DOCUMENT_TEXT_MAX_BYTES)];
        guess::guess_details(&rows::from_text(text), author).sanitised()
    }

    /// Whether a period from `first` to `last` is a year, give or take the weeks by which the
    /// reading of a meter moves.
    fn is_about_a_year(first: Date, last: Date) -> bool {
        add_days(first, 345) <= Some(last) && Some(last) <= add_days(first, 385)
    }

    /// These details without the values that are malformed, and with their texts cleaned.
    fn sanitised(self) -> Self {
        let is_email = |text: &String| {
            let is_plain = |letter: char| letter.is_alphanumeric() || "@.-_+".contains(letter);
            text.matches('@').count() == 1 && text.chars().all(is_plain)
        };
        let is_use = |kwh: &Decimal| is_valid_amount(kwh) && kwh.millionths() > Some(0);
        Self {
            customer_number: self.customer_number.as_deref().map(plain).and_then(shorten),
            author_address: self.author_address.and_then(shorten),
            author_email: self.author_email.and_then(shorten).filter(is_email),
            yearly_kwh: self.yearly_kwh.filter(is_use),
            renews_on: self.renews_on.filter(is_valid_day),
        }
    }
}

/// The sort of a document.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Category {
    Bill,
    CreditNote,
    #[default]
    Other,
}

/// The SHA-256 of a file, in hex.
#[must_use]
pub fn fingerprint(bytes: &[u8]) -> String {
    data_encoding::HEXLOWER.encode(&Sha256::digest(bytes))
}

/// The path of the record for the file with this [`fingerprint`]. It is the same however the file
/// was imported.
///
/// # Panics
/// If `fingerprint` is not one.
#[must_use]
pub fn record_path_for(fingerprint: &str) -> RecordPath {
    format!("document/{}", &fingerprint[..ID_DIGITS])
        .parse()
        .expect("hex digits are an id")
}

/// Guesses a bill's values from a text whose columns are separated by tabs, or that is a payment's
/// QR code. Tests and fuzzers reach the guessing rules through this function.
#[must_use]
pub fn guess(text: &str) -> DocumentContent {
    let rows = rows::from_text(text);
    let mut parts = PaymentPart::find_printed(&rows);
    parts.extend(PaymentPart::from_code(text));
    read_prose(&rows, &parts).sanitised()
}

/// Reads a document that has no XML from its rows and its payment `parts`.
fn read_prose(rows: &[Row], parts: &[PaymentPart]) -> DocumentContent {
    let mut content = guess::guess_content(rows);
    let is_settled_otherwise =
        content.category == Category::CreditNote || content.subtype == Some(Subtype::Quote);
    if parts.is_empty() || is_settled_otherwise {
        return content;
    }

    if content.category != Category::Bill {
        content = DocumentContent {
            amount: parts[0].amount,
            author: Some(parts[0].payee.clone()),
            ..guess::guess_bill_without_amount(rows)
        };
    }
    match PaymentPart::merge(parts) {
        Some(part) => part.state_in(&mut content),
        None => content.is_amount_confirmed = false,
    }
    content
}

/// Holds what was guessed about a bill or a credit note against the other amounts in its text.
fn with_checked_amount(mut content: DocumentContent) -> DocumentContent {
    if content.category != Category::Other {
        Sums::of(&content.text).check(&mut content);
    }
    content
}

impl DocumentFile {
    /// Describes a file by what was `parsed` from it. A PDF is a document even if nothing was, but
    /// any other file must be an invoice.
    fn from_file(
        bytes: &[u8],
        name: &str,
        parsed: Option<(Format, DocumentContent)>,
    ) -> Option<Self> {
        let (format, reading) = if is_pdf(bytes) {
            (
                Format::Pdf,
                parsed.map(|(_, reading)| reading).unwrap_or_default(),
            )
        } else {
            parsed.filter(|(format, _)| format.is_document())?
        };
        let file_name = truncate_label(&plain(name.rsplit(['/', '\\']).next().unwrap_or_default()));

        Some(Self {
            original: fingerprint(bytes),
            size_bytes: bytes.len() as u64,
            file_name,
            format,
            content: reading,
        })
    }

    /// The path of the record for this document, which is derived from its original.
    #[must_use]
    pub fn record_path(&self) -> RecordPath {
        record_path_for(&self.original)
    }

    /// Whether it is a bill or a credit note.
    #[must_use]
    pub fn is_bill(&self) -> bool {
        self.content.category != Category::Other
    }

    /// The fields of its record.
    #[must_use]
    pub fn fields(&self) -> Vec<(FieldName, Value)> {
        let media_type = if self.file_name.to_ascii_lowercase().ends_with(".p7m") {
            "application/pkcs7-mime"
        } else if self.format == Format::Pdf {
            "application/pdf"
        } else {
            "application/xml"
        };
        let of_file = [
            ("media_type", text_value(media_type)),
            ("file_name", text_value(&self.file_name)),
            (
                "bytes",
                Some(Value::Scalar(Scalar::Integer(self.size_bytes.into()))),
            ),
            ("original", text_value(&self.original)),
        ];

        self.content
            .fields(&self.title())
            .into_iter()
            .chain(present_fields(of_file))
            .collect()
    }

    /// Its record, as an import brings it.
    #[must_use]
    pub fn to_import_item(&self) -> ImportItem {
        let mut item = ImportItem::new(self.record_path(), self.fields());
        item.identity.source_id = Some(format!("sha256:{}", self.original));
        item
    }

    /// The title of the document's record: its heading, or else its author and reference, or else
    /// the file's name without its extension, or else its id.
    fn title(&self) -> String {
        if let Some(heading) = &self.content.heading {
            return heading.clone();
        }

        let parts: Vec<_> = [&self.content.author, &self.content.reference]
            .into_iter()
            .flatten()
            .cloned()
            .collect();
        let stem = Path::new(&self.file_name)
            .file_stem()
            .and_then(|stem| stem.to_str());
        if parts.is_empty() {
            stem.unwrap_or(&self.original[..ID_DIGITS]).to_owned()
        } else {
            plain(&parts.join(" "))
        }
    }
}

impl DocumentContent {
    /// The fields of a record with these values and this title. The field `guessed` lists those
    /// whose values are not exact.
    #[must_use]
    pub fn fields(&self, title: &str) -> Vec<(FieldName, Value)> {
        let optional_text = |value: &Option<String>| text_value(value.as_deref()?);
        let day = |day: Option<Date>| day.map(|day| Value::Scalar(Scalar::Date(day)));
        let money =
            |amount: Option<Decimal>| amount.map(|amount| Value::Scalar(Scalar::Decimal(amount)));
        let direct_debit = (self.direct_debit || self.is_paid_by_hand)
            .then_some(Value::Scalar(Scalar::Boolean(self.direct_debit)));
        let details = &self.details;
        let values = [
            ("category", text_value(self.category.as_str())),
            ("author", optional_text(&self.author)),
            ("reference", optional_text(&self.reference)),
            ("refers_to", optional_text(&self.refers_to)),
            ("date", day(self.date)),
            ("due", day(self.due)),
            ("amount", money(self.amount)),
            ("payable", money(self.payable)),
            ("former_amount", money(self.former_amount)),
            ("currency", optional_text(&self.currency)),
            ("iban", optional_text(&self.iban)),
            ("payee", optional_text(&self.payee)),
            ("bic", optional_text(&self.bic)),
            ("payment_reference", optional_text(&self.payment_reference)),
            ("direct_debit", direct_debit),
            ("customer_number", optional_text(&details.customer_number)),
            ("author_address", optional_text(&details.author_address)),
            ("author_email", optional_text(&details.author_email)),
            ("yearly_kwh", money(details.yearly_kwh)),
            ("renews_on", day(details.renews_on)),
        ];

        let mut guessed = Vec::new();
        for (name, value) in &values {
            let is_guess = match *name {
                "amount" | "payable" if self.is_exact => self.is_sign_guessed,
                "amount" | "payable" => !self.is_amount_confirmed,
                "due" => !self.is_exact || self.is_due_guessed,
                "yearly_kwh" | "renews_on" => true,
                "author" | "currency" | "iban" | "payee" | "bic" | "payment_reference" => {
                    !self.is_exact && !self.has_payment_part
                }
                _ => !self.is_exact,
            };
            if self.has_values() && value.is_some() && is_guess {
                guessed.push(Scalar::Text((*name).to_owned()));
            }
        }
        let guessed = (!guessed.is_empty()).then_some(Value::List(guessed));

        let asks_transfer = self
            .asks_transfer
            .then_some(Value::Scalar(Scalar::Boolean(true)));
        let line =
            |(amount, line): &(Decimal, String)| (amount.to_string(), Scalar::Text(line.clone()));
        let amount_lines: BTreeMap<String, Scalar> = self.amount_lines.iter().map(line).collect();
        let amount_lines = Value::Map(amount_lines.into_iter().collect());
        let other_days = self.other_days.clone().unwrap_or_default();
        let is_month_first = Value::Scalar(Scalar::Boolean(!other_days.is_month_first));
        let others = [
            (
                "amount_lines",
                (!self.amount_lines.is_empty()).then_some(amount_lines),
            ),
            (
                "month_first",
                self.other_days.is_some().then_some(is_month_first),
            ),
            ("other_date", day(other_days.date)),
            ("other_due", day(other_days.due)),
            ("other_instalments", amounts_by_day(&other_days.instalments)),
            ("asks_transfer", asks_transfer),
            ("display_name", optional_text(&self.display_name)),
            (
                "subtype",
                self.subtype.map(Subtype::as_str).and_then(text_value),
            ),
            ("discounts", amounts_by_day(&self.discounts)),
            ("instalments", amounts_by_day(&self.instalments)),
            ("title", text_value(title)),
            ("text", text_value(&self.text)),
            ("guessed", guessed),
        ];
        present_fields(values)
            .chain(present_fields(others))
            .collect()
    }

    /// Whether the sort of the document is known, so that its values mean something.
    #[must_use]
    pub fn has_values(&self) -> bool {
        self.category != Category::Other
            || self
                .subtype
                .is_some_and(|subtype| subtype.is_other() && subtype != Subtype::Unread)
    }

    /// Adds what the mail that brought this bill says about paying it. A fraudster may attach a
    /// bill without an account, and name his own in the mail.
    pub fn add_covering_letter(&mut self, text: &str) {
        if self.category != Category::Bill {
            return;
        }

        let (named, _) = guess::transfer::find_accounts(text);
        if guess::transfer::demands_transfer(text, !named.is_empty()) {
            self.asks_transfer = true;
        }
        self.iban = account::join(self.accounts().chain(named));

        let says_how = self.direct_debit || self.is_paid_by_hand || self.asks_transfer;
        if !says_how {
            self.direct_debit = guess::says_collected(text);
        }
    }

    /// Whether it is a credit note whose amount could not be read.
    #[must_use]
    pub fn lacks_credited_amount(&self) -> bool {
        self.category == Category::CreditNote && self.amount.is_none()
    }

    /// Gives a credit note without an amount the one that the `mail` which brought it names.
    pub fn take_credited_amount(&mut self, mail: &Self) {
        if self.lacks_credited_amount() && mail.category == Category::CreditNote {
            self.amount = mail.amount;
            self.currency.clone_from(&mail.currency);
            self.is_amount_confirmed = mail.is_amount_confirmed;
            self.amount_lines.clone_from(&mail.amount_lines);
        }
    }

    fn accounts(&self) -> impl Iterator<Item = Account> {
        let listed = self.iban.as_deref().unwrap_or_default();
        // An invoice in XML may name an account in a form that prose would not be searched for.
        let is_exact = self.is_exact;
        account::split(listed).filter(move |account| is_exact || account.has_known_form())
    }

    /// Whether it is a bill that asks for money and names no due day.
    fn lacks_due_day(&self) -> bool {
        let balance = self.payable.or(self.amount);
        self.category == Category::Bill
            && self.due.is_none()
            && balance.and_then(Decimal::millionths) > Some(0)
    }

    /// Marks it as written by the customer. The account and the terms that it names are then the
    /// person's own.
    fn mark_self_billed(&mut self) {
        self.subtype = Some(Subtype::SelfBilled);
        self.iban = None;
        self.asks_transfer = false;
        self.direct_debit = false;
        self.is_paid_by_hand = false;
        self.discounts.clear();
    }

    /// Adds a discount of `percent` per cent of `base`, rounded to cents, for a payment by `until`.
    /// A discount that is not positive is left out. Returns `None` if the numbers overflow.
    fn add_discount(&mut self, percent: Decimal, base: Decimal, until: Date) -> Option<()> {
        // Both factors are in millionths, and a per cent of a unit is a cent.
        const PRODUCT_PER_CENT: i128 = 1_000_000 * 1_000_000;
        let product = percent.millionths()?.checked_mul(base.millionths()?)?;
        let cents = product.checked_add(PRODUCT_PER_CENT / 2)? / PRODUCT_PER_CENT;
        if cents > 0 {
            self.discounts.push((until, Decimal::new(cents, 2)));
        }
        Some(())
    }

    /// The document's date plus `days`, which is a number up to 255 as text. Returns `None` if the
    /// document has no date or the number is invalid.
    fn date_plus_days(&self, days: &str) -> Option<Date> {
        add_days(self.date?, days.trim().parse::<u8>().ok()?.into())
    }

    /// This content without the values that are out of bounds or malformed, and with its texts
    /// cleaned and shortened. A document of no known sort keeps only its text, and the subtype
    /// `Unread`.
    fn sanitised(mut self) -> Self {
        let text = plain_lines(&self.text);
        let text = text[..text.floor_char_boundary(DOCUMENT_TEXT_MAX_BYTES)]
            .trim()
            .to_owned();
        if !self.has_values() {
            return Self {
                text,
                subtype: self.subtype.filter(|subtype| *subtype == Subtype::Unread),
                ..Self::default()
            };
        }

        sanitise_amounts_by_day(&mut self.discounts, DISCOUNTS_MAX);
        sanitise_amounts_by_day(&mut self.instalments, INSTALMENTS_MAX);

        let accounts = account::join(self.accounts());
        let lines = self.amount_lines.into_iter().take(AMOUNT_LINES_MAX);
        let lines = lines.filter(|(amount, _)| is_valid_amount(amount));
        Self {
            amount_lines: lines
                .filter_map(|(amount, line)| Some((amount, shorten(plain(&line))?)))
                .collect(),
            other_days: self.other_days.map(OtherDays::sanitised),
            payee: self.payee.as_deref().map(plain).and_then(shorten),
            bic: self.bic.as_deref().and_then(iban::parse_bic),
            heading: self.heading.as_deref().map(plain).and_then(shorten),
            author: self.author.and_then(shorten),
            display_name: self.display_name.as_deref().map(plain).and_then(shorten),
            details: self.details.sanitised(),
            refers_to: self.refers_to.as_deref().map(plain).and_then(shorten),
            former_amount: self.former_amount.filter(is_valid_amount),
            reference: self.reference.as_deref().map(plain).and_then(shorten),
            date: self.date.filter(is_valid_day),
            due: self.due.filter(is_valid_day),
            amount: self.amount.filter(is_valid_amount),
            payable: self.payable.filter(is_valid_amount),
            currency: self.currency.filter(|currency| is_currency_code(currency)),
            iban: accounts,
            payment_reference: self
                .payment_reference
                .as_deref()
                .map(plain)
                .and_then(shorten),
            text,
            ..self
        }
    }
}

/// A text that is cleaned and cut to the length of a label, unless nothing is left of it.
fn shorten(text: String) -> Option<String> {
    Some(truncate_label(plain_lines(&text).trim())).filter(|text| !text.is_empty())
}

fn is_valid_day(day: &Date) -> bool {
    Value::Scalar(Scalar::Date(*day)).validated().is_ok()
}

/// No sum of amounts below 10^15 overflows.
fn is_valid_amount(amount: &Decimal) -> bool {
    amount
        .millionths()
        .is_some_and(|size| size.unsigned_abs() < 10_u128.pow(21))
}

/// Keeps the earliest `max` valid entries, and one for each day.
fn sanitise_amounts_by_day(amounts: &mut Vec<(Date, Decimal)>, max: usize) {
    amounts.retain(|(day, amount)| is_valid_day(day) && is_valid_amount(amount));
    amounts.sort_by_key(|(day, _)| *day);
    amounts.dedup_by_key(|(day, _)| *day);
    amounts.truncate(max);
}

/// A map from days to amounts, unless there are none.
fn amounts_by_day(amounts: &[(Date, Decimal)]) -> Option<Value> {
    let entries = amounts
        .iter()
        .map(|(day, amount)| (day.to_string(), Scalar::Decimal(*amount)));
    (!amounts.is_empty()).then(|| Value::Map(entries.collect()))
}

fn to_civil(date: Date) -> Option<jiff::civil::Date> {
    date.to_string().parse().ok()
}

fn add_span(date: Date, span: jiff::Span) -> Option<Date> {
    Date::parse(&to_civil(date)?.checked_add(span).ok()?.to_string())
}

fn add_days(date: Date, days: u16) -> Option<Date> {
    add_span(date, jiff::Span::new().days(i64::from(days)))
}

fn add_months(date: Date, months: u16) -> Option<Date> {
    add_span(date, jiff::Span::new().months(i64::from(months)))
}

fn end_of_month(date: Date) -> Option<Date> {
    Date::parse(&to_civil(date)?.last_of_month().to_string())
}

fn text_value(text: &str) -> Option<Value> {
    (!text.is_empty()).then(|| Value::text(text))
}

/// The fields that have a value.
fn present_fields<const N: usize>(
    fields: [(&str, Option<Value>); N],
) -> impl Iterator<Item = (FieldName, Value)> {
    let name = |name| FieldName::parse(name).expect("the schema has this name");
    fields
        .into_iter()
        .filter_map(move |(field, value)| Some((name(field), value?)))
}

impl Category {
    /// The value of the field `category`.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Bill => "bill",
            Self::CreditNote => "credit_note",
            Self::Other => "other",
        }
    }
}

/// Imports a document in this process.
pub(super) fn import(bytes: &[u8], hints: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let mut last = None;
    if bytes.len() <= DOCUMENT_MAX_BYTES {
        parse(bytes, &mut |format, reading| last = Some((format, reading)));
    }
    to_import_result(bytes, DocumentFile::from_file(bytes, hints.name, last))
}

/// Turns the `document` that was read from `bytes` into an import of one record. Fails if the file
/// is too large, or if it gave no document.
fn to_import_result(
    bytes: &[u8],
    document: Option<DocumentFile>,
) -> Result<EncodedImport, ImportError> {
    if bytes.len() > DOCUMENT_MAX_BYTES {
        return Err(ImportError::DocumentTooLarge { bytes: bytes.len() });
    }

    let Some(document) = document else {
        let looks_like = detect_signature(bytes).unwrap_or(LooksLike::NoInvoice);
        return Err(ImportError::NothingFound {
            looks_like,
            skipped: Vec::new(),
        });
    };

    let records = [document.to_import_item()].into_iter().collect();
    Ok(Imported {
        format: document.format,
        records,
        skipped: Vec::new(),
        notes: Notes::default(),
        shape: None,
    })
}

/// Parses a PDF or an invoice in XML, and calls `on_progress` with the content each time that more
/// of it is known. The last call has the best result. There is no call if nothing can be read.
fn parse(bytes: &[u8], on_progress: &mut dyn FnMut(Format, DocumentContent)) {
    let content = signed_content(bytes);
    let bytes = content.as_deref().unwrap_or(bytes);
    if let Some(bytes) = find_pdf(bytes) {
        pdf::read(bytes, &mut |reading| {
            on_progress(Format::Pdf, reading.sanitised())
        });
    } else if let Some((format, reading)) = invoice::read(bytes) {
        on_progress(format, reading.sanitised());
    }
}
