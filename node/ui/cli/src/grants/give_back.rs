//! The `loans give-back` command, with which a holder ends a grant or refuses a company's gift.

use allod_api::{GiveBack, ShowGrant};
use allod_protocol::step::command::Delivery;
use clap::Args;

use crate::terminal::{CliResult, Session, screen::print_message};

#[derive(Args)]
pub struct GiveBackArgs {
    grant: String,
    #[arg(long)]
    remove: bool,
}

/// Ends a grant that this node holds, and prints whether the lender was notified.
pub async fn give_back(session: &Session, args: GiveBackArgs) -> CliResult {
    let answer = session
        .call_or_print_json(GiveBack::new(&args.grant).remove(args.remove))
        .await?;
    let grant = session
        .call(ShowGrant::new(args.grant).brief(true))
        .await?
        .grant;
    let facts = facts!(
        peer = &grant.peer,
        grant = &grant.grant,
        things = grant.selectors.join(", ")
    );

    let id = if grant.is_gift() {
        "gift-refused"
    } else {
        "give-back-done"
    };
    print_message(msg!(id, ..facts))?;

    if let Some(status) = answer.deliveries.first() {
        let id = if status.state == Delivery::Delivered {
            "give-back-told"
        } else {
            "give-back-queued"
        };
        print_message(msg!(id, ..facts))?;
    }

    match answer.removed {
        Some(count) => print_message(msg!("gift-removed", count, ..facts)),
        None if grant.is_gift() => print_message(msg!("gift-stays", ..facts)),
        None => Ok(()),
    }
}
