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

use crate::framework::locked;

/// Attempts that need no wait.
const FREE: u32 = 5;
/// The first wait. Each further attempt doubles it.
const WAIT_MIN: Duration = Duration::from_secs(30);
const WAIT_MAX: Duration = Duration::from_secs(15 * 60);
/// Pairs of an address and a name that are remembered.
const COUNTED_MAX: usize = 4_096;
/// Attempts of one address that may wait for their check, so that those of others come soon.
const AT_ONCE: usize = 4;

#[derive(Default)]
pub struct Guesses(Mutex<Counts>);

#[derive(Default)]
struct Counts {
    /// The number of attempts since the last right one, and the time of the last.
    attempts: HashMap<(IpAddr, String), (u32, Instant)>,
    /// Each attempt that is under way holds a clone.
    under_way: HashMap<IpAddr, Arc<()>>,
}

impl Guesses {
    /// Counts an attempt before it is checked, and returns what to hold meanwhile. `None` if it
    /// comes too early.
    pub fn attempt(&self, from: IpAddr, name: &str, now: Instant) -> Option<Arc<()>> {
        let Counts {
            attempts,
            under_way,
        } = &mut *locked(&self.0);
        under_way.retain(|_, held| Arc::strong_count(held) > 1);
        let held = Arc::clone(under_way.entry(from).or_default());
        let key = key(from, name);
        let (count, last) = attempts.get(&key).copied().unwrap_or((0, now));
        let wait = count
            .checked_sub(FREE)
            .map(|more| WAIT_MIN.saturating_mul(1 << more.min(16)).min(WAIT_MAX));
        if Arc::strong_count(&held) > AT_ONCE + 1 || wait.is_some_and(|wait| now < last + wait) {
            return None;
        }

        if count == 0 && attempts.len() >= COUNTED_MAX {
            // The one with the fewest attempts goes, so that trying other names frees no name.
            let fewest = attempts
                .iter()
                .min_by_key(|(_, counted)| **counted)
                .map(|(key, _)| key.clone());
            fewest.and_then(|fewest| attempts.remove(&fewest));
        }

        attempts.insert(key, (count.saturating_add(1), now));
        Some(held)
    }

    /// Forgets the attempts that ended with the right password.
    pub fn was_right(&self, from: IpAddr, name: &str) {
        locked(&self.0).attempts.remove(&key(from, name));
    }
}

fn key(from: IpAddr, name: &str) -> (IpAddr, String) {
    (from, name.trim().to_lowercase().chars().take(64).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_guesser_waits_ever_longer_and_keeps_nobody_else_out() {
        let guesses = Guesses::default();
        let now = Instant::now();
        let [stranger, tablet] = [[10, 0, 0, 9], [10, 0, 0, 2]].map(IpAddr::from);
        assert_eq!(
            (0..50)
                .filter(|_| guesses.attempt(stranger, "lea", now).is_some())
                .count(),
            FREE as usize
        );

        (0..=COUNTED_MAX)
            .for_each(|other| drop(guesses.attempt(stranger, &other.to_string(), now)));
        assert!(
            guesses.attempt(stranger, " LEA", now).is_none()
                && guesses.attempt(tablet, "lea", now).is_some()
        );

        let later = [1, 2, 3].map(|waits| {
            guesses
                .attempt(stranger, "lea", now + WAIT_MIN * waits)
                .is_some()
        });
        assert_eq!(later, [true, false, true]);

        let at_once = Vec::from_iter(
            (0..50).filter_map(|other| guesses.attempt(stranger, &format!("x{other}"), now)),
        );
        assert_eq!(at_once.len(), AT_ONCE);
    }
}
