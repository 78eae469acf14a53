//! Retains the session keys that a peer's restore replaced.
//!
//! They are retained for 30 days, only to detect that the peer's old home is still in use.

use allod_crypto::CryptoRng;
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{RelationshipId, RouteId},
        limits::{FORMER_HOMES_MAX, FORMER_KEYS_RETENTION},
        time::Timestamp,
    },
    peer::relationship::{KeySet, PeerRef, Relationship},
    step::{secret::StoredKey, store::StoreResult, table::Key, tx::Tx},
    wire::body::Acknowledged,
};

/// The keys of the homes that a peer's recent restores replaced, oldest first. The row is created
/// when we accept a restore of the peer, and deleted when its last keys expire.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct FormerKeys {
    pub(crate) homes: Vec<FormerHome>,
    /// The furthest position that any restored backup acknowledged, in the log of ours that the
    /// first of these restores ended.
    pub(super) newest_backup: Option<Acknowledged>,
}

impl Coded for FormerKeys {}

/// The keys and addresses of a home that a restore replaced.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct FormerHome {
    /// One set, or two during a key rotation. The first is the one that our hellos used. A restored
    /// home has none.
    pub(crate) sets: Vec<KeySet>,
    pub(crate) addresses: Vec<String>,
    /// When its keys are deleted.
    pub(crate) until: Timestamp,
}

impl FormerHome {
    /// Captures the peer's keys and addresses before its offer is accepted.
    pub(super) fn capture(relationship: &Relationship, now: Timestamp) -> Self {
        let mut sets: Vec<KeySet> = relationship
            .key_sets
            .iter()
            .map(KeySet::duplicate)
            .collect();
        // `false` sorts first, so the set that our hellos used leads.
        sets.sort_by_key(|set| set.generation != relationship.hello_generation);
        Self {
            sets,
            addresses: relationship.addresses(),
            until: now.after(FORMER_KEYS_RETENTION),
        }
    }
}

impl FormerKeys {
    pub(crate) fn load_or_default(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Key::former_keys(id))?.unwrap_or_default())
    }

    /// Replaces all keys with random bytes, on the way into a backup.
    pub(crate) fn blank_keys(&mut self, rng: &mut dyn CryptoRng) {
        for set in self.homes.iter_mut().flat_map(|home| &mut home.sets) {
            set.psk = StoredKey::random(rng);
        }
    }

    /// The keys that a hello with this route and generation may be made with.
    pub(crate) fn keys_for_hello(
        &self,
        route: RouteId,
        generation: u32,
        now: Timestamp,
    ) -> impl Iterator<Item = &KeySet> {
        self.homes
            .iter()
            .filter(move |home| now < home.until)
            .flat_map(|home| &home.sets)
            .filter(move |set| set.my_route == route && set.generation == generation)
    }

    /// Adds a home and writes the row. When the row is full the oldest homes stay, so that a thief
    /// can't push out the owner's.
    pub(super) fn add_and_save(mut self, tx: &mut Tx<'_>, id: RelationshipId, home: FormerHome) {
        if self.homes.len() < FORMER_HOMES_MAX {
            for set in &home.sets {
                tx.put(&Key::route(set.my_route), &PeerRef(id));
            }
            self.homes.push(home);
        }
        tx.put(&Key::former_keys(id), &self);
    }

    /// Deletes the keys that expire at `by` or earlier.
    pub(crate) fn expire(mut self, tx: &mut Tx<'_>, id: RelationshipId, by: Timestamp) {
        let expired: Vec<FormerHome> = self.homes.extract_if(.., |home| home.until <= by).collect();
        if expired.is_empty() {
            return;
        }

        for set in expired.iter().flat_map(|home| &home.sets) {
            // The route of generation 0 is that of the pairing, which stays for restores.
            if set.generation > 0 {
                tx.delete(&Key::route(set.my_route));
            }
        }

        if self.homes.is_empty() {
            tx.delete(&Key::former_keys(id));
        } else {
            tx.put(&Key::former_keys(id), &self);
        }
    }
}
