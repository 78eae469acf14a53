//! Screens that list the person's requests, start a new one, and show the progress of one.

use allod_protocol::exchanges::rights::Right;
use axum::Router;
use maud::{Markup, html};
use serde_json::json;

use super::{
    json::{ExplanationJson, RequestJson},
    letters::{page as letters, page::choosing},
    shown::{last_day, path, standing},
};
use crate::{
    client::Url,
    features::companies::{page::OpenRequest, who::addressee},
    page::{
        Locale, Page, PageContext, Shown, Tab, Trouble, back, bdi, company_places, get, get_post, go, mention_own,
        post,
        things::{kind_label, parts},
    },
};

/// The most requests that the list loads.
const LISTED_MAX: usize = 10_000;

pub fn routes() -> Router<Page> {
    letters::routes()
        .route("/requests", get_post(all, choosing::send))
        .route("/requests/new", get(choosing::new))
        .route("/requests/{id}", get(one))
        .route("/requests/{id}/withdraw", post(withdraw))
        .merge(super::outcome_page::routes())
        .merge(super::queue_page::routes())
}

/// The person's requests that no company has answered yet.
pub async fn open_requests(context: &PageContext) -> Result<Vec<OpenRequest>, Trouble> {
    let mut all: Vec<RequestJson> = context.all(&Url::new("/v1/rights").with("direction", "out"), usize::MAX).await?;
    all.retain(|request| matches!(request.state.as_str(), "waiting" | "extended" | "overdue"));
    let open = |request: RequestJson| OpenRequest {
        id: request.request,
        right: Right::from(request.right).word(),
        due: request.due,
        is_overdue: request.state == "overdue",
        who: request.who,
        addressee: request.letter.map(|letter| addressee(&letter.proceeding.company, &letter.proceeding.who)),
    };
    Ok(all.into_iter().map(open).collect())
}

async fn all(context: PageContext) -> Shown {
    if context.is_company() {
        return super::queue_page::queue(context).await;
    }
    let mut requests: Vec<RequestJson> =
        context.all(&Url::new("/v1/rights").with("direction", "out"), LISTED_MAX).await?;
    requests.reverse();
    // A draft that was dropped was never a request.
    requests.retain(|one| {
        one.state != "withdrawn" || one.letter.iter().all(|letter| !letter.proceeding.posted().is_empty())
    });
    // Open requests come first, the most urgent on top.
    requests.sort_by_cached_key(|request| (request.next.is_none(), request.next.as_ref().map(|next| next.on.clone())));
    let (locale, open) =
        (&context.locale, requests.iter().filter(|request| request.next.is_some() && request.state != "draft").count());
    let content = html! {
        div.top {
            h1 { (locale.say("page-requests-title", [("count", open.into())])) } (company_places(locale, "/requests"))
        }
        @if requests.is_empty() { p { (locale.word("page-requests-none")) } }
        @for group in context.paged(&requests).chunk_by(|one, other| one.next.is_some() == other.next.is_some()) {
            section.part {
                @if group[0].next.is_none() { h2 { (locale.word("letter-list-closed")) } }
                ul.ledger {
                    @for request in group {
                        @let link = html! {
                            a href=(path(&request.request)) { (request.subject(locale.lang())) }
                        };
                        li {
                            @if request.next.is_some() { h2.name { (link) } } @else { p { (link) } }
                            p.late[request.state == "overdue"] { (standing(locale, request)) }
                        }
                    }
                }
            }
        }
        (context.pager(requests.len()))
        div.actions { a.button href="/requests/new" { (locale.word("page-request-new")) } }
    };
    Ok(context.screen(Tab::Companies, &locale.text("page-requests", []), &content))
}

async fn one(context: PageContext, id: String) -> Shown {
    let request: RequestJson = context.get(&Url::new("/v1/rights").part(&id)).await?;
    if request.direction == "in" {
        return super::queue_page::one(&context, &request, None).await;
    }
    if let Some(letter) = &request.letter {
        return Ok(letters::one(&context, letter));
    }
    let (locale, is_open) = (&context.locale, request.next.is_some());
    let say = |id| locale.say(id, [("peer", (&request.who).into()), ("day", last_day(locale, &request).into())]);
    let day = |at: &str| html! { span.soft { (locale.day(at)) } };
    let quoted = |words: &str| html! { @if !words.is_empty() { p { q { (bdi(words)) } } } };
    let explained = |one: &ExplanationJson| {
        html! {
            (day(&one.at)) (quoted(&one.ground)) (quoted(&one.text))
            @if !one.passed_to.is_empty() {
                p { (locale.word("rights-column-passed")) " " (bdi(&one.passed_to.join(", "))) }
            }
        }
    };
    let content = html! {
        (back("/requests", locale.word("page-requests")))
        div.top {
            h1 { (standing(locale, &request)) }
            p.lead { (locale.word(&request.right.message("right"))) }
            @if !request.paths.is_empty() {
                p { (locale.say("rights-only", [("paths", in_words(locale, &request.paths).into())])) }
            }
        }
        ol.way {
            li { b { (say("page-request-sent")) } (day(&request.asked)) (quoted(&request.text)) }
            @if let Some(at) = &request.received { li { b { (say("page-request-received")) } (day(at)) } }
            @if let Some(extension) = &request.extension {
                li { b { (say("page-request-longer")) } (explained(extension)) }
            }
            @if let Some(answer) = &request.answer {
                li { b { (standing(locale, &request)) } (explained(answer)) }
            } @else {
                li.now {
                    b { (say("page-request-today")) }
                    @if request.received.is_none() { span.soft { (say("rights-no-receipt")) } }
                }
                li.ahead {
                    b { (say(if request.state == "overdue" { "rights-late" } else { "page-request-last-day" })) }
                }
            }
        }
        (super::outcome_page::outcome(&context, &request).await?)
        @if ["overdue", "refused", "partly"].contains(&request.state.as_str()) {
            (letters::follow_ups(&context, &request.request, false))
        }
        @if is_open {
            @let what = html! { p { (say("page-request-withdraw-what")) } };
            (context.drawer(
                say("page-request-withdraw"),
                &format!("{}/withdraw", path(&request.request)),
                "page-request-withdraw-do",
                what,
            ))
        }
    };
    Ok(context.screen(Tab::Companies, &locale.text(&request.right.message("right"), []), &content))
}

/// Names the paths of the person's request in words.
fn in_words(locale: &Locale, paths: &[String]) -> Markup {
    let named = paths.iter().map(|path| match parts(path) {
        (kind, "" | "*" | "me", "") => bdi(&kind_label(locale, kind)),
        (kind, id, "") => bdi(&format!("{} ({id})", kind_label(locale, kind))),
        _ => mention_own(locale, &[path.as_str()]),
    });
    locale.list(&named.collect::<Vec<_>>())
}

async fn withdraw(context: PageContext, id: String) -> Shown {
    context.post(&Url::new("/v1/rights").part(&id).word("withdraw"), json!({})).await?;
    Ok(go(&path(&id)))
}
