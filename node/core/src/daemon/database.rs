//! Reaches a company's store in PostgreSQL through two files, and turns that store's errors into failures.
//!
//! One file holds the URL, and the other the secret. Nothing of either appears in a failure.

use std::{
    fs::File,
    io::Read,
    path::{Path, PathBuf},
    sync::Arc,
};

use allod_protocol::sharing::mirror::DatabaseUrl;
use allod_store::postgres::{BadUrl, Database, DatabaseError, Ended, SECRET_MIN_BYTES, Secret, Target};
use zeroize::Zeroizing;

use crate::{
    config::PostgresSettings,
    failure::{Failure, NodeRefusal},
};

/// The most that is read of either file. It is more than the longest URL.
const FILE_MAX_BYTES: usize = 16_384;

/// Connects to the database of these settings, and checks its version and the secret. It blocks, tries once, and
/// changes nothing. A database that is away gives the code `Unreachable`.
pub fn open(settings: &PostgresSettings) -> Result<Arc<Database>, Failure> {
    let (target, secret) = read(&settings.url_file, &settings.secret_file)?;
    Ok(Database::open(target, secret)?)
}

/// Reads both files, without connecting.
pub fn read(url_file: &Path, secret_file: &Path) -> Result<(Target, Secret), Failure> {
    let url = DatabaseUrl(String::from_utf8_lossy(&read_file(url_file)?).into_owned());
    let (target, content) = (Target::parse(&url)?, read_file(secret_file)?);
    let (least, most) = (SECRET_MIN_BYTES as u64, FILE_MAX_BYTES as u64);
    let refused = |fault: &str| NodeRefusal::DatabaseBadSecret { fault: fault.to_owned(), least, most };
    if content.len() > FILE_MAX_BYTES {
        return Err(refused("long").into());
    }
    Ok((target, Secret::of(&content).ok_or_else(|| refused("short"))?))
}

/// Those of the two files that other users of this machine can read.
#[must_use]
pub fn open_to_others(url_file: &Path, secret_file: &Path) -> Vec<PathBuf> {
    let is_open = |path: &&Path| path.metadata().is_ok_and(|about| allod_platform::file::others_can_read(&about));
    [url_file, secret_file].into_iter().filter(is_open).map(Path::to_owned).collect()
}

/// Reads at most one byte more than a file may have.
fn read_file(path: &Path) -> Result<Zeroizing<Vec<u8>>, NodeRefusal> {
    // The buffer never grows, since reallocating would leave a copy behind.
    let mut bytes = Zeroizing::new(Vec::with_capacity(FILE_MAX_BYTES + 2));
    let read = File::open(path).and_then(|file| file.take(FILE_MAX_BYTES as u64 + 1).read_to_end(&mut bytes));
    let path = path.display().to_string();
    match read {
        Ok(_) => Ok(bytes),
        Err(_) if ["postgres:/", "postgresql:/", "password="].iter().any(|sign| path.contains(sign)) => {
            Err(NodeRefusal::DatabaseUrlTyped {})
        }
        Err(error) => Err(NodeRefusal::DatabaseFile { path, detail: error.to_string() }),
    }
}

impl From<BadUrl> for Failure {
    fn from(BadUrl(fault): BadUrl) -> Self {
        NodeRefusal::DatabaseBadUrl { fault: fault.to_owned() }.into()
    }
}

impl From<DatabaseError> for Failure {
    fn from(error: DatabaseError) -> Self {
        match error {
            DatabaseError::Fault(fault) => {
                NodeRefusal::DatabaseFailed { fault: fault.word().to_owned(), sqlstate: fault.sqlstate().to_owned() }
            }
            DatabaseError::NoStore => NodeRefusal::DatabaseEmpty {},
            DatabaseError::Version { found, wanted } => {
                NodeRefusal::DatabaseVersion { found: found.to_string(), wanted: wanted.to_string() }
            }
            DatabaseError::WrongSecret => NodeRefusal::DatabaseWrongSecret {},
            DatabaseError::NoShard => NodeRefusal::NoShard {},
            DatabaseError::Damaged(column) => NodeRefusal::DatabaseDamaged { column: column.to_owned() },
        }
        .into()
    }
}

impl From<Ended> for Failure {
    fn from(ended: Ended) -> Self {
        match ended {
            Ended::Fenced => NodeRefusal::ShardFenced {},
            Ended::WentBack => NodeRefusal::ShardWentBack {},
            Ended::Damaged(column) => NodeRefusal::DatabaseDamaged { column: column.to_owned() },
            Ended::Stopped => NodeRefusal::ShardGivenUp {},
        }
        .into()
    }
}
