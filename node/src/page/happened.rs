//! What happened: the logs that both sides keep, told in sentences.

use axum::{Router, extract::Query, response::Response, routing::get};
use maud::{Markup, html};
use serde::Deserialize;
use serde_json::Value;

use super::{
    Page,
    door::Guest,
    frame::{self, Room, Shown, Trouble},
    json::{number, text, texts, time},
    speech::{Speech, bdi, marked},
    things,
};
use crate::{client::Url, time_text};

/// Entries that a page looks at, most of which say nothing to a person.
const ENTRIES_MAX: usize = 5_000;
/// Days that the list of all goes back at first.
const DAYS: u64 = 31;

pub fn routes() -> Router<Page> {
    Router::new().route("/happened", get(all))
}

/// One thing that happened.
pub struct Event {
    pub at: String,
    pub when: String,
    pub said: Markup,
}

/// The newest things that happened in so many days, newest first.
///
/// # Errors
/// The page that says what went wrong.
pub async fn of_late(guest: &Guest, peer: Option<&str>, days: u64, most: usize) -> Result<Vec<Event>, Trouble> {
    let since = time_text::now().before(std::time::Duration::from_secs(days * 86_400));
    let url = Url::new("/v1/log").with("since", &time_text::rfc3339(since)).with_some("peer", peer);
    let entries = guest.all(&url, ENTRIES_MAX).await?;
    let told = entries.iter().rev().filter_map(|entry| Some((entry, tell(&guest.speech, entry)?)));
    Ok(told.take(most).map(|(entry, said)| event(&guest.speech, entry, said)).collect())
}

fn event(speech: &Speech, entry: &Value, said: Markup) -> Event {
    let when = time(&entry["at"]).map(|at| speech.moment(at)).unwrap_or_default();
    Event { at: text(&entry["at"]).to_owned(), when, said }
}

/// An entry as a sentence; nothing for what only machines say to each other.
fn tell(speech: &Speech, entry: &Value) -> Option<Markup> {
    let ours = entry["direction"] == "sent";
    let id = match (text(&entry["summary_of"]["id"]), ours) {
        ("log-used", false) => "page-happened-used",
        ("log-read", false) => "page-happened-read",
        ("log-granted", true) => "page-happened-lent",
        ("log-granted", false) => "page-happened-lent-you",
        ("log-revoked", true) => "page-happened-taken-back",
        ("log-revoked", false) => "page-happened-took-back",
        ("log-purged", false) => "page-happened-dropped",
        ("log-asked", false) => "page-happened-asked",
        ("log-declined", true) => "page-happened-said-no",
        ("log-declined", false) => "page-happened-refused",
        ("log-withdrawn", false) => "page-happened-withdrew",
        ("log-too-old", false) => "page-happened-too-old",
        ("log-too-old", true) => "page-happened-too-new",
        ("log-dropped", false) => "page-happened-ignored",
        ("log-breach", false) => "page-happened-breach",
        ("log-paired", false) => "page-happened-connected",
        ("log-closed", true) => "page-happened-ended",
        ("log-closed", false) => "page-happened-ended-there",
        _ => return None,
    };
    let facts = &entry["summary_of"]["facts"];
    let selectors = match texts(&entry["selectors"]) {
        none if none.is_empty() => text(&facts["selectors"]).split(", ").filter(|text| !text.is_empty()).collect(),
        some => some,
    };
    let is_held = matches!(id, "page-happened-used" | "page-happened-read" | "page-happened-lent");
    let things = if is_held { mention(speech, &selectors) } else { mention_own(speech, &selectors) };
    let purpose = format!("page-for-{}", text(&facts["purpose"]));
    let purpose = if speech.has(&purpose) { speech.text(&purpose, []) } else { String::new() };
    let count = number(&facts["count"]).max(1);
    let peer = bdi(text(&entry["peer"]));
    Some(speech.say(
        id,
        [
            ("peer", peer.into()),
            ("things", things.into()),
            ("purpose", purpose.into()),
            ("count", count.into()),
            ("text", bdi(text(&facts["text"])).into()),
        ],
    ))
}

/// "your address and your name", marked: a company has them.
#[must_use]
pub fn mention(speech: &Speech, selectors: &[&str]) -> Markup {
    let named: Vec<Markup> = named(speech, selectors).into_iter().map(marked).collect();
    speech.list(&named)
}

/// The same, where no company has them.
#[must_use]
pub fn mention_own(speech: &Speech, selectors: &[&str]) -> Markup {
    let named: Vec<Markup> = named(speech, selectors).into_iter().map(|name| html! { (name) }).collect();
    speech.list(&named)
}

fn named(speech: &Speech, selectors: &[&str]) -> Vec<String> {
    let things = things::gather(speech, selectors.iter().map(|selector| (*selector, None)));
    let own = |thing: &things::Thing| thing.selectors.iter().all(|selector| selector.starts_with(things::ME));
    things
        .iter()
        .map(|thing| if own(thing) { things::yours(speech, &thing.label) } else { thing.label.clone() })
        .collect()
}

/// The list of what happened.
#[must_use]
pub fn list(events: &[Event]) -> Markup {
    html! {
        ul.happened {
            @for event in events { li { time datetime=(event.at) { (event.when) } p { (event.said) } } }
        }
    }
}

#[derive(Deserialize)]
struct Asked {
    #[serde(default)]
    peer: String,
    days: Option<u64>,
}

async fn all(guest: Guest, Query(asked): Query<Asked>) -> Shown {
    let peer = Some(asked.peer.as_str()).filter(|peer| !peer.is_empty());
    let days = asked.days.unwrap_or(DAYS).clamp(1, 36_500);
    let events = of_late(&guest, peer, days, ENTRIES_MAX).await?;
    let verified = guest.get(&Url::new("/v1/verify").with_some("peer", peer)).await?;
    Ok(show(&guest, peer, days, &events, verified["ok"] == true))
}

fn show(guest: &Guest, peer: Option<&str>, days: u64, events: &[Event], whole: bool) -> Response {
    let speech = &guest.speech;
    let further = Url::new("/happened").with("days", &(days * 12).to_string()).with_some("peer", peer);
    let content = html! {
        (peer.map_or_else(|| frame::back("/", speech.word("page-place-today")), |peer| frame::back(&frame::company_path(peer), bdi(peer))))
        div.top {
            h1 { (speech.word("page-happened-title")) }
            p.lead { (speech.word(if whole { "page-happened-whole" } else { "page-happened-gaps" })) }
        }
        @if events.is_empty() { p { (speech.word("page-happened-nothing")) } }
        (list(events))
        p { a href=(further.as_str()) { (speech.word("page-happened-before")) } }
    };
    guest.screen(Room::Today, &speech.text("page-happened-title", []), &content)
}
