//! Ends grants by recalls: signed revocations that arrive where a log cannot
//! (`docs/protocol/recalls.md` §15.4).
//!
//! The lender lists each revocation in [`Recalls`] until the holder has confirmed it, and the
//! engine sends what is listed over every available route. The holder accepts a recall from any
//! copy of the lender's home, in any state.

use std::time::Duration;

use allod_crypto::CryptoRng;
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{GrantId, LogId, RelationshipId},
        time::Timestamp,
    },
    peer::{case::Case, incarnation, log, postings, relationship::Relationship},
    sharing::{grant::Grant, grant_history, holding, sweeps},
    step::{
        command::{Delivery, Direction, Mode, PurgeState},
        store::StoreResult,
        table::Key,
        tx::{Note, Tx},
    },
    wire::{
        body::Revoked,
        header::Hash,
        recall::{Recall, RecallOutcome, RecallReceipt, RecalledGrant},
        sweep::Sweep,
    },
};

/// The revocations that one peer has not confirmed. The row is created with the first, and deleted
/// when there are none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Recalls {
    /// The slot of their post. It is random and in no backup, so no other copy of this home can
    /// replace the post.
    pub(crate) slot: [u8; 16],
    /// Counts the revocations that were added.
    version: u64,
    /// Oldest first.
    grants: Vec<OpenRevocation>,
    sweep: Option<OpenSweep>,
    pub(crate) changed_at: Timestamp,
    stored: Option<StoredPost>,
    /// No relay took the last post.
    pub(crate) is_refused: bool,
}

impl Coded for Recalls {}

/// A revoked grant whose purge is unconfirmed. `version` is that of the row when the revocation was
/// added.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct OpenRevocation {
    grant: GrantId,
    version: u64,
    /// Whether a receipt has confirmed that the grant has ended at the holder.
    is_delivered: bool,
}

/// A revocation of all grants that is unconfirmed. `version` is that of the row when it was added.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct OpenSweep {
    sweep: Sweep,
    version: u64,
    /// The first entry that we wrote after it. A holder that acknowledges this entry holds no grant
    /// that we don't know.
    next_entry: (LogId, u64),
}

/// The last post that a relay stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredPost {
    /// It has all revocations up to this version.
    pub(crate) version: u64,
    /// Distinguishes it from a post with other content or to other mailboxes.
    pub(crate) digest: Hash,
    pub(crate) at: Timestamp,
}

impl Recalls {
    pub(crate) fn load_or_default(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Key::recalls(peer))?.unwrap_or_default())
    }

    /// Applies `change` to a peer's row of unconfirmed revocations if it has one, and writes the
    /// row if that made a difference.
    pub(crate) fn update(
        tx: &mut Tx<'_>,
        peer: RelationshipId,
        change: impl FnOnce(&mut Self),
    ) -> StoreResult<()> {
        let Some(before) = tx.get::<Self>(&Key::recalls(peer))? else {
            return Ok(());
        };
        let mut row = before.clone();
        change(&mut row);
        if row != before {
            tx.put(&Key::recalls(peer), &row);
        }
        Ok(())
    }

    /// Adds a revoked grant to those that recalls carry to its holder. A gift needs no recall,
    /// since only its giver's log can change it.
    pub(crate) fn add_revocation(tx: &mut Tx<'_>, grant: &Grant) -> StoreResult<()> {
        if grant.mode == Mode::Give {
            return Ok(());
        }

        Self::add(tx, grant.relationship, |row| {
            row.grants.retain(|open| open.grant != grant.id);
            row.grants.push(OpenRevocation {
                grant: grant.id,
                version: row.version,
                is_delivered: false,
            });
        })
    }

    /// Creates a sweep, which revokes all grants to a peer, and adds it to what recalls carry. Call
    /// it before the known grants are revoked one by one.
    pub(crate) fn add_sweep(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
        let sweep = sweeps::create(tx, peer.id)?;
        let own_log = log::load_own(tx, peer)?;
        Self::add(tx, peer.id, |row| {
            row.sweep = Some(OpenSweep {
                sweep,
                version: row.version,
                next_entry: (own_log.log, own_log.next_sequence),
            });
        })
    }

    /// Adds an item under a new version, creating the row if necessary, and notes that a recall
    /// must be sent.
    fn add(
        tx: &mut Tx<'_>,
        peer: RelationshipId,
        insert: impl FnOnce(&mut Self),
    ) -> StoreResult<()> {
        let mut row = Self::load_or_default(tx, peer)?;
        if row.version == 0 {
            row.slot = tx.random_bytes();
        }

        row.version += 1;
        row.changed_at = tx.wall();
        insert(&mut row);
        tx.put(&Key::recalls(peer), &row);
        tx.note(Note::RecallChanged(peer));
        Ok(())
    }

    /// The number of revocations and sweeps that were added to this row. It is 0 if the peer has no
    /// row.
    pub(crate) fn version(&self) -> u64 {
        self.version
    }

    /// Draws a new slot for the recall's post at a relay, so that this copy of our home does not
    /// replace the post of another copy.
    pub(crate) fn change_slot(&mut self, rng: &mut dyn CryptoRng) {
        rng.fill_bytes(&mut self.slot);
        self.forget_post();
    }

    /// Like [`Self::change_slot`], for a peer's stored row, if it has one.
    pub(crate) fn change_stored_slot(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
        if let Some(mut row) = tx.get::<Self>(&Key::recalls(peer))? {
            row.change_slot(tx.rng);
            tx.put(&Key::recalls(peer), &row);
        }
        Ok(())
    }

    /// Forgets that a relay has stored the recall, so that it is posted again.
    pub(crate) fn forget_post(&mut self) {
        self.stored = None;
    }

    /// Records a relay's answer to a post. `None` means that no relay stored it.
    pub(crate) fn record_post_result(&mut self, stored: Option<StoredPost>) {
        self.is_refused = stored.is_none();
        self.stored = stored.or(self.stored);
    }

    /// How long to wait before posting the recall with this digest to a relay. It is zero unless a
    /// relay has already stored the same post, which is repeated at growing intervals.
    pub(crate) fn post_due_in(&self, digest: Hash, now: Timestamp) -> Duration {
        match self.stored {
            Some(stored) if stored.digest == digest && stored.at <= now => {
                postings::repeat_wait(stored.at.since(self.changed_at))
                    .saturating_sub(now.since(stored.at))
            }
            _ => Duration::ZERO,
        }
    }

    /// Returns the delivery status of a grant's revocation by recall. `None` if the grant is not
    /// listed.
    pub(crate) fn revocation_delivery(&self, grant: GrantId) -> Option<Delivery> {
        let open = self.grants.iter().find(|open| open.grant == grant)?;
        Some(if open.is_delivered {
            Delivery::Delivered
        } else {
            self.version_delivery(open.version)
        })
    }

    /// Returns the delivery status of our unconfirmed sweep, and when it was made. `None` if there
    /// is none.
    pub(crate) fn sweep_delivery(
        &self,
        tx: &Tx<'_>,
        peer: &Relationship,
    ) -> StoreResult<Option<(Delivery, Timestamp)>> {
        let open = self.open_sweep(tx, peer)?;
        Ok(open.map(|open| (self.version_delivery(open.version), open.sweep.at)))
    }

    /// Returns `Relayed` if a relay stores a post with the revocation of this version, and
    /// otherwise `Queued`.
    fn version_delivery(&self, version: u64) -> Delivery {
        if self.stored.is_some_and(|stored| version <= stored.version) {
            Delivery::Relayed
        } else {
            Delivery::Queued
        }
    }

    /// Returns our sweep if it still has to be sent. It need not be once the peer has acknowledged
    /// a later entry of our log, unless we suspect that the peer is a thief with a backup.
    fn open_sweep(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<&OpenSweep>> {
        let Some(open) = &self.sweep else {
            return Ok(None);
        };
        let is_needless =
            !peer.is_contested() && log::load_own(tx, peer)?.is_acknowledged(open.next_entry);
        Ok(if is_needless { None } else { Some(open) })
    }

    /// The listed revocations that are still unconfirmed, each with its version.
    fn unconfirmed_revocations(
        &self,
        tx: &Tx<'_>,
        peer: &Relationship,
    ) -> StoreResult<Vec<(RecalledGrant, u64)>> {
        // A grant that the holder does not know is given up only when no confirmation can follow. A
        // peer that may be a thief proves nothing about the real holder. And a holder that has
        // dropped a grant confirms it again when our log reaches it, so our log must be
        // acknowledged, unless the holder has switched to another copy of our home.
        let has_answered = !peer.is_contested()
            && (peer.is_superseded() || !log::load_own(tx, peer)?.has_unacknowledged());

        let mut open = Vec::new();
        for listed in &self.grants {
            let Some(grant) = Grant::find(tx, peer.id, listed.grant)? else {
                continue;
            };
            if grant.is_purge_lost() && has_answered {
                continue;
            }
            if let Some(recalled) = unconfirmed_revocation(&grant) {
                open.push((recalled, listed.version));
            }
        }
        Ok(open)
    }
}

/// The revoked selectors of a grant whose purge is not confirmed. `None` if there are none.
fn unconfirmed_revocation(grant: &Grant) -> Option<RecalledGrant> {
    let mut selectors = Vec::new();
    let mut newest = None;
    for (index, lent) in (0..).zip(&grant.selectors) {
        if lent.revoked_at.is_some() && !lent.purged {
            selectors.push(index);
            newest = newest.max(lent.revoked_at);
        }
    }

    Some(RecalledGrant {
        at: newest?,
        revoked: Revoked {
            grant: grant.id,
            selectors,
        },
    })
}

/// Whether a peer has yet to confirm a revocation.
pub(crate) fn has_unconfirmed(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    let row = Recalls::load_or_default(tx, peer.id)?;
    Ok(row.open_sweep(tx, peer)?.is_some() || !row.unconfirmed_revocations(tx, peer)?.is_empty())
}

/// Whether the peer may hold grants of ours that this copy of our home does not know. That is so if
/// the peer has met another copy, or if we were restored and have not synced with it since.
pub(crate) fn may_lack_grants(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    Ok(peer.is_superseded() || peer.is_contested_by_peer() || incarnation::awaits_peer(tx, peer)?)
}

/// A signed recall that is ready to be sent.
pub(crate) struct OutgoingRecall {
    pub(crate) recall: Recall,
    /// It has all revocations up to this version.
    pub(crate) version: u64,
}

/// Builds and signs the recall of all revocations that a peer has not confirmed, and removes the
/// confirmed ones from its row. `None` if nothing is left to send.
pub(crate) fn prepare_outgoing(
    tx: &mut Tx<'_>,
    peer: &Relationship,
) -> StoreResult<Option<OutgoingRecall>> {
    let row = Recalls::load_or_default(tx, peer.id)?;
    if row.version == 0 {
        return Ok(None);
    }

    let sweep = row.open_sweep(tx, peer)?.cloned();
    let (revocations, versions): (Vec<RecalledGrant>, Vec<u64>) =
        row.unconfirmed_revocations(tx, peer)?.into_iter().unzip();
    if revocations.is_empty() && sweep.is_none() {
        tx.delete(&Key::recalls(peer.id));
        return Ok(None);
    }

    Recalls::update(tx, peer.id, |row| {
        row.grants
            .retain(|listed| versions.binary_search(&listed.version).is_ok());
        row.sweep.clone_from(&sweep);
    })?;

    let binding = peer.recall_binding(Direction::Given);
    let sign = |bytes: &[u8]| peer.sign(tx, Recall::SIGNATURE_DOMAIN, bytes);
    let recall = Recall::new(revocations, sweep.map(|open| open.sweep), &binding, sign);
    // A recall holds only the oldest revocations that fit.
    let first_left_out = versions.get(recall.loans.len());
    Ok(Some(OutgoingRecall {
        recall,
        version: first_left_out.map_or(row.version, |version| version - 1),
    }))
}

/// Applies the holder's verified receipt for the recall `sent`: it records which revocations have
/// arrived and which are purged. Returns whether that changed anything.
pub(crate) fn record_receipt(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    sent: &OutgoingRecall,
    receipt: &RecallReceipt,
) -> StoreResult<bool> {
    let written_before = tx.write_totals();
    let mut ended = Vec::new();
    for (recalled, outcome) in sent.recall.loans.iter().zip(&receipt.outcomes) {
        let Some(mut grant) =
            Grant::find_with_direction(tx, peer.id, recalled.revoked.grant, Direction::Given)?
        else {
            continue;
        };

        let selectors = &recalled.revoked.selectors;
        let is_unpurged = |index: &u16| !grant.selectors[usize::from(*index)].purged;
        match outcome {
            RecallOutcome::Ended => ended.push(grant.id),
            RecallOutcome::Purged if selectors.iter().any(is_unpurged) => {
                grant.mark_purged(tx, selectors);
                grant_history::emit_purge(tx, peer, &grant, selectors, tx.wall());
            }
            // The holder accepts nothing more from our log, so it will never learn of this grant
            // from us.
            RecallOutcome::Unknown if peer.is_superseded() && !grant.is_purge_lost() => {
                grant.lost.extend(grant.awaiting_purge());
                grant.save(tx);
            }
            RecallOutcome::Purged | RecallOutcome::Unknown => {}
        }
    }

    Recalls::update(tx, peer.id, |row| {
        for listed in &mut row.grants {
            listed.is_delivered |= listed.version <= sent.version && ended.contains(&listed.grant);
        }
        row.sweep
            .take_if(|open| Some(open.sweep) == sent.recall.sweep);
    })?;
    if let Some(sweep) = sent.recall.sweep
        && may_lack_grants(tx, peer)?
    {
        let own_log = log::load_own(tx, peer)?;
        sweeps::note_receipt(tx, peer.id, own_log.log, sweep)?;
    }
    Ok(tx.write_totals() != written_before)
}

/// Applies a lender's verified recall by ending the selectors that it names. A sweep in it ends all
/// grants from that lender except gifts. Repeating a recall changes nothing.
///
/// Returns one outcome for each grant that the recall names, for our receipt.
pub(crate) fn apply(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    recall: &Recall,
) -> StoreResult<Vec<RecallOutcome>> {
    // `mark_spent` returns `true` only for a sweep that we have not seen before.
    if let Some(sweep) = recall.sweep
        && sweeps::mark_spent(tx, peer.id, &[sweep])?
    {
        sweeps::note_applied(tx, peer.id, sweep)?;
        let at = sweep.at.min(tx.wall());
        for mut grant in Grant::load_open_with(tx, peer.id)? {
            if grant.direction == Direction::Held && grant.mode != Mode::Give {
                let indexes = grant.live_indexes();
                holding::end_selectors(tx, peer, &mut grant, &indexes, at)?;
            }
        }
    }

    let mut outcomes = Vec::new();
    for recalled in &recall.loans {
        let Some(mut grant) =
            Grant::find_with_direction(tx, peer.id, recalled.revoked.grant, Direction::Held)?
        else {
            outcomes.push(RecallOutcome::Unknown);
            continue;
        };

        let mut indexes = grant.live_indexes();
        indexes.retain(|index| recalled.revoked.selectors.contains(index));
        let at = recalled.at.min(tx.wall());
        holding::end_selectors(tx, peer, &mut grant, &indexes, at)?;
        outcomes.push(if grant.purge == PurgeState::Confirmed {
            RecallOutcome::Purged
        } else {
            RecallOutcome::Ended
        });
    }
    Ok(outcomes)
}
