//! The `restore` command, which creates a home from a backup and the 24 words.
//!
//! The work happens in this process, since no node runs there yet.

use std::{
    fs::File,
    io,
    path::PathBuf,
    sync::{Arc, atomic::AtomicU64},
};

use allod_api::ReviewJson;
use allod_client::imports::files::CountingFile;
use allod_core::kind::KindWord;
use allod_formats::time_text::known_time;
use allod_home::{RestoreOptions, restore::read_backup};
use allod_store::EngineName;
use clap::{Args, ValueEnum};
use serde_json::json;

use crate::{
    review,
    terminal::{
        CliError, Done, Session,
        asking::{self, Source},
        progress::with_progress,
    },
};

#[derive(Args, Debug)]
pub struct RestoreArgs {
    pub file: PathBuf,
    #[arg(long, value_name = "FILE")]
    pub phrase_file: Option<PathBuf>,
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
    #[arg(long, conflicts_with = "passphrase_file")]
    pub no_passphrase: bool,
    #[arg(long, value_name = "ENGINE")]
    pub engine: Option<EngineWord>,
}

/// What keeps a store.
#[derive(ValueEnum, Debug, Clone, Copy, PartialEq, Eq)]
pub enum EngineWord {
    Sled,
    Redb,
}

pub async fn restore(session: &Session, args: RestoreArgs) -> Done {
    let screen = &session.screen;
    // This is checked before any prompt.
    allod_home::init::confirm_free(&session.home)?;
    let (path, shown) = (args.file.clone(), args.file.display().to_string());
    let read = Arc::new(AtomicU64::new(0));
    let (opened, size_bytes) = {
        let (path, shown, count) = (path.clone(), shown.clone(), Arc::clone(&read));
        // Opening a pipe may block.
        blocking(move || {
            let failed = |error: io::Error| CliError::file(&path, &error);
            let file = File::open(&path).map_err(failed)?;
            let about = file.metadata().map_err(failed)?;
            if about.is_dir() {
                return Err(failed(io::ErrorKind::IsADirectory.into()));
            }
            Ok((read_backup(CountingFile(file, count), &shown)?, about.len()))
        })
        .await?
    };
    let new_passphrase = if args.no_passphrase {
        None
    } else {
        Some(Source::find_new(args.passphrase_file.as_deref(), "--passphrase-file")?)
    };
    let phrase = asking::phrase(session, args.phrase_file.as_deref()).await?;
    let passphrase = match new_passphrase {
        Some(source) => Some(source.read_new(screen).await?),
        None => None,
    };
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
    let (restored, waiting) = with_progress(screen, work, &read, size_bytes).await?;
    let (is_company, waiting) = (restored.kind == KindWord::Vendor, ReviewJson::from(waiting));
    let (home, at) = (session.home.display().to_string(), known_time(restored.at));
    if screen.is_json() {
        let mut answer = json!({
            "home": home, "node": restored.node, "name": restored.name, "at": at,
            "records": restored.records, "peers": restored.peers,
        });
        if is_company {
            answer["review"] = json!(waiting);
        }
        return screen.json(&answer);
    }
    let facts =
        facts!(name = &restored.name, home, records = restored.records, peers = restored.peers, at = restored.at);
    screen.say(msg!("restore-done", ..facts))?;
    screen.say(msg!("restore-removed", ..facts))?;
    if restored.peers > 0 {
        screen.say(msg!("restore-suspended", ..facts))?;
    }
    screen.say(msg!("restore-old-node", ..facts))?;
    review::say(screen, &waiting)?;
    screen.print("")?;
    screen.say(if is_company { "init-next-vendor" } else { "init-next" })
}

/// Runs `work` on its own thread, so that Ctrl-C can still end the command.
async fn blocking<T: Send + 'static>(work: impl FnOnce() -> Done<T> + Send + 'static) -> Done<T> {
    tokio::task::spawn_blocking(work).await.unwrap_or_else(|fault| std::panic::resume_unwind(fault.into_panic()))
}
