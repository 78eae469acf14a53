//! The key of one restore, by which a company's domain ends its customers' pauses early (`docs/PROTOCOL.md` §7.3).
//!
//! A restore draws a key, signs each new log with it, and drops its secret half unstored. So no backup holds it, and a
//! key that stays published vouches for no later log. A signature goes out only after the peer has taken its log, and
//! backups leave it out until then: a backup holds the offer of that log, and the two together would end a pause.
//!
//! The customer's engine keeps the domain that she had proven before. The daemon asks [`Due`] when to read its file,
//! and reports with [`Looked`].

use std::{cmp::Reverse, time::Duration};

use allod_crypto::SigningIdentity;
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::{FORMER_KEYS_KEPT, RESTORE_KEYS_MAX, RESTORE_LOOK_EVERY},
        time::Timestamp,
    },
    peer::{domain, incarnation, log, relationship::Relationship, watch_event},
    step::{
        answer::RestoreCheckView,
        command::PeerState,
        shared::{self, Sort},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{Note, StepResult, Tx},
    },
    wire::extras::RestoreProof,
};

/// The wait after the first look. It doubles up to [`RESTORE_LOOK_EVERY`].
const FIRST_WAIT: Duration = Duration::from_secs(10);

/// The public key of one restore of this company.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreKey {
    pub key: [u8; 32],
    pub at: Timestamp,
    /// Whether our domain named it when this node last looked.
    pub is_published: bool,
}

impl Coded for RestoreKey {}

impl RestoreKey {
    fn all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        Ok(tx.scan_all(&Key::bucket_prefix(Table::Domains, 2))?.into_iter().map(|(_, row)| row).collect())
    }

    fn id(&self) -> String {
        self.key.map(|byte| format!("{byte:02x}")).concat()
    }

    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Key::bucket_prefix(Table::Domains, 2).and(&self.key), self);
    }
}

/// Each shard is restored by itself, and their one file has to name the keys of all.
pub(crate) const SHARED: Sort = Sort {
    word: "restore",
    rank: 31,
    ids: |tx| Ok(RestoreKey::all(tx)?.iter().map(RestoreKey::id).collect()),
    read: |tx, id| {
        let row = RestoreKey::all(tx)?.into_iter().find(|row| row.id() == id);
        Ok(row.map(|row| RestoreKey { is_published: false, ..row }.encode()))
    },
    adopt: |tx, _, bytes| {
        if let Some(bytes) = bytes {
            shared::decode::<RestoreKey>(bytes)?.save(tx);
        }
        Ok(())
    },
};

/// Draws the key of a restore, and stores only its public half.
///
/// The keys in the backup are dropped. Whoever made that backup chose them, and the company would publish them.
pub(crate) fn draw(tx: &mut Tx<'_>) -> StoreResult<SigningIdentity> {
    tx.delete_all(&Key::bucket_prefix(Table::Domains, 2))?;
    let signer = SigningIdentity::random(tx.rng);
    RestoreKey { key: signer.public().to_bytes(), at: tx.wall(), is_published: false }.save(tx);
    Ok(signer)
}

/// The keys that our domain's file should name, newest first.
pub fn recent(tx: &Tx<'_>) -> StoreResult<Vec<RestoreKey>> {
    let mut keys = RestoreKey::all(tx)?;
    keys.retain(|key| tx.wall().since(key.at) < FORMER_KEYS_KEPT);
    keys.sort_by_key(|key| Reverse(key.at));
    keys.truncate(RESTORE_KEYS_MAX);
    Ok(keys)
}

/// Lists the keys of [`recent`].
#[derive(Debug)]
pub struct Recent;

impl Task for Recent {
    type Output = Vec<RestoreKey>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<RestoreKey>> {
        Ok(recent(tx)?)
    }
}

/// Notes that our domain names these keys and no others, and lists the keys of [`recent`].
#[derive(Debug)]
pub struct Seen(pub Vec<[u8; 32]>);

impl Task for Seen {
    type Output = Vec<RestoreKey>;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<RestoreKey>> {
        for row in recent(tx)?.into_iter().filter(|row| row.is_published != self.0.contains(&row.key)) {
            RestoreKey { is_published: !row.is_published, ..row }.save(tx);
        }
        Ok(recent(tx)?)
    }
}

/// A signature that its peer has not been sent.
#[derive(Serialize, Deserialize)]
struct Unsent(RestoreProof);

impl Coded for Unsent {}

impl Unsent {
    const BUCKET: u8 = 4;

    fn key(peer: RelationshipId) -> Key {
        Key::bucket_prefix(Table::Domains, Self::BUCKET).and(peer.as_bytes())
    }
}

/// Whether a backup must leave out the row with this key.
#[must_use]
pub fn stays_home(key: &[u8]) -> bool {
    key.starts_with(&[Table::Domains.byte(), Unsent::BUCKET])
}

/// Signs the log that a restore has just begun.
pub(crate) fn sign(tx: &mut Tx<'_>, peer: &Relationship, signer: &SigningIdentity) -> StoreResult<()> {
    let statement = RestoreProof::statement(&peer.tag, peer.side.role(), log::own(tx, peer)?.log);
    let signature = signer.sign(RestoreProof::SIGNED_AS, &statement).to_vec();
    tx.put(&Unsent::key(peer.id), &Unsent(RestoreProof { key: signer.public().to_bytes(), signature }));
    Ok(())
}

/// Our signature, for the first profile that is appended after the peer has taken the new log.
pub(crate) fn tell(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<Option<RestoreProof>> {
    let Some(Unsent(proof)) = tx.get(&Unsent::key(peer.id))? else { return Ok(None) };
    if incarnation::waits(tx, peer)? {
        return Ok(None);
    }
    tx.delete(&Unsent::key(peer.id));
    Ok(Some(proof))
}

/// What may end the pause of a restored company's newest log.
#[derive(Debug, Serialize, Deserialize)]
struct Awaited {
    /// The domain that it had proven before.
    domain: String,
    /// The key that signed the log.
    key: Option<[u8; 32]>,
    looks: u8,
    next: Timestamp,
    /// When the pause would end by itself.
    until: Timestamp,
    /// When the domain named the key.
    confirmed: Option<Timestamp>,
}

impl Coded for Awaited {}

impl Awaited {
    fn all() -> Key {
        Key::bucket_prefix(Table::Domains, 3)
    }

    fn key(peer: RelationshipId) -> Key {
        Self::all().and(peer.as_bytes())
    }

    fn of(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Option<Self>> {
        tx.get(&Self::key(peer))
    }

    /// The key to look for, while finding it would end a pause.
    fn sought(&self, peer: &Relationship) -> Option<[u8; 32]> {
        self.key.filter(|_| self.confirmed.is_none() && is_open(peer) && peer.doubts.paused_until.is_some())
    }
}

fn is_open(peer: &Relationship) -> bool {
    matches!(peer.state, PeerState::Paired | PeerState::Restored)
}

/// Settles which domain may vouch for the new log of a peer. Call it before any entry of that log is applied.
///
/// A restored copy can prove a domain of its own and then restore again. So the domain stays the same while keys are
/// kept of the home from before the first restore, which `follows_another` says.
pub(crate) fn expect(tx: &mut Tx<'_>, peer: &Relationship, follows_another: bool) -> StoreResult<()> {
    let domain =
        if follows_another { Awaited::of(tx, peer.id)?.map(|row| row.domain) } else { domain::proven(tx, peer)? };
    let (key, next) = (Awaited::key(peer.id), tx.wall());
    let until = peer.doubts.paused_until.unwrap_or_default();
    match domain {
        Some(domain) => tx.put(&key, &Awaited { domain, key: None, looks: 0, next, until, confirmed: None }),
        None if tx.has(&key)? => tx.delete(&key),
        None => {}
    }
    Ok(())
}

/// Takes the signature in a peer's profile. Only the first of a log counts, so that a peer can't set the pace of looks.
pub(crate) fn heard(tx: &mut Tx<'_>, peer: &Relationship, proof: Option<RestoreProof>) -> StoreResult<()> {
    let Some(proof) = proof.filter(|_| peer.doubts.paused_until.is_some()) else { return Ok(()) };
    let Some(mut row) = Awaited::of(tx, peer.id)?.filter(|row| row.key.is_none()) else { return Ok(()) };
    if proof.is_for(&peer.tag, peer.side.role().other(), log::theirs(tx, peer)?.log) {
        row.key = Some(proof.key);
        tx.put(&Awaited::key(peer.id), &row);
        watch_event::of_case(tx, peer, "restore_signed", row.domain);
    }
    Ok(())
}

/// Whether a domain ended a pause that would still be running.
pub(crate) fn ended_early(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    Ok(Awaited::of(tx, peer)?.is_some_and(|row| row.confirmed.is_some() && tx.wall() < row.until))
}

/// The domain that can end a peer's pause, or that has lately ended it.
pub(crate) fn view(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<RestoreCheckView>> {
    let Some(Awaited { domain, confirmed, .. }) = Awaited::of(tx, peer.id)? else { return Ok(None) };
    let is_paused = peer.doubts.paused_until.is_some();
    let confirmed = confirmed.filter(|at| !is_paused && tx.wall().since(*at) < FORMER_KEYS_KEPT);
    Ok((is_open(peer) && (is_paused || confirmed.is_some())).then_some(RestoreCheckView { domain, confirmed }))
}

/// Drops the rows of a relationship that is erased.
pub(crate) fn erase(tx: &mut Tx<'_>, peer: RelationshipId) {
    tx.delete(&Unsent::key(peer));
    tx.delete(&Awaited::key(peer));
}

/// One key to look for in a domain's file.
#[derive(Clone, Debug)]
pub struct Look {
    pub peer: RelationshipId,
    pub domain: String,
    pub key: [u8; 32],
    /// How long it is until the look is due.
    pub wait: Duration,
}

/// The look that is due first.
#[derive(Debug)]
pub struct Due;

impl Task for Due {
    type Output = Option<Look>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<Look>> {
        let mut looks = Vec::new();
        for (place, row) in tx.scan_all::<Awaited>(&Awaited::all())? {
            let peer = Relationship::load(tx, RelationshipId::from_bytes(place.last_id()))?;
            // A clock that went back must not delay it.
            let wait = Some(row.next.since(tx.wall())).filter(|wait| *wait <= RESTORE_LOOK_EVERY).unwrap_or_default();
            looks.extend(row.sought(&peer).map(|key| Look { peer: peer.id, domain: row.domain, key, wait }));
        }
        Ok(looks.into_iter().min_by_key(|look| look.wait))
    }
}

/// Stores whether the file named the key, and plans the next look if it did not.
#[derive(Debug)]
pub struct Looked {
    pub look: Look,
    pub is_named: bool,
}

impl Task for Looked {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Self { look, is_named } = self;
        let Some(mut peer) = Relationship::find(tx, look.peer)? else { return Ok(()) };
        // Another copy may have taken the peer's place while the file was fetched.
        let row = Awaited::of(tx, peer.id)?.filter(|row| row.sought(&peer) == Some(look.key));
        let Some(mut row) = row else { return Ok(()) };
        let now = tx.wall();
        if is_named {
            row.confirmed = Some(now);
            // The pause ends as it does by itself: once the former homes have been called, and none has answered.
            peer.doubts.paused_until = Some(now);
            peer.save(tx);
            tx.note(Note::PauseDue);
        } else {
            // The time is random, so that the customers of one company don't all ask at once.
            let longest = RESTORE_LOOK_EVERY / 2 + RESTORE_LOOK_EVERY * u32::from(tx.random_bytes::<1>()[0]) / 512;
            row.next = now.after(longest.min(FIRST_WAIT * (1 << row.looks.min(8))));
            row.looks = row.looks.saturating_add(1);
        }
        tx.put(&Awaited::key(peer.id), &row);
        Ok(())
    }
}
