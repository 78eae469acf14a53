//! Stored doubts about the identity of either side of a relationship, and how they are shown.
//!
//! Whoever has a backup and its recovery phrase can claim to be its owner. The rules that decide
//! whether such a claim is believed are in `operations/restore/claim.rs`.

use allod_crypto::{Sas, sha256};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        limits::{CLAIM_LIFETIME, FORMER_KEYS_RETENTION},
        relay::MailboxAddress,
        time::Timestamp,
    },
    step::answer::DoubtView,
    wire::{
        doubt::{Doubt, Objection},
        header::Hash,
        session::LogOffer,
    },
};

/// Each side's doubts about who the other is, as part of a relationship's row. It is empty unless
/// somebody restored a backup, or runs two copies of a home.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Doubts {
    /// The offers of a new log that we have not believed, oldest first.
    pub(crate) claims: Vec<Claim>,
    /// Our person's yes to one offer.
    pub(crate) approval: Option<Approval>,
    /// Our person has said no to a claim. Somebody else then has a backup of the peer, so every
    /// later claim begins as declined.
    pub(crate) has_declined: bool,
    /// When we last told the peer that a second node claims to be it.
    pub(crate) rival_at: Option<Timestamp>,
    /// When our loans to the peer ended because neither side could prove its live key.
    pub(crate) loans_ended_at: Option<Timestamp>,
    /// What the peer last wrote about us, and when it arrived.
    pub(crate) peer_doubt: Option<(Doubt, Timestamp)>,
    /// Why the peer does not accept our offer.
    pub(crate) objection: Option<Objection>,
}

/// Identifies one offer of a new log. It covers the offer's secret chain value, so no backup is
/// enough to compute it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimId(Hash);

impl ClaimId {
    /// The id of an offer in the relationship `tag`.
    #[must_use]
    pub fn of(tag: &Hash, offer: &LogOffer) -> Self {
        Self(sha256(&[
            b"allod/claim/1",
            tag,
            offer.log.as_bytes(),
            &offer.chain,
        ]))
    }

    /// The six words that both sides show for it.
    #[must_use]
    pub fn words(&self) -> Vec<String> {
        Sas::from_hash(&self.0).words().map(str::to_owned).to_vec()
    }
}

/// An offer of a new log by a node that says that it is the peer, restored from a backup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Claim {
    pub(crate) id: ClaimId,
    /// The backup was made at this time or later.
    pub(crate) backup_at: Timestamp,
    pub(crate) first_offered: Timestamp,
    /// It is accurate to an hour.
    pub(crate) last_offered: Timestamp,
    /// The first entry that we wrote after it. Only a home that still runs acknowledges that one.
    pub(crate) next_entry: u64,
    /// The key of a company's restore, if one has signed the offer.
    pub(crate) restore_key: Option<[u8; 32]>,
    /// The claimant's mailboxes, at relays that we already use.
    pub(crate) mailboxes: Vec<MailboxAddress>,
    pub(crate) contest: Option<Contest>,
    pub(crate) pause: Pause,
    /// Our person has said that this is not the peer.
    pub(crate) is_declined: bool,
    /// We expect to believe it when it is repeated, so the claimant is dialled.
    pub(crate) is_expected: bool,
}

/// Who contests a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Contest {
    /// Another claim. The peer's domain can still decide between them.
    OtherClaim,
    /// The home that we believe, which has run since the claim was made.
    PresentHome,
}

/// The time after which a claim is believed without a yes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Pause {
    /// There is no such time.
    Endless,
    /// It begins when a relay has stored our warning to the present home.
    AwaitsWarning,
    Until(Timestamp),
}

/// A yes to the offer with these words.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Approval {
    pub(crate) words: Vec<String>,
    /// `None` if a flood of claims had pushed that offer's out.
    pub(crate) claim: Option<ClaimId>,
    pub(crate) at: Timestamp,
}

impl Claim {
    /// Whether only a yes that names its words can let it in, or else the peer's domain.
    pub(crate) fn needs_words(&self) -> bool {
        self.contest.is_some() || self.is_declined
    }

    /// The end of its pause, if that runs and nobody has stopped it.
    pub(crate) fn pause_end(&self) -> Option<Timestamp> {
        match self.pause {
            Pause::Until(end) if !self.needs_words() => Some(end),
            _ => None,
        }
    }

    /// What its sender is told.
    pub(crate) fn objection(&self) -> Objection {
        match self.pause_end() {
            Some(until) => Objection::Paused { until },
            None if self.needs_words() => Objection::NeedsWords,
            None => Objection::NeedsYes,
        }
    }

    fn has_lapsed(&self, now: Timestamp) -> bool {
        now.since(self.last_offered) >= CLAIM_LIFETIME
    }
}

impl Doubts {
    /// Forgets everything but our person's no.
    pub(crate) fn clear(&mut self) {
        *self = Self {
            has_declined: self.has_declined,
            ..Self::default()
        };
    }

    /// Whether the peer has lately warned us that another node claims to be us.
    pub(crate) fn is_warned(&self, now: Timestamp) -> bool {
        matches!(self.peer_doubt, Some((Doubt::Rival, at)) if now.since(at) < FORMER_KEYS_RETENTION)
    }

    /// The claims that have not lapsed, oldest first.
    pub(crate) fn open_claims(&self, now: Timestamp) -> impl Iterator<Item = &Claim> {
        self.claims
            .iter()
            .filter(move |claim| !claim.has_lapsed(now))
    }

    /// Whether a node that we don't believe says that it is the peer, restored from a backup.
    #[must_use]
    pub fn has_claim(&self, now: Timestamp) -> bool {
        self.open_claims(now).next().is_some()
    }

    /// The offers that are stored as claims.
    pub fn claim_ids(&self) -> impl Iterator<Item = ClaimId> {
        self.claims.iter().map(|claim| claim.id)
    }

    /// Whether the home that we believe may be gone, since it has not contested a claim.
    pub(crate) fn may_be_restored(&self) -> bool {
        self.claims
            .iter()
            .any(|claim| claim.contest != Some(Contest::PresentHome))
    }

    /// The claim that we expect to believe when it is repeated.
    pub(crate) fn expected_claim(&self, now: Timestamp) -> Option<&Claim> {
        self.open_claims(now).find(|claim| claim.is_expected)
    }

    /// Forgets the claims that have lapsed.
    pub(crate) fn drop_lapsed_claims(&mut self, now: Timestamp) {
        self.claims.retain(|claim| !claim.has_lapsed(now));
    }

    /// Has the pauses begin anew with the next warning, because a relay has lost our mailbox, and
    /// with it any contest that waited there.
    pub(crate) fn restart_pauses(&mut self) {
        for claim in &mut self.claims {
            if claim.pause != Pause::Endless {
                claim.pause = Pause::AwaitsWarning;
            }
        }
    }

    fn open_approval(&self, now: Timestamp) -> Option<&Approval> {
        self.approval
            .as_ref()
            .filter(|approval| now.since(approval.at) < CLAIM_LIFETIME)
    }

    /// Whether our person has said yes to this offer.
    pub(crate) fn is_approved(&self, id: ClaimId, now: Timestamp) -> bool {
        self.open_approval(now)
            .is_some_and(|approval| match approval.claim {
                Some(approved) => approved == id,
                None => approval.words == id.words(),
            })
    }

    /// The doubts of both sides that the user is shown. `own_offer` is the offer of ours that the
    /// peer has yet to take. A freeze is reported elsewhere.
    pub fn views(&self, own_offer: Option<ClaimId>, now: Timestamp) -> Vec<DoubtView> {
        let is_recent = |at: &Timestamp| now.since(*at) < FORMER_KEYS_RETENTION;
        let mut views = Vec::new();

        if let Some(view) = self.claim_view(now) {
            views.push(view);
        } else if let Some(at) = self.rival_at.filter(is_recent) {
            views.push(DoubtView::new("doubt-rival", Some(at)));
        }
        if let Some(at) = self.loans_ended_at.filter(is_recent) {
            views.push(DoubtView::new("doubt-loans-ended", Some(at)));
        }

        match self.peer_doubt {
            Some((Doubt::Contested, _)) => {
                views.push(DoubtView::new("doubt-we-are-contested", None));
            }
            Some((Doubt::Rival, at)) if is_recent(&at) => {
                views.push(DoubtView::new("doubt-we-have-a-rival", Some(at)));
            }
            Some((Doubt::Rival, _)) | None => {}
        }
        views.extend(own_offer.and_then(|offer| self.objection_view(offer)));
        views
    }

    /// One view for all open claims.
    fn claim_view(&self, now: Timestamp) -> Option<DoubtView> {
        let newest = self.open_claims(now).last()?;
        if let Some(approval) = self.open_approval(now)
            && approval.claim.is_some()
        {
            return Some(DoubtView::new("doubt-claim-approved", Some(approval.at)));
        }

        let since = Some(newest.first_offered);
        if newest.is_declined {
            return Some(DoubtView::new("doubt-claim-declined", since));
        }
        let view = match (newest.contest, newest.pause_end()) {
            (Some(Contest::PresentHome), _) => {
                return Some(DoubtView::new("doubt-claim-home-runs", since));
            }
            (Some(Contest::OtherClaim), _) => {
                return Some(DoubtView::new("doubt-claim-twice", since));
            }
            (None, Some(end)) => DoubtView::new("doubt-paused", Some(end)),
            (None, None) => DoubtView::new("doubt-backup-waits", Some(newest.backup_at)),
        };
        // The words of a contested claim are not shown, since a yes must take them from the peer.
        Some(DoubtView {
            words: newest.id.words(),
            ..view
        })
    }

    fn objection_view(&self, own_offer: ClaimId) -> Option<DoubtView> {
        let (id, at) = match self.objection? {
            Objection::Paused { until } => ("doubt-we-are-paused", Some(until)),
            Objection::NeedsYes => ("doubt-we-need-a-yes", None),
            Objection::NeedsWords => ("doubt-we-need-words", None),
            Objection::Replaced => return None,
        };
        Some(DoubtView {
            id,
            at,
            words: own_offer.words(),
        })
    }
}
