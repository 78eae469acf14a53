//! The prekeys of a company, to which new customers seal their openings
//! (`docs/protocol/counter-codes.md` §6.4).
//!
//! A prekey is `Current -> Superseded -> Replaced -> shredded`. It is current for a day. It is
//! replaced once no relay serves a card with it, and shredded three days later, when all mailboxes
//! have been read to their end. No backup holds one.

use std::time::Duration;

use allod_crypto::pairing::{Prekey, PrekeySecrets};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limits::{CARD_LIFETIME, OPENING_PATIENCE},
        time::Timestamp,
    },
    peer::card_key,
    step::{
        job::Job,
        secret::StoredKey,
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// How long new cards carry one prekey.
const CURRENT_FOR: Duration = Duration::from_secs(86_400);
/// A company draws one on each day that it runs. A card lasts 14 days and its openings wait 30 at a
/// relay, so an older prekey is useless even if a relay has never answered.
const PREKEYS_MAX: usize = 44;

/// The name by which an opening calls a prekey.
pub(crate) type PrekeyName = [u8; 16];

/// One prekey.
#[derive(Serialize, Deserialize)]
pub(crate) struct StoredPrekey {
    name: PrekeyName,
    /// The key of the cards that carry it.
    pub(super) card_key: [u8; 32],
    seed: StoredKey,
    drawn_at: Timestamp,
    /// Since when no relay serves a card with it.
    replaced_at: Option<Timestamp>,
}

impl StoredPrekey {
    pub(super) fn secrets(&self) -> PrekeySecrets {
        PrekeySecrets::from_seed(&self.seed.key())
    }
}

/// All our prekeys, newest first.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Prekeys(Vec<StoredPrekey>);

impl Coded for Prekeys {}

impl Prekeys {
    pub(crate) fn load(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Self::key())?.unwrap_or_default())
    }

    /// The prekey for new cards. It draws one if none is current.
    pub(crate) fn ensure_current(tx: &mut Tx<'_>) -> StoreResult<Prekey> {
        let card_key = card_key::ensure(tx)?;
        let mut all = Self::load(tx)?;
        if let Some(current) = all.current(tx)? {
            return Ok(current.secrets().public());
        }

        let seed = StoredKey::random(tx.rng);
        let prekey = PrekeySecrets::from_seed(&seed.key()).public();
        let stored = StoredPrekey {
            name: prekey.name(&card_key),
            card_key,
            seed,
            drawn_at: tx.wall(),
            replaced_at: None,
        };
        all.0.insert(0, stored);
        tx.put(&Self::key(), &all);

        let surplus = all.names(|_| true).split_off(all.0.len().min(PREKEYS_MAX));
        all.shred(tx, &surplus)?;
        Ok(prekey)
    }

    /// Records that no relay serves a card with these prekeys any more.
    pub(crate) fn mark_replaced(mut self, tx: &mut Tx<'_>, names: &[PrekeyName]) {
        if names.is_empty() {
            return;
        }
        for prekey in &mut self.0 {
            if names.contains(&prekey.name) {
                prekey.replaced_at = Some(tx.wall());
            }
        }
        tx.put(&Self::key(), &self);
    }

    /// Destroys these prekeys, also in what the store has kept of its older rows.
    pub(crate) fn shred(mut self, tx: &mut Tx<'_>, names: &[PrekeyName]) -> StoreResult<()> {
        if names.is_empty() {
            return Ok(());
        }
        self.0.retain(|prekey| !names.contains(&prekey.name));
        tx.put(&Self::key(), &self);
        Job::schedule_reseal(tx, Self::key().bucket())
    }

    /// Destroys all prekeys, since somebody may have stolen them.
    pub(super) fn shred_all(self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let names = self.names(|_| true);
        self.shred(tx, &names)
    }

    /// Deletes all prekeys without reading them.
    pub(crate) fn forget_all(tx: &mut Tx<'_>) {
        tx.delete(&Self::key());
    }

    /// Whether a relay may still serve a card with one of them, by which a stranger can connect.
    pub(crate) fn may_be_served(&self, now: Timestamp) -> bool {
        self.0.iter().any(|prekey| {
            prekey.replaced_at.is_none()
                && now.since(prekey.drawn_at) <= CURRENT_FOR + CARD_LIFETIME
        })
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn into_named(self, name: &PrekeyName) -> Option<StoredPrekey> {
        self.0.into_iter().find(|prekey| prekey.name == *name)
    }

    /// Those that new cards no longer carry, but a relay may still serve.
    pub(crate) fn superseded(&self, tx: &Tx<'_>) -> StoreResult<Vec<PrekeyName>> {
        let current = self.current(tx)?.map(|prekey| prekey.name);
        Ok(self.names(|prekey| prekey.replaced_at.is_none() && Some(prekey.name) != current))
    }

    /// Those that were replaced so long ago that no further opening is awaited for them.
    pub(crate) fn outlived(&self, now: Timestamp) -> Vec<PrekeyName> {
        self.names(|prekey| {
            prekey
                .replaced_at
                .is_some_and(|at| now.since(at) >= OPENING_PATIENCE)
        })
    }

    fn current(&self, tx: &Tx<'_>) -> StoreResult<Option<&StoredPrekey>> {
        let card_key = card_key::own_key(tx)?;
        let now = tx.wall();
        Ok(self.0.first().filter(|newest| {
            // A clock that was far ahead must not keep one prekey in use for long.
            let age = now.since(newest.drawn_at).max(newest.drawn_at.since(now));
            age < CURRENT_FOR && newest.replaced_at.is_none() && Some(newest.card_key) == card_key
        }))
    }

    fn names(&self, is_wanted: impl Fn(&StoredPrekey) -> bool) -> Vec<PrekeyName> {
        let wanted = self.0.iter().filter(|prekey| is_wanted(prekey));
        wanted.map(|prekey| prekey.name).collect()
    }

    fn key() -> Key {
        Key::bucket_prefix(Table::CardSecrets, 1)
    }
}
