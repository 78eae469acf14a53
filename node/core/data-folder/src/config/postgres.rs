//! The settings of a home whose store is in PostgreSQL.

use std::path::{Path, PathBuf};

use allod_platform::home::WithPath;
use allod_runtime::failure::Failure;
use serde::Deserialize;

use super::{FILE, Settings, read_settings_file, toml_string};

/// The `[store.postgres]` table of the settings.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PostgresSettings {
    /// The file with the database's libpq URL. A relative path begins at the home.
    pub url_file: PathBuf,
    /// The file with the company's secret. A relative path begins at the home.
    pub secret_file: PathBuf,
    pub shard: u8,
}

impl PostgresSettings {
    /// A home's settings file with this table at its end. The rest stays as its owner wrote it.
    pub(crate) fn appended_to(&self, home: &Path) -> Result<String, Failure> {
        let path = home.join(FILE);
        let former = read_settings_file(&path).with_path(&path)?;
        let text = format!("{former}\n{}", self.to_text());
        // This fails if the file has `store` as an inline table, which takes no further key.
        Settings::parse(&text, &path)?;
        Ok(text)
    }

    pub(super) fn to_text(&self) -> String {
        format!(
            "# The rows and the keys are in this database. The home holds none.\n\
             [store.postgres]\n\
             url_file = {}\n\
             secret_file = {}\n\
             shard = {}\n",
            toml_string(&self.url_file.to_string_lossy()),
            toml_string(&self.secret_file.to_string_lossy()),
            self.shard,
        )
    }
}

impl Settings {
    /// Makes the relative paths of `[store.postgres]` begin at the home.
    pub(super) fn with_paths_from(mut self, home: &Path) -> Self {
        if let Some(postgres) = &mut self.store.postgres {
            postgres.url_file = home.join(&postgres.url_file);
            postgres.secret_file = home.join(&postgres.secret_file);
        }
        self
    }
}
