//! The `admin reach` command, which chooses the address that a company's customers are given.

use std::time::Duration;

use allod_api::{OutsideJson, ReachJson, SetReach};
use allod_messages::reach::host_and_port;
use clap::{Args, Subcommand};

use crate::terminal::{
    CliResult, Session,
    formatting::print_with_hint,
    screen::{parse_or_print_json, print_message},
};

/// A renewal may be under way, and each exchange with the router takes up to ten seconds.
const ROUTER_TIMEOUT: Duration = Duration::from_secs(40);

#[derive(Args)]
pub struct ReachArgs {
    #[command(subcommand)]
    way: ReachMethod,
}

#[derive(Subcommand)]
enum ReachMethod {
    Router,
    Address {
        #[arg(value_name = "HOST[:PORT]")]
        host: String,
    },
    Off,
}

pub async fn reach(session: &Session, args: ReachArgs) -> CliResult {
    let request = match args.way {
        ReachMethod::Router => SetReach::new().router(true),
        ReachMethod::Address { host } => SetReach::new().address(host),
        ReachMethod::Off => SetReach::new(),
    };
    let answer: ReachJson =
        parse_or_print_json(&session.call_raw_within(request, ROUTER_TIMEOUT).await?)?;

    match host_and_port(&answer.announce) {
        Some(address) => print_message(msg!("reach-chosen", address))?,
        None => print_message("reach-stopped")?,
    }

    if answer.left_open {
        print_message("reach-left-open")
    } else {
        Ok(())
    }
}

/// Prints for `status` what is wrong with the router, and whether a customer has connected from
/// outside. The latter is left out unless the node has an address to be reached at.
pub fn print_outside_status(outside: Option<&OutsideJson>, has_reach: bool) -> CliResult {
    let Some(outside) = outside else {
        return Ok(());
    };
    if let Some(why) = outside.router_problem() {
        print_with_hint(msg!("node-not-forwarded", why))?;
    }

    if has_reach {
        print_message(msg!(outside.message_id(), at = outside.reached))
    } else {
        Ok(())
    }
}
