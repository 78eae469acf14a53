//! The button that reads a mailbox at once.

use std::time::Duration;

use allod_api::{MailNewJson, MailSyncedJson, SyncMail};
use allod_client::IMPORT_DEADLINE;
use axum::response::Response;
use maud::html;

use crate::{
    computer::mailboxes::HERE,
    framework::{FormData, PageContext, Routes, go, parts::*},
};

/// How long the page waits for a reading. A longer one goes on, and a later screen says what it brought.
const AWAITED: Duration = Duration::from_secs(5);

pub fn routes() -> Routes {
    Routes::new().post("/mail/check", check)
}

async fn check(context: PageContext, sent: FormData) -> Response {
    let mailbox = sent.one("mailbox").to_owned();
    context.say_next(msg!("page-mailbox-checking", mailbox = &mailbox));
    let _ = tokio::time::timeout(AWAITED, tokio::spawn(locale().scope(read_and_tell(context, mailbox)))).await;
    go(HERE)
}

async fn read_and_tell(context: PageContext, mailbox: String) {
    match context.client.call_within(SyncMail::new().mailbox(mailbox), IMPORT_DEADLINE).await {
        Ok(synced) => context.say_next(html! {
            @for MailSyncedJson { mailbox, new, skipped } in &synced.items {
                @let is_nothing = *new == MailNewJson::default();
                (msg!(if is_nothing { "reading-nothing" } else { "reading-new" }, mailbox, mails = new.mails))
                @for one in skipped { br; (msg!(one.why.message(), where = &one.place)) }
            }
        }),
        // The next screen says why, so this one is not needed.
        Err(error) => drop(context.refused(HERE, &error)),
    }
}
