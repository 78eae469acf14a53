//! The commands `peers` and `sync`.

use clap::{Args, Subcommand};
use serde_json::json;

use super::{doubts, shown, untold::UntoldPeerJson};
use crate::{
    api::json::PeerJson,
    cli::{Done, Page, Pages, Row, Screen, Session, answers, asking, forms},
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

pub async fn peers(session: &Session, args: PeersArgs) -> Done {
    match args.action {
        None => list(session, &args.page).await,
        Some(PeersAction::Show { peer }) => show(session, &peer).await,
        Some(PeersAction::Rename { old, new }) => {
            let url = Url::new("/v1/peers").part(&old).word("rename");
            let answer = session.post(&url, json!({ "to": new })).await?;
            session.screen.json_or_say(&answer, "peer-renamed", &Facts::none().text("old", old).text("new", new))
        }
        Some(PeersAction::Account { peer, account, .. }) => {
            let url = Url::new("/v1/peers").part(&peer).word("account");
            let answer = session.post(&url, forms::without_nulls(json!({ "account": account }))).await?;
            let Some(now) = session.screen.json_or::<PeerJson>(&answer)? else { return Ok(()) };
            let facts = Facts::none().text("peer", now.peer).text("account", now.account.unwrap_or_default());
            session.screen.say("peer-account-set", &facts)
        }
        Some(PeersAction::Customer { peer, number, yes, .. }) => {
            let known: PeerJson = session.fetch(&Url::new("/v1/peers").part(&peer)).await?;
            if known.by_code && number.is_some() {
                let facts = Facts::none().text("peer", &known.peer).text("words", known.words.join(" "));
                asking::confirm_or_end(session, asking::consent(yes), "peer-customer-words", &facts).await?;
            }
            let url = Url::new("/v1/peers").part(&known.id).word("customer");
            let answer = session.post(&url, forms::without_nulls(json!({ "customer": number }))).await?;
            let Some(now) = session.screen.json_or::<PeerJson>(&answer)? else { return Ok(()) };
            let facts = Facts::none().text("peer", now.peer).text("number", now.customer.unwrap_or_default());
            session.screen.say("peer-customer-set", &facts)
        }
    }
}

fn online(screen: &Screen, peer: &PeerJson) -> String {
    match (peer.online, screen.time(&peer.last_seen)) {
        (true, _) if peer.via.as_deref() == Some("market") => screen.word("markets-online"),
        (true, _) => screen.word("online"),
        (_, seen) if seen.is_empty() => screen.word("never-seen"),
        (_, seen) => seen,
    }
}

fn state(screen: &Screen, peer: &PeerJson) -> String {
    let state = match peer.state.as_str() {
        _ if peer.knows_newer => "older",
        "paired" if peer.is_within_reach() && peer.untold.is_some() => "unanswered",
        "paired" if !peer.online && peer.next_visit.is_some() => "visited",
        "paired" if !peer.online && peer.last_problem.is_some() => "unreached",
        "paired" if !peer.online => "offline",
        state => state,
    };
    screen.term("peer-state", doubts::state(&peer.doubts).unwrap_or(state))
}

pub fn row(screen: &Screen, peer: &PeerJson) -> Row {
    let queued = peer.queued + peer.due;
    vec![
        ("column-peer", forms::text(&peer.peer)),
        ("peer-column-account", forms::text(&peer.account)),
        ("column-kind", screen.term("kind", &forms::text(&peer.kind))),
        ("column-calls-itself", shown::calls_itself(screen, peer)),
        ("column-state", state(screen, peer)),
        ("column-seen", online(screen, peer)),
        ("column-queued", if queued == 0 { String::new() } else { queued.to_string() }),
        ("column-readable", screen.time(&peer.lease_until)),
    ]
}

async fn list(session: &Session, page: &Page) -> Done {
    Pages::whole(session, Url::new("/v1/peers"), page).show(row, "no-peers").await?;
    if session.screen.is_json() {
        return Ok(());
    }
    let all: Vec<UntoldPeerJson> = answers::items(&session.get(&Url::new("/v1/untold")).await?)?;
    all.iter().try_for_each(|one| shown::say_untold(&session.screen, &one.peer, Some(&one.untold)))
}

async fn show(session: &Session, name: &str) -> Done {
    let screen = &session.screen;
    let peer = session.get(&Url::new("/v1/peers").part(name)).await?;
    let Some(peer) = screen.json_or::<PeerJson>(&peer)? else { return Ok(()) };
    screen.properties(&[
        ("column-peer", forms::text(&peer.peer)),
        ("peer-column-id", forms::short(&peer.id)),
        ("peer-column-account", forms::text(&peer.account)),
        ("peer-column-customer", forms::text(&peer.customer)),
        ("column-calls-itself", shown::calls_itself(screen, &peer)),
        ("column-kind", screen.term("kind", &forms::text(&peer.kind))),
        ("column-state", state(screen, &peer)),
        ("column-since", screen.time(&peer.since)),
        ("column-seen", online(screen, &peer)),
        ("peer-column-next-visit", screen.time(&peer.next_visit)),
        ("column-readable", screen.time(&peer.lease_until)),
        ("column-queued", (peer.queued + peer.due).to_string()),
        ("column-log-mine", peer.mine.seq.to_string()),
        ("column-log-theirs", peer.theirs.seq.to_string()),
        ("column-addresses", forms::texts(&peer.addresses)),
        ("markets-column-shared", forms::texts(&peer.markets)),
        ("column-last-problem", shown::last_problem(screen, peer.last_problem.as_ref())),
    ])?;
    if peer.needs_market {
        let theirs = peer.other_markets.first().cloned();
        let id = if theirs.is_some() { "doctor-market-theirs" } else { "doctor-market-needed" };
        let facts = Facts::none().text("peer", &peer.peer).text("market", theirs.unwrap_or_default());
        forms::say_with_try(screen, id, &facts)?;
    }
    if peer.by_code {
        screen.say("peer-by-code", &Facts::none().text("words", peer.words.join(" ")))?;
    }
    if peer.self_named && peer.account.is_none() && peer.customer.is_none() {
        let facts = Facts::none().text("peer", &peer.peer).text("id", forms::short(&peer.id));
        forms::say_with_try(screen, "peer-self-named", &facts)?;
    }
    shown::say_untold(screen, &peer.peer, peer.untold.as_ref())?;
    doubts::say(screen, name, &peer.doubts)?;
    for concern in &peer.concerns {
        let facts = Facts::none().number("count", concern.count).text("peer", &peer.peer);
        forms::say_with_try(screen, &forms::text(&concern.id), &facts)?;
    }
    Ok(())
}

#[derive(Args, Debug)]
pub struct SyncArgs {
    pub peer: Option<String>,
}

pub async fn sync(session: &Session, args: SyncArgs) -> Done {
    let request = args.peer.as_ref().map_or_else(|| json!({}), |peer| json!({ "peer": peer }));
    let answer = session.post(&Url::new("/v1/sync"), request).await?;
    session.screen.json_or_say(&answer, "sync-started", &Facts::none().text("peer", args.peer.unwrap_or_default()))
}
