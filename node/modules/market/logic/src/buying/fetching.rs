//! Fetches the offers for a quote request from the engine and from markets' boards, without
//! duplicates.

use std::{collections::BTreeMap, sync::Arc};

use allod_api::RelayUseJson;
use allod_handlers::{
    relays::own_relays::WAIT_MAX,
    server::{Api, Reply},
};
use allod_messages::quotable;
use allod_protocol::{
    exchanges::quote_requests::{
        BlockedDomains, ListQuoteRequestOffers, OfferView, Origin, QuoteRequestView, TermsFor,
    },
    model::{
        path::FieldPath,
        relay::{Board, BoardKind, RelayUrl},
    },
    step::command,
    wire::post::SignedOffer,
};
use allod_text::time_text::now;
use futures::future::join_all;
use tokio::time::Instant;

use super::{
    boards::{BoardCache, ReadExtent},
    market_sync::{self, JobKind, JobSchedule, problem_code},
    views::{self, OwnRelay},
};

/// Whether relays are contacted, or only cached offers are used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FetchMode {
    ContactRelays,
    CachedOnly,
}

/// An offer, with its signed form if only a board has it.
#[derive(Clone)]
pub struct FoundOffer {
    pub view: OfferView,
    pub signed: Option<Arc<SignedOffer>>,
}

/// What all versions of one standing offer have in common. The seller's key is part of it, so that
/// a forgery hides no real offer.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct StandingOfferKey {
    domain: String,
    seller_key: [u8; 32],
    name: String,
}

impl FoundOffer {
    /// Whether the offer has expired. A typed offer lasts as long as its quote request.
    pub fn has_expired(&self) -> bool {
        !matches!(self.view.origin, Origin::Typed { .. }) && self.view.offer.until <= now()
    }

    /// Returns `None` for a quote, a typed offer, and the offer of a peer without a domain.
    fn standing_offer_key(&self) -> Option<StandingOfferKey> {
        if self.view.is_quote {
            return None;
        }

        let (domain, seller_key) = match &self.view.origin {
            Origin::Typed { .. } | Origin::Peer { domain: None, .. } => return None,
            Origin::Peer {
                domain: Some(claim),
                ..
            } => (&claim.domain, claim.key),
            Origin::Relay { seller, .. } => (&seller.domain, seller.key),
        };
        Some(StandingOfferKey {
            domain: domain.clone(),
            seller_key,
            name: self.view.offer.name.clone(),
        })
    }
}

/// Everything that was found for a quote request.
pub struct FetchedOffers {
    /// Expired offers are included.
    pub offers: Vec<FoundOffer>,
    /// The user's relays, each with its problem if it had one.
    pub relays: Vec<RelayUseJson>,
    /// How many offers of boards are left out because the user blocked their domain.
    pub blocked_count: u64,
}

/// Whether a quote request has neither ended nor expired.
pub fn is_open(quote_request: &QuoteRequestView) -> bool {
    quote_request.ended.is_none() && now() < quote_request.until
}

/// Collects the offers for a quote request that could be chosen. It waits for relays for at most
/// [`WAIT_MAX`], and contacts none if the request has ended.
pub async fn fetch_offers(
    api: &Api,
    quote_request: &QuoteRequestView,
    mode: FetchMode,
) -> Reply<FetchedOffers> {
    let mut relays = Vec::new();
    let mut board_offers = Vec::new();
    if let Some(area) = &quote_request.area
        && is_open(quote_request)
    {
        let board = Board::new(BoardKind::Offers, quote_request.category, area);
        let mut own_relays = views::load_own_relays(api).await?;
        if mode == FetchMode::ContactRelays {
            refresh_from_relays(api, quote_request, &board, &mut own_relays).await?;
        }

        let cache = api.state::<BoardCache>();
        for relay in own_relays {
            if let Some(client) = &relay.client {
                board_offers.extend(cache.cached_offers(client.url(), &board).await);
            }
            relays.push(relay.json);
        }
    }

    let stored_offers = api
        .output(ListQuoteRequestOffers(quote_request.id.into()))
        .await?;
    let mut offers: Vec<_> = stored_offers
        .into_iter()
        .map(|view| FoundOffer { view, signed: None })
        .collect();
    offers.extend(convert_board_offers(api, quote_request, board_offers).await?);

    let mut offers = drop_older_versions(offers);
    retain_choosable(api, &mut offers).await?;

    let blocked_domains = api.output(BlockedDomains::List).await?;
    let count_before = offers.len();
    offers.retain(|offer| match &offer.signed {
        Some(signed) => !BlockedDomains::covers(&blocked_domains, &signed.seller.domain),
        None => true,
    });

    Ok(FetchedOffers {
        blocked_count: (count_before - offers.len()) as u64,
        offers,
        relays,
    })
}

/// Whether a seller may ask for this field: it can be lent, and its path has no characters that
/// would disguise it on a screen.
fn can_be_asked(path: &FieldPath) -> bool {
    let text = path.to_string();
    !path.record.kind.is_reserved() && quotable(&text) == text
}

/// Whether a choice may be posted at this relay. Plain `http` is local, so it must be one of the
/// user's relays.
fn may_post_choice_at(relay: &RelayUrl, own_urls: &[String]) -> bool {
    relay.as_str().starts_with("https://") || own_urls.iter().any(|url| url == relay.as_str())
}

/// Drops the offers that ask for what can't be lent, or whose seller can't be reached.
async fn retain_choosable(api: &Api, offers: &mut Vec<FoundOffer>) -> Reply<()> {
    let own_relays = views::load_own_relays(api).await?;
    let own_urls: Vec<_> = own_relays
        .into_iter()
        .map(|relay| relay.json.relay)
        .collect();
    let peers = api.output(command::Peers {}).await?;
    let peer_keys: Vec<_> = peers
        .into_iter()
        .filter_map(|peer| peer.domain)
        .map(|domain| domain.key)
        .collect();

    offers.retain(|offer| is_choosable(&offer.view, &own_urls, &peer_keys));
    Ok(())
}

fn is_choosable(view: &OfferView, own_urls: &[String], peer_keys: &[[u8; 32]]) -> bool {
    let is_lendable = view.offer.asks.iter().all(can_be_asked);
    match &view.origin {
        Origin::Typed { .. } => true,
        Origin::Peer { .. } => is_lendable,
        Origin::Relay { seller, relays } => {
            let has_mailbox = relays
                .iter()
                .any(|relay| may_post_choice_at(relay, own_urls));
            is_lendable && (has_mailbox || peer_keys.contains(&seller.key))
        }
    }
}

/// Reads the board and the quote request's mailbox at each usable relay, and records each relay's
/// problem.
async fn refresh_from_relays(
    api: &Api,
    quote_request: &QuoteRequestView,
    board: &Board,
    own_relays: &mut [OwnRelay],
) -> Reply<()> {
    let cache = api.state::<BoardCache>();
    let deadline = Instant::now() + WAIT_MAX;

    let mut usable = Vec::new();
    let mut board_reads = Vec::new();
    for OwnRelay { json, client } in own_relays {
        if let Some(client) = &*client {
            usable.push((json, client.url()));
            board_reads.push(cache.refresh(client, board, now(), deadline));
        }
    }

    let mailbox_reads = market_sync::run_quote_request_jobs(api, quote_request.id, deadline);
    let (board_results, slow_relays) = tokio::join!(join_all(board_reads), mailbox_reads);
    let slow_relays = slow_relays?;

    let schedule = api.state::<JobSchedule>();
    for ((json, url), result) in usable.into_iter().zip(board_results) {
        let lacks_quotes = slow_relays.contains(url)
            || schedule
                .last_error(quote_request.id, url, JobKind::Read)
                .is_some();
        let code = match result {
            Err(error) => Some(problem_code(&error)),
            Ok(ReadExtent::Whole) if !lacks_quotes => None,
            Ok(_) => Some("partly"),
        };
        json.problem = code.map(str::to_owned);
    }
    Ok(())
}

/// Converts the offers of boards that are available in the quote request's area, and compares each
/// with the user's terms. If the user has removed those terms, no offer counts as accepting them.
async fn convert_board_offers(
    api: &Api,
    quote_request: &QuoteRequestView,
    board_offers: Vec<Arc<SignedOffer>>,
) -> Reply<Vec<FoundOffer>> {
    let is_quote_request_area = |other: &_| {
        quote_request
            .area
            .as_ref()
            .is_some_and(|area| area.overlaps(other))
    };

    let mut offers = Vec::new();
    let mut terms_by_purpose = BTreeMap::new();
    for signed in board_offers {
        if !signed.offer.areas.iter().any(is_quote_request_area) {
            continue;
        }

        // A stranger can invent purposes. All unknown ones have the same terms, and share one key.
        let purpose = &signed.offer.purpose;
        let key = purpose.is_known().then(|| purpose.as_str().to_owned());
        if !terms_by_purpose.contains_key(&key) {
            let query = TermsFor {
                named: quote_request.terms.clone(),
                purpose: purpose.clone(),
            };
            let terms = api.find(query).await?;
            terms_by_purpose.insert(key.clone(), terms);
        }

        offers.push(FoundOffer {
            view: OfferView::from_board(&signed, terms_by_purpose[&key].as_ref()),
            signed: Some(signed),
        });
    }
    Ok(offers)
}

/// Leaves only the newest version of each standing offer. Of two that are equally new the first
/// stays, which is a peer's.
fn drop_older_versions(offers: Vec<FoundOffer>) -> Vec<FoundOffer> {
    let mut newest = Vec::<FoundOffer>::new();
    let mut index_by_key = BTreeMap::new();
    for offer in offers {
        let Some(key) = offer.standing_offer_key() else {
            newest.push(offer);
            continue;
        };

        match index_by_key.get(&key).copied() {
            None => {
                index_by_key.insert(key, newest.len());
                newest.push(offer);
            }
            Some(index) => {
                let known: &mut FoundOffer = &mut newest[index];
                if known.view.offer.issued < offer.view.offer.issued {
                    *known = offer;
                }
            }
        }
    }
    newest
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
    fn a_relay_on_this_machine_is_called_only_if_it_is_the_users() {
        let url = |text: &str| RelayUrl::parse(text).unwrap();
        let ours = ["http://127.0.0.1:8080".to_owned()];
        assert!(may_post_choice_at(&url("relay.example"), &ours));
        assert!(may_post_choice_at(&url("http://127.0.0.1:8080"), &ours));
        assert!(!may_post_choice_at(&url("http://127.0.0.1:631"), &ours));
    }
}
