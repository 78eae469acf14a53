//! The `backups` command, which starts, shows and stops the daily backups.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::{BackupFileJson, BackupsJson, KEEP_DAYS_MAX};
use crate::{
    cli::{CliError, Done, Screen, Session, forms},
    client::Url,
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct BackupsArgs {
    #[command(subcommand)]
    action: Option<Action>,
}

#[derive(Subcommand, Debug)]
enum Action {
    Set {
        folder: PathBuf,
        #[arg(long, value_name = "DAYS", value_parser = clap::value_parser!(u8).range(1..=i64::from(KEEP_DAYS_MAX)))]
        keep: Option<u8>,
    },
    Stop,
}

pub async fn backups(session: &Session, args: BackupsArgs) -> Done {
    let (screen, url) = (&session.screen, Url::new("/v1/backups"));
    let answer = match args.action {
        None => session.get(&url).await?,
        Some(Action::Stop) => {
            return session.order(&url.word("stop"), json!({}), "backups-stopped", &Facts::none()).await;
        }
        Some(Action::Set { folder, keep }) => {
            let folder = std::path::absolute(&folder).map_err(|error| CliError::file(&folder, &error))?;
            let mut body = json!({ "folder": folder.display().to_string() });
            if let Some(keep) = keep {
                body["keep"] = json!(keep);
            }
            session.post(&url, body).await?
        }
    };
    let Some(shown) = screen.json_or::<BackupsJson>(&answer)? else { return Ok(()) };
    if let Some(folder) = &shown.before_restore {
        screen.say("backups-restored", &Facts::none().text("folder", folder))?;
    }
    let Some(folder) = &shown.folder else { return screen.say("backups-none", &Facts::none()) };
    let facts = || Facts::none().text("folder", folder);
    screen.say("backups-daily", &facts().number("days", shown.keep.unwrap_or_default().into()))?;
    let row = |screen: &Screen, one: &BackupFileJson| {
        let name = one.file.strip_prefix(folder).unwrap_or(&one.file).trim_start_matches(['/', '\\']);
        vec![
            ("backups-column-file", forms::text(&name.to_owned())),
            ("backups-column-at", screen.time(&one.at)),
            ("backups-column-until", screen.time(&one.until)),
        ]
    };
    if !shown.files.is_empty() {
        screen.table(screen.tabulate(&shown.files, row))?;
    }
    if let Some(why) = &shown.problem {
        screen.say("node-backup-folder", &facts().text("why", why))?;
    }
    if shown.same_disk {
        screen.say("backups-same-disk", &Facts::none())?;
    }
    if shown.holds_lent {
        screen.say("backups-lent", &Facts::none())?;
    }
    screen.say("backup-words", &Facts::none())
}
