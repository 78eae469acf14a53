//! A person's requests on the page: all of them, a new one, and how far one has come.

use std::time::Duration;

use axum::{
    Router,
    extract::{Path, Query},
    response::{IntoResponse, Redirect},
    routing::{get, post},
};
use maud::{Markup, html};
use serde::Deserialize;
use serde_json::json;

use super::routes::{ExplanationJson, RequestJson};
use crate::{
    client::Url,
    page::{
        Page,
        companies::places,
        door::Guest,
        frame::{Room, Sent, Shown, back, nothing_there},
        json::{items, text},
        speech::{Speech, bdi},
    },
    time_text::parse_rfc3339,
};

/// Requests that the list looks at.
const LISTED_MAX: usize = 10_000;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/requests", get(all).post(send))
        .route("/requests/new", get(new))
        .route("/requests/{id}", get(one))
        .route("/requests/{id}/withdraw", post(withdraw))
        .merge(super::outcome_page::routes())
        .merge(super::queue_page::routes())
}

async fn all(guest: Guest) -> Shown {
    let listed = guest.all(&Url::new("/v1/rights").with("direction", "out"), LISTED_MAX).await?;
    let mut requests: Vec<RequestJson> = listed.iter().rev().flat_map(RequestJson::deserialize).collect();
    // Open requests come first, the most urgent on top.
    requests.sort_by_cached_key(|request| (request.next.is_none(), request.next.as_ref().map(|next| next.on.clone())));
    let (speech, open) = (&guest.speech, requests.iter().filter(|request| request.next.is_some()).count());
    let content = html! {
        div.top { h1 { (speech.say("page-requests-title", [("count", open.into())])) } (places(speech, "/requests")) }
        (super::queue_page::link(&guest).await?)
        @if requests.is_empty() { p { (speech.word("page-requests-none")) } } @else {
            ul.ledger {
                @for request in guest.paged(&requests) {
                    li {
                        h2.name { a href=(path(&request.request)) { (speech.word(&request.right.message("right"))) } }
                        p.late[request.state == "overdue"] { (standing(speech, request)) }
                    }
                }
            }
            (guest.pager(requests.len()))
        }
        div.actions { a.button href="/requests/new" { (speech.word("page-request-new")) } }
    };
    Ok(guest.screen(Room::Companies, &speech.text("page-requests", []), &content))
}

#[derive(Deserialize)]
struct Chosen {
    who: Option<String>,
}

/// Asks which company, and then what of it. Companies that the person has left are offered too.
async fn new(guest: Guest, Query(chosen): Query<Chosen>) -> Shown {
    let speech = &guest.speech;
    let question = match chosen.who {
        Some(who) => {
            guest.get(&Url::new("/v1/peers").part(&who)).await?;
            form(&guest, &who)
        }
        None => {
            let peers = guest.get(&Url::new("/v1/peers")).await?;
            let names: Vec<&str> =
                items(&peers).iter().filter(|peer| peer["kind"] == "vendor").map(|peer| text(&peer["peer"])).collect();
            html! {
                div.top { h1 { (speech.word("page-request-who")) } }
                @if names.is_empty() { p { a href="/connect" { (speech.word("page-request-nobody")) } } }
                ul.ledger {
                    @for name in guest.paged(&names) { li { a href=(Url::new("/requests/new").with("who", name).as_str()) { (bdi(name)) } } }
                }
                (guest.pager(names.len()))
            }
        }
    };
    let content = html! { (back("/requests", speech.word("page-requests"))) (question) };
    Ok(guest.question(Room::Companies, &speech.text("page-request-new", []), &content))
}

fn form(guest: &Guest, who: &str) -> Markup {
    let speech = &guest.speech;
    html! {
        form.stack method="post" action=(guest.to("/requests")) {
            input type="hidden" name="who" value=(who);
            fieldset.part {
                legend { h1 { (speech.say("page-request-what", [("peer", bdi(who).into())])) } }
                p { (speech.word("page-request-law")) }
                div.choices {
                    @for right in ["access", "erase"] {
                        div.choice {
                            input type="radio" name="right" id=(right) value=(right) checked[right == "access"];
                            label for=(right) {
                                b { (speech.word(&format!("right-{right}"))) }
                                " " span.hint { (speech.word(&format!("page-request-hint-{right}"))) }
                            }
                        }
                    }
                }
            }
            div.field {
                label for="text" { (speech.word("page-request-text")) }
                input #text type="text" name="text" maxlength="500";
            }
            div.actions {
                button { (speech.word("page-request-send")) }
                a href="/requests/new" { (speech.word("page-request-other")) }
            }
        }
    }
}

async fn send(guest: Guest, sent: Sent) -> Shown {
    let new = json!({ "who": sent.one("who"), "right": sent.one("right"), "text": sent.one("text") });
    let answer = guest.post(&Url::new("/v1/rights"), new).await?;
    Ok(Redirect::to(&path(text(&answer["request"]))).into_response())
}

async fn one(guest: Guest, Path(id): Path<String>) -> Shown {
    let found = RequestJson::deserialize(guest.get(&Url::new("/v1/rights").part(&id)).await?);
    let Ok(request) = found else { return Ok(nothing_there(guest).await) };
    if request.direction == "in" {
        return super::queue_page::one(&guest, &request, None).await;
    }
    let (speech, is_open) = (&guest.speech, request.next.is_some());
    let say = |id| speech.say(id, [("peer", bdi(&request.who).into()), ("day", last_day(speech, &request).into())]);
    let day = |at: &str| html! { span.soft { (parse_rfc3339(at).map(|at| speech.date(at)).unwrap_or_default()) } };
    let quoted = |words: &str| html! { @if !words.is_empty() { p { q { (bdi(words)) } } } };
    let explained = |one: &ExplanationJson| {
        html! {
            (day(&one.at)) (quoted(&one.ground)) (quoted(&one.text))
            @if !one.passed_to.is_empty() { p { (speech.word("rights-column-passed")) " " (bdi(&one.passed_to.join(", "))) } }
        }
    };
    let content = html! {
        (back("/requests", speech.word("page-requests")))
        div.top {
            h1 { (standing(speech, &request)) }
            p.lead { (speech.word(&request.right.message("right"))) }
            @if !request.paths.is_empty() { p { (speech.say("rights-only", [("paths", request.paths.join(", ").into())])) } }
        }
        ol.way {
            li { b { (say("page-request-sent")) } (day(&request.asked)) (quoted(&request.text)) }
            @if let Some(at) = &request.received { li { b { (say("page-request-received")) } (day(at)) } }
            @if let Some(extension) = &request.extension { li { b { (say("page-request-longer")) } (explained(extension)) } }
            @if let Some(answer) = &request.answer {
                li { b { (standing(speech, &request)) } (explained(answer)) }
            } @else {
                li.now {
                    b { (say("page-request-today")) }
                    @if request.received.is_none() { span.soft { (say("rights-no-receipt")) } }
                }
                li.ahead { b { (say(if request.state == "overdue" { "rights-late" } else { "page-request-last-day" })) } }
            }
        }
        (super::outcome_page::outcome(&guest, &request).await?)
        @if is_open {
            details {
                summary.button.second { (say("page-request-withdraw")) }
                form.opened method="post" action=(guest.to(&format!("{}/withdraw", path(&request.request)))) {
                    p { (say("page-request-withdraw-what")) }
                    div.actions { button { (say("page-request-withdraw-do")) } }
                }
            }
        }
    };
    Ok(guest.screen(Room::Companies, &speech.text(&request.right.message("right"), []), &content))
}

async fn withdraw(guest: Guest, Path(id): Path<String>) -> Shown {
    guest.post(&Url::new("/v1/rights").part(&id).word("withdraw"), json!({})).await?;
    Ok(Redirect::to(&path(&id)).into_response())
}

fn standing(speech: &Speech, request: &RequestJson) -> Markup {
    let parts = [("peer", bdi(&request.who).into()), ("day", last_day(speech, request).into())];
    speech.say(&format!("page-request-is-{}", request.state), parts)
}

/// The deadline is a day in UTC. Its noon has the same date in local time.
pub(super) fn last_day(speech: &Speech, request: &RequestJson) -> String {
    parse_rfc3339(&request.due).map(|due| speech.date(due.before(Duration::from_secs(12 * 3_600)))).unwrap_or_default()
}

fn path(id: &str) -> String {
    Url::new("/requests").part(id).as_str().to_owned()
}
