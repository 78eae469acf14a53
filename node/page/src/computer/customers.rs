//! A company's screens of its customers: the table with its search, what they did, and the downloads.

pub(crate) mod news;

use std::collections::BTreeMap;

use allod_api::{
    CustomerFileJson, CustomerNameJson, DownloadCustomers, DownloadRequest, FieldJson, ForgetDownload, ListCustomers,
    ListDownloads, ListedCustomerJson, ListedLoanJson, ShowCustomerNews,
};
use allod_messages::{
    customers::{deed, labels, name, purpose_name},
    things,
};
use allod_protocol::step::command::PeerState;
use axum::{Router, http::StatusCode, response::IntoResponse};
use maud::{Markup, html};

use self::news::{deeds, gone_button, why_to_delete};
use crate::framework::{
    FormData, LINES, Locale, Page, PageContext, PageResult, Tab, back, bdi, company_places, customer_path, get,
    get_post, go, marked, post, time,
};

/// Loans of one customer in the table, and things of each. The customer's own screen has them all.
const LOANS_SHOWN: usize = 4;
const THINGS_SHOWN: usize = 8;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/customers", get(table))
        .route("/activity", get(activity))
        .route("/downloads", get_post(downloads, download))
        .route("/downloads/{id}/gone", post(gone))
}

async fn table(context: PageContext, asked: FormData) -> PageResult {
    if !context.is_company() {
        return Ok(go("/companies"));
    }
    let (search, purpose) = (asked.some("q"), asked.some("purpose"));
    if purpose.is_some() && context.is_refresh() {
        return Ok(StatusCode::CONFLICT.into_response());
    }
    let request =
        ListCustomers::new().search(search).purpose(purpose).limit(LINES).after(context.skipped().to_string());
    let table = context.try_call(request).await.map_err(|error| context.refused("/customers", &error))?;
    let locale = &context.locale;
    let title = match (search, purpose) {
        (Some(words), _) => locale.say(msg!("customers-found", count = table.found, words)),
        (None, Some(_)) => locale.say(msg!("customers-lending", count = table.found)),
        (None, None) => locale.say(msg!("customers-title", count = table.found)),
    };
    let title = context.counted(table.found, title);
    let is_empty = table.found == 0 && search.is_none() && purpose.is_none() && context.is_complete();
    let content = html! {
        // Each showing of values is counted, so such a screen does not refresh by itself.
        div.top data-still[purpose.is_some()] { h1 { (title) } (company_places(locale, "/customers")) }
        @if is_empty {
            p.lead { (locale.say("customers-none-how")) }
            div.actions { a.button href="/code" { (locale.say("customers-way-code")) } }
        } @else {
            (search_form(locale, &table.purposes, search, purpose))
        }
        @if table.found == 0 && search.is_some() {
            p { (locale.say(if purpose.is_some() { "customers-whole-words" } else { "customers-name-a-purpose" })) }
        }
        @if !table.items.is_empty() {
            table.customers {
                caption { (locale.say(if purpose.is_some() { "customers-counted" } else { "customers-uncounted" })) }
                thead {
                    tr {
                        @for id in ["name", "lends", "since", "last"] {
                            th scope="col" { (locale.say(format!("customers-column-{id}"))) }
                        }
                    }
                }
                tbody { @for one in &table.items { (row(locale, one)) } }
            }
        }
        (context.pager(table.found))
        @if table.found > 0 { (download_form(&context, table.found, search, purpose)) }
    };
    Ok(context.screen(Tab::Customers, &locale.text("page-place-customers"), &content))
}

fn search_form(locale: &Locale, purposes: &[String], search: Option<&str>, chosen: Option<&str>) -> Markup {
    let unlisted = chosen.filter(|chosen| purposes.iter().all(|purpose| purpose != chosen));
    html! {
        form.filters role="search" action="/customers" {
            div.field {
                label for="q" { (locale.say("customers-search")) }
                input #q type="search" name="q" maxlength="64" value=[search];
            }
            div.field {
                label for="purpose" { (locale.say("customers-purpose")) }
                select #purpose name="purpose" {
                    option value="" { (locale.say("customers-no-purpose")) }
                    @for purpose in purposes.iter().map(String::as_str).chain(unlisted) {
                        option value=(purpose) selected[chosen == Some(purpose)] { (purpose_name(locale, purpose)) }
                    }
                }
            }
            button { (locale.say("customers-show")) }
        }
    }
}

fn row(locale: &Locale, one: &ListedCustomerJson) -> Markup {
    html! {
        tr {
            th scope="row" {
                b { (link(locale, &one.who)) }
                @if one.who.self_named { span.hint { (locale.say("customers-self-named")) } }
                @if let Some(number) = &one.who.customer {
                    span.hint { (locale.say(msg!("customers-number", number))) }
                }
            }
            td {
                @match one.state.known() {
                    Some(PeerState::Closed) => p.soft { (locale.say("customers-closed")) },
                    Some(PeerState::Frozen) => p.late { (locale.say("customers-frozen")) },
                    _ if one.lent.is_empty() => p.soft { (locale.say("customers-nothing")) },
                    _ => {},
                }
                @for loan in one.lent.iter().take(LOANS_SHOWN) { (lent(locale, loan)) }
                @if one.lent.len() > LOANS_SHOWN { p { "…" } }
            }
            td.soft { (locale.since(one.since.0)) }
            td {
                @if let Some(last) = &one.last {
                    p.sentence { (deed(locale, last)) }
                    span.hint { (locale.moment(last.at.0)) }
                }
            }
        }
    }
}

fn lent(locale: &Locale, loan: &ListedLoanJson) -> Markup {
    let mut values = BTreeMap::<&str, Vec<String>>::new();
    for one in &loan.values {
        values.entry(&one.selector).or_default().push(things::written(
            locale,
            &one.selector,
            one.r#type.as_str(),
            &one.value,
        ));
    }
    let field = |selector: &str| {
        let rest = if selector.contains("/*/") { "…" } else { "" };
        values.get(selector).map(|texts| things::text_field(texts.join(", ") + rest))
    };
    let fields: Vec<Option<FieldJson>> = loan.selectors.iter().map(|selector| field(selector)).collect();
    let selectors = loan.selectors.iter().map(String::as_str);
    let things = things::gather(locale, selectors.zip(fields.iter().map(Option::as_ref)).collect());
    html! {
        @if values.is_empty() {
            p { (locale.some_of(&Vec::from_iter(labels(locale, &loan.selectors).iter().map(|label| bdi(label))))) }
        } @else {
            @for thing in things.iter().take(THINGS_SHOWN) {
                p {
                    span.soft.small { (bdi(&thing.label)) } " "
                    @if thing.value.is_empty() {
                        span.soft { (locale.say("page-value-none")) }
                    } @else {
                        span.yours { (marked(bdi(&things::shortened(&thing.value)))) }
                    }
                }
            }
            @if things.len() > THINGS_SHOWN { p { "…" } }
        }
        span.hint {
            (bdi(&purpose_name(locale, &loan.purpose)))
            @if let Some(ends) = time(&loan.ends) { ", " (locale.until(Some(ends))) }
        }
    }
}

fn download_form(context: &PageContext, count: usize, search: Option<&str>, purpose: Option<&str>) -> Markup {
    let locale = &context.locale;
    html! {
        form.note #download method="post" action=(context.to("/downloads")) {
            h2 { (locale.say("downloads-form")) }
            p { (locale.say(if purpose.is_some() { "downloads-form-values" } else { "downloads-form-names" })) }
            input type="hidden" name="q" value=[search];
            input type="hidden" name="purpose" value=[purpose];
            div.actions { button.second { (locale.say(msg!("downloads-form-do", count))) } }
        }
    }
}

async fn download(context: PageContext, sent: FormData) -> PageResult {
    let [search, purpose] = ["q", "purpose"].map(|name| sent.some(name).map(str::to_owned));
    let body = DownloadRequest { search, purpose, file: None, lang: Some(context.locale.lang().as_str().to_owned()) };
    let made = context.try_call(DownloadCustomers { body }).await;
    let CustomerFileJson { recorded, csv } = made.map_err(|error| context.refused("/downloads", &error))?;
    Ok(allod_messages::letter_format::attachment(&recorded.file, "text/csv; charset=utf-8", csv))
}

async fn downloads(context: PageContext) -> PageResult {
    let (locale, all) = (&context.locale, context.items(ListDownloads::new()).await?);
    let due = all.iter().filter(|download| !download.delete_for.is_empty()).count();
    let title = locale.say(msg!("downloads-title", due, count = all.len()));
    let content = html! {
        div.top {
            h1 { (context.counted(due, title)) }
            (company_places(locale, "/downloads"))
            p.lead { (locale.say("downloads-lead")) }
        }
        ul.ledger {
            @for one in context.paged(&all) {
                li id=(one.download) {
                    h2.name { (bdi(&one.file)) }
                    p.soft {
                        (locale.say(msg!("downloads-holds", count = one.rows, day = locale.day(&one.at))))
                        " "
                        @match &one.purpose {
                            Some(purpose) => { (purpose_name(locale, purpose)) "." },
                            None => (locale.say("downloads-no-values")),
                        }
                    }
                    @if !one.delete_for.is_empty() {
                        p { span.late { (locale.say("downloads-due")) } " " (why_to_delete(locale, one)) }
                    }
                    @let action = context.to(&format!("/downloads/{}/gone?then=/downloads", one.download));
                    (gone_button(locale, &action, one))
                }
            }
        }
        (context.pager(all.len()))
    };
    Ok(context.screen(Tab::Customers, &locale.text("page-place-downloads"), &content))
}

async fn gone(context: PageContext, id: String) -> PageResult {
    context.call(ForgetDownload::new(&id)).await?;
    let said = if context.is_complete() { "downloads-forgotten" } else { "downloads-forgotten-partly" };
    Ok(context.done(&context.query.then(), context.locale.say(said)))
}

async fn activity(context: PageContext) -> PageResult {
    let (locale, news) = (&context.locale, context.call(ShowCustomerNews::new()).await?);
    let content = html! {
        (back("/", locale.say("page-place-today")))
        (locale.heading("customers-deeds", "customers-deeds-kept"))
        (deeds(locale, context.paged(&news.deeds)))
        (context.pager(news.deeds.len()))
    };
    Ok(context.screen(Tab::Today, &locale.text("customers-deeds"), &content))
}

/// A customer's name as a link to their screen.
pub fn link(locale: &Locale, who: &CustomerNameJson) -> Markup {
    html! { a href=(customer_path(&who.person)) { (name(locale, who)) } }
}
