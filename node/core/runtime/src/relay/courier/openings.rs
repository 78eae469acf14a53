//! What a company's mailbox for openings needs at one relay, beside being read.
//!
//! An opening takes room there until we delete it. And a relay that has lost the mailbox has lost
//! our cards too.

use std::collections::VecDeque;

use allod_protocol::{
    model::relay::{MailboxSecret, RelayAccess},
    step::event::Event,
};

use super::{
    limits::{CARDS_LOST_INTERVAL, CONCURRENT_DELETIONS_MAX, DELETIONS_MAX, PAUSE_MAX},
    messages::{Call, Deletion, Output},
};
use crate::{relay::client::RelayError, system::Instant};

/// The openings to delete at one relay, and whether it has lost our cards.
pub struct OpeningChores {
    deletions: VecDeque<Deletion>,
    running_deletions: usize,
    /// When deleting goes on, after the relay did not answer.
    delete_at: Instant,
    /// Whether the engine has yet to hear that our cards are lost.
    are_cards_lost: bool,
    /// When it may hear that again.
    report_at: Instant,
}

impl OpeningChores {
    pub fn new(now: Instant) -> Self {
        Self {
            deletions: VecDeque::new(),
            running_deletions: 0,
            delete_at: now,
            are_cards_lost: false,
            report_at: now,
        }
    }

    /// Queues the deletion of a post. One that finds no room is collected again at the next start.
    pub fn delete(&mut self, secret: MailboxSecret, post: [u8; 16]) {
        if self.deletions.len() < DELETIONS_MAX {
            self.deletions.push_back(Deletion { secret, post });
        }
    }

    /// Handles the outcome of a deletion. It is tried again unless the relay will never take it.
    pub fn on_deleted(
        &mut self,
        deletion: Deletion,
        result: &Result<(), RelayError>,
        now: Instant,
    ) {
        self.running_deletions = self.running_deletions.saturating_sub(1);
        if result.as_ref().is_err_and(RelayError::is_transient) {
            self.delete_at = now + PAUSE_MAX;
            self.delete(deletion.secret, deletion.post);
        }
    }

    /// Notes that the relay lacks the mailbox.
    pub fn on_missing(&mut self) {
        self.are_cards_lost = true;
    }

    /// Starts the next few deletions, and tells the engine of lost cards.
    pub fn advance(&mut self, access: &RelayAccess, now: Instant, out: &mut Output) {
        if self.are_cards_lost && out.is_due(self.report_at, now) {
            self.are_cards_lost = false;
            self.report_at = now + CARDS_LOST_INTERVAL;
            out.events.push_back(Event::CardsLost);
        }

        while self.running_deletions < CONCURRENT_DELETIONS_MAX
            && let Some(deletion) = self
                .deletions
                .pop_front_if(|_| out.is_due(self.delete_at, now))
        {
            self.running_deletions += 1;
            out.calls.push((access.clone(), Call::Delete(deletion)));
        }
    }
}
