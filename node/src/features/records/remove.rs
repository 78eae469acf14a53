//! The `remove` command, which removes a field at once, or a record after a preview and confirmation.

use allod_protocol::model::path::Path;
use clap::Args;
use serde_json::json;

use super::routes::{RecordJson, RemovedJson};
use crate::{
    cli::{Consent, Done, Session, answers, asking, forms},
    client::Url,
    messages::Facts,
};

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
            let url = Url::new("/v1/records").with("prefix", &record.to_string()).with("limit", "1");
            let answer = session.get(&url).await?;
            let fields = answers::items::<RecordJson>(&answer)?
                .first()
                .map(|item| forms::texts(&item.fields))
                .unwrap_or_default();
            let facts = Facts::none().text("record", record.to_string()).text("fields", fields);
            if consent == Consent::Asked {
                screen.note(&screen.text("remove-preview", &facts));
            }
        }
        let facts = Facts::none().text("record", record.to_string());
        asking::confirm_or_end(session, consent, "remove-ask", &facts).await?;
    }
    let answer = session.post(&Url::new("/v1/remove"), json!({ "path": args.path })).await?;
    let Some(answer) = screen.json_or::<RemovedJson>(&answer)? else { return Ok(()) };
    screen.say("remove-done", &Facts::none().number("count", answer.removed))?;
    if let Some(until) = &answer.backup_until {
        screen.say("backups-hold", &Facts::none().text("day", screen.time(until)))?;
    }
    forms::say_told(screen, &answer.told)
}
