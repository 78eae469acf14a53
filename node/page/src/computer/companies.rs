//! Screens for companies without Allod: their list, what one of them holds, and who holds a given detail.

pub(crate) mod choices;
pub(crate) mod correct;
mod holdings;
pub(crate) mod newsletters;
pub(crate) mod same;
mod suggestions;
mod unknown;

use std::{collections::HashSet, time::Duration};

use allod_api::{
    CompanyJson, KnownBy, ListCompanies, ListRights, NoteCompany, RemoveCompany, RequestDirection, RequestJson,
    RequestState, ShowCompany, Time, Url, Who,
    things::{answers, is_path, known, thing},
};
use allod_client::ClientError;
use allod_formats::time_text::{self, parse_rfc3339};
use allod_messages::things::{is_mine, selector_label, yours};
use axum::Router;
use maud::{Markup, html};

use self::{holdings::holdings, suggestions::suggestions};
use crate::framework::{
    FormData, Item, Lent, Locale, Page, PageContext, PageError, PageResult, Rank, Reader, Tab, back, bdi, company,
    company_path, get_post, go, marked, post,
};

/// A company counts as new for this long after its first mail or payment: a week, plus a bank's booking delay.
const NEW_FOR: Duration = Duration::from_secs(9 * 86_400);

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/correct", get_post(correct::one, correct::save))
        .route("/correct/unknown", get_post(unknown::ask, unknown::save))
        .route("/corrections", get_post(correct::all, correct::undo))
        .route("/companies/{peer}/note", post(note))
        .route("/companies/{peer}/remove", post(remove))
        .route("/companies/{peer}/same", get_post(same::choose, same::merge))
        .route("/companies/{peer}/reset", post(same::reset))
        .route("/companies/{peer}/recipient", post(choices::choose_recipient))
        .route("/companies/{peer}/country", post(choices::say_country))
        .route("/companies/{peer}/unsubscribe", post(newsletters::unsubscribe))
}

/// The companies that are not connected: contracts first and shops last.
pub async fn without_allod(context: &PageContext) -> Result<Vec<CompanyJson>, PageError> {
    if context.is_company() { Ok(Vec::new()) } else { context.items(ListCompanies::new().brief(true)).await }
}

/// A request of the person that a company has not answered yet.
pub struct OpenRequest {
    pub id: String,
    pub right: &'static str,
    pub due: Time,
    pub is_overdue: bool,
    /// The peer that got it over Allod.
    pub who: String,
    /// The id of the company, if it went by letter.
    pub addressee: Option<String>,
}

/// Whether a request went to this company, by letter or to one of its peers.
fn went_to(request: &OpenRequest, one: &CompanyJson) -> bool {
    request.addressee.as_ref().map_or_else(|| one.peers.contains(&request.who), |id| one.ids.contains(id))
}

/// Returns a company's name for a list of choices. A peer is labelled as one.
pub fn told_apart(locale: &Locale, company: &Who) -> String {
    let name = &company.company;
    if company.id.starts_with("c-") { locale.text(msg!("page-register-peer", name)) } else { name.to_owned() }
}

fn link(one: &CompanyJson) -> Markup {
    html! { a href=(company_path(&one.who.handle)) { (bdi(&one.who.company)) } }
}

fn due(locale: &Locale, request: &OpenRequest) -> Markup {
    // The deadline is a date. Using noon keeps it the same date in the reader's time zone.
    let noon = format!("{:.10}T12:00:00Z", request.due.to_string());
    let id = if request.is_overdue { "page-register-late" } else { "page-register-due" };
    locale.say(msg!(id, day = locale.day(&noon)))
}

/// Names a thing for use in a sentence, such as "your address".
fn in_sentence(locale: &Locale, what: &str) -> String {
    match what {
        _ if known().any(|known| known == what) => locale.text(format!("companies-your-{what}")),
        _ if is_mine(what) => yours(locale, &selector_label(locale, what)),
        _ => label(locale, what),
    }
}

/// Names a thing for use as a label, such as "Address".
fn label(locale: &Locale, what: &str) -> String {
    match what {
        _ if known().any(|known| known == what) => locale.text(format!("companies-thing-{what}")),
        _ if is_path(what) => selector_label(locale, what),
        _ => what.to_owned(),
    }
}

/// Renders a summary such as "58 mails and 61 payments. It has your email. It may have your address."
pub fn summary(locale: &Locale, one: &CompanyJson) -> Markup {
    let counts: Vec<_> = one.counts().into_iter().map(|(id, count)| locale.say(msg!(id, count))).collect();
    let sentence = |id: &str, sure| {
        let names = one.holds.iter().filter(|hold| hold.sure == sure).map(|hold| bdi(&in_sentence(locale, &hold.what)));
        let names: Vec<_> = names.map(|name| if sure { marked(name) } else { name }).collect();
        html! { @if !names.is_empty() { (locale.say(msg!(id, things = locale.some_of(&names)))) " " } }
    };
    html! {
        @if !counts.is_empty() { (locale.list(&counts)) ". " }
        (sentence("page-register-has", true)) (sentence("page-register-may-have", false))
    }
}

/// A line for each company.
pub fn ledger(locale: &Locale, list: &[CompanyJson], requests: &[OpenRequest]) -> Markup {
    html! {
        ul.ledger {
            @for one in list {
                li {
                    div.row {
                        h3.name { (link(one)) }
                        p.end.until {
                            @if let Some(request) = requests.iter().find(|request| went_to(request, one)) {
                                (due(locale, request))
                            } @else if let Some(first) = one.first.as_deref().and_then(parse_rfc3339) {
                                (locale.say(msg!("page-register-since", month = locale.month(first))))
                            }
                        }
                    }
                    p { (summary(locale, one)) }
                }
            }
        }
    }
}

/// Renders the section of Companies that follows the connected ones.
pub fn section(context: &PageContext, list: &[CompanyJson], requests: &[OpenRequest], searched: &str) -> Markup {
    let locale = &context.locale;
    let is_contract = |one: &CompanyJson| one.bank.as_ref().is_some_and(|paid| paid.contract);
    let (contracts, rest) = context.paged(list).split_at(context.paged(list).partition_point(is_contract));
    let (others, shops) = rest.split_at(rest.partition_point(|one| !one.shop));
    html! {
        @if searched.is_empty() && context.skipped() == 0 { (suggestions(locale, list)) }
        section.part {
            @if !list.is_empty() {
                h2 { (locale.say("page-register-title")) }
                p {
                    (locale.say("page-register-lead")) " "
                    (locale.link("/companies?has=address", "page-register-who-address"))
                }
                @for (title, part) in [("page-register-contracts", contracts), ("page-register-others", others)] {
                    @if !part.is_empty() {
                        @if list.iter().any(is_contract) { p { b { (locale.say(title)) } } }
                        (ledger(locale, part, requests))
                    }
                }
                @if !shops.is_empty() {
                    details open[!searched.is_empty()] {
                        summary { (locale.say(msg!("page-register-shops", count = shops.len()))) }
                        div.opened { p { (locale.say("page-register-shops-why")) } (ledger(locale, shops, requests)) }
                    }
                }
            } @else if searched.is_empty() {
                h2 { (locale.say("page-register-empty")) }
                p { (locale.say("page-register-empty-how")) }
            }
            p.actions {
                @if !searched.is_empty() {
                    (locale.link(Url::new("/companies/search").with("q", searched).as_str(), "page-directory-search"))
                } @else {
                    a href="/companies/find" {
                        (locale.say(if list.is_empty() { "page-register-find" } else { "page-register-find-others" }))
                    }
                }
                (locale.link("/companies/add", "page-register-add"))
                (locale.link("/corrections", "corrections-title"))
            }
        }
    }
}

/// Answers a question such as "Who has my address?" from loans, notes and evidence together.
pub async fn having(context: &PageContext, what: &str) -> PageResult {
    let all = context.items(ListCompanies::new().has(what)).await?;
    // People and assistants borrow too, and are not in the register.
    let mut others = Lent::all(context).await?.having(|lent| answers(lent, what));
    let listed: HashSet<&String> = all.iter().flat_map(|one| &one.peers).collect();
    others.retain(|other| !listed.contains(&other.peer));
    let others: Vec<_> = others.iter().map(|other| company(&other.peer)).collect();
    let is_sure = |one: &CompanyJson| one.holds.iter().any(|hold| hold.sure);
    let (sure, maybe) = context.paged(&all).split_at(context.paged(&all).partition_point(is_sure));
    let (locale, count) = (&context.locale, all.partition_point(is_sure));
    let name = in_sentence(locale, if is_path(what) { what } else { thing(what) });
    let (id, count) = if count == 0 { ("page-having-maybe-title", all.len()) } else { ("page-having-title", count) };
    let title = locale.text(msg!(id, count, thing = name));
    let content = html! {
        (back("/companies", locale.say("page-place-companies")))
        div.top {
            h1 { (title) }
            nav.local aria-label=(locale.text("page-having-other")) {
                @for other in ["address", "email", "phone", "bank_account"] {
                    a href={ "/companies?has=" (other) } aria-current=[(other == what).then_some("page")] {
                        (label(locale, other))
                    }
                }
            }
        }
        @if !sure.is_empty() { section.part { h2 { (locale.say("page-having-sure")) } (ledger(locale, sure, &[])) } }
        @if !others.is_empty() { p { (locale.say(msg!("page-having-others", names = locale.list(&others)))) } }
        @if !maybe.is_empty() {
            section.part {
                h2 { (locale.say("page-having-maybe")) }
                p { (locale.say("page-having-maybe-how")) }
                (ledger(locale, maybe, &[]))
            }
        }
        (context.pager(all.len()))
        @if what == "address" { p { (locale.link("/move", "page-move-link")) } }
        p { (locale.link("/companies/find", "page-register-find")) }
    };
    Ok(context.screen(Tab::Companies, &title, &content))
}

pub async fn read(context: &PageContext, name: &str) -> Result<CompanyJson, PageError> {
    context.call(ShowCompany::new(name)).await
}

/// The page of a company without Allod.
pub async fn one(context: &PageContext, name: &str, mut requests: Vec<OpenRequest>, bills: Markup) -> PageResult {
    let one = match context.try_call(ShowCompany::new(name)).await {
        Ok(one) => one,
        Err(error) => return choices::which(context, &error, company_path).await,
    };
    if let Some(peer) = one.who.peer.as_deref().filter(|peer| *peer != name) {
        return Ok(go(&company_path(peer)));
    }
    let (locale, who, name) = (&context.locale, &one.who, &one.who.company);
    requests.retain(|request| went_to(request, &one));
    let sure = one.holds.iter().filter(|hold| hold.sure).count();
    let title = match sure {
        0 if one.shop => "page-register-one-shop",
        0 => "page-register-one-unknown",
        _ if one.known_by == [KnownBy::Typed] => "page-register-one-noted",
        _ => "page-register-one",
    };
    let (new, held) = (Url::new("/requests/new").with("who", &who.handle), holdings(context, &one).await?);
    let newsletters = newsletters::section(context, &one).await?;
    let content = html! {
        (back("/companies", locale.say("page-place-companies")))
        div.top {
            h1 { (locale.say(msg!(title, name, count = sure, more = one.holds.len() - sure))) }
            p.lead { (locale.say(if one.shop { "page-register-shop-lead" } else { "page-register-one-lead" })) }
            (payments_link(locale, &one))
            (same::namesakes(context, &one))
        }
        (held)
        (bills)
        section.part {
            h2 { (locale.say(msg!("page-register-write", name))) }
            ul.ledger {
                @for request in &requests {
                    li {
                        div.row {
                            a href={ "/requests/" (request.id) } { (locale.say(format!("right-{}", request.right))) }
                            span.end.until { (due(locale, request)) }
                        }
                    }
                }
                @let is_new = |right: &&str| requests.iter().all(|open| open.right != *right);
                @for right in ["access", "rectify", "erase"].into_iter().filter(is_new) {
                    li {
                        (locale.link(new.clone().with("right", right).as_str(), format!("page-register-{right}")))
                        span.soft { (locale.say(format!("page-register-{right}-how"))) }
                    }
                }
                li { (locale.link(new.as_str(), "page-register-other")) }
            }
        }
        (newsletters)
        (choices::recipient(context, who))
        (correct::section(context, &one))
        (same::section(context, &one))
        details {
            summary { (locale.say("page-register-not-mine")) }
            form.opened method="post" action=(context.to(&format!("{}/remove", company_path(&who.handle)))) {
                @let is_typed = one.known_by == [KnownBy::Typed];
                p { (locale.say(if is_typed { "page-register-remove-how" } else { "page-register-hide-how" })) }
                div.actions { button.second { (locale.say("page-register-remove")) } }
            }
        }
    };
    Ok(context.screen(Tab::Companies, name, &content))
}

/// Renders the links to what the person paid a company, and to the salaries that it paid.
fn payments_link(locale: &Locale, one: &CompanyJson) -> Markup {
    let Some(paid) = &one.bank else { return Markup::default() };
    let payments = Url::new("/payments").with("company", &one.who.id);
    html! {
        p.actions {
            @if paid.payments > 0 {
                (locale.link(payments.as_str(), msg!("payments-of-company", count = paid.payments)))
            }
            @if paid.salaries > 0 {
                a href=(payments.with("category", "income").as_str()) {
                    (locale.say(msg!("payments-see-income", name = &one.who.company)))
                }
            }
        }
    }
}

/// What a connected company has besides its loans.
pub async fn besides_loans(context: &PageContext, one: &CompanyJson) -> Result<Markup, PageError> {
    let mut one = one.clone();
    one.holds.retain(|hold| hold.by != KnownBy::Peer);
    let payments = payments_link(&context.locale, &one);
    if one.holds.is_empty() {
        return Ok(payments);
    }
    let held = holdings(context, &one).await?;
    let newsletters = newsletters::section(context, &one).await?;
    Ok(html! { section.part { h2 { (context.locale.say("page-register-besides")) } (held) (payments) } (newsletters) })
}

async fn note(context: PageContext, name: String, sent: FormData) -> PageResult {
    if !sent.one("what").is_empty() {
        let note = NoteCompany::new(&name, [sent.one("what")]).not(sent.one("not") == "true");
        let noted = context.call(note.since(sent.some("since"))).await?.who;
        let said = context.locale.say(msg!("companies-noted", name = &noted.company));
        return Ok(context.done(&company_path(noted.peer.as_deref().unwrap_or(&name)), said));
    }
    Ok(go(&company_path(&name)))
}

async fn remove(context: PageContext, name: String) -> PageResult {
    let removed = context.call(RemoveCompany::new(name)).await?;
    let said = context.locale.say(msg!("companies-removed", name = &removed.who.company));
    Ok(correct::done(&context, "/companies", said, removed.corrections.get(..1).unwrap_or_default()))
}

/// Returns a news item for the companies whose first mail or payment is recent.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (mut all, locale, now) =
        (reader.items(ListCompanies::new().brief(true)).await?, &reader.locale, time_text::now());
    all.retain(|one| one.known_by != [KnownBy::Typed] && !one.shop);
    let is_new = |one: &&CompanyJson| {
        let first = one.first.as_deref().and_then(parse_rfc3339);
        first.is_some_and(|first| u128::from(now.as_millis().abs_diff(first.as_millis())) < NEW_FOR.as_millis())
    };
    let mut new: Vec<_> = all.iter().filter(is_new).collect();
    new.sort_by(|one, other| other.first.cmp(&one.first));
    let item = match new[..] {
        [] if all.is_empty() => return Ok(Vec::new()),
        // If no older company is known, none of them stands out as new.
        _ if new.is_empty() || new.len() == all.len() => {
            let title = locale.say(msg!("page-found-companies", count = all.len()));
            let names: Vec<_> = all.iter().map(|one| bdi(&one.who.company)).collect();
            let line = html! { (locale.some_of(&names)) "." };
            return Ok(vec![Item::new(Rank::Figure, title, "/companies/found".to_owned(), line)]);
        }
        [one] => {
            let title = locale.say(msg!("page-register-new", name = &one.who.company));
            Item::new(Rank::NewCompany, title, company_path(&one.who.handle), summary(locale, one))
        }
        _ => {
            let names: Vec<_> = new.iter().map(|one| link(one)).collect();
            let title = locale.say(msg!("page-register-news", count = new.len()));
            Item::new(Rank::NewCompany, title, "/companies".to_owned(), html! { (locale.some_of(&names)) "." })
        }
    };
    // The notification names no company. Others may see it, and a clinic's name would reveal too much.
    let line = locale.text(msg!("page-register-news", count = new.len())) + ".";
    Ok(vec![item.notice(locale.text("insights-notice"), line)])
}

/// The person's requests that no company has answered yet.
pub async fn open_requests(context: &PageContext) -> Result<Vec<OpenRequest>, PageError> {
    let mut all = context.all(ListRights::new().direction(RequestDirection::Out)).await?;
    all.retain(|request| request.state.is_running() || request.state == RequestState::Overdue);
    let open = |request: RequestJson| OpenRequest {
        id: request.request,
        right: request.right.word(),
        due: request.due,
        is_overdue: request.state == RequestState::Overdue,
        who: request.who,
        addressee: request.letter.map(|letter| letter.proceeding.addressee()),
    };
    Ok(all.into_iter().map(open).collect())
}
