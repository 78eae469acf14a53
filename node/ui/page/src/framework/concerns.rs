//! Wording for a company's state, its problems and its unconfirmed purges.

use allod_api::{GrantJson, PeerJson};
use allod_protocol::step::command::{PeerState, UnconfirmedPurge};
use itertools::Itertools;
use maud::{Html, ToHtml};

use super::parts::*;

/// Renders a company's problems that do not stop the relationship.
pub fn describe_concerns(peer: &PeerJson) -> Option<Html> {
    // Keys change when both sides are online, so a customer's are old after any long absence.
    let mut concerns = peer.concerns.iter().collect_vec();
    concerns.retain(|concern| !locale().for_company || concern.id != "concern-old-keys");
    if concerns.is_empty() {
        return None;
    }

    let mut sentences = concerns.iter().filter_map(|concern| {
        locale().terminal_line(msg!(concern.id, count = concern.count, peer = &peer.peer))
    });
    Some(sentences.join(" ").to_html())
}

/// Explains why the company has not confirmed a purge of one of these grants, unless it simply was
/// not reached.
pub fn describe_unconfirmed_purge(grants: &[GrantJson]) -> Option<Html> {
    for grant in grants {
        let id = match grant.unconfirmed.as_ref().and_then(|reason| reason.known()) {
            Some(UnconfirmedPurge::Heard) => "purge-unconfirmed-heard",
            Some(UnconfirmedPurge::Lost) => "purge-unconfirmed-lost",
            Some(UnconfirmedPurge::Unanswered) => "purge-unconfirmed-unanswered",
            Some(UnconfirmedPurge::Undelivered) | None => continue,
        };
        let sentence = locale().terminal_line(msg!(id, peer = &grant.peer))?;
        return Some(sentence.to_html());
    }
    None
}

/// Describes a relationship that is frozen, paused, ended or not yet confirmed. For any other, it
/// returns `otherwise`.
pub fn describe_state(peer: &PeerJson, otherwise: Option<Html>) -> Option<Html> {
    let id = match peer.state.known() {
        Some(PeerState::Frozen) if !peer.doubts.is_empty() => return None,
        Some(PeerState::Frozen) => "page-company-frozen",
        Some(PeerState::Restored) if peer.away => "page-company-unheard",
        Some(PeerState::Restored) => "page-company-paused",
        Some(PeerState::Closed) => "page-ended",
        Some(PeerState::Pending) => "page-company-pending",
        Some(PeerState::Paired) | None => return otherwise,
    };
    Some(say_about(id, &peer.peer))
}
