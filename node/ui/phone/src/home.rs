//! A phone's home: the engine's rows, the vault and the settings, all in one table of IndexedDB.
//!
//! One transaction makes or restores a whole home, so there is no half-made one. A home that has
//! moved here through a relay is stored with its arrival, and does not run until that is removed.

use std::sync::{Arc, Mutex};

use allod_crypto::{Vault, XWingSecret};
use allod_platform::rng;
use allod_protocol::{
    model::{
        codec::Coded,
        time::{Now, Timestamp},
    },
    step::store::{Batch, Row, Store, StoreFault, View},
};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    limits::RESERVED_TABLE,
    memory_store::MemoryStore,
    relocation::arrival::Arrival,
    system::{BoxFuture, locked},
    vault::{self, VaultSecret},
};
use allod_upgrade::{Context, Upgrade};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::browser;

const SETTINGS_KEY: [u8; 2] = [RESERVED_TABLE, b's'];
const VAULT_KEY: [u8; 2] = [RESERVED_TABLE, b'v'];
const ARRIVAL_KEY: [u8; 2] = [RESERVED_TABLE, b'a'];
/// The row of the secret key to which the file of a move is sealed. No home has it.
const MOVE_KEY: [u8; 2] = [RESERVED_TABLE, b'k'];
/// The layout of the home's rows. An app upgrades an earlier one, and leaves any other alone.
const FORMAT: u64 = allod_upgrade::CURRENT.phone;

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

/// What IndexedDB holds while no node runs.
#[derive(Default)]
pub struct Stored {
    pub home: Option<(Home, MemoryStore)>,
    /// It is present while the home must not run.
    pub arrival: Option<Arrival>,
    move_key: Option<Zeroizing<[u8; 32]>>,
}

impl Stored {
    /// Reads the rows from IndexedDB.
    pub fn load(rows: impl Iterator<Item = Row>) -> Result<Self, Failure> {
        let mut stored = Self::default();
        let mut batch = Batch::new();
        let mut settings = None;
        let mut vault = None;
        let mut arrival = None;
        for (key, value) in rows {
            match key.first() {
                _ if key == SETTINGS_KEY => settings = Some(value),
                _ if key == VAULT_KEY => vault = Some(Zeroizing::new(value)),
                _ if key == ARRIVAL_KEY => arrival = Some(value),
                _ if key == MOVE_KEY => stored.move_key = value.try_into().ok().map(Zeroizing::new),
                Some(&RESERVED_TABLE) => {}
                _ => batch.put(key, value),
            }
        }

        stored.home = Home::load(settings, vault, &batch)?;
        if let Some(bytes) = arrival {
            let arrival = Arrival::decode(&bytes).map_err(|_| NodeRefusal::RelocationDamaged {})?;
            stored.arrival = Some(arrival);
        }
        Ok(stored)
    }

    /// Brings a home of an earlier format into the current one, in one transaction.
    pub async fn upgrade(&mut self, now: Now) -> Result<(), Failure> {
        let Some((home, store)) = &mut self.home else {
            return Ok(());
        };
        let mut settings = home.settings();
        let upgrade = find_upgrade(settings.format)?;
        if !upgrade.is_needed() {
            return Ok(());
        }

        let vault = home.open_vault()?;
        let writes = upgrade.rows(
            store,
            &mut Context {
                vault: &vault,
                rng: &mut rng(),
                now,
                name_database: |_| None,
            },
        )?;
        let mut batch = writes.clone();
        settings.format = FORMAT;
        settings.write_to(&mut batch);
        browser::commit(&batch).await?;

        *locked(&home.settings) = settings;
        Ok(store.commit(&writes)?)
    }

    /// Stores a home with these rows, in place of a staged one and of the key for a move. With an
    /// `arrival`, it is staged itself.
    pub async fn put_home(
        &mut self,
        settings: Settings,
        mut vault: Vault,
        store: MemoryStore,
        arrival: Option<Arrival>,
    ) -> Result<(), StoreFault> {
        let mut batch = Batch::new();
        if let Some((_, staged)) = &self.home {
            for (key, _) in staged.scan(&[], None, usize::MAX)? {
                batch.delete(key);
            }
        }
        batch.delete(MOVE_KEY.to_vec());
        batch.delete(ARRIVAL_KEY.to_vec());

        for (key, value) in store.scan(&[], None, usize::MAX)? {
            batch.put(key, value);
        }
        settings.write_to(&mut batch);
        vault.set_store_created();
        let vault = vault.to_bytes(&mut rng());
        batch.put(VAULT_KEY.to_vec(), vault.to_vec());
        if let Some(arrival) = &arrival {
            batch.put(ARRIVAL_KEY.to_vec(), arrival.encode());
        }

        browser::commit(&batch).await?;
        *self = Self {
            home: Some((Home::new(settings, vault), store)),
            arrival,
            move_key: None,
        };
        Ok(())
    }

    /// Lets the staged home run.
    pub async fn remove_arrival(&mut self) -> Result<(), StoreFault> {
        let mut batch = Batch::new();
        batch.delete(ARRIVAL_KEY.to_vec());
        browser::commit(&batch).await?;
        self.arrival = None;
        Ok(())
    }

    /// The secret key for a move by file, if one was made.
    pub fn move_key(&self) -> Option<XWingSecret> {
        self.move_key.as_deref().map(XWingSecret::from_bytes)
    }

    /// Draws the secret key for a move by file, and stores it durably.
    pub async fn make_move_key(&mut self) -> Result<XWingSecret, StoreFault> {
        let secret = XWingSecret::generate(&mut rng());
        let mut batch = Batch::new();
        batch.put(MOVE_KEY.to_vec(), secret.to_bytes().to_vec());
        browser::commit(&batch).await?;
        self.move_key = Some(secret.to_bytes());
        Ok(secret)
    }
}

fn find_upgrade(format: u64) -> Result<Upgrade, NodeRefusal> {
    Upgrade::find(format, |known| known.phone)
        .map_err(|unsupported| NodeRefusal::other_format(unsupported, format))
}

impl Home {
    /// Returns the settings and the vault as a `Home`, with the engine's rows in a store in memory,
    /// or `None` if nothing is stored yet.
    fn load(
        settings: Option<Vec<u8>>,
        vault: Option<Zeroizing<Vec<u8>>>,
        batch: &Batch,
    ) -> Result<Option<(Self, MemoryStore)>, Failure> {
        if batch.is_empty() && settings.is_none() && vault.is_none() {
            return Ok(None);
        }

        // The format is checked first, since later settings may not parse.
        let settings: serde_json::Value = settings
            .and_then(|bytes| serde_json::from_slice(&bytes).ok())
            .unwrap_or_default();
        if let Some(format) = settings["format"].as_u64() {
            find_upgrade(format)?;
        }
        let Ok(settings) = serde_json::from_slice(settings.to_string().as_bytes()) else {
            return Err(NodeRefusal::VaultDamaged {}.into());
        };

        let vault = vault.ok_or(NodeRefusal::VaultDamaged {})?;
        let mut store = MemoryStore::new();
        store.commit(batch)?;
        Ok(Some((Self::new(settings, vault), store)))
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

    /// Opens the stored vault, which has no passphrase.
    pub fn open_vault(&self) -> Result<Vault, Failure> {
        VaultSecret::None.unlock(&vault::read(&locked(&self.vault))?)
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
