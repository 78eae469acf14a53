//! The stored list of counter codes whose company did not respond, and which the person wants tried
//! again.
//!
//! Each try shows her IP address to whoever printed the code. So tries are bounded in time and in
//! number, and each is counted durably before it is made.

use std::time::Duration;

use allod_core::failure::Failure;
use allod_protocol::{
    model::{codec::Coded, id::RelationshipId, time::Timestamp},
    step::table::Key,
};
use serde::{Deserialize, Serialize};

use crate::server::{Api, rows::short_digest};

/// Three days cover a shop that is closed on Sunday and Monday.
const TRIED_FOR: Duration = Duration::from_secs(3 * 86_400);
/// The first pause. Each further one is twice as long, up to [`PAUSE_MAX`].
const PAUSE_FIRST: Duration = Duration::from_secs(15);
/// Her computer and the shop's may be on together for only an hour a day.
const PAUSE_MAX: Duration = Duration::from_secs(30 * 60);
/// Three days have room for 149 tries, so only a clock that is set back reaches this.
const TRIES_MAX: u32 = 150;
/// The most codes that are listed. One that has ended makes way for a new one.
pub const RETRIES_MAX: usize = 8;
/// How long an ending stays listed.
const LISTED_FOR: Duration = Duration::from_secs(7 * 86_400);

const ROW: &str = "retries";
/// The row of [`NotRestored`], which `allod_core::restore` deletes by this name.
const NOT_RESTORED_ROW: &str = "retries/not-restored";

/// All listed codes, oldest first.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Retries(pub Vec<Retry>);

impl Coded for Retries {}

/// One counter code, and how trying it has gone.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Retry {
    pub id: String,
    pub scanned: Timestamp,
    /// When it was scanned, last tried, or ended.
    changed: Timestamp,
    tries: u32,
    pub state: RetryStatus,
}

/// How trying a code has gone. Every state but `Trying` is final, and does not hold the code's
/// text.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum RetryStatus {
    Trying(AgreedCode),
    /// Our side has confirmed this relationship.
    Reached(RelationshipId),
    Unanswered,
    Withdrawn,
    Failed,
    Restored,
}

/// A code, with the relays that she agreed to for it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AgreedCode {
    pub text: String,
    pub relays: Vec<String>,
}

/// A marker row that is written with the list, and that a restore deletes. Its absence ends all
/// tries: a backup can't know whether the person stopped them, or has left the company since.
#[derive(Serialize, Deserialize)]
struct NotRestored;

impl Coded for NotRestored {}

impl Retries {
    /// Runs `change` on the stored list with the current time, saves the list if it changed, and
    /// returns the output of `change`, all in one durable step. Before that it ends the codes that
    /// have expired, or all codes if the home was restored.
    pub async fn update<T: Send + Sync + 'static>(
        api: &Api,
        change: impl FnOnce(&mut Self, Timestamp) -> T + Send + Sync + 'static,
    ) -> Result<T, Failure> {
        api.step(|tx| {
            let before: Self = tx.get(&Key::meta(ROW))?.unwrap_or_default();
            let mut retries = before.clone();
            let now = tx.wall();
            let was_restored = !retries.0.is_empty() && !tx.has(&Key::meta(NOT_RESTORED_ROW))?;
            if was_restored {
                for retry in &mut retries.0 {
                    retry.end(RetryStatus::Restored, now);
                }
            }

            retries.expire(now);
            let output = change(&mut retries, now);
            if retries != before {
                tx.put(&Key::meta(ROW), &retries);
                tx.put(&Key::meta(NOT_RESTORED_ROW), &NotRestored);
            }
            Ok(output)
        })
        .await
    }

    /// Adds a code that is then tried for [`TRIED_FOR`], or restarts that time if it is listed
    /// already. In a full list it replaces the oldest code that has ended. Returns `false` if all
    /// listed codes are still being tried.
    pub fn add(&mut self, code: AgreedCode, now: Timestamp) -> bool {
        let id = retry_id(&code.text);
        self.0.retain(|retry| retry.id != id);
        if self.0.len() >= RETRIES_MAX {
            let Some(ended) = self.0.iter().position(|retry| !retry.is_trying()) else {
                return false;
            };
            self.0.remove(ended);
        }

        self.0.push(Retry {
            id,
            scanned: now,
            changed: now,
            tries: 0,
            state: RetryStatus::Trying(code),
        });
        true
    }

    /// Returns the code to try now, and counts that try. Of the codes whose pause is over, it is
    /// the one that was tried longest ago. Returns `None` if no try is due.
    pub fn take_due(&mut self, now: Timestamp) -> Option<AgreedCode> {
        let retry = self
            .0
            .iter_mut()
            .filter(|retry| retry.is_due(now))
            .min_by_key(|retry| retry.changed)?;
        let RetryStatus::Trying(code) = &retry.state else {
            return None;
        };

        retry.changed = now;
        retry.tries += 1;
        Some(code.clone())
    }

    /// The code with this id, if it is still tried.
    pub fn find_active(&mut self, id: &str) -> Option<&mut Retry> {
        self.0
            .iter_mut()
            .find(|retry| retry.id == id && retry.is_trying())
    }

    /// Ends the codes that are out of time or of tries, and drops those that ended long ago.
    fn expire(&mut self, now: Timestamp) {
        for retry in &mut self.0 {
            if now >= retry.until() || retry.tries >= TRIES_MAX {
                retry.end(RetryStatus::Unanswered, now);
            }
        }

        self.0
            .retain(|retry| retry.is_trying() || now < retry.changed.after(LISTED_FOR));
    }
}

impl Retry {
    /// Stops trying this code, with `outcome` as its final state. A code that has ended already
    /// keeps its state.
    pub fn end(&mut self, outcome: RetryStatus, now: Timestamp) {
        if self.is_trying() {
            self.state = outcome;
            self.changed = now;
        }
    }

    pub const fn is_trying(&self) -> bool {
        matches!(self.state, RetryStatus::Trying(_))
    }

    /// No try begins after this time.
    pub fn until(&self) -> Timestamp {
        self.scanned.after(TRIED_FOR)
    }

    /// Whether this code is still being tried and the pause after its last try is over. The pause
    /// doubles with each try. A last try that lies in the future means that the clock was set back,
    /// which must not hold up the next.
    fn is_due(&self, now: Timestamp) -> bool {
        let pause = PAUSE_FIRST
            .saturating_mul(2_u32.saturating_pow(self.tries))
            .min(PAUSE_MAX);
        let is_pausing = (self.changed..self.changed.after(pause)).contains(&now);
        self.is_trying() && !is_pausing
    }
}

/// The id under which a code is listed.
pub fn retry_id(text: &str) -> String {
    format!("{:016x}", short_digest(text.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCANNED: Timestamp = Timestamp::from_millis(1_800_000_000_000);

    #[test]
    fn tries_slow_down_and_end_after_three_days() {
        let (tries, all) = tried_at((0..20_000_u32).map(|step| SCANNED.after(PAUSE_FIRST * step)));
        assert_eq!((tries, &all.0[0].state), (149, &RetryStatus::Unanswered));
        assert_eq!(all.0[0].changed, SCANNED.after(TRIED_FOR));
    }

    #[test]
    fn a_clock_that_keeps_going_back_does_not_make_the_tries_endless() {
        let (tries, all) = tried_at((0..1_000_u32).map(|step| SCANNED.before(PAUSE_FIRST * step)));
        assert_eq!(
            (tries, &all.0[0].state),
            (TRIES_MAX, &RetryStatus::Unanswered)
        );
    }

    #[test]
    fn only_a_code_that_has_ended_makes_way_for_another() {
        let mut all = Retries::default();
        assert!(
            (0..RETRIES_MAX)
                .chain([0])
                .all(|number| all.add(code(number), SCANNED))
        );
        assert!(!all.add(code(RETRIES_MAX), SCANNED));
        all.0[3].end(RetryStatus::Withdrawn, SCANNED);
        assert!(all.add(code(RETRIES_MAX), SCANNED) && all.0.iter().all(Retry::is_trying));
    }

    fn code(number: usize) -> AgreedCode {
        AgreedCode {
            text: number.to_string(),
            relays: Vec::new(),
        }
    }

    fn tried_at(times: impl Iterator<Item = Timestamp>) -> (u32, Retries) {
        let mut tries = 0;
        let mut all = Retries::default();
        all.add(code(0), SCANNED);
        for now in times {
            all.expire(now);
            tries += u32::from(all.take_due(now).is_some());
        }
        (tries, all)
    }
}
