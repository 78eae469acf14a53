//! The note about a company that may have lost the relationship.

use allod_api::PeerJson;
use allod_protocol::step::command::PeerState;
use maud::{Markup, html};

use super::undelivered_revocations::moved_path;
use crate::framework::{company_path, parts::*};

/// Renders the sentence for lists, if there is a note and the relationship has not ended.
pub fn short(view: &PeerJson) -> Option<Markup> {
    let is_shown = view.unrecognised.is_some() && view.state != PeerState::Closed;
    is_shown.then(|| bold(say_about("unrecognised-title", &view.peer)))
}

/// Renders the note, with what the person can do about her loans and her request. It is empty for
/// other companies.
pub fn note(view: &PeerJson) -> Markup {
    let peer = &view.peer;
    let Some(notice) = &view.unrecognised else {
        return Markup::default();
    };

    html! {
        div.note {
            (bold_line(say_about("unrecognised-title", peer)))
            p { (msg!("unrecognised-why", peer, since = notice.since)) }
            @if notice.has_loans { p { (say_about("unrecognised-loans", peer)) } }
            @if notice.has_request { p { (say_about("unrecognised-request", peer)) } }
            @if view.state != PeerState::Closed {
                @if let Some(successor) = &notice.successor {
                    p { (msg!("unrecognised-successor", peer, successor)) }
                    (link_line(company_path(successor), say_about("unrecognised-open", successor)))
                    (link_line(company_path(peer) + "/end", "unrecognised-end"))
                } @else {
                    p { (say_about("unrecognised-connect", peer)) }
                    (link_line("/connect", "unrecognised-again"))
                    (link_line(moved_path(peer), say_about("unrecognised-moved", peer)))
                }
            }
        }
    }
}
