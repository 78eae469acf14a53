//! Begins a backup between two steps, so that its rows, vault and counts are from the same moment,
//! and writes a part of it after each batch.

use std::{fs::File, time::Duration};

use allod_data_folder::{
    backup,
    backup::{BackupFile, BackupInProgress, WriteError},
    config::Settings,
};
use allod_protocol::{
    model::refusal::Refusal,
    step::{
        command::{self, Command, StatusView, downcast},
        event::Event,
    },
};
use allod_runtime::{
    backup::BackupMetadata,
    failure::{Failure, NodeRefusal},
};
use tokio::sync::oneshot;

use super::{BATCH_WITHIN, EngineThread, ThreadExit, send_outcome};
use crate::handle::Reply;

/// A backup fails as busy once this much of what it has yet to copy was changed. Otherwise it would
/// have to fill the memory, or to delay revocations.
const ASIDE_MAX_BYTES: usize = 64 << 20;

/// A backup that is under way, and who waits for it.
pub(super) struct Snapshot {
    pub(super) writer: BackupInProgress,
    pub(super) reply: Reply<BackupFile>,
}

impl EngineThread {
    /// Begins a backup. A file error goes to the caller, and a store error ends the thread.
    pub(super) fn start_backup(
        &mut self,
        file: File,
        settings: &Settings,
        reply: Reply<BackupFile>,
    ) -> Result<(), ThreadExit> {
        match self.write_backup_header(file, settings) {
            Ok(Ok(making)) => self.snapshots.push(Snapshot {
                writer: making,
                reply,
            }),
            Ok(Err(failure)) => drop(reply.send(Err(failure))),
            Err(ended) => return send_outcome(reply, Err(ended)),
        }
        Ok(())
    }

    /// Continues the backups for as long as the last batch took, so that they also finish under
    /// load.
    pub(super) fn advance_backups(&mut self, batch_began: Duration) -> Result<(), ThreadExit> {
        let now = self.driver.clock.now().running;
        let until = now + (now - batch_began).min(BATCH_WITHIN);
        for Snapshot {
            writer: mut making,
            reply,
        } in std::mem::take(&mut self.snapshots)
        {
            if reply.is_closed() || making.preserved_bytes() > ASIDE_MAX_BYTES {
                let _ = reply.send(Err(Refusal::Busy {}.into()));
                continue;
            }

            let mut is_complete = making.copy_chunk(&*self.driver.store);
            while matches!(is_complete, Ok(false)) && self.driver.clock.now().running < until {
                is_complete = making.copy_chunk(&*self.driver.store);
            }

            let finished = match is_complete {
                Ok(false) => {
                    self.snapshots.push(Snapshot {
                        writer: making,
                        reply,
                    });
                    continue;
                }
                Ok(true) => making.finish(),
                Err(WriteError::File(error)) => Err(error),
                Err(WriteError::Store(fault)) => {
                    return send_outcome(reply, Err(ThreadExit::Store(fault)));
                }
            };

            let _ = reply.send(finished.map_err(|error| {
                backup::backup_file_failure(self.driver.vault_file.home(), &error)
            }));
        }
        Ok(())
    }

    /// Counts the records and peers, and writes the backup's header.
    fn write_backup_header(
        &mut self,
        file: File,
        settings: &Settings,
    ) -> Result<Result<BackupInProgress, Failure>, ThreadExit> {
        let (reply, mut answer) = oneshot::channel();
        if let Some(event) = self.issue_ticket(command::Status {}.into_any(), reply) {
            self.step_and_commit(event)?;
            // The caller has waited for the first count, but the node may have been unlocked anew
            // since.
            while answer.is_empty() {
                self.step_and_commit(Event::Tick)?;
            }
        }

        let counts = match answer
            .try_recv()
            .map(|answer| answer.map(downcast::<StatusView>))
        {
            Ok(Ok(Some((counts, _)))) => counts,
            Ok(Err(failure)) => return Ok(Err(failure)),
            Ok(Ok(None)) | Err(_) => {
                return Ok(Err(NodeRefusal::Internal {
                    what: "nothing was counted".into(),
                }
                .into()));
            }
        };

        let Some(machine) = &mut self.machine else {
            return Ok(Err(Refusal::Locked {}.into()));
        };

        let about = BackupMetadata {
            created_at: self.driver.clock.now().wall,
            records: counts.records,
            peers: counts.peers_paired,
            ..backup::backup_metadata(settings)
        };
        let begun = BackupInProgress::begin(file, about, machine.vault());
        Ok(begun
            .map_err(|error| backup::backup_file_failure(self.driver.vault_file.home(), &error)))
    }
}
