//! The scanner's side of a pairing: it dials the inviter and sends messages 1, 3 and 5.

use allod_crypto::{
    Role, XWingSecret, Zeroizing,
    pairing::{BundleSecrets, CounterCode, Invitation, Scanner, ScannerAwaitsFourth},
};

use super::{
    Pairings, STEP_DEADLINE,
    code::CodeRow,
    invitation::{Scanned, read_invitation},
    open_profile, seal_profile, shelf,
    state::{Handshake, Load, Pairing, take_keys},
    tries::Tries,
};
use crate::{
    model::{
        address::any_is_open_to_all,
        codec::Coded,
        id::{InvitationId, Link},
        limits::PENDING_MAX,
        refusal::Refusal,
    },
    peer::{
        arrival::Arrival, domain, platform::Platform, relationship::Relationship,
        unrecognised::Denied,
    },
    step::{
        command::PeerState,
        shared,
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::{
        body::Profile,
        counter::fetched,
        extras::Extras,
        pair::{PairAnswer, PairRequest},
    },
};

/// The request to send next, and the link to send it over.
type Next = Option<(Link, PairRequest)>;

/// The state in which a scanner starts the handshake of this invitation, with fresh keys.
fn about_to_begin(tx: &mut Tx<'_>, invitation: Invitation) -> Handshake {
    Handshake::ScannerDials {
        secrets: Box::new(BundleSecrets::generate(tx.rng)),
        invitation: Box::new(invitation),
    }
}

/// The state in which a scanner dials the maker of the invitation or code in this text.
fn about_to_dial(tx: &mut Tx<'_>, text: &str) -> Result<Handshake, Refusal> {
    Ok(match read_invitation(text)? {
        Scanned::Invitation(invitation) => about_to_begin(tx, invitation),
        Scanned::Code(code) => Handshake::ScannerDialsCounter(Box::new(code)),
    })
}

/// Refuses an invitation that is our own or has expired.
fn check_invitation(tx: &Tx<'_>, invitation: &Invitation) -> StepResult<()> {
    if let Some(name) = invitation.name()
        && shelf::stored(tx, &name)?.is_some()
    {
        return Err(Refusal::InvitationOwn {}.into());
    }
    let now_s = tx.wall().as_millis() / 1_000;
    match now_s.checked_sub(invitation.expires_unix_s()) {
        Some(seconds) => Err(Refusal::InvitationExpired { seconds }.into()),
        None => Ok(()),
    }
}

/// Refuses a counter code that is our own, or by which we are connected already, unless another
/// petname is requested or the company says that it does not know us. Erases what an earlier scan
/// left if our person never confirmed it.
fn check_code(tx: &mut Tx<'_>, code: &CounterCode, petname: Option<&str>) -> StepResult<()> {
    if CodeRow::named(tx, &code.name())?.is_some() {
        return Err(Refusal::InvitationOwn {}.into());
    }

    for id in Arrival::scanned(tx, &code.name())? {
        let peer = Relationship::load(tx, id)?;
        match peer.state {
            PeerState::Closed => {}
            _ if Denied::of(tx, id)?.is_some() => {}
            PeerState::Pending if !peer.confirmed_here => peer.erase(tx)?,
            _ if petname.is_some_and(|requested| requested != peer.petname) => {}
            PeerState::Pending => {
                return Err(Refusal::PeerPending { peer: peer.petname }.into());
            }
            _ => {
                return Err(Refusal::ConnectedAlready { peer: peer.petname }.into());
            }
        }
    }
    Ok(())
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

    let (keys, rest) = take_keys(paired);
    let proof = domain::proof(tx, &rest.transcript, Role::Scanner)?;
    let is_public = pairing.is_inviter_public || any_is_open_to_all(&our_profile.addresses);
    let boxes = pairing.plan_boxes(tx, is_public)?;
    let encoded = Extras::of(proof.as_ref())
        .with_some(boxes)
        .behind(our_profile.encode());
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
    /// Accepts an invitation or a counter code, and returns it with the addresses to dial.
    /// `connected_at` names a connected peer that has these addresses.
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
        let scanned = read_invitation(text)?;
        match &scanned {
            Scanned::Invitation(invitation) => check_invitation(tx, invitation)?,
            Scanned::Code(code) => check_code(tx, code, petname.as_deref())?,
        }

        if self.pairings.count(Load::Scanning) >= PENDING_MAX {
            return Err(Refusal::TooManyOpen {
                most: PENDING_MAX as u64,
            }
            .into());
        }

        let platform = Platform::of(tx)?;
        let mut addresses = scanned.addresses_for(platform);
        let id = InvitationId::random(tx.rng);
        let id = shared::of_this_shard(tx, id)?;
        let mut pairing = Pairing::new(Role::Scanner, tx.now.running + STEP_DEADLINE);

        // A different petname means that this is another node at the same address.
        let connected_peer = connected_at(tx, &addresses)?;
        if petname.is_none() || petname == connected_peer {
            pairing.connected_as = connected_peer;
        }
        pairing.wished_petname = petname;
        pairing.named_boxes = scanned.boxes(platform);
        pairing.markets = scanned.markets(platform);
        pairing.is_inviter_public = any_is_open_to_all(&addresses);
        if let Scanned::Code(code) = &scanned {
            // A code is not used up, so its company need not learn of this. One with a box has
            // private addresses, which many nodes share.
            if let Some(peer) = pairing.connected_as.take()
                && pairing.markets.is_empty()
            {
                return Err(Refusal::ConnectedAlready { peer }.into());
            }

            pairing.code = Some(code.name());
            if platform == Platform::Computer {
                let (tries, first_addresses) = Tries::new(code, id.as_bytes()[0], tx.now.running);
                pairing.tries = Some(Box::new(tries));
                addresses = first_addresses;
            }
        }

        let text = Zeroizing::new(scanned.to_text());
        pairing.handshake = about_to_dial(tx, &text)?;
        if !pairing.markets.is_empty() {
            pairing.fallback = Some(text);
        }
        self.pairings.insert(id, pairing);
        Ok((id, scanned, addresses))
    }

    /// Starts over if a stranger answered at one of the addresses, as happens with private ones.
    /// Returns the stranger's link, and what was scanned, whose boxes are to be dialled.
    pub(crate) fn fall_back(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<Option<(Link, Scanned)>> {
        let Some(pairing) = self.pairings.get_mut(id) else {
            return Ok(None);
        };
        if !pairing.is_under_way() {
            return Ok(None);
        }
        let (Some(link), Some(text)) = (pairing.link, pairing.fallback.take()) else {
            return Ok(None);
        };

        pairing.handshake = about_to_dial(tx, &text)?;
        pairing.link = None;
        pairing.deadline = tx.now.running + STEP_DEADLINE;
        Ok(Some((link, read_invitation(&text)?)))
    }

    /// Returns the first message, once the inviter's node is connected.
    pub fn dialled(&mut self, tx: &mut Tx<'_>, id: InvitationId, link: Link) -> StepResult<Next> {
        let Some(pairing) = self.pairings.get_mut(id) else {
            return Ok(None);
        };

        if link.is_through_market() {
            // The addresses did not lead to it, so they say nothing about who it is.
            pairing.fallback = None;
            pairing.tries = None;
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
                let request = match invitation.name() {
                    Some(name) => PairRequest::Named { name, noise },
                    None => PairRequest::First { noise },
                };
                Ok(Some((link, request)))
            }
            Handshake::ScannerDialsCounter(code) => {
                pairing.link = Some(link);
                let timeout = match &mut pairing.tries {
                    Some(tries) => tries.connected(tx.now.running),
                    None => STEP_DEADLINE,
                };
                pairing.deadline = tx.now.running + timeout;

                let secret = Box::new(XWingSecret::generate(tx.rng));
                let request = PairRequest::Fetch {
                    code: code.name(),
                    receiver: secret.public().to_vec(),
                };
                pairing.handshake = Handshake::ScannerAwaitsInvitation { code, secret };
                Ok(Some((link, request)))
            }
            other => {
                pairing.handshake = other;
                Ok(None)
            }
        }
    }

    /// Handles the inviter's answer, and returns the next request.
    pub fn answered(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        answer: PairAnswer,
        profile: &Profile,
    ) -> StepResult<Next> {
        let Some(pairing) = self.pairings.get_mut(id) else {
            return Ok(None);
        };
        let Some(link) = pairing.link else {
            return Ok(None);
        };

        pairing.deadline = tx.now.running + STEP_DEADLINE;
        pairing.fallback = None;
        match (pairing.take_handshake(), answer) {
            (Handshake::ScannerAwaitsInvitation { code, secret }, answer) => {
                match fetched(&code, *secret, &answer) {
                    Ok(invitation) => {
                        pairing.handshake = about_to_begin(tx, invitation);
                        self.dialled(tx, id, link)
                    }
                    Err(reason) => self.fail(tx, id, reason),
                }
            }
            (Handshake::ScannerAwaitsSecond(_), PairAnswer::Second { attempt, .. })
                if pairing.connected_as.is_some() =>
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
                self.compare(tx, id, *keys, *rest, inviter)?;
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
    fn fail(&mut self, tx: &mut Tx<'_>, id: InvitationId, reason: Refusal) -> StepResult<Next> {
        self.end(tx, id, reason);
        Ok(None)
    }
}
