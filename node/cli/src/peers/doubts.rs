//! Terminal output for doubts about the identity of one side, after somebody restored a backup.

use allod_api::{DoubtJson, MaybeTime, RestoreCheckJson};
use allod_messages::Message;

use crate::terminal::{error::CliResult, formatting::print_with_hint, screen::print_message};

/// The sentence of a doubt.
#[must_use]
pub fn doubt_message(peer: &str, doubt: &DoubtJson) -> Message {
    match doubt.at.timestamp() {
        Some(at) => msg!(doubt.id, peer, at),
        None => msg!(doubt.id, peer, at = "?"),
    }
}

/// A state that a doubt puts a relationship in.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum OverridingState {
    Contested,
    Paused,
}

/// Returns the state that replaces a peer's own if a doubt is more important.
#[must_use]
pub fn overriding_state(doubts: &[DoubtJson]) -> Option<OverridingState> {
    doubts.iter().find_map(|doubt| match doubt.id.as_str() {
        "doubt-contested" | "doubt-we-are-replaced" | "doubt-we-are-contested" => {
            Some(OverridingState::Contested)
        }
        DoubtJson::PAUSED => Some(OverridingState::Paused),
        _ => None,
    })
}

/// Prints each doubt, and what to do about it.
pub fn print_doubts(peer: &str, doubts: &[DoubtJson]) -> CliResult {
    doubts
        .iter()
        .try_for_each(|doubt| print_with_hint(doubt_message(peer, doubt)))
}

/// Prints that a company's website can end the pause after its restore, or that it has.
pub fn print_restore_check(peer: &str, check: Option<&RestoreCheckJson>) -> CliResult {
    let Some(check) = check else { return Ok(()) };
    match check.confirmed.timestamp() {
        Some(at) => print_message(msg!(
            "domain-restore-confirmed",
            peer,
            site = check.site(),
            at
        )),
        None => print_message(msg!("domain-restore-awaited", site = check.site())),
    }
}
