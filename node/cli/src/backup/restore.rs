//! The `restore` command, which creates a home from a backup and the 24 words.
//!
//! The work happens in this process, since no node runs there yet.

use std::{
    fs::File,
    io::{self, Cursor, Read},
    path::PathBuf,
    sync::{Arc, atomic::AtomicU64},
};

use allod_api::ReviewJson;
use allod_client::imports::files::CountingFile;
use allod_core::{backup::ClosedBackup, computer::COMPUTER, kind::KindWord, restore::fetch_backup};
use allod_formats::time_text::known_time;
use allod_home::{
    RestoreOptions,
    config::{self, Settings},
    restore::read_backup,
};
use allod_store::EngineName;
use clap::{Args, ValueEnum};
use serde::Serialize;
use tokio::task::spawn_blocking;

use crate::terminal::{
    CliError, Done, Session,
    arguments::NewPassphraseArgs,
    asking,
    error::AtPath,
    forms::say_with_try,
    progress::with_progress,
    screen::{end_if_json, say, say_apart},
};

#[derive(Args)]
pub struct RestoreArgs {
    #[arg(required_unless_present = "market")]
    file: Option<PathBuf>,
    #[arg(long, value_name = "URL", conflicts_with = "file")]
    market: Option<String>,
    #[arg(long, value_name = "FILE")]
    phrase_file: Option<PathBuf>,
    #[command(flatten)]
    passphrase: NewPassphraseArgs,
    #[arg(long)]
    engine: Option<EngineWord>,
}

/// What keeps a store.
#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
pub enum EngineWord {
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

/// Restores a home from a backup file, or from the backup that a market stores.
pub async fn restore(session: &Session, args: RestoreArgs) -> Done {
    // This is checked before any prompt.
    allod_home::init::confirm_free(&session.home)?;

    let read_bytes = Arc::new(AtomicU64::new(0));
    let from_file = match args.file {
        Some(path) => Some(open_file(path, Arc::clone(&read_bytes)).await?),
        None => None,
    };
    let market = args
        .market
        .as_deref()
        .map(crate::market_server::address)
        .transpose()?;
    let new_passphrase = args.passphrase.source()?;
    let phrase = asking::phrase(args.phrase_file.as_deref()).await?;

    let input = match from_file {
        Some(input) => input,
        None => {
            let url = market.as_ref().map_or("", |url| url.as_str());
            download_from_market(url, &phrase).await?
        }
    };
    let passphrase = asking::new_passphrase(new_passphrase.as_ref()).await?;

    let options = RestoreOptions {
        home: session.home.clone(),
        engine: match args.engine {
            None => EngineName::default(),
            Some(EngineWord::Sled) => EngineName::Sled,
            Some(EngineWord::Redb) => EngineName::Redb,
        },
        path: input.origin,
        phrase,
        passphrase,
    };
    let work = blocking(move || Ok(allod_home::restore(input.backup, options)?));
    let (restored, review) = with_progress(work, &read_bytes, input.size_bytes).await?;

    let site = review.site.clone();
    let is_company = restored.kind == KindWord::Vendor;
    let review = ReviewJson::from(review);
    let home = session.home.display().to_string();
    let at = known_time(restored.at);

    end_if_json(&RestoredJson {
        home: &home,
        node: &restored.node,
        name: &restored.name,
        at,
        records: restored.records,
        peers: restored.peers,
        review: is_company.then_some(&review),
    })?;

    let facts = facts!(
        name = &restored.name,
        home,
        records = restored.records,
        peers = restored.peers,
        at = restored.at
    );
    say(msg!("restore-done", ..facts))?;
    say(msg!("restore-removed", ..facts))?;
    if is_company {
        return advise_company(session, &review, site);
    }
    if restored.peers > 0 {
        say(msg!("restore-suspended", ..facts))?;
    }

    say(msg!("restore-old-node", ..facts))?;
    say_apart("init-next")
}

/// Tells a company what the restore has disabled, and how to enable it again.
fn advise_company(session: &Session, review: &ReviewJson, site: Option<String>) -> Done {
    say("review-restore-lost")?;
    let keys = review.keys.len();
    let codes = review.codes.len();
    let logins = review.logins.len();
    say(msg!("review-restore-off", keys, codes, logins))?;

    let gateway = Settings::load(&session.home)?.gateway;
    match (gateway.address, gateway.tls_cert) {
        (Some(address), _) => say(msg!("review-restore-gateway", address))?,
        (None, Some(_)) => {
            say_with_try(msg!(
                "review-restore-no-certificate",
                file = session.home.join(config::FILE).display()
            ))?;
        }
        (None, None) => {}
    }

    say_apart("review-restore-trial")?;
    say_apart("review-restore-next")?;
    match site {
        Some(site) => say_apart(msg!("review-restore-site", site)),
        None => say_apart("review-restore-no-site"),
    }
}

type Input = Box<dyn Read + Send>;

/// A backup whose header has been read.
struct BackupInput {
    backup: ClosedBackup<Input>,
    /// The file or market that it comes from, as errors name it.
    origin: String,
    /// The total for the progress bar. It is 0 for a backup that is in memory already.
    size_bytes: u64,
}

/// Opens a backup file and reads its header. `read_bytes` counts all that is read of the file.
async fn open_file(path: PathBuf, read_bytes: Arc<AtomicU64>) -> Done<BackupInput> {
    // Opening a pipe may block.
    blocking(move || {
        let file = File::open(&path).at_path(&path)?;
        let metadata = file.metadata().at_path(&path)?;
        if metadata.is_dir() {
            return Err(CliError::file(&path, &io::ErrorKind::IsADirectory.into()));
        }

        let origin = path.display().to_string();
        let reader: Input = Box::new(CountingFile(file, read_bytes));
        Ok(BackupInput {
            backup: read_backup(reader, &origin)?,
            origin,
            size_bytes: metadata.len(),
        })
    })
    .await
}

/// Downloads the backup that belongs to this recovery phrase, and reads its header.
async fn download_from_market(url: &str, phrase: &str) -> Done<BackupInput> {
    let (bytes, origin) = fetch_backup(COMPUTER, url, phrase).await?;
    let reader: Input = Box::new(Cursor::new(bytes));
    Ok(BackupInput {
        backup: read_backup(reader, &origin)?,
        origin,
        size_bytes: 0,
    })
}

/// Runs `work` on its own thread, so that Ctrl-C can still end the command.
async fn blocking<T: Send + 'static>(work: impl FnOnce() -> Done<T> + Send + 'static) -> Done<T> {
    spawn_blocking(work)
        .await
        .unwrap_or_else(|fault| std::panic::resume_unwind(fault.into_panic()))
}
