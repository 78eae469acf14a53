//! The `backups` command, which starts, shows and stops the daily backups.

use std::path::PathBuf;

use allod_api::{BACKUP_KEEP_DAYS_MAX, BackupsJson, Request, ScheduleBackups, ShowBackups, StopBackups};
use clap::Subcommand;

use crate::{
    files::absolute,
    terminal::{Done, Session, arguments::ActionArgs, notes::Notes, row::print_table, screen::say},
};

commands! {
    Backups(ActionArgs<Action>) => backups,
        Notes::json::<BackupsJson>().example("allod backups set /media/usb/allod");
}

#[derive(Subcommand)]
pub enum Action {
    Set {
        folder: PathBuf,
        #[arg(long, value_name = "DAYS")]
        #[arg(value_parser = clap::value_parser!(u8).range(1..=i64::from(BACKUP_KEEP_DAYS_MAX)))]
        keep: Option<u8>,
    },
    Stop,
}

async fn backups(session: &Session, args: ActionArgs<Action>) -> Done {
    let call = match args.action {
        None => ShowBackups::new().to_call(),
        Some(Action::Stop) => return session.order(StopBackups::new(), "backups-stopped").await,
        Some(Action::Set { folder, keep }) => ScheduleBackups { folder: absolute(&folder)?, keep }.to_call(),
    };
    let shown = session.answer(call).await?;
    if let Some(folder) = &shown.before_restore {
        say(msg!("backups-restored", folder))?;
    }
    let Some(folder) = &shown.folder else { return say("backups-none") };
    say(msg!("backups-daily", days = shown.keep.unwrap_or_default(), folder))?;
    print_table(&shown.files, |one| {
        let name = one.file.strip_prefix(folder).unwrap_or(&one.file).trim_start_matches(['/', '\\']);
        row! {
            "backups-column-file" => name,
            "backups-column-at" => one.at,
            "backups-column-until" => one.until,
        }
    })?;
    if let Some(why) = &shown.problem {
        say(msg!("node-backup-folder", why, folder))?;
    }
    if shown.same_disk {
        say("backups-same-disk")?;
    }
    if shown.holds_lent {
        say("backups-lent")?;
    }
    say("backup-words")
}
