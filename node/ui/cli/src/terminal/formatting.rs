//! Formats values, selectors, times and delivery statuses for the terminal, and parses durations
//! and purposes.

use std::time::Duration;

use allod_api::{DeliveryJson, FieldJson, MaybeTime, Text, value_text};
use allod_messages::{
    Message, answers,
    delivery::{GROUPED, Progress},
    fields::lowercase_for_sentence,
    figures::parse_number,
    plain,
};
use allod_protocol::{
    model::{
        answer::SOURCE_COMPUTED,
        id::abbreviate_ids,
        path::{FieldPath, Path, Selector},
        purpose::Purpose,
        refusal::Refusal,
        relay::ComputedAnswer,
        schema::Schema,
        time::Timestamp,
    },
    peer::petname::EVERYBODY,
};
use allod_text::time_text;
use itertools::Itertools;
use jiff::tz::TimeZone;

use super::{
    error::{CliError, CliResult},
    screen::{
        format_local_time, join_with_hint, lang, locale, print, print_message, translate,
        translate_with_hint,
    },
};

/// The words of `--mode`.
pub const MODES: [&str; 4] = ["follow", "once", "reference", "give"];
const CELL_MAX_CHARS: usize = 120;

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
pub fn short_id(id: &(impl Text + ?Sized)) -> String {
    abbreviate_ids(&plain(id.as_text()))
}

/// Makes a text safe for a terminal, and shortens it to fit a table cell.
pub fn fit_cell(text: &str) -> String {
    truncate(&plain(text), CELL_MAX_CHARS)
}

/// Replaces what follows the first `max_chars` characters with an ellipsis.
pub fn truncate(text: &str, max_chars: usize) -> String {
    match text.char_indices().nth(max_chars) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Formats a decimal of an answer as money.
pub fn format_money(amount: &str, currency: &str) -> String {
    locale().money(parse_number(amount), currency)
}

/// Appends a question mark to a text that is a guess. An empty text stays empty.
pub fn mark_guess(text: String, is_guess: bool) -> String {
    if is_guess && !text.is_empty() {
        text + "?"
    } else {
        text
    }
}

/// Parses the value of a duration option, if it was given. An error names `option`.
pub fn parse_duration_option(option: &str, typed: Option<&str>) -> CliResult<Option<Duration>> {
    let Some(text) = typed else { return Ok(None) };
    match time_text::parse_duration(text) {
        Some(duration) => Ok(Some(duration)),
        None => Err(CliError::usage(msg!("cli-bad-duration", text, option))),
    }
}

/// Converts a typed purpose to its term.
///
/// # Errors
/// The purpose is unknown. The error suggests the nearest terms.
pub fn parse_purpose(typed: &str) -> CliResult<Purpose> {
    Purpose::parse(typed).map_err(|nearest| {
        Refusal::UnknownPurpose {
            word: typed.to_owned(),
            nearest: nearest.join(", "),
        }
        .into()
    })
}

/// Whether the selector names computed answers, such as `answer/age/over-18`.
#[must_use]
pub fn is_computed_answer(selector: &str) -> bool {
    selector
        .parse::<Selector>()
        .is_ok_and(|selector| selector.kind().is_computed())
}

/// Names whom a company's record is about. The text is empty if it is about nobody.
pub fn describe_subject(about: &impl Text) -> String {
    if about.as_text() == EVERYBODY {
        translate("about-everybody")
    } else {
        short_id(about)
    }
}

/// Describes selectors in words, such as `your city and your name`. One that has no label is shown
/// as its path.
#[must_use]
pub fn describe_selectors(selectors: &[String]) -> String {
    let names = selectors
        .iter()
        .map(|selector| describe_selector(&plain(selector)))
        .collect_vec();
    match names.as_slice() {
        [] => String::new(),
        [only] => only.clone(),
        [others @ .., last] => translate(msg!("things-and", things = others.join(", "), last)),
    }
}

/// Describes one selector in words, or else returns its path.
#[must_use]
pub fn describe_selector(selector: &str) -> String {
    if let Some(answer) = ComputedAnswer::parse(selector) {
        return answers::mention(lang(), answer);
    }
    describe_own_contact_field(selector).unwrap_or_else(|| selector.to_owned())
}

/// Formats a value for the preview of a grant. A computed answer is put into words and marked as
/// unproven.
#[must_use]
pub fn format_value_to_share(field: &FieldJson) -> String {
    match ComputedAnswer::parse(&field.path) {
        Some(answer) if field.source == SOURCE_COMPUTED => {
            let worded = answers::json_value(lang(), answer, &field.value);
            translate(msg!("answers-unproven-label", label = worded))
        }
        _ => value_text(&field.value),
    }
}

/// Describes a field of `contact/me` by its label, such as `your city`.
fn describe_own_contact_field(selector: &str) -> Option<String> {
    let Ok(Path::Field(FieldPath { record, field })) = selector.parse() else {
        return None;
    };
    if record.to_string() != "contact/me" {
        return None;
    }

    let schema = Schema::for_kind(&record.kind)?;
    // A numbered field such as `phone_2` has no label of its own, so its path is shown.
    let definition = schema
        .field(&field)
        .filter(|definition| definition.name == field)?;
    let label = lang().pick(&definition.en, &definition.fr);

    let uncapitalized = lowercase_for_sentence(label);
    Some(translate(msg!("own-thing", field = uncapitalized)))
}

/// Prints delivery statuses. Peers that have the change or will get it later are grouped. Each peer
/// from which it is withheld gets its own message with advice.
pub fn print_delivery_statuses(statuses: &[DeliveryJson]) -> CliResult {
    let message_id = |status: &DeliveryJson| Progress::from_reply(status).change_id();
    for id in GROUPED {
        let peers = statuses
            .iter()
            .filter(|status| message_id(status) == id)
            .map(|status| &*status.peer)
            .collect_vec();
        if !peers.is_empty() {
            print_message(msg!(id, peers = peers.join(", "), count = peers.len()))?;
        }
    }

    for status in statuses {
        if !GROUPED.contains(&message_id(status)) {
            print_with_hint(Progress::from_reply(status).change_message(&status.peer))?;
        }
    }
    Ok(())
}

/// Prints a message and its `try` line.
pub fn print_with_hint(message: impl Into<Message>) -> CliResult {
    print(&join_with_hint(translate_with_hint(message)))
}

/// Formats an end in local time, or says that there is none.
pub fn format_end_time(end: &impl MaybeTime) -> String {
    if end.timestamp().is_none() {
        translate("no-end")
    } else {
        format_local_time(end)
    }
}

/// The day of a time in UTC. In local time, the last second of a deadline could fall on the next
/// day.
pub fn format_utc_day(time: &impl MaybeTime) -> String {
    format_day_in(time.timestamp(), &TimeZone::UTC)
}

/// The day of a time in this zone. A missing time gives an empty text.
pub fn format_day_in(time: Option<Timestamp>, zone: &TimeZone) -> String {
    let Some(time) = time else {
        return String::new();
    };
    let date_and_time = time_text::format_local(time, lang(), zone);
    let date = date_and_time.split(' ').next().unwrap_or_default();
    date.to_owned()
}
