//! Formats values, selectors, times and delivery statuses for the terminal, and parses durations
//! and purposes.

use std::time::Duration;

use allod_api::{FieldJson, MaybeTime, Text, ToldJson, value_text};
use allod_formats::time_text;
use allod_messages::delivery::{GROUPED, Progress};
use allod_messages::{Lang, Message, answers, plain};
use allod_protocol::{
    model::{
        answer::SOURCE_COMPUTED,
        id::abridged,
        market::ComputedAnswer,
        path::{FieldPath, Path, Selector},
        purpose::Purpose,
        refusal::Refusal,
        schema::Schema,
        time::Timestamp,
    },
    peer::petname::EVERYBODY,
    step::command::Mode,
};
use itertools::Itertools;
use jiff::tz::TimeZone;

use super::{
    error::{CliError, Done},
    screen::{lang, local_time, print, say, translate, two_lines, with_try},
};

/// The words of `--mode`.
pub const MODES: [&str; 4] = ["follow", "once", "reference", "give"];
const CELL_MAX_LETTERS: usize = 120;

/// A text of an answer, made safe for a terminal. A missing one is empty.
#[must_use]
pub fn safe_text(value: &impl Text) -> String {
    plain(value.as_text())
}

/// Joins texts with commas, and makes them safe for a terminal.
#[must_use]
pub fn safe_list(list: &[String]) -> String {
    list.iter().map(safe_text).join(", ")
}

/// The short form of an id, as people see it.
pub fn short_form(id: &(impl Text + ?Sized)) -> String {
    abridged(&plain(id.as_text()))
}

/// Makes a text safe for a terminal, and shortens it to fit a table cell.
pub fn fit_cell(text: &str) -> String {
    cut_off(&plain(text), CELL_MAX_LETTERS)
}

/// Replaces what follows this many letters with an ellipsis.
pub fn cut_off(text: &str, letters: usize) -> String {
    text.char_indices()
        .nth(letters)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

/// Parses a typed duration.
pub fn typed_duration(option: &str, typed: Option<&str>) -> Done<Option<Duration>> {
    let read = |text| {
        time_text::parse_duration(text)
            .ok_or_else(|| CliError::usage(msg!("cli-bad-duration", text, option)))
    };
    typed.map(read).transpose()
}

/// Converts a typed purpose to its term.
///
/// # Errors
/// The purpose is unknown. The error suggests the nearest terms.
pub fn typed_purpose(typed: &str) -> Done<String> {
    Purpose::parse(typed)
        .map(|purpose| purpose.as_str().to_owned())
        .map_err(|nearest| {
            Refusal::UnknownPurpose {
                word: typed.to_owned(),
                nearest: nearest.join(", "),
            }
            .into()
        })
}

/// Whether the selector is of the kind of computed answers.
#[must_use]
pub fn is_answer(selector: &str) -> bool {
    selector
        .parse::<Selector>()
        .is_ok_and(|selector| selector.kind().is_computed())
}

/// Refuses a mode other than `once` if the selectors are computed answers alone.
pub fn check_answer_mode(mode: Option<&str>, selectors: &[String]) -> Done {
    if !selectors.is_empty()
        && selectors.iter().all(|selector| is_answer(selector))
        && mode.is_some_and(|mode| mode != Mode::Once.as_str())
    {
        return Err(Refusal::AnswersOnce {}.into());
    }
    Ok(())
}

/// Whom a company's record is about; empty for nobody.
pub fn about_whom(about: &impl Text) -> String {
    if about.as_text() == EVERYBODY {
        translate("about-everybody")
    } else {
        short_form(about)
    }
}

/// Describes selectors in words, such as `your city and your name`. One that has no label is shown
/// as its path.
#[must_use]
pub fn name_things(selectors: &[String]) -> String {
    let mut things = selectors
        .iter()
        .map(|selector| name_thing(&plain(selector)))
        .collect_vec();
    match (things.pop(), things.is_empty()) {
        (Some(last), false) => translate(msg!("things-and", things = things.join(", "), last)),
        (last, _) => last.unwrap_or_default(),
    }
}

/// Describes one selector in words, or else returns its path.
#[must_use]
pub fn name_thing(selector: &str) -> String {
    if let Some(answer) = ComputedAnswer::parse(selector) {
        return answers::mention(lang(), answer);
    }
    own_field(selector).unwrap_or_else(|| selector.to_owned())
}

/// A value that would leave. A computed answer is worded, and says that it is not proven.
#[must_use]
pub fn leaving_value(field: &FieldJson) -> String {
    match ComputedAnswer::parse(&field.path) {
        Some(answer) if field.source == SOURCE_COMPUTED => {
            let worded = answers::json_value(lang(), answer, &field.value);
            translate(msg!("answers-unproven-label", label = worded))
        }
        _ => value_text(&field.value),
    }
}

fn own_field(selector: &str) -> Option<String> {
    let Ok(Path::Field(FieldPath { record, field })) = selector.parse() else {
        return None;
    };
    if record.to_string() != "contact/me" {
        return None;
    }

    let schema = Schema::of(&record.kind)?;
    // A numbered field such as `phone_2` has no label of its own, so its path is shown.
    let line = schema.field(&field).filter(|line| line.name == field)?;
    let name = if lang() == Lang::French {
        &line.fr
    } else {
        &line.en
    };
    let mut letters = name.chars();
    let name: String = letters.next()?.to_lowercase().chain(letters).collect();
    Some(translate(msg!("own-thing", field = name)))
}

/// Prints delivery statuses. Peers that have the change or will get it later are grouped. Each peer
/// from which it is withheld gets its own message with advice.
pub fn say_told(told: &[ToldJson]) -> Done {
    let message = |told: &ToldJson| Progress::of_reply(told).id();
    for id in GROUPED {
        let peers = told
            .iter()
            .filter(|told| message(told) == id)
            .map(|told| &*told.peer)
            .collect_vec();
        if !peers.is_empty() {
            say(msg!(id, peers = peers.join(", "), count = peers.len()))?;
        }
    }

    for told in told.iter().filter(|told| !GROUPED.contains(&message(told))) {
        say_with_try(Progress::of_reply(told).of_change(&told.peer))?;
    }
    Ok(())
}

/// Prints a message and its `try` line.
pub fn say_with_try(message: impl Into<Message>) -> Done {
    print(&with_try(two_lines(message)))
}

/// Until when, or that there is no end.
pub fn end_time(end: &impl MaybeTime) -> String {
    if end.timestamp().is_none() {
        translate("no-end")
    } else {
        local_time(end)
    }
}

/// The day of a time in UTC. In local time, the last second of a deadline could fall on the next
/// day.
pub fn utc_day(time: &impl MaybeTime) -> String {
    day_in(time.timestamp(), &TimeZone::UTC)
}

/// The day of a time in this zone. A missing time gives an empty text.
pub fn day_in(time: Option<Timestamp>, zone: &TimeZone) -> String {
    let shown = time.map(|at| time_text::show(at, lang(), zone));
    shown
        .as_text()
        .split(' ')
        .next()
        .unwrap_or_default()
        .to_owned()
}
