//! The calls that a relay remembers, and the room that each has.

use std::collections::HashMap;

use allod_protocol::model::relay::MailboxName;

use super::mailbox_pass::MailboxPass;
use crate::{limits::CALLS_MAX, quota::ClientAddress};

/// The room that a call has beside that of its two ends.
#[derive(Clone, Copy, Default)]
pub(super) struct Call {
    /// The caller's address, and the counter that it has called.
    pub(super) visitor: Option<(ClientAddress, MailboxName)>,
    pub(super) pass: Option<MailboxPass>,
}

/// The calls that were used last, by the callee's mailbox and the caller's. They are in memory
/// alone.
#[derive(Default)]
pub(super) struct Calls {
    recent: HashMap<[MailboxName; 2], Call>,
    older: HashMap<[MailboxName; 2], Call>,
}

impl Calls {
    pub(super) fn get(&mut self, mailboxes: [MailboxName; 2]) -> Option<Call> {
        let call = *self.recent.get(&mailboxes).or(self.older.get(&mailboxes))?;
        self.insert(mailboxes, call);
        Some(call)
    }

    pub(super) fn insert(&mut self, mailboxes: [MailboxName; 2], call: Call) {
        if self.recent.len() >= CALLS_MAX {
            self.older = std::mem::take(&mut self.recent);
        }
        self.recent.insert(mailboxes, call);
    }
}
