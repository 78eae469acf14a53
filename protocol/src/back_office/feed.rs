//! A company's feed, which says who changed and never what.
//!
//! Each customer has one row. It moves to the end in the step that changes their grants, values,
//! requests or state, so the feed never grows beyond the customers and never expires. A reader
//! keeps a [`Cursor`], fetches the people after it, and makes its copy equal. [`super::systems`]
//! holds back the confirmation of a purge until that has happened.

pub mod cursor_text;

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId, path::Selector, refusal::Refusal, time::Timestamp},
    peer::{
        chosen_labels::{ChosenLabels, normalise_label},
        incarnation,
        relationship::Relationship,
        subject,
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
/// How many activities of customers are retained: more than a screen shows.
const ACTIVITY_RETAINED: u64 = 200;

/// A position in the feed. Its text is opaque.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cursor {
    /// Drawn anew at each restore, after which positions mean something else.
    era: u32,
    /// It grows with each change.
    pub position: u64,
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
pub struct FeedHead {
    /// The position of the newest change.
    pub last: Cursor,
    /// The number of the newest [`Activity`].
    activity: u64,
}

impl Coded for FeedHead {}

impl FeedHead {
    /// Loads the head, if the feed has one yet.
    pub fn find(tx: &Tx<'_>) -> StoreResult<Option<Self>> {
        tx.get(&Key::meta("feed"))
    }

    /// Loads the head of a company's feed. Refuses in a person's home.
    pub fn load_for_company(tx: &Tx<'_>) -> StepResult<Self> {
        subject::require_company(tx)?;
        Ok(Self::find(tx)?.unwrap_or_default())
    }

    pub(crate) fn save(self, tx: &mut Tx<'_>) {
        tx.put(&Key::meta("feed"), &self);
    }

    /// Invalidates all cursors that the feed has issued so far, by giving it a new random era.
    pub(crate) fn begin_new_era(mut self, tx: &mut Tx<'_>) {
        self.last.era = tx.rng.next_u32();
        self.save(tx);
    }

    /// Returns the key for a new activity, and deletes the one that is now too old.
    fn allocate_activity_key(&mut self, tx: &mut Tx<'_>) -> Key {
        self.activity += 1;
        self.save(tx);
        if let Some(oldest) = self.activity.checked_sub(ACTIVITY_RETAINED) {
            tx.delete(&Key::activity(oldest));
        }
        Key::activity(self.activity)
    }

    /// Whether this feed can have issued the cursor: it is from the current era, and not beyond the
    /// feed's end.
    pub fn has_issued(&self, cursor: Cursor) -> bool {
        cursor.era == self.last.era && cursor.position <= self.last.position
    }

    /// Returns the cursor for a position in the feed's current era.
    pub fn cursor_at(&self, position: u64) -> Cursor {
        Cursor {
            position,
            ..self.last
        }
    }
}

/// A customer's position in the feed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FeedEntry {
    /// The position of their newest change.
    pub position: u64,
    pub(crate) at: Timestamp,
    /// If the customer signs a head at or after this time, it extends a lease by enough to move
    /// them to the end of the feed.
    pub(crate) renewed_from: Option<Timestamp>,
}

impl Coded for FeedEntry {}

/// The position of the feed's end, which grows whenever a customer or one of their loans changes.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn end_position(tx: &Tx<'_>) -> StoreResult<u64> {
    Ok(FeedHead::find(tx)?.unwrap_or_default().last.position)
}

/// The cursor after which only later changes follow.
///
/// # Errors
/// [`Refusal::OnlyCompanies`] in a person's home.
pub fn end_cursor(tx: &Tx<'_>) -> StepResult<Cursor> {
    Ok(FeedHead::load_for_company(tx)?.last)
}

/// Moves a customer to the end of the feed. In a person's home it does nothing.
pub(crate) fn mark_changed(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
    if subject::is_company(tx)? {
        move_to_end(tx, person)
    } else {
        Ok(())
    }
}

/// Puts a customer at the end of the feed.
pub fn move_to_end(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
    let mut head = FeedHead::find(tx)?.unwrap_or_default();
    if let Some(before) = tx.get::<FeedEntry>(&Key::feed_position_of(person))? {
        tx.delete(&Key::feed(before.position, person));
    }

    head.last.position += 1;
    tx.put_raw(&Key::feed(head.last.position, person), Vec::new());
    let listed = FeedEntry {
        position: head.last.position,
        at: tx.wall(),
        renewed_from: None,
    };
    tx.put(&Key::feed_position_of(person), &listed);
    head.save(tx);
    Ok(())
}

/// Loads up to `limit` customers who follow a position in the feed, each with their own position.
pub(crate) fn people_after(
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
        .map(|(key, _)| {
            (
                key.feed_position(),
                RelationshipId::from_bytes(key.last_id()),
            )
        })
        .collect())
}

/// Counts the customers who follow a position in the feed, up to `limit`.
pub(crate) fn count_after(tx: &Tx<'_>, position: u64, limit: usize) -> StoreResult<usize> {
    tx.count_after(&Key::table(Table::Feed), &last_key_at(position), limit)
}

/// Returns the highest key that a feed row at this position can have. A scan after it starts at the
/// next position.
fn last_key_at(position: u64) -> Key {
    Key::feed(position, RelationshipId::from_bytes([u8::MAX; 16]))
}

/// Reads a page of the feed. Without a cursor, or with an old one, it begins at the start.
#[derive(Debug)]
pub struct ReadFeed {
    /// The cursor that the previous page returned.
    pub after: Option<Cursor>,
    /// At most [`PAGE_MAX`].
    pub limit: usize,
}

/// A page of the feed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeedPage {
    /// Each person with their customer number.
    pub people: Vec<(RelationshipId, Option<String>)>,
    /// The cursor for the next page.
    pub cursor: Cursor,
    /// Whether the cursor was old. People who joined after a restored backup are then listed no
    /// more, so a reader must drop everybody whom it does not meet again.
    pub is_restarted: bool,
}

impl Task for ReadFeed {
    type Output = FeedPage;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<FeedPage> {
        let head = FeedHead::load_for_company(tx)?;
        let valid_cursor = self.after.filter(|cursor| head.has_issued(*cursor));
        let mut cursor = valid_cursor.unwrap_or(head.cursor_at(0));

        let mut people = Vec::new();
        let page = people_after(tx, cursor.position, self.limit.min(PAGE_MAX))?;
        tx.prefetch([Table::ChosenNames], page.iter().map(|(_, person)| *person))?;
        for (position, person) in page {
            cursor.position = position;
            people.push((
                person,
                ChosenLabels::load_or_default(tx, person)?.customer_or_account(),
            ));
        }

        Ok(FeedPage {
            people,
            cursor,
            is_restarted: self.after != valid_cursor,
        })
    }
}

/// Like [`ReadFeed`], but reads no row of the people, so that its page can be long.
#[derive(Debug)]
pub struct ListChanged {
    /// The cursor that the previous page returned.
    pub after: Cursor,
    /// The most people to list.
    pub limit: usize,
}

impl Task for ListChanged {
    type Output = (Vec<RelationshipId>, Cursor);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let head = FeedHead::load_for_company(tx)?;
        let from = if head.has_issued(self.after) {
            self.after.position
        } else {
            0
        };
        let page = people_after(tx, from, self.limit)?;
        let cursor = head.cursor_at(page.last().map_or(from, |(position, _)| *position));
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
        match RelationshipId::parse(&self.0) {
            Some(person) if tx.has(&Key::feed_position_of(person))? => Ok(person),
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
    /// The last id of the previous page.
    pub after: Option<RelationshipId>,
    /// The most people to list.
    pub limit: usize,
}

impl Task for ListPeople {
    type Output = Vec<(RelationshipId, Option<String>, PeerState, bool)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let number_filter = self.customer.as_deref().map(normalise_label);
        let ids = match &number_filter {
            Some(number) => ChosenLabels::peers_with_label(tx, number)?,
            None => listed_ids(tx, self.after, self.limit)?,
        };
        let ids = ids.into_iter().filter(|id| Some(*id) > self.after);
        let mut people = Vec::new();
        tx.prefetch(
            [Table::ChosenNames, Table::Relationships],
            ids.clone().take(self.limit),
        )?;

        for id in ids {
            if people.len() == self.limit {
                break;
            }
            let number = ChosenLabels::load_or_default(tx, id)?.customer_or_account();
            let is_match = number_filter.is_none()
                || (number_filter == number && tx.has(&Key::feed_position_of(id))?);
            if !is_match {
                continue;
            }

            people.push(match Relationship::find(tx, id)? {
                Some(peer) => (id, number, peer.state, incarnation::is_paused(tx, &peer)?),
                None => (id, number, PeerState::Closed, false),
            });
        }
        Ok(people)
    }
}

/// Loads the ids of the feed's customers that sort after `after`, in the order of their ids. It
/// returns at least `count` if there are that many.
pub fn listed_ids(
    tx: &Tx<'_>,
    after: Option<RelationshipId>,
    count: usize,
) -> StoreResult<Vec<RelationshipId>> {
    // A customer has up to two rows in this table: their position, and then their last activity.
    let after = after.map(Key::last_activity);
    let rows = tx.scan_raw(
        &Key::table(Table::FeedPositions),
        after.as_ref(),
        count.saturating_mul(2),
    )?;
    let mut ids: Vec<_> = rows.iter().map(|(key, _)| key.relationship_id()).collect();
    ids.dedup();
    Ok(ids)
}

/// What a customer did.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ActivityKind {
    /// The customer paired with the company.
    Joined,
    /// The customer made a grant.
    Lent,
    /// The customer changed a value that is lent.
    Changed,
    /// The customer removed a value that was lent.
    Removed,
    /// The customer revoked selectors.
    TookBack,
    /// The relationship was closed, by either side.
    Left,
    /// A customer who was connected already scanned a code or an invitation again.
    Returned,
}

/// One thing that a customer did, without any value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Activity {
    /// The customer.
    pub person: RelationshipId,
    /// What they did.
    pub kind: ActivityKind,
    /// The selectors concerned, at most 16.
    pub selectors: Vec<Selector>,
    /// When it arrived, by our clock.
    pub at: Timestamp,
    /// When the customer tapped, by their clock, if that was while the company was away.
    pub waited_since: Option<Timestamp>,
}

impl Coded for Activity {}

/// Records what a customer did in a company's recent activity, and moves them to the end of the
/// feed. In a person's home it does nothing.
///
/// If the customer has a recent line of the same kind, the new line replaces it. Selectors from the
/// same day are merged.
pub(crate) fn record_activity(
    tx: &mut Tx<'_>,
    person: RelationshipId,
    kind: ActivityKind,
    selectors: Vec<Selector>,
) -> StoreResult<()> {
    /// Enough to show what an activity was about.
    const SELECTORS_MAX: usize = 16;
    /// Among this many newest lines, a customer has only one of each kind, and so can't crowd out
    /// the others.
    const RECENT_LINES: usize = 8;

    if !subject::is_company(tx)? {
        return Ok(());
    }

    move_to_end(tx, person)?;
    let late = tx.late_check_ins.iter().rfind(|(late, _)| *late == person);
    let mut activity = Activity {
        person,
        kind,
        selectors,
        at: tx.wall(),
        waited_since: late.map(|(_, at)| *at),
    };
    let recent = tx.scan::<Activity>(&Key::table(Table::Activity), None, RECENT_LINES)?;
    let mut head = FeedHead::find(tx)?.unwrap_or_default();
    let find_recent = |kind| {
        recent
            .iter()
            .find(|(_, other)| other.person == person && other.kind == kind)
    };

    // Selectors that were lent and then revoked must not be shown as lent now, nor the other way
    // round.
    let opposite = match kind {
        ActivityKind::Lent => find_recent(ActivityKind::TookBack),
        ActivityKind::TookBack => find_recent(ActivityKind::Lent),
        _ => None,
    };
    let undone_at = opposite.map(|(_, opposite)| opposite.at);

    let key = match find_recent(kind).cloned() {
        Some((key, earlier)) => {
            if earlier.at.day() == activity.at.day() && undone_at <= Some(earlier.at) {
                let mut merged = earlier.selectors;
                merged.retain(|selector| !activity.selectors.contains(selector));
                merged.append(&mut activity.selectors);
                activity.selectors = merged;
            }
            key
        }
        None => head.allocate_activity_key(tx),
    };

    activity.selectors.truncate(SELECTORS_MAX);
    tx.put(&key, &activity);
    tx.put(&Key::last_activity(person), &activity);
    Ok(())
}

/// What a customer did last. `None` if that was before the company had a feed.
pub fn last_activity(tx: &Tx<'_>, person: RelationshipId) -> StoreResult<Option<Activity>> {
    tx.get(&Key::last_activity(person))
}

/// Lists the latest activities of a company's customers, newest first and at most 200.
#[derive(Debug)]
pub struct RecentActivity;

impl Task for RecentActivity {
    type Output = Vec<Activity>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<Activity>> {
        let mut all = tx.scan_values::<Activity>(&Key::table(Table::Activity))?;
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
