//! `revoke`: one grant, some selectors of a peer, or all that a peer holds.
//!
//! The answer says what was handed over before, which other grant still lends the same, and who has heard. It never says more than is
//! true: what was read may be remembered.

use allod_protocol::{grant::overlap, path::Selector};
use clap::Args;
use serde_json::{Value, json};

use crate::{
    cli::{
        Session,
        asking::{self, Consent},
        ending::{Done, Ending},
        forms,
        screen::Screen,
    },
    client::Url,
    messages::Facts,
    nouns::peers,
};

/// What a grant's short form begins with; a petname never does.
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
    // A petname holds no slash, and every path does.
    if target.contains('/') {
        return Err(Ending::usage("cli-revoke-needs-peer", Facts::none().text("path", target)));
    }
    let answer = if target.starts_with(GRANT_PREFIX) {
        if !args.selectors.is_empty() {
            return Err(Ending::usage("cli-revoke-selectors-of-peer", Facts::none().text("grant", target)));
        }
        session.post(&Url::new("/v1/grants").part(&target).word("revoke"), json!({})).await?
    } else {
        if args.selectors.is_empty() {
            let consent = asking::consent(args.yes);
            // What the peer lends us is not ours to take back.
            let is_ours = |grant: &Value| grant["direction"] != "held";
            if consent != Consent::Given && peers::verbs::preview_grants(session, consent, &target, is_ours).await? {
                let facts = Facts::none().text("peer", target.clone());
                asking::confirm_or_end(session, consent, "revoke-ask", &facts).await?;
            }
        }
        let url = Url::new("/v1/peers").part(&target).word("revoke");
        session.post(&url, json!({ "selectors": args.selectors })).await?
    };
    if session.screen.is_json() {
        return session.screen.json(&answer);
    }
    say(&session.screen, &answer)
}

fn say(screen: &Screen, answer: &Value) -> Done {
    let peer = Facts::none().text("peer", forms::text(&answer["told"][0]["peer"]));
    let revoked = answer["revoked"].as_array().map_or(&[][..], Vec::as_slice);
    for one in revoked {
        let selectors = one["selectors"].as_array().into_iter().flatten();
        // What the peer gets by another grant it goes on to get: that is said below.
        let gone: Vec<&Value> = selectors.filter(|selector| !is_still_lent(answer, selector)).collect();
        if !gone.is_empty() {
            let facts = peer.clone().text("things", forms::things(screen, &json!(gone)));
            let done = if one["mode"] == "give" { "gift-stopped" } else { "revoke-done" };
            screen.say(if had(one) { done } else { "revoke-done-undelivered" }, &facts)?;
        }
    }
    for lent in answer["still_lent"].as_array().into_iter().flatten() {
        let facts = peer
            .clone()
            .text("grant", forms::text(&lent["grant"]))
            .text("thing", forms::thing(screen, &forms::text(&lent["selector"])));
        forms::say_with_try(screen, "revoke-still-lent", &facts)?;
    }
    if !revoked.iter().any(|one| had(one) && one["mode"] != "give") {
        return Ok(());
    }
    say_heard(screen, answer)?;
    screen.say("revoke-limits", &peer)
}

/// Whether the peer knows by now that something ended, and until when it can read what it has if not.
pub fn say_heard(screen: &Screen, answer: &Value) -> Done {
    let told = &answer["told"][0];
    let facts =
        Facts::none().text("peer", forms::text(&told["peer"])).text("until", screen.time(&answer["lease_until"]));
    match (told["state"].as_str(), told["because"].as_str()) {
        (None, _) => Ok(()),
        (Some("delivered"), _) if answer["purge"] == "confirmed" => screen.say("revoke-purge-confirmed", &facts),
        (Some("delivered"), _) => screen.say("revoke-heard", &facts),
        (_, Some("older_copy")) => forms::say_with_try(screen, "revoke-untold", &facts),
        (_, Some("contested")) => forms::say_with_try(screen, "told-contested", &facts),
        (_, Some("unanswered")) => screen.say("revoke-unanswered", &facts),
        _ => screen.say("revoke-away", &facts),
    }
}

fn is_still_lent(answer: &Value, selector: &Value) -> bool {
    let read = |selector: &Value| selector.as_str()?.parse::<Selector>().ok();
    let mut still = answer["still_lent"].as_array().into_iter().flatten().filter_map(|lent| read(&lent["selector"]));
    read(selector).is_some_and(|selector| still.any(|lent| overlap(&lent, &selector)))
}

/// Whether anything was handed over before.
fn had(revoked: &Value) -> bool {
    forms::number(&revoked["delivered_through"]) > 0
}
