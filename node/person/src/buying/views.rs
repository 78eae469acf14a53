//! Turns the engine's wishes and choices into JSON, and says which markets may be used for a wish.

use allod_api::{ChoiceJson, ChoiceState, MarketUseJson, Time, WishJson};
use allod_app::{
    markets,
    server::{Api, Reply, rows::short_digest},
};
use allod_core::{
    failure::{Failure, NodeRefusal},
    market::client::MarketClient,
};
use allod_formats::{offer::Amount, text::registered_domain};
use allod_messages::quotable;
use allod_protocol::{
    exchanges::{
        wishes,
        wishes::{BoxState, DealState, DealView, ListMarketWork, Origin, WishState, WishView},
    },
    model::{market::MarketUrl, refusal::Code},
    peer::domain::{Standing, State},
    step::{command, command::PeerView},
};
use serde::Serialize;

use super::{
    market_sync::{Schedule, Work, problem},
    switches::Switches,
};

/// Whether a market is under a peer's registered domain. A mere claim does not count, or any peer
/// could shut one out.
fn runs(domain: &Standing, market: &MarketUrl) -> bool {
    let site = registered_domain(market.host());
    domain.checked.is_some() && site.is_some() && registered_domain(&domain.domain) == site
}

/// A market, with the problem `of_peer` if one of these peers runs it.
pub fn market_use(peers: &[PeerView], market: &MarketUrl) -> MarketUseJson {
    let peer = peers.iter().find(|peer| {
        peer.domain
            .as_ref()
            .is_some_and(|domain| runs(domain, market))
    });
    MarketUseJson {
        peer: peer.map(|peer| peer.peer.clone()),
        ..MarketUseJson::new(market, peer.map(|_| "of_peer"))
    }
}

/// The user's markets. One that a peer runs gets no client, since that peer could link an address
/// to the user.
pub async fn markets(api: &Api) -> Reply<Vec<(MarketUseJson, Option<MarketClient>)>> {
    let ours = markets::own_markets::clients(api).await?;
    let peers = api.output(command::Peers {}).await?;
    let each = ours.into_iter().map(|(market, client)| {
        let usage = market_use(&peers, &market.url);
        let client = usage.peer.is_none().then_some(client);
        (usage, client)
    });
    Ok(each.collect())
}

/// Turns a failure into wrong usage with this message, which gets the same facts.
pub fn misuse(id: &'static str, failure: impl Into<Failure>) -> Failure {
    Failure {
        id,
        code: Code::Usage,
        ..failure.into()
    }
}

/// A short name for what a preview shows.
pub fn digest(shown: &impl Serialize) -> String {
    format!(
        "{:016x}",
        short_digest(&serde_json::to_vec(shown).expect("it is plain data"))
    )
}

/// Refuses if the user saw another preview than this one.
pub fn check_digest(seen: Option<&str>, digest: &str) -> Reply<()> {
    if seen.is_some_and(|seen| seen != digest) {
        Err(NodeRefusal::PreviewChanged {}.into())
    } else {
        Ok(())
    }
}

/// Whether our own node has seen the domain name this key, and has heard nothing else since.
pub fn is_proven(domain: &Standing) -> bool {
    matches!(domain.state, State::Proven | State::Stale)
}

/// The seller's domain, unless nobody checked it, and else its name.
pub fn seller(origin: &Origin) -> &str {
    match origin {
        Origin::Typed { from, .. } => from,
        Origin::Peer {
            domain: Some(domain),
            ..
        } if is_proven(domain) => &domain.domain,
        Origin::Peer { peer, .. } => peer,
        Origin::Market { seller, .. } => &seller.domain,
    }
}

pub fn highest_price(wish: &WishView) -> Option<Amount> {
    let most = wish.price_max.as_ref()?;
    Some(Amount {
        cents: most.value.millionths()? / 10_000,
        currency: most.currency.clone(),
    })
}

pub async fn wish(api: &Api, wish: WishView) -> Reply<WishJson> {
    Ok(wishes(api, vec![wish]).await?.remove(0))
}

pub async fn wishes(api: &Api, wishes: Vec<WishView>) -> Reply<Vec<WishJson>> {
    let schedule = api.state::<Schedule>();
    let (boxes, choices) = api.output(ListMarketWork).await?;
    let one = |wish: WishView| {
        let waits = |market| {
            MarketUseJson::new(
                market,
                schedule
                    .error(wish.id, market, Work::Post)
                    .as_ref()
                    .map(problem),
            )
        };

        let having = boxes
            .iter()
            .filter(|one| one.wish == wish.id && one.state != BoxState::ToPost);
        let unposted = choices
            .iter()
            .filter(|choice| choice.wish == wish.id)
            .count();
        WishJson {
            intent: wish.id.long(),
            category: wish.category.into(),
            area: wish
                .area
                .as_ref()
                .map(ToString::to_string)
                .unwrap_or_default(),
            until: Time(wish.until),
            state: wish.state.into(),
            max: highest_price(&wish).map(Into::into),
            markets: having.map(|one| one.market.url.to_string()).collect(),
            waits_for: wish
                .markets
                .iter()
                .filter(|(_, has)| !has)
                .map(|(market, _)| waits(market))
                .collect(),
            sent_to: wish.sent.iter().map(|sent| sent.peer.clone()).collect(),
            choice: wish.deal.as_ref().map(|deal| choice(deal, unposted)),
            switch: None,
            terms: wish.terms,
            text: wish.text,
        }
    };
    let switches = api.load_row::<Switches>().await?;
    let mut all = Vec::new();

    for wish in wishes {
        let typed = switches.typed_choice(api, &wish).await?;
        let switch = switches.describe(api, &wish).await?;
        let mut json = WishJson {
            switch,
            ..one(wish)
        };
        if typed.is_some() {
            json.state = WishState::Chosen.into();
            json.choice = typed;
        }
        all.push(json);
    }
    Ok(all)
}

/// Describes a choice that has yet to be posted at this many markets.
fn choice(deal: &DealView, unposted: usize) -> ChoiceJson {
    let (state, because) = match &deal.state {
        DealState::Lent(_) => (ChoiceState::Lent, None),
        DealState::AwaitsSeller if unposted > 0 && unposted == deal.route.theirs.len() => {
            (ChoiceState::Queued, Some("unposted"))
        }
        DealState::AwaitsSeller => (ChoiceState::Queued, Some("seller")),
        DealState::AwaitsTerms(_) => (ChoiceState::Queued, Some("terms")),
        DealState::Failed(why) => (
            ChoiceState::Failed,
            Some(match why {
                wishes::DealFailure::Cancelled => ChoiceJson::CANCELLED,
                wishes::DealFailure::OfferEnded => "ended",
                wishes::DealFailure::TermsDeclined => "declined",
                wishes::DealFailure::SellerGone => "gone",
                wishes::DealFailure::CannotLend => "impossible",
                wishes::DealFailure::TimedOut => "late",
                wishes::DealFailure::Unproven => "unproven",
            }),
        ),
    };
    ChoiceJson {
        offer: deal.offer.id.long(),
        state: state.into(),
        name: quotable(&deal.offer.offer.name),
        from: seller(&deal.offer.origin).to_owned(),
        peer: deal.peer.clone(),
        grant: if let DealState::Lent(grants) = &deal.state {
            grants.first().map(|id| id.long())
        } else {
            None
        },
        because: because.map(str::to_owned),
    }
}

#[cfg(test)]
mod tests {
    use allod_formats::time_text::now;

    use super::*;

    #[test]
    fn only_a_domain_that_was_proven_shuts_a_market_out() {
        let market = MarketUrl::parse("https://www.market.example").unwrap();
        let domain = "nope.market.example".to_owned();
        let claimed = Standing {
            domain,
            key: [0; 32],
            state: State::Unchecked,
            checked: None,
            moved: None,
        };
        assert!(!runs(&claimed, &market));
        assert!(runs(
            &Standing {
                state: State::Gone,
                checked: Some(now()),
                ..claimed
            },
            &market
        ));
    }
}
