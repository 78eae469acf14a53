//! Screens on which a company sees its customers' requests and answers them.

use allod_api::{
    AnswerRight, ListRights, OutcomeWord, PreviewRight, RequestDirection, RequestJson, RequestState, RightPreviewJson,
    RightWord, ShowRight, is_annex,
};
use allod_client::ClientError;
use allod_formats::time_text;
use allod_messages::{
    rights::{last_day, path},
    things::{self, kind_label},
};
use axum::Router;
use maud::{Markup, html};
use serde_json::Value;

use super::{
    outcome::{outcome, systems, tallies},
    probable,
};
use crate::framework::{
    Choice, Field, FormData, Item, Locale, NEAR, Page, PageContext, PageError, PageResult, Rank, Reader, Tab, back,
    bdi, chosen, customer_path, get, go, indexed, on_shard, post,
};

const QUEUE: &str = "/requests/received";
const EARLIER: &str = "/requests/earlier";
/// The most requests that a list loads.
const LISTED_MAX: usize = 10_000;

pub fn routes() -> Router<Page> {
    Router::new().route(QUEUE, get(queue)).route(EARLIER, get(earlier)).route("/requests/{id}/reply", post(reply))
}

fn title(locale: &Locale, requests: &[RequestJson]) -> Markup {
    locale.say(msg!("page-queue-title", count = requests.iter().filter(|one| one.next.is_some()).count()))
}

/// Returns news items for the most urgent incoming request, and for the answers received in the last days.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (locale, listed) = (&reader.locale, reader.all(ListRights::new().waiting(reader.locale.for_company)).await?);
    let (ours, theirs): (Vec<_>, Vec<_>) = listed.into_iter().partition(RequestJson::is_ours);
    let urgent = theirs.iter().filter(|one| one.next.is_some()).min_by_key(|one| one.due).map(|one| {
        let rank = if one.state == RequestState::Overdue { Rank::Overdue } else { Rank::Due };
        Item::new(rank, title(locale, &theirs), QUEUE.to_owned(), standing(locale, one))
    });
    let is_new = |one: &&RequestJson| {
        let at = one.answer.as_ref().and_then(|answer| answer.at.known());
        // Only an answer over Allod has a date for its proof. One by post was filed by the person.
        one.outcome.proof_until.is_some()
            && one.state != RequestState::Withdrawn
            && at.is_some_and(|at| time_text::now().since(at) < NEAR)
    };
    let answers = ours.iter().filter(is_new).map(|one| {
        let (title, right) =
            (msg!(format!("page-request-is-{}", one.state), peer = &one.who), one.right.message("right"));
        Item::new(Rank::Waits, locale.say(title.clone()), path(&one.request), locale.say(&right))
            .notice(locale.text(title), locale.text(right))
    });
    Ok(urgent.into_iter().chain(answers).collect())
}

/// The state of a customer's request in one line.
pub fn standing(locale: &Locale, request: &RequestJson) -> Markup {
    let state = if request.state == RequestState::Extended { "waiting" } else { request.state.as_str() };
    locale.say(msg!(format!("page-queue-is-{state}"), peer = &request.who, day = last_day(locale, request)))
}

/// Lists the requests that wait for the company's answer, the most urgent first.
pub async fn queue(context: PageContext) -> PageResult {
    let (locale, requests) = (&context.locale, context.at_least(LISTED_MAX, ListRights::new().waiting(true)).await?);
    let title = context.counted(requests.len(), title(locale, &requests));
    let content = html! {
        div.top { h1 { (title) } p.lead { (locale.say("page-queue-lead")) } }
        (ledger(&context, &requests))
        p { (locale.link(EARLIER, "page-queue-earlier")) }
    };
    Ok(context.screen(Tab::Requests, &locale.text("page-queue"), &content))
}

async fn earlier(context: PageContext) -> PageResult {
    let locale = &context.locale;
    let mut requests = context.at_least(LISTED_MAX, ListRights::new().direction(RequestDirection::In)).await?;
    requests.retain(|request| request.next.is_none());
    requests.reverse();
    let title = locale.say(if requests.is_empty() { "page-queue-no-earlier" } else { "page-queue-earlier" });
    let content = html! {
        (back(QUEUE, locale.say("page-queue")))
        div.top { h1 { (context.counted(requests.len(), title)) } }
        (ledger(&context, &requests))
    };
    Ok(context.screen(Tab::Requests, &locale.text("page-queue-earlier"), &content))
}

fn ledger(context: &PageContext, requests: &[RequestJson]) -> Markup {
    let locale = &context.locale;
    html! {
        ul.ledger {
            @for request in context.paged(requests) {
                @let screen = on_shard(request.shard, &path(&request.request));
                li {
                    div.row {
                        h2.name { a href=(screen) { (locale.say(request.right.message("right"))) } }
                        @if let Some(answer) = &request.answer { p.end.soft { (locale.day(&answer.at)) } }
                    }
                    p.late[request.state == RequestState::Overdue] { (standing(locale, request)) }
                }
            }
        }
        (context.pager(requests.len()))
    }
}

/// What the answer would do, with the unlinked records that the form searched for or ticked.
async fn preview(context: &PageContext, id: &str, typed: Option<&FormData>) -> Result<RightPreviewJson, PageError> {
    let Some(sent) = typed else { return indexed(context, PreviewRight::new(id)).await };
    context.call(PreviewRight::new(id).record(sent.all("include")).q(sent.some("q"))).await
}

/// Shows one incoming request. `typed` is a rejected answer, which refills the form.
pub async fn one(context: &PageContext, request: &RequestJson, typed: Option<&FormData>) -> PageResult {
    let (locale, is_open) = (&context.locale, request.next.is_some());
    let preview = preview(context, &request.request, typed).await?;
    let outcome = outcome(context, request).await?;
    let value = |value: &Value| bdi(&things::shortened(&things::read(locale, value)));
    let content = html! {
        (back(QUEUE, locale.say("page-queue")))
        div.top {
            h1 { (standing(locale, request)) }
            p.lead { q { (locale.say(request.right.message("right"))) } }
            @if !request.paths.is_empty() && preview.corrections.is_empty() {
                p { (locale.say(msg!("rights-only", paths = request.paths.join(", ")))) }
            }
            @if !request.text.is_empty() { p { q { (bdi(&request.text)) } } }
            p {
                @if let Some(number) = &preview.customer { (locale.say(msg!("page-queue-number", number))) " " }
                @if preview.unidentified { b { (locale.say("page-queue-unidentified")) } " " }
                @if let Some(id) = &request.person {
                    (locale.link(customer_path(id), "page-queue-customer"))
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
                @if !words.is_empty() { p { b { (locale.say(label)) } br; (bdi(words)) } }
            }
        }
        (outcome)
        @if !preview.corrections.is_empty() {
            table {
                caption { (locale.say("rights-would-rectify")) }
                thead {
                    tr {
                        @for id in ["column-what", "rights-column-old", "rights-column-new"] {
                            th scope="col" { (locale.say(id)) }
                        }
                    }
                }
                tbody {
                    @for one in &preview.corrections {
                        tr {
                            th scope="row" { (bdi(&things::selector_label(locale, &one.path))) }
                            td { (one.old.as_ref().map_or_else(|| locale.say("rights-not-found"), value)) }
                            td { (value(&one.new)) }
                        }
                    }
                }
            }
        } @else if let Some(touches) = &preview.touches {
            (tallies(locale, &request.right.message("rights-would"), touches))
            @if request.right == RightWord::Erase && touches.iter().any(|one| one.kind == "invoice") {
                p { b { (locale.say("rights-mind-invoices")) } }
            }
        }
        (systems(locale, &preview.systems, &preview.waiting_for))
        @if preview.is_partial() { p { b { (locale.say("rights-system-makes-partial")) } } }
        @if is_open { (context.one_shard_note("page-shards-request")) (form(context, request, &preview, typed)) }
    };
    Ok(context.screen(Tab::Requests, &locale.text(request.right.message("right")), &content))
}

fn form(context: &PageContext, request: &RequestJson, preview: &RightPreviewJson, typed: Option<&FormData>) -> Markup {
    let locale = &context.locale;
    let field = |name: &'static str, kind: &'static str| {
        let (label, value) = (locale.say(format!("page-queue-{name}")), typed.map_or("", |sent| sent.one(name)));
        html! { (Field { name, label, kind, complete: "off", value }) }
    };
    let choice = |kind: &str, name: &str, value: &str, label: Markup| {
        let is_checked = typed.is_some_and(|sent| sent.all(name).contains(&value));
        let id = format!("{name}-{value}");
        Choice::new(kind, name, &id, value).required(kind == "radio").checked(is_checked).label(label)
    };
    let can_extend =
        request.state == RequestState::Waiting && !matches!(request.right, RightWord::Cancel | RightWord::Undo);
    let outcomes = ["done", "partly", "refuse"].into_iter().chain(can_extend.then_some("extend"));
    let kinds = preview.touches.iter().flatten().map(|tally| tally.kind.as_str());
    let kinds: std::collections::BTreeSet<&str> = kinds.filter(|kind| !is_annex(kind)).collect();
    html! {
        form.stack method="post" action=(context.to(&format!("/requests/{}/reply", request.request))) {
            @if let Some(guesses) = &preview.unlinked {
                (probable::fieldset(locale, request.right, guesses, typed))
            }
            fieldset.part {
                legend { (locale.say("page-queue-answer")) }
                p {
                    (locale.say(if preview.touches.is_some() {
                        "page-queue-elsewhere"
                    } else {
                        "page-queue-only-words"
                    }))
                }
                div.choices {
                    @for word in outcomes {
                        (choice("radio", "outcome", word, html! { b { (locale.say(format!("page-queue-{word}"))) } }))
                    }
                }
            }
            @if !kinds.is_empty() {
                fieldset.part {
                    legend { (locale.say("page-queue-keep")) }
                    div.choices {
                        @for kind in kinds { (choice("checkbox", "keep", kind, bdi(&kind_label(locale, kind)))) }
                    }
                    @if request.right == RightWord::Erase { (field("until", "date")) }
                }
            }
            div.part {
                (field("ground", "text")) (field("told", "text")) (field("text", "text"))
                @if preview.touches.is_some() {
                    (choice("checkbox", "by_hand", "yes", locale.say("page-queue-by-hand")))
                }
            }
            (locale.note("page-ask-cannot-undo", "page-queue-final"))
            (locale.submit_or("page-queue-send", QUEUE, "page-not-now"))
        }
    }
}

async fn reply(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    if sent.some("search").is_none() {
        match sign(&context, &id, &sent).await? {
            Ok(0) => return Ok(go(&path(&id))),
            Ok(count) => {
                return Ok(context.tell(&path(&id), context.locale.say(msg!("page-probable-left", count))));
            }
            Err(why) => context.said = Some(why),
        }
    }
    let request = context.call(ShowRight::new(&id)).await?;
    one(&context, &request, Some(&sent)).await
}

/// Sends the answer. Returns how many probable records it left out, or why it was not sent.
async fn sign(context: &PageContext, id: &str, sent: &FormData) -> Result<Result<u64, Markup>, PageError> {
    let outcome = match chosen(sent.one("outcome")) {
        Ok(outcome) => outcome,
        Err(error) => return Ok(Err(html! { (context.refusal(&error)?) })),
    };
    let (is_yes, by_hand) = (matches!(outcome, OutcomeWord::Done | OutcomeWord::Partly), sent.one("by_hand") == "yes");
    if is_yes {
        let (guesses, seen) = (preview(context, id, Some(sent)).await?.unlinked.unwrap_or_default(), sent.all("seen"));
        if guesses.probable.iter().any(|one| !seen.contains(&one.record.as_str())) {
            return Ok(Err(context.locale.say("page-probable-new")));
        }
    }
    let told: Vec<&str> = sent.one("told").split(',').map(str::trim).filter(|name| !name.is_empty()).collect();
    let include = if is_yes && !by_hand { sent.all("include") } else { Vec::new() };
    let answer = AnswerRight::new(id, outcome)
        .ground(sent.one("ground"))
        .text(sent.one("text"))
        .told(told)
        .keep(sent.all("keep"))
        .until(context.locale.end_of_day(sent.one("until")))
        .by_hand(by_hand)
        .include(include);
    match context.try_call(answer).await {
        Ok(answered) => Ok(Ok(answered.left_out.len() as u64 + answered.left_out_more.unwrap_or(0))),
        Err(ClientError::Answered(error)) => Ok(Err(html! { (context.reason(&error)) })),
        Err(error) => Err(context.trouble(&error)),
    }
}
