//! The sentences about one document, which the page, Today and the command share.

use allod_core::finance::days_between;
use jiff::civil::Date;
use maud::{Markup, html};

use super::{
    correcting::CATEGORIES,
    routes::{DocumentJson, State},
    trust::Warning,
};
use crate::{
    client::Url,
    features::insights::figures::number,
    page::{Locale, bdi, late, locale::Part, time},
};

/// Nobody is about to pay a bill that came, was written and fell due longer ago than this.
const OLD_DAYS: i64 = 365;

/// The route of a document, named as `document/ID` or by its id alone.
pub fn url(document: &str) -> Url {
    Url::new("/v1/documents").part(document.rsplit('/').next().unwrap_or_default())
}

impl DocumentJson {
    pub fn id(&self) -> &str {
        self.document.rsplit('/').next().unwrap_or_default()
    }

    /// The address of its screen.
    pub fn path(&self) -> String {
        Url::new("/documents").part(self.id()).as_str().to_owned()
    }

    /// Its company, or else its printed seller, or else its title.
    pub fn name(&self) -> &str {
        self.company.as_deref().or(self.author.as_deref()).unwrap_or(&self.title)
    }

    /// The confirmed sender with its whole host.
    pub fn sent_from(&self) -> Option<&String> {
        self.sender_host.as_ref().or(self.sender.as_ref())
    }

    pub fn is_guessed(&self, name: &str) -> bool {
        self.guessed.iter().any(|guessed| guessed == name)
    }

    pub fn is_bill_or_credit(&self) -> bool {
        CATEGORIES[..2].contains(&self.category.as_str())
    }

    pub fn due_day(&self) -> Option<Date> {
        self.due.as_ref()?.parse().ok()
    }

    fn is_late(&self, locale: &Locale) -> bool {
        self.due_day().is_some_and(|due| due < locale.day_ahead(0))
    }

    /// Whether it has a warning and the person may still pay it. A date in the past does not make a new mail old.
    pub fn is_alarming(&self, locale: &Locale) -> bool {
        let came = time(&self.received).and_then(|at| locale.local_date(at));
        let written = self.date.as_ref().and_then(|date| date.parse::<Date>().ok());
        let last = [came, written, self.due_day()].into_iter().flatten().max();
        let is_old = last.is_some_and(|day| days_between(day, locale.day_ahead(0)) > OLD_DAYS);
        let is_paid =
            self.state == State::Paid && (self.marked_paid || self.is_settled() || !self.is_guessed("payable"));
        let is_credit = self.category == CATEGORIES[1];
        !(self.warnings.is_empty() || is_old || is_paid || is_credit)
    }

    fn is_settled(&self) -> bool {
        self.payment.is_some() && !self.is_guessed("paid_by")
    }

    /// The value of a field that can be corrected, as the API takes it.
    pub fn value(&self, name: &str) -> Option<&str> {
        match name {
            "amount" => self.amount.as_deref(),
            "payable" => self.payable.as_deref(),
            "currency" => self.currency.as_deref(),
            "date" => self.date.as_deref(),
            "due" => self.due.as_deref(),
            "company" => self.company.as_deref(),
            "author" => self.author.as_deref(),
            "reference" => self.reference.as_deref(),
            "iban" => self.iban.as_deref(),
            "direct_debit" => Some(if self.direct_debit { "true" } else { "false" }),
            _ => Some(&self.category),
        }
    }

    /// The value of a field as people read it, marked if it is a guess.
    pub fn shown(&self, locale: &Locale, name: &str) -> Option<String> {
        let value = self.value(name)?;
        let shown = match name {
            "amount" | "payable" => locale.money(number(value), self.currency.as_deref().unwrap_or_default()),
            "date" | "due" => locale.date_text(value.parse().ok()?),
            "iban" => {
                let grouped =
                    |one: &str| Vec::from_iter(one.as_bytes().chunks(4).map(String::from_utf8_lossy)).join(" ");
                Vec::from_iter(value.split(super::document::AND).map(grouped)).join(super::document::AND)
            }
            "category" if CATEGORIES.contains(&value) => locale.text(&format!("documents-category-{value}"), []),
            _ => value.to_owned(),
        };
        Some(if self.is_guessed(name) { locale.text("documents-guessed", [("value", shown.into())]) } else { shown })
    }

    /// The message that says where it stands, if it is a bill.
    pub fn state_id(&self, locale: &Locale) -> Option<&'static str> {
        Some(match self.state {
            State::None => return None,
            State::Paid if self.is_settled() => "documents-paid-on",
            State::Paid if self.marked_paid => "documents-paid-marked",
            State::Paid => "documents-paid-itself",
            State::Due if self.direct_debit => "documents-debited",
            State::Due if self.is_late(locale) => "documents-was-due",
            State::Due => "documents-due",
            State::Open if self.direct_debit && self.is_late(locale) => "documents-was-debited",
            State::Open if self.direct_debit => "documents-open-debited",
            State::Open => "documents-open",
        })
    }

    /// The messages that say where it stands, and which payment may have settled it.
    pub fn standing_ids(&self, locale: &Locale) -> Vec<&'static str> {
        let is_partly_paid = self.state == State::Due && self.payable.is_some() && self.payable != self.amount;
        let more = [(is_partly_paid, "documents-left"), (self.is_guessed("paid_by"), "documents-maybe-paid")];
        self.state_id(locale).into_iter().chain(more.into_iter().filter_map(|(is, id)| is.then_some(id))).collect()
    }

    /// The message that says why a bill with a due day is not called due.
    pub fn why_not_due_id(&self, locale: &Locale) -> Option<&'static str> {
        match self.state {
            State::Open if self.due_withheld => Some("documents-not-due-unconfirmed"),
            State::Open if self.due.is_some() && self.amount.is_none() => Some("documents-not-due-no-amount"),
            State::Open if self.is_late(locale) && !self.direct_debit => Some("documents-not-due-old"),
            _ => None,
        }
    }

    /// Its warnings in two or three words each.
    pub fn short_warnings(&self, locale: &Locale) -> String {
        let ids = self.warnings.iter().map(|warning| match warning {
            Warning::UnconfirmedSender => "documents-short-unconfirmed",
            Warning::NeverPaid => "documents-short-never-paid",
            Warning::UnknownSender => "documents-short-unknown-sender",
            Warning::LookAlike => "documents-short-look-alike",
            Warning::UnknownAccount => "documents-short-unknown-account",
            Warning::AccountChanged if self.iban.is_none() => "documents-short-no-account",
            Warning::AccountChanged => "documents-short-account",
        });
        Vec::from_iter(ids.map(|id| locale.text(id, []))).join(", ")
    }

    pub fn warning_ids(&self) -> impl Iterator<Item = &'static str> {
        self.warnings.iter().map(|warning| match warning {
            Warning::LookAlike => "documents-warning-look-alike",
            Warning::UnknownAccount if self.sender.is_some() => "documents-warning-new-account",
            Warning::UnknownAccount => "documents-warning-unknown-account",
            Warning::AccountChanged if self.iban.is_none() => "documents-warning-no-account",
            Warning::UnconfirmedSender => "documents-warning-unconfirmed",
            Warning::NeverPaid => "documents-warning-never-paid",
            Warning::UnknownSender => "documents-warning-unknown-sender",
            Warning::AccountChanged => "documents-warning-account",
        })
    }

    /// The message that says what confirming it vouches for.
    pub fn confirming_id(&self) -> &'static str {
        match &self.sender {
            Some(sender) if !super::document::is_shared(sender) => "documents-confirm-sender",
            _ => "documents-confirm-bill",
        }
    }

    fn parts(&self, locale: &Locale) -> [(&'static str, Part<'_>); 11] {
        let shown = |name| Part::Text(self.shown(locale, name).unwrap_or_default());
        let paid_on = self.payment.as_ref().and_then(|payment| payment.date.parse().ok());
        let payee = self.payment.as_ref().map_or("", |payment| &payment.payee);
        let name = || match self.company.as_ref().or(self.author.as_ref()) {
            Some(name) => Part::from(name),
            None => locale.text("documents-no-seller", []).into(),
        };
        [
            ("name", name()),
            ("sender", self.sender.as_ref().map_or_else(name, Part::from)),
            ("category", self.category.clone().into()),
            ("due", shown("due")),
            ("payable", shown("payable")),
            ("account", shown("iban")),
            ("accounts", u64::from(self.iban.is_some()).into()),
            ("paid", paid_on.map(|day| locale.date_text(day)).unwrap_or_default().into()),
            ("guesses", u64::from(self.is_guessed("direct_debit")).into()),
            ("payee", payee.into()),
            ("payees", u64::from(!payee.is_empty()).into()),
        ]
    }

    pub fn say(&self, locale: &Locale, id: &str) -> Markup {
        locale.say(id, self.parts(locale))
    }

    pub fn text(&self, locale: &Locale, id: &str) -> String {
        locale.text(id, self.parts(locale))
    }

    /// Renders "Bill from X", or the title of another paper.
    pub fn heading(&self, locale: &Locale) -> Markup {
        let has_name = self.company.is_some() || self.author.is_some();
        if self.is_bill_or_credit() && has_name { self.say(locale, "documents-from") } else { bdi(&self.title) }
    }

    /// Renders its warnings, and then where it stands.
    pub fn line(&self, locale: &Locale) -> Markup {
        html! {
            @if self.is_alarming(locale) {
                @for id in self.warning_ids() { (late(self.say(locale, id))) " " }
            } @else if !self.warnings.is_empty() {
                span.soft { "(" (self.short_warnings(locale)) ")" } " "
            }
            @for id in self.standing_ids(locale) { (self.say(locale, id)) " " }
        }
    }
}
