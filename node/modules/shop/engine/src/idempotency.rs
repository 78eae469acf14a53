//! Idempotency for the calls of a company's programs: remembers for a day which calls have changed
//! something, so that none does so twice.
//!
//! A call's row is written in the same step as its change, so a crash cannot separate the two. Its
//! answer is added in a later step. A row holds no part of the request, and the gateway removes
//! personal data from the answer.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use allod_protocol::{
    back_office::feed::{Cursor, FeedEntry, FeedHead},
    model::{codec::Coded, id::RelationshipId, time::Timestamp},
    step::{
        store::StoreResult,
        table::{Key, Table},
        task::{Rider, Task},
        tx::{StepResult, Tx},
    },
};

/// How long a call is remembered.
const RETENTION: Duration = Duration::from_secs(86_400);
/// The storage quota for one key's calls. It holds half a million calls, and no key can use up
/// another's.
const KEY_MAX_BYTES: u64 = 256 << 20;
/// The size of a call without its answer, including its key in the expiry index.
const ROW_BYTES: u64 = 256;
/// Calls that one step forgets. Each takes up to three writes.
const SWEPT_AT_ONCE: usize = 256;

/// One call that its program may repeat.
#[derive(Clone, Copy, Debug)]
pub struct IdempotentCall {
    /// The id of the API key.
    pub key: [u8; 16],
    /// A digest of the name that the program gave the call.
    pub id: [u8; 16],
    /// A digest of what it asks.
    pub request: [u8; 32],
}

/// The stored row of a call. It is written with the call's change, and removed after [`RETENTION`].
#[derive(Serialize, Deserialize)]
struct CallRow {
    key: [u8; 16],
    request: [u8; 32],
    until: Timestamp,
    feed: Cursor,
    answer: Option<String>,
}

impl Coded for CallRow {}

/// The bytes that the calls of one key take.
#[derive(Default, Serialize, Deserialize)]
struct UsedBytes(u64);

impl Coded for UsedBytes {}

impl UsedBytes {
    /// Applies `change` to the number of bytes that an API key's stored calls take. At 0 the row is
    /// deleted.
    fn update(tx: &mut Tx<'_>, key: [u8; 16], change: impl FnOnce(u64) -> u64) -> StoreResult<()> {
        let row_key = Key::calls_size(key);
        match change(tx.get::<Self>(&row_key)?.unwrap_or_default().0) {
            0 => tx.delete(&row_key),
            bytes => tx.put(&row_key, &Self(bytes)),
        }
        Ok(())
    }
}

impl CallRow {
    fn size_bytes(&self) -> u64 {
        ROW_BYTES + self.answer.as_ref().map_or(0, |answer| answer.len() as u64)
    }

    /// Deletes the call's row and its entry in the expiry index, and returns its bytes to the API
    /// key's quota.
    fn remove(self, tx: &mut Tx<'_>, id: [u8; 16]) -> StoreResult<()> {
        tx.delete(&Key::call(id));
        tx.delete(&Key::call_end(self.until, id));
        UsedBytes::update(tx, self.key, |bytes| {
            bytes.saturating_sub(self.size_bytes())
        })
    }
}

impl IdempotentCall {
    /// Loads the call's row, or writes a new one if it is missing or has expired.
    fn load_or_insert(&self, tx: &mut Tx<'_>) -> StepResult<CallRow> {
        match tx.get::<CallRow>(&Key::call(self.id))? {
            Some(row) if tx.wall() < row.until => return Ok(row),
            Some(old) => old.remove(tx, self.id)?,
            None => {}
        }

        let until = tx.wall().after(RETENTION);
        let feed = FeedHead::find(tx)?.unwrap_or_default().last;
        let row = CallRow {
            key: self.key,
            request: self.request,
            until,
            feed,
            answer: None,
        };
        tx.put(&Key::call(self.id), &row);
        tx.put_raw(&Key::call_end(until, self.id), Vec::new());
        UsedBytes::update(tx, self.key, |bytes| bytes + ROW_BYTES)?;
        Ok(row)
    }
}

impl Rider for IdempotentCall {
    /// Records the call in the same step as the change that it makes.
    fn write(&self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.load_or_insert(tx).map(drop)
    }
}

/// What is known of a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CallStatus {
    /// It has changed nothing so far.
    New,
    /// It is new, but its key has used up its quota.
    QuotaExceeded,
    /// Another request had this name.
    Conflict,
    /// It was carried out when the feed ended at `feed`. The answer is absent if a crash or a
    /// failure came before it.
    Done {
        /// The end of the feed at that time.
        feed: Cursor,
        /// The stored answer.
        answer: Option<String>,
    },
}

/// Looks a call up, and writes nothing.
#[derive(Debug)]
pub struct FindCall(pub IdempotentCall);

impl Task for FindCall {
    type Output = CallStatus;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<CallStatus> {
        let Self(claim) = self;
        if let Some(row) = tx.get::<CallRow>(&Key::call(claim.id))?
            && tx.wall() < row.until
        {
            if row.request != claim.request {
                return Ok(CallStatus::Conflict);
            }
            return Ok(CallStatus::Done {
                feed: row.feed,
                answer: row.answer,
            });
        }

        let UsedBytes(used_bytes) = tx.get(&Key::calls_size(claim.key))?.unwrap_or_default();
        if used_bytes >= KEY_MAX_BYTES {
            Ok(CallStatus::QuotaExceeded)
        } else {
            Ok(CallStatus::New)
        }
    }
}

/// Stores a call's answer, unless it already has one. Its output is the stored answer, so the first
/// one wins.
#[derive(Debug)]
pub struct StoreAnswer(pub IdempotentCall, pub String);

impl Task for StoreAnswer {
    type Output = String;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<String> {
        let Self(claim, answer) = self;
        let mut row = claim.load_or_insert(tx)?;
        if let Some(first) = row.answer {
            return Ok(first);
        }

        UsedBytes::update(tx, claim.key, |bytes| bytes + answer.len() as u64)?;
        row.answer = Some(answer.clone());
        tx.put(&Key::call(claim.id), &row);
        Ok(answer)
    }
}

/// Whether a customer may have changed since the feed ended at this cursor. It is also true if the
/// cursor is invalid or the feed does not list the customer.
#[derive(Debug)]
pub struct HasChanged(pub RelationshipId, pub Cursor);

impl Task for HasChanged {
    type Output = bool;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        let Self(person, cursor) = self;
        let listed = tx.get::<FeedEntry>(&Key::feed_position_of(person))?;
        Ok(!FeedHead::load_for_company(tx)?.has_issued(cursor)
            || listed.is_none_or(|listed| listed.position > cursor.position))
    }
}

/// Removes one page of the calls that are older than a day. Its output says whether there may be
/// more.
#[derive(Debug)]
pub struct RemoveExpiredCalls;

impl Task for RemoveExpiredCalls {
    type Output = bool;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        let mut ends = tx.scan_raw(&Key::table(Table::CallEnds), None, SWEPT_AT_ONCE)?;
        ends.retain(|(end, _)| end.deadline_at() <= tx.wall());
        tx.prefetch([Table::Calls], ends.iter().map(|(end, _)| end.last_id()))?;
        for (end, _) in &ends {
            tx.delete(end);
            if let Some(row) = tx.get::<CallRow>(&Key::call(end.last_id()))? {
                row.remove(tx, end.last_id())?;
            }
        }
        Ok(ends.len() == SWEPT_AT_ONCE)
    }
}

#[cfg(test)]
mod tests {
    use allod_engine_fixtures::Ours;
    use allod_protocol::step::command::NodeKind;

    use super::*;

    fn claim(key: u8, id: u8) -> IdempotentCall {
        IdempotentCall {
            key: [key; 16],
            id: [id; 16],
            request: [0; 32],
        }
    }

    fn find(tx: &mut Tx<'_>, claim: IdempotentCall) -> CallStatus {
        FindCall(claim).run(tx).unwrap()
    }

    #[test]
    fn a_call_keeps_its_first_answer_for_a_day_and_then_leaves_no_row() {
        Ours::new(NodeKind::Company, &[]).sees(|tx| {
            let one = claim(1, 1);
            let feed = FeedHead::find(tx).unwrap().unwrap_or_default().last;
            one.write(tx).unwrap();
            assert_eq!(find(tx, one), CallStatus::Done { feed, answer: None });
            assert_eq!(
                find(
                    tx,
                    IdempotentCall {
                        request: [1; 32],
                        ..one
                    }
                ),
                CallStatus::Conflict
            );
            assert_eq!(
                ["a", "b"].map(|answer| StoreAnswer(one, answer.into()).run(tx).unwrap()),
                ["a", "a"]
            );
            claim(1, 2).write(tx).unwrap();

            // The name is used again before the sweep comes.
            tx.now.wall = tx.wall().after(RETENTION);
            assert_eq!(find(tx, one), CallStatus::New);
            one.write(tx).unwrap();
            RemoveExpiredCalls.run(tx).unwrap();
            assert_eq!(find(tx, one), CallStatus::Done { feed, answer: None });
            tx.now.wall = tx.wall().after(RETENTION);
            RemoveExpiredCalls.run(tx).unwrap();
            assert_eq!(
                [Table::Calls, Table::CallEnds].map(|table| tx.has_any(&table.into()).unwrap()),
                [false; 2]
            );
        });
    }

    #[test]
    fn a_key_without_room_forgets_no_call_and_stops_no_other_key() {
        Ours::new(NodeKind::Company, &[]).sees(|tx| {
            UsedBytes::update(tx, [1; 16], |_| KEY_MAX_BYTES - ROW_BYTES).unwrap();
            assert_eq!(find(tx, claim(1, 1)), CallStatus::New);
            claim(1, 1).write(tx).unwrap();
            assert!(matches!(find(tx, claim(1, 1)), CallStatus::Done { .. }));
            assert_eq!(
                [find(tx, claim(1, 2)), find(tx, claim(2, 3))],
                [CallStatus::QuotaExceeded, CallStatus::New]
            );
        });
    }
}
