//! The `give-back` command, with which a holder ends a loan or refuses a company's gift.

use clap::Args;
use serde_json::json;

use super::routes::GaveBackJson;
use crate::{
    api::json::GrantJson,
    cli::{Done, Session, forms},
    client::Url,
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct GiveBackArgs {
    pub grant: String,
    #[arg(long)]
    pub remove: bool,
}

pub async fn give_back(session: &Session, args: GiveBackArgs) -> Done {
    let url = || Url::new("/v1/grants").part(&args.grant);
    let answer = session.post(&url().word("give-back"), json!({ "remove": args.remove })).await?;
    let screen = &session.screen;
    let Some(answer) = screen.json_or::<GaveBackJson>(&answer)? else { return Ok(()) };
    let grant: GrantJson = session.fetch(&url()).await?;
    let facts = Facts::none()
        .text("peer", &grant.peer)
        .text("grant", forms::text(&grant.grant))
        .text("things", forms::texts(&grant.selectors));
    let is_gift = grant.mode == "give";
    screen.say(if is_gift { "gift-refused" } else { "give-back-done" }, &facts)?;
    if let Some(state) = answer.told.first().map(|told| &told.state) {
        screen.say(if state == "delivered" { "give-back-told" } else { "give-back-queued" }, &facts)?;
    }
    match answer.removed {
        Some(count) => screen.say("gift-removed", &facts.number("count", count)),
        None if is_gift => screen.say("gift-stays", &facts),
        None => Ok(()),
    }
}
