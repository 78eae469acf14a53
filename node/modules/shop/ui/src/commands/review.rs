//! The `admin review` command, with which a company approves the keys, logins and codes that a
//! restore has disabled.

use allod_api::{ApproveReview, Request, ReviewJson, ShowDomain, ShowReview};
use allod_cli::{
    backup::restore::print_missing_secrets,
    terminal::{
        CliResult, Session,
        formatting::print_with_hint,
        screen::{is_json, print_message, print_paragraph},
    },
};
use allod_protocol::operations::review::{ALL, GIFTS, SYSTEMS};
use clap::Args;

#[derive(Args)]
pub struct ReviewArgs {
    #[arg(long, value_name = "ID")]
    approve: Option<String>,
}

pub async fn review(session: &Session, args: ReviewArgs) -> CliResult {
    let request = match args.approve {
        Some(id) => ApproveReview::new(id).to_call(),
        None => ShowReview::new().to_call(),
    };
    let pending = session.call_or_print_json(request).await?;
    print_missing_secrets(&pending)?;
    for relay in &pending.relays_with_old_codes {
        print_with_hint(msg!("review-old-codes", relay = relay))?;
    }
    if !pending.is_empty() {
        print_pending(&pending)?;
        if !pending.codes.is_empty() {
            print_printed_codes_advice(session).await?;
        }
    } else if pending.missing_secrets.is_empty() && pending.relays_with_old_codes.is_empty() {
        print_message("review-none")?;
    }

    let Some(customers) = pending.customers else {
        return Ok(());
    };

    print_paragraph(msg!(
        "review-back",
        back = customers.back,
        count = customers.back + customers.away
    ))?;
    if customers.away > 0 {
        print_message("review-phones")
    } else {
        Ok(())
    }
}

/// Says what makes printed codes work again, since no backup holds the key that they name.
async fn print_printed_codes_advice(session: &Session) -> CliResult {
    match session.call(ShowDomain::new().unchecked(true)).await {
        Ok(own) if own.restore.as_ref().is_some_and(|key| key.is_published) => Ok(()),
        Ok(own) => print_with_hint(msg!("review-restore-publish-codes", site = &own.domain)),
        Err(_) => print_with_hint("review-restore-print-codes"),
    }
}

/// Prints what waits, each with the command that approves it.
fn print_pending(pending: &ReviewJson) -> CliResult {
    if let Some(systems) = &pending.systems {
        print_with_hint(msg!(
            "review-systems",
            id = SYSTEMS,
            count = systems.len(),
            systems = systems.join(", ")
        ))?;
    }

    print_pending_keys(pending)?;
    for login in &pending.logins {
        print_with_hint(msg!("review-login", id = &login.login, name = &login.name))?;
    }

    print_pending_codes(pending)?;
    if pending.gifts {
        print_with_hint(msg!("review-gifts", id = GIFTS))?;
    }

    print_paragraph("review-erasures")?;
    print_paragraph(msg!("review-all", id = ALL))
}

pub fn print_pending_keys(pending: &ReviewJson) -> CliResult {
    for key in &pending.keys {
        print_with_hint(msg!(
            "review-key",
            id = &key.key,
            name = &key.name,
            scopes = key.scopes.join(", ")
        ))?;
    }
    Ok(())
}

pub fn print_pending_codes(pending: &ReviewJson) -> CliResult {
    for code in &pending.codes {
        print_with_hint(msg!("review-code", made = code.made, id = &code.code))?;
    }
    Ok(())
}

/// Fetches what awaits approval, for a command that mentions it below its own output. It is empty
/// with `--json`.
pub async fn fetch_pending(session: &Session) -> ReviewJson {
    if is_json() {
        return ReviewJson::default();
    }
    // A node that has not been restarted since an update lacks this route.
    session.call(ShowReview::new()).await.unwrap_or_default()
}
