//! The command `mail sync`, which reads the mailboxes at once and says what came.

use allod_api::{Items, MailNewJson, MailSyncedJson, SyncMail};
use allod_client::IMPORT_DEADLINE;
use clap::Args;

use crate::terminal::{
    Done, Session,
    screen::{json_or, print_lines, say, translate_those},
};

#[derive(Args)]
pub struct SyncArgs {
    address: Option<String>,
}

pub async fn sync(session: &Session, args: SyncArgs) -> Done {
    let answer = session
        .json_within(
            SyncMail {
                mailbox: args.address,
            },
            IMPORT_DEADLINE,
        )
        .await?;
    let Items { items: all, .. } = json_or(&answer)?;
    if all.is_empty() {
        return say("reading-no-mailbox");
    }

    for MailSyncedJson {
        mailbox,
        new,
        skipped,
    } in all
    {
        let MailNewJson {
            mails,
            companies,
            documents,
            replies,
        } = new;
        let facts = facts!(mailbox, mails, companies, documents, replies);
        say(msg!(
            if new == MailNewJson::default() {
                "reading-nothing"
            } else {
                "reading-new"
            },
            ..facts
        ))?;

        let hints = [
            ("reading-companies", companies > 0),
            ("reading-documents", documents > 0),
            ("reading-replies", replies > 0),
        ];
        print_lines(translate_those(&hints, &facts))?;
        for one in skipped {
            say(msg!(one.why.message(), where = one.place))?;
        }
    }
    Ok(())
}
