//! The inviter's side of a pairing: it makes invitations and answers the scanner's messages.

use std::time::Duration;

use allod_crypto::{
    Role,
    pairing::{BundleSecrets, Invitation, Inviter},
};

use super::{
    Pairings, STEP_DEADLINE, by_offer,
    invitation::{InvitationRow, InvitationState, Invitee},
    invitation_index,
    invitation_mailboxes::InvitationMailboxes,
    open_profile, seal_profile,
    state::{Handshake, PairingQuota, derive_keys},
};
use crate::{
    model::{
        address::any_is_open_to_all,
        codec::Coded,
        id::{InvitationId, Link},
        limits::{COMPANY_INVITATIONS_MAX, INVITATIONS_MAX, PENDING_MAX},
        refusal::Refusal,
        relay::RelayAccess,
        time::Timestamp,
    },
    peer::{chosen_labels::normalise_label, company_key, domain, naming, relays, subject},
    step::{
        command::{InvitationView, PairingStage},
        store::StoreResult,
        table::{Key, Table},
        tx::{Note, StepResult, Tx},
    },
    wire::{
        body::Profile,
        extras::Account,
        pair::{AttemptId, PairAnswer, PairRequest},
    },
};

impl Pairings {
    /// Opens an invitation, and returns its id, text and expiry. It names some of `addresses`, and
    /// a mailbox at each of our relays.
    ///
    /// # Errors
    /// [`Refusal::TooManyOpen`], [`Refusal::NoAddress`], or a refusal of the invitee's labels.
    pub fn invite(
        &mut self,
        tx: &mut Tx<'_>,
        addresses: &[String],
        lifetime: Duration,
        invitee: Invitee,
    ) -> StepResult<(InvitationId, String, Timestamp)> {
        let accesses: Vec<_> = relays::load_ours(tx)?
            .iter()
            .map(relays::Relay::access)
            .collect();
        self.invite_at(tx, addresses, &accesses, lifetime, invitee)
    }

    /// Like [`Self::invite`], with a person's mailboxes at these relays.
    pub(super) fn invite_at(
        &mut self,
        tx: &mut Tx<'_>,
        addresses: &[String],
        accesses: &[RelayAccess],
        lifetime: Duration,
        invitee: Invitee,
    ) -> StepResult<(InvitationId, String, Timestamp)> {
        let Invitee {
            account,
            customer,
            ask,
        } = invitee;
        let is_company = subject::is_company(tx)?;
        if customer.is_some() && !is_company {
            return Err(Refusal::OnlyCompaniesHaveAccounts {}.into());
        }

        for label in account.iter().chain(&customer) {
            naming::check_account(label)?;
        }
        let customer = customer
            .as_deref()
            .map(normalise_label)
            .filter(|customer| !customer.is_empty());
        let account = account.filter(|account| !normalise_label(account).is_empty());
        if let Some(account) = &account {
            naming::check_shown_account(account)?;
        }
        if customer.is_some() && account.is_none() {
            return Err(Refusal::CustomerNeedsAccount {}.into());
        }

        let (open_max, begun_max) = if is_company {
            (COMPANY_INVITATIONS_MAX, COMPANY_INVITATIONS_MAX)
        } else {
            (INVITATIONS_MAX, PENDING_MAX)
        };
        if self.invitations.count_open(tx.wall()) >= open_max
            || self.pairings.count(PairingQuota::Inviting) >= begun_max
        {
            return Err(Refusal::TooManyOpen {
                most: open_max as u64,
            }
            .into());
        }

        let (mut ways, entrance) = InvitationMailboxes::prepare_ways_at(tx, addresses, accesses)?;
        ways.has_card = is_company;
        if ways.is_empty() {
            return Err(Refusal::NoAddress {}.into());
        }

        let secrets = BundleSecrets::generate(tx.rng);
        let expires_s = tx.wall().after(lifetime).as_millis() / 1_000;
        let expires = Timestamp::from_millis(expires_s * 1_000);
        let invitation = Invitation::new(secrets.bundle().hash(), ways, expires_s, tx.rng)
            .map_err(|_| Refusal::NoAddress {})?;
        let id = invitation_index::id_for(tx, &invitation.name());

        let row = InvitationRow {
            state: InvitationState::Open,
            expires,
            raw: invitation.to_bytes().to_vec(),
            secrets: secrets.to_bytes().to_vec(),
            account: account.map(Account),
            customer,
            ask,
            relationship: None,
            awaited_seller: None,
        };
        tx.put(&Key::invitation(id), &row);
        self.invitations.add(id, expires);
        tx.note(Note::InvitationChanged(id));
        if let Some(entrance) = entrance {
            self.entrances.open(tx, id, &entrance, expires);
        }
        Ok((id, invitation.to_text().to_string(), expires))
    }

    /// Answers a request of a handshake. `None` refuses it without an answer.
    pub fn on_request(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        request: PairRequest,
        profile: &Profile,
    ) -> StepResult<Option<PairAnswer>> {
        match request {
            PairRequest::First { name, noise } => self.on_first(tx, link, name, &noise),
            PairRequest::Third { attempt, noise } => match self.find_by_attempt(link, attempt) {
                Some(id) => self.on_third(tx, id, &noise),
                None => Ok(Some(PairAnswer::Failed)),
            },
            PairRequest::Fifth {
                attempt,
                noise,
                profile: sealed_profile,
            } => match self.find_by_attempt(link, attempt) {
                Some(id) => self.on_fifth(tx, id, &noise, &sealed_profile, profile),
                None => Ok(Some(PairAnswer::Failed)),
            },
            PairRequest::Declined { attempt } => {
                self.on_declined(tx, link, attempt)?;
                Ok(Some(PairAnswer::Failed))
            }
            PairRequest::Card(_) | PairRequest::Opening(_) => Ok(None),
        }
    }

    /// Answers message 3 of a pairing with message 4.
    fn on_third(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        noise: &[u8],
    ) -> StepResult<Option<PairAnswer>> {
        let pairing = self.pairings.get_mut(id).expect("found by its attempt");
        let Handshake::InviterAwaitsThird(state) = pairing.take_handshake() else {
            return self.fail_handshake(tx, id);
        };
        let Ok((next, noise)) = state.on_third(noise, tx.rng) else {
            return self.fail_handshake(tx, id);
        };

        pairing.handshake = Handshake::InviterAwaitsFifth(Box::new(next));
        pairing.deadline = tx.now.running + STEP_DEADLINE;
        Ok(Some(PairAnswer::Fourth { noise }))
    }

    /// Finishes the handshake with message 5 and the scanner's profile, and answers with our
    /// profile.
    fn on_fifth(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        noise: &[u8],
        sealed_profile: &[u8],
        our_profile: &Profile,
    ) -> StepResult<Option<PairAnswer>> {
        let pairing = self.pairings.get_mut(id).expect("found by its attempt");
        let Handshake::InviterAwaitsFifth(state) = pairing.take_handshake() else {
            return self.fail_handshake(tx, id);
        };
        let Ok(paired) = state.on_fifth(noise) else {
            return self.fail_handshake(tx, id);
        };

        let (keys, rest) = derive_keys(paired);
        let Ok(scanner) = open_profile(
            &keys.profile_key,
            &rest.transcript,
            Role::Scanner,
            sealed_profile,
        ) else {
            return self.fail_handshake(tx, id);
        };
        if !by_offer::admits_scanner(tx, id, &rest.transcript, &scanner)? {
            return self.fail_handshake(tx, id);
        }
        let (their_profile, _) = &scanner;
        let is_public = any_is_open_to_all(&our_profile.addresses)
            || any_is_open_to_all(&their_profile.addresses);
        let mailboxes = pairing.plan_mailboxes(tx, is_public)?;
        let encoded = domain::prove_while_pairing(tx, &rest.transcript, Role::Inviter)?
            .with_optional(pairing.account.clone())
            .with_optional(mailboxes)
            .with_optional(company_key::prove(tx, &rest.transcript, Role::Inviter)?)
            .append_to(our_profile.encode());
        let sealed = seal_profile(
            &keys.profile_key,
            &rest.transcript,
            Role::Inviter,
            &encoded,
            tx,
        );

        self.begin_comparing(tx, id, keys, rest, scanner)?;
        Ok(Some(PairAnswer::Done { profile: sealed }))
    }

    /// Ends the pairing on this link that the other side has declined, if there is one.
    fn on_declined(&mut self, tx: &mut Tx<'_>, link: Link, attempt: AttemptId) -> StoreResult<()> {
        let declined = self
            .pairings
            .on_link(link)
            .find(|(_, pairing)| pairing.is_declined_by(attempt));
        let Some((id, pairing)) = declined else {
            return Ok(());
        };

        // The other side also declines when its time is over, and its clock may be a moment ahead
        // of ours.
        let is_nearly_due = pairing.deadline <= tx.now.running + 2 * STEP_DEADLINE;
        let reason = match pairing.stage {
            PairingStage::Open => Refusal::BrokenOff {},
            PairingStage::Waiting if is_nearly_due => Refusal::PairingTimedOut {},
            _ => Refusal::OtherDeclined {},
        };
        self.erase_if_declined_late(tx, id)?;
        self.abandon(tx, id, reason)
    }

    /// The pairing that runs over this link under this attempt.
    pub(super) fn find_by_attempt(&self, link: Link, attempt: AttemptId) -> Option<InvitationId> {
        self.pairings
            .on_link(link)
            .find(|(_, pairing)| pairing.attempt == Some(attempt))
            .map(|(id, _)| id)
    }

    /// Fails a handshake and erases its pending relationship, which could otherwise become paired
    /// after our person saw the failure.
    fn fail_handshake(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
    ) -> StepResult<Option<PairAnswer>> {
        self.abandon(tx, id, Refusal::PairingFailed {})?;
        Ok(Some(PairAnswer::Failed))
    }

    /// Handles the first handshake message of a scanner. `name` names its invitation. `None`
    /// refuses the request without an answer, if it is over the rate limit or fits no invitation.
    fn on_first(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        name: [u8; 16],
        noise: &[u8],
    ) -> StepResult<Option<PairAnswer>> {
        if !self.admit_first_message(link, tx.now.running) {
            return Ok(None);
        }

        let Some((id, mut row, invitation)) =
            invitation_index::match_first_message(tx, &name, noise)?
        else {
            return Ok(None);
        };
        if row.state == InvitationState::Used {
            self.get_or_load(tx, id)?.others_tried += 1;
            return Ok(Some(PairAnswer::Used));
        }
        if row.state == InvitationState::Cancelled || row.expires <= tx.wall() {
            return Ok(Some(PairAnswer::Expired));
        }

        self.get_or_load(tx, id)?.ask = row.ask.take();
        let secrets = BundleSecrets::from_bytes(&row.secrets);
        by_offer::schedule_quote_request_check(tx, &row);
        self.use_up(tx, id, row);

        let Ok(secrets) = secrets else {
            return self.fail_handshake(tx, id);
        };
        self.answer_first(tx, (id, link), &invitation, secrets, noise)
    }

    /// Stores that an invitation is used, without its secrets and its ask.
    pub(super) fn use_up(&mut self, tx: &mut Tx<'_>, id: InvitationId, mut row: InvitationRow) {
        row.state = InvitationState::Used;
        row.secrets.clear();
        row.ask = None;
        tx.put(&Key::invitation(id), &row);
        self.invitations.mark_spent(id, row.expires);
        self.entrances.mark_spent(id);
        tx.note(Note::InvitationChanged(id));
    }

    /// Starts the inviter's handshake with a genuine first message, and answers with message 2 and
    /// a new random id for this attempt.
    fn answer_first(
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
            Err(_) => self.fail_handshake(tx, id),
        }
    }

    /// Cancels an unused invitation. Returns whether it was open.
    pub(super) fn cancel(&mut self, tx: &mut Tx<'_>, id: InvitationId) -> StoreResult<bool> {
        let key = Key::invitation(id);
        let Some(mut row) = tx.get::<InvitationRow>(&key)? else {
            return Ok(false);
        };
        if row.state != InvitationState::Open {
            return Ok(false);
        }

        row.state = InvitationState::Cancelled;
        row.secrets.clear();
        row.ask = None;
        tx.put(&key, &row);
        self.invitations.mark_spent(id, row.expires);
        self.entrances.mark_spent(id);
        tx.note(Note::InvitationChanged(id));
        Ok(true)
    }

    /// The views of all stored invitations in any state, ordered by expiry.
    pub fn list_invitations(&self, tx: &Tx<'_>) -> StoreResult<Vec<InvitationView>> {
        let mut views = Vec::new();
        for (key, row) in tx.scan_all::<InvitationRow>(&Key::table(Table::Invitations))? {
            let state = match row.state {
                InvitationState::Used => "used",
                InvitationState::Cancelled => "cancelled",
                InvitationState::Open if row.expires <= tx.wall() => "expired",
                InvitationState::Open => "open",
            };
            views.push(InvitationView {
                id: key.invitation_id(),
                expires: row.expires,
                relays: row.relays(),
                state,
            });
        }

        views.sort_by_key(|view| view.expires);
        Ok(views)
    }

    /// Closes all open invitations.
    pub fn cancel_all(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        for (key, _) in tx.scan_all::<InvitationRow>(&Key::table(Table::Invitations))? {
            let id = key.invitation_id();
            if self.cancel(tx, id)? {
                self.end(tx, id, Refusal::PairingCancelled {});
            }
        }
        Ok(())
    }
}
