//! The `domain` command, which proves this node's domain or checks a company's.

use allod_api::{CheckDomain, DomainState, OwnDomainJson, ProveDomain, RemoveDomain, ShowDomain};
use clap::{Args, Subcommand};

use crate::{
    peers::shown,
    terminal::{Done, Session, asking, notes::Notes},
};

commands! {
    Domain(DomainArgs) => domain,
        Notes::json::<OwnDomainJson>().example("allod domain prove shop.example");
}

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
    let screen = &session.screen;
    let answer = match args.action {
        None => session.answer(ShowDomain::new()).await?,
        Some(Action::Prove { name }) => session.answer(ProveDomain::new(name)).await?,
        Some(Action::Check { who }) => {
            let Some(peer) = session.answer(CheckDomain::new(&who)).await? else { return Ok(()) };
            screen.print(&shown::unproven(screen, &peer))?;
            return match peer.domain.as_ref().map(|domain| domain.state.known()) {
                None => screen.say("domain-names-none"),
                Some(Some(DomainState::Unchecked | DomainState::Stale)) => screen.say("domain-silent"),
                Some(_) => Ok(()),
            };
        }
        Some(Action::Remove { yes }) => {
            asking::confirm_or_end(session, asking::consent(yes), "domain-remove-ask").await?;
            return session.order(RemoveDomain::new(), "domain-removed").await;
        }
    };
    let Some(own) = answer else { return Ok(()) };
    // Only the file goes to stdout, so that it can be redirected.
    screen.note(&screen.text(msg!(format!("domain-own-{}", own.state), site = &own.domain, url = &own.url)));
    screen.print(&own.file)?;
    if own.state != DomainState::Proven {
        screen.note(&screen.text("domain-own-next"));
    } else if own.is_outdated {
        screen.note(&screen.text("domain-own-outdated"));
    }
    Ok(())
}
