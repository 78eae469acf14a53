//! Limits what mail can store, so that nobody can fill the disk by writing to the person.
//!
//! Usage is counted from the documents themselves. So removing some frees quota, and so does
//! confirming or paying a sender.

use std::collections::{HashMap, HashSet};

use allod_bills::document::{Document, DocumentOrigin};

/// The limit for each confirmed sender, and for all unconfirmed ones together.
const SENDER_MAX: Usage = Usage {
    bytes: 512 << 20,
    files: 2_000,
};
/// The limit for all untrusted senders together.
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
    fn plus_file(self, bytes: u64) -> Self {
        Self {
            bytes: self.bytes.saturating_add(bytes),
            files: self.files + 1,
        }
    }

    fn is_within(self, max: Self) -> bool {
        self.bytes <= max.bytes && self.files <= max.files
    }
}

/// The sender under which saved mail is counted. A forged file must not use up the quota of the
/// real sender's confirmed mail.
pub fn claimed_sender_key(sender: &str) -> String {
    format!("saved {sender}")
}

/// The storage that files from mail use. In its methods, a sender is `None` if the provider did not
/// confirm it.
#[derive(Default)]
pub struct Quota {
    senders: HashMap<String, Usage>,
    trusted: HashSet<String>,
    strangers: Usage,
}

impl Quota {
    /// Counts these documents, each with whether it is trusted.
    pub fn from_documents(documents: &[(Document, bool)]) -> Self {
        let trusted = documents
            .iter()
            .filter(|(_, is_trusted)| *is_trusted)
            .filter_map(|(document, _)| document.confirmed_sender());
        let mut quota = Self {
            trusted: trusted.map(str::to_owned).collect(),
            ..Self::default()
        };
        for (document, _) in documents {
            match &document.origin {
                DocumentOrigin::Mail(sender) => quota.add_file(Some(sender), document.size_bytes),
                DocumentOrigin::Unconfirmed => {
                    let key = document.claimed_sender().map(claimed_sender_key);
                    quota.add_file(key.as_deref(), document.size_bytes);
                }
                DocumentOrigin::Typed
                | DocumentOrigin::File
                | DocumentOrigin::Collected
                | DocumentOrigin::Shop(_) => {}
            }
        }
        quota
    }

    /// Whether one more file of this size from this sender stays within the limits.
    pub fn has_capacity_for(&self, sender: Option<&str>, bytes: u64) -> bool {
        let used = self
            .senders
            .get(sender.unwrap_or_default())
            .copied()
            .unwrap_or_default();
        used.plus_file(bytes).is_within(SENDER_MAX)
            && (self.is_trusted(sender) || self.strangers.plus_file(bytes).is_within(STRANGERS_MAX))
    }

    /// Counts one more file of this size from this sender.
    pub fn add_file(&mut self, sender: Option<&str>, bytes: u64) {
        let used = self
            .senders
            .entry(sender.unwrap_or_default().to_owned())
            .or_default();
        *used = used.plus_file(bytes);
        if !self.is_trusted(sender) {
            self.strangers = self.strangers.plus_file(bytes);
        }
    }

    fn is_trusted(&self, sender: Option<&str>) -> bool {
        sender.is_some_and(|sender| self.trusted.contains(sender))
    }
}
