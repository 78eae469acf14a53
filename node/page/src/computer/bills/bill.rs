//! A document as the page shows it: its status, and the name under which it is listed.
//!
//! Today, Bills and a company's page all go by this status, so that they agree on what is owed.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Deref,
};

use allod_api::{BillState, BillWarning, DocumentJson, ListDocuments, Subtype};
use allod_finance::days_between;
use allod_formats::import::mail::first_label;
use allod_messages::{bills::Worded, insights::figures::parse_number};
use itertools::Itertools;
use jiff::civil::Date;
use maud::{Markup, Render, html};
use rust_decimal::Decimal;

use crate::framework::look_alike::look_alike_key;
use crate::framework::{Locale, PageContext, PageError, bdi, parts::*, timestamp_of};

pub const LIST_PATH: &str = "/documents";
pub const WAITING_PATH: &str = "/documents?waiting=true";

/// A bill of which Allod can't tell whether it is paid stays among the unpaid for this many days.
const RECENT_DAYS: i64 = 60;

/// Where a document stands, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// It uses a trusted sender's name from elsewhere, or names another bank account.
    Scam,
    Overdue,
    ToPay,
    /// Its bank account is new or missing, or it may be a bill that is counted already.
    ToCheck,
    /// The person has neither confirmed nor paid its sender.
    NewSender,
    DirectDebit,
    /// It is recent, and lacks a due day or an amount.
    Incomplete,
    /// The company owes the person money.
    Credit,
    Paid,
    /// Its day is long past, and Allod found no payment.
    Older,
    NoBill,
}

/// A sender whose bills have no warning about who sent them.
pub struct TrustedSender {
    /// Its company's name, or the one that its bills print.
    pub name: String,
    pub address: String,
    name_key: String,
    /// The bank accounts of its bills, if the name is only a printed one. A seller may write both
    /// itself and through a service, and then names the same account.
    printed_accounts: Option<BTreeSet<String>>,
}

impl TrustedSender {
    fn new(name: &str, address: &str, printed_accounts: Option<BTreeSet<String>>) -> Self {
        Self {
            name: name.to_owned(),
            address: address.to_owned(),
            name_key: look_alike_key(name),
            printed_accounts,
        }
    }

    /// Whether this document, whose names have these keys, uses its name from somewhere else.
    fn is_imitated_by(&self, document: &DocumentJson, keys: &[String]) -> bool {
        if document.sender.as_ref() == Some(&self.address) {
            return false;
        }
        if let Some(accounts) = &self.printed_accounts
            && document
                .iban
                .as_ref()
                .is_some_and(|iban| accounts.contains(iban))
        {
            return false;
        }

        let is_look_alike = document.warnings.contains(&BillWarning::LookAlike);
        keys.iter()
            .any(|key| *key == self.name_key || is_look_alike && key.starts_with(&self.name_key))
    }
}

/// The seller that a bill without any warning prints, and its sender. A guessed seller can be any
/// line of the bill, so it counts only if the sender's name stands in it.
fn printed_name_and_sender(bill: &DocumentJson) -> Option<(&String, &String)> {
    let name = bill.author.as_ref()?;
    let sender = bill.sender.as_ref()?;
    let is_sure = !bill.is_guessed("author")
        || look_alike_key(name).contains(&look_alike_key(first_label(sender)));
    (is_sure && bill.warnings.is_empty()).then_some((name, sender))
}

/// The trusted senders, once for each name under which they write.
#[derive(Default)]
pub struct TrustedSenders(Vec<TrustedSender>);

impl TrustedSenders {
    /// Collects them from all documents.
    pub fn among(documents: &[DocumentJson]) -> Self {
        let trusted = documents
            .iter()
            .filter(|bill| bill.is_bill_or_credit() && !has_sender_warning(bill));
        let mut senders = trusted
            .clone()
            .filter_map(|bill| Some((bill.company.as_ref()?, bill.sender.as_ref()?)))
            .unique()
            .map(|(name, address)| TrustedSender::new(name, address, None))
            .collect_vec();

        let mut printed = BTreeMap::<_, BTreeSet<String>>::new();
        for bill in trusted {
            if let Some(key) = printed_name_and_sender(bill) {
                printed.entry(key).or_default().extend(bill.iban.clone());
            }
        }
        for ((name, address), accounts) in printed {
            senders.push(TrustedSender::new(name, address, Some(accounts)));
        }

        senders.retain(|sender| !sender.name_key.is_empty());
        Self(senders)
    }

    /// Loads them, if one of these documents has to be compared with them.
    pub async fn load_for(
        context: &PageContext,
        documents: &[DocumentJson],
    ) -> Result<Self, PageError> {
        if !documents.iter().any(has_sender_warning) {
            return Ok(Self::default());
        }
        Ok(Self::among(
            &context.list_first_page(ListDocuments::new()).await?,
        ))
    }

    /// Finds the one whose name this document uses, although it came from somewhere else.
    fn find_imitated(&self, document: &DocumentJson) -> Option<&TrustedSender> {
        if document.received.is_none() || !has_sender_warning(document) {
            return None;
        }

        let keys = document
            .company
            .iter()
            .chain(&document.author)
            .map(|name| look_alike_key(name))
            .collect_vec();
        self.0
            .iter()
            .find(|trusted| trusted.is_imitated_by(document, &keys))
    }
}

/// Whether the person typed this document, rather than importing or receiving it.
pub fn is_typed(document: &DocumentJson) -> bool {
    document.original.is_none()
        && document.received.is_none()
        && !document.from_shop
        && document.warnings.is_empty()
}

/// Whether one of its warnings is about its sender, and not about its bank account.
pub fn has_sender_warning(document: &DocumentJson) -> bool {
    let is_about_account = |warning: &BillWarning| {
        matches!(
            warning,
            BillWarning::AccountChanged | BillWarning::UnknownAccount
        )
    };
    !document.warnings.iter().all(is_about_account)
}

/// A document with its status.
#[derive(Clone, Copy)]
pub struct Bill<'b> {
    words: Worded<'b>,
    pub status: Status,
    /// The trusted sender whose name it uses.
    pub imitated: Option<&'b TrustedSender>,
}

impl<'b> Deref for Bill<'b> {
    type Target = Worded<'b>;

    fn deref(&self) -> &Worded<'b> {
        &self.words
    }
}

impl<'b> Bill<'b> {
    pub fn assess(
        document: &'b DocumentJson,
        trusted: &'b TrustedSenders,
        locale: &'b Locale,
    ) -> Self {
        let mut bill = Self {
            words: Worded::new(document, locale),
            status: Status::NoBill,
            imitated: trusted.find_imitated(document),
        };
        bill.status = bill.compute_status();
        bill
    }

    pub fn assess_all(
        documents: &'b [DocumentJson],
        trusted: &'b TrustedSenders,
        locale: &'b Locale,
    ) -> Vec<Self> {
        documents
            .iter()
            .map(|document| Self::assess(document, trusted, locale))
            .collect()
    }

    fn compute_status(&self) -> Status {
        if self.is_alarming() && (self.imitated.is_some() || self.has_other_account()) {
            return Status::Scam;
        }

        let is_past_due = self.days_left().is_some_and(|days| days < 0);
        let is_recent = self
            .due_day()
            .or(self.day())
            .is_none_or(|day| self.age_of(day) <= RECENT_DAYS);
        match self.state {
            BillState::None => Status::NoBill,
            BillState::Paid => Status::Paid,
            BillState::Open if !is_recent || self.direct_debit && is_past_due => Status::Older,
            _ if has_sender_warning(self) => Status::NewSender,
            _ if !self.warnings.is_empty() || self.maybe_part_of.is_some() => Status::ToCheck,
            BillState::Credit => Status::Credit,
            _ if self.direct_debit => Status::DirectDebit,
            BillState::Open => Status::Incomplete,
            BillState::Due if is_past_due => Status::Overdue,
            BillState::Due => Status::ToPay,
        }
    }

    /// Whether it names a bank account that differs from its company's.
    pub fn has_other_account(&self) -> bool {
        self.iban.is_some() && self.warnings.contains(&BillWarning::AccountChanged)
    }

    /// Whether Allod may ask the person to pay it.
    pub fn is_to_pay(&self) -> bool {
        matches!(self.status, Status::Overdue | Status::ToPay)
    }

    /// Whether it is overdue, and no payment may have settled it. Only then is it shown in red.
    pub fn is_surely_late(&self) -> bool {
        self.status == Status::Overdue && !self.is_guessed("paid_by")
    }

    /// Whether it is unpaid, but left out of what is to pay because it is in doubt.
    pub fn is_uncounted(&self) -> bool {
        self.is_in_doubt() && matches!(self.state, BillState::Due | BillState::Open)
    }

    /// Whether it asks for money, but is in no total until the person has checked it.
    pub fn is_in_doubt(&self) -> bool {
        matches!(
            self.status,
            Status::Scam | Status::ToCheck | Status::NewSender
        )
    }

    /// Whether only the document itself says that it is from its company.
    pub fn is_only_claimed(&self) -> bool {
        // A paper that asks for no money gets no warning, whoever sent it.
        let is_unjudged = !self.is_bill_or_credit()
            && (self.amount.is_none() || self.subtype == Some(Subtype::PriceNotice))
            && !self.confirmed;
        self.received.is_some() && (is_unjudged || has_sender_warning(self))
    }

    /// Whether some of its details were guessed from its text.
    pub fn has_guessed_details(&self) -> bool {
        self.guessed
            .iter()
            .any(|name| !["paid_by", "left"].contains(&name.as_str()))
    }

    /// Whether a guess stands behind what a list shows of it.
    pub fn is_unchecked(&self) -> bool {
        match self.status {
            Status::Paid | Status::Older | Status::NoBill => self.is_guessed("amount"),
            _ => self.has_guessed_details() || self.is_guessed("left"),
        }
    }

    /// The day on which its mail arrived.
    pub fn arrival_day(&self) -> Option<Date> {
        self.locale.local_date(timestamp_of(&self.received)?)
    }

    /// Its date, or else the day of its arrival.
    pub fn day(&self) -> Option<Date> {
        self.date
            .as_ref()
            .and_then(|date| date.parse().ok())
            .or_else(|| self.arrival_day())
    }

    /// How many days ago this day was.
    pub fn age_of(&self, day: Date) -> i64 {
        days_between(day, self.locale.day_ahead(0))
    }

    /// The days until its due day, which are negative once that has passed.
    pub fn days_left(&self) -> Option<i64> {
        self.due_day().map(|day| -self.age_of(day))
    }

    /// The field with its main amount: what is left to pay or to get back, or else its total.
    pub fn main_field(&self) -> &'static str {
        if self.left.is_some() && self.state != BillState::Paid {
            "left"
        } else {
            "amount"
        }
    }

    pub fn main_amount(&self) -> Decimal {
        parse_number(self.field_value(self.main_field()).unwrap_or_default())
    }

    /// What the documents of one sender have in common: its address, or else the name on them.
    pub fn issuer(&self) -> &str {
        self.sender.as_deref().unwrap_or_else(|| self.name())
    }

    /// Whether it is listed under its sender, since its company's name would lend it trust.
    fn is_listed_by_sender(&self) -> bool {
        self.is_only_claimed() || self.status == Status::Scam && self.sender.is_some()
    }

    /// Whom it is from, as far as that is known.
    pub fn listed_name(&self) -> String {
        match self.sent_from() {
            _ if !self.is_listed_by_sender() => self.name().to_owned(),
            Some(sender) => sender.clone(),
            None if self.from_shop => self.locale.text("documents-connected-company"),
            None => self.locale.text("documents-unknown-sender"),
        }
    }

    /// Renders the name that it gives itself, if it is listed under its sender.
    pub fn render_claim(&self) -> Markup {
        let name = self.author.as_ref().or(self.company.as_ref());
        html! {
            @if let Some(name) = name { @if self.is_listed_by_sender() { (msg!("documents-as", name)) } }
        }
    }

    /// Renders in a few words why it is a possible scam.
    pub fn render_suspicion(&self) -> Markup {
        match self.imitated {
            Some(usual) => say(msg!(
                "documents-imitates",
                name = &usual.name,
                usual = &usual.address
            )),
            None => say(msg!("documents-other-account", name = self.name())),
        }
    }

    pub fn render_badge(&self) -> Markup {
        match self.status {
            Status::Scam => icon_badge(Tone::Danger, Icon::Warning),
            Status::NoBill => icon_badge(Tone::Plain, Icon::Mail),
            _ if self.is_only_claimed() => icon_badge(Tone::Ask, Icon::Question),
            _ => letter_badge(self.name()),
        }
    }

    /// The tone and the text of its status.
    pub fn status_tag(&self) -> (Tone, Markup) {
        let (tone, id) = match self.status {
            Status::Scam => (Tone::Danger, "documents-tag-scam"),
            Status::Overdue if self.is_surely_late() => (Tone::Bad, "label-overdue"),
            Status::Overdue => (Tone::Plain, "label-overdue"),
            Status::ToPay => (Tone::Plain, "documents-tag-to-pay"),
            Status::ToCheck => (Tone::Ask, "documents-tag-check"),
            Status::NewSender => (Tone::Ask, "documents-tag-new-sender"),
            Status::DirectDebit => (Tone::Good, "documents-label-direct_debit"),
            Status::Incomplete if self.amount.is_none() => (Tone::Plain, "documents-tag-no-amount"),
            Status::Incomplete => (Tone::Plain, "documents-tag-no-due"),
            Status::Credit => (Tone::Good, "documents-tag-credit"),
            Status::Paid if self.paid_id() == Some("documents-paid-on") || self.marked_paid => {
                (Tone::Good, "documents-tag-paid")
            }
            Status::Paid => (Tone::Good, "documents-tag-settled"),
            Status::Older if self.direct_debit => (Tone::Plain, "documents-label-direct_debit"),
            Status::Older => (Tone::Plain, "documents-tag-no-payment"),
            Status::NoBill => return (Tone::Plain, self.type_name().render()),
        };
        (tone, say(id))
    }
}

/// Joins the short parts of a line, and leaves out the empty ones.
pub fn join_with_dots(parts: impl IntoIterator<Item = Markup>) -> Markup {
    let parts = parts.into_iter().filter(|part| !part.0.is_empty());
    html! { @for (index, part) in parts.enumerate() { @if index > 0 { " · " } (part) } }
}

/// Renders a text that somebody wrote, or nothing.
pub fn render_optional(text: Option<impl AsRef<str>>) -> Markup {
    text.map(|text| bdi(text.as_ref())).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use allod_messages::Lang;

    use super::*;

    #[test]
    fn a_new_sender_is_suspect_only_under_the_name_of_a_trusted_one() {
        let genuine = due_bill("EDF", "edf.fr", vec![]);
        let forged = due_bill(
            "Edf Regularisation",
            "edf-regularisation.com",
            vec![BillWarning::LookAlike],
        );
        let unproven = due_bill(
            "Freetelecom",
            "freetelecom.fr",
            vec![BillWarning::LookAlike],
        );
        let redirected = due_bill("EDF", "edf.fr", vec![BillWarning::AccountChanged]);
        assert_eq!(
            assess(&[genuine, forged, unproven, redirected]),
            [
                (Status::ToPay, "EDF".to_owned()),
                (Status::Scam, "edf-regularisation.com".to_owned()),
                (Status::NewSender, "freetelecom.fr".to_owned()),
                (Status::Scam, "edf.fr".to_owned()),
            ]
        );
    }

    #[test]
    fn a_stranger_cannot_make_another_sender_look_like_a_scam() {
        let first = due_bill(
            "Belvoir",
            "belvoir-bills.example",
            vec![BillWarning::NeverPaid],
        );
        let second = due_bill("Belvoir", "belvoir.example", vec![BillWarning::LookAlike]);
        assert!(
            assess(&[first, second])
                .iter()
                .all(|(status, _)| *status == Status::NewSender)
        );
    }

    #[test]
    fn a_printed_name_is_protected_also_against_letters_of_another_script() {
        let printing = |author: &str, sender: &str, warnings| DocumentJson {
            author: Some(author.to_owned()),
            ..due_bill(first_label(sender), sender, warnings)
        };
        let stranger = |author: &str| DocumentJson {
            iban: Some("DE89370400440532013000".to_owned()),
            ..printing(author, "other.example", vec![BillWarning::NeverPaid])
        };
        let guessed = |author: &str, sender: &str| DocumentJson {
            guessed: vec!["author".to_owned()],
            ..printing(author, sender, vec![])
        };
        let with_suffix = DocumentJson {
            warnings: vec![BillWarning::LookAlike],
            ..stranger("AQUA LOIRE Service Clients")
        };
        let same_account = printing("Aqua Loire", "aqua.example", vec![BillWarning::NeverPaid]);

        for (document, expected) in [
            (stranger("Crèche Les Lutins"), Status::Scam),
            (stranger("Aqu\u{430} L\u{43e}ire"), Status::Scam),
            (with_suffix, Status::Scam),
            (stranger("Aqua Loire Piscines"), Status::NewSender),
            (stranger("Ana Martin"), Status::NewSender),
            (same_account, Status::NewSender),
        ] {
            let name = document.author.clone();
            let statuses = assess(&[
                document,
                guessed("Creche Les Lutins", "lutins.example"),
                guessed("Ana Martin", "belvoir.example"),
                printing("Aqua Loire", "eaux.example", vec![]),
            ]);
            assert_eq!(statuses[0].0, expected, "{name:?}");
        }
    }

    fn assess(documents: &[DocumentJson]) -> Vec<(Status, String)> {
        let locale = Locale::new(Lang::English);
        let trusted = TrustedSenders::among(documents);
        let bills = Bill::assess_all(documents, &trusted, &locale);
        bills
            .iter()
            .map(|bill| (bill.status, bill.listed_name()))
            .collect()
    }

    fn due_bill(company: &str, sender: &str, warnings: Vec<BillWarning>) -> DocumentJson {
        DocumentJson {
            category: "bill".to_owned(),
            company: Some(company.to_owned()),
            sender: Some(sender.to_owned()),
            received: Some("2020-01-01T00:00:00Z".to_owned()),
            due: Some("2999-01-01".to_owned()),
            iban: Some("FR7630006000011234567890189".to_owned()),
            state: BillState::Due,
            warnings,
            ..DocumentJson::default()
        }
    }
}
