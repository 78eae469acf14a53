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

pub async fn restore(session: &Session, args: RestoreArgs) -> Done {
    // This is checked before any prompt.
    allod_home::init::confirm_free(&session.home)?;
    let read = Arc::new(AtomicU64::new(0));
    let from_file = match args.file {
        Some(path) => Some(open_file(path, Arc::clone(&read)).await?),
        None => None,
    };
    let market = args
        .market
        .as_deref()
        .map(crate::market_server::address)
        .transpose()?;
    let new_passphrase = args.passphrase.source()?;
    let phrase = asking::phrase(args.phrase_file.as_deref()).await?;

    let (opened, shown, size_bytes) = match from_file {
        Some(opened) => opened,
        None => {
            let (bytes, market) = fetch_backup(
                COMPUTER,
                market.as_ref().map_or("", |url| url.as_str()),
                &phrase,
            )
            .await?;
            (
                read_backup(Box::new(Cursor::new(bytes)) as Input, &market)?,
                market,
                0,
            )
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
        path: shown,
        phrase,
        passphrase,
    };
    let work = blocking(move || Ok(allod_home::restore(opened, options)?));
    let (restored, waiting) = with_progress(work, &read, size_bytes).await?;
    let site = waiting.site.clone();
    let is_company = restored.kind == KindWord::Vendor;
    let waiting = ReviewJson::from(waiting);
    let home = session.home.display().to_string();
    let at = known_time(restored.at);

    end_if_json(&RestoredJson {
        home: &home,
        node: &restored.node,
        name: &restored.name,
        at,
        records: restored.records,
        peers: restored.peers,
        review: is_company.then_some(&waiting),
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
        return advise_company(session, &waiting, site);
    }
    if restored.peers > 0 {
        say(msg!("restore-suspended", ..facts))?;
    }

    say(msg!("restore-old-node", ..facts))?;
    say_apart("init-next")
}

/// Tells a company what is off, and how it gets back to work.
fn advise_company(session: &Session, waiting: &ReviewJson, site: Option<String>) -> Done {
    say("review-restore-lost")?;
    let keys = waiting.keys.len();
    let codes = waiting.codes.len();
    let logins = waiting.logins.len();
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
    say_apart(site.map_or_else(
        || "review-restore-no-site".into(),
        |site| msg!("review-restore-site", site),
    ))
}

type Input = Box<dyn Read + Send>;

/// Reads the header of a backup file. Returns it with the file's name and size.
async fn open_file(
    path: PathBuf,
    count: Arc<AtomicU64>,
) -> Done<(ClosedBackup<Input>, String, u64)> {
    // Opening a pipe may block.
    blocking(move || {
        let file = File::open(&path).at_path(&path)?;
        let shown = path.display().to_string();
        let about = file.metadata().at_path(&path)?;
        if about.is_dir() {
            return Err(CliError::file(&path, &io::ErrorKind::IsADirectory.into()));
        }

        Ok((
            read_backup(Box::new(CountingFile(file, count)) as Input, &shown)?,
            shown,
            about.len(),
        ))
    })
    .await
}

/// Runs `work` on its own thread, so that Ctrl-C can still end the command.
async fn blocking<T: Send + 'static>(work: impl FnOnce() -> Done<T> + Send + 'static) -> Done<T> {
    spawn_blocking(work)
        .await
        .unwrap_or_else(|fault| std::panic::resume_unwind(fault.into_panic()))
}
