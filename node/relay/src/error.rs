//! The error of a relay as a whole. A single call ends in a [`Refusal`].

use allod_platform::home::HomeError;
use allod_protocol::model::relay::RelayUrl;

use crate::refusal::Refusal;

/// Why a relay did not start or go on, or an operator's command failed.
#[derive(Debug, thiserror::Error)]
pub enum RelayError {
    #[error(transparent)]
    Home(#[from] HomeError),
    #[error("the home is a person's or a company's")]
    NodeHome,
    #[error("no relay has run from this home")]
    NoRelay,
    #[error("the home is that of the relay {0}")]
    OtherUrl(RelayUrl),
    #[error("another version wrote the database")]
    OtherFormat,
    #[error("the database failed: {0}")]
    Database(String),
    #[error("cannot listen on {address}: {error}")]
    Listen {
        address: String,
        error: std::io::Error,
    },
}

impl From<rusqlite::Error> for RelayError {
    fn from(error: rusqlite::Error) -> Self {
        // SQLite calls it an I/O error if the disk has no room for the index of its journal.
        Self::Database(match error.sqlite_extended_error_code() {
            Some(rusqlite::ffi::SQLITE_IOERR_SHMSIZE) => {
                std::io::Error::from(std::io::ErrorKind::StorageFull).to_string()
            }
            _ => error.to_string(),
        })
    }
}

impl From<Refusal> for RelayError {
    fn from(refusal: Refusal) -> Self {
        Self::Database(match refusal {
            Refusal::Fault(Some(code)) => format!("{code:?}"),
            Refusal::Limit(_) => std::io::Error::from(std::io::ErrorKind::StorageFull).to_string(),
            other => format!("{other:?}"),
        })
    }
}
