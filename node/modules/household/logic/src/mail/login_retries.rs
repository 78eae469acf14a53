//! Decides when a login is tried again that a server refused without saying why.
//!
//! A mail account is saved only after a login, so its password has worked, and the server may only be
//! busy. But providers lock an account after many wrong passwords, so the tries are few and hours
//! apart. They are counted in memory, and a restart begins the count again.

use std::{collections::HashMap, sync::Mutex, time::Duration};

use allod_api::MailAccountState;
use allod_mail::{Error, LoginRefusal};
use allod_platform::locked;
use allod_protocol::model::time::Timestamp;

use crate::mail_accounts::state_for_error;

/// The pause after each refusal in a row. After one more, the password counts as rejected.
const PAUSES: [Duration; 4] = [
    Duration::from_hours(1),
    Duration::from_hours(2),
    Duration::from_hours(4),
    Duration::from_hours(8),
];

/// The unclear refusals since each mail account was last read, by the revision of its settings.
#[derive(Default)]
pub struct LoginRetries(Mutex<HashMap<u64, Refusals>>);

impl LoginRetries {
    /// Notes that a reading ended with this error, and returns the mail account's state.
    pub fn record_failure(&self, revision: u64, error: &Error, now: Timestamp) -> MailAccountState {
        if !matches!(error, Error::LoginRefused(LoginRefusal::Unclear, _)) {
            return state_for_error(error);
        }

        let mut all = locked(&self.0);
        let refusals = all.entry(revision).or_default();
        // The person may ask for a check during a pause, which uses up no try.
        if !refusals.is_pausing(now) {
            refusals.count += 1;
            refusals.last_at = now;
        }

        if refusals.count > PAUSES.len() {
            MailAccountState::LoginRefused
        } else {
            MailAccountState::Unreachable
        }
    }

    pub fn record_success(&self, revision: u64) {
        locked(&self.0).remove(&revision);
    }

    /// Whether it is too early for the next try.
    pub fn is_pausing(&self, revision: u64, now: Timestamp) -> bool {
        locked(&self.0)
            .get(&revision)
            .is_some_and(|refusals| refusals.is_pausing(now))
    }
}

#[derive(Default)]
struct Refusals {
    count: usize,
    last_at: Timestamp,
}

impl Refusals {
    fn is_pausing(&self, now: Timestamp) -> bool {
        let pause = self
            .count
            .checked_sub(1)
            .and_then(|index| PAUSES.get(index));
        pause.is_some_and(|pause| (self.last_at..self.last_at.after(*pause)).contains(&now))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unclear_refusal_is_tried_again_four_times_and_hours_apart() {
        let retries = LoginRetries::default();
        let mut tries = Vec::new();
        for hour in 0..48 {
            if retries.is_pausing(1, at(hour)) {
                continue;
            }

            tries.push(hour);
            let state = retries.record_failure(1, &refused(LoginRefusal::Unclear), at(hour));
            if state.waits_for_password() {
                break;
            }
        }
        assert_eq!(tries, [0, 1, 3, 7, 15]);
    }

    #[test]
    fn checks_during_a_pause_use_up_no_try_and_a_success_or_new_settings_end_it() {
        let retries = LoginRetries::default();
        for _ in 0..10 {
            let state = retries.record_failure(1, &refused(LoginRefusal::Unclear), at(0));
            assert_eq!(state, MailAccountState::Unreachable);
        }
        assert!(retries.is_pausing(1, at(0)));
        assert!(!retries.is_pausing(1, at(1)));
        assert!(!retries.is_pausing(2, at(0)));

        retries.record_success(1);
        assert!(!retries.is_pausing(1, at(0)));
    }

    #[test]
    fn a_wrong_password_stops_at_once_and_a_busy_server_never_does() {
        let retries = LoginRetries::default();
        let state = retries.record_failure(1, &refused(LoginRefusal::Credentials), at(0));
        assert_eq!(state, MailAccountState::LoginRefused);

        for hour in 0..48 {
            let state = retries.record_failure(2, &refused(LoginRefusal::Busy), at(hour));
            assert_eq!(state, MailAccountState::Unreachable);
            assert!(!retries.is_pausing(2, at(hour)));
        }
    }

    fn refused(refusal: LoginRefusal) -> Error {
        Error::LoginRefused(refusal, String::new())
    }

    fn at(hour: u64) -> Timestamp {
        Timestamp::from_millis(hour * 3_600_000)
    }
}
