//! What was taken back from a peer that has not heard of it: its JSON, and what the page says.

use std::time::Duration;

use allod_formats::time_text::{self, parse_rfc3339};
use allod_protocol::step::command::Untold;
use maud::{Markup, html};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{
        json::{PeerJson, UntoldJson},
        known_time, time,
    },
    client::{ClientError, Url},
    page::{Item, LINES, Locale, Rank, Reader, company_path, mention, mention_own},
};

/// How long Today keeps showing it after the peer's time to read has run out.
const SHOWN_AFTER: Duration = Duration::from_secs(30 * 86_400);

/// A peer that has not heard that something was taken back.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct UntoldPeerJson {
    pub peer: String,
    pub untold: UntoldJson,
}

impl From<Untold> for UntoldJson {
    fn from(untold: Untold) -> Self {
        Self {
            selectors: untold.selectors.iter().map(ToString::to_string).collect(),
            since: known_time(untold.since),
            readable_until: time(untold.readable_until),
        }
    }
}

/// Returns the message variant for how long a copy can be read: `until` a time, `over`, or `open` without an end.
pub fn reading(until: Option<&str>) -> &'static str {
    match until.and_then(parse_rfc3339) {
        Some(until) if until <= time_text::now() => "over",
        Some(_) => "until",
        None => "open",
    }
}

impl UntoldJson {
    fn is_over(&self) -> bool {
        reading(self.readable_until.as_deref()) == "over"
    }

    fn title(&self, locale: &Locale, peer: &str) -> Markup {
        let selectors: Vec<&str> = self.selectors.iter().map(String::as_str).collect();
        let things = if self.is_over() { mention_own(locale, &selectors) } else { mention(locale, &selectors) };
        locale.say("page-untold-title", [("peer", peer.into()), ("things", things.into())])
    }

    fn line(&self, locale: &Locale, peer: &str) -> Markup {
        let until = self.readable_until.as_deref();
        let parts = [
            ("peer", peer.into()),
            ("since", parse_rfc3339(&self.since).map(|at| locale.since(at)).unwrap_or_default().into()),
            ("reading", reading(until).to_owned().into()),
            ("until", locale.until(until.and_then(parse_rfc3339)).into()),
        ];
        locale.say("page-untold-line", parts)
    }
}

/// The screen that looks for a peer at the addresses of a new code.
#[must_use]
pub fn moved_path(peer: &str) -> String {
    Url::new("/connect").with("moved", peer).as_str().to_owned()
}

/// Renders the sentence for lists, if a revocation has not reached the peer.
pub fn short(locale: &Locale, peer: &PeerJson) -> Option<Markup> {
    Some(html! { b { (peer.untold.as_ref()?.title(locale, &peer.peer)) } })
}

/// Renders the note for a company's page, if a revocation has not reached it.
pub fn note(locale: &Locale, peer: &PeerJson) -> Option<Markup> {
    let (name, untold) = (&peer.peer, peer.untold.as_ref()?);
    Some(html! {
        div.note #untold {
            p { b { (untold.title(locale, name)) } }
            p { (untold.line(locale, name)) }
            p { (locale.about("page-untold-do", name)) }
            p { a href=(moved_path(name)) { (locale.about("page-relocated-link", name)) } }
        }
    })
}

/// Returns a news item for each peer that a revocation has not reached.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (all, locale, now) = (reader.items(&Url::new("/v1/untold")).await?, &reader.locale, time_text::now());
    let is_news = |one: &UntoldPeerJson| {
        one.untold.readable_until.as_deref().and_then(parse_rfc3339).is_none_or(|until| now < until.after(SHOWN_AFTER))
    };
    let item = |UntoldPeerJson { peer, untold }| {
        let rank = if untold.is_over() { Rank::Ends } else { Rank::Overdue };
        let what_to_do = html! { a href={ (company_path(&peer)) "#untold" } { (locale.word("page-untold-what")) } };
        let notice = locale.text("page-untold-notice", [("peer", (&peer).into())]);
        Item::new(rank, untold.title(locale, &peer), company_path(&peer), untold.line(locale, &peer))
            .actions(what_to_do)
            .notice(notice, locale.text("page-untold-notice-then", []))
    };
    Ok(all.into_iter().filter(is_news).take(LINES).map(item).collect())
}
