//! Routes that list, rename and sync paired peers: `/v1/peers` and `/v1/sync`.

use allod_api::{
    ChangesJson, DomainJson, FailedPathJson, FollowRelays, Items, ListChanges, ListPeers,
    ListUndeliveredRevocations, ListUnreachable, PeerJson, ProblemJson, RenamePeer, SetPeerAccount,
    SetPeerCustomer, ShowPeer, SyncPeers, Time, UndeliveredPeerJson, to_texts,
};
use allod_protocol::{
    model::{
        address::any_is_open_to_all, id::RelationshipId, limits::RELAYS_MAX, lookup::PeerLookup,
        refusal::Refusal, relay::RelayUrl, sorting::CompactSort, time::Timestamp,
    },
    operations::{
        customer_list::Label,
        view::{self, ListUndeliveredEnds},
    },
    peer::{domain::Standing, routes},
    step::command::{self, Direction, GrantView, NodeKind, PeerState, PeerView, Via},
};
use allod_runtime::{
    domain_file::format_key, failed_path::FailedPath, failure::NodeRefusal,
    relay::client::RelayError,
};
use futures::future::join_all;

use crate::{
    index::customer_numbers::renumber,
    relays::own_relays,
    server::{Api, Reply, Routes, parse_page},
};

/// A company may have too many for one step, in which nobody else would be served.
const PEERS_PER_STEP: usize = 100;

pub fn routes() -> Routes {
    routes!(
        "peers",
        [
            peers,
            unreachable,
            undelivered,
            changes,
            peer,
            rename = |RenamePeer { name, to }| Ok(command::Rename { old: name, new: to }),
            peer_account,
            peer_customer,
            follow_relays,
            sync
        ]
    )
}

/// A problem with the English text of its message.
pub fn problem_json(id: &str, at: Timestamp) -> ProblemJson {
    ProblemJson {
        id: id.into(),
        message: allod_messages::english(id).0,
        at: Time(at),
        peer: None,
    }
}

/// Whether we must reach this peer but can't, and only a relay that we don't use for it yet could
/// help. The peer's `other_relays` are those that it has named, and that our user has not agreed
/// to contact.
///
/// `is_local` says that the peer gives out only this machine's own addresses. It then runs here, or
/// never wanted to be called.
#[must_use]
pub fn needs_relay(peer: &PeerView, is_local: bool) -> bool {
    let has_other_relays = !peer.other_relays.is_empty();
    // A peer that we have left still has to be notified of that.
    let awaits_farewell = peer.state == PeerState::Closed && peer.queued > 0 && has_other_relays;
    let must_be_reached = peer.state == PeerState::Paired || awaits_farewell;
    if !must_be_reached || peer.online {
        return false;
    }

    // A company is meant to be online, so an address or a relay at which it does not answer is no
    // route to it.
    let is_failing = peer.last_problem.is_some();
    if is_failing && has_other_relays && peer.kind == Some(NodeKind::Company) {
        return true;
    }

    let has_route = !peer.relays.is_empty() || any_is_open_to_all(&peer.addresses);
    !has_route && (has_other_relays || (is_failing && !is_local))
}

/// What this node can call.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum DialAbility {
    Addresses,
    /// A phone can't call an address.
    OnlyRelays,
}

/// Whether the person should be offered the relays that a company has named and that she has not
/// agreed to yet. That is so if she still needs to reach the company, and does not reach it
/// directly. She is asked while the old route still works, since a phone's app may be closed when
/// that ends.
#[must_use]
pub fn offers_relays(peer: &PeerView, dials: DialAbility) -> bool {
    let is_needed = match peer.state {
        PeerState::Pending => false,
        PeerState::Closed => peer.queued > 0 || peer.undelivered_revocations.is_some(),
        _ => true,
    };
    let is_direct = match peer.via {
        Some(via) => via == Via::Direct,
        None => dials == DialAbility::Addresses && peer.last_problem.is_none(),
    };
    is_needed && !is_direct && peer.kind == Some(NodeKind::Company) && !peer.other_relays.is_empty()
}

/// The relays through which something should leave for this peer now.
#[must_use]
pub fn relays_in_use(peer: &PeerView) -> &[RelayUrl] {
    match &peer.undelivered_revocations {
        Some(waiting) if !waiting.failing_relays.is_empty() => &waiting.failing_relays,
        _ => &peer.relays,
    }
}

/// Whether we try to reach this peer, so far in vain.
#[must_use]
pub fn is_sought(peer: &PeerView) -> bool {
    let is_failing = peer.last_problem.is_some() && peer.state != PeerState::Closed;
    !peer.online && (is_failing || peer.undelivered_revocations.is_some())
}

/// Why the relays and addresses of a peer were not reached, the most telling first.
#[must_use]
pub fn failed_paths(peer: &PeerView) -> Vec<FailedPath> {
    if !is_sought(peer) {
        return Vec::new();
    }
    FailedPath::to_peer(relays_in_use(peer), &peer.addresses)
}

fn failed_paths_json(peer: &PeerView) -> Vec<FailedPathJson> {
    let to_json = |path: FailedPath| FailedPathJson {
        kind: path.kind().to_owned(),
        cause: path.error.cause.as_str().to_owned(),
        direct: path.direct_cause().to_owned(),
        our_side: path.is_on_our_side(),
        via: path.error.via,
        host: path.host,
    };
    failed_paths(peer).into_iter().map(to_json).collect()
}

/// The domain that a peer names, and how its check went.
pub fn domain_json(standing: Standing) -> DomainJson {
    DomainJson {
        name: standing.domain,
        key: format_key(&standing.key),
        state: standing.state.into(),
        checked: standing.checked.map(Time),
    }
}

/// Converts a peer to JSON, and adds what the plain `From` conversion leaves empty: its domain, its
/// last problem, its failed paths, whether it needs a relay, and the relays to offer for it.
pub fn peer_json(api: &Api, mut peer: PeerView) -> PeerJson {
    let only_here = api.hook(|logic| logic.are_addresses_local);
    let is_local = only_here.is_some_and(|only_here| only_here(&peer.addresses));
    let needs_relay = needs_relay(&peer, is_local);

    // A phone, which can't dial addresses, does not set the hook `are_addresses_local`.
    let dials = if only_here.is_some() {
        DialAbility::Addresses
    } else {
        DialAbility::OnlyRelays
    };
    let offered_relays = if needs_relay || offers_relays(&peer, dials) {
        to_texts(peer.other_relays.iter().take(RELAYS_MAX))
    } else {
        Vec::new()
    };

    let last_problem = peer.last_problem.map(|(id, at)| problem_json(id, at));
    PeerJson {
        domain: peer.domain.take().map(domain_json),
        needs_relay,
        offered_relays,
        last_problem,
        failed_paths: failed_paths_json(&peer),
        ..peer.into()
    }
}

/// Handles `GET /v1/peers`.
async fn peers(api: Api, _: ListPeers) -> Reply<Items<PeerJson>> {
    if !api.is_company() {
        let peers = api.output(command::Peers {}).await?;
        return Ok(peers
            .into_iter()
            .map(|peer| peer_json(&api, peer))
            .collect());
    }

    let mut peers = Vec::<PeerJson>::new();
    let mut after = None;
    loop {
        let (page, next) = load_page_of_peers(&api, after).await?;
        after = next;
        peers.extend(page.into_iter().map(|peer| peer_json(&api, peer)));
        if after.is_none() {
            peers.compact_sort_by(|left, right| left.peer.cmp(&right.peer));
            return Ok(Items::single_page(peers));
        }
    }
}

/// The peers that follow `after` in the order of their ids, and the cursor of the next page if
/// there may be one.
async fn load_page_of_peers(
    api: &Api,
    after: Option<RelationshipId>,
) -> Reply<(Vec<PeerView>, Option<RelationshipId>)> {
    let limit = PEERS_PER_STEP;
    let page = api.output(command::SomePeers { after, limit }).await?;
    let next = page.get(limit - 1).map(|last| last.id);
    Ok((page, next))
}

/// Handles `GET /v1/unreachable`.
async fn unreachable(api: Api, request: ListUnreachable) -> Reply<Items<PeerJson>> {
    let limit = parse_page(request.limit, None)?.limit;
    if api.is_company() {
        // Its peers may be too many for one step.
        let all = peers(api, ListPeers::new()).await?.items.into_iter();
        let companies = all.filter(PeerJson::is_unreachable_company);
        return Ok(companies.take(limit).collect());
    }

    let companies = api.output(command::UnreachableCompanies { limit }).await?;
    Ok(companies
        .into_iter()
        .map(|company| peer_json(&api, company))
        .collect())
}

/// Handles `GET /v1/undelivered-revocations`, which lists the peers that have not yet received one
/// of our revocations or removals.
async fn undelivered(api: Api, _: ListUndeliveredRevocations) -> Reply<Items<UndeliveredPeerJson>> {
    let peers = match api.host.kind {
        #[cfg(not(target_arch = "wasm32"))]
        allod_runtime::kind::ConfiguredKind::Company => {
            crate::listings::collect_all(&api, view::stepwise::UndeliveredEnds)
                .await?
                .into_iter()
                .collect()
        }
        _ => api.output(ListUndeliveredEnds).await?,
    };

    let mut items = Vec::new();
    for (peer, undelivered) in peers {
        let mut failed_paths = Vec::new();
        // A company may have too many to look each one up.
        if !api.is_company() {
            let name = peer.clone().into();
            let view = api.output(command::Peer { name }).await;
            failed_paths.extend(view.iter().flat_map(failed_paths_json));
        }
        items.push(UndeliveredPeerJson {
            peer,
            undelivered: undelivered.into(),
            failed_paths,
        });
    }
    Ok(Items::single_page(items))
}

/// Handles `GET /v1/changes`. It returns the current revision, and the ids of the peers that
/// changed since the revision `after`. Without that list, the caller must reload everything.
async fn changes(api: Api, request: ListChanges) -> Reply<ChangesJson> {
    let (revision, changed) = api.event_buffer().changes.changed_since(request.after);
    Ok(ChangesJson {
        revision,
        asks: api.event_buffer().changes.asks_revision(),
        peers: changed.map(to_texts),
    })
}

/// Handles `GET /v1/peers/{name}`.
pub(crate) async fn peer(api: Api, ShowPeer { name }: ShowPeer) -> Reply<PeerJson> {
    show_peer(&api, name.into()).await
}

async fn show_peer(api: &Api, name: PeerLookup) -> Reply<PeerJson> {
    Ok(peer_json(api, api.output(command::Peer { name }).await?))
}

/// Handles `POST /v1/peers/{name}/account`.
async fn peer_account(
    api: Api,
    SetPeerAccount { name, account }: SetPeerAccount,
) -> Reply<PeerJson> {
    let id = renumber(&api, name.into(), Label::Account(account)).await?;
    show_peer(&api, id.into()).await
}

/// Handles `POST /v1/peers/{name}/customer`.
async fn peer_customer(
    api: Api,
    SetPeerCustomer { name, customer }: SetPeerCustomer,
) -> Reply<PeerJson> {
    let id = renumber(&api, name.into(), Label::Customer(customer)).await?;
    show_peer(&api, id.into()).await
}

/// Handles `POST /v1/peers/{name}/relays`, by which the user agrees to reach one peer through
/// relays that the peer has named. The peer is then tried at once.
async fn follow_relays(api: Api, FollowRelays { name, relays }: FollowRelays) -> Reply<PeerJson> {
    let relays: Option<Vec<RelayUrl>> = relays.iter().map(|relay| RelayUrl::parse(relay)).collect();
    let relays = relays.ok_or(NodeRefusal::BadRelay {})?;

    let peer_view = api
        .output(command::Peer {
            name: name.clone().into(),
        })
        .await?;
    let offered = peer_view.other_relays;
    if let Some(other) = relays.iter().find(|relay| !offered.contains(relay)) {
        return Err(Refusal::NoSuchRelay {
            relay: other.to_string(),
        }
        .into());
    }

    let relays = filter_allowed_relays(&api, relays).await?;
    api.output(routes::FollowRelays {
        peer: name.clone(),
        relays,
    })
    .await?;

    // The next call might otherwise be minutes away.
    api.output(command::Sync {
        peer: Some(name.clone().into()),
    })
    .await?;
    peer(api, ShowPeer::new(name)).await
}

/// Returns the relays that this node may contact, among the first [`RELAYS_MAX`] of `relays`.
/// Each is called to find out, since its name may resolve to a private address. A relay that is
/// merely down stays in the list.
///
/// # Errors
/// [`NodeRefusal::RelayNotAllowed`] if it may contact none of them.
async fn filter_allowed_relays(api: &Api, mut relays: Vec<RelayUrl>) -> Reply<Vec<RelayUrl>> {
    relays.truncate(RELAYS_MAX);
    let mut clients = Vec::new();
    for relay in &relays {
        clients.push(own_relays::client(api, relay).await?);
    }

    let calls: Vec<_> = clients
        .iter()
        .map(|client| client.fetch_info_within(own_relays::WAIT_MAX))
        .collect();
    let mut allowed = Vec::new();
    for (relay, answer) in relays.iter().zip(join_all(calls).await) {
        if !matches!(answer, Err(RelayError::NotAllowed)) {
            allowed.push(relay.clone());
        }
    }

    match relays.first() {
        Some(first) if allowed.is_empty() => Err(RelayError::NotAllowed.to_failure(first)),
        _ => Ok(allowed),
    }
}

/// Handles `POST /v1/sync`.
async fn sync(api: Api, request: SyncPeers) -> Reply<Items<PeerJson>> {
    #[cfg(not(target_arch = "wasm32"))]
    if api.is_company() && request.peer.is_none() {
        return Ok(Items::single_page(sync_customers(&api).await?));
    }

    let peers = api
        .output(command::Sync {
            peer: request.peer.map(Into::into),
        })
        .await?;
    Ok(peers
        .into_iter()
        .map(|peer| peer_json(&api, peer))
        .collect())
}

/// Tries to reach each customer in a step of its own, so that others are served in between.
#[cfg(not(target_arch = "wasm32"))]
async fn sync_customers(api: &Api) -> Reply<Vec<PeerJson>> {
    let mut customers = Vec::new();
    let mut after = None;
    loop {
        let (page, next) = load_page_of_peers(api, after).await?;
        for customer in page {
            // The customer may have been removed since the page was read.
            let sync = command::Sync {
                peer: Some(customer.id.into()),
            };
            let synced = api.find(sync).await?.unwrap_or_default();
            customers.extend(synced.into_iter().map(|peer| peer_json(api, peer)));
        }

        after = next;
        if after.is_none() {
            return Ok(customers);
        }
    }
}

/// Everything that the person lends or has lent, to one peer or to all.
pub async fn load_given_grants(api: &Api, peer: Option<PeerLookup>) -> Reply<Vec<GrantView>> {
    api.list_all(|page| view::ListGrants {
        direction: Some(Direction::Given),
        peer: peer.clone(),
        page,
    })
    .await
}

/// The name by which the engine knows the peer that the user named.
pub(crate) async fn resolve_petname(api: &Api, name: String) -> Reply<String> {
    match api.hook(|logic| logic.petname) {
        Some(hook) => hook(api, &name).await,
        None => Ok(name),
    }
}
