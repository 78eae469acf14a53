//! Fetches the offers for a wish from the engine and from markets' boards, without duplicates.

use std::{collections::BTreeMap, sync::Arc};

use allod_api::MarketUseJson;
use allod_app::{
    markets::own_markets::WAIT_MAX,
    server::{Api, Reply},
};
use allod_core::market::client::MarketClient;
use allod_formats::time_text::now;
use allod_messages::quotable;
use allod_protocol::{
    exchanges::wishes::{BlockedDomains, ListWishOffers, OfferView, Origin, TermsFor, WishView},
    model::{
        market::{Board, BoardKind, MarketUrl},
        path::FieldPath,
    },
    step::command,
    wire::post::SignedOffer,
};
use futures::future::join_all;
use tokio::time::Instant;

use super::{
    boards::{Boards, Extent},
    market_sync,
    market_sync::{Schedule, Work, problem},
    views,
};

/// Whether markets are asked first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contact {
    Markets,
    Nobody,
}

/// An offer, with its signed form if only a board has it.
#[derive(Clone)]
pub struct FoundOffer {
    pub view: OfferView,
    pub signed: Option<Arc<SignedOffer>>,
}

impl FoundOffer {
    /// A typed offer lasts as long as its wish.
    pub fn has_ended(&self) -> bool {
        !matches!(self.view.origin, Origin::Typed { .. }) && self.view.offer.until <= now()
    }

    /// What makes two standing offers versions of one. The key is part of it, so that a forgery
    /// hides no real offer.
    fn identity(&self) -> Option<(String, [u8; 32], String)> {
        let (domain, key) = match &self.view.origin {
            _ if self.view.is_quote => return None,
            Origin::Typed { .. } => return None,
            Origin::Peer { domain, .. } => {
                domain.as_ref().map(|claim| (&claim.domain, claim.key))?
            }
            Origin::Market { seller, .. } => (&seller.domain, seller.key),
        };
        Some((domain.clone(), key, self.view.offer.name.clone()))
    }
}

/// All that was found for a wish. Offers that have ended are among it.
pub struct FetchedOffers {
    pub offers: Vec<FoundOffer>,
    pub markets: Vec<MarketUseJson>,
    /// How many offers of boards are left out since the user blocked their domain.
    pub blocked: u64,
}

pub fn is_open(wish: &WishView) -> bool {
    wish.ended.is_none() && now() < wish.until
}

/// Waits for markets for at most [`WAIT_MAX`]. None is contacted for a wish that has ended.
pub async fn fetch_offers(api: &Api, wish: &WishView, contact: Contact) -> Reply<FetchedOffers> {
    let board = match &wish.area {
        Some(at) if is_open(wish) => Some(Board::new(BoardKind::Offers, wish.category, at)),
        _ => None,
    };
    let mut markets = Vec::new();
    let mut signed = Vec::new();
    if let Some(board) = board {
        let mut ours = views::markets(api).await?;
        if contact == Contact::Markets {
            ask(api, wish, &board, &mut ours).await?;
        }
        for (usage, client) in ours {
            markets.push(usage);
            if let Some(client) = client {
                signed.extend(api.state::<Boards>().offers(client.url(), &board).await);
            }
        }
    }
    let held = api.output(ListWishOffers(wish.id.long())).await?;
    let mut offers = Vec::from_iter(
        held.into_iter()
            .map(|view| FoundOffer { view, signed: None }),
    );
    offers.extend(viewed(api, wish, signed).await?);
    let mut offers = choosable(api, newest(offers)).await?;

    let blocked = api.output(BlockedDomains::List).await?;
    let before = offers.len();
    offers.retain(|one| {
        one.signed
            .as_ref()
            .is_none_or(|signed| !BlockedDomains::covers(&blocked, &signed.seller.domain))
    });
    Ok(FetchedOffers {
        blocked: (before - offers.len()) as u64,
        offers,
        markets,
    })
}

/// Whether a seller can ask for this: it can be lent, and it reads as what it is.
fn can_be_asked(path: &FieldPath) -> bool {
    let written = path.to_string();
    !path.record.kind.is_reserved() && quotable(&written) == written
}

/// Whether a choice can be left at this market. Plain `http` is local, so it must be one of the
/// user's markets.
fn can_be_called(market: &MarketUrl, ours: &[String]) -> bool {
    market.as_str().starts_with("https://") || ours.iter().any(|url| url == market.as_str())
}

/// Leaves out the offers of others that could never be chosen.
async fn choosable(api: &Api, mut offers: Vec<FoundOffer>) -> Reply<Vec<FoundOffer>> {
    let ours = Vec::from_iter(
        views::markets(api)
            .await?
            .into_iter()
            .map(|(usage, _)| usage.market),
    );
    let peers = api.output(command::Peers {}).await?;
    let connected = Vec::from_iter(peers.into_iter().filter_map(|peer| Some(peer.domain?.key)));
    offers.retain(|one| {
        let is_lendable = one.view.offer.asks.iter().all(can_be_asked);
        match &one.view.origin {
            Origin::Typed { .. } => true,
            Origin::Peer { .. } => is_lendable,
            Origin::Market { seller, markets } => {
                let has_box = markets.iter().any(|market| can_be_called(market, &ours));
                is_lendable && (has_box || connected.contains(&seller.key))
            }
        }
    });
    Ok(offers)
}

/// Reads the board and the wish's box at each market, and notes what went wrong.
async fn ask(
    api: &Api,
    wish: &WishView,
    board: &Board,
    ours: &mut [(MarketUseJson, Option<MarketClient>)],
) -> Reply<()> {
    let boards = api.state::<Boards>();
    let end = Instant::now() + WAIT_MAX;
    let mut asked = Vec::from_iter(
        ours.iter_mut()
            .filter_map(|(usage, client)| Some((usage, client.as_ref()?))),
    );
    let reads = join_all(
        asked
            .iter()
            .map(|(_, client)| boards.read(client, board, now(), end)),
    );
    let (reads, slow) = tokio::join!(reads, market_sync::run_now(api, wish.id, end));
    let slow = slow?;
    let schedule = api.state::<Schedule>();

    for ((usage, client), read) in asked.iter_mut().zip(reads) {
        let lacks_quotes = slow.contains(client.url())
            || schedule.error(wish.id, client.url(), Work::Read).is_some();
        let problem = match read {
            Err(error) => Some(problem(&error)),
            Ok(extent) => (extent == Extent::Part || lacks_quotes).then_some("partly"),
        };
        usage.problem = problem.map(str::to_owned);
    }
    Ok(())
}

/// The offers of boards that can be had in the wish's area. None takes terms that the user has
/// removed.
async fn viewed(
    api: &Api,
    wish: &WishView,
    signed: Vec<Arc<SignedOffer>>,
) -> Reply<Vec<FoundOffer>> {
    let mut found = Vec::new();
    let mut terms = BTreeMap::new();
    for signed in signed {
        if !signed
            .offer
            .areas
            .iter()
            .any(|there| wish.area.as_ref().is_some_and(|here| here.overlaps(there)))
        {
            continue;
        }

        // A stranger can invent purposes, and all unknown ones have the same terms.
        let purpose = &signed.offer.purpose;
        let name = if purpose.is_known() {
            Some(purpose.as_str().to_owned())
        } else {
            None
        };
        if !terms.contains_key(&name) {
            let set = api
                .find(TermsFor {
                    named: wish.terms.clone(),
                    purpose: purpose.clone(),
                })
                .await?;
            terms.insert(name.clone(), set);
        }

        found.push(FoundOffer {
            view: OfferView::from_board(&signed, terms[&name].as_ref()),
            signed: Some(signed),
        });
    }
    Ok(found)
}

/// Keeps the newest version of each standing offer. Of two that are equally new the first stays,
/// which is a peer's.
fn newest(offers: Vec<FoundOffer>) -> Vec<FoundOffer> {
    let mut kept = Vec::<FoundOffer>::new();
    let mut places = BTreeMap::new();
    for one in offers {
        let place = one.identity().map_or(kept.len(), |identity| {
            *places.entry(identity).or_insert(kept.len())
        });
        match kept.get_mut(place) {
            Some(known) if known.view.offer.issued < one.view.offer.issued => *known = one,
            Some(_) => {}
            None => kept.push(one),
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reserved_or_disguised_path_can_not_be_asked_for() {
        let can = |text: &str| {
            text.parse::<FieldPath>()
                .is_ok_and(|path| can_be_asked(&path))
        };
        assert!(can("contact/me/name"));
        assert!(!can("intent/i-abc/text"));
        assert!(!can("contact/me\u{202e}/name"));
    }

    #[test]
    fn a_market_on_this_machine_is_called_only_if_it_is_the_users() {
        let url = |text: &str| MarketUrl::parse(text).unwrap();
        let ours = ["http://127.0.0.1:8080".to_owned()];
        assert!(can_be_called(&url("market.example"), &ours));
        assert!(can_be_called(&url("http://127.0.0.1:8080"), &ours));
        assert!(!can_be_called(&url("http://127.0.0.1:631"), &ours));
    }
}
