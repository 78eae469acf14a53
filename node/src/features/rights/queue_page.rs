//! Screens on which a company sees its customers' requests and answers them.

use allod_formats::time_text;
use axum::Router;
use maud::{Markup, html};
use serde_json::{Value, json};

use super::{
    json::RequestJson,
    outcome::RightPreviewJson,
    outcome_page::{outcome, systems, tallies},
    right::RightWord,
    shown::last_day,
};
use crate::{
    client::{ClientError, Url},
    page::{
        Choice, Field, Item, Locale, NEAR, Page, PageContext, Rank, Reader, Sent, Shown, Tab, Trouble, back, bdi, get,
        go, post,
        things::{self, kind_label},
    },
};

const QUEUE: &str = "/requests/received";
/// The most requests that the queue loads. The open ones come first.
const LISTED_MAX: usize = 10_000;

pub fn routes() -> Router<Page> {
    Router::new().route(QUEUE, get(queue)).route("/requests/{id}/reply", post(reply))
}

async fn received(context: &PageContext) -> Result<Vec<RequestJson>, Trouble> {
    context.all(&Url::new("/v1/rights").with("direction", "in"), LISTED_MAX).await
}

fn title(locale: &Locale, requests: &[RequestJson]) -> Markup {
    locale.say("page-queue-title", [("count", requests.iter().filter(|one| one.next.is_some()).count().into())])
}

/// Renders a link to the queue, if a customer has ever made a request.
pub async fn link(context: &PageContext) -> Result<Markup, Trouble> {
    let requests = received(context).await?;
    Ok(html! { @if !requests.is_empty() { p.lead { a href=(QUEUE) { (title(&context.locale, &requests)) } } } })
}

/// Returns news items for the most urgent incoming request, and for the answers received in the last days.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (locale, listed) = (&reader.locale, reader.all::<RequestJson>(&Url::new("/v1/rights")).await?);
    let (ours, theirs): (Vec<_>, Vec<_>) = listed.into_iter().partition(|one| one.direction == "out");
    let urgent = theirs.iter().filter(|one| one.next.is_some()).min_by_key(|one| &one.due).map(|one| {
        let rank = if one.state == "overdue" { Rank::Overdue } else { Rank::Due };
        Item::new(rank, title(locale, &theirs), QUEUE.to_owned(), standing(locale, one))
    });
    let is_new = |one: &&RequestJson| {
        let at = one.answer.as_ref().and_then(|answer| time_text::parse_rfc3339(&answer.at));
        // Only an answer over Allod has a date for its proof. One by post was filed by the person.
        one.outcome.proof_until.is_some()
            && one.state != "withdrawn"
            && at.is_some_and(|at| time_text::now().since(at) < NEAR)
    };
    let answers = ours.iter().filter(is_new).map(|one| {
        let (id, right, peer) =
            (format!("page-request-is-{}", one.state), one.right.message("right"), || [("peer", (&one.who).into())]);
        Item::new(Rank::Waits, locale.say(&id, peer()), format!("/requests/{}", one.request), locale.word(&right))
            .notice(locale.text(&id, peer()), locale.text(&right, []))
    });
    Ok(urgent.into_iter().chain(answers).collect())
}

fn standing(locale: &Locale, request: &RequestJson) -> Markup {
    let state = if request.state == "extended" { "waiting" } else { &request.state };
    let parts = [("peer", (&request.who).into()), ("day", last_day(locale, request).into())];
    locale.say(&format!("page-queue-is-{state}"), parts)
}

async fn queue(context: PageContext) -> Shown {
    let (locale, requests) = (&context.locale, received(&context).await?);
    let content = html! {
        (back("/requests", locale.word("page-requests")))
        div.top { h1 { (title(locale, &requests)) } }
        ul.ledger {
            @for request in context.paged(&requests) {
                li {
                    h2.name {
                        a href={ "/requests/" (request.request) } { (locale.word(&request.right.message("right"))) }
                    }
                    p.late[request.state == "overdue"] { (standing(locale, request)) }
                }
            }
        }
        (context.pager(requests.len()))
    };
    Ok(context.screen(Tab::Companies, &locale.text("page-queue", []), &content))
}

/// Shows one incoming request. `typed` is a rejected answer, which refills the form.
pub async fn one(context: &PageContext, request: &RequestJson, typed: Option<&Sent>) -> Shown {
    let (locale, is_open) = (&context.locale, request.next.is_some());
    let preview: RightPreviewJson = context.get(&Url::new("/v1/rights").part(&request.request).word("preview")).await?;
    let outcome = outcome(context, request).await?;
    let value = |value: &Value| bdi(&things::shortened(&things::read(locale, value)));
    let content = html! {
        (back(QUEUE, locale.word("page-queue")))
        div.top {
            h1 { (standing(locale, request)) }
            p.lead { q { (locale.word(&request.right.message("right"))) } }
            @if !request.paths.is_empty() && preview.corrections.is_empty() {
                p { (locale.say("rights-only", [("paths", request.paths.join(", ").into())])) }
            }
            @if !request.text.is_empty() { p { q { (bdi(&request.text)) } } }
        }
        @if is_open && request.in_doubt { section.note { p { (locale.about("rights-in-doubt", &request.who)) } } }
        @for said in request.extension.iter().chain(&request.answer) {
            @for (label, words) in [
                ("rights-column-ground", &said.ground),
                ("rights-column-text", &said.text),
                ("rights-column-passed", &said.passed_to.join(", ")),
            ] {
                @if !words.is_empty() { p { b { (locale.word(label)) } br; (bdi(words)) } }
            }
        }
        (outcome)
        @if !preview.corrections.is_empty() {
            table {
                caption { (locale.word("rights-would-rectify")) }
                thead {
                    tr {
                        @for id in ["column-what", "rights-column-old", "rights-column-new"] {
                            th scope="col" { (locale.word(id)) }
                        }
                    }
                }
                tbody {
                    @for one in &preview.corrections {
                        tr {
                            th scope="row" { (bdi(&things::selector_label(locale, &one.path))) }
                            td { (one.old.as_ref().map_or_else(|| locale.word("rights-not-found"), value)) }
                            td { (value(&one.new)) }
                        }
                    }
                }
            }
        } @else if let Some(touches) = &preview.touches {
            (tallies(locale, &request.right.message("rights-would"), touches))
        }
        (systems(locale, &preview.systems, &preview.waiting_for))
        @if preview.is_partial() { p { b { (locale.word("rights-system-makes-partial")) } } }
        @if is_open { (form(context, request, &preview, typed)) }
    };
    Ok(context.screen(Tab::Companies, &locale.text(&request.right.message("right"), []), &content))
}

fn form(context: &PageContext, request: &RequestJson, preview: &RightPreviewJson, typed: Option<&Sent>) -> Markup {
    let locale = &context.locale;
    let field = |name: &'static str, kind: &'static str| {
        let (label, value) = (locale.word(&format!("page-queue-{name}")), typed.map_or("", |sent| sent.one(name)));
        html! { (Field { name, label, kind, complete: "off", value }) }
    };
    let choice = |kind: &str, name: &str, value: &str, label: Markup| {
        let is_checked = typed.is_some_and(|sent| sent.all(name).contains(&value));
        let id = format!("{name}-{value}");
        Choice::new(kind, name, &id, value).required(kind == "radio").checked(is_checked).label(label)
    };
    let can_extend = request.state == "waiting" && !matches!(request.right, RightWord::Cancel | RightWord::Undo);
    let outcomes = ["done", "partly", "refuse"].into_iter().chain(can_extend.then_some("extend"));
    let kinds = preview.touches.iter().flatten().map(|tally| tally.kind.as_str());
    let kinds: std::collections::BTreeSet<&str> = kinds.filter(|kind| !super::outcome::is_annex(kind)).collect();
    html! {
        form.stack method="post" action=(context.to(&format!("/requests/{}/reply", request.request))) {
            fieldset.part {
                legend { (locale.word("page-queue-answer")) }
                p {
                    (locale.word(if preview.touches.is_some() {
                        "page-queue-elsewhere"
                    } else {
                        "page-queue-only-words"
                    }))
                }
                div.choices {
                    @for word in outcomes {
                        (choice("radio", "outcome", word, html! { b { (locale.word(&format!("page-queue-{word}"))) } }))
                    }
                }
            }
            @if !kinds.is_empty() {
                fieldset.part {
                    legend { (locale.word("page-queue-keep")) }
                    div.choices {
                        @for kind in kinds { (choice("checkbox", "keep", kind, bdi(&kind_label(locale, kind)))) }
                    }
                    @if request.right == RightWord::Erase { (field("until", "date")) }
                }
            }
            div.part {
                (field("ground", "text")) (field("told", "text")) (field("text", "text"))
                @if preview.touches.is_some() {
                    (choice("checkbox", "by_hand", "yes", locale.word("page-queue-by-hand")))
                }
            }
            section.note { h2 { (locale.word("page-ask-cannot-undo")) } p { (locale.word("page-queue-final")) } }
            div.actions { button { (locale.word("page-queue-send")) } a href=(QUEUE) { (locale.word("page-not-now")) } }
        }
    }
}

async fn reply(mut context: PageContext, id: String, sent: Sent) -> Shown {
    let told: Vec<&str> = sent.one("told").split(',').map(str::trim).filter(|name| !name.is_empty()).collect();
    let answer = json!({
        "outcome": sent.one("outcome"), "ground": sent.one("ground"), "text": sent.one("text"), "told": told,
        "keep": sent.all("keep"), "until": context.locale.end_of_day(sent.one("until")),
        "by_hand": sent.one("by_hand") == "yes",
    });
    let url = || Url::new("/v1/rights").part(&id);
    let Err(error) = context.try_post(&url().word("answer"), answer).await else {
        return Ok(go(Url::new("/requests").part(&id).as_str()));
    };
    let request = context.get(&url()).await?;
    let ClientError::Answered(error) = &error else { return Err(context.trouble(&error)) };
    context.said = Some(html! { (context.reason(error)) });
    one(&context, &request, Some(&sent)).await
}
