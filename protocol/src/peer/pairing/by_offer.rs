//! A pairing that a person's choice of an offer begins (`docs/protocol/offers.md` §24.7).
//!
//! Nobody compares words. The invitation is sealed to the seller, and admits only a scanner that
//! proves the offer's domain key. Each side then confirms by itself: the person once a session is
//! open, and the seller afterwards.

use std::{collections::BTreeMap, time::Duration};

use allod_crypto::{Role, pairing::Invitation};

use super::{
    Pairings,
    invitation::{AwaitedSeller, InvitationRow, InvitationState, Invitee, Scanned},
    state::PairingQuota,
    token_bucket::{Rate, TokenBucket},
};
use crate::{
    model::{
        id::{InvitationId, Link, RelationshipId},
        limits::{INVITATION_LIFETIME_MAX, PENDING_MAX, PETNAME_MAX_BYTES},
        refusal::Refusal,
        relay::RelayUrl,
    },
    peer::{relationship::Relationship, relays},
    step::{
        command::{ChoiceStatus, NodeKind, PairingStage},
        deadline::{Deadline, QUOTE_REQUEST},
        store::StoreResult,
        table::Key,
        tx::{StepError, StepResult, Tx},
    },
    wire::{
        body::Profile,
        extras::{DomainProof, Extras},
        header::Hash,
    },
};

/// The pairings that choices may begin. Each may cost a new mailbox, of which a relay allows 500 a
/// day.
const NEW_CHOICES_RATE: Rate = Rate {
    burst: 100,
    every: Duration::from_secs(240),
};
/// How often a seller tries again for a person who did not answer. It is counted apart, so that
/// those who sleep keep nobody else out.
const RETRIES_RATE: Rate = Rate {
    burst: 100,
    every: Duration::from_secs(2),
};
/// How long after its invitation was used a choice is checked, in case the pairing broke.
const CHECK_AFTER_USE: Duration = Duration::from_secs(60);

/// If this invitation was made for the seller of a chosen offer, schedules a check of that quote
/// request soon after the invitation's use, in case the pairing breaks off.
pub(super) fn schedule_quote_request_check(tx: &mut Tx<'_>, row: &InvitationRow) {
    if let Some(awaited) = &row.awaited_seller {
        Deadline::without_relationship(QUOTE_REQUEST).schedule(
            tx,
            tx.wall().after(CHECK_AFTER_USE),
            awaited.quote_request,
        );
    }
}

/// The choices that a seller has acted on in this run.
#[derive(Default)]
pub(super) struct Choices {
    /// The newest pairing of each invitation that is still in memory, by the invitation's hash.
    started: BTreeMap<Hash, InvitationId>,
    /// Limits the first attempts.
    first_attempts: TokenBucket,
    retries: TokenBucket,
}

/// Whether a scanner with this profile may pair by our invitation, and so learn our profile. An
/// invitation for the seller of a chosen offer admits only a company that proves the seller's
/// domain and key. Any other admits anybody.
pub(super) fn admits_scanner(
    tx: &Tx<'_>,
    id: InvitationId,
    transcript: &Hash,
    (profile, extras): &(Profile, Extras),
) -> StoreResult<bool> {
    let row: Option<InvitationRow> = tx.get(&Key::invitation(id))?;
    let Some(AwaitedSeller { seller, .. }) =
        row.as_ref().and_then(|row| row.awaited_seller.as_ref())
    else {
        return Ok(true);
    };
    let Some(proof) = extras.get::<DomainProof>() else {
        return Ok(false);
    };

    Ok(profile.kind == NodeKind::Company
        && proof.domain == seller.domain
        && proof.key == seller.key
        && tx.wall() < proof.until
        && proof.is_signed_for(transcript, Role::Scanner))
}

/// The petname for the seller that this invitation awaits, which is its domain. `None` for an
/// ordinary invitation. The seller must not pick its own name, since no person watches this
/// pairing. A long domain loses its beginning, since its end says whose it is.
pub(super) fn seller_petname(tx: &Tx<'_>, id: InvitationId) -> StoreResult<Option<String>> {
    let row: Option<InvitationRow> = tx.get(&Key::invitation(id))?;
    let Some(awaited) = row.as_ref().and_then(|row| row.awaited_seller.as_ref()) else {
        return Ok(None);
    };

    let domain = &awaited.seller.domain;
    // This leaves room for a number that makes the petname unique.
    let excess = domain.len().saturating_sub(PETNAME_MAX_BYTES - 8);
    Ok(Some(domain.chars().skip(excess).collect()))
}

/// Whether an invitation is still unused, and the relationship that it led to.
pub(crate) fn invitation_progress(
    tx: &Tx<'_>,
    id: InvitationId,
) -> StoreResult<(bool, Option<Relationship>)> {
    let Some(row) = tx.get::<InvitationRow>(&Key::invitation(id))? else {
        return Ok((false, None));
    };
    let peer = Relationship::find_optional(tx, row.relationship)?;
    Ok((row.state == InvitationState::Open, peer))
}

impl Pairings {
    /// Opens an invitation that only the seller of a chosen offer can use, with mailboxes at these
    /// relays of the seller. Returns its id and its encoded bytes.
    pub(crate) fn invite_seller(
        &mut self,
        tx: &mut Tx<'_>,
        awaited: AwaitedSeller,
        relay_urls: &[RelayUrl],
    ) -> StepResult<(InvitationId, Vec<u8>)> {
        let our_relays = relays::load_ours(tx)?;
        let accesses: Vec<_> = relay_urls
            .iter()
            .map(|url| relays::access_for(&our_relays, url))
            .collect();
        let (id, ..) = self.invite_at(
            tx,
            &[],
            &accesses,
            INVITATION_LIFETIME_MAX,
            Invitee::default(),
        )?;

        let mut row: InvitationRow = tx
            .get(&Key::invitation(id))?
            .ok_or(Refusal::NoSuchPairing {})?;
        row.awaited_seller = Some(awaited);
        tx.put(&Key::invitation(id), &row);
        Ok((id, row.raw.clone()))
    }

    /// Begins a seller's pairing by the invitation in a person's choice of an offer. Returns the
    /// pairing's id and the invitation to dial. The inner `Err` is the status to report if nothing
    /// is to be dialled now: the pairing is under way or rate-limited, is complete, or has failed.
    /// No stranger is admitted while the disk is nearly full.
    pub(crate) fn accept_choice(
        &mut self,
        tx: &mut Tx<'_>,
        invitation: &Invitation,
        is_disk_low: bool,
    ) -> StepResult<Result<(InvitationId, Scanned), ChoiceStatus>> {
        let pairings = &self.pairings;
        self.choices
            .started
            .retain(|_, id| pairings.get(*id).is_some());
        let earlier = self
            .choices
            .started
            .get(&invitation.hash())
            .and_then(|id| pairings.get(*id));

        let (allowance, rate) = match earlier {
            None => (&mut self.choices.first_attempts, NEW_CHOICES_RATE),
            Some(pairing) if pairing.is_in_progress() => return Ok(Err(ChoiceStatus::Waiting)),
            Some(pairing) if pairing.stage == PairingStage::Paired => {
                return Ok(Err(ChoiceStatus::Connected));
            }
            Some(pairing) if pairing.end_reason == Some(Refusal::InviterSilent {}) => {
                (&mut self.choices.retries, RETRIES_RATE)
            }
            Some(_) => return Ok(Err(ChoiceStatus::Refused)),
        };

        // Half of the capacity stays free for the invitations that our own person accepts.
        let is_busy = is_disk_low || pairings.count(PairingQuota::Scanning) >= PENDING_MAX / 2;
        if is_busy || !allowance.try_take(rate, tx.now.running) {
            return Ok(Err(ChoiceStatus::Waiting));
        }

        match self.accept(tx, &invitation.to_text(), None, |_, _| Ok(None)) {
            Ok((id, scanned, _)) => {
                let pairing = self.pairings.get_mut(id).expect("it was just made");
                pairing.by_offer = true;
                self.choices.started.insert(invitation.hash(), id);
                Ok(Ok((id, scanned)))
            }
            Err(StepError::Refused(_)) => Ok(Err(ChoiceStatus::Refused)),
            Err(error) => Err(error),
        }
    }

    /// The new relationship and the link of a pairing that the choice of an offer began, once its
    /// handshake is finished. `None` for any other pairing or stage.
    pub(crate) fn choosing_customer(&self, id: InvitationId) -> Option<(RelationshipId, Link)> {
        let pairing = self.pairings.get(id)?;
        if !pairing.by_offer || pairing.stage != PairingStage::Comparing {
            return None;
        }
        Some((pairing.relationship?, pairing.link?))
    }
}
