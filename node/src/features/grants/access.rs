//! The `access` command, which shows who holds or may remember a field, or all grants to and from one peer.

use clap::Args;

use super::commands;
use crate::{
    api::json::{GrantJson, PeerJson},
    cli::{CliError, Done, Page, Pages, Screen, Session, forms},
    client::Url,
    features::peers::{shown, untold},
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct AccessArgs {
    #[arg(value_name = "PATH|PEER")]
    pub target: String,
    #[command(flatten)]
    pub page: Page,
}

pub async fn access(session: &Session, args: AccessArgs) -> Done {
    // A petname contains no slash, and every path does.
    if args.target.contains('/') { of_field(session, args).await } else { of_peer(session, args).await }
}

/// Prints a sentence for each peer that has the field, had it, or lends it to us.
async fn of_field(session: &Session, args: AccessArgs) -> Done {
    let (screen, path) = (&session.screen, &args.target);
    let url = Url::new("/v1/access").with("path", path);
    let mut pages = Pages::whole(session, url, &args.page);
    let Some(all) = pages.json_or::<GrantJson>().await? else { return Ok(()) };
    let has = |grant: &GrantJson| matches!(grant.state.as_str(), "active" | "suspended");
    let reads_on = |grant: &GrantJson| is_untold(grant) && untold::reading(grant.readable_until()) != "over";
    if !all.iter().any(|grant| has(grant) && grant.direction != "held" || reads_on(grant)) {
        let StatusPart { older_than } = session.fetch(&Url::new("/v1/status")).await?;
        if older_than.is_empty() {
            screen.say("no-access", &Facts::none().text("thing", forms::thing(screen, path)))?;
        }
        for peer in &older_than {
            forms::say_with_try(screen, "doubt-we-are-older", &Facts::none().text("peer", peer))?;
        }
    }
    for grant in &all {
        let who = shown::unproven_of(session, &forms::text(&grant.peer)).await;
        screen.print(&format!("{} {who}", sentence(screen, path, grant)))?;
        if has(grant) && grant.direction != "held" {
            let facts = Facts::none().text("grant", forms::text(&grant.grant));
            let id = if grant.mode == "give" { "gift-stop" } else { "grant-take-back" };
            screen.print(&format!("    {}", screen.text(id, &facts)))?;
        }
    }
    if all.is_empty() {
        warn_if_unknown(session, path).await;
    }
    Ok(())
}

/// The peers that know a newer copy of this home, which may have lent them more.
#[derive(serde::Deserialize, utoipa::ToSchema)]
struct StatusPart {
    #[serde(default)]
    older_than: Vec<String>,
}

fn is_untold(grant: &GrantJson) -> bool {
    grant.unconfirmed.as_deref() == Some("untold")
}

fn sentence(screen: &Screen, path: &str, grant: &GrantJson) -> String {
    let facts = Facts::none()
        .text("peer", &grant.peer)
        .text("thing", forms::thing(screen, path))
        .text("until", screen.time(&grant.until))
        .text("ended", screen.time(&grant.ended_at));
    let id = match (grant.direction.as_str(), grant.state.as_str()) {
        ("held", _) if grant.mode == "give" => "access-given-to-us",
        _ if grant.mode == "give" => "access-given",
        ("held", _) => "access-held",
        (_, "active") => "access-has",
        (_, "suspended") => "access-suspended",
        _ if is_untold(grant) => "access-untold",
        _ if grant.ended_early => "access-ended-early",
        _ if grant.purge == "awaited" => "access-had-and-has",
        _ => "access-had",
    };
    screen.text(id, &commands::reading(screen, grant, facts))
}

async fn of_peer(session: &Session, args: AccessArgs) -> Done {
    let row = |screen: &Screen, grant: &GrantJson| {
        vec![
            ("column-peer", forms::text(&grant.peer)),
            ("column-direction", commands::direction(screen, grant)),
            ("column-selectors", forms::texts(&grant.selectors)),
            ("column-taken-back", forms::texts(&grant.taken_back)),
            ("column-purpose", screen.purpose(&grant.purpose)),
            ("column-until", forms::until(screen, &grant.until)),
            ("column-state", commands::state(screen, grant)),
            ("column-purge", commands::copy(screen, grant)),
            ("column-last-delivery", screen.time(&grant.last_delivery)),
            ("column-last-use", screen.time(&grant.last_use)),
            ("column-grant", forms::short(&grant.grant)),
        ]
    };
    if !session.screen.is_json() {
        let peer: PeerJson = session.fetch(&Url::new("/v1/peers").part(&args.target)).await?;
        session.screen.print(&shown::about(&session.screen, &peer))?;
        shown::say_untold(&session.screen, &peer.peer, peer.untold.as_ref())?;
    }
    let url = Url::new("/v1/access").with("peer", &args.target);
    Pages::whole(session, url, &args.page).show(row, "no-grants").await
}

/// Warns if the field does not exist: "nobody has it" would be false comfort after a typing mistake.
async fn warn_if_unknown(session: &Session, path: &str) {
    if let Err(CliError::Failed(failure)) = session.get(&Url::new("/v1/fields").with("path", path)).await {
        let screen = &session.screen;
        let (what, attempt) = failure.two_lines(screen.lang());
        screen.note(&format!("{what}\n{}{attempt}", screen.word("label-try")));
    }
}
