//! A company's lasting key, by which a person recognises it (`docs/protocol/counter-codes.md`
//! §6.6).
//!
//! It seals nothing, opens no session, and alone leads no loan anywhere, since backups hold it.
//! Replacing the codes replaces it too, and the former keys go on signing cards, for the customers
//! who have not heard of the new one.

use std::cmp::Reverse;

use allod_crypto::{Role, SigningIdentity, pairing::fingerprint};
use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId, limits::COMPANY_KEYS_MAX, time::Timestamp},
    peer::{relationship::Relationship, subject},
    step::{
        command::{NodeKind, PeerState},
        secret::StoredKey,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{Note, StepResult, Tx},
    },
    wire::{
        extras::{CompanyProof, Extras},
        header::Hash,
    },
};

/// The signature domain in which a company answers a relay's challenge.
pub const RELAY_DOMAIN: &str = "allod/market/company/1";

/// The bucket of [`Table::Domains`] with the key that each peer has proven.
const PROVEN_KEYS: u8 = 5;
/// The bucket with the key of ours that we last announced to each peer.
const ANNOUNCED_KEYS: u8 = 6;

/// One of our keys.
#[derive(Serialize, Deserialize)]
struct KeyPair {
    public: [u8; 32],
    seed: StoredKey,
}

/// Our keys, the present one first. A company gets the row when it first needs it.
#[derive(Default, Serialize, Deserialize)]
struct OwnKeys(Vec<KeyPair>);

impl Coded for OwnKeys {}

impl OwnKeys {
    fn key() -> Key {
        Key::meta("own-key")
    }

    fn load(tx: &Tx<'_>) -> StoreResult<Option<Self>> {
        tx.get(&Self::key())
    }

    /// Our keys, of which a person has none. A company without any draws its first.
    fn load_or_create(tx: &mut Tx<'_>) -> StoreResult<Self> {
        if !subject::is_company(tx)? {
            return Ok(Self::default());
        }
        Ok(match Self::load(tx)? {
            Some(keys) => keys,
            None => Self::default().add_new(tx),
        })
    }

    /// This company's present key, which it draws if it has none.
    fn load_present(tx: &mut Tx<'_>) -> StoreResult<KeyPair> {
        let mut keys = match Self::load(tx)? {
            Some(keys) => keys,
            None => Self::default().add_new(tx),
        };
        Ok(keys.0.swap_remove(0))
    }

    /// Draws and stores a new present key, and drops the oldest if there are too many.
    fn add_new(mut self, tx: &mut Tx<'_>) -> Self {
        let seed = StoredKey::random(tx.rng);
        let public = SigningIdentity::from_bytes(seed.bytes())
            .public()
            .to_bytes();
        self.0.insert(0, KeyPair { public, seed });
        self.0.truncate(COMPANY_KEYS_MAX);
        self.save(tx);
        self
    }

    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Self::key(), self);
    }
}

impl KeyPair {
    fn prove(&self, tx: &Tx<'_>, tag: &Hash, role: Role) -> CompanyProof {
        let statement = CompanyProof::statement(tag, role);
        let signature = tx.sign(
            self.seed.bytes(),
            CompanyProof::SIGNATURE_DOMAIN,
            &statement,
        );
        CompanyProof {
            key: self.public,
            signature: signature.to_vec(),
        }
    }
}

/// This company's present public key. It is drawn if there is none.
pub(crate) fn ensure(tx: &mut Tx<'_>) -> StoreResult<[u8; 32]> {
    Ok(OwnKeys::load_present(tx)?.public)
}

/// Signs with this company's present key. `statement` builds the bytes from the public key, and
/// `domain` is the label that separates this kind of signature from others. Returns the public key
/// and the signature.
pub(crate) fn sign(
    tx: &mut Tx<'_>,
    domain: &'static str,
    statement: impl FnOnce(&[u8; 32]) -> Vec<u8>,
) -> StoreResult<([u8; 32], Vec<u8>)> {
    let KeyPair { public, seed } = OwnKeys::load_present(tx)?;
    Ok((
        public,
        tx.sign(seed.bytes(), domain, &statement(&public)).to_vec(),
    ))
}

/// Our present key, and those that we have lately replaced. It draws none.
pub(crate) fn signers(tx: &Tx<'_>) -> StoreResult<Vec<SigningIdentity>> {
    let OwnKeys(pairs) = OwnKeys::load(tx)?.unwrap_or_default();
    Ok(pairs
        .iter()
        .map(|pair| SigningIdentity::from_bytes(pair.seed.bytes()))
        .collect())
}

/// Whether this is our present key, or one that we have lately replaced.
pub(crate) fn is_own(tx: &Tx<'_>, key: &[u8; 32]) -> StoreResult<bool> {
    let OwnKeys(pairs) = OwnKeys::load(tx)?.unwrap_or_default();
    Ok(pairs.iter().any(|pair| pair.public == *key))
}

/// Gives a company a new key, since every earlier backup holds the present one.
pub(crate) fn replace(tx: &mut Tx<'_>) -> StoreResult<()> {
    OwnKeys::load(tx)?.unwrap_or_default().add_new(tx);
    tx.note(Note::ProfileChanged);
    Ok(())
}

/// Our present public key, if we have one.
fn own_key(tx: &Tx<'_>) -> StoreResult<Option<[u8; 32]>> {
    let keys = OwnKeys::load(tx)?.unwrap_or_default();
    Ok(keys.0.first().map(|pair| pair.public))
}

/// The proof by our present key for the side `role` of the pairing `tag`. A person has none.
pub(crate) fn prove(tx: &mut Tx<'_>, tag: &Hash, role: Role) -> StoreResult<Option<CompanyProof>> {
    let keys = OwnKeys::load_or_create(tx)?;
    Ok(keys.0.first().map(|pair| pair.prove(tx, tag, role)))
}

/// The proofs by all our keys for the card `tag`, the present key's first.
pub(crate) fn prove_card(tx: &mut Tx<'_>, tag: &Hash) -> StoreResult<Vec<CompanyProof>> {
    let OwnKeys(pairs) = OwnKeys::load_or_create(tx)?;
    Ok(pairs
        .iter()
        .map(|pair| pair.prove(tx, tag, Role::Inviter))
        .collect())
}

/// The public key of ours that one peer was sent.
#[derive(PartialEq, Serialize, Deserialize)]
struct KeyRow([u8; 32]);

impl Coded for KeyRow {}

/// The key that one peer has proven.
#[derive(Serialize, Deserialize)]
struct ProvenKey {
    key: [u8; 32],
    /// When it first proved this one, by our clock.
    at: Timestamp,
}

impl Coded for ProvenKey {}

impl ProvenKey {
    fn load(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Option<Self>> {
        tx.get(&row_key(PROVEN_KEYS, peer))
    }
}

fn row_key(bucket: u8, peer: RelationshipId) -> Key {
    Key::bucket_prefix(Table::Domains, bucket).join(peer.as_bytes())
}

/// Whether we are a company whose present key this peer has not been sent.
pub(crate) fn needs_announcing(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    if !subject::is_company(tx)? {
        return Ok(false);
    }
    let announced: Option<KeyRow> = tx.get(&row_key(ANNOUNCED_KEYS, peer))?;
    Ok(announced.is_none() || announced != own_key(tx)?.map(KeyRow))
}

/// Returns our proof for a profile that is appended in this step, and records it as announced.
pub(crate) fn announce(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<Option<CompanyProof>> {
    let proof = prove(tx, &peer.tag, peer.side.role())?;
    if let Some(proof) = &proof {
        tx.put(&row_key(ANNOUNCED_KEYS, peer.id), &KeyRow(proof.key));
    }
    Ok(proof)
}

/// The key that the extras of a profile prove for the side `role` of the pairing `tag`.
pub(crate) fn proven_by(extras: &Extras, tag: &Hash, role: Role) -> Option<[u8; 32]> {
    let proof = extras.get::<CompanyProof>()?;
    proof.is_signed_for(tag, role).then_some(proof.key)
}

/// Stores the key that a company's newest profile proves, in place of any earlier one.
pub(crate) fn learn(tx: &mut Tx<'_>, peer: &Relationship, extras: &Extras) -> StoreResult<()> {
    if peer.their_profile.kind == NodeKind::Company
        && let Some(key) = proven_by(extras, &peer.tag, peer.side.role().other())
    {
        remember(tx, peer.id, key)?;
    }
    Ok(())
}

/// Stores that a company has proven this key, in place of any earlier one.
pub(crate) fn remember(tx: &mut Tx<'_>, peer: RelationshipId, key: [u8; 32]) -> StoreResult<()> {
    if !has_key(tx, peer, &key)? {
        let at = tx.wall();
        tx.put(&row_key(PROVEN_KEYS, peer), &ProvenKey { key, at });
    }
    Ok(())
}

/// The fingerprint of the newest key that this peer has proven, as its counter codes have it.
pub(crate) fn proven_fingerprint(
    tx: &Tx<'_>,
    peer: RelationshipId,
) -> StoreResult<Option<[u8; 16]>> {
    Ok(ProvenKey::load(tx, peer)?.map(|proven| fingerprint(&proven.key)))
}

/// Whether the newest key that this peer has proven is `key`.
pub(crate) fn has_key(tx: &Tx<'_>, peer: RelationshipId, key: &[u8; 32]) -> StoreResult<bool> {
    Ok(ProvenKey::load(tx, peer)?.is_some_and(|known| known.key == *key))
}

/// Whether scanning a company's code leads back to this relationship. Only our person can end that,
/// by disconnecting, so the thief of the company's backup can't make her meet him as a stranger.
pub(crate) fn can_return_to(peer: &Relationship) -> bool {
    match peer.state {
        PeerState::Paired | PeerState::Restored => true,
        PeerState::Pending => peer.confirmed_here,
        PeerState::Frozen => peer.is_contested(),
        PeerState::Closed => false,
    }
}

/// The running relationship with the company that has one of these keys, the present one first. Of
/// several, it is the one that proved the newest key first. So a peer that has stolen a key can't
/// take the place of its owner.
pub(crate) fn find_company(tx: &Tx<'_>, keys: &[[u8; 32]]) -> StoreResult<Option<Relationship>> {
    let mut found = Vec::new();
    let prefix = Key::bucket_prefix(Table::Domains, PROVEN_KEYS);
    for (row, proven) in tx.scan_all::<ProvenKey>(&prefix)? {
        if let Some(index) = keys.iter().position(|key| *key == proven.key) {
            let peer = Relationship::load(tx, RelationshipId::from_bytes(row.last_id()))?;
            if can_return_to(&peer) {
                found.push(((index, proven.at, Reverse(peer.since)), peer));
            }
        }
    }
    let first = found.into_iter().min_by_key(|(rank, _)| *rank);
    Ok(first.map(|(_, peer)| peer))
}

/// Drops the rows of a relationship that is erased.
pub(crate) fn erase(tx: &mut Tx<'_>, peer: RelationshipId) {
    tx.delete(&row_key(PROVEN_KEYS, peer));
    tx.delete(&row_key(ANNOUNCED_KEYS, peer));
}

/// Returns this company's present Ed25519 public key, or `None` on a person's node.
#[derive(Debug)]
pub struct ShowCompanyKey;

impl Task for ShowCompanyKey {
    type Output = Option<[u8; 32]>;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let keys = OwnKeys::load_or_create(tx)?;
        Ok(keys.0.first().map(|pair| pair.public))
    }
}

/// Signs a relay's challenge in [`RELAY_DOMAIN`]. The output has each public key of this company
/// with its signature of 64 bytes, the present key first. It is empty on a person's node.
#[derive(Debug)]
pub struct SignRelayChallenge(pub Vec<u8>);

impl Task for SignRelayChallenge {
    type Output = Vec<([u8; 32], Vec<u8>)>;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let OwnKeys(pairs) = OwnKeys::load_or_create(tx)?;
        let sign = |pair: &KeyPair| tx.sign(pair.seed.bytes(), RELAY_DOMAIN, &self.0).to_vec();
        Ok(pairs.iter().map(|pair| (pair.public, sign(pair))).collect())
    }
}
