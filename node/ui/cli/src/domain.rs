//! The commands `admin domain`, which proves this node's domain, and `peer verify`, which checks a
//! company's.

use allod_api::{
    CheckDomain, DomainState, ListCodes, OwnDomainJson, ProveDomain, RemoveDomain, ShowDomain,
    placeholder_id,
};
use clap::{Args, Subcommand};

use crate::terminal::CliError;
use crate::{
    peers::descriptions,
    terminal::{
        CliResult, Consent, Session,
        arguments::ActionArgs,
        screen::{eprint_message, print, print_message},
    },
};
use allod_protocol::model::refusal::Code;

#[derive(Subcommand)]
pub enum Action {
    Prove {
        name: String,
        #[arg(long)]
        new_key: bool,
    },
    Remove {
        #[command(flatten)]
        consent: Consent,
    },
}

pub async fn domain(session: &Session, args: ActionArgs<Action>) -> CliResult {
    match args.action {
        None => {
            let own = session.call_or_print_json(ShowDomain::new()).await?;
            print_own_domain(&own)?;
            if stops_codes(&own) {
                let message = msg!("domain-own-stops-codes", site = &own.domain);
                return Err(CliError::failed(Code::Failed, message));
            }
            Ok(())
        }
        Some(Action::Prove { name, new_key }) => {
            let own = session
                .call_or_print_json(ProveDomain::new(name).new_key(new_key))
                .await?;
            if new_key {
                eprint_message("domain-new-key");
            }
            print_own_domain(&own)?;
            if stops_codes(&own) {
                eprint_message(msg!("domain-own-stops-codes", site = &own.domain));
            }
            if !new_key && !session.call(ListCodes::new()).await?.items.is_empty() {
                eprint_message("domain-own-print-again");
            }
            Ok(())
        }
        Some(Action::Remove { consent }) => {
            consent.confirm("domain-remove-ask").await?;
            session
                .call_and_report(RemoveDomain::new(), "domain-removed")
                .await
        }
    }
}

#[derive(Args)]
pub struct VerifyArgs {
    who: String,
}

pub async fn verify(session: &Session, args: VerifyArgs) -> CliResult {
    let name = args.who.as_str();
    let peer = session.call_or_print_json(CheckDomain::new(name)).await?;
    print(&descriptions::describe_identity(&peer))?;

    let Some(domain) = &peer.domain else {
        return print_message("domain-names-none");
    };
    match domain.state.known() {
        Some(DomainState::Unchecked | DomainState::Stale) => print_message("domain-silent"),
        _ => Ok(()),
    }
}

/// Whether the published file is ours, but names no card key or an earlier one.
fn stops_codes(own: &OwnDomainJson) -> bool {
    own.state == DomainState::Proven && own.lacks_card_key
}

/// Prints the file that proves this node's domain, and whether it is published.
fn print_own_domain(own: &OwnDomainJson) -> CliResult {
    let state_id = match own.state.known() {
        Some(DomainState::Proven) if stops_codes(own) => "domain-own-old-file",
        Some(DomainState::Proven) if own.is_hidden_from_phones => "domain-own-hidden",
        Some(DomainState::Proven) => "domain-own-proven",
        Some(DomainState::Denied) if own.is_redirected => "domain-own-redirected",
        Some(DomainState::Denied) => "domain-own-denied",
        Some(DomainState::Unchecked) => "domain-own-unchecked",
        _ => &placeholder_id("domain-own", own.state.as_str()),
    };

    // Only the file goes to stdout, so that it can be redirected.
    eprint_message(msg!(state_id, site = &own.domain, url = &own.url));
    print(&own.file)?;

    if own.state != DomainState::Proven {
        eprint_message("domain-own-next");
    } else if own.is_outdated {
        eprint_message("domain-own-outdated");
    }
    if let Some(restore) = &own.restore {
        eprint_message(if restore.is_published {
            "restore-key-published"
        } else {
            "restore-key-missing"
        });
    }
    Ok(())
}
