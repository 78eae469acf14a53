//! The queue at a company's counter: the customers who have scanned, and are not served yet.
//!
//! A customer has at most one scan in it, which stays until she is served or leaves. Scans are
//! numbered, so that no change of the clock reorders them.

use serde::{Deserialize, Serialize};

use super::feed::{self, Activity, ActivityKind};
use crate::{
    model::{codec::Coded, id::RelationshipId, time::Timestamp},
    peer::subject,
    step::{
        command::{EventKind, WatchEvent},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// How many scans one step looks at when it marks all as served. Each costs two writes.
const SERVED_PER_STEP: usize = 400;

/// The number of a scan: of a customer's, or of the newest.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
struct ScanNumber(u64);

impl Coded for ScanNumber {}

/// The served scans of a home of format 8, whose queue was made from the recent activity.
#[derive(Default, Serialize, Deserialize)]
struct FormerMarks(Vec<(RelationshipId, Timestamp)>);

impl Coded for FormerMarks {}

fn newest_number_key() -> Key {
    Key::meta("queue")
}

/// Records that a customer has scanned or left, in the recent activity and in the queue. In a
/// person's home it does nothing.
pub(crate) fn record_visit(
    tx: &mut Tx<'_>,
    person: RelationshipId,
    kind: ActivityKind,
) -> StoreResult<()> {
    feed::record_activity(tx, person, kind, Vec::new())?;
    match feed::last_activity(tx, person)? {
        Some(activity) => apply(tx, &activity),
        None => Ok(()),
    }
}

/// Puts a customer at the end of the queue for a scan, or takes her off if she has left.
fn apply(tx: &mut Tx<'_>, activity: &Activity) -> StoreResult<()> {
    use ActivityKind::{Joined, Left, Returned};
    if !matches!(activity.kind, Joined | Returned | Left) {
        return Ok(());
    }

    let person = activity.person;
    if let Some(ScanNumber(earlier)) = tx.get(&Key::scan_of(person))? {
        remove(tx, &Key::scan(earlier), person);
    }
    if activity.kind != Left {
        let ScanNumber(newest) = tx.get(&newest_number_key())?.unwrap_or_default();
        let number = ScanNumber(newest + 1);
        tx.put(&newest_number_key(), &number);
        tx.put(&Key::scan_of(person), &number);
        tx.put(&Key::scan(number.0), activity);
    }
    Ok(())
}

fn remove(tx: &mut Tx<'_>, scan: &Key, person: RelationshipId) {
    tx.delete(scan);
    tx.delete(&Key::scan_of(person));
}

/// Fills the queue of an upgraded company from its recent activity, unless it has one.
pub(crate) fn fill_if_missing(tx: &mut Tx<'_>) -> StoreResult<()> {
    if subject::is_company(tx)? && !tx.has(&newest_number_key())? {
        fill_from_activity(tx)?;
    }
    Ok(())
}

fn fill_from_activity(tx: &mut Tx<'_>) -> StoreResult<()> {
    tx.put(&newest_number_key(), &ScanNumber::default());

    let marks_key = Key::meta("counter.served");
    let FormerMarks(served) = tx.get(&marks_key)?.unwrap_or_default();
    tx.delete(&marks_key);

    let mut recent = tx.scan_values::<Activity>(&Key::table(Table::Activity))?;
    recent.reverse();
    recent.sort_by_key(|activity| activity.at);
    for activity in &recent {
        apply(tx, activity)?;
    }
    for (key, scan) in tx.scan_all::<Activity>(&Key::scans())? {
        if served.contains(&(scan.person, scan.at)) {
            remove(tx, &key, scan.person);
        }
    }
    Ok(())
}

/// Lists the scans that wait, newest first.
#[derive(Debug)]
pub struct ListScans {
    /// The most scans to list.
    pub limit: usize,
}

impl Task for ListScans {
    type Output = Vec<Activity>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<Activity>> {
        let scans = tx.scan(&Key::scans(), None, self.limit)?;
        Ok(scans.into_iter().map(|(_, scan)| scan).collect())
    }
}

/// Takes scans off the queue. Its output is the task that continues it, if more scans are left to
/// look at.
#[derive(Debug)]
pub struct Serve {
    person: Option<RelationshipId>,
    until: Timestamp,
    after: Option<Key>,
}

impl Serve {
    /// Serves the scans that arrived by the time `until`, of one customer or of all.
    #[must_use]
    pub const fn new(person: Option<RelationshipId>, until: Timestamp) -> Self {
        Self {
            person,
            until,
            after: None,
        }
    }
}

impl Task for Serve {
    type Output = Option<Self>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<Self>> {
        let scans: Vec<(Key, Activity)> = match self.person {
            None => tx.scan(&Key::scans(), self.after.as_ref(), SERVED_PER_STEP)?,
            Some(person) => match tx.get(&Key::scan_of(person))? {
                Some(ScanNumber(number)) => tx.scan_all(&Key::scan(number))?,
                None => Vec::new(),
            },
        };

        let mut served = scans
            .iter()
            .filter(|(_, scan)| scan.at <= self.until)
            .peekable();
        if served.peek().is_some() {
            tx.notify_watchers(WatchEvent::new(EventKind::Served, tx.wall()));
        }
        for (key, scan) in served {
            remove(tx, key, scan.person);
        }
        Ok(scans.get(SERVED_PER_STEP - 1).map(|(last, _)| Self {
            after: Some(last.clone()),
            ..self
        }))
    }
}

#[cfg(test)]
mod tests {
    use ActivityKind::{Joined, Left, Lent, Returned};

    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side, step::command::PeerState};

    #[test]
    fn a_customer_who_has_disconnected_does_not_wait() {
        with_scans(&[(1, Joined, 10), (2, Joined, 20), (1, Left, 30)], |tx| {
            assert_eq!(waiting(tx), [customer(2)]);
        });
    }

    #[test]
    fn a_served_customer_waits_again_once_she_scans_again() {
        with_scans(&[(1, Joined, 10), (1, Lent, 11), (2, Joined, 20)], |tx| {
            serve(tx, Some(customer(1)), 20);
            assert_eq!(waiting(tx), [customer(2)]);

            apply(tx, &did(1, Returned, 30)).unwrap();
            assert_eq!(waiting(tx), [customer(1), customer(2)]);
        });
    }

    #[test]
    fn marking_all_leaves_a_scan_that_the_clerk_has_not_seen() {
        with_scans(&[(1, Joined, 10), (2, Joined, 20), (3, Joined, 30)], |tx| {
            serve(tx, None, 20);
            assert_eq!(waiting(tx), [customer(3)]);
        });
    }

    #[test]
    fn a_flood_drops_nobody_and_can_be_served_at_once() {
        let flood = Vec::from_iter((1..=1_000).map(|number| (number, Joined, number.into())));
        with_scans(&flood, |tx| {
            assert_eq!(waiting(tx).len(), 1_000);
            assert_eq!(waiting(tx).last(), Some(&customer(1)));

            serve(tx, None, 1_000);
            assert!(!tx.has_any(&Key::table(Table::Queue)).unwrap());
        });
    }

    #[test]
    fn an_upgrade_keeps_who_waited_and_who_was_served() {
        with_scans(&[], |tx| {
            let recent = [(1, Joined), (2, Joined), (3, Joined), (3, Left), (2, Lent)];
            for (at_ms, (number, kind)) in (1..).zip(recent) {
                tx.put(&Key::activity(at_ms), &did(number, kind, at_ms));
            }
            let served = FormerMarks(vec![(customer(1), Timestamp::from_millis(1))]);
            tx.put(&Key::meta("counter.served"), &served);

            fill_from_activity(tx).unwrap();
            assert_eq!(waiting(tx), [customer(2)]);
        });
    }

    fn with_scans(scans: &[(u16, ActivityKind, u64)], check: impl FnOnce(&mut Tx<'_>)) {
        let (mut ours, _) = Ours::with(Side::Inviter, &[], PeerState::Paired);
        ours.sees(|tx| {
            for &(number, kind, at_ms) in scans {
                apply(tx, &did(number, kind, at_ms)).unwrap();
            }
            check(tx);
        });
    }

    fn serve(tx: &mut Tx<'_>, person: Option<RelationshipId>, until_ms: u64) {
        let mut next = Some(Serve::new(person, Timestamp::from_millis(until_ms)));
        while let Some(task) = next {
            next = task.run(tx).unwrap();
        }
    }

    fn waiting(tx: &mut Tx<'_>) -> Vec<RelationshipId> {
        let scans = ListScans { limit: usize::MAX }.run(tx).unwrap();
        scans.iter().map(|scan| scan.person).collect()
    }

    fn customer(number: u16) -> RelationshipId {
        RelationshipId::from_bytes(u128::from(number).to_le_bytes())
    }

    fn did(number: u16, kind: ActivityKind, at_ms: u64) -> Activity {
        Activity {
            person: customer(number),
            kind,
            selectors: Vec::new(),
            at: Timestamp::from_millis(at_ms),
            waited_since: None,
        }
    }
}
