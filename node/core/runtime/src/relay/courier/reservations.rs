//! Keeps our counters and our peers' passes reserved at one relay.
//!
//! Nothing of this is stored. Each mailbox is reserved once after a start, and again when its
//! passes or our counters change, or when the relay has lost it.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use allod_protocol::model::{pass::PassId, relay::MailboxName};

use super::{
    limits::{PAUSE_AFTER_REFUSED_RESERVATION, PAUSE_MAX},
    messages::Output,
};
use crate::{
    relay::{client::RelayError, json::MAILBOXES_PER_CALL_MAX},
    system::Instant,
};

/// What should be reserved at one relay, and what it has yet to be told.
pub struct Reservations {
    /// The passes of each mailbox. A counter has none of its own.
    wanted: BTreeMap<MailboxName, Vec<PassId>>,
    /// The mailboxes that the relay has yet to be told of. One that is not open is dropped from
    /// here, and comes back when it is.
    due: BTreeSet<MailboxName>,
    /// The mailboxes that the relay has been told of, or is being told of.
    told: BTreeSet<MailboxName>,
    /// The mailboxes that it has refused, which are due again at `retry_at`.
    refused: BTreeSet<MailboxName>,
    is_calling: bool,
    call_at: Instant,
    retry_at: Instant,
}

impl Reservations {
    pub fn new(now: Instant) -> Self {
        Self {
            wanted: BTreeMap::new(),
            due: BTreeSet::new(),
            told: BTreeSet::new(),
            refused: BTreeSet::new(),
            is_calling: false,
            call_at: now,
            retry_at: now,
        }
    }

    /// Sets the passes of a peer's mailbox.
    pub fn set_passes(&mut self, name: MailboxName, passes: Vec<PassId>) {
        if self.wanted.get(&name) != Some(&passes) {
            self.wanted.insert(name, passes);
            self.told.remove(&name);
            self.due.insert(name);
        }
    }

    /// Adds a counter. All passes must then be reserved again, so that they hold there too.
    pub fn add_counter(&mut self, name: MailboxName) {
        self.wanted.insert(name, Vec::new());
        self.told.clear();
        self.due.extend(self.wanted.keys());
    }

    pub fn remove(&mut self, name: MailboxName) {
        self.wanted.remove(&name);
        self.told.remove(&name);
    }

    /// Notes that the relay has lost a mailbox, and with it what was reserved.
    pub fn on_missing(&mut self, name: MailboxName) {
        self.refused.remove(&name);
        self.told.remove(&name);
    }

    /// Notes that a mailbox is open, so that it can be reserved.
    pub fn on_open(&mut self, name: MailboxName) {
        let is_settled = self.told.contains(&name) || self.refused.contains(&name);
        if self.wanted.contains_key(&name) && !is_settled {
            self.due.insert(name);
        }
    }

    /// Returns the open mailboxes for the next call, each with its passes. It returns none while a
    /// call is under way or has just failed.
    pub fn take_due(
        &mut self,
        is_open: impl Fn(MailboxName) -> bool,
        now: Instant,
        out: &mut Output,
    ) -> Vec<(MailboxName, Vec<PassId>)> {
        if !self.refused.is_empty() && out.is_due(self.retry_at, now) {
            self.due.append(&mut self.refused);
        }
        if self.is_calling || self.due.is_empty() || !out.is_due(self.call_at, now) {
            return Vec::new();
        }

        let mut mailboxes = Vec::new();
        while mailboxes.len() < MAILBOXES_PER_CALL_MAX
            && let Some(name) = self.due.pop_first()
        {
            if let Some(passes) = self.wanted.get(&name)
                && is_open(name)
            {
                self.told.insert(name);
                mailboxes.push((name, passes.clone()));
            }
        }
        self.is_calling = !mailboxes.is_empty();
        mailboxes
    }

    /// Handles the outcome of the call for the mailboxes `names`, which lists those that were
    /// refused.
    pub fn on_answered(
        &mut self,
        names: &[MailboxName],
        refused: &Result<HashSet<MailboxName>, RelayError>,
        now: Instant,
    ) {
        self.is_calling = false;
        let Ok(refused) = refused else {
            self.call_at = now + PAUSE_MAX;
            for name in names {
                self.told.remove(name);
                self.due.insert(*name);
            }
            return;
        };

        if self.refused.is_empty() {
            self.retry_at = now + PAUSE_AFTER_REFUSED_RESERVATION;
        }
        for name in names.iter().filter(|name| refused.contains(name)) {
            self.told.remove(name);
            self.refused.insert(*name);
        }
    }
}
