//! The rates at which a company takes new customers by its counter codes.

use std::{collections::BTreeMap, time::Duration};

use serde::{Deserialize, Serialize};

use super::token_bucket::{Rate, TokenBucket};
use crate::{
    model::{
        codec::Coded,
        id::{Link, Origin},
        limits::MAILBOXES_A_DAY,
    },
    step::{
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The openings that one network address may bring over direct links: a queue on the shop's own
/// network, and then about a hundred a day.
const OPENINGS_PER_ORIGIN: Rate = Rate {
    burst: 30,
    every: Duration::from_secs(900),
};
/// Those that all may bring together. One address can use up only a small part of it.
const DIRECT_OPENINGS: Rate = Rate {
    burst: 200,
    every: Duration::from_secs(10),
};
/// Those that are taken from relays. Each costs a new mailbox, and this stays below the 500 a day
/// that a relay allows. The relay limits each address, which only it can see.
const OPENINGS_THROUGH_RELAYS: Rate = Rate {
    burst: 200,
    every: Duration::from_secs(300),
};
/// How far an allowance multiplies them. This is the factor for 100,000 customers, which is what a
/// shard is made for.
const ALLOWANCE_FACTOR_MAX: u32 = 200;

/// The fewest new mailboxes a day that any of our relays allows. Running it as a task stores that
/// number.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailboxesADay(pub u64);

impl Coded for MailboxesADay {}

impl MailboxesADay {
    fn key() -> Key {
        Key::meta("mailboxes-a-day")
    }

    /// The rate limit of openings through relays, which follows our allowance there. A relay can
    /// claim any number, so that has a bound.
    fn rate(&self) -> Rate {
        let factor = u32::try_from(self.0 / MAILBOXES_A_DAY)
            .unwrap_or(u32::MAX)
            .clamp(1, ALLOWANCE_FACTOR_MAX);
        Rate {
            burst: OPENINGS_THROUGH_RELAYS.burst * factor,
            every: OPENINGS_THROUGH_RELAYS.every / factor,
        }
    }
}

impl Task for MailboxesADay {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let stored = tx.get(&Self::key())?.unwrap_or(Self(MAILBOXES_A_DAY));
        if stored != self {
            tx.put(&Self::key(), &self);
        }
        Ok(())
    }
}

/// The rate limits of a company's counter.
#[derive(Default)]
pub(crate) struct CounterLimiter {
    /// Where each incoming link came from.
    pub(super) origins: BTreeMap<Link, Origin>,
    /// Callers whose origin is unknown share one bucket. Only an opening that the overall limit
    /// admits adds an entry.
    per_origin: BTreeMap<Option<Origin>, TokenBucket>,
    direct: TokenBucket,
    through_relays: TokenBucket,
}

impl CounterLimiter {
    /// Counts a new customer who has come over this direct link, and returns whether the rate
    /// limits allow her.
    pub(crate) fn admit_direct(&mut self, link: Link, running: Duration) -> bool {
        // This is a copy, so that a refused opening costs its origin nothing.
        let origin = self.origins.get(&link).copied();
        let mut bucket = self.per_origin.get(&origin).copied().unwrap_or_default();
        if !bucket.try_take(OPENINGS_PER_ORIGIN, running)
            || !self.direct.try_take(DIRECT_OPENINGS, running)
        {
            return false;
        }

        // A full bucket is the same as none.
        self.per_origin.retain(|_, other| other.full_at > running);
        self.per_origin.insert(origin, bucket);
        true
    }

    /// Counts a new customer whose opening lies at a relay. The inner `Err` is the time from which
    /// the rate limit allows her, on the monotonic clock.
    pub(crate) fn admit_through_relay(&mut self, tx: &Tx<'_>) -> StoreResult<Result<(), Duration>> {
        let stored: MailboxesADay = tx.get(&MailboxesADay::key())?.unwrap_or_default();
        let rate = stored.rate();
        if self.through_relays.try_take(rate, tx.now.running) {
            return Ok(Ok(()));
        }
        Ok(Err(self.through_relays.next_token_at(rate)))
    }
}

#[cfg(test)]
mod tests {
    use super::MailboxesADay;

    #[test]
    fn the_handshakes_follow_the_allowance_but_not_without_end() {
        let a_day = |mailboxes| 86_400_000 / MailboxesADay(mailboxes).rate().every.as_millis();
        assert_eq!(
            [0, 500, 2_000, 100_000, u64::MAX].map(a_day),
            [288, 288, 1_152, 57_600, 57_600]
        );
    }
}
