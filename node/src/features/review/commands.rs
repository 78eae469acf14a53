//! The `review` command.

use allod_protocol::operations::review::SYSTEMS;
use clap::Args;
use serde_json::json;

use super::routes::ReviewJson;
use crate::{
    cli::{Done, Screen, Session, forms},
    client::Url,
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct ReviewArgs {
    #[arg(long, value_name = "ID")]
    approve: Option<String>,
}

pub async fn review(session: &Session, args: ReviewArgs) -> Done {
    let url = Url::new("/v1/review");
    let answer = match &args.approve {
        Some(id) => session.post(&url.part(id).word("approve"), json!({})).await?,
        None => session.get(&url).await?,
    };
    let Some(waiting) = session.screen.json_or::<ReviewJson>(&answer)? else { return Ok(()) };
    if waiting.is_empty() { session.screen.say("review-none", &Facts::none()) } else { say(&session.screen, &waiting) }
}

/// Prints what waits, each with the command that approves it.
pub fn say(screen: &Screen, waiting: &ReviewJson) -> Done {
    let about = |id: &str| Facts::none().text("id", forms::short(&id.to_owned()));
    if let Some(systems) = &waiting.systems {
        let facts = Facts::none().text("id", SYSTEMS).number("count", systems.len() as u64);
        forms::say_with_try(screen, "review-systems", &facts.text("systems", forms::texts(systems)))?;
    }
    for key in &waiting.keys {
        let facts = about(&key.key).text("name", forms::text(&key.name)).text("scopes", forms::texts(&key.scopes));
        forms::say_with_try(screen, "review-key", &facts)?;
    }
    for code in &waiting.codes {
        forms::say_with_try(screen, "review-code", &about(&code.code).text("made", screen.time(&code.made)))?;
    }
    Ok(())
}

/// What waits, for a command that mentions it below its own output. It is empty with `--json`.
pub async fn to_mention(session: &Session) -> ReviewJson {
    if session.screen.is_json() {
        return ReviewJson::default();
    }
    // A node that has not been restarted since an update lacks this route.
    session.fetch(&Url::new("/v1/review")).await.unwrap_or_default()
}
