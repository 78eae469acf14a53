//! A request in a few words: what it is about, its state and its deadline.

use std::time::Duration;

use allod_api::{LetterJson, NextStep, RequestJson, RequestState, RightWord, Word, addressee_id};
use allod_messages::rights::letter_of;
use allod_text::time_text::days_between;
use jiff::civil::Date;
use maud::{Html, Output, ToHtml, html};

use crate::framework::parts::*;

/// The id of the noun for a request that uses this right.
pub const fn right_topic(right: RightWord) -> &'static str {
    match right {
        RightWord::Access => "request-topic-access",
        RightWord::Erase => "request-topic-erase",
        RightWord::Port => "request-topic-port",
        RightWord::Rectify => "request-topic-rectify",
        RightWord::Restrict => "request-topic-restrict",
        RightWord::Object => "request-topic-object",
        RightWord::Review => "request-topic-review",
        RightWord::Cancel => "request-topic-cancel",
        RightWord::Undo => "request-topic-undo",
    }
}

/// The id of the noun for a request by letter.
pub fn letter_topic(view: &LetterJson) -> &'static str {
    if view.proceeding.moving.is_some() {
        "request-topic-move"
    } else {
        right_topic(view.proceeding.right)
    }
}

/// The id of the noun for a request.
pub fn topic(request: &RequestJson) -> &'static str {
    letter_of(request).map_or(right_topic(request.right), letter_topic)
}

/// The key under which all of Today's items about one company's contract share a row.
pub fn contract_matter(company: &str) -> String {
    format!("contract/{}", addressee_id("", company))
}

/// The key under which Today joins the news of a request. A cancellation shares it with the other
/// news of its contract.
pub fn matter(request: &RequestJson) -> String {
    if request.right == RightWord::Cancel {
        contract_matter(&request.who)
    } else {
        format!("request/{}", request.request)
    }
}

/// The last day for the next reply, while one is awaited.
pub fn deadline(request: &RequestJson) -> Option<Date> {
    let next = request.next.as_ref()?;
    match letter_of(request) {
        Some(_) if matches!(next.what.known(), Some(NextStep::Send | NextStep::Resume)) => None,
        Some(view) => Some(view.standing.next_on.date()),
        None => last_day_over_allod(request),
    }
}

/// The deadline is the end of a day in UTC, whose noon has the same date in local time.
fn last_day_over_allod(request: &RequestJson) -> Option<Date> {
    let noon = request.due.known()?.before(Duration::from_hours(12));
    locale().local_date(noon)
}

/// The [`deadline`] as text, which is empty without one.
pub fn deadline_text(request: &RequestJson) -> String {
    deadline(request)
        .map(|day| locale().date_text(day))
        .unwrap_or_default()
}

/// The tone and the words of the tag for a request's state.
pub struct StateLabel {
    pub tone: Tone,
    pub text: Html,
}

impl StateLabel {
    pub fn of(request: &RequestJson) -> Self {
        if let Some(view) = letter_of(request) {
            return Self::of_letter(view);
        }

        let today = locale().day_ahead(0);
        let days_late = last_day_over_allod(request).map_or(0, |day| days_between(day, today));
        Self::of_state(&request.state, days_late)
    }

    pub fn of_letter(view: &LetterJson) -> Self {
        let standing = &view.standing;
        if view.proceeding.is_in_doubt() {
            Self::new(Tone::Bad, "request-maybe-unsent")
        } else if view.proceeding.failed_mailing().is_some() {
            Self::new(Tone::Bad, "rights-state-bounced")
        } else {
            Self::of_state(&standing.state, standing.today.days_since(standing.due))
        }
    }

    fn of_state(state: &Word<RequestState>, days_late: i64) -> Self {
        let Some(known) = state.known() else {
            return Self::new(Tone::Plain, state.as_str().to_html());
        };

        match known {
            RequestState::Overdue => {
                let days = days_late.max(1).unsigned_abs();
                Self::new(Tone::Bad, msg!("request-days-late", days))
            }
            RequestState::Waiting => Self::new(Tone::Ask, "rights-state-waiting"),
            RequestState::Extended => Self::new(Tone::Ask, "rights-state-extended"),
            RequestState::Complained => Self::new(Tone::Ask, "rights-state-complained"),
            RequestState::Answered => Self::new(Tone::Good, "rights-state-answered"),
            RequestState::Cancelled => Self::new(Tone::Good, "rights-state-cancelled"),
            RequestState::Partly => Self::new(Tone::Plain, "rights-state-partly"),
            RequestState::Refused => Self::new(Tone::Plain, "rights-state-refused"),
            RequestState::Withdrawn => Self::new(Tone::Plain, "rights-state-withdrawn"),
            RequestState::Draft => Self::new(Tone::Plain, "rights-state-draft"),
            RequestState::Paused => Self::new(Tone::Plain, "rights-state-paused"),
        }
    }

    /// The terminal shares these words in lower case, so the style sheet gives them their capital.
    fn new(tone: Tone, text: impl Phrase) -> Self {
        Self {
            tone,
            text: html! { span.sentence { (text.markup()) } },
        }
    }
}

impl ToHtml for StateLabel {
    fn append_html_to(&self, output: &mut Output) {
        output.push(tag(self.tone, self.text.clone()));
    }
}
