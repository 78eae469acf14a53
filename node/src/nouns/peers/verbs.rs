//! `peers`, `sync`, `forget`, `resume`: who is paired with this node, ending that, and going on after a restore.

use allod_protocol::refusal::Refusal;
use clap::{Args, Subcommand};
use serde_json::json;

use super::{
    doubts,
    routes::{ForgottenJson, PeerJson, ResumedJson},
    shown,
};
use crate::{
    cli::{
        Session, answers,
        arguments::Page,
        asking::{self, Consent},
        ending::Done,
        forms,
        listing::{self, Listing, Pages, Paging},
        screen::{Screen, Table},
    },
    client::Url,
    messages::Facts,
    nouns::grants::{self, routes::GrantJson},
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

/// The grants to or from a peer that go on, or wait to.
async fn open_grants(session: &Session, peer: &str, concerns: impl Fn(&GrantJson) -> bool) -> Done<Vec<GrantJson>> {
    let url = Url::new("/v1/grants").with("peer", peer);
    // The oldest come first, and what ended stands among them.
    let mut pages = Pages::new(session, url, Paging::ByNode, &Page::default());
    let is_open = |grant: &GrantJson| matches!(grant.state.as_str(), "active" | "suspended");
    Ok(pages.all().await?.into_iter().filter(|grant| is_open(grant) && concerns(grant)).collect())
}

/// The grants that a question is about, on stderr where somebody is asked: what would end. Returns whether there are any.
pub async fn preview_grants(
    session: &Session,
    consent: Consent,
    peer: &str,
    concerns: impl Fn(&GrantJson) -> bool,
) -> Done<bool> {
    let (screen, open) = (&session.screen, open_grants(session, peer, concerns).await?);
    if consent == Consent::Asked {
        screen.note(&shown::about(screen, &session.fetch(&Url::new("/v1/peers").part(peer)).await?));
        if !open.is_empty() {
            screen.note(&screen.draw(grants::verbs::table(screen, &open)));
        }
    }
    Ok(!open.is_empty())
}

/// Shows what would go out if what is suspended went on: the very values, and whom they are about.
async fn show_suspended(session: &Session, consent: Consent, peer: &str) -> Done<bool> {
    let suspended = open_grants(session, peer, |grant| grant.state == "suspended").await?;
    let unproven = shown::unproven_of(session, peer).await;
    let whom = grants::verbs::Whom { name: peer, unproven: &unproven };
    // Where nobody is there to read it, nothing is shown.
    for grant in suspended.iter().filter(|_| consent == Consent::Asked) {
        session.screen.note(&session.screen.draw(grants::verbs::table(&session.screen, std::slice::from_ref(grant))));
        let request = json!({ "peer": peer, "selectors": grant.selectors, "skip_missing": true });
        let preview = session.post(&Url::new("/v1/preview"), request).await?;
        let (values, mode) = (&answers::items(&preview)?, Some(grant.mode.as_str()));
        let (purpose, until) = (&grant.purpose, grant.until.as_ref());
        grants::verbs::show_leaving(&session.screen, whom, values, purpose, until, mode, Consent::Asked)?;
    }
    Ok(!suspended.is_empty())
}

#[derive(Args, Debug)]
pub struct ResumeArgs {
    #[arg(value_name = "PEER")]
    pub peer: String,
    #[arg(long, short)]
    pub yes: bool,
    #[arg(long)]
    pub backup: bool,
}

/// Shows what a yes would let go, and asks for it. Where nothing waits for one nobody is asked, and the node says so.
async fn confirm_resume(session: &Session, consent: Consent, args: &ResumeArgs) -> Done {
    let is_suspended = !args.backup && show_suspended(session, consent, &args.peer).await?;
    let peer: PeerJson = session.fetch(&Url::new("/v1/peers").part(&args.peer)).await?;
    let wanted = if args.backup { doubts::BACKUP_WAITS } else { doubts::PAUSED };
    let facts = Facts::none().text("peer", args.peer.clone());
    match peer.doubts.iter().find(|doubt| doubt.id == wanted) {
        Some(doubt) => {
            if consent == Consent::Asked {
                session.screen.note(&session.screen.text(&doubt.id, &doubt.facts(&args.peer)));
            }
            asking::confirm_or_end(session, consent, "resume-ask-sure", &facts).await
        }
        // A backup that comes in this very moment must not get a yes that nobody gave.
        None if args.backup => Err(Refusal::NoBackupWaits { peer: args.peer.clone() }.into()),
        None if is_suspended => asking::confirm_or_end(session, consent, "resume-ask", &facts).await,
        None => Ok(()),
    }
}

pub async fn resume(session: &Session, args: ResumeArgs) -> Done {
    let consent = asking::consent(args.yes);
    let facts = Facts::none().text("peer", args.peer.clone());
    if consent != Consent::Given {
        confirm_resume(session, consent, &args).await?;
    }
    if args.backup {
        let answer = session.post(&Url::new("/v1/peers").part(&args.peer).word("accept-backup"), json!({})).await?;
        return session.screen.json_or_say(&answer, "resume-backup-done", &facts);
    }
    let answer = session.post(&Url::new("/v1/peers").part(&args.peer).word("resume"), json!({})).await?;
    let screen = &session.screen;
    let Some(answer) = screen.json_or::<ResumedJson>(&answer)? else { return Ok(()) };
    let resumed = answer.resumed.len() as u64;
    screen.say("resume-done", &facts.number("count", resumed))
}

#[derive(Args, Debug)]
pub struct ForgetArgs {
    #[arg(value_name = "PEER")]
    pub peer: String,
    #[arg(long, short)]
    pub yes: bool,
}

pub async fn forget(session: &Session, args: ForgetArgs) -> Done {
    let consent = asking::consent(args.yes);
    let facts = Facts::none().text("peer", args.peer.clone());
    if consent != Consent::Given
        && !preview_grants(session, consent, &args.peer, |_| true).await?
        && consent == Consent::Asked
    {
        session.screen.note(&session.screen.text("no-grants-with", &facts));
    }
    asking::confirm_or_end(session, consent, "forget-ask", &facts).await?;
    let answer = session.post(&Url::new("/v1/peers").part(&args.peer).word("forget"), json!({})).await?;
    let screen = &session.screen;
    let Some(answer) = screen.json_or::<ForgottenJson>(&answer)? else { return Ok(()) };
    let revoked = answer.revoked.len() as u64;
    screen.say("forget-done", &facts.clone().number("count", revoked))?;
    if revoked == 0 && answer.told.first().is_some_and(|told| told.state == "delivered") {
        return screen.say("forget-told", &facts);
    }
    grants::verbs::say_heard(screen, &answer.told, None)?;
    if revoked == 0 { Ok(()) } else { screen.say("revoke-limits", &facts) }
}
