//! The `remove` command, which removes a field at once, or a record after a preview and confirmation.

use allod_api::{ListRecords, RemovePath};
use allod_protocol::model::path::Path;
use clap::Args;

use crate::terminal::{Consent, Done, Session, asking, forms};

#[derive(Args, Debug)]
pub struct RemoveArgs {
    pub path: String,
    #[arg(long, short)]
    pub yes: bool,
}

pub async fn remove(session: &Session, args: RemoveArgs) -> Done {
    let screen = &session.screen;
    if let Ok(Path::Record(record)) = args.path.parse::<Path>() {
        let consent = asking::consent(args.yes);
        if consent != Consent::Given {
            let listed = session.call(ListRecords::new().prefix(record.to_string()).limit(1)).await?;
            let fields = listed.items.first().map(|item| forms::texts(&item.fields)).unwrap_or_default();
            if consent == Consent::Asked {
                screen.note(&screen.text(msg!("remove-preview", record = record.to_string(), fields)));
            }
        }
        asking::confirm_or_end(session, consent, msg!("remove-ask", record = record.to_string())).await?;
    }
    let Some(answer) = session.answer(RemovePath::new(args.path)).await? else { return Ok(()) };
    screen.say(msg!("remove-done", count = answer.removed))?;
    if let Some(day) = answer.backup_until {
        screen.say(msg!("backups-hold", day))?;
    }
    forms::say_told(screen, &answer.told)
}
