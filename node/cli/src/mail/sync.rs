//! The command `mail sync`, which reads the mailboxes at once and says what came.

use allod_api::{Items, MailNewJson, MailSyncedJson, SyncMail};
use allod_client::IMPORT_DEADLINE;
use clap::Args;

use crate::terminal::{Done, Session};

#[derive(Args)]
pub struct SyncArgs {
    address: Option<String>,
}

pub async fn sync(session: &Session, args: SyncArgs) -> Done {
    let answer = session.json_within(SyncMail { mailbox: args.address }, IMPORT_DEADLINE).await?;
    let Items { items: all, .. } = session.json_or(&answer)?;
    if all.is_empty() {
        return session.say("reading-no-mailbox");
    }
    for MailSyncedJson { mailbox, new, skipped } in all {
        let MailNewJson { mails, companies, documents, replies } = new;
        let facts = facts!(mailbox, mails, companies, documents, replies);
        session.say(msg!(if new == MailNewJson::default() { "reading-nothing" } else { "reading-new" }, ..facts))?;
        let hints = ["reading-companies", "reading-documents", "reading-replies"];
        for (id, _) in hints.iter().zip([companies, documents, replies]).filter(|(_, count)| *count > 0) {
            session.say(msg!(id, ..facts))?;
        }
        for one in skipped {
            session.say(msg!(one.why.message(), where = one.place))?;
        }
    }
    Ok(())
}
