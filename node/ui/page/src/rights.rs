//! Screens that list the person's requests, start a new one, and show the progress of one.

pub mod new_request;
mod outcome;
pub(crate) mod queue;
pub mod summary;
mod unlinked_records;

use std::cmp::Reverse;

use allod_api::{
    ExplanationJson, LetterJson, ListRights, RequestDirection, RequestJson, RequestState,
    ShowRight, Time, WithdrawRight,
};
use allod_messages::{
    fields::{kind_label, split_path},
    rights::{letter_of, path, state_text},
};
use allod_protocol::model::{sorting::CompactSort, target::IS_PHONE_BUILD};
use futures::FutureExt;
use maud::{Html, ToHtml, html};

use self::summary::{StateLabel, deadline_text, topic};
use crate::framework::{
    LINES_PER_PAGE, PageContext, PageResult, ReplaceableScreen, Routes, Section, Tab, bdi,
    company_path, help::Topic, list_own_details, parts::*, redirect,
};

/// The most requests that the list loads.
const LISTED_MAX: usize = 10_000;
/// A company's page shows this many requests, and folds the others away.
const UNFOLDED_MAX: usize = 5;

pub fn routes() -> Routes {
    Routes::new()
        .get("/requests", show_list)
        .get("/requests/{id}", show_request)
        .post("/requests/{id}/withdraw", withdraw)
        .merge([outcome::routes])
}

async fn show_list(context: PageContext) -> PageResult {
    if context.is_company() {
        return queue::show_open(context).boxed().await;
    }

    let listing = ListRights::new().direction(RequestDirection::Out);
    let mut requests = context.list_at_least(LISTED_MAX, listing).await?;
    requests.reverse();
    requests.retain(is_listed);

    // Open requests come first, the most urgent on top.
    requests.compact_sort_by_key(|request| {
        let next_day = request.next.as_ref().map(|next| next.on);
        (next_day.is_none(), next_day)
    });

    let table = Table::new("label-requests", "label-company")
        .column("rights-column-request")
        .column("request-deadline")
        .state_column("page-status")
        .lines(context.current_page(&requests).iter().map(table_line));
    let header = PageHeader::new("page-place-companies")
        .action(button_to("/requests/new", "page-request-new"));

    context
        .screen(Tab::Companies, "label-requests")
        .show(html! {
            (header)
            (context.companies_tabs("/requests").await?)
            @if requests.is_empty() {
                (card(empty_state(Icon::Mail, "page-requests-none", help_link(Topic::Letters))))
            }
            (card(table))
            (context.pager(requests.len()))
        })
}

fn table_line(request: &RequestJson) -> TableLine {
    let link = path(&request.request);
    let subject = html! { (bdi(&request.who)) ", " (say(topic(request))) };
    let menu = Menu::new(subject).link(addressee_path(request), "request-see-company");

    TableLine::new(name_link(&link, &request.who))
        .badge(letter_badge(&request.who))
        .cell(say(topic(request)))
        .cell(deadline_text(request))
        .cell(StateLabel::of(request))
        .menu(menu)
}

/// Whether lists show the request. A draft that was discarded was never one.
fn is_listed(request: &RequestJson) -> bool {
    let was_sent = |letter: &LetterJson| !letter.proceeding.posted_letters().is_empty();
    request.state != RequestState::Withdrawn || request.letter.as_ref().is_none_or(was_sent)
}

/// The page of the company to which a request went.
fn addressee_path(request: &RequestJson) -> String {
    letter_of(request).map_or_else(|| company_path(&request.who), company_of)
}

/// The page of the company that a letter is about.
pub fn company_of(view: &LetterJson) -> String {
    if view.over_allod {
        company_path(&view.proceeding.who)
    } else {
        company_path(&view.proceeding.addressee())
    }
}

/// Renders the card of requests on a company's page: the open ones first, and then the newest.
pub fn sent(requests: &[RequestJson]) -> Html {
    let mut listed = Vec::from_iter(requests.iter().filter(|request| is_listed(request)));
    listed.compact_sort_by_key(|request| (request.next.is_none(), Reverse(request.asked)));
    listed.truncate(LINES_PER_PAGE);
    let (first, rest) = listed.split_at(listed.len().min(UNFOLDED_MAX));

    let row = |request: &&RequestJson| {
        Row::new(link_to(path(&request.request), topic(request)))
            .line(locale().day(&request.asked).to_html())
            .end(StateLabel::of(request))
    };
    let mut section = Card::new("label-requests").part(rows(first.iter().map(row)));
    if !rest.is_empty() {
        section = section.part(fold("page-queue-earlier", rows(rest.iter().map(row))));
    }
    section.to_html()
}

async fn show_request(context: PageContext, id: String) -> PageResult {
    let request = context.call(ShowRight::new(&id)).await?;
    if !request.is_ours() {
        // Only a company receives requests.
        if IS_PHONE_BUILD {
            return Ok(redirect("/requests"));
        }
        return queue::show_request(&context, &request, None).boxed().await;
    }
    if let Some(letter) = letter_of(&request) {
        context
            .allow_replacement(ReplaceableScreen::Request(letter))
            .await?;
    }

    let company_link = name_link(addressee_path(&request), &request.who);
    let mut header = PageHeader::new(topic(&request))
        .line(html! { (company_link) " " (StateLabel::of(&request)) });
    if request.state.is_unsatisfied() {
        header = header.action(
            context
                .section(Section::FollowUps(&request.request))
                .await?,
        );
    }

    let main = html! {
        (outcome::render_outcome(&context, &request).await?)
        (history_card(&request))
    };
    context.screen(Tab::Companies, topic(&request)).show(html! {
        (back_link("/requests", "label-requests"))
        (header)
        (sides(main, facts_card(&context, &request).to_html()))
    })
}

fn facts_card(context: &PageContext, request: &RequestJson) -> Card {
    let is_open = request.next.is_some();
    let list = facts(html! {
        @if is_open { (fact("rights-column-due", deadline_text(request))) }
        (fact("rights-column-request", html! { q { (say(request.right.subject_id())) } }))
        @if !request.paths.is_empty() { (fact("rights-column-paths", name_paths(&request.paths))) }
        (outcome::render_proof_fact(request))
    });

    Card::untitled()
        .part(list)
        .padded(html! { @if request.corrects_check() { (footnote("checked-needs-new")) } })
        .part(html! {
            @if is_open {
                (context.folded_form(
                    "page-request-withdraw",
                    path(&request.request) + "/withdraw",
                    "page-request-withdraw-do",
                    footnote(say_about("page-request-withdraw-what", &request.who)),
                ))
            }
        })
        .footer(help_link(Topic::Letters))
}

fn history_card(request: &RequestJson) -> Card {
    let peer = &request.who;
    let mut asked =
        event_row("page-request-sent", &request.asked).line(quote_if_any(&request.text));
    if request.received.is_none() && request.answer.is_none() {
        asked = asked.line(say_about("page-request-no-receipt", peer));
    }

    let mut events = vec![asked];
    if let Some(at) = &request.received {
        events.push(event_row(say_about("page-request-received", peer), at));
    }
    if let Some(extension) = &request.extension {
        events.push(explained_row(
            say_about("page-request-longer", peer),
            extension,
        ));
    }
    if let Some(answer) = &request.answer {
        events.push(explained_row(
            state_text(&locale(), request).to_html(),
            answer,
        ));
    }
    Card::new("label-history").part(rows(events))
}

fn event_row(event: impl Phrase, at: &Time) -> Row {
    Row::plain(event).end(html! { span.hint { (locale().day(at)) } })
}

fn explained_row(event: Html, explanation: &ExplanationJson) -> Row {
    event_row(event, &explanation.at)
        .line(quote_if_any(&explanation.ground))
        .line(quote_if_any(&explanation.text))
        .line(render_passed_to(&explanation.passed_to))
}

/// Somebody's own words in quotation marks, or nothing if there are none.
pub fn quote_if_any(words: &str) -> Html {
    html! { @if !words.is_empty() { (quoted(words)) } }
}

/// Says to whom a company passed a request on, if to anybody.
pub fn render_passed_to(names: &[String]) -> Html {
    html! { @if !names.is_empty() { (say("rights-column-passed")) " " (bdi(&names.join(", "))) } }
}

/// Names the paths of the person's request in words.
fn name_paths(paths: &[String]) -> Html {
    join_full_list(paths.iter().map(|path| match split_path(path) {
        (kind, "" | "*" | "me", "") => record_kind_name(kind),
        (kind, id, "") => bdi(&format!("{} ({id})", kind_label(&locale(), kind))),
        _ => list_own_details(&[path]),
    }))
}

async fn withdraw(context: PageContext, id: String) -> PageResult {
    context.call(WithdrawRight::new(&id)).await?;
    Ok(redirect(path(&id)))
}
