//! A choice, from the user's consent to the grant.
//!
//! ```text
//! AwaitsSeller -> AwaitsTerms -> Lent      and from the first two -> Failed
//! ```
//!
//! A stranger is invited until it has connected with the offer's domain key. Then the seller is
//! notified of the choice, the user's terms are signed, and only then is anything lent. The quote
//! request stays open until that moment, so that the user can choose another offer if this one
//! comes to nothing.

use std::time::Duration;

use allod_crypto::Zeroizing;
use serde::{Deserialize, Serialize};

use super::{
    comparison,
    plan::plan_choice,
    row::{
        Deal, DealFailure, DealState, OfferSource, QuoteRequestRow, RETENTION, Route,
        SentInvitation,
    },
};
use crate::{
    exchanges::offers::Chosen,
    model::{
        codec::Coded,
        id::{GrantId, InvitationId, RelationshipId},
        limits::{INVITATION_LIFETIME_MAX, PENDING_LIFETIME},
        path::{FieldPath, Selector},
        refusal::Refusal,
        relay::{QuoteRequestId, RelayUrl},
        time::Timestamp,
    },
    peer::{
        capabilities::ignore_peer_too_old,
        case::Case,
        log,
        pairing::{by_offer, invitation::AwaitedSeller},
        relationship::Relationship,
        watch_event,
    },
    sharing::{
        agreement,
        clauses::are_same,
        grant::{GrantTerms, check_terms},
        lending::check_lendable,
        lent_address,
        terms::{
            NegotiationState, Proposal, Propose,
            choice::{ChooseTerms, PlannedGrant, TermsStatus},
        },
    },
    step::{
        command::{ChooseOffer, EventKind, Mode, PeerState},
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{Note, StepError, StepResult, Tx},
    },
    wire::{
        header::Hash,
        post::{Choice, Post},
    },
};

/// How long a choice waits. Each renewal shows the user's address to the seller's relays, which a
/// bait offer would use.
const WAIT_MAX: Duration = Duration::from_secs(3 * 86_400);

/// What a choice needs of the engine's memory.
pub(crate) trait DealContext {
    /// Opens an invitation that names only mailboxes at these relays, and admits only this seller.
    /// Returns its bytes too.
    fn invite_seller(
        &mut self,
        tx: &mut Tx<'_>,
        awaited: AwaitedSeller,
        at: &[RelayUrl],
    ) -> StepResult<(InvitationId, Vec<u8>)>;

    /// Makes a grant to the seller, and returns its id.
    fn lend_to(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        terms: GrantTerms,
    ) -> StepResult<GrantId>;
}

/// The quote requests whose choice waits, so that a peer's message need not read all the others.
#[derive(Default, Serialize, Deserialize)]
struct WaitingChoices(Vec<QuoteRequestId>);

impl Coded for WaitingChoices {}

impl WaitingChoices {
    fn load(tx: &Tx<'_>) -> StoreResult<Vec<QuoteRequestId>> {
        Ok(tx.get::<Self>(&Key::meta("choices"))?.unwrap_or_default().0)
    }

    /// Adds a quote request to the list or removes it, according to whether its choice waits.
    fn update(tx: &mut Tx<'_>, quote_request: &QuoteRequestRow) -> StoreResult<()> {
        let mut ids = Self::load(tx)?;
        ids.retain(|id| *id != quote_request.id);
        if quote_request.has_waiting_choice() {
            ids.push(quote_request.id);
        }
        tx.put(&Key::meta("choices"), &Self(ids));
        Ok(())
    }
}

/// Records the user's choice of an offer for a quote request, and takes it as far as is possible
/// now: inviting the seller, proposing terms, lending. Returns the seller's relationship if it was
/// notified of the choice, and whether the choice is complete, with all its fields lent.
pub(crate) fn choose(
    tx: &mut Tx<'_>,
    context: &mut impl DealContext,
    choice: ChooseOffer,
) -> StepResult<(Option<RelationshipId>, bool)> {
    let has_named_fields = choice.only.is_some();
    let (mut quote_request, offer, plan) = plan_choice(tx, choice)?;

    let connected_seller = offer.find_seller(tx)?.map(|peer| peer.id);
    let selectors: Vec<Selector> = plan.lends.iter().cloned().map(Selector::Field).collect();
    let purpose = Some(&offer.offer.purpose);
    let address = lent_address::resolve(tx, connected_seller, purpose, &selectors, None)?;
    for (path, selector) in plan.lends.iter().zip(&selectors) {
        // A sensitive field is lent only if the user named it.
        if !has_named_fields && selector.is_sensitive() {
            return Err(Refusal::OfferAsksDelicate {
                id: offer.id.to_string(),
                path: path.to_string(),
            }
            .into());
        }
        check_terms(std::slice::from_ref(selector), None, None, tx.wall())?;
        check_lendable(tx, connected_seller, &address, selector, &selectors)?;
    }

    let deal = Deal {
        offer,
        at: tx.wall(),
        lends: plan.lends,
        address,
        terms: plan.terms.name,
        clauses: plan.terms.clauses,
        route: plan.route,
        state: DealState::AwaitsSeller,
        peer: None,
        invited: None,
        wasted_invitations: 0,
    };
    quote_request.set_deadline(tx, deal.waits_until());
    quote_request.deal = Some(deal);

    advance(tx, context, &mut quote_request)?;
    WaitingChoices::update(tx, &quote_request)?;
    quote_request.save(tx);

    let seller = quote_request.deal.as_ref().and_then(|deal| deal.peer);
    Ok((seller, !quote_request.has_waiting_choice()))
}

impl Deal {
    /// The entry that informs the seller of this choice, or that it has failed.
    fn to_entry(&self) -> Chosen {
        let offer = match self.offer.source {
            OfferSource::Peer { id, .. } => id,
            _ => self.offer.id,
        };
        let stands = !matches!(self.state, DealState::Failed(_));
        Chosen { offer, stands }
    }

    /// The end of the grant. It counts from the user's consent, as the preview showed.
    fn lends_until(&self) -> Timestamp {
        self.at.after(Duration::from_secs(self.offer.offer.keeps_s))
    }

    /// When the choice fails if nothing was lent by then: at the end of the offer, after
    /// [`WAIT_MAX`], or when the grant would end, whichever is first.
    fn waits_until(&self) -> Timestamp {
        self.offer
            .offer
            .until
            .min(self.at.after(WAIT_MAX))
            .min(self.lends_until())
    }

    /// The relationship that the user's invitation led to.
    fn invitee(&self, tx: &Tx<'_>) -> StoreResult<Option<Relationship>> {
        let Some(invited) = &self.invited else {
            return Ok(None);
        };
        let (_, invitee) = by_offer::invitation_progress(tx, invited.id)?;
        Ok(invitee)
    }

    /// Whether this peer is the seller, or has used the invitation.
    fn involves(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
        let is_seller = match self.peer {
            Some(id) => id == peer.id,
            None => self.offer.is_made_by(peer),
        };
        Ok(is_seller
            || self
                .invitee(tx)?
                .is_some_and(|invitee| invitee.id == peer.id))
    }

    /// The relationship with the seller of the chosen offer, or `None` if we are not connected with
    /// it.
    fn find_seller(&self, tx: &Tx<'_>) -> StoreResult<Option<Relationship>> {
        match self.peer {
            Some(id) => Relationship::find(tx, id),
            None => self.offer.find_seller(tx),
        }
    }

    /// The reason why this waiting choice must now fail, or `None` if it can go on waiting.
    fn find_failure(&self, tx: &Tx<'_>) -> StoreResult<Option<DealFailure>> {
        if self.waits_until() <= tx.wall() {
            return Ok(Some(if self.offer.offer.until <= tx.wall() {
                DealFailure::OfferEnded
            } else {
                DealFailure::TimedOut
            }));
        }
        if self
            .offer
            .is_blocked(tx, &comparison::load_blocked_domains(tx)?)?
        {
            return Ok(Some(DealFailure::Cancelled));
        }

        // One consent leads to at most one new relationship, and to none if the user was shown that
        // the seller is connected already. In that case the route is empty.
        let invitee = self
            .invitee(tx)?
            .filter(|peer| peer.state != PeerState::Pending);
        let awaits_stranger = invitee.is_none() && !self.route.theirs.is_empty();
        if awaits_stranger || self.find_seller(tx)?.is_some() {
            return Ok(None);
        }

        let is_unproven = invitee.is_some_and(|peer| !self.offer.is_made_by(&peer));
        Ok(Some(if is_unproven {
            DealFailure::Unproven
        } else {
            DealFailure::SellerGone
        }))
    }

    fn cancel_invitation(&mut self, tx: &mut Tx<'_>) {
        if let Some(invited) = self.invited.take() {
            tx.note(Note::InvitationDropped(invited.id));
        }
    }

    /// Makes sure that the seller, with whom we are not connected yet, has a valid invitation to
    /// pair. If there is none or it is due for renewal, seals a new one into a post for the
    /// seller's relays. Returns when to check again.
    fn ensure_invited(
        &mut self,
        tx: &mut Tx<'_>,
        context: &mut impl DealContext,
        quote_request: QuoteRequestId,
    ) -> StepResult<Timestamp> {
        let OfferSource::Relay {
            seller,
            inbox,
            hash,
            ..
        } = self.offer.source.clone()
        else {
            return Err(Refusal::NoSuchOffer {
                id: self.offer.id.to_string(),
            }
            .into());
        };

        if let Some(invited) = &self.invited {
            let (is_open, invitee) = by_offer::invitation_progress(tx, invited.id)?;
            // An invitation that was used without leading to a relationship is replaced after 1, 2,
            // 4, … minutes, so that nobody can use up our allowance at the relay that way.
            let pause = INVITATION_LIFETIME_MAX
                .min(Duration::from_secs(60 << self.wasted_invitations.min(6)));
            let renewal = match invitee {
                Some(pending) => pending.since.after(PENDING_LIFETIME),
                None if is_open => invited.at.after(INVITATION_LIFETIME_MAX),
                None => invited.at.after(pause),
            };

            if (invited.at..renewal).contains(&tx.wall()) {
                return Ok(renewal);
            }
            if !is_open {
                self.wasted_invitations = self.wasted_invitations.saturating_add(1);
            }
        }

        let (id, invitation) = context.invite_seller(
            tx,
            AwaitedSeller {
                seller,
                quote_request,
            },
            &self.route.theirs,
        )?;
        let sealed = Choice {
            offer: hash,
            invitation,
        }
        .seal(&inbox, tx.rng);
        let post = Post::Choice(sealed.ok_or(Refusal::BadOffer {})?).encode();
        self.cancel_invitation(tx);

        self.invited = Some(SentInvitation {
            id,
            at: tx.wall(),
            post,
            posted: Vec::new(),
        });
        watch_event::emit(tx, EventKind::ChoiceDue, quote_request);
        Ok(tx.wall().after(INVITATION_LIFETIME_MAX))
    }

    /// Returns the hash of the agreement to lend under, or `None` while the seller has not signed
    /// it. The user's terms are proposed if they have not been yet. Refuses if the seller declined
    /// them.
    fn negotiate_agreement(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
    ) -> StepResult<Option<Hash>> {
        let declined = || Refusal::TermsDeclined {
            peer: peer.petname.clone(),
        };
        let proposal = match self.state {
            DealState::AwaitsTerms(id) => Proposal::find(tx, peer.id, id)?.ok_or_else(declined)?,
            _ => match self.find_or_propose_terms(tx, peer)? {
                Some(proposal) => proposal,
                None => return Ok(Some(agreement::built_in_hash())),
            },
        };

        self.state = DealState::AwaitsTerms(proposal.body.id());
        if proposal.body.state() == NegotiationState::Declined {
            return Err(declined().into());
        }
        Ok(proposal.agreement)
    }

    /// Returns the proposal to the seller of the terms that the user saw, and makes one unless one
    /// exists that was not declined. Returns `None` for the built-in terms, which need no
    /// signature. Refuses if the user has changed the terms since choosing.
    fn find_or_propose_terms(
        &self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
    ) -> StepResult<Option<Proposal>> {
        let choose = ChooseTerms {
            grant: PlannedGrant::Unasked {
                peer: peer.id.into(),
                purpose: self.offer.offer.purpose.clone(),
            },
            named: Some(self.terms.clone()),
            propose: false,
        };
        let choice = choose.run(tx)?;
        if !are_same(&choice.preferred.clauses, &self.clauses) {
            let name = self.terms.clone();
            return Err(Refusal::NoSuchTerms { name }.into());
        }

        match choice.status {
            TermsStatus::BuiltIn => Ok(None),
            TermsStatus::Proposed(known) if known.body.state() != NegotiationState::Declined => {
                Ok(Some(*known))
            }
            TermsStatus::Proposed(_) | TermsStatus::Unsent { .. } => {
                let propose = Propose {
                    peer: peer.id.into(),
                    terms: choice.preferred.name,
                    until: None,
                };
                Ok(Some(propose.run(tx)?.proposal))
            }
            TermsStatus::Differs | TermsStatus::CannotSign => {
                let peer = peer.petname.clone();
                Err(Refusal::TermsCannotBeSigned { peer }.into())
            }
        }
    }

    /// Lends the chosen offer's fields to the seller, and returns the ids of the grants. Returns
    /// `None` while the seller has not signed the terms.
    fn lend(
        &mut self,
        tx: &mut Tx<'_>,
        context: &mut impl DealContext,
        peer: &Relationship,
    ) -> StepResult<Option<Vec<GrantId>>> {
        let mut grants = Vec::new();
        if self.lends.is_empty() {
            return Ok(Some(grants));
        }
        let Some(agreement) = self.negotiate_agreement(tx, peer)? else {
            return Ok(None);
        };

        let offer = &self.offer.offer;
        let agreement = Some(agreement);
        let until = Some(self.lends_until());
        // Computed answers are lent once, and all other fields follow their changes.
        for mode in [Mode::Follow, Mode::Once] {
            let has_mode =
                |path: &&FieldPath| path.record.kind.is_computed() == (mode == Mode::Once);
            let selectors: Vec<_> = self
                .lends
                .iter()
                .filter(has_mode)
                .cloned()
                .map(Selector::Field)
                .collect();
            if !selectors.is_empty() {
                let purpose = offer.purpose.clone();
                let terms = GrantTerms {
                    selectors,
                    purpose,
                    mode,
                    until,
                    lease: None,
                    ask: None,
                    agreement,
                    address: self.address.clone(),
                };
                grants.push(context.lend_to(tx, peer, terms)?);
            }
        }
        Ok(Some(grants))
    }
}

/// Takes the chosen offer to its next stages, as far as is possible now: invites the seller if we
/// are not connected, notifies it of the choice, proposes the terms, and once they are signed lends
/// the fields and ends the quote request. The caller saves its row.
fn advance(
    tx: &mut Tx<'_>,
    context: &mut impl DealContext,
    quote_request: &mut QuoteRequestRow,
) -> StepResult<()> {
    let Some(deal) = quote_request.deal.as_mut() else {
        return Ok(());
    };

    let Some(peer) = deal.find_seller(tx)? else {
        let retry_at = deal.ensure_invited(tx, context, quote_request.id)?;
        quote_request.set_deadline(tx, retry_at);
        return Ok(());
    };

    deal.cancel_invitation(tx);
    deal.route = Route::default();
    match peer.state {
        PeerState::Closed => return Err(Refusal::PeerClosed { peer: peer.petname }.into()),
        PeerState::Frozen => return Err(peer.frozen_refusal().into()),
        _ if !peer.may_receive_values() => return Ok(()),
        _ => {}
    }
    if deal.peer.replace(peer.id).is_none() {
        log::append(tx, &peer, &deal.to_entry(), None)?;
    }

    if let Some(grants) = deal.lend(tx, context, &peer)? {
        deal.state = DealState::Lent(grants);
        watch_event::emit_for_case(tx, &peer, EventKind::ChoiceLent, quote_request.id);
        quote_request.end(tx)?;
    }
    Ok(())
}

/// Ends a waiting choice without a grant, and notifies a seller who knew of it. The caller saves
/// the quote request.
pub(super) fn fail_choice(
    tx: &mut Tx<'_>,
    quote_request: &mut QuoteRequestRow,
    failure_reason: DealFailure,
) -> StepResult<()> {
    let Some(deal) = quote_request
        .deal
        .as_mut()
        .filter(|deal| deal.state.is_waiting())
    else {
        return Ok(());
    };

    deal.state = DealState::Failed(failure_reason);
    deal.cancel_invitation(tx);
    if let Some(peer) = Relationship::find_optional(tx, deal.peer)?
        && matches!(peer.state, PeerState::Paired | PeerState::Restored)
    {
        ignore_peer_too_old(log::append(tx, &peer, &deal.to_entry(), None))?;
    }
    if failure_reason != DealFailure::Cancelled {
        watch_event::emit(tx, EventKind::ChoiceFailed, quote_request.id);
    }
    Ok(WaitingChoices::update(tx, quote_request)?)
}

/// Does what is due for a quote request: advances or fails its waiting choice, ends the request if
/// it has expired, and deletes it after its retention time. A refusal here would block a peer's log
/// or a timer, so it makes the choice fail or retry later instead.
pub(crate) fn handle_due(
    tx: &mut Tx<'_>,
    context: &mut impl DealContext,
    id: QuoteRequestId,
) -> StepResult<()> {
    let Some(mut quote_request) = QuoteRequestRow::find(tx, id)? else {
        return Ok(());
    };

    if let Some(deal) = &quote_request.deal
        && deal.state.is_waiting()
        && let Some(failure_reason) = deal.find_failure(tx)?
    {
        fail_choice(tx, &mut quote_request, failure_reason)?;
        quote_request.save(tx);
    }

    if quote_request.has_waiting_choice() {
        let before = Zeroizing::new(quote_request.encode());
        match tx.with_savepoint(|tx| advance(tx, context, &mut quote_request)) {
            Ok(()) if Zeroizing::new(quote_request.encode()) == before => {}
            Ok(()) => {
                WaitingChoices::update(tx, &quote_request)?;
                quote_request.save(tx);
            }
            Err(StepError::Refused(refusal)) => {
                // `advance` may have changed `quote_request` before its writes were undone.
                let Some(stored) = QuoteRequestRow::find(tx, id)? else {
                    return Ok(());
                };
                quote_request = stored;
                match failure_for(&refusal) {
                    Some(failure_reason) => fail_choice(tx, &mut quote_request, failure_reason)?,
                    None => quote_request.set_deadline(tx, tx.wall().after(PENDING_LIFETIME)),
                }
                quote_request.save(tx);
            }
            Err(error) => return Err(error),
        }
    }

    match quote_request.ended {
        None if quote_request.until <= tx.wall() => {
            watch_event::emit(tx, EventKind::QuoteRequestChanged, id);
            quote_request.end(tx)
        }
        Some(at) if at.after(RETENTION) <= tx.wall() && !quote_request.has_waiting_choice() => {
            Ok(quote_request.remove(tx)?)
        }
        Some(at) if at.after(RETENTION) <= tx.wall() => {
            quote_request.set_deadline(tx, tx.wall().after(RETENTION));
            Ok(())
        }
        _ => Ok(()),
    }
}

/// The failure that a refusal causes for a waiting choice. `None` if the refusal is temporary, so
/// that the choice is retried.
fn failure_for(refusal: &Refusal) -> Option<DealFailure> {
    match refusal {
        Refusal::NoAddress {} | Refusal::TooManyOpen { .. } => None,
        Refusal::TermsDeclined { .. } => Some(DealFailure::TermsDeclined),
        Refusal::PeerClosed { .. } => Some(DealFailure::SellerGone),
        _ => Some(DealFailure::CannotLend),
    }
}

/// The quote requests whose waiting choice has this peer as its seller, or invited it.
fn choices_waiting_for(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<QuoteRequestId>> {
    let mut found = Vec::new();
    for id in WaitingChoices::load(tx)? {
        let deal = QuoteRequestRow::find(tx, id)?.and_then(|quote_request| quote_request.deal);
        let peer = Relationship::find(tx, peer)?;
        if let Some(deal) = deal
            && let Some(peer) = peer
            && deal.involves(tx, &peer)?
        {
            found.push(id);
        }
    }
    Ok(found)
}

/// Schedules a look at the choices that wait for this peer, since its message may have brought what
/// they wait for.
pub(crate) fn recheck_choices(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    for id in choices_waiting_for(tx, peer)? {
        tx.note(Note::QuoteRequestDue(id));
    }
    Ok(())
}

/// Drops all that a relationship held of quote requests and offers, once it is closed.
pub(crate) fn handle_closed(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    crate::exchanges::offers::handle_closed(tx, peer)?;
    recheck_choices(tx, peer.id)
}

/// Cancels the choices that waited when the backup was made, since the user may have cancelled them
/// later.
pub(crate) fn cancel_choices_after_restore(tx: &mut Tx<'_>) -> StoreResult<()> {
    for mut quote_request in QuoteRequestRow::load_all(tx)? {
        if let Some(deal) = quote_request
            .deal
            .as_mut()
            .filter(|deal| deal.state.is_waiting())
        {
            deal.state = DealState::Failed(DealFailure::Cancelled);
            deal.invited = None;
            WaitingChoices::update(tx, &quote_request)?;
            quote_request.save(tx);
        }
    }
    Ok(())
}

/// Sends a seller again what became of the user's choices, since a restore may have lost those
/// entries.
pub(crate) fn resend_choices(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
    for deal in QuoteRequestRow::load_all(tx)?
        .into_iter()
        .filter_map(|quote_request| quote_request.deal)
    {
        // If our own side was restored, we don't know what we sent after the backup.
        if deal.peer == Some(peer.id) && peer.state == PeerState::Paired {
            ignore_peer_too_old(log::append(tx, peer, &deal.to_entry(), None))?;
        }
    }
    Ok(())
}
