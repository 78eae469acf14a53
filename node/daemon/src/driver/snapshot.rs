//! Makes a backup between two steps, so that its rows, vault and counts are from the same moment.

use std::fs::File;

use allod_core::{
    backup::About,
    failure::{Failure, NodeRefusal},
};
use allod_home::{
    backup,
    backup::{BackupFile, WriteError},
    config::Settings,
};
use allod_protocol::{
    model::refusal::Refusal,
    step::{
        command::{self, Command, StatusView, downcast},
        event::Event,
    },
};
use tokio::sync::oneshot;

use super::{Driver, Running, ThreadExit};

impl Running {
    /// Writes the backup. A file error goes to the caller, and a store error ends the thread.
    pub(super) fn backup(
        &mut self,
        file: File,
        settings: &Settings,
    ) -> Result<Result<BackupFile, Failure>, ThreadExit> {
        let (told, mut answer) = oneshot::channel();
        if let Some(event) = self.ticketed(command::Status {}.erase(), told) {
            self.step_alone(event)?;
            // A large company is counted in several steps.
            while answer.is_empty() {
                self.step_alone(Event::Tick)?;
            }
        }
        let counts = match answer.try_recv().map(|answer| answer.map(downcast::<StatusView>)) {
            Ok(Ok(Some((counts, _)))) => counts,
            Ok(Err(failure)) => return Ok(Err(failure)),
            Ok(Ok(None)) | Err(_) => {
                return Ok(Err(NodeRefusal::Internal { what: "nothing was counted".into() }.into()));
            }
        };
        let Some(machine) = &mut self.machine else { return Ok(Err(Refusal::Locked {}.into())) };
        let Driver { store, clock, rng, .. } = &mut self.driver;
        let (at, records, peers) = (clock.now().wall, counts.records, counts.peers_paired);
        let about = About { at, records, peers, ..backup::about(settings) };
        match backup::make(file, about, &**store, machine.vault(), &mut **rng) {
            Ok(made) => Ok(Ok(made)),
            Err(WriteError::Store(fault)) => Err(ThreadExit::Store(fault)),
            Err(WriteError::File(error)) => Ok(Err(backup::no_file(self.driver.vault_file.home(), &error))),
        }
    }
}
