//! The command `mail sync`, which reads the mailboxes at once and says what came.

use allod_api::{Items, MailNewJson, MailSyncedJson, SyncMail};
use allod_client::IMPORT_DEADLINE;
use clap::Args;

use crate::terminal::{Done, Session};

#[derive(Args, Debug)]
pub struct SyncArgs {
    address: Option<String>,
}

pub async fn sync(session: &Session, args: SyncArgs) -> Done {
    let screen = &session.screen;
    let answer = session.json_within(SyncMail { mailbox: args.address }, IMPORT_DEADLINE).await?;
    let Some(Items { items: all, .. }) = screen.json_or(&answer)? else { return Ok(()) };
    if all.is_empty() {
        return screen.say("reading-no-mailbox");
    }
    for MailSyncedJson { mailbox, new, skipped } in all {
        let MailNewJson { mails, companies, documents, replies } = new;
        let facts = facts!(mailbox, mails, companies, documents, replies);
        screen.say(msg!(if new == MailNewJson::default() { "reading-nothing" } else { "reading-new" }, ..facts))?;
        let hints = ["reading-companies", "reading-documents", "reading-replies"];
        for (id, _) in hints.iter().zip([companies, documents, replies]).filter(|(_, count)| *count > 0) {
            screen.say(msg!(id, ..facts))?;
        }
        for one in skipped {
            screen.say(msg!(one.why.message(), where = one.place))?;
        }
    }
    Ok(())
}
