//! The lender's side of a grant's end: revokes it, or closes it when it expires.

use crate::{
    model::{id::RelationshipId, path::Selector, time::Timestamp},
    peer::{case::Case, log, relationship::Relationship},
    sharing::{
        delivery,
        field_keys::destroy_keys,
        grant::{Ended, Grant, cancel_expiry, overlap},
        grant_history,
        recalls::Recalls,
    },
    step::{
        command::{EventKind, Mode, PurgeState, RevokedGrant},
        job::Job,
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::{
        body::{Cells, Granted, KeysChanged, Revoked},
        extras::{Automatic, Extras},
        kind::EntryKind,
    },
};

/// Revokes selectors of one grant (`docs/protocol/core.md` §15). In one step it appends the entry,
/// lists the recall, destroys the keys and drops unacknowledged payloads.
pub(crate) fn revoke(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    indexes: &[u16],
) -> StepResult<RevokedGrant> {
    revoke_as(tx, relationship, grant, indexes, None)
}

/// Works like [`revoke`]. The entry says if it is `automatic`, and not its person's act.
pub(crate) fn revoke_as(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    indexes: &[u16],
    automatic: Option<Automatic>,
) -> StepResult<RevokedGrant> {
    // The entry precedes whatever replaces the dropped payloads, so that nothing later appears to
    // be lent under these selectors.
    let own_log = log::load_own(tx, relationship)?;
    grant.revoked_in = Some((own_log.log, own_log.next_sequence));
    let body = Revoked {
        grant: grant.id,
        selectors: indexes.to_vec(),
    };
    let extras = Extras::from_option(automatic.as_ref());
    log::append_with_extras(tx, relationship, &body, &extras, None)?;

    Recalls::add_revocation(tx, grant)?;
    stop_lending(tx, relationship, grant, indexes)
}

/// Ends the selectors at `indexes` of a grant of ours, without notifying the peer. It destroys
/// their keys, stops their delivery, notifies watchers, and begins to await the holder's purge. The
/// grant ends with its last selector. Returns a description of what was revoked.
pub(crate) fn stop_lending(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    indexes: &[u16],
) -> StepResult<RevokedGrant> {
    let at = tx.wall();
    for index in indexes {
        grant.selectors[usize::from(*index)].revoked_at = Some(at);
    }

    drop_keys_and_followers(tx, grant, indexes)?;
    grant.backfill.retain(|(index, _)| !indexes.contains(index));
    let remaining = grant.live_indexes();
    withdraw_flights(tx, relationship, grant, indexes)?;
    grant.purge = PurgeState::Awaited;
    if remaining.is_empty() {
        grant.ended = Some(Ended::Revoked { at });
        cancel_expiry(tx, grant);
        drop_pending_delivery(tx, grant)?;
    }

    grant.save(tx);
    grant_history::emit_early_end(tx, relationship, grant, indexes, at);
    Ok(RevokedGrant {
        mode: grant.mode,
        grant: grant.id.to_string(),
        selectors: grant.selectors_at(indexes),
        address: grant.address.as_ref().map(ToString::to_string),
        order: grant.order_name(),
        at,
        delivered_through: grant.delivered_through,
    })
}

/// Destroys the keys of a grant's selectors at `indexes`, and unregisters them from changes of
/// their fields.
fn drop_keys_and_followers(tx: &mut Tx<'_>, grant: &Grant, indexes: &[u16]) -> StoreResult<()> {
    for index in indexes {
        tx.delete(&Key::follower(
            tx.selector_tag(&grant.followed_selector(*index)),
            grant.id,
        ));
    }
    destroy_keys(tx, grant.scoped(), indexes)
}

/// Drops all unacknowledged payloads of a grant, because its selectors at `indexes` have ended.
/// Cells of other selectors in them are queued again. Keys in them are destroyed, so that the next
/// cells use fresh ones.
fn withdraw_flights(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    indexes: &[u16],
) -> StepResult<()> {
    let log = log::load_own(tx, relationship)?.log;
    for sequence in std::mem::take(&mut grant.unacknowledged) {
        log::drop_payload(tx, relationship.id.scope(log), sequence);
        tx.delete(&Key::flight(log, sequence));
        let Some(wire) = log::load_body(tx, relationship, log, sequence)? else {
            continue;
        };

        if let Some(cells) = wire.decode_as::<Cells>() {
            for cell in &cells.cells {
                if !indexes.contains(&cell.selector) {
                    delivery::mark_due_again(tx, grant, cell)?;
                }
            }
        } else if wire.kind == Granted::KIND {
            destroy_keys(tx, grant.scoped(), &grant.live_indexes())?;
        } else if let Some(keys) = wire.decode_as::<KeysChanged>() {
            for (index, _) in keys.keys {
                destroy_keys(tx, grant.scoped(), &[index])?;
            }
        }
    }
    Ok(())
}

/// Deletes what an ended grant still had to deliver, and the versions that it lent once.
fn drop_pending_delivery(tx: &mut Tx<'_>, grant: &Grant) -> StoreResult<()> {
    if grant.mode == Mode::Once {
        tx.delete_all(&Key::once_versions_of(grant.id))?;
    }
    if tx.has_any(&Key::due_of(grant.id))? {
        Job::DropDue { grant: grant.id }.start(tx);
    }
    Ok(())
}

/// Lists the active grants to this peer that overlap these selectors, as pairs of grant id and
/// selector. `skips_orders` leaves out the loans of orders, which don't overlap each other.
pub(crate) fn find_overlapping(
    tx: &Tx<'_>,
    relationship: RelationshipId,
    selectors: &[Selector],
    skips_orders: bool,
) -> StoreResult<Vec<(String, Selector)>> {
    let mut found = Vec::new();
    for grant in Grant::load_open_with(tx, relationship)? {
        if !grant.is_lending(tx.wall()) || (skips_orders && grant.parcel.is_some()) {
            continue;
        }
        for index in grant.live_indexes() {
            // Two grants of the same line may lend different addresses.
            let source = grant.followed_selector(index);
            if selectors.iter().any(|selector| overlap(&source, selector)) {
                found.push((grant.id.to_string(), grant.selector(index).clone()));
            }
        }
    }
    Ok(found)
}

/// Ends an expired grant of ours: destroys its keys, and withdraws the payloads that the peer did
/// not fetch.
pub(crate) fn close_expired(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    end: Timestamp,
) -> StepResult<()> {
    let indexes = grant.live_indexes();
    grant.ended = Some(Ended::Expired { at: end });
    withdraw_flights(tx, relationship, grant, &indexes)?;
    drop_keys_and_followers(tx, grant, &indexes)?;
    grant.backfill.clear();
    grant.purge = PurgeState::Awaited;
    drop_pending_delivery(tx, grant)?;
    // The holder may have sent its only `Purged` already. With no indexes, this checks for that and
    // saves the grant.
    grant.mark_purged(tx, &[]);
    grant_history::emit_for_grant(tx, relationship, EventKind::Expired, grant, end);
    Ok(())
}
