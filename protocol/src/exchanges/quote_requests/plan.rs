//! What a choice would do. The preview and the choice itself both ask here, so they can't differ.

use super::{
    comparison::{self, BlockedDomains, from_signed_offer, gather_offers, terms_for},
    row::{HeldOffer, OfferSource, QuoteRequestRow, Route},
};
use crate::{
    model::{path::FieldPath, refusal::Refusal, relay::RelayUrl},
    peer::{relationship::Relationship, relays},
    sharing::{
        clauses::sets::{BUILT_IN, ClauseSet},
        terms::choice::{ChooseTerms, PlannedGrant},
    },
    step::{
        command::{ChooseOffer, ChosenOffer},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::post::Post,
};

/// What is lent, under which terms, and how the seller is reached.
#[derive(Debug)]
pub struct Plan {
    /// The fields that would be lent.
    pub lends: Vec<FieldPath>,
    /// The terms under which they would be lent.
    pub terms: ClauseSet,
    /// Whether the seller takes those terms. It can be false only if nothing is lent.
    pub takes_terms: bool,
    /// The relays through which the seller would be reached.
    pub route: Route,
}

/// Says what a choice would do, or refuses like it. It changes nothing, and does not look at the
/// values to lend.
#[derive(Debug)]
pub struct PreviewChoice(pub ChooseOffer);

impl Task for PreviewChoice {
    type Output = Plan;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Plan> {
        let (_, _, plan) = plan_choice(tx, self.0)?;
        Ok(plan)
    }
}

/// Checks a choice, and works out what it would do. Returns the quote request, the chosen offer and
/// the plan.
pub(super) fn plan_choice(
    tx: &mut Tx<'_>,
    choice: ChooseOffer,
) -> StepResult<(QuoteRequestRow, HeldOffer, Plan)> {
    let ChooseOffer {
        quote_request,
        offer,
        only,
        terms,
        avoided_relays: shunned,
    } = choice;
    let quote_request = QuoteRequestRow::find_open(tx, &quote_request.into())?;
    let held = find_picked_offer(tx, &quote_request, offer)?;
    let id = held.id.to_string();
    let offer = &held.offer;
    let named = terms.or_else(|| quote_request.terms.clone());

    if let OfferSource::Typed { from, .. } = held.source {
        return Err(Refusal::OfferIsTyped { from }.into());
    }
    if offer.until <= tx.wall() {
        return Err(Refusal::OfferEnded { id }.into());
    }
    if !offer.purpose.is_known() {
        return Err(Refusal::OfferPurposeUnknown { id }.into());
    }

    if let Some(other) = only
        .iter()
        .flatten()
        .find(|path| !offer.asks.contains(path))
    {
        return Err(Refusal::OfferDoesNotAsk {
            path: other.to_string(),
        }
        .into());
    }

    let mut lends = offer.asks.clone();
    lends.retain(|path| only.as_ref().is_none_or(|only| only.contains(path)));
    let mut terms = terms_for(tx, named.as_deref(), &offer.purpose)?;
    let takes_terms = held.takes_terms(tx, Some(&quote_request), &terms)?;
    if !lends.is_empty() && !takes_terms {
        return Err(Refusal::OfferAgainstTerms {
            id,
            name: terms.name,
        }
        .into());
    }

    let seller = held.find_seller(tx)?;
    if let Some(peer) = seller.as_ref()
        && named.is_none()
        && terms.name == BUILT_IN
    {
        // As for any grant, what the two have signed comes before the built-in terms.
        let choose = ChooseTerms {
            grant: PlannedGrant::Unasked {
                peer: peer.id.into(),
                purpose: offer.purpose.clone(),
            },
            named: None,
            propose: false,
        };
        terms = choose.run(tx)?.preferred;
    }

    let route = choose_route(tx, &held, seller.as_ref(), &shunned)?;
    let plan = Plan {
        lends,
        terms,
        takes_terms,
        route,
    };
    Ok((quote_request, held, plan))
}

/// Finds the offer that the user picked. One from a board must suit the quote request and be
/// validly signed.
fn find_picked_offer(
    tx: &Tx<'_>,
    quote_request: &QuoteRequestRow,
    offer: ChosenOffer,
) -> StepResult<HeldOffer> {
    let (id, found) = match offer {
        ChosenOffer::Held(id) => (
            id,
            gather_offers(tx, quote_request)?
                .into_iter()
                .find(|held| held.id == id),
        ),
        ChosenOffer::Board(signed) => {
            let is_valid = quote_request.is_met_by(&signed.offer)
                && !signed.offer.is_postdated(tx.wall())
                && !BlockedDomains::covers(
                    &comparison::load_blocked_domains(tx)?,
                    &signed.seller.domain,
                )
                // Decoding a post verifies its signature.
                && Post::decode(&Post::Offer(signed.clone()).encode()).is_ok();
            (
                signed.id(),
                is_valid.then(|| from_signed_offer(*signed, None)),
            )
        }
    };
    Ok(found.ok_or_else(|| Refusal::NoSuchOffer { id: id.to_string() })?)
}

/// The relays through which the seller is reached. There are none if it is connected already.
fn choose_route(
    tx: &Tx<'_>,
    held: &HeldOffer,
    seller: Option<&Relationship>,
    shunned: &[RelayUrl],
) -> StepResult<Route> {
    if seller.is_some() {
        return Ok(Route::default());
    }
    let OfferSource::Relay { inbox, .. } = &held.source else {
        return Ok(Route::default());
    };

    let own_relays = relays::load_ours(tx)?
        .into_iter()
        .map(|relay| relay.url)
        .collect();
    let ours = avoid_if_possible(own_relays, shunned);
    if ours.is_empty() {
        return Err(Refusal::NoRelayToUse {}.into());
    }

    let sellers_relays = inbox
        .mailboxes
        .iter()
        .map(|address| address.relay.clone())
        .collect();
    let theirs = avoid_if_possible(sellers_relays, shunned);
    Ok(Route { ours, theirs })
}

/// The relays that are not `shunned`, or all of them if that leaves none.
fn avoid_if_possible(relays: Vec<RelayUrl>, shunned: &[RelayUrl]) -> Vec<RelayUrl> {
    let mut preferred = relays.clone();
    preferred.retain(|relay| !shunned.contains(relay));
    if preferred.is_empty() {
        relays
    } else {
        preferred
    }
}
