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
    match args.action {
        None => print_own_domain(&session.answer(ShowDomain::new()).await?),
        Some(Action::Prove { name, new_key }) => {
            let own = session
                .answer(ProveDomain::new(name).new_key(new_key))
                .await?;
            if new_key {
                notice("domain-new-key");
            }
            print_own_domain(&own)
        }
        Some(Action::Check { who }) => check_peer_domain(session, &who).await,
        Some(Action::Remove { consent }) => {
            consent.confirm("domain-remove-ask").await?;
            session.order(RemoveDomain::new(), "domain-removed").await
        }
    }
}

async fn check_peer_domain(session: &Session, name: &str) -> Done {
    let peer = session.answer(CheckDomain::new(name)).await?;
    print(&shown::unproven(&peer))?;

    let Some(domain) = &peer.domain else {
        return say("domain-names-none");
    };
    match domain.state.known() {
        Some(DomainState::Unchecked | DomainState::Stale) => say("domain-silent"),
        _ => Ok(()),
    }
}

/// Prints the file that proves this node's domain, and whether it is published.
fn print_own_domain(own: &OwnDomainJson) -> Done {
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
