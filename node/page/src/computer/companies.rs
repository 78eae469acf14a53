//! Screens for companies without Allod: their list, what one of them holds, and who holds a given
//! detail.

pub(crate) mod company_screen;
pub(crate) mod correction_forms;
pub(crate) mod disambiguation;
mod holdings;
pub(crate) mod merging;
mod move_status;
pub(crate) mod newsletters;
mod offers;
mod suggestions;
mod unidentified_payees;
mod yearly_payments;

use std::{cmp::Reverse, collections::HashSet, time::Duration};

use allod_api::{
    CompanyJson, KnownBy, ListCompanies, ListRights, NoteCompany, OrText, RemoveCompany,
    RequestDirection, RequestJson, RequestState, ShowCompany, Url, Who,
    data_categories::{category_names, category_of, is_path, matches_query},
};
use allod_client::ClientError;
use allod_formats::time_text;
use allod_messages::fields::{is_own_detail, selector_label, your_label};
use allod_protocol::model::time::Timestamp;
use maud::{Markup, html};

use self::{move_status::Told, suggestions::suggestions};
use crate::{
    computer::tabs::back_to_companies,
    framework::{
        FormData, NewsContext, NewsItem, OpenGrants, PageContext, PageError, PageResult, Rank,
        Routes, Tab, bdi, company_page_link, company_path, marked, parts::*, redirect,
        timestamp_of,
    },
};

/// A company counts as new for this long after its first mail or payment: a week, plus a bank's
/// booking delay.
const NEW_FOR: Duration = Duration::from_secs(9 * 86_400);

pub fn routes() -> Routes {
    Routes::new()
        .post("/correct", correction_forms::save)
        .get_post(
            "/correct/unknown",
            unidentified_payees::ask,
            unidentified_payees::save,
        )
        .get_post(
            "/corrections",
            correction_forms::all,
            correction_forms::undo,
        )
        .post("/companies/{peer}/note", add_note)
        .post("/companies/{peer}/remove", remove)
        .get_post("/companies/{peer}/same", merging::choose, merging::merge)
        .post("/companies/{peer}/reset", merging::reset)
        .post(
            "/companies/{peer}/recipient",
            disambiguation::choose_recipient,
        )
        .post("/companies/{peer}/country", disambiguation::say_country)
        .post("/companies/{peer}/unsubscribe", newsletters::unsubscribe)
}

/// The companies that are not connected: contracts first and shops last.
pub async fn without_allod(context: &PageContext) -> Result<Vec<CompanyJson>, PageError> {
    if context.is_company() {
        Ok(Vec::new())
    } else {
        listed(context, ListCompanies::new().brief(true)).await
    }
}

async fn listed(
    context: &PageContext,
    request: ListCompanies,
) -> Result<Vec<CompanyJson>, PageError> {
    let mut all = context.list_first_page(request).await?;
    let told = Told::read(context).await?;
    for one in &mut all {
        told.update(one);
    }
    Ok(all)
}

/// Whether a request went to this company, by letter or to one of its peers.
fn went_to(request: &RequestJson, one: &CompanyJson) -> bool {
    match &request.letter {
        Some(letter) => one.ids.contains(&letter.proceeding.addressee()),
        None => one.peers.contains(&request.who),
    }
}

/// Returns a company's name for a list of choices. A peer is labelled as one.
pub fn told_apart(company: &Who) -> String {
    let name = &company.company;
    if company.id.starts_with("c-") {
        say_text(msg!("page-register-peer", name))
    } else {
        name.to_owned()
    }
}

/// How many of the user's details a company has for certain.
fn sure_count(one: &CompanyJson) -> usize {
    one.holds.iter().filter(|hold| hold.sure).count()
}

fn link(one: &CompanyJson) -> Markup {
    name_link(company_path(&one.who.handle), &one.who.company)
}

fn due(request: &RequestJson) -> Markup {
    // The deadline is a date. Using noon keeps it the same date in the reader's time zone.
    let noon = format!("{:.10}T12:00:00Z", request.due.to_string());
    let id = if request.state == RequestState::Overdue {
        "page-register-late"
    } else {
        "page-register-due"
    };
    say(msg!(id, day = locale().day(&noon)))
}

/// Names a thing for use in a sentence, such as "your address".
fn in_sentence(what: &str) -> String {
    match what {
        _ if category_names().any(|known| known == what) => {
            say_text(format!("companies-your-{what}"))
        }
        _ if is_own_detail(what) => your_label(&locale(), &selector_label(&locale(), what)),
        _ => label(what),
    }
}

/// Names a thing for use as a label, such as "Address".
fn label(what: &str) -> String {
    match what {
        _ if category_names().any(|known| known == what) => {
            say_text(format!("companies-thing-{what}"))
        }
        _ if is_path(what) => selector_label(&locale(), what),
        _ => what.to_owned(),
    }
}

/// Renders a summary such as "58 mails and 61 payments. It has your email. It may have your
/// address."
pub fn summary(one: &CompanyJson) -> Markup {
    let counts = one.counts();
    let sentence = |id: &str, sure| {
        let names = one
            .holds
            .iter()
            .filter(|hold| hold.sure == sure)
            .map(|hold| bdi(&in_sentence(&hold.what)));
        let names: Vec<_> = names
            .map(|name| if sure { marked(name) } else { name })
            .collect();
        html! { @if !names.is_empty() { (msg!(id, things = join_short_list(&names))) " " } }
    };

    html! {
        @if !counts.is_empty() { (join_full_list(counts.into_iter().map(|(id, count)| msg!(id, count)))) ". " }
        (sentence("page-register-has", true)) (sentence("page-register-may-have", false))
    }
}

/// A line for each company.
pub fn company_list(list: &[CompanyJson], requests: &[RequestJson]) -> Markup {
    ledger(list, |one| {
        html! {
            div.row {
                h3.name { (link(one)) }
                p.end.until {
                    @if let Some(request) = requests.iter().find(|request| went_to(request, one)) {
                        (due(request))
                    } @else if let Some(first) = timestamp_of(&one.first) {
                        (msg!("page-register-since", month = locale().month(first)))
                    }
                }
            }
            p { (summary(one)) }
        }
    })
}

/// Renders the section of Companies that follows the connected ones.
pub fn section(
    context: &PageContext,
    list: &[CompanyJson],
    requests: &[RequestJson],
    searched: &str,
) -> Markup {
    let is_contract = |one: &CompanyJson| one.bank.as_ref().is_some_and(|paid| paid.contract);
    let shown = context.current_page(list);
    let (contracts, rest) = shown.split_at(shown.partition_point(is_contract));
    let (others, shops) = rest.split_at(rest.partition_point(|one| !one.shop));
    html! {
        @if searched.is_empty() && context.page_offset() == 0 { (suggestions(list)) }
        section.part {
            @if !list.is_empty() {
                (subheading("page-register-title"))
                p {
                    (say("page-register-lead")) " "
                    (link_to("/companies?has=address", "page-register-who-address"))
                }
                @for (title, part) in [("page-register-contracts", contracts), ("page-register-others", others)] {
                    @if !part.is_empty() {
                        @if list.iter().any(is_contract) { (bold_line(title)) }
                        (company_list(part, requests))
                    }
                }
                @if !shops.is_empty() {
                    details open[!searched.is_empty()] {
                        summary { (msg!("page-register-shops", count = shops.len())) }
                        div.opened { (paragraph("page-register-shops-why")) (company_list(shops, requests)) }
                    }
                }
            } @else if searched.is_empty() {
                (subheading("page-register-empty"))
                (paragraph("page-register-empty-how"))
            }
            p.actions {
                @if !searched.is_empty() {
                    (link_to(Url::new("/companies/search").with_param("q", searched), "page-directory-search"))
                } @else {
                    a href="/companies/find" {
                        (say(if list.is_empty() { "page-register-find" } else { "page-register-find-others" }))
                    }
                }
                (link_to("/companies/add", "page-register-add"))
                (link_to("/corrections", "corrections-title"))
            }
        }
    }
}

/// Answers a question such as "Who has my address?" from loans, notes and evidence together.
pub async fn having(context: &PageContext, what: &str) -> PageResult {
    let mut all = listed(context, ListCompanies::new().has(what)).await?;
    all.sort_by_cached_key(|one| sure_count(one) == 0);
    // People and assistants borrow too, and are not in the register.
    let lent = OpenGrants::load_all(context).await?;
    let mut others = lent.holdings_matching(|it| matches_query(it, what));
    let recipients = lent.recipients(|it| matches_query(it, what));
    let listed: HashSet<_> = all.iter().flat_map(|one| &one.peers).collect();
    others.retain(|other| !listed.contains(&other.peer));
    let names = join_full_list(others.iter().map(|other| company_page_link(&other.peer)));
    let is_sure = |one: &CompanyJson| sure_count(one) > 0;
    let shown = context.current_page(&all);
    let count = all.partition_point(is_sure);
    let (sure, maybe) = shown.split_at(shown.partition_point(is_sure));
    let name = in_sentence(if is_path(what) {
        what
    } else {
        category_of(what)
    });
    let possible = all.len() + recipients.len();
    let (id, count) = if count == 0 {
        ("page-having-maybe-title", possible)
    } else {
        ("page-having-title", count)
    };
    let title = say_text(msg!(id, count, thing = name));

    context.screen(Tab::Companies, &title).show(html! {
        (back_to_companies())
        div.top {
            h1 { (title) }
            nav.local aria-label=(say_text("page-having-other")) {
                @for other in ["address", "email", "phone", "bank_account"] {
                    (nav_link(format!("/companies?has={other}"), other == what, label(other)))
                }
            }
        }
        @if !sure.is_empty() { section.part { (subheading("page-having-sure")) (company_list(sure, &[])) } }
        @if !others.is_empty() { p { (msg!("page-having-others", names)) } }
        @if !recipients.is_empty() { p { (msg!("recipients-may-have", names = join_all_names(recipients))) } }
        @if !maybe.is_empty() {
            section.part {
                (subheading("page-having-maybe"))
                (paragraph("page-having-maybe-how"))
                (company_list(maybe, &[]))
            }
        }
        (context.pager(all.len()))
        @if what == "address" { (link_line("/move", "page-move-link")) }
        (link_line("/companies/find", "page-register-find"))
    })
}

pub async fn read(context: &PageContext, name: &str) -> Result<CompanyJson, PageError> {
    context.call(ShowCompany::new(name)).await
}

async fn add_note(context: PageContext, name: String, sent: FormData) -> PageResult {
    let Some(what) = sent.non_empty("what") else {
        return Ok(redirect(company_path(&name)));
    };
    let note = NoteCompany::new(&name, [what])
        .not(sent.value("not") == "true")
        .since(
            sent.non_empty("since")
                .map(|text| OrText::Text(text.to_owned())),
        );
    let noted = context.call(note).await?.who;
    let said = msg!("companies-noted", name = &noted.company);
    Ok(context.redirect_with_success(company_path(&noted.peer.unwrap_or(name)), said))
}

async fn remove(context: PageContext, name: String) -> PageResult {
    let removed = context.call(RemoveCompany::new(name)).await?;
    Ok(correction_forms::done_for(
        &context,
        "/companies",
        "companies-removed",
        &removed,
    ))
}

/// Returns a news item for the companies whose first mail or payment is recent.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mut all = reader
        .list_first_page(ListCompanies::new().brief(true))
        .await?;
    let now = time_text::now();
    all.retain(|one| one.known_by != [KnownBy::Typed] && !one.shop);
    let is_recent = |first: Timestamp| now.since(first) < NEW_FOR && first.since(now) < NEW_FOR;
    let mut new: Vec<_> = all
        .iter()
        .filter(|one| timestamp_of(&one.first).is_some_and(is_recent))
        .collect();
    new.sort_by_key(|one| Reverse(&one.first));
    let several = msg!("page-register-news", count = new.len());

    // The notification names no company. Others may see it, and a clinic's name would reveal too
    // much.
    let notice = say_text(several.clone()) + ".";
    let cause = Vec::from_iter(new.iter().map(|one| one.who.handle.as_str())).join(" ");
    let item = match new[..] {
        [] if all.is_empty() => return Ok(Vec::new()),
        // If no older company is known, none of them stands out as new.
        _ if new.is_empty() || new.len() == all.len() => {
            let title = msg!("page-found-companies", count = all.len());
            let line = html! { (join_short_list(all.iter().map(link))) "." };
            return Ok(vec![
                NewsItem::new(Rank::Figure, title, "/companies/found", line).cause(all.len()),
            ]);
        }
        [one] => {
            let title = msg!("page-register-new", name = &one.who.company);
            NewsItem::new(
                Rank::NewCompany,
                title,
                company_path(&one.who.handle),
                summary(one),
            )
        }
        _ => NewsItem::new(
            Rank::NewCompany,
            several,
            "/companies",
            html! { (join_short_list(new.into_iter().map(link))) "." },
        ),
    };
    Ok(vec![
        item.cause(cause).notification("insights-notice", notice),
    ])
}

/// The user's requests that no company has answered yet.
pub async fn open_requests(context: &PageContext) -> Result<Vec<RequestJson>, PageError> {
    let mut all = context
        .list_all(ListRights::new().direction(RequestDirection::Out))
        .await?;
    all.retain(is_open);
    Ok(all)
}

fn is_open(request: &RequestJson) -> bool {
    request.state.is_running() || request.state == RequestState::Overdue
}
