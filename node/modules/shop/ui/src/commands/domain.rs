//! The command `admin domain`, by which a company proves its website.

use allod_api::{
    DomainState, ListCodes, OwnDomainJson, ProveDomain, RemoveDomain, ShowDomain, placeholder_id,
};
use allod_cli::terminal::{
    CliError, CliResult, Consent, Session,
    arguments::ActionArgs,
    screen::{eprint_message, print},
};
use allod_protocol::model::refusal::Code;
use clap::Subcommand;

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
