//! A phone's home: the engine's rows, the vault and the settings, all in one table of IndexedDB.
//!
//! One transaction makes or restores a whole home, so there is no half-made one.

use std::sync::{Arc, Mutex};

use allod_core::{
    failure::{Failure, NodeRefusal},
    limits::RESERVED_TABLE,
    memory_store::MemoryStore,
    system::{BoxFuture, locked},
    vault,
};
use allod_crypto::{LockedVault, Vault};
use allod_platform::rng;
use allod_protocol::{
    model::time::Timestamp,
    step::store::{Batch, Row, Store, StoreFault, View},
};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::browser;

const SETTINGS_KEY: [u8; 2] = [RESERVED_TABLE, b's'];
const VAULT_KEY: [u8; 2] = [RESERVED_TABLE, b'v'];
/// The layout of the home's rows. An app that finds another one leaves the home alone.
const FORMAT: u64 = 2;

/// What is known before the vault is open. Like a computer's settings, it is not sealed.
#[derive(Clone, Serialize, Deserialize)]
pub struct Settings {
    format: u64,
    pub node: String,
    pub name: String,
    pub lang: String,
    /// Whether the person has said that she has her recovery sheet, or has restored with it.
    pub has_words: bool,
    /// The time of the last backup that was saved as a file or restored.
    pub copied: Option<Timestamp>,
    /// Whether the person has asked to be notified. No backup has it, since it is about this
    /// browser.
    #[serde(default)]
    pub wants_notifications: bool,
}

impl Settings {
    /// The settings of a new home, or of one from the backup that was made at `restored`.
    pub fn new(node: String, name: String, lang: &str, restored: Option<Timestamp>) -> Self {
        Self {
            format: FORMAT,
            node,
            name,
            lang: lang.to_owned(),
            has_words: restored.is_some(),
            copied: restored,
            wants_notifications: false,
        }
    }

    fn write_to(&self, batch: &mut Batch) {
        batch.put(
            SETTINGS_KEY.to_vec(),
            serde_json::to_vec(self).expect("it is plain data"),
        );
    }
}

/// The stored settings and vault. Clones share them.
#[derive(Clone)]
pub struct Home {
    settings: Arc<Mutex<Settings>>,
    vault: Arc<Mutex<Zeroizing<Vec<u8>>>>,
}

impl Home {
    /// Reads the rows from IndexedDB. Returns the settings and the vault as a `Home`, with the
    /// engine's rows in a store in memory, or `None` if nothing is stored yet.
    pub fn load(rows: impl Iterator<Item = Row>) -> Result<Option<(Self, MemoryStore)>, Failure> {
        let mut batch = Batch::new();
        let mut settings = None;
        let mut vault = None;
        for (key, value) in rows {
            match key.first() {
                _ if key == SETTINGS_KEY => settings = Some(value),
                _ if key == VAULT_KEY => vault = Some(Zeroizing::new(value)),
                Some(&RESERVED_TABLE) => {}
                _ => batch.put(key, value),
            }
        }

        if batch.is_empty() && settings.is_none() && vault.is_none() {
            return Ok(None);
        }

        // The format is checked first, since later settings may not parse.
        let settings: serde_json::Value = settings
            .and_then(|bytes| serde_json::from_slice(&bytes).ok())
            .unwrap_or_default();
        match settings["format"].as_u64() {
            Some(version) if version > FORMAT => {
                return Err(NodeRefusal::HomeNewer { version }.into());
            }
            Some(version) if version < FORMAT => return Err(NodeRefusal::HomeOlder {}.into()),
            _ => {}
        }
        let Ok(settings) = serde_json::from_slice(settings.to_string().as_bytes()) else {
            return Err(NodeRefusal::VaultDamaged {}.into());
        };

        let vault = vault.ok_or(NodeRefusal::VaultDamaged {})?;
        let mut store = MemoryStore::new();
        store.commit(&batch)?;
        Ok(Some((Self::new(settings, vault), store)))
    }

    /// Stores a new home with these rows.
    pub async fn create(
        settings: Settings,
        vault: Zeroizing<Vec<u8>>,
        store: &MemoryStore,
    ) -> Result<Self, StoreFault> {
        let mut batch = Batch::new();
        for (key, value) in store.scan(&[], None, usize::MAX)? {
            batch.put(key, value);
        }
        settings.write_to(&mut batch);
        batch.put(VAULT_KEY.to_vec(), vault.to_vec());

        browser::commit(&batch).await?;
        Ok(Self::new(settings, vault))
    }

    fn new(settings: Settings, vault: Zeroizing<Vec<u8>>) -> Self {
        Self {
            settings: Arc::new(Mutex::new(settings)),
            vault: Arc::new(Mutex::new(vault)),
        }
    }

    pub fn settings(&self) -> Settings {
        locked(&self.settings).clone()
    }

    /// Changes the settings at once. The future ends when they are durable.
    pub fn change_settings(
        &self,
        change: impl FnOnce(&mut Settings),
    ) -> BoxFuture<'static, Result<(), StoreFault>> {
        let mut settings = locked(&self.settings);
        let mut batch = Batch::new();
        change(&mut settings);
        settings.write_to(&mut batch);
        browser::commit(&batch)
    }

    /// Parses the stored vault, which is still locked.
    pub fn locked_vault(&self) -> Result<LockedVault, Failure> {
        vault::read(&locked(&self.vault))
    }

    /// Stores the vault in place of the old one, durably.
    pub async fn replace_vault(&self, vault: &Vault) -> Result<(), StoreFault> {
        let bytes = vault.to_bytes(&mut rng());
        let mut batch = Batch::new();
        batch.put(VAULT_KEY.to_vec(), bytes.to_vec());

        browser::commit(&batch).await?;
        *locked(&self.vault) = bytes;
        Ok(())
    }
}
