//! The notice about a company that may have lost the relationship.

use allod_api::PeerJson;
use allod_protocol::step::command::PeerState;
use maud::{Markup, html};

use super::undelivered_revocations::moved_path;
use crate::framework::{bdi, company_path, parts::*};

/// Whether the company says that it does not know the person, who has not ended the relationship.
pub fn is_suspected(peer: &PeerJson) -> bool {
    peer.unrecognised.is_some() && peer.state != PeerState::Closed
}

/// Renders the [`notice`] with its explanation. It is empty for other companies.
pub fn note(peer: &PeerJson) -> Markup {
    html! { @if let Some(notice) = notice(peer) { (notice) (explanation_fold(peer)) } }
}

/// Returns the notice, with what the person can do about her loans and her request.
pub fn notice(peer: &PeerJson) -> Option<Notice> {
    let name = &peer.peer;
    let state = peer.unrecognised.as_ref()?;

    let (advice, action) = match &state.successor {
        _ if peer.state == PeerState::Closed => Default::default(),
        Some(successor) => {
            let successor = name_link(company_path(successor), successor);
            (
                say(msg!("unrecognised-successor", peer = name, successor)),
                row_link(company_path(name) + "/end", "page-end-link", bdi(name)),
            )
        }
        None => (
            say_about("unrecognised-connect", name),
            row_link("/connect", "unrecognised-again", bdi(name)),
        ),
    };
    let text = html! {
        @if state.has_loans { (say_about("unrecognised-loans", name)) " " }
        @if state.has_request { (say_about("unrecognised-request", name)) " " }
        (advice)
    };
    Some(
        Notice::warning(text)
            .title(say_about("unrecognised-title", name))
            .action(action),
    )
}

/// Renders the disclosure that explains the [`notice`]. It is empty for other companies.
pub fn explanation_fold(peer: &PeerJson) -> Markup {
    let name = &peer.peer;
    let Some(state) = &peer.unrecognised else {
        return Markup::default();
    };

    let explanation = html! {
        (paragraph(msg!("unrecognised-why", peer = name, since = state.since)))
        @if is_suspected(peer) && state.successor.is_none() {
            (link_line(moved_path(name), say_about("unrecognised-moved", name)))
        }
    };
    fold("unrecognised-more", explanation)
}
