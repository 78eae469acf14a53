//! The result of one check of `doctor`.

use allod_protocol::{model::refusal::Fact, step::command::VerifiedView};
use allod_upgrade::report::Loss;

use crate::failure::Failure;

/// The result of one check, with the facts that its message needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    pub name: &'static str,
    pub ok: bool,
    /// The message id of the finding and of its advice.
    pub id: &'static str,
    pub facts: Vec<(&'static str, Fact)>,
}

impl Check {
    /// A check that passed.
    pub fn passed(name: &'static str, id: &'static str) -> Self {
        Self {
            name,
            ok: true,
            id,
            facts: Vec::new(),
        }
    }

    /// A check that found a problem.
    pub fn problem(name: &'static str, id: &'static str) -> Self {
        Self {
            name,
            ok: false,
            id,
            facts: Vec::new(),
        }
    }

    /// The check for a verification of this many log entries. `gaps` are the message ids of the
    /// problems that were found. If they only show that a peer has seen a newer copy of this home,
    /// that is reported apart from damage.
    pub fn from_log_verification(entries: u64, gaps: &[&str]) -> Self {
        let damaged = gaps
            .iter()
            .filter(|id| **id != VerifiedView::OLDER_COPY)
            .count() as u64;

        if gaps.is_empty() {
            Self::passed("logs", "doctor-logs-ok").with_number("entries", entries)
        } else if damaged == 0 {
            Self::problem("logs", "doctor-logs-older").with_number("entries", entries)
        } else {
            Self::problem("logs", "doctor-logs-gaps")
                .with_number("entries", entries)
                .with_number("gaps", damaged)
        }
    }

    /// Names something that an upgrade could not bring over. It passes, since it goes away by itself.
    pub fn from_loss(loss: &Loss) -> Self {
        let (id, peer) = loss.message();
        Self::passed("upgrade", id).with_text("peer", peer.unwrap_or_default())
    }

    /// Adds a named text, which the check's message can quote.
    pub fn with_text(mut self, name: &'static str, text: impl Into<String>) -> Self {
        self.facts.push((name, Fact::Text(text.into())));
        self
    }

    /// Adds a named number, which the check's message can quote.
    pub fn with_number(mut self, name: &'static str, number: u64) -> Self {
        self.facts.push((name, Fact::Number(number)));
        self
    }

    /// A check that could not run because of this failure.
    pub fn from_failure(name: &'static str, Failure { id, facts, .. }: Failure) -> Self {
        Self {
            name,
            ok: false,
            id,
            facts,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_older_copy_is_no_gap_and_hides_none() {
        assert_eq!(
            Check::from_log_verification(5, &[VerifiedView::OLDER_COPY]).id,
            "doctor-logs-older"
        );

        let damaged =
            Check::from_log_verification(5, &[VerifiedView::OLDER_COPY, "verify-missing"]);
        assert_eq!(
            damaged,
            Check::problem("logs", "doctor-logs-gaps")
                .with_number("entries", 5)
                .with_number("gaps", 1)
        );
    }
}
