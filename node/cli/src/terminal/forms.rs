//! Formats values, selectors, times and delivery statuses for the terminal, and parses typed times and purposes.

use std::time::Duration;

pub use allod_api::value_text as value;
use allod_api::{FieldJson, MaybeTime, Text, ToldJson, Word};
use allod_formats::time_text::{self, Meaning, now};
use allod_messages::{Lang, Message, answers, plain, typed};
use allod_protocol::{
    model::{
        answer::SOURCE_COMPUTED,
        id::abridged,
        market::ComputedAnswer,
        path::{FieldPath, Path, Selector},
        purpose::Purpose,
        refusal::Refusal,
        schema::Schema,
        value::Type,
    },
    peer::petname::EVERYBODY,
    step::command::{Delivery, Mode},
};
use jiff::tz::TimeZone;

use super::{
    error::{CliError, Done},
    joined::Joined,
    screen::Screen,
};

/// The words of `--mode`.
pub const MODES: [&str; 4] = ["follow", "once", "reference", "give"];
const CELL_MAX_LETTERS: usize = 120;

/// A text of an answer, made safe for a terminal. A missing one is empty.
#[must_use]
pub fn text(value: &impl Text) -> String {
    plain(value.as_text())
}

/// Joins texts with commas, and makes them safe for a terminal.
#[must_use]
pub fn texts(list: &[String]) -> String {
    list.iter().map(text).joined(", ")
}

/// The messages for changes that are withheld from a peer until the person acts.
const WITHHELD: [&str; 5] = ["told-suspended", "told-paused", "told-contested", "told-older-copy", "told-forked"];

/// The short form of an id, as people see it.
pub fn short(id: &(impl Text + ?Sized)) -> String {
    abridged(&plain(id.as_text()))
}

/// Shortens a text to fit a table cell.
pub fn cell(text: String) -> String {
    cut(text, CELL_MAX_LETTERS)
}

/// Replaces what follows this many letters with an ellipsis.
pub fn cut(text: String, letters: usize) -> String {
    text.char_indices().nth(letters).map(|(end, _)| format!("{}…", &text[..end])).unwrap_or(text)
}

/// Parses a typed duration.
pub fn duration(option: &str, typed: Option<&str>) -> Done<Option<Duration>> {
    let read = |typed: &str| {
        time_text::parse_duration(typed).ok_or_else(|| CliError::usage(msg!("cli-bad-duration", text = typed, option)))
    };
    typed.map(read).transpose()
}

/// Converts a typed purpose to its term.
///
/// # Errors
/// The purpose is unknown. The error suggests the nearest terms.
pub fn purpose(typed: &str) -> Done<String> {
    Purpose::parse(typed)
        .map(|purpose| purpose.as_str().to_owned())
        .map_err(|nearest| Refusal::UnknownPurpose { word: typed.to_owned(), nearest: nearest.join(", ") }.into())
}

/// Whether any of these selectors is of the kind of computed answers.
#[must_use]
pub fn names_an_answer(selectors: &[String]) -> bool {
    selectors.iter().any(|text| text.parse::<Selector>().is_ok_and(|selector| selector.kind().is_computed()))
}

/// Refuses a mode other than `once` if the selectors are computed answers alone.
pub fn check_answer_mode(mode: Option<&str>, selectors: &[String]) -> Done {
    if !selectors.is_empty()
        && selectors.chunks(1).all(names_an_answer)
        && mode.is_some_and(|mode| mode != Mode::Once.as_str())
    {
        return Err(Refusal::AnswersOnce {}.into());
    }
    Ok(())
}

impl Screen {
    /// Whom a company's record is about; empty for nobody.
    pub fn about(&self, about: &impl Text) -> String {
        if about.as_text() == EVERYBODY { self.text("about-everybody") } else { short(about) }
    }

    /// Describes selectors in words, such as `your city and your name`. One that has no label is shown as its path.
    #[must_use]
    pub fn things(&self, selectors: &[String]) -> String {
        let mut things: Vec<String> = selectors.iter().map(|selector| self.thing(&text(selector))).collect();
        match (things.pop(), things.is_empty()) {
            (Some(last), false) => self.text(msg!("things-and", things = things.join(", "), last)),
            (last, _) => last.unwrap_or_default(),
        }
    }

    /// Describes one selector in words, or else returns its path.
    #[must_use]
    pub fn thing(&self, selector: &str) -> String {
        if let Some(answer) = ComputedAnswer::parse(selector) {
            return answers::mention(self.lang(), answer);
        }
        self.own_field(selector).unwrap_or_else(|| selector.to_owned())
    }

    /// A value that would leave. A computed answer is worded, and says that it is not proven.
    #[must_use]
    pub fn leaving_value(&self, field: &FieldJson) -> String {
        match ComputedAnswer::parse(&field.path).filter(|_| field.source == SOURCE_COMPUTED) {
            Some(answer) => {
                let worded = answers::json_value(self.lang(), answer, &field.value);
                self.text(msg!("answers-unproven-label", label = worded))
            }
            None => value(&field.value),
        }
    }

    fn own_field(&self, selector: &str) -> Option<String> {
        let Ok(Path::Field(FieldPath { record, field })) = selector.parse() else { return None };
        let schema = Schema::of(&record.kind).filter(|_| record.to_string() == "contact/me")?;
        // A numbered field such as `phone_2` has no label of its own, so its path is shown.
        let line = schema.field(&field).filter(|line| line.name == field)?;
        let name = if self.lang() == Lang::French { &line.fr } else { &line.en };
        let mut letters = name.chars();
        let name: String = letters.next()?.to_lowercase().chain(letters).collect();
        Some(self.text(msg!("own-thing", field = name)))
    }

    /// Prints delivery statuses. Peers that have the change or will get it later are grouped. Each peer from which
    /// it is withheld gets its own message with advice.
    pub fn say_told(&self, told: &[ToldJson]) -> Done {
        let message = |told: &ToldJson| match told.state.known() {
            Some(Delivery::Delivered) => "told-delivered".to_owned(),
            Some(Delivery::Kept) => "markets-told-kept".to_owned(),
            _ => format!("told-{}", told.because.as_ref().map_or("offline", Word::as_str).replace('_', "-")),
        };
        for id in ["told-delivered", "markets-told-kept", "told-unanswered", "told-offline"] {
            let peers = Vec::from_iter(told.iter().filter(|told| message(told) == id).map(|told| text(&told.peer)));
            if !peers.is_empty() {
                self.say(msg!(id, peers = peers.join(", "), count = peers.len()))?;
            }
        }
        for told in told.iter().filter(|told| WITHHELD.contains(&&*message(told))) {
            self.say_with_try(msg!(message(told), peer = text(&told.peer)))?;
        }
        Ok(())
    }

    /// Prints a message and its `try` line.
    pub fn say_with_try(&self, message: impl Into<Message>) -> Done {
        let (what, attempt) = self.two_lines(message);
        self.print(&format!("{what}\n{}{attempt}", self.text("label-try")))
    }

    /// Until when, or that there is no end.
    pub fn until(&self, end: &impl MaybeTime) -> String {
        if end.timestamp().is_none() { self.text("no-end") } else { self.time(end) }
    }

    /// The day of a time in UTC. In local time, the last second of a deadline could fall on the next day.
    pub fn day(&self, time: &impl MaybeTime) -> String {
        let shown = time.timestamp().map(|at| time_text::show(at, self.lang(), &TimeZone::UTC));
        shown.unwrap_or_default().split(' ').next().unwrap_or_default().to_owned()
    }

    /// Converts a typed time to RFC 3339 for the API.
    pub fn typed_time(&self, option: &str, typed: Option<&str>, meaning: Meaning) -> Done<Option<String>> {
        let read = |typed: &str| {
            let day = typed::written(Type::Date, typed, self.lang());
            time_text::parse_time(day.as_deref().unwrap_or(typed), meaning, now(), self.zone())
                .map(time_text::rfc3339)
                .ok_or_else(|| CliError::usage(msg!("cli-bad-time", text = typed, option)))
        };
        typed.map(read).transpose()
    }

    /// Converts the `--until` of a grant or an ask.
    ///
    /// # Errors
    /// It is not a valid time, or lies in the past.
    pub fn typed_end(&self, typed: Option<&str>) -> Done<Option<String>> {
        let end = self.typed_time("--until", typed, Meaning::Until)?;
        let is_over = |end: &String| time_text::parse_rfc3339(end).is_some_and(|end| end <= now());
        if end.as_ref().is_some_and(is_over) { Err(Refusal::BadEnd {}.into()) } else { Ok(end) }
    }
}
