//! The scanner's side of a pairing: it dials the inviter and sends messages 1, 3 and 5.

use allod_crypto::{
    Role,
    pairing::{BundleSecrets, Invitation, Scanner, ScannerAwaitsFourth},
};

use super::{
    Pairings, STEP_DEADLINE,
    code::CodeRow,
    invitation::{Scanned, parse_scanned},
    invitation_index, open_profile, seal_profile,
    state::{Handshake, Pairing, PairingQuota, derive_keys},
};
use crate::{
    model::{
        address::any_is_open_to_all,
        codec::Coded,
        id::{InvitationId, Link},
        limits::PENDING_MAX,
        refusal::Refusal,
    },
    peer::{company_key, domain, platform::Platform},
    step::{
        command::{NodeKind, PairingStage},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::{
        body::Profile,
        extras::Extras,
        header::Hash,
        pair::{PairAnswer, PairRequest},
    },
};

/// The request to send next, and the link to send it over.
type NextRequest = Option<(Link, PairRequest)>;

/// The state in which a scanner starts the handshake of this invitation, with fresh keys.
fn handshake_for_invitation(tx: &mut Tx<'_>, invitation: Invitation) -> Handshake {
    Handshake::ScannerDials {
        secrets: Box::new(BundleSecrets::generate(tx.rng)),
        invitation: Box::new(invitation),
    }
}

/// Refuses a code or an invitation that is our own, and an invitation that has expired.
pub(crate) fn check_scanned(tx: &Tx<'_>, scanned: &Scanned) -> StepResult<()> {
    match scanned {
        Scanned::Invitation(invitation) => check_invitation(tx, invitation),
        Scanned::Code(code) => match CodeRow::find_by_name(tx, &code.name())? {
            Some(_) => Err(Refusal::InvitationOwn {}.into()),
            None => Ok(()),
        },
    }
}

fn check_invitation(tx: &Tx<'_>, invitation: &Invitation) -> StepResult<()> {
    if invitation_index::find_id_by_name(tx, &invitation.name())?.is_some() {
        return Err(Refusal::InvitationOwn {}.into());
    }

    let now_s = tx.wall().as_millis() / 1_000;
    match now_s.checked_sub(invitation.expires_unix_s()) {
        Some(seconds) => Err(Refusal::InvitationExpired { seconds }.into()),
        None => Ok(()),
    }
}

/// Finds the invitation in a text. A counter code is refused, since it has no handshake.
fn parse_invitation(text: &str) -> Result<Invitation, Refusal> {
    match parse_scanned(text)? {
        Scanned::Invitation(invitation) => Ok(invitation),
        Scanned::Code(_) => Err(Refusal::CodeNeedsCheckIn {}),
    }
}

/// Why a finished handshake must not become a relationship, given the extras of the inviter's
/// profile. It must not be a second one with a company, unless our person gave it another name.
fn reason_to_decline(
    tx: &Tx<'_>,
    pairing: &Pairing,
    extras: &Extras,
    tag: &Hash,
) -> StoreResult<Option<Refusal>> {
    let proven = company_key::proven_by(extras, tag, Role::Inviter);
    let Some(known) = company_key::find_company(tx, proven.as_slice())? else {
        return Ok(None);
    };
    let requested = pairing.requested_petname.as_ref();
    let is_same = requested.is_none_or(|name| *name == known.petname);
    Ok(is_same.then_some(Refusal::ConnectedAlready {
        peer: known.petname,
    }))
}

/// Finishes our half of the handshake with message 4, and returns message 5 with our sealed
/// profile. `None` if the message is invalid.
fn answer_fourth(
    tx: &mut Tx<'_>,
    pairing: &mut Pairing,
    state: ScannerAwaitsFourth,
    noise: &[u8],
    our_profile: &Profile,
) -> StoreResult<Option<PairRequest>> {
    let Some(attempt) = pairing.attempt else {
        return Ok(None);
    };
    let Ok((paired, noise)) = state.on_fourth(noise, tx.rng) else {
        return Ok(None);
    };

    let (keys, rest) = derive_keys(paired);
    let proofs = domain::prove_while_pairing(tx, &rest.transcript, Role::Scanner)?;
    let is_public = pairing.is_inviter_public || any_is_open_to_all(&our_profile.addresses);
    let mailboxes = pairing.plan_mailboxes(tx, is_public)?;
    let mut our_profile = our_profile.clone();
    if pairing.withholds_name && our_profile.kind == NodeKind::Person {
        our_profile.name.clear();
    }
    let encoded = proofs
        .with_optional(mailboxes)
        .append_to(our_profile.encode());
    let profile = seal_profile(
        &keys.profile_key,
        &rest.transcript,
        Role::Scanner,
        &encoded,
        tx,
    );

    pairing.handshake = Handshake::ScannerAwaitsDone {
        keys: Box::new(keys),
        rest: Box::new(rest),
    };
    Ok(Some(PairRequest::Fifth {
        attempt,
        noise,
        profile,
    }))
}

impl Pairings {
    /// Begins a pairing as the scanner of the invitation in `text`. Returns the
    /// pairing's id, what was scanned, and the addresses to dial. `connected_at` gives the petname
    /// of a connected peer that has these addresses, so that we don't pair with it twice.
    ///
    /// # Errors
    /// `StepError::Refused` if the invitation is invalid, expired or our own, or if too many
    /// pairings are open.
    pub fn accept(
        &mut self,
        tx: &mut Tx<'_>,
        text: &str,
        petname: Option<String>,
        connected_at: impl FnOnce(&Tx<'_>, &[String]) -> StoreResult<Option<String>>,
    ) -> StepResult<(InvitationId, Scanned, Vec<String>)> {
        let invitation = parse_invitation(text)?;
        check_invitation(tx, &invitation)?;
        if self.pairings.count(PairingQuota::Scanning) >= PENDING_MAX {
            return Err(Refusal::TooManyOpen {
                most: PENDING_MAX as u64,
            }
            .into());
        }

        let platform = Platform::load(tx)?;
        let scanned = parse_scanned(text)?;
        let addresses = scanned.addresses_for(platform);
        let id = InvitationId::random(tx.rng);
        let mut pairing = Pairing::new(Role::Scanner, tx.now.running + STEP_DEADLINE);

        // A different petname means that this is another node at the same address.
        pairing.connected_as = connected_at(tx, &addresses)?;
        if petname.is_some() && petname != pairing.connected_as {
            pairing.connected_as = None;
        }
        pairing.requested_petname = petname;

        // Nobody has chosen a phone's name, so it would tell a company nothing.
        pairing.withholds_name = platform == Platform::Phone && invitation.has_card();
        pairing.named_mailboxes = scanned.mailboxes_for(platform);
        pairing.relays = scanned.relays_for(platform);
        pairing.is_inviter_public = any_is_open_to_all(&addresses);
        if !pairing.relays.is_empty() {
            pairing.fallback_text = Some(invitation.to_text());
        }
        pairing.handshake = handshake_for_invitation(tx, invitation);

        self.pairings.insert(id, pairing);
        Ok((id, scanned, addresses))
    }

    /// Ends a scanner's pairing whose dial or request has failed, unless it has shown its words.
    pub fn on_unanswered(&mut self, tx: &mut Tx<'_>, id: InvitationId) {
        let pairing = self.pairings.get(id);
        if pairing.is_some_and(|pairing| pairing.stage == PairingStage::Open) {
            self.end(tx, id, Refusal::InviterSilent {});
        }
    }

    /// Resets a scanner's handshake because a stranger may have answered at one of the addresses,
    /// as happens with private ones. Returns that link, and what was scanned, whose mailboxes are
    /// to be dialled. `None` if there are no mailboxes left to try.
    pub(crate) fn fall_back_to_mailboxes(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<Option<(Link, Scanned)>> {
        let Some(pairing) = self.pairings.get_mut(id) else {
            return Ok(None);
        };
        if !pairing.is_in_progress() {
            return Ok(None);
        }
        let (Some(link), Some(text)) = (pairing.link, pairing.fallback_text.take()) else {
            return Ok(None);
        };

        pairing.handshake = handshake_for_invitation(tx, parse_invitation(&text)?);
        pairing.link = None;
        pairing.deadline = tx.now.running + STEP_DEADLINE;
        Ok(Some((link, parse_scanned(&text)?)))
    }

    /// Handles the scanner's connection to the inviter. Returns message 1 of the handshake.
    pub fn on_connected(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        link: Link,
    ) -> StepResult<NextRequest> {
        let Some(pairing) = self.pairings.get_mut(id) else {
            return Ok(None);
        };

        if link.is_through_relay() {
            // The addresses did not lead to it, so they say nothing about who it is.
            pairing.fallback_text = None;

            pairing.connected_as = None;
        }

        match pairing.take_handshake() {
            Handshake::ScannerDials {
                secrets,
                invitation,
            } => {
                pairing.link = Some(link);
                pairing.deadline = tx.now.running + STEP_DEADLINE;
                let Ok((state, noise)) = Scanner::start(&invitation, *secrets, tx.rng) else {
                    return self.fail(tx, id, Refusal::PairingFailed {});
                };

                pairing.handshake = Handshake::ScannerAwaitsSecond(Box::new(state));
                let name = invitation.name();
                Ok(Some((link, PairRequest::First { name, noise })))
            }
            other => {
                pairing.handshake = other;
                Ok(None)
            }
        }
    }

    /// Handles the inviter's answer, and returns the next request.
    pub fn on_answer(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        answer: PairAnswer,
        profile: &Profile,
    ) -> StepResult<NextRequest> {
        let Some(pairing) = self.pairings.get_mut(id) else {
            return Ok(None);
        };
        let Some(link) = pairing.link else {
            return Ok(None);
        };

        pairing.deadline = tx.now.running + STEP_DEADLINE;
        pairing.fallback_text = None;
        match (pairing.take_handshake(), answer) {
            (Handshake::ScannerAwaitsSecond(_), PairAnswer::Second { attempt, .. })
                if pairing.connected_as.is_some() =>
            // We are connected with this inviter already, so the pairing is declined.
            {
                let peer = pairing.connected_as.clone().unwrap_or_default();
                self.end(tx, id, Refusal::ConnectedAlready { peer });
                Ok(Some((link, PairRequest::Declined { attempt })))
            }
            (Handshake::ScannerAwaitsSecond(state), PairAnswer::Second { attempt, noise }) => {
                let Ok((next, noise)) = state.on_second(&noise, tx.rng) else {
                    return self.fail(tx, id, Refusal::PairingFailed {});
                };
                pairing.attempt = Some(attempt);
                pairing.handshake = Handshake::ScannerAwaitsFourth(Box::new(next));
                Ok(Some((link, PairRequest::Third { attempt, noise })))
            }
            (Handshake::ScannerAwaitsFourth(state), PairAnswer::Fourth { noise }) => {
                match answer_fourth(tx, pairing, *state, &noise, profile)? {
                    Some(request) => Ok(Some((link, request))),
                    None => self.fail(tx, id, Refusal::PairingFailed {}),
                }
            }
            (Handshake::ScannerAwaitsDone { keys, rest }, PairAnswer::Done { profile: sealed }) => {
                let Ok(inviter) =
                    open_profile(&keys.profile_key, &rest.transcript, Role::Inviter, &sealed)
                else {
                    return self.fail(tx, id, Refusal::PairingFailed {});
                };
                let (_, extras) = &inviter;
                if let Some(reason) = reason_to_decline(tx, pairing, extras, &rest.transcript)? {
                    let decline = pairing.decline_request();
                    self.end(tx, id, reason);
                    return Ok(decline);
                }
                self.begin_comparing(tx, id, *keys, *rest, inviter)?;
                Ok(None)
            }
            (_, PairAnswer::Used) => self.fail(tx, id, Refusal::InvitationUsed {}),
            (_, PairAnswer::Expired) => {
                self.fail(tx, id, Refusal::InvitationExpired { seconds: 0 })
            }
            _ => self.fail(tx, id, Refusal::PairingFailed {}),
        }
    }

    /// Ends the pairing, which leaves nothing to send.
    fn fail(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        reason: Refusal,
    ) -> StepResult<NextRequest> {
        self.end(tx, id, reason);
        Ok(None)
    }
}
