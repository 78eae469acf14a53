//! Listing, renaming and syncing paired peers, and showing their state.

pub mod descriptions;
pub(crate) mod doubts;

use allod_api::{
    ListPeers, ListUndeliveredRevocations, OptionalWord, PeerJson, RenamePeer, SetPeerAccount,
    SetPeerCustomer, ShowPeer, SyncPeers, Text,
};
use allod_messages::{connect::is_our_fault, plain};
use allod_protocol::step::command::{NodeKind, PeerState, Via};
use clap::{Args, Subcommand};

use crate::terminal::{
    CliResult, Consent, PagingArgs, Row, Session,
    formatting::{print_with_hint, short_id},
    screen::{
        format_local_time, is_json, print_message, print_properties, translate, translate_word,
    },
};

#[derive(Subcommand)]
pub enum PeersAction {
    List(PagingArgs),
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

pub async fn peers(session: &Session, action: PeersAction) -> CliResult {
    match action {
        PeersAction::List(page) => list(session, &page).await,
        PeersAction::Show { peer } => show_peer(session, &peer).await,
        PeersAction::Rename { old, new } => {
            session
                .call_and_report(RenamePeer::new(&old, &new), msg!("peer-renamed", old, new))
                .await
        }
        PeersAction::Account { peer, account, .. } => {
            let updated = session
                .call_or_print_json(SetPeerAccount::new(peer).account(account))
                .await?;
            print_message(msg!(
                "peer-account-set",
                peer = updated.peer,
                account = updated.account.as_text()
            ))
        }
        PeersAction::Customer {
            peer,
            number,
            consent,
            ..
        } => set_customer_number(session, &peer, number, consent).await,
    }
}

/// Sets or removes the number by which the company knows a customer.
async fn set_customer_number(
    session: &Session,
    name: &str,
    number: Option<String>,
    consent: Consent,
) -> CliResult {
    // Anybody can scan a counter code, so her receipt confirms who this customer is.
    let peer = session.load_peer(name).await?;
    if peer.by_code && number.is_some() {
        let question = match peer.number.filter(|_| peer.words.is_empty()) {
            Some(number) => msg!(
                "peer-customer-number",
                peer = &peer.peer,
                number = number.to_string()
            ),
            None => msg!(
                "peer-customer-words",
                peer = &peer.peer,
                words = peer.words.join(" ")
            ),
        };
        consent.confirm(question).await?;
    }

    let request = SetPeerCustomer::new(peer.id).customer(number);
    let updated = session.call_or_print_json(request).await?;
    print_message(msg!(
        "peer-customer-set",
        peer = updated.peer,
        number = updated.customer.as_text()
    ))
}

fn describe_last_seen(peer: &PeerJson) -> String {
    if peer.online {
        let id = if peer.via.is(Via::Relay) {
            "relays-online"
        } else {
            "online"
        };
        return translate(id);
    }

    let last_seen = format_local_time(&peer.last_seen);
    if last_seen.is_empty() {
        translate("never-seen")
    } else {
        last_seen
    }
}

fn describe_state(peer: &PeerJson) -> String {
    let id = match peer.state.known() {
        _ if doubts::is_contested(&peer.doubts) => "peer-state-contested",
        _ if peer.knows_newer => "peer-state-older",
        Some(PeerState::Paired) => paired_state_id(peer),
        Some(PeerState::Pending) => "peer-state-pending",
        Some(PeerState::Frozen) => "peer-state-frozen",
        Some(PeerState::Closed) => "peer-state-closed",
        Some(PeerState::Restored) => "peer-state-restored",
        None => return plain(peer.state.as_str()),
    };
    translate(id)
}

/// The id of the state of a paired peer, which depends on how it can be reached.
fn paired_state_id(peer: &PeerJson) -> &'static str {
    if peer.may_be_restored() {
        "peer-state-paused"
    } else if peer.is_within_reach() && peer.undelivered.is_some() {
        "peer-state-unanswered"
    } else if peer.online {
        "peer-state-paired"
    } else if peer.next_visit.is_some() {
        "peer-state-visited"
    } else if peer.last_problem.is_some() {
        "peer-state-unreached"
    } else {
        "peer-state-offline"
    }
}

/// What kind of node the peer says it is. The text is empty if it has not said so.
fn describe_kind(peer: &PeerJson) -> String {
    match &peer.kind {
        Some(kind) => translate_word(kind, kind_id),
        None => String::new(),
    }
}

const fn kind_id(kind: NodeKind) -> &'static str {
    match kind {
        NodeKind::Person => "kind-person",
        NodeKind::Company => "kind-company",
        NodeKind::Agent => "kind-agent",
    }
}

pub fn peer_row(peer: &PeerJson) -> Row {
    let queued = peer.queued + peer.due;
    row! {
        "column-peer" => peer.peer,
        "peer-column-account" => peer.account,
        "column-kind" => describe_kind(peer),
        "column-calls-itself" => descriptions::describe_claimed_name(peer),
        "column-state" => describe_state(peer),
        "column-seen" => describe_last_seen(peer),
        "column-queued" => (queued > 0).then_some(queued),
        "column-readable" => peer.lease_until,
    }
}

async fn list(session: &Session, page: &PagingArgs) -> CliResult {
    session
        .unpaged_listing(ListPeers::new(), page)
        .print("no-peers", peer_row)
        .await?;
    if is_json() {
        return Ok(());
    }

    for item in session.call(ListUndeliveredRevocations::new()).await?.items {
        descriptions::print_undelivered_revocation(
            &item.peer,
            Some(&item.undelivered),
            None,
            &item.failed_paths,
        )?;
    }
    Ok(())
}

async fn show_peer(session: &Session, name: &str) -> CliResult {
    let peer = session.call_or_print_json(ShowPeer::new(name)).await?;
    print_properties(&row! {
        "column-peer" => peer.peer,
        "peer-column-id" => short_id(&peer.id),
        "peer-column-account" => peer.account,
        "peer-column-customer" => peer.customer,
        "column-calls-itself" => descriptions::describe_claimed_name(&peer),
        "column-kind" => describe_kind(&peer),
        "column-state" => describe_state(&peer),
        "column-since" => peer.since,
        "column-seen" => describe_last_seen(&peer),
        "peer-column-next-visit" => peer.next_visit,
        "column-readable" => peer.lease_until,
        "column-queued" => peer.queued + peer.due,
        "column-log-mine" => peer.mine.seq,
        "column-log-theirs" => peer.theirs.seq,
        "column-addresses" => peer.addresses,
        "relays-column-shared" => peer.relays,
        "column-last-problem" => descriptions::describe_problem(peer.last_problem.as_ref()),
    })?;

    print_relay_advice(&peer)?;
    if !peer.words.is_empty() {
        print_message(msg!("peer-by-code", words = peer.words.join(" ")))?;
    }
    if peer.self_named && peer.account.is_none() && peer.customer.is_none() {
        print_with_hint(msg!("peer-self-named", peer = &peer.peer, id = &peer.id))?;
    }

    descriptions::print_reconnect_advice(&peer)?;
    descriptions::print_undelivered_revocation(
        &peer.peer,
        peer.undelivered.as_ref(),
        Some(&peer),
        &peer.failed_paths,
    )?;
    descriptions::print_peer_doubts(name, &peer)?;
    doubts::print_restore_check(name, peer.restore_check.as_ref())?;
    for concern in &peer.concerns {
        print_with_hint(msg!(
            plain(&concern.id),
            count = concern.count,
            peer = &peer.peer
        ))?;
    }
    Ok(())
}

/// Says if a relay is needed or offered to reach the peer, or if its mailbox there is lost.
fn print_relay_advice(peer: &PeerJson) -> CliResult {
    if peer.needs_relay && !is_our_fault(&peer.failed_paths) {
        let (id, relay) = match peer.other_relays.first() {
            Some(relay) => ("doctor-relay-theirs", relay.as_str()),
            None => ("doctor-relay-needed", ""),
        };
        print_with_hint(msg!(id, peer = &peer.peer, relay))?;
    } else if !peer.offered_relays.is_empty() {
        print_with_hint(msg!(
            "relays-offered-line",
            peer = &peer.peer,
            relay = peer.offered_relays.join(", ")
        ))?;
    }

    if let Some(relay) = &peer.lost_mailbox_at {
        print_with_hint(msg!("relays-lost-peer", peer = &peer.peer, relay))?;
    }
    Ok(())
}

#[derive(Args)]
pub struct SyncArgs {
    peer: Option<String>,
}

pub async fn sync(session: &Session, args: SyncArgs) -> CliResult {
    let started = msg!("sync-started", peer = args.peer.as_text());
    session
        .call_and_report(SyncPeers::new().peer(args.peer), started)
        .await
}
