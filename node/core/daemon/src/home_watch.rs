//! Watches that the home, the store, the vault file and the socket stay in place while the node
//! runs.
//!
//! Acknowledged writes must be where the owner expects them. A missing vault file or socket is
//! recreated, and a missing home or store stops the node. So does a disk that has turned
//! read-only, on which the node could not even record what it sends.

use std::{path::PathBuf, sync::Arc};

use allod_data_folder::{clock, vault_file::VaultFile};
use allod_platform::home::{Home, Pinned, require_writable_disk};
use allod_runtime::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    limits::HOME_CHECK_INTERVAL,
};
use tokio::{sync::Notify, time::sleep};

/// The files of a running node. The home stays locked as long as this value lives.
pub struct HomeWatch {
    pub home: Home,
    /// The store's data file, unless the rows are in PostgreSQL.
    pub store: Option<Pinned>,
    pub vault_file: Arc<VaultFile>,
    /// The control socket.
    pub socket: PathBuf,
    /// Notified when the socket has been removed.
    pub socket_gone: Arc<Notify>,
}

impl HomeWatch {
    /// Watches the node's files, and returns the reason to stop once the home or the store has been
    /// moved, the store's disk is read-only, or the clock is before 1970. Meanwhile it has a
    /// deleted socket or vault file recreated.
    pub async fn wait_until_lost(&self) -> Failure {
        loop {
            let mut pinned = [self.home.directory()].into_iter().chain(&self.store);
            if let Some(gone) = pinned.find(|file| !file.is_in_place()) {
                return NodeRefusal::HomeMoved {
                    home: gone.path().display().to_string(),
                }
                .into();
            }

            if self.store.is_some()
                && let Err(error) = require_writable_disk(self.home.dir())
            {
                return error.into();
            }
            if let Err(failure) = clock::require_after_1970() {
                return failure;
            }
            if !self.socket.exists() {
                self.socket_gone.notify_one();
            }

            let vault_file = Arc::clone(&self.vault_file);
            match blocking(move || vault_file.recreate_if_removed()).await {
                Ok(false) => {}
                Ok(true) => tracing::warn!("the vault's file was gone, and was written again"),
                Err(failure) => {
                    tracing::error!(
                        id = failure.id,
                        "the vault's file is gone, and can't be written again yet"
                    )
                }
            }
            sleep(HOME_CHECK_INTERVAL).await;
        }
    }
}
