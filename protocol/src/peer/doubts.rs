//! Stored doubts about the identity of either side of a relationship, and how they are shown.
//!
//! Whoever has a backup and its recovery phrase can claim to be its owner. The rules that limit the
//! harm are in `operations/restore/claim.rs`.

use serde::{Deserialize, Serialize};

use crate::{
    model::{id::LogId, limits::FORMER_KEYS_KEPT, time::Timestamp},
    step::answer::DoubtView,
    wire::doubt::{Doubt, Objection},
};

/// Part of a relationship's row. It is empty unless somebody restored a backup.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Doubts {
    /// The peer was restored. While this is set it gets no values, and its entries wait. It is
    /// cleared at this time, or by our person.
    pub paused_until: Option<Timestamp>,
    /// When a second node last claimed to be the peer while the first was connected.
    pub(crate) rival_at: Option<Timestamp>,
    pub(crate) waiting: Option<WaitingOffer>,
    /// What the peer last wrote about us, and when it arrived.
    pub(crate) theirs: Option<(Doubt, Timestamp)>,
    /// Why the peer does not accept our offer.
    pub(crate) objection: Option<Objection>,
}

/// An offer that needs our person's approval.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct WaitingOffer {
    pub(crate) log: LogId,
    /// The backup was made at this time or later.
    pub(crate) backup_at: Timestamp,
    pub(crate) last_offered: Timestamp,
    pub(crate) is_accepted: bool,
}

impl Doubts {
    /// The offer that our person has yet to approve, unless it has not been repeated for a long
    /// time.
    pub(crate) fn offer_awaiting_approval(&self, now: Timestamp) -> Option<WaitingOffer> {
        self.waiting
            .filter(|offer| !offer.is_accepted && now.since(offer.last_offered) < FORMER_KEYS_KEPT)
    }

    /// The doubts to show, apart from a freeze.
    pub fn shown(&self, now: Timestamp) -> impl Iterator<Item = DoubtView> {
        let is_recent = |at: &Timestamp| now.since(*at) < FORMER_KEYS_KEPT;
        let waiting = self.offer_awaiting_approval(now);
        let rival = if self.paused_until.is_some() {
            "doubt-rival-let-in"
        } else {
            "doubt-rival"
        };

        let all = [
            waiting.map(|offer| ("doubt-backup-waits", Some(offer.backup_at))),
            self.rival_at.filter(is_recent).map(|at| (rival, Some(at))),
            self.paused_until.map(|until| ("doubt-paused", Some(until))),
            match self.theirs {
                Some((Doubt::Contested, _)) => Some(("doubt-we-are-contested", None)),
                Some((Doubt::Rival, at)) if is_recent(&at) => {
                    Some(("doubt-we-have-a-rival", Some(at)))
                }
                Some((Doubt::Paused { until }, _)) => Some(("doubt-we-are-paused", Some(until))),
                Some((Doubt::Rival | Doubt::Lifted, _)) | None => None,
            },
            match self.objection {
                Some(Objection::InUse) => Some(("doubt-we-are-connected", None)),
                Some(Objection::NeedsYes) => Some(("doubt-we-need-a-yes", None)),
                Some(Objection::Replaced) | None => None,
            },
        ];

        all.into_iter()
            .flatten()
            .map(|(id, at)| DoubtView { id, at })
    }
}
