//! The key of one restore, by which a company's domain confirms that restore to its customers
//! (`docs/protocol/restore.md` §7.3).
//!
//! A restore draws a key, signs each new log with it, and drops its secret half unstored. So no
//! backup holds it, and a key that stays published vouches for no later log.
//!
//! The domain that counts is the one that the company had proven before, which a claimant can't
//! change. The daemon asks [`NextKeyCheck`] when to fetch its file, and reports with
//! [`RecordKeyCheck`].

use std::{cmp::Reverse, time::Duration};

use allod_crypto::SigningIdentity;
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        backoff::Backoff,
        codec::Coded,
        id::RelationshipId,
        limits::{FORMER_KEYS_RETENTION, RESTORE_KEY_POLL_MAX, RESTORE_KEYS_MAX},
        time::Timestamp,
    },
    peer::{
        domain, doubts::Contest, quiet_start::QuietStart, relationship::Relationship, watch_event,
    },
    step::{
        answer::{EventKind, RestoreCheckView},
        command::PeerState,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{Note, StepResult, Tx},
    },
};

/// The wait after the first check. It doubles up to [`RESTORE_KEY_POLL_MAX`].
const FIRST_WAIT: Duration = Duration::from_secs(10);
/// How long the file is watched after an offer whose key it does not name.
const WATCHED_FOR: Duration = Duration::from_secs(72 * 3_600);
/// How long a fetched file vouches for the keys in it. A site that was broken into may be repaired.
const FILE_VALID_FOR: Duration = Duration::from_secs(3_600);

/// The public key of one restore of this company.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreKey {
    /// The Ed25519 public key.
    pub key: [u8; 32],
    /// When the restore took place.
    pub at: Timestamp,
    /// Whether our domain named it when this node last checked.
    pub is_published: bool,
}

impl Coded for RestoreKey {}

impl RestoreKey {
    /// Reads the keys of all restores. The 2 sets these rows apart from the other types of row in
    /// their table.
    fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        tx.scan_values(&Key::bucket_prefix(Table::Domains, 2))
    }

    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Key::bucket_prefix(Table::Domains, 2).join(&self.key), self);
    }
}

/// Draws the key of a restore, and stores only its public half.
///
/// The keys in the backup are dropped. Whoever made that backup chose them, and the company would
/// publish them.
pub(crate) fn generate(tx: &mut Tx<'_>) -> StoreResult<SigningIdentity> {
    tx.delete_all(&Key::bucket_prefix(Table::Domains, 2))?;
    let signer = SigningIdentity::random(tx.rng);
    let row = RestoreKey {
        key: signer.public().to_bytes(),
        at: tx.wall(),
        is_published: false,
    };
    row.save(tx);
    Ok(signer)
}

/// The keys that our domain's file should name, newest first. They stay until the next restore,
/// since a customer's phone may be closed for months.
pub fn load_recent(tx: &Tx<'_>) -> StoreResult<Vec<RestoreKey>> {
    let mut keys = RestoreKey::load_all(tx)?;
    keys.sort_by_key(|key| Reverse(key.at));
    keys.truncate(RESTORE_KEYS_MAX);
    Ok(keys)
}

/// Lists the keys of [`load_recent`].
#[derive(Debug)]
pub struct ListRecentKeys;

impl Task for ListRecentKeys {
    type Output = Vec<RestoreKey>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<RestoreKey>> {
        Ok(load_recent(tx)?)
    }
}

/// Notes that our domain names these keys and no others, and lists the keys of [`load_recent`].
#[derive(Debug)]
pub struct MarkPublished(pub Vec<[u8; 32]>);

impl Task for MarkPublished {
    type Output = Vec<RestoreKey>;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<RestoreKey>> {
        let Self(published) = self;
        for mut row in load_recent(tx)? {
            let is_published = published.contains(&row.key);
            if row.is_published != is_published {
                row.is_published = is_published;
                row.save(tx);
            }
        }
        Ok(load_recent(tx)?)
    }
}

/// What a customer knows of the restores that a company's domain confirms. The row is written when
/// a node claims to be the company, and deleted when one is believed for another reason.
#[derive(Debug, Default, Serialize, Deserialize)]
struct RestoreCheckRow {
    /// The domain that the company had proven.
    domain: String,
    /// The keys that its file named when it was last fetched.
    published_keys: Vec<[u8; 32]>,
    fetched_at: Timestamp,
    /// How often the file was fetched for the open claims.
    check_count: u8,
    next_check_at: Timestamp,
    /// No check is made after this time.
    watched_until: Timestamp,
    /// When an offer was believed because the file named its key.
    confirmed: Option<Timestamp>,
}

impl Coded for RestoreCheckRow {}

impl RestoreCheckRow {
    /// The key prefix of these rows. The 3 sets them apart from the other types of row in their
    /// table.
    fn prefix() -> Key {
        Key::bucket_prefix(Table::Domains, 3)
    }

    fn key(peer: RelationshipId) -> Key {
        Self::prefix().join(peer.as_bytes())
    }

    fn load(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Option<Self>> {
        tx.get(&Self::key(peer))
    }

    fn names(&self, key: &[u8; 32], now: Timestamp) -> bool {
        let is_fresh = self.fetched_at <= now && now.since(self.fetched_at) < FILE_VALID_FOR;
        is_fresh && self.published_keys.contains(key)
    }
}

/// Returns whether the peer's domain names the `key` that has signed an offer of a new log. If it
/// does not, its file is watched for a while. Nothing that a claimant sends quickens those checks.
pub(crate) fn is_named_or_check(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    key: Option<[u8; 32]>,
) -> StoreResult<bool> {
    let (Some(key), Some(domain)) = (key, domain::proven_domain(tx, peer)?) else {
        return Ok(false);
    };

    let now = tx.wall();
    let stored = RestoreCheckRow::load(tx, peer.id)?.filter(|row| row.domain == domain);
    let mut row = stored.unwrap_or(RestoreCheckRow {
        domain,
        ..RestoreCheckRow::default()
    });
    if row.names(&key, now) {
        return Ok(true);
    }

    if row.watched_until.since(now) < WATCHED_FOR / 2 {
        row.watched_until = now.after(WATCHED_FOR);
        tx.put(&RestoreCheckRow::key(peer.id), &row);
        watch_event::emit_for_case(tx, peer, EventKind::RestoreSigned, row.domain);
    }
    Ok(false)
}

/// Records that the peer's domain has confirmed its restore, and stops watching the file.
pub(crate) fn record_confirmation(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    if let Some(row) = RestoreCheckRow::load(tx, peer)? {
        let row = RestoreCheckRow {
            domain: row.domain,
            confirmed: Some(tx.wall()),
            ..RestoreCheckRow::default()
        };
        tx.put(&RestoreCheckRow::key(peer), &row);
    }
    Ok(())
}

/// The domain that can confirm a claim to be this peer, or that has lately confirmed one.
pub(crate) fn view(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<RestoreCheckView>> {
    let now = tx.wall();
    if peer.doubts.has_claim(now) {
        let mut claims = peer.doubts.open_claims(now);
        if claims.all(|claim| claim.contest == Some(Contest::PresentHome)) {
            return Ok(None);
        }
        let domain = domain::proven_domain(tx, peer)?;
        return Ok(domain.map(|domain| RestoreCheckView {
            domain,
            confirmed: None,
        }));
    }

    let Some(row) = RestoreCheckRow::load(tx, peer.id)? else {
        return Ok(None);
    };
    let is_recent = row
        .confirmed
        .is_some_and(|at| now.since(at) < FORMER_KEYS_RETENTION);
    let is_running = peer.may_notify() && peer.state != PeerState::Closed;
    Ok((is_recent && is_running).then_some(RestoreCheckView {
        domain: row.domain,
        confirmed: row.confirmed,
    }))
}

/// Forgets the checks of a peer's restores.
pub(crate) fn erase(tx: &mut Tx<'_>, peer: RelationshipId) {
    tx.delete(&RestoreCheckRow::key(peer));
}

/// One check of the keys of restores in a domain's file.
#[derive(Clone, Debug)]
pub struct KeyCheck {
    /// The peer that was restored.
    pub peer: RelationshipId,
    /// The domain whose file is to be fetched.
    pub domain: String,
    /// How long it is until the check is due.
    pub wait: Duration,
}

/// Finds the check that is due first.
#[derive(Debug)]
pub struct NextKeyCheck;

impl Task for NextKeyCheck {
    type Output = Option<KeyCheck>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<KeyCheck>> {
        let mut checks = Vec::new();
        for (key, row) in tx.scan_all::<RestoreCheckRow>(&RestoreCheckRow::prefix())? {
            let peer = RelationshipId::from_bytes(key.last_id());
            // A company sees who fetches its file.
            if row.watched_until <= tx.wall() || QuietStart::covers(tx, peer)? {
                continue;
            }

            let mut wait = row.next_check_at.since(tx.wall());
            if wait > RESTORE_KEY_POLL_MAX {
                // The clock went back, which must not delay the check.
                wait = Duration::ZERO;
            }
            checks.push(KeyCheck {
                peer,
                domain: row.domain,
                wait,
            });
        }
        Ok(checks.into_iter().min_by_key(|check| check.wait))
    }
}

/// Stores what the file named, and schedules the next check.
#[derive(Debug)]
pub struct RecordKeyCheck {
    /// The check that was made.
    pub check: KeyCheck,
    /// The keys of restores in the file. Only the first [`RESTORE_KEYS_MAX`] count.
    pub published_keys: Vec<[u8; 32]>,
}

impl Task for RecordKeyCheck {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Self {
            check,
            published_keys: mut named,
        } = self;
        named.truncate(RESTORE_KEYS_MAX);
        let Some(mut peer) = Relationship::find(tx, check.peer)? else {
            return Ok(());
        };
        // A claim may have been believed while the file was fetched.
        let Some(mut row) =
            RestoreCheckRow::load(tx, peer.id)?.filter(|row| row.domain == check.domain)
        else {
            return Ok(());
        };
        let now = tx.wall();

        let mut is_expected = false;
        for claim in &mut peer.doubts.claims {
            let is_named = claim.restore_key.is_some_and(|key| named.contains(&key));
            if is_named && claim.contest != Some(Contest::PresentHome) {
                claim.is_expected = true;
                is_expected = true;
            }
        }
        if is_expected {
            // The offer is believed when it is repeated.
            row.watched_until = now;
            peer.save(tx);
            tx.note(Note::ClaimantExpected(peer.id));
        }
        row.published_keys = named;
        row.fetched_at = now;

        // The time is random, so that the customers of one company don't all ask at once.
        let [random] = tx.random_bytes();
        // The longest wait lies between half of the maximum and all of it.
        let jitter = RESTORE_KEY_POLL_MAX * u32::from(random) / 512;
        let longest = RESTORE_KEY_POLL_MAX / 2 + jitter;
        let backoff = Backoff::new(FIRST_WAIT, longest);
        row.next_check_at = now.after(backoff.wait(row.check_count.into()));
        row.check_count = row.check_count.saturating_add(1);
        tx.put(&RestoreCheckRow::key(peer.id), &row);
        Ok(())
    }
}
