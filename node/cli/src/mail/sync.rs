//! The command `mail sync`, which reads the mail accounts now and prints what was new.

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
    let request = SyncMail {
        mailbox: args.address,
    };
    let answer = session.json_within(request, IMPORT_DEADLINE).await?;
    let accounts: Items<MailSyncedJson> = json_or(&answer)?;
    if accounts.items.is_empty() {
        return say("reading-no-mailbox");
    }
    accounts.items.into_iter().try_for_each(print_synced)
}

/// Prints what was new in one account, and what was skipped.
fn print_synced(synced: MailSyncedJson) -> Done {
    let MailNewJson {
        mails,
        companies,
        documents,
        replies,
    } = synced.new;
    let facts = facts!(
        mailbox = synced.mailbox,
        mails,
        companies,
        documents,
        replies
    );
    let id = if synced.new == MailNewJson::default() {
        "reading-nothing"
    } else {
        "reading-new"
    };
    say(msg!(id, ..facts))?;

    let hints = [
        ("reading-companies", companies > 0),
        ("reading-documents", documents > 0),
        ("reading-replies", replies > 0),
    ];
    print_lines(translate_those(&hints, &facts))?;

    for skipped in synced.skipped {
        say(msg!(skipped.why.message(), where = skipped.place))?;
    }
    Ok(())
}
