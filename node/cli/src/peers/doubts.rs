//! Terminal output for doubts about the identity of one side, after somebody restored a backup.

use allod_api::DoubtJson;
use allod_formats::time_text;
use allod_messages::Message;
use allod_protocol::model::refusal::Refusal;

use crate::terminal::{error::Done, screen::Screen};

/// The sentence of a doubt.
#[must_use]
pub fn message(peer: &str, doubt: &DoubtJson) -> Message {
    match doubt.at.as_deref().and_then(time_text::parse_rfc3339) {
        Some(at) => msg!(doubt.id, peer, at),
        None => msg!(doubt.id, peer, at = "?"),
    }
}

/// Returns the word that replaces a peer's state if a doubt is more important.
#[must_use]
pub fn state(doubts: &[DoubtJson]) -> Option<&'static str> {
    doubts.iter().find_map(|doubt| match doubt.id.as_str() {
        "doubt-contested" | "doubt-we-are-replaced" | "doubt-we-are-contested" => Some("contested"),
        DoubtJson::PAUSED => Some("paused"),
        _ => None,
    })
}

/// Refuses a new grant as the node would.
pub fn allow_lending(peer: &str, doubts: &[DoubtJson]) -> Done {
    let peer = peer.to_owned();
    match state(doubts) {
        Some("paused") => Err(Refusal::PeerPaused { peer }.into()),
        Some(_) => Err(Refusal::Contested { peer }.into()),
        None => Ok(()),
    }
}

/// Prints each doubt, and what to do about it.
pub fn say(screen: &Screen, peer: &str, doubts: &[DoubtJson]) -> Done {
    doubts.iter().try_for_each(|doubt| screen.say_with_try(message(peer, doubt)))
}
