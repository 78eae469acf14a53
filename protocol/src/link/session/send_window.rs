//! Tracks which entries of our log a session has sent, and which the peer has acknowledged.

/// How far our log has come in one session. Each number is the sequence of an entry, or 0 for none.
#[derive(Debug, Default)]
pub(super) struct SendWindow {
    /// The last entry that the peer has acknowledged.
    acknowledged: u64,
    /// The last entry that we sent.
    sent: u64,
    /// The value of `acknowledged` when our newest request was built.
    acknowledged_at_request: u64,
    /// The peer has sent its `have` in this session. Until then, `acknowledged` is from the store.
    has_peer_position: bool,
}

impl SendWindow {
    /// Assumes that the peer has our log up to `acknowledged`, until it says how far it has it.
    pub(super) fn start_at(&mut self, acknowledged: u64) {
        self.acknowledged = acknowledged;
        self.sent = acknowledged;
    }

    /// Starts over for a new log of ours, of which the peer has nothing.
    pub(super) fn restart(&mut self) {
        self.start_at(0);
        self.has_peer_position = false;
    }

    /// Records that a message carries `count` entries, from the sequence `first`.
    pub(super) fn record_sent(&mut self, first: u64, count: usize) {
        self.sent = first - 1 + count as u64;
    }

    /// Records that a request was built.
    pub(super) fn record_request(&mut self) {
        self.acknowledged_at_request = self.acknowledged;
    }

    /// Records that the peer has acknowledged our log up to the sequence `have`. `next` is the
    /// sequence that our next entry will get. Returns whether to send another message with entries.
    ///
    /// Entries that the peer received but did not accept are resent only after it has made
    /// progress.
    pub(super) fn record_acknowledgement(
        &mut self,
        have: u64,
        next: u64,
        has_request_in_flight: bool,
    ) -> bool {
        // The peer may name any number, if it lies or our home is an older copy.
        let have = have.min(next.saturating_sub(1));
        let has_progressed = have > self.acknowledged || !self.has_peer_position;
        if !self.has_peer_position {
            // The first `have` is authoritative: a restored peer has less than it acknowledged
            // earlier.
            self.has_peer_position = true;
            self.start_at(have);
        }

        let mut has_more = self.sent + 1 < next;
        self.acknowledged = self.acknowledged.max(have);
        has_more |= has_progressed && self.acknowledged + 1 < next;
        if !has_request_in_flight && self.sent > self.acknowledged {
            // The peer did not accept what we sent. If it advanced meanwhile, the entries arrived
            // out of order. If not, it accepts none for now, and sending more would never end.
            has_more = has_progressed || self.acknowledged > self.acknowledged_at_request;
            self.sent = self.acknowledged;
        }
        has_more
    }

    /// The sequence of the first entry that the next message carries.
    pub(super) fn next_to_send(&self) -> u64 {
        self.acknowledged.max(self.sent) + 1
    }

    pub(super) const fn has_sent_entries(&self) -> bool {
        self.sent > 0
    }

    pub(super) const fn has_peer_position(&self) -> bool {
        self.has_peer_position
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The sequence of the next entry in a log of ten.
    const NEXT: u64 = 11;

    #[test]
    fn only_the_first_acknowledgement_can_move_the_window_back() {
        let mut window = SendWindow::default();
        window.start_at(10);
        assert!(window.record_acknowledgement(4, NEXT, false));
        assert_eq!(window.next_to_send(), 5);

        window.record_acknowledgement(2, NEXT, false);
        assert_eq!(window.next_to_send(), 5);
    }

    #[test]
    fn an_acknowledgement_beyond_our_log_skips_no_later_entry() {
        let mut window = SendWindow::default();
        assert!(!window.record_acknowledgement(u64::MAX, NEXT, false));
        assert_eq!(window.next_to_send(), NEXT);
    }

    #[test]
    fn refused_entries_are_resent_only_after_progress() {
        for (have, is_resent) in [(4, false), (6, true)] {
            let mut window = SendWindow::default();
            window.record_acknowledgement(4, NEXT, false);
            window.record_sent(5, 6);
            window.record_request();

            assert_eq!(window.record_acknowledgement(have, NEXT, false), is_resent);
            assert_eq!(window.next_to_send(), have + 1);
        }
    }
}
