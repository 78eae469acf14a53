//! The screens that list and connect mailboxes, and the news of one that fails.
//!
//! The address is asked first, so that the screen with the password can name the server that will get it. No screen
//! ever holds a password, not even the one that was just typed.

use allod_api::{
    AddMailbox, FindMailServers, ListMailboxes, MailServersJson, MailboxJson, MailboxState, RemoveMailbox, Secret, Url,
};
use allod_client::ClientError;
use allod_mail::{Server, Service};
use allod_protocol::model::{refusal::Code, time::Timestamp};
use axum::{Router, response::Response};
use maud::{Markup, html};

use crate::framework::{
    Field, FormData, Item, Locale, Page, PageContext, PageError, PageResult, Rank, Reader, Tab, back, bdi, get_post,
    go, late, post, time,
};

pub const HERE: &str = "/mail";

pub fn routes() -> Router<Page> {
    Router::new()
        .route(HERE, get_post(list, look_up))
        .route("/mail/connect", get_post(|_| async { go(HERE) }, connect))
        .route("/mail/remove", post(remove))
}

/// The entry on the import screen.
pub async fn section(context: &PageContext) -> Result<Markup, PageError> {
    let (mailboxes, locale) = (context.items(ListMailboxes::new()).await?, &context.locale);
    let names: Vec<_> = mailboxes.iter().map(|one| bdi(&one.mailbox)).collect();
    Ok(html! {
        section.part {
            h2 { (locale.say("page-mailbox-title")) }
            @if names.is_empty() {
                p { (locale.say("page-mailbox-lead")) }
                div.actions { a.button.second href=(HERE) { (locale.say("page-mailbox-add")) } }
            } @else {
                p { (locale.say(msg!("page-mailbox-connected", mailboxes = locale.list(&names)))) }
                p { (locale.link(HERE, "page-mailbox-see")) }
            }
        }
    })
}

async fn list(context: PageContext, asked: FormData) -> PageResult {
    listed(&context, asked.one("mailbox"), None).await
}

/// The list, with the form for an address. `wrong` says why the one that was typed is refused.
async fn listed(context: &PageContext, typed: &str, wrong: Option<Markup>) -> PageResult {
    let (mailboxes, locale) = (context.items(ListMailboxes::new()).await?, &context.locale);
    let label = locale.say("page-mailbox-address");
    let address = Field { name: "mailbox", label, kind: "email", complete: "email", value: typed };
    let content = html! {
        (back("/import", locale.say("page-data-import")))
        div.top {
            h1 { (locale.say("page-mailbox-title")) }
            p.lead { (locale.say(if mailboxes.is_empty() { "page-mailbox-lead" } else { "page-mailbox-lead-after" })) }
        }
        @if !mailboxes.is_empty() { ul.ledger { @for one in &mailboxes { (row(context, one)) } } }
        form.part method="post" action=(context.to(HERE)) {
            h2 { (locale.say(if mailboxes.is_empty() { "page-mailbox-add" } else { "page-mailbox-another" })) }
            @if let Some(wrong) = &wrong { div.note.bad #said role="alert" { (wrong) } }
            (address.checked(wrong.is_some()))
            p.soft { (locale.say("page-mailbox-looks-up")) }
            (locale.submit("page-mailbox-next"))
        }
    };
    Ok(context.screen(Tab::Data, &locale.text("page-mailbox-title"), &content))
}

fn row(context: &PageContext, one: &MailboxJson) -> Markup {
    let (locale, address) = (&context.locale, &one.mailbox);
    let button = |to: &str, label: &str| {
        html! {
            form.actions method="post" action=(context.to(to)) {
                button.second name="mailbox" value=(address) { (locale.say(label)) span.unseen { " " (address) } }
            }
        }
    };
    html! {
        li {
            div.row {
                h2.name.yours { (bdi(address)) }
                form.end method="post" action=(context.to("/mail/remove")) {
                    button.plain name="mailbox" value=(address) {
                        (locale.say("page-mailbox-remove")) span.unseen { " " (address) }
                    }
                }
            }
            @if one.state.is_failing() { p.late { (why(locale, one)) } }
            @if one.state == MailboxState::Reading { p data-wait { (locale.say("page-mailbox-reading")) } }
            @if let Some(last) = time(&one.last) {
                p.soft { (locale.say(msg!("page-mailbox-read", count = one.mails, when = when(locale, last)))) }
            }
            @if one.state.is_failing() { (button(HERE, "page-mailbox-again")) }
            // A refused password is not sent again, since providers lock an account for that.
            @if !matches!(one.state, MailboxState::Reading | MailboxState::LoginRefused) {
                (button("/mail/check", "page-mailbox-check"))
            }
        }
    }
}

fn when(locale: &Locale, at: Timestamp) -> String {
    locale.text(msg!("page-mailbox-when", day = locale.date(at), time = locale.clock(at)))
}

fn why(locale: &Locale, one: &MailboxJson) -> Markup {
    locale.say(msg!(format!("{}-why", one.state.message()), mailbox = &one.mailbox))
}

/// Why the node refused, and what can be done about it on the page.
fn refusal(context: &PageContext, error: &ClientError) -> Result<Markup, PageError> {
    let (why, locale) = (context.refusal(error)?, &context.locale);
    let has = |code: Code| matches!(error, ClientError::Answered(error) if error.code == code);
    Ok(html! {
        @if has(Code::LoginRefused) { p { b { (locale.say("page-mailbox-mistyped")) } } }
        p { (late(why)) }
        @if has(Code::NeedsOauth) {
            p { (locale.say("page-mailbox-thunderbird-folder")) }
            p { (locale.link("/import?for=mail#folders", "page-collect-mail")) }
        }
    })
}

async fn look_up(context: PageContext, sent: FormData) -> PageResult {
    let mailbox = sent.one("mailbox");
    match context.try_call(FindMailServers::new(mailbox)).await {
        Ok(servers) => Ok(ask_password(&context, &servers, "", None)),
        Err(ClientError::Answered(error)) if error.code == Code::NotFound => {
            let unknown = MailServersJson { mailbox: mailbox.into(), user: mailbox.into(), ..Default::default() };
            Ok(ask_password(&context, &unknown, "", None))
        }
        Err(error) => listed(&context, mailbox, Some(refusal(&context, &error)?)).await,
    }
}

fn ask_password(context: &PageContext, servers: &MailServersJson, ca: &str, wrong: Option<Markup>) -> Response {
    let (locale, smtp) = (&context.locale, servers.smtp.as_deref().unwrap_or_default());
    let named = [Server::parse(&servers.imap, Service::Imap), Server::parse(smtp, Service::Smtp)];
    let is_known = named[0].is_some();
    let mut hosts: Vec<_> = named.into_iter().flatten().map(|server| server.host).collect();
    hosts.dedup();
    let hosts = locale.list(&Vec::from_iter(hosts.iter().map(|host| html! { b { (bdi(host)) } })));
    let label = locale.say(if servers.app_password { "page-mailbox-app-password" } else { "page-mailbox-password" });
    let password = Field { name: "password", label, kind: "password", complete: "off", value: "" };
    let settings = html! {
        (Field::text("imap", locale.say("page-mailbox-imap"), &servers.imap))
        (Field::text("smtp", locale.say("page-mailbox-smtp"), smtp))
        (Field::text("user", locale.say("page-mailbox-user"), &servers.user))
    };
    let authority = html! {
        div.field { label for="ca" { (locale.say("page-mailbox-ca")) } textarea #ca name="ca" rows="3" { (ca) } }
    };
    let content = html! {
        (back(HERE, locale.say("page-mailbox-title")))
        div.top {
            h1 { (locale.say(msg!("page-mailbox-connect-title", mailbox = &servers.mailbox))) }
            @if is_known {
                p.lead { (locale.say(msg!("page-mailbox-goes-to", hosts))) }
            } @else {
                @let correct = Url::new(HERE).with("mailbox", &servers.mailbox);
                p.lead { (locale.say("page-mailbox-is-right")) }
                p { (locale.link(correct.as_str(), "page-mailbox-correct")) }
                p { (locale.say("page-mailbox-unknown")) }
            }
        }
        form.part method="post" action=(context.to("/mail/connect")) {
            @if let Some(wrong) = &wrong { div.note.bad #said role="alert" { (wrong) } }
            input type="hidden" name="mailbox" value=(servers.mailbox);
            @if servers.app_password { input type="hidden" name="app" value="yes"; }
            @if servers.connected { input type="hidden" name="connected" value={ (servers.imap) " " (smtp) }; }
            @if !is_known { (settings) }
            @if servers.app_password { p { (locale.say("mailbox-app-password")) } }
            (password.checked(wrong.is_some()))
            details {
                summary { (locale.say("page-mailbox-settings")) }
                div.opened { @if is_known { (settings) } (authority) }
            }
            p { (locale.say("mailbox-promise")) }
            (locale.submit_or("page-mailbox-do", HERE, "page-mailbox-no"))
        }
    };
    context.question(Tab::Data, &locale.text("page-mailbox-add"), &content)
}

async fn connect(context: PageContext, sent: FormData) -> PageResult {
    let (mailbox, imap) = (sent.one("mailbox"), sent.one("imap"));
    // A new password for the same servers keeps the settings that this screen does not show.
    let connected = sent.exact("connected") == format!("{imap} {}", sent.one("smtp"));
    let request = AddMailbox::new(mailbox, Secret::new(sent.exact("password")))
        .imap((!connected).then_some(imap))
        .smtp(sent.some("smtp"))
        .user(sent.some("user"))
        .ca(sent.some("ca"));
    let error = match context.try_call(request).await {
        Ok(saved) => {
            let id = if saved.last.is_some() { "mailbox-added-again" } else { "mailbox-added" };
            return Ok(context.done(HERE, context.locale.say(msg!(id, mailbox))));
        }
        Err(error) => error,
    };
    let typed = MailServersJson {
        mailbox: mailbox.into(),
        imap: imap.into(),
        smtp: sent.some("smtp").map(str::to_owned),
        user: sent.one("user").into(),
        app_password: sent.some("app").is_some(),
        connected,
    };
    Ok(ask_password(&context, &typed, sent.one("ca"), Some(refusal(&context, &error)?)))
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    let mailbox = sent.one("mailbox");
    let removed = context.try_call(RemoveMailbox::new(mailbox)).await;
    removed.map_err(|error| context.refused(HERE, &error))?;
    Ok(context.done(HERE, context.locale.say(msg!("mailbox-removed", mailbox))))
}

/// One item for each mailbox that fails. A server that can't be reached is usually back soon, so it is not notified.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (mailboxes, locale) = (reader.items(ListMailboxes::new()).await?, &reader.locale);
    let item = |one: &MailboxJson| {
        let title = locale.say(msg!("page-mailbox-fails", mailbox = &one.mailbox));
        let last = time(&one.last).map(|at| locale.say(msg!("page-mailbox-last", when = when(locale, at))));
        let line = html! { (why(locale, one)) @if let Some(last) = last { " " (last) } };
        let item = Item::new(Rank::Mail, title, HERE.to_owned(), line);
        if one.state == MailboxState::Unreachable {
            return item;
        }
        item.notice(locale.text("page-mailbox-notice"), locale.text("page-mailbox-notice-line"))
    };
    Ok(mailboxes.iter().filter(|one| one.state.is_failing()).map(item).collect())
}
