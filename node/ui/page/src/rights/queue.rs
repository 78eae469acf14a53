//! Screens on which a company sees its customers' requests and answers them.

use std::collections::BTreeSet;

use allod_api::{
    AnswerRight, ListRights, OutcomeWord, PreviewRight, RequestDirection, RequestJson,
    RequestState, RightCorrectionJson, RightPreviewJson, RightWord, ShowBackups, ShowRight,
    is_annex,
};
use allod_client::ClientError;
use allod_messages::{
    fields,
    rights::{path, state_text},
};
use allod_text::time_text;
use maud::{Html, ToHtml, html};
use serde_json::Value;

use super::{
    outcome::{render_outcome, render_proof_fact, systems_card, tally_card},
    summary::{StateLabel, deadline, deadline_text, matter, topic},
    unlinked_records,
};
use crate::framework::{
    Choice, Field, FormData, NEAR_DEADLINE, NewsContext, NewsItem, PageContext, PageError,
    PageResult, Rank, Routes, Tab, bdi, call_with_index, customer_path, list_peer_details,
    parse_choice, parts::*, redirect,
};

const QUEUE: &str = "/requests/received";
const EARLIER: &str = "/requests/earlier";
/// The most requests that a list loads.
const LISTED_MAX: usize = 10_000;

pub fn routes() -> Routes {
    Routes::new()
        .get(QUEUE, show_open)
        .get(EARLIER, show_earlier)
        .post("/requests/{id}/reply", reply)
}

/// Returns news items for the requests that wait, and for the answers received in the last days.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let listed = reader
        .list_all(ListRights::new().waiting(locale().for_company))
        .await?;
    let (ours, theirs): (Vec<_>, Vec<_>) = listed.into_iter().partition(RequestJson::is_ours);

    let answers = ours.iter().filter(|request| is_newly_answered(request));
    Ok(waiting_news(&theirs)
        .into_iter()
        .chain(answers.map(answer_news))
        .collect())
}

/// One item for all requests that wait, with the deadline of the most urgent.
fn waiting_news(requests: &[RequestJson]) -> Option<NewsItem> {
    let open = Vec::from_iter(requests.iter().filter(|request| request.next.is_some()));
    let urgent = open.iter().min_by_key(|request| request.due)?;
    let line = msg!("page-queue-title", count = open.len());

    let item = if urgent.state == RequestState::Overdue {
        let label = StateLabel::of(urgent);
        NewsItem::new(Rank::Overdue, "label-requests", QUEUE, line).tag(label.tone, label.text)
    } else {
        let due = msg!("request-due", day = deadline_text(urgent));
        NewsItem::new(Rank::Due, "label-requests", QUEUE, line).tag(Tone::Plain, due)
    };
    Some(
        item.icon(Icon::Clock)
            .cause(open.len())
            .deadline(deadline(urgent))
            .without_done_button(),
    )
}

fn is_newly_answered(request: &RequestJson) -> bool {
    let answered_at = request.answer.as_ref().and_then(|answer| answer.at.known());
    // Only an answer over Allod has a date for its proof. One by post was filed by the person.
    request.outcome.proof_until.is_some()
        && request.state != RequestState::Withdrawn
        && answered_at.is_some_and(|at| time_text::now().since(at) < NEAR_DEADLINE)
}

/// The other side's petname as this page shows it.
fn who_text(request: &RequestJson) -> String {
    allod_messages::customers::petname_text(
        &locale(),
        &request.who,
        request.shown_number.as_deref(),
    )
}

fn answer_news(request: &RequestJson) -> NewsItem {
    let label = StateLabel::of(request);
    NewsItem::new(
        Rank::Waits,
        bdi(&who_text(request)),
        path(&request.request),
        topic(request),
    )
    .sent_by(&request.who)
    .icon(Icon::Mail)
    .tag(label.tone, label.text)
    .matter(matter(request))
    .cause(&request.state)
    .notification(state_text(&locale(), request), request.right.subject_id())
}

/// Lists the requests that wait for the company's answer, the most urgent first.
pub async fn show_open(context: PageContext) -> PageResult {
    let listing = ListRights::new().waiting(true);
    let requests = context.list_at_least(LISTED_MAX, listing).await?;
    show_list(&context, QUEUE, &requests)
}

async fn show_earlier(context: PageContext) -> PageResult {
    let listing = ListRights::new().direction(RequestDirection::In);
    let mut requests = context.list_at_least(LISTED_MAX, listing).await?;
    requests.retain(|request| request.next.is_none());
    requests.reverse();
    show_list(&context, EARLIER, &requests)
}

fn show_list(context: &PageContext, tab_path: &str, requests: &[RequestJson]) -> PageResult {
    let is_queue = tab_path == QUEUE;
    let (date_head, empty_text) = if is_queue {
        ("rights-column-due", "page-queue-none")
    } else {
        ("page-queue-closed-on", "page-queue-no-earlier")
    };

    let lines = context.current_page(requests).iter();
    let table = Table::new("label-requests", "page-queue-customer")
        .column("rights-column-request")
        .column(date_head)
        .state_column("page-status")
        .lines(lines.map(|request| table_line(context, request)));
    let links = [(QUEUE, "page-queue-open"), (EARLIER, "page-queue-earlier")];
    let mut list = Card::untitled()
        .part(tabs("label-requests", tab_path, links))
        .part(table);
    if requests.is_empty() {
        list = list.part(empty_state(Icon::Clock, empty_text, Html::default()));
    }

    let mut header = PageHeader::new("label-requests");
    if is_queue && !context.is_owner() {
        header = header.line("page-queue-owners");
    }
    context.screen(Tab::Requests, "label-requests").show(html! {
        (header)
        (list)
        (context.pager(requests.len()))
    })
}

fn table_line(context: &PageContext, request: &RequestJson) -> TableLine {
    let screen = path(&request.request);
    let day = match &request.answer {
        Some(answer) => locale().day(&answer.at),
        None => deadline_text(request),
    };

    let line = TableLine::new(name_link(&screen, &who_text(request)))
        .badge(letter_badge(&request.who))
        .cell(say(topic(request)))
        .cell(day)
        .cell(StateLabel::of(request));
    if request.next.is_some() && context.is_owner() {
        line.action(row_link(&screen, "label-reply", bdi(&who_text(request))))
    } else {
        line
    }
}

/// What the answer would do, with the unlinked records that the form searched for or ticked.
async fn load_preview(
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
pub async fn show_request(
    context: &PageContext,
    request: &RequestJson,
    typed: Option<&FormData>,
) -> PageResult {
    let is_open = request.next.is_some();
    let preview = load_preview(context, &request.request, typed).await?;
    let outcome = render_outcome(context, request).await?;

    let needs_backup = needs_backup(context, request).await;
    let about = facts_card(request, &preview).to_html();
    let effects = html! { (outcome) (render_effects(request, &preview)) };
    let content = if is_open {
        let form = render_form(
            context,
            request,
            &preview,
            typed.unwrap_or(&FormData::default()),
        );
        even_sides(html! { (about) (effects) }, form)
    } else {
        even_sides(about, effects)
    };

    context.screen(Tab::Requests, topic(request)).show(html! {
        (back_link(QUEUE, "label-requests"))
        (heading(topic(request), html! { (bdi(&who_text(request))) " " (StateLabel::of(request)) }))
        @if is_open && request.in_doubt { (Notice::warning(say_about("rights-in-doubt", &request.who))) }
        @if needs_backup {
            (Notice::new(Icon::Warning, "erasure-make-backup").link("/settings#copies", "page-place-settings"))
        }
        (content)
    })
}

/// Whether this is an erasure that no backup holds, and that none will hold by itself.
async fn needs_backup(context: &PageContext, request: &RequestJson) -> bool {
    let is_erasure = request.right == RightWord::Erase
        && (request.state == RequestState::Answered || request.state == RequestState::Partly);
    let answered_at = request.answer.as_ref().and_then(|answer| answer.at.known());
    if !is_erasure || !context.is_owner() {
        return false;
    }

    let backups = context.try_call(ShowBackups::new()).await;
    backups.is_ok_and(|backups| {
        backups.folder.is_none() && backups.last.is_some_and(|last| Some(last.0) < answered_at)
    })
}

fn facts_card(request: &RequestJson, preview: &RightPreviewJson) -> Card {
    let customer = html! {
        @if let Some(id) = &request.person { (name_link(customer_path(id), &who_text(request))) }
        @else { (bdi(&who_text(request))) }
        @if preview.unidentified { " " span.hint { (say("page-queue-unidentified")) } }
    };
    let list = facts(html! {
        (fact("page-queue-customer", customer))
        @if let Some(number) = &preview.customer { (fact("page-queue-number", bdi(number))) }
        (fact("rights-column-request", html! { q { (say(request.right.subject_id())) } }))
        @if !request.paths.is_empty() && preview.corrections.is_empty() {
            (fact("rights-column-paths", bdi(&request.paths.join(", "))))
        }
        @if !request.text.is_empty() { (fact("rights-column-text", quoted(&request.text))) }
        (fact("rights-column-asked", locale().day(&request.asked)))
        @if request.next.is_some() { (fact("rights-column-due", deadline_text(request))) }
        @for said in request.extension.iter().chain(&request.answer) {
            @for (label, words) in [
                ("rights-column-ground", &said.ground),
                ("page-queue-answer", &said.text),
                ("rights-column-passed", &said.passed_to.join(", ")),
            ] {
                @if !words.is_empty() { (fact(label, bdi(words))) }
            }
        }
        (render_proof_fact(request))
    });

    Card::untitled()
        .part(list)
        .padded(html! { @if request.corrects_check() { (footnote("checked-needs-new")) } })
}

/// Renders what a full reply would do, and who else must hear of the request.
fn render_effects(request: &RequestJson, preview: &RightPreviewJson) -> Html {
    let title = match request.right {
        RightWord::Erase => "rights-would-erase",
        RightWord::Rectify => "rights-would-rectify",
        _ => "rights-would-access",
    };
    let recipients = preview.recipients.iter().map(|recipient| {
        Row::plain(msg!(
            "recipients-to-tell",
            name = &recipient.name,
            site = &recipient.site,
            things = list_peer_details(&recipient.passed),
            day = recipient.passed_at
        ))
    });
    let partial_note =
        html! { @if preview.is_partial() { (footnote("rights-system-makes-partial")) } };

    html! {
        @if !preview.corrections.is_empty() {
            (Card::new(title).part(corrections_table(&preview.corrections)))
        } @else if let Some(touches) = &preview.touches {
            @let deletes_invoices = request.right == RightWord::Erase
                && touches.iter().any(|tally| tally.kind == "invoice");
            (tally_card(title, touches).padded(html! { @if deletes_invoices { (paragraph("rights-mind-invoices")) } }))
        }
        (card(rows(recipients)))
        (systems_card(&preview.systems, &preview.waiting_for).padded(partial_note))
    }
}

fn corrections_table(corrections: &[RightCorrectionJson]) -> Table {
    let render_value = |value: &Value| {
        let text = fields::format_untyped(&locale(), value);
        bdi(&fields::shortened(&text))
    };
    let lines = corrections.iter().map(|correction| {
        let old = correction.old.as_ref();
        TableLine::new(selector_name(&correction.path))
            .cell(old.map_or_else(|| say("rights-not-found"), render_value))
            .cell(render_value(&correction.new))
    });

    Table::new("rights-would-rectify", "column-what")
        .column("rights-column-old")
        .column("rights-column-new")
        .lines(lines)
}

fn render_form(
    context: &PageContext,
    request: &RequestJson,
    preview: &RightPreviewJson,
    sent: &FormData,
) -> Html {
    let mut outcomes = vec![
        ("done", "page-queue-done"),
        ("partly", "page-queue-partly"),
        ("refuse", "label-no"),
    ];
    if request.state == RequestState::Waiting && !request.right.is_about_contract() {
        outcomes.push(("extend", "page-queue-extend"));
    }
    let scope = if preview.touches.is_some() {
        "page-queue-elsewhere"
    } else {
        "page-queue-only-words"
    };

    let answer = Card::new("page-queue-answer")
        .padded(html! {
            fieldset aria-label=(say_text("page-queue-answer")) {
                @for (word, label) in outcomes {
                    (Choice::radio("outcome", &format!("outcome-{word}"), word)
                        .required(true)
                        .checked(sent.value("outcome") == word)
                        .label(label))
                }
            }
            (Field::text("ground", "page-queue-ground", sent.value("ground")))
            (footnote(scope))
        })
        .part(render_exceptions(request.right, preview, sent))
        .part(render_further_fields(preview, sent));

    let content = html! {
        (no_default_button())
        @if let Some(guesses) = &preview.unlinked { (unlinked_records::card_of_guesses(request.right, guesses, sent)) }
        (answer)
        (confirm_or_leave("page-queue-final", "page-queue-send", QUEUE))
    };
    context.form(path(&request.request) + "/reply", content)
}

/// Renders the folded choice of the kinds that a partial reply leaves out.
fn render_exceptions(right: RightWord, preview: &RightPreviewJson, sent: &FormData) -> Html {
    let touched = preview
        .touches
        .iter()
        .flatten()
        .map(|tally| tally.kind.as_str());
    let kinds: BTreeSet<&str> = touched.filter(|kind| !is_annex(kind)).collect();
    let kept = sent.values("keep");

    html! {
        @if !kinds.is_empty() {
            details.fold open[!kept.is_empty() || sent.value("outcome") == "partly"] {
                summary { (say("page-queue-keep")) }
                div.part {
                    div {
                        @for kind in kinds {
                            (Choice::checkbox("keep", &format!("keep-{kind}"), kind)
                                .checked(kept.contains(&kind))
                                .label(record_kind_name(kind)))
                        }
                    }
                    @if right == RightWord::Erase { (Field::date("until", "page-queue-until", sent.value("until"))) }
                }
            }
        }
    }
}

/// Renders the folded fields that most replies do not need.
fn render_further_fields(preview: &RightPreviewJson, sent: &FormData) -> Html {
    let is_filled = ["text", "told", "by_hand"]
        .iter()
        .any(|name| sent.has(name));
    let content = html! {
        (Field::text("text", "page-request-text", sent.value("text")))
        (Field::text("told", "page-queue-told", sent.value("told")))
        @if preview.touches.is_some() {
            (Choice::checkbox("by_hand", "by_hand-yes", "yes")
                .checked(sent.has("by_hand"))
                .label("page-queue-by-hand"))
        }
    };
    fold_open_if(
        "page-queue-further",
        is_filled || !preview.recipients.is_empty(),
        content,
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
    show_request(&context, &request, Some(&sent)).await
}

/// Sends the answer. Returns how many probable records it left out, or why it was not sent.
async fn sign(
    context: &PageContext,
    id: &str,
    sent: &FormData,
) -> Result<Result<u64, Html>, PageError> {
    let outcome = match parse_choice(sent.value("outcome")) {
        Ok(outcome) => outcome,
        Err(error) => return Ok(Err(context.refusal_text(&error)?.to_html())),
    };
    let is_yes = matches!(outcome, OutcomeWord::Done | OutcomeWord::Partly);
    let by_hand = sent.value("by_hand") == "yes";
    if is_yes {
        let guesses = load_preview(context, id, Some(sent))
            .await?
            .unlinked
            .unwrap_or_default();
        let seen = sent.values("seen");
        if guesses
            .probable
            .iter()
            .any(|guess| !seen.contains(&guess.record.as_str()))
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
        Err(ClientError::Rejected(error)) => Ok(Err(context.error_text(&error).to_html())),
        Err(error) => Err(context.error_screen(&error)),
    }
}
