//! Stored doubts about the identity of either side of a relationship, and how they are shown.
//!
//! Whoever has a backup and its recovery phrase can claim to be its owner. The rules that limit the
//! harm are in `operations/restore/claim.rs`.

use serde::{Deserialize, Serialize};

use crate::{
    model::{id::LogId, limits::FORMER_KEYS_RETENTION, time::Timestamp},
    step::answer::DoubtView,
    wire::doubt::{Doubt, Objection},
};

/// Each side's doubts about who the other is, as part of a relationship's row. It is empty unless
/// somebody restored a backup, or runs two copies of a home.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Doubts {
    /// The peer was restored. While this is set it gets no values, and its entries wait. It is
    /// cleared at this time, or by our person.
    pub paused_until: Option<Timestamp>,
    /// When a second node last claimed to be the peer while the first was connected.
    pub(crate) rival_at: Option<Timestamp>,
    /// The peer's offer of a new log, while that waits for approval.
    pub(crate) waiting_offer: Option<WaitingOffer>,
    /// What the peer last wrote about us, and when it arrived.
    pub(crate) peer_doubt: Option<(Doubt, Timestamp)>,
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
    /// A restored peer's offer of a new log that our person has yet to approve. `None` also if the
    /// peer has not repeated the offer for a long time.
    pub(crate) fn offer_awaiting_approval(&self, now: Timestamp) -> Option<WaitingOffer> {
        self.waiting_offer.filter(|offer| {
            !offer.is_accepted && now.since(offer.last_offered) < FORMER_KEYS_RETENTION
        })
    }

    /// The doubts of both sides that the user is shown, each as a message id and a time. A freeze
    /// is reported elsewhere.
    pub fn views(&self, now: Timestamp) -> impl Iterator<Item = DoubtView> {
        let is_recent = |at: Timestamp| now.since(at) < FORMER_KEYS_RETENTION;
        let mut views = Vec::new();
        let mut show = |id, at| views.push(DoubtView { id, at });

        // Our doubts about the peer.
        if let Some(offer) = self.offer_awaiting_approval(now) {
            show("doubt-backup-waits", Some(offer.backup_at));
        }
        if let Some(at) = self.rival_at
            && is_recent(at)
        {
            match self.paused_until {
                Some(_) => show("doubt-rival-let-in", Some(at)),
                None => show("doubt-rival", Some(at)),
            }
        }
        if let Some(until) = self.paused_until {
            show("doubt-paused", Some(until));
        }

        // The peer's doubts about us.
        match self.peer_doubt {
            Some((Doubt::Contested, _)) => show("doubt-we-are-contested", None),
            Some((Doubt::Rival, at)) if is_recent(at) => show("doubt-we-have-a-rival", Some(at)),
            Some((Doubt::Paused { until }, _)) => show("doubt-we-are-paused", Some(until)),
            Some((Doubt::Rival | Doubt::Lifted, _)) | None => {}
        }
        match self.objection {
            Some(Objection::InUse) => show("doubt-we-are-connected", None),
            Some(Objection::NeedsYes) => show("doubt-we-need-a-yes", None),
            Some(Objection::Replaced) | None => {}
        }
        views.into_iter()
    }
}
