//! Routes that list, rename and sync paired peers: `/v1/peers` and `/v1/sync`.

use allod_api::{
    ChangesJson, DomainJson, FollowMarkets, Items, ListChanges, ListPeers, ListUntold, PeerJson,
    ProblemJson, RenamePeer, SetPeerAccount, SetPeerCustomer, ShowPeer, SyncPeers, Time,
    UntoldPeerJson, to_texts,
};
use allod_core::{domain_file::key_text, failure::NodeRefusal, market::client::MarketError};
use allod_protocol::{
    model::{
        address::any_is_open_to_all, limits::MARKETS_MAX, market::MarketUrl, refusal::Refusal,
        time::Timestamp,
    },
    operations::{
        customer_list::Label,
        view::{self, AllUntold},
    },
    peer::{domain::Standing, reach},
    step::command::{self, Direction, GrantView, NodeKind, PeerState, PeerView, Via},
};
use futures::future::join_all;

use crate::{
    customer_numbers::renumber,
    markets::ours,
    server::{Api, Reply, Routes},
};

/// A company may have too many for one step, in which nobody else would be served.
const PEERS_PER_STEP: usize = 100;

pub fn routes() -> Routes {
    routes!(
        "peers",
        [
            peers,
            untold,
            changes,
            peer,
            rename = |RenamePeer { name, to }| Ok(command::Rename { old: name, new: to }),
            peer_account,
            peer_customer,
            follow_markets,
            sync
        ]
    )
}

pub fn problem_json(id: &str, at: Timestamp) -> ProblemJson {
    ProblemJson {
        id: id.into(),
        message: allod_messages::english(id).0,
        at: Time(at),
        peer: None,
    }
}

/// Whether calls to this peer fail, and only a market that we do not use could help. One that gives
/// out only this machine's own addresses is here, or never wanted to be called.
#[must_use]
pub fn needs_market(peer: &PeerView, is_here: bool) -> bool {
    let has_other = !peer.other_markets.is_empty();
    // One that we have left still has to hear of it.
    let has_not_heard = peer.state == PeerState::Closed && peer.queued > 0 && has_other;
    if peer.state != PeerState::Paired && !has_not_heard
        || peer.online
        || peer.unrecognised.is_some()
    {
        return false;
    }

    // A company is meant to be online, so an address or a market at which it does not answer is no
    // way to it.
    let is_failing = peer.last_problem.is_some();
    if is_failing && has_other && peer.kind == Some(NodeKind::Vendor) {
        return true;
    }

    let has_way = !peer.markets.is_empty() || any_is_open_to_all(&peer.addresses);
    !has_way && (is_failing && !is_here || has_other)
}

/// What this node can call.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Dials {
    Addresses,
    /// A phone can't call an address.
    OnlyMarkets,
}

/// Whether a person is offered the other markets of a company. She is asked while the old way still
/// works, since a phone may be closed when it ends.
#[must_use]
pub fn offers_markets(peer: &PeerView, dials: Dials) -> bool {
    let is_needed = match peer.state {
        PeerState::Pending => false,
        PeerState::Closed => peer.queued > 0 || peer.untold.is_some(),
        _ => true,
    };
    let is_direct = match peer.via {
        Some(via) => via == Via::Direct,
        None => dials == Dials::Addresses && peer.last_problem.is_none(),
    };
    is_needed && !is_direct && peer.kind == Some(NodeKind::Vendor) && !peer.other_markets.is_empty()
}

pub fn domain_json(
    Standing {
        domain,
        key,
        state,
        checked,
        ..
    }: Standing,
) -> DomainJson {
    DomainJson {
        name: domain,
        key: key_text(&key),
        state: state.into(),
        checked: checked.map(Time),
    }
}

/// A peer, with the fields that `From` leaves empty.
pub fn peer_json(api: &Api, mut peer: PeerView) -> PeerJson {
    let only_here = api.host.hooks.only_here;
    let needs_market = needs_market(
        &peer,
        only_here.is_some_and(|only_here| only_here(&peer.addresses)),
    );

    // Only a node that calls addresses has that hook.
    let dials = if only_here.is_some() {
        Dials::Addresses
    } else {
        Dials::OnlyMarkets
    };
    let mut offered_markets = Vec::new();
    if needs_market || offers_markets(&peer, dials) {
        offered_markets.extend(
            peer.other_markets
                .iter()
                .take(MARKETS_MAX)
                .map(ToString::to_string),
        );
    }

    let last_problem = peer.last_problem.map(|(id, at)| problem_json(id, at));
    PeerJson {
        domain: peer.domain.take().map(domain_json),
        needs_market,
        offered_markets,
        last_problem,
        ..peer.into()
    }
}

async fn peers(api: Api, _: ListPeers) -> Reply<Items<PeerJson>> {
    if !api.is_company() {
        return Ok(api
            .output(command::Peers {})
            .await?
            .into_iter()
            .map(|peer| peer_json(&api, peer))
            .collect());
    }

    let mut peers = Vec::<PeerJson>::new();
    let mut after = None;
    loop {
        let page = api
            .output(command::SomePeers {
                after,
                limit: PEERS_PER_STEP,
            })
            .await?;
        after = page.get(PEERS_PER_STEP - 1).map(|last| last.id);
        peers.extend(page.into_iter().map(|peer| peer_json(&api, peer)));
        if after.is_none() {
            peers.sort_by(|one, other| one.peer.cmp(&other.peer));
            return Ok(Items::all(peers));
        }
    }
}

async fn untold(api: Api, _: ListUntold) -> Reply<Items<UntoldPeerJson>> {
    let all = match api.host.kind {
        #[cfg(not(target_arch = "wasm32"))]
        allod_core::kind::KindWord::Vendor => crate::listings::all(&api, view::stepwise::Untold)
            .await?
            .into_iter()
            .collect(),
        _ => api.output(AllUntold).await?,
    };
    Ok(all
        .into_iter()
        .map(|(peer, untold)| UntoldPeerJson {
            peer,
            untold: untold.into(),
        })
        .collect())
}

async fn changes(api: Api, request: ListChanges) -> Reply<ChangesJson> {
    let (revision, changed) = api.event_buffer().changes.after(request.after);
    Ok(ChangesJson {
        revision,
        asks: api.event_buffer().changes.asks(),
        peers: changed.map(to_texts),
    })
}

pub(crate) async fn peer(api: Api, ShowPeer { name }: ShowPeer) -> Reply<PeerJson> {
    Ok(peer_json(&api, api.output(command::Peer { name }).await?))
}

async fn peer_account(
    api: Api,
    SetPeerAccount { name, account }: SetPeerAccount,
) -> Reply<PeerJson> {
    let id = renumber(&api, name, Label::Account(account)).await?;
    peer(api, ShowPeer::new(id.long())).await
}

async fn peer_customer(
    api: Api,
    SetPeerCustomer { name, customer }: SetPeerCustomer,
) -> Reply<PeerJson> {
    let id = renumber(&api, name, Label::Customer(customer)).await?;
    peer(api, ShowPeer::new(id.long())).await
}

async fn follow_markets(
    api: Api,
    FollowMarkets { name, markets }: FollowMarkets,
) -> Reply<PeerJson> {
    let markets: Option<Vec<MarketUrl>> = markets
        .iter()
        .map(|market| MarketUrl::parse(market))
        .collect();
    let markets = markets.ok_or(NodeRefusal::BadMarket {})?;
    let offered = api
        .output(command::Peer { name: name.clone() })
        .await?
        .other_markets;
    if let Some(other) = markets.iter().find(|market| !offered.contains(market)) {
        return Err(Refusal::NoSuchMarket {
            market: other.to_string(),
        }
        .into());
    }

    let markets = allowed_markets(&api, markets).await?;
    api.output(reach::FollowMarkets {
        peer: name.clone(),
        markets,
    })
    .await?;

    // The next call might otherwise be minutes away.
    api.output(command::Sync {
        peer: Some(name.clone()),
    })
    .await?;
    peer(api, ShowPeer::new(name)).await
}

/// Those of the first markets that this node may contact. Only a call shows that, since a name may
/// have a private address. A market that is merely down stays.
///
/// # Errors
/// [`NodeRefusal::MarketNotAllowed`] if it may contact none of them.
async fn allowed_markets(api: &Api, mut markets: Vec<MarketUrl>) -> Reply<Vec<MarketUrl>> {
    markets.truncate(MARKETS_MAX);
    let mut clients = Vec::new();
    for market in &markets {
        clients.push(ours::client(api, market).await?);
    }

    let calls = Vec::from_iter(
        clients
            .iter()
            .map(|client| client.about_within(ours::WAIT_MAX)),
    );
    let mut allowed = Vec::new();
    for (market, answer) in markets.iter().zip(join_all(calls).await) {
        if !matches!(answer, Err(MarketError::NotAllowed)) {
            allowed.push(market.clone());
        }
    }

    match markets.first() {
        Some(first) if allowed.is_empty() => Err(MarketError::NotAllowed.at(first)),
        _ => Ok(allowed),
    }
}

async fn sync(api: Api, request: SyncPeers) -> Reply<Items<PeerJson>> {
    #[cfg(not(target_arch = "wasm32"))]
    if api.is_company() && request.peer.is_none() {
        let mut peers = Vec::<PeerJson>::new();
        let mut after = None;
        loop {
            let page = api
                .output(command::SomePeers {
                    after,
                    limit: PEERS_PER_STEP,
                })
                .await?;
            after = page.get(PEERS_PER_STEP - 1).map(|last| last.id);
            for peer in page {
                let synced = api
                    .find(command::Sync {
                        peer: Some(peer.id.long()),
                    })
                    .await?;
                peers.extend(
                    synced
                        .into_iter()
                        .flatten()
                        .map(|peer| peer_json(&api, peer)),
                );
            }

            if after.is_none() {
                return Ok(Items::all(peers));
            }
        }
    }
    Ok(api
        .output(command::Sync { peer: request.peer })
        .await?
        .into_iter()
        .map(|peer| peer_json(&api, peer))
        .collect())
}

/// Everything that the person lends or has lent, to one peer or to all.
pub async fn loans(api: &Api, peer: Option<String>) -> Reply<Vec<GrantView>> {
    api.list_all(|page| view::Grants {
        direction: Some(Direction::Given),
        peer: peer.clone(),
        page,
    })
    .await
}

/// The name by which the engine knows the peer that the user named.
pub(crate) async fn petname(api: &Api, name: String) -> Reply<String> {
    match api.host.hooks.petname {
        Some(hook) => hook(api, &name).await,
        None => Ok(name),
    }
}
