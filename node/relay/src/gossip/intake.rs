//! Validates the notices that one linked relay sends, and stores the valid ones.
//!
//! A notice is accepted if its signature verifies, its origin's own `GET /v1/relay` names that key,
//! its content is valid, and its seller's domain names the seller's key. The linked relay is
//! trusted for none of these.

use std::{
    collections::{HashMap, HashSet},
    sync::{Arc, Mutex},
};

use allod_crypto::sha256;
use allod_platform::locked;
use allod_protocol::model::{
    codec::{Coded, DecodeError},
    relay::{NamedBy, RelayAccess, RelayUrl},
};
use futures::future::join_all;
use libp2p::PeerId;
use tokio::time::timeout;

use super::swarm::peer_id_from_key;
use crate::{
    context::{Context, DomainKeyLookups},
    limits::{KEYS_MAX, LINK_CHECK_WAIT, LINK_CHECKS_A_DAY},
    lookups::{Lookup, Lookups},
    notice::{BoardEntry, Notice},
    refusal::{Refusal, RequestResult},
};

/// The hashes of notices that are stored, which spares checking each again for every link that
/// brings it.
#[derive(Default)]
pub(super) struct SeenNotices(Mutex<HashSet<[u8; 32]>>);

impl SeenNotices {
    pub(super) fn clear(&self) {
        locked(&self.0).clear();
    }

    /// Remembers a notice's hash. A full set is emptied first, which only costs repeated checks.
    fn insert(&self, hash: [u8; 32]) {
        let mut seen = locked(&self.0);
        if seen.len() >= KEYS_MAX {
            seen.clear();
        }
        seen.insert(hash);
    }
}

/// What became of one notice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    Stored,
    /// It was stored before.
    Known,
    /// It has ended, is banned, is for a board that we don't carry, or has a newer format. An
    /// honest relay may send such a notice.
    Dropped,
    Invalid,
    /// It may become valid later. `is_all` is set if that applies to every notice of this origin,
    /// so that reading on is useless.
    Deferred {
        origin: RelayUrl,
        is_all: bool,
    },
}

/// A notice whose signature and content are valid.
struct CheckedNotice {
    /// Its position in its batch.
    index: usize,
    notice: Notice,
    entry: BoardEntry,
}

/// Validates the notices of one link. Each link has its own fetches, so that one can't use up
/// another's.
pub(super) struct Intake {
    context: Arc<Context>,
    via: RelayUrl,
    seen: Arc<SeenNotices>,
    proofs: DomainKeyLookups,
    origin_lookups: Lookups<RelayUrl, ()>,
}

impl Intake {
    pub(super) fn new(context: Arc<Context>, via: RelayUrl, seen: Arc<SeenNotices>) -> Self {
        Self {
            context,
            via,
            seen,
            proofs: DomainKeyLookups::new(LINK_CHECKS_A_DAY),
            origin_lookups: Lookups::new(LINK_CHECKS_A_DAY),
        }
    }

    /// Returns a verdict for each encoded notice, once the valid ones are durable.
    pub(super) async fn ingest(&self, batch: &[&[u8]]) -> RequestResult<Vec<Verdict>> {
        let hashes: Vec<[u8; 32]> = batch.iter().map(|bytes| sha256(&[bytes])).collect();
        let mut verdicts = vec![Verdict::Known; batch.len()];

        let mut checked = Vec::new();
        for (index, bytes) in batch.iter().enumerate() {
            if locked(&self.seen.0).contains(&hashes[index]) {
                continue;
            }
            match self.decode_and_check(bytes) {
                Ok((notice, entry)) => checked.push(CheckedNotice {
                    index,
                    notice,
                    entry,
                }),
                Err(verdict) => verdicts[index] = verdict,
            }
        }

        let authentic = self.retain_authentic(checked, &mut verdicts).await?;
        // A notice whose seller is not verified yet is stored in a second attempt.
        let unproven = self.store_notices(authentic, &mut verdicts).await?;
        self.verify_sellers(&unproven).await;
        self.store_notices(unproven, &mut verdicts).await?;

        for (hash, verdict) in hashes.iter().zip(&verdicts) {
            if matches!(verdict, Verdict::Stored | Verdict::Known) {
                self.seen.insert(*hash);
            }
        }
        Ok(verdicts)
    }

    /// Asks the sellers' domains about their keys, and waits a moment for the answers.
    async fn verify_sellers(&self, notices: &[CheckedNotice]) {
        let fetches: Vec<_> = notices
            .iter()
            .filter_map(|checked| checked.entry.seller.as_ref())
            .filter_map(|claim| self.context.verify_claim(&self.proofs, claim, ()).ok())
            .collect();
        if !fetches.is_empty() {
            // The task continues after the wait, so that a slow site's proof is there for the next
            // try.
            let _ = timeout(LINK_CHECK_WAIT, tokio::spawn(join_all(fetches))).await;
        }
    }

    /// Decodes a notice, and checks its signature, its content, and that this relay carries it.
    fn decode_and_check(&self, bytes: &[u8]) -> Result<(Notice, BoardEntry), Verdict> {
        let notice = Notice::decode(bytes).map_err(|error| match error {
            DecodeError::Newer(_) => Verdict::Dropped,
            _ => Verdict::Invalid,
        })?;
        let entry = notice.verify().ok_or(Verdict::Invalid)?;
        let config = &self.context.config;

        // Only we know what was posted here, so a notice in our name is dropped.
        let is_wanted =
            notice.statement.origin != config.url && config.carried.includes(&entry.board);
        if is_wanted {
            Ok((notice, entry))
        } else {
            Err(Verdict::Dropped)
        }
    }

    /// Returns the notices that are signed with their origins' keys, and sets the verdicts of the
    /// others.
    async fn retain_authentic(
        &self,
        mut notices: Vec<CheckedNotice>,
        verdicts: &mut [Verdict],
    ) -> RequestResult<Vec<CheckedNotice>> {
        let signer_of = |checked: &CheckedNotice| {
            let statement = &checked.notice.statement;
            (statement.origin.clone(), statement.key)
        };
        let signers: HashSet<_> = notices.iter().map(signer_of).collect();
        let lookups = signers
            .iter()
            .map(|(origin, key)| self.check_origin_key(origin, key));
        let outcomes = join_all(lookups).await;

        let mut rejected = HashMap::new();
        for (signer, outcome) in signers.iter().zip(outcomes) {
            if let Some(verdict) = outcome? {
                rejected.insert(signer.clone(), verdict);
            }
        }

        notices.retain(|checked| match rejected.get(&signer_of(checked)) {
            Some(verdict) => {
                verdicts[checked.index] = verdict.clone();
                false
            }
            None => true,
        });
        Ok(notices)
    }

    /// Checks that `key` is the signing key of the relay `origin`, and asks that relay if its
    /// stored key differs or is stale. Returns `None` if it is, and otherwise the verdict on all
    /// notices that it signed for that origin.
    async fn check_origin_key(
        &self,
        origin: &RelayUrl,
        key: &[u8; 32],
    ) -> RequestResult<Option<Verdict>> {
        let load_origin = || {
            let origin = origin.clone();
            self.context
                .store
                .read(move |ledger| ledger.load_origin(&origin))
        };
        let key = peer_id_from_key(key).map(PeerId::to_bytes);
        let mut known = match load_origin().await {
            Err(Refusal::Banned) => return Ok(Some(Verdict::Dropped)),
            known => known?,
        };

        let is_other_key = known.key != key;
        if is_other_key || !known.is_fresh {
            let named_by = if known.is_linked {
                NamedBy::Us { proxy: None }
            } else {
                NamedBy::Others
            };
            let lookup = self.start_key_lookup(origin, named_by);
            // A key that is merely stale stays good while it is refreshed.
            if is_other_key && let Ok(lookup) = lookup {
                let _ = timeout(LINK_CHECK_WAIT, lookup).await;
                known = load_origin().await?;
            }
        }

        if known.key.is_some() && known.key == key {
            return Ok(None);
        }
        // Another key is no proof of a lie, since a relay that lost its disk has a new one.
        Ok(Some(Verdict::Deferred {
            origin: origin.clone(),
            is_all: known.key.is_none(),
        }))
    }

    /// Starts to ask an origin for its key, or joins a recent lookup.
    fn start_key_lookup(&self, origin: &RelayUrl, named_by: NamedBy) -> RequestResult<Lookup<()>> {
        let context = Arc::clone(&self.context);
        let via = self.via.clone();
        let access = RelayAccess {
            url: origin.clone(),
            named_by,
        };
        let fetch = async move {
            fetch_origin_key(&context, access, via).await;
        };

        let now = self.context.outside.now();
        self.origin_lookups
            .start((origin.clone(), origin.host()), (), now, fetch)
    }

    /// Stores the notices, and writes each one's verdict at its index in `verdicts`. Returns the
    /// notices that were refused only because their seller's domain has not confirmed its key yet.
    async fn store_notices(
        &self,
        batch: Vec<CheckedNotice>,
        verdicts: &mut [Verdict],
    ) -> RequestResult<Vec<CheckedNotice>> {
        if batch.is_empty() {
            return Ok(batch);
        }

        let via = self.via.clone();
        let storing = self.context.store.write(move |ledger| {
            let mut outcomes = Vec::new();
            for checked in batch {
                let outcome = ledger.with_savepoint(|ledger| {
                    ledger.store_notice(&checked.notice, &checked.entry, Some(&via))
                });
                outcomes.push((outcome, checked));
            }
            Ok(outcomes)
        });

        let mut unproven = Vec::new();
        for (outcome, checked) in storing.await? {
            verdicts[checked.index] = match &outcome {
                Ok(true) => Verdict::Stored,
                Ok(false) => Verdict::Known,
                Err(Refusal::Ended | Refusal::Banned) => Verdict::Dropped,
                Err(refusal) => Verdict::Deferred {
                    origin: checked.notice.statement.origin.clone(),
                    is_all: *refusal == Refusal::FULL,
                },
            };
            if matches!(outcome, Err(Refusal::Unproven(_))) {
                unproven.push(checked);
            }
        }
        Ok(unproven)
    }
}

/// Asks a relay's `GET /v1/relay` for its key, and stores that key as learned through the link
/// `via`. Returns the key as a peer id, and the relay's gossip address. `None` if the relay does
/// not answer under this URL or does not gossip, or if the key can't be stored.
pub(super) async fn fetch_origin_key(
    context: &Context,
    access: RelayAccess,
    via: RelayUrl,
) -> Option<(PeerId, String)> {
    let url = access.url.clone();
    let about = context.outside.fetch_about(access).await?;
    if about.url != url.as_str() {
        return None;
    }
    let gossip = about.gossip?;
    let peer: PeerId = gossip.key.parse().ok()?;

    let saving = context
        .store
        .write(move |ledger| ledger.store_origin_key(&url, &via, &peer.to_bytes()));
    saving.await.ok()?;
    Some((peer, gossip.address))
}
