//! Checks what one linked market brings, and stores what holds.
//!
//! A notice counts if its signature verifies, its origin's own `GET /v1/market` names that key, its
//! content is valid, and its seller's domain names the seller's key. The linked market's word
//! counts for none of these.

use std::{
    collections::{HashMap, HashSet},
    sync::{Arc, Mutex},
};

use allod_core::market::json::About;
use allod_crypto::sha256;
use allod_platform::locked;
use allod_protocol::model::{
    codec::{Coded, DecodeError},
    market::{MarketAccess, MarketUrl, NamedBy},
};
use futures::future::join_all;
use libp2p::PeerId;
use tokio::time::timeout;

use super::swarm::peer_of;
use crate::{
    context::{Context, Proofs},
    limits::{KEYS_MAX, LINK_CHECK_WAIT, LINK_CHECKS_A_DAY},
    lookups::Lookups,
    notice::{Entry, Notice},
    refusal::{Answer, Refusal},
};

/// The hashes of notices that are stored, which spares checking each again for every link that
/// brings it.
#[derive(Default)]
pub(super) struct Seen(Mutex<HashSet<[u8; 32]>>);

impl Seen {
    pub(super) fn forget(&self) {
        locked(&self.0).clear();
    }

    fn add(&self, hash: [u8; 32]) {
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
    /// It is over, banned, not carried here, or of a later version. An honest market may send such.
    Dropped,
    Invalid,
    /// It may hold later. `is_all` if that goes for everything of this origin, so that reading on
    /// is useless.
    PutOff {
        origin: MarketUrl,
        is_all: bool,
    },
}

/// A notice whose signature and content hold, with its place in its batch.
type Checked = (usize, Notice, Entry);

/// Each link has its own fetches, so that one can't use up another's.
pub(super) struct Intake {
    context: Arc<Context>,
    via: MarketUrl,
    seen: Arc<Seen>,
    proofs: Proofs,
    keys: Lookups<MarketUrl, ()>,
}

impl Intake {
    pub(super) fn new(context: Arc<Context>, via: MarketUrl, seen: Arc<Seen>) -> Self {
        Self {
            context,
            via,
            seen,
            proofs: Proofs::new(LINK_CHECKS_A_DAY),
            keys: Lookups::new(LINK_CHECKS_A_DAY),
        }
    }

    /// Returns a verdict for each, once those that hold are durable.
    pub(super) async fn take(&self, batch: &[&[u8]]) -> Answer<Vec<Verdict>> {
        let hashes: Vec<[u8; 32]> = batch.iter().map(|bytes| sha256(&[bytes])).collect();
        let mut verdicts = vec![Verdict::Known; batch.len()];
        let mut checked = Vec::new();
        for (index, bytes) in batch.iter().enumerate() {
            if !locked(&self.seen.0).contains(&hashes[index]) {
                match self.check(bytes) {
                    Ok((notice, entry)) => checked.push((index, notice, entry)),
                    Err(verdict) => verdicts[index] = verdict,
                }
            }
        }

        let vouched = self.of_their_origins(checked, &mut verdicts).await?;
        let unproven = self.store(vouched, &mut verdicts).await?;
        let claims = unproven
            .iter()
            .filter_map(|(.., entry)| entry.seller.as_ref());
        let fetches: Vec<_> = claims
            .filter_map(|claim| self.context.prove(&self.proofs, claim, ()).ok())
            .collect();
        if !fetches.is_empty() {
            // The task goes on after the wait, so that a slow site's yes is there for the next try.
            let _ = timeout(LINK_CHECK_WAIT, tokio::spawn(join_all(fetches))).await;
        }

        self.store(unproven, &mut verdicts).await?;
        let stored = hashes
            .iter()
            .zip(&verdicts)
            .filter(|(_, verdict)| matches!(verdict, Verdict::Stored | Verdict::Known));
        stored.for_each(|(hash, _)| self.seen.add(*hash));
        Ok(verdicts)
    }

    fn check(&self, bytes: &[u8]) -> Result<(Notice, Entry), Verdict> {
        let notice = Notice::decode(bytes).map_err(|error| match error {
            DecodeError::Newer(_) => Verdict::Dropped,
            _ => Verdict::Invalid,
        })?;
        let entry = notice.checked().ok_or(Verdict::Invalid)?;
        let config = &self.context.config;

        // Nobody can tell us what was posted here.
        let is_wanted = notice.statement.origin != config.url && config.carried.has(&entry.board);
        if is_wanted {
            Ok((notice, entry))
        } else {
            Err(Verdict::Dropped)
        }
    }

    /// Keeps the notices whose keys are those of their origins.
    async fn of_their_origins(
        &self,
        mut checked: Vec<Checked>,
        verdicts: &mut [Verdict],
    ) -> Answer<Vec<Checked>> {
        let named: HashSet<_> = checked
            .iter()
            .map(|(_, it, _)| (&it.statement.origin, &it.statement.key))
            .collect();
        let judged = join_all(named.into_iter().map(|(origin, key)| async move {
            Ok(((origin.clone(), *key), self.doubt(origin, key).await?))
        }));
        let doubts: HashMap<_, _> = judged.await.into_iter().collect::<Answer<_>>()?;
        checked.retain(|(index, notice, _)| {
            let doubt = doubts
                .get(&(notice.statement.origin.clone(), notice.statement.key))
                .cloned()
                .flatten();
            doubt.map(|verdict| verdicts[*index] = verdict).is_none()
        });
        Ok(checked)
    }

    /// The verdict on the notices of this origin and key, unless that is the origin's key.
    async fn doubt(&self, origin: &MarketUrl, key: &[u8; 32]) -> Answer<Option<Verdict>> {
        let look = || {
            let origin = origin.clone();
            self.context
                .store
                .look(move |ledger| ledger.origin(&origin))
        };
        let key = peer_of(key).map(PeerId::to_bytes);
        let mut known = match look().await {
            Err(Refusal::Banned) => return Ok(Some(Verdict::Dropped)),
            known => known?,
        };

        if known.key != key || !known.is_fresh {
            let named_by = if known.is_linked {
                NamedBy::Us { proxy: None }
            } else {
                NamedBy::Others
            };
            let context = Arc::clone(&self.context);
            let via = self.via.clone();
            let access = MarketAccess {
                url: origin.clone(),
                named_by,
            };
            let fetch = async move {
                introduce(&context, access, via).await;
            };

            let fetch = self.keys.start(
                (origin.clone(), origin.host()),
                (),
                self.context.outside.now(),
                fetch,
            );
            if let (Ok(fetch), true) = (fetch, known.key != key) {
                let _ = timeout(LINK_CHECK_WAIT, fetch).await;
                known = look().await?;
            }
        }

        // Another key is no proof of a lie, since a market that lost its disk has a new one.
        let is_all = known.key.is_none();
        Ok((is_all || known.key != key).then(|| Verdict::PutOff {
            origin: origin.clone(),
            is_all,
        }))
    }

    /// Returns those that lack only their seller's proof.
    async fn store(&self, batch: Vec<Checked>, verdicts: &mut [Verdict]) -> Answer<Vec<Checked>> {
        if batch.is_empty() {
            return Ok(batch);
        }

        let via = self.via.clone();
        let outcomes = self.context.store.change(move |ledger| {
            let take = |it: Checked| {
                (
                    ledger.attempt(|ledger| ledger.take(&it.1, &it.2, Some(&via))),
                    it,
                )
            };
            Ok(batch.into_iter().map(take).collect::<Vec<_>>())
        });
        let mut unproven = Vec::new();

        for (outcome, checked) in outcomes.await? {
            verdicts[checked.0] = match &outcome {
                Ok(true) => Verdict::Stored,
                Ok(false) => Verdict::Known,
                Err(Refusal::Over | Refusal::Banned) => Verdict::Dropped,
                Err(why) => Verdict::PutOff {
                    origin: checked.1.statement.origin.clone(),
                    is_all: *why == Refusal::FULL,
                },
            };
            if matches!(outcome, Err(Refusal::Unproven(_))) {
                unproven.push(checked);
            }
        }
        Ok(unproven)
    }
}

/// Asks a market for its key, and notes it. Returns the key, and the address at which the market
/// listens.
pub(super) async fn introduce(
    context: &Context,
    access: MarketAccess,
    via: MarketUrl,
) -> Option<(PeerId, String)> {
    let url = access.url.clone();
    let About { gossip, .. } = context
        .outside
        .about(access)
        .await
        .filter(|about| about.url == url.as_str())?;
    let (peer, address) =
        gossip.and_then(|gossip| Some((gossip.key.parse::<PeerId>().ok()?, gossip.address)))?;
    context
        .store
        .change(move |ledger| ledger.note_origin(&url, &via, &peer.to_bytes()))
        .await
        .ok()?;
    Some((peer, address))
}
