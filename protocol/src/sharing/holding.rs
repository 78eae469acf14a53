//! The holder's side of a grant: stores incoming keys and cells, and drops them when the grant is
//! revoked or its expiry is confirmed.

use std::collections::{BTreeMap, btree_map::Entry};

use allod_crypto::SecretKey;
use serde_bytes::ByteBuf;

use crate::{
    back_office::{
        downloads,
        feed::{self, ActivityKind},
    },
    model::{
        codec::Coded,
        limits::{EPOCH_MAX, LEASE_MAX, LEASE_MIN},
        path::{FieldPath, Selector},
        postal::{self, Line},
        time::Timestamp,
        value::Value,
    },
    peer::{
        budget::{self, Budget},
        case::Case,
        entry_handler::Authorized,
        incarnation,
        relationship::Relationship,
    },
    sharing::{
        ask,
        cell::{HeldCell, open_cell},
        field_keys::{FieldKeyRow, destroy_keys, destroy_older_keys, load_field_key},
        gift,
        grant::{Ended, Grant, cancel_expiry},
        grant_history, purges, recipients, sweeps,
    },
    step::{
        command::{Direction, EventKind, Mode, NodeKind, Parcel, PurgeState},
        job::Job,
        secret::StoredKey,
        store::StoreResult,
        table::Key,
        tx::{ChangedCell, Misbehaviour, StepResult, Tx},
    },
    wire::{
        body::{CellRef, Cells, CellsPayload, Granted, KeysChanged, KeysPayload, Purged, Revoked},
        extras::{AddressNumber, ForOrder, SpentSweeps},
    },
};

/// How many keys of one selector we store without charging the peer's budget: the present one and
/// the next.
const FREE_KEYS: usize = 2;

/// Stores a received grant and its keys. It is ignored if it exceeds the peer's budget, or is a
/// gift from a peer that is not a company.
pub fn apply_granted(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    entry: &Authorized<Granted>,
) -> StepResult<()> {
    let body = entry.body();
    if body.mode == Mode::Give && relationship.their_profile.kind != NodeKind::Company {
        return Ok(());
    }

    // The entry names the lender's earlier sweeps, which must not end this grant if they arrive
    // late.
    let SpentSweeps(spent) = entry.extras().get().unwrap_or_default();
    sweeps::mark_spent(tx, relationship.id, &spent)?;

    let listed_recipients = recipients::from_extra(entry.extras().get(), &body.selectors);
    let cost_bytes =
        budget::cost_bytes(&body.selectors, &[]) + recipients::weight(&listed_recipients);
    let Some(total_bytes) = Budget::TheirGrants.charge(tx, relationship, cost_bytes)? else {
        return Ok(());
    };

    let min_lease_ms = LEASE_MIN.as_secs() * 1_000;
    let max_lease_ms = LEASE_MAX.as_secs() * 1_000;
    let mut grant = Grant::new(relationship.id, Direction::Held, body.clone());
    grant.lease_ms = body
        .lease_ms
        .map(|lease| lease.clamp(min_lease_ms, max_lease_ms));
    grant.impose_lease(tx, relationship)?;
    // The total charged to the peer's budget only grows, so it orders the peer's grants.
    grant.order = total_bytes;
    grant.recipients = listed_recipients;
    let AddressNumber(address_number) = entry.extras().get().unwrap_or_default();
    grant.address_number = address_number;
    if entry.extras().get::<ForOrder>().is_some() {
        grant.parcel = Some(Parcel::new(&relationship.tag, grant.id));
    }

    if let Some(payload) = entry.payload() {
        store_first_keys(tx, &grant, payload)?;
    }

    for (index, lent) in (0..).zip(&grant.selectors) {
        let tag = tx.selector_tag(&lent.selector);
        tx.put(
            &Key::readable(relationship.id, tag, grant.id),
            &ReadableRow(index),
        );
    }

    grant.insert(tx)?;
    record_in_feed(tx, &grant, ActivityKind::Lent, &grant.live_indexes())?;
    if let Some(ask) = grant.ask {
        ask::mark_answered(tx, relationship, ask, &grant)?;
    }

    grant_history::emit_for_grant(tx, relationship, EventKind::Granted, &grant, entry.at());

    // A sweep that was made after this grant may have arrived before it.
    if grant.mode != Mode::Give
        && let Some(swept_at) = sweeps::overtaken_at(tx, relationship.id, entry.at(), &spent)?
    {
        let indexes = grant.live_indexes();
        end_selectors(tx, relationship, &mut grant, &indexes, swept_at)?;
    }
    Ok(())
}

/// Stores the keys of epoch 0, of which the payload must have one for each selector.
fn store_first_keys(tx: &mut Tx<'_>, grant: &Grant, payload: &[u8]) -> StepResult<()> {
    let payload = KeysPayload::decode(payload).map_err(|_| Misbehaviour::Malformed)?;
    if payload.keys.len() != grant.selectors.len() {
        return Err(Misbehaviour::Malformed.into());
    }

    for (index, key) in (0..).zip(&payload.keys) {
        let row = FieldKeyRow(StoredKey::from_bytes(key));
        tx.put(&Key::field_key(grant.scoped(), index, 0), &row);
    }
    Ok(())
}

/// Records in a company's feed what the lender did with the grant's selectors at `indexes`. Gifts
/// are not recorded.
fn record_in_feed(
    tx: &mut Tx<'_>,
    grant: &Grant,
    kind: ActivityKind,
    indexes: &[u16],
) -> StoreResult<()> {
    if indexes.is_empty() || grant.mode == Mode::Give {
        return Ok(());
    }
    let lent = grant_history::to_index_set(indexes)
        .into_iter()
        .map(|index| grant.selectors[index].selector.clone());
    feed::record_activity(tx, grant.relationship, kind, lent.collect())
}

/// The index that a selector has in a held grant. Reads find their grants through these rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(crate) struct ReadableRow(pub(crate) u16);

impl Coded for ReadableRow {}

/// Stores the new keys of a `KeysChanged` entry.
pub fn apply_keys_changed(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &mut Grant,
    entry: &Authorized<KeysChanged>,
) -> StepResult<()> {
    let Some(payload) = entry.payload() else {
        return Ok(());
    };

    let payload = KeysPayload::decode(payload).map_err(|_| Misbehaviour::Malformed)?;
    if payload.keys.len() != entry.body().keys.len() {
        return Err(Misbehaviour::Malformed.into());
    }

    for ((index, epoch), key) in entry.body().keys.iter().zip(&payload.keys) {
        let Some(lent) = grant.selectors.get_mut(usize::from(*index)) else {
            return Err(Misbehaviour::Malformed.into());
        };

        let is_newest = (lent.epoch..=EPOCH_MAX).contains(epoch);
        if lent.revoked_at.is_none() && grant.ended.is_none() && is_newest {
            lent.epoch = *epoch;
            let row = Key::field_key(grant.scoped(), *index, *epoch);
            // A stored key is never replaced, or the cells under it would look like damage.
            if !tx.has(&row)? && charge_for_key(tx, peer, grant, *index)? {
                tx.put(&row, &FieldKeyRow(StoredKey::from_bytes(key)));
            }
        }
    }

    grant.save(tx);
    Ok(())
}

/// Returns whether another key of this selector may be stored. Beyond [`FREE_KEYS`], each is
/// charged to the peer's budget.
fn charge_for_key(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &Grant,
    index: u16,
) -> StepResult<bool> {
    let stored = tx.count_up_to(&Key::field_keys_of(grant.scoped(), index), FREE_KEYS)?;
    Ok(stored < FREE_KEYS
        || Budget::SpareKeys
            .charge(tx, peer, budget::SELECTOR_BYTES)?
            .is_some())
}

/// Stores the cells that are newer than ours. Each must decrypt for exactly its granted selector
/// and record.
pub fn apply_cells(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    entry: &Authorized<Cells>,
) -> StepResult<()> {
    if grant.ended.is_some() {
        return Ok(());
    }

    let mut sealed_cells = decode_sealed_cells(entry)?.into_iter();
    let mut incoming = IncomingCells::default();
    let lines_before = held_address_lines(tx, grant)?;
    for cell in &entry.body().cells {
        // The lender withdrew the new lines of this address, and resends the change whole.
        if cell.gone
            && entry.payload().is_none()
            && grant.has_value_beside(cell, &entry.body().cells)
        {
            continue;
        }

        let sealed = if cell.gone { None } else { sealed_cells.next() };
        incoming.receive(tx, relationship, grant, cell, sealed)?;
    }

    let given = std::mem::take(&mut incoming.given);
    gift::store_delivery(tx, relationship, grant, given)?;
    grant.last_delivery = Some(entry.at());
    grant.save(tx);

    feed::mark_changed(tx, relationship.id)?;
    record_changes(tx, grant, &incoming, &lines_before)?;
    if !incoming.removed.is_empty() {
        purge_removed(tx, relationship, grant, incoming.removed)?;
    }
    Ok(())
}

/// The indexes of the lines that we hold a value for, of the addresses that a grant lends by name.
fn held_address_lines(tx: &Tx<'_>, grant: &Grant) -> StoreResult<Vec<u16>> {
    let mut held = Vec::new();
    for index in grant.live_indexes() {
        let line = grant.selector(index);
        if Line::of(line).is_none() || !postal::is_in_named_address(line, grant.live_selectors()) {
            continue;
        }

        let key = Key::cell(grant.scoped(), index, None);
        if tx.get_raw(&key)?.is_some() {
            held.push(index);
        }
    }
    Ok(held)
}

/// Records in a company's feed what an entry changed and removed. An address that gains or loses a
/// line has changed, as long as it has a street or a PO box. `lines_before` is what
/// [`held_address_lines`] gave before the entry.
fn record_changes(
    tx: &mut Tx<'_>,
    grant: &Grant,
    incoming: &IncomingCells,
    lines_before: &[u16],
) -> StoreResult<()> {
    let lines_now = held_address_lines(tx, grant)?;
    let has_place = |index: u16, held: &[u16]| {
        held.iter().any(|other| {
            let other = grant.selector(*other);
            matches!(Line::of(other), Some(Line::Street | Line::PostBox))
                && postal::are_of_one_address(grant.selector(index), other)
        })
    };

    let mut changed = incoming.replaced.clone();
    for index in &lines_now {
        if !lines_before.contains(index) && has_place(*index, lines_before) {
            changed.push(*index);
        }
    }

    let mut removed = Vec::new();
    for cell in &incoming.removed {
        if has_place(cell.selector, &lines_now) {
            changed.push(cell.selector);
        } else {
            removed.push(cell.selector);
        }
    }

    record_in_feed(tx, grant, ActivityKind::Changed, &changed)?;
    record_in_feed(tx, grant, ActivityKind::Removed, &removed)
}

/// The sealed cells of an entry, one for each reference that is not a removal. There are none if
/// the lender has dropped the payload.
fn decode_sealed_cells(entry: &Authorized<Cells>) -> Result<Vec<ByteBuf>, Misbehaviour> {
    let Some(payload) = entry.payload() else {
        return Ok(Vec::new());
    };

    let payload = CellsPayload::decode(payload).map_err(|_| Misbehaviour::Malformed)?;
    let expected = entry.body().cells.iter().filter(|cell| !cell.gone).count();
    if payload.cells.len() != expected {
        return Err(Misbehaviour::Malformed);
    }
    Ok(payload.cells)
}

/// What the cells of one entry have changed so far.
#[derive(Default)]
struct IncomingCells {
    /// Cached field keys, by selector index and epoch.
    keys: BTreeMap<(u16, u32), Option<SecretKey>>,
    /// The cells that were deleted.
    removed: Vec<CellRef>,
    /// The values of a gift, with their local paths.
    given: Vec<(FieldPath, Value)>,
    /// The indexes of the selectors under which a value changed.
    replaced: Vec<u16>,
}

impl IncomingCells {
    /// Applies one cell or removal, unless its selector has ended or we hold something newer.
    fn receive(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        grant: &mut Grant,
        cell: &CellRef,
        sealed: Option<ByteBuf>,
    ) -> StepResult<()> {
        let Some(lent) = grant.live_at(cell.selector) else {
            return Ok(());
        };
        // A cell names a record's pseudonym exactly if its selector is a column.
        if cell.record.is_some() != matches!(lent.selector, Selector::Column { .. }) {
            return Ok(());
        }

        // A restored lender reuses earlier version numbers under a later epoch, so the epoch is
        // compared first.
        let age = (cell.epoch, cell.version);
        let key = Key::cell(grant.scoped(), cell.selector, cell.record);
        let held = match tx.get_raw(&key)? {
            Some(stored) => Some(HeldCell::decode(&stored)?.recency()),
            None => None,
        };
        if cell.gone {
            if held.is_some_and(|held| held <= age) {
                self.remove(tx, grant, cell)?;
            }
            return Ok(());
        }

        // Within one epoch, only a grant that follows changes may replace a value.
        let is_newer = held.is_none_or(|(epoch, version)| {
            epoch < cell.epoch || ((epoch, version) < age && grant.mode == Mode::Follow)
        });
        // Keys of older epochs may be about to be destroyed, which would orphan a cell under one.
        if !is_newer || cell.epoch < lent.epoch {
            return Ok(());
        }
        let Some(sealed) = sealed else { return Ok(()) };
        let Some(field_key) = self.load_key(tx, grant, cell)? else {
            return Ok(());
        };

        let binding = grant.cell_binding(relationship, cell.selector, cell.record, age);
        let content = open_cell(field_key, &binding, &sealed).ok_or(Misbehaviour::Forged)?;
        if grant.mode == Mode::Give {
            // No cell is stored, so nothing that drops cells can take a gift away.
            let path = gift::local_path(relationship, &lent.selector, cell.record);
            self.given.push((path, content.value));
        } else {
            // A later epoch may bring the same value again, so it is not counted as a change.
            if held.is_some_and(|(epoch, _)| epoch == cell.epoch) {
                self.replaced.push(cell.selector);
            }
            let held = HeldCell {
                version: cell.version,
                epoch: cell.epoch,
                received: tx.wall(),
                sealed: &sealed,
            };
            tx.put_raw(&key, held.encode());
            note_cell_changed(tx, grant, cell);
        }

        if cell.record.is_none() {
            destroy_older_keys(tx, grant.scoped(), cell.selector, cell.epoch)?;
            self.keys
                .retain(|(selector, epoch), _| *selector != cell.selector || *epoch >= cell.epoch);
        }
        grant.delivered_through = grant.delivered_through.max(cell.version);
        Ok(())
    }

    /// Deletes a cell. A single field's keys are destroyed with it.
    fn remove(&mut self, tx: &mut Tx<'_>, grant: &Grant, cell: &CellRef) -> StoreResult<()> {
        tx.delete(&Key::cell(grant.scoped(), cell.selector, cell.record));
        if cell.record.is_none() {
            destroy_keys(tx, grant.scoped(), &[cell.selector])?;
            self.keys
                .retain(|(selector, _), _| *selector != cell.selector);
        }
        note_cell_changed(tx, grant, cell);
        self.removed.push(cell.clone());
        Ok(())
    }

    /// Returns the field key for a cell, from the cache if possible. `None` if we don't have the
    /// key of its epoch.
    fn load_key(
        &mut self,
        tx: &Tx<'_>,
        grant: &Grant,
        cell: &CellRef,
    ) -> StoreResult<Option<&SecretKey>> {
        let key = match self.keys.entry((cell.selector, cell.epoch)) {
            Entry::Occupied(cached) => cached.into_mut(),
            Entry::Vacant(slot) => slot.insert(load_field_key(
                tx,
                grant.scoped(),
                cell.selector,
                cell.epoch,
            )?),
        };
        Ok(key.as_ref())
    }
}

/// Has watchers notified of a cell that was written or deleted.
fn note_cell_changed(tx: &mut Tx<'_>, grant: &Grant, cell: &CellRef) {
    let changed = ChangedCell {
        grant: grant.scoped(),
        selector: cell.selector,
        record: cell.record,
    };
    tx.note_loans_changed(grant.relationship, Some(changed));
}

/// Completes the removal of cells that were just deleted: it updates a company's downloads, makes
/// their old keys unreadable, and confirms the purge to the lender once all our systems have
/// dropped their copies.
fn purge_removed(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &Grant,
    cells: Vec<CellRef>,
) -> StepResult<()> {
    let indexes: Vec<_> = cells.iter().map(|cell| cell.selector).collect();
    downloads::mark_due_for_selectors(tx, grant.relationship, grant.id, &indexes)?;

    // The keys of removed single fields remain in the store's old bytes, sealed with the key of the
    // grant's bucket.
    if cells.iter().any(|cell| cell.record.is_none()) {
        Job::schedule_reseal(tx, grant.id.as_bytes()[0])?;
    }

    let purged = Purged::Cells {
        grant: grant.id,
        cells,
    };
    purges::confirm_purge(tx, relationship, purged)?;
    Ok(())
}

/// Applies a revocation. The selectors' keys are destroyed in this step, and a job then deletes
/// their cells and sends `Purged`.
pub fn apply_revoked(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    entry: &Authorized<Revoked>,
) -> StepResult<()> {
    let at = entry.at();
    let named = entry.body().selectors.iter().copied();
    let known: Vec<u16> = named
        .filter(|index| grant.lent_at(*index).is_some())
        .collect();
    if known.is_empty() {
        return Err(Misbehaviour::Malformed.into());
    }

    // Repeating a revocation must cost us nothing.
    let is_live = |index: &u16| grant.selectors[usize::from(*index)].revoked_at.is_none();
    let (live, already_revoked): (Vec<u16>, Vec<u16>) = known.into_iter().partition(is_live);
    // After a restore the lender may have lost our `Purged`. It asks for it again by repeating the
    // revocation.
    if !already_revoked.is_empty() && incarnation::is_peer_log_resumed(tx, relationship)? {
        Job::schedule_repeated_purge(tx, relationship.id, grant.id, already_revoked)?;
    }
    Ok(end_selectors(tx, relationship, grant, &live, at)?)
}

/// Ends the selectors at `indexes` of a grant that we hold, which the lender revoked at `at`. It
/// destroys their keys and starts the purge of their cells. The grant ends with its last selector.
pub(crate) fn end_selectors(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    indexes: &[u16],
    at: Timestamp,
) -> StoreResult<()> {
    if indexes.is_empty() {
        return Ok(());
    }

    drop_selectors(tx, relationship, grant, indexes, at)?;
    record_in_feed(tx, grant, ActivityKind::TookBack, indexes)?;
    if grant.live_indexes().is_empty() {
        grant.ended = Some(Ended::Revoked { at });
        cancel_expiry(tx, grant);
    }

    grant.save(tx);
    grant_history::emit_early_end(tx, relationship, grant, indexes, at);
    Ok(())
}

/// Marks selectors as revoked, destroys their keys, and starts the job that purges their cells.
fn drop_selectors(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    indexes: &[u16],
    at: Timestamp,
) -> StoreResult<()> {
    destroy_keys(tx, grant.scoped(), indexes)?;
    for index in indexes {
        grant.selectors[usize::from(*index)].revoked_at = Some(at);
        // A single field's cell is deleted immediately. The job deletes columns over several steps.
        tx.delete(&Key::cell(grant.scoped(), *index, None));
    }

    grant.purge = PurgeState::Awaited;
    downloads::mark_due_for_selectors(tx, grant.relationship, grant.id, indexes)?;
    feed::mark_changed(tx, relationship.id)?;
    Job::Purge {
        relationship: relationship.id,
        grant: grant.id,
        selectors: indexes.to_vec(),
    }
    .start(tx);
    Ok(())
}

/// Ends a grant that we hold in the way that `ended` says. It destroys all its keys, starts the job
/// that purges its cells, and notifies watchers.
pub(crate) fn drop_all(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    ended: Ended,
) -> StoreResult<()> {
    let (Ended::Revoked { at } | Ended::Expired { at }) = ended;
    let indexes = grant.live_indexes();
    if !indexes.is_empty() {
        drop_selectors(tx, relationship, grant, &indexes, at)?;
    }

    if matches!(ended, Ended::Expired { .. }) {
        // The grant expired, so its selectors do not count as revoked.
        for index in &indexes {
            grant.selectors[usize::from(*index)].revoked_at = None;
        }
        grant_history::emit_for_grant(tx, relationship, EventKind::Expired, grant, at);
    } else if !indexes.is_empty() {
        grant_history::emit_early_end(tx, relationship, grant, &indexes, at);
    }

    grant.ended = Some(ended);
    cancel_expiry(tx, grant);
    grant.save(tx);
    Ok(())
}

/// Updates a grant that we hold after a restore. `listed` has the index and epoch of each selector
/// that the lender still lends, and all other selectors end. The lender resends the listed ones
/// under a later epoch, so their older cells are dropped.
pub(crate) fn resume_after_restore(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    listed: &[(u16, u32)],
    at: Timestamp,
) -> StoreResult<()> {
    let is_listed = |index: &u16| listed.iter().any(|(other, _)| other == index);
    let (continuing, unlisted): (Vec<u16>, Vec<u16>) =
        grant.live_indexes().into_iter().partition(is_listed);
    if continuing.is_empty() {
        let ended = Ended::Revoked { at };
        drop_all(tx, relationship, grant, ended)?;
    } else if !unlisted.is_empty() {
        drop_selectors(tx, relationship, grant, &unlisted, at)?;
        grant.save(tx);
        grant_history::emit_early_end(tx, relationship, grant, &unlisted, at);
    }

    if continuing.is_empty() || grant.mode == Mode::Reference {
        return Ok(());
    }

    let mut below = Vec::with_capacity(continuing.len());
    for index in continuing {
        let lent = &mut grant.selectors[usize::from(index)];
        lent.epoch = lent.epoch.saturating_add(1).min(EPOCH_MAX);
        below.push((index, lent.epoch));
    }

    grant.save(tx);
    Job::DropOlder {
        grant: grant.scoped(),
        below,
        after: None,
        lender: Some(relationship.id),
    }
    .start(tx);
    Ok(())
}
