//! Listing, renaming and syncing paired peers, and showing their state.

pub(crate) mod doubts;
pub(crate) mod shown;

use allod_api::{
    ListPeers, ListUntold, OptionalWord, PeerJson, RenamePeer, SetPeerAccount, SetPeerCustomer, ShowPeer, SyncPeers,
};
use allod_protocol::step::command::{PeerState, Via};
use clap::{Args, Subcommand};

use crate::terminal::{
    Done, Pages, PagingArgs, Row, Screen, Session, arguments::ListingArgs, asking, forms, notes::Notes,
};

commands! {
    Peers(ListingArgs<PeersAction>) => peers, Notes::items::<PeerJson>().example("allod peers").reminding();
    Sync(SyncArgs) => sync, Notes::items::<PeerJson>().reminding();
}

#[derive(Subcommand)]
pub enum PeersAction {
    Show {
        peer: String,
    },
    Rename {
        old: String,
        new: String,
    },
    Account {
        peer: String,
        #[arg(required_unless_present = "remove")]
        account: Option<String>,
        #[arg(long, conflicts_with = "account")]
        remove: bool,
    },
    Customer {
        peer: String,
        #[arg(required_unless_present = "remove")]
        number: Option<String>,
        #[arg(long, conflicts_with = "number")]
        remove: bool,
        #[arg(long, short)]
        yes: bool,
    },
}

async fn peers(session: &Session, args: ListingArgs<PeersAction>) -> Done {
    match args.action {
        None => list(session, &args.page).await,
        Some(PeersAction::Show { peer }) => show(session, &peer).await,
        Some(PeersAction::Rename { old, new }) => {
            session.order(RenamePeer::new(&old, &new), msg!("peer-renamed", old, new)).await
        }
        Some(PeersAction::Account { peer, account, .. }) => {
            let now = session.answer(SetPeerAccount::new(peer).account(account)).await?;
            session.say(msg!("peer-account-set", peer = now.peer, account = now.account.unwrap_or_default()))
        }
        Some(PeersAction::Customer { peer, number, yes, .. }) => {
            let known = session.call(ShowPeer::new(&peer)).await?;
            if known.by_code && number.is_some() {
                let question = msg!("peer-customer-words", peer = &known.peer, words = known.words.join(" "));
                session.confirm_or_end(asking::consent(yes), question).await?;
            }
            let now = session.answer(SetPeerCustomer::new(known.id).customer(number)).await?;
            session.say(msg!("peer-customer-set", peer = now.peer, number = now.customer.unwrap_or_default()))
        }
    }
}

fn online(screen: &Screen, peer: &PeerJson) -> String {
    match (peer.online, screen.time(&peer.last_seen)) {
        (true, _) if peer.via.is(Via::Market) => screen.text("markets-online"),
        (true, _) => screen.text("online"),
        (_, seen) if seen.is_empty() => screen.text("never-seen"),
        (_, seen) => seen,
    }
}

fn state(screen: &Screen, peer: &PeerJson) -> String {
    let state = match peer.state.known() {
        _ if peer.knows_newer => "older",
        Some(PeerState::Paired) if peer.is_within_reach() && peer.untold.is_some() => "unanswered",
        Some(PeerState::Paired) if !peer.online && peer.next_visit.is_some() => "visited",
        Some(PeerState::Paired) if !peer.online && peer.last_problem.is_some() => "unreached",
        Some(PeerState::Paired) if !peer.online => "offline",
        _ => peer.state.as_str(),
    };
    screen.term("peer-state", doubts::state(&peer.doubts).unwrap_or(state))
}

pub fn row(screen: &Screen, peer: &PeerJson) -> Row {
    let queued = peer.queued + peer.due;
    row! {
        "column-peer" => peer.peer,
        "peer-column-account" => peer.account,
        "column-kind" => screen.term("kind", &peer.kind),
        "column-calls-itself" => shown::calls_itself(screen, peer),
        "column-state" => state(screen, peer),
        "column-seen" => online(screen, peer),
        "column-queued" => if queued == 0 { String::new() } else { queued.to_string() },
        "column-readable" => screen.time(&peer.lease_until),
    }
}

async fn list(session: &Session, page: &PagingArgs) -> Done {
    Pages::whole(session, ListPeers::new(), page).show(row, "no-peers").await?;
    if session.is_json() {
        return Ok(());
    }
    let all = session.call(ListUntold::new()).await?.items;
    all.iter().try_for_each(|one| shown::say_untold(session, &one.peer, Some(&one.untold)))
}

async fn show(session: &Session, name: &str) -> Done {
    let peer = session.answer(ShowPeer::new(name)).await?;
    session.properties(&row! {
        "column-peer" => peer.peer,
        "peer-column-id" => forms::short(&peer.id),
        "peer-column-account" => peer.account,
        "peer-column-customer" => peer.customer,
        "column-calls-itself" => shown::calls_itself(session, &peer),
        "column-kind" => session.term("kind", &peer.kind),
        "column-state" => state(session, &peer),
        "column-since" => session.time(&peer.since),
        "column-seen" => online(session, &peer),
        "peer-column-next-visit" => session.time(&peer.next_visit),
        "column-readable" => session.time(&peer.lease_until),
        "column-queued" => (peer.queued + peer.due).to_string(),
        "column-log-mine" => peer.mine.seq.to_string(),
        "column-log-theirs" => peer.theirs.seq.to_string(),
        "column-addresses" => forms::texts(&peer.addresses),
        "markets-column-shared" => forms::texts(&peer.markets),
        "column-last-problem" => shown::last_problem(session, peer.last_problem.as_ref()),
    })?;
    if peer.needs_market {
        let theirs = peer.other_markets.first().cloned();
        let id = if theirs.is_some() { "doctor-market-theirs" } else { "doctor-market-needed" };
        session.say_with_try(msg!(id, peer = &peer.peer, market = theirs.unwrap_or_default()))?;
    }
    if peer.by_code {
        session.say(msg!("peer-by-code", words = peer.words.join(" ")))?;
    }
    if peer.self_named && peer.account.is_none() && peer.customer.is_none() {
        session.say_with_try(msg!("peer-self-named", peer = &peer.peer, id = forms::short(&peer.id)))?;
    }
    shown::say_untold(session, &peer.peer, peer.untold.as_ref())?;
    doubts::say(session, name, &peer.doubts)?;
    for concern in &peer.concerns {
        session.say_with_try(msg!(forms::text(&concern.id), count = concern.count, peer = &peer.peer))?;
    }
    Ok(())
}

#[derive(Args)]
pub struct SyncArgs {
    peer: Option<String>,
}

async fn sync(session: &Session, args: SyncArgs) -> Done {
    session
        .order(SyncPeers::new().peer(args.peer.as_ref()), msg!("sync-started", peer = args.peer.unwrap_or_default()))
        .await
}
