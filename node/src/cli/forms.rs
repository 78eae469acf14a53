//! How the things of the JSON answers read: a value, a list of selectors, who was told, a peer's own name and what it is worth.

use std::time::Duration;

use allod_formats::{
    time_text,
    time_text::{Meaning, now},
};
use allod_protocol::{
    model::{
        id::abridged,
        path::{FieldPath, Path},
        purpose::Purpose,
        refusal::Refusal,
        schema::Schema,
        value::Type,
    },
    peer::petname::EVERYBODY,
};
use jiff::tz::TimeZone;
use serde_json::Value;

use super::{
    Session,
    error::{CliError, Done},
    screen::Screen,
};
pub use crate::api::json::value_text as value;
use crate::{
    api::{json::Text, reply::ToldJson},
    messages::{Facts, Lang, plain},
    typed,
};

/// The words of `--mode`.
pub const MODES: [&str; 4] = ["follow", "once", "reference", "give"];
/// Letters of a value that a table shows.
const CELL_MAX_LETTERS: usize = 120;

/// A text of JSON; empty for none.
#[must_use]
pub fn text(value: &impl Text) -> String {
    plain(value.as_text())
}

/// Texts of a JSON list, with commas.
#[must_use]
pub fn texts(list: &[String]) -> String {
    let texts: Vec<String> = list.iter().map(text).collect();
    texts.join(", ")
}

/// Whom a company's record is about; empty for nobody.
pub fn about(screen: &Screen, about: &impl Text) -> String {
    if about.as_text() == EVERYBODY { screen.word("about-everybody") } else { short(about) }
}

/// What is lent, as the reader says it: `your city and your name`. What has no such words is named by its path.
#[must_use]
pub fn things(screen: &Screen, selectors: &[String]) -> String {
    let mut things: Vec<String> = selectors.iter().map(|selector| thing(screen, &text(selector))).collect();
    match (things.pop(), things.is_empty()) {
        (Some(last), false) => {
            screen.text("things-and", &Facts::none().text("things", things.join(", ")).text("last", last))
        }
        (last, _) => last.unwrap_or_default(),
    }
}

/// One of them.
#[must_use]
pub fn thing(screen: &Screen, selector: &str) -> String {
    own_field(screen, selector).unwrap_or_else(|| selector.to_owned())
}

fn own_field(screen: &Screen, selector: &str) -> Option<String> {
    let Ok(Path::Field(FieldPath { record, field })) = selector.parse() else { return None };
    let schema = Schema::of(&record.kind).filter(|_| record.to_string() == "contact/me")?;
    // A numbered field such as `phone_2` has no label of its own, so its path is shown.
    let line = schema.field(&field).filter(|line| line.name == field)?;
    let name = if screen.lang() == Lang::French { &line.fr } else { &line.en };
    let mut letters = name.chars();
    let name: String = letters.next()?.to_lowercase().chain(letters).collect();
    Some(screen.text("own-thing", &Facts::none().text("field", name)))
}

/// One sentence for those who have it, one for those who get it when they are back, and one for each that does not get it, with what to do.
pub fn say_told(screen: &Screen, told: &[ToldJson]) -> Done {
    let because = |told: &ToldJson| told.because.as_deref().unwrap_or("offline").to_owned();
    let delivered = |told: &&ToldJson| told.state == "delivered";
    let those = |id: &str, peers: Vec<String>| match peers.len() {
        0 => Ok(()),
        count => screen.say(id, &Facts::none().text("peers", peers.join(", ")).number("count", count as u64)),
    };
    let named = |told: &ToldJson| text(&told.peer);
    those("told-delivered", told.iter().filter(delivered).map(named).collect())?;
    for (reason, id) in [("unanswered", "told-unanswered"), ("offline", "told-offline")] {
        let waits = told.iter().filter(|told| !delivered(told) && because(told) == reason);
        those(id, waits.map(named).collect())?;
    }
    for told in told.iter().filter(|told| !delivered(told)) {
        let id = format!("told-{}", because(told).replace('_', "-"));
        if WITHHELD.contains(&&*id) {
            say_with_try(screen, &id, &Facts::none().text("peer", named(told)))?;
        }
    }
    Ok(())
}

/// Why a peer does not get something before a person does something about it.
const WITHHELD: [&str; 5] = ["told-suspended", "told-paused", "told-contested", "told-older-copy", "told-forked"];

/// Prints a message and its `try` line.
pub fn say_with_try(screen: &Screen, id: &str, facts: &Facts) -> Done {
    let (what, attempt) = screen.two_lines(id, facts);
    screen.print(&format!("{what}\n{}{attempt}", screen.word("label-try")))
}

/// Until when, or that there is no end.
pub fn until(screen: &Screen, end: &impl Text) -> String {
    if end.as_text().is_empty() { screen.word("no-end") } else { screen.time(end) }
}

/// A request without the options that were not given, which an older node may not know.
pub fn without_nulls(mut request: Value) -> Value {
    request.as_object_mut().into_iter().for_each(|members| members.retain(|_, value| !value.is_null()));
    request
}

/// The beginning of an id, as people see it.
pub fn short(id: &(impl Text + ?Sized)) -> String {
    abridged(&plain(id.as_text()))
}

/// As much of a text as the cell of a table shows.
pub fn cell(text: String) -> String {
    text.char_indices().nth(CELL_MAX_LETTERS).map(|(end, _)| format!("{}…", &text[..end])).unwrap_or(text)
}

/// The day of a time in UTC. In local time, the last second of a deadline could fall on the next day.
pub fn day(screen: &Screen, time: &impl Text) -> String {
    let shown = time_text::parse_rfc3339(time.as_text()).map(|at| time_text::show(at, screen.lang(), &TimeZone::UTC));
    shown.unwrap_or_default().split(' ').next().unwrap_or_default().to_owned()
}

/// A typed time as the API takes it.
pub fn time(session: &Session, option: &str, typed: Option<&str>, meaning: Meaning) -> Done<Option<String>> {
    let read = |typed: &str| {
        let day = typed::written(Type::Date, typed, session.screen.lang());
        time_text::parse_time(day.as_deref().unwrap_or(typed), meaning, now(), session.screen.zone())
            .map(time_text::rfc3339)
            .ok_or_else(|| CliError::usage("cli-bad-time", Facts::none().text("text", typed).text("option", option)))
    };
    typed.map(read).transpose()
}

/// The end that was typed for what is lent or asked.
///
/// # Errors
/// Wrong usage: it is no time, or over.
pub fn end(session: &Session, typed: Option<&str>) -> Done<Option<String>> {
    let end = time(session, "--until", typed, Meaning::Until)?;
    let is_over = |end: &String| time_text::parse_rfc3339(end).is_some_and(|end| end <= now());
    if end.as_ref().is_some_and(is_over) { Err(Refusal::BadEnd {}.into()) } else { Ok(end) }
}

/// A typed duration.
pub fn duration(option: &str, typed: Option<&str>) -> Done<Option<Duration>> {
    let read = |typed: &str| {
        time_text::parse_duration(typed).ok_or_else(|| {
            CliError::usage("cli-bad-duration", Facts::none().text("text", typed).text("option", option))
        })
    };
    typed.map(read).transpose()
}

/// A typed purpose as its term.
///
/// # Errors
/// Wrong usage, with the nearest terms.
pub fn purpose(typed: &str) -> Done<String> {
    Purpose::parse(typed)
        .map(|purpose| purpose.as_str().to_owned())
        .map_err(|nearest| Refusal::UnknownPurpose { word: typed.to_owned(), nearest: nearest.join(", ") }.into())
}
