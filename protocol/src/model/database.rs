//! Where a PostgreSQL database is: its URL, which is a secret, and its name without one.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The URL of a database. It may hold a password, so it is wiped on drop and never printed.
#[derive(Clone)]
pub struct DatabaseUrl(pub String);

impl Drop for DatabaseUrl {
    fn drop(&mut self) {
        zeroize::Zeroize::zeroize(&mut self.0);
    }
}

impl fmt::Debug for DatabaseUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("DatabaseUrl(..)")
    }
}

/// What tells a database from others, and opens nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DatabaseName {
    /// Its hosts, ports and name.
    pub location: String,
    /// A hash of the user and the options, by which a pooler may choose the database.
    pub selection_hash: [u8; 32],
}
