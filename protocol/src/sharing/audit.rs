//! Records who read, downloaded, answered or changed what for a company. It is never sent to a
//! peer.
//!
//! A step only notes its deeds, and the engine passes them to [`Audit::keep`] at its end. An
//! employee's deeds are written in that step, as are all downloads and answers. The reads of
//! programs must cost no commit, so they collect in memory for as long as the counts of uses do.
//!
//! There is one row for each customer and actor, so nobody can push out another's lines. A full row
//! joins two old lines rather than dropping one. An index lists the lines by their time, for all
//! and for each name.

use std::{collections::BTreeMap, time::Duration};

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        audit::{Actor, ActorKind, Deed, Line, LineView},
        codec::Coded,
        id::RelationshipId,
        limits::{SHORT_TEXT_MAX_BYTES, USED_REPORT_EVERY},
        purpose::Purpose,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{about, relationship::Relationship},
    step::{
        command::{Listing, Page},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// How long a line is kept after its first deed.
const KEPT_FOR: Duration = Duration::from_secs(366 * 86_400);
/// Deeds of one sort within this time share a line.
const JOINED_WITHIN: Duration = Duration::from_secs(3_600);
/// Lines of one customer and actor. It is more than there are deeds, so a full row has two lines to
/// join.
const LINES_MAX: usize = 32;
/// Paths of one line, which is twice a name with an address.
const PATHS_MAX: usize = 12;
/// With this many rows in memory, they are written at once. Each takes three writes.
const WAITING_MAX: usize = 256;
/// Old lines that one write removes besides as many as it adds.
const SWEPT_AT_ONCE: usize = 64;
/// The customer of a line that concerns none.
pub(crate) const NOBODY: RelationshipId = RelationshipId::from_bytes([0; 16]);
/// The part of the index that has the lines of all names.
const EVERYBODY: [u8; 16] = [0; 16];

/// What one actor did about one customer, oldest first. No two lines begin at the same time.
#[derive(Debug, Default, Serialize, Deserialize)]
struct Row {
    actor: Actor,
    lines: Vec<Line>,
}

impl Coded for Row {}

impl Row {
    fn add(&mut self, mut new: Line) {
        let is_alike = |line: &&mut Line| {
            let is_recent = (line.from..line.from.after(JOINED_WITHIN)).contains(&new.from);
            // Each invoice is named, for as long as the row has room.
            let has_room = new.deed != Deed::Gave || line.paths.len() < PATHS_MAX;
            is_recent && has_room && line.deed == new.deed && line.purpose == new.purpose
        };
        match self.lines.iter_mut().rev().find(is_alike) {
            Some(_) if new.deed.is_of_a_screen() => return,
            Some(line) => return join(line, new),
            None => {}
        }

        while self.lines.iter().any(|line| line.from == new.from) {
            new.from = new.from.after(Duration::from_millis(1));
        }

        new.to = new.to.max(new.from);
        self.lines.push(new);
        if self.lines.len() > LINES_MAX {
            let first = |later: usize| {
                self.lines[..later]
                    .iter()
                    .position(|line| line.deed == self.lines[later].deed)
            };
            if let Some((first, later)) =
                (1..self.lines.len()).find_map(|later| Some((first(later)?, later)))
            {
                let later = self.lines.remove(later);
                join(&mut self.lines[first], later);
            }
        }
    }

    /// Changes the row of a customer and an actor, and brings the index in line with it.
    fn change(tx: &mut Tx<'_>, key: &Key, change: impl FnOnce(&mut Self)) -> StoreResult<()> {
        let mut row: Self = tx.get(key)?.unwrap_or_default();
        let before = row.lines.clone();
        change(&mut row);
        if row.lines == before {
            return Ok(());
        }

        let parts = [EVERYBODY, name_tag(tx, row.actor.listed_name())];
        let lacks = |lines: &[Line], line: &Line| lines.iter().all(|other| other.from != line.from);
        for part in parts {
            for line in before.iter().filter(|line| lacks(&row.lines, line)) {
                tx.delete(&Key::audit_order(part).and(&place(line.from, key)));
            }
            for line in row.lines.iter().filter(|line| lacks(&before, line)) {
                tx.put_raw(
                    &Key::audit_order(part).and(&place(line.from, key)),
                    Vec::new(),
                );
            }
        }

        if row.lines.is_empty() {
            tx.delete(key);
        } else {
            tx.put(key, &row);
        }
        Ok(())
    }
}

fn join(line: &mut Line, later: Line) {
    line.to = line.to.max(later.to);
    line.count = line.count.saturating_add(later.count);
    line.purpose
        .take_if(|purpose| later.purpose.as_ref() != Some(&*purpose));
    for path in later.paths {
        if line.paths.len() < PATHS_MAX && !line.paths.contains(&path) {
            line.paths.push(path);
        }
    }
}

fn name_tag(tx: &Tx<'_>, name: &str) -> [u8; 16] {
    tx.actor_tag(&name.to_lowercase())
}

/// A line's place in the index: its time, so that the newest is first, and then its row.
fn place(from: Timestamp, row: &Key) -> Vec<u8> {
    [&(!from.as_millis()).to_be_bytes(), &row.as_bytes()[1..]].concat()
}

fn row_at(index: &Key) -> Key {
    Key::audit_of(index.sixteen(24).into()).and(&index.last_id())
}

/// Notes a deed of whoever gave this step's command. It does nothing in other steps, or on a
/// person's node.
pub(crate) fn note<P: ToString>(
    tx: &mut Tx<'_>,
    person: RelationshipId,
    deed: Deed,
    purpose: Option<&Purpose>,
    paths: impl IntoIterator<Item = P>,
) {
    let Some(actor) = &tx.audit.actor else { return };
    if !deed.is_of_a_screen() || actor.kind == ActorKind::Login {
        let paths = paths
            .into_iter()
            .take(PATHS_MAX)
            .map(|path| path.to_string())
            .collect();
        let line = Line {
            deed,
            from: tx.wall(),
            to: tx.wall(),
            count: 1,
            purpose: purpose.cloned(),
            paths,
        };
        tx.audit.lines.push((person, line));
    }
}

/// The same for a deed that names no paths.
pub(crate) fn note_deed(tx: &mut Tx<'_>, person: RelationshipId, deed: Deed) {
    note::<String>(tx, person, deed, None, []);
}

/// Removes all lines about a customer.
pub(crate) fn erase(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
    tx.audit.erased.push(person);
    tx.keys(&Key::audit_of(person))?
        .iter()
        .try_for_each(|key| Row::change(tx, key, |row| row.lines.clear()))
}

/// The lines that wait in memory.
#[derive(Debug, Default)]
pub(crate) struct Audit {
    waiting: BTreeMap<(RelationshipId, [u8; 16]), Row>,
    since: Option<Duration>,
}

impl Audit {
    /// Takes what a step has noted. On a full disk all of it waits, so that the step itself needs
    /// no room.
    pub(crate) fn keep(&mut self, tx: &mut Tx<'_>, is_disk_full: bool) -> StoreResult<()> {
        let noted = std::mem::take(&mut tx.audit);
        for erased in noted.erased {
            self.waiting.retain(|(person, _), _| *person != erased);
        }
        let Some(actor) = noted.actor else {
            return Ok(());
        };
        if noted.lines.is_empty() {
            return Ok(());
        }

        let only_looked = noted
            .lines
            .iter()
            .all(|(_, line)| matches!(line.deed, Deed::Read | Deed::Searched));
        let is_urgent = actor.kind == ActorKind::Login || !only_looked;
        for (person, line) in noted.lines {
            let new = || Row {
                actor: actor.clone(),
                lines: Vec::new(),
            };
            self.waiting
                .entry((person, actor.id))
                .or_insert_with(new)
                .add(line);
        }

        self.since.get_or_insert(tx.now.running);
        if is_urgent && !is_disk_full || self.waiting.len() >= WAITING_MAX {
            self.write(tx)
        } else {
            Ok(())
        }
    }

    /// When the lines are to be written, on the monotonic clock.
    pub(crate) fn due_at(&self) -> Option<Duration> {
        self.since.map(|since| since + USED_REPORT_EVERY)
    }

    /// Moves the lines from memory to the store, and removes some that are too old.
    pub(crate) fn write(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if self.since.take().is_none() {
            return Ok(());
        }

        let waiting = std::mem::take(&mut self.waiting);
        let oldest = tx.wall().before(KEPT_FOR);
        let all = Key::audit_order(EVERYBODY);
        let most = SWEPT_AT_ONCE + waiting.len();
        let after = all.clone().and(&(!oldest.as_millis()).to_be_bytes());
        for (index, _) in tx.scan_raw(&all, Some(&after), most)? {
            Row::change(tx, &row_at(&index), |row| {
                row.lines.retain(|line| line.from > oldest)
            })?;
        }

        tx.prefetch([Table::Audit], waiting.keys().map(|(person, _)| *person))?;
        for ((person, actor), new) in waiting {
            Row::change(tx, &Key::audit_of(person).and(&actor), |row| {
                row.actor = new.actor;
                new.lines.into_iter().for_each(|line| row.add(line));
            })?;
        }
        Ok(())
    }
}

/// Lists the stored lines, newest first. `by` is the name of a login or a key, in any capitals.
pub(crate) fn list(
    tx: &Tx<'_>,
    customer: Option<&str>,
    by: Option<&str>,
    page: &Page,
) -> StepResult<Listing<LineView>> {
    about::require_company(tx)?;
    let after = page
        .after
        .as_deref()
        .map(bytes_of)
        .transpose()?
        .unwrap_or_default();
    let part = by.map_or(EVERYBODY, |name| name_tag(tx, name));
    let mut found = Vec::new();

    if let Some(customer) = customer {
        for (key, row) in
            tx.scan_all::<Row>(&Key::audit_of(Relationship::named(tx, customer)?.id))?
        {
            if by.is_none() || name_tag(tx, row.actor.listed_name()) == part {
                found.extend(
                    row.lines
                        .into_iter()
                        .map(|line| (key.clone(), row.actor.clone(), line)),
                );
            }
        }

        found.retain(|(key, _, line)| place(line.from, key) > after);
        found.sort_by_cached_key(|(key, _, line)| place(line.from, key));
    } else {
        let index = Key::audit_order(part);
        for (at, _) in tx.scan_raw(
            &index,
            Some(&index.clone().and(&after)),
            page.limit.saturating_add(1),
        )? {
            let key = row_at(&at);
            let from = Timestamp::from_millis(!at.number(16));
            let Row { actor, lines } = tx.get(&key)?.unwrap_or_default();
            found.extend(
                lines
                    .into_iter()
                    .find(|line| line.from == from)
                    .map(|line| (key, actor, line)),
            );
        }
    }

    found.retain(|(.., line)| line.from > tx.wall().before(KEPT_FOR));
    let mut views = Vec::new();
    for (key, actor, line) in found.into_iter().take(page.limit.saturating_add(1)) {
        let person = RelationshipId::from_bytes(key.sixteen(0));
        let name = Relationship::find(tx, person)?
            .map(|peer| peer.petname)
            .unwrap_or_default();
        let cursor = place(line.from, &key)
            .iter()
            .map(|byte| format!("{byte:02x}"))
            .collect();
        views.push(LineView {
            cursor,
            actor,
            customer: (person != NOBODY).then_some((person, name)),
            line,
        });
    }
    Ok(page.cut(views.into_iter(), |view| view.cursor.clone()))
}

/// The place in the index that a cursor stands for.
fn bytes_of(cursor: &str) -> Result<Vec<u8>, Refusal> {
    const BYTES: usize = 8 + 16 + 16;
    let byte = |at: usize| u8::from_str_radix(cursor.get(2 * at..2 * at + 2)?, 16).ok();
    (0..BYTES)
        .map(byte)
        .collect::<Option<_>>()
        .ok_or(Refusal::BadAuditCursor {})
}

/// Records that its caller makes an export or a backup.
#[derive(Debug)]
pub struct Exported;

impl Task for Exported {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        note_deed(tx, NOBODY, Deed::Exported);
        Ok(())
    }
}

/// Records that an employee is shown the company's own records about these customers. `None` stands
/// for records about nobody in particular, or about customers who have not connected.
#[derive(Debug)]
pub struct Viewed(pub Vec<Option<RelationshipId>>);

impl Task for Viewed {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        for customer in self.0 {
            note_deed(tx, customer.unwrap_or(NOBODY), Deed::Viewed);
        }
        Ok(())
    }
}

/// Records an act of an employee that gave the engine no command: a change of a setting, or an
/// attempt that was refused.
#[derive(Debug)]
pub struct Attempted {
    pub operation: String,
    pub was_refused: bool,
}

impl Task for Attempted {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        Refusal::check_length("operation", &self.operation, SHORT_TEXT_MAX_BYTES)?;
        if tx
            .audit
            .actor
            .as_ref()
            .is_some_and(|actor| actor.kind == ActorKind::Login)
        {
            let deed = if self.was_refused {
                Deed::Refused
            } else {
                Deed::Changed
            };
            note(tx, NOBODY, deed, None, [self.operation]);
        }
        Ok(())
    }
}

/// Records that its caller searches what is lent for a purpose. Even the number of matches tells
/// something.
#[derive(Debug)]
pub struct Searched(pub Purpose);

impl Task for Searched {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        note::<String>(tx, NOBODY, Deed::Searched, Some(&self.0), []);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side, step::command::PeerState};

    fn read(audit: &mut Audit, tx: &mut Tx<'_>, person: RelationshipId, kind: ActorKind) {
        tx.audit.actor = Some(Actor {
            kind,
            id: [kind as u8; 16],
            name: "Léa".to_owned(),
            operation: None,
        });
        note(tx, person, Deed::Read, None, ["contact/me/city"]);
        audit.keep(tx, false).unwrap();
    }

    fn rows(tx: &Tx<'_>) -> [usize; 2] {
        [Table::Audit, Table::AuditOrder].map(|table| tx.keys(&Key::table(table)).unwrap().len())
    }

    #[test]
    fn many_reads_push_out_no_line_and_lose_no_count_and_all_go_after_a_year() {
        let (mut ours, peers) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
        ours.sees(|tx| {
            let mut audit = Audit::default();
            let person = peers[0].ours;
            tx.now.wall = tx.wall().after(KEPT_FOR);
            let began = tx.wall();
            for _ in 0..200 {
                read(&mut audit, tx, person, ActorKind::Login);
                tx.now.wall = tx.wall().after(JOINED_WITHIN / 2);
            }

            let lines = tx
                .rows::<Row>(&Key::audit_of(person))
                .unwrap()
                .remove(0)
                .lines;
            assert_eq!(
                (
                    lines[0].from,
                    lines.iter().map(|line| line.count).sum::<u64>()
                ),
                (began, 200)
            );
            assert_eq!(rows(tx), [1, 2 * LINES_MAX]);

            tx.now.wall = tx.wall().after(KEPT_FOR);
            read(&mut audit, tx, NOBODY, ActorKind::Login);
            assert_eq!(
                (rows(tx), tx.has_any(&Key::audit_of(person)).unwrap()),
                ([1, 2], false)
            );
        });
    }

    #[test]
    fn an_erasure_also_takes_the_lines_that_wait_in_memory() {
        let (mut ours, peers) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
        ours.sees(|tx| {
            let mut audit = Audit::default();
            let person = peers[0].ours;
            read(&mut audit, tx, person, ActorKind::Login);
            read(&mut audit, tx, person, ActorKind::Key);
            assert_eq!((rows(tx), audit.waiting.len()), ([1, 2], 1));
            erase(tx, person).unwrap();
            audit.keep(tx, false).unwrap();
            audit.write(tx).unwrap();
            assert_eq!(rows(tx), [0, 0]);
        });
    }
}
