//! The `backup` command, which downloads an encrypted snapshot from the node into a file.

use std::{
    io::Write,
    path::{Path, PathBuf},
};

use allod_core::daemon::disk_space::Space;
use allod_formats::time_text;
use allod_protocol::model::refusal::Code;
use clap::Args;
use hyper::header::CONTENT_LENGTH;
use serde_json::json;

use super::routes::{AT, RECORDS};
use crate::{
    cli::{
        CliError, Done, Session,
        new_file::{Former, NewFile},
    },
    client::Url,
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct BackupArgs {
    pub file: PathBuf,
    #[arg(long)]
    pub force: bool,
}

pub async fn backup(session: &Session, args: BackupArgs) -> Done {
    let to = &args.file;
    if to == Path::new("-") {
        return Err(CliError::usage("cli-backup-needs-file", Facts::none()));
    }
    let mut file = NewFile::begin(to, if args.force { Former::Replaced } else { Former::Kept })?;
    let answer = session.client.download(&Url::new("/v1/backup")).await;
    let mut download = answer.map_err(|error| session.explain(error))?;
    let records: u64 = download.header(RECORDS).and_then(|text| text.parse().ok()).unwrap_or_default();
    let at = download.header(AT).unwrap_or_default().to_owned();
    let announced = download.header(CONTENT_LENGTH.as_str()).and_then(|text| text.parse().ok()).unwrap_or_default();
    let directory = to.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    if !Space::fits(directory, announced, &session.home) {
        return Err(CliError::failed(
            Code::Failed,
            "cli-backup-no-room",
            Facts::none().text("file", to.display().to_string()),
        ));
    }
    let mut size_bytes = 0;
    while let Some(piece) = download.next().await.map_err(|error| session.explain(error))? {
        file.write_all(&piece).map_err(|error| CliError::file(to, &error))?;
        size_bytes += piece.len() as u64;
    }
    file.finish()?;
    let (screen, shown) = (&session.screen, to.display().to_string());
    if screen.is_json() {
        return screen.json(&json!({ "file": shown, "bytes": size_bytes, "records": records, "at": at }));
    }
    let facts = Facts::none().text("file", shown).number("records", records).number("kib", size_bytes.div_ceil(1024));
    let facts = match time_text::parse_rfc3339(&at) {
        Some(time) => facts.time("at", time),
        None => facts.text("at", at),
    };
    screen.say("backup-done", &facts)?;
    if let Some(shard) = allod_core::config::Settings::shard_of(&session.home) {
        screen.say("store-backup", &Facts::none().number("shard", shard.into()))?;
    }
    screen.say("backup-words", &Facts::none())
}
