//! Puts a document into words and reads typed corrections, for the page and the command line.

use std::ops::Deref;

use allod_api::{
    BillChangeJson, BillState, BillWarning, DOCUMENT_CATEGORIES, DOCUMENT_FIELDS, DocumentCategory,
    DocumentJson, DocumentSummaryJson, InstalmentJson, InstalmentState, OpenValue,
    SettlingPaymentJson, Standing, Subtype, Text, UpcomingKind, Url,
};
use allod_messages::{
    Argument, Lang, Message,
    accounts::print_accounts,
    fields::{category_id, subtype_id},
    figures::parse_number,
    locale::{Locale, timestamp_of},
    typed,
};
use allod_protocol::model::value::Type;
use allod_text::{
    sender_names::{name_key, short_name_key},
    time_text::days_between,
};
use itertools::{Itertools, chain};
use jiff::civil::Date;
use maud::Html;

/// Nobody is about to pay a bill that was received, written and due longer ago than this.
const OLD_DAYS: i64 = 365;

/// A document in the reader's language.
#[derive(Clone, Copy)]
pub struct Worded<'w> {
    json: &'w DocumentJson,
    pub locale: &'w Locale,
}

impl Deref for Worded<'_> {
    type Target = DocumentJson;

    fn deref(&self) -> &DocumentJson {
        self.json
    }
}

impl<'w> Worded<'w> {
    pub const fn new(json: &'w DocumentJson, locale: &'w Locale) -> Self {
        Self { json, locale }
    }

    /// The address of its screen.
    pub fn path(&self) -> String {
        Url::new("/documents")
            .segment(self.id())
            .as_str()
            .to_owned()
    }

    /// Whether the document's warnings must be shown prominently, because the person may still pay
    /// it. That is not so if it is paid, a credit or over a year old, or if the only warning is a
    /// new sender. Its age is that of its latest date, so an old date does not make a new mail old.
    pub fn is_alarming(&self) -> bool {
        let came = timestamp_of(&self.received).and_then(|at| self.locale.local_date(at));
        let written = self
            .date
            .as_ref()
            .and_then(|date| date.parse::<Date>().ok());
        let last = [came, written, self.due_day()].into_iter().flatten().max();
        let is_old = last.is_some_and(|day| days_between(day, self.locale.day_ahead(0)) > OLD_DAYS);
        let is_paid = self.state == BillState::Paid
            && (self.marked_paid || self.is_settled() || !self.is_guessed("payable"));
        let is_credit = self.category == DocumentCategory::CreditNote.as_str()
            || self.state == BillState::Credit;

        // This is also true if there is no warning at all.
        let is_mild = self
            .warnings
            .iter()
            .all(|warning| *warning == BillWarning::UnconfirmedSender && self.payment.is_some());
        !(is_mild || is_old || is_paid || is_credit)
    }

    /// Works like [`Self::formatted`], and labels a guess as one.
    pub fn shown(&self, name: &str) -> Option<String> {
        Some(self.label_guess(self.formatted(name)?, self.is_guessed(name)))
    }

    fn label_guess(&self, value: String, is_guessed: bool) -> String {
        if is_guessed {
            self.locale.text(msg!("documents-guessed", value))
        } else {
            value
        }
    }

    /// The document's field with this name, formatted for people. `left` is the amount that remains
    /// open, shown without its sign. Returns `None` if the field has no value or is an unreadable
    /// date.
    pub fn formatted(&self, name: &str) -> Option<String> {
        let value = self.field_value(name)?;
        let formatted = match name {
            "left" => self.own_money(value.trim_start_matches('-')),
            "amount" | "payable" | "vat" | "former_amount" => self.own_money(value),
            "date" | "due" => self.locale.date_text(value.parse().ok()?),
            "iban" => print_accounts(value),
            "category" if DOCUMENT_CATEGORIES.contains(&value) => self.sort(value, self.subtype),
            _ => value.to_owned(),
        };
        Some(formatted)
    }

    /// Formats an amount in a currency.
    fn money(&self, amount: &str, currency: Option<&str>) -> String {
        self.locale
            .money(parse_number(amount), currency.unwrap_or_default())
    }

    /// Formats an amount in the document's currency.
    pub fn own_money(&self, amount: &str) -> String {
        self.money(amount, self.currency.as_deref())
    }

    /// Formats an ISO date for the reader. An invalid one gives an empty text.
    fn day(&self, day: &str) -> String {
        day.parse()
            .map(|day| self.locale.date_text(day))
            .unwrap_or_default()
    }

    /// The name of its type, such as "Bill".
    pub fn type_name(&self) -> String {
        self.sort(&self.category, self.subtype)
    }

    /// The name of a document's type, such as "Bill": that of its subtype if it has one, or else
    /// that of its category.
    fn sort(&self, category: &str, subtype: Option<Subtype>) -> String {
        self.locale.text(match subtype {
            Some(subtype) => subtype_id(subtype),
            None => {
                category_id(DocumentCategory::parse(category).unwrap_or(DocumentCategory::Other))
            }
        })
    }

    /// Works like [`Self::paper_words`], and labels a guessed amount as one.
    pub fn document(&self, document: &DocumentSummaryJson) -> [String; 3] {
        let [name, day, amount] = self.paper_words(document);
        let is_guessed = document.amount_guessed && document.amount.is_some();
        [name, day, self.label_guess(amount, is_guessed)]
    }

    /// Describes another document about the same debt in three texts: its type with its reference
    /// number, its date, and its amount.
    pub fn paper_words(&self, document: &DocumentSummaryJson) -> [String; 3] {
        let name = [self.sort(&document.category, document.subtype)]
            .into_iter()
            .chain(document.reference.as_deref().map(allod_messages::plain));
        let amount = document
            .amount
            .as_deref()
            .map(|amount| self.money(amount, document.currency.as_deref()));
        [
            name.collect_vec().join(" "),
            self.day(document.date.as_text()),
            amount.unwrap_or_default(),
        ]
    }

    /// Describes a payment or a refund in three texts, as [`Self::document`] does: which of the two
    /// it is, its date, and its amount.
    pub fn payment_words(&self, payment: &SettlingPaymentJson) -> [String; 3] {
        let id = if payment.amount.starts_with('-') {
            "documents-refund"
        } else {
            "documents-label-payment"
        };
        let amount = self.money(
            payment.amount.trim_start_matches('-'),
            Some(&payment.currency),
        );
        [self.locale.text(id), self.day(&payment.date), amount]
    }

    /// Whether a bill is unpaid and the amount left to pay differs from its total, so that both
    /// must be shown.
    pub fn has_other_rest(&self) -> bool {
        matches!(self.state, BillState::Due | BillState::Earlier)
            && self.left.as_deref().is_some_and(|left| {
                Some(parse_number(left)) != self.amount.as_deref().map(parse_number)
            })
    }

    /// The id of a few words that name the document with which it may be one bill.
    pub fn join_note_id(&self) -> Option<&'static str> {
        if self.maybe_part_of.is_some() {
            Some("documents-short-maybe-part")
        } else if self.maybe_parts.is_empty() {
            None
        } else {
            Some("documents-short-maybe-whole")
        }
    }

    /// The id of the sentence that answers "Mark as paid".
    pub fn noted_paid_id(&self) -> &'static str {
        if self.state != BillState::Due {
            "documents-noted-paid"
        } else if self.has_marked_instalments() {
            "documents-noted-instalment-paid"
        } else {
            "documents-noted-part-paid"
        }
    }

    /// An instalment's day, its state and its amount, which is what is left while it is open.
    pub fn instalment_words(&self, instalment: &InstalmentJson) -> [String; 3] {
        let id = match instalment.state {
            InstalmentState::Earlier => "documents-instalment-earlier",
            InstalmentState::Paid => "documents-tag-paid",
            InstalmentState::MarkedPaid => "documents-paid-marked",
            InstalmentState::Due | InstalmentState::Later if self.direct_debit => {
                "documents-tag-automatic"
            }
            InstalmentState::Due => "documents-tag-to-pay",
            InstalmentState::Later => "documents-instalment-later",
        };
        let amount = if instalment.state.is_open() {
            &instalment.left
        } else {
            &instalment.amount
        };
        [
            self.day(instalment.due.as_text()),
            self.locale.text(id),
            self.own_money(amount),
        ]
    }

    /// Whether it is paid, and a further payment is offered for it.
    pub fn may_be_paid_twice(&self) -> bool {
        self.state == BillState::Paid && self.is_guessed("paid_by")
    }

    /// Says what Allod read and asks about, in one sentence for each value.
    pub fn reading_messages(&self) -> Vec<Message> {
        let Some(reading) = &self.reading else {
            return Vec::new();
        };
        let is_open = |value| reading.open.contains(&value);

        let mut messages = Vec::new();
        match (&reading.amount, &reading.line) {
            _ if !is_open(OpenValue::Amount) => {}
            (Some(amount), Some(line)) => {
                let amount = self.own_money(amount);
                messages.push(msg!("documents-reading-amount", amount, line));
            }
            _ => messages.push("documents-reading-amount-alone".into()),
        }
        let is_direct_debit = is_open(OpenValue::DirectDebit).then_some(self.direct_debit);
        let mut currency = None;
        if is_open(OpenValue::Currency) {
            currency = self.currency.as_deref();
        }
        messages.extend(terms(is_direct_debit, currency, reading.month_first));
        messages
    }

    /// The id of a few words on what Allod read and asks about.
    pub fn reading_note_id(&self) -> Option<&'static str> {
        if self.reading.as_ref()?.open.contains(&OpenValue::Amount) {
            Some("documents-short-amount")
        } else {
            Some("documents-short-terms")
        }
    }

    /// The id of the sentence that offers a payment.
    pub fn offer_id(&self) -> &'static str {
        if self.may_be_paid_twice() {
            "documents-maybe-paid-twice"
        } else if self.payment_is_part {
            "documents-maybe-partly-paid"
        } else {
            "documents-maybe-paid"
        }
    }

    /// The id of a few words on a payment that is offered for it, or that came back.
    pub fn payment_note_id(&self) -> Option<&'static str> {
        let is_returned = self.payments.last().is_some_and(|last| {
            let undone = last.amount.strip_prefix('-');
            self.payments
                .iter()
                .any(|payment| Some(payment.amount.as_str()) == undone)
        });
        if self.may_be_paid_twice() {
            Some("documents-may-be-paid-twice")
        } else if self.payment_is_part {
            Some("documents-may-be-partly-paid")
        } else if self.is_guessed("paid_by") {
            Some("documents-may-be-paid")
        } else if is_returned && self.state == BillState::Due {
            Some("documents-payment-returned")
        } else {
            None
        }
    }

    /// The id of the message that says why nothing is left to pay, if that is so.
    pub fn paid_id(&self) -> Option<&'static str> {
        if self.state != BillState::Paid {
            return None;
        }

        let credit_note = DocumentCategory::CreditNote.as_str();
        let is_credited = self
            .documents
            .iter()
            .any(|document| document.category == credit_note);
        let is_refunded = self
            .payments
            .last()
            .is_some_and(|payment| payment.amount.starts_with('-'));
        Some(
            if self.category == credit_note || is_refunded || self.may_be_paid_twice() {
                "documents-settled"
            } else if is_credited && self.payments.is_empty() && !self.marked_paid {
                "documents-cancelled"
            } else if self.is_settled() {
                "documents-paid-on"
            } else if self.marked_paid {
                "documents-paid-marked"
            } else if self.payable.is_none() {
                "documents-settled"
            } else {
                "documents-paid-itself"
            },
        )
    }

    /// Says what a further document changed: the amount, the due day and the bank account.
    pub fn change_messages(&self, change: &BillChangeJson) -> Vec<Message> {
        let mut messages = Vec::new();
        match (&change.before, &change.after) {
            (Some(before), Some(after)) if before != after => messages.push(msg!(
                "documents-change-amount",
                before = self.own_money(before),
                after = self.own_money(after)
            )),
            (None, Some(after)) => messages.push(msg!(
                "documents-change-new-amount",
                after = self.own_money(after)
            )),
            _ => {}
        }
        if let Some(day) = &change.due {
            messages.push(msg!("documents-change-due", day = self.day(day)));
        }
        if change.iban.is_some() {
            messages.push(Message::from("documents-change-account"));
        }
        messages
    }

    /// Its warnings in two or three words each.
    pub fn short_warnings(&self) -> String {
        self.warning_messages()
            .map(|(short, _)| self.locale.text(short))
            .join(", ")
    }

    /// The id of the full sentence for each of the document's warnings.
    pub fn warning_ids(&self) -> impl Iterator<Item = &'static str> {
        self.warning_messages().map(|(_, sentence)| sentence)
    }

    /// The ids of each warning's short form and of its sentence.
    fn warning_messages(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.warnings.iter().map(|warning| match warning {
            BillWarning::UnconfirmedSender if self.sender.is_none() && self.is_mail() => (
                "documents-short-unconfirmed",
                "documents-warning-unconfirmed",
            ),
            BillWarning::UnconfirmedSender => (
                "documents-short-unconfirmed",
                "documents-warning-unanswered",
            ),
            BillWarning::Imitation => ("documents-short-imitation", "documents-warning-imitation"),
            BillWarning::AccountChanged => ("documents-short-account", "documents-warning-account"),
            BillWarning::AccountDisputed => {
                ("documents-short-disputed", "documents-warning-disputed")
            }
            BillWarning::TransferDemand => ("documents-short-demand", "documents-warning-demand"),
            BillWarning::AccountMissing => {
                ("documents-short-no-account", "documents-warning-no-account")
            }
            BillWarning::UnknownAccount => (
                "documents-short-unknown-account",
                "documents-warning-unknown-account",
            ),
        })
    }

    fn is_mail(&self) -> bool {
        self.received.is_some() && !self.from_shop
    }

    /// Whom it is from, as far as that is known. An unconfirmed sender never has a known company's
    /// name.
    pub fn listed_name(&self) -> String {
        if self.standing == Standing::Confirmed {
            return self.name().to_owned();
        }
        match self.sent_from() {
            Some(sender) => match sender.split_once(" via @") {
                Some((key, service)) => format!("{} via {service}", self.spell_out(key)),
                None => sender.clone(),
            },
            None if self.from_shop => self.locale.text("documents-connected-company"),
            None => self.locale.text("documents-unknown-sender"),
        }
    }

    /// The printed seller, if it spells this key of its sender's name and is no known company.
    fn spell_out<'s>(&'s self, key: &'s str) -> &'s str {
        let is_spelling =
            |author: &str| [name_key(author), short_name_key(author)].contains(&key.to_owned());
        match &self.author {
            Some(author) if self.claims.is_none() && is_spelling(author) => author,
            _ => key,
        }
    }

    /// Says in a few words why it is a possible scam, if it is one.
    pub fn suspicion(&self) -> Option<Message> {
        if self.warnings.contains(&BillWarning::Imitation) {
            Some(self.message("documents-imitates"))
        } else if self.warnings.contains(&BillWarning::TransferDemand) {
            Some(self.message("documents-demands-transfer"))
        } else if self.warnings.contains(&BillWarning::AccountChanged) {
            Some(self.message("documents-other-account"))
        } else {
            None
        }
    }

    /// Builds the message with this id, and gives it every argument that any message about a
    /// document may use. The numbers `prices`, `days`, `accounts` and `payees` only
    /// select a variant of the sentence.
    fn message(&self, id: &str) -> Message {
        let formatted = |name| self.formatted(name).unwrap_or_default();
        let paid_on = self.payment.as_ref().map_or("", |payment| &payment.date);
        let payee = self.payment.as_ref().map_or("", |payment| &payment.payee);
        let name = || match chain!(&self.claims, &self.company, &self.author, &self.sender).next() {
            Some(name) => Argument::from(name),
            None => self.locale.text("documents-no-seller").into(),
        };
        let other = self
            .maybe_part_of
            .as_ref()
            .or(self.maybe_parts.first())
            .map(|it| self.paper_words(it))
            .unwrap_or_default();
        let discount = self.discount.as_ref();

        msg!(
            id,
            left = formatted("left"),
            amount = formatted("amount"),
            start = self.day(self.due.as_text()),
            former = formatted("former_amount"),
            prices = self.amount.iter().chain(&self.former_amount).count(),
            days = u64::from(self.due.is_some()),
            day = self.day(
                self.reminded
                    .as_ref()
                    .or(discount.map(|it| &it.until))
                    .map_or("", String::as_str)
            ),
            discounted = discount
                .map(|it| self.own_money(&it.amount))
                .unwrap_or_default(),
            payment = self
                .payment
                .as_ref()
                .map(|it| self.money(&it.amount, Some(&it.currency)))
                .unwrap_or_default(),
            other_in_full = other.iter().filter(|words| !words.is_empty()).join(", "),
            other = other[0].as_str(),
            name = name(),
            usual = self.usual_sender.as_text(),
            sender = self.sender.as_ref().map_or_else(name, Argument::from),
            account = formatted("iban"),
            accounts = u64::from(self.iban.is_some()),
            paid = self.day(paid_on),
            payee,
            payees = u64::from(!payee.is_empty())
        )
    }

    /// Renders the message with this id about the document, as HTML.
    pub fn say(&self, id: &str) -> Html {
        self.locale.say(self.message(id))
    }

    /// Formats the message with this id about the document, as plain text.
    pub fn text(&self, id: &str) -> String {
        self.locale.text(self.message(id))
    }
}

/// The id of a document that is named as `document/ID` or by its id alone.
pub fn id_of(document: &str) -> &str {
    document.rsplit('/').next().unwrap_or_default()
}

/// Converts what the person typed for a document's field into the name and value that the API
/// takes. An amount or a date may be typed as the reader's language writes it. Returns `None` for
/// an amount that can't be read.
pub fn as_taken(name: &str, typed: &str, lang: Lang) -> Option<(String, String)> {
    let of = DOCUMENT_FIELDS
        .into_iter()
        .find(|(known, _)| *known == name)
        .map(|(_, of)| of);
    let written = match of {
        Some(Type::Decimal) if !typed.trim().is_empty() => typed::normalise_amount(typed, lang)?,
        _ => of
            .and_then(|of| typed::normalise(of, typed, lang))
            .unwrap_or_else(|| typed.to_owned()),
    };
    Some((name.to_owned(), written))
}

/// Says how a sender's bills are read, as far as they don't prove it.
pub(crate) fn terms(
    is_direct_debit: Option<bool>,
    currency: Option<&str>,
    is_month_first: Option<bool>,
) -> Vec<Message> {
    let mut terms = Vec::new();
    match is_direct_debit {
        Some(true) => terms.push("senders-terms-automatic".into()),
        Some(false) => terms.push("senders-terms-by-hand".into()),
        None => {}
    }
    terms.extend(currency.map(|currency| msg!("senders-terms-currency", currency)));
    match is_month_first {
        Some(true) => terms.push("senders-terms-month-first".into()),
        Some(false) => terms.push("senders-terms-day-first".into()),
        None => {}
    }
    terms
}

/// The id of the words for the reason why a payment is expected.
pub const fn upcoming_kind_id(kind: UpcomingKind) -> &'static str {
    match kind {
        UpcomingKind::ByHand => "documents-tag-to-pay",
        UpcomingKind::Automatic => "documents-tag-automatic",
        UpcomingKind::Contract => "documents-upcoming-contract",
    }
}

#[cfg(test)]
mod tests {
    use allod_messages::typed::normalise_amount;

    use super::*;

    #[test]
    fn a_user_of_a_service_is_listed_by_its_name_unless_that_is_a_known_one() {
        let locale = Locale::new(Lang::English);
        let mut json = DocumentJson {
            standing: Standing::Unanswered,
            sender: Some("rouxfils via @xero.com".to_owned()),
            author: Some("Roux & Fils".to_owned()),
            ..DocumentJson::default()
        };
        let name = |json: &DocumentJson| Worded::new(json, &locale).listed_name();
        assert_eq!(name(&json), "Roux & Fils via xero.com");

        json.claims = Some("Roux".to_owned());
        assert_eq!(name(&json), "rouxfils via xero.com");
    }

    #[test]
    fn a_row_says_that_a_payment_came_back_or_may_be_a_part() {
        let locale = Locale::new(Lang::English);
        let payment = |amount: &str| SettlingPaymentJson {
            record: String::new(),
            amount: amount.to_owned(),
            currency: String::new(),
            date: String::new(),
            payee: String::new(),
        };
        let mut json = DocumentJson {
            state: BillState::Due,
            payments: vec![payment("59.00")],
            ..DocumentJson::default()
        };
        let note = |json: &DocumentJson| Worded::new(json, &locale).payment_note_id();
        assert_eq!(note(&json), None);

        json.payments.push(payment("-59.00"));
        assert_eq!(note(&json), Some("documents-payment-returned"));
        json.payment_is_part = true;
        assert_eq!(note(&json), Some("documents-may-be-partly-paid"));
    }

    #[test]
    fn an_amount_is_read_in_each_usual_form_and_never_guessed() {
        for lang in [Lang::English, Lang::French] {
            for typed in [
                "1120,45",
                "1120.45",
                "1 120,45 €",
                "€1,120.45",
                "1.120,45 EUR",
            ] {
                assert_eq!(
                    normalise_amount(typed, lang).as_deref(),
                    Some("1120.45"),
                    "{typed}"
                );
            }

            for written in ["-1120.45", "0.125"] {
                assert_eq!(
                    normalise_amount(&Locale::new(lang).amount(written), lang).as_deref(),
                    Some(written)
                );
            }

            for typed in ["much", "3€50", "12k", "1,2,3", "€"] {
                assert_eq!(normalise_amount(typed, lang), None, "{typed}");
            }
        }
        assert_eq!(normalise_amount("1.120", Lang::French), None);
    }
}
