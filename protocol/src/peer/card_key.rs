//! A company's card key, which signs what its codes lead to (`docs/protocol/counter-codes.md`
//! §6.6).
//!
//! No backup holds it. So the thief of a backup can publish no card for a printed code, and a
//! company that is restored from one has a new key.
//!
//! A customer remembers the key that each company has proven in their relationship. A card leads to
//! a relationship only by that key.

use allod_crypto::{Role, SigningIdentity};
use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId, sorting::CompactSort, time::Timestamp},
    peer::{company_key, relationship::Relationship, subject},
    step::{
        command::NodeKind,
        secret::StoredKey,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{Note, StepResult, Tx},
    },
    wire::{
        extras::{CardProof, CompanyProof, Extras},
        header::Hash,
    },
};

/// The bucket of [`Table::Domains`] with the keys that each peer has proven.
const PROVEN_KEYS: u8 = 7;
/// The bucket with the key of ours that we last announced to each peer.
const ANNOUNCED_KEYS: u8 = 8;
/// How many former keys of a company a customer remembers. Each took a restore or new codes.
const FORMER_KEYS_MAX: usize = 16;

/// Our keys. A company gets the row when it first needs it.
#[derive(Serialize, Deserialize)]
struct OwnKeys {
    public: [u8; 32],
    seed: StoredKey,
    /// The key before it. It signs only that the codes which name it are withdrawn.
    former_seed: Option<StoredKey>,
}

impl Coded for OwnKeys {}

impl OwnKeys {
    fn key() -> Key {
        Key::bucket_prefix(Table::CardSecrets, 0)
    }

    fn load(tx: &Tx<'_>) -> StoreResult<Option<Self>> {
        tx.get(&Self::key())
    }

    fn load_or_create(tx: &mut Tx<'_>) -> StoreResult<Self> {
        Ok(match Self::load(tx)? {
            Some(keys) => keys,
            None => Self::create(tx, None),
        })
    }

    fn create(tx: &mut Tx<'_>, former_seed: Option<StoredKey>) -> Self {
        let seed = StoredKey::random(tx.rng);
        let keys = Self {
            public: SigningIdentity::from_bytes(seed.bytes())
                .public()
                .to_bytes(),
            seed,
            former_seed,
        };
        keys.save(tx);
        keys
    }

    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Self::key(), self);
    }
}

/// This company's public card key. It is drawn if there is none.
pub(crate) fn ensure(tx: &mut Tx<'_>) -> StoreResult<[u8; 32]> {
    Ok(OwnKeys::load_or_create(tx)?.public)
}

/// Our public card key, if we have one.
pub(crate) fn own_key(tx: &Tx<'_>) -> StoreResult<Option<[u8; 32]>> {
    Ok(OwnKeys::load(tx)?.map(|keys| keys.public))
}

/// Gives this company a new card key.
pub(crate) fn replace(tx: &mut Tx<'_>) -> StoreResult<()> {
    let former = OwnKeys::load(tx)?.map(|keys| keys.seed);
    OwnKeys::create(tx, former);
    tx.note(Note::ProfileChanged);
    Ok(())
}

/// The keys that sign this company's cards: the present one, and the former one if there is one.
pub(crate) fn signers(tx: &mut Tx<'_>) -> StoreResult<(SigningIdentity, Option<SigningIdentity>)> {
    let keys = OwnKeys::load_or_create(tx)?;
    let signer = |seed: &StoredKey| SigningIdentity::from_bytes(seed.bytes());
    Ok((signer(&keys.seed), keys.former_seed.as_ref().map(signer)))
}

/// This company's proof for its side `role` of the pairing or preview `tag`.
pub(crate) fn prove(tx: &mut Tx<'_>, tag: &Hash, role: Role) -> StoreResult<CardProof> {
    let keys = OwnKeys::load_or_create(tx)?;
    let statement = CompanyProof::statement(tag, role);
    let signature = tx.sign(keys.seed.bytes(), CardProof::SIGNATURE_DOMAIN, &statement);
    Ok(CardProof {
        key: keys.public,
        signature: signature.to_vec(),
    })
}

/// The public key of ours that one peer was sent.
#[derive(PartialEq, Serialize, Deserialize)]
struct AnnouncedKey([u8; 32]);

impl Coded for AnnouncedKey {}

/// Whether we are a company whose present card key this peer has not been sent.
pub(crate) fn needs_announcing(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    if !subject::is_company(tx)? {
        return Ok(false);
    }
    let announced: Option<AnnouncedKey> = tx.get(&row_key(ANNOUNCED_KEYS, peer))?;
    Ok(announced.is_none() || announced != own_key(tx)?.map(AnnouncedKey))
}

/// Returns a company's proof for a profile that is appended in this step, and records it as
/// announced. A person has none.
pub(crate) fn announce(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<Option<CardProof>> {
    if !subject::is_company(tx)? {
        return Ok(None);
    }
    let proof = prove(tx, &peer.tag, peer.side.role())?;
    tx.put(&row_key(ANNOUNCED_KEYS, peer.id), &AnnouncedKey(proof.key));
    Ok(Some(proof))
}

/// The card keys that one peer has proven.
#[derive(Serialize, Deserialize)]
struct ProvenKeys {
    present: [u8; 32],
    /// When it first proved that one, by our clock.
    at: Timestamp,
    /// The keys that it has replaced, newest first.
    former: Vec<[u8; 32]>,
}

impl Coded for ProvenKeys {}

impl ProvenKeys {
    fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<(RelationshipId, Self)>> {
        let rows = tx.scan_all(&Key::bucket_prefix(Table::Domains, PROVEN_KEYS))?;
        Ok(rows
            .into_iter()
            .map(|(key, row)| (RelationshipId::from_bytes(key.last_id()), row))
            .collect())
    }
}

fn row_key(bucket: u8, peer: RelationshipId) -> Key {
    Key::bucket_prefix(Table::Domains, bucket).join(peer.as_bytes())
}

/// Stores the card key that a company's newest profile proves.
pub(crate) fn learn(tx: &mut Tx<'_>, peer: &Relationship, extras: &Extras) -> StoreResult<()> {
    if peer.their_profile.kind == NodeKind::Company
        && let Some(proof) = extras.get::<CardProof>()
        && proof.is_signed_for(&peer.tag, peer.side.role().other())
    {
        remember(tx, peer.id, proof.key)?;
    }
    Ok(())
}

/// The newest card key that a peer has proven.
pub(crate) fn proven_key(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Option<[u8; 32]>> {
    let proven: Option<ProvenKeys> = tx.get(&row_key(PROVEN_KEYS, peer))?;
    Ok(proven.map(|proven| proven.present))
}

/// Stores that a peer has proven this card key. One that it has replaced never returns.
pub(crate) fn remember(tx: &mut Tx<'_>, peer: RelationshipId, key: [u8; 32]) -> StoreResult<()> {
    let mut former = Vec::new();
    if let Some(known) = tx.get::<ProvenKeys>(&row_key(PROVEN_KEYS, peer))? {
        former.push(known.present);
        former.extend(known.former);
    }
    if former.contains(&key) {
        return Ok(());
    }

    former.truncate(FORMER_KEYS_MAX);
    let row = ProvenKeys {
        present: key,
        at: tx.wall(),
        former,
    };
    tx.put(&row_key(PROVEN_KEYS, peer), &row);
    Ok(())
}

/// The running relationship whose company has this card key. Of several, it is the one that proved
/// it first.
pub(crate) fn find_company(tx: &Tx<'_>, key: &[u8; 32]) -> StoreResult<Option<Relationship>> {
    let mut rows = ProvenKeys::load_all(tx)?;
    rows.retain(|(_, proven)| proven.present == *key);
    rows.compact_sort_by_key(|(_, proven)| proven.at);

    for (id, _) in rows {
        let peer = Relationship::load(tx, id)?;
        if company_key::can_return_to(&peer) {
            return Ok(Some(peer));
        }
    }
    Ok(None)
}

/// A relationship, running or not, whose company has replaced this card key.
pub(crate) fn find_former_owner(tx: &Tx<'_>, key: &[u8; 32]) -> StoreResult<Option<Relationship>> {
    let mut rows = ProvenKeys::load_all(tx)?.into_iter();
    let found = rows.find(|(_, proven)| proven.former.contains(key));
    Relationship::find_optional(tx, found.map(|(id, _)| id))
}

/// Drops the rows of a relationship that is erased.
pub(crate) fn erase(tx: &mut Tx<'_>, peer: RelationshipId) {
    tx.delete(&row_key(PROVEN_KEYS, peer));
    tx.delete(&row_key(ANNOUNCED_KEYS, peer));
}

/// Returns this company's Ed25519 card key, which its domain's file must name. It is `None` on a
/// person's node.
#[derive(Debug)]
pub struct ShowCardKey;

impl Task for ShowCardKey {
    type Output = Option<[u8; 32]>;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        if !subject::is_company(tx)? {
            return Ok(None);
        }
        Ok(Some(ensure(tx)?))
    }
}
