//! The `backups` command, which starts, shows and stops the daily backups.

use std::path::PathBuf;

use allod_api::{
    BACKUP_KEEP_DAYS_MAX, BackupFileJson, BackupsJson, Request, ScheduleBackups, ShowBackups, StopBackups,
};
use clap::{Args, Subcommand};

use crate::terminal::{CliError, Done, Screen, Session, forms, notes::Notes};

commands! {
    Backups(BackupsArgs) => backups,
        Notes::json::<BackupsJson>().example("allod backups set /media/usb/allod");
}

#[derive(Args, Debug)]
pub struct BackupsArgs {
    #[command(subcommand)]
    action: Option<Action>,
}

#[derive(Subcommand, Debug)]
enum Action {
    Set {
        folder: PathBuf,
        #[arg(long, value_name = "DAYS")]
        #[arg(value_parser = clap::value_parser!(u8).range(1..=i64::from(BACKUP_KEEP_DAYS_MAX)))]
        keep: Option<u8>,
    },
    Stop,
}

pub async fn backups(session: &Session, args: BackupsArgs) -> Done {
    let screen = &session.screen;
    let call = match args.action {
        None => ShowBackups::new().to_call(),
        Some(Action::Stop) => return session.order(StopBackups::new(), "backups-stopped").await,
        Some(Action::Set { folder, keep }) => {
            let folder = std::path::absolute(&folder).map_err(|error| CliError::file(&folder, &error))?;
            ScheduleBackups { folder: folder.display().to_string(), keep }.to_call()
        }
    };
    let Some(shown) = session.answer(call).await? else { return Ok(()) };
    if let Some(folder) = &shown.before_restore {
        screen.say(msg!("backups-restored", folder))?;
    }
    let Some(folder) = &shown.folder else { return screen.say("backups-none") };
    screen.say(msg!("backups-daily", days = shown.keep.unwrap_or_default(), folder))?;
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
        screen.say(msg!("node-backup-folder", why, folder))?;
    }
    if shown.same_disk {
        screen.say("backups-same-disk")?;
    }
    if shown.holds_lent {
        screen.say("backups-lent")?;
    }
    screen.say("backup-words")
}
