//! The `remove` command, which removes a field at once, or a record after a preview and
//! confirmation.

use allod_api::{ListRecords, RemovePath};
use allod_protocol::model::path::Path;
use clap::Args;

use crate::terminal::{
    Consent, Done, Session,
    forms::{safe_list, say_told},
    screen::{notice, say},
};

#[derive(Args)]
pub struct RemoveArgs {
    path: String,
    #[command(flatten)]
    consent: Consent,
}

/// Removes a field or a record, and prints which holders were notified.
pub async fn remove(session: &Session, args: RemoveArgs) -> Done {
    if let Ok(Path::Record(record)) = args.path.parse() {
        confirm_removing_record(session, &record.to_string(), args.consent).await?;
    }

    let answer = session.answer(RemovePath::new(args.path)).await?;
    say(msg!("remove-done", count = answer.removed))?;
    if let Some(day) = answer.backup_until {
        say(msg!("backups-hold", day))?;
    }
    say_told(&answer.told)
}

/// Names the record's fields, and asks whether to remove it.
async fn confirm_removing_record(session: &Session, record: &str, consent: Consent) -> Done {
    if !consent.yes {
        let listed = session
            .call(ListRecords::new().prefix(record).limit(1))
            .await?;
        if consent.is_asked() {
            let fields = listed
                .items
                .first()
                .map(|item| safe_list(&item.fields))
                .unwrap_or_default();
            notice(msg!("remove-preview", record, fields));
        }
    }
    consent.confirm(msg!("remove-ask", record)).await
}
