//! The commands `peer resume`, which resumes a relationship after a restore, and `peer forget`,
//! which ends one.

use allod_api::{
    AcceptBackup, DeclineBackup, ForgetPeer, MaybeTime, PreviewGrant, ResumePeer, ShowUseTotals,
};
use allod_protocol::{
    model::refusal::Refusal,
    step::command::{Delivery, GrantState},
};
use clap::Args;

use crate::{
    grants::{
        self,
        revoke::{fetch_open_grants, preview_ending_grants},
    },
    passing_on,
    peers::{
        descriptions::{self, print_why_unsent},
        doubts,
    },
    terminal::{
        CliResult, Consent, Session,
        formatting::print_with_hint,
        row::tabulate,
        screen::{
            eprint_line, eprint_message, format_local_time, print_lines, print_message,
            render_table,
        },
    },
};

/// Shows the exact values that resuming would send, and whom they are about. Returns whether any
/// grant is suspended.
async fn preview_suspended_grants(
    session: &Session,
    consent: Consent,
    peer: &str,
) -> CliResult<bool> {
    let suspended =
        fetch_open_grants(session, peer, |grant| grant.state == GrantState::Suspended).await?;
    let unproven = descriptions::fetch_identity_description(session, peer).await;
    let recipient = grants::PreviewedHolder {
        name: peer,
        identity: &unproven,
    };

    // The values are shown only if the person will be prompted.
    if !consent.will_prompt() {
        return Ok(!suspended.is_empty());
    }

    for grant in &suspended {
        eprint_line(&render_table(tabulate([grant], grants::summary_row)));
        let request = PreviewGrant::new(&grant.selectors)
            .peer(peer)
            .address(grant.address_record())
            .exact(true)
            .skip_missing(true);
        let values = session.call(request).await?.items;
        let until = grant.until.timestamp();
        let mode = &grant.mode;
        grants::preview_grant(recipient, &values, &grant.purpose, until, mode, consent)?;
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
    #[arg(long, requires = "backup")]
    words: Option<String>,
    #[arg(long, requires = "backup", conflicts_with = "words")]
    decline: bool,
}

pub async fn resume(session: &Session, args: ResumeArgs) -> CliResult {
    let peer = &args.peer;
    if args.decline {
        let done = msg!("resume-backup-declined", peer);
        return session
            .call_and_report(DeclineBackup::new(peer), done)
            .await;
    }
    if args.backup {
        return accept_backup(session, &args).await;
    }

    if !args.consent.yes && preview_suspended_grants(session, args.consent, peer).await? {
        args.consent.confirm(msg!("resume-ask", peer)).await?;
    }
    let answer = session.call_or_print_json(ResumePeer::new(peer)).await?;
    if answer.when_heard {
        print_with_hint(msg!("resume-when-heard", peer))
    } else if answer.resumed.is_empty() {
        // Only our own grants are listed, and a company often has none.
        print_message(msg!("resume-pause-ended", peer))
    } else {
        print_message(msg!("resume-done", count = answer.resumed.len(), peer))
    }
}

/// Shows who claims to be the peer, asks, and says yes. That needs typed words if the claim is
/// contested by then.
async fn accept_backup(session: &Session, args: &ResumeArgs) -> CliResult {
    let peer = &args.peer;
    let words = args.words.clone().unwrap_or_default();
    let mut shown = String::new();
    if !args.consent.yes {
        let details = session.load_peer(peer).await?;
        let Some(claim) = details.open_claim() else {
            return Err(Refusal::NoBackupWaits { peer: peer.clone() }.into());
        };
        if words.is_empty() && claim.words.is_empty() {
            return Err(Refusal::ClaimNeedsWords { peer: peer.clone() }.into());
        }

        if args.consent.will_prompt() {
            eprint_message(doubts::doubt_message(peer, claim));
        }
        args.consent.confirm(msg!("resume-ask-sure", peer)).await?;
        shown = claim.words.join(" ");
    }

    let request = AcceptBackup::new(peer).words(words).shown(shown);
    if session.call_or_print_json(request).await?.is_listed {
        print_message(msg!("resume-backup-done", peer))
    } else {
        print_message(msg!("claim-unlisted", peer))
    }
}

#[derive(Args)]
pub struct ForgetArgs {
    peer: String,
    #[command(flatten)]
    consent: Consent,
}

/// Ends a relationship and all its grants, after a confirmation.
pub async fn forget(session: &Session, args: ForgetArgs) -> CliResult {
    let peer = &args.peer;
    let consent = args.consent;
    if !consent.yes {
        let has_grants = preview_ending_grants(session, consent, peer, |_| true).await?;
        if !has_grants && consent.will_prompt() {
            eprint_message(msg!("no-grants-with", peer));
        }
    }

    consent.confirm(msg!("forget-ask", peer)).await?;
    let answer = session.call_or_print_json(ForgetPeer::new(peer)).await?;
    if answer.move_cancelled {
        print_with_hint("relocation-cancelled-for")?;
    }

    let revoked = answer.revoked.len();
    print_message(msg!("forget-done", count = revoked, peer))?;
    print_lines(passing_on::describe_for_grant(peer, &answer.recipients))?;

    let status = answer.deliveries.first();
    if revoked == 0 && status.is_some_and(|status| status.state == Delivery::Delivered) {
        return print_message(msg!("forget-told", peer));
    }
    grants::print_revocation_status(&answer.deliveries, None)?;
    print_why_unsent(session, consent, &answer.deliveries).await?;
    if revoked == 0 {
        return Ok(());
    }

    if let Some(status) = status
        && status.state == Delivery::Relayed
    {
        // The relationship has ended, so a failure to learn the day must not fail the command.
        let details = session.load_peer(&status.peer).await.ok();
        let undelivered = details.and_then(|details| details.undelivered);
        let until = undelivered
            .map(|revocation| format_local_time(&revocation.readable_until))
            .unwrap_or_default();
        print_message(msg!("forget-readable", until, peer))?;
    }

    let totals = session.call(ShowUseTotals::new(peer)).await;
    if totals.is_ok_and(|totals| !totals.downloads.is_empty()) {
        print_message(msg!("revoke-downloaded", peer))?;
    }
    print_message(msg!("revoke-limits", peer))
}
