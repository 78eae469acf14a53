//! The subcommands of `backup` that start, show and stop the daily backups and the backup at a
//! relay.

use std::path::PathBuf;

use allod_api::{
    BACKUP_KEEP_DAYS_MAX, BackupsJson, RelayBackupJson, Request, ScheduleBackups, SetRelayBackup,
    ShowBackups, StopBackups, StopRelayBackup, Text,
};
use clap::Subcommand;

use crate::{
    files::absolute_path,
    relay_server::parse_relay_url,
    terminal::{
        CliResult, Consent, Session,
        row::print_table,
        screen::{eprint_message, print_message},
    },
};

#[derive(Subcommand)]
pub enum Action {
    List,
    Schedule {
        #[arg(required_unless_present = "relay")]
        folder: Option<PathBuf>,
        #[arg(long, value_name = "URL", conflicts_with_all = ["folder", "keep"])]
        relay: Option<String>,
        #[command(flatten)]
        consent: Consent,
        #[arg(long, value_name = "DAYS")]
        #[arg(value_parser = clap::value_parser!(u8).range(1..=i64::from(BACKUP_KEEP_DAYS_MAX)))]
        keep: Option<u8>,
    },
    Stop {
        #[arg(long)]
        relay: bool,
    },
}

pub async fn backups(session: &Session, action: Action) -> CliResult {
    let call = match action {
        Action::List => ShowBackups::new().to_call(),
        Action::Stop { relay: false } => {
            return session
                .call_and_report(StopBackups::new(), "backups-stopped")
                .await;
        }
        Action::Stop { relay: true } => {
            return print_relay_backup(&session.call_or_print_json(StopRelayBackup::new()).await?);
        }
        Action::Schedule {
            relay: Some(relay),
            consent,
            ..
        } => return enable_relay_backup(session, &relay, consent).await,
        Action::Schedule { folder, keep, .. } => ScheduleBackups {
            folder: absolute_path(&folder.unwrap_or_default())?,
            keep,
        }
        .to_call(),
    };
    print_backups(&session.call_or_print_json(call).await?)
}

/// Prints the state of the relay backup and the daily backups, with their files and problems.
fn print_backups(backups: &BackupsJson) -> CliResult {
    if let Some(relay_backup) = &backups.relay {
        print_relay_backup(relay_backup)?;
    }
    if let Some(folder) = &backups.before_restore {
        print_message(msg!("backups-restored", folder))?;
    }

    let Some(folder) = &backups.folder else {
        return if backups.relay.is_some() {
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

async fn enable_relay_backup(session: &Session, url: &str, consent: Consent) -> CliResult {
    let relay = parse_relay_url(url)?;
    let consent = consent.require_node_and_obtainable(session).await?;
    if consent.has_human_reader() {
        eprint_message(msg!("relay-backup-who", host = relay.host()));
        eprint_message("relay-backup-words");
    }

    consent.confirm("relay-backup-ask").await?;
    let backup = session
        .call_or_print_json(SetRelayBackup::new(relay.as_str()))
        .await?;
    print_relay_backup(&backup)?;
    print_message(msg!("relay-backup-restore-how", relay = relay.as_str()))
}

/// Prints how the backup at a relay stands, and what it lacks.
pub fn print_relay_backup(backup: &RelayBackupJson) -> CliResult {
    if backup.relay.is_some() || backup.deleting.is_empty() {
        print_message(msg!(backup.message_id(), relay = backup.relay.as_text()))?;
    }
    if let Some(at) = backup.outgrown_at() {
        print_message(msg!("relay-backup-stays", day = at.0))?;
    }

    for relay in &backup.also {
        print_message(msg!("relay-backup-also", relay))?;
    }
    if !backup.shortened.is_empty() {
        print_message(msg!(
            "relay-backup-shortened",
            peers = backup.shortened.join(", ")
        ))?;
    }
    if !backup.files_left_out.is_empty() {
        let files = backup.files_left_out.join(", ");
        print_message(msg!("relay-backup-without-files", files))?;
    }
    for relay in &backup.deleting {
        print_message(msg!("relay-backup-deleting", relay))?;
    }
    Ok(())
}
