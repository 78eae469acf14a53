//! What a choice would do. The preview and the choice itself both ask here, so they can't differ.

use super::{
    compared::{self, Blocked, from_market, gathered, terms_for},
    row::{Held, Route, Source, WishRow},
};
use crate::{
    model::{market::MarketUrl, path::FieldPath, refusal::Refusal},
    peer::{markets, relationship::Relationship},
    sharing::{
        clauses::sets::{BUILT_IN, Set},
        terms::choice::{Choose, Loan},
    },
    step::{
        command::{ChooseOffer, Picked},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::post::Post,
};

/// What is lent, under which terms, and how the seller is reached.
#[derive(Debug)]
pub struct Plan {
    pub lends: Vec<FieldPath>,
    pub terms: Set,
    /// It can be false only if nothing is lent.
    pub takes_terms: bool,
    pub route: Route,
}

/// Says what a choice would do, or refuses like it. It changes nothing, and does not look at the
/// values to lend.
#[derive(Debug)]
pub struct Preview(pub ChooseOffer);

impl Task for Preview {
    type Output = Plan;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Plan> {
        Ok(plan(tx, self.0)?.2)
    }
}

pub(super) fn plan(
    tx: &mut Tx<'_>,
    ChooseOffer {
        wish,
        offer,
        only,
        terms,
        shunned,
    }: ChooseOffer,
) -> StepResult<(WishRow, Held, Plan)> {
    let wish = WishRow::open(tx, &wish.long())?;
    let held = picked(tx, &wish, offer)?;
    let id = held.id.to_string();
    let offer = &held.offer;
    let named = terms.or_else(|| wish.terms.clone());
    if let Source::Typed { from, .. } = held.source {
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
    let takes_terms = held.takes(tx, Some(&wish), &terms)?;
    if !lends.is_empty() && !takes_terms {
        return Err(Refusal::OfferAgainstTerms {
            id,
            name: terms.name,
        }
        .into());
    }

    let seller = held.seller(tx)?;
    if let Some(peer) = seller.as_ref()
        && named.is_none()
        && terms.name == BUILT_IN
    {
        // As in any loan, what the two have signed comes before the built-in terms.
        let loan = Loan::Unasked {
            peer: peer.id.long(),
            purpose: offer.purpose.clone(),
        };
        terms = Choose {
            loan,
            named: None,
            propose: false,
        }
        .run(tx)?
        .mine;
    }

    let route = route(tx, &held, seller.as_ref(), &shunned)?;
    Ok((
        wish,
        held,
        Plan {
            lends,
            terms,
            takes_terms,
            route,
        },
    ))
}

fn picked(tx: &Tx<'_>, wish: &WishRow, offer: Picked) -> StepResult<Held> {
    let (id, found) = match offer {
        Picked::Held(id) => (
            id,
            gathered(tx, wish)?.into_iter().find(|held| held.id == id),
        ),
        Picked::Board(signed) => {
            let is_good = wish.is_met_by(&signed.offer)
                && !signed.offer.is_postdated(tx.wall())
                && !Blocked::covers(&compared::blocked(tx)?, &signed.seller.domain)
                && Post::read(&Post::Offer(signed.clone()).encode()).is_ok();
            (signed.id(), is_good.then(|| from_market(*signed, None)))
        }
    };
    Ok(found.ok_or_else(|| Refusal::NoSuchOffer { id: id.to_string() })?)
}

fn route(
    tx: &Tx<'_>,
    held: &Held,
    seller: Option<&Relationship>,
    shunned: &[MarketUrl],
) -> StepResult<Route> {
    if seller.is_some() {
        return Ok(Route::default());
    }
    let Source::Market { inbox, .. } = &held.source else {
        return Ok(Route::default());
    };

    let best = |all: Vec<MarketUrl>| {
        let others = Vec::from_iter(
            all.iter()
                .filter(|market| !shunned.contains(market))
                .cloned(),
        );
        if others.is_empty() { all } else { others }
    };

    let ours = best(
        markets::ours(tx)?
            .into_iter()
            .map(|market| market.url)
            .collect(),
    );
    if ours.is_empty() {
        return Err(Refusal::NoMarketToUse {}.into());
    }

    Ok(Route {
        ours,
        theirs: best(inbox.boxes.iter().map(|one| one.market.clone()).collect()),
    })
}
