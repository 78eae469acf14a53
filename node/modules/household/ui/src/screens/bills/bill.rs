//! A document as the page shows it.
//!
//! The API decides what is owed, late, in doubt or suspect. A [`Status`] only names its answer.

use std::ops::Deref;

use allod_api::{BillState, DocumentJson, InstalmentState, Standing, Url};
use allod_household_phone::BILLS_TAB;
use allod_household_wording::bills::{Worded, id_of};
use allod_messages::{
    HtmlExt, Message,
    figures::{parse_day, parse_number},
};
use allod_text::time_text::days_between;
use jiff::civil::Date;
use maud::{Html, ToHtml, html};
use rust_decimal::Decimal;

use allod_page::framework::{Locale, PageContext, PageResult, bdi, parts::*, timestamp_of};

pub const LIST_PATH: &str = "/documents";
pub const WAITING_PATH: &str = "/documents?waiting=true";
/// Statements that end at most this many days ago are up to date, since a bank takes as long to
/// book a payment.
const UP_TO_DATE_DAYS: i64 = 3;

/// Where a document stands, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Status {
    /// It uses a known company's name from elsewhere, or asks to be paid in another way.
    Suspect,
    Overdue,
    ToPay,
    /// It may be another document of a bill that is counted already, or has a warning.
    ToCheck,
    /// The person has not answered the question about its sender.
    NewSender,
    DirectDebit,
    /// The company owes the person money.
    Credit,
    /// It is from before the person's statements, and they have not said whether it is paid.
    Earlier,
    Paid,
    NoBill,
    /// The person said that it is a scam.
    Scam,
}

impl Status {
    fn of(document: &DocumentJson) -> Self {
        match document.state {
            BillState::Scam => Self::Scam,
            _ if document.standing == Standing::Scam => Self::Scam,
            BillState::Paid => Self::Paid,
            _ if document.is_suspect() => Self::Suspect,
            BillState::None => Self::NoBill,
            BillState::Earlier => Self::Earlier,
            _ if document.in_doubt && document.standing == Standing::Unanswered => Self::NewSender,
            _ if document.in_doubt => Self::ToCheck,
            BillState::Credit => Self::Credit,
            BillState::Due if document.overdue => Self::Overdue,
            BillState::Due if document.awaits_statement => Self::ToPay,
            BillState::Due if document.direct_debit => Self::DirectDebit,
            BillState::Due => Self::ToPay,
        }
    }
}

/// Whether the person typed this document, rather than importing or receiving it.
pub fn is_typed(document: &DocumentJson) -> bool {
    document.original.is_none()
        && document.received.is_none()
        && !document.from_shop
        && document.warnings.is_empty()
}

/// The screen of a document, which is given by its id or its record.
pub fn document_path(document: &str) -> Url {
    Url::new(LIST_PATH).segment(id_of(document))
}

/// Shows a screen that leads back to the list of bills.
pub fn show_below_list(context: &PageContext, title: impl Title, content: Html) -> PageResult {
    context.screen(BILLS_TAB, title).show(html! {
        (back_link(LIST_PATH, "documents-place"))
        (content)
    })
}

/// A document with its status.
#[derive(Clone, Copy)]
pub struct Bill<'b> {
    words: Worded<'b>,
    pub status: Status,
}

impl<'b> Deref for Bill<'b> {
    type Target = Worded<'b>;

    fn deref(&self) -> &Worded<'b> {
        &self.words
    }
}

impl<'b> Bill<'b> {
    pub fn new(document: &'b DocumentJson, locale: &'b Locale) -> Self {
        Self {
            words: Worded::new(document, locale),
            status: Status::of(document),
        }
    }

    pub fn all(documents: &'b [DocumentJson], locale: &'b Locale) -> Vec<Self> {
        documents
            .iter()
            .map(|document| Self::new(document, locale))
            .collect()
    }

    /// Whether Allod may ask the person to pay it.
    pub fn is_to_pay(&self) -> bool {
        matches!(self.status, Status::Overdue | Status::ToPay)
    }

    /// Whether it is overdue, and no payment may have settled it. Only then is it shown in red.
    pub fn is_surely_late(&self) -> bool {
        self.status == Status::Overdue && (self.payment_is_part || !self.is_guessed("paid_by"))
    }

    /// Says how late it is. If the statements end earlier, it may have been paid since, and this
    /// says on which day it was still unpaid.
    pub fn lateness(&self, days: i64) -> Message {
        match self.as_of.as_deref().map(parse_day) {
            Some(end) if self.age_of(end) > UP_TO_DATE_DAYS => {
                msg!("statements-overdue-on", day = self.locale.date_text(end))
            }
            _ => msg!("documents-days-late", count = days.unsigned_abs()),
        }
    }

    /// Whether it may be forged, or the person said that it is.
    pub fn is_distrusted(&self) -> bool {
        matches!(self.status, Status::Suspect | Status::Scam)
    }

    /// Whether it is in no total until the person has answered a question.
    pub fn is_uncounted(&self) -> bool {
        matches!(
            self.status,
            Status::Suspect | Status::ToCheck | Status::NewSender | Status::Earlier
        )
    }

    /// Whether the person has to pay it, and it does not say by when.
    pub fn lacks_due_day(&self) -> bool {
        self.status == Status::ToPay && self.due.is_none()
    }

    /// Where the person can give its due day.
    pub fn due_day_path(&self) -> String {
        self.path() + "#due-day"
    }

    /// Whether some of its details were guessed from its text.
    pub fn has_guessed_details(&self) -> bool {
        self.guessed
            .iter()
            .any(|name| !["paid_by", "left"].contains(&name.as_str()))
    }

    /// Whether what is left to pay rests on a guess about a further document.
    pub fn is_unchecked(&self) -> bool {
        self.is_guessed("left") && !self.changes.is_empty()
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

    /// Renders the name that it gives itself, if it is listed under its sender.
    pub fn render_claim(&self) -> Html {
        let listed = self.listed_name();
        let is_listed_as = |name: &str| listed.split(" via ").next() == Some(name);
        match &self.author {
            Some(name) if self.standing != Standing::Confirmed && !is_listed_as(name) => {
                say(msg!("documents-as", name))
            }
            _ => Html::default(),
        }
    }

    /// Renders [`Self::day`], if it is known.
    pub fn render_day(&self) -> Html {
        render_optional(self.day().map(|day| self.locale.date_text(day)))
    }

    /// Renders in a few words why it is suspect or has to be checked.
    pub fn render_doubt(&self) -> Html {
        match (
            self.suspicion(),
            self.reading_note_id().or(self.join_note_id()),
        ) {
            (Some(reason), _) => say(reason),
            (None, Some(id)) => self.say(id),
            (None, None) => html! { (self.short_warnings()) },
        }
    }

    /// Renders which of its instalments is due, if it has some.
    pub fn render_due_instalment(&self) -> Html {
        let mut states = self.instalments.iter().map(|instalment| instalment.state);
        let Some(position) = states.position(InstalmentState::is_open) else {
            return Html::default();
        };
        let total = self.instalments.len();
        say(msg!("documents-instalment", number = position + 1, total))
    }

    /// Renders what its newest document changed, if any did.
    pub fn render_last_change(&self) -> Html {
        let change = self.changes.last();
        join_with_dots(
            change
                .into_iter()
                .flat_map(|change| self.change_messages(change))
                .map(say),
        )
    }

    pub fn render_badge(&self) -> Html {
        match self.status {
            Status::Suspect => icon_badge(Tone::Danger, Icon::Warning),
            Status::Scam => icon_badge(Tone::Plain, Icon::Warning),
            Status::NoBill => icon_badge(Tone::Plain, Icon::Mail),
            Status::NewSender => icon_badge(Tone::Ask, Icon::Question),
            _ => letter_badge(&self.listed_name()),
        }
    }

    /// The tone and the text of its status.
    pub fn status_tag(&self) -> (Tone, Html) {
        let (tone, id) = match self.status {
            Status::Suspect => (Tone::Danger, "documents-tag-scam"),
            Status::Scam => (Tone::Plain, "documents-tag-reported"),
            Status::Overdue if self.is_surely_late() => (Tone::Bad, "label-overdue"),
            Status::Overdue => (Tone::Plain, "label-overdue"),
            Status::ToPay if self.awaits_statement => (Tone::Ask, "documents-tag-earlier"),
            Status::ToPay => (Tone::Plain, "documents-tag-to-pay"),
            Status::ToCheck => (Tone::Ask, "documents-tag-check"),
            Status::NewSender => (Tone::Ask, "documents-tag-new-sender"),
            Status::DirectDebit => (Tone::Good, "documents-tag-automatic"),
            Status::Credit => (Tone::Good, "documents-tag-credit"),
            Status::Paid if self.paid_id() == Some("documents-paid-on") || self.marked_paid => {
                (Tone::Good, "documents-tag-paid")
            }
            Status::Paid => (Tone::Good, "documents-tag-settled"),
            Status::Earlier => (Tone::Ask, "documents-tag-earlier"),
            Status::NoBill => return (Tone::Plain, self.type_name().to_html()),
        };
        (tone, say(id))
    }
}

/// Joins the short parts of a line, and leaves out the empty ones.
pub fn join_with_dots(parts: impl IntoIterator<Item = Html>) -> Html {
    let parts = parts.into_iter().filter(|part| !part.is_empty());
    html! { @for (index, part) in parts.enumerate() { @if index > 0 { " · " } (part) } }
}

/// Renders a text that somebody wrote, or nothing.
pub fn render_optional(text: Option<impl AsRef<str>>) -> Html {
    text.map(|text| bdi(text.as_ref())).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use allod_api::BillWarning;
    use allod_messages::Lang;

    use super::*;

    fn due_bill() -> DocumentJson {
        DocumentJson {
            category: "bill".to_owned(),
            state: BillState::Due,
            ..DocumentJson::default()
        }
    }

    #[test]
    fn a_bill_without_a_due_day_is_to_pay_and_asks_for_the_day() {
        let locale = Locale::new(Lang::English);
        let document = due_bill();
        let bill = Bill::new(&document, &locale);
        assert!(bill.is_to_pay() && bill.lacks_due_day());
    }

    #[test]
    fn only_an_imitation_is_suspect_and_only_until_the_person_has_answered() {
        let from_sender = |standing, warning| DocumentJson {
            standing,
            warnings: vec![warning],
            in_doubt: true,
            overdue: true,
            ..due_bill()
        };
        for (standing, warning, expected) in [
            (
                Standing::Unanswered,
                BillWarning::UnconfirmedSender,
                Status::NewSender,
            ),
            (
                Standing::Unanswered,
                BillWarning::Imitation,
                Status::Suspect,
            ),
            (
                Standing::Confirmed,
                BillWarning::AccountChanged,
                Status::Suspect,
            ),
            (Standing::Scam, BillWarning::Imitation, Status::Scam),
        ] {
            assert_eq!(Status::of(&from_sender(standing, warning)), expected);
        }
    }
}
