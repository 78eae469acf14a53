//! Idempotency for the calls of a company's programs: remembers for a day which calls have changed
//! something, so that none does so twice.
//!
//! A call's row is written in the same step as its change, so a crash cannot separate the two. Its
//! answer is added in a later step. A row holds no part of the request, and the gateway removes
//! personal data from the answer.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId, time::Timestamp},
    sharing::feed::{Cursor, Head, Listed},
    step::{
        store::StoreResult,
        table::{Key, Table},
        task::{Rider, Task},
        tx::{StepResult, Tx},
    },
};

/// How long a call is remembered.
const KEPT_FOR: Duration = Duration::from_secs(86_400);
/// The storage quota for one key's calls on one shard. It holds half a million calls, and no key
/// can use up another's.
const KEY_MAX_BYTES: u64 = 256 << 20;
/// The size of a call without its answer, including its key in the expiry index.
const ROW_BYTES: u64 = 256;
/// Calls that one step forgets. Each takes up to three writes.
const SWEPT_AT_ONCE: usize = 256;

/// One call that its program may repeat.
#[derive(Clone, Copy, Debug)]
pub struct Claim {
    /// The id of the API key.
    pub key: [u8; 16],
    /// A digest of the name that the program gave the call.
    pub id: [u8; 16],
    /// A digest of what it asks.
    pub request: [u8; 32],
}

#[derive(Serialize, Deserialize)]
struct Row {
    key: [u8; 16],
    request: [u8; 32],
    until: Timestamp,
    feed: Cursor,
    answer: Option<String>,
}

impl Coded for Row {}

/// The bytes that the calls of one key take.
#[derive(Default, Serialize, Deserialize)]
struct Taken(u64);

impl Coded for Taken {}

impl Taken {
    fn change(tx: &mut Tx<'_>, key: [u8; 16], change: impl FnOnce(u64) -> u64) -> StoreResult<()> {
        let row_key = Key::calls_taken(key);
        match change(tx.get::<Self>(&row_key)?.unwrap_or_default().0) {
            0 => tx.delete(&row_key),
            bytes => tx.put(&row_key, &Self(bytes)),
        }
        Ok(())
    }
}

impl Row {
    fn size_bytes(&self) -> u64 {
        ROW_BYTES + self.answer.as_ref().map_or(0, |answer| answer.len() as u64)
    }

    fn remove(self, tx: &mut Tx<'_>, id: [u8; 16]) -> StoreResult<()> {
        tx.delete(&Key::call(id));
        tx.delete(&Key::call_end(self.until, id));
        Taken::change(tx, self.key, |bytes| {
            bytes.saturating_sub(self.size_bytes())
        })
    }
}

impl Claim {
    /// Loads the call's row, or writes a new one if it is missing or has expired.
    fn stored(&self, tx: &mut Tx<'_>) -> StepResult<Row> {
        match tx.get::<Row>(&Key::call(self.id))? {
            Some(row) if tx.wall() < row.until => return Ok(row),
            Some(old) => old.remove(tx, self.id)?,
            None => {}
        }

        let until = tx.wall().after(KEPT_FOR);
        let feed = Head::find(tx)?.unwrap_or_default().last;
        let row = Row {
            key: self.key,
            request: self.request,
            until,
            feed,
            answer: None,
        };
        tx.put(&Key::call(self.id), &row);
        tx.put_raw(&Key::call_end(until, self.id), Vec::new());
        Taken::change(tx, self.key, |bytes| bytes + ROW_BYTES)?;
        Ok(row)
    }
}

impl Rider for Claim {
    fn write(&self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.stored(tx).map(drop)
    }
}

/// What is known of a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Found {
    /// It has changed nothing so far.
    New,
    /// It is new, but its key has used up its quota.
    Full,
    /// Another request had this name.
    Other,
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
pub struct Find(pub Claim);

impl Task for Find {
    type Output = Found;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Found> {
        let Self(claim) = self;
        if let Some(row) = tx.get::<Row>(&Key::call(claim.id))?
            && tx.wall() < row.until
        {
            if row.request != claim.request {
                return Ok(Found::Other);
            }
            return Ok(Found::Done {
                feed: row.feed,
                answer: row.answer,
            });
        }

        let Taken(used_bytes) = tx.get(&Key::calls_taken(claim.key))?.unwrap_or_default();
        if used_bytes >= KEY_MAX_BYTES {
            Ok(Found::Full)
        } else {
            Ok(Found::New)
        }
    }
}

/// Stores a call's answer, unless it has one. Its output is the answer that counts.
#[derive(Debug)]
pub struct KeepAnswer(pub Claim, pub String);

impl Task for KeepAnswer {
    type Output = String;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<String> {
        let Self(claim, answer) = self;
        let mut row = claim.stored(tx)?;
        if let Some(first) = row.answer {
            return Ok(first);
        }

        Taken::change(tx, claim.key, |bytes| bytes + answer.len() as u64)?;
        row.answer = Some(answer.clone());
        tx.put(&Key::call(claim.id), &row);
        Ok(answer)
    }
}

/// Whether the feed has listed a customer since it ended at this cursor.
#[derive(Debug)]
pub struct HasChanged(pub RelationshipId, pub Cursor);

impl Task for HasChanged {
    type Output = bool;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        let Self(person, cursor) = self;
        let listed = tx.get::<Listed>(&Key::listed(person))?;
        Ok(!Head::of(tx)?.knows(cursor)
            || listed.is_none_or(|listed| listed.position > cursor.position))
    }
}

/// Removes some calls whose day is over. Its output says whether there may be more.
#[derive(Debug)]
pub struct Sweep;

impl Task for Sweep {
    type Output = bool;
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        let mut ends = tx.scan_raw(&Key::table(Table::CallEnds), None, SWEPT_AT_ONCE)?;
        ends.retain(|(end, _)| end.deadline_at() <= tx.wall());
        tx.prefetch([Table::Calls], ends.iter().map(|(end, _)| end.last_id()))?;
        for (end, _) in &ends {
            tx.delete(end);
            if let Some(row) = tx.get::<Row>(&Key::call(end.last_id()))? {
                row.remove(tx, end.last_id())?;
            }
        }
        Ok(ends.len() == SWEPT_AT_ONCE)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side, step::command::PeerState};

    fn claim(key: u8, id: u8) -> Claim {
        Claim {
            key: [key; 16],
            id: [id; 16],
            request: [0; 32],
        }
    }

    fn find(tx: &mut Tx<'_>, claim: Claim) -> Found {
        Find(claim).run(tx).unwrap()
    }

    #[test]
    fn a_call_keeps_its_first_answer_for_a_day_and_then_leaves_no_row() {
        Ours::with(Side::Inviter, &[], PeerState::Paired)
            .0
            .sees(|tx| {
                let one = claim(1, 1);
                let feed = Head::find(tx).unwrap().unwrap_or_default().last;
                one.write(tx).unwrap();
                assert_eq!(find(tx, one), Found::Done { feed, answer: None });
                assert_eq!(
                    find(
                        tx,
                        Claim {
                            request: [1; 32],
                            ..one
                        }
                    ),
                    Found::Other
                );
                assert_eq!(
                    ["a", "b"].map(|answer| KeepAnswer(one, answer.into()).run(tx).unwrap()),
                    ["a", "a"]
                );
                claim(1, 2).write(tx).unwrap();

                // The name is used again before the sweep comes.
                tx.now.wall = tx.wall().after(KEPT_FOR);
                assert_eq!(find(tx, one), Found::New);
                one.write(tx).unwrap();
                Sweep.run(tx).unwrap();
                assert_eq!(find(tx, one), Found::Done { feed, answer: None });
                tx.now.wall = tx.wall().after(KEPT_FOR);
                Sweep.run(tx).unwrap();
                assert_eq!(
                    [Table::Calls, Table::CallEnds].map(|table| tx.has_any(&table.into()).unwrap()),
                    [false; 2]
                );
            });
    }

    #[test]
    fn a_key_without_room_forgets_no_call_and_stops_no_other_key() {
        Ours::with(Side::Inviter, &[], PeerState::Paired)
            .0
            .sees(|tx| {
                Taken::change(tx, [1; 16], |_| KEY_MAX_BYTES - ROW_BYTES).unwrap();
                assert_eq!(find(tx, claim(1, 1)), Found::New);
                claim(1, 1).write(tx).unwrap();
                assert!(matches!(find(tx, claim(1, 1)), Found::Done { .. }));
                assert_eq!(
                    [find(tx, claim(1, 2)), find(tx, claim(2, 3))],
                    [Found::Full, Found::New]
                );
            });
    }
}
