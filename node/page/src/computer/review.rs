//! The screen of the review after a restore, and its news.

use allod_api::{ApproveReview, RemoveCode, RemoveKey, Request, ShowReview};
use allod_client::ClientError;
use allod_protocol::{operations::review::SYSTEMS, sharing::api_keys::KeyId};
use axum::Router;
use maud::{Markup, html};

use crate::framework::{FormData, Item, Page, PageContext, PageResult, Rank, Reader, Tab, bdi, get_post};

const HERE: &str = "/review";

pub fn routes() -> Router<Page> {
    Router::new().route(HERE, get_post(show, approve))
}

pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (waiting, locale) = (reader.call(ShowReview::new()).await?, &reader.locale);
    let item = || Item::new(Rank::Overdue, locale.say("review-title"), HERE.to_owned(), locale.say("review-why"));
    Ok(Vec::from_iter((!waiting.is_empty()).then(item)))
}

async fn show(context: PageContext) -> PageResult {
    let (waiting, locale) = (context.call(ShowReview::new()).await?, &context.locale);
    let row = |title: Markup, line: Markup, id: &str, action: &str| {
        html! {
            li { div.part {
                h2.name { (title) }
                p { (line) }
                form.actions method="post" action=(context.to(HERE)) {
                    button.second name="id" value=(id) { (locale.say(action)) }
                    @if id != SYSTEMS { button.plain name="remove" value=(id) { (locale.say("review-page-remove")) } }
                }
            } }
        }
    };
    let title = if waiting.is_empty() { "review-done" } else { "review-title" };
    let content = html! {
        div.top { h1 { (locale.say(title)) } @if !waiting.is_empty() { p.lead { (locale.say("review-why")) } } }
        @if waiting.is_empty() {
            div.actions { a.button href="/" { (locale.say("page-place-today")) } }
        } @else {
            ul.ledger {
                @if let Some(systems) = &waiting.systems {
                    @let names = locale.list(&Vec::from_iter(systems.iter().map(|name| bdi(name))));
                    @let line = locale.say(msg!("review-page-systems-how", count = systems.len(), systems = names));
                    (row(locale.say("review-page-systems"), line, SYSTEMS, "review-page-complete"))
                }
                @for key in &waiting.keys {
                    @let title = locale.say(msg!("review-page-key", name = &key.name));
                    @let line = locale.say(msg!("review-page-key-how", scopes = key.scopes.join(", ")));
                    (row(title, line, &key.key, "review-page-turn-on"))
                }
                @for code in &waiting.codes {
                    @let title = locale.say(msg!("review-page-code", made = locale.moment(code.made.0)));
                    (row(title, locale.say("review-page-code-how"), &code.code, "review-page-turn-on"))
                }
            }
        }
    };
    Ok(context.screen(Tab::Today, &locale.text(title), &content))
}

/// Says on the screen of the counter codes that some are off.
pub async fn codes_off(context: &PageContext) -> Markup {
    let waiting = context.try_call(ShowReview::new()).await.unwrap_or_default();
    html! { @if !waiting.codes.is_empty() { p.note { (context.locale.say("review-page-codes-off")) } } }
}

async fn approve(context: PageContext, sent: FormData) -> PageResult {
    let (request, done) = match sent.some("remove") {
        Some(key) if key.starts_with(KeyId::PREFIX) => (RemoveKey::new(key).to_call().untyped(), "review-page-removed"),
        Some(code) => (RemoveCode::new(code).to_call().untyped(), "review-page-removed"),
        None => (ApproveReview::new(sent.one("id")).to_call().untyped(), "review-page-approved"),
    };
    context.try_call(request).await.map_err(|error| context.refused(HERE, &error))?;
    Ok(context.done(HERE, context.locale.say(done)))
}
