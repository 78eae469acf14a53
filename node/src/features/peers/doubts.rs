//! JSON and terminal output for doubts about the identity of one side, after somebody restored a backup.

use allod_formats::time_text;
use allod_protocol::{model::refusal::Refusal, step::command::DoubtView};

use crate::{
    api::json::DoubtJson,
    cli::{error::Done, forms, screen::Screen},
    messages::Facts,
};

/// The peer gets no values for now. `resume` ends that.
pub const PAUSED: &str = "doubt-paused";
/// A restored backup of the peer needs approval, which `resume --backup` gives.
pub const BACKUP_WAITS: &str = "doubt-backup-waits";

impl From<DoubtView> for DoubtJson {
    fn from(doubt: DoubtView) -> Self {
        Self { id: doubt.id.to_owned(), at: doubt.at.map(time_text::rfc3339) }
    }
}

impl DoubtJson {
    /// The facts of its sentence.
    #[must_use]
    pub fn facts(&self, peer: &str) -> Facts {
        let facts = Facts::none().text("peer", peer);
        match self.at.as_deref().and_then(time_text::parse_rfc3339) {
            Some(at) => facts.time("at", at),
            None => facts.text("at", "?"),
        }
    }
}

/// Returns the word that replaces a peer's state if a doubt is more important.
#[must_use]
pub fn state(doubts: &[DoubtJson]) -> Option<&'static str> {
    doubts.iter().find_map(|doubt| match doubt.id.as_str() {
        "doubt-contested" | "doubt-we-are-replaced" | "doubt-we-are-contested" => Some("contested"),
        PAUSED => Some("paused"),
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
    doubts.iter().try_for_each(|doubt| forms::say_with_try(screen, &doubt.id, &doubt.facts(peer)))
}
