//! The commands `resume` and `forget`.

use allod_api::{
    AcceptBackup, DoubtJson, ForgetPeer, ForgottenJson, MaybeTime, PreviewGrant, ResumePeer,
    ResumedJson, ShowPeer,
};
use allod_protocol::{
    model::refusal::Refusal,
    step::command::{Delivery, GrantState},
};
use clap::Args;

use crate::{
    grants::{
        self,
        revoke::{open_grants, preview_grants},
    },
    peers::{doubts, shown},
    terminal::{
        Consent, Done, Session,
        notes::Notes,
        row::tabulate,
        screen::{draw, local_time, note, notice, print_lines, say},
    },
};

commands! {
    Forget(ForgetArgs) => forget,
        Notes::json::<ForgottenJson>().example("allod forget 'Corner Shop'");
    Resume(ResumeArgs) => resume,
        Notes::json::<ResumedJson>().example("allod resume 'Corner Shop'");
}

/// Shows the exact values that resuming would send, and whom they are about.
async fn show_suspended(session: &Session, consent: Consent, peer: &str) -> Done<bool> {
    let suspended =
        open_grants(session, peer, |grant| grant.state == GrantState::Suspended).await?;
    let unproven = shown::unproven_of(session, peer).await;
    let recipient = grants::Recipient {
        name: peer,
        unproven: &unproven,
    };

    // The values are shown only if the person will be prompted.
    if !consent.is_asked() {
        return Ok(!suspended.is_empty());
    }

    for grant in &suspended {
        note(&draw(tabulate([grant], grants::row)));
        let values = session
            .call(
                PreviewGrant::new(&grant.selectors)
                    .peer(peer)
                    .skip_missing(true),
            )
            .await?
            .items;
        let until = grant.until.timestamp();
        let mode = Some(grant.mode.as_str());
        grants::show_leaving(recipient, &values, &grant.purpose, until, mode, consent)?;
    }
    Ok(!suspended.is_empty())
}

#[derive(Args)]
pub struct ResumeArgs {
    peer: String,
    #[command(flatten)]
    consent: Consent,
    #[arg(long)]
    backup: bool,
}

/// Shows what resuming would send, and asks. If nothing is suspended or paused, there is no
/// question.
async fn confirm_resume(
    session: &Session,
    ResumeArgs {
        peer,
        consent,
        backup,
    }: &ResumeArgs,
) -> Done {
    let is_suspended = !backup && show_suspended(session, *consent, peer).await?;
    let known = session.call(ShowPeer::new(peer)).await?;
    let wanted = if *backup {
        DoubtJson::BACKUP_WAITS
    } else {
        DoubtJson::PAUSED
    };
    match known.doubts.iter().find(|doubt| doubt.id == wanted) {
        Some(doubt) => {
            if consent.is_asked() {
                notice(doubts::message(peer, doubt));
            }
            consent.confirm(msg!("resume-ask-sure", peer)).await
        }
        // Refuse now, so that a backup that arrives in this very moment is not accepted without
        // confirmation.
        None if *backup => Err(Refusal::NoBackupWaits { peer: peer.clone() }.into()),
        None if is_suspended => consent.confirm(msg!("resume-ask", peer)).await,
        None => Ok(()),
    }
}

async fn resume(session: &Session, args: ResumeArgs) -> Done {
    let peer = &args.peer;
    if !args.consent.yes {
        confirm_resume(session, &args).await?;
    }
    if args.backup {
        return session
            .order(AcceptBackup::new(peer), msg!("resume-backup-done", peer))
            .await;
    }
    let answer = session.answer(ResumePeer::new(peer)).await?;
    say(msg!("resume-done", count = answer.resumed.len(), peer))?;

    // The loans are resumed, so a failure to learn of a pause must not fail the command.
    if session
        .client
        .call(ShowPeer::new(peer))
        .await
        .is_ok_and(|known| known.is_paused())
    {
        crate::terminal::forms::say_with_try(msg!("resume-still-paused", peer))?;
    }
    Ok(())
}

#[derive(Args)]
pub struct ForgetArgs {
    peer: String,
    #[command(flatten)]
    consent: Consent,
}

async fn forget(session: &Session, args: ForgetArgs) -> Done {
    let peer = &args.peer;
    let consent = args.consent;
    if !consent.yes
        && !preview_grants(session, consent, peer, |_| true).await?
        && consent.is_asked()
    {
        notice(msg!("no-grants-with", peer));
    }

    consent.confirm(msg!("forget-ask", peer)).await?;
    let answer = session.answer(ForgetPeer::new(peer)).await?;
    let revoked = answer.revoked.len();
    say(msg!("forget-done", count = revoked, peer))?;
    print_lines(crate::recipients::reached(peer, &answer.recipients))?;
    if revoked == 0
        && answer
            .told
            .first()
            .is_some_and(|told| told.state == Delivery::Delivered)
    {
        return say(msg!("forget-told", peer));
    }

    grants::say_heard(&answer.told, None)?;
    if let Some(told) = answer
        .told
        .first()
        .filter(|told| revoked > 0 && told.state == Delivery::Kept)
    {
        // The connection has ended, so a failure to learn the day must not fail the command.
        let known = session.call(ShowPeer::new(&told.peer)).await.ok();
        let until = known
            .and_then(|peer| peer.untold)
            .map(|untold| local_time(&untold.readable_until));
        say(msg!(
            "forget-readable",
            until = until.unwrap_or_default(),
            peer
        ))?;
    }

    if revoked == 0 {
        Ok(())
    } else {
        say(msg!("revoke-limits", peer))
    }
}
