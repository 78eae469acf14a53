//! Backups, restoring from them, and changing the passphrase.

pub mod passphrase;
pub mod restore;

use std::path::{Path, PathBuf};

use allod_api::{BACKUP_RECORDS_HEADER, BACKUP_TIME_HEADER, ConfirmBackup, DownloadBackup, Time};
use allod_data_folder::config::Settings;
use allod_messages::Argument;
use allod_protocol::model::refusal::Code;
use allod_runtime::disk_space::DiskSpace;
use allod_text::time_text;
use clap::Args;
use hyper::header::CONTENT_LENGTH;
use serde::Serialize;

use crate::{
    files,
    terminal::{
        CliError, CliResult, ExplainError, Session,
        arguments::PassphraseFileArgs,
        new_file::{IfExists, NewFile, directory_of},
        screen::{end_if_json, print_message},
    },
};

#[derive(Args)]
pub struct BackupArgs {
    file: PathBuf,
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    pub(crate) rescue: PassphraseFileArgs,
}

#[derive(Serialize)]
struct BackupJson<'a> {
    file: &'a str,
    bytes: u64,
    records: u64,
    at: &'a str,
}

pub async fn backup(session: &Session, args: BackupArgs) -> CliResult {
    let destination = &args.file;
    if destination == Path::new("-") {
        return Err(CliError::usage("cli-backup-needs-file"));
    }

    let if_exists = if args.force {
        IfExists::Replace
    } else {
        IfExists::Fail
    };
    let file = NewFile::create(destination, if_exists)?;

    let download = session
        .client
        .download(DownloadBackup::new().confirm_later(true))
        .await
        .explain_error(session)?;
    let numeric_header = |name| {
        download
            .header(name)
            .and_then(|text| text.parse().ok())
            .unwrap_or_default()
    };
    let records = numeric_header(BACKUP_RECORDS_HEADER);
    let at = download
        .header(BACKUP_TIME_HEADER)
        .unwrap_or_default()
        .to_owned();

    let expected_bytes = numeric_header(CONTENT_LENGTH.as_str());
    if !DiskSpace::has_room_for(directory_of(destination), expected_bytes, &session.home) {
        return Err(CliError::failed(
            Code::Failed,
            msg!("cli-backup-no-room", file = destination.display()),
        ));
    }

    let size_bytes = files::write_download(session, download, file, destination).await?;
    if let Some(at) = time_text::parse_rfc3339(&at) {
        // The backup is good even if its time can't be recorded.
        let _ = session.call(ConfirmBackup::new(Time(at))).await;
    }
    let file_name = destination.display().to_string();
    end_if_json(&BackupJson {
        file: &file_name,
        bytes: size_bytes,
        records,
        at: &at,
    })?;
    let at = time_text::parse_rfc3339(&at).map_or(Argument::Text(at), Argument::Time);

    print_message(msg!(
        "backup-done",
        file = file_name,
        records,
        kib = size_bytes.div_ceil(1024),
        at
    ))?;
    if let Some(shard) = Settings::load_shard_number(&session.home) {
        print_message(msg!("store-backup", shard))?;
    }
    print_message("backup-words")
}
