//! The commands `resume`, which resumes a relationship after a restore, and `forget`, which ends
//! one.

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

/// Shows the exact values that resuming would send, and whom they are about. Returns whether any
/// grant is suspended.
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
        let request = PreviewGrant::new(&grant.selectors)
            .peer(peer)
            .skip_missing(true);
        let values = session.call(request).await?.items;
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
async fn confirm_resume(session: &Session, args: &ResumeArgs) -> Done {
    let ResumeArgs {
        peer,
        consent,
        backup,
    } = args;
    let is_suspended = !backup && show_suspended(session, *consent, peer).await?;
    let details = session.call(ShowPeer::new(peer)).await?;
    let doubt_id = if *backup {
        DoubtJson::BACKUP_WAITS
    } else {
        DoubtJson::PAUSED
    };

    match details.doubts.iter().find(|doubt| doubt.id == doubt_id) {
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

    // The grants are resumed, so a failure to learn of a pause must not fail the command.
    let details = session.client.call(ShowPeer::new(peer)).await;
    if details.is_ok_and(|details| details.is_paused()) {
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

/// Ends a relationship and all its grants, after a confirmation.
async fn forget(session: &Session, args: ForgetArgs) -> Done {
    let peer = &args.peer;
    let consent = args.consent;
    if !consent.yes {
        let has_grants = preview_grants(session, consent, peer, |_| true).await?;
        if !has_grants && consent.is_asked() {
            notice(msg!("no-grants-with", peer));
        }
    }

    consent.confirm(msg!("forget-ask", peer)).await?;
    let answer = session.answer(ForgetPeer::new(peer)).await?;
    let revoked = answer.revoked.len();
    say(msg!("forget-done", count = revoked, peer))?;
    print_lines(crate::recipients::reached(peer, &answer.recipients))?;

    let status = answer.told.first();
    if revoked == 0 && status.is_some_and(|status| status.state == Delivery::Delivered) {
        return say(msg!("forget-told", peer));
    }
    grants::say_heard(&answer.told, None)?;
    if revoked == 0 {
        return Ok(());
    }

    if let Some(status) = status
        && status.state == Delivery::Kept
    {
        // The relationship has ended, so a failure to learn the day must not fail the command.
        let details = session.call(ShowPeer::new(&status.peer)).await.ok();
        let undelivered = details.and_then(|details| details.untold);
        let until = undelivered
            .map(|revocation| local_time(&revocation.readable_until))
            .unwrap_or_default();
        say(msg!("forget-readable", until, peer))?;
    }
    say(msg!("revoke-limits", peer))
}
