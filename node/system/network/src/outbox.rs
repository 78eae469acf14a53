//! Sends events to the engine without ever waiting for it.
//!
//! While the engine's channel is full, essential events (links, answers, failures) are queued here,
//! and events that a peer can resend (requests, hints) are dropped. The request windows and the
//! commands bound the queue, and beyond [`limits::EVENT_BACKLOG_MAX`] no stranger is admitted.
//! Commands are always accepted, since an engine that is blocked on sending would take no events.

use std::collections::VecDeque;

use tokio::sync::mpsc;

use crate::{NetworkEvent, limits};

/// The driver's end of the event channel.
pub(super) struct Outbox {
    events: mpsc::Sender<NetworkEvent>,
    backlog: VecDeque<NetworkEvent>,
}

impl Outbox {
    pub(super) fn new(events: mpsc::Sender<NetworkEvent>) -> Self {
        Self {
            events,
            backlog: VecDeque::new(),
        }
    }

    /// Sends or queues an event that must not be lost.
    pub(super) fn send(&mut self, event: NetworkEvent) {
        self.backlog.push_back(event);
        self.flush();
    }

    /// Sends an event that may be dropped, and returns whether it was sent.
    pub(super) fn try_send(&mut self, event: NetworkEvent) -> bool {
        self.backlog.is_empty() && self.events.try_send(event).is_ok()
    }

    /// Sends a hint unless the channel is half full, and returns whether it was sent.
    pub(super) fn try_send_hint(&mut self, topic: u8, bytes: Vec<u8>) -> bool {
        self.try_send_unsolicited(NetworkEvent::Hint { topic, bytes })
    }

    /// Sends an event that any stranger can cause, unless the channel is half full. Returns whether
    /// it was sent.
    pub(super) fn try_send_unsolicited(&mut self, event: NetworkEvent) -> bool {
        self.events.capacity() * 2 > self.events.max_capacity() && self.try_send(event)
    }

    /// Whether the engine is so far behind that nothing new may begin.
    pub(super) fn is_overfull(&self) -> bool {
        self.backlog.len() >= limits::EVENT_BACKLOG_MAX
    }

    /// Waits until a queued event can be sent, and for ever if there is none. Call [`Self::flush`]
    /// afterwards.
    pub(super) async fn ready(&self) {
        if self.backlog.is_empty() {
            return std::future::pending().await;
        }
        // The permit is released at once. `flush` will get it, since this task is the only sender.
        drop(self.events.reserve().await);
    }

    /// Sends as many queued events as fit.
    pub(super) fn flush(&mut self) {
        while let Some(event) = self.backlog.pop_front() {
            match self.events.try_send(event) {
                Ok(()) => {}
                Err(mpsc::error::TrySendError::Full(event)) => {
                    self.backlog.push_front(event);
                    return;
                }
                // The receiver is gone. The driver stops when the command channel closes too.
                Err(mpsc::error::TrySendError::Closed(_)) => self.backlog.clear(),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Link;

    fn down(link: u64) -> NetworkEvent {
        NetworkEvent::LinkDown { link: Link(link) }
    }

    #[tokio::test]
    async fn a_full_channel_loses_hints_and_keeps_the_order_of_what_matters() {
        let (sender, mut receiver) = mpsc::channel(2);
        let mut outbox = Outbox::new(sender);
        for link in 0..5 {
            outbox.send(down(link));
        }
        assert!(!outbox.try_send_hint(0, vec![]));

        for link in 0..5 {
            if !outbox.backlog.is_empty() {
                assert_eq!(receiver.recv().await, Some(down(link)));
                outbox.ready().await;
                outbox.flush();
            } else {
                assert_eq!(receiver.recv().await, Some(down(link)));
            }
        }
        assert!(outbox.try_send_hint(0, vec![]));
        assert!(
            !outbox.try_send_hint(0, vec![]),
            "half of the places is the most that hints get"
        );
        assert!(
            outbox.try_send(down(5)),
            "and what matters more has the other half"
        );
    }

    #[tokio::test]
    async fn nothing_overtakes_what_is_kept() {
        let (sender, mut receiver) = mpsc::channel(1);
        let mut outbox = Outbox::new(sender);
        for link in 0..2 {
            outbox.send(down(link));
        }
        assert_eq!(receiver.recv().await, Some(down(0)));
        assert!(
            !outbox.try_send(down(2)),
            "there is a place, and it is the other's"
        );
        outbox.flush();
        assert_eq!(receiver.recv().await, Some(down(1)));
    }

    #[test]
    fn the_number_of_kept_events_is_told() {
        let (sender, _receiver) = mpsc::channel(1);
        let mut outbox = Outbox::new(sender);
        for link in 0..limits::EVENT_BACKLOG_MAX as u64 {
            outbox.send(down(link));
        }
        assert!(!outbox.is_overfull());
        outbox.send(down(0));
        assert!(outbox.is_overfull());
    }
}
