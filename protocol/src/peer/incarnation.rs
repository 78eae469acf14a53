//! The state that a relationship keeps across restores: first routes, ended logs, and whether it
//! awaits the peer.

use allod_crypto::CryptoRng;
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{LogId, RelationshipId, RouteId},
        path::Selector,
        purpose::Purpose,
    },
    peer::{
        doubts::ClaimId,
        log,
        relationship::{KeySet, Relationship},
    },
    step::{command::PeerState, secret::StoredKey, store::StoreResult, table::Key, tx::Tx},
    wire::{
        header::Hash,
        session::{LogOffer, RESTORE_GENERATION},
    },
};

/// What one relationship needs to survive a restore of either side. The row is first written at a
/// restore or before the first change of keys, and is deleted when the relationship is erased.
#[derive(Debug, Serialize, Deserialize)]
pub struct Incarnation {
    /// The routes of the pairing, which every backup holds.
    pub(crate) my_route: RouteId,
    pub(crate) their_route: RouteId,
    /// The logs that ended, oldest first.
    pub former: Vec<FormerLog>,
    /// The first chain value of our log, kept until the other side has its first entry.
    pub(crate) offered_chain: Option<StoredKey>,
    /// We were restored, and have not received the peer's new log.
    pub(crate) awaits_peer: bool,
    /// How often the other side was restored.
    pub(crate) peer_restore_count: u64,
    /// The gifts that cover the records which a company gave while it waited. They are made once
    /// the peer has synced.
    pub(crate) pending_gifts: Vec<(Selector, Purpose)>,
}

impl Coded for Incarnation {}

impl Incarnation {
    /// Reads a relationship's row. If none is stored, it makes a fresh one from the keys of the
    /// pairing. `None` if those are gone too, because an older program dropped them without writing
    /// the row.
    pub fn load(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<Option<Self>> {
        if let Some(row) = tx.get(&Key::incarnation(relationship.id))? {
            return Ok(Some(row));
        }
        Ok(relationship.key_set(0).map(|first| Self {
            my_route: first.my_route,
            their_route: first.their_route,
            former: Vec::new(),
            offered_chain: None,
            awaits_peer: false,
            peer_restore_count: 0,
            pending_gifts: Vec::new(),
        }))
    }

    /// Whether this side was restored and has not received the other's new log since.
    #[must_use]
    pub fn awaits_peer(&self) -> bool {
        self.awaits_peer
    }

    /// The offer that we send after a restore: the id of our new log and its first chain value,
    /// from which the peer derives the keys of its entries. `None` once the peer has received it,
    /// or if there was no restore.
    #[must_use]
    pub fn offer(&self, own_log: LogId) -> Option<LogOffer> {
        self.offered_chain.as_ref().map(|chain| LogOffer {
            log: own_log,
            chain: *chain.bytes(),
        })
    }

    /// The keys under which the two sides find each other after a restore.
    pub(crate) fn restore_keys(&self, relationship: &Relationship) -> KeySet {
        KeySet {
            generation: RESTORE_GENERATION,
            my_route: self.my_route,
            their_route: self.their_route,
            psk: relationship.restore_psk(),
        }
    }

    /// Replaces the secret chain value of our log's offer with random bytes, in the copy of the row
    /// that goes into a backup.
    pub(crate) fn scramble_offer(&mut self, rng: &mut dyn CryptoRng) {
        if self.offered_chain.is_some() {
            self.offered_chain = Some(StoredKey::random(rng));
        }
    }

    pub(crate) fn save(&self, tx: &mut Tx<'_>, id: RelationshipId) {
        tx.put(&Key::incarnation(id), self);
    }
}

/// An ended log, with its final position.
#[derive(Debug, Serialize, Deserialize)]
pub struct FormerLog {
    /// Its id.
    pub log: LogId,
    /// Whether it was our log.
    pub is_ours: bool,
    /// The sequence after that of its last entry.
    pub next_sequence: u64,
    /// The hash of its last entry's header.
    pub last_hash: Hash,
}

/// Whether this side was restored and has not received the other's new log since.
pub(crate) fn awaits_peer(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<bool> {
    Ok(Incarnation::load(tx, relationship)?.is_some_and(|row| row.awaits_peer))
}

/// The peer's route id of the pairing, which every copy of its home knows.
pub(crate) fn their_first_route(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<RouteId> {
    Ok(match Incarnation::load(tx, relationship)? {
        Some(row) => row.their_route,
        None => relationship.hello_keys().their_route,
    })
}

/// Our offer of a new log, for as long as the peer may not have taken it.
pub fn open_offer(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<Option<ClaimId>> {
    let Some(row) = tx.get::<Incarnation>(&Key::incarnation(relationship.id))? else {
        return Ok(None);
    };
    let own = log::load_own(tx, relationship)?;
    if own.acknowledged > 0 {
        return Ok(None);
    }
    let offer = row.offer(own.log);
    Ok(offer.map(|offer| ClaimId::of(&relationship.tag, &offer)))
}

/// Whether our restore keeps us from reading the peer's values, because it has not synced since.
pub(crate) fn is_paused(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<bool> {
    Ok(relationship.state == PeerState::Restored && awaits_peer(tx, relationship)?)
}

/// Stores the route ids of the pairing, unless they are stored already. A restore needs them, and
/// the first key rotation removes them from the relationship's row.
pub(crate) fn store_first_routes(tx: &mut Tx<'_>, relationship: &Relationship) -> StoreResult<()> {
    if !tx.has(&Key::incarnation(relationship.id))?
        && let Some(row) = Incarnation::load(tx, relationship)?
    {
        row.save(tx, relationship.id);
    }
    Ok(())
}

/// Removes our route ids of the key generations before `below` from the index of routes. The route
/// id of the pairing stays, since a restored peer knows no other.
pub(crate) fn delete_old_routes(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    below: u32,
) -> StoreResult<()> {
    let first_route = Incarnation::load(tx, relationship)?.map(|row| row.my_route);
    for key_set in &relationship.key_sets {
        if key_set.generation < below && Some(key_set.my_route) != first_route {
            tx.delete(&Key::route(key_set.my_route));
        }
    }
    Ok(())
}

/// The logs of a relationship that ended, oldest first.
pub(crate) fn former_logs(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<Vec<FormerLog>> {
    let row = tx.get::<Incarnation>(&Key::incarnation(relationship.id))?;
    Ok(row.map(|row| row.former).unwrap_or_default())
}

/// The ids of all logs of a relationship, those that ended first. Each comes with `sent` if it is
/// ours, or `received` if it is the peer's.
pub fn all_logs(
    tx: &Tx<'_>,
    relationship: &Relationship,
) -> StoreResult<Vec<(LogId, &'static str)>> {
    let mut logs = Vec::new();
    for ended in former_logs(tx, relationship)? {
        let direction = if ended.is_ours { "sent" } else { "received" };
        logs.push((ended.log, direction));
    }
    logs.push((log::load_own(tx, relationship)?.log, "sent"));
    logs.push((log::load_peer(tx, relationship)?.log, "received"));
    Ok(logs)
}

/// Whether the other side's current log began with a restore.
pub(crate) fn is_peer_log_resumed(tx: &Tx<'_>, relationship: &Relationship) -> StoreResult<bool> {
    let row = tx.get::<Incarnation>(&Key::incarnation(relationship.id))?;
    Ok(row.is_some_and(|row| row.former.iter().any(|former| !former.is_ours)))
}
