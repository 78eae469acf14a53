//! Repeats in a restored company the erasures that it carried out after its backup.
//!
//! They are read from its other backups. No name or date of a file is trusted, and none is needed:
//! erasures only accumulate, so every file that opens with the same 24 words is read.

use std::{
    collections::BTreeMap,
    fs::{self, File},
    io::BufReader,
    path::{Path, PathBuf},
};

use allod_crypto::{Phrase, Vault};
use allod_platform::rng;
use allod_protocol::{
    model::{
        codec::Coded,
        time::{Now, Timestamp},
    },
    operations::erasure::Erasure,
    step::{
        store::{Store, StoreResult},
        table::{Key, Table},
        tx::{Tx, unseal},
    },
};
use allod_runtime::backup::{ClosedBackup, OpenBackup};
use serde::{Deserialize, Serialize};

use crate::backup::SCHEDULE_ROW;

/// The layout of the row that says where daily backups go. Only the folder's path is used.
#[derive(Serialize, Deserialize)]
struct ScheduleRow {
    folder: Option<(PathBuf, u8, u32)>,
    times: [Option<Timestamp>; 2],
}

impl Coded for ScheduleRow {}

/// The backups of one node.
pub(super) struct Siblings<'a> {
    pub(super) node_id: &'a str,
    pub(super) phrase: &'a Phrase,
    /// The folder of the restored file, if that is known.
    pub(super) folder: Option<&'a Path>,
}

impl Siblings<'_> {
    /// Repeats the erasures that the store lacks. It looks beside the restored file, and in the
    /// folder to which the lost home saved its daily backups.
    pub(super) fn repeat_erasures(
        &self,
        store: &mut dyn Store,
        vault: &Vault,
        now: Now,
    ) -> StoreResult<()> {
        let rng = &mut rng();
        let schedule: Option<ScheduleRow> =
            Tx::new(&*store, vault, rng, now).get(&Key::meta(SCHEDULE_ROW))?;
        let scheduled = schedule.and_then(|row| row.folder).map(|(path, ..)| path);

        let mut found = BTreeMap::new();
        for folder in self.folder.into_iter().chain(scheduled.as_deref()) {
            for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
                // Opening a named pipe would block.
                if entry.path().is_file() {
                    self.collect(&entry.path(), &mut found);
                }
            }
        }

        let mut erasures = Vec::from_iter(found.into_values());
        erasures.sort_by_key(Erasure::at);
        for erasure in erasures {
            let mut tx = Tx::new(&*store, vault, rng, now);
            if erasure.repeat(&mut tx)? {
                let (writes, _) = tx.finish();
                store.commit(&writes)?;
            }
        }
        Ok(())
    }

    /// Adds the erasures of one file by their keys. It stops at the first thing that does not open,
    /// and what it has read until then is authentic.
    fn collect(&self, file: &Path, found: &mut BTreeMap<Vec<u8>, Erasure>) -> Option<()> {
        let closed = ClosedBackup::read(BufReader::new(File::open(file).ok()?)).ok()?;
        let OpenBackup {
            about,
            vault,
            mut rows,
        } = closed.open(self.phrase).ok()?;
        if about.node_id != self.node_id {
            return None;
        }

        // Each backup's rows are sealed under the keys of its own moment.
        let vault = Vault::read(&vault).ok()?.unlock_phrase(self.phrase).ok()?;
        let table = Key::table(Table::Erasures);
        loop {
            let (key, value) = rows.next_row().ok()??;
            if key.starts_with(table.as_bytes()) {
                let erasure = unseal(&vault, &key, &value).ok()?;
                found.insert(key, erasure);
            } else if key.as_slice() > table.as_bytes() {
                return Some(());
            }
        }
    }
}
