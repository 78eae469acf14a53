//! A choice, from the user's yes to the loan.
//!
//! ```text
//! AwaitsSeller -> AwaitsTerms -> Lent      and from the first two -> Failed
//! ```
//!
//! A stranger is invited until it has connected with the offer's domain key. Then the seller is
//! told of the choice, the user's terms are signed, and only then is anything lent. The wish stays
//! open until that moment, so that the user can choose another offer if this one comes to nothing.

use std::time::Duration;

use allod_crypto::Zeroizing;
use serde::{Deserialize, Serialize};

use super::{
    compared,
    plan::{Plan, plan},
    row::{Deal, DealState, Failure, Invited, KEPT, Route, Source, WishRow},
};
use crate::{
    exchanges::offers::Chosen,
    model::{
        codec::Coded,
        id::{GrantId, InvitationId, RelationshipId},
        limits::{INVITATION_LIFETIME_MAX, PENDING_LIFETIME},
        market::{IntentId, MarketUrl},
        path::{FieldPath, Selector},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        capabilities::unless_too_old,
        case::Case,
        log,
        pairing::{by_offer, invitation::Awaited},
        relationship::Relationship,
        watch_event,
    },
    sharing::{
        agreement,
        clauses::are_same,
        grant::{Terms, check_terms},
        lending::check_lendable,
        terms::{
            Proposal, Propose, State,
            choice::{Choose, Loan, Standing},
        },
    },
    step::{
        command::{ChooseOffer, Mode, PeerState},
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

/// How long a choice waits. Each renewal shows the user's address to the seller's markets, which a
/// bait offer would use.
const WAIT_MAX: Duration = Duration::from_secs(3 * 86_400);

/// What a choice needs of the engine's memory.
pub(crate) trait Means {
    /// Opens an invitation that names only boxes at these markets, and admits only this seller.
    /// Returns its bytes too.
    fn invite_seller(
        &mut self,
        tx: &mut Tx<'_>,
        awaited: Awaited,
        at: &[MarketUrl],
    ) -> StepResult<(InvitationId, Vec<u8>)>;

    fn lend_to(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        terms: Terms,
    ) -> StepResult<GrantId>;
}

/// The wishes whose choice waits, so that a peer's message need not read all wishes.
#[derive(Default, Serialize, Deserialize)]
struct Waiting(Vec<IntentId>);

impl Coded for Waiting {}

impl Waiting {
    fn all(tx: &Tx<'_>) -> StoreResult<Vec<IntentId>> {
        Ok(tx.get::<Self>(&Key::meta("choices"))?.unwrap_or_default().0)
    }

    fn note(tx: &mut Tx<'_>, wish: &WishRow) -> StoreResult<()> {
        let mut all = Self::all(tx)?;
        all.retain(|id| *id != wish.id);
        if wish.is_waiting() {
            all.push(wish.id);
        }
        tx.put(&Key::meta("choices"), &Self(all));
        Ok(())
    }
}

/// Chooses an offer, and goes as far as is possible now. Returns the seller if it was told, and
/// whether all is lent.
pub(crate) fn choose(
    tx: &mut Tx<'_>,
    means: &mut impl Means,
    choice: ChooseOffer,
) -> StepResult<(Option<RelationshipId>, bool)> {
    let is_named = choice.only.is_some();
    let (
        mut wish,
        offer,
        Plan {
            lends,
            terms,
            route,
            ..
        },
    ) = plan(tx, choice)?;

    for path in &lends {
        let selector = Selector::Field(path.clone());
        if !is_named && selector.is_delicate() {
            return Err(Refusal::OfferAsksDelicate {
                id: offer.id.to_string(),
                path: path.to_string(),
            }
            .into());
        }
        check_terms(std::slice::from_ref(&selector), None, None, tx.wall())?;
        check_lendable(tx, None, &selector)?;
    }

    let at = tx.wall();
    let state = DealState::AwaitsSeller;
    let clauses = terms.clauses;
    let terms = terms.name;
    let deal = Deal {
        offer,
        at,
        lends,
        terms,
        clauses,
        route,
        state,
        peer: None,
        invited: None,
        wasted: 0,
    };
    wish.wake_at(tx, deal.waits_until());
    wish.deal = Some(deal);
    advance(tx, means, &mut wish)?;
    Waiting::note(tx, &wish)?;
    wish.save(tx);
    Ok((
        wish.deal.as_ref().and_then(|deal| deal.peer),
        !wish.is_waiting(),
    ))
}

impl Deal {
    fn entry(&self, stands: bool) -> Chosen {
        let offer = if let Source::Peer { id, .. } = self.offer.source {
            id
        } else {
            self.offer.id
        };
        Chosen { offer, stands }
    }

    /// The end of the loan. It counts from the user's yes, as the preview said.
    fn lends_until(&self) -> Timestamp {
        self.at.after(Duration::from_secs(self.offer.offer.keeps_s))
    }

    fn waits_until(&self) -> Timestamp {
        self.offer
            .offer
            .until
            .min(self.at.after(WAIT_MAX))
            .min(self.lends_until())
    }

    /// The relationship that the user's invitation led to.
    fn invitee(&self, tx: &Tx<'_>) -> StoreResult<Option<Relationship>> {
        self.invited.as_ref().map_or(
            Ok(None),
            |invited| Ok(by_offer::progress(tx, invited.id)?.1),
        )
    }

    fn is_with(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
        let is_seller = self
            .peer
            .map_or_else(|| self.offer.is_of(peer), |id| id == peer.id);
        Ok(is_seller
            || self
                .invitee(tx)?
                .is_some_and(|invitee| invitee.id == peer.id))
    }

    fn seller(&self, tx: &Tx<'_>) -> StoreResult<Option<Relationship>> {
        self.peer
            .map_or_else(|| self.offer.seller(tx), |id| Relationship::find(tx, id))
    }

    /// Why it may wait no longer.
    fn lapse(&self, tx: &Tx<'_>) -> StoreResult<Option<Failure>> {
        if self.waits_until() <= tx.wall() {
            return Ok(Some(if self.offer.offer.until <= tx.wall() {
                Failure::OfferEnded
            } else {
                Failure::TimedOut
            }));
        }
        if self.offer.is_blocked(tx, &compared::blocked(tx)?)? {
            return Ok(Some(Failure::Cancelled));
        }

        // One yes makes one relationship at most, and none if the user was told that it exists
        // already.
        let invitee = self
            .invitee(tx)?
            .filter(|peer| peer.state != PeerState::Pending);
        if invitee.is_none() && !self.route.theirs.is_empty() || self.seller(tx)?.is_some() {
            return Ok(None);
        }

        let is_unproven = invitee.is_some_and(|peer| !self.offer.is_of(&peer));
        Ok(Some(if is_unproven {
            Failure::Unproven
        } else {
            Failure::SellerGone
        }))
    }

    fn cancel_invitation(&mut self, tx: &mut Tx<'_>) {
        if let Some(invited) = self.invited.take() {
            tx.note(Note::Uninvited(invited.id));
        }
    }

    /// Makes sure that an invitation is on its way. Returns when to look again.
    fn invite(
        &mut self,
        tx: &mut Tx<'_>,
        means: &mut impl Means,
        wish: IntentId,
    ) -> StepResult<Timestamp> {
        let Source::Market {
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
            let (is_open, invitee) = by_offer::progress(tx, invited.id)?;
            // Whoever uses up one invitation after another must not spend our allowance at the
            // market.
            let pause = INVITATION_LIFETIME_MAX.min(Duration::from_secs(60 << self.wasted.min(6)));
            let renewal = match invitee {
                Some(pending) => pending.since.after(PENDING_LIFETIME),
                None => invited.at.after(if is_open {
                    INVITATION_LIFETIME_MAX
                } else {
                    pause
                }),
            };

            if (invited.at..renewal).contains(&tx.wall()) {
                return Ok(renewal);
            }
            self.wasted = self.wasted.saturating_add(u8::from(!is_open));
        }

        let (id, invitation) =
            means.invite_seller(tx, Awaited { seller, wish }, &self.route.theirs)?;
        let sealed = Choice {
            offer: hash,
            invitation,
        }
        .seal(&inbox, tx.rng);
        let post = Post::Choice(sealed.ok_or(Refusal::BadOffer {})?).encode();
        self.cancel_invitation(tx);

        self.invited = Some(Invited {
            id,
            at: tx.wall(),
            post,
            posted: Vec::new(),
        });
        watch_event::at_home(tx, "choice_due", wish);
        Ok(tx.wall().after(INVITATION_LIFETIME_MAX))
    }

    /// The agreement to lend under. If there is none yet, the user's terms are proposed.
    fn agreement(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<Option<Hash>> {
        let declined = || Refusal::TermsDeclined {
            peer: peer.petname.clone(),
        };
        let proposal = if let DealState::AwaitsTerms(id) = self.state {
            Proposal::find(tx, peer.id, id)?.ok_or_else(declined)?
        } else {
            let loan = Loan::Unasked {
                peer: peer.id.long(),
                purpose: self.offer.offer.purpose.clone(),
            };
            let choice = Choose {
                loan,
                named: Some(self.terms.clone()),
                propose: false,
            }
            .run(tx)?;

            if !are_same(&choice.mine.clauses, &self.clauses) {
                return Err(Refusal::NoSuchTerms {
                    name: self.terms.clone(),
                }
                .into());
            }

            match choice.standing {
                Standing::BuiltIn => return Ok(Some(agreement::built_in())),
                Standing::Proposed(known) if known.body.state() != State::Declined => *known,
                Standing::Proposed(_) | Standing::Unsent { .. } => {
                    Propose {
                        peer: peer.id.long(),
                        terms: choice.mine.name,
                        until: None,
                    }
                    .run(tx)?
                    .proposal
                }
                Standing::Differs | Standing::CannotSign => {
                    return Err(Refusal::TermsCannotBeSigned {
                        peer: peer.petname.clone(),
                    }
                    .into());
                }
            }
        };
        self.state = DealState::AwaitsTerms(proposal.body.id());
        if proposal.body.state() == State::Declined {
            Err(declined().into())
        } else {
            Ok(proposal.agreement)
        }
    }

    /// Lends once the terms are signed. Returns the grants.
    fn lend(
        &mut self,
        tx: &mut Tx<'_>,
        means: &mut impl Means,
        peer: &Relationship,
    ) -> StepResult<Option<Vec<GrantId>>> {
        let mut grants = Vec::new();
        if self.lends.is_empty() {
            return Ok(Some(grants));
        }
        let Some(agreement) = self.agreement(tx, peer)? else {
            return Ok(None);
        };

        let offer = &self.offer.offer;
        let agreement = Some(agreement);
        let until = Some(self.lends_until());
        for mode in [Mode::Follow, Mode::Once] {
            let fits = |path: &&FieldPath| path.record.kind.is_computed() == (mode == Mode::Once);
            let selectors: Vec<_> = self
                .lends
                .iter()
                .filter(fits)
                .cloned()
                .map(Selector::Field)
                .collect();
            if !selectors.is_empty() {
                let purpose = offer.purpose.clone();
                let terms = Terms {
                    selectors,
                    purpose,
                    mode,
                    until,
                    lease: None,
                    ask: None,
                    agreement,
                };
                grants.push(means.lend_to(tx, peer, terms)?);
            }
        }
        Ok(Some(grants))
    }
}

/// Takes a waiting choice as far as it can go. The caller saves the wish.
fn advance(tx: &mut Tx<'_>, means: &mut impl Means, wish: &mut WishRow) -> StepResult<()> {
    let Some(deal) = wish.deal.as_mut() else {
        return Ok(());
    };

    let Some(peer) = deal.seller(tx)? else {
        let again = deal.invite(tx, means, wish.id)?;
        wish.wake_at(tx, again);
        return Ok(());
    };

    deal.cancel_invitation(tx);
    deal.route = Route::default();
    match peer.state {
        PeerState::Closed => return Err(Refusal::PeerClosed { peer: peer.petname }.into()),
        PeerState::Frozen => return Err(peer.why_frozen().into()),
        _ if !peer.gets_values() => return Ok(()),
        _ => {}
    }
    if deal.peer.replace(peer.id).is_none() {
        log::append(tx, &peer, &deal.entry(true), None)?;
    }

    if let Some(grants) = deal.lend(tx, means, &peer)? {
        deal.state = DealState::Lent(grants);
        watch_event::of_case(tx, &peer, "choice_lent", wish.id);
        wish.end(tx)?;
    }
    Ok(())
}

/// Ends a waiting choice without a loan, and tells a seller who had heard of it. The caller saves
/// the wish.
pub(super) fn give_up(tx: &mut Tx<'_>, wish: &mut WishRow, why: Failure) -> StepResult<()> {
    let Some(deal) = wish.deal.as_mut().filter(|deal| deal.state.is_waiting()) else {
        return Ok(());
    };

    deal.state = DealState::Failed(why);
    deal.cancel_invitation(tx);
    let told = Relationship::find_optional(tx, deal.peer)?;
    if let Some(peer) =
        told.filter(|peer| matches!(peer.state, PeerState::Paired | PeerState::Restored))
    {
        unless_too_old(log::append(tx, &peer, &deal.entry(false), None))?;
    }
    if why != Failure::Cancelled {
        watch_event::at_home(tx, "choice_failed", wish.id);
    }
    Ok(Waiting::note(tx, wish)?)
}

/// Does what is due for a wish: its choice, its end, or its removal. A refusal here would block a
/// peer's log or a timer, so it ends the choice instead.
pub(crate) fn tend(tx: &mut Tx<'_>, means: &mut impl Means, id: IntentId) -> StepResult<()> {
    let Some(mut wish) = WishRow::find(tx, id)? else {
        return Ok(());
    };

    let waiting = wish.deal.as_ref().filter(|deal| deal.state.is_waiting());
    if let Some(why) = waiting.map(|deal| deal.lapse(tx)).transpose()?.flatten() {
        give_up(tx, &mut wish, why)?;
        wish.save(tx);
    }

    if wish.is_waiting() {
        let before = Zeroizing::new(wish.encode());
        match tx.attempt(|tx| advance(tx, means, &mut wish)) {
            Ok(()) if Zeroizing::new(wish.encode()) == before => {}
            Ok(()) => {
                Waiting::note(tx, &wish)?;
                wish.save(tx);
            }
            Err(StepError::Refused(refusal)) => {
                let Some(stored) = WishRow::find(tx, id)? else {
                    return Ok(());
                };
                wish = stored;
                match failure(&refusal) {
                    Some(why) => give_up(tx, &mut wish, why)?,
                    None => wish.wake_at(tx, tx.wall().after(PENDING_LIFETIME)),
                }
                wish.save(tx);
            }
            Err(stop) => return Err(stop),
        }
    }

    match wish.ended {
        None if wish.until <= tx.wall() => {
            watch_event::at_home(tx, "intent_changed", id);
            wish.end(tx)
        }
        Some(at) if at.after(KEPT) <= tx.wall() && !wish.is_waiting() => Ok(wish.remove(tx)?),
        Some(at) if at.after(KEPT) <= tx.wall() => {
            wish.wake_at(tx, tx.wall().after(KEPT));
            Ok(())
        }
        _ => Ok(()),
    }
}

/// What a refusal means for a choice. `None` if it may pass.
fn failure(refusal: &Refusal) -> Option<Failure> {
    match refusal {
        Refusal::NoAddress {} | Refusal::TooManyOpen { .. } => None,
        Refusal::TermsDeclined { .. } => Some(Failure::TermsDeclined),
        Refusal::PeerClosed { .. } => Some(Failure::SellerGone),
        _ => Some(Failure::CannotLend),
    }
}

fn waiting_for(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<IntentId>> {
    let mut found = Vec::new();
    for id in Waiting::all(tx)? {
        let deal = WishRow::find(tx, id)?.and_then(|wish| wish.deal);
        let peer = Relationship::find(tx, peer)?;
        if let Some((deal, peer)) = deal.zip(peer)
            && deal.is_with(tx, &peer)?
        {
            found.push(id);
        }
    }
    Ok(found)
}

/// Has the choices that wait for this peer looked at, since its message may have brought what they
/// wait for.
pub(crate) fn heard_from(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    waiting_for(tx, peer)?
        .into_iter()
        .for_each(|id| tx.note(Note::Wish(id)));
    Ok(())
}

/// Drops all that a relationship held of wishes and offers, once it is closed.
pub(crate) fn closed(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    crate::exchanges::offers::closed(tx, peer)?;
    heard_from(tx, peer.id)
}

/// Cancels the choices that waited when the backup was made, since the user may have cancelled them
/// later.
pub(crate) fn restored(tx: &mut Tx<'_>) -> StoreResult<()> {
    for mut wish in WishRow::all(tx)? {
        if let Some(deal) = wish.deal.as_mut().filter(|deal| deal.state.is_waiting()) {
            deal.state = DealState::Failed(Failure::Cancelled);
            deal.invited = None;
            Waiting::note(tx, &wish)?;
            wish.save(tx);
        }
    }
    Ok(())
}

/// Tells a seller again what became of the user's choices, since a restore may have lost those
/// entries.
pub(crate) fn repeat_choices(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
    for deal in WishRow::all(tx)?.into_iter().filter_map(|wish| wish.deal) {
        // A restored home does not know what it said later.
        if deal.peer == Some(peer.id) && peer.state == PeerState::Paired {
            unless_too_old(log::append(
                tx,
                peer,
                &deal.entry(!matches!(deal.state, DealState::Failed(_))),
                None,
            ))?;
        }
    }
    Ok(())
}
