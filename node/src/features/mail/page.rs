//! The button that reads a mailbox at once.

use std::time::Duration;

use axum::{Router, response::Response};
use futures::FutureExt;
use hyper::Method;
use maud::html;
use serde_json::json;

use super::{ledger::MailNewJson, routes::MailSyncedJson, sync::message};
use crate::{
    api::Items,
    client::{Body, IMPORT_DEADLINE, Url, read},
    features::mailboxes::page::HERE,
    page::{Page, PageContext, Sent, go, post},
};

/// How long the page waits for a reading. A longer one goes on, and a later screen says what it brought.
const AWAITED: Duration = Duration::from_secs(5);

pub fn routes() -> Router<Page> {
    Router::new().route("/mail/check", post(check))
}

async fn check(context: PageContext, sent: Sent) -> Response {
    let mailbox = sent.one("mailbox").to_owned();
    context.say_next(context.locale.say("page-mailbox-checking", [("mailbox", (&mailbox).into())]));
    let _ = tokio::time::timeout(AWAITED, tokio::spawn(read_and_tell(context, mailbox))).await;
    go(HERE)
}

async fn read_and_tell(context: PageContext, mailbox: String) {
    let (url, body) = (Url::new("/v1/mail/sync"), Body::Json(json!({ "mailbox": mailbox })));
    let answer = context.client.call(Method::POST, &url, body, IMPORT_DEADLINE).boxed().await;
    let locale = &context.locale;
    match answer.and_then(read::<Items<MailSyncedJson>>) {
        Ok(synced) => context.say_next(html! {
            @for MailSyncedJson { mailbox, new, skipped } in &synced.items {
                @let id = if *new == MailNewJson::default() { "reading-nothing" } else { "reading-new" };
                (locale.say(id, [("mailbox", mailbox.into()), ("mails", new.mails.into())]))
                @for one in skipped { br; (locale.say(message(one.why), [("where", (&one.place).into())])) }
            }
        }),
        // The next screen says why, so this one is not needed.
        Err(error) => drop(context.refused(HERE, &error)),
    }
}
