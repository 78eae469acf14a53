//! The file `outside.toml`, in which a company's node remembers its router's port and when
//! customers reached it.
//!
//! Both are true only of this machine and its network, so no backup holds the file.

use std::path::Path;

use allod_platform::home::{WithPath, replace_file};
use allod_runtime::failure::Failure;
use serde::{Deserialize, Serialize};

use super::read_settings_file;

pub(super) const OUTSIDE_FILE: &str = "outside.toml";

/// The content of the file. Times are milliseconds since 1970.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct OutsideFile {
    /// The outer addresses that the router last forwarded. The router is asked only while there are
    /// some.
    pub forwarded: Vec<String>,
    /// When a customer last called directly from outside.
    pub reached_ms: Option<u64>,
    /// The public address that was given out at that time.
    pub reached_address: Option<String>,
    /// When a customer last called through a relay.
    pub reached_by_relay_ms: Option<u64>,
}

impl OutsideFile {
    /// Loads the file. An unreadable one counts as empty, so that no port is opened by mistake.
    #[must_use]
    pub fn load(home: &Path) -> Self {
        let text = read_settings_file(&home.join(OUTSIDE_FILE)).unwrap_or_default();
        let file = toml::from_str::<Self>(&text).ok();
        file.filter(|file| super::normalize_announced(&file.forwarded).is_ok())
            .unwrap_or_default()
    }

    /// Saves the file, durably.
    ///
    /// # Errors
    /// If the file can't be written.
    pub fn save(&self, home: &Path) -> Result<(), Failure> {
        let path = home.join(OUTSIDE_FILE);
        let text = toml::to_string(self).map_err(|error| Failure::io(&path, &error))?;
        Ok(replace_file(&path, text.as_bytes()).with_path(&path)?)
    }
}
