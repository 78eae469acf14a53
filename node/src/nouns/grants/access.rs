//! `access`: who holds a field or may remember it, or what passes between us and one peer. Both directions.

use clap::Args;
use serde_json::Value;

use super::verbs;
use crate::{
    cli::{
        Session,
        arguments::Page,
        ending::{Done, Ending},
        forms,
        listing::{Listing, Pages, Paging},
        screen::Screen,
    },
    client::Url,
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
    // A petname holds no slash, and every path does.
    if args.target.contains('/') { of_field(session, args).await } else { of_peer(session, args).await }
}

/// A sentence for each who has the field, had it, or lends it to us.
async fn of_field(session: &Session, args: AccessArgs) -> Done {
    let (screen, path) = (&session.screen, &args.target);
    let url = Url::new("/v1/access").with("path", path);
    if screen.is_json() {
        let listing = Listing { url, paging: Paging::Here, columns: [], row: &|_, _| [], empty: "no-access" };
        return listing.show(session, &args.page).await;
    }
    let mut pages = Pages::new(session, url, Paging::Here, &args.page);
    let mut all = Vec::new();
    while let Some(items) = pages.next().await? {
        all.extend(items);
    }
    let has = |grant: &Value| matches!(grant["state"].as_str(), Some("active" | "suspended"));
    if !all.iter().any(|grant| has(grant) && grant["direction"] != "held") {
        screen.say("no-access", &Facts::none().text("thing", forms::thing(screen, path)))?;
    }
    for grant in &all {
        let who = forms::unproven_of(session, &forms::text(&grant["peer"])).await;
        screen.print(&format!("{} {who}", sentence(screen, path, grant)))?;
        if has(grant) && grant["direction"] != "held" {
            let facts = Facts::none().text("grant", forms::text(&grant["grant"]));
            let id = if grant["mode"] == "give" { "gift-stop" } else { "grant-take-back" };
            screen.print(&format!("    {}", screen.text(id, &facts)))?;
        }
    }
    if all.is_empty() {
        warn_of_a_slip(session, path).await;
    }
    Ok(())
}

fn sentence(screen: &Screen, path: &str, grant: &Value) -> String {
    let facts = Facts::none()
        .text("peer", forms::text(&grant["peer"]))
        .text("thing", forms::thing(screen, path))
        .text("until", screen.time(&grant["until"]))
        .text("ended", screen.time(&grant["ended_at"]))
        .text("readable", screen.time(&grant["lease_until"]));
    let id = match (grant["direction"].as_str(), grant["state"].as_str()) {
        (Some("held"), _) if grant["mode"] == "give" => "access-given-to-us",
        _ if grant["mode"] == "give" => "access-given",
        (Some("held"), _) => "access-held",
        (_, Some("active")) => "access-has",
        (_, Some("suspended")) => "access-suspended",
        _ if grant["purge"] == "awaited" => "access-had-and-has",
        _ => "access-had",
    };
    screen.text(id, &facts)
}

async fn of_peer(session: &Session, args: AccessArgs) -> Done {
    let row = |screen: &Screen, grant: &Value| {
        [
            forms::text(&grant["peer"]),
            verbs::direction(screen, grant),
            forms::texts(&grant["selectors"]),
            forms::texts(&grant["taken_back"]),
            screen.purpose(&forms::text(&grant["purpose"])),
            forms::until(screen, &grant["until"]),
            verbs::state(screen, grant),
            verbs::copy(screen, grant),
            screen.time(&grant["last_delivery"]),
            screen.time(&grant["last_use"]),
            forms::text(&grant["grant"]),
        ]
    };
    if !session.screen.is_json() {
        let peer = session.get(&Url::new("/v1/peers").part(&args.target)).await?;
        session.screen.print(&about(&session.screen, &peer))?;
    }
    let listing = Listing {
        url: Url::new("/v1/access").with("peer", &args.target),
        paging: Paging::Here,
        columns: [
            "column-peer",
            "column-direction",
            "column-selectors",
            "column-taken-back",
            "column-purpose",
            "column-until",
            "column-state",
            "column-purge",
            "column-last-delivery",
            "column-last-use",
            "column-grant",
        ],
        row: &row,
        empty: "no-grants",
    };
    listing.show(session, &args.page).await
}

/// Whom the rest is about.
pub fn about(screen: &Screen, peer: &Value) -> String {
    let named = screen.text("about-peer", &Facts::none().text("peer", forms::text(&peer["peer"])));
    format!("{named} {}", forms::unproven(screen, peer))
}

/// Nobody holds a field that is not here, and a name that was mistyped must not calm anybody.
async fn warn_of_a_slip(session: &Session, path: &str) {
    if let Err(Ending::Failed(failure)) = session.get(&Url::new("/v1/fields").with("path", path)).await {
        let screen = &session.screen;
        let (what, attempt) = failure.two_lines(screen.lang());
        screen.note(&format!("{what}\n{}{attempt}", screen.word("label-try")));
    }
}
