//! Routes that list, rename and sync paired peers: `/v1/peers` and `/v1/sync`.

use allod_api::{
    ChangesJson, ConcernJson, DomainJson, DomainState, DoneJson, DoubtJson, Items, ListChanges, ListPeers, ListUntold,
    PeerJson, PositionJson, ProblemJson, RenamePeer, SetPeerAccount, SetPeerCustomer, ShowPeer, SyncPeers, Time,
    UntoldPeerJson,
};
use allod_core::{domain_file::key_text, failure::Failure, limits::PAGE_MAX};
use allod_protocol::{
    model::{address::any_is_open_to_all, time::Timestamp},
    operations::view::AllUntold,
    peer::{
        domain::{self, Standing},
        naming::{SetAccount, SetCustomer},
    },
    step::command::{self, Direction, GrantView, Page, PeerState, PeerView},
};

use crate::server::{Api, Reply, Routes};

pub fn routes() -> Routes {
    routes!("peers", [peers, untold, changes, peer, rename, peer_account, peer_customer, sync])
}

pub fn problem_json(id: &str, at: Timestamp) -> ProblemJson {
    ProblemJson { id: id.into(), message: allod_messages::english(id).0, at: Time(at), peer: None }
}

pub fn domain_json(standing: Standing) -> DomainJson {
    let state = match standing.state {
        domain::State::Checking => DomainState::Checking,
        domain::State::Unchecked => DomainState::Unchecked,
        domain::State::NotNamed => DomainState::Denied,
        domain::State::Proven => DomainState::Proven,
        domain::State::Stale => DomainState::Stale,
        domain::State::Gone => DomainState::Gone,
    };
    let (key, checked) = (key_text(&standing.key), standing.checked.map(Time));
    DomainJson { name: standing.domain, key, state: state.into(), checked }
}

/// Whether calls to this peer fail, and it has neither a public address nor a market in common with us. One that
/// gives out only this machine's own addresses is here, or never wanted to be called.
#[must_use]
pub fn needs_market(peer: &PeerView, is_here: bool) -> bool {
    // One that we have left still has to hear of it.
    let has_not_heard = peer.state == PeerState::Closed && peer.queued > 0 && !peer.other_markets.is_empty();
    let is_missed = (peer.state == PeerState::Paired || has_not_heard) && !peer.online && peer.markets.is_empty();
    let is_elsewhere = peer.last_problem.is_some() && !is_here || !peer.other_markets.is_empty();
    is_missed && is_elsewhere && !any_is_open_to_all(&peer.addresses)
}

pub fn peer_json(api: &Api, peer: PeerView) -> PeerJson {
    let needs_market =
        needs_market(&peer, api.host.hooks.only_here.is_some_and(|only_here| only_here(&peer.addresses)));
    let concerns = peer.concerns.iter().map(|concern| concern.line());
    PeerJson {
        id: peer.id.long(),
        peer: peer.peer,
        kind: peer.kind.map(Into::into),
        calls_itself: peer.calls_itself,
        account: peer.account,
        customer: peer.customer,
        self_named: peer.self_named,
        by_code: peer.by_code,
        words: peer.words,
        domain: peer.domain.map(domain_json),
        since: Time(peer.since),
        online: peer.online,
        via: peer.via.map(Into::into),
        markets: peer.markets.iter().map(ToString::to_string).collect(),
        other_markets: peer.other_markets.iter().map(ToString::to_string).collect(),
        needs_market,
        next_visit: peer.next_visit.and_then(Time::unless_never),
        last_seen: peer.last_seen.and_then(Time::unless_never),
        lease_until: peer.lease_until.and_then(Time::unless_never),
        theirs: PositionJson { seq: peer.theirs_seq },
        mine: PositionJson { seq: peer.mine_seq },
        state: peer.state.into(),
        knows_newer: peer.knows_newer,
        needs_letters: peer.needs_letters,
        doubts: peer.doubts.into_iter().map(DoubtJson::from).collect(),
        queued: peer.queued,
        due: peer.due,
        addresses: peer.addresses,
        concerns: concerns.map(|(id, count)| ConcernJson { id: id.to_owned(), count }).collect(),
        untold: peer.untold.map(Into::into),
        last_problem: peer.last_problem.map(|(id, at)| problem_json(id, at)),
    }
}

async fn peers(api: Api, _: ListPeers) -> Reply<Items<PeerJson>> {
    /// A shard has too many for one step, in which nobody else would be served.
    const PEERS_PER_STEP: usize = 100;
    if api.host.shard.is_none() {
        return Ok(Items::all(
            api.run(command::Peers {}).await?.0.into_iter().map(|peer| peer_json(&api, peer)).collect(),
        ));
    }
    let (mut peers, mut after) = (Vec::<PeerJson>::new(), None);
    loop {
        let (page, _) = api.run(command::SomePeers { after, limit: PEERS_PER_STEP }).await?;
        after = page.get(PEERS_PER_STEP - 1).map(|last| last.id);
        peers.extend(page.into_iter().map(|peer| peer_json(&api, peer)));
        if after.is_none() {
            peers.sort_unstable_by(|one, other| one.peer.cmp(&other.peer));
            return Ok(Items::all(peers));
        }
    }
}

async fn untold(api: Api, _: ListUntold) -> Reply<Items<UntoldPeerJson>> {
    let all =
        api.run(AllUntold).await?.0.into_iter().map(|(peer, untold)| UntoldPeerJson { peer, untold: untold.into() });
    Ok(Items::all(all.collect()))
}

async fn changes(api: Api, request: ListChanges) -> Reply<ChangesJson> {
    let (revision, changed) = api.event_buffer().changes.after(request.after);
    Ok(ChangesJson {
        revision,
        asks: api.event_buffer().changes.asks(),
        peers: changed.map(|ids| ids.iter().map(|id| id.long()).collect()),
    })
}

async fn peer(api: Api, ShowPeer { name }: ShowPeer) -> Reply<PeerJson> {
    Ok(peer_json(&api, api.run(command::Peer { name }).await?.0))
}

async fn rename(api: Api, request: RenamePeer) -> Reply<DoneJson> {
    api.run(command::Rename { old: request.name, new: request.to }).await?;
    Ok(DoneJson::done())
}

async fn peer_account(api: Api, request: SetPeerAccount) -> Reply<PeerJson> {
    let id = api.run(SetAccount { peer: request.name, account: request.account }).await?.0;
    peer(api, ShowPeer::new(id.long())).await
}

async fn peer_customer(api: Api, request: SetPeerCustomer) -> Reply<PeerJson> {
    let id = api.run(SetCustomer { peer: request.name, customer: request.customer }).await?.0;
    peer(api, ShowPeer::new(id.long())).await
}

async fn sync(api: Api, request: SyncPeers) -> Reply<Items<PeerJson>> {
    Ok(Items::all(
        api.run(command::Sync { peer: request.peer }).await?.0.into_iter().map(|peer| peer_json(&api, peer)).collect(),
    ))
}

/// Everything that the person lends or has lent, to one peer or to all.
pub async fn loans(api: &Api, peer: Option<String>) -> Result<Vec<GrantView>, Failure> {
    let (mut all, mut after) = (Vec::new(), None);
    loop {
        let (direction, page) = (Some(Direction::Given), Page { limit: PAGE_MAX, after });
        let (listing, _) = api.run(command::Grants { direction, peer: peer.clone(), page }).await?;
        all.extend(listing.items);
        after = listing.next;
        if after.is_none() {
            return Ok(all);
        }
    }
}

/// The name by which the engine knows the peer that the user named.
pub(crate) async fn petname(api: &Api, name: String) -> Result<String, Failure> {
    match api.host.hooks.petname {
        Some(hook) => hook(api, &name).await,
        None => Ok(name),
    }
}
