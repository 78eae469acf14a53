//! The screens that list, connect and read mailboxes, and the news of one that fails.
//!
//! The address is asked first, so that the screen with the password can name the server that will
//! get it. No screen ever holds a password, not even the one that was just typed.

use std::time::Duration;

use allod_api::{
    AddMailbox, FindMailServers, ListMailboxes, MailNewJson, MailServersJson, MailSyncedJson,
    MailboxJson, MailboxState, RemoveMailbox, Secret, SyncMail, Text, Url,
};
use allod_client::{ClientError, IMPORT_DEADLINE};
use allod_mail::{Server, Service};
use allod_protocol::model::{refusal::Code, time::Timestamp};
use axum::response::Response;
use itertools::Itertools;
use maud::{Markup, html};

use crate::framework::{
    Field, FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, Routes, Tab,
    TextArea, bdi, parts::*, redirect, timestamp_of, warning_span,
};

const HERE: &str = "/mail";
/// How long the page waits for a reading. A longer one goes on, and a later screen says what it
/// brought.
const AWAITED: Duration = Duration::from_secs(5);

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, list, look_up)
        .get_post("/mail/connect", |_| async { redirect(HERE) }, connect)
        .post("/mail/check", check)
        .post("/mail/remove", remove)
}

/// The entry on the import screen.
pub async fn section(context: &PageContext) -> Result<Markup, PageError> {
    let mailboxes = context.list_first_page(ListMailboxes::new()).await?;
    Ok(html! {
        section.part {
            (subheading("page-mailbox-title"))
            @if mailboxes.is_empty() {
                (paragraph("page-mailbox-lead"))
                (secondary_action_row_to(HERE, "page-mailbox-add"))
            } @else {
                p { (msg!("page-mailbox-connected", mailboxes = join_all_names(mailboxes.iter().map(|one| &one.mailbox)))) }
                (link_line(HERE, "page-mailbox-see"))
            }
        }
    })
}

async fn list(context: PageContext, asked: FormData) -> PageResult {
    listed(&context, asked.value("mailbox"), None).await
}

/// The list, with the form for an address. `wrong` says why the one that was typed is refused.
async fn listed(context: &PageContext, typed: &str, wrong: Option<Markup>) -> PageResult {
    let mailboxes = context.list_first_page(ListMailboxes::new()).await?;
    let address = Field {
        input_type: "email",
        autocomplete: "email",
        ..Field::text("mailbox", "page-mailbox-address", typed)
    };
    let (lead, add) = if mailboxes.is_empty() {
        ("page-mailbox-lead", "page-mailbox-add")
    } else {
        ("page-mailbox-lead-after", "page-mailbox-another")
    };

    context.screen(Tab::Data, "page-mailbox-title").show(html! {
        (back_link("/import", "page-data-import"))
        (heading("page-mailbox-title", lead))
        @if !mailboxes.is_empty() { (ledger(&mailboxes, |one| row(context, one))) }
        (context.part_form(HERE, html! {
            (subheading(add))
            @if let Some(wrong) = &wrong { (wrong) }
            (address.render_invalid_if(wrong.is_some()))
            (muted_paragraph("page-mailbox-looks-up"))
            (submit("page-mailbox-next"))
        }))
    })
}

fn row(context: &PageContext, one: &MailboxJson) -> Markup {
    let address = &one.mailbox;
    let button = |to, label| {
        context.actions_form(
            to,
            value_button("mailbox", address, with_screen_reader_text(label, address)),
        )
    };
    html! {
        div.row {
            h2.name.yours { (bdi(address)) }
            (context.remove_button("/mail/remove", "mailbox", address, "page-mailbox-remove"))
        }
        @if one.state.is_failing() { p.late { (why(one)) } }
        @if one.state == MailboxState::Reading { p data-wait { (say("page-mailbox-reading")) } }
        @if let Some(last) = timestamp_of(&one.last) {
            (muted_paragraph(msg!("page-mailbox-read", count = one.mails, when = when(last))))
        }
        @if one.state.is_failing() { (button(HERE, "page-mailbox-again")) }
        // A refused password is not sent again, since providers lock an account for that.
        @if !matches!(one.state, MailboxState::Reading | MailboxState::LoginRefused) {
            (button("/mail/check", "page-mailbox-check"))
        }
    }
}

fn when(at: Timestamp) -> String {
    say_text(msg!(
        "page-mailbox-when",
        day = at,
        time = locale().time_of_day(at)
    ))
}

fn why(one: &MailboxJson) -> Markup {
    say(msg!(
        format!("{}-why", one.state.message_id()),
        mailbox = &one.mailbox
    ))
}

/// Why the node refused, and what can be done about it on the page.
fn refusal(context: &PageContext, error: &ClientError) -> Result<Markup, PageError> {
    let why = context.refusal_text(error)?;
    let has = |code: Code| matches!(error, ClientError::Rejected(error) if error.code == code);
    Ok(html! {
        div.note.bad #said role="alert" {
            @if has(Code::LoginRefused) { (bold_line("page-mailbox-mistyped")) }
            p { (warning_span(why)) }
            @if has(Code::NeedsOauth) {
                (paragraph("page-mailbox-thunderbird-folder"))
                (link_line("/import?for=mail#folders", "page-collect-mail"))
            }
        }
    })
}

async fn look_up(context: PageContext, sent: FormData) -> PageResult {
    let mailbox = sent.value("mailbox");
    match context
        .try_call_or_none(FindMailServers::new(mailbox))
        .await
    {
        Ok(servers) => {
            let unknown = MailServersJson {
                mailbox: mailbox.into(),
                user: mailbox.into(),
                ..Default::default()
            };
            Ok(ask_password(
                &context,
                &servers.unwrap_or(unknown),
                "",
                None,
            ))
        }
        Err(error) => listed(&context, mailbox, Some(refusal(&context, &error)?)).await,
    }
}

fn ask_password(
    context: &PageContext,
    servers: &MailServersJson,
    ca: &str,
    wrong: Option<Markup>,
) -> Response {
    let smtp = servers.smtp.as_text();
    let named = [
        Server::parse(&servers.imap, Service::Imap),
        Server::parse(smtp, Service::Smtp),
    ];
    let is_known = named[0].is_some();
    let hosts = join_full_list(
        named
            .iter()
            .flatten()
            .map(|server| &server.host)
            .dedup()
            .map(|host| bold(bdi(host))),
    );

    let label = if servers.app_password {
        "page-mailbox-app-password"
    } else {
        "page-mailbox-password"
    };
    let password = Field {
        input_type: "password",
        ..Field::text("password", label, "")
    };
    let settings = html! {
        (Field::text("imap", "page-mailbox-imap", &servers.imap))
        (Field::text("smtp", "page-mailbox-smtp", smtp))
        (Field::text("user", "page-mailbox-user", &servers.user))
    };
    let authority = TextArea::new("ca", "page-mailbox-ca", ca).rows(3);

    context.question_screen(Tab::Data, "page-mailbox-add").response(html! {
        (back_link(HERE, "page-mailbox-title"))
        div.top {
            h1 { (msg!("page-mailbox-connect-title", mailbox = &servers.mailbox)) }
            @if is_known {
                (lead_line(msg!("page-mailbox-goes-to", hosts)))
            } @else {
                (lead_line("page-mailbox-is-right"))
                (link_line(Url::new(HERE).with_param("mailbox", &servers.mailbox), "page-mailbox-correct"))
                (paragraph("page-mailbox-unknown"))
            }
        }
        (context.part_form("/mail/connect", html! {
            @if let Some(wrong) = &wrong { (wrong) }
            (hidden_field("mailbox", &servers.mailbox))
            @if servers.app_password { (hidden_field("app", "yes")) }
            @if servers.connected { (hidden_field("connected", format!("{} {smtp}", servers.imap))) }
            @if !is_known { (settings) }
            @if servers.app_password { (paragraph("mailbox-app-password")) }
            (password.render_invalid_if(wrong.is_some()))
            (collapsible("page-mailbox-settings", html! { @if is_known { (settings) } (authority) }))
            (paragraph("mailbox-promise"))
            (submit_or("page-mailbox-do", HERE, "page-mailbox-no"))
        }))
    })
}

async fn connect(context: PageContext, sent: FormData) -> PageResult {
    let mailbox = sent.value("mailbox");
    let imap = sent.value("imap");
    // A new password for the same servers keeps the settings that this screen does not show.
    let connected = sent.untrimmed("connected") == format!("{imap} {}", sent.value("smtp"));
    let request = AddMailbox::new(mailbox, Secret::new(sent.untrimmed("password")))
        .imap((!connected).then_some(imap))
        .smtp(sent.non_empty("smtp"))
        .user(sent.non_empty("user"))
        .ca(sent.non_empty("ca"));
    let refused = match context.try_call(request).await {
        Ok(saved) => {
            let id = if saved.last.is_some() {
                "mailbox-added-again"
            } else {
                "mailbox-added"
            };
            return Ok(context.redirect_with_success(HERE, msg!(id, mailbox)));
        }
        Err(error) => refusal(&context, &error)?,
    };

    let typed = MailServersJson {
        mailbox: mailbox.into(),
        imap: imap.into(),
        smtp: sent.non_empty("smtp").map(str::to_owned),
        user: sent.value("user").into(),
        app_password: sent.has("app"),
        connected,
    };

    Ok(ask_password(
        &context,
        &typed,
        sent.value("ca"),
        Some(refused),
    ))
}

/// Reads a mailbox at once.
async fn check(context: PageContext, sent: FormData) -> Response {
    let mailbox = sent.value("mailbox").to_owned();
    context.set_flash(msg!("page-mailbox-checking", mailbox = &mailbox));
    let _ = tokio::time::timeout(
        AWAITED,
        tokio::spawn(locale().scope(read_and_tell(context, mailbox))),
    )
    .await;
    redirect(HERE)
}

async fn read_and_tell(context: PageContext, mailbox: String) {
    match context.client.call_within(SyncMail::new().mailbox(mailbox), IMPORT_DEADLINE).await {
        Ok(synced) => context.set_flash(html! {
            @for MailSyncedJson { mailbox, new, skipped } in &synced.items {
                @let is_nothing = *new == MailNewJson::default();
                (msg!(if is_nothing { "reading-nothing" } else { "reading-new" }, mailbox, mails = new.mails))
                @for one in skipped { br; (msg!(one.why.message_id(), where = &one.place)) }
            }
        }),
        // The next screen says why, so this one is not needed.
        Err(error) => drop(context.redirect_with_refusal(HERE, &error)),
    }
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    let mailbox = sent.value("mailbox");
    context
        .call_or_redirect(RemoveMailbox::new(mailbox), HERE)
        .await?;
    Ok(context.redirect_with_success(HERE, msg!("mailbox-removed", mailbox)))
}

/// One item for each mailbox that fails. A server that can't be reached is usually back soon, so it
/// is not notified.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mailboxes = reader.list_first_page(ListMailboxes::new()).await?;
    let item = |one: &MailboxJson| {
        let title = msg!("page-mailbox-fails", mailbox = &one.mailbox);
        let line = html! {
            (why(one))
            @if let Some(at) = timestamp_of(&one.last) { " " (msg!("page-mailbox-last", when = when(at))) }
        };
        let item = NewsItem::new(Rank::Mail, title, HERE, line).without_done_button();
        if one.state == MailboxState::Unreachable {
            return item;
        }
        item.notification("page-mailbox-notice", "page-mailbox-notice-line")
    };

    Ok(mailboxes
        .iter()
        .filter(|one| one.state.is_failing())
        .map(item)
        .collect())
}
