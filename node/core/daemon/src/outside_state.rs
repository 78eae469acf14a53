//! What a company's node keeps in memory about its router, and about the calls that reached it from
//! outside.

use std::{
    path::Path,
    sync::{Arc, Mutex},
};

use allod_data_folder::config::OutsideFile;
use allod_network::router::RouterError;
use allod_runtime::{computer::blocking, failure::Failure, system::locked};

/// The content of `outside.toml`, and how the last renewal ended.
pub struct OutsideState {
    file: Mutex<OutsideFile>,
    /// Serialises writing the file.
    saving: tokio::sync::Mutex<()>,
    /// Why the router's address is not given out at present.
    pub(crate) problem: Mutex<Option<RouterError>>,
    /// Held while the router is asked, so that no renewal reopens a port that the owner has just
    /// closed.
    pub(crate) router_lock: tokio::sync::Mutex<()>,
    home: Arc<Path>,
}

impl OutsideState {
    /// Reads `outside.toml` from the home.
    #[must_use]
    pub fn load(home: &Path) -> Self {
        Self {
            file: Mutex::new(OutsideFile::load(home)),
            saving: tokio::sync::Mutex::default(),
            problem: Mutex::default(),
            router_lock: tokio::sync::Mutex::default(),
            home: home.into(),
        }
    }

    /// A copy of the file's content.
    #[must_use]
    pub fn file(&self) -> OutsideFile {
        locked(&self.file).clone()
    }

    /// Applies `change` to `outside.toml`, and saves the file if it differs. Nobody sees the change
    /// before it is durable.
    pub(crate) async fn change(
        &self,
        change: impl FnOnce(&mut OutsideFile),
    ) -> Result<(), Failure> {
        let _saving = self.saving.lock().await;
        let mut file = self.file();
        let home = Arc::clone(&self.home);
        change(&mut file);
        if file != self.file() {
            let saved = blocking(move || file.save(&home).map(|()| file)).await?;
            *locked(&self.file) = saved;
        }
        Ok(())
    }
}
