//! The `revoke` command, which revokes one grant, some selectors of a peer, or all that a peer holds.
//!
//! The output says what was delivered before, which other grant still lends the same, and whether the peer was
//! notified. It also warns that what was read may be remembered.

use std::collections::HashSet;

use allod_protocol::{model::path::Selector, sharing::grant::overlap};
use clap::Args;
use serde_json::json;

use super::routes::{RevokedGrantJson, RevokedJson};
use crate::{
    api::json::GrantJson,
    cli::{CliError, Consent, Done, Page, Pages, Screen, Session, asking, forms},
    client::Url,
    features::{grants, peers::shown},
    messages::Facts,
};

/// The prefix of a grant's short id. No petname begins with it.
const GRANT_PREFIX: &str = "g-";

#[derive(Args, Debug)]
pub struct RevokeArgs {
    #[arg(value_name = "GRANT|PEER")]
    pub target: String,
    #[arg(value_name = "SELECTOR")]
    pub selectors: Vec<String>,
    #[arg(long, short)]
    pub yes: bool,
}

pub async fn revoke(session: &Session, args: RevokeArgs) -> Done {
    let target = args.target;
    // A petname contains no slash, and every path does.
    if target.contains('/') {
        return Err(CliError::usage("cli-revoke-needs-peer", Facts::none().text("path", target)));
    }
    let answer = if target.starts_with(GRANT_PREFIX) {
        if !args.selectors.is_empty() {
            return Err(CliError::usage("cli-revoke-selectors-of-peer", Facts::none().text("grant", target)));
        }
        session.post(&Url::new("/v1/grants").part(&target).word("revoke"), json!({})).await?
    } else {
        if args.selectors.is_empty() {
            let consent = asking::consent(args.yes);
            // What the peer lends us is not ours to take back.
            let is_ours = |grant: &GrantJson| grant.direction != "held";
            if consent != Consent::Given {
                let facts = Facts::none().text("peer", target.clone());
                match preview_grants(session, consent, &target, is_ours).await {
                    Ok(false) => {}
                    Ok(true) => asking::confirm_or_end(session, consent, "revoke-ask", &facts).await?,
                    // Taking back needs no passphrase, but the list of what is lent does.
                    Err(CliError::Failed(failure)) if failure.id() == crate::api::gate::NEEDED => {
                        asking::confirm_or_end(session, consent, "agent-revoke-ask", &facts).await?;
                    }
                    Err(ending) => return Err(ending),
                }
            }
        }
        let url = Url::new("/v1/peers").part(&target).word("revoke");
        session.post(&url, json!({ "selectors": args.selectors })).await?
    };
    let Some(answer) = session.screen.json_or::<RevokedJson>(&answer)? else { return Ok(()) };
    say(&session.screen, &answer)
}

fn say(screen: &Screen, answer: &RevokedJson) -> Done {
    let peer = Facts::none().text("peer", answer.told.first().map_or("", |told| &told.peer));
    let revoked = &answer.revoked;
    let mut said = HashSet::new();
    for one in revoked {
        let selectors = one.selectors.iter();
        // Selectors that another grant still lends are reported below.
        let gone: Vec<String> = selectors.filter(|selector| !is_still_lent(answer, selector)).cloned().collect();
        if !gone.is_empty() && said.insert((gone.clone(), had(one), &one.mode)) {
            let facts = peer.clone().text("things", forms::things(screen, &gone));
            let done = if one.mode == "give" { "gift-stopped" } else { "revoke-done" };
            screen.say(if had(one) { done } else { "revoke-done-undelivered" }, &facts)?;
        }
    }
    for lent in &answer.still_lent {
        let facts = peer
            .clone()
            .text("grant", forms::text(&lent.grant))
            .text("thing", forms::thing(screen, &forms::text(&lent.selector)));
        forms::say_with_try(screen, "revoke-still-lent", &facts)?;
    }
    if !revoked.iter().any(|one| had(one) && one.mode != "give") {
        return Ok(());
    }
    super::commands::say_heard(screen, &answer.told, Some(answer))?;
    if answer.downloaded {
        screen.say("revoke-downloaded", &peer)?;
    }
    screen.say("revoke-limits", &peer)
}

fn is_still_lent(answer: &RevokedJson, selector: &str) -> bool {
    let read = |selector: &str| selector.parse::<Selector>().ok();
    let mut still = answer.still_lent.iter().filter_map(|lent| read(&lent.selector));
    read(selector).is_some_and(|selector| still.any(|lent| overlap(&lent, &selector)))
}

/// Whether anything was delivered under the grant.
fn had(revoked: &RevokedGrantJson) -> bool {
    revoked.delivered_through > 0
}

/// The active and suspended grants to or from a peer.
pub async fn open_grants(session: &Session, peer: &str, concerns: impl Fn(&GrantJson) -> bool) -> Done<Vec<GrantJson>> {
    let url = Url::new("/v1/grants").with("peer", peer);
    // The oldest come first and ended grants are mixed in, so all pages are read.
    let mut pages = Pages::new(session, url, &Page::default());
    let is_open = |grant: &GrantJson| matches!(grant.state.as_str(), "active" | "suspended");
    Ok(pages.all().await?.into_iter().filter(|grant| is_open(grant) && concerns(grant)).collect())
}

/// Returns whether any open grant would end. If the person will be prompted, also lists those grants on stderr.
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
            screen.note(&screen.draw(screen.tabulate(&open, grants::commands::row)));
        }
    }
    Ok(!open.is_empty())
}
