//! A buffer of recent events, and the watchers that follow it.
//!
//! The last [`EVENTS_RETAINED_MAX`] events are retained, so a watcher can resume after the last id
//! that it received. If that id is from an earlier process or has left the buffer, the watcher gets
//! [`EventKind::Missed`] and then the retained events that are not about records. Events never
//! contain values.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex},
};

use allod_protocol::{
    model::time::Timestamp,
    step::command::{EventKind, WatchEvent},
};
use tokio::sync::{OwnedSemaphorePermit, watch};

use super::limits::EVENTS_RETAINED_MAX;
use crate::system::locked;

/// A ring buffer of recent events.
pub struct EventBuffer {
    /// A prefix that distinguishes this process's event ids from earlier ones.
    run_id: String,
    recent: Mutex<RecentEvents>,
    /// The number of the newest event.
    newest: watch::Sender<u64>,
    /// Which relationships and records changed, including the changes that cause no event.
    pub changes: crate::changes::Changes,
}

#[derive(Default)]
struct RecentEvents {
    /// How many events were evicted. Numbers begin at 1, so this is the number of the last of them.
    dropped: u64,
    events: VecDeque<Arc<WatchEvent>>,
}

impl EventBuffer {
    /// Creates an empty buffer. `run_id` prefixes the ids of its events, and must differ at each
    /// start.
    #[must_use]
    pub fn new(run_id: String) -> Self {
        Self {
            run_id,
            recent: Mutex::default(),
            newest: watch::Sender::new(0),
            changes: Default::default(),
        }
    }

    /// Appends events, and wakes the watchers once.
    pub fn push(&self, events: impl IntoIterator<Item = WatchEvent>) {
        let mut recent = locked(&self.recent);
        for event in events {
            if recent.events.len() == EVENTS_RETAINED_MAX {
                recent.events.pop_front();
                recent.dropped += 1;
            }
            recent.events.push_back(Arc::new(event));
        }

        let newest = recent.dropped + recent.events.len() as u64;
        drop(recent);
        self.newest.send_replace(newest);
    }

    /// Drops all events. A watcher that had not seen them gets `missed`.
    pub fn clear(&self) {
        let mut recent = locked(&self.recent);
        recent.dropped += recent.events.len() as u64;
        recent.events.clear();
    }

    /// The number of the newest event, or 0 if there has been none.
    #[must_use]
    pub fn newest_number(&self) -> u64 {
        *self.newest.borrow()
    }

    /// Waits for the first event of this kind after number `after`, and returns it with its
    /// number.
    pub async fn wait_for(&self, event: EventKind, mut after: u64) -> (u64, Arc<WatchEvent>) {
        let mut newest = self.newest.subscribe();
        loop {
            newest.mark_unchanged();
            match self.event_after(after) {
                Ok(Some((number, found))) if found.event == event => return (number, found),
                Ok(Some((number, _))) => after = number,
                Err(missed) => after = missed.resume_after,
                // This can't fail, since the buffer owns the sender.
                Ok(None) => drop(newest.changed().await),
            }
        }
    }

    /// Returns the number of the event after which a watcher resumes, given the last id
    /// (`RUN.NUMBER`) that it saw. Without an id it starts at the newest event. An id of another
    /// run gives `u64::MAX`.
    fn resume_position(&self, last_id: Option<&str>) -> u64 {
        let Some(id) = last_id else {
            return self.newest_number();
        };

        // An id from an earlier process leads to `missed`, and then to all retained events.
        id.split_once('.')
            .filter(|(run_id, _)| *run_id == self.run_id)
            .and_then(|(_, number)| number.parse().ok())
            .unwrap_or(u64::MAX)
    }

    /// Returns the event that follows number `after`, with its own number, or `None` if there is
    /// none yet. Fails if that event was evicted, or if `after` is beyond the newest event.
    fn event_after(&self, after: u64) -> Result<Option<(u64, Arc<WatchEvent>)>, MissedEvents> {
        let recent = locked(&self.recent);
        if after < recent.dropped || after > recent.dropped + recent.events.len() as u64 {
            return Err(MissedEvents {
                resume_after: recent.dropped,
            });
        }

        let index = usize::try_from(after - recent.dropped).expect("the ring is small");
        Ok(recent
            .events
            .get(index)
            .map(|event| (after + 1, Arc::clone(event))))
    }

    /// Whether the event with this number says that a kind has changed, and a later one says the
    /// same. A large import causes many of them, and each makes a watcher read the whole kind.
    fn is_superseded(&self, number: u64, event: &WatchEvent) -> bool {
        if event.event != EventKind::KindChanged {
            return false;
        }

        let recent = locked(&self.recent);
        let mut numbered = (recent.dropped + 1..).zip(&recent.events);
        numbered.any(|(other_number, other)| {
            other_number > number
                && other.event == event.event
                && other.kind == event.kind
                && other.peer_id == event.peer_id
        })
    }
}

/// A watcher has missed events that were evicted.
#[derive(Debug, PartialEq, Eq)]
struct MissedEvents {
    resume_after: u64,
}

/// A subscriber that receives each event once and in order.
pub struct Watcher {
    event_buffer: Arc<EventBuffer>,
    newest: watch::Receiver<u64>,
    stopping: watch::Receiver<bool>,
    last_number: u64,
    /// The newest event when this watcher last learned that it had missed some. It then read all
    /// records again, so earlier events about them would only make it fall behind once more.
    caught_up_through: u64,
    _permit: OwnedSemaphorePermit,
}

impl Watcher {
    /// Starts watching after the event `last_id`, or from now on.
    pub fn new(
        event_buffer: Arc<EventBuffer>,
        last_id: Option<&str>,
        stopping: watch::Receiver<bool>,
        permit: OwnedSemaphorePermit,
    ) -> Self {
        Self {
            newest: event_buffer.newest.subscribe(),
            last_number: event_buffer.resume_position(last_id),
            caught_up_through: 0,
            event_buffer,
            stopping,
            _permit: permit,
        }
    }

    /// Waits for the next event. Returns `None` once the node stops. `now` dates the event that
    /// says that others were missed.
    pub async fn next(&mut self, now: impl Fn() -> Timestamp) -> Option<WatcherEvent> {
        loop {
            self.newest.mark_unchanged();
            match self.event_buffer.event_after(self.last_number) {
                Ok(Some((number, event))) => {
                    self.last_number = number;
                    let is_known =
                        number <= self.caught_up_through && event.event.is_about_records();
                    if is_known || self.event_buffer.is_superseded(number, &event) {
                        continue;
                    }
                    return Some(self.with_id(event));
                }
                Ok(None) => {}
                Err(missed) => {
                    self.last_number = missed.resume_after;
                    self.caught_up_through = self.event_buffer.newest_number();
                    let event = WatchEvent::new(EventKind::Missed, now());
                    return Some(self.with_id(Arc::new(event)));
                }
            }

            tokio::select! {
                changed = self.newest.changed() => changed.ok()?,
                _ = self.stopping.wait_for(|stopping| *stopping) => return None,
            }
        }
    }

    /// Gives an event the id of this watcher's present position.
    fn with_id(&self, event: Arc<WatchEvent>) -> WatcherEvent {
        let id = format!("{}.{}", self.event_buffer.run_id, self.last_number);
        WatcherEvent { id, event }
    }
}

/// An event as a watcher receives it.
pub struct WatcherEvent {
    /// The id after which a watcher can resume.
    pub id: String,
    /// What happened.
    pub event: Arc<WatchEvent>,
}

#[cfg(test)]
mod tests {
    use std::{
        sync::atomic::{AtomicU64, Ordering},
        time::Duration,
    };

    use super::*;

    fn happening(event: EventKind) -> WatchEvent {
        WatchEvent::new(event, Timestamp::default())
    }

    /// The ids and kinds of what a watcher that resumes after `last_id` gets without waiting.
    async fn heard(event_buffer: &Arc<EventBuffer>, last_id: &str) -> Vec<(String, EventKind)> {
        let (_stops, stopping) = watch::channel(true);
        let seats = Arc::new(tokio::sync::Semaphore::new(1));
        let seat = seats.acquire_owned().await.unwrap();
        let mut watcher = Watcher::new(Arc::clone(event_buffer), Some(last_id), stopping, seat);

        let mut heard = Vec::new();
        while let Some(next) = watcher.next(Timestamp::default).await {
            heard.push((next.id, next.event.event));
        }
        heard
    }

    #[tokio::test]
    async fn a_watcher_that_has_caught_up_resumes_after_missed() {
        let event_buffer = Arc::new(EventBuffer::new("b".to_owned()));
        let missed = ("b.0".to_owned(), EventKind::Missed);
        assert_eq!(heard(&event_buffer, "a.7").await, [missed]);
        assert_eq!(heard(&event_buffer, "b.0").await, []);
    }

    #[tokio::test]
    async fn missed_stands_for_the_retained_events_about_records() {
        let event_buffer = Arc::new(EventBuffer::new("b".to_owned()));
        let retained = [
            EventKind::Missed,
            EventKind::RecordChanged,
            EventKind::Asked,
        ];
        event_buffer.push(retained.map(happening));
        let expected = [("b.0", EventKind::Missed), ("b.3", EventKind::Asked)];
        assert_eq!(
            heard(&event_buffer, "0").await,
            expected.map(|(id, kind)| (id.to_owned(), kind))
        );
    }

    #[tokio::test]
    async fn only_the_last_change_of_a_whole_kind_is_heard() {
        let event_buffer = Arc::new(EventBuffer::new("a".to_owned()));
        event_buffer.push(["note", "contact", "note"].map(|kind| {
            WatchEvent {
                kind: allod_protocol::model::path::Kind::parse(kind)
                    .into_iter()
                    .next(),
                ..happening(EventKind::KindChanged)
            }
        }));
        let ids = Vec::from_iter(
            heard(&event_buffer, "a.0")
                .await
                .into_iter()
                .map(|(id, _)| id),
        );
        assert_eq!(ids, ["a.2", "a.3"]);
    }

    #[test]
    fn a_watcher_hears_each_once_and_in_order() {
        let event_buffer = EventBuffer::new("a".to_owned());
        event_buffer.push([happening(EventKind::Granted)]);
        let after = event_buffer.resume_position(None);
        assert_eq!(
            event_buffer.event_after(after).unwrap().map(|told| told.0),
            None
        );

        event_buffer.push([happening(EventKind::Revoked)]);
        let (number, told) = event_buffer.event_after(after).unwrap().unwrap();
        assert_eq!((number, told.event), (2, EventKind::Revoked));
        assert!(event_buffer.event_after(number).unwrap().is_none());
    }

    #[tokio::test]
    async fn what_happens_just_as_a_watcher_found_nothing_new_wakes_it() {
        const TIMES: u64 = 20_000;
        let event_buffer = Arc::new(EventBuffer::new("a".to_owned()));
        let (_stops, stopping) = watch::channel(false);
        let seat = Arc::new(tokio::sync::Semaphore::new(1))
            .acquire_owned()
            .await
            .unwrap();
        let newest = event_buffer.newest.subscribe();
        let heard = Arc::new(AtomicU64::new(0));

        let mut watcher = Watcher {
            event_buffer: Arc::clone(&event_buffer),
            newest,
            stopping,
            last_number: 0,
            caught_up_through: 0,
            _permit: seat,
        };

        // Each event is pushed as soon as the previous one was received, which races with the
        // watcher going to sleep.
        let seen = Arc::clone(&heard);
        let happens = std::thread::spawn(move || {
            for number in 0..TIMES {
                while seen.load(Ordering::Acquire) < number {
                    std::thread::yield_now();
                }
                event_buffer.push([happening(EventKind::Used)]);
            }
        });

        for number in 1..=TIMES {
            let next =
                tokio::time::timeout(Duration::from_secs(10), watcher.next(Timestamp::default))
                    .await;
            assert!(
                next.is_ok_and(|event| event.is_some()),
                "it sleeps through number {number}"
            );
            heard.store(number, Ordering::Release);
        }
        happens.join().unwrap();
    }

    #[test]
    fn one_that_comes_back_hears_what_it_missed_while_it_is_kept() {
        let event_buffer = EventBuffer::new("a".to_owned());
        for _ in 0..EVENTS_RETAINED_MAX + 10 {
            event_buffer.push([happening(EventKind::Used)]);
        }
        assert_eq!(
            event_buffer
                .event_after(event_buffer.resume_position(Some("a.500")))
                .unwrap()
                .unwrap()
                .0,
            501
        );
        assert_eq!(
            event_buffer
                .event_after(event_buffer.resume_position(Some("a.3")))
                .err(),
            Some(MissedEvents { resume_after: 10 })
        );
    }

    #[test]
    fn what_was_forgotten_is_missing_and_the_next_is_heard() {
        let event_buffer = EventBuffer::new("a".to_owned());
        event_buffer.push([happening(EventKind::Granted)]);
        event_buffer.clear();
        for last_id in ["a.0", "b.1"] {
            let gone = event_buffer
                .event_after(event_buffer.resume_position(Some(last_id)))
                .err()
                .unwrap();
            assert!(
                event_buffer
                    .event_after(gone.resume_after)
                    .unwrap()
                    .is_none(),
                "{last_id}"
            );
        }

        event_buffer.push([happening(EventKind::Revoked)]);
        assert_eq!(
            event_buffer.event_after(1).unwrap().unwrap().1.event,
            EventKind::Revoked
        );
    }

    #[test]
    fn an_id_of_an_earlier_start_says_that_something_is_missing() {
        let event_buffer = EventBuffer::new("b".to_owned());
        for last_id in ["a.1", "b.7", "", "b.x"] {
            let gone = event_buffer
                .event_after(event_buffer.resume_position(Some(last_id)))
                .err();
            assert_eq!(gone, Some(MissedEvents { resume_after: 0 }), "{last_id}");
        }
    }
}
