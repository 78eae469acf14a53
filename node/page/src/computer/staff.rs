//! The owner's screens for the logins of employees, for opening the page to them, and for who
//! looked.

use allod_api::{
    AddLogin, AuditJson, CloseStaffPage, ListAudit, ListCustomers, ListStaff, OpenStaffPage,
    RemoveLogin, ShowStaffPage, StaffPageJson, Url, Word,
};
use allod_formats::import::paper::iban;
use allod_messages::customers::purpose_name;
use allod_protocol::{model::audit::ActorKind, sharing::staff::Role};
use axum::{
    extract::State,
    http::{StatusCode, header::CONTENT_TYPE},
    response::{IntoResponse, Response},
    routing,
};
use maud::{Markup, html};
use strum::IntoEnumIterator;

use crate::{
    computer::tabs::for_a_company,
    framework::{
        Choice, Field, FormData, LINES_PER_PAGE, Page, PageContext, PageError, PageResult, Routes,
        Tab, bdi, customer_path, list_peer_details, load_own_details, own_detail, parts::*,
        set_own_detail_request,
    },
    pairing::drawn,
};

const HERE: &str = "/staff";
const ACCOUNT: &str = "/staff/account";
const AUDIT: &str = "/audit";
const CERTIFICATE: &str = "/allod.crt";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, show, add)
        .post("/staff/remove", remove)
        .post(ACCOUNT, set_account)
        .post("/staff/page", open)
        .post("/staff/page/close", close)
        .get(AUDIT, audit)
        .route(CERTIFICATE, routing::get(certificate))
}

async fn show(context: PageContext) -> PageResult {
    for_a_company(&context, "/settings")?;
    let logins = context.list_first_page(ListStaff::new()).await?;
    let page = context.call(ShowStaffPage::new()).await?;
    let own = load_own_details(&context).await?;
    context.screen(Tab::Settings, "staff-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("staff-title", "staff-setting-how"))
        section.part {
            (subheading("staff-page-title"))
            (state(&context, &page))
        }
        section.part {
            (subheading("staff-logins"))
            @if logins.is_empty() { (paragraph("staff-none")) }
            (ledger(&logins, |login| html! {
                div.row {
                    h3 { (name_link(Url::new(AUDIT).with_param("by", &login.name), &login.name)) }
                    (context.remove_button("/staff/remove", "name", &login.name, "staff-remove"))
                }
                (muted_paragraph(say(format!("staff-role-{}", login.role))))
                @if login.off { (link_line("/review", "staff-off")) }
            }))
        }
        (context.part_form(HERE, html! {
            (subheading("staff-add"))
            (Field::text("name", "staff-name", ""))
            (choice_group("staff-role", html! {
                @for role in Role::iter().map(Role::as_str) {
                    @let title = say(format!("staff-role-{role}"));
                    @let how = say(format!("staff-role-{role}-how"));
                    (Choice::radio("role", role, role).required(true).label_with_title(title, how))
                }
            }))
            (submit("staff-add"))
        }))
        (context.part_form(ACCOUNT, html! {
            (subheading("staff-account"))
            (Field::text("iban", with_hint("staff-account-iban", "staff-account-how"), own_detail(&own, "iban")))
            (secondary_submit("page-save"))
        }))
    })
}

/// Saves the company's bank account, which is the only one that any employee may name.
async fn set_account(context: PageContext, sent: FormData) -> PageResult {
    for_a_company(&context, "/settings")?;
    let Some(account) = iban::parse(sent.value("iban")) else {
        return Ok(context.redirect_with_message(HERE, failure_text("staff-account-wrong")));
    };
    context
        .call(set_own_detail_request("iban", &account))
        .await?;
    Ok(context.redirect_with_success(HERE, "page-saved"))
}

/// Says where employees find the page, with the forms that change that.
fn state(context: &PageContext, page: &StaffPageJson) -> Markup {
    html! {
        @match (&page.url, &page.certificate) {
            (None, _) => {
                (paragraph("staff-page-closed"))
                (context.post_button("actions", "", "/staff/page", "staff-page-open"))
            }
            (Some(url), _) if page.failing => {
                (warning_line(msg!("staff-failing", url)))
                (context.post_button("actions", "", "/staff/page", "staff-page-open"))
            }
            (Some(url), None) => { (paragraph(msg!("staff-open-proxy", url))) }
            (Some(url), Some(certificate)) => {
                (paragraph(msg!("staff-open", url)))
                div.qr role="img" aria-label=(url) { (drawn(url)) }
                (paragraph(msg!("staff-certificate", url, until = certificate.until)))
                pre.code {
                    @for line in certificate.fingerprint.as_bytes().chunks(16) {
                        @for pair in line.chunks(2) { (String::from_utf8_lossy(pair)) " " }
                        "\n"
                    }
                }
                (link_line(CERTIFICATE, "staff-certificate-download"))
            }
        }
        @if page.url.is_some() { (context.post_button("actions", "second", "/staff/page/close", "staff-page-close")) }
        (context.folded_form("staff-page-other", "/staff/page", "staff-page-open", html! {
            (Field::text("address", with_hint("staff-page-address", "staff-page-address-how"), ""))
            (Choice::checkbox("proxy", "proxy", "yes").label_with_title("staff-page-proxy", "staff-page-proxy-how"))
            (Choice::checkbox("sso", "sso", "yes").label_with_title("staff-page-sso", "staff-page-sso-how"))
        }))
    }
}

/// Shows a secret as the answer to its form, so that it is kept nowhere.
fn once(context: &PageContext, lead: impl Phrase, secret: &str) -> PageResult {
    context.screen(Tab::Settings, "staff-title").show(html! {
        div.top data-still { h1 { (say("staff-once")) } (lead_line(lead)) }
        pre.code #secret { (secret) }
        (action_row_to(HERE, "page-go-on"))
    })
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let added = context
        .call_or_redirect(
            AddLogin::new(sent.value("name"), Word::parse(sent.value("role"))),
            HERE,
        )
        .await?;
    once(
        &context,
        msg!("staff-added", name = &added.name),
        &added.password,
    )
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    let removed = context
        .call_or_redirect(RemoveLogin::new(sent.value("name")), HERE)
        .await?;
    Ok(context.redirect_with_success(HERE, msg!("staff-removed", name = &removed.name)))
}

async fn open(context: PageContext, sent: FormData) -> PageResult {
    let request = OpenStaffPage::new().address(sent.non_empty("address"));
    let request = request
        .behind_proxy(sent.has("proxy"))
        .single_sign_on(sent.has("sso"));
    match context.call_or_redirect(request, HERE).await?.proxy_secret {
        Some(secret) => once(&context, "staff-proxy-secret", &secret),
        None => Ok(context.redirect_with_success(HERE, "staff-page-opened")),
    }
}

async fn close(context: PageContext) -> PageResult {
    context.call(CloseStaffPage::new()).await?;
    Ok(context.redirect_with_success(HERE, "staff-closed"))
}

/// The certificate that a tablet has to trust. It is no secret, and is needed before anybody signs
/// in.
async fn certificate(State(page): State<Page>) -> Response {
    match page
        .client()
        .call(ShowStaffPage::new())
        .await
        .ok()
        .and_then(|page| page.certificate)
    {
        Some(certificate) => (
            [(CONTENT_TYPE, "application/x-x509-ca-cert")],
            certificate.pem,
        )
            .into_response(),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}

async fn audit(context: PageContext, asked: FormData) -> PageResult {
    for_a_company(&context, "/settings")?;
    let customer = asked.non_empty("customer");
    let by = asked.non_empty("by");
    let meant = match customer {
        Some(words) => Some(
            only_match(&context, words)
                .await?
                .unwrap_or_else(|| words.to_owned()),
        ),
        None => None,
    };

    let request = ListAudit::new()
        .customer(meant.as_deref())
        .by(by)
        .limit(LINES_PER_PAGE)
        .after(asked.non_empty("after"));
    let lines = context.call_or_redirect(request, AUDIT).await?;
    context.screen(Tab::Settings, "audit-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("audit-title", "audit-lead"))
        form.filters role="search" action=(AUDIT) {
            (Field::text("customer", "audit-column-customer", asked.value("customer")))
            (Field::text("by", "audit-by", asked.value("by")))
            (main_button("page-search"))
        }
        @if lines.items.is_empty() { (paragraph(context.count_title(0, "audit-none"))) }
        (ledger(&lines.items, line))
        @if let Some(next) = &lines.next {
            @let same = Url::new(AUDIT).with_optional_param("customer", customer).with_optional_param("by", by);
            (link_line(same.with_param("after", next), "page-more"))
        }
    })
}

/// The id of the one connected customer whom the table's search finds by these words.
async fn only_match(context: &PageContext, words: &str) -> Result<Option<String>, PageError> {
    let table = context
        .call(ListCustomers::new().search(words).limit(1))
        .await?;
    let is_only = table.found == table.unconnected + 1;
    Ok(table
        .items
        .into_iter()
        .find(|one| is_only && one.state.is_some())
        .map(|one| one.who.person))
}

fn line(one: &AuditJson) -> Markup {
    let who = match one.by_kind.known() {
        Some(ActorKind::Computer) => say("audit-computer"),
        Some(ActorKind::Key) => say(msg!("audit-key", name = &one.by)),
        _ => bdi(&one.by),
    };
    let title = html! {
        (link_to(Url::new(AUDIT).with_param("by", &one.by), who)) " · " (say(format!("audit-deed-{}", one.deed)))
        @if let (Some(id), Some(name)) = (&one.person, &one.name) { " · " (name_link(customer_path(id), name)) }
    };

    html! {
        (dated_row(title, locale().moment(one.from.0)))
        p.soft {
            @if !one.paths.is_empty() {
                @match allod_messages::audit::subjects(lang(), one) {
                    Some(subjects) => (bdi(&subjects.join(", "))),
                    None => (list_peer_details(&one.paths)),
                }
                ". "
            }
            @if let Some(purpose) = &one.purpose { (bdi(&purpose_name(&locale(), purpose))) ". " }
            @if one.count > 1 { (msg!("audit-times", count = one.count, last = locale().moment(one.to.0))) }
        }
    }
}
