//! The `review` command, with which a company approves the keys, logins and codes that a restore
//! has disabled.

use allod_api::{ApproveReview, Request, ReviewJson, ShowReview};
use allod_protocol::{
    operations::review::{ALL, GIFTS, SYSTEMS},
    sharing::systems::MIRROR,
};
use clap::Args;

use crate::terminal::{
    Done, Session,
    forms::say_with_try,
    notes::Notes,
    screen::{is_json, say, say_apart},
};

commands! {
    Review(ReviewArgs) => review,
        Notes::json::<ReviewJson>().example("allod review --approve all");
}

#[derive(Args)]
pub struct ReviewArgs {
    #[arg(long, value_name = "ID")]
    approve: Option<String>,
}

async fn review(session: &Session, args: ReviewArgs) -> Done {
    let request = match args.approve {
        Some(id) => ApproveReview::new(id).to_call(),
        None => ShowReview::new().to_call(),
    };
    let pending = session.answer(request).await?;
    if pending.is_empty() {
        say("review-none")?;
    } else {
        show(&pending)?;
    }

    let Some(customers) = pending.customers else {
        return Ok(());
    };

    say_apart(msg!(
        "review-back",
        back = customers.back,
        count = customers.back + customers.away
    ))?;
    if customers.away > 0 {
        say("review-phones")
    } else {
        Ok(())
    }
}

/// Prints what waits, each with the command that approves it.
fn show(pending: &ReviewJson) -> Done {
    if let Some(systems) = &pending.systems {
        say_with_try(msg!(
            "review-systems",
            id = SYSTEMS,
            count = systems.len(),
            systems = systems.join(", ")
        ))?;
    }

    show_keys(pending)?;
    for login in &pending.logins {
        say_with_try(msg!("review-login", id = &login.login, name = &login.name))?;
    }

    show_codes(pending)?;
    if pending.mirror {
        say_with_try(msg!("review-mirror", id = MIRROR))?;
    }
    if pending.gifts {
        say_with_try(msg!("review-gifts", id = GIFTS))?;
    }

    say_apart("review-erasures")?;
    say_apart(msg!("review-all", id = ALL))
}

pub fn show_keys(pending: &ReviewJson) -> Done {
    for key in &pending.keys {
        say_with_try(msg!(
            "review-key",
            id = &key.key,
            name = &key.name,
            scopes = key.scopes.join(", ")
        ))?;
    }
    Ok(())
}

pub fn show_codes(pending: &ReviewJson) -> Done {
    for code in &pending.codes {
        say_with_try(msg!("review-code", made = code.made, id = &code.code))?;
    }
    Ok(())
}

/// Fetches what awaits approval, for a command that mentions it below its own output. It is empty
/// with `--json`.
pub async fn to_mention(session: &Session) -> ReviewJson {
    if is_json() {
        return ReviewJson::default();
    }
    // A node that has not been restarted since an update lacks this route.
    session.call(ShowReview::new()).await.unwrap_or_default()
}
