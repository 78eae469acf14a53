//! Slows down whoever guesses passwords.
//!
//! Attempts are counted for each address and name, so a stranger can't lock an employee out from
//! another device.

use std::{
    collections::HashMap,
    net::IpAddr,
    sync::{Arc, Mutex},
    time::{Duration, Instant},
};

use allod_protocol::model::backoff::Backoff;

use allod_page::framework::locked;

/// Attempts that need no wait.
const ATTEMPTS_WITHOUT_WAIT: u32 = 5;
const WAIT: Backoff = Backoff::new(Duration::from_secs(30), Duration::from_mins(15));
/// The most pairs of an address and a name whose attempts are counted.
const TRACKED_MAX: usize = 4_096;
/// The most attempts of one address that may wait for their check, so that those of others are not
/// delayed for long.
const IN_FLIGHT_MAX: usize = 4;

/// Counts the attempts to sign in, and refuses those that come too fast.
#[derive(Default)]
pub struct LoginThrottle(Mutex<ThrottleState>);

#[derive(Default)]
struct ThrottleState {
    attempts: HashMap<(IpAddr, String), Attempts>,
    /// Each attempt in flight holds a clone, so the reference count tells how many there are.
    in_flight: HashMap<IpAddr, Arc<()>>,
}

/// The attempts for one address and name since the last successful one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Attempts {
    count: u32,
    last_at: Instant,
}

impl Attempts {
    /// Whether another attempt at `now` would come before the wait is over.
    fn must_wait(self, now: Instant) -> bool {
        let Some(doublings) = self.count.checked_sub(ATTEMPTS_WITHOUT_WAIT) else {
            return false;
        };
        now < self.last_at + WAIT.wait(doublings)
    }
}

impl LoginThrottle {
    /// Counts an attempt before it is checked, and returns a guard to hold during the check.
    /// Returns `None` if the attempt comes too early, or if its address has too many in flight.
    pub fn try_begin_attempt(&self, address: IpAddr, name: &str, now: Instant) -> Option<Arc<()>> {
        let mut state = locked(&self.0);
        state
            .in_flight
            .retain(|_, guard| Arc::strong_count(guard) > 1);
        let guard = Arc::clone(state.in_flight.entry(address).or_default());
        // The map holds one reference itself.
        let in_flight = Arc::strong_count(&guard) - 1;

        let key = attempt_key(address, name);
        let previous = state.attempts.get(&key).copied();
        if in_flight > IN_FLIGHT_MAX || previous.is_some_and(|attempts| attempts.must_wait(now)) {
            return None;
        }

        if previous.is_none() && state.attempts.len() >= TRACKED_MAX {
            state.evict_least_tried();
        }
        let count = previous.map_or(1, |attempts| attempts.count.saturating_add(1));
        state.attempts.insert(
            key,
            Attempts {
                count,
                last_at: now,
            },
        );
        Some(guard)
    }

    /// Forgets the attempts for this address and name, since the last had the right password.
    pub fn record_success(&self, address: IpAddr, name: &str) {
        locked(&self.0).attempts.remove(&attempt_key(address, name));
    }
}

impl ThrottleState {
    /// Removes the entry with the fewest attempts, so that trying many other names does not end the
    /// wait for one that is being guessed.
    fn evict_least_tried(&mut self) {
        let least_tried = self
            .attempts
            .iter()
            .min_by_key(|(_, attempts)| **attempts)
            .map(|(key, _)| key.clone());
        if let Some(key) = least_tried {
            self.attempts.remove(&key);
        }
    }
}

/// Normalises the name, so that changing its case or spacing gives no further attempts.
fn attempt_key(address: IpAddr, name: &str) -> (IpAddr, String) {
    let name = name.trim().to_lowercase().chars().take(64).collect();
    (address, name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_guesser_waits_ever_longer_and_keeps_nobody_else_out() {
        let guesses = LoginThrottle::default();
        let now = Instant::now();
        let [stranger, tablet] = [[10, 0, 0, 9], [10, 0, 0, 2]].map(IpAddr::from);

        let mut admitted = 0;
        for _ in 0..50 {
            if guesses.try_begin_attempt(stranger, "lea", now).is_some() {
                admitted += 1;
            }
        }
        assert_eq!(admitted, ATTEMPTS_WITHOUT_WAIT);

        (0..=TRACKED_MAX)
            .for_each(|other| drop(guesses.try_begin_attempt(stranger, &other.to_string(), now)));
        assert!(
            guesses.try_begin_attempt(stranger, " LEA", now).is_none()
                && guesses.try_begin_attempt(tablet, "lea", now).is_some()
        );

        let later = [1, 2, 3].map(|waits| {
            guesses
                .try_begin_attempt(stranger, "lea", now + WAIT.first * waits)
                .is_some()
        });
        assert_eq!(later, [true, false, true]);

        let at_once =
            Vec::from_iter((0..50).filter_map(|other| {
                guesses.try_begin_attempt(stranger, &format!("x{other}"), now)
            }));
        assert_eq!(at_once.len(), IN_FLIGHT_MAX);
    }
}
