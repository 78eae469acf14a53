//! Whether callers must give the passphrase: they must for as long as an assistant is connected.
//!
//! The state follows the store, from the start and also while the node is locked. No setting or file beside the store changes it.

use std::sync::{OnceLock, atomic::AtomicBool};

use allod_crypto::{Vault, hmac16};
use allod_protocol::{
    sharing::agent::AgentId,
    step::store::{StoreFault, View},
};
use tokio::sync::{Mutex, watch};

/// The state that the control API and the page check before they answer.
#[derive(Default)]
pub struct Gate {
    pub agents: watch::Sender<Vec<AgentId>>,
    /// The [`fingerprint`] of the vault that the engine was opened with.
    pub vault: OnceLock<[u8; 16]>,
    /// The passphrase came from a file in this run.
    pub from_file: AtomicBool,
    /// One passphrase is checked at a time, since each takes 64 MiB.
    pub checking: Mutex<()>,
}

impl Gate {
    /// Reads which assistants there are. After a commit this must happen before anybody is answered.
    pub fn follow(&self, store: &dyn View) -> Result<(), StoreFault> {
        self.agents.send_replace(AgentId::all(store)?);
        Ok(())
    }

    /// Whether an assistant is connected.
    pub fn is_closed(&self) -> bool {
        !self.agents.borrow().is_empty()
    }

    /// Returns as soon as an assistant is connected.
    pub async fn closed(&self) {
        let _ = self.agents.subscribe().wait_for(|agents| !agents.is_empty()).await;
    }
}

/// Tells one home's vault from another's. It opens nothing.
pub fn fingerprint(vault: &Vault) -> [u8; 16] {
    hmac16(vault.index_key(), &[b"allod/vault/fingerprint/1"])
}
