//! The `loans access` command, which shows who holds or may remember a field, or all grants to and
//! from one peer.

use allod_api::{CopyAccess, GrantJson, ListPeers, OptionalWord, ReadFields, ShowAccess};
use allod_messages::fields::{is_own_address, own_address_selectors};
use allod_protocol::{
    model::postal,
    step::command::{GrantState, PurgeState, UnconfirmedPurge},
};
use allod_text::time_text::now;
use clap::Args;

use super::{detail_row, other_devices::print_grants_of_other_devices, with_readable_until};
use crate::{
    passing_on,
    peers::descriptions,
    terminal::{
        CliError, CliResult, PagingArgs, Session,
        formatting::{describe_selector, describe_selectors, print_with_hint},
        screen::{
            eprint_line, format_local_time, is_json, join_with_hint, lang, print, print_lines,
            print_message, print_next_page_hint, translate,
        },
    },
};

#[derive(Args)]
pub struct AccessArgs {
    #[arg(value_name = "PATH|PEER")]
    target: String,
    #[command(flatten)]
    page: PagingArgs,
}

/// Shows the grants of a field or of a peer, whichever the argument names.
pub async fn access(session: &Session, args: AccessArgs) -> CliResult {
    // A petname contains no slash, and every path does.
    if args.target.contains('/') {
        show_field_access(session, args).await
    } else {
        show_peer_access(session, args).await
    }
}

/// Prints a sentence for each peer that has the field, had it, or lends it to us.
async fn show_field_access(session: &Session, args: AccessArgs) -> CliResult {
    let path = &args.target;
    let mut pages = session.unpaged_listing(ShowAccess::new().path(path), &args.page);
    let grants = pages.fetch_or_print_json().await?;
    if !grants.iter().any(can_peer_read) {
        print_no_known_holder(session, path).await?;
    }

    for grant in &grants {
        let identity = descriptions::fetch_identity_description(session, &grant.peer).await;
        print(&format!("{} {identity}", describe_access(path, grant)))?;
        if !grant.is_held() {
            print_lines(passing_on::describe_for_grant(
                &grant.peer,
                grant.other_companies(),
            ))?;
        }

        if is_open_and_given(grant) {
            let id = if grant.is_gift() {
                "gift-stop"
            } else {
                "grant-take-back"
            };
            let hint = translate(msg!(id, grant = &grant.grant));
            print(&format!("    {hint}"))?;
        }
    }

    let lines = own_address_selectors();
    let mut paths = vec![path.as_str()];
    if path == postal::WHOLE {
        paths.extend(lines.iter().map(String::as_str));
    }
    print_grants_of_other_devices(session, &paths).await?;
    if grants.is_empty() {
        warn_if_unknown(session, path).await;
    }

    print_next_page_hint(pages.next_cursor());
    Ok(())
}

/// Says that nobody has the field, or else names the peers that may hold grants which this node
/// does not know, as after a restore.
async fn print_no_known_holder(session: &Session, path: &str) -> CliResult {
    let mut peers = session.call(ListPeers::new()).await?.items;
    peers.retain(|peer| peer.may_hold_unlisted);
    if peers.is_empty() {
        return print_message(msg!("no-access", thing = describe_selector(path)));
    }

    for peer in &peers {
        if let Some(day) = peer.all_taken_back {
            print_message(msg!("loans-all-taken-back", peer = &peer.peer, day))?;
        } else if peer.knows_newer {
            print_with_hint(msg!("doubt-we-are-older", peer = &peer.peer))?;
        } else {
            print_with_hint(msg!("loans-unlisted", peer = &peer.peer))?;
        }
    }
    Ok(())
}

/// Whether the grant is open, or its holder has not received the revocation and can still read.
fn can_peer_read(grant: &GrantJson) -> bool {
    if is_open_and_given(grant) {
        return true;
    }
    is_revocation_undelivered(grant)
        && CopyAccess::at(now(), grant.readable_until()) != CopyAccess::Over
}

fn is_open_and_given(grant: &GrantJson) -> bool {
    grant.is_open() && !grant.is_held()
}

fn is_revocation_undelivered(grant: &GrantJson) -> bool {
    grant.unconfirmed.is(UnconfirmedPurge::Undelivered)
}

/// Describes what a grant covers of `path`. Of the whole address, that may be only some lines.
fn describe_lent(path: &str, grant: &GrantJson) -> String {
    if path != postal::WHOLE {
        return describe_selector(path);
    }
    if is_own_address(&grant.selectors) {
        return translate("companies-your-address");
    }

    let lines = own_address_selectors();
    let mut lent = grant.selectors.clone();
    lent.retain(|selector| selector == path || lines.contains(selector));
    if lent.is_empty() {
        describe_selector(path)
    } else {
        describe_selectors(&lent)
    }
}

fn describe_access(path: &str, grant: &GrantJson) -> String {
    let facts = facts!(
        peer = &grant.peer,
        thing = describe_lent(path, grant),
        until = format_local_time(&grant.until),
        ended = grant.ended_at
    );
    let id = match grant.state.known() {
        _ if grant.is_held() && grant.is_gift() => "access-given-to-us",
        _ if grant.is_gift() => "access-given",
        _ if grant.is_held() => "access-held",
        Some(GrantState::Active) => "access-has",
        Some(GrantState::Suspended) => "access-suspended",
        _ if is_revocation_undelivered(grant) => "access-undelivered",
        _ if grant.ended_early => "access-ended-early",
        _ if grant.purge == PurgeState::Awaited => "access-had-and-has",
        _ => "access-had",
    };
    translate(msg!(id, ..with_readable_until(grant, &facts)))
}

async fn show_peer_access(session: &Session, args: AccessArgs) -> CliResult {
    let row = |grant: &GrantJson| {
        let mut row = detail_row(grant);
        // The id comes last here.
        row.rotate_left(1);
        row
    };

    if !is_json() {
        let peer = session.load_peer(&args.target).await?;
        print(&descriptions::introduce(&peer))?;
        descriptions::print_undelivered_revocation(
            &peer.peer,
            peer.undelivered.as_ref(),
            Some(&peer),
            &peer.failed_paths,
        )?;
    }

    session
        .unpaged_listing(ShowAccess::new().peer(args.target), &args.page)
        .print("no-grants", row)
        .await
}

/// Warns if the field does not exist: "nobody has it" would be false comfort after a typing
/// mistake.
async fn warn_if_unknown(session: &Session, path: &str) {
    if let Err(CliError::Failed(failure)) = session.call_raw(ReadFields::new([path])).await {
        eprint_line(&join_with_hint(failure.message_and_hint(lang())));
    }
}
