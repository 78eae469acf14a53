//! The `backup restore` command, which creates a home from a backup and the 24 words.
//!
//! The work happens in this process, since no node runs there yet.

use std::{
    fs::File,
    io::{self, Cursor, Read},
    path::PathBuf,
    sync::{Arc, atomic::AtomicU64},
};

use allod_api::ReviewJson;
use allod_data_folder::{
    RestoreOptions,
    config::{self, Settings},
    init::require_available,
    restore::{Restored, read_backup},
};
use allod_platform::counting_file::CountingFile;
use allod_runtime::{
    backup::ClosedBackup, computer::COMPUTER, kind::ConfiguredKind, recovery_sheet::RecoverySheet,
    restore::fetch_backup,
};
use allod_store::EngineName;
use allod_text::time_text::format_sortable;
use clap::{Args, ValueEnum};
use serde::Serialize;
use tokio::task::spawn_blocking;

use crate::{
    relay_server::parse_relay_url,
    terminal::{
        CliError, CliResult, Session,
        arguments::NewPassphraseArgs,
        error::AtPath,
        formatting::print_with_hint,
        progress::with_progress,
        prompt,
        screen::{end_if_json, print_message, print_paragraph},
    },
};

#[derive(Args)]
pub struct RestoreArgs {
    #[arg(required_unless_present = "relay")]
    file: Option<PathBuf>,
    #[arg(long, value_name = "URL", conflicts_with = "file")]
    relay: Option<String>,
    #[arg(long, value_name = "FILE")]
    phrase_file: Option<PathBuf>,
    #[command(flatten)]
    passphrase: NewPassphraseArgs,
    #[arg(long)]
    engine: Option<EngineArg>,
}

/// What keeps a store.
#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
pub enum EngineArg {
    Sled,
    Redb,
}

#[derive(Serialize)]
struct RestoredJson<'a> {
    home: &'a str,
    node: &'a str,
    name: &'a str,
    at: String,
    records: u64,
    peers: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    review: Option<&'a ReviewJson>,
}

/// Restores a home from a backup file, or from the backup that a relay stores.
pub async fn restore(session: &Session, args: RestoreArgs) -> CliResult {
    // This is checked before any prompt.
    require_available(&session.home)?;

    let read_bytes = Arc::new(AtomicU64::new(0));
    let folder = args
        .file
        .as_deref()
        .and_then(|file| Some(std::path::absolute(file).ok()?.parent()?.to_owned()));
    let from_file = match args.file {
        Some(path) => Some(open_file(path, Arc::clone(&read_bytes)).await?),
        None => None,
    };
    let relay = args.relay.as_deref().map(parse_relay_url).transpose()?;
    let new_passphrase = args.passphrase.source()?;
    let text = prompt::read_recovery_phrase(args.phrase_file.as_deref()).await?;
    let phrase = RecoverySheet::parse(&text).words;

    let input = match from_file {
        Some(input) => input,
        None => {
            let url = relay.as_ref().map_or("", |url| url.as_str());
            download_from_relay(url, &phrase).await?
        }
    };
    let passphrase = prompt::read_new_passphrase(new_passphrase.as_ref()).await?;

    let options = RestoreOptions {
        home: session.home.clone(),
        engine: match args.engine {
            None => EngineName::default(),
            Some(EngineArg::Sled) => EngineName::Sled,
            Some(EngineArg::Redb) => EngineName::Redb,
        },
        path: input.origin,
        folder,
        phrase,
        passphrase,
    };
    let work = run_blocking(move || Ok(allod_data_folder::restore(input.backup, options)?));
    let Restored {
        about: restored,
        review,
        has_paused_loans,
    } = with_progress(work, &read_bytes, input.size_bytes).await?;

    let site = review.site.clone();
    let is_company = restored.kind == ConfiguredKind::Company;
    let review = ReviewJson::from(review);
    let has_review = is_company || !review.missing_secrets.is_empty();
    let home = session.home.display().to_string();
    let at = format_sortable(restored.created_at);

    end_if_json(&RestoredJson {
        home: &home,
        node: &restored.node_id,
        name: &restored.name,
        at,
        records: restored.records,
        peers: restored.peers,
        review: has_review.then_some(&review),
    })?;

    let facts = facts!(
        name = &restored.name,
        home,
        records = restored.records,
        peers = restored.peers,
        at = restored.created_at
    );
    print_message(msg!("restore-done", ..facts))?;
    print_message(msg!("restore-removed", ..facts))?;
    if !review.missing_secrets.is_empty() {
        print_paragraph("secret-missing-lead")?;
        print_missing_secrets(&review)?;
    }
    if is_company {
        return print_company_advice(session, &review, site);
    }
    if has_paused_loans {
        print_message("restore-suspended")?;
    } else if restored.peers > 0 {
        print_message("restore-no-loans")?;
    }

    print_message(msg!("restore-old-node", ..facts))?;
    print_paragraph("init-next")
}

/// Tells a company what the restore has disabled, and how to enable it again.
fn print_company_advice(session: &Session, review: &ReviewJson, site: Option<String>) -> CliResult {
    print_message("review-restore-lost")?;
    let keys = review.keys.len();
    let codes = review.codes.len();
    let logins = review.logins.len();
    print_message(msg!("review-restore-off", keys, codes, logins))?;

    let gateway = Settings::load(&session.home)?.gateway;
    match (gateway.address, gateway.tls_cert) {
        (Some(address), _) => print_message(msg!("review-restore-gateway", address))?,
        (None, Some(_)) => {
            print_with_hint(msg!(
                "review-restore-no-certificate",
                file = session.home.join(config::FILE).display()
            ))?;
        }
        (None, None) => {}
    }

    print_paragraph("review-restore-trial")?;
    print_paragraph("review-restore-next")?;
    match site {
        Some(site) => print_paragraph(msg!("review-restore-site", site)),
        None => {
            print_paragraph("review-restore-no-site")?;
            if codes > 0 {
                print_with_hint("review-restore-print-codes")
            } else {
                Ok(())
            }
        }
    }
}

type BackupReader = Box<dyn Read + Send>;

/// A backup whose header has been read.
struct BackupInput {
    backup: ClosedBackup<BackupReader>,
    /// The file or relay that it comes from, as errors name it.
    origin: String,
    /// The total for the progress bar. It is 0 for a backup that is in memory already.
    size_bytes: u64,
}

/// Opens a backup file and reads its header. `read_bytes` counts all that is read of the file.
async fn open_file(path: PathBuf, read_bytes: Arc<AtomicU64>) -> CliResult<BackupInput> {
    // Opening a pipe may block.
    run_blocking(move || {
        let file = File::open(&path).at_path(&path)?;
        let metadata = file.metadata().at_path(&path)?;
        if metadata.is_dir() {
            return Err(CliError::file(&path, &io::ErrorKind::IsADirectory.into()));
        }

        let origin = path.display().to_string();
        let reader: BackupReader = Box::new(CountingFile(file, read_bytes));
        Ok(BackupInput {
            backup: read_backup(reader, &origin)?,
            origin,
            size_bytes: metadata.len(),
        })
    })
    .await
}

/// Downloads the backup that belongs to this recovery phrase, and reads its header.
async fn download_from_relay(url: &str, phrase: &str) -> CliResult<BackupInput> {
    let (bytes, origin) = fetch_backup(COMPUTER, url, phrase).await?;
    let reader: BackupReader = Box::new(Cursor::new(bytes));
    Ok(BackupInput {
        backup: read_backup(reader, &origin)?,
        origin,
        size_bytes: 0,
    })
}

/// Runs `work` on its own thread, so that Ctrl-C can still end the command.
async fn run_blocking<T: Send + 'static>(
    work: impl FnOnce() -> CliResult<T> + Send + 'static,
) -> CliResult<T> {
    spawn_blocking(work)
        .await
        .unwrap_or_else(|fault| std::panic::resume_unwind(fault.into_panic()))
}

/// Asks for each secret that a restore left out, with the command that takes it.
pub fn print_missing_secrets(pending: &ReviewJson) -> CliResult {
    for secret in &pending.missing_secrets {
        print_with_hint(msg!(secret.message_id(), name = &secret.name))?;
    }
    Ok(())
}
