//! The commands `admin domain`, which proves this node's domain, and `peer verify`, which checks a
//! company's.

use allod_api::{CheckDomain, DomainState};
use clap::Args;

use crate::{
    peers::descriptions,
    terminal::{
        CliResult, Session,
        screen::{print, print_message},
    },
};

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
