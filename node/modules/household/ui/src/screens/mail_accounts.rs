//! The screens that list, connect and read mail accounts, and the news of one that fails.
//!
//! The address is asked first, so that the screen with the password can name the server that will
//! get it. No screen ever holds a password, not even the one that was just typed.

use std::time::Duration;

use allod_api::{
    AddMailAccount, FindMailServers, ListMailAccounts, MailAccountJson, MailAccountState,
    MailNewJson, MailServersJson, MailSyncedJson, RemoveMailAccount, Secret, SyncMail, Text, Url,
};
use allod_client::{ClientError, IMPORT_DEADLINE};
use allod_mail::{Server, Service};
use allod_page::framework::{
    Field, FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank, Routes, Tab,
    TextArea, bdi, parts::*, redirect, timestamp_of,
};
use allod_protocol::model::refusal::Code;
use axum::response::Response;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

const HERE: &str = "/mail";
/// How long the page waits for a reading. A longer one goes on, and a later screen says what it
/// brought.
pub(super) const AWAITED: Duration = Duration::from_secs(5);

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, mail_accounts_screen, look_up)
        .get_post("/mail/connect", |_| async { redirect(HERE) }, connect)
        .post("/mail/check", check)
        .post("/mail/remove", remove)
}

/// Renders the card of the import screen that leads to the mail accounts.
pub async fn section(context: &PageContext) -> Result<Html, PageError> {
    let mail_accounts = context.list_first_page(ListMailAccounts::new()).await?;
    let (line, action) = if mail_accounts.is_empty() {
        (say("page-mail-account-lead"), "label-connect")
    } else {
        (
            join_all_names(mail_accounts.iter().map(|one| &one.mail_account)),
            "page-mail-account-see",
        )
    };

    let row = Row::new("page-mail-account-title")
        .badge(icon_badge(Tone::Plain, Icon::Mail))
        .line(line)
        .action(row_link(HERE, action, say("page-mail-account-title")));
    Ok(card(rows([row])))
}

async fn mail_accounts_screen(context: PageContext, query: FormData) -> PageResult {
    render_mail_accounts(&context, query.value("mail_account"), None).await
}

/// Renders the list, and the form for an address. `mistake` says why the typed one is refused.
async fn render_mail_accounts(
    context: &PageContext,
    typed: &str,
    mistake: Option<Html>,
) -> PageResult {
    let mail_accounts = context.list_first_page(ListMailAccounts::new()).await?;
    let address = Field {
        input_type: "email",
        autocomplete: "email",
        ..Field::text("mail_account", "page-mail-account-address", typed)
    };
    let form = context.part_form(
        HERE,
        html! {
            @if let Some(mistake) = &mistake { (mistake) }
            (address.render_invalid_if(mistake.is_some()))
            (footnote("page-mail-account-looks-up"))
            (submit("page-go-on"))
        },
    );

    context.screen(Tab::Today, "page-mail-account-title").show(html! {
        (back_link("/import", "label-import-a-file"))
        (heading("page-mail-account-title", "page-mail-account-lead"))
        (card(rows(mail_accounts.iter().map(|mail_account| mail_account_row(context, mail_account)))))
        (Card::new("page-mail-account-add").part(form))
    })
}

fn mail_account_row(context: &PageContext, mail_account: &MailAccountJson) -> Row {
    let address = &mail_account.mail_account;
    let form = |action, button: Html| {
        context.post_form(
            action,
            html! { (hidden_field("mail_account", address)) (button) },
        )
    };

    let mut row = Row::new(bdi(address)).badge(icon_badge(Tone::Plain, Icon::Mail));
    let mut menu = Menu::new(bdi(address));
    if let Some(last) = timestamp_of(&mail_account.last) {
        row = row.line(msg!(
            "page-mail-account-read",
            count = mail_account.mails,
            when = locale().moment(last)
        ));
    }

    if let Some(why) = mail_account.state.failure_id() {
        row = row
            .line(msg!(why, mail_account = address))
            .tag(Tone::Bad, "page-mail-account-failing")
            .action(form(HERE, row_button("page-mail-account-again", address)));
        if !mail_account.state.waits_for_password() {
            menu = menu.item(form("/mail/check", main_button("page-mail-account-check")));
        }
    } else if mail_account.state == MailAccountState::Reading {
        row = row.end(html! { span data-wait { (tag(Tone::Ask, "page-mail-account-reading")) } });
    } else {
        row = row.action(form(
            "/mail/check",
            row_button("page-mail-account-check", address),
        ));
    }

    row.menu(menu.item(form("/mail/remove", main_button("label-stop-reading"))))
}

/// Says why the node refused, and what can be done about it on the page.
fn render_refusal(context: &PageContext, error: &ClientError) -> Result<Html, PageError> {
    let why = context.refusal_text(error)?;
    let has_code = |code: Code| matches!(error, ClientError::Rejected(error) if error.code == code);

    let mut notice = Notice::warning(why.to_html());
    if has_code(Code::LoginRefused) {
        notice = notice.title("page-mail-account-mistyped");
    } else if has_code(Code::NeedsOauth) {
        notice = notice.link("/collect?for=mail", "page-collect-mail");
    }
    Ok(html! { div #said role="alert" { (notice) } })
}

async fn look_up(context: PageContext, sent: FormData) -> PageResult {
    let mail_account = sent.value("mail_account");
    match context
        .try_call_or_none(FindMailServers::new(mail_account))
        .await
    {
        Ok(servers) => {
            let unknown = MailServersJson {
                mail_account: mail_account.into(),
                user: mail_account.into(),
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
            render_mail_accounts(
                &context,
                mail_account,
                Some(render_refusal(&context, &error)?),
            )
            .await
        }
    }
}

/// Asks for the password, and names the servers that will get it.
fn password_screen(
    context: &PageContext,
    servers: &MailServersJson,
    ca: &str,
    mistake: Option<Html>,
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
        "page-mail-account-app-password"
    } else {
        "page-mail-account-password"
    };
    let password = Field {
        input_type: "password",
        ..Field::text("password", label, "")
    };
    let settings = html! {
        (Field::text("imap", "page-mail-account-imap", &servers.imap))
        (Field::text("smtp", "page-mail-account-smtp", smtp))
        (Field::text("user", "page-mail-account-user", &servers.user))
    };
    let authority = TextArea::new("ca", "page-mail-account-ca", ca).rows(3);

    let line = if is_known {
        say(msg!("page-mail-account-goes-to", hosts))
    } else {
        let correct = link_to(
            Url::new(HERE).with_param("mail_account", &servers.mail_account),
            "label-correct-the-address",
        );
        html! { (say("page-mail-account-is-right")) " " (correct) }
    };

    context.sheet("page-mail-account-add").response(html! {
        (heading(msg!("page-mail-account-connect-title", mail_account = &servers.mail_account), line))
        (context.form("/mail/connect", html! {
            @if let Some(mistake) = &mistake { (mistake) }
            (hidden_field("mail_account", &servers.mail_account))
            @if servers.app_password { (hidden_field("app", "yes")) }
            @if servers.connected { (hidden_field("connected", format!("{} {smtp}", servers.imap))) }
            @if !is_known { (settings) }
            (password.render_invalid_if(mistake.is_some()))
            @if servers.app_password { (footnote("mail-account-app-password")) }
            (fold("page-mail-account-settings", html! { @if is_known { (settings) } (authority) }))
            @let not_now = secondary_button_to(HERE, "page-not-now");
            (decision("mail-account-promise", not_now, main_button("label-connect")))
        }))
    })
}

async fn connect(context: PageContext, sent: FormData) -> PageResult {
    let mail_account = sent.value("mail_account");
    let imap = sent.value("imap");
    // A new password for the same servers keeps the settings that this screen does not show.
    let connected = sent.untrimmed("connected") == format!("{imap} {}", sent.value("smtp"));
    let request = AddMailAccount::new(mail_account, Secret::new(sent.untrimmed("password")))
        .imap((!connected).then_some(imap))
        .smtp(sent.non_empty("smtp"))
        .user(sent.non_empty("user"))
        .ca(sent.non_empty("ca"));
    let refused = match context.try_call(request).await {
        Ok(saved) => {
            let id = if saved.last.is_some() {
                "mail-account-added-again"
            } else {
                "mail-account-added"
            };
            return Ok(context.redirect_with_success(HERE, msg!(id, mail_account)));
        }
        Err(error) => render_refusal(&context, &error)?,
    };

    let typed = MailServersJson {
        mail_account: mail_account.into(),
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

/// Reads a mail account at once.
async fn check(context: PageContext, sent: FormData) -> Response {
    let mail_account = sent.value("mail_account").to_owned();
    context.set_flash(msg!(
        "page-mail-account-checking",
        mail_account = &mail_account
    ));
    let _ = tokio::time::timeout(
        AWAITED,
        tokio::spawn(locale().scope(read_and_tell(context, mail_account))),
    )
    .await;
    redirect(HERE)
}

async fn read_and_tell(context: PageContext, mail_account: String) {
    match context.client.call_within(SyncMail::new().mail_account(mail_account), IMPORT_DEADLINE).await {
        Ok(synced) => context.set_flash(html! {
            @for MailSyncedJson { mail_account, new, skipped, .. } in &synced.items {
                @let is_nothing = *new == MailNewJson::default();
                (msg!(if is_nothing { "reading-nothing" } else { "reading-new" }, mail_account, mails = new.mails))
                @for one in skipped { br; (msg!(one.why.message_id(), where = &one.place)) }
            }
        }),
        // The next screen says why, so this one is not needed.
        Err(error) => drop(context.redirect_with_refusal(HERE, &error)),
    }
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    let mail_account = sent.value("mail_account");
    context
        .call_or_redirect(RemoveMailAccount::new(mail_account), HERE)
        .await?;
    Ok(context.redirect_with_success(HERE, msg!("mail-account-removed", mail_account)))
}

/// One item for each mail account that fails. A server that can't be reached is usually back soon,
/// so it is not notified. A password that a restore left out has its item with the other such
/// secrets.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let mail_accounts = reader.list_first_page(ListMailAccounts::new()).await?;
    let item = |one: &MailAccountJson| {
        let line = match timestamp_of(&one.last) {
            Some(day) => say(msg!("page-mail-account-last", day)),
            None => say("page-mail-account-notice"),
        };
        let item = NewsItem::new(Rank::Mail, bdi(&one.mail_account), HERE, line)
            .icon(Icon::Mail)
            .tag(Tone::Bad, "page-mail-account-failing")
            .action(HERE, "page-mail-account-again")
            .without_done_button();
        if one.state == MailAccountState::Unreachable {
            return item;
        }
        item.notification("page-mail-account-notice", "page-mail-account-notice-line")
    };

    Ok(mail_accounts
        .iter()
        .filter(|one| one.state.is_failing() && one.state != MailAccountState::NeedsPassword)
        .map(item)
        .collect())
}
