//! Makes a home's backup in memory, and tells whether a home has changed since its last one.

use allod_core::{
    backup::{self, About, WriteError},
    memory_store::MemoryStore,
};
use allod_protocol::{
    operations::{
        pruning,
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
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::server::{Api, Reply, internal};

/// What a backup has beside its rows and its vault: the header, the node's settings, and the seals
/// of 4 MiB.
const FRAMING_BYTES: usize = 16 << 10;

/// A summary of a home that differs after each change that its backup should hold. Reports of uses
/// change nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Marks {
    /// A digest of her relationships and loans, which also a rule or another device of hers can
    /// change.
    loans: [u8; 32],
    edits: u64,
    /// Her own removals and revocations. Nothing that a peer sends changes it.
    pub(super) removals: u64,
    /// Settings, background work, and peers' gifts and messages.
    rest: u64,
}

impl Marks {
    pub(super) async fn of(api: &Api) -> Reply<Self> {
        api.step(|tx| Ok(Self::read(tx)?)).await
    }

    /// Whether the person has changed her data or her grants between the two.
    pub(super) fn differ_by_her(self, other: Self) -> bool {
        self.loans != other.loans || self.edits != other.edits || self.removals != other.removals
    }

    fn read(tx: &Tx<'_>) -> StoreResult<Self> {
        let mut digest = Sha256::new();
        for peer in &Relationship::all(tx)? {
            if peer.state == PeerState::Pending {
                continue;
            }

            let state = peer.state.as_str();
            digest.update(format!("{} {state} {}\n", peer.id, peer.petname));
            for grant in Grant::with(tx, peer.id)?
                .iter()
                .filter(|grant| grant.is_ours())
            {
                digest.update(grant.id.as_bytes());
                for lent in &grant.selectors {
                    digest.update([u8::from(lent.taken_back.is_some())]);
                }
            }
        }

        let Revision {
            removals,
            edits,
            others,
        } = Revision::of(tx)?;
        Ok(Self {
            loans: digest.finalize().into(),
            edits,
            removals,
            rest: others + revision::received(tx)?,
        })
    }
}

/// A backup within a size limit.
pub(super) struct Snapshot {
    pub(super) bytes: Vec<u8>,
    /// The peers of whom it leaves out more than unaccepted gifts.
    pub(super) shortened: Vec<String>,
    /// How much of the home the engine read for it, while everything else waited.
    pub(super) read_bytes: usize,
}

/// A backup of this moment with all that the home has.
pub async fn whole(api: &Api) -> Reply<Vec<u8>> {
    let about = about(api).await?;
    api.step(move |tx| Ok(write(tx, about, tx.snapshot().0)?))
        .await?
        .ok_or_else(|| internal("backup"))
}

/// A backup of this moment of at most `max_bytes`, or `None` if the person's own data is larger.
pub(super) async fn within(api: &Api, max_bytes: usize) -> Reply<Option<Snapshot>> {
    let about = about(api).await?;
    api.step(move |tx| {
        let vault_bytes = tx.snapshot().1.to_bytes(tx.rng).len();
        let rows_max_bytes = max_bytes.saturating_sub(vault_bytes + FRAMING_BYTES);
        let Some(pruned) = pruning::prune(tx, rows_max_bytes)? else {
            return Ok(None);
        };

        let mut rows = MemoryStore::new();
        rows.commit(&pruned.rows)?;
        let records = record::counts(&Tx::new(&rows, tx.snapshot().1, tx.rng, tx.now))?.records;
        let bytes = write(tx, About { records, ..about }, &rows)?;
        Ok(bytes.map(|bytes| Snapshot {
            bytes,
            shortened: pruned.peers.into_iter().collect(),
            read_bytes: pruned.read_bytes,
        }))
    })
    .await
}

/// The header of a backup, with the present counts.
async fn about(api: &Api) -> Reply<About> {
    let counts = api.output(command::Status {}).await?;
    Ok(About {
        records: counts.records,
        peers: counts.peers_paired,
        ..api.host.about.clone()
    })
}

/// Writes a backup of these rows. Returns `None` if a part of the home is longer than a backup
/// holds.
fn write(tx: &mut Tx<'_>, about: About, rows: &dyn View) -> StoreResult<Option<Vec<u8>>> {
    let about = About {
        at: tx.wall(),
        ..about
    };
    match backup::write(Vec::new(), &about, rows, tx.snapshot().1, tx.rng) {
        Ok((bytes, _)) => Ok(Some(bytes)),
        Err(WriteError::Store(fault)) => Err(fault),
        Err(WriteError::File(_)) => Ok(None),
    }
}
