//! What must be where it was for as long as a node runs: its home, its store, its vault's file and its socket.
//!
//! What a node acknowledges has to be where its owner will look for it. What can be put back is put back; for the rest the node stops.

use std::{path::PathBuf, sync::Arc};

use tokio::{sync::Notify, time::sleep};

use super::{clock, limits::HOME_LOOKED_AT, node::blocking, vault_file::VaultFile};
use crate::{
    failure::{Failure, NodeRefusal},
    store::home::{Home, Place},
};

/// The places of a running node. Its home is taken for as long as this lives.
pub(crate) struct Premises {
    pub home: Home,
    /// The file that holds its rows.
    pub store: Place,
    pub vault_file: Arc<VaultFile>,
    /// The control socket.
    pub socket: PathBuf,
    /// Told when that is gone.
    pub socket_gone: Arc<Notify>,
}

impl Premises {
    /// Returns once home or store are gone from their places, or once there is no time.
    pub(crate) async fn lost(&self) -> Failure {
        loop {
            if let Some(gone) = [self.home.place(), &self.store].into_iter().find(|place| !place.is_kept()) {
                return NodeRefusal::HomeMoved { home: gone.path().display().to_string() }.into();
            }
            if let Err(failure) = clock::confirm() {
                return failure;
            }
            if !self.socket.exists() {
                self.socket_gone.notify_one();
            }
            let vault_file = Arc::clone(&self.vault_file);
            match blocking(move || vault_file.look_after()).await {
                Ok(false) => {}
                Ok(true) => tracing::warn!("the vault's file was gone, and was written again"),
                Err(failure) => {
                    tracing::error!(id = failure.id, "the vault's file is gone, and can't be written again yet")
                }
            }
            sleep(HOME_LOOKED_AT).await;
        }
    }
}
