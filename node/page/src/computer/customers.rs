//! A company's screens of its customers: the table with its search, what they did, and the
//! downloads.

pub(crate) mod news;

use allod_api::{
    CustomerFileJson, CustomerNameJson, CustomerTableJson, DownloadCustomers, DownloadRequest,
    ForgetDownload, ListCustomers, ListDownloads, ListedCustomerJson, ListedLoanJson, OptionalWord,
    ShowCustomerNews, Url,
};
use allod_messages::{
    customers::{describe_deed, labels, name, purpose_name, recorded_name},
    fields,
    letter_format::attachment,
    record_text::text_in,
};
use allod_protocol::step::command::PeerState;
use axum::{http::StatusCode, response::IntoResponse};
use itertools::Itertools;
use maud::{Markup, Render, html};

use self::news::{deeds, gone_button, still_reading, why_to_delete};
use crate::{
    computer::tabs::for_a_company,
    framework::{
        FormData, LINES_PER_PAGE, PageContext, PageResult, Routes, Select, Tab, address_on_shard,
        bdi, companies_navigation, customer_path, marked, parts::*, redirect, timestamp_of,
    },
};

/// Loans of one customer in the table, and things of each. The customer's own screen has them all.
const LOANS_SHOWN: usize = 4;
const DETAILS_SHOWN: usize = 8;

pub fn routes() -> Routes {
    Routes::new()
        .get("/customers", table)
        .get("/activity", activity)
        .get_post("/downloads", downloads, download)
        .post("/downloads/{id}/gone", gone)
}

async fn table(context: PageContext, asked: FormData) -> PageResult {
    for_a_company(&context, "/companies")?;
    let search = asked.non_empty("q");
    let purpose = asked.non_empty("purpose");
    if purpose.is_some() && context.is_refresh() {
        return refresh_values(&context, &asked).await;
    }

    let request = ListCustomers::new()
        .search(search)
        .purpose(purpose)
        .limit(LINES_PER_PAGE)
        .after(context.page_offset().to_string());
    let table = context
        .call_or_redirect(request.so_far(true), "/customers")
        .await?;
    let count = table.found;
    let title = match (search, purpose) {
        (Some(words), _) => msg!("customers-found", count, words),
        (None, Some(_)) => msg!("customers-lending", count),
        (None, None) => msg!("customers-title", count),
    };
    let title = context.count_title(count, title);
    let is_empty = count == 0
        && search.is_none()
        && purpose.is_none()
        && context.have_all_shards_answered()
        && !table.partial;
    let refresh = purpose.map(|purpose| refresh_url(purpose, &table.items));

    context.screen(Tab::Customers, "page-place-customers").show(html! {
        div.top data-refresh=[refresh.as_ref().map(Url::as_str)] {
            @if table.partial { (still_reading(&context, "starting-table")) } @else { h1 { (title) } }
            (companies_navigation("/customers"))
        }
        @if is_empty {
            (lead_line("customers-none-how"))
            div.actions {
                (button_to("/code", "customers-way-code"))
                (secondary_button_to("/import", "customers-way-list"))
            }
        } @else {
            (search_form(&table.purposes, search, purpose))
        }
        @if count == 0 && search.is_some() && !table.partial {
            (paragraph(if purpose.is_some() { "customers-whole-words" } else { "customers-name-a-purpose" }))
        }
        @if !table.items.is_empty() {
            table.customers {
                caption { (say(if purpose.is_some() { "customers-counted" } else { "customers-uncounted" })) }
                thead {
                    tr {
                        @for id in ["name", "connected", "record", "lends", "last"] {
                            th scope="col" { (say(format!("customers-column-{id}"))) }
                        }
                    }
                }
                tbody { @for one in &table.items { (row(one)) } }
            }
        }
        (context.pager(count))
        @if count > table.unconnected && !table.partial { (download_form(&context, &table, search, purpose)) }
        @if !is_empty { (link_line("/import", "customers-way-list")) }
    })
}

/// The address at which the script asks whether the values in these rows are out of date.
fn refresh_url(purpose: &str, rows: &[ListedCustomerJson]) -> Url {
    let url = Url::new("/customers").with_param("purpose", purpose);
    rows.iter().fold(url, |url, row| {
        url.with_param(&row.who.person, &last_activity(row))
    })
}

/// Leaves a table of values for the one without them, once a customer in it has changed or taken
/// back something. Reading the values again would count as a use of everybody's.
async fn refresh_values(context: &PageContext, shown: &FormData) -> PageResult {
    // Those who did something last are listed first.
    let latest = context
        .call(ListCustomers::new().limit(LINES_PER_PAGE).so_far(true))
        .await?;
    let is_outdated = |row: &ListedCustomerJson| {
        shown
            .non_empty(&row.who.person)
            .is_some_and(|at| at != last_activity(row))
    };
    if latest.items.iter().any(is_outdated) {
        return Ok(redirect("/customers"));
    }
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// When a customer last did something, in milliseconds.
fn last_activity(row: &ListedCustomerJson) -> String {
    row.last
        .as_ref()
        .map_or(0, |deed| deed.at.0.as_millis())
        .to_string()
}

fn search_form(purposes: &[String], search: Option<&str>, chosen: Option<&str>) -> Markup {
    let purposes = purposes.iter().map(String::as_str).chain(chosen).unique();
    html! {
        form.filters role="search" action="/customers" {
            div.field {
                label for="q" { (say("customers-search")) }
                input #q type="search" name="q" maxlength="64" value=[search];
            }
            (Select::new("purpose", "customers-purpose")
                .option("", "customers-no-purpose")
                .options(purposes.map(|purpose| (purpose, purpose_name(&locale(), purpose).render())))
                .selected(chosen.unwrap_or_default()))
            (main_button("customers-show"))
        }
    }
}

fn row(one: &ListedCustomerJson) -> Markup {
    html! {
        tr {
            th scope="row" {
                (named(one))
                @if let Some(number) = &one.who.customer {
                    span.hint { (msg!("customers-number", number)) }
                }
            }
            td {
                @match one.since {
                    None => (muted_text("customers-unconnected")),
                    Some(_) if !one.connected => (muted_text("customers-closed")),
                    Some(since) => (msg!("customers-connected", since = locale().since(since.0))),
                }
            }
            td { @if let Some(contact) = &one.contact { (own_values(&contact.fields)) } }
            td {
                @if one.state.is(PeerState::Frozen) {
                    (warning_line("customers-frozen"))
                } @else if one.paused {
                    (muted_paragraph("customers-paused"))
                } @else if one.connected && one.lent.is_empty() {
                    (muted_paragraph("customers-nothing"))
                }
                @for loan in one.lent.iter().take(LOANS_SHOWN) { (lent(loan)) }
                @if one.lent.len() > LOANS_SHOWN { p { "…" } }
            }
            td {
                @if let Some(last) = &one.last {
                    p.sentence { (describe_deed(&locale(), last)) }
                    span.hint { (locale().moment(last.at.0)) }
                }
            }
        }
    }
}

/// A customer's name as a link to their screen. The company's own record comes before what they
/// call themselves.
fn named(one: &ListedCustomerJson) -> Markup {
    let who = &one.who;
    let recorded = recorded_name(one);
    let contact = if one.state.is_none() {
        one.contact.as_ref()
    } else {
        None
    };
    html! {
        @if let Some(contact) = contact {
            @let path = Url::new("/customer-list/row").segment(fields::split_path(&contact.record).1);
            b { (name_link(address_on_shard(one.shard, path.as_str()), &fields::shortened(&who.name))) }
        } @else if let Some(recorded) = recorded {
            b { (name_link(customer_path(&who.person), &recorded)) }
            @if recorded != who.name { span.hint { (msg!("customers-in-allod", name = name(&locale(), who))) } }
        } @else {
            b { (link(who)) }
            @if who.self_named { span.hint { (say("customers-self-named")) } }
        }
    }
}

/// How to reach a customer, by the company's own record.
fn own_values(fields: &serde_json::Value) -> Markup {
    let line = |names: &[&str]| {
        names
            .iter()
            .map(|name| text_in(fields, name))
            .filter(|one| !one.is_empty())
            .join(" ")
    };
    let lines = [
        line(&["street"]),
        line(&["postcode", "city"]),
        line(&["email"]),
        line(&["phone"]),
    ];
    html! { @for line in lines.iter().filter(|line| !line.is_empty()) { p.small { (bdi(&fields::shortened(line))) } } }
}

fn lent(loan: &ListedLoanJson) -> Markup {
    let written = loan.values.iter().map(|one| {
        (
            &one.selector,
            fields::format_value(&locale(), &one.selector, one.r#type.as_str(), &one.value),
        )
    });
    let values = written.into_group_map();
    let field = |selector: &String| {
        let rest = if fields::is_column(selector) {
            "…"
        } else {
            ""
        };
        values
            .get(selector)
            .map(|texts| fields::text_field(texts.join(", ") + rest))
    };
    let fields: Vec<_> = loan.selectors.iter().map(field).collect();
    let selectors = loan.selectors.iter().map(String::as_str);
    let things = fields::group_fields(
        &locale(),
        selectors.zip(fields.iter().map(Option::as_ref)).collect(),
    );

    html! {
        @if values.is_empty() {
            p { (join_short_names(labels(&locale(), &loan.selectors))) }
        } @else {
            @for thing in things.iter().take(DETAILS_SHOWN) {
                p {
                    span.soft.small { (bdi(&thing.label)) } " "
                    @if thing.value.is_empty() {
                        (muted_text("page-value-none"))
                    } @else {
                        span.yours { (marked(bdi(&fields::shortened(&thing.value)))) }
                    }
                }
            }
            @if things.len() > DETAILS_SHOWN { p { "…" } }
        }
        span.hint {
            (bdi(&purpose_name(&locale(), &loan.purpose)))
            @if let Some(ends) = timestamp_of(&loan.ends) { ", " (locale().until(Some(ends))) }
        }
    }
}

fn download_form(
    context: &PageContext,
    table: &CustomerTableJson,
    search: Option<&str>,
    purpose: Option<&str>,
) -> Markup {
    let count = table.found - table.unconnected;
    html! {
        form.note #download method="post" action=(context.form_action("/downloads")) {
            (subheading("downloads-form"))
            (paragraph(if purpose.is_some() { "downloads-form-values" } else { "downloads-form-names" }))
            @if table.unconnected > 0 { (paragraph("downloads-form-connected")) }
            (muted_paragraph("downloads-zeros"))
            input type="hidden" name="q" value=[search];
            input type="hidden" name="purpose" value=[purpose];
            (secondary_submit(msg!("downloads-form-do", count)))
        }
    }
}

async fn download(context: PageContext, sent: FormData) -> PageResult {
    let [search, purpose] = ["q", "purpose"].map(|name| sent.non_empty(name).map(str::to_owned));
    let body = DownloadRequest {
        search,
        purpose,
        file: None,
        lang: Some(lang().as_str().to_owned()),
    };
    let CustomerFileJson { recorded, csv } = context
        .call_or_redirect(DownloadCustomers { body }, "/downloads")
        .await?;
    Ok(attachment(&recorded.file, "text/csv; charset=utf-8", csv))
}

async fn downloads(context: PageContext) -> PageResult {
    let all = context.list_first_page(ListDownloads::new()).await?;
    let due = all
        .iter()
        .filter(|download| !download.delete_for.is_empty())
        .count();
    let title = msg!("downloads-title", due, count = all.len());
    context.screen(Tab::Customers, "page-place-downloads").show(html! {
        div.top {
            h1 { (context.count_title(due, title)) }
            (companies_navigation("/downloads"))
            (lead_line("downloads-lead"))
        }
        ul.ledger {
            @for one in context.current_page(&all) {
                li id=(one.download) {
                    h2.name { (bdi(&one.file)) }
                    p.soft {
                        (msg!("downloads-holds", count = one.rows, day = locale().day(&one.at)))
                        " "
                        @match &one.purpose {
                            Some(purpose) => { (purpose_name(&locale(), purpose)) "." },
                            None => (say("downloads-no-values")),
                        }
                    }
                    @if !one.delete_for.is_empty() {
                        p { (failure_text("downloads-due")) " " (why_to_delete(one)) }
                    }
                    (gone_button(&context.form_action(format!("/downloads/{}/gone?then=/downloads", one.download)), one))
                }
            }
        }
        (context.pager(all.len()))
    })
}

async fn gone(context: PageContext, id: String) -> PageResult {
    context.call(ForgetDownload::new(&id)).await?;
    let said = if context.have_all_shards_answered() {
        "downloads-forgotten"
    } else {
        "downloads-forgotten-partly"
    };
    Ok(context.redirect_with_success(context.query.return_path(), said))
}

async fn activity(context: PageContext) -> PageResult {
    let news = context.call(ShowCustomerNews::new().so_far(true)).await?;
    context.screen(Tab::Today, "customers-deeds").show(html! {
        (back_link("/", "page-place-today"))
        (heading("customers-deeds", "customers-deeds-kept"))
        (deeds(context.current_page(&news.deeds)))
        (context.pager(news.deeds.len()))
    })
}

/// A customer's name as a link to their screen.
pub fn link(who: &CustomerNameJson) -> Markup {
    link_to(customer_path(&who.person), name(&locale(), who))
}
