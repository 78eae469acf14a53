//! A buffer of recent events, and the watchers that follow it.
//!
//! The last [`EVENTS_RETAINED_MAX`] events are retained, so a watcher can resume after the last id
//! that it received. If that id is from an earlier process or has left the buffer, the watcher gets
//! the event `missed` and then all retained events. Events never contain values.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex},
};

use allod_protocol::step::command::WatchEvent;
use allod_text::time_text::format_sortable;
use serde::{Deserialize, Serialize};
use serde_json::json;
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

/// The JSON form of an event. Empty members are left out.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct EventJson {
    pub event: String,
    pub at: String,
    pub peer: Option<String>,
    pub grant: Option<String>,
    pub ask: Option<String>,
    pub id: Option<String>,
    pub path: Option<String>,
    pub selectors: Vec<String>,
}

/// Serialises an event. This happens only on demand, since an import causes many events that nobody
/// reads.
fn event_to_json(event: &WatchEvent) -> serde_json::Value {
    let WatchEvent {
        at,
        event,
        peer,
        id,
        grant,
        ask,
        selectors,
        path,
    } = event.clone();

    let event = EventJson {
        event: event.into(),
        at: format_sortable(at),
        peer,
        grant,
        ask,
        id,
        path,
        selectors,
    };

    let mut json = serde_json::to_value(event).expect("it is plain data");
    json.as_object_mut()
        .expect("a struct is an object")
        .retain(|_, value| !value.is_null() && !value.as_array().is_some_and(Vec::is_empty));
    json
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

    /// Waits for the first event with this name after number `after`, and returns it with its
    /// number.
    pub async fn wait_for(&self, event: &str, mut after: u64) -> (u64, Arc<WatchEvent>) {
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
                count: recent.dropped.checked_sub(after),
            });
        }

        let index = usize::try_from(after - recent.dropped).expect("the ring is small");
        Ok(recent
            .events
            .get(index)
            .map(|event| (after + 1, Arc::clone(event))))
    }
}

/// A watcher has missed events that were evicted.
#[derive(Debug, PartialEq, Eq)]
struct MissedEvents {
    resume_after: u64,
    /// How many were missed. It is unknown for an id from an earlier process.
    count: Option<u64>,
}

/// A subscriber that receives each event once and in order.
pub struct Watcher {
    event_buffer: Arc<EventBuffer>,
    newest: watch::Receiver<u64>,
    stopping: watch::Receiver<bool>,
    last_number: u64,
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
            event_buffer,
            stopping,
            _permit: permit,
        }
    }

    /// Waits for the next event. Returns `None` once the node stops.
    pub async fn next(&mut self) -> Option<WatcherEvent> {
        loop {
            self.newest.mark_unchanged();
            match self.event_buffer.event_after(self.last_number) {
                Ok(Some((number, event))) => {
                    self.last_number = number;
                    let id = format!("{}.{number}", self.event_buffer.run_id);
                    return Some(WatcherEvent {
                        id: Some(id),
                        event: event.event,
                        data: event_to_json(&event).to_string(),
                    });
                }
                Ok(None) => {}
                Err(MissedEvents {
                    resume_after,
                    count,
                }) => {
                    self.last_number = resume_after;
                    let data = json!({ "event": "missed", "count": count });
                    return Some(WatcherEvent {
                        id: None,
                        event: "missed",
                        data: data.to_string(),
                    });
                }
            }

            tokio::select! {
                changed = self.newest.changed() => changed.ok()?,
                _ = self.stopping.wait_for(|stopping| *stopping) => return None,
            }
        }
    }
}

/// An event as a watcher receives it.
pub struct WatcherEvent {
    /// The id after which a watcher can resume. The event `missed` has none.
    pub id: Option<String>,
    /// The event's name.
    pub event: &'static str,
    /// A JSON object.
    pub data: String,
}

#[cfg(test)]
mod tests {
    use std::{
        sync::atomic::{AtomicU64, Ordering},
        time::Duration,
    };

    use allod_protocol::model::time::Timestamp;

    use super::*;

    fn happening(event: &'static str) -> WatchEvent {
        WatchEvent {
            at: Timestamp::from_millis(0),
            id: None,
            event,
            peer: Some("shop".to_owned()),
            grant: None,
            ask: None,
            selectors: Vec::new(),
            path: None,
        }
    }

    #[test]
    fn a_watcher_hears_each_once_and_in_order() {
        let event_buffer = EventBuffer::new("a".to_owned());
        event_buffer.push([happening("granted")]);
        let after = event_buffer.resume_position(None);
        assert_eq!(
            event_buffer.event_after(after).unwrap().map(|told| told.0),
            None
        );

        event_buffer.push([happening("revoked")]);
        let (number, told) = event_buffer.event_after(after).unwrap().unwrap();
        assert_eq!((number, told.event), (2, "revoked"));
        assert_eq!(
            event_to_json(&told).to_string(),
            r#"{"event":"revoked","at":"1970-01-01T00:00:00.000Z","peer":"shop"}"#
        );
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
                event_buffer.push([happening("used")]);
            }
        });

        for number in 1..=TIMES {
            let next = tokio::time::timeout(Duration::from_secs(10), watcher.next()).await;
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
            event_buffer.push([happening("used")]);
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
            Some(MissedEvents {
                resume_after: 10,
                count: Some(7)
            })
        );
    }

    #[test]
    fn what_was_forgotten_is_missing_and_the_next_is_heard() {
        let event_buffer = EventBuffer::new("a".to_owned());
        event_buffer.push([happening("granted")]);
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

        event_buffer.push([happening("revoked")]);
        assert_eq!(
            event_buffer.event_after(1).unwrap().unwrap().1.event,
            "revoked"
        );
    }

    #[test]
    fn an_id_of_an_earlier_start_says_that_something_is_missing() {
        let event_buffer = EventBuffer::new("b".to_owned());
        for last_id in ["a.1", "b.7", "", "b.x"] {
            let gone = event_buffer
                .event_after(event_buffer.resume_position(Some(last_id)))
                .err();
            assert_eq!(
                gone,
                Some(MissedEvents {
                    resume_after: 0,
                    count: None
                }),
                "{last_id}"
            );
        }
    }
}
