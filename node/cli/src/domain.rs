//! The `domain` command, which proves this node's domain or checks a company's.

use allod_api::{CheckDomain, DomainState, OwnDomainJson, ProveDomain, RemoveDomain, ShowDomain};
use clap::Subcommand;

use crate::{
    peers::shown,
    terminal::{
        Consent, Done, Session,
        arguments::ActionArgs,
        notes::Notes,
        screen::{notice, print, say},
    },
};

commands! {
    Domain(ActionArgs<Action>) => domain,
        Notes::json::<OwnDomainJson>().example("allod domain prove shop.example");
}

#[derive(Subcommand)]
pub enum Action {
    Prove {
        name: String,
        #[arg(long)]
        new_key: bool,
    },
    Check {
        who: String,
    },
    Remove {
        #[command(flatten)]
        consent: Consent,
    },
}

async fn domain(session: &Session, args: ActionArgs<Action>) -> Done {
    let own = match args.action {
        None => session.answer(ShowDomain::new()).await?,
        Some(Action::Prove { name, new_key }) => {
            let own = session
                .answer(ProveDomain::new(name).new_key(new_key))
                .await?;
            if new_key {
                notice("domain-new-key");
            }
            own
        }
        Some(Action::Check { who }) => {
            let peer = session.answer(CheckDomain::new(&who)).await?;
            print(&shown::unproven(&peer))?;
            return match peer.domain.as_ref().map(|domain| domain.state.known()) {
                None => say("domain-names-none"),
                Some(Some(DomainState::Unchecked | DomainState::Stale)) => say("domain-silent"),
                Some(_) => Ok(()),
            };
        }
        Some(Action::Remove { consent }) => {
            consent.confirm("domain-remove-ask").await?;
            return session.order(RemoveDomain::new(), "domain-removed").await;
        }
    };

    // Only the file goes to stdout, so that it can be redirected.
    notice(msg!(
        format!("domain-own-{}", own.state),
        site = &own.domain,
        url = &own.url
    ));
    print(&own.file)?;
    if own.state != DomainState::Proven {
        notice("domain-own-next");
    } else if own.is_outdated {
        notice("domain-own-outdated");
    }
    if let Some(restore) = &own.restore {
        notice(if restore.is_published {
            "restore-key-published"
        } else {
            "restore-key-missing"
        });
    }
    Ok(())
}
