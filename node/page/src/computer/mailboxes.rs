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
use allod_protocol::model::refusal::Code;
use axum::response::Response;
use itertools::Itertools;
use maud::{Markup, Render, html};

use crate::framework::{
    Field, FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, Routes, Tab,
    TextArea, bdi, parts::*, redirect, timestamp_of,
};

const HERE: &str = "/mail";
/// How long the page waits for a reading. A longer one goes on, and a later screen says what it
/// brought.
pub(super) const AWAITED: Duration = Duration::from_secs(5);

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, mailboxes_screen, look_up)
        .get_post("/mail/connect", |_| async { redirect(HERE) }, connect)
        .post("/mail/check", check)
        .post("/mail/remove", remove)
}

/// Renders the card of the import screen that leads to the mailboxes.
pub async fn section(context: &PageContext) -> Result<Markup, PageError> {
    let mailboxes = context.list_first_page(ListMailboxes::new()).await?;
    let (line, action) = if mailboxes.is_empty() {
        (say("page-mailbox-lead"), "label-connect")
    } else {
        (
            join_all_names(mailboxes.iter().map(|one| &one.mailbox)),
            "page-mailbox-see",
        )
    };

    let row = Row::new("page-mailbox-title")
        .badge(icon_badge(Tone::Plain, Icon::Mail))
        .line(line)
        .action(row_link(HERE, action, say("page-mailbox-title")));
    Ok(card(rows([row])))
}

async fn mailboxes_screen(context: PageContext, query: FormData) -> PageResult {
    render_mailboxes(&context, query.value("mailbox"), None).await
}

/// Renders the list, and the form for an address. `mistake` says why the typed one is refused.
async fn render_mailboxes(
    context: &PageContext,
    typed: &str,
    mistake: Option<Markup>,
) -> PageResult {
    let mailboxes = context.list_first_page(ListMailboxes::new()).await?;
    let address = Field {
        input_type: "email",
        autocomplete: "email",
        ..Field::text("mailbox", "page-mailbox-address", typed)
    };
    let form = context.part_form(
        HERE,
        html! {
            @if let Some(mistake) = &mistake { (mistake) }
            (address.render_invalid_if(mistake.is_some()))
            (footnote("page-mailbox-looks-up"))
            (submit("page-go-on"))
        },
    );

    context.screen(Tab::Data, "page-mailbox-title").show(html! {
        (back_link("/import", "label-import-a-file"))
        (heading("page-mailbox-title", "page-mailbox-lead"))
        (card(rows(mailboxes.iter().map(|mailbox| mailbox_row(context, mailbox)))))
        (Card::new("page-mailbox-add").part(form))
    })
}

fn mailbox_row(context: &PageContext, mailbox: &MailboxJson) -> Row {
    let address = &mailbox.mailbox;
    let form = |action, button: Markup| {
        context.post_form(
            action,
            html! { (hidden_field("mailbox", address)) (button) },
        )
    };

    let mut row = Row::new(bdi(address)).badge(icon_badge(Tone::Plain, Icon::Mail));
    let mut menu = Menu::new(bdi(address));
    if let Some(last) = timestamp_of(&mailbox.last) {
        row = row.line(msg!(
            "page-mailbox-read",
            count = mailbox.mails,
            when = locale().moment(last)
        ));
    }

    if let Some(why) = mailbox.state.failure_id() {
        row = row
            .line(msg!(why, mailbox = address))
            .tag(Tone::Bad, "page-mailbox-failing")
            .action(form(HERE, row_button("page-mailbox-again", address)));
        if !mailbox.state.waits_for_password() {
            menu = menu.item(form("/mail/check", main_button("page-mailbox-check")));
        }
    } else if mailbox.state == MailboxState::Reading {
        row = row.end(html! { span data-wait { (tag(Tone::Ask, "page-mailbox-reading")) } });
    } else {
        row = row.action(form(
            "/mail/check",
            row_button("page-mailbox-check", address),
        ));
    }

    row.menu(menu.item(form("/mail/remove", main_button("label-stop-reading"))))
}

/// Says why the node refused, and what can be done about it on the page.
fn render_refusal(context: &PageContext, error: &ClientError) -> Result<Markup, PageError> {
    let why = context.refusal_text(error)?;
    let has_code = |code: Code| matches!(error, ClientError::Rejected(error) if error.code == code);

    let mut notice = Notice::warning(why.render());
    if has_code(Code::LoginRefused) {
        notice = notice.title("page-mailbox-mistyped");
    } else if has_code(Code::NeedsOauth) {
        notice = notice.link("/collect?for=mail", "page-collect-mail");
    }
    Ok(html! { div #said role="alert" { (notice) } })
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
            Ok(password_screen(
                &context,
                &servers.unwrap_or(unknown),
                "",
                None,
            ))
        }
        Err(error) => {
            render_mailboxes(&context, mailbox, Some(render_refusal(&context, &error)?)).await
        }
    }
}

/// Asks for the password, and names the servers that will get it.
fn password_screen(
    context: &PageContext,
    servers: &MailServersJson,
    ca: &str,
    mistake: Option<Markup>,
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

    let line = if is_known {
        say(msg!("page-mailbox-goes-to", hosts))
    } else {
        let correct = link_to(
            Url::new(HERE).with_param("mailbox", &servers.mailbox),
            "label-correct-the-address",
        );
        html! { (say("page-mailbox-is-right")) " " (correct) }
    };

    context.sheet("page-mailbox-add").response(html! {
        (heading(msg!("page-mailbox-connect-title", mailbox = &servers.mailbox), line))
        (context.form("/mail/connect", html! {
            @if let Some(mistake) = &mistake { (mistake) }
            (hidden_field("mailbox", &servers.mailbox))
            @if servers.app_password { (hidden_field("app", "yes")) }
            @if servers.connected { (hidden_field("connected", format!("{} {smtp}", servers.imap))) }
            @if !is_known { (settings) }
            (password.render_invalid_if(mistake.is_some()))
            @if servers.app_password { (footnote("mailbox-app-password")) }
            (fold("page-mailbox-settings", html! { @if is_known { (settings) } (authority) }))
            @let not_now = secondary_button_to(HERE, "page-not-now");
            (decision("mailbox-promise", not_now, main_button("label-connect")))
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
        Err(error) => render_refusal(&context, &error)?,
    };

    let typed = MailServersJson {
        mailbox: mailbox.into(),
        imap: imap.into(),
        smtp: sent.non_empty("smtp").map(str::to_owned),
        user: sent.value("user").into(),
        app_password: sent.has("app"),
        connected,
    };

    Ok(password_screen(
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
            @for MailSyncedJson { mailbox, new, skipped, .. } in &synced.items {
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
/// is not notified. A password that a restore left out has its item with the other such secrets.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mailboxes = reader.list_first_page(ListMailboxes::new()).await?;
    let item = |one: &MailboxJson| {
        let line = match timestamp_of(&one.last) {
            Some(day) => say(msg!("page-mailbox-last", day)),
            None => say("page-mailbox-notice"),
        };
        let item = NewsItem::new(Rank::Mail, bdi(&one.mailbox), HERE, line)
            .icon(Icon::Mail)
            .tag(Tone::Bad, "page-mailbox-failing")
            .action(HERE, "page-mailbox-again")
            .without_done_button();
        if one.state == MailboxState::Unreachable {
            return item;
        }
        item.notification("page-mailbox-notice", "page-mailbox-notice-line")
    };

    Ok(mailboxes
        .iter()
        .filter(|one| one.state.is_failing() && one.state != MailboxState::NeedsPassword)
        .map(item)
        .collect())
}
