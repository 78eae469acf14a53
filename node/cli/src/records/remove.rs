//! The `remove` command, which removes a field at once, or a record after a preview and confirmation.

use allod_api::{ListRecords, RemovePath};
use allod_protocol::model::path::Path;
use clap::Args;

use crate::terminal::{Consent, Done, Session, asking, forms};

#[derive(Args)]
pub struct RemoveArgs {
    path: String,
    #[arg(long, short)]
    yes: bool,
}

pub async fn remove(session: &Session, args: RemoveArgs) -> Done {
    if let Ok(Path::Record(record)) = args.path.parse::<Path>() {
        let consent = asking::consent(args.yes);
        if consent != Consent::Given {
            let listed = session.call(ListRecords::new().prefix(record.to_string()).limit(1)).await?;
            let fields = listed.items.first().map(|item| forms::texts(&item.fields)).unwrap_or_default();
            if consent == Consent::Asked {
                session.notice(msg!("remove-preview", record = record.to_string(), fields));
            }
        }
        session.confirm_or_end(consent, msg!("remove-ask", record = record.to_string())).await?;
    }
    let answer = session.answer(RemovePath::new(args.path)).await?;
    session.say(msg!("remove-done", count = answer.removed))?;
    if let Some(day) = answer.backup_until {
        session.say(msg!("backups-hold", day))?;
    }
    session.say_told(&answer.told)
}
