//! The command `mail sync`, which reads the mail accounts now and prints what was new.

use allod_api::{Items, MailNewJson, MailSyncedJson, SyncMail};
use allod_client::IMPORT_DEADLINE;
use clap::Args;

use allod_cli::terminal::{
    CliResult, Session,
    screen::{parse_or_print_json, print_lines, print_message, translate_applicable},
};

#[derive(Args)]
pub struct SyncArgs {
    address: Option<String>,
}

pub async fn sync(session: &Session, args: SyncArgs) -> CliResult {
    let request = SyncMail {
        mail_account: args.address,
    };
    let answer = session.call_raw_within(request, IMPORT_DEADLINE).await?;
    let accounts: Items<MailSyncedJson> = parse_or_print_json(&answer)?;
    if accounts.items.is_empty() {
        return print_message("reading-no-mail-account");
    }
    accounts.items.into_iter().try_for_each(print_synced)
}

/// Prints what was new in one account, and what was skipped.
fn print_synced(synced: MailSyncedJson) -> CliResult {
    let MailNewJson {
        mails,
        companies,
        documents,
        replies,
    } = synced.new;
    let facts = facts!(
        mail_account = synced.mail_account,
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
    print_message(msg!(id, ..facts))?;

    let hints = [
        ("reading-companies", companies > 0),
        ("reading-documents", documents > 0),
        ("reading-replies", replies > 0),
        ("reading-questions", synced.has_questions),
    ];
    print_lines(translate_applicable(&hints, &facts))?;

    for skipped in synced.skipped {
        print_message(msg!(skipped.why.message_id(), where = skipped.place))?;
    }
    Ok(())
}
