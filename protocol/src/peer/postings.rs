//! What we last left at a relay for a peer, and when the next relayed message is due
//! (`docs/protocol/reach.md` §27.4).

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId, time::Timestamp},
    step::{store::StoreResult, table::Key, tx::Tx},
    wire::header::Hash,
};

/// The first repetition of unacknowledged entries, in case a relay lost them. Each further wait is
/// twice as long.
const FIRST_REPEAT_WAIT: Duration = Duration::from_secs(600);
/// The longest wait, so that a laptop that runs once a day renews its leases each time.
const RENEWAL_WAIT_MAX: Duration = Duration::from_secs(12 * 3_600);
/// The shortest wait between two renewals. A lease below two minutes needs a session.
const RENEWAL_WAIT_MIN: Duration = Duration::from_secs(60);
/// The wait before entries that are not new are answered, so that two nodes that accept nothing of
/// each other fall nearly silent.
const REMINDER_WAIT: Duration = Duration::from_secs(3_600);

/// The state of the messages that one relationship exchanges through relays, in both directions.
/// The row is first written when it differs from the default, and is deleted when the relationship
/// is erased.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Postings {
    /// The digest of the last post that a relay stored.
    digest: Hash,
    /// When that post was written.
    pub(crate) stored_at: Timestamp,
    /// When the first post with this digest was written.
    changed_at: Timestamp,
    pub(crate) pending_reply: PendingReply,
    /// When uses were last reported without a session.
    pub(crate) reported_at: Timestamp,
    /// The time in the peer's newest relayed message. One that is not later is a replay.
    pub(crate) last_received_at: Timestamp,
    /// The sequence of our log that the peer's newest relayed message acknowledged, if that is less
    /// than it acknowledged before. Its home was then rolled back.
    pub(crate) went_back_to: Option<u64>,
    /// How far the last stored post carries our log.
    pub(crate) stored_through: u64,
}

impl Coded for Postings {}

/// What the peer's relayed messages call for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum PendingReply {
    #[default]
    Nothing,
    /// It sent entries again, so it may have missed our answer.
    Reminder,
    /// It sent new entries.
    Answer,
}

impl Postings {
    pub(crate) fn load_or_default(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Key::postings(id))?.unwrap_or_default())
    }

    /// Changes a relationship's row, and writes it only if that made a difference.
    pub(crate) fn update(
        tx: &mut Tx<'_>,
        id: RelationshipId,
        change: impl FnOnce(&mut Self),
    ) -> StoreResult<()> {
        let before = Self::load_or_default(tx, id)?;
        let mut row = before.clone();
        change(&mut row);
        if row != before {
            tx.put(&Key::postings(id), &row);
        }
        Ok(())
    }

    /// Records that a relay stored our post with this digest, which was written at `at` and
    /// carries our log up to the sequence `through`.
    pub(crate) fn mark_stored(&mut self, digest: Hash, at: Timestamp, through: u64) {
        if self.digest != digest {
            self.digest = digest;
            self.changed_at = at;
        }
        self.stored_at = at;
        self.stored_through = through;
    }

    /// Forgets that a relay has our last post.
    pub(crate) fn mark_not_stored(&mut self) {
        self.digest = Hash::default();
        self.stored_through = 0;
    }

    /// The time until our next post to the peer is due, or `None` if there is nothing to send. A
    /// post is due to carry entries, to renew leases, or to answer the peer. `digest` is that of
    /// the post if it would carry entries, and `lease` is the shortest that it would renew.
    pub(crate) fn time_until_due(
        &self,
        now: Timestamp,
        digest: Option<Hash>,
        lease: Option<Duration>,
    ) -> Option<Duration> {
        // New entries go out at once, and those that a relay has are repeated after a while.
        let entries = match digest {
            Some(digest) if digest == self.digest => {
                Some(repeat_wait(self.stored_at.since(self.changed_at)))
            }
            Some(_) => Some(Duration::ZERO),
            None => None,
        };
        let renewal = lease.map(|lease| (lease / 2).clamp(RENEWAL_WAIT_MIN, RENEWAL_WAIT_MAX));
        let answer = match self.pending_reply {
            PendingReply::Nothing => None,
            PendingReply::Reminder => Some(REMINDER_WAIT),
            PendingReply::Answer => Some(Duration::ZERO),
        };

        // A clock that was set back must not put the next post off.
        let age = if now < self.stored_at {
            Duration::MAX
        } else {
            now.since(self.stored_at)
        };
        let shortest_wait = [entries, renewal, answer].into_iter().flatten().min()?;
        Some(shortest_wait.saturating_sub(age))
    }
}

/// The wait until an unanswered post is repeated. `age` is how old its content was when it was last
/// stored, so the wait doubles with each repetition, within bounds.
pub(crate) fn repeat_wait(age: Duration) -> Duration {
    age.clamp(FIRST_REPEAT_WAIT, RENEWAL_WAIT_MAX)
}
