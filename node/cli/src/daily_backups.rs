//! The `backups` command, which starts, shows and stops the daily backups and the backup at a
//! market.

use std::path::PathBuf;

use allod_api::{
    BACKUP_KEEP_DAYS_MAX, BackupsJson, MarketBackupJson, Request, ScheduleBackups, SetMarketBackup,
    ShowBackups, StopBackups, StopMarketBackup, Text,
};
use clap::Subcommand;

use crate::{
    files::absolute_path,
    terminal::{
        CliResult, Consent, Session,
        arguments::ActionArgs,
        help_notes::HelpNotes,
        row::print_table,
        screen::{eprint_message, print_message},
    },
};

commands! {
    Backups(ActionArgs<Action>) => backups,
        HelpNotes::json::<BackupsJson>().example("allod backups set /media/usb/allod");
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

async fn backups(session: &Session, args: ActionArgs<Action>) -> CliResult {
    let call = match args.action {
        None => ShowBackups::new().to_call(),
        Some(Action::Stop { market: false }) => {
            return session
                .call_and_report(StopBackups::new(), "backups-stopped")
                .await;
        }
        Some(Action::Stop { market: true }) => {
            return print_market_backup(
                &session.call_or_print_json(StopMarketBackup::new()).await?,
            );
        }
        Some(Action::Set {
            market: Some(market),
            consent,
            ..
        }) => return enable_market_backup(session, &market, consent).await,
        Some(Action::Set { folder, keep, .. }) => ScheduleBackups {
            folder: absolute_path(&folder.unwrap_or_default())?,
            keep,
        }
        .to_call(),
    };
    print_backups(&session.call_or_print_json(call).await?)
}

/// Prints the state of the market backup and the daily backups, with their files and problems.
fn print_backups(backups: &BackupsJson) -> CliResult {
    if let Some(market_backup) = &backups.market {
        print_market_backup(market_backup)?;
    }
    if let Some(folder) = &backups.before_restore {
        print_message(msg!("backups-restored", folder))?;
    }

    let Some(folder) = &backups.folder else {
        return if backups.market.is_some() {
            Ok(())
        } else {
            print_message("backups-none")
        };
    };

    print_message(msg!(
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
        print_message(msg!("node-backup-folder", why, folder))?;
    }
    if backups.same_disk {
        print_message("backups-same-disk")?;
    }
    if backups.holds_lent {
        print_message("backups-lent")?;
    }
    print_message("backup-words")
}

async fn enable_market_backup(session: &Session, url: &str, consent: Consent) -> CliResult {
    let market = crate::market_server::parse_market_url(url)?;
    let consent = consent.require_node_and_obtainable(session).await?;
    if consent.has_human_reader() {
        eprint_message(msg!("market-backup-who", host = market.host()));
        eprint_message("market-backup-words");
    }

    consent.confirm("market-backup-ask").await?;
    let backup = session
        .call_or_print_json(SetMarketBackup::new(market.as_str()))
        .await?;
    print_market_backup(&backup)?;
    print_message(msg!("market-backup-restore-how", market = market.as_str()))
}

fn print_market_backup(backup: &MarketBackupJson) -> CliResult {
    if backup.market.is_some() || backup.deleting.is_empty() {
        print_message(msg!(
            backup.message_id(),
            market = backup.market.as_text(),
            kept = u64::from(backup.last.is_some())
        ))?;
    }

    for market in &backup.also {
        print_message(msg!("market-backup-also", market))?;
    }
    if !backup.shortened.is_empty() {
        print_message(msg!(
            "market-backup-shortened",
            peers = backup.shortened.join(", ")
        ))?;
    }
    for market in &backup.deleting {
        print_message(msg!("market-backup-deleting", market))?;
    }
    Ok(())
}
