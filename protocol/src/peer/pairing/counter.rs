//! The company's side of a counter code: it gives each scanner an invitation, at a limited rate.
//!
//! Such an invitation lives in memory for half a minute and works only over the connection that
//! fetched it. So fetching writes nothing, and does not count among the company's own invitations.

use std::{collections::BTreeMap, time::Duration};

use allod_crypto::{BundleSecrets, Invitation, Role};
use serde::{Deserialize, Serialize};

use super::{
    Pairings, STEP_DEADLINE,
    code::CodeRow,
    invitation_index,
    state::{Handshake, Pairing},
    token_bucket::{Rate, TokenBucket},
};
use crate::{
    model::{
        codec::Coded,
        id::{Link, Origin},
        limit::Limit,
        limits::MAILBOXES_A_DAY,
    },
    peer::unreviewed::Unreviewed,
    step::{
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{Note, StepResult, Tx},
    },
    wire::{counter::FetchRequest, pair::PairAnswer},
};

/// What one network address may fetch: a queue on the shop's own network, and then about a hundred
/// a day.
const FETCHES_PER_ORIGIN: Rate = Rate {
    burst: 30,
    every: Duration::from_secs(900),
};
/// What all may fetch together. One address can use up only a small part of it.
const DIRECT_FETCHES: Rate = Rate {
    burst: 200,
    every: Duration::from_secs(10),
};

/// What all who call through relays may fetch together. It only bounds our work, since fetching
/// costs a stranger nothing. The relay limits each address, which only it can see.
const FETCHES_THROUGH_RELAYS: Rate = Rate {
    burst: 600,
    every: Duration::from_millis(250),
};
/// The handshakes that they may finish. Each costs a new mailbox, and this stays below the 500 a
/// day that a relay allows.
const HANDSHAKES_THROUGH_RELAYS: Rate = Rate {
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

    /// The rate limit of the counter's handshakes through relays, which follows our allowance
    /// there. A relay can claim any number, so that has a bound.
    fn handshake_rate(tx: &Tx<'_>) -> StoreResult<Rate> {
        let stored: Self = tx.get(&Self::key())?.unwrap_or_default();
        Ok(stored.rate())
    }

    fn rate(&self) -> Rate {
        let factor = u32::try_from(self.0 / MAILBOXES_A_DAY)
            .unwrap_or(u32::MAX)
            .clamp(1, ALLOWANCE_FACTOR_MAX);
        Rate {
            burst: HANDSHAKES_THROUGH_RELAYS.burst * factor,
            every: HANDSHAKES_THROUGH_RELAYS.every / factor,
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
pub(super) struct CounterLimiter {
    /// Where each incoming link came from.
    pub(super) origins: BTreeMap<Link, Origin>,
    /// Callers whose origin is unknown share one bucket. Only a fetch that the overall limit admits
    /// adds an entry.
    per_origin: BTreeMap<Option<Origin>, TokenBucket>,
    fetches_through_relays: TokenBucket,
    handshakes_through_relays: TokenBucket,
    direct_fetches: TokenBucket,
    /// The disk is nearly full, so no stranger is admitted.
    pub(super) is_closed: bool,
}

impl CounterLimiter {
    /// Counts a scanner's request for an invitation over this link, and returns whether the rate
    /// limits allow it.
    fn admit_fetch(&mut self, tx: &Tx<'_>, link: Link) -> StoreResult<bool> {
        if self.is_closed {
            return Ok(false);
        }

        let running = tx.now.running;
        if link.is_through_relay() {
            let may_finish = self
                .handshakes_through_relays
                .has_token(MailboxesADay::handshake_rate(tx)?, running);
            return Ok(may_finish
                && self
                    .fetches_through_relays
                    .try_take(FETCHES_THROUGH_RELAYS, running));
        }

        // This is a copy, so that a refused fetch costs its origin nothing.
        let origin = self.origins.get(&link).copied();
        let mut bucket = self.per_origin.get(&origin).copied().unwrap_or_default();
        if !bucket.try_take(FETCHES_PER_ORIGIN, running)
            || !self.direct_fetches.try_take(DIRECT_FETCHES, running)
        {
            return Ok(false);
        }

        // A full bucket is the same as none.
        self.per_origin.retain(|_, other| other.full_at > running);
        self.per_origin.insert(origin, bucket);
        Ok(true)
    }

    /// Counts a look, and returns whether the rate limit allows it. One through a relay counts
    /// like a fetch, since its answer is a post. A direct one costs only a first message.
    pub(super) fn admit_look(&mut self, tx: &Tx<'_>, link: Link) -> bool {
        !link.is_through_relay()
            || self
                .fetches_through_relays
                .try_take(FETCHES_THROUGH_RELAYS, tx.now.running)
    }

    /// Counts a handshake by a counter code that is about to become a relationship, and returns
    /// whether the rate limit allows it. Only those through a relay are limited here, since each
    /// costs a new mailbox.
    pub(super) fn admit_handshake(&mut self, tx: &Tx<'_>, link: Link) -> StoreResult<bool> {
        if !link.is_through_relay() {
            return Ok(true);
        }
        let rate = MailboxesADay::handshake_rate(tx)?;
        Ok(self
            .handshakes_through_relays
            .try_take(rate, tx.now.running))
    }
}

impl Pairings {
    /// Notes from where a link was opened.
    pub(crate) fn record_origin(&mut self, link: Link, origin: Origin) {
        self.counter.origins.insert(link, origin);
    }

    /// Closes the counter while the disk is nearly full.
    pub(crate) fn set_disk_low(&mut self, is_low: bool) {
        self.counter.is_closed = is_low;
    }

    /// Answers a scanner of a counter code who requests an invitation. It issues one that lives
    /// only in memory, or says that the code is unknown or withdrawn, or that the counter is busy.
    /// `None` refuses the request without an answer.
    pub(super) fn on_fetch(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        fetch: &FetchRequest<'_>,
    ) -> StoreResult<Option<PairAnswer>> {
        if !self.admit_first_message(link, tx.now.running) {
            return Ok(None);
        }
        let Some(row) = CodeRow::find_by_name(tx, &fetch.code)? else {
            return Ok(Some(PairAnswer::NoSuchCode));
        };
        if row.is_withdrawn {
            return Ok(Some(fetch.answer_withdrawn(&row.signing_key())));
        }
        if Unreviewed::load_or_default(tx)?.contains(row.id) {
            return Ok(Some(PairAnswer::Busy));
        }
        if !self.counter.admit_fetch(tx, link)? {
            tx.note(Note::LimitReached(Limit::Counter, None));
            return Ok(Some(PairAnswer::Busy));
        }

        let secrets = Box::new(BundleSecrets::generate(tx.rng));
        let expires_s = tx.wall().after(STEP_DEADLINE).as_millis() / 1_000;
        let invitation = Invitation::new(secrets.bundle().hash(), Vec::new(), expires_s, tx.rng);
        let invitation = Box::new(invitation.expect("only an address can be refused"));
        let Some(answer) = fetch.issue(&row.signing_key(), &invitation, tx.rng) else {
            return Ok(None);
        };

        let id = invitation_index::id_for(tx, &invitation.name())?;
        let pairing = Pairing {
            handshake: Handshake::InviterIssued {
                secrets,
                invitation,
            },
            link: Some(link),
            code: Some(fetch.code),
            ask: row.ask,
            ..Pairing::new(Role::Inviter, tx.now.running + STEP_DEADLINE)
        };
        self.pairings.insert(id, pairing);
        Ok(Some(answer))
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
