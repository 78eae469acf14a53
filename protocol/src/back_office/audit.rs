//! The audit trail: who read, downloaded, answered or changed what for a company. It is never sent
//! to a peer.
//!
//! A step only notes its actions, and the engine passes them to [`AuditBuffer::collect_step`] at
//! its end. An employee's actions are written in that step, as are all downloads and answers. The
//! reads of programs must cost no commit, so they are buffered in memory for as long as usage
//! counts are.
//!
//! There is one row for each customer and actor, so nobody can push out another's lines. A full row
//! merges two old lines rather than dropping one. An index lists the lines by their time, for all
//! actors and for each name.

use std::{collections::BTreeMap, time::Duration};

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        audit::{Actor, ActorKind, AuditAction, AuditLine, AuditLineView},
        codec::Coded,
        id::RelationshipId,
        limits::{SHORT_TEXT_MAX_BYTES, USED_REPORT_EVERY},
        purpose::Purpose,
        refusal::Refusal,
        target::IS_PHONE_BUILD,
        time::Timestamp,
    },
    peer::{relationship::Relationship, subject},
    step::{
        command::{Listing, Page},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// How long a line is retained after its first action.
const RETENTION: Duration = Duration::from_secs(366 * 86_400);
/// Actions of one kind within this time share a line.
const MERGE_WINDOW: Duration = Duration::from_secs(3_600);
/// The most lines of one customer and actor. There are fewer kinds of actions, so a full row always
/// has two lines to merge.
const LINES_MAX: usize = 32;
/// The most paths that one line names: enough for a name with an address, twice.
const PATHS_MAX: usize = 12;
/// With this many rows in memory, they are written at once. Each takes three writes.
const WAITING_MAX: usize = 256;
/// How many expired lines a flush removes, in addition to one for each row that it writes.
const SWEPT_AT_ONCE: usize = 64;
/// The customer of a line that concerns none.
pub(crate) const NOBODY: RelationshipId = RelationshipId::from_bytes([0; 16]);
/// The part of the index that has the lines of all names.
const EVERYBODY: [u8; 16] = [0; 16];

/// What one actor did about one customer, oldest first. No two lines begin at the same time.
#[derive(Debug, Default, Serialize, Deserialize)]
struct AuditRow {
    actor: Actor,
    lines: Vec<AuditLine>,
}

impl Coded for AuditRow {}

impl AuditRow {
    /// Adds a line, or merges it into a recent one about the same action and purpose.
    fn add(&mut self, mut new: AuditLine) {
        let is_alike = |line: &&mut AuditLine| {
            let is_recent = (line.from..line.from.after(MERGE_WINDOW)).contains(&new.from);
            // A line about gifts must name each invoice, so a full line takes no more.
            let has_room = new.deed != AuditAction::Gave || line.paths.len() < PATHS_MAX;
            let is_same_action = line.deed == new.deed && line.purpose == new.purpose;
            is_recent && has_room && is_same_action && line.recipients().eq(new.recipients())
        };
        match self.lines.iter_mut().rev().find(is_alike) {
            // An open screen refreshes by itself, so a repeated view is not counted.
            Some(_) if new.deed.is_screen_view() => return,
            Some(line) => return merge_into(line, new),
            None => {}
        }

        // The index identifies a line by its start, so that must be unique.
        while self.lines.iter().any(|line| line.from == new.from) {
            new.from = new.from.after(Duration::from_millis(1));
        }

        new.to = new.to.max(new.from);
        self.lines.push(new);
        if self.lines.len() > LINES_MAX {
            self.merge_oldest_pair();
        }
    }

    /// Merges the first line that repeats an action into the earlier line with that action.
    fn merge_oldest_pair(&mut self) {
        for later in 1..self.lines.len() {
            let deed = self.lines[later].deed;
            if let Some(earlier) = self.lines[..later]
                .iter()
                .position(|line| line.deed == deed)
            {
                let removed = self.lines.remove(later);
                merge_into(&mut self.lines[earlier], removed);
                return;
            }
        }
    }

    /// Applies `change` to the audit row of one customer and actor, and updates the time index to
    /// match. A row without lines is deleted.
    fn update(tx: &mut Tx<'_>, key: &Key, change: impl FnOnce(&mut Self)) -> StoreResult<()> {
        let mut row: Self = tx.get(key)?.unwrap_or_default();
        let before = row.lines.clone();
        change(&mut row);
        if row.lines == before {
            return Ok(());
        }

        // Each line is indexed twice: among all lines, and under its actor's name.
        let parts = [EVERYBODY, name_tag(tx, row.actor.listed_name())];
        let lacks = |lines: &[AuditLine], line: &AuditLine| {
            lines.iter().all(|other| other.from != line.from)
        };
        for part in parts {
            for line in before.iter().filter(|line| lacks(&row.lines, line)) {
                tx.delete(&Key::audit_order(part).join(&index_suffix(line.from, key)));
            }
            for line in row.lines.iter().filter(|line| lacks(&before, line)) {
                let index_key = Key::audit_order(part).join(&index_suffix(line.from, key));
                tx.put_raw(&index_key, Vec::new());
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

/// Extends `line` by a later one. The purpose is retained only if both have the same.
fn merge_into(line: &mut AuditLine, later: AuditLine) {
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

/// Returns the blinded form of an actor's name, ignoring case. It selects the actor's part of the
/// index.
fn name_tag(tx: &Tx<'_>, name: &str) -> [u8; 16] {
    tx.actor_tag(&name.to_lowercase())
}

/// The end of a line's key in the index: its inverted time, so that the newest is first, and then
/// its row's key.
fn index_suffix(from: Timestamp, row: &Key) -> Vec<u8> {
    [&(!from.as_millis()).to_be_bytes(), &row.as_bytes()[1..]].concat()
}

/// Returns the key of the audit row to which a key of the time index points.
fn row_key_of(index: &Key) -> Key {
    // An index key holds a name's tag (16 bytes), a time (8), the customer (16) and the actor (16).
    Key::audit_of(index.id_at(24).into()).join(&index.last_id())
}

/// Adds an audit line to this step: whoever gave the step's command did `deed` concerning the
/// customer `person`. The line is stored or buffered when the step ends.
///
/// It does nothing in a step without a command, or on a person's node. Views of a screen are
/// recorded only for employees.
pub(crate) fn note<P: ToString>(
    tx: &mut Tx<'_>,
    person: RelationshipId,
    deed: AuditAction,
    purpose: Option<&Purpose>,
    paths: impl IntoIterator<Item = P>,
) {
    let Some(actor) = &tx.audit.actor else { return };
    if !deed.is_screen_view() || actor.kind == ActorKind::Login {
        let paths = paths
            .into_iter()
            .take(PATHS_MAX)
            .map(|path| path.to_string())
            .collect();
        let line = AuditLine {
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

/// Adds an audit line to this step, like [`note`], for an action without a purpose or paths.
pub(crate) fn note_action(tx: &mut Tx<'_>, person: RelationshipId, deed: AuditAction) {
    note::<String>(tx, person, deed, None, []);
}

/// Deletes all audit lines about a customer. The buffered ones are dropped when the step ends.
pub(crate) fn erase(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
    tx.audit.erased.push(person);
    tx.scan_keys(&Key::audit_of(person))?
        .iter()
        .try_for_each(|key| AuditRow::update(tx, key, |row| row.lines.clear()))
}

/// The audit lines that wait in memory. Steps add to it, and [`Self::flush`] empties it.
#[derive(Debug, Default)]
pub(crate) struct AuditBuffer {
    waiting: BTreeMap<(RelationshipId, [u8; 16]), AuditRow>,
    since: Option<Duration>,
}

impl AuditBuffer {
    /// Moves the audit lines of a finished step into the buffer, and flushes the buffer if it is
    /// full or the lines are urgent. All lines are urgent except a program's reads and searches.
    ///
    /// On a full disk even urgent lines stay buffered, so that the step itself needs no space.
    pub(crate) fn collect_step(&mut self, tx: &mut Tx<'_>, is_disk_full: bool) -> StoreResult<()> {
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
            .all(|(_, line)| matches!(line.deed, AuditAction::Read | AuditAction::Searched));
        let is_urgent = actor.kind == ActorKind::Login || !only_looked;
        for (person, line) in noted.lines {
            let new = || AuditRow {
                actor: actor.clone(),
                lines: Vec::new(),
            };
            self.waiting
                .entry((person, actor.id))
                .or_insert_with(new)
                .add(line);
        }

        self.since.get_or_insert(tx.now.running);
        if (is_urgent && !is_disk_full) || self.waiting.len() >= WAITING_MAX {
            self.flush(tx)
        } else {
            Ok(())
        }
    }

    /// When the buffered audit lines must be flushed, on the monotonic clock. `None` if there are
    /// none.
    pub(crate) fn due_at(&self) -> Option<Duration> {
        self.since.map(|since| since + USED_REPORT_EVERY)
    }

    /// Moves the buffered audit lines to the store, and deletes some stored lines that have
    /// expired.
    pub(crate) fn flush(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if IS_PHONE_BUILD || self.since.take().is_none() {
            return Ok(());
        }

        let waiting = std::mem::take(&mut self.waiting);
        remove_expired(tx, SWEPT_AT_ONCE + waiting.len())?;

        tx.prefetch([Table::Audit], waiting.keys().map(|(person, _)| *person))?;
        for ((person, actor), new) in waiting {
            AuditRow::update(tx, &Key::audit_of(person).join(&actor), |row| {
                row.actor = new.actor;
                new.lines.into_iter().for_each(|line| row.add(line));
            })?;
        }
        Ok(())
    }
}

/// Finds up to `limit` audit lines that are older than [`RETENTION`], and deletes all expired lines
/// from their rows.
fn remove_expired(tx: &mut Tx<'_>, limit: usize) -> StoreResult<()> {
    let cutoff = tx.wall().before(RETENTION);
    let prefix = Key::audit_order(EVERYBODY);
    // The index holds inverted times, so the lines after this key are older than the cutoff.
    let after = prefix.clone().join(&(!cutoff.as_millis()).to_be_bytes());
    for (index_key, _) in tx.scan_raw(&prefix, Some(&after), limit)? {
        AuditRow::update(tx, &row_key_of(&index_key), |row| {
            row.lines.retain(|line| line.from > cutoff)
        })?;
    }
    Ok(())
}

/// Lists a page of the stored audit lines, newest first. `customer` limits it to one customer, and
/// `by` to the login or API key with that name, ignoring case.
pub(crate) fn list(
    tx: &Tx<'_>,
    customer: Option<&str>,
    by: Option<&str>,
    page: &Page,
) -> StepResult<Listing<AuditLineView>> {
    subject::require_company(tx)?;
    let after = match &page.after {
        Some(cursor) => parse_cursor(cursor)?,
        None => Vec::new(),
    };
    let actor_tag = by.map(|name| name_tag(tx, name));
    let limit = page.limit.saturating_add(1);

    let mut lines = match customer {
        Some(customer) => {
            let customer = Relationship::resolve(tx, customer)?.id;
            lines_about(tx, customer, actor_tag, &after)?
        }
        None => lines_from_index(tx, actor_tag.unwrap_or(EVERYBODY), &after, limit)?,
    };
    lines.retain(|stored| stored.line.from > tx.wall().before(RETENTION));

    let mut views = Vec::new();
    for stored in lines.into_iter().take(limit) {
        views.push(stored.into_view(tx)?);
    }
    Ok(page.collect(views.into_iter(), |view| view.cursor.clone()))
}

/// A line with the key and the actor of its row.
struct StoredLine {
    row_key: Key,
    actor: Actor,
    line: AuditLine,
}

impl StoredLine {
    /// The line's position in the time index, which is also its cursor. Newer lines sort first.
    fn position(&self) -> Vec<u8> {
        index_suffix(self.line.from, &self.row_key)
    }

    /// Converts the audit line to what users see. The customer's name is empty if the relationship
    /// was erased.
    fn into_view(self, tx: &Tx<'_>) -> StoreResult<AuditLineView> {
        let person = self.row_key.relationship_id();
        let peer = Relationship::find(tx, person)?;
        let shown_number = peer.as_ref().and_then(Relationship::shown_number);
        let name = peer.map(|peer| peer.petname).unwrap_or_default();
        Ok(AuditLineView {
            shown_number,
            cursor: self
                .position()
                .iter()
                .map(|byte| format!("{byte:02x}"))
                .collect(),
            actor: self.actor,
            customer: (person != NOBODY).then_some((person, name)),
            line: self.line,
        })
    }
}

/// Loads the lines about one customer that follow the position `after`, newest first.
fn lines_about(
    tx: &Tx<'_>,
    customer: RelationshipId,
    actor_tag: Option<[u8; 16]>,
    after: &[u8],
) -> StoreResult<Vec<StoredLine>> {
    let mut lines = Vec::new();
    for (row_key, row) in tx.scan_all::<AuditRow>(&Key::audit_of(customer))? {
        if actor_tag.is_some_and(|tag| tag != name_tag(tx, row.actor.listed_name())) {
            continue;
        }
        for line in row.lines {
            lines.push(StoredLine {
                row_key: row_key.clone(),
                actor: row.actor.clone(),
                line,
            });
        }
    }

    lines.retain(|stored| stored.position().as_slice() > after);
    lines.sort_by_cached_key(StoredLine::position);
    Ok(lines)
}

/// Loads up to `limit` audit lines that follow the position `after` in the time index, newest
/// first. `part` is the tag of an actor's name, or [`EVERYBODY`].
fn lines_from_index(
    tx: &Tx<'_>,
    part: [u8; 16],
    after: &[u8],
    limit: usize,
) -> StoreResult<Vec<StoredLine>> {
    let prefix = Key::audit_order(part);
    let mut lines = Vec::new();
    for (index_key, _) in tx.scan_raw(&prefix, Some(&prefix.clone().join(after)), limit)? {
        let row_key = row_key_of(&index_key);
        // The inverted time follows the 16 bytes of `part`.
        let from = Timestamp::from_millis(!index_key.u64_at(16));
        let row: AuditRow = tx.get(&row_key)?.unwrap_or_default();
        if let Some(line) = row.lines.into_iter().find(|line| line.from == from) {
            lines.push(StoredLine {
                row_key,
                actor: row.actor,
                line,
            });
        }
    }
    Ok(lines)
}

/// Decodes a hexadecimal cursor into a position in the index.
fn parse_cursor(cursor: &str) -> Result<Vec<u8>, Refusal> {
    // A position holds a time, a customer's id and an actor's id.
    const BYTES: usize = 8 + 16 + 16;
    let byte = |at: usize| u8::from_str_radix(cursor.get(2 * at..2 * at + 2)?, 16).ok();
    (0..BYTES)
        .map(byte)
        .collect::<Option<_>>()
        .ok_or(Refusal::BadAuditCursor {})
}

/// Records that its caller makes an export or a backup.
#[derive(Debug)]
pub struct RecordExport;

impl Task for RecordExport {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        note_action(tx, NOBODY, AuditAction::Exported);
        Ok(())
    }
}

/// Records that an employee is shown the company's own records about these customers. `None` stands
/// for records about nobody in particular, or about customers who have not connected.
#[derive(Debug)]
pub struct RecordView(pub Vec<Option<RelationshipId>>);

impl Task for RecordView {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        for customer in self.0 {
            note_action(tx, customer.unwrap_or(NOBODY), AuditAction::Viewed);
        }
        Ok(())
    }
}

/// Records an act of an employee that gave the engine no command: a change of a setting, or an
/// attempt that was refused.
#[derive(Debug)]
pub struct RecordAttempt {
    /// The name of the operation.
    pub operation: String,
    /// Whether it was refused, and so changed nothing.
    pub was_refused: bool,
}

impl Task for RecordAttempt {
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
                AuditAction::Refused
            } else {
                AuditAction::Changed
            };
            note(tx, NOBODY, deed, None, [self.operation]);
        }
        Ok(())
    }
}

/// Records in the audit trail that its caller searches the values lent for a purpose. Even the
/// number of matches reveals something about customers.
#[derive(Debug)]
pub struct RecordSearch(pub Purpose);

impl Task for RecordSearch {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        note::<String>(tx, NOBODY, AuditAction::Searched, Some(&self.0), []);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side, step::command::PeerState};

    fn read(audit: &mut AuditBuffer, tx: &mut Tx<'_>, person: RelationshipId, kind: ActorKind) {
        tx.audit.actor = Some(Actor {
            kind,
            id: [kind as u8; 16],
            name: "Léa".to_owned(),
            operation: None,
        });
        note(tx, person, AuditAction::Read, None, ["contact/me/city"]);
        audit.collect_step(tx, false).unwrap();
    }

    fn rows(tx: &Tx<'_>) -> [usize; 2] {
        [Table::Audit, Table::AuditOrder]
            .map(|table| tx.scan_keys(&Key::table(table)).unwrap().len())
    }

    #[test]
    fn many_reads_push_out_no_line_and_lose_no_count_and_all_go_after_a_year() {
        let (mut ours, peers) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
        ours.sees(|tx| {
            let mut audit = AuditBuffer::default();
            let person = peers[0].ours;
            tx.now.wall = tx.wall().after(RETENTION);
            let began = tx.wall();
            for _ in 0..200 {
                read(&mut audit, tx, person, ActorKind::Login);
                tx.now.wall = tx.wall().after(MERGE_WINDOW / 2);
            }

            let lines = tx
                .scan_values::<AuditRow>(&Key::audit_of(person))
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

            tx.now.wall = tx.wall().after(RETENTION);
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
            let mut audit = AuditBuffer::default();
            let person = peers[0].ours;
            read(&mut audit, tx, person, ActorKind::Login);
            read(&mut audit, tx, person, ActorKind::Key);
            assert_eq!((rows(tx), audit.waiting.len()), ([1, 2], 1));
            erase(tx, person).unwrap();
            audit.collect_step(tx, false).unwrap();
            audit.flush(tx).unwrap();
            assert_eq!(rows(tx), [0, 0]);
        });
    }
}
