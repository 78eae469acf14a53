//! Listing, renaming and syncing paired peers, and showing their state.

pub(crate) mod doubts;
pub(crate) mod shown;

use allod_api::{
    ListPeers, ListUntold, OptionalWord, PeerJson, RenamePeer, SetPeerAccount, SetPeerCustomer,
    ShowPeer, SyncPeers, Text,
};
use allod_messages::plain;
use allod_protocol::step::command::{PeerState, Via};
use clap::{Args, Subcommand};

use crate::terminal::{
    Consent, Done, PagingArgs, Row, Session,
    arguments::ListingArgs,
    forms::{say_with_try, short_form},
    notes::Notes,
    screen::{is_json, local_time, print_properties, say, term, translate},
};

commands! {
    Peers(ListingArgs<PeersAction>) => peers,
        Notes::items::<PeerJson>().example("allod peers").reminding();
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
        #[command(flatten)]
        consent: Consent,
    },
}

async fn peers(session: &Session, args: ListingArgs<PeersAction>) -> Done {
    match args.action {
        None => list(session, &args.page).await,
        Some(PeersAction::Show { peer }) => show(session, &peer).await,
        Some(PeersAction::Rename { old, new }) => {
            session
                .order(RenamePeer::new(&old, &new), msg!("peer-renamed", old, new))
                .await
        }
        Some(PeersAction::Account { peer, account, .. }) => {
            let updated = session
                .answer(SetPeerAccount::new(peer).account(account))
                .await?;
            say(msg!(
                "peer-account-set",
                peer = updated.peer,
                account = updated.account.as_text()
            ))
        }
        Some(PeersAction::Customer {
            peer,
            number,
            consent,
            ..
        }) => set_customer_number(session, &peer, number, consent).await,
    }
}

/// Sets or removes the number by which the company knows a customer.
async fn set_customer_number(
    session: &Session,
    name: &str,
    number: Option<String>,
    consent: Consent,
) -> Done {
    // Anybody can scan a counter code, so the words confirm who this customer is.
    let peer = session.call(ShowPeer::new(name)).await?;
    if peer.by_code && number.is_some() {
        let question = msg!(
            "peer-customer-words",
            peer = &peer.peer,
            words = peer.words.join(" ")
        );
        consent.confirm(question).await?;
    }

    let request = SetPeerCustomer::new(peer.id).customer(number);
    let updated = session.answer(request).await?;
    say(msg!(
        "peer-customer-set",
        peer = updated.peer,
        number = updated.customer.as_text()
    ))
}

fn online(peer: &PeerJson) -> String {
    if peer.online {
        let id = if peer.via.is(Via::Market) {
            "markets-online"
        } else {
            "online"
        };
        return translate(id);
    }

    let last_seen = local_time(&peer.last_seen);
    if last_seen.is_empty() {
        translate("never-seen")
    } else {
        last_seen
    }
}

fn state(peer: &PeerJson) -> String {
    let state = match peer.state.known() {
        _ if peer.knows_newer => "older",
        Some(PeerState::Paired) if peer.unrecognised.is_some() => "unrecognised",
        Some(PeerState::Paired) if peer.is_within_reach() && peer.untold.is_some() => "unanswered",
        Some(PeerState::Paired) if !peer.online && peer.next_visit.is_some() => "visited",
        Some(PeerState::Paired) if !peer.online && peer.last_problem.is_some() => "unreached",
        Some(PeerState::Paired) if !peer.online => "offline",
        _ => peer.state.as_str(),
    };
    term("peer-state", doubts::state(&peer.doubts).unwrap_or(state))
}

pub fn row(peer: &PeerJson) -> Row {
    let queued = peer.queued + peer.due;
    row! {
        "column-peer" => peer.peer,
        "peer-column-account" => peer.account,
        "column-kind" => term("kind", &peer.kind),
        "column-calls-itself" => shown::calls_itself(peer),
        "column-state" => state(peer),
        "column-seen" => online(peer),
        "column-queued" => (queued > 0).then_some(queued),
        "column-readable" => peer.lease_until,
    }
}

async fn list(session: &Session, page: &PagingArgs) -> Done {
    session
        .list(ListPeers::new(), page)
        .show("no-peers", row)
        .await?;
    if is_json() {
        return Ok(());
    }

    for item in session.call(ListUntold::new()).await?.items {
        shown::say_untold(&item.peer, Some(&item.untold), None)?;
    }
    Ok(())
}

async fn show(session: &Session, name: &str) -> Done {
    let peer = session.answer(ShowPeer::new(name)).await?;
    print_properties(&row! {
        "column-peer" => peer.peer,
        "peer-column-id" => short_form(&peer.id),
        "peer-column-account" => peer.account,
        "peer-column-customer" => peer.customer,
        "column-calls-itself" => shown::calls_itself(&peer),
        "column-kind" => term("kind", &peer.kind),
        "column-state" => state(&peer),
        "column-since" => peer.since,
        "column-seen" => online(&peer),
        "peer-column-next-visit" => peer.next_visit,
        "column-readable" => peer.lease_until,
        "column-queued" => peer.queued + peer.due,
        "column-log-mine" => peer.mine.seq,
        "column-log-theirs" => peer.theirs.seq,
        "column-addresses" => peer.addresses,
        "markets-column-shared" => peer.markets,
        "column-last-problem" => shown::last_problem(peer.last_problem.as_ref()),
    })?;

    print_market_advice(&peer)?;
    if peer.by_code {
        say(msg!("peer-by-code", words = peer.words.join(" ")))?;
    }
    if peer.self_named && peer.account.is_none() && peer.customer.is_none() {
        say_with_try(msg!("peer-self-named", peer = &peer.peer, id = &peer.id))?;
    }

    shown::say_unrecognised(&peer)?;
    shown::say_untold(&peer.peer, peer.untold.as_ref(), Some(&peer))?;
    shown::say_doubts(name, &peer)?;
    doubts::show_check(name, peer.restore_check.as_ref())?;
    for concern in &peer.concerns {
        say_with_try(msg!(
            plain(&concern.id),
            count = concern.count,
            peer = &peer.peer
        ))?;
    }
    Ok(())
}

/// Says if a market is needed or offered to reach the peer, or if its mailbox there is lost.
fn print_market_advice(peer: &PeerJson) -> Done {
    if peer.needs_market {
        let (id, market) = match peer.other_markets.first() {
            Some(market) => ("doctor-market-theirs", market.as_str()),
            None => ("doctor-market-needed", ""),
        };
        say_with_try(msg!(id, peer = &peer.peer, market))?;
    } else if !peer.offered_markets.is_empty() {
        say_with_try(msg!(
            "markets-offered-line",
            peer = &peer.peer,
            market = peer.offered_markets.join(", ")
        ))?;
    }

    if let Some(market) = &peer.lost_box_at {
        say_with_try(msg!("markets-lost-peer", peer = &peer.peer, market))?;
    }
    Ok(())
}

#[derive(Args)]
pub struct SyncArgs {
    peer: Option<String>,
}

async fn sync(session: &Session, args: SyncArgs) -> Done {
    let started = msg!("sync-started", peer = args.peer.as_text());
    session
        .order(SyncPeers::new().peer(args.peer), started)
        .await
}
