//! The `revoke` command, which revokes one grant, some selectors of a peer, or all that a peer
//! holds.
//!
//! The output says what was delivered before, which other grant still lends the same, and whether
//! the peer was notified. It also warns that what was read may be remembered.

use std::collections::HashSet;

use allod_api::{
    GrantJson, ListGrants, PASSPHRASE_NEEDED, RevokeGrant, RevokePeer, RevokedGrantJson,
    RevokedJson, ShowPeer,
};
use allod_messages::plain;
use allod_protocol::{model::path::Selector, sharing::grant::overlap, step::command::Mode};
use clap::Args;
use itertools::Itertools;

use crate::{
    peers::shown,
    terminal::{
        CliError, Consent, Done, PagingArgs, Session,
        forms::{name_thing, name_things, say_with_try},
        row::tabulate,
        screen::{draw, note, print_lines, say},
    },
};

/// The prefix of a grant's short id. No petname begins with it.
const GRANT_PREFIX: &str = "g-";

#[derive(Args)]
pub struct RevokeArgs {
    #[arg(value_name = "GRANT|PEER")]
    target: String,
    #[arg(value_name = "SELECTOR")]
    selectors: Vec<String>,
    #[command(flatten)]
    consent: Consent,
}

pub async fn revoke(session: &Session, args: RevokeArgs) -> Done {
    let target = args.target;
    let is_partial = target.starts_with(GRANT_PREFIX) || !args.selectors.is_empty();
    // A petname contains no slash, and every path does.
    if target.contains('/') {
        return Err(CliError::usage(msg!(
            "cli-revoke-needs-peer",
            path = target
        )));
    }

    let answer = if target.starts_with(GRANT_PREFIX) {
        if !args.selectors.is_empty() {
            return Err(CliError::usage(msg!(
                "cli-revoke-selectors-of-peer",
                grant = target
            )));
        }
        session.answer(RevokeGrant::new(&target)).await?
    } else {
        let consent = args.consent;
        if args.selectors.is_empty() && !consent.yes {
            // What the peer lends us is not ours to take back.
            match preview_grants(session, consent, &target, |grant| !grant.is_held()).await {
                Ok(false)
                    if session
                        .call(ShowPeer::new(&target))
                        .await
                        .is_ok_and(|peer| peer.may_hold_unlisted) =>
                {
                    consent
                        .confirm(msg!("revoke-everything-ask", peer = &target))
                        .await?;
                }
                Ok(false) => {}
                Ok(true) => consent.confirm(msg!("revoke-ask", peer = &target)).await?,
                // Taking back needs no passphrase, but the list of what is lent does.
                Err(CliError::Failed(failure)) if failure.id == PASSPHRASE_NEEDED => {
                    consent
                        .confirm(msg!("agent-revoke-ask", peer = &target))
                        .await?;
                }
                Err(ending) => return Err(ending),
            }
        }

        session
            .answer(RevokePeer::new(target).selectors(args.selectors))
            .await?
    };
    say_revoked(&answer)?;

    if is_partial && let Some(told) = answer.told.first() {
        // A locked home may refuse to show the peer.
        if session
            .call(ShowPeer::new(&told.peer))
            .await
            .is_ok_and(|peer| peer.needs_taking_back_all())
        {
            say_with_try(msg!("loans-unlisted", peer = &told.peer))?;
        }
    }

    let taken = answer
        .revoked
        .iter()
        .flat_map(|one| &one.selectors)
        .map(String::as_str)
        .collect_vec();
    crate::devices::say_also_lent(session, &taken).await
}

fn say_revoked(answer: &RevokedJson) -> Done {
    let peer = answer.told.first().map_or("", |told| &told.peer);
    let revoked = &answer.revoked;
    if revoked.is_empty() {
        say(msg!("revoke-everything", peer))?;
        super::say_heard(&answer.told, None)?;
        return say(msg!("revoke-limits", peer));
    }

    let had = |one: &RevokedGrantJson| one.delivered_through > 0 || answer.may_hold_unlisted;
    let mut said = HashSet::new();
    for one in revoked {
        // Selectors that another grant still lends are reported below.
        let gone = one
            .selectors
            .iter()
            .filter(|selector| !is_still_lent(answer, selector))
            .cloned()
            .collect_vec();
        if !gone.is_empty() && said.insert((gone.clone(), had(one), &one.mode)) {
            let things = name_things(&gone);
            let done = if one.mode == Mode::Give {
                "gift-stopped"
            } else {
                "revoke-done"
            };
            say(msg!(
                if had(one) {
                    done
                } else {
                    "revoke-done-undelivered"
                },
                peer,
                things
            ))?;
        }
    }
    for lent in &answer.still_lent {
        say_with_try(msg!(
            "revoke-still-lent",
            peer,
            grant = &lent.grant,
            thing = name_thing(&plain(&lent.selector))
        ))?;
    }
    if !revoked.iter().any(|one| had(one) && one.mode != Mode::Give) {
        return Ok(());
    }
    super::say_heard(&answer.told, Some(answer))?;
    print_lines(crate::recipients::reached(peer, &answer.recipients))?;
    if answer.downloaded {
        say(msg!("revoke-downloaded", peer))?;
    }
    say(msg!("revoke-limits", peer))
}

fn is_still_lent(answer: &RevokedJson, selector: &str) -> bool {
    let read = |selector: &str| selector.parse::<Selector>().ok();
    let mut still = answer
        .still_lent
        .iter()
        .filter_map(|lent| read(&lent.selector));
    read(selector).is_some_and(|selector| still.any(|lent| overlap(&lent, &selector)))
}

/// The active and suspended grants to or from a peer.
pub async fn open_grants(
    session: &Session,
    peer: &str,
    concerns: impl Fn(&GrantJson) -> bool,
) -> Done<Vec<GrantJson>> {
    // The oldest come first and ended grants are mixed in, so all pages are read.
    let mut pages = session.pages(ListGrants::new().peer(peer), &PagingArgs::default());
    Ok(pages
        .all()
        .await?
        .into_iter()
        .filter(|grant| grant.is_open() && concerns(grant))
        .collect())
}

/// Returns whether any open grant would end. If the person will be prompted, also lists those
/// grants on stderr.
pub async fn preview_grants(
    session: &Session,
    consent: Consent,
    peer: &str,
    concerns: impl Fn(&GrantJson) -> bool,
) -> Done<bool> {
    let open = open_grants(session, peer, concerns).await?;
    if consent.is_asked() {
        note(&shown::about(&session.call(ShowPeer::new(peer)).await?));
        if !open.is_empty() {
            note(&draw(tabulate(&open, super::row)));
        }
    }
    Ok(!open.is_empty())
}
