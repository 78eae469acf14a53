//! The `give-back` command, with which a holder ends a loan or refuses a company's gift.

use allod_api::{GiveBack, ShowGrant};
use allod_protocol::step::command::Delivery;
use clap::Args;

use crate::terminal::{Done, Session, forms};

#[derive(Args)]
pub struct GiveBackArgs {
    grant: String,
    #[arg(long)]
    remove: bool,
}

pub async fn give_back(session: &Session, args: GiveBackArgs) -> Done {
    let answer = session.answer(GiveBack::new(&args.grant).remove(args.remove)).await?;
    let grant = session.call(ShowGrant::new(args.grant)).await?.grant;
    let facts = facts!(peer = &grant.peer, grant = forms::text(&grant.grant), things = forms::texts(&grant.selectors));
    session.say(msg!(if grant.is_gift() { "gift-refused" } else { "give-back-done" }, ..facts))?;
    if let Some(told) = answer.told.first() {
        session.say(msg!(
            if told.state == Delivery::Delivered { "give-back-told" } else { "give-back-queued" },
            ..facts
        ))?;
    }
    match answer.removed {
        Some(count) => session.say(msg!("gift-removed", count, ..facts)),
        None if grant.is_gift() => session.say(msg!("gift-stays", ..facts)),
        None => Ok(()),
    }
}
