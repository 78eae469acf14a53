//! The secrets that open something outside Allod, such as a database or a mail account.
//!
//! They are stored here, and never in the row of the feature that uses them. A backup keeps of each
//! only what it is for. So a thief of a backup gets none of them, and a restored home knows which
//! ones to ask for. A type that holds such a secret in memory should not implement `Serialize`, so
//! that a row which includes it does not compile.

use std::fmt;

use allod_crypto::{CryptoRng, Zeroizing};
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;
use zeroize::Zeroize;

use crate::{
    model::codec::{self, Coded},
    step::{
        job::Job,
        store::{StoreFault, StoreResult},
        table::{Key, Table},
        tx::Tx,
    },
};

/// What a secret is for.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub enum SecretKind {
    /// The URL of the mirror's database. It has no name.
    Mirror,
    /// A second copy of that URL, which only an earlier version wrote. It has no name.
    MirrorSetting,
    /// The URL of a proxy that needs a login. It is named by the relay's address.
    Proxy,
    /// The password of a mail account. It is named by the account's address.
    Mail,
    /// The URL and the signing secrets of a webhook. It is named by its system.
    Webhook,
}

impl SecretKind {
    /// The word in JSON, by which the catalogues also select a message.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The place of one secret.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct SecretSlot {
    /// What it is for.
    pub kind: SecretKind,
    /// Which one of that kind it is. Backups hold this name.
    pub name: String,
}

/// What a slot holds: an encoded secret, or nothing if a restore left it out. Only a slot's
/// row may include it.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct SlotContent(Option<Vec<u8>>);

#[derive(Serialize, Deserialize)]
pub(crate) struct SecretRow {
    slot: SecretSlot,
    content: SlotContent,
}

impl Coded for SecretRow {}

impl SecretSlot {
    /// The slot of this kind and name.
    #[must_use]
    pub fn new(kind: SecretKind, name: &str) -> Self {
        Self {
            kind,
            name: name.to_owned(),
        }
    }

    /// The slots whose secrets a restore left out, sorted by kind and name.
    pub(crate) fn list_missing(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        let mut missing = Vec::new();
        for row in tx.scan_values::<SecretRow>(&Key::table(Table::OutsideSecrets))? {
            if row.content.is_missing() {
                missing.push(row.slot);
            }
        }
        missing.sort();
        Ok(missing)
    }

    /// Loads a secret that is a text. Returns `None` if there is none, or a restore left it out.
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged.
    pub fn load_text(&self, tx: &Tx<'_>) -> StoreResult<Option<Zeroizing<String>>> {
        let Some(content) = self.load(tx)? else {
            return Ok(None);
        };
        let Some(bytes) = &content.0 else {
            return Ok(None);
        };
        let text = str::from_utf8(bytes).map_err(|_| unreadable())?;
        Ok(Some(Zeroizing::new(text.to_owned())))
    }

    /// Stores a secret that is a text, and shreds the former one.
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged.
    pub fn save_text(&self, tx: &mut Tx<'_>, text: &str) -> StoreResult<()> {
        self.replace(tx, Some(SlotContent::from_text(text)))
    }

    /// Shreds the secret. A restore then no longer asks for it.
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged.
    pub fn shred(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        self.replace(tx, None)
    }

    /// Loads a secret that has several parts. Returns `None` if there is none, or a restore left it
    /// out.
    pub(crate) fn load_parts<T: Coded>(&self, tx: &Tx<'_>) -> StoreResult<Option<T>> {
        let Some(content) = self.load(tx)? else {
            return Ok(None);
        };
        let parts = content.0.as_deref().map(codec::decode_row).transpose();
        parts.map_err(|_| unreadable())
    }

    /// Stores a secret that has several parts, and shreds the former one.
    pub(crate) fn save_parts(&self, tx: &mut Tx<'_>, parts: &impl Coded) -> StoreResult<()> {
        self.replace(tx, Some(SlotContent(Some(parts.encode()))))
    }

    /// What the slot holds, or `None` if it is not in use.
    pub(crate) fn load(&self, tx: &Tx<'_>) -> StoreResult<Option<SlotContent>> {
        Ok(tx.get::<SecretRow>(&self.key(tx))?.map(|row| row.content))
    }

    /// Makes the slot hold this, or ends its use. What it held before is shredded.
    pub(crate) fn replace(&self, tx: &mut Tx<'_>, content: Option<SlotContent>) -> StoreResult<()> {
        let key = self.key(tx);
        if tx.has(&key)? {
            tx.delete(&key);
            Job::schedule_reseal(tx, key.bucket())?;
        }

        if let Some(content) = content {
            let slot = self.clone();
            tx.put(&key, &SecretRow { slot, content });
        }
        Ok(())
    }

    fn key(&self, tx: &Tx<'_>) -> Key {
        let name = format!("{}/{}", self.kind.as_str(), self.name);
        Key::outside_secret(tx.outside_secret_tag(&name))
    }
}

impl SlotContent {
    pub(crate) fn from_text(text: &str) -> Self {
        Self(Some(text.as_bytes().to_vec()))
    }

    /// Whether a restore left the secret out.
    pub(crate) const fn is_missing(&self) -> bool {
        self.0.is_none()
    }
}

impl Drop for SlotContent {
    fn drop(&mut self) {
        self.0.zeroize();
    }
}

impl fmt::Debug for SlotContent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SlotContent(..)")
    }
}

impl SecretRow {
    /// Leaves what a backup may hold of this row.
    pub(crate) fn remove_secret(&mut self, _: &mut dyn CryptoRng) {
        self.content = SlotContent(None);
    }
}

fn unreadable() -> StoreFault {
    StoreFault::damaged("an outside secret can't be read")
}
