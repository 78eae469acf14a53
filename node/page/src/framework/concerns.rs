//! Wording for a company's state, its problems and its unconfirmed purges.

use allod_api::{GrantJson, PeerJson};
use allod_protocol::step::command::{PeerState, UnconfirmedPurge};
use itertools::Itertools;
use maud::{Markup, Render};

use super::parts::*;

/// Renders a company's problems that do not stop the relationship.
pub fn about(peer: &PeerJson) -> Option<Markup> {
    let mut sentences = peer.concerns.iter().filter_map(|concern| {
        locale().terminal_line(msg!(concern.id, count = concern.count, peer = &peer.peer))
    });
    (!peer.concerns.is_empty()).then(|| sentences.join(" ").render())
}

/// Explains why the company has not confirmed a purge of one of these grants, unless it simply was
/// not reached.
pub fn unconfirmed(grants: &[GrantJson]) -> Option<Markup> {
    let (id, grant) =
        grants
            .iter()
            .find_map(|grant| match grant.unconfirmed.as_ref()?.known()? {
                UnconfirmedPurge::Heard => Some(("purge-unconfirmed-heard", grant)),
                UnconfirmedPurge::Lost => Some(("purge-unconfirmed-lost", grant)),
                UnconfirmedPurge::Untold => None,
            })?;
    Some(
        locale()
            .terminal_line(msg!(id, peer = &grant.peer))?
            .render(),
    )
}

/// Describes a relationship that is frozen, paused, ended or not yet confirmed. Of any other, it
/// says `otherwise`.
pub fn standing(peer: &PeerJson, otherwise: Option<Markup>) -> Option<Markup> {
    let id = match peer.state.known() {
        Some(PeerState::Frozen) if !peer.doubts.is_empty() => return None,
        Some(PeerState::Frozen) => "page-company-frozen",
        Some(PeerState::Restored) => "page-company-paused",
        Some(PeerState::Closed) => "page-ended",
        Some(PeerState::Pending) => "page-company-pending",
        Some(PeerState::Paired) | None => return otherwise,
    };
    Some(say_about(id, &peer.peer))
}
