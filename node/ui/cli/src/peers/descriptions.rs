//! Sentences about a peer that the commands of other features print.

use allod_api::{
    AddRelay, CheckDomain, CopyAccess, DeliveryJson, DomainJson, DomainState, DoubtJson,
    FailedPathJson, MaybeTime, NamesakeJson, PeerJson, ProblemJson, UndeliveredRevocationsJson,
};
use allod_messages::{connect, delivery::Progress, plain};
use allod_protocol::{
    model::{refusal::Refusal, relay::RelayUrl},
    peer::petname::strip_badges,
    step::command::{Delivery, PeerState},
};
use allod_text::time_text;

use super::doubts;
use crate::terminal::{
    CliResult, Consent, Session,
    formatting::{describe_selectors, format_day_in, print_with_hint, safe_text},
    prompt::ask_yes_no,
    screen::{
        eprint_message, format_local_time, has_message, labelled, print_message, translate, zone,
    },
};

/// Returns what a peer calls itself and what was checked, for a column or line that has its own
/// label.
#[must_use]
pub fn describe_claimed_name(peer: &PeerJson) -> String {
    if let Some(checked) = describe_domain_check(peer.domain_to_show()) {
        return format!("{}. {checked}", claimed_name(peer));
    }

    let name = claimed_name(peer);
    if name.is_empty() {
        return name;
    }
    translate(msg!("calls-itself", name))
}

/// Returns the result of a check, such as "Its web site is shop.example, checked today."
fn describe_domain_check(domain: Option<&DomainJson>) -> Option<String> {
    let domain = domain?;
    let day = format_day_in(domain.checked.timestamp(), zone());
    let is_today = day == format_day_in(Some(time_text::now()), zone());
    let id = domain.message_id(is_today)?;
    Some(translate(msg!(id, site = domain.site(), day)))
}

/// The peer's own name, without marks that pretend that it was verified.
fn claimed_name(peer: &PeerJson) -> String {
    strip_badges(&peer.calls_itself)
}

/// Returns what a peer calls itself, and the result of its domain check or that there was none.
/// This must follow the peer's name wherever a person decides about it.
#[must_use]
pub fn describe_identity(peer: &PeerJson) -> String {
    let mut name = claimed_name(peer);
    if name.is_empty() {
        name = safe_text(&peer.peer);
    }

    describe_stranger(&name, peer.domain_to_show())
}

/// Works like [`describe_identity`] for a company that may not be a peer.
pub fn describe_stranger(name: &str, domain: Option<&DomainJson>) -> String {
    match describe_domain_check(domain) {
        Some(checked) => format!("{} {checked}", translate(msg!("domain-name", name))),
        None => translate(msg!("unproven", name)),
    }
}

/// Warns if a newcomer's name is, or resembles, that of a company that the person knows.
pub fn warn_of_namesake(namesake: Option<&NamesakeJson>) {
    let Some(namesake) = namesake else { return };
    let id = if namesake.same_name {
        "page-check-in-namesake"
    } else {
        "page-check-in-similar"
    };
    eprint_message(msg!(id, peer = &namesake.peer));
}

/// Works like [`describe_identity`], but looks the peer up by its petname.
pub async fn fetch_identity_description(session: &Session, name: &str) -> String {
    // A peer that can't be looked up counts as unproven.
    match fetch_with_domain_check(session, name).await {
        Ok(peer) => describe_identity(&peer),
        Err(_) => translate(msg!("unproven", name)),
    }
}

/// Fetches a peer, and waits for the first check of its domain to end.
async fn fetch_with_domain_check(session: &Session, name: &str) -> CliResult<PeerJson> {
    let peer = session.load_peer(name).await?;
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
pub fn introduce(peer: &PeerJson) -> String {
    let named = translate(msg!("about-peer", peer = &peer.peer));
    format!("{named} {}", describe_identity(peer))
}

/// Refuses a new grant as the node would, before the person is asked to confirm it.
pub fn require_can_receive_grant(peer: &PeerJson) -> CliResult {
    let PeerJson {
        state, knows_newer, ..
    } = peer;
    let is_contested = doubts::is_contested(&peer.doubts);
    let peer = plain(&peer.peer);
    let refusal = match state.known() {
        _ if is_contested => Refusal::Contested { peer },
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
pub fn describe_problem(problem: Option<&ProblemJson>) -> String {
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
    let at = format_local_time(&problem.at);
    if !at.is_empty() {
        text = format!("{text} ({at})");
    }
    text
}

/// Prints a revocation that has not reached the peer, if there is one, and what to do about it.
/// With `details` it can say more about the cause. The `paths` that failed follow in any case.
pub fn print_undelivered_revocation(
    peer: &str,
    undelivered: Option<&UndeliveredRevocationsJson>,
    details: Option<&PeerJson>,
    paths: &[FailedPathJson],
) -> CliResult {
    let Some(undelivered) = undelivered else {
        return print_failed_paths(paths);
    };

    let mut progress = Progress::from_undelivered(undelivered);
    if let Some(details) = details {
        progress = progress.with_peer_state(details);
    }
    let status = if progress.is_unreached() {
        msg!("peer-undelivered-away", since = undelivered.since)
    } else {
        progress.revocation_message(peer)
    };

    let things = if undelivered.everything {
        translate("revoke-anything")
    } else {
        describe_selectors(&undelivered.selectors)
    };
    let message = msg!(
        progress.undelivered_id(),
        peer,
        things,
        status = translate(status),
        reading = CopyAccess::at(time_text::now(), undelivered.readable_until).as_str(),
        until = format_local_time(&undelivered.readable_until)
    );
    if connect::is_our_fault(paths) {
        print_message(message)?;
    } else {
        print_with_hint(message)?;
    }
    print_failed_paths(paths)
}

/// Prints why a peer was not reached, with the advice for the path that tells most.
pub fn print_failed_paths(paths: &[FailedPathJson]) -> CliResult {
    let mut messages = connect::worth_naming(paths).map(connect::failed_path_message);
    if let Some(first) = messages.next() {
        print_with_hint(first)?;
    }
    messages.try_for_each(print_message)
}

/// Prints why a revocation has not left, if it has not, and offers a way that only needs her yes.
pub async fn print_why_unsent(
    session: &Session,
    consent: Consent,
    statuses: &[DeliveryJson],
) -> CliResult {
    let Some(status) = statuses.first().filter(|it| it.state == Delivery::Queued) else {
        return Ok(());
    };
    // The revocation is made, so a failure to learn more must not fail the command.
    let Ok(peer) = session.load_peer(&status.peer).await else {
        return Ok(());
    };

    print_failed_paths(&peer.failed_paths)?;
    let relay = connect::find_unchecked_relay(&peer.failed_paths);
    if offer_unchecked(session, consent, relay).await? {
        print_with_hint(msg!("connect-sending-now", peer = &status.peer))?;
    }
    Ok(())
}

/// Asks whether to add a relay that only the system's proxy could reach, and returns whether it was
/// added. `--yes` is no answer here, since a stranger chose the name.
pub async fn offer_unchecked(
    session: &Session,
    consent: Consent,
    relay: Option<RelayUrl>,
) -> CliResult<bool> {
    let Some(relay) = relay else {
        return Ok(false);
    };
    if !consent.will_prompt() {
        return Ok(false);
    }

    let relay = relay.as_str();
    if !ask_yes_no(msg!("connect-unchecked-ask", relay)).await? {
        return Ok(false);
    }

    session.call(AddRelay::new(relay)).await?;
    eprint_message(msg!("relays-added", relay));
    Ok(true)
}

/// Prints the doubts about a peer. Once the peer has received a sweep, another is not advised.
pub fn print_peer_doubts(name: &str, details: &PeerJson) -> CliResult {
    let Some(day) = details.all_taken_back else {
        return doubts::print_doubts(name, &details.doubts);
    };

    for doubt in &details.doubts {
        if doubt.id == DoubtJson::WE_ARE_OLDER {
            print_with_hint(msg!("older-copy", peer = name))?;
        } else {
            print_with_hint(doubts::doubt_message(name, doubt))?;
        }
    }
    print_message(msg!("loans-all-taken-back", peer = name, day))
}

/// Says how to connect again to a company that does not answer, since it may have lost her.
pub fn print_reconnect_advice(details: &PeerJson) -> CliResult {
    if !details.may_have_lost_us() {
        return Ok(());
    }
    print_with_hint(msg!("peer-no-answer", peer = &details.peer))
}
