//! A company's feed, which says who changed and never what.
//!
//! Each customer has one row. It moves to the end in the step that changes their loans, values,
//! requests or state, so the feed never grows beyond the customers and never expires. A reader
//! keeps a [`Cursor`], fetches the people after it, and makes its copy equal. [`super::systems`]
//! holds back the confirmation of a purge until that has happened.

pub mod positions;

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId, path::Selector, refusal::Refusal, time::Timestamp},
    peer::{
        about,
        chosen::{Chosen, normalised},
        incarnation,
        relationship::Relationship,
    },
    step::{
        command::PeerState,
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Most people on one page of the feed.
pub const PAGE_MAX: usize = 1_000;
/// How many things that customers did are remembered: more than a screen shows.
const ACTIVITY_KEPT: u64 = 200;

/// A place in the feed. Its text is opaque.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cursor {
    /// Drawn anew at each restore, after which positions mean something else.
    era: u32,
    pub(crate) position: u64,
}

impl fmt::Display for Cursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:08x}{:016x}", self.era, self.position)
    }
}

impl FromStr for Cursor {
    type Err = Refusal;

    fn from_str(text: &str) -> Result<Self, Refusal> {
        let number = u128::from_str_radix(text, 16).map_err(|_| Refusal::BadCursor {})?;
        let cursor = Self {
            era: (number >> 64) as u32,
            position: number as u64,
        };
        if cursor.to_string() == text {
            Ok(cursor)
        } else {
            Err(Refusal::BadCursor {})
        }
    }
}

/// The end of the feed.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Head {
    pub(crate) last: Cursor,
    /// The number of the newest [`Activity`].
    activity: u64,
}

impl Coded for Head {}

impl Head {
    pub(crate) fn find(tx: &Tx<'_>) -> StoreResult<Option<Self>> {
        tx.get(&Key::meta("feed"))
    }

    /// The head of a company's feed. A person's home refuses.
    pub(crate) fn of(tx: &Tx<'_>) -> StepResult<Self> {
        about::require_company(tx)?;
        Ok(Self::find(tx)?.unwrap_or_default())
    }

    pub(crate) fn save(self, tx: &mut Tx<'_>) {
        tx.put(&Key::meta("feed"), &self);
    }

    /// Makes all cursors that were handed out so far old ones.
    pub(crate) fn begin_era(mut self, tx: &mut Tx<'_>) {
        self.last.era = tx.rng.next_u32();
        self.save(tx);
    }

    /// Whether this feed can have handed out the cursor.
    pub(crate) fn knows(&self, cursor: Cursor) -> bool {
        cursor.era == self.last.era && cursor.position <= self.last.position
    }

    pub(crate) fn at(&self, position: u64) -> Cursor {
        Cursor {
            position,
            ..self.last
        }
    }
}

/// Where a customer stands in the feed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Listed {
    pub(crate) position: u64,
    pub(crate) at: Timestamp,
    /// A head of the customer from this time on renews a lease by enough to move the row.
    pub(crate) renewed_from: Option<Timestamp>,
}

impl Coded for Listed {}

/// Moves a customer to the end of the feed. In a person's home it does nothing.
pub(crate) fn moved(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
    if about::is_companys(tx)? {
        list(tx, person)
    } else {
        Ok(())
    }
}

/// Puts a customer at the end of the feed.
pub fn list(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
    let mut head = Head::find(tx)?.unwrap_or_default();
    if let Some(before) = tx.get::<Listed>(&Key::listed(person))? {
        tx.delete(&Key::feed(before.position, person));
    }

    head.last.position += 1;
    tx.put_raw(&Key::feed(head.last.position, person), Vec::new());
    tx.put(
        &Key::listed(person),
        &Listed {
            position: head.last.position,
            at: tx.wall(),
            renewed_from: None,
        },
    );
    head.save(tx);
    Ok(())
}

/// The people after a position, each with their own.
pub(crate) fn after(
    tx: &Tx<'_>,
    position: u64,
    limit: usize,
) -> StoreResult<Vec<(u64, RelationshipId)>> {
    let rows = tx.scan_raw(
        &Key::table(Table::Feed),
        Some(&last_key_at(position)),
        limit,
    )?;
    Ok(rows
        .iter()
        .map(|(key, _)| (key.number(1), RelationshipId::from_bytes(key.last_id())))
        .collect())
}

/// How many people are after a position. It stops at `limit`.
pub(crate) fn count_after(tx: &Tx<'_>, position: u64, limit: usize) -> StoreResult<usize> {
    tx.count_after(&Key::table(Table::Feed), &last_key_at(position), limit)
}

fn last_key_at(position: u64) -> Key {
    Key::feed(position, RelationshipId::from_bytes([u8::MAX; 16]))
}

/// Reads a page of the feed. Without a cursor, or with an old one, it begins at the start.
#[derive(Debug)]
pub struct ReadFeed {
    pub after: Option<Cursor>,
    /// At most [`PAGE_MAX`].
    pub limit: usize,
}

/// A page of the feed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeedPage {
    /// Each person with their customer number.
    pub people: Vec<(RelationshipId, Option<String>)>,
    /// Where to go on.
    pub cursor: Cursor,
    /// Whether the cursor was old. People who joined after a restored backup are then listed no
    /// more, so a reader must drop everybody whom it does not meet again.
    pub is_restarted: bool,
}

impl Task for ReadFeed {
    type Output = FeedPage;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<FeedPage> {
        let head = Head::of(tx)?;
        let known = self.after.filter(|cursor| head.knows(*cursor));
        let mut cursor = known.unwrap_or(head.at(0));
        let mut people = Vec::new();
        let page = after(tx, cursor.position, self.limit.min(PAGE_MAX))?;
        tx.prefetch([Table::Chosen], page.iter().map(|(_, person)| *person))?;
        for (position, person) in page {
            cursor.position = position;
            people.push((person, Chosen::of(tx, person)?.number()));
        }

        Ok(FeedPage {
            people,
            cursor,
            is_restarted: self.after != known,
        })
    }
}

/// Like [`ReadFeed`], but reads no row of the people, so that its page can be long.
#[derive(Debug)]
pub struct ListMoved {
    pub after: Cursor,
    pub limit: usize,
}

impl Task for ListMoved {
    type Output = (Vec<RelationshipId>, Cursor);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let head = Head::of(tx)?;
        let from = if head.knows(self.after) {
            self.after.position
        } else {
            0
        };
        let page = after(tx, from, self.limit)?;
        let cursor = head.at(page.last().map_or(from, |(position, _)| *position));
        Ok((page.into_iter().map(|(_, person)| person).collect(), cursor))
    }
}

/// Finds the customer that has this whole id, also one who left.
///
/// # Errors
/// [`Refusal::NoPerson`].
#[derive(Debug)]
pub struct FindPerson(pub String);

impl Task for FindPerson {
    type Output = RelationshipId;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<RelationshipId> {
        match RelationshipId::whole(&self.0) {
            Some(person) if tx.has(&Key::listed(person))? => Ok(person),
            _ => Err(Refusal::NoPerson {
                id: self.0.chars().take(64).collect(),
            }
            .into()),
        }
    }
}

/// Lists the people of the feed in the order of their ids, each with their customer number, their
/// state, and whether a restore has paused their values.
#[derive(Debug)]
pub struct ListPeople {
    /// Only those who have this number.
    pub customer: Option<String>,
    pub after: Option<RelationshipId>,
    pub limit: usize,
}

impl Task for ListPeople {
    type Output = Vec<(RelationshipId, Option<String>, PeerState, bool)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let wanted = self.customer.as_deref().map(normalised);
        let ids = match &wanted {
            Some(number) => Chosen::holders(tx, number)?,
            None => {
                // Each customer's last deed stands behind their row.
                let after = self.after.map(Key::last_deed);
                let most = self.limit.saturating_mul(2);
                let rows = tx.scan_raw(&Key::table(Table::Listed), after.as_ref(), most)?;
                let mut ids = Vec::from_iter(
                    rows.iter()
                        .map(|(key, _)| RelationshipId::from_bytes(key.sixteen(0))),
                );
                ids.dedup();
                ids
            }
        };
        let ids = ids.into_iter().filter(|id| Some(*id) > self.after);
        let mut people = Vec::new();
        tx.prefetch(
            [Table::Chosen, Table::Relationships],
            ids.clone().take(self.limit),
        )?;

        for id in ids {
            if people.len() == self.limit {
                break;
            }
            let number = Chosen::of(tx, id)?.number();
            if wanted.is_none() || wanted == number && tx.has(&Key::listed(id))? {
                people.push(match Relationship::find(tx, id)? {
                    Some(peer) => (id, number, peer.state, incarnation::is_paused(tx, &peer)?),
                    None => (id, number, PeerState::Closed, false),
                });
            }
        }
        Ok(people)
    }
}

/// What a customer did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ActivityKind {
    Joined,
    Lent,
    Changed,
    /// The customer removed a value that was lent.
    Removed,
    TookBack,
    /// The relationship was closed, by either side.
    Left,
}

/// One thing that a customer did, without any value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Activity {
    pub person: RelationshipId,
    pub deed: ActivityKind,
    pub selectors: Vec<Selector>,
    /// When it arrived, by our clock.
    pub at: Timestamp,
}

impl Coded for Activity {}

/// Notes what a customer did, and moves them to the end of the feed. In a person's home it does
/// nothing.
pub(crate) fn did(
    tx: &mut Tx<'_>,
    person: RelationshipId,
    deed: ActivityKind,
    selectors: Vec<Selector>,
) -> StoreResult<()> {
    /// Enough to say what a deed was about.
    const SELECTORS_KEPT: usize = 16;
    /// A customer has one line for each deed among this many, and so can't crowd out the others.
    const LOOKED_THROUGH: usize = 8;
    if !about::is_companys(tx)? {
        return Ok(());
    }

    list(tx, person)?;
    let mut activity = Activity {
        person,
        deed,
        selectors,
        at: tx.wall(),
    };
    let newest = tx.scan::<Activity>(&Key::table(Table::Activity), None, LOOKED_THROUGH)?;
    let mut head = Head::find(tx)?.unwrap_or_default();
    let last = |deed| {
        newest
            .iter()
            .find(|(_, one)| (one.person, one.deed) == (person, deed))
    };

    // What was lent and then taken back must not be told as lent now, nor the other way round.
    let undone = match deed {
        ActivityKind::Lent => last(ActivityKind::TookBack),
        ActivityKind::TookBack => last(ActivityKind::Lent),
        _ => None,
    };
    let same = last(deed).cloned();
    let undone_at = undone.map(|(_, one)| one.at);
    let key = match same {
        Some((key, earlier)) => {
            if earlier.at.day() == activity.at.day() && undone_at <= Some(earlier.at) {
                let others = earlier
                    .selectors
                    .into_iter()
                    .filter(|one| !activity.selectors.contains(one));
                activity.selectors = others.chain(activity.selectors.clone()).collect();
            }
            key
        }
        None => {
            head.activity += 1;
            head.save(tx);
            if let Some(oldest) = head.activity.checked_sub(ACTIVITY_KEPT) {
                tx.delete(&Key::activity(oldest));
            }
            Key::activity(head.activity)
        }
    };
    activity.selectors.truncate(SELECTORS_KEPT);
    tx.put(&key, &activity);
    tx.put(&Key::last_deed(person), &activity);
    Ok(())
}

/// What a customer did last. `None` if that was before the company had a feed.
pub fn last_deed(tx: &Tx<'_>, person: RelationshipId) -> StoreResult<Option<Activity>> {
    tx.get(&Key::last_deed(person))
}

/// Lists what a company's customers did last, newest first: at most 200 things.
#[derive(Debug)]
pub struct RecentActivity;

impl Task for RecentActivity {
    type Output = Vec<Activity>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<Activity>> {
        let mut all = tx.rows::<Activity>(&Key::table(Table::Activity))?;
        all.sort_by_key(|activity| std::cmp::Reverse(activity.at));
        Ok(all)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cursor_has_one_spelling() {
        let cursor = Cursor {
            era: 0xab,
            position: 7,
        };
        assert_eq!(cursor.to_string().parse(), Ok(cursor));

        for text in [
            "",
            "7",
            "+00000ab0000000000000007",
            "000000AB0000000000000007",
            "1000000ab0000000000000007",
        ] {
            assert_eq!(text.parse::<Cursor>(), Err(Refusal::BadCursor {}), "{text}");
        }
    }
}
