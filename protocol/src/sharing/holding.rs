//! The holder's side of a grant: stores incoming keys and cells, and drops them when the grant is
//! revoked or its expiry is confirmed.

use std::collections::{BTreeMap, BTreeSet, btree_map::Entry};

use allod_crypto::SecretKey;

use crate::{
    model::{
        codec::Coded,
        limits::{EPOCH_MAX, LEASE_MAX, LEASE_MIN},
        path::Selector,
        time::Timestamp,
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
        downloads,
        feed::{self, ActivityKind},
        field_keys::{FieldKeyRow, destroy_keys, destroy_older_keys, field_key},
        gift,
        grant::{Ended, Grant, forget_end},
        grant_history, recipients, sweeps, systems,
    },
    step::{
        command::{Direction, Mode, NodeKind, Purge},
        job::{Announce, Job},
        secret::StoredKey,
        store::StoreResult,
        table::Key,
        tx::{Misbehaviour, StepResult, Tx},
    },
    wire::{
        body::{Cells, CellsPayload, Granted, KeysChanged, KeysPayload, Purged, Revoked},
        recall::SpentSweeps,
    },
};

/// The keys of one selector that cost nothing: the present one and the next.
const FREE_KEYS: usize = 2;

/// Stores a received grant and its keys. It is ignored if it exceeds the peer's budget, or is a
/// gift from a peer that is not a company.
pub fn granted(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    order: &Authorized<Granted>,
) -> StepResult<()> {
    let body = order.body();
    if body.mode == Mode::Give && relationship.their_profile.kind != NodeKind::Vendor {
        return Ok(());
    }
    let SpentSweeps(earlier_sweeps) = order.extras().get().unwrap_or_default();
    sweeps::spend(tx, relationship.id, &earlier_sweeps)?;
    let named = recipients::heard(order.extras().get(), &body.selectors);
    let weight = budget::weight(&body.selectors, &[]) + recipients::weight(&named);
    let Some(position) = Budget::TheirGrants.charge(tx, relationship, weight)? else {
        return Ok(());
    };
    let [least, most] = [LEASE_MIN, LEASE_MAX].map(|lease| lease.as_secs() * 1_000);
    let lease_ms = body.lease_ms.map(|lease| lease.clamp(least, most));
    let mut grant = Grant::new(
        relationship.id,
        Direction::Held,
        Granted {
            lease_ms,
            ..body.clone()
        },
    );
    grant.order = position;
    grant.recipients = named;
    if let Some(payload) = order.payload() {
        let payload = KeysPayload::decode(payload).map_err(|_| Misbehaviour::Malformed)?;
        if payload.keys.len() != grant.selectors.len() {
            return Err(Misbehaviour::Malformed.into());
        }
        for (place, key) in (0..).zip(&payload.keys) {
            tx.put(
                &Key::field_key(grant.scoped(), place, 0),
                &FieldKeyRow(StoredKey::from_bytes(key)),
            );
        }
    }
    for (place, lent) in (0..).zip(&grant.selectors) {
        let tag = tx.selector_tag(&lent.selector);
        tx.put(
            &Key::readable(relationship.id, tag, grant.id),
            &Readable(place),
        );
    }
    grant.begin(tx)?;
    tell_feed(tx, &grant, ActivityKind::Lent, &grant.live_selectors())?;
    if let Some(ask) = grant.ask {
        ask::answered_by(tx, relationship, ask, &grant)?;
    }
    grant_history::of_grant(tx, relationship, "granted", &grant, order.at());

    if grant.mode != Mode::Give
        && let Some(swept_at) =
            sweeps::overtaken_at(tx, relationship.id, order.at(), &earlier_sweeps)?
    {
        let places = grant.live_selectors();
        end_selectors(tx, relationship, &mut grant, &places, swept_at)?;
    }
    Ok(())
}

/// Notes in a company's feed what the lender did with these selectors.
fn tell_feed(
    tx: &mut Tx<'_>,
    grant: &Grant,
    deed: ActivityKind,
    places: &[u16],
) -> StoreResult<()> {
    if places.is_empty() || grant.mode == Mode::Give {
        return Ok(());
    }
    let lent = indices(places)
        .into_iter()
        .map(|place| grant.selectors[place].selector.clone());
    feed::did(tx, grant.relationship, deed, lent.collect())
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(crate) struct Readable(pub(crate) u16);

impl Coded for Readable {}

/// Stores the new keys of a `KeysChanged` entry.
pub fn keys(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    grant: &mut Grant,
    order: &Authorized<KeysChanged>,
) -> StepResult<()> {
    let Some(payload) = order.payload() else {
        return Ok(());
    };
    let payload = KeysPayload::decode(payload).map_err(|_| Misbehaviour::Malformed)?;
    if payload.keys.len() != order.body().keys.len() {
        return Err(Misbehaviour::Malformed.into());
    }
    for ((place, epoch), key) in order.body().keys.iter().zip(&payload.keys) {
        let Some(lent) = grant.selectors.get_mut(usize::from(*place)) else {
            return Err(Misbehaviour::Malformed.into());
        };
        let is_newest = (lent.epoch..=EPOCH_MAX).contains(epoch);
        if lent.taken_back.is_none() && grant.ended.is_none() && is_newest {
            lent.epoch = *epoch;
            let row = Key::field_key(grant.scoped(), *place, *epoch);
            // A stored key is never replaced, or the cells under it would look like damage.
            if !tx.has(&row)?
                && (tx.count_up_to(&Key::field_keys_of(grant.scoped(), *place), FREE_KEYS)?
                    < FREE_KEYS
                    || Budget::SpareKeys
                        .charge(tx, peer, budget::SELECTOR_BYTES)?
                        .is_some())
            {
                tx.put(&row, &FieldKeyRow(StoredKey::from_bytes(key)));
            }
        }
    }
    grant.save(tx);
    Ok(())
}

/// Stores the cells that are newer than ours. Each must decrypt for exactly its granted selector
/// and record.
pub fn cells(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    order: &Authorized<Cells>,
) -> StepResult<()> {
    if grant.ended.is_some() {
        return Ok(());
    }
    let payload = match order.payload() {
        Some(payload) => {
            CellsPayload::decode(payload)
                .map_err(|_| Misbehaviour::Malformed)?
                .cells
        }
        None => Vec::new(),
    };
    let dropped = order.payload().is_none();
    let expected = order.body().cells.iter().filter(|cell| !cell.gone).count();
    if !dropped && payload.len() != expected {
        return Err(Misbehaviour::Malformed.into());
    }
    let mut sealed = payload.into_iter();
    let mut keys: BTreeMap<(u16, u32), Option<SecretKey>> = BTreeMap::new();
    let mut gone = Vec::new();
    let mut given = Vec::new();
    let mut replaced = Vec::new();
    for cell in &order.body().cells {
        let arrived = if cell.gone {
            None
        } else {
            sealed.next().map(serde_bytes::ByteBuf::into_vec)
        };
        let Some(lent) = grant.still_lent(cell.selector) else {
            continue;
        };
        if cell.record.is_some() != matches!(lent.selector, Selector::Column { .. }) {
            continue;
        }
        let selector = lent.selector.clone();
        let newest_epoch = lent.epoch;
        let key = Key::cell(grant.scoped(), cell.selector, cell.record);
        let held = match tx.get_raw(&key)? {
            Some(stored) => Some(HeldCell::read(&stored)?.age()),
            None => None,
        };
        // A restored lender reuses earlier version numbers under a later epoch, so the epoch is
        // compared first.
        let age = (cell.epoch, cell.version);
        if cell.gone {
            if held.is_some_and(|held| held <= age) {
                tx.delete(&key);
                if cell.record.is_none() {
                    destroy_keys(tx, grant.scoped(), &[cell.selector])?;
                    keys.retain(|(selector, _), _| *selector != cell.selector);
                }
                gone.push(cell.clone());
            }
            continue;
        }
        let newer =
            held.is_none_or(|held| held.0 < cell.epoch || held < age && grant.mode == Mode::Follow);
        // Keys of older epochs may be about to be destroyed, which would orphan a cell under one.
        if !newer || cell.epoch < newest_epoch {
            continue;
        }
        let Some(sealed) = arrived else {
            continue;
        };
        let place = (cell.selector, cell.epoch);
        if let Entry::Vacant(unknown) = keys.entry(place) {
            unknown.insert(field_key(tx, grant.scoped(), place.0, place.1)?);
        }
        let Some(Some(field_key)) = keys.get(&place) else {
            continue;
        };
        let bound_to = grant.cell_place(relationship, cell.selector, cell.record, age);
        let content = open_cell(field_key, &bound_to, &sealed).ok_or(Misbehaviour::Forged)?;
        if grant.mode == Mode::Give {
            // No cell is stored, so nothing that drops cells can take a gift away.
            given.push((
                gift::path_of(relationship, &selector, cell.record),
                content.value,
            ));
        } else {
            // A later epoch may bring the same value again.
            replaced.extend(
                held.filter(|held| held.0 == cell.epoch)
                    .map(|_| cell.selector),
            );
            let held = HeldCell {
                version: cell.version,
                epoch: cell.epoch,
                received: tx.wall(),
                sealed: &sealed,
            };
            tx.put_raw(&key, held.encode());
        }
        if cell.record.is_none() {
            destroy_older_keys(tx, grant.scoped(), cell.selector, cell.epoch)?;
            keys.retain(|(selector, epoch), _| *selector != cell.selector || *epoch >= cell.epoch);
        }
        grant.delivered_through = grant.delivered_through.max(cell.version);
    }
    gift::keep(tx, relationship, grant, given)?;
    grant.last_delivery = Some(order.at());
    grant.save(tx);
    feed::moved(tx, relationship.id)?;
    tell_feed(tx, grant, ActivityKind::Changed, &replaced)?;
    if !gone.is_empty() {
        let places = Vec::from_iter(gone.iter().map(|cell| cell.selector));
        tell_feed(tx, grant, ActivityKind::Removed, &places)?;
        downloads::ended(tx, grant, &places)?;
        // The keys of removed single fields remain in the store's old bytes, sealed with the key of
        // the grant's bucket.
        if gone.iter().any(|cell| cell.record.is_none()) {
            Job::reseal(tx, grant.id.as_bytes()[0])?;
        }
        systems::confirm_purge(
            tx,
            relationship,
            Purged::Cells {
                grant: grant.id,
                cells: gone,
            },
        )?;
    }
    let changed = order
        .body()
        .cells
        .iter()
        .map(|cell| usize::from(cell.selector))
        .collect();
    grant_history::of_selectors(
        tx,
        relationship,
        "field_changed",
        grant,
        &changed,
        order.at(),
    );
    Ok(())
}

/// Applies a revocation. The selectors' keys are destroyed in this step, and a job then deletes
/// their cells and sends `Purged`.
pub fn revoked(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    order: &Authorized<Revoked>,
) -> StepResult<()> {
    let at = order.at();
    let named = order.body().selectors.iter().copied();
    let known: Vec<u16> = named.filter(|place| grant.lent(*place).is_some()).collect();
    if known.is_empty() {
        return Err(Misbehaviour::Malformed.into());
    }
    // Repeating a revocation must cost us nothing.
    let here = |place: &u16| grant.selectors[usize::from(*place)].taken_back.is_none();
    let (places, selectors): (Vec<u16>, Vec<u16>) = known.into_iter().partition(here);
    // After a restore the lender may have lost our `Purged`. It asks for it again by repeating the
    // revocation.
    if !selectors.is_empty() && incarnation::is_resumed(tx, relationship)? {
        Job::purge_again(tx, relationship.id, grant.id, selectors)?;
    }
    Ok(end_selectors(tx, relationship, grant, &places, at)?)
}

/// Ends these selectors, which their lender has taken back.
pub(crate) fn end_selectors(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    places: &[u16],
    at: Timestamp,
) -> StoreResult<()> {
    if places.is_empty() {
        return Ok(());
    }
    drop_selectors(tx, relationship, grant, places, at, Announce::Tell)?;
    tell_feed(tx, grant, ActivityKind::TookBack, places)?;
    if grant.live_selectors().is_empty() {
        grant.ended = Some(Ended::Revoked { at });
        forget_end(tx, grant);
    }
    grant.save(tx);
    grant_history::of_selectors(tx, relationship, "revoked", grant, &indices(places), at);
    Ok(())
}

fn indices(places: &[u16]) -> BTreeSet<usize> {
    places.iter().copied().map(usize::from).collect()
}

fn drop_selectors(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    places: &[u16],
    at: Timestamp,
    announce: Announce,
) -> StoreResult<()> {
    destroy_keys(tx, grant.scoped(), places)?;
    for place in places {
        grant.selectors[usize::from(*place)].taken_back = Some(at);
        // A single field's cell is deleted immediately. The job deletes columns over several steps.
        tx.delete(&Key::cell(grant.scoped(), *place, None));
    }
    grant.purge = Purge::Awaited;
    downloads::ended(tx, grant, places)?;
    feed::moved(tx, relationship.id)?;
    Job::Purge {
        relationship: relationship.id,
        grant: grant.id,
        selectors: places.to_vec(),
        announce,
    }
    .start(tx);
    Ok(())
}

/// Drops all keys and cells of a grant that we hold.
pub(crate) fn drop_all(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    ended: Ended,
    announce: Announce,
) -> StoreResult<()> {
    let (Ended::Revoked { at } | Ended::Expired { at }) = ended;
    let places = grant.live_selectors();
    if !places.is_empty() {
        drop_selectors(tx, relationship, grant, &places, at, announce)?;
    }
    if matches!(ended, Ended::Expired { .. }) {
        // The grant expired, so its selectors do not count as taken back.
        for place in &places {
            grant.selectors[usize::from(*place)].taken_back = None;
        }
    }
    grant.ended = Some(ended);
    forget_end(tx, grant);
    grant.save(tx);
    Ok(())
}

/// Applies the lender's statement after a restore. Selectors that it does not list end. The rest
/// are resent under a later epoch, so their older cells are dropped.
pub(crate) fn resumed(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    live: &[(u16, u32)],
    at: Timestamp,
) -> StoreResult<()> {
    let goes_on = |place: &u16| live.iter().any(|(other, _)| other == place);
    let (going, gone): (Vec<u16>, Vec<u16>) = grant.live_selectors().into_iter().partition(goes_on);
    if going.is_empty() {
        drop_all(
            tx,
            relationship,
            grant,
            Ended::Revoked { at },
            Announce::Tell,
        )?;
    } else if !gone.is_empty() {
        drop_selectors(tx, relationship, grant, &gone, at, Announce::Tell)?;
        grant.save(tx);
    }
    if !gone.is_empty() {
        grant_history::of_selectors(tx, relationship, "revoked", grant, &indices(&gone), at);
    }
    if going.is_empty() || grant.mode == Mode::Reference {
        return Ok(());
    }
    let mut below = Vec::with_capacity(going.len());
    for place in going {
        let lent = &mut grant.selectors[usize::from(place)];
        lent.epoch = lent.epoch.saturating_add(1).min(EPOCH_MAX);
        below.push((place, lent.epoch));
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
