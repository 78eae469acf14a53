//! The commands `resume` and `forget`.

use allod_protocol::model::refusal::Refusal;
use clap::Args;
use serde_json::json;

use super::routes::{ForgottenJson, ResumedJson};
use crate::{
    api::json::PeerJson,
    cli::{Consent, Done, Session, answers, asking},
    client::Url,
    features::{
        grants::{
            self,
            revoke::{open_grants, preview_grants},
        },
        peers::{doubts, shown},
    },
    messages::Facts,
};

/// Shows the exact values that resuming would send, and whom they are about.
async fn show_suspended(session: &Session, consent: Consent, peer: &str) -> Done<bool> {
    let suspended = open_grants(session, peer, |grant| grant.state == "suspended").await?;
    let unproven = shown::unproven_of(session, peer).await;
    let whom = grants::commands::Whom { name: peer, unproven: &unproven };
    // The values are shown only if the person will be prompted.
    for grant in suspended.iter().filter(|_| consent == Consent::Asked) {
        session
            .screen
            .note(&session.screen.draw(session.screen.tabulate(std::slice::from_ref(grant), grants::commands::row)));
        let request = json!({ "peer": peer, "selectors": grant.selectors, "skip_missing": true });
        let preview = session.post(&Url::new("/v1/preview"), request).await?;
        let (values, mode) = (&answers::items(&preview)?, Some(grant.mode.as_str()));
        let (purpose, until) = (&grant.purpose, grant.until.as_ref());
        grants::commands::show_leaving(&session.screen, whom, values, purpose, until, mode, Consent::Asked)?;
    }
    Ok(!suspended.is_empty())
}

#[derive(Args, Debug)]
pub struct ResumeArgs {
    pub peer: String,
    #[arg(long, short)]
    pub yes: bool,
    #[arg(long)]
    pub backup: bool,
}

/// Shows what resuming would send, and asks. If nothing is suspended or paused, there is no question.
async fn confirm_resume(session: &Session, consent: Consent, args: &ResumeArgs) -> Done {
    let is_suspended = !args.backup && show_suspended(session, consent, &args.peer).await?;
    let peer: PeerJson = session.fetch(&Url::new("/v1/peers").part(&args.peer)).await?;
    let wanted = if args.backup { doubts::BACKUP_WAITS } else { doubts::PAUSED };
    let facts = Facts::none().text("peer", args.peer.clone());
    match peer.doubts.iter().find(|doubt| doubt.id == wanted) {
        Some(doubt) => {
            if consent == Consent::Asked {
                session.screen.note(&session.screen.text(&doubt.id, &doubt.facts(&args.peer)));
            }
            asking::confirm_or_end(session, consent, "resume-ask-sure", &facts).await
        }
        // Refuse now, so that a backup that arrives in this very moment is not accepted without confirmation.
        None if args.backup => Err(Refusal::NoBackupWaits { peer: args.peer.clone() }.into()),
        None if is_suspended => asking::confirm_or_end(session, consent, "resume-ask", &facts).await,
        None => Ok(()),
    }
}

pub async fn resume(session: &Session, args: ResumeArgs) -> Done {
    let consent = asking::consent(args.yes);
    let facts = Facts::none().text("peer", args.peer.clone());
    if consent != Consent::Given {
        confirm_resume(session, consent, &args).await?;
    }
    if args.backup {
        let answer = session.post(&Url::new("/v1/peers").part(&args.peer).word("accept-backup"), json!({})).await?;
        return session.screen.json_or_say(&answer, "resume-backup-done", &facts);
    }
    let answer = session.post(&Url::new("/v1/peers").part(&args.peer).word("resume"), json!({})).await?;
    let screen = &session.screen;
    let Some(answer) = screen.json_or::<ResumedJson>(&answer)? else { return Ok(()) };
    let resumed = answer.resumed.len() as u64;
    screen.say("resume-done", &facts.number("count", resumed))
}

#[derive(Args, Debug)]
pub struct ForgetArgs {
    pub peer: String,
    #[arg(long, short)]
    pub yes: bool,
}

pub async fn forget(session: &Session, args: ForgetArgs) -> Done {
    let consent = asking::consent(args.yes);
    let facts = Facts::none().text("peer", args.peer.clone());
    if consent != Consent::Given
        && !preview_grants(session, consent, &args.peer, |_| true).await?
        && consent == Consent::Asked
    {
        session.screen.note(&session.screen.text("no-grants-with", &facts));
    }
    asking::confirm_or_end(session, consent, "forget-ask", &facts).await?;
    let answer = session.post(&Url::new("/v1/peers").part(&args.peer).word("forget"), json!({})).await?;
    let screen = &session.screen;
    let Some(answer) = screen.json_or::<ForgottenJson>(&answer)? else { return Ok(()) };
    let revoked = answer.revoked.len() as u64;
    screen.say("forget-done", &facts.clone().number("count", revoked))?;
    if revoked == 0 && answer.told.first().is_some_and(|told| told.state == "delivered") {
        return screen.say("forget-told", &facts);
    }
    grants::commands::say_heard(screen, &answer.told, None)?;
    if let Some(told) = answer.told.first().filter(|told| revoked > 0 && told.state == "kept") {
        // The connection has ended, so a failure to learn the day must not fail the command.
        let peer = session.fetch::<PeerJson>(&Url::new("/v1/peers").part(&told.peer)).await.ok();
        let until = peer.and_then(|peer| peer.untold).map(|untold| screen.time(&untold.readable_until));
        screen.say("forget-readable", &facts.clone().text("until", until.unwrap_or_default()))?;
    }
    if revoked == 0 { Ok(()) } else { screen.say("revoke-limits", &facts) }
}
