//! Sentences about a peer that the commands of other features print.

use allod_api::{CheckDomain, CopyAccess, DomainJson, DomainState, PeerJson, ProblemJson, ShowPeer, UntoldJson};
use allod_formats::time_text;
use allod_protocol::{model::refusal::Refusal, peer::petname::unadorned, step::command::PeerState};

use super::doubts;
use crate::terminal::{Done, Screen, Session, forms};

/// Returns what a peer calls itself and what was checked, for a column or line that has its own label.
#[must_use]
pub fn calls_itself(screen: &Screen, peer: &PeerJson) -> String {
    if let Some(checked) = domain_sentence(screen, peer.domain.as_ref()) {
        return format!("{}. {checked}", own_name(peer));
    }
    match own_name(peer) {
        name if name.is_empty() => name,
        name => screen.text(msg!("calls-itself", name)),
    }
}

/// Returns the result of a check, such as "Its web site is shop.example, checked today."
fn domain_sentence(screen: &Screen, domain: Option<&DomainJson>) -> Option<String> {
    let domain = domain?;
    let date = |time: String| time.split(' ').next().unwrap_or_default().to_owned();
    let day = date(screen.time(&domain.checked));
    let id = domain.message(day == date(screen.moment(time_text::now())))?;
    Some(screen.text(msg!(id, site = domain.site(), day)))
}

/// The peer's own name, without marks that pretend that it was verified.
fn own_name(peer: &PeerJson) -> String {
    unadorned(peer.calls_itself.as_str())
}

/// Returns what a peer calls itself, and the result of its domain check or that there was none. This must follow the
/// peer's name wherever a person decides about it.
#[must_use]
pub fn unproven(screen: &Screen, peer: &PeerJson) -> String {
    let name = match own_name(peer) {
        name if name.is_empty() => forms::text(&peer.peer),
        name => name,
    };
    match domain_sentence(screen, peer.domain.as_ref()) {
        Some(checked) => format!("{} {checked}", screen.text(msg!("domain-name", name))),
        None => screen.text(msg!("unproven", name)),
    }
}

/// Works like [`unproven`], but looks the peer up by its petname.
pub async fn unproven_of(session: &Session, name: &str) -> String {
    // A peer that can't be looked up counts as unproven.
    match checked(session, name).await {
        Ok(peer) => unproven(session, &peer),
        Err(_) => session.text(msg!("unproven", name)),
    }
}

/// Fetches a peer, and waits for the first check of its domain to end.
async fn checked(session: &Session, name: &str) -> Done<PeerJson> {
    let peer = session.call(ShowPeer::new(name)).await?;
    if peer.domain.as_ref().is_some_and(|domain| domain.state == DomainState::Checking) {
        return session.call(CheckDomain::new(name)).await;
    }
    Ok(peer)
}

/// The line that introduces a peer.
pub fn about(screen: &Screen, peer: &PeerJson) -> String {
    let named = screen.text(msg!("about-peer", peer = &peer.peer));
    format!("{named} {}", unproven(screen, peer))
}

/// Refuses a new grant as the node would, before the person is asked to confirm it.
pub fn can_be_lent_to(peer: &PeerJson) -> Done {
    let name = forms::text(&peer.peer);
    doubts::allow_lending(&name, &peer.doubts)?;
    match peer.state.known() {
        Some(PeerState::Pending) => Err(Refusal::PeerPending { peer: name }.into()),
        Some(PeerState::Closed) => Err(Refusal::PeerClosed { peer: name }.into()),
        Some(PeerState::Frozen) if peer.knows_newer => Err(Refusal::OlderCopy { peer: name }.into()),
        Some(PeerState::Frozen) => Err(Refusal::Forked { peer: name }.into()),
        Some(PeerState::Restored) => Err(Refusal::PeerRestored { peer: name }.into()),
        _ => Ok(()),
    }
}

/// Formats a problem with its time, and with its peer if it names one.
pub fn last_problem(screen: &Screen, problem: Option<&ProblemJson>) -> String {
    let Some(problem) = problem else { return String::new() };
    let words = if screen.has(&problem.id) { screen.text(&problem.id) } else { problem.message.clone() };
    let words = match forms::text(&problem.peer) {
        peer if peer.is_empty() || words.is_empty() => words,
        peer => screen.labelled(peer, words),
    };
    let at = screen.time(&problem.at);
    if words.is_empty() || at.is_empty() { words } else { format!("{words} ({at})") }
}

/// Prints what a peer has not heard, and what to do about it.
pub fn say_untold(screen: &Screen, peer: &str, untold: Option<&UntoldJson>) -> Done {
    let Some(untold) = untold else { return Ok(()) };
    let message = msg!(
        "peer-untold",
        peer,
        things = screen.things(&untold.selectors),
        since = screen.time(&untold.since),
        reading = CopyAccess::at(time_text::now(), untold.readable_until).as_str(),
        until = screen.time(&untold.readable_until)
    );
    screen.say_with_try(message)
}
