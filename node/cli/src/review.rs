//! The `review` command.

use allod_api::{ApproveReview, Request, ReviewJson, ShowReview};
use allod_protocol::operations::review::SYSTEMS;
use clap::Args;

use crate::terminal::{Done, Screen, Session, forms, notes::Notes};

commands! {
    Review(ReviewArgs) => review,
        Notes::json::<ReviewJson>().example("allod review --approve systems");
}

#[derive(Args)]
pub struct ReviewArgs {
    #[arg(long, value_name = "ID")]
    approve: Option<String>,
}

async fn review(session: &Session, args: ReviewArgs) -> Done {
    let request = args.approve.map_or(ShowReview::new().to_call(), |id| ApproveReview::new(id).to_call());
    let waiting = session.answer(request).await?;
    if waiting.is_empty() { session.say("review-none") } else { say(session, &waiting) }
}

/// Prints what waits, each with the command that approves it.
pub fn say(screen: &Screen, waiting: &ReviewJson) -> Done {
    if let Some(systems) = &waiting.systems {
        let (count, systems) = (systems.len(), forms::texts(systems));
        screen.say_with_try(msg!("review-systems", id = SYSTEMS, count, systems))?;
    }
    for key in &waiting.keys {
        let (name, scopes) = (forms::text(&key.name), forms::texts(&key.scopes));
        screen.say_with_try(msg!("review-key", id = forms::short(&key.key), name, scopes))?;
    }
    for code in &waiting.codes {
        screen.say_with_try(msg!("review-code", made = screen.time(&code.made), id = forms::short(&code.code)))?;
    }
    Ok(())
}

/// What waits, for a command that mentions it below its own output. It is empty with `--json`.
pub async fn to_mention(session: &Session) -> ReviewJson {
    if session.is_json() {
        return ReviewJson::default();
    }
    // A node that has not been restarted since an update lacks this route.
    session.call(ShowReview::new()).await.unwrap_or_default()
}
