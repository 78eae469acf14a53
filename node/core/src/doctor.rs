//! The result of one check of `doctor`.

use allod_protocol::model::refusal::Fact;

use crate::failure::Failure;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    pub name: &'static str,
    pub ok: bool,
    /// The message id of the finding and of its advice.
    pub id: &'static str,
    pub facts: Vec<(&'static str, Fact)>,
}

impl Check {
    pub fn ok(name: &'static str, id: &'static str) -> Self {
        Self { name, ok: true, id, facts: Vec::new() }
    }

    pub fn bad(name: &'static str, id: &'static str) -> Self {
        Self { name, ok: false, id, facts: Vec::new() }
    }

    /// The result of verifying this many entries of the logs.
    pub fn of_logs(entries: u64, gaps: u64) -> Self {
        match gaps {
            0 => Self::ok("logs", "doctor-logs-ok").number("entries", entries),
            _ => Self::bad("logs", "doctor-logs-gaps").number("entries", entries).number("gaps", gaps),
        }
    }

    pub fn text(mut self, name: &'static str, text: impl Into<String>) -> Self {
        self.facts.push((name, Fact::Text(text.into())));
        self
    }

    pub fn number(mut self, name: &'static str, number: u64) -> Self {
        self.facts.push((name, Fact::Number(number)));
        self
    }

    pub fn failed(name: &'static str, Failure { id, facts, .. }: Failure) -> Self {
        Self { name, ok: false, id, facts }
    }
}
