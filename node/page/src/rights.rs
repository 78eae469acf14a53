//! Screens that list the person's requests, start a new one, and show the progress of one.

pub(crate) mod new_request;
mod outcome;
pub(crate) mod queue;
mod unlinked_records;

use std::cmp::Reverse;

use allod_api::{
    ExplanationJson, LetterJson, ListRights, RequestDirection, RequestJson, RequestState,
    ShowRight, Time, WithdrawRight,
};
use allod_messages::{
    fields::{kind_label, split_path},
    rights::{last_day, path, state_text, subject},
};
use maud::{Markup, html};

use crate::framework::{
    LINES_PER_PAGE, PageContext, PageResult, ReplaceableScreen, Routes, Section, Tab, bdi,
    companies_navigation, company_path, list_own_details, parts::*, redirect,
};

/// The most requests that the list loads.
const LISTED_MAX: usize = 10_000;

pub fn routes() -> Routes {
    Routes::new()
        .get("/requests", all)
        .get("/requests/{id}", one)
        .post("/requests/{id}/withdraw", withdraw)
        .merge([outcome::routes, queue::routes])
}

async fn all(context: PageContext) -> PageResult {
    if context.is_company() {
        return queue::queue(context).await;
    }

    let mut requests = context
        .list_at_least(
            LISTED_MAX,
            ListRights::new().direction(RequestDirection::Out),
        )
        .await?;
    requests.reverse();
    requests.retain(counts);

    // Open requests come first, the most urgent on top.
    requests.sort_by_key(|request| {
        (
            request.next.is_none(),
            request.next.as_ref().map(|next| next.on),
        )
    });
    let open = requests
        .iter()
        .filter(|request| request.next.is_some() && request.state != RequestState::Draft)
        .count();

    context.screen(Tab::Companies, "page-requests").show(html! {
        div.top {
            h1 { (msg!("page-requests-title", count = open)) } (companies_navigation("/requests"))
        }
        @if requests.is_empty() { (paragraph("page-requests-none")) }
        @for group in context.current_page(&requests).chunk_by(|one, other| one.next.is_some() == other.next.is_some()) {
            section.part {
                @if group[0].next.is_none() { (subheading("letter-list-closed")) }
                ul.ledger {
                    @for request in group {
                        @let link = html! { a href=(path(&request.request)) { (subject(request, lang())) } };
                        li {
                            div.row {
                                @if request.next.is_some() { h2.name { (link) } } @else { p { (link) } }
                                p.end { (addressee(request)) }
                            }
                            p.late[request.state == RequestState::Overdue] { (state_text(&locale(), request)) }
                        }
                    }
                }
            }
        }
        (context.pager(requests.len()))
        (action_row_to("/requests/new", "page-request-new"))
    })
}

/// A draft that was dropped was never a request.
fn counts(one: &RequestJson) -> bool {
    one.state != RequestState::Withdrawn
        || one
            .letter
            .iter()
            .all(|letter| !letter.proceeding.posted_letters().is_empty())
}

/// The name of the company to which a request went, as a link to its page.
fn addressee(request: &RequestJson) -> Markup {
    name_link(
        request
            .letter
            .as_ref()
            .map_or_else(|| company_path(&request.who), company_of),
        &request.who,
    )
}

/// The page of the company that a letter is about.
pub fn company_of(
    LetterJson {
        proceeding,
        over_allod,
        ..
    }: &LetterJson,
) -> String {
    if *over_allod {
        company_path(&proceeding.who)
    } else {
        company_path(&proceeding.addressee())
    }
}

/// Renders the requests to one company, for its page: the open ones first, and then the newest.
pub fn sent(requests: &[RequestJson]) -> Markup {
    const SHOWN: usize = 5;
    let mut all = Vec::from_iter(requests.iter().filter(|request| counts(request)));
    all.sort_by_key(|request| (request.next.is_none(), Reverse(request.asked)));
    all.truncate(LINES_PER_PAGE);
    let (first, rest) = all.split_at(all.len().min(SHOWN));
    let line = |request: &&RequestJson| {
        html! {
            (dated_row(name_link(path(&request.request), &subject(request, lang())), locale().day(&request.asked)))
            p.late[request.state == RequestState::Overdue] { (bdi(&state_text(&locale(), request))) }
        }
    };

    html! {
        @if !first.is_empty() {
            section.part {
                (subheading("company-page-sent"))
                (ledger(first, line))
                @if !rest.is_empty() { (collapsible(msg!("page-register-more", count = rest.len()), ledger(rest, line))) }
            }
        }
    }
}

async fn one(context: PageContext, id: String) -> PageResult {
    let request = context.call(ShowRight::new(&id)).await?;
    if !request.is_ours() {
        return queue::one(&context, &request, None).await;
    }
    if let Some(letter) = allod_messages::rights::letter_of(&request) {
        context
            .allow_replacement(ReplaceableScreen::Request(letter))
            .await?;
    }

    let about = |id: &str| msg!(id, peer = &request.who, day = last_day(&locale(), &request));
    // The note is an addition, so the request is shown even if its company can't be read.
    let company = if request.next.is_some() {
        context.load_peer(&request.who).await.ok()
    } else {
        None
    };
    let day = |at: &Time| html! { span.soft { (locale().day(at)) } };
    let quotation = |words: &str| html! { @if !words.is_empty() { p { (quoted(words)) } } };
    let explained = |one: &ExplanationJson| {
        html! {
            (day(&one.at)) (quotation(&one.ground)) (quotation(&one.text))
            @if !one.passed_to.is_empty() {
                p { (say("rights-column-passed")) " " (bdi(&one.passed_to.join(", "))) }
            }
        }
    };

    context.screen(Tab::Companies, say_text(request.right.message("right"))).show(html! {
        (back_link("/requests", "page-requests"))
        div.top {
            h1 { (state_text(&locale(), &request)) }
            p.lead { (addressee(&request)) " · " (say(request.right.message("right"))) }
            @if !request.paths.is_empty() {
                p { (msg!("rights-only", paths = in_words(&request.paths))) }
            }
            @if request.corrects_check() { (bold_line("checked-needs-new")) }
            @if let Some(company) = &company { (crate::peers::lost_relationship::note(company)) }
        }
        ol.way {
            li { b { (about("page-request-sent")) } (day(&request.asked)) (quotation(&request.text)) }
            @if let Some(at) = &request.received { li { b { (about("page-request-received")) } (day(at)) } }
            @if let Some(extension) = &request.extension {
                li { b { (about("page-request-longer")) } (explained(extension)) }
            }
            @if let Some(answer) = &request.answer {
                li { b { (state_text(&locale(), &request)) } (explained(answer)) }
            } @else {
                li.now {
                    b { (about("page-request-today")) }
                    @if request.received.is_none() { span.soft { (about("rights-no-receipt")) } }
                }
                @let is_late = request.state == RequestState::Overdue;
                li.ahead { b { (about(if is_late { "rights-late" } else { "page-request-last-day" })) } }
            }
        }
        (outcome::outcome(&context, &request).await?)
        @if request.state.is_unsatisfied() {
            (context.section(Section::FollowUps(&request.request)).await?)
        }
        @if request.next.is_some() {
            (context.drawer_form(
                about("page-request-withdraw"),
                path(&request.request) + "/withdraw",
                "page-request-withdraw-do",
                paragraph(about("page-request-withdraw-what")),
            ))
        }
    })
}

/// Names the paths of the person's request in words.
fn in_words(paths: &[String]) -> Markup {
    join_full_list(paths.iter().map(|path| match split_path(path) {
        (kind, "" | "*" | "me", "") => bdi(&kind_label(&locale(), kind)),
        (kind, id, "") => bdi(&format!("{} ({id})", kind_label(&locale(), kind))),
        _ => list_own_details(&[path]),
    }))
}

async fn withdraw(context: PageContext, id: String) -> PageResult {
    context.call(WithdrawRight::new(&id)).await?;
    Ok(redirect(path(&id)))
}
