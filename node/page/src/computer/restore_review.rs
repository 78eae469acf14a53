//! The screen of the review after a restore, and its news.

use allod_api::{
    ApproveReview, CustomersBackJson, RemoveCode, RemoveKey, RemoveLogin, Request, ShowDomain,
    ShowReview,
};
use allod_client::ClientError;
use allod_messages::Message;
use allod_protocol::{
    operations::review::{ALL, GIFTS, SYSTEMS},
    sharing::{api_keys::KeyId, systems::MIRROR},
};
use maud::{Markup, html};

use crate::framework::{
    FormData, NewsContext, NewsItem, PageContext, PageResult, Rank, Routes, Tab, parts::*,
};

const HERE: &str = "/review";
const SITE: &str = "/shop/domain";

pub fn routes() -> Routes {
    Routes::new().get_post(HERE, show, approve)
}

pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let waiting = reader.call(ShowReview::new()).await?;
    let mut items = Vec::new();
    if !waiting.is_empty() {
        items.push(
            NewsItem::new(Rank::Overdue, "review-title", HERE, "review-why").without_done_button(),
        );
    }
    let Some(customers) = waiting.customers.filter(|customers| customers.away > 0) else {
        return Ok(items);
    };

    let key = NewKey::of(reader).await?;
    if key == NewKey::Unpublished {
        items.push(
            NewsItem::new(Rank::Overdue, "review-publish", SITE, "review-publish-why")
                .without_done_button(),
        );
    }

    // Some customers never come back, so the owner can hide this until the next restore.
    let count = NewsItem::new(Rank::Waits, count_of(&customers), HERE, key.outlook());
    items.push(count.cause(customers.restored.0.as_millis()));
    Ok(items)
}

/// Where the key stands that ends the customers' pause.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NewKey {
    /// The company has no web site, or the restore is long past.
    Absent,
    Unpublished,
    Published,
}

impl NewKey {
    async fn of(reader: &NewsContext) -> Result<Self, ClientError> {
        let key = match reader.call(ShowDomain::new().unchecked(true)).await {
            Err(ClientError::Rejected(error)) if error.id == "domain-none" => None,
            other => other?.restore,
        };
        Ok(key.map_or(Self::Absent, |key| {
            if key.is_published {
                Self::Published
            } else {
                Self::Unpublished
            }
        }))
    }

    /// When the other customers will be back.
    fn outlook(self) -> &'static str {
        if self == Self::Published {
            "review-back-soon"
        } else {
            "review-back-later"
        }
    }
}

fn count_of(customers: &CustomersBackJson) -> Message {
    msg!(
        "review-page-back",
        back = customers.back,
        count = customers.back + customers.away
    )
}

/// How many customers are back, and what brings back the others.
fn progress(customers: &CustomersBackJson, key: NewKey) -> Markup {
    html! {
        section.part {
            h2 { (count_of(customers)) }
            @if customers.away > 0 {
                (paragraph(key.outlook()))
                @if key == NewKey::Unpublished { (link_line(SITE, "review-publish")) }
                (paragraph("review-phones"))
                (muted_paragraph("review-back-by-hand"))
            }
        }
    }
}

async fn show(context: PageContext) -> PageResult {
    let waiting = context.call(ShowReview::new()).await?;
    let key = NewKey::of(&NewsContext::for_screen(&context))
        .await
        .map_err(|error| context.error_screen(&error))?;
    let row = |title: Message, line: Message, id: &str| {
        html! {
            li { div.part {
                h2.name { (title) }
                p { (line) }
                (context.actions_form(HERE, html! {
                    @let action = if id == SYSTEMS { "review-page-complete" } else { "review-page-turn-on" };
                    (value_button("id", id, action))
                    @if ![SYSTEMS, MIRROR, GIFTS].contains(&id) {
                        button.plain name="remove" value=(id) { (say("review-page-remove")) }
                    }
                }))
            } }
        }
    };

    let title = if waiting.is_empty() {
        "review-done"
    } else {
        "review-title"
    };
    context.screen(Tab::Today, title).show(html! {
        @if waiting.is_empty() {
            (headline(title))
            (action_row_to("/", "page-place-today"))
        } @else {
            (heading(title, "review-why"))
            (untitled_note("review-erasures"))
            ul.ledger {
                @if let Some(systems) = &waiting.systems {
                    @let line = msg!("review-page-systems-how", count = systems.len(), systems = join_all_names(systems));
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
                @if waiting.mirror { (row("review-page-mirror".into(), "review-page-mirror-how".into(), MIRROR)) }
                @if waiting.gifts { (row("review-page-gifts".into(), "review-page-gifts-how".into(), GIFTS)) }
            }
            div.part {
                (paragraph("review-page-all-how"))
                (context.actions_form(HERE, value_button("id", ALL, "review-page-all")))
            }
        }
        @if let Some(customers) = &waiting.customers { (progress(customers, key)) }
    })
}

/// Says on the screen of the counter codes that some are off.
pub async fn codes_off(context: &PageContext) -> Markup {
    let waiting = context
        .try_call(ShowReview::new())
        .await
        .unwrap_or_default();
    html! { @if !waiting.codes.is_empty() { p.note { (say("review-page-codes-off")) } } }
}

async fn approve(context: PageContext, sent: FormData) -> PageResult {
    let (request, done) = match sent.non_empty("remove") {
        Some(key) if key.starts_with(KeyId::PREFIX) => (
            RemoveKey::new(key).to_call().untyped(),
            "review-page-removed",
        ),
        Some(code) => (
            RemoveCode::new(code).to_call().untyped(),
            "review-page-removed",
        ),
        None if sent.has("login") => (
            RemoveLogin::new(sent.value("login")).to_call().untyped(),
            "review-page-removed",
        ),
        None => (
            ApproveReview::new(sent.value("id")).to_call().untyped(),
            "review-page-approved",
        ),
    };
    context.call_or_redirect(request, HERE).await?;
    Ok(context.redirect_with_success(HERE, done))
}
