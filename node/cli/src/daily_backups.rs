//! The `backups` command, which starts, shows and stops the daily backups and the backup at a
//! market.

use std::path::PathBuf;

use allod_api::{
    BACKUP_KEEP_DAYS_MAX, BackupsJson, MarketBackupJson, Request, ScheduleBackups, SetMarketBackup,
    ShowBackups, StopBackups, StopMarketBackup, Text,
};
use clap::Subcommand;

use crate::{
    files::absolute,
    terminal::{
        Consent, Done, Session,
        arguments::ActionArgs,
        notes::Notes,
        row::print_table,
        screen::{notice, say},
    },
};

commands! {
    Backups(ActionArgs<Action>) => backups,
        Notes::json::<BackupsJson>().example("allod backups set /media/usb/allod");
}

#[derive(Subcommand)]
pub enum Action {
    Set {
        #[arg(required_unless_present = "market")]
        folder: Option<PathBuf>,
        #[arg(long, value_name = "URL", conflicts_with_all = ["folder", "keep"])]
        market: Option<String>,
        #[command(flatten)]
        consent: Consent,
        #[arg(long, value_name = "DAYS")]
        #[arg(value_parser = clap::value_parser!(u8).range(1..=i64::from(BACKUP_KEEP_DAYS_MAX)))]
        keep: Option<u8>,
    },
    Stop {
        #[arg(long)]
        market: bool,
    },
}

async fn backups(session: &Session, args: ActionArgs<Action>) -> Done {
    let call = match args.action {
        None => ShowBackups::new().to_call(),
        Some(Action::Stop { market: false }) => {
            return session.order(StopBackups::new(), "backups-stopped").await;
        }
        Some(Action::Stop { market: true }) => {
            return show_market(&session.answer(StopMarketBackup::new()).await?);
        }
        Some(Action::Set {
            market: Some(market),
            consent,
            ..
        }) => return set_market(session, &market, consent).await,
        Some(Action::Set { folder, keep, .. }) => ScheduleBackups {
            folder: absolute(&folder.unwrap_or_default())?,
            keep,
        }
        .to_call(),
    };
    print_backups(&session.answer(call).await?)
}

/// Prints the state of the market backup and the daily backups, with their files and problems.
fn print_backups(backups: &BackupsJson) -> Done {
    if let Some(market_backup) = &backups.market {
        show_market(market_backup)?;
    }
    if let Some(folder) = &backups.before_restore {
        say(msg!("backups-restored", folder))?;
    }

    let Some(folder) = &backups.folder else {
        return if backups.market.is_some() {
            Ok(())
        } else {
            say("backups-none")
        };
    };

    say(msg!(
        "backups-daily",
        days = backups.keep.unwrap_or_default(),
        folder
    ))?;
    print_table(&backups.files, |backup| {
        let name = backup
            .file
            .strip_prefix(folder)
            .unwrap_or(&backup.file)
            .trim_start_matches(['/', '\\']);
        row! {
            "backups-column-file" => name,
            "backups-column-at" => backup.at,
            "backups-column-until" => backup.until,
        }
    })?;

    if let Some(why) = &backups.problem {
        say(msg!("node-backup-folder", why, folder))?;
    }
    if backups.same_disk {
        say("backups-same-disk")?;
    }
    if backups.holds_lent {
        say("backups-lent")?;
    }
    say("backup-words")
}

async fn set_market(session: &Session, url: &str, consent: Consent) -> Done {
    let market = crate::market_server::address(url)?;
    let consent = consent.required_by_node(session).await?;
    if consent.has_reader() {
        notice(msg!("market-backup-who", host = market.host()));
        notice("market-backup-words");
    }

    consent.confirm("market-backup-ask").await?;
    let backup = session
        .answer(SetMarketBackup::new(market.as_str()))
        .await?;
    show_market(&backup)?;
    say(msg!("market-backup-restore-how", market = market.as_str()))
}

fn show_market(backup: &MarketBackupJson) -> Done {
    if backup.market.is_some() || backup.deleting.is_empty() {
        say(msg!(
            backup.message(),
            market = backup.market.as_text(),
            kept = u64::from(backup.last.is_some())
        ))?;
    }

    for market in &backup.also {
        say(msg!("market-backup-also", market))?;
    }
    if !backup.shortened.is_empty() {
        say(msg!(
            "market-backup-shortened",
            peers = backup.shortened.join(", ")
        ))?;
    }
    for market in &backup.deleting {
        say(msg!("market-backup-deleting", market))?;
    }
    Ok(())
}
