//! Proof of a company's domain: its key signs the domain in each relationship, and a file on the
//! domain lists the key.
//!
//! The engine keeps the company's key, and the results of checking each peer's claim. The daemon
//! fetches the file. It asks [`Due`] what to fetch, and reports with [`Checked`].

use std::time::Duration;

use allod_crypto::{Role, SigningIdentity};
use serde::{Deserialize, Serialize};

pub use crate::step::answer::{DomainState as State, DomainView as Standing};
use crate::{
    model::{
        address::{dial_address, is_domain, multiaddr, read_domain},
        codec::Coded,
        id::RelationshipId,
        limits::{ADDRESS_MAX_BYTES, ADDRESSES_MAX, MARKETS_MAX},
        market::BoxAddress,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{about, log, relationship::Relationship, watch_event, whereabouts::Shards},
    step::{
        command::{NodeKind, PeerState},
        secret::StoredKey,
        shared::{self, Sort},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{Note, StepResult, Tx},
    },
    wire::{extras::DomainProof, header::Hash},
};

const DAY: Duration = Duration::from_secs(86_400);
/// The wait after the first check that proves nothing. It doubles each time, up to a day.
const RETRY: Duration = Duration::from_secs(10);
/// The longest wait while the file of a proven domain lacks the company's new key.
const NEW_KEY_RETRY: Duration = Duration::from_secs(600);
/// For how many checks [`NEW_KEY_RETRY`] applies: about a day.
const NEW_KEY_RETRIES: u8 = 150;

/// The shortest interval between fetches of a file for its addresses, while the end of a grant is
/// undelivered.
const PRESSED_REREAD: Duration = Duration::from_secs(20);
/// The same at other times.
const REREAD: Duration = Duration::from_secs(60);

/// A domain, and the key that its file has to name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    /// The domain's name.
    pub domain: String,
    /// The domain's Ed25519 public key.
    pub key: [u8; 32],
}

impl Coded for Claim {}

/// Our own domain and its secret key.
#[derive(Debug, Serialize, Deserialize)]
struct Own {
    claim: Claim,
    seed: StoredKey,
}

impl Coded for Own {}

fn own(tx: &Tx<'_>) -> StoreResult<Option<Own>> {
    tx.get(&Key::meta("domain"))
}

/// All shards of a company have the same domain and key.
pub(crate) const SHARED: Sort = Sort {
    word: "domain",
    rank: 30,
    // There is one such item at most, and its id is empty.
    ids: |tx| Ok(own(tx)?.map(|_| String::new()).into_iter().collect()),
    read: |tx, _| Ok(own(tx)?.map(|own| own.encode())),
    adopt: |tx, _, bytes| {
        replace_own(tx, bytes.map(shared::decode).transpose()?);
        Ok(())
    },
};

/// Sets or removes our domain, and has the change announced to peers and shards.
fn replace_own(tx: &mut Tx<'_>, own: Option<Own>) {
    match own {
        Some(own) => tx.put(&Key::meta("domain"), &own),
        None => tx.delete(&Key::meta("domain")),
    }
    tx.note(Note::ProfileChanged);
    SHARED.changed(tx, "");
}

/// Signs with our domain's key, if we have one. The statement is made from the domain's name.
pub(crate) fn sign(
    tx: &Tx<'_>,
    signature_domain: &'static str,
    statement: impl FnOnce(&str) -> Vec<u8>,
) -> StoreResult<Option<(Claim, Vec<u8>)>> {
    let Some(Own { claim, seed }) = own(tx)? else {
        return Ok(None);
    };
    let signature = tx.sign(seed.bytes(), signature_domain, &statement(&claim.domain));
    Ok(Some((claim, signature.to_vec())))
}

/// Our proof for one side of a pairing. It never expires, since the company revokes it by removing
/// the key from its file.
pub(crate) fn proof(tx: &Tx<'_>, tag: &Hash, role: Role) -> StoreResult<Option<DomainProof>> {
    let Some(Own { claim, seed }) = own(tx)? else {
        return Ok(None);
    };

    let mut proof = DomainProof {
        domain: claim.domain,
        key: claim.key,
        until: Timestamp::NEVER,
        signature: Vec::new(),
    };
    let statement = proof.statement(tag, role);
    proof.signature = tx
        .sign(seed.bytes(), DomainProof::SIGNED_AS, &statement)
        .to_vec();
    Ok(Some(proof))
}

/// Our proof in a relationship, if we have a domain.
pub(crate) fn proof_for(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<DomainProof>> {
    proof(tx, &peer.tag, peer.side.role())
}

/// The key of the row with the claim that we last announced to this peer.
fn told_key(peer: RelationshipId) -> Key {
    Key::bucket_prefix(Table::Domains, 1).and(peer.as_bytes())
}

/// Whether our domain or its key changed since this peer got our profile.
pub(crate) fn is_untold(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    let current = own(tx)?.map(|own| own.claim);
    let announced: Option<Claim> = tx.get(&told_key(peer))?;
    Ok(current != announced)
}

/// Returns our proof for a profile that is appended in this step, and records it as announced.
pub(crate) fn tell(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<Option<DomainProof>> {
    if is_untold(tx, peer.id)? {
        match own(tx)? {
            Some(own) => tx.put(&told_key(peer.id), &own.claim),
            None => tx.delete(&told_key(peer.id)),
        }
    }
    proof_for(tx, peer)
}

/// The name of the company's own domain.
pub(crate) fn own_name(tx: &Tx<'_>) -> StoreResult<Option<String>> {
    Ok(own(tx)?.map(|own| own.claim.domain))
}

/// What a company does with its own domain. The output is its claim afterwards.
#[derive(Debug)]
pub enum Ours {
    /// Changes nothing.
    Show,
    /// Sets the domain, and keeps an existing key.
    Prove(String),
    /// Sets the domain with a new key, since every earlier backup holds the old one.
    ProveAnew(String),
    /// Drops the domain and its key.
    Remove,
}

impl Task for Ours {
    type Output = Option<Claim>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<Claim>> {
        match self {
            Self::Show => {}
            Self::Prove(name) => {
                let seed = own(tx)?.map(|own| own.seed);
                prove(tx, name, seed)?;
            }
            Self::ProveAnew(name) => prove(tx, name, None)?,
            Self::Remove => replace_own(tx, None),
        }
        Ok(own(tx)?.map(|own| own.claim))
    }
}

/// Sets our domain. Without a seed, its key is new.
fn prove(tx: &mut Tx<'_>, name: String, seed: Option<StoredKey>) -> StepResult<()> {
    if !about::is_companys(tx)? {
        return Err(Refusal::OnlyCompaniesProve {}.into());
    }
    let Some(domain) = read_domain(&name) else {
        return Err(Refusal::BadDomain { name }.into());
    };

    let seed = match seed {
        Some(seed) => seed,
        None => StoredKey::from_bytes(&SigningIdentity::random(tx.rng).to_bytes()),
    };
    let key = SigningIdentity::from_bytes(seed.bytes())
        .public()
        .to_bytes();
    let claim = Claim { domain, key };
    replace_own(tx, Some(Own { claim, seed }));
    Ok(())
}

/// What fetching a domain's file showed about a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Found {
    /// The file names the key.
    Named,
    /// The file does not name the key.
    NotNamed,
    /// The file could not be fetched.
    NoAnswer,
}

/// What we know about the claims of one peer.
#[derive(Debug, Default, Serialize, Deserialize)]
struct Checks {
    /// The claim that was checked last, and the result.
    last: Option<(Claim, Found)>,
    /// The claim that was confirmed last, and when.
    proven: Option<(Claim, Timestamp)>,
    /// When the peer proved a different domain than before.
    moved: Option<Timestamp>,
    /// Consecutive failed checks. A new claim does not reset the count, so a peer cannot make us
    /// contact host after host.
    failures: u8,
    /// When the next check is due.
    next: Timestamp,
    /// When the file was last fetched.
    fetched: Timestamp,
    /// The peer was not reached, and the file is to be read for its addresses.
    is_sought: bool,
    /// The addresses of the company's shards, as the file last listed them.
    shards: Shards,
    /// The domain has named a new key in place of a proven one, as a company does whose backup was
    /// stolen.
    has_replaced_key: bool,
}

impl Coded for Checks {}

impl Checks {
    fn all() -> Key {
        Key::bucket_prefix(Table::Domains, 0)
    }

    fn key(peer: RelationshipId) -> Key {
        Self::all().and(peer.as_bytes())
    }

    fn of(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Self::key(peer))?.unwrap_or_default())
    }

    /// The result of the last check, if that was of this claim.
    fn found(&self, claim: &Claim) -> Option<Found> {
        match &self.last {
            Some((checked, result)) if checked == claim => Some(*result),
            _ => None,
        }
    }

    /// Whether a claim names the proven domain with another key.
    fn is_new_key(&self, claim: &Claim) -> bool {
        self.proven
            .as_ref()
            .is_some_and(|(proven, _)| proven.domain == claim.domain && proven.key != claim.key)
    }

    /// Whether this very claim, with its key, is the one that was confirmed last.
    fn is_proven(&self, claim: &Claim) -> bool {
        self.proven
            .as_ref()
            .is_some_and(|(proven, _)| proven == claim)
    }

    /// Whether the file may still come to name the new key of a proven domain, so that checks stay
    /// frequent.
    fn awaits_new_key(&self, claim: &Claim) -> bool {
        self.is_new_key(claim) && self.failures < NEW_KEY_RETRIES
    }

    /// Records that the file named the claim's key, and schedules the next check in about a week.
    fn record_success(&mut self, tx: &mut Tx<'_>, claim: &Claim) {
        let now = tx.wall();
        let former = self.proven.replace((claim.clone(), now));
        if former.is_some_and(|(former, _)| former.domain != claim.domain) {
            self.moved = Some(now);
        }

        // The hour is random, so that the web host cannot use it to recognise who is checking.
        let jitter = Duration::from_secs(tx.rng.next_u64() % DAY.as_secs());
        self.failures = 0;
        self.next = now.after(6 * DAY + jitter);
    }

    /// Records a check that proved nothing, and schedules the next one with exponential backoff.
    fn record_failure(&mut self, claim: &Claim, now: Timestamp) {
        let longest = if self.awaits_new_key(claim) {
            NEW_KEY_RETRY
        } else {
            DAY
        };
        let backoff = RETRY * (1 << self.failures.min(16));
        self.next = now.after(backoff.min(longest));
        self.failures = self.failures.saturating_add(1);
    }
}

/// The domain that a peer claims, if it is a company and its proof has not expired.
fn claim_of(tx: &Tx<'_>, peer: &Relationship) -> Option<Claim> {
    let proof = peer.their_domain.as_ref()?;
    let is_valid = tx.wall() < proof.until && is_domain(&proof.domain);
    if !is_valid || peer.their_profile.kind != NodeKind::Vendor {
        return None;
    }

    Some(Claim {
        domain: proof.domain.clone(),
        key: proof.key,
    })
}

/// The domain that a peer has proven and still claims. A later denial does not count, since a web
/// site may be lost with the same disk as the peer's home.
pub(crate) fn proven(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<String>> {
    let Some(claim) = claim_of(tx, peer) else {
        return Ok(None);
    };
    Ok(Checks::of(tx, peer.id)?
        .proven
        .map(|(proven, _)| proven.domain)
        .filter(|domain| *domain == claim.domain))
}

/// Whether the peer's domain has ever named a new key in place of a proven one.
pub(crate) fn has_replaced_key(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    Ok(Checks::of(tx, peer)?.has_replaced_key)
}

/// Plans a check if the peer's profile holds a claim that has not had one.
pub(crate) fn plan_check(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let Some(claim) = claim_of(tx, peer) else {
        return Ok(());
    };

    let mut checks = Checks::of(tx, peer.id)?;
    if checks.found(&claim).is_some() {
        return Ok(());
    }

    if checks.failures == 0 {
        checks.next = tx.wall();
    } else if checks.awaits_new_key(&claim) {
        // The failures may be those of the old key, which the file dropped before the company
        // could notify us.
        checks.next = checks.next.min(checks.fetched.after(RETRY));
    }
    tx.put(&Checks::key(peer.id), &checks);
    watch_event::of_case(tx, peer, "domain_named", claim.domain);
    Ok(())
}

/// Schedules a fetch of a proven domain's file after a failed dial, since it may list the peer's
/// new address. Fetches slow down to once a day. `undelivered_end` is the time of the newest end
/// that the peer has not received.
pub(crate) fn unreached(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    undelivered_end: Option<Timestamp>,
) -> StoreResult<()> {
    let Some(claim) = claim_of(tx, peer) else {
        return Ok(());
    };

    let mut checks = Checks::of(tx, peer.id)?;
    let now = tx.wall();
    if checks.is_sought || !checks.is_proven(&claim) {
        return Ok(());
    }

    let last_seen = log::theirs(tx, peer)?.last_seen.unwrap_or(peer.since);
    let wait = match undelivered_end {
        Some(ended_at) => (now.since(ended_at) / 60).max(PRESSED_REREAD),
        None => (now.since(last_seen) / 4).max(REREAD),
    };

    // A clock that went back must not delay this.
    if checks.fetched > now || now.since(checks.fetched) >= wait.min(DAY) {
        checks.is_sought = true;
        tx.put(&Checks::key(peer.id), &checks);
        watch_event::of_case(tx, peer, "peer_unreached", claim.domain);
    }
    Ok(())
}

/// The shards that the file of a peer's domain listed when it was last read.
pub(crate) fn shards(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Shards> {
    Ok(Checks::of(tx, peer)?.shards)
}

/// Drops the rows of a relationship that is erased.
pub(crate) fn erase(tx: &mut Tx<'_>, peer: RelationshipId) {
    tx.delete(&Checks::key(peer));
    tx.delete(&told_key(peer));
}

/// The status of a peer's domain, or `None` if it claims none and never proved one.
pub fn standing(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Standing>> {
    let claim = claim_of(tx, peer);
    let checks = Checks::of(tx, peer.id)?;
    let result = claim.as_ref().and_then(|claim| checks.found(claim));
    let was_named = matches!(checks.last, Some((_, Found::Named)));
    let is_new_key = claim.as_ref().is_some_and(|claim| checks.is_new_key(claim));
    let state = match (&checks.proven, result) {
        (Some(_), None) if is_new_key && was_named => State::Checking,
        (None, None) => State::Checking,
        (None, Some(Found::NotNamed)) => State::Denied,
        (None, Some(_)) => State::Unchecked,
        (Some((_, at)), Some(Found::Named)) if tx.wall().since(*at) < 8 * DAY => State::Proven,
        (Some(_), Some(Found::Named | Found::NoAnswer)) => State::Stale,
        (Some(_), Some(Found::NotNamed) | None) => State::Gone,
    };
    let (proven, checked) = checks.proven.unzip();

    let Some(Claim { domain, key }) = proven.or(claim) else {
        return Ok(None);
    };
    Ok(Some(Standing {
        domain,
        key,
        state,
        checked,
        moved: checks.moved,
    }))
}

/// One claim to check.
#[derive(Clone, Debug)]
pub struct Check {
    /// The peer that makes the claim.
    pub peer: RelationshipId,
    /// What it claims.
    pub claim: Claim,
    /// How long it is until the check is due.
    pub wait: Duration,
}

/// The check that is due first, or that of the peer with this name.
#[derive(Debug)]
pub struct Due(pub Option<String>);

impl Task for Due {
    type Output = Option<Check>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<Check>> {
        if let Some(name) = self.0 {
            let peer = Relationship::named(tx, &name)?;
            return Ok(check_for(tx, &peer, Duration::ZERO));
        }

        let mut rows = tx.scan_all::<Checks>(&Checks::all())?;
        rows.sort_by_key(|(_, checks)| (!checks.is_sought, checks.next));
        for (key, checks) in rows {
            let peer = Relationship::load(tx, RelationshipId::from_bytes(key.last_id()))?;
            // For a closed relationship, the file is fetched only to find a company that has not
            // received the closing.
            if peer.state == PeerState::Closed && !checks.is_sought {
                continue;
            }

            let wait = if checks.is_sought {
                Duration::ZERO
            } else {
                checks.next.since(tx.wall())
            };
            if let Some(check) = check_for(tx, &peer, wait) {
                return Ok(Some(check));
            }
        }
        Ok(None)
    }
}

/// The check of a peer's current claim, if it has one.
fn check_for(tx: &Tx<'_>, peer: &Relationship, wait: Duration) -> Option<Check> {
    let claim = claim_of(tx, peer)?;
    Some(Check {
        peer: peer.id,
        claim,
        wait,
    })
}

/// The multiaddrs and boxes in a domain's file, as it has them.
#[derive(Clone, Debug, Default)]
pub struct Listed {
    /// The multiaddrs of the company as a whole.
    pub addresses: Vec<String>,
    /// Those of each shard, by its number. If there are any, `addresses` is only for readers that
    /// know no shards.
    pub shards: Vec<Vec<String>>,
    /// The boxes of the company's counter. Only the first [`MARKETS_MAX`] count.
    pub counter: Vec<BoxAddress>,
}

/// Stores the result of a check with the addresses that the file lists, and plans the next one.
#[derive(Debug)]
pub struct Checked(pub Check, pub Found, pub Listed);

/// The first [`ADDRESSES_MAX`] of a file's addresses that can be dialled, in canonical form.
#[must_use]
pub fn usable(listed: &[String]) -> Vec<String> {
    listed
        .iter()
        .filter_map(|address| dial_address(address))
        .map(|address| multiaddr(&address))
        .filter(|address| address.len() <= ADDRESS_MAX_BYTES)
        .take(ADDRESSES_MAX)
        .collect()
}

/// Stores the addresses and counter boxes that the file lists for the peer, and has it dialled if
/// an address is new.
fn note_addresses(tx: &mut Tx<'_>, peer: &mut Relationship, shards: &mut Shards, file: &Listed) {
    let all_shards: Vec<Vec<String>> = file
        .shards
        .iter()
        .take(usize::from(u8::MAX) + 1)
        .map(|shard| usable(shard))
        .collect();
    let shards_changed = all_shards != shards.all;
    let peer_shard = shards.learn(all_shards, &usable(&peer.their_profile.addresses));
    let must_search_shards = shards_changed && shards.are_listed() && peer_shard.is_empty();

    let listed = if shards.are_listed() {
        peer_shard
    } else {
        usable(&file.addresses)
    };
    let has_new_address = listed
        .iter()
        .any(|address| !peer.addresses().contains(address));
    if must_search_shards || has_new_address {
        tx.touch(peer.id);
    }
    if peer.whereabouts.listed != listed {
        peer.whereabouts.listed = listed;
        peer.save(tx);
    }

    let counter = &file.counter[..file.counter.len().min(MARKETS_MAX)];
    if peer.listed_counter != counter {
        peer.listed_counter = counter.to_vec();
        peer.save(tx);
        tx.note(Note::Recall(peer.id));
    }
}

impl Task for Checked {
    type Output = ();

    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Self(Check { peer, claim, .. }, mut result, listed) = self;
        let Some(mut peer) = Relationship::find(tx, peer)? else {
            return Ok(());
        };

        let mut checks = Checks::of(tx, peer.id)?;
        let now = tx.wall();
        let previous = checks.found(&claim);
        checks.fetched = now;
        let was_for_addresses = std::mem::take(&mut checks.is_sought);
        if was_for_addresses && result == Found::NoAnswer && now < checks.next {
            // Our own network may be down, which says nothing about the domain.
            tx.put(&Checks::key(peer.id), &checks);
            return Ok(());
        }

        let is_current = claim_of(tx, &peer).as_ref() == Some(&claim);
        if result != Found::NoAnswer {
            let listed = if result == Found::Named && is_current {
                listed
            } else {
                Listed::default()
            };
            note_addresses(tx, &mut peer, &mut checks.shards, &listed);
        }

        // No answer neither lifts a denial nor transfers an earlier proof to another claim.
        let keeps_denial = match previous {
            Some(previous) => previous == Found::NotNamed,
            None => checks.proven.is_some(),
        };
        if result == Found::NoAnswer && keeps_denial {
            result = Found::NotNamed;
        }

        if result == Found::Named {
            checks.has_replaced_key |= checks.is_new_key(&claim);
            checks.record_success(tx, &claim);
        } else {
            checks.record_failure(&claim, now);
        }

        if let Some((proven, _)) = checks.proven.as_ref()
            && result == Found::NotNamed
            && previous != Some(result)
        {
            watch_event::of_case(tx, &peer, "domain_gone", &proven.domain);
        }

        checks.last = Some((claim, result));
        tx.put(&Checks::key(peer.id), &checks);
        // The peer may have changed its claim while the file was fetched.
        Ok(plan_check(tx, &peer)?)
    }
}

/// Lists the open relationships whose domain proof is gone, each with the peer's name and status.
#[derive(Debug)]
pub struct Lost;

impl Task for Lost {
    type Output = Vec<(String, Standing)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut lost = Vec::new();
        for key in tx.keys(&Checks::all())? {
            let peer = Relationship::load(tx, RelationshipId::from_bytes(key.last_id()))?;
            if let Some(status) = standing(tx, &peer)?
                && status.state == State::Gone
                && peer.state != PeerState::Closed
            {
                lost.push((peer.petname, status));
            }
        }
        Ok(lost)
    }
}
