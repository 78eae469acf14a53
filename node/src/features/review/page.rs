//! The screen of the review after a restore, and its news.

use allod_protocol::{operations::review::SYSTEMS, sharing::api_keys::KeyId};
use axum::Router;
use hyper::Method;
use maud::{Markup, html};
use serde_json::json;

use super::routes::ReviewJson;
use crate::{
    client::{ANSWER_DEADLINE, Body, ClientError, Url},
    page::{Item, Page, PageContext, Rank, Reader, Sent, Shown, Tab, bdi, get_post, time},
};

const HERE: &str = "/review";

pub fn routes() -> Router<Page> {
    Router::new().route(HERE, get_post(show, approve))
}

pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (waiting, locale) = (reader.get::<ReviewJson>(&Url::new("/v1/review")).await?, &reader.locale);
    let item = || Item::new(Rank::Overdue, locale.word("review-title"), HERE.to_owned(), locale.word("review-why"));
    Ok(Vec::from_iter((!waiting.is_empty()).then(item)))
}

async fn show(context: PageContext) -> Shown {
    let (waiting, locale) = (context.get::<ReviewJson>(&Url::new("/v1/review")).await?, &context.locale);
    let row = |title: Markup, line: Markup, id: &str, action: &str| {
        html! {
            li { div.part {
                h2.name { (title) }
                p { (line) }
                form.actions method="post" action=(context.to(HERE)) {
                    button.second name="id" value=(id) { (locale.word(action)) }
                    @if id != SYSTEMS { button.plain name="remove" value=(id) { (locale.word("review-page-remove")) } }
                }
            } }
        }
    };
    let title = if waiting.is_empty() { "review-done" } else { "review-title" };
    let content = html! {
        div.top { h1 { (locale.word(title)) } @if !waiting.is_empty() { p.lead { (locale.word("review-why")) } } }
        @if waiting.is_empty() {
            div.actions { a.button href="/" { (locale.word("page-place-today")) } }
        } @else {
            ul.ledger {
                @if let Some(systems) = &waiting.systems {
                    @let names = locale.list(&Vec::from_iter(systems.iter().map(|name| bdi(name))));
                    @let facts = [("count", systems.len().into()), ("systems", names.into())];
                    @let line = locale.say("review-page-systems-how", facts);
                    (row(locale.word("review-page-systems"), line, SYSTEMS, "review-page-complete"))
                }
                @for key in &waiting.keys {
                    @let title = locale.say("review-page-key", [("name", (&key.name).into())]);
                    @let line = locale.say("review-page-key-how", [("scopes", key.scopes.join(", ").into())]);
                    (row(title, line, &key.key, "review-page-turn-on"))
                }
                @for code in &waiting.codes {
                    @let made = locale.moment(time(&code.made).unwrap_or_default());
                    @let title = locale.say("review-page-code", [("made", made.into())]);
                    (row(title, locale.word("review-page-code-how"), &code.code, "review-page-turn-on"))
                }
            }
        }
    };
    Ok(context.screen(Tab::Today, &locale.text(title, []), &content))
}

/// Says on the screen of the counter codes that some are off.
pub async fn codes_off(context: &PageContext) -> Markup {
    let waiting = context.try_get::<ReviewJson>(&Url::new("/v1/review")).await.unwrap_or_default();
    html! { @if !waiting.codes.is_empty() { p.note { (context.locale.word("review-page-codes-off")) } } }
}

async fn approve(context: PageContext, sent: Sent) -> Shown {
    if let Some(id) = sent.some("remove") {
        let (method, url) = match id.starts_with(KeyId::PREFIX) {
            true => (Method::POST, Url::new("/v1/keys").part(id).word("remove")),
            false => (Method::DELETE, Url::new("/v1/codes").part(id)),
        };
        let removed = context.page.client().call(method, &url, Body::None, ANSWER_DEADLINE).await;
        removed.map_err(|error| context.refused(HERE, &error))?;
        return Ok(context.done(HERE, context.locale.word("review-page-removed")));
    }
    let url = Url::new("/v1/review").part(sent.one("id")).word("approve");
    context.try_post(&url, json!({})).await.map_err(|error| context.refused(HERE, &error))?;
    Ok(context.done(HERE, context.locale.word("review-page-approved")))
}
