//! The `admin store` command, which moves a company's store to PostgreSQL and manages it there.
//! The work happens in this process, since no node runs in the home.

use std::path::PathBuf;

use allod_api::DoneJson;
use allod_data_folder::{
    config::PostgresSettings,
    database::{self, join, migrate::Move, new_secret, rewind::UnservedShard},
    vault_file::VaultSecret,
};
use allod_runtime::{computer::blocking, failure::NodeRefusal};
use clap::{Args, Subcommand};
use serde::Serialize;

use crate::terminal::{
    CliResult, Consent, Session,
    prompt::{PassphraseSource, passphrase_question},
    screen::{end_if_json, eprint_unless_json, print_message},
};

#[derive(Args)]
pub struct StoreArgs {
    #[command(subcommand)]
    action: Action,
}

#[derive(Subcommand)]
enum Action {
    Move {
        #[command(flatten)]
        files: DatabaseFileArgs,
        #[arg(long, value_name = "FILE")]
        passphrase_file: Option<PathBuf>,
    },
    Join {
        #[command(flatten)]
        files: DatabaseFileArgs,
        #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true)]
        shard: u8,
    },
    Restored {
        #[command(flatten)]
        consent: Consent,
    },
    Secret {
        #[arg(long, value_name = "FILE")]
        new_file: PathBuf,
    },
}

#[derive(Args)]
struct DatabaseFileArgs {
    #[arg(long, value_name = "FILE")]
    url_file: PathBuf,
    #[arg(long, value_name = "FILE")]
    secret_file: PathBuf,
}

pub async fn store(session: &Session, args: StoreArgs) -> CliResult {
    match args.action {
        Action::Move {
            files,
            passphrase_file,
        } => move_to_database(session, files, passphrase_file).await,
        Action::Join { files, shard } => join(session, files, shard).await,
        Action::Restored { consent } => accept_restored_shard(session, consent).await,
        Action::Secret { new_file } => replace_secret(session, new_file).await,
    }
}

/// Checks both files, and warns if other users can read one.
async fn validate_files(session: &Session, files: DatabaseFileArgs) -> CliResult<PostgresSettings> {
    let DatabaseFileArgs {
        url_file,
        secret_file,
    } = files;
    let home = session.home.clone();
    let files =
        blocking(move || database::settings_for_files(&home, &url_file, &secret_file)).await?;
    for path in database::files_readable_by_others(&files.url_file, &files.secret_file) {
        eprint_unless_json(msg!("store-file-open", path = path.display()));
    }
    Ok(files)
}

#[derive(Serialize)]
struct MovedJson {
    shard: u8,
    rows: u64,
}

async fn move_to_database(
    session: &Session,
    files: DatabaseFileArgs,
    passphrase_file: Option<PathBuf>,
) -> CliResult {
    let home = session.home.clone();
    let settings = validate_files(session, files).await?;
    let secret = settings.secret_file.display().to_string();
    let prepared = blocking(move || Move::prepare(&home, settings)).await?;

    let has_passphrase = prepared.needs_passphrase()?;
    let key = if has_passphrase {
        let source = PassphraseSource::find(passphrase_file.as_deref())?;
        VaultSecret::Passphrase(source.read(passphrase_question(session)).await?)
    } else {
        VaultSecret::None
    };
    let rows = blocking(move || prepared.finish(&key)).await?;

    end_if_json(&MovedJson { shard: 0, rows })?;
    print_message(msg!("store-moved", rows))?;
    if has_passphrase {
        print_message("store-moved-passphrase")?;
    }

    print_message(msg!("store-moved-secret", secret))?;
    print_message("store-moved-next")
}

#[derive(Serialize)]
struct JoinedJson {
    shard: u8,
}

/// Makes this home a standby of the shard.
async fn join(session: &Session, files: DatabaseFileArgs, shard: u8) -> CliResult {
    let home = session.home.clone();
    let files = validate_files(session, files).await?;
    let files = PostgresSettings { shard, ..files };
    let name = blocking(move || join::join(&home, files)).await?;

    end_if_json(&JoinedJson { shard })?;
    print_message(msg!(
        "store-joined",
        shard,
        home = session.home.display(),
        name
    ))?;
    print_message("store-joined-standby")
}

#[derive(Serialize)]
struct RestoredJson<'a> {
    shard: u64,
    other_shards: &'a [u8],
}

/// Puts a shard back into service after its database was restored from a backup.
async fn accept_restored_shard(session: &Session, consent: Consent) -> CliResult {
    let home = session.home.clone();
    let unserved = blocking(move || UnservedShard::find(&home)).await?;
    let shard = u64::from(unserved.number());
    if !unserved.is_rewind_noticed() {
        if consent.is_missing() {
            return Err(NodeRefusal::ShardNotBehind { shard }.into());
        }
        consent.confirm(msg!("store-restored-ask", shard)).await?;
    }

    let others = blocking(move || unserved.restore()).await?;
    end_if_json(&RestoredJson {
        shard,
        other_shards: &others,
    })?;
    for line in [
        "store-restored",
        "store-restored-pause",
        "store-restored-lost",
        "store-restored-systems",
    ] {
        print_message(msg!(line, shard))?;
    }

    if !others.is_empty() {
        let shards = Vec::from_iter(others.iter().map(u8::to_string)).join(", ");
        print_message(msg!("store-restored-others", shards))?;
    }
    print_message("store-restored-next")
}

async fn replace_secret(session: &Session, new_file: PathBuf) -> CliResult {
    let home = session.home.clone();
    let new = new_file.display().to_string();
    let old = blocking(move || new_secret::replace(&home, &new_file)).await?;
    end_if_json(&DoneJson::done())?;
    print_message("store-secret-replaced")?;
    print_message(msg!("store-secret-next", new, old))
}
