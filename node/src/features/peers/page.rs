//! Notes and actions on the page for doubts about who restored a backup.

use axum::Router;
use maud::{Markup, html};
use serde_json::json;

use super::doubts::{BACKUP_WAITS, PAUSED};
use crate::{
    api::json::{DoubtJson, PeerJson},
    client::Url,
    page::{Field, Locale, Page, PageContext, Shown, Trouble, company_path, post},
};

pub fn routes() -> Router<Page> {
    Router::new().route("/companies/{peer}/accept-backup", post(accept_backup))
}

/// The sentence of a company's first doubt, for lists.
pub fn first(locale: &Locale, peer: &PeerJson) -> Option<Markup> {
    peer.doubts.first().map(|doubt| sentence(locale, &peer.peer, doubt))
}

fn sentence(locale: &Locale, name: &str, doubt: &DoubtJson) -> Markup {
    let at = locale.day(&doubt.at);
    locale.say(&format!("page-{}", doubt.id), [("peer", name.into()), ("at", at.into())])
}

/// A note for each doubt, with what the person can do about it.
pub fn notes(context: &PageContext, peer: &PeerJson) -> Markup {
    let (locale, name) = (&context.locale, &peer.peer);
    let path = |action: &str| format!("{}/{action}", company_path(name));
    let yes = |action: &str| {
        html! {
            form.actions method="post" action=(context.to(&path(action))) {
                button.second { span { (locale.about("page-doubt-yes", name)) } }
            }
        }
    };
    html! {
        @for doubt in &peer.doubts {
            div.note {
                p { (sentence(locale, name, doubt)) }
                @match doubt.id.as_str() {
                    PAUSED => { (yes("resume")) }
                    BACKUP_WAITS => { (yes("accept-backup")) }
                    "doubt-we-are-paused" | "doubt-we-are-connected" | "doubt-we-need-a-yes" => {}
                    _ => { p { a href=(path("end")) { (locale.word("page-doubt-end")) } } }
                }
            }
        }
    }
}

/// Renders the notes of the first few doubted companies for Today.
pub async fn of_all(context: &PageContext) -> Result<Markup, Trouble> {
    const SHOWN: usize = 3;
    let overview = context.overview().await?;
    let doubted = overview.companies.iter().filter(|(_, company)| company.is_doubted);
    let names: Vec<&str> = doubted.map(|(name, _)| name.as_str()).take(SHOWN).collect();
    let peers = views(context, &names).await?;
    Ok(html! { @for peer in &peers { (notes(context, peer)) } })
}

async fn accept_backup(context: PageContext, name: String) -> Shown {
    context.post(&Url::new("/v1/peers").part(&name).word("accept-backup"), json!({})).await?;
    Ok(context.done(&company_path(&name), context.locale.about("page-doubt-accepted", &name)))
}

/// Fetches the current state of these peers.
pub async fn views(context: &PageContext, names: &[&str]) -> Result<Vec<PeerJson>, Trouble> {
    /// Concurrent requests are limited, because the control socket has other callers too.
    const AT_ONCE: usize = 10;
    let mut views = Vec::new();
    for some in names.chunks(AT_ONCE) {
        let urls: Vec<Url> = some.iter().map(|name| Url::new("/v1/peers").part(name)).collect();
        views.extend(futures::future::try_join_all(urls.iter().map(|url| context.get::<PeerJson>(url))).await?);
    }
    Ok(views)
}

/// The field for a peer's name. On a company's node it never starts with a name that the peer chose.
pub fn name_field(locale: &Locale, peer: &PeerJson) -> Markup {
    let label = locale.word("page-company-call");
    html! {
        @if let Some(account) = &peer.account {
            p { (locale.say("page-company-account", [("account", account.into())])) }
        }
        @if peer.self_named {
            (Field::text("chosen", html! { (label) " " span.hint { (locale.word("page-company-self-named")) } }, ""))
        } @else {
            (Field::text("name", label, &peer.peer))
        }
    }
}
