//! Sentences about a peer that the commands of other features print.

use allod_api::{
    CheckDomain, CopyAccess, DomainJson, DomainState, MaybeTime, PeerJson, ProblemJson, ShowPeer,
    UntoldJson,
};
use allod_formats::time_text;
use allod_messages::delivery::Progress;
use allod_messages::plain;
use allod_protocol::{model::refusal::Refusal, peer::petname::unadorned, step::command::PeerState};

use super::doubts;
use crate::terminal::{
    Done, Session,
    forms::{day_in, name_things, safe_text, say_with_try},
    screen::{has_message, labelled, local_time, print, say, translate, zone},
};

/// Returns what a peer calls itself and what was checked, for a column or line that has its own
/// label.
#[must_use]
pub fn calls_itself(peer: &PeerJson) -> String {
    if let Some(checked) = domain_sentence(peer.domain_to_show()) {
        return format!("{}. {checked}", own_name(peer));
    }

    let name = own_name(peer);
    if name.is_empty() {
        return name;
    }
    translate(msg!("calls-itself", name))
}

/// Returns the result of a check, such as "Its web site is shop.example, checked today."
fn domain_sentence(domain: Option<&DomainJson>) -> Option<String> {
    let domain = domain?;
    let day = day_in(domain.checked.timestamp(), zone());
    let is_today = day == day_in(Some(time_text::now()), zone());
    let id = domain.message(is_today)?;
    Some(translate(msg!(id, site = domain.site(), day)))
}

/// The peer's own name, without marks that pretend that it was verified.
fn own_name(peer: &PeerJson) -> String {
    unadorned(&peer.calls_itself)
}

/// Returns what a peer calls itself, and the result of its domain check or that there was none.
/// This must follow the peer's name wherever a person decides about it.
#[must_use]
pub fn unproven(peer: &PeerJson) -> String {
    let mut name = own_name(peer);
    if name.is_empty() {
        name = safe_text(&peer.peer);
    }

    match domain_sentence(peer.domain_to_show()) {
        Some(checked) => format!("{} {checked}", translate(msg!("domain-name", name))),
        None => translate(msg!("unproven", name)),
    }
}

/// Works like [`unproven`], but looks the peer up by its petname.
pub async fn unproven_of(session: &Session, name: &str) -> String {
    // A peer that can't be looked up counts as unproven.
    match checked(session, name).await {
        Ok(peer) => unproven(&peer),
        Err(_) => translate(msg!("unproven", name)),
    }
}

/// Fetches a peer, and waits for the first check of its domain to end.
async fn checked(session: &Session, name: &str) -> Done<PeerJson> {
    let peer = session.call(ShowPeer::new(name)).await?;
    if peer
        .domain
        .as_ref()
        .is_some_and(|domain| domain.state == DomainState::Checking)
    {
        return session.call(CheckDomain::new(name)).await;
    }
    Ok(peer)
}

/// The line that introduces a peer.
pub fn about(peer: &PeerJson) -> String {
    let named = translate(msg!("about-peer", peer = &peer.peer));
    format!("{named} {}", unproven(peer))
}

/// Refuses a new grant as the node would, before the person is asked to confirm it.
pub fn can_be_lent_to(peer: &PeerJson) -> Done {
    let PeerJson {
        state, knows_newer, ..
    } = peer;
    let doubt = doubts::state(&peer.doubts);
    let peer = plain(&peer.peer);
    let refusal = match state.known() {
        _ if doubt == Some("paused") => Refusal::PeerPaused { peer },
        _ if doubt.is_some() => Refusal::Contested { peer },
        Some(PeerState::Pending) => Refusal::PeerPending { peer },
        Some(PeerState::Closed) => Refusal::PeerClosed { peer },
        Some(PeerState::Frozen) if *knows_newer => Refusal::OlderCopy { peer },
        Some(PeerState::Frozen) => Refusal::Forked { peer },
        Some(PeerState::Restored) => Refusal::PeerRestored { peer },
        _ => return Ok(()),
    };
    Err(refusal.into())
}

/// Formats a problem with its time, and with its peer if it names one.
pub fn last_problem(problem: Option<&ProblemJson>) -> String {
    let Some(problem) = problem else {
        return String::new();
    };

    let mut text = if has_message(&problem.id) {
        translate(&problem.id)
    } else {
        problem.message.clone()
    };
    if text.is_empty() {
        return text;
    }

    let peer = safe_text(&problem.peer);
    if !peer.is_empty() {
        text = labelled(peer, text);
    }
    let at = local_time(&problem.at);
    if !at.is_empty() {
        text = format!("{text} ({at})");
    }
    text
}

/// Prints a revocation that has not reached the peer, if there is one, and what to do about it.
/// With `details` it can say more about the cause.
pub fn say_untold(peer: &str, untold: Option<&UntoldJson>, details: Option<&PeerJson>) -> Done {
    let Some(untold) = untold else { return Ok(()) };

    let mut progress = Progress::of_untold(untold);
    let mut markets: &[String] = &[];
    if let Some(details) = details {
        progress = progress.with(details);
        markets = &details.markets;
    }
    let status = if progress.is_unreached() {
        msg!("peer-untold-away", since = untold.since)
    } else {
        progress.of_end(peer, markets)
    };

    let things = if untold.everything {
        translate("revoke-anything")
    } else {
        name_things(&untold.selectors)
    };
    say_with_try(msg!(
        progress.untold_id(),
        peer,
        things,
        status = translate(status),
        reading = CopyAccess::at(time_text::now(), untold.readable_until).as_str(),
        until = local_time(&untold.readable_until)
    ))
}

/// Prints the doubts about a peer. Once the peer has received a sweep, another is not advised.
pub fn say_doubts(name: &str, details: &PeerJson) -> Done {
    let Some(day) = details.all_taken_back else {
        return doubts::show(name, &details.doubts);
    };

    for doubt in &details.doubts {
        if doubt.id == "doubt-we-are-older" {
            say_with_try(msg!("older-copy", peer = name))?;
        } else {
            say_with_try(doubts::message(name, doubt))?;
        }
    }
    say(msg!("loans-all-taken-back", peer = name, day))
}

/// Prints that a company may have lost the relationship, what that means, and what to do about it.
pub fn say_unrecognised(details: &PeerJson) -> Done {
    let peer = &details.peer;
    let Some(notice) = &details.unrecognised else {
        return Ok(());
    };

    let is_open = details.state != PeerState::Closed;
    let title = translate(msg!("unrecognised-title", peer));
    let reason = translate(msg!("unrecognised-why", peer, since = notice.since));
    print(&format!("{title}. {reason}"))?;
    if notice.has_loans {
        say(msg!("unrecognised-loans", peer))?;
    }
    if notice.has_request {
        say(msg!("unrecognised-request", peer))?;
    }

    match &notice.successor {
        _ if !is_open => Ok(()),
        Some(successor) => say_with_try(msg!("unrecognised-successor", peer, successor)),
        None => say_with_try(msg!("unrecognised-connect", peer)),
    }
}
