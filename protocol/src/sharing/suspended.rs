//! Suspends grants that would now cover different records, until the person consents again.
//!
//! Suspending revokes the grant with an ordinary entry, so nothing more is sent and the holder
//! drops its copy. Its selectors are stored, and resuming lends them in a new grant.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{GrantId, RelationshipId},
        path::Selector,
    },
    peer::{
        case::Case,
        relationship::{PeerRef, Relationship},
        subject,
    },
    record,
    sharing::{
        grant::{Ended, Grant, GrantTerms},
        lending::is_in_lendable_address,
        revocation::revoke_as,
    },
    step::{
        command::{Direction, NodeKind, RevokedGrant},
        store::{StoreFault, StoreResult},
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::extras::Automatic,
};

/// The selectors that were live when the grant was suspended.
#[derive(Debug, Serialize, Deserialize)]
struct SuspendedRow(Vec<Selector>);

impl Coded for SuspendedRow {}

fn key(grant: &Grant) -> Key {
    Key::suspended(grant.relationship, grant.id)
}

/// Suspends every grant of ours that has a column (`*`): it revokes the grant, and stores its
/// selectors for [`resume`]. `kind` is the home's new kind.
pub(crate) fn suspend_column_grants(tx: &mut Tx<'_>, kind: NodeKind) -> StepResult<()> {
    for mut grant in Grant::load_all_open(tx)? {
        let indexes = grant.live_indexes();
        let selectors = grant.selectors_at(&indexes);
        let has_column = selectors
            .iter()
            .any(|selector| matches!(selector, Selector::Column { .. }));
        if grant.direction != Direction::Given || !has_column {
            continue;
        }

        let relationship = Relationship::load(tx, grant.relationship)?;
        revoke_as(
            tx,
            &relationship,
            &mut grant,
            &indexes,
            Some(Automatic::RESTORE),
        )?;
        tx.put(&key(&grant), &SuspendedRow(selectors));
        if kind == NodeKind::Company && relationship.can_be_dialled() {
            tx.put(
                &Key::peer_to_dial(relationship.id),
                &PeerRef(relationship.id),
            );
        }
    }
    Ok(())
}

/// Whether any grant to this peer is suspended.
pub(crate) fn has_any(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    tx.has_any(&Key::all_suspended(peer))
}

/// Whether a grant is suspended and has not expired.
pub(crate) fn is_suspended(tx: &Tx<'_>, grant: &Grant) -> StoreResult<bool> {
    let in_time = grant.not_after.is_none_or(|end| tx.wall() < end);
    Ok(in_time && matches!(grant.ended, Some(Ended::Revoked { .. })) && tx.has(&key(grant))?)
}

/// The selectors that resuming a grant would lend again. There are none unless it is suspended.
pub(crate) fn load_selectors(tx: &Tx<'_>, grant: &Grant) -> StoreResult<Vec<Selector>> {
    let row: Option<SuspendedRow> = tx.get(&key(grant))?;
    Ok(row.map_or_else(Vec::new, |SuspendedRow(selectors)| selectors))
}

/// Ends the suspension of all grants to a peer, and returns the terms from which the caller makes
/// new grants. It leaves out expired grants, and single fields that are gone or that this peer may
/// not get any more.
pub(crate) fn resume(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<Vec<GrantTerms>> {
    let mut resumable = Vec::new();
    for (key, SuspendedRow(selectors)) in tx.scan_all::<SuspendedRow>(&Key::all_suspended(peer))? {
        let grant = Grant::find(tx, peer, GrantId::from_bytes(key.second_id()))?;
        let grant = grant.ok_or_else(|| StoreFault::damaged("a suspended grant is missing"))?;
        let is_resumable = is_suspended(tx, &grant)?;
        tx.delete(&key);
        let mut lent = Vec::with_capacity(selectors.len());
        for selector in &selectors {
            if is_still_lendable(tx, &grant, selector, &selectors)? {
                lent.push(selector.clone());
            }
        }

        if is_resumable && !lent.is_empty() {
            resumable.push(GrantTerms {
                selectors: lent,
                purpose: grant.purpose.clone(),
                mode: grant.mode,
                until: grant.not_after,
                lease: grant.lease(),
                ask: None,
                agreement: Some(grant.agreement),
                address: grant.address_record(),
            });
        }
    }
    Ok(resumable)
}

/// Whether a selector is a column, or a field that still has a value and may go to the holder
/// of this grant.
fn is_still_lendable(
    tx: &Tx<'_>,
    grant: &Grant,
    selector: &Selector,
    all: &[Selector],
) -> StoreResult<bool> {
    let Selector::Field(path) = selector else {
        return Ok(true);
    };
    let peer = grant.relationship;
    let has_value = record::current_value(tx, &grant.source_of(path))?.is_some()
        || is_in_lendable_address(tx, &grant.address_record(), selector, all)?;
    Ok(has_value && subject::load_subject(tx, &path.record)?.may_go_to(peer, selector))
}

/// Removes the selectors that `is_revoked` accepts from a suspended grant, so that resuming does
/// not lend them again. Returns what was removed, or `None` if nothing was or the grant is not
/// suspended.
pub(crate) fn revoke_for_good(
    tx: &mut Tx<'_>,
    grant: &Grant,
    is_revoked: impl Fn(&Selector) -> bool,
) -> StoreResult<Option<RevokedGrant>> {
    let Some(Ended::Revoked { at }) = grant.ended else {
        return Ok(None);
    };
    let Some(SuspendedRow(selectors)) = tx.get(&key(grant))? else {
        return Ok(None);
    };

    let (selectors, remaining): (Vec<Selector>, Vec<Selector>) =
        selectors.into_iter().partition(is_revoked);
    if remaining.is_empty() {
        tx.delete(&key(grant));
    } else {
        tx.put(&key(grant), &SuspendedRow(remaining));
    }

    let delivered_through = grant.delivered_through;
    let ended = RevokedGrant {
        mode: grant.mode,
        grant: grant.id.to_string(),
        selectors,
        address: grant.address.as_ref().map(ToString::to_string),
        order: grant.order_name(),
        at,
        delivered_through,
    };
    Ok((!ended.selectors.is_empty()).then_some(ended))
}

/// Deletes all suspensions of grants to this peer.
pub(crate) fn delete_all(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    tx.delete_all(&Key::all_suspended(peer))
}
