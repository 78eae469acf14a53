//! Auxiliary rows of a rights request.
//!
//! They are all in their relationship's bucket, so one key rotation shreds the deleted ones.

use allod_crypto::XWingSecret;
use serde::{Deserialize, Serialize};
use zeroize::Zeroize;

use super::RequestId;
use crate::{
    model::{codec::Coded, id::RelationshipId, path::FieldPath},
    step::{
        job::Job,
        secret::StoredKey,
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// The relationship and the id of a request.
pub(crate) type RequestKey = (RelationshipId, RequestId);

/// The kinds of rows that belong to a request.
#[derive(Clone, Copy)]
pub(crate) enum AuxiliaryRows {
    /// The seed of the request's key, until the answer has arrived.
    Secret,
    /// The parts that the peer may fetch.
    Outgoing,
    /// The values that a person sent with a rectification, until it ends.
    Corrections,
    /// Which of our fields each part of an answer brought.
    Arrived,
}

impl AuxiliaryRows {
    /// The prefix of all rows of this kind for one request.
    pub(crate) fn prefix(self, (peer, request): RequestKey) -> Key {
        Key::table(Table::Rights)
            .join(peer.as_bytes())
            .join(request.as_bytes())
            .join(&[self as u8])
    }

    /// The key of the row for one part. Kinds with a single row use part 0.
    pub(crate) fn key(self, request: RequestKey, part: u32) -> Key {
        self.prefix(request).join(&part.to_be_bytes())
    }

    /// Deletes its rows, and makes their old bytes unreadable.
    pub(super) fn shred(self, tx: &mut Tx<'_>, request: RequestKey) -> StoreResult<()> {
        let keys = tx.scan_keys(&self.prefix(request))?;
        if keys.is_empty() {
            return Ok(());
        }

        for key in &keys {
            tx.delete(key);
        }
        let (peer, _) = request;
        // The bucket of these rows is the first byte of the relationship's id.
        Job::schedule_reseal(tx, peer.as_bytes()[0])
    }
}

/// The secret X-Wing key that opens the answer to a request.
#[derive(Serialize, Deserialize)]
pub(super) struct SecretRow(pub(super) StoredKey);

/// A part in its wire form.
#[derive(Serialize, Deserialize)]
pub(super) struct PartRow(#[serde(with = "serde_bytes")] pub(super) Vec<u8>);

/// The paths of our fields that one part of an answer wrote.
#[derive(Serialize, Deserialize)]
pub(super) struct ArrivedRow(pub(super) Vec<FieldPath>);

impl Coded for SecretRow {}
impl Coded for PartRow {}
impl Coded for ArrivedRow {}

impl Drop for PartRow {
    fn drop(&mut self) {
        self.0.zeroize();
    }
}

/// Loads the key that opens a request's answer, unless it was shredded.
pub(super) fn load_secret(tx: &Tx<'_>, request: RequestKey) -> StoreResult<Option<XWingSecret>> {
    Ok(tx
        .get::<SecretRow>(&AuxiliaryRows::Secret.key(request, 0))?
        .map(|row| XWingSecret::from_bytes(row.0.bytes())))
}

/// The fields that an answer has brought so far.
pub(super) fn load_arrived_fields(tx: &Tx<'_>, request: RequestKey) -> StoreResult<Vec<FieldPath>> {
    Ok(tx
        .scan_all::<ArrivedRow>(&AuxiliaryRows::Arrived.prefix(request))?
        .into_iter()
        .flat_map(|(_, row)| row.0)
        .collect())
}
