//! Makes a home's backup in memory, and tells whether a home has changed since its last one.

use allod_protocol::{
    back_office::feed,
    operations::{
        pruning::{self, Originals},
        revision::{self, Revision},
    },
    peer::{case::Case, relationship::Relationship},
    record,
    sharing::grant::Grant,
    step::{
        command::{self, PeerState},
        store::{Store, StoreResult, View},
        tx::Tx,
    },
};
use allod_runtime::{
    backup::{self, BackupMetadata, WriteError},
    memory_store::MemoryStore,
};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::server::{Api, Reply, internal_failure};

/// What a backup has beside its rows and its vault: the header, the node's settings, and the seals
/// of 4 MiB.
const FRAMING_BYTES: usize = 16 << 10;

/// A summary of a home that differs after each change that its backup should hold. Reports of uses
/// change nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeMarks {
    /// A digest of her relationships and loans, which also a rule or another device of hers can
    /// change. For a company, the end of its feed stands for them.
    grants_digest: [u8; 32],
    edits: u64,
    /// Her own removals and revocations. Nothing that a peer sends changes it.
    removals: u64,
    /// Settings, background work, and peers' gifts and messages.
    rest: u64,
}

impl ChangeMarks {
    /// Summarises the home as it is now. Commands count only from [`Revision::begin`] on.
    pub async fn load(api: &Api) -> Reply<Self> {
        let is_company = api.is_company();
        api.step(move |tx| Ok(Self::read(tx, is_company)?)).await
    }

    /// Whether the two summaries differ in the person's own records, grants or relationships, and
    /// not only in settings or in what peers have sent.
    pub(super) fn differ_by_own_change(self, other: Self) -> bool {
        self.grants_digest != other.grants_digest
            || self.edits != other.edits
            || self.removals != other.removals
    }

    fn read(tx: &Tx<'_>, is_company: bool) -> StoreResult<Self> {
        // A company has too many customers to read them all in one step.
        let grants_digest = if is_company {
            Sha256::digest(feed::end_position(tx)?.to_be_bytes()).into()
        } else {
            digest_grants(tx)?
        };

        let Revision {
            removals,
            edits,
            others,
        } = Revision::load_or_default(tx)?;
        Ok(Self {
            grants_digest,
            edits,
            removals,
            rest: others + revision::received_count(tx)?,
        })
    }
}

/// A digest of the confirmed relationships, and of our grants with their revoked selectors.
fn digest_grants(tx: &Tx<'_>) -> StoreResult<[u8; 32]> {
    let mut digest = Sha256::new();
    for peer in &Relationship::load_all(tx)? {
        if peer.state == PeerState::Pending {
            continue;
        }

        let state = peer.state.as_str();
        digest.update(format!("{} {state} {}\n", peer.id, peer.petname));
        // The number comes with a company's first answer. A backup from before that can only end
        // the loan.
        digest.update([u8::from(peer.number.is_some())]);
        for grant in Grant::load_all_with(tx, peer.id)?
            .iter()
            .filter(|grant| grant.is_ours())
        {
            digest.update(grant.id.as_bytes());
            for lent in &grant.selectors {
                digest.update([u8::from(lent.revoked_at.is_some())]);
            }
        }
    }
    Ok(digest.finalize().into())
}

/// A backup within a size limit.
pub(super) struct Snapshot {
    pub(super) bytes: Vec<u8>,
    /// The peers whose data was partly left out to fit the limit. Leaving out only unaccepted gifts
    /// does not put a peer here.
    pub(super) shortened: Vec<String>,
    /// The original files of this size and more are left out.
    pub(super) files_left_out_from_bytes: Option<u64>,
    /// How much of the home the engine read for it, while everything else waited.
    pub(super) read_bytes: usize,
}

/// A backup of this moment with all that the home has.
pub async fn make_full(api: &Api) -> Reply<Vec<u8>> {
    let about = load_about(api).await?;
    api.step(move |tx| Ok(write_backup(tx, about, tx.snapshot().0)?))
        .await?
        .ok_or_else(|| internal_failure("backup"))
}

/// A backup of this moment of at most `max_bytes`, or `None` if the person's own records are larger.
pub(super) async fn make_within(
    api: &Api,
    max_bytes: usize,
    originals: Originals,
) -> Reply<Option<Snapshot>> {
    let about = load_about(api).await?;
    api.step(move |tx| {
        let vault_bytes = tx.snapshot().1.to_bytes(tx.rng).len();
        let rows_max_bytes = max_bytes.saturating_sub(vault_bytes + FRAMING_BYTES);
        let Some(pruned) = pruning::prune(tx, rows_max_bytes, originals)? else {
            return Ok(None);
        };

        let mut rows = MemoryStore::new();
        rows.commit(&pruned.rows)?;
        let records =
            record::load_counts(&Tx::new(&rows, tx.snapshot().1, tx.rng, tx.now))?.records;
        let bytes = write_backup(tx, BackupMetadata { records, ..about }, &rows)?;
        Ok(bytes.map(|bytes| Snapshot {
            bytes,
            shortened: pruned.peers.into_iter().collect(),
            files_left_out_from_bytes: pruned.files_left_out_from_bytes,
            read_bytes: pruned.read_bytes,
        }))
    })
    .await
}

/// The header of a backup, with the present counts.
async fn load_about(api: &Api) -> Reply<BackupMetadata> {
    let counts = api.output(command::Status {}).await?;
    Ok(BackupMetadata {
        records: counts.records,
        peers: counts.peers_paired,
        ..api.host.about.clone()
    })
}

/// Writes a backup of these rows. Returns `None` if a part of the home is longer than a backup
/// holds.
fn write_backup(
    tx: &mut Tx<'_>,
    about: BackupMetadata,
    rows: &dyn View,
) -> StoreResult<Option<Vec<u8>>> {
    let about = BackupMetadata {
        created_at: tx.wall(),
        ..about
    };
    match backup::write(Vec::new(), &about, rows, tx.snapshot().1, tx.rng) {
        Ok((bytes, _)) => Ok(Some(bytes)),
        Err(WriteError::Store(fault)) => Err(fault),
        Err(WriteError::File(_)) => Ok(None),
    }
}
