//! Makes a small home's backup in memory, and tells whether a home has changed since its last one.

use std::io::{self, Write};

use allod_core::{
    backup::{self, About, WriteError},
    limits::BACKUP_PAGE_ROWS,
    market::json::BACKUP_MAX_BYTES,
};
use allod_protocol::{
    peer::{case::Case, relationship::Relationship},
    sharing::grant::Grant,
    step::{
        command::{self, Direction, PeerState},
        store::StoreResult,
        table::Table,
        tx::Tx,
    },
};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::server::{Api, Reply};

/// Digests of what a person has done. What peers report, such as their uses, changes neither.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Marks {
    /// Her records, loans and relationships.
    present: [u8; 32],
    /// Her revocations and removals.
    pub(super) ended: [u8; 32],
}

impl Marks {
    pub(super) async fn of(api: &Api) -> Reply<Self> {
        api.step(|tx| Ok(Self::read(tx)?)).await
    }

    fn read(tx: &Tx<'_>) -> StoreResult<Self> {
        let (mut present, mut ended, (view, vault)) = (Sha256::new(), Sha256::new(), tx.snapshot());
        // Each removal replaces the keys of the buckets that held it.
        for bucket in (0..=u8::MAX).map(|bucket| vault.bucket(bucket)) {
            ended.update(bucket.generation().to_le_bytes());
            present.update([u8::from(bucket.previous().is_some())]);
        }
        for peer in Relationship::all(tx)?.iter().filter(|peer| peer.state != PeerState::Pending) {
            present.update(format!("{} {} {}\n", peer.id, peer.state.as_str(), peer.petname));
            for grant in Grant::with(tx, peer.id)?.iter().filter(|grant| grant.direction == Direction::Given) {
                present.update(grant.id.as_bytes());
                let taken_back = grant.selectors.iter().filter_map(|lent| lent.taken_back);
                taken_back.for_each(|at| ended.update(at.as_millis().to_le_bytes()));
            }
        }
        // Sealed rows change with each write. Beyond the size of a backup, more of them would say nothing new.
        let (mut after, mut size_bytes) = (None::<Vec<u8>>, 0);
        while size_bytes <= BACKUP_MAX_BYTES {
            let mut rows = view.scan(&[Table::RecordPacks.byte()], after.as_deref(), BACKUP_PAGE_ROWS)?;
            for (_, sealed) in &rows {
                present.update(sealed);
                size_bytes += sealed.len();
            }
            let Some((last, _)) = rows.pop() else { break };
            after = Some(last);
        }
        Ok(Self { present: present.finalize().into(), ended: ended.finalize().into() })
    }
}

/// A backup of this moment, unless it is larger than `max_bytes`.
pub async fn in_memory(api: &Api, max_bytes: usize) -> Reply<Option<Vec<u8>>> {
    let counts = api.output(command::Status {}).await?;
    let about = About { records: counts.records, peers: counts.peers_paired, ..api.host.about.clone() };
    let write = move |tx: &mut Tx<'_>| {
        let ((view, vault), about) = (tx.snapshot(), About { at: tx.wall(), ..about });
        match backup::write(Capped { bytes: Vec::new(), max_bytes }, &about, view, vault, tx.rng) {
            Ok((written, _)) => Ok(Some(written.bytes)),
            Err(WriteError::File(_)) => Ok(None),
            Err(WriteError::Store(fault)) => Err(fault.into()),
        }
    };
    api.step(write).await
}

struct Capped {
    bytes: Vec<u8>,
    max_bytes: usize,
}

impl Write for Capped {
    fn write(&mut self, more: &[u8]) -> io::Result<usize> {
        if more.len() > self.max_bytes - self.bytes.len() {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        self.bytes.write(more)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
