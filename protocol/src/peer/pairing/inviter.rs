//! The inviter's side of a pairing: it makes invitations and answers the scanner's messages.

use std::time::Duration;

use allod_crypto::{
    Role,
    pairing::{BundleSecrets, Invitation, Inviter},
};

use super::{
    Pairings, STEP_DEADLINE, by_offer,
    entrances::Entrance,
    invitation::{InvitationRow, InvitationState, Invitee},
    open_profile, seal_profile, shelf,
    state::{Handshake, Load, take_keys},
};
use crate::{
    model::{
        address::any_is_open_to_all,
        codec::Coded,
        id::{InvitationId, Link},
        limits::{COMPANY_INVITATIONS_MAX, INVITATIONS_MAX, PENDING_MAX},
        market::MarketAccess,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{about, chosen::normalised, domain, markets, naming},
    step::{
        command::{InvitationView, PairingStage},
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::{
        body::Profile,
        counter::Fetch,
        extras::{Account, Extras},
        pair::{Attempt, PairAnswer, PairRequest},
    },
};

impl Pairings {
    /// Opens an invitation, and returns its id, text and expiry. It also names a box at each of our
    /// markets, unless everybody can dial one of `addresses`.
    pub fn invite(
        &mut self,
        tx: &mut Tx<'_>,
        addresses: &[String],
        lifetime: Duration,
        invitee: Invitee,
    ) -> StepResult<(InvitationId, String, Timestamp)> {
        let ours = Vec::from_iter(markets::ours(tx)?.iter().map(markets::Market::access));
        self.invite_at(tx, addresses, &ours, lifetime, invitee)
    }

    /// Like [`Self::invite`], with a person's boxes at these markets.
    pub(super) fn invite_at(
        &mut self,
        tx: &mut Tx<'_>,
        addresses: &[String],
        ours: &[MarketAccess],
        lifetime: Duration,
        Invitee {
            account,
            customer,
            ask,
        }: Invitee,
    ) -> StepResult<(InvitationId, String, Timestamp)> {
        let is_company = about::is_companys(tx)?;
        if customer.is_some() && !is_company {
            return Err(Refusal::OnlyCompaniesHaveAccounts {}.into());
        }

        account
            .iter()
            .chain(&customer)
            .try_for_each(|label| naming::check_account(label))?;
        let customer = customer
            .as_deref()
            .map(normalised)
            .filter(|customer| !customer.is_empty());
        let (most, most_begun) = if is_company {
            (COMPANY_INVITATIONS_MAX, COMPANY_INVITATIONS_MAX)
        } else {
            (INVITATIONS_MAX, PENDING_MAX)
        };
        if self.shelf.count_open(tx.wall()) >= most
            || self.pairings.count(Load::Inviting) >= most_begun
        {
            return Err(Refusal::TooManyOpen { most: most as u64 }.into());
        }

        let (chosen, entrance) = Entrance::ways_at(tx, addresses, ours)?;
        if chosen.is_empty() {
            return Err(Refusal::NoAddress {}.into());
        }

        let secrets = BundleSecrets::generate(tx.rng);
        let expires_s = tx.wall().after(lifetime).as_millis() / 1_000;
        let expires = Timestamp::from_millis(expires_s * 1_000);
        let invitation = Invitation::named(secrets.bundle().hash(), chosen, expires_s, tx.rng)
            .map_err(|_| Refusal::NoAddress {})?;
        let id = shelf::id_for(tx, &invitation.name().expect("it was made with one"))?;
        let row = InvitationRow {
            state: InvitationState::Open,
            expires,
            raw: invitation.to_bytes().to_vec(),
            secrets: secrets.to_bytes().to_vec(),
            account: account.map(Account),
            customer,
            ask,
            relationship: None,
            awaited: None,
        };
        tx.put(&Key::invitation(id), &row);
        self.shelf.add(id, expires);
        if let Some(entrance) = entrance {
            self.entrances.open(tx, id, &entrance, expires);
        }
        Ok((id, invitation.to_text().to_string(), expires))
    }

    /// Answers a request on the pairing channel. `None` refuses it without an answer.
    pub fn request(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        request: PairRequest,
        profile: &Profile,
    ) -> StepResult<Option<PairAnswer>> {
        match request {
            PairRequest::First { noise } => self.first(tx, link, None, &noise),
            PairRequest::Named { name, noise } => self.first(tx, link, Some(name), &noise),
            PairRequest::Fetch { code, receiver } => Ok(self.issue(
                tx,
                link,
                &Fetch {
                    code,
                    receiver: &receiver,
                },
            )?),
            PairRequest::Third { attempt, noise } => {
                let Some(id) = self.attempt(link, attempt) else {
                    return Ok(Some(PairAnswer::Failed));
                };

                let pairing = self.pairings.get_mut(id).expect("found by its attempt");
                let Handshake::InviterAwaitsThird(state) =
                    std::mem::replace(&mut pairing.handshake, Handshake::Idle)
                else {
                    return self.broken(tx, id);
                };

                match state.on_third(&noise, tx.rng) {
                    Ok((next, noise)) => {
                        pairing.handshake = Handshake::InviterAwaitsFifth(Box::new(next));
                        pairing.deadline = tx.now.running + STEP_DEADLINE;
                        Ok(Some(PairAnswer::Fourth { noise }))
                    }
                    Err(_) => self.broken(tx, id),
                }
            }
            PairRequest::Fifth {
                attempt,
                noise,
                profile: theirs,
            } => {
                let Some(id) = self.attempt(link, attempt) else {
                    return Ok(Some(PairAnswer::Failed));
                };

                let pairing = self.pairings.get_mut(id).expect("found by its attempt");
                let Handshake::InviterAwaitsFifth(state) =
                    std::mem::replace(&mut pairing.handshake, Handshake::Idle)
                else {
                    return self.broken(tx, id);
                };

                let extras = Extras::of(pairing.account.as_ref());
                let Ok(paired) = state.on_fifth(&noise) else {
                    return self.broken(tx, id);
                };

                let (keys, rest) = take_keys(paired);
                let Ok(theirs) =
                    open_profile(&keys.profile_key, &rest.transcript, Role::Scanner, &theirs)
                else {
                    return self.broken(tx, id);
                };

                if !by_offer::admits(tx, id, &rest.transcript, &theirs)?
                    || pairing.code.is_some() && !self.counter.finishes(tx, link)?
                {
                    return self.broken(tx, id);
                }

                let is_public = any_is_open_to_all(&profile.addresses)
                    || any_is_open_to_all(&theirs.0.addresses);
                let extras = extras.with_some(pairing.plan_boxes(tx, is_public)?);
                let ours = extras
                    .with_some(domain::proof(tx, &rest.transcript, Role::Inviter)?)
                    .behind(profile.encode());
                let sealed = seal_profile(
                    &keys.profile_key,
                    &rest.transcript,
                    Role::Inviter,
                    &ours,
                    tx,
                );
                self.compare(tx, id, keys, rest, theirs)?;
                Ok(Some(PairAnswer::Done { profile: sealed }))
            }
            PairRequest::Declined { attempt } => {
                let declined = self
                    .pairings
                    .over(link)
                    .find(|(_, pairing)| pairing.is_declined_by(attempt));
                if let Some(id) = declined.map(|(id, _)| id) {
                    let pairing = self.pairings.get(id).expect("found by its attempt");
                    // Its clock may be a moment ahead of ours.
                    let late = pairing.deadline <= tx.now.running + 2 * STEP_DEADLINE;
                    let is_over = pairing.stage == PairingStage::Waiting && late;
                    let why = match pairing.stage {
                        PairingStage::Open => Refusal::BrokenOff {},
                        _ if is_over => Refusal::PairingTimedOut {},
                        _ => Refusal::OtherDeclined {},
                    };
                    self.broken_off(tx, id)?;
                    self.abandon(tx, id, why)?;
                }
                Ok(Some(PairAnswer::Failed))
            }
        }
    }

    pub(super) fn attempt(&self, link: Link, attempt: Attempt) -> Option<InvitationId> {
        self.pairings
            .over(link)
            .find(|(_, pairing)| pairing.attempt == Some(attempt))
            .map(|(id, _)| id)
    }

    /// Fails a handshake and erases its pending relationship, which could otherwise become paired
    /// after our person saw the failure.
    fn broken(&mut self, tx: &mut Tx<'_>, id: InvitationId) -> StepResult<Option<PairAnswer>> {
        self.abandon(tx, id, Refusal::PairingFailed {})?;
        Ok(Some(PairAnswer::Failed))
    }

    /// Handles the first message. This is the only place where an invitation is used up.
    fn first(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        name: Option<[u8; 16]>,
        noise: &[u8],
    ) -> StepResult<Option<PairAnswer>> {
        let named = name.map(|name| shelf::id_for(tx, &name)).transpose()?;
        // The counter has limited this attempt already, so a flood of first messages must not hold
        // it up.
        if let Some(id) = named
            && let Some(pairing) = self.pairings.get_mut(id)
            && pairing.link == Some(link)
        {
            match std::mem::replace(&mut pairing.handshake, Handshake::Idle) {
                Handshake::InviterIssued {
                    secrets,
                    invitation,
                } => {
                    return self.second(tx, (id, link), &invitation, *secrets, noise);
                }
                other => pairing.handshake = other,
            }
        }

        if !self.is_in_pace(link, tx.now.running) {
            return Ok(None);
        }

        let found = match name {
            Some(name) => {
                shelf::stored(tx, &name)?.map_or(Ok(None), |id| shelf::fits(tx, id, noise))?
            }
            None => self.shelf.search(tx, noise)?,
        };
        let Some((id, mut row, invitation)) = found else {
            return Ok(None);
        };
        if row.state == InvitationState::Used {
            self.recall(tx, id)?.others_tried += 1;
            return Ok(Some(PairAnswer::Used));
        }
        if row.state == InvitationState::Cancelled || row.expires <= tx.wall() {
            return Ok(Some(PairAnswer::Expired));
        }

        self.recall(tx, id)?.ask = row.ask.take();
        let secrets = BundleSecrets::from_bytes(&row.secrets);
        by_offer::note_used(tx, &row);
        row.state = InvitationState::Used;
        row.secrets.clear();
        tx.put(&Key::invitation(id), &row);
        self.shelf.spend(id, row.expires);
        self.entrances.spend(id);
        let Ok(secrets) = secrets else {
            return self.broken(tx, id);
        };
        self.second(tx, (id, link), &invitation, secrets, noise)
    }

    /// Begins the attempt of a genuine first message, and answers it.
    fn second(
        &mut self,
        tx: &mut Tx<'_>,
        (id, link): (InvitationId, Link),
        invitation: &Invitation,
        secrets: BundleSecrets,
        noise: &[u8],
    ) -> StepResult<Option<PairAnswer>> {
        let attempt = tx.random_bytes();
        let pairing = self
            .pairings
            .get_mut(id)
            .expect("the caller holds this pairing");
        pairing.attempt = Some(attempt);
        pairing.link = Some(link);
        pairing.deadline = tx.now.running + STEP_DEADLINE;
        match Inviter::begin(invitation, secrets, tx.rng)
            .and_then(|inviter| inviter.on_first(noise))
        {
            Ok((state, noise)) => {
                pairing.handshake = Handshake::InviterAwaitsThird(Box::new(state));
                Ok(Some(PairAnswer::Second { attempt, noise }))
            }
            Err(_) => self.broken(tx, id),
        }
    }

    /// Cancels an unused invitation. Returns whether it was open.
    pub(super) fn cancel(&mut self, tx: &mut Tx<'_>, id: InvitationId) -> StoreResult<bool> {
        let key = Key::invitation(id);
        let Some(mut row) = tx
            .get::<InvitationRow>(&key)?
            .filter(|row| row.state == InvitationState::Open)
        else {
            return Ok(false);
        };

        row.state = InvitationState::Cancelled;
        row.secrets.clear();
        row.ask = None;
        tx.put(&key, &row);
        self.shelf.spend(id, row.expires);
        self.entrances.spend(id);
        Ok(true)
    }

    /// All invitations that are known.
    pub fn invitations(&self, tx: &Tx<'_>) -> StoreResult<Vec<InvitationView>> {
        let rows = tx.scan_all::<InvitationRow>(&Key::table(Table::Invitations))?;
        let view = |(key, row): (Key, InvitationRow)| InvitationView {
            id: InvitationId::from_bytes(key.sixteen(0)),
            expires: row.expires,
            markets: row.markets(),
            state: match row.state {
                InvitationState::Used => "used",
                InvitationState::Cancelled => "cancelled",
                InvitationState::Open if row.expires <= tx.wall() => "expired",
                InvitationState::Open => "open",
            },
        };
        let mut views: Vec<InvitationView> = rows.into_iter().map(view).collect();
        views.sort_by_key(|view| view.expires);
        Ok(views)
    }

    /// Closes all open invitations.
    pub fn cancel_all(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        for (key, _) in tx.scan_all::<InvitationRow>(&Key::table(Table::Invitations))? {
            let id = InvitationId::from_bytes(key.sixteen(0));
            if self.cancel(tx, id)? {
                self.end(tx, id, Refusal::PairingCancelled {});
            }
        }
        Ok(())
    }
}
