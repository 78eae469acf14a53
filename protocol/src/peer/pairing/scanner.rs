//! The scanner's side of a pairing: it dials the inviter and sends messages 1, 3 and 5.

use allod_crypto::{
    Role, XWingSecret, Zeroizing,
    pairing::{BundleSecrets, CounterCode, Invitation, Scanner, ScannerAwaitsFourth},
};

use super::{
    Pairings, STEP_DEADLINE,
    code::CodeRow,
    invitation::{Scanned, parse_scanned},
    invitation_index,
    looking::FinishedLook,
    open_profile,
    retries::Retries,
    seal_profile,
    state::{Handshake, Pairing, PairingQuota, ScanPurpose, derive_keys},
};
use crate::{
    model::{
        address::any_is_open_to_all,
        codec::Coded,
        id::{InvitationId, Link},
        limits::PENDING_MAX,
        refusal::Refusal,
    },
    peer::{arrival::Arrival, company_key, domain, platform::Platform, relationship::Relationship},
    step::{
        command::{NodeKind, PeerState},
        shared,
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::{
        body::Profile,
        counter::open_fetch_answer,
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

/// The state in which a scanner dials the maker of the invitation or code in this text.
fn handshake_for_text(tx: &mut Tx<'_>, text: &str) -> Result<Handshake, Refusal> {
    Ok(match parse_scanned(text)? {
        Scanned::Invitation(invitation) => handshake_for_invitation(tx, invitation),
        Scanned::Code(code) => Handshake::ScannerDialsCounter(Box::new(code)),
    })
}

/// Refuses an invitation that is our own or has expired.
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

/// Refuses a counter code by which we are connected already, unless another petname is requested.
/// Erases what an earlier scan left if our person never confirmed it.
fn check_code(tx: &mut Tx<'_>, code: &CounterCode, petname: Option<&str>) -> StepResult<()> {
    erase_unconfirmed_scans(tx, code)?;
    for id in Arrival::peers_from_code(tx, &code.name())? {
        let peer = Relationship::load(tx, id)?;
        match peer.state {
            PeerState::Closed => {}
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

/// Erases what an earlier scan of a counter code left, if our person never confirmed it.
fn erase_unconfirmed_scans(tx: &mut Tx<'_>, code: &CounterCode) -> StoreResult<()> {
    for id in Arrival::peers_from_code(tx, &code.name())? {
        let peer = Relationship::load(tx, id)?;
        if peer.state == PeerState::Pending && !peer.confirmed_here {
            peer.erase(tx)?;
        }
    }
    Ok(())
}

/// Notes the link over which a `Fetch` or a `Look` goes, and how long its answer may take.
fn await_first_answer(tx: &Tx<'_>, pairing: &mut Pairing, link: Link) {
    pairing.link = Some(link);
    let timeout = match &mut pairing.tries {
        Some(tries) => tries.on_connected(tx.now.running),
        None => STEP_DEADLINE,
    };
    pairing.deadline = tx.now.running + timeout;
}

/// Returns the request for a preview, which has only the name of what was scanned and a fresh key.
fn begin_look(tx: &mut Tx<'_>, pairing: &mut Pairing, link: Link, scanned: Scanned) -> NextRequest {
    await_first_answer(tx, pairing, link);
    let secret = Box::new(XWingSecret::generate(tx.rng));
    let request = PairRequest::Look {
        name: scanned.name(),
        receiver: secret.public().to_vec(),
    };
    pairing.handshake = Handshake::ScannerAwaitsPreview {
        scanned: Box::new(scanned),
        secret,
    };
    Some((link, request))
}

/// Why a finished handshake must not become a relationship, given the extras of the inviter's
/// profile. A check-in needs the company of its preview. Any other pairing must not be a second one
/// with a company, unless our person gave it another name.
fn reason_to_decline(
    tx: &Tx<'_>,
    pairing: &Pairing,
    extras: &Extras,
    tag: &Hash,
) -> StoreResult<Option<Refusal>> {
    let proven = company_key::proven_by(extras, tag, Role::Inviter);
    if let ScanPurpose::CheckIn { key, .. } = pairing.purpose {
        return Ok((proven != Some(key)).then_some(Refusal::OtherCompany {}));
    }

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
    let proof = domain::sign_proof(tx, &rest.transcript, Role::Scanner)?;
    let is_public = pairing.is_inviter_public || any_is_open_to_all(&our_profile.addresses);
    let mailboxes = pairing.plan_mailboxes(tx, is_public)?;
    let mut our_profile = our_profile.clone();
    if pairing.withholds_name && our_profile.kind == NodeKind::Person {
        our_profile.name.clear();
    }
    let encoded = Extras::from_option(proof.as_ref())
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
    /// Begins a pairing as the scanner of the invitation or counter code in `text`. Returns the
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
        let scanned = parse_scanned(text)?;
        if let Scanned::Code(code) = &scanned {
            check_code(tx, code, petname.as_deref())?;
        }

        // A different petname means that this is another node at the same address.
        let platform = Platform::load(tx)?;
        let mut connected_as = connected_at(tx, &scanned.addresses_for(platform))?;
        if petname.is_some() && petname != connected_as {
            connected_as = None;
        }
        // A code is not used up, so we can refuse without contacting its company. That is not done
        // if we would call through a relay, since the code's addresses are then private ones,
        // which many nodes share.
        if matches!(scanned, Scanned::Code(_))
            && let Some(peer) = connected_as.take()
            && scanned.relays_for(platform).is_empty()
        {
            return Err(Refusal::ConnectedAlready { peer }.into());
        }

        let (id, addresses) = self.begin_scan(tx, &scanned, ScanPurpose::Pair)?;
        let pairing = self.pairings.get_mut(id).expect("it was just made");
        pairing.connected_as = connected_as;
        pairing.requested_petname = petname;
        Ok((id, scanned, addresses))
    }

    /// Prepares to dial the maker of an invitation or a counter code. Returns the id of this scan,
    /// and the addresses to dial.
    ///
    /// # Errors
    /// `StepError::Refused` if what was scanned is expired or our own, or if too many pairings are
    /// open.
    pub(crate) fn begin_scan(
        &mut self,
        tx: &mut Tx<'_>,
        scanned: &Scanned,
        purpose: ScanPurpose,
    ) -> StepResult<(InvitationId, Vec<String>)> {
        match scanned {
            Scanned::Invitation(invitation) => check_invitation(tx, invitation)?,
            Scanned::Code(code) if CodeRow::find_by_name(tx, &code.name())?.is_some() => {
                return Err(Refusal::InvitationOwn {}.into());
            }
            Scanned::Code(code) if purpose.person().is_some() => erase_unconfirmed_scans(tx, code)?,
            Scanned::Code(_) => {}
        }

        if self.pairings.count(PairingQuota::Scanning) >= PENDING_MAX {
            return Err(Refusal::TooManyOpen {
                most: PENDING_MAX as u64,
            }
            .into());
        }

        let platform = Platform::load(tx)?;
        let mut addresses = scanned.addresses_for(platform);
        let id = InvitationId::random(tx.rng);
        let id = shared::with_shard_byte(tx, id)?;
        let mut pairing = Pairing::new(Role::Scanner, tx.now.running + STEP_DEADLINE);
        pairing.purpose = purpose;
        // Nobody has chosen a phone's name, so it would tell a company nothing.
        let is_of_company = self.last_previewed == Some(scanned.name());
        pairing.withholds_name =
            matches!(scanned, Scanned::Code(_)) || (platform == Platform::Phone && is_of_company);
        pairing.named_mailboxes = scanned.mailboxes_for(platform);
        pairing.relays = scanned.relays_for(platform);
        pairing.is_inviter_public = any_is_open_to_all(&addresses);
        if let Scanned::Code(code) = scanned {
            pairing.code = Some(code.name());
            if platform == Platform::Computer {
                let (tries, first_addresses) = Retries::new(code, id.as_bytes()[0], tx.now.running);
                pairing.tries = Some(Box::new(tries));
                addresses = first_addresses;
            }
        }

        let text = Zeroizing::new(scanned.to_text());
        pairing.handshake = handshake_for_text(tx, &text)?;
        if !pairing.relays.is_empty() {
            pairing.fallback_text = Some(text);
        }
        self.pairings.insert(id, pairing);
        if let Some(person) = purpose.person() {
            self.check_ins.insert(person, id);
        }
        Ok((id, addresses))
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

        pairing.handshake = handshake_for_text(tx, &text)?;
        pairing.link = None;
        pairing.deadline = tx.now.running + STEP_DEADLINE;
        Ok(Some((link, parse_scanned(&text)?)))
    }

    /// Handles the scanner's connection to the inviter. Returns the request to send: a `Look` for
    /// a preview, a `Fetch` for a counter code, or else message 1 of the handshake.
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
            pairing.tries = None;
            pairing.connected_as = None;
        }

        let is_look = matches!(pairing.purpose, ScanPurpose::Look(_));
        match pairing.take_handshake() {
            Handshake::ScannerDials { invitation, .. } if is_look => Ok(begin_look(
                tx,
                pairing,
                link,
                Scanned::Invitation(*invitation),
            )),
            Handshake::ScannerDialsCounter(code) if is_look => {
                Ok(begin_look(tx, pairing, link, Scanned::Code(*code)))
            }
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
            Handshake::ScannerDialsCounter(code) => {
                await_first_answer(tx, pairing, link);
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
            (Handshake::ScannerAwaitsPreview { scanned, secret }, answer) => {
                if let ScanPurpose::Look(ticket) = pairing.purpose {
                    let preview = scanned.open_preview(*secret, &answer);
                    let outcome = preview.map(|preview| (*scanned, preview));
                    self.finish_look(id, FinishedLook { ticket, outcome });
                }
                Ok(None)
            }
            (Handshake::ScannerAwaitsInvitation { code, secret }, answer) => {
                match open_fetch_answer(&code, *secret, &answer) {
                    Ok(invitation) => {
                        pairing.handshake = handshake_for_invitation(tx, invitation);
                        self.on_connected(tx, id, link)
                    }
                    Err(reason) => self.fail(tx, id, reason),
                }
            }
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
