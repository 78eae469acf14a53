//! Decides when a session sends its next request.

/// A session's place for one request in flight, and the reasons to send the next. A reason that
/// arises during a request waits for its answer.
#[derive(Debug, Default)]
pub(super) struct RequestSlot {
    is_in_flight: bool,
    /// There is something to exchange, which only the session in use does.
    is_wanted: bool,
    /// This very session is to be tried, even if we use another.
    is_forced: bool,
}

impl RequestSlot {
    /// Asks for a request, which goes out only while this is the session that we use.
    pub(super) fn want(&mut self) {
        self.is_wanted = true;
    }

    /// Takes back [`Self::want`]. A forced request still goes out.
    pub(super) fn cancel_wanted(&mut self) {
        self.is_wanted = false;
    }

    /// Asks for a request, whichever session we use.
    pub(super) fn force(&mut self) {
        self.is_forced = true;
    }

    /// Starts a request if one is due and none is in flight, and returns whether it did.
    pub(super) fn start_if_due(&mut self, is_in_use: bool) -> bool {
        let is_due = self.is_forced || (self.is_wanted && is_in_use);
        if !is_due || self.is_in_flight {
            return false;
        }

        *self = Self::default();
        self.start();
        true
    }

    /// Records that a request is in flight.
    pub(super) fn start(&mut self) {
        self.is_in_flight = true;
    }

    /// Records that the request was answered or has failed.
    pub(super) fn finish(&mut self) {
        self.is_in_flight = false;
    }

    pub(super) const fn is_in_flight(&self) -> bool {
        self.is_in_flight
    }

    pub(super) const fn is_wanted(&self) -> bool {
        self.is_wanted
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_request_waits_for_the_answer_to_the_first() {
        let mut slot = RequestSlot::default();
        slot.want();
        assert!(slot.start_if_due(true));

        slot.want();
        slot.force();
        assert!(!slot.start_if_due(true));
        slot.finish();
        assert!(slot.start_if_due(true));

        slot.finish();
        assert!(!slot.start_if_due(true));
    }

    #[test]
    fn a_spare_session_sends_only_forced_requests_which_no_answer_replaces() {
        let mut slot = RequestSlot::default();
        slot.want();
        assert!(!slot.start_if_due(false));

        slot.force();
        slot.cancel_wanted();
        assert!(slot.start_if_due(false));
    }
}
