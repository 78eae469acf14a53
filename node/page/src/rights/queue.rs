//! Screens on which a company sees its customers' requests and answers them.

use std::collections::BTreeSet;

use allod_api::{
    AnswerRight, ListRights, OutcomeWord, PreviewRight, RequestDirection, RequestJson,
    RequestState, RightPreviewJson, RightWord, ShowRight, is_annex,
};
use allod_client::ClientError;
use allod_formats::time_text;
use allod_messages::{
    fields::{self, kind_label},
    rights::{last_day, path},
};
use maud::{Markup, Render, html};
use serde_json::Value;

use super::{
    outcome::{outcome, systems, tallies},
    unlinked_records,
};
use crate::framework::{
    Choice, Field, FormData, NEAR_DEADLINE, NewsContext, NewsItem, PageContext, PageError,
    PageResult, Rank, Routes, Tab, address_on_shard, bdi, call_with_index, customer_path,
    list_peer_details, parse_choice, parts::*, redirect,
};

const QUEUE: &str = "/requests/received";
const EARLIER: &str = "/requests/earlier";
/// The most requests that a list loads.
const LISTED_MAX: usize = 10_000;

pub fn routes() -> Routes {
    Routes::new()
        .get(QUEUE, queue)
        .get(EARLIER, earlier)
        .post("/requests/{id}/reply", reply)
}

fn title(requests: &[RequestJson]) -> Markup {
    say(msg!(
        "page-queue-title",
        count = requests.iter().filter(|one| one.next.is_some()).count()
    ))
}

/// Returns news items for the most urgent incoming request, and for the answers received in the
/// last days.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let listed = reader
        .list_all(ListRights::new().waiting(locale().for_company))
        .await?;
    let (ours, theirs): (Vec<_>, Vec<_>) = listed.into_iter().partition(RequestJson::is_ours);
    let urgent = theirs
        .iter()
        .filter(|one| one.next.is_some())
        .min_by_key(|one| one.due)
        .map(|one| {
            let rank = if one.state == RequestState::Overdue {
                Rank::Overdue
            } else {
                Rank::Due
            };
            NewsItem::new(rank, title(&theirs), QUEUE, standing(one))
                .deadline(locale().local_date(one.due.0))
                .without_done_button()
        });

    let is_new = |one: &&RequestJson| {
        let at = one.answer.as_ref().and_then(|answer| answer.at.known());
        // Only an answer over Allod has a date for its proof. One by post was filed by the person.
        one.outcome.proof_until.is_some()
            && one.state != RequestState::Withdrawn
            && at.is_some_and(|at| time_text::now().since(at) < NEAR_DEADLINE)
    };
    let answers = ours.iter().filter(is_new).map(|one| {
        let title = msg!(format!("page-request-is-{}", one.state), peer = &one.who);
        let right = one.right.message("right");
        NewsItem::new(Rank::Waits, title.clone(), path(&one.request), say(&right))
            .cause(&one.state)
            .notification(title, say_text(right))
    });
    Ok(urgent.into_iter().chain(answers).collect())
}

/// The state of a customer's request in one line.
pub fn standing(request: &RequestJson) -> Markup {
    let state = if request.state == RequestState::Extended {
        "waiting"
    } else {
        request.state.as_str()
    };
    say(msg!(
        format!("page-queue-is-{state}"),
        peer = &request.who,
        day = last_day(&locale(), request)
    ))
}

/// Lists the requests that wait for the company's answer, the most urgent first.
pub async fn queue(context: PageContext) -> PageResult {
    let requests = context
        .list_at_least(LISTED_MAX, ListRights::new().waiting(true))
        .await?;
    context.screen(Tab::Requests, "page-queue").show(html! {
        (heading(context.count_title(requests.len(), title(&requests)), "page-queue-lead"))
        @if !context.is_owner() { (untitled_note("page-queue-owners")) }
        (listed(&context, &requests))
        (link_line(EARLIER, "page-queue-earlier"))
    })
}

async fn earlier(context: PageContext) -> PageResult {
    let mut requests = context
        .list_at_least(
            LISTED_MAX,
            ListRights::new().direction(RequestDirection::In),
        )
        .await?;
    requests.retain(|request| request.next.is_none());
    requests.reverse();
    let title = if requests.is_empty() {
        "page-queue-no-earlier"
    } else {
        "page-queue-earlier"
    };

    context
        .screen(Tab::Requests, "page-queue-earlier")
        .show(html! {
            (back_link(QUEUE, "page-queue"))
            (headline(context.count_title(requests.len(), title)))
            (listed(&context, &requests))
        })
}

fn listed(context: &PageContext, requests: &[RequestJson]) -> Markup {
    html! {
        ul.ledger {
            @for request in context.current_page(requests) {
                @let screen = address_on_shard(request.shard, &path(&request.request));
                li {
                    div.row {
                        h2.name { (link_to(screen, say(request.right.message("right")))) }
                        @if let Some(answer) = &request.answer { p.end.soft { (locale().day(&answer.at)) } }
                    }
                    p.late[request.state == RequestState::Overdue] { (standing(request)) }
                }
            }
        }
        (context.pager(requests.len()))
    }
}

/// What the answer would do, with the unlinked records that the form searched for or ticked.
async fn preview(
    context: &PageContext,
    id: &str,
    typed: Option<&FormData>,
) -> Result<RightPreviewJson, PageError> {
    let Some(sent) = typed else {
        return call_with_index(context, PreviewRight::new(id)).await;
    };
    context
        .call(
            PreviewRight::new(id)
                .record(sent.values("include"))
                .q(sent.non_empty("q")),
        )
        .await
}

/// Shows one incoming request. `typed` is a rejected answer, which refills the form.
pub async fn one(
    context: &PageContext,
    request: &RequestJson,
    typed: Option<&FormData>,
) -> PageResult {
    let is_open = request.next.is_some();
    let preview = preview(context, &request.request, typed).await?;
    let value = |value: &Value| {
        bdi(&fields::shortened(&fields::format_untyped(
            &locale(),
            value,
        )))
    };
    context.screen(Tab::Requests, say_text(request.right.message("right"))).show(html! {
        (back_link(QUEUE, "page-queue"))
        div.top {
            h1 { (standing(request)) }
            p.lead { q { (say(request.right.message("right"))) } }
            @if !request.paths.is_empty() && preview.corrections.is_empty() {
                p { (msg!("rights-only", paths = request.paths.join(", "))) }
            }
            @if !request.text.is_empty() { p { (quoted(&request.text)) } }
            p {
                @if let Some(number) = &preview.customer { (msg!("page-queue-number", number)) " " }
                @if preview.unidentified { (bold("page-queue-unidentified")) " " }
                @if let Some(id) = &request.person {
                    (link_to(customer_path(id), "page-queue-customer"))
                }
            }
        }
        @if is_open && request.in_doubt { section.note { p { (say_about("rights-in-doubt", &request.who)) } } }
        @for said in request.extension.iter().chain(&request.answer) {
            @for (label, words) in [
                ("rights-column-ground", &said.ground),
                ("rights-column-text", &said.text),
                ("rights-column-passed", &said.passed_to.join(", ")),
            ] {
                @if !words.is_empty() { p { (bold(label)) br; (bdi(words)) } }
            }
        }
        (outcome(context, request).await?)
        @if !preview.corrections.is_empty() {
            table {
                caption { (say("rights-would-rectify")) }
                thead {
                    tr {
                        (column_head("column-what"))
                        (column_head("rights-column-old"))
                        (column_head("rights-column-new"))
                    }
                }
                tbody {
                    @for one in &preview.corrections {
                        tr {
                            th scope="row" { (bdi(&fields::selector_label(&locale(), &one.path))) }
                            td { (one.old.as_ref().map_or_else(|| say("rights-not-found"), value)) }
                            td { (value(&one.new)) }
                        }
                    }
                }
            }
        } @else if let Some(touches) = &preview.touches {
            (tallies(&request.right.message("rights-would"), touches))
            @if request.right == RightWord::Erase && touches.iter().any(|one| one.kind == "invoice") {
                (bold_line("rights-mind-invoices"))
            }
        }
        @if request.corrects_check() { (untitled_note("checked-needs-new")) }
        @for one in &preview.recipients {
            @let name = &one.name;
            @let site = &one.site;
            @let things = list_peer_details(&one.passed);
            (bold_line(msg!("recipients-to-tell", name, site, things, day = one.passed_at)))
        }
        (systems(&preview.systems, &preview.waiting_for))
        @if preview.is_partial() { (bold_line("rights-system-makes-partial")) }
        @if is_open {
            (context.one_shard_note("page-shards-request"))
            (form(context, request, &preview, typed.unwrap_or(&FormData::default())))
        }
    })
}

fn form(
    context: &PageContext,
    request: &RequestJson,
    preview: &RightPreviewJson,
    sent: &FormData,
) -> Markup {
    let field = |name, kind| Field {
        input_type: kind,
        ..Field::text(name, say(format!("page-queue-{name}")), sent.value(name))
    };
    let choice = |kind: &str, name: &str, value: &str, label: Markup| {
        let id = format!("{name}-{value}");
        let is_checked = sent.values(name).contains(&value);
        Choice::new(kind, name, &id, value)
            .required(kind == "radio")
            .checked(is_checked)
            .label(label)
    };

    let can_extend = request.state == RequestState::Waiting
        && !matches!(request.right, RightWord::Cancel | RightWord::Undo);
    let mut outcomes = vec!["done", "partly", "refuse"];
    if can_extend {
        outcomes.push("extend");
    }

    let kinds = preview
        .touches
        .iter()
        .flatten()
        .map(|tally| tally.kind.as_str());
    let kinds: BTreeSet<&str> = kinds.filter(|kind| !is_annex(kind)).collect();
    context.form(
        format!("/requests/{}/reply", request.request),
        html! {
            @if let Some(guesses) = &preview.unlinked {
                (unlinked_records::fieldset(request.right, guesses, sent))
            }
            fieldset.part {
                (legend("page-queue-answer"))
                (paragraph(if preview.touches.is_some() { "page-queue-elsewhere" } else { "page-queue-only-words" }))
                div.choices {
                    @for word in outcomes {
                        (choice("radio", "outcome", word, bold(say(format!("page-queue-{word}")))))
                    }
                }
            }
            @if !kinds.is_empty() {
                fieldset.part {
                    (legend("page-queue-keep"))
                    div.choices {
                        @for kind in kinds { (choice("checkbox", "keep", kind, bdi(&kind_label(&locale(), kind)))) }
                    }
                    @if request.right == RightWord::Erase { (field("until", "date")) }
                }
            }
            div.part {
                (field("ground", "text")) (field("told", "text")) (field("text", "text"))
                @if preview.touches.is_some() {
                    (choice("checkbox", "by_hand", "yes", say("page-queue-by-hand")))
                }
            }
            (note("page-ask-cannot-undo", "page-queue-final"))
            (submit_or("page-queue-send", QUEUE, "page-not-now"))
        },
    )
}

async fn reply(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    if !sent.has("search") {
        match sign(&context, &id, &sent).await? {
            Ok(0) => return Ok(redirect(path(&id))),
            Ok(count) => {
                return Ok(
                    context.redirect_with_message(path(&id), msg!("page-probable-left", count))
                );
            }
            Err(why) => context.flash = Some(why),
        }
    }
    let request = context.call(ShowRight::new(&id)).await?;
    one(&context, &request, Some(&sent)).await
}

/// Sends the answer. Returns how many probable records it left out, or why it was not sent.
async fn sign(
    context: &PageContext,
    id: &str,
    sent: &FormData,
) -> Result<Result<u64, Markup>, PageError> {
    let outcome = match parse_choice(sent.value("outcome")) {
        Ok(outcome) => outcome,
        Err(error) => return Ok(Err(context.refusal_text(&error)?.render())),
    };
    let is_yes = matches!(outcome, OutcomeWord::Done | OutcomeWord::Partly);
    let by_hand = sent.value("by_hand") == "yes";
    if is_yes {
        let guesses = preview(context, id, Some(sent))
            .await?
            .unlinked
            .unwrap_or_default();
        let seen = sent.values("seen");
        if guesses
            .probable
            .iter()
            .any(|one| !seen.contains(&one.record.as_str()))
        {
            return Ok(Err(say("page-probable-new")));
        }
    }

    let told = Vec::from_iter(
        sent.value("told")
            .split(',')
            .map(str::trim)
            .filter(|name| !name.is_empty()),
    );
    let include = if is_yes && !by_hand {
        sent.values("include")
    } else {
        Vec::new()
    };

    let answer = AnswerRight::new(id, outcome)
        .ground(sent.value("ground"))
        .text(sent.value("text"))
        .told(told)
        .keep(sent.values("keep"))
        .until(locale().end_of_day(sent.value("until")))
        .by_hand(by_hand)
        .include(include);

    match context.try_call(answer).await {
        Ok(answered) => Ok(Ok(
            answered.left_out.len() as u64 + answered.left_out_more.unwrap_or(0)
        )),
        Err(ClientError::Rejected(error)) => Ok(Err(context.error_text(&error).render())),
        Err(error) => Err(context.error_screen(&error)),
    }
}
