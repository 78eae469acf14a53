//! The `access` command, which shows who holds or may remember a field, or all grants to and from
//! one peer.

use allod_api::{CopyAccess, GrantJson, ListPeers, OptionalWord, ReadFields, ShowAccess, ShowPeer};
use allod_formats::time_text::now;
use allod_protocol::step::command::{GrantState, Purge, Unconfirmed};
use clap::Args;

use crate::{
    peers::shown,
    terminal::{
        CliError, Done, PagingArgs, Session,
        forms::{name_thing, say_with_try},
        screen::{
            is_json, lang, local_time, note, note_more, print, print_lines, say, translate,
            with_try,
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
pub async fn access(session: &Session, args: AccessArgs) -> Done {
    // A petname contains no slash, and every path does.
    if args.target.contains('/') {
        of_field(session, args).await
    } else {
        of_peer(session, args).await
    }
}

/// Prints a sentence for each peer that has the field, had it, or lends it to us.
async fn of_field(session: &Session, args: AccessArgs) -> Done {
    let path = &args.target;
    let mut pages = session.list(ShowAccess::new().path(path), &args.page);
    let grants = pages.answer().await?;
    if !grants.iter().any(can_peer_read) {
        print_no_known_holder(session, path).await?;
    }

    for grant in &grants {
        let identity = shown::unproven_of(session, &grant.peer).await;
        print(&format!("{} {identity}", sentence(path, grant)))?;
        if !grant.is_held() {
            print_lines(crate::recipients::reached(&grant.peer, &grant.recipients))?;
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

    crate::devices::say_also_lent(session, &[path]).await?;
    if grants.is_empty() {
        warn_if_unknown(session, path).await;
    }

    note_more(pages.rest());
    Ok(())
}

/// Says that nobody has the field, or else names the peers that may hold grants which this node
/// does not know, as after a restore.
async fn print_no_known_holder(session: &Session, path: &str) -> Done {
    let mut peers = session.call(ListPeers::new()).await?.items;
    peers.retain(|peer| peer.may_hold_unlisted);
    if peers.is_empty() {
        return say(msg!("no-access", thing = name_thing(path)));
    }

    for peer in &peers {
        if let Some(day) = peer.all_taken_back {
            say(msg!("loans-all-taken-back", peer = &peer.peer, day))?;
        } else if peer.knows_newer {
            say_with_try(msg!("doubt-we-are-older", peer = &peer.peer))?;
        } else {
            say_with_try(msg!("loans-unlisted", peer = &peer.peer))?;
        }
    }
    Ok(())
}

/// Whether the grant is open, or its holder has not received the revocation and can still read.
fn can_peer_read(grant: &GrantJson) -> bool {
    if is_open_and_given(grant) {
        return true;
    }
    is_untold(grant) && CopyAccess::at(now(), grant.readable_until()) != CopyAccess::Over
}

fn is_open_and_given(grant: &GrantJson) -> bool {
    grant.is_open() && !grant.is_held()
}

fn is_untold(grant: &GrantJson) -> bool {
    grant.unconfirmed.is(Unconfirmed::Untold)
}

fn sentence(path: &str, grant: &GrantJson) -> String {
    let facts = facts!(
        peer = &grant.peer,
        thing = name_thing(path),
        until = local_time(&grant.until),
        ended = grant.ended_at
    );
    let id = match grant.state.known() {
        _ if grant.is_held() && grant.is_gift() => "access-given-to-us",
        _ if grant.is_gift() => "access-given",
        _ if grant.is_held() => "access-held",
        Some(GrantState::Active) => "access-has",
        Some(GrantState::Suspended) => "access-suspended",
        _ if is_untold(grant) => "access-untold",
        _ if grant.ended_early => "access-ended-early",
        _ if grant.purge == Purge::Awaited => "access-had-and-has",
        _ => "access-had",
    };
    translate(msg!(id, ..super::reading(grant, &facts)))
}

async fn of_peer(session: &Session, args: AccessArgs) -> Done {
    let row = |grant: &GrantJson| {
        let mut row = super::long_row(grant);
        // The id comes last here.
        row.rotate_left(1);
        row
    };

    if !is_json() {
        let peer = session.call(ShowPeer::new(&args.target)).await?;
        print(&shown::about(&peer))?;
        shown::say_unrecognised(&peer)?;
        shown::say_untold(&peer.peer, peer.untold.as_ref(), Some(&peer))?;
    }

    session
        .list(ShowAccess::new().peer(args.target), &args.page)
        .show("no-grants", row)
        .await
}

/// Warns if the field does not exist: "nobody has it" would be false comfort after a typing
/// mistake.
async fn warn_if_unknown(session: &Session, path: &str) {
    if let Err(CliError::Failed(failure)) = session.json(ReadFields::new([path])).await {
        note(&with_try(failure.two_lines(lang())));
    }
}
