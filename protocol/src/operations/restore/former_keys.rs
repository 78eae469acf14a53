//! Retains the session keys that a peer's restore replaced.
//!
//! They are retained for 30 days, only to detect that the peer's former home is still in use.

use allod_crypto::CryptoRng;
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{LogId, RelationshipId, RouteId},
        limits::{FORMER_HOMES_MAX, FORMER_KEYS_RETENTION},
        time::Timestamp,
    },
    peer::{
        log,
        postings::Postings,
        relationship::{KeySet, PeerRef, Relationship},
    },
    step::{
        secret::StoredKey,
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
    wire::relayed::{RelayedBinding, RelayedMessage},
};

/// The keys of the homes that a peer's recent restores replaced, oldest first. The row is created
/// when we accept a restore of the peer, and deleted when its last keys expire.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct FormerKeys {
    pub(crate) homes: Vec<FormerHome>,
}

impl Coded for FormerKeys {}

/// The keys and addresses of a home that a restore replaced.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct FormerHome {
    /// One set, or two during a key rotation.
    sets: Vec<KeySet>,
    /// The keys of its posts, likewise.
    forward_keys: Vec<StoredKey>,
    /// The two logs to which its posts are bound.
    its_log: LogId,
    our_log: LogId,
    /// A post that is dated later shows that it has outlived the restore.
    silent_since: Timestamp,
    pub(crate) addresses: Vec<String>,
    /// When its keys are deleted.
    until: Timestamp,
}

impl FormerHome {
    /// Captures the peer's keys and addresses before we take the offer that was first made at
    /// `claimed_at`.
    pub(super) fn capture(
        tx: &Tx<'_>,
        peer: &Relationship,
        claimed_at: Timestamp,
    ) -> StoreResult<Self> {
        // Its clock may be ahead of ours, and a replay of its last post must not count.
        let last_post_at = Postings::load_or_default(tx, peer.id)?.last_received_at;
        let forward_keys = peer.forward_keys();
        Ok(Self {
            sets: peer.key_sets.iter().map(KeySet::duplicate).collect(),
            forward_keys: forward_keys
                .map(|(_, key)| StoredKey::from_key(&key))
                .collect(),
            its_log: log::load_peer(tx, peer)?.log,
            our_log: log::load_own(tx, peer)?.log,
            silent_since: claimed_at.max(last_post_at),
            addresses: peer.addresses(),
            until: tx.wall().after(FORMER_KEYS_RETENTION),
        })
    }

    /// Whether this home wrote the post after it was said to be lost.
    fn wrote_since_restore(&self, peer: &Relationship, post: &[u8]) -> bool {
        let binding = RelayedBinding {
            tag: peer.tag,
            writer: peer.side.role().other(),
            writers_log: self.its_log,
            readers_log: self.our_log,
        };
        self.forward_keys
            .iter()
            .filter_map(|key| RelayedMessage::open(post, &key.key(), &binding))
            .any(|message| message.at > self.silent_since)
    }
}

impl FormerKeys {
    pub(crate) fn load_or_default(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Key::former_keys(id))?.unwrap_or_default())
    }

    /// Removes all keys or replaces them with random bytes, on the way into a backup.
    pub(crate) fn blank_keys(&mut self, rng: &mut dyn CryptoRng) {
        for home in &mut self.homes {
            home.forward_keys.clear();
            for set in &mut home.sets {
                set.psk = StoredKey::random(rng);
            }
        }
    }

    /// Whether a post shows that a former home of this peer still runs.
    pub(crate) fn is_sign_of_life(&self, peer: &Relationship, post: &[u8], now: Timestamp) -> bool {
        self.homes
            .iter()
            .any(|home| now < home.until && home.wrote_since_restore(peer, post))
    }

    /// Deletes the expired keys of all peers.
    pub(crate) fn expire_all(tx: &mut Tx<'_>) -> StoreResult<()> {
        for (key, row) in tx.scan_all::<Self>(&Key::table(Table::FormerKeys))? {
            row.expire(tx, key.relationship_id(), tx.wall());
        }
        Ok(())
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
