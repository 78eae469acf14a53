//! Terminal output for doubts about the identity of one side, after somebody restored a backup.

use allod_api::{DoubtJson, MaybeTime, RestoreCheckJson};
use allod_messages::Message;

use crate::terminal::{error::CliResult, formatting::print_with_hint, screen::print_message};

/// The sentence of a doubt.
#[must_use]
pub fn doubt_message(peer: &str, doubt: &DoubtJson) -> Message {
    let words = doubt.words.join(" ");
    match doubt.at.timestamp() {
        Some(at) => msg!(doubt.id, peer, words, at),
        None => msg!(doubt.id, peer, words, at = "?"),
    }
}

/// Whether one side has stopped sharing because two nodes use the other's name.
#[must_use]
pub fn is_contested(doubts: &[DoubtJson]) -> bool {
    let contests = [
        "doubt-contested",
        "doubt-we-are-replaced",
        "doubt-we-are-contested",
    ];
    doubts
        .iter()
        .any(|doubt| contests.contains(&doubt.id.as_str()))
}

/// Prints each doubt, and what to do about it.
pub fn print_doubts(peer: &str, doubts: &[DoubtJson]) -> CliResult {
    doubts
        .iter()
        .try_for_each(|doubt| print_with_hint(doubt_message(peer, doubt)))
}

/// Prints that a company's website can confirm its restore, or that it has.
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
