//! Screens on which a company sees its customers' requests and answers them.

use allod_formats::time_text;
use axum::Router;
use maud::{Markup, html};
use serde_json::{Value, json};

use super::{
    json::{RequestJson, SentRequestJson},
    outcome::RightPreviewJson,
    outcome_page::{outcome, systems, tallies},
    probable_page,
    right::RightWord,
    shown::{last_day, path},
};
use crate::{
    client::{ClientError, Url},
    page::{
        Choice, Field, Item, Locale, NEAR, Page, PageContext, Rank, Reader, Sent, Shown, Tab, Trouble, back, bdi,
        customer_path, get, go, indexed, on_shard, post,
        things::{self, kind_label},
    },
};

const QUEUE: &str = "/requests/received";
const EARLIER: &str = "/requests/earlier";
/// The most requests that a list loads.
const LISTED_MAX: usize = 10_000;

pub fn routes() -> Router<Page> {
    Router::new().route(QUEUE, get(queue)).route(EARLIER, get(earlier)).route("/requests/{id}/reply", post(reply))
}

fn waiting() -> Url {
    Url::new("/v1/rights").with("waiting", "true")
}

fn title(locale: &Locale, requests: &[RequestJson]) -> Markup {
    locale.say("page-queue-title", [("count", requests.iter().filter(|one| one.next.is_some()).count().into())])
}

/// Returns news items for the most urgent incoming request, and for the answers received in the last days.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let url = if reader.locale.for_company { waiting() } else { Url::new("/v1/rights") };
    let (locale, listed) = (&reader.locale, reader.all::<RequestJson>(&url).await?);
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

/// The state of a customer's request in one line.
pub fn standing(locale: &Locale, request: &RequestJson) -> Markup {
    let state = if request.state == "extended" { "waiting" } else { &request.state };
    let parts = [("peer", (&request.who).into()), ("day", last_day(locale, request).into())];
    locale.say(&format!("page-queue-is-{state}"), parts)
}

/// Lists the requests that wait for the company's answer, the most urgent first.
pub async fn queue(context: PageContext) -> Shown {
    let (locale, requests) = (&context.locale, context.all::<RequestJson>(&waiting(), LISTED_MAX).await?);
    let title = context.counted(requests.len(), title(locale, &requests));
    let content = html! {
        div.top { h1 { (title) } p.lead { (locale.word("page-queue-lead")) } }
        (ledger(&context, &requests))
        p { a href=(EARLIER) { (locale.word("page-queue-earlier")) } }
    };
    Ok(context.screen(Tab::Requests, &locale.text("page-queue", []), &content))
}

async fn earlier(context: PageContext) -> Shown {
    let (locale, url) = (&context.locale, Url::new("/v1/rights").with("direction", "in"));
    let mut requests: Vec<RequestJson> = context.all(&url, LISTED_MAX).await?;
    requests.retain(|request| request.next.is_none());
    requests.reverse();
    let title = locale.word(if requests.is_empty() { "page-queue-no-earlier" } else { "page-queue-earlier" });
    let content = html! {
        (back(QUEUE, locale.word("page-queue")))
        div.top { h1 { (context.counted(requests.len(), title)) } }
        (ledger(&context, &requests))
    };
    Ok(context.screen(Tab::Requests, &locale.text("page-queue-earlier", []), &content))
}

fn ledger(context: &PageContext, requests: &[RequestJson]) -> Markup {
    let locale = &context.locale;
    html! {
        ul.ledger {
            @for request in context.paged(requests) {
                @let screen = on_shard(request.shard, &path(&request.request));
                li {
                    div.row {
                        h2.name { a href=(screen) { (locale.word(&request.right.message("right"))) } }
                        @if let Some(answer) = &request.answer { p.end.soft { (locale.day(&answer.at)) } }
                    }
                    p.late[request.state == "overdue"] { (standing(locale, request)) }
                }
            }
        }
        (context.pager(requests.len()))
    }
}

/// What the answer would do, with the unlinked records that the form searched for or ticked.
async fn preview(context: &PageContext, id: &str, typed: Option<&Sent>) -> Result<RightPreviewJson, Trouble> {
    let url = Url::new("/v1/rights").part(id).word("preview");
    let Some(sent) = typed else { return indexed(context, &url).await };
    let url = sent.all("include").iter().fold(url, |url, record| url.with("record", record));
    context.get(&url.with_some("q", sent.some("q"))).await
}

/// Shows one incoming request. `typed` is a rejected answer, which refills the form.
pub async fn one(context: &PageContext, request: &RequestJson, typed: Option<&Sent>) -> Shown {
    let (locale, is_open) = (&context.locale, request.next.is_some());
    let preview = preview(context, &request.request, typed).await?;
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
            p {
                @if let Some(number) = &preview.customer {
                    (locale.say("page-queue-number", [("number", number.into())])) " "
                }
                @if preview.unidentified { b { (locale.word("page-queue-unidentified")) } " " }
                @if let Some(id) = &request.person {
                    a href=(customer_path(id)) { (locale.word("page-queue-customer")) }
                }
            }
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
            @let heading = request.right.message("rights-would");
            (tallies(locale, &heading, touches))
            @if heading == "rights-would-erase" && touches.iter().any(|one| one.kind == "invoice") {
                p { b { (locale.word("rights-mind-invoices")) } }
            }
        }
        (systems(locale, &preview.systems, &preview.waiting_for))
        @if preview.is_partial() { p { b { (locale.word("rights-system-makes-partial")) } } }
        @if is_open { (context.one_shard_note("page-shards-request")) (form(context, request, &preview, typed)) }
    };
    Ok(context.screen(Tab::Requests, &locale.text(&request.right.message("right"), []), &content))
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
            @if let Some(guesses) = &preview.unlinked {
                (probable_page::fieldset(locale, request.right, guesses, typed))
            }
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
    if sent.some("search").is_none() {
        match sign(&context, &id, &sent).await? {
            Ok(0) => return Ok(go(&path(&id))),
            Ok(count) => {
                return Ok(
                    context.tell(&path(&id), context.locale.say("page-probable-left", [("count", count.into())]))
                );
            }
            Err(why) => context.said = Some(why),
        }
    }
    let request = context.get(&Url::new("/v1/rights").part(&id)).await?;
    one(&context, &request, Some(&sent)).await
}

/// Sends the answer. Returns how many probable records it left out, or why it was not sent.
async fn sign(context: &PageContext, id: &str, sent: &Sent) -> Result<Result<u64, Markup>, Trouble> {
    let (is_yes, by_hand) = (matches!(sent.one("outcome"), "done" | "partly"), sent.one("by_hand") == "yes");
    if is_yes {
        let (guesses, seen) = (preview(context, id, Some(sent)).await?.unlinked.unwrap_or_default(), sent.all("seen"));
        if guesses.probable.iter().any(|one| !seen.contains(&one.record.as_str())) {
            return Ok(Err(context.locale.word("page-probable-new")));
        }
    }
    let told: Vec<&str> = sent.one("told").split(',').map(str::trim).filter(|name| !name.is_empty()).collect();
    let include = if is_yes && !by_hand { sent.all("include") } else { Vec::new() };
    let answer = json!({
        "outcome": sent.one("outcome"), "ground": sent.one("ground"), "text": sent.one("text"), "told": told,
        "keep": sent.all("keep"), "until": context.locale.end_of_day(sent.one("until")),
        "by_hand": by_hand, "include": include,
    });
    match context.try_post_for::<SentRequestJson>(&Url::new("/v1/rights").part(id).word("answer"), answer).await {
        Ok(answered) => Ok(Ok(answered.left_out.len() as u64 + answered.left_out_more.unwrap_or(0))),
        Err(ClientError::Answered(error)) => Ok(Err(html! { (context.reason(&error)) })),
        Err(error) => Err(context.trouble(&error)),
    }
}
