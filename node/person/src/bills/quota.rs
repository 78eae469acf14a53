//! Limits what mail can store, so that nobody can fill the disk by writing to the person.
//!
//! What is used is counted from the documents themselves. So removing some makes room, and so does
//! confirming or paying a sender.

use std::collections::{HashMap, HashSet};

use super::document::{Document, Origin};

/// For each confirmed sender, and for all unconfirmed ones together.
const SENDER_MAX: Usage = Usage {
    bytes: 512 << 20,
    files: 2_000,
};
/// For all senders together that are not trusted.
const STRANGERS_MAX: Usage = Usage {
    bytes: 2 << 30,
    files: 10_000,
};

#[derive(Clone, Copy, Default)]
struct Usage {
    bytes: u64,
    files: u64,
}

impl Usage {
    fn with(self, bytes: u64) -> Self {
        Self {
            bytes: self.bytes.saturating_add(bytes),
            files: self.files + 1,
        }
    }

    fn is_within(self, max: Self) -> bool {
        self.bytes <= max.bytes && self.files <= max.files
    }
}

/// What the files from mail take. A sender is `None` if the provider did not confirm it.
#[derive(Default)]
pub struct Quota {
    senders: HashMap<String, Usage>,
    trusted: HashSet<String>,
    strangers: Usage,
}

impl Quota {
    /// Counts these documents, each with whether it is trusted.
    pub fn of(documents: &[(Document, bool)]) -> Self {
        let trusted = documents
            .iter()
            .filter(|(_, is_trusted)| *is_trusted)
            .filter_map(|(one, _)| one.sender());
        let mut quota = Self {
            trusted: trusted.map(str::to_owned).collect(),
            ..Self::default()
        };
        for (document, _) in documents {
            match &document.origin {
                Origin::Mail(sender) => quota.add(Some(sender), document.bytes),
                Origin::Unconfirmed => quota.add(None, document.bytes),
                Origin::Typed | Origin::File | Origin::Shop(_) => {}
            }
        }
        quota
    }

    pub fn fits(&self, sender: Option<&str>, bytes: u64) -> bool {
        let used = self
            .senders
            .get(sender.unwrap_or_default())
            .copied()
            .unwrap_or_default();
        used.with(bytes).is_within(SENDER_MAX)
            && (self.is_trusted(sender) || self.strangers.with(bytes).is_within(STRANGERS_MAX))
    }

    pub fn add(&mut self, sender: Option<&str>, bytes: u64) {
        let used = self
            .senders
            .entry(sender.unwrap_or_default().to_owned())
            .or_default();
        *used = used.with(bytes);
        if !self.is_trusted(sender) {
            self.strangers = self.strangers.with(bytes);
        }
    }

    fn is_trusted(&self, sender: Option<&str>) -> bool {
        sender.is_some_and(|sender| self.trusted.contains(sender))
    }
}
