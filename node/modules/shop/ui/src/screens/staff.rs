//! The owner's screens for the logins of employees, for opening the page to them, and for who
//! looked.

use allod_api::{
    AddLogin, AuditJson, CloseStaffPage, ListAudit, ListCustomers, ListStaff, LoginJson,
    OpenStaffPage, RemoveLogin, ShowStaffPage, StaffPageJson, Url, Word,
};
use allod_messages::customers::{petname_text, purpose_name};
use allod_protocol::{back_office::staff::Role, model::audit::ActorKind};
use allod_text::iban;
use axum::{
    extract::State,
    http::{StatusCode, header::CONTENT_TYPE},
    response::{IntoResponse, Response},
    routing,
};
use maud::{Html, ToHtml, html};
use strum::IntoEnumIterator;

use allod_page::{
    computer::tabs::for_a_company,
    framework::{
        Choice, Field, FormData, LINES_PER_PAGE, Page, PageContext, PageError, PageResult, Routes,
        Tab, bdi, customer_path, list_peer_details, load_own_details, own_detail, parts::*,
        set_own_detail_request,
    },
    pairing::drawn,
};

use crate::audit;

const HERE: &str = "/staff";
const ACCOUNT: &str = "/staff/account";
const AUDIT: &str = "/audit";
const CERTIFICATE: &str = "/allod.crt";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, show, add)
        .post("/staff/remove", remove)
        .post(ACCOUNT, set_account)
        .post("/staff/page", open_page)
        .post("/staff/page/close", close_page)
        .get(AUDIT, show_audit)
        .route(CERTIFICATE, routing::get(certificate))
}

async fn show(context: PageContext) -> PageResult {
    for_a_company(&context, "/settings")?;
    let logins = context.list_first_page(ListStaff::new()).await?;
    let page = context.call(ShowStaffPage::new()).await?;
    let own = load_own_details(&context).await?;

    let main = html! {
        (render_logins(&context, &logins))
        (render_account(&context, own_detail(&own, "iban")))
    };
    context.screen(Tab::Settings, "staff-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        (PageHeader::new("staff-title").action(secondary_button_to(AUDIT, "audit-title")))
        (even_sides(render_page_state(&context, &page), main))
    })
}

/// The ids of a role's name and of what it allows.
const fn role_messages(role: Role) -> (&'static str, &'static str) {
    match role {
        Role::View => ("staff-role-view", "staff-role-view-how"),
        Role::Serve => ("staff-role-serve", "staff-role-serve-how"),
        Role::Owner => ("staff-role-owner", "staff-role-owner-how"),
    }
}

fn render_logins(context: &PageContext, logins: &[LoginJson]) -> Html {
    let roles = html! {
        @for role in Role::iter() {
            @let (name, allowed) = role_messages(role);
            (Choice::radio("role", role.as_str(), role.as_str()).required(true).label_with_title(name, allowed))
        }
    };
    let fields =
        html! { (Field::text("name", "staff-name", "")) (choice_group("staff-role", roles)) };

    Card::with_count("staff-logins", logins.len())
        .part(rows(logins.iter().map(|login| login_row(context, login))))
        .part(context.folded_form("staff-add", HERE, "staff-add", fields))
        .to_html()
}

fn login_row(context: &PageContext, login: &LoginJson) -> Row {
    let name = &login.name;
    let mut row =
        Row::new(name_link(Url::new(AUDIT).with_param("by", name), name)).badge(letter_badge(name));
    if let Some(role) = login.role.known() {
        row = row.line(role_messages(role).0);
    }
    if login.off {
        row = row.line(link_to("/review", "staff-off"));
    }

    let remove = html! { (hidden_field("name", name)) (row_button("page-remove", bdi(name))) };
    row.action(context.post_form("/staff/remove", remove))
}

fn render_account(context: &PageContext, account: &str) -> Html {
    let fields = html! { (Field::text("iban", "staff-account-iban", account)) (footnote("staff-account-how")) };
    Card::new("staff-account")
        .part(facts(
            html! { @if !account.is_empty() { (fact("staff-account-iban", bdi(account))) } },
        ))
        .part(context.folded_form("label-edit", ACCOUNT, "page-save", fields))
        .to_html()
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

/// Renders where employees find the page, with the forms that change that.
fn render_page_state(context: &PageContext, page: &StaffPageJson) -> Html {
    let titled = |tone, state: &'static str| {
        Card::new(html! { (say("staff-page-title")) " " (tag(tone, state)) })
    };
    let open = context.actions_form("/staff/page", main_button("staff-page-open"));

    let card = match (&page.url, &page.certificate) {
        (None, _) => titled(Tone::Plain, "page-serve-off")
            .padded(html! { (footnote("staff-page-closed")) (open) }),
        (Some(url), _) if page.failing => titled(Tone::Bad, "systems-webhook-failing")
            .padded(html! { (paragraph(msg!("staff-failing", url))) (open) }),
        (Some(url), None) => {
            titled(Tone::Good, "page-serve-on").padded(paragraph(msg!("staff-open-proxy", url)))
        }
        (Some(url), Some(certificate)) => titled(Tone::Good, "page-serve-on")
            .padded(html! {
                (paragraph(msg!("staff-open", url)))
                div.qr role="img" aria-label=(url) { (drawn(url)) }
            })
            .padded(html! {
                (footnote(msg!("staff-certificate", url, until = certificate.until)))
                (render_fingerprint(&certificate.fingerprint))
                (link_line(CERTIFICATE, "staff-certificate-download"))
            }),
    };

    card.part(context.folded_form("staff-page-other", "/staff/page", "staff-page-open", html! {
        (Field::text("address", "staff-page-address", ""))
        (Choice::checkbox("proxy", "proxy", "yes").label_with_title("staff-page-proxy", "staff-page-proxy-how"))
        (Choice::checkbox("sso", "sso", "yes").label_with_title("staff-page-sso", "staff-page-sso-how"))
    }))
    .footer(html! {
        @if page.url.is_some() { (context.post_form("/staff/page/close", secondary_button("staff-page-close"))) }
    })
    .to_html()
}

/// Renders hexadecimal digits in pairs, as a device shows them.
fn render_fingerprint(fingerprint: &str) -> Html {
    html! {
        pre.code {
            @for line in fingerprint.as_bytes().chunks(16) {
                @for pair in line.chunks(2) { (String::from_utf8_lossy(pair)) " " }
                "\n"
            }
        }
    }
}

/// Shows a secret as the answer to its form, so that it is kept nowhere.
pub fn show_secret(
    context: &PageContext,
    explanation: impl Phrase,
    secret: &str,
    next_path: &str,
) -> PageResult {
    context.sheet("staff-once").show(html! {
        (heading("staff-once", explanation))
        div data-still { pre.code #secret { (secret) } }
        (action_row_to(next_path, "page-go-on"))
    })
}

async fn add(context: PageContext, sent: FormData) -> PageResult {
    let added = context
        .call_or_redirect(
            AddLogin::new(sent.value("name"), Word::parse(sent.value("role"))),
            HERE,
        )
        .await?;
    let explanation = msg!("staff-added", name = &added.name);
    show_secret(&context, explanation, &added.password, HERE)
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    let removed = context
        .call_or_redirect(RemoveLogin::new(sent.value("name")), HERE)
        .await?;
    Ok(context.redirect_with_success(HERE, msg!("staff-removed", name = &removed.name)))
}

async fn open_page(context: PageContext, sent: FormData) -> PageResult {
    let request = OpenStaffPage::new().address(sent.non_empty("address"));
    let request = request
        .behind_proxy(sent.has("proxy"))
        .single_sign_on(sent.has("sso"));
    match context.call_or_redirect(request, HERE).await?.proxy_secret {
        Some(secret) => show_secret(&context, "staff-proxy-secret", &secret, HERE),
        None => Ok(context.redirect_with_success(HERE, "page-saved")),
    }
}

async fn close_page(context: PageContext) -> PageResult {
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

async fn show_audit(context: PageContext, asked: FormData) -> PageResult {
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

    let filters = html! {
        form.inline role="search" aria-label=(say_text("audit-title")) action=(AUDIT) {
            (Field::text("customer", "audit-column-customer", asked.value("customer")))
            (Field::text("by", "audit-by", asked.value("by")))
            (secondary_button("page-search"))
        }
    };
    let table = Table::new("audit-title", "audit-by")
        .column("page-ask-details")
        .column("audit-column-customer")
        .column("page-serve-date")
        .lines(lines.items.iter().map(audit_line));

    let mut card = Card::untitled().padded(filters).part(table);
    if lines.items.is_empty() {
        card = card.part(empty_state(Icon::Eye, "audit-none", Html::default()));
    }
    if let Some(next) = &lines.next {
        let next_page = Url::new(AUDIT)
            .with_optional_param("customer", customer)
            .with_optional_param("by", by)
            .with_param("after", next);
        card = card.footer(link_to(next_page, "page-more"));
    }

    context.screen(Tab::Settings, "audit-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("audit-title", "audit-scope"))
        (card)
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

fn audit_line(entry: &AuditJson) -> TableLine {
    let actor = match entry.by_kind.known() {
        Some(ActorKind::Computer) => say("audit-computer"),
        Some(ActorKind::Key) => say(msg!("audit-key", name = &entry.by)),
        _ => bdi(&entry.by),
    };
    let deed = match entry.deed.known() {
        Some(deed) => say(audit::deed_id(deed)),
        None => bdi(entry.deed.as_str()),
    };
    let number = entry.shown_number.as_deref();
    let name = entry
        .name
        .as_ref()
        .map(|name| petname_text(&locale(), name, number));
    let customer = entry.person.as_ref().zip(name);

    TableLine::new(link_to(Url::new(AUDIT).with_param("by", &entry.by), actor))
        .line(deed)
        .cell(render_subjects(entry))
        .cell(html! { @if let Some((id, name)) = customer { (name_link(customer_path(id), &name)) } })
        .cell(html! {
            (locale().moment(entry.from.0))
            @if entry.count > 1 {
                " " span.hint { (msg!("audit-times", count = entry.count, last = locale().moment(entry.to.0))) }
            }
        })
}

/// Renders which details an entry is about, and for which purpose.
fn render_subjects(entry: &AuditJson) -> Html {
    html! {
        @if !entry.paths.is_empty() {
            @match audit::subjects(lang(), entry) {
                Some(subjects) => (bdi(&subjects.join(", "))),
                None => (list_peer_details(&entry.paths)),
            }
        }
        @if let Some(recipients) = audit::recipients(lang(), entry) { " " (bold(bdi(&recipients))) }
        @if let Some(purpose) = &entry.purpose { " " span.hint { (bdi(&purpose_name(&locale(), purpose))) } }
    }
}
