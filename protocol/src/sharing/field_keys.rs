//! Sending, rotation and destruction of field keys (docs/PROTOCOL.md §10.1).
//!
//! There is one field key for each grant, selector and epoch.

use allod_crypto::SecretKey;
use serde::{Deserialize, Serialize};
use zeroize::Zeroize;

use crate::{
    model::{
        codec::Coded,
        id::{GrantId, Scoped},
    },
    peer::{log, relationship::Relationship},
    sharing::{flight, grant::Grant},
    step::{
        secret::StoredKey,
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::body::{KeysChanged, KeysPayload},
};

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct FieldKeyRow(pub(crate) StoredKey);

impl Coded for FieldKeyRow {}

/// Encodes keys as a plaintext payload, which the log then seals. The keys that are passed in are
/// wiped.
pub(crate) fn keys_payload(keys: Vec<[u8; 32]>) -> allod_crypto::Zeroizing<Vec<u8>> {
    let mut payload = KeysPayload { keys };
    let bytes = allod_crypto::Zeroizing::new(payload.encode());
    payload.keys.zeroize();
    bytes
}

pub(crate) fn send_keys(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
    places: &[u16],
) -> StepResult<()> {
    let mut names = Vec::new();
    let mut keys = Vec::new();
    for place in places {
        let epoch = grant.selectors[usize::from(*place)].epoch;
        if let Some(row) = tx.get::<FieldKeyRow>(&Key::field_key(grant.scoped(), *place, epoch))? {
            names.push((*place, epoch));
            keys.push(*row.0.bytes());
        }
    }
    if names.is_empty() {
        return Ok(());
    }

    let body = KeysChanged {
        grant: grant.id,
        keys: names,
    };
    let payload = keys_payload(keys);
    let sequence = log::append(tx, relationship, &body, Some(&payload))?;
    Ok(flight::note_flight(tx, relationship, grant, sequence)?)
}

/// Begins the next epoch of a grant's live selectors, and sends their fresh keys in one entry.
/// Returns the selectors.
pub(crate) fn next_epoch(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    grant: &mut Grant,
) -> StepResult<Vec<u16>> {
    let places = grant.live_selectors();
    destroy_keys(tx, grant.scoped(), &places)?;
    for place in &places {
        let lent = &mut grant.selectors[usize::from(*place)];
        lent.begin_epoch();
        let key = SecretKey::random(tx.rng);
        tx.put(
            &Key::field_key(grant.relationship.scope(grant.id), *place, lent.epoch),
            &FieldKeyRow(StoredKey::keep(&key)),
        );
    }

    send_keys(tx, relationship, grant, &places)?;
    Ok(places)
}

pub(crate) fn destroy_keys(
    tx: &mut Tx<'_>,
    grant: Scoped<GrantId>,
    places: &[u16],
) -> StoreResult<()> {
    let prefix = match places {
        [place] => Key::field_keys_of(grant, *place),
        _ => Key::table(Table::FieldKeys).and(grant.as_bytes()),
    };
    for key in tx.keys(&prefix)? {
        if places.contains(&key.selector()) {
            tx.delete(&key);
        }
    }
    Ok(())
}

pub(crate) fn field_key(
    tx: &Tx<'_>,
    grant: Scoped<GrantId>,
    place: u16,
    epoch: u32,
) -> StoreResult<Option<SecretKey>> {
    Ok(tx
        .get::<FieldKeyRow>(&Key::field_key(grant, place, epoch))?
        .map(|row| row.0.key()))
}

/// Destroys a single field's keys from before `epoch`. Such a field has only one cell, so nothing
/// needs them any more.
pub(crate) fn destroy_older_keys(
    tx: &mut Tx<'_>,
    grant: Scoped<GrantId>,
    place: u16,
    epoch: u32,
) -> StoreResult<()> {
    if epoch == 0 {
        return Ok(());
    }
    for key in tx.keys(&Key::field_keys_of(grant, place))? {
        if key < Key::field_key(grant, place, epoch) {
            tx.delete(&key);
        }
    }
    Ok(())
}
