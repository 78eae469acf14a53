//! Tracks whether callers must give the passphrase, which they must while an assistant is
//! connected.
//!
//! The state follows the store from the start, even while the node is locked. No setting or other
//! file changes it.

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
    /// The connected assistants.
    pub agents: watch::Sender<Vec<AgentId>>,
    /// The [`fingerprint`] of the vault that the engine was opened with.
    pub vault_fingerprint: OnceLock<[u8; 16]>,
    /// Whether the passphrase came from a file in this run.
    pub is_passphrase_from_file: AtomicBool,
    /// Whether the engine runs, for those who must not wait for its thread.
    pub is_unlocked: AtomicBool,
    /// One passphrase is checked at a time, since each takes 64 MiB.
    pub passphrase_check: Mutex<()>,
}

impl Gate {
    /// Reloads the assistants from the store. After a commit, call this before any reply is sent.
    ///
    /// # Errors
    /// If the store fails.
    pub fn reload(&self, store: &dyn View) -> Result<(), StoreFault> {
        self.agents.send_replace(AgentId::load_all(store)?);
        Ok(())
    }

    /// Whether callers must give the passphrase, which is so while an assistant is connected.
    pub fn is_closed(&self) -> bool {
        !self.agents.borrow().is_empty()
    }

    /// Returns as soon as an assistant is connected.
    pub async fn wait_until_closed(&self) {
        let _ = self
            .agents
            .subscribe()
            .wait_for(|agents| !agents.is_empty())
            .await;
    }
}

/// Identifies a home's vault. The fingerprint can't be used to decrypt anything.
pub fn fingerprint(vault: &Vault) -> [u8; 16] {
    hmac16(vault.index_key(), &[b"allod/vault/fingerprint/1"])
}
