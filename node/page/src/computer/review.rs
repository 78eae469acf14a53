//! The screen of the review after a restore, and its news.

use allod_api::{ApproveReview, RemoveCode, RemoveKey, RemoveLogin, Request, ShowReview};
use allod_client::ClientError;
use allod_messages::Message;
use allod_protocol::{operations::review::SYSTEMS, sharing::api_keys::KeyId};
use maud::{Markup, html};

use crate::framework::{FormData, Item, PageContext, PageResult, Rank, Reader, Routes, Tab, parts::*};

const HERE: &str = "/review";

pub fn routes() -> Routes {
    Routes::new().get_post(HERE, show, approve)
}

pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let waiting = reader.call(ShowReview::new()).await?;
    let item = || Item::new(Rank::Overdue, "review-title", HERE, "review-why").lasting();
    Ok(Vec::from_iter((!waiting.is_empty()).then(item)))
}

async fn show(context: PageContext) -> PageResult {
    let waiting = context.call(ShowReview::new()).await?;
    let row = |title: Message, line: Message, id: &str| {
        html! {
            li { div.part {
                h2.name { (title) }
                p { (line) }
                (context.actions_form(HERE, html! {
                    @let action = if id == SYSTEMS { "review-page-complete" } else { "review-page-turn-on" };
                    (value_button("id", id, action))
                    @if id != SYSTEMS { button.plain name="remove" value=(id) { (say("review-page-remove")) } }
                }))
            } }
        }
    };
    let title = if waiting.is_empty() { "review-done" } else { "review-title" };
    context.screen(Tab::Today, title).show(html! {
        @if waiting.is_empty() {
            (headline(title))
            (action_to("/", "page-place-today"))
        } @else {
            (heading(title, "review-why"))
            ul.ledger {
                @if let Some(systems) = &waiting.systems {
                    @let line = msg!("review-page-systems-how", count = systems.len(), systems = all_names(systems));
                    (row("review-page-systems".into(), line, SYSTEMS))
                }
                @for key in &waiting.keys {
                    @let line = msg!("review-page-key-how", scopes = key.scopes.join(", "));
                    (row(msg!("review-page-key", name = &key.name), line, &key.key))
                }
                @for login in &waiting.logins {
                    li { div.part {
                        h2.name { (msg!("review-page-login", name = &login.name)) }
                        (paragraph("review-page-login-how"))
                        (context.actions_form(HERE, html! {
                            (value_button("id", &login.login, "review-page-turn-on"))
                            button.plain name="login" value=(login.name) { (say("review-page-remove")) }
                        }))
                    } }
                }
                @for code in &waiting.codes {
                    @let title = msg!("review-page-code", made = locale().moment(code.made.0));
                    (row(title, "review-page-code-how".into(), &code.code))
                }
            }
        }
    })
}

/// Says on the screen of the counter codes that some are off.
pub async fn codes_off(context: &PageContext) -> Markup {
    let waiting = context.try_call(ShowReview::new()).await.unwrap_or_default();
    html! { @if !waiting.codes.is_empty() { p.note { (say("review-page-codes-off")) } } }
}

async fn approve(context: PageContext, sent: FormData) -> PageResult {
    let (request, done) = match sent.some("remove") {
        Some(key) if key.starts_with(KeyId::PREFIX) => (RemoveKey::new(key).to_call().untyped(), "review-page-removed"),
        Some(code) => (RemoveCode::new(code).to_call().untyped(), "review-page-removed"),
        None if sent.has("login") => (RemoveLogin::new(sent.one("login")).to_call().untyped(), "review-page-removed"),
        None => (ApproveReview::new(sent.one("id")).to_call().untyped(), "review-page-approved"),
    };
    context.call_or_back(request, HERE).await?;
    Ok(context.done(HERE, done))
}
