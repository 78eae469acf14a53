//! Delivery of lent values: tracks the fields that a holder lacks, and seals ("cuts") cells for it
//! (`docs/protocol/core.md` §10.4).
//!
//! A change marks the field as due for each grant that follows it. Cells are cut only while the
//! peer is connected, from the newest versions, and a follow grant has one `Cells` entry in flight
//! at a time. A peer that is away for a year therefore costs one mark per field. For a relayed
//! message they are cut without these two rules, until the message is full.
//!
//! A `once` grant is cut immediately, even if its peer is offline, because it lends the versions of
//! that moment. Those versions are recorded, so that a cell that is cut again holds the same value.
//!
//! The due lines of one address always go into one entry, so that a holder never has half a change.
//!
//! A record's own versions and exact times are never sent. Cells carry the grant's counter and the
//! day.

mod followers;
mod removals;

use std::collections::{BTreeMap, BTreeSet};

use allod_crypto::SecretKey;
use serde::{Deserialize, Serialize};

pub use self::followers::Followers;
pub(crate) use self::removals::{
    has_due_removal, peers_with_due_removals, unacknowledged_removals,
};
use crate::{
    model::{
        codec::Coded,
        id::{GrantId, Pseudonym, RelationshipId},
        limits::{CELLS_PER_ENTRY_MAX, STEP_MAX_BYTES},
        path::{FieldPath, RecordPath, Selector},
        postal::Line,
        time::Timestamp,
    },
    peer::{case::Case, log, relationship::Relationship, subject},
    record::{self, VersionedValue},
    sharing::{
        cell::seal_cell,
        field_keys::{FieldKeyRow, send_keys},
        flight::{FlightRow, mark_in_flight},
        gift,
        grant::{FollowerRow, Grant, LentSelector},
    },
    step::{
        command::{Direction, Mode, RemovedField},
        job::Job,
        secret::StoredKey,
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::{
        body::{CellRef, Cells, CellsPayload, Served},
        kind::EntryKind,
    },
};

/// How many cells one step cuts. Each needs a few writes, and a step is limited to a thousand.
const CELLS_PER_STEP: usize = CELLS_PER_ENTRY_MAX * 9 / 10;

/// A due mark: it records that a field still has to be sent under one selector of a grant. It is
/// written when the field is lent, changed or removed, and deleted when its cell is sealed or the
/// grant ends.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct DueRow {
    record: RecordPath,
    /// If the field was removed, its last version.
    removed_version: Option<u64>,
}

impl DueRow {
    /// Marks a record as due under the selector at `index` of a grant.
    fn put(self, tx: &mut Tx<'_>, grant: GrantId, index: u16) {
        let key = Key::due(grant, index, tx.record_tag(&self.record));
        tx.put(&key, &self);
    }
}

impl Coded for DueRow {}

/// The version that each value in one entry of a `once` grant has in our own records, by its
/// selector's index and its record's pseudonym.
#[derive(Debug, Default, Serialize, Deserialize)]
struct OnceVersionsRow(Vec<((u16, Option<Pseudonym>), u64)>);

impl Coded for OnceVersionsRow {}

/// Our own version of each cell, by its selector's index and its record's pseudonym.
type Versions = BTreeMap<(u16, Option<Pseudonym>), u64>;

/// Queues everything under a grant's selector at `index` for delivery. If the grant's mode delivers
/// updates, it also registers the grant for later changes. The caller saves the grant.
pub(crate) fn mark_all_due(tx: &mut Tx<'_>, grant: &mut Grant, index: u16) {
    let selector = grant.selector(index).clone();
    if grant.mode.delivers_updates() {
        let followed = grant.followed_selector(index);
        let follower = FollowerRow {
            relationship: grant.relationship,
            selector: index,
            not_after: grant.not_after,
            is_lent_as_home: followed != selector,
        };
        tx.put(
            &Key::follower(tx.selector_tag(&followed), grant.id),
            &follower,
        );
    }

    match selector {
        Selector::Field(path) => {
            let mark = DueRow {
                record: path.record,
                removed_version: None,
            };
            mark.put(tx, grant.id, index);
        }
        // A column may be long, so it is scanned page by page as its cells are sent.
        Selector::Column { .. } => grant.backfill.push((index, None)),
    }
}

/// Queues a cell for delivery again, after the payload that carried it was dropped.
pub(crate) fn mark_due_again(
    tx: &mut Tx<'_>,
    grant: &mut Grant,
    cell: &CellRef,
) -> StoreResult<()> {
    let selector = &grant.selectors[usize::from(cell.selector)].selector;
    match selector {
        Selector::Field(path) => {
            // A mark that waits is newer than the cell, and may say that the field is gone.
            let key = Key::due(grant.id, cell.selector, tx.record_tag(&path.record));
            if tx.has(&key)? {
                return Ok(());
            }

            let record = path.record.clone();
            let gone = cell.gone.then_some(cell.version);
            DueRow {
                record,
                removed_version: gone,
            }
            .put(tx, grant.id, cell.selector);
        }
        // Finding a record from its pseudonym is costly, so the whole column is resent. The peer
        // keeps the cells that it has.
        Selector::Column { .. } => match grant
            .backfill
            .iter_mut()
            .find(|(index, _)| *index == cell.selector)
        {
            Some((_, reached)) => *reached = None,
            None => grant.backfill.push((cell.selector, None)),
        },
    }
    Ok(())
}

/// Drops the unacknowledged payloads of `grants` that hold the `removed` fields of one record, so
/// that those values are not sent. This applies in every mode, to the peers and selectors that
/// `is_concerned` accepts.
///
/// The other cells of those payloads are queued again. A peer may already have received a payload,
/// so it is also notified that the fields are gone. Returns the grants that have something to send,
/// each with its peer.
pub(crate) fn withdraw_removed(
    tx: &mut Tx<'_>,
    grants: &mut [Grant],
    record: &RecordPath,
    removed: &[RemovedField],
    is_concerned: impl Fn(RelationshipId, &Selector) -> bool,
) -> StoreResult<BTreeSet<(RelationshipId, GrantId)>> {
    let mut withdrawn = BTreeSet::new();
    for grant in grants {
        let peer = grant.relationship;
        let mut removed_versions = Vec::with_capacity(grant.selectors.len());
        for LentSelector { selector, .. } in &grant.selectors {
            let is_source = |field: &FieldPath| match selector {
                Selector::Field(path) => grant.source_of(path) == *field,
                Selector::Column { .. } => selector.covers(field),
            };
            let covered = removed
                .iter()
                .find(|field| is_source(&field.path) && is_concerned(peer, selector));
            removed_versions.push(covered.map(|field| field.version));
        }
        if grant.unacknowledged.is_empty() || removed_versions.iter().all(Option::is_none) {
            continue;
        }

        if drop_payloads_with(tx, grant, record, &removed_versions)? {
            withdrawn.insert((peer, grant.id));
        }
        grant.save(tx);
    }
    Ok(withdrawn)
}

/// Drops the unacknowledged payloads of one grant that hold a removed field of `record`.
/// `removed_versions` has the field's last version for each affected selector. Returns whether any
/// cells were withdrawn.
fn drop_payloads_with(
    tx: &mut Tx<'_>,
    grant: &mut Grant,
    record: &RecordPath,
    removed_versions: &[Option<u64>],
) -> StoreResult<bool> {
    let relationship = Relationship::load(tx, grant.relationship)?;
    let pseudonym = relationship.pseudonym(record);
    let removed_version = |index: u16, record: Option<Pseudonym>| {
        if record.is_some_and(|record| record != pseudonym) {
            return None;
        }
        removed_versions.get(usize::from(index)).copied().flatten()
    };
    let holds_removed =
        |cell: &CellRef| !cell.gone && removed_version(cell.selector, cell.record).is_some();

    let log = log::load_own(tx, &relationship)?.log;
    let mut has_withdrawn = false;
    for sequence in grant.unacknowledged.clone() {
        let Some(wire) = log::load_body(tx, &relationship, log, sequence)? else {
            continue;
        };

        let cells = match (wire.decode_as::<Cells>(), wire.decode_as::<Served>()) {
            (Some(cells), _) => cells.cells,
            // The answer to a live read is dropped, and nothing is resent.
            (_, Some(served)) if removed_version(served.selector, served.record).is_some() => {
                Vec::new()
            }
            _ => continue,
        };
        if !cells.is_empty() && !cells.iter().any(holds_removed) {
            continue;
        }

        log::drop_payload(tx, relationship.id.scope(log), sequence);
        tx.delete(&Key::flight(log, sequence));
        grant.unacknowledged.retain(|other| *other != sequence);

        for cell in &cells {
            // References to removed fields are in the entry itself, so they are still sent. The
            // holder ignores one that is half a change of an address.
            let selector = grant.selector(cell.selector);
            if cell.gone && !grant.has_value_beside(cell, &cells) {
                continue;
            }

            let record = match selector {
                Selector::Field(path) => &path.record,
                Selector::Column { .. } => record,
            };
            let record = record.clone();
            match removed_version(cell.selector, cell.record) {
                None => mark_due_again(tx, grant, cell)?,
                Some(version) => {
                    let removal = DueRow {
                        record,
                        removed_version: Some(version),
                    };
                    removal.put(tx, grant.id, cell.selector);
                }
            }
        }

        if !cells.is_empty() {
            tx.note_has_news(relationship.id);
            has_withdrawn = true;
        }
    }
    Ok(has_withdrawn)
}

/// Whether a grant has anything to deliver.
pub fn is_due(tx: &Tx<'_>, grant: &Grant) -> StoreResult<bool> {
    Ok(!grant.backfill.is_empty() || tx.has_any(&Key::due_of(grant.id))?)
}

/// Our grants to a peer that have anything to deliver.
pub(crate) fn grants_due_to(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<Grant>> {
    let mut due = Vec::new();
    for grant in Grant::load_open_with(tx, peer)? {
        let sends_cells = grant.direction == Direction::Given && grant.mode != Mode::Reference;
        if sends_cells && grant.ended.is_none() && is_due(tx, &grant)? {
            due.push(grant);
        }
    }
    Ok(due)
}

/// The cells of the entry that is being built.
struct CellBatch {
    refs: Vec<CellRef>,
    payload: CellsPayload,
    bytes: usize,
    keys: BTreeMap<u16, (u32, SecretKey)>,
    fresh_keys: Vec<u16>,
    /// If set, these versions are cut instead of the current ones.
    versions: Option<Versions>,
    /// Our own versions of the cells so far.
    own_versions: OnceVersionsRow,
}

/// Seals all values of a `once` grant into `Cells` entries, in the step that creates the grant.
pub(crate) fn cut_once(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
) -> StepResult<()> {
    while is_due(tx, grant)? {
        cut_entry(tx, relationship, grant, None)?;
    }
    Ok(())
}

/// Loads the versions of our fields that a `once` grant lent, so that the same values can be
/// resent.
fn load_once_versions(tx: &Tx<'_>, grant: &Grant) -> StoreResult<Versions> {
    let recorded = tx.scan_all::<OnceVersionsRow>(&Key::once_versions_of(grant.id))?;
    Ok(recorded.into_iter().flat_map(|(_, row)| row.0).collect())
}

/// The version that a `once` grant lent under each selector, by its index. A field that was empty
/// then has none. For a column it is the version of one of its records.
pub(crate) fn versions_lent_once(tx: &Tx<'_>, grant: &Grant) -> StoreResult<BTreeMap<u16, u64>> {
    Ok(load_once_versions(tx, grant)?
        .into_iter()
        .map(|((index, _), version)| (index, version))
        .collect())
}

/// Seals the next values that a grant has to deliver into one `Cells` entry, and returns the
/// entry's sequence.
///
/// Returns `None` if nothing is due, if nothing may be sent now, or if the grant delivers updates
/// and its previous cells are unacknowledged.
pub fn append_next_entry(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
) -> StepResult<Option<u64>> {
    // Cells may directly follow the entry with the grant's keys. After that, only one `Cells` entry
    // is in flight at a time.
    if grant.mode.delivers_updates() && has_cells_in_flight(tx, relationship, grant)? {
        return Ok(None);
    }
    cut_without_waiting(tx, relationship, grant)
}

/// Seals the next values that a grant has to deliver into one `Cells` entry, and returns its
/// sequence if it wrote one. Unlike [`append_next_entry`], it does not wait for earlier cells to be
/// acknowledged, which may take weeks.
pub(crate) fn cut_without_waiting(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
) -> StepResult<Option<u64>> {
    let versions = match grant.mode {
        Mode::Once => Some(load_once_versions(tx, grant)?),
        Mode::Follow | Mode::Reference | Mode::Give => None,
    };
    cut_entry(tx, relationship, grant, versions)
}

/// Seals as many of a grant's due values and removals as fit into one `Cells` entry, appends it to
/// our log, and saves the grant. If `versions` is set, those versions are sealed instead of the
/// current values.
///
/// Returns the entry's sequence, or `None` if nothing is due or nothing may be sent now.
fn cut_entry(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    versions: Option<Versions>,
) -> StepResult<Option<u64>> {
    let may_deliver = relationship.may_receive_values()
        && grant.is_active(tx.wall())
        && grant.mode != Mode::Reference;
    if !may_deliver {
        return Ok(None);
    }

    let mut batch = CellBatch {
        refs: Vec::new(),
        payload: CellsPayload { cells: Vec::new() },
        bytes: 0,
        keys: BTreeMap::new(),
        fresh_keys: Vec::new(),
        versions,
        own_versions: OnceVersionsRow::default(),
    };
    let mut has_removals = false;

    for (key, row) in next_due_marks(tx, grant)? {
        if batch.is_full() {
            break;
        }
        for (key, row) in with_due_lines(tx, grant, key, row)? {
            // Only lines that are far longer than any address has can exceed this.
            if batch.bytes >= STEP_MAX_BYTES * 7 / 8 {
                break;
            }

            tx.delete(&key);
            has_removals |= row.removed_version.is_some();
            let index = key.selector_index();
            let lent = grant.live_at(index);
            if lent.is_some() {
                batch.add_due_field(
                    tx,
                    relationship,
                    grant,
                    index,
                    &row.record,
                    row.removed_version,
                )?;
            }
        }
    }

    if has_removals {
        // The deleted marks name removed records, so a key rotation makes their old bytes
        // unreadable.
        Job::schedule_reseal(tx, grant.id.as_bytes()[0])?;
    }

    backfill_columns(tx, relationship, grant, &mut batch)?;
    if batch.refs.is_empty() {
        grant.save(tx);
        return Ok(None);
    }
    // The holder needs new keys before the cells that are sealed under them.
    if !batch.fresh_keys.is_empty() {
        let fresh = std::mem::take(&mut batch.fresh_keys);
        send_keys(tx, relationship, grant, &fresh)?;
    }

    grant.delivered_through = newest_version(&batch.refs, grant.delivered_through);
    let has_cells = !batch.payload.cells.is_empty();
    let payload = allod_crypto::Zeroizing::new(batch.payload.encode());
    let body = Cells {
        grant: grant.id,
        cells: batch.refs,
    };
    let sequence = log::append(
        tx,
        relationship,
        &body,
        has_cells.then_some(payload.as_slice()),
    )?;
    mark_in_flight(tx, relationship, grant, sequence)?;
    // The first delivery of a `once` grant records its versions, so that a resend has the same
    // values.
    if grant.mode == Mode::Once && batch.versions.is_none() {
        tx.put(&Key::once_versions(grant.id, sequence), &batch.own_versions);
    }

    grant.save(tx);
    Ok(Some(sequence))
}

/// The marks that are cut together with this one. That is the mark alone, or for a line of an
/// address the marks that are left of all its lines.
fn with_due_lines(
    tx: &Tx<'_>,
    grant: &Grant,
    key: Key,
    row: DueRow,
) -> StoreResult<Vec<(Key, DueRow)>> {
    let index = key.selector_index();
    let line = grant
        .live_at(index)
        .and_then(|lent| Line::of(&lent.selector));
    if line.is_none() {
        return Ok(vec![(key, row)]);
    }

    let record = tx.record_tag(&row.record);
    let mut marks = Vec::new();
    for other in grant.address_indexes(index) {
        let key = Key::due(grant.id, other, record);
        if let Some(row) = tx.get(&key)? {
            marks.push((key, row));
        }
    }
    Ok(marks)
}

/// Loads the next marks of the fields that a grant has to deliver. Marks of revoked selectors yield
/// no cell, so it reads further pages until one has a mark of a selector that is still lent.
fn next_due_marks(tx: &Tx<'_>, grant: &Grant) -> StoreResult<Vec<(Key, DueRow)>> {
    let is_lent = |key: &Key| {
        grant
            .lent_at(key.selector_index())
            .is_some_and(|lent| lent.revoked_at.is_none())
    };
    let mut due: Vec<(Key, DueRow)> = Vec::new();
    loop {
        let after = due.last().map(|(key, _)| key.clone());
        let more = tx.scan::<DueRow>(&Key::due_of(grant.id), after.as_ref(), CELLS_PER_STEP)?;
        let is_enough = more.len() < CELLS_PER_STEP || more.iter().any(|(key, _)| is_lent(key));
        due.extend(more);
        if is_enough {
            return Ok(due);
        }
    }
}

/// Deletes a page of the due marks of an ended grant. Returns whether there may be more.
pub(crate) fn delete_due_marks(tx: &mut Tx<'_>, grant: GrantId, limit: usize) -> StoreResult<bool> {
    let marks = tx.scan::<DueRow>(&Key::due_of(grant), None, limit)?;
    for (key, _) in &marks {
        tx.delete(key);
    }
    if marks.iter().any(|(_, mark)| mark.removed_version.is_some()) {
        // The deleted marks name removed records, so a key rotation makes their old bytes
        // unreadable.
        Job::schedule_reseal(tx, grant.as_bytes()[0])?;
    }
    Ok(marks.len() == limit)
}

/// The highest of `known` and the versions of these cells, ignoring removed ones.
fn newest_version(cells: &[CellRef], known: u64) -> u64 {
    cells
        .iter()
        .filter(|cell| !cell.gone)
        .map(|cell| cell.version)
        .fold(known, u64::max)
}

/// Advances `delivered_through` of the `once` grants whose cells were sealed while the peer was
/// offline. It is called when the peer connects or before we post to its mailbox, since the peer
/// may have the values from then on.
pub fn mark_once_delivered(tx: &mut Tx<'_>, relationship: &Relationship) -> StoreResult<()> {
    let log = log::load_own(tx, relationship)?.log;
    for mut grant in Grant::load_open_with(tx, relationship.id)? {
        if grant.mode != Mode::Once
            || grant.unacknowledged.is_empty()
            || !grant.is_active(tx.wall())
        {
            continue;
        }

        let mut through = grant.delivered_through;
        for sequence in &grant.unacknowledged {
            if let Some(cells) = log::load_body_as::<Cells>(tx, relationship, log, *sequence)? {
                through = newest_version(&cells.cells, through);
            }
        }
        if through > grant.delivered_through {
            grant.delivered_through = through;
            grant.save(tx);
        }
    }
    Ok(())
}

/// Whether the peer has yet to acknowledge a `Cells` entry of this grant. Entries that only carry
/// keys don't count.
fn has_cells_in_flight(
    tx: &Tx<'_>,
    relationship: &Relationship,
    grant: &Grant,
) -> StoreResult<bool> {
    if grant.unacknowledged.is_empty() {
        return Ok(false);
    }

    let log = log::load_own(tx, relationship)?.log;
    for sequence in &grant.unacknowledged {
        if log::load_body(tx, relationship, log, *sequence)?
            .is_some_and(|wire| wire.kind == Cells::KIND)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Fills the rest of a batch with values of the columns that a grant has not yet delivered
/// completely. It advances each column's cursor in `grant.backfill`, and removes the columns that
/// are finished.
fn backfill_columns(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    batch: &mut CellBatch,
) -> StepResult<()> {
    while let Some((index, cursor)) = grant.backfill.first().cloned() {
        if batch.is_full() {
            break;
        }

        let selector = grant.selector(index).clone();
        let capacity = CELLS_PER_STEP - batch.refs.len();
        let rows = record::scan_covered(
            tx,
            Some(relationship.id),
            selector.kind(),
            cursor.as_ref(),
            capacity,
        )?;
        let is_last_page = rows.len() < capacity;
        let mut last_record = cursor;
        let mut ran_out_of_capacity = false;

        for row in rows {
            if batch.is_full() {
                ran_out_of_capacity = true;
                break;
            }

            let record = row.path();
            if !gift::is_withheld(tx, grant, &selector, &record)?
                && let Some(present) = batch.value_to_lend(
                    tx,
                    relationship,
                    (index, &selector),
                    &record,
                    Some(&row),
                )?
            {
                batch.add_value(tx, relationship, grant, index, &record, present)?;
            }
            last_record = Some(record);
        }

        if is_last_page && !ran_out_of_capacity {
            grant.backfill.remove(0);
        } else {
            grant.backfill[0] = (index, last_record);
        }
    }
    Ok(())
}

impl CellBatch {
    /// Whether the batch has as many cells as one step may seal, or three quarters of the bytes
    /// that a step may write.
    fn is_full(&self) -> bool {
        self.refs.len() >= CELLS_PER_STEP || self.bytes >= STEP_MAX_BYTES * 3 / 4
    }

    /// Loads the value to send for a selector's field in `record`: the current one, or the version
    /// that a `once` grant lent. `row` is the record's row, if the caller has already read it.
    fn value_to_lend(
        &self,
        tx: &Tx<'_>,
        relationship: &Relationship,
        (index, selector): (u16, &Selector),
        record: &RecordPath,
        row: Option<&record::RecordRow>,
    ) -> StoreResult<Option<VersionedValue>> {
        let field = selector.field();
        if let Some(versions) = &self.versions {
            return match versions.get(&(index, pseudonym_under(relationship, selector, record))) {
                Some(version) => {
                    record::value_at_version(tx, &record.field(field.clone()), *version)
                }
                None => Ok(None),
            };
        }

        match row {
            Some(row) => record::current_value_in(tx, row, field),
            None => record::current_value(tx, &record.field(field.clone())),
        }
    }

    /// Adds the value of a field that is marked as due, or a removal marker if the holder may no
    /// longer have it.
    fn add_due_field(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        grant: &mut Grant,
        index: u16,
        record: &RecordPath,
        removed_version: Option<u64>,
    ) -> StepResult<()> {
        let selector = grant.selector(index);
        let may_receive = subject::load_audience(tx, record)?.may_go_to(relationship.id, selector)
            && !gift::is_withheld(tx, grant, selector, record)?;
        let source = grant.source_selector(selector);
        let source_record = match &source {
            Selector::Field(path) => &path.record,
            Selector::Column { .. } => record,
        };
        match self.value_to_lend(tx, relationship, (index, &source), source_record, None)? {
            Some(present) if may_receive => {
                self.add_value(tx, relationship, grant, index, record, present)
            }
            None if removed_version.is_none() => Ok(()),
            // The field was removed or is now about another peer, and the holder may have its old
            // value.
            _ => self.add_tombstone(tx, relationship, grant, index, record),
        }
    }

    /// Seals a value and adds its cell.
    fn add_value(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        grant: &mut Grant,
        index: u16,
        record: &RecordPath,
        present: VersionedValue,
    ) -> StepResult<()> {
        let epoch = self.load_or_create_key(tx, grant, index)?;
        let (_, key) = &self.keys[&index];
        let selector = grant.selector(index);
        let pseudonym = pseudonym_under(relationship, selector, record);
        let version = grant.next_version();
        self.own_versions
            .0
            .push(((index, pseudonym), present.version));
        let binding = grant.cell_binding(relationship, index, pseudonym, (epoch, version));
        let sealed = seal_cell(key, &binding, present, grant.not_before, tx);
        self.bytes += sealed.len();
        self.payload.cells.push(serde_bytes::ByteBuf::from(sealed));

        self.refs.push(CellRef {
            selector: index,
            record: pseudonym,
            epoch,
            version,
            gone: false,
        });
        Ok(())
    }

    /// Adds a removal marker. The holder drops a single field's key with its cell, so we destroy
    /// ours too and a later value gets a fresh key.
    fn add_tombstone(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        grant: &mut Grant,
        index: u16,
        record: &RecordPath,
    ) -> StepResult<()> {
        let version = grant.next_version();
        let lent = &mut grant.selectors[usize::from(index)];
        let epoch = lent.epoch;
        let pseudonym = pseudonym_under(relationship, &lent.selector, record);
        if matches!(lent.selector, Selector::Field(_)) {
            crate::sharing::field_keys::destroy_keys(tx, grant.scoped(), &[index])?;
        }

        self.refs.push(CellRef {
            selector: index,
            record: pseudonym,
            epoch,
            version,
            gone: true,
        });
        Ok(())
    }

    /// Caches the key of the selector at `index` in this batch, and returns its epoch. If the key
    /// was destroyed, it generates one for the next epoch and lists it in `fresh_keys` to be sent.
    fn load_or_create_key(
        &mut self,
        tx: &mut Tx<'_>,
        grant: &mut Grant,
        index: u16,
    ) -> StepResult<u32> {
        if let Some((epoch, _)) = self.keys.get(&index) {
            return Ok(*epoch);
        }

        let scoped = grant.scoped();
        let lent = &mut grant.selectors[usize::from(index)];
        let stored: Option<FieldKeyRow> = tx.get(&Key::field_key(scoped, index, lent.epoch))?;
        let key = match stored {
            Some(row) => row.0.key(),
            None => {
                lent.begin_epoch();
                let key = SecretKey::random(tx.rng);
                tx.put(
                    &Key::field_key(scoped, index, lent.epoch),
                    &FieldKeyRow(StoredKey::from_key(&key)),
                );
                self.fresh_keys.push(index);
                key
            }
        };
        self.keys.insert(index, (lent.epoch, key));
        Ok(lent.epoch)
    }
}

/// The pseudonym of a record under a column selector. `None` if the selector names the record.
pub(crate) fn pseudonym_under(
    relationship: &Relationship,
    selector: &Selector,
    record: &RecordPath,
) -> Option<Pseudonym> {
    match selector {
        Selector::Field(_) => None,
        Selector::Column { .. } => Some(relationship.pseudonym(record)),
    }
}

/// Clears the in-flight entries that the peer has acknowledged, up to sequence `through`. Returns
/// their grants, which may now send more.
pub fn mark_acknowledged(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    through: u64,
    at: Timestamp,
) -> StoreResult<Vec<GrantId>> {
    let mut grants = BTreeSet::new();
    let log = log::load_own(tx, relationship)?.log;
    for (key, flight) in tx.scan_all::<FlightRow>(&Key::flights_of(log))? {
        if key.sequence() > through {
            break;
        }
        tx.delete(&key);
        grants.insert(flight.grant);
    }

    for id in &grants {
        if let Some(mut grant) = Grant::find(tx, relationship.id, *id)? {
            grant.unacknowledged.retain(|sequence| *sequence > through);
            grant.last_delivery = Some(at);
            grant.save(tx);
        }
    }
    Ok(grants.into_iter().collect())
}

/// Counts the fields that are due under these grants, up to `limit`. Each unfinished column counts
/// as one more.
pub(crate) fn count_due(tx: &Tx<'_>, grants: &[Grant], limit: usize) -> StoreResult<u64> {
    let mut count = 0;
    for grant in grants.iter().filter(|grant| grant.is_active(tx.wall())) {
        count = limit.min(count + grant.backfill.len());
        if count == limit {
            break;
        }
        count += tx.count_up_to(&Key::due_of(grant.id), limit - count)?;
    }
    Ok(u64::try_from(count).unwrap_or(u64::MAX))
}
