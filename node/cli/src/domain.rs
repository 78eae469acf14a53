//! The `domain` command, which proves this node's domain or checks a company's.

use allod_api::{CheckDomain, DomainState, OwnDomainJson, ProveDomain, RemoveDomain, ShowDomain};
use clap::Subcommand;

use crate::{
    peers::shown,
    terminal::{Done, Session, arguments::ActionArgs, asking, notes::Notes},
};

commands! {
    Domain(ActionArgs<Action>) => domain,
        Notes::json::<OwnDomainJson>().example("allod domain prove shop.example");
}

#[derive(Subcommand)]
pub enum Action {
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

async fn domain(session: &Session, args: ActionArgs<Action>) -> Done {
    let own = match args.action {
        None => session.answer(ShowDomain::new()).await?,
        Some(Action::Prove { name }) => session.answer(ProveDomain::new(name)).await?,
        Some(Action::Check { who }) => {
            let peer = session.answer(CheckDomain::new(&who)).await?;
            session.print(&shown::unproven(session, &peer))?;
            return match peer.domain.as_ref().map(|domain| domain.state.known()) {
                None => session.say("domain-names-none"),
                Some(Some(DomainState::Unchecked | DomainState::Stale)) => session.say("domain-silent"),
                Some(_) => Ok(()),
            };
        }
        Some(Action::Remove { yes }) => {
            session.confirm_or_end(asking::consent(yes), "domain-remove-ask").await?;
            return session.order(RemoveDomain::new(), "domain-removed").await;
        }
    };

    // Only the file goes to stdout, so that it can be redirected.
    session.notice(msg!(format!("domain-own-{}", own.state), site = &own.domain, url = &own.url));
    session.print(&own.file)?;
    if own.state != DomainState::Proven {
        session.notice("domain-own-next");
    } else if own.is_outdated {
        session.notice("domain-own-outdated");
    }
    Ok(())
}
