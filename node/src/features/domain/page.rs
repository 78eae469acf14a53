//! What the page says about who a company is.

use allod_formats::time_text;
use allod_protocol::peer::petname::unadorned;
use axum::Router;
use maud::{Markup, html};
use serde::Deserialize;
use serde_json::{Value, json};

use super::routes::LostDomainJson;
use crate::{
    client::{ClientError, Url},
    features::peers::domain::DomainJson,
    page::{Guest, Item, Page, Rank, Reader, Shown, Speech, Trouble, company_path, go, items, post, text},
};

pub fn routes() -> Router<Page> {
    Router::new().route("/companies/{peer}/check", post(check))
}

/// What a peer calls itself, and what was checked. It belongs on every screen on which a person decides about that peer.
pub fn identity(speech: &Speech, peer: &Value) -> Markup {
    let name = unadorned(text(&peer["calls_itself"]));
    match DomainJson::deserialize(&peer["domain"]).ok().and_then(|domain| sentence(speech, &domain)) {
        Some(checked) => html! { (speech.say("page-domain-name", [("name", (&name).into())])) " " (checked) },
        None => speech.say("page-calls-itself", [("name", (&name).into())]),
    }
}

fn sentence(speech: &Speech, domain: &DomainJson) -> Option<Markup> {
    let checked = domain.checked.as_deref().and_then(time_text::parse_rfc3339);
    let day = checked.map(|at| speech.date(at)).unwrap_or_default();
    let id = domain.message(day == speech.date(time_text::now()))?;
    let said = speech.say(id, [("site", html! { b { (domain.site()) } }.into()), ("day", day.into())]);
    Some(html! { span.late[matches!(domain.state.as_str(), "denied" | "gone")] { (said) } })
}

/// A peer, once the first check of its domain has ended.
pub async fn checked(guest: &Guest, name: &str) -> Result<Value, Trouble> {
    let url = Url::new("/v1/peers").part(name);
    let peer = guest.get(&url).await?;
    if peer["domain"]["state"] == "checking" { guest.post(&url.word("check"), json!({})).await } else { Ok(peer) }
}

async fn check(guest: Guest, name: String) -> Shown {
    guest.post(&Url::new("/v1/peers").part(&name).word("check"), json!({})).await?;
    Ok(go(&company_path(&name)))
}

/// Tells of each company whose proof is gone.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (lost, speech) = (reader.get(&Url::new("/v1/domain/lost")).await?, &reader.speech);
    let item = |LostDomainJson { peer, domain }| {
        let path = company_path(&peer);
        let again = html! {
            form method="post" action=(reader.to(&format!("{path}/check"))) { button.second { (speech.word("page-domain-again")) } }
        };
        let title = speech.about("page-domain-lost", &peer);
        Item::new(Rank::Waits, title, path, sentence(speech, &domain).unwrap_or_default())
            .actions(again)
            .notice(speech.text("page-domain-lost", [("peer", (&peer).into())]), speech.text("page-domain-notice", []))
    };
    Ok(items(&lost).iter().flat_map(LostDomainJson::deserialize).map(item).collect())
}
