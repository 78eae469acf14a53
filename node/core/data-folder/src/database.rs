//! Reaches a company's store in PostgreSQL through two files.
//!
//! One file holds the URL, and the other the secret. Nothing of either appears in a failure. The
//! modules below are the commands that change what such a store holds while no node serves it. All
//! calls block.

pub mod join;
pub mod migrate;
pub mod new_secret;
mod offline_shard;
pub mod rewind;

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use allod_crypto::Vault;
use allod_platform::{file::display_path, home::WithPath};
use allod_protocol::model::database::DatabaseUrl;
use allod_runtime::failure::{Failure, NodeRefusal, SecretFault};
use allod_store::postgres::{Database, DatabaseError, DatabaseTarget, SECRET_MIN_BYTES, Secret};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::{
    clock::Clock,
    config::{PostgresSettings, Settings},
    passphrase::read_secret,
};

/// The most that is read of either file. It is more than the longest URL.
const FILE_MAX_BYTES: usize = 16_384;

/// The settings that all homes of a shard share. The database stores them as JSON.
#[derive(Serialize, Deserialize)]
struct ShardSettings {
    node: String,
    name: String,
    carry: Option<bool>,
}

impl ShardSettings {
    fn load(database: &Database, shard: u8) -> Result<Self, DatabaseError> {
        serde_json::from_slice(&database.load_settings(shard)?)
            .map_err(|_| DatabaseError::Damaged("settings"))
    }

    fn encode(settings: &Settings) -> Vec<u8> {
        let shared = Self {
            node: settings.node.clone(),
            name: settings.name.clone(),
            carry: settings.carry,
        };
        serde_json::to_vec(&shared).expect("it is plain data")
    }
}

/// Checks that this is the shard which the home with this `node` id was made for. Another company
/// may use the same secret, and a number is given out again if the database has lost it.
///
/// # Errors
/// `NodeRefusal::ShardOfAnother` if it was made for another node, and `NodeRefusal::ShardLost` if
/// it is missing. It also fails if the database does.
pub fn require_own_shard(database: &Database, shard: u8, node: &str) -> Result<(), Failure> {
    match ShardSettings::load(database, shard) {
        Ok(found) if found.node == node => Ok(()),
        Ok(found) => Err(NodeRefusal::ShardOfAnother {
            shard: shard.into(),
            name: found.name,
        }
        .into()),
        Err(DatabaseError::NoShard) => Err(NodeRefusal::ShardLost {
            shard: shard.into(),
        }
        .into()),
        Err(error) => Err(error.into()),
    }
}

/// Opens the bytes of a shard's vault, which has no passphrase.
pub(super) fn open_vault(bytes: &[u8]) -> Result<Vault, DatabaseError> {
    Vault::read(bytes)
        .ok()
        .and_then(|vault| vault.unlock_unprotected().ok())
        .ok_or(DatabaseError::Damaged("vault"))
}

/// The settings for two files that the owner named, and that every later start must find again.
///
/// # Errors
/// As [`read_credentials`]. `NodeRefusal::DatabaseFileTemporary` if a later start would not find
/// one of the files.
pub fn settings_for_files(
    home: &Path,
    url_file: &Path,
    secret_file: &Path,
) -> Result<PostgresSettings, Failure> {
    read_credentials(url_file, secret_file)?;

    Ok(PostgresSettings {
        url_file: permanent_path(home, url_file)?,
        secret_file: permanent_path(home, secret_file)?,
        shard: 0,
    })
}

/// The absolute path of a file, if a later start would find it there.
fn permanent_path(home: &Path, path: &Path) -> Result<PathBuf, Failure> {
    // Links are not resolved, since a system may renew a secret by changing one.
    let absolute = std::path::absolute(path).with_path(path)?;
    let is_temporary = allod_platform::file::is_process_local(&absolute)
        || absolute.starts_with(home.join(super::init::STORE));
    if !absolute.is_file() || absolute.to_str().is_none() || is_temporary {
        return Err(NodeRefusal::DatabaseFileTemporary {
            path: display_path(path),
        }
        .into());
    }
    Ok(absolute)
}

/// Connects to the database of these settings, and checks its version and the secret. It blocks,
/// tries once, and changes nothing.
///
/// # Errors
/// If a file is unusable, or the version or the secret is wrong. A database that cannot be reached
/// gives the code `Unreachable`.
pub fn open(settings: &PostgresSettings) -> Result<Arc<Database>, Failure> {
    let (target, secret) = read_credentials(&settings.url_file, &settings.secret_file)?;
    Ok(Database::open(target, secret)?)
}

/// Like [`open`], and first upgrades a store of an earlier version.
///
/// # Errors
/// As [`open`]. `NodeRefusal::DatabaseOlder` if a node of that version still runs.
pub fn open_upgraded(settings: &PostgresSettings) -> Result<Arc<Database>, Failure> {
    let (target, secret) = read_credentials(&settings.url_file, &settings.secret_file)?;
    Ok(Database::open_upgraded(
        target,
        secret,
        Clock::start().now(),
    )?)
}

/// Reads both files, without connecting.
///
/// # Errors
/// If a file can't be read, the URL is invalid, or the secret is too short or too long.
pub fn read_credentials(
    url_file: &Path,
    secret_file: &Path,
) -> Result<(DatabaseTarget, Secret), Failure> {
    let url = DatabaseUrl(String::from_utf8_lossy(&read_file(url_file)?).into_owned());
    let target = DatabaseTarget::parse(&url)?;

    let content = read_file(secret_file)?;
    let refused = |fault: SecretFault| NodeRefusal::DatabaseBadSecret {
        fault: fault.as_str().to_owned(),
        least: SECRET_MIN_BYTES as u64,
        most: FILE_MAX_BYTES as u64,
    };
    if content.len() > FILE_MAX_BYTES {
        return Err(refused(SecretFault::TooLong).into());
    }

    let secret =
        Secret::from_file_content(&content).ok_or_else(|| refused(SecretFault::TooShort))?;
    Ok((target, secret))
}

/// The paths, among the URL file and the secret file, that other users of this machine can read.
#[must_use]
pub fn files_readable_by_others(url_file: &Path, secret_file: &Path) -> Vec<PathBuf> {
    let is_open = |path: &&Path| allod_platform::file::others_can_read(path);
    [url_file, secret_file]
        .into_iter()
        .filter(is_open)
        .map(Path::to_owned)
        .collect()
}

/// Reads the file with the database's URL or secret. It reads at most one byte beyond the limit, so
/// that the caller can refuse a longer file.
fn read_file(path: &Path) -> Result<Zeroizing<Vec<u8>>, NodeRefusal> {
    read_secret(path, FILE_MAX_BYTES + 1).map_err(|error| {
        let path = display_path(path);
        // A URL that was given in place of a path may hold a password, so it is not shown.
        let url_signs = ["postgres:/", "postgresql:/", "password="];
        if url_signs.iter().any(|sign| path.contains(sign)) {
            NodeRefusal::DatabaseUrlTyped {}
        } else {
            NodeRefusal::DatabaseFile {
                path,
                detail: error.to_string(),
            }
        }
    })
}
