//! A buffer of recent events, and the watchers that follow it.
//!
//! The last [`RING_MAX`] events are retained, so a watcher can resume after the last id that it
//! received. If that id is from an earlier process or has left the buffer, the watcher gets the
//! event `missed` and then all retained events. Events never contain values.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex},
};

use allod_formats::time_text::known_time;
use allod_protocol::step::command::WatchEvent;
use serde::{Deserialize, Serialize};
use serde_json::json;
use tokio::sync::{OwnedSemaphorePermit, watch};

use super::limits::RING_MAX;
use crate::system::locked;

/// A ring buffer of recent events.
pub struct EventBuffer {
    /// A prefix that distinguishes this process's event ids from earlier ones.
    run: String,
    kept: Mutex<RecentEvents>,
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
fn json_of(event: &WatchEvent) -> serde_json::Value {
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
        at: known_time(at),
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
    /// Creates an empty buffer. `run` must differ at each start.
    #[must_use]
    pub fn new(run_id: String) -> Self {
        Self {
            run: run_id,
            kept: Mutex::default(),
            newest: watch::Sender::new(0),
            changes: Default::default(),
        }
    }

    /// Appends events, and wakes the watchers once.
    pub fn push(&self, events: impl IntoIterator<Item = WatchEvent>) {
        let mut recent = locked(&self.kept);
        for event in events {
            if recent.events.len() == RING_MAX {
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
        let mut recent = locked(&self.kept);
        recent.dropped += recent.events.len() as u64;
        recent.events.clear();
    }

    /// The number of the newest event, or 0 if there has been none.
    #[must_use]
    pub fn newest(&self) -> u64 {
        *self.newest.borrow()
    }

    /// Waits for the first event with this name after number `after`, and returns it with its
    /// number.
    pub async fn next_of(&self, event: &str, mut after: u64) -> (u64, Arc<WatchEvent>) {
        let mut newest = self.newest.subscribe();
        loop {
            newest.mark_unchanged();
            match self.next(after) {
                Ok(Some((number, found))) if found.event == event => return (number, found),
                Ok(Some((number, _))) => after = number,
                Err(missed) => after = missed.resume_after,
                // This can't fail, since the buffer owns the sender.
                Ok(None) => drop(newest.changed().await),
            }
        }
    }

    /// The number after which a watcher resumes, given the last id that it saw.
    fn after(&self, last_id: Option<&str>) -> u64 {
        let Some(id) = last_id else {
            return self.newest();
        };

        // An id from an earlier process leads to `missed`, and then to all retained events.
        id.split_once('.')
            .filter(|(run_id, _)| *run_id == self.run)
            .and_then(|(_, number)| number.parse().ok())
            .unwrap_or(u64::MAX)
    }

    /// The event after this number, with its own number. Fails if that event was evicted.
    fn next(&self, after: u64) -> Result<Option<(u64, Arc<WatchEvent>)>, Gone> {
        let recent = locked(&self.kept);
        if after < recent.dropped || after > recent.dropped + recent.events.len() as u64 {
            return Err(Gone {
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
struct Gone {
    resume_after: u64,
    /// How many were missed. It is unknown for an id from an earlier process.
    count: Option<u64>,
}

/// A subscriber that receives each event once and in order.
pub struct Watcher {
    event_buffer: Arc<EventBuffer>,
    newest: watch::Receiver<u64>,
    stopping: watch::Receiver<bool>,
    after: u64,
    _seat: OwnedSemaphorePermit,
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
            after: event_buffer.after(last_id),
            event_buffer,
            stopping,
            _seat: permit,
        }
    }

    /// Waits for the next event. Returns `None` once the node stops.
    pub async fn next(&mut self) -> Option<Watched> {
        loop {
            self.newest.mark_unchanged();
            match self.event_buffer.next(self.after) {
                Ok(Some((number, event))) => {
                    self.after = number;
                    let id = format!("{}.{number}", self.event_buffer.run);
                    return Some(Watched {
                        id: Some(id),
                        event: event.event,
                        data: json_of(&event).to_string(),
                    });
                }
                Ok(None) => {}
                Err(Gone {
                    resume_after,
                    count,
                }) => {
                    self.after = resume_after;
                    let data = json!({ "event": "missed", "count": count });
                    return Some(Watched {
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
pub struct Watched {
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
        let after = event_buffer.after(None);
        assert_eq!(event_buffer.next(after).unwrap().map(|told| told.0), None);

        event_buffer.push([happening("revoked")]);
        let (number, told) = event_buffer.next(after).unwrap().unwrap();
        assert_eq!((number, told.event), (2, "revoked"));
        assert_eq!(
            json_of(&told).to_string(),
            r#"{"event":"revoked","at":"1970-01-01T00:00:00.000Z","peer":"shop"}"#
        );
        assert!(event_buffer.next(number).unwrap().is_none());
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
            after: 0,
            _seat: seat,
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
        for _ in 0..RING_MAX + 10 {
            event_buffer.push([happening("used")]);
        }
        assert_eq!(
            event_buffer
                .next(event_buffer.after(Some("a.500")))
                .unwrap()
                .unwrap()
                .0,
            501
        );
        assert_eq!(
            event_buffer.next(event_buffer.after(Some("a.3"))).err(),
            Some(Gone {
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
                .next(event_buffer.after(Some(last_id)))
                .err()
                .unwrap();
            assert!(
                event_buffer.next(gone.resume_after).unwrap().is_none(),
                "{last_id}"
            );
        }

        event_buffer.push([happening("revoked")]);
        assert_eq!(event_buffer.next(1).unwrap().unwrap().1.event, "revoked");
    }

    #[test]
    fn an_id_of_an_earlier_start_says_that_something_is_missing() {
        let event_buffer = EventBuffer::new("b".to_owned());
        for last_id in ["a.1", "b.7", "", "b.x"] {
            let gone = event_buffer.next(event_buffer.after(Some(last_id))).err();
            assert_eq!(
                gone,
                Some(Gone {
                    resume_after: 0,
                    count: None
                }),
                "{last_id}"
            );
        }
    }
}
