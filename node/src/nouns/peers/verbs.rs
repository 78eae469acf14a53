//! `peers` and `sync`.

use clap::{Args, Subcommand};
use serde_json::json;

use super::{doubts, routes::PeerJson, shown};
use crate::{
    cli::{
        Session,
        arguments::Page,
        ending::Done,
        forms,
        listing::{self, Listing, Paging},
        screen::{Screen, Table},
    },
    client::Url,
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct PeersArgs {
    #[command(subcommand)]
    pub action: Option<PeersAction>,
    #[command(flatten)]
    pub page: Page,
}

#[derive(Subcommand, Debug)]
pub enum PeersAction {
    Show {
        #[arg(value_name = "PEER")]
        peer: String,
    },
    Rename {
        #[arg(value_name = "OLD")]
        old: String,
        #[arg(value_name = "NEW")]
        new: String,
    },
}

pub async fn peers(session: &Session, args: PeersArgs) -> Done {
    match args.action {
        None => list(session, &args.page).await,
        Some(PeersAction::Show { peer }) => show(session, &peer).await,
        Some(PeersAction::Rename { old, new }) => {
            let url = Url::new("/v1/peers").part(&old).word("rename");
            let answer = session.post(&url, json!({ "to": new })).await?;
            session.screen.json_or_say(&answer, "peer-renamed", &Facts::none().text("old", old).text("new", new))
        }
    }
}

fn online(screen: &Screen, peer: &PeerJson) -> String {
    match (peer.online, screen.time(&peer.last_seen)) {
        (true, _) => screen.word("online"),
        (_, seen) if seen.is_empty() => screen.word("never-seen"),
        (_, seen) => seen,
    }
}

fn state(screen: &Screen, peer: &PeerJson) -> String {
    let state = if peer.knows_newer { "older".to_owned() } else { forms::text(&peer.state) };
    screen.term("peer-state", doubts::state(&peer.doubts).unwrap_or(&state))
}

const COLUMNS: [&str; 7] = [
    "column-peer",
    "column-kind",
    "column-calls-itself",
    "column-state",
    "column-seen",
    "column-queued",
    "column-readable",
];

fn row(screen: &Screen, peer: &PeerJson) -> [String; 7] {
    let queued = peer.queued + peer.due;
    [
        forms::text(&peer.peer),
        screen.term("kind", &forms::text(&peer.kind)),
        shown::calls_itself(screen, peer),
        state(screen, peer),
        online(screen, peer),
        if queued == 0 { String::new() } else { queued.to_string() },
        screen.time(&peer.lease_until),
    ]
}

/// Peers as a table.
pub fn table(screen: &Screen, peers: &[PeerJson]) -> Table {
    listing::table(screen, &COLUMNS, &row, peers)
}

async fn list(session: &Session, page: &Page) -> Done {
    let listing =
        Listing { url: Url::new("/v1/peers"), paging: Paging::Here, columns: COLUMNS, row: &row, empty: "no-peers" };
    listing.show(session, page).await
}

async fn show(session: &Session, name: &str) -> Done {
    let screen = &session.screen;
    let peer = session.get(&Url::new("/v1/peers").part(name)).await?;
    let Some(peer) = screen.json_or::<PeerJson>(&peer)? else { return Ok(()) };
    screen.properties(&[
        ("column-peer", forms::text(&peer.peer)),
        ("column-calls-itself", shown::calls_itself(screen, &peer)),
        ("column-kind", screen.term("kind", &forms::text(&peer.kind))),
        ("column-state", state(screen, &peer)),
        ("column-since", screen.time(&peer.since)),
        ("column-seen", online(screen, &peer)),
        ("column-readable", screen.time(&peer.lease_until)),
        ("column-queued", (peer.queued + peer.due).to_string()),
        ("column-log-mine", peer.mine.seq.to_string()),
        ("column-log-theirs", peer.theirs.seq.to_string()),
        ("column-addresses", forms::texts(&peer.addresses)),
        ("column-last-problem", shown::last_problem(screen, peer.last_problem.as_ref())),
    ])?;
    doubts::say(screen, name, &peer.doubts)?;
    for concern in &peer.concerns {
        let facts = Facts::none().number("count", concern.count).text("peer", &peer.peer);
        forms::say_with_try(screen, &forms::text(&concern.id), &facts)?;
    }
    Ok(())
}

#[derive(Args, Debug)]
pub struct SyncArgs {
    #[arg(value_name = "PEER")]
    pub peer: Option<String>,
}

pub async fn sync(session: &Session, args: SyncArgs) -> Done {
    let request = args.peer.as_ref().map_or_else(|| json!({}), |peer| json!({ "peer": peer }));
    let answer = session.post(&Url::new("/v1/sync"), request).await?;
    session.screen.json_or_say(&answer, "sync-started", &Facts::none().text("peer", args.peer.unwrap_or_default()))
}
