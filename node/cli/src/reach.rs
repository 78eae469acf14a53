//! The `reach` command, which chooses the address that a company's customers are given.

use std::time::Duration;

use allod_api::{OutsideJson, ReachJson, SetReach};
use clap::{Args, Subcommand};

use crate::terminal::{
    Done, Session,
    forms::say_with_try,
    notes::Notes,
    screen::{json_or, say},
};

/// A renewal may be under way, and each exchange with the router takes up to ten seconds.
const ROUTER_WITHIN: Duration = Duration::from_secs(40);

commands! {
    Reach(ReachArgs) => reach,
        Notes::json::<ReachJson>().example("allod reach address shop.example:4001");
}

#[derive(Args)]
pub struct ReachArgs {
    #[command(subcommand)]
    way: Way,
}

#[derive(Subcommand)]
enum Way {
    Router,
    Address {
        #[arg(value_name = "HOST[:PORT]")]
        host: String,
    },
    Off,
}

async fn reach(session: &Session, args: ReachArgs) -> Done {
    let request = match args.way {
        Way::Router => SetReach::new().router(true),
        Way::Address { host } => SetReach::new().address(host),
        Way::Off => SetReach::new(),
    };
    let answer: ReachJson = json_or(&session.json_within(request, ROUTER_WITHIN).await?)?;

    match allod_messages::reach::place(&answer.announce) {
        Some(address) => say(msg!("reach-chosen", address))?,
        None => say("reach-stopped")?,
    }

    if answer.left_open {
        say("reach-left-open")
    } else {
        Ok(())
    }
}

/// Prints for `status` what is wrong with the router, and whether a customer has connected from
/// outside. The latter is left out unless the node has an address to be reached at.
pub fn say_known(outside: Option<&OutsideJson>, has_reach: bool) -> Done {
    let Some(outside) = outside else {
        return Ok(());
    };
    if let Some(why) = outside.router_problem() {
        say_with_try(msg!("node-not-forwarded", why))?;
    }

    if has_reach {
        say(msg!(outside.message(), at = outside.reached))
    } else {
        Ok(())
    }
}
