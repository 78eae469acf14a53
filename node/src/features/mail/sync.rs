//! The command `mail sync`, which reads the mailboxes at once and says what came.

use clap::Args;
use hyper::Method;
use serde_json::json;

use super::{
    ledger::{MailNewJson, Why},
    routes::MailSyncedJson,
};
use crate::{
    cli::{Done, Session, answers},
    client::{Body, IMPORT_DEADLINE, Url},
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct SyncArgs {
    address: Option<String>,
}

pub async fn sync(session: &Session, args: SyncArgs) -> Done {
    let (screen, body) = (&session.screen, Body::Json(json!({ "mailbox": args.address })));
    let answer = session.call(Method::POST, &Url::new("/v1/mail/sync"), body, IMPORT_DEADLINE).await?;
    if screen.is_json() {
        return screen.json(&answer);
    }
    let all: Vec<MailSyncedJson> = answers::items(&answer)?;
    if all.is_empty() {
        return screen.say("reading-no-mailbox", &Facts::none());
    }
    for MailSyncedJson { mailbox, new, skipped } in all {
        let counts = [
            ("mails", new.mails),
            ("companies", new.companies),
            ("documents", new.documents),
            ("replies", new.replies),
        ];
        let facts = counts
            .iter()
            .fold(Facts::none().text("mailbox", mailbox), |facts, (name, count)| facts.number(*name, *count));
        screen.say(if new == MailNewJson::default() { "reading-nothing" } else { "reading-new" }, &facts)?;
        let hints = ["reading-companies", "reading-documents", "reading-replies"];
        for (id, _) in hints.iter().zip(&counts[1..]).filter(|(_, (_, count))| *count > 0) {
            screen.say(id, &facts)?;
        }
        for one in skipped {
            screen.say(message(one.why), &Facts::none().text("where", one.place))?;
        }
    }
    Ok(())
}

/// The id of the sentence that says why something was not taken.
pub const fn message(why: Why) -> &'static str {
    match why {
        Why::Unreadable => "reading-unreadable",
        Why::TooLarge => "reading-too-large",
        Why::TooMany => "reading-too-many",
        Why::NoRoom => "reading-no-room",
        Why::RequestFull => "reading-request-full",
        Why::Refused => "reading-refused",
        Why::Later => "reading-later",
    }
}
