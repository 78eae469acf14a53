//! Terminal output for doubts about the identity of one side, after somebody restored a backup.

use allod_api::{DoubtJson, MaybeTime};
use allod_messages::Message;

use crate::terminal::{error::Done, forms::say_with_try};

/// The sentence of a doubt.
#[must_use]
pub fn message(peer: &str, doubt: &DoubtJson) -> Message {
    match doubt.at.timestamp() {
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

/// Prints each doubt, and what to do about it.
pub fn show(peer: &str, doubts: &[DoubtJson]) -> Done {
    doubts.iter().try_for_each(|doubt| say_with_try(message(peer, doubt)))
}
