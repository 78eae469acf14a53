//! The `domain` command, which proves this node's domain or checks a company's.

use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::OwnDomainJson;
use crate::{
    cli::{Done, Session, asking},
    client::Url,
    features::peers::shown,
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct DomainArgs {
    #[command(subcommand)]
    action: Option<Action>,
}

#[derive(Subcommand, Debug)]
enum Action {
    Prove {
        name: String,
    },
    Check {
        who: String,
    },
    Remove {
        #[arg(long, short)]
        yes: bool,
    },
}

pub async fn domain(session: &Session, args: DomainArgs) -> Done {
    let (screen, url) = (&session.screen, Url::new("/v1/domain"));
    let answer = match args.action {
        None => session.get(&url).await?,
        Some(Action::Prove { name }) => session.post(&url, json!({ "domain": name })).await?,
        Some(Action::Check { who }) => {
            let peer = session.post(&Url::new("/v1/peers").part(&who).word("check"), json!({})).await?;
            let Some(peer) = screen.json_or(&peer)? else { return Ok(()) };
            screen.print(&shown::unproven(screen, &peer))?;
            return match peer.domain.as_ref().map(|domain| domain.state.as_str()) {
                None => screen.say("domain-names-none", &Facts::none()),
                Some("unchecked" | "stale") => screen.say("domain-silent", &Facts::none()),
                Some(_) => Ok(()),
            };
        }
        Some(Action::Remove { yes }) => {
            asking::confirm_or_end(session, asking::consent(yes), "domain-remove-ask", &Facts::none()).await?;
            return session.order(&url.word("remove"), json!({}), "domain-removed", &Facts::none()).await;
        }
    };
    let Some(own) = screen.json_or::<OwnDomainJson>(&answer)? else { return Ok(()) };
    // Only the file goes to stdout, so that it can be redirected.
    let facts = Facts::none().text("site", &own.domain).text("url", &own.url);
    screen.note(&screen.text(&format!("domain-own-{}", own.state), &facts));
    screen.print(&own.file)?;
    if own.state != "proven" {
        screen.note(&screen.word("domain-own-next"));
    } else if own.is_outdated {
        screen.note(&screen.word("domain-own-outdated"));
    }
    Ok(())
}
