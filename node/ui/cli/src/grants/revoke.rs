//! The `take-back` command, which revokes one grant, some selectors of a peer, or all that a peer
//! holds.
//!
//! The output says what was delivered before, which other grant still lends the same, and whether
//! the peer was notified. It also warns that what was read may be remembered.

use std::collections::HashSet;

use allod_api::{
    GrantJson, ListGrants, PASSPHRASE_NEEDED, RevokeGrant, RevokePeer, RevokedGrantJson,
    RevokedJson,
};
use allod_messages::{fields::sources_of, plain};
use allod_protocol::{model::path::Selector, sharing::grant::overlap, step::command::Mode};
use clap::Args;
use itertools::Itertools;

use super::{
    orders::print_revoked_orders, other_devices::print_grants_of_other_devices,
    print_revocation_status, summary_row,
};
use crate::{
    passing_on,
    peers::descriptions::{self, print_why_unsent},
    terminal::{
        CliError, CliResult, Consent, PagingArgs, Session,
        formatting::{describe_selector, describe_selectors, print_with_hint},
        row::tabulate,
        screen::{eprint_line, print_lines, print_message, render_table},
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

/// Revokes what the arguments name. Only revoking all of a peer's grants needs a confirmation.
pub async fn revoke(session: &Session, args: RevokeArgs) -> CliResult {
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
        session
            .call_or_print_json(RevokeGrant::new(&target))
            .await?
    } else {
        if args.selectors.is_empty() && !args.consent.yes {
            confirm_revoking_all(session, args.consent, &target).await?;
        }

        session
            .call_or_print_json(RevokePeer::new(target).selectors(args.selectors))
            .await?
    };
    print_revoked(&answer)?;
    print_revoked_orders(session, &answer).await?;
    print_why_unsent(session, args.consent, &answer.deliveries).await?;
    if answer.move_cancelled {
        print_with_hint("relocation-cancelled-for")?;
    }

    if is_partial && let Some(status) = answer.deliveries.first() {
        // A locked home may refuse to show the peer.
        let peer = session.load_peer(&status.peer).await;
        if peer.is_ok_and(|peer| peer.needs_sweep()) {
            print_with_hint(msg!("loans-unlisted", peer = &status.peer))?;
        }
    }

    let revoked_selectors = answer
        .revoked
        .iter()
        .flat_map(|grant| &grant.selectors)
        .map(String::as_str)
        .collect_vec();
    print_grants_of_other_devices(session, &revoked_selectors).await
}

/// Lists what a peer holds and asks whether to revoke it all. If it holds nothing, nobody is asked.
async fn confirm_revoking_all(session: &Session, consent: Consent, peer: &str) -> CliResult {
    // What the peer lends to us is not ours to revoke.
    let has_grants =
        match preview_ending_grants(session, consent, peer, |grant| !grant.is_held()).await {
            Ok(has_grants) => has_grants,
            // Revoking needs no passphrase, but listing the grants does.
            Err(CliError::Failed(failure)) if failure.id == PASSPHRASE_NEEDED => {
                return consent.confirm(msg!("agent-revoke-ask", peer)).await;
            }
            Err(error) => return Err(error),
        };
    if has_grants {
        return consent.confirm(msg!("revoke-ask", peer)).await;
    }

    let details = session.load_peer(peer).await;
    if details.is_ok_and(|details| details.may_hold_unlisted) {
        consent.confirm(msg!("revoke-everything-ask", peer)).await?;
    }
    Ok(())
}

fn print_revoked(answer: &RevokedJson) -> CliResult {
    let peer = answer.deliveries.first().map_or("", |status| &status.peer);
    let revoked = &answer.revoked;
    if revoked.is_empty() {
        print_message(msg!("revoke-everything", peer))?;
        print_revocation_status(&answer.deliveries, None)?;
        return print_message(msg!("revoke-limits", peer));
    }

    print_revoked_selectors(answer, peer)?;
    for order in &answer.open_orders {
        print_message(msg!("order-goes-on", peer, order))?;
    }
    for lent in &answer.still_lent {
        print_with_hint(msg!(
            "revoke-still-lent",
            peer,
            grant = &lent.grant,
            thing = describe_selector(&plain(&lent.selector))
        ))?;
    }

    let was_loan_delivered = revoked
        .iter()
        .any(|grant| may_have_received(answer, grant) && grant.mode != Mode::Give);
    if !was_loan_delivered {
        return Ok(());
    }

    print_revocation_status(&answer.deliveries, Some(answer))?;
    // An order's invoice is no company, and has a sentence of its own.
    let has_order = answer.revoked.iter().any(|revoked| revoked.is_for_order);
    let companies = answer.recipients.iter();
    let companies = companies.filter(|recipient| !has_order || !recipient.is_invoice());
    print_lines(passing_on::describe_for_grant(peer, companies))?;
    if answer.downloaded {
        print_message(msg!("revoke-downloaded", peer))?;
    }
    print_message(msg!("revoke-limits", peer))
}

/// Prints what the peer no longer gets. Grants with the same outcome share one line.
fn print_revoked_selectors(answer: &RevokedJson, peer: &str) -> CliResult {
    let mut printed = HashSet::new();
    for grant in &answer.revoked {
        if let Some(order) = &grant.order {
            print_message(msg!("order-revoked", peer, order))?;
            continue;
        }

        // The caller reports the selectors that another grant still lends.
        let ended = grant
            .selectors
            .iter()
            .filter(|selector| !is_still_lent(answer, selector))
            .collect_vec();
        let ended = sources_of(&ended, grant.address.as_deref());
        if ended.is_empty()
            || !printed.insert((ended.clone(), may_have_received(answer, grant), &grant.mode))
        {
            continue;
        }

        let id = if !may_have_received(answer, grant) {
            "revoke-done-undelivered"
        } else if grant.mode == Mode::Give {
            "gift-stopped"
        } else {
            "revoke-done"
        };
        print_message(msg!(id, peer, things = describe_selectors(&ended)))?;
    }
    Ok(())
}

fn is_still_lent(answer: &RevokedJson, selector: &str) -> bool {
    let Ok(revoked) = selector.parse::<Selector>() else {
        return false;
    };
    answer
        .still_lent
        .iter()
        .filter_map(|lent| lent.selector.parse::<Selector>().ok())
        .any(|lent| overlap(&lent, &revoked))
}

/// Whether the peer may have received anything under the grant, also from another copy of this
/// home.
fn may_have_received(answer: &RevokedJson, revoked: &RevokedGrantJson) -> bool {
    revoked.delivered_through > 0 || answer.may_hold_unlisted
}

/// The active and suspended grants to or from a peer.
pub async fn fetch_open_grants(
    session: &Session,
    peer: &str,
    is_relevant: impl Fn(&GrantJson) -> bool,
) -> CliResult<Vec<GrantJson>> {
    // The oldest come first and ended grants are mixed in, so all pages are read.
    let mut pages = session.paged_listing(ListGrants::new().peer(peer), &PagingArgs::default());
    let mut grants = pages.fetch_all().await?;
    grants.retain(|grant| grant.is_open() && is_relevant(grant));
    Ok(grants)
}

/// Returns whether any open grant would end. If the person will be prompted, also lists those
/// grants on stderr.
pub async fn preview_ending_grants(
    session: &Session,
    consent: Consent,
    peer: &str,
    is_relevant: impl Fn(&GrantJson) -> bool,
) -> CliResult<bool> {
    let open = fetch_open_grants(session, peer, is_relevant).await?;
    if consent.will_prompt() {
        eprint_line(&descriptions::introduce(&session.load_peer(peer).await?));
        if !open.is_empty() {
            eprint_line(&render_table(tabulate(&open, summary_row)));
        }
    }
    Ok(!open.is_empty())
}
