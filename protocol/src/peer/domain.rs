//! Proof of a company's domain: its key signs the domain in each relationship, and a file on the
//! domain lists the key.
//!
//! Every backup holds that key. So a file that names card keys vouches only for a relationship
//! that has proven one of them.
//!
//! The engine keeps the company's key, and the results of checking each peer's claim. The daemon
//! fetches the file. It asks [`NextCheck`] what to fetch, and reports with [`RecordCheck`].

use std::time::Duration;

use allod_crypto::{Role, SigningIdentity};
use serde::{Deserialize, Serialize};

pub use crate::step::answer::{DomainState as State, DomainView as Standing};
use crate::{
    model::{
        address::{is_domain, parse_domain, parse_multiaddr, to_multiaddr},
        backoff::Backoff,
        codec::Coded,
        id::RelationshipId,
        limits::{ADDRESS_MAX_BYTES, ADDRESSES_MAX, RELAYS_MAX},
        refusal::Refusal,
        relay::MailboxAddress,
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{
        card_key, fallback_addresses::PeerShards, log, quiet_start::QuietStart,
        relationship::Relationship, subject, watch_event,
    },
    step::{
        command::{EventKind, NodeKind, PeerState},
        secret::StoredKey,
        shard,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{Note, StepResult, Tx},
    },
    wire::{
        extras::{DomainProof, Extras},
        header::Hash,
    },
};

const DAY: Duration = Duration::from_secs(86_400);
/// The wait after the first check that proves nothing. It doubles each time, up to a day.
const FIRST_RETRY: Duration = Duration::from_secs(10);
/// The longest wait while the file of a proven domain lacks the company's new key.
const NEW_KEY_RETRY: Duration = Duration::from_secs(600);
/// For how many checks [`NEW_KEY_RETRY`] applies: about a day.
const NEW_KEY_RETRIES: u8 = 150;

/// The shortest interval between fetches of a file for its addresses, while the end of a grant is
/// undelivered.
const URGENT_REFETCH_INTERVAL: Duration = Duration::from_secs(20);
/// The same at other times.
const REFETCH_INTERVAL: Duration = Duration::from_secs(60);

/// A domain, and the key that its file has to name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DomainClaim {
    /// The domain's name.
    pub domain: String,
    /// The domain's Ed25519 public key.
    pub key: [u8; 32],
}

impl Coded for DomainClaim {}

/// Our own domain and its secret key.
#[derive(Debug, Serialize, Deserialize)]
struct OwnDomain {
    claim: DomainClaim,
    seed: StoredKey,
}

impl Coded for OwnDomain {}

fn load_own_domain(tx: &Tx<'_>) -> StoreResult<Option<OwnDomain>> {
    tx.get(&Key::meta("domain"))
}

/// Sets or removes our domain, and has the change announced to peers.
fn replace_own(tx: &mut Tx<'_>, own: Option<OwnDomain>) {
    match own {
        Some(own) => tx.put(&Key::meta("domain"), &own),
        None => tx.delete(&Key::meta("domain")),
    }
    tx.note(Note::ProfileChanged);
}

/// Signs a statement with our domain's key. `statement` builds the bytes from the domain's name,
/// and `signature_domain` is the label that separates this kind of signature from others. Returns
/// our claim and the signature, or `None` if we have no domain.
pub(crate) fn sign(
    tx: &Tx<'_>,
    signature_domain: &'static str,
    statement: impl FnOnce(&str) -> Vec<u8>,
) -> StoreResult<Option<(DomainClaim, Vec<u8>)>> {
    let Some(OwnDomain { claim, seed }) = load_own_domain(tx)? else {
        return Ok(None);
    };
    let signature = tx.sign(seed.bytes(), signature_domain, &statement(&claim.domain));
    Ok(Some((claim, signature.to_vec())))
}

/// Signs the proof that our domain belongs to the side `role` of the pairing with the handshake
/// hash `tag`. `None` if we have no domain. The proof never expires, since the company revokes it
/// by removing the key from its file.
pub(crate) fn sign_proof(tx: &Tx<'_>, tag: &Hash, role: Role) -> StoreResult<Option<DomainProof>> {
    let Some(OwnDomain { claim, seed }) = load_own_domain(tx)? else {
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
        .sign(seed.bytes(), DomainProof::SIGNATURE_DOMAIN, &statement)
        .to_vec();
    Ok(Some(proof))
}

/// The extras by which our profile in a pairing proves our domain, if we have one: its key, and
/// the card key without which its file vouches for nobody.
pub(crate) fn prove_while_pairing(tx: &mut Tx<'_>, tag: &Hash, role: Role) -> StoreResult<Extras> {
    let Some(proof) = sign_proof(tx, tag, role)? else {
        return Ok(Extras::default());
    };
    Ok(Extras::default()
        .with(&proof)
        .with(&card_key::prove(tx, tag, role)?))
}

/// Our proof in a relationship, if we have a domain.
pub(crate) fn proof_for(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<DomainProof>> {
    sign_proof(tx, &peer.tag, peer.side.role())
}

/// The key of the row with the claim that we last announced to this peer.
fn announced_claim_key(peer: RelationshipId) -> Key {
    // The second byte of a key in this table names the type of row, and 1 is for announced claims.
    Key::bucket_prefix(Table::Domains, 1).join(peer.as_bytes())
}

/// Whether our domain or its key changed since this peer got our profile.
pub(crate) fn needs_announcing(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    let current = load_own_domain(tx)?.map(|own| own.claim);
    let announced: Option<DomainClaim> = tx.get(&announced_claim_key(peer))?;
    Ok(current != announced)
}

/// Returns our proof for a profile that is appended in this step, and records it as announced.
pub(crate) fn announce(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<Option<DomainProof>> {
    if needs_announcing(tx, peer.id)? {
        match load_own_domain(tx)? {
            Some(own) => tx.put(&announced_claim_key(peer.id), &own.claim),
            None => tx.delete(&announced_claim_key(peer.id)),
        }
    }
    proof_for(tx, peer)
}

/// The name of the company's own domain.
pub(crate) fn own_name(tx: &Tx<'_>) -> StoreResult<Option<String>> {
    Ok(load_own_domain(tx)?.map(|own| own.claim.domain))
}

/// What a company does with its own domain. The output is its claim afterwards.
#[derive(Debug)]
pub enum ManageDomain {
    /// Changes nothing.
    Show,
    /// Sets the domain, and keeps an existing key.
    Prove(String),
    /// Sets the domain with a new key, since every earlier backup holds the old one.
    ProveWithNewKey(String),
    /// Drops the domain and its key.
    Remove,
}

impl Task for ManageDomain {
    type Output = Option<DomainClaim>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<DomainClaim>> {
        if !matches!(self, Self::Show) {
            shard::require_first(tx)?;
        }

        match self {
            Self::Show => {}
            Self::Prove(name) => {
                let seed = load_own_domain(tx)?.map(|own| own.seed);
                set_own_domain(tx, name, seed)?;
            }
            Self::ProveWithNewKey(name) => set_own_domain(tx, name, None)?,
            Self::Remove => replace_own(tx, None),
        }
        Ok(load_own_domain(tx)?.map(|own| own.claim))
    }
}

/// Sets our domain. Without a seed, its key is new.
fn set_own_domain(tx: &mut Tx<'_>, name: String, seed: Option<StoredKey>) -> StepResult<()> {
    if !subject::is_company(tx)? {
        return Err(Refusal::OnlyCompaniesProve {}.into());
    }
    let Some(domain) = parse_domain(&name) else {
        return Err(Refusal::BadDomain { name }.into());
    };

    let seed = match seed {
        Some(seed) => seed,
        None => StoredKey::from_bytes(&SigningIdentity::random(tx.rng).to_bytes()),
    };
    let key = SigningIdentity::from_bytes(seed.bytes())
        .public()
        .to_bytes();
    let claim = DomainClaim { domain, key };
    replace_own(tx, Some(OwnDomain { claim, seed }));
    Ok(())
}

/// What fetching a domain's file showed about a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CheckResult {
    /// The file names the key.
    Named,
    /// The file does not name the key.
    NotNamed,
    /// The file could not be fetched.
    NoAnswer,
}

/// The results of checking one peer's claims to a domain. The row is written when the peer first
/// claims one, and deleted when the relationship is erased.
#[derive(Debug, Default, Serialize, Deserialize)]
struct DomainChecks {
    /// The claim that was checked last, and the result. A new card key discards any result but a
    /// denial.
    last: Option<(DomainClaim, CheckResult)>,
    /// The claim that was confirmed last, and when.
    proven: Option<(DomainClaim, Timestamp)>,
    /// When the peer proved a different domain than before.
    moved: Option<Timestamp>,
    /// Consecutive failed checks. A new claim does not reset the count, so a peer cannot make us
    /// contact host after host.
    failures: u8,
    /// When the next check is due. It is [`Timestamp::NEVER`] while the checks are paused.
    next_check_at: Timestamp,
    /// When the file was last fetched.
    fetched_at: Timestamp,
    /// The file is to be read out of turn, usually for the addresses of a peer that was not reached.
    needs_addresses: bool,
    /// The addresses of the company's shards, as the file last listed them.
    shards: PeerShards,
}

impl Coded for DomainChecks {}

impl DomainChecks {
    /// The key prefix of these rows. The 0 sets them apart from the other types of row in their
    /// table.
    fn prefix() -> Key {
        Key::bucket_prefix(Table::Domains, 0)
    }

    fn key(peer: RelationshipId) -> Key {
        Self::prefix().join(peer.as_bytes())
    }

    fn load_or_default(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Self::key(peer))?.unwrap_or_default())
    }

    /// The result of the last check, if that was of this claim.
    fn result_for(&self, claim: &DomainClaim) -> Option<CheckResult> {
        match &self.last {
            Some((checked, result)) if checked == claim => Some(*result),
            _ => None,
        }
    }

    fn is_paused(&self) -> bool {
        self.next_check_at == Timestamp::NEVER
    }

    /// Whether a claim names the proven domain with another key.
    fn is_new_key(&self, claim: &DomainClaim) -> bool {
        self.proven
            .as_ref()
            .is_some_and(|(proven, _)| proven.domain == claim.domain && proven.key != claim.key)
    }

    /// Whether this very claim, with its key, is the one that was confirmed last.
    fn is_proven(&self, claim: &DomainClaim) -> bool {
        self.proven
            .as_ref()
            .is_some_and(|(proven, _)| proven == claim)
    }

    /// Whether the file may still come to name the new key of a proven domain, so that checks stay
    /// frequent.
    fn awaits_new_key(&self, claim: &DomainClaim) -> bool {
        self.is_new_key(claim) && self.failures < NEW_KEY_RETRIES
    }

    /// Like [`Self::awaits_new_key`], for a file that lacks only the card key.
    fn awaits_card_key(&self, claim: &DomainClaim) -> bool {
        self.is_proven(claim) && self.failures < NEW_KEY_RETRIES
    }

    /// Records that the file named the claim's key, and schedules the next check in about a week.
    fn record_success(&mut self, tx: &mut Tx<'_>, claim: &DomainClaim) {
        let now = tx.wall();
        let former = self.proven.replace((claim.clone(), now));
        if former.is_some_and(|(former, _)| former.domain != claim.domain) {
            self.moved = Some(now);
        }

        // The hour is random, so that the web host cannot use it to recognise who is checking.
        let jitter = Duration::from_secs(tx.rng.next_u64() % DAY.as_secs());
        self.failures = 0;
        if !self.is_paused() {
            self.next_check_at = now.after(6 * DAY + jitter);
        }
    }

    /// Records a check that proved nothing, and schedules the next one with exponential backoff,
    /// after `longest` at most.
    fn record_failure(&mut self, longest: Duration, now: Timestamp) {
        let backoff = Backoff::new(FIRST_RETRY, longest);
        self.next_check_at = now.after(backoff.wait(self.failures.into()));
        self.failures = self.failures.saturating_add(1);
    }
}

/// Whether a proof names a domain that can be checked, and has not expired.
pub(crate) fn is_claim_valid(proof: &DomainProof, now: Timestamp) -> bool {
    now < proof.until && is_domain(&proof.domain)
}

/// The domain that a peer claims, if it is a company and its proof has not expired.
fn current_claim(tx: &Tx<'_>, peer: &Relationship) -> Option<DomainClaim> {
    let proof = peer.their_domain.as_ref()?;
    if !is_claim_valid(proof, tx.wall()) || peer.their_profile.kind != NodeKind::Company {
        return None;
    }

    Some(DomainClaim {
        domain: proof.domain.clone(),
        key: proof.key,
    })
}

/// The domain that a peer has proven and still claims. It is returned even if the domain's file has
/// since stopped naming the key, since a web site may be lost with the same disk as the peer's
/// home.
pub(crate) fn proven_domain(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<String>> {
    let Some(claim) = current_claim(tx, peer) else {
        return Ok(None);
    };
    Ok(DomainChecks::load_or_default(tx, peer.id)?
        .proven
        .map(|(proven, _)| proven.domain)
        .filter(|domain| *domain == claim.domain))
}

/// Schedules a fetch of the domain's file, if the peer's profile claims a domain and key that have
/// not been checked yet.
pub(crate) fn schedule_check(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let Some(claim) = current_claim(tx, peer) else {
        return Ok(());
    };

    let mut checks = DomainChecks::load_or_default(tx, peer.id)?;
    if checks.result_for(&claim).is_some() {
        return Ok(());
    }

    if checks.failures == 0 {
        checks.next_check_at = tx.wall();
    } else if checks.awaits_new_key(&claim) {
        // The failures may be those of the old key, which the file dropped before the company
        // could notify us.
        checks.next_check_at = checks
            .next_check_at
            .min(checks.fetched_at.after(FIRST_RETRY));
    }
    tx.put(&DomainChecks::key(peer.id), &checks);
    watch_event::emit_for_case(tx, peer, EventKind::DomainNamed, claim.domain);
    Ok(())
}

/// Stops the weekly check of a confirmed domain, by which its web host would see that she is there.
/// A new claim, a new card key and a failed dial still fetch the file.
pub(crate) fn pause_checks(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let mut checks = DomainChecks::load_or_default(tx, peer.id)?;
    let result = current_claim(tx, peer).and_then(|claim| checks.result_for(&claim));
    if result == Some(CheckResult::Named) && !checks.is_paused() {
        checks.next_check_at = Timestamp::NEVER;
        tx.put(&DomainChecks::key(peer.id), &checks);
    }
    Ok(())
}

/// Has the file of a domain whose checks are paused fetched once, unless that was done in the last
/// six days. She is about to read what that company has written.
pub(crate) fn check_once(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let mut checks = DomainChecks::load_or_default(tx, peer.id)?;
    if checks.is_paused()
        && tx.wall().since(checks.fetched_at) >= 6 * DAY
        && let Some(claim) = current_claim(tx, peer)
    {
        checks.needs_addresses = true;
        tx.put(&DomainChecks::key(peer.id), &checks);
        watch_event::emit_for_case(tx, peer, EventKind::DomainNamed, claim.domain);
    }
    Ok(())
}

/// Undoes [`pause_checks`]. The check is due at once if one was left out.
pub(crate) fn resume_checks(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let mut checks = DomainChecks::load_or_default(tx, peer.id)?;
    if checks.is_paused()
        && let Some((claim, confirmed_at)) = &checks.proven
    {
        checks.next_check_at = confirmed_at.after(6 * DAY);
        watch_event::emit_for_case(tx, peer, EventKind::DomainNamed, &claim.domain);
        tx.put(&DomainChecks::key(peer.id), &checks);
    }
    Ok(())
}

/// Stores the card key that a company's newest profile proves. If it is new, the file is fetched
/// again at once, since the last check says nothing about it.
pub(crate) fn learn_card_key(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    extras: &Extras,
) -> StoreResult<()> {
    let former = card_key::proven_key(tx, peer.id)?;
    card_key::learn(tx, peer, extras)?;
    if card_key::proven_key(tx, peer.id)? == former {
        return Ok(());
    }

    let Some(claim) = current_claim(tx, peer) else {
        return Ok(());
    };
    let mut checks = DomainChecks::load_or_default(tx, peer.id)?;
    let Some(result) = checks.result_for(&claim) else {
        return Ok(());
    };

    if result != CheckResult::NotNamed {
        checks.last = None;
    }
    // A peer can draw key after key, and must not make us fetch without end.
    if checks.failures < NEW_KEY_RETRIES {
        checks.next_check_at = tx.wall();
    }
    tx.put(&DomainChecks::key(peer.id), &checks);
    watch_event::emit_for_case(tx, peer, EventKind::DomainNamed, claim.domain);
    Ok(())
}

/// What a file that names the peer's domain key says about the peer, given the card keys that it
/// lists. An older inviter proves none while it pairs, and is neither confirmed nor denied.
fn judge_card_key(
    tx: &Tx<'_>,
    peer: RelationshipId,
    listed: &[[u8; 32]],
) -> StoreResult<CheckResult> {
    if listed.is_empty() {
        return Ok(CheckResult::Named);
    }
    Ok(match card_key::proven_key(tx, peer)? {
        Some(key) if listed.contains(&key) => CheckResult::Named,
        Some(_) => CheckResult::NotNamed,
        None => CheckResult::NoAnswer,
    })
}

/// Schedules a fetch of a proven domain's file after a failed dial, since it may list the peer's
/// new address. Fetches slow down to once a day. `undelivered_end` is the time of the newest
/// revocation or removal that the peer has not received, and makes them more frequent.
pub(crate) fn schedule_address_fetch(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    undelivered_end: Option<Timestamp>,
) -> StoreResult<()> {
    let Some(claim) = current_claim(tx, peer) else {
        return Ok(());
    };

    let mut checks = DomainChecks::load_or_default(tx, peer.id)?;
    let now = tx.wall();
    if checks.needs_addresses || !checks.is_proven(&claim) {
        return Ok(());
    }

    let last_seen = log::load_peer(tx, peer)?.last_seen.unwrap_or(peer.since);
    // The interval is a fraction of the time that the problem has lasted.
    let wait = match undelivered_end {
        Some(ended_at) => (now.since(ended_at) / 60).max(URGENT_REFETCH_INTERVAL),
        None => (now.since(last_seen) / 4).max(REFETCH_INTERVAL),
    };

    // A clock that went back must not delay this.
    if checks.fetched_at > now || now.since(checks.fetched_at) >= wait.min(DAY) {
        checks.needs_addresses = true;
        tx.put(&DomainChecks::key(peer.id), &checks);
        watch_event::emit_for_case(tx, peer, EventKind::PeerUnreached, claim.domain);
    }
    Ok(())
}

/// The shards that the file of a peer's domain listed when it was last read.
pub(crate) fn load_shards(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<PeerShards> {
    Ok(DomainChecks::load_or_default(tx, peer)?.shards)
}

/// Drops the rows of a relationship that is erased.
pub(crate) fn erase(tx: &mut Tx<'_>, peer: RelationshipId) {
    tx.delete(&DomainChecks::key(peer));
    tx.delete(&announced_claim_key(peer));
}

/// The status of a peer's domain, or `None` if it claims none and never proved one.
pub fn status(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Standing>> {
    let claim = current_claim(tx, peer);
    let checks = DomainChecks::load_or_default(tx, peer.id)?;
    let result = claim.as_ref().and_then(|claim| checks.result_for(claim));
    let was_named = matches!(checks.last, Some((_, CheckResult::Named)));
    let is_new_key = claim.as_ref().is_some_and(|claim| checks.is_new_key(claim));
    let has_new_card_key =
        checks.last.is_none() && claim.as_ref().is_some_and(|claim| checks.is_proven(claim));
    // A proof is checked again within seven days, so one that is eight days old is stale, unless the
    // checks are paused.
    let state = match (&checks.proven, result) {
        (Some(_), None) if (is_new_key && was_named) || has_new_card_key => State::Checking,
        (None, None) => State::Checking,
        (None, Some(CheckResult::NotNamed)) => State::Denied,
        (None, Some(_)) => State::Unchecked,
        (Some((_, at)), Some(CheckResult::Named))
            if checks.is_paused() || tx.wall().since(*at) < 8 * DAY =>
        {
            State::Proven
        }
        (Some(_), Some(CheckResult::Named | CheckResult::NoAnswer)) => State::Stale,
        (Some(_), Some(CheckResult::NotNamed) | None) => State::Gone,
    };
    let (proven, checked) = checks.proven.unzip();

    let Some(DomainClaim { domain, key }) = proven.or(claim) else {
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
pub struct DomainCheck {
    /// The peer that makes the claim.
    pub peer: RelationshipId,
    /// What it claims.
    pub claim: DomainClaim,
    /// How long it is until the check is due.
    pub wait: Duration,
}

/// The check that is due first, or that of the peer with this name.
#[derive(Debug)]
pub struct NextCheck(pub Option<String>);

impl Task for NextCheck {
    type Output = Option<DomainCheck>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<DomainCheck>> {
        if let Some(name) = self.0 {
            let peer = Relationship::resolve(tx, &name)?;
            return Ok(check_for(tx, &peer, Duration::ZERO));
        }

        let mut rows = tx.scan_all::<DomainChecks>(&DomainChecks::prefix())?;
        rows.compact_sort_by_key(|(_, checks)| (!checks.needs_addresses, checks.next_check_at));
        for (key, checks) in rows {
            let peer = Relationship::load(tx, RelationshipId::from_bytes(key.last_id()))?;
            // For a closed relationship, the file is fetched only to find a company that has not
            // received the closing.
            if peer.state == PeerState::Closed && !checks.needs_addresses {
                continue;
            }
            // A company sees who fetches its file.
            if QuietStart::covers(tx, peer.id)? {
                continue;
            }

            let wait = if checks.needs_addresses {
                Duration::ZERO
            } else {
                checks.next_check_at.since(tx.wall())
            };
            if let Some(check) = check_for(tx, &peer, wait) {
                return Ok(Some(check));
            }
        }
        Ok(None)
    }
}

/// The check of a peer's current claim, if it has one.
fn check_for(tx: &Tx<'_>, peer: &Relationship, wait: Duration) -> Option<DomainCheck> {
    let claim = current_claim(tx, peer)?;
    Some(DomainCheck {
        peer: peer.id,
        claim,
        wait,
    })
}

/// The multiaddrs, mailboxes and card keys in a domain's file, as it has them.
#[derive(Clone, Debug, Default)]
pub struct ListedAddresses {
    /// The multiaddrs of the company as a whole.
    pub addresses: Vec<String>,
    /// Those of each shard, by its number. If there are any, `addresses` is only for readers that
    /// know no shards.
    pub shards: Vec<Vec<String>>,
    /// The mailboxes of the company's counter. Only the first [`RELAYS_MAX`] count.
    pub counter: Vec<MailboxAddress>,
    /// The card keys of the company's nodes. The file of an older company has none.
    pub card_keys: Vec<[u8; 32]>,
}

/// Stores the result of a check with the addresses that the file lists, and plans the next one.
#[derive(Debug)]
pub struct RecordCheck(pub DomainCheck, pub CheckResult, pub ListedAddresses);

/// The first [`ADDRESSES_MAX`] of a file's addresses that can be dialled, in canonical form.
#[must_use]
pub fn usable_addresses(listed: &[String]) -> Vec<String> {
    listed
        .iter()
        .filter_map(|address| parse_multiaddr(address))
        .map(|address| to_multiaddr(&address))
        .filter(|address| address.len() <= ADDRESS_MAX_BYTES)
        .take(ADDRESSES_MAX)
        .collect()
}

/// Stores the addresses and counter mailboxes that a domain's file lists for the peer. If the file
/// lists shards, only the addresses of the peer's own shard count. The peer is dialled if an
/// address is new, or if the shards have changed and its own is unknown.
fn store_listed_addresses(
    tx: &mut Tx<'_>,
    peer: &mut Relationship,
    shards: &mut PeerShards,
    file: &ListedAddresses,
) {
    let all_shards: Vec<Vec<String>> = file
        .shards
        .iter()
        .take(usize::from(u8::MAX) + 1)
        .map(|shard| usable_addresses(shard))
        .collect();
    let shards_changed = all_shards != shards.all;
    let peer_shard = shards.update(all_shards, &usable_addresses(&peer.their_profile.addresses));
    let must_search_shards = shards_changed && shards.are_listed() && peer_shard.is_empty();

    let listed = if shards.are_listed() {
        peer_shard
    } else {
        usable_addresses(&file.addresses)
    };
    let has_new_address = listed
        .iter()
        .any(|address| !peer.addresses().contains(address));
    if must_search_shards || has_new_address {
        tx.note_has_news(peer.id);
    }
    if peer.fallback_addresses.from_domain != listed {
        peer.fallback_addresses.from_domain = listed;
        peer.save(tx);
    }

    let counter = &file.counter[..file.counter.len().min(RELAYS_MAX)];
    if peer.listed_counter != counter {
        peer.listed_counter = counter.to_vec();
        peer.save(tx);
        tx.note(Note::RecallChanged(peer.id));
    }
}

impl Task for RecordCheck {
    type Output = ();

    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        tx.mark_routine();
        let Self(DomainCheck { peer, claim, .. }, mut result, listed) = self;
        let Some(mut peer) = Relationship::find(tx, peer)? else {
            return Ok(());
        };

        let mut checks = DomainChecks::load_or_default(tx, peer.id)?;
        let now = tx.wall();
        let previous = checks.result_for(&claim);
        checks.fetched_at = now;
        let was_for_addresses = std::mem::take(&mut checks.needs_addresses);
        if was_for_addresses && result == CheckResult::NoAnswer && now < checks.next_check_at {
            // Our own network may be down, which says nothing about the domain.
            tx.put(&DomainChecks::key(peer.id), &checks);
            return Ok(());
        }

        let is_current = current_claim(tx, &peer).as_ref() == Some(&claim);
        let names_domain_key = result == CheckResult::Named;
        if result != CheckResult::NoAnswer {
            // The card key does not count here, since a restored company proves its new one only
            // once we have found it.
            let nothing = ListedAddresses::default();
            let listed = if names_domain_key && is_current {
                &listed
            } else {
                &nothing
            };
            store_listed_addresses(tx, &mut peer, &mut checks.shards, listed);
        }

        // A failed fetch counts as `NotNamed` if the last check of this claim said so, or if the
        // claim is new and another one was proven before.
        let keeps_denial = match previous {
            Some(previous) => previous == CheckResult::NotNamed,
            None => checks.proven.is_some(),
        };
        if names_domain_key {
            result = judge_card_key(tx, peer.id, &listed.card_keys)?;
        } else if result == CheckResult::NoAnswer && keeps_denial {
            result = CheckResult::NotNamed;
        }

        let awaits_card_key = names_domain_key && checks.awaits_card_key(&claim);
        if result == CheckResult::Named {
            checks.record_success(tx, &claim);
        } else if awaits_card_key || checks.awaits_new_key(&claim) {
            checks.record_failure(NEW_KEY_RETRY, now);
        } else {
            checks.record_failure(DAY, now);
        }

        if let Some((proven, _)) = checks.proven.as_ref()
            && result == CheckResult::NotNamed
            && previous != Some(result)
        {
            watch_event::emit_for_case(tx, &peer, EventKind::DomainGone, &proven.domain);
        }

        checks.last = Some((claim, result));
        tx.put(&DomainChecks::key(peer.id), &checks);
        // The peer may have changed its claim while the file was fetched.
        Ok(schedule_check(tx, &peer)?)
    }
}

/// Lists the open relationships whose domain proof is gone, each with the peer's name and status.
#[derive(Debug)]
pub struct ListLostDomains;

impl Task for ListLostDomains {
    type Output = Vec<(String, Standing)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut lost = Vec::new();
        for key in tx.scan_keys(&DomainChecks::prefix())? {
            let peer = Relationship::load(tx, RelationshipId::from_bytes(key.last_id()))?;
            if let Some(status) = status(tx, &peer)?
                && status.state == State::Gone
                && peer.state != PeerState::Closed
            {
                lost.push((peer.petname, status));
            }
        }
        Ok(lost)
    }
}
