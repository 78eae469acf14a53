//! What a relay remembers in order to choose which message gives up its slot.

use std::{
    collections::HashMap,
    hash::{BuildHasher, RandomState},
};

use allod_protocol::model::relay::MailboxName;

use crate::{limits::KEYS_MAX, quota::ClientAddress};

/// What is known of the mailboxes' slots in memory alone.
#[derive(Default)]
pub(super) struct Slots {
    /// The key of the senders' tags. After a restart, a sender's new messages form a second group.
    tags: RandomState,
    /// How far the owner has read each mailbox that has more relayed messages than usual.
    pub(super) read_through: HashMap<MailboxName, i64>,
}

impl Slots {
    /// Records how far a mailbox's owner has read, if the mailbox is tracked.
    pub(super) fn record_read(&mut self, name: MailboxName, seq: i64) {
        self.read_through
            .entry(name)
            .and_modify(|through| *through = seq);
    }

    /// Starts to track how far a mailbox is read.
    pub(super) fn track(&mut self, name: MailboxName) {
        if self.read_through.len() >= KEYS_MAX {
            self.read_through.clear();
        }
        self.read_through.entry(name).or_default();
    }

    /// A keyed hash that groups a sender's messages in one mailbox, without storing its address.
    pub(super) fn sender_tag(&self, name: MailboxName, from: ClientAddress) -> i64 {
        self.tags.hash_one((name, from.site())).cast_signed()
    }
}
