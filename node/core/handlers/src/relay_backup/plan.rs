//! What a home remembers of its backups at relays.

use std::collections::BTreeMap;

use allod_protocol::{
    model::{codec::Coded, relay::RelayUrl, time::Timestamp},
    operations::revision::Revision,
    record::files,
    step::{
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};
use allod_runtime::relay::json::BackupVersion;
use itertools::Itertools;
use serde::{Deserialize, Serialize};

use super::snapshot::ChangeMarks;
use crate::server::{Api, Reply, rows::SingletonRow};

const ROW: &str = "relay-backup/plan";

/// The relays that the person chose, and what each relay may have.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct BackupPlan {
    /// It is empty while backups are off.
    pub(super) chosen: Vec<RelayUrl>,
    /// When she last chose, on this device.
    pub(super) since: Timestamp,
    /// The backup at each relay. One whose relay is not among the [`BackupPlan::targets`] is
    /// still to be deleted.
    pub(super) replicas: Vec<Replica>,
}

impl Coded for BackupPlan {}

/// The backup at one relay.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Replica {
    pub(super) relay: RelayUrl,
    /// The highest version that this home may have sent. It is stored before the upload, so a
    /// higher one at the relay is another device's.
    pub(super) version: Version,
    /// The last upload that the relay confirmed.
    pub(super) stored: Option<ConfirmedUpload>,
    /// The home's [`ChangeMarks`] at the last attempt, if its backup was too large for this relay.
    pub(super) too_large: Option<ChangeMarks>,
    /// Its first upload got no answer, so an earlier backup there is not ours to delete.
    pub(super) is_tentative: bool,
}

impl Replica {
    /// Whether this is the version of our last confirmed upload.
    pub(super) fn has_upload(&self, version: Version) -> bool {
        self.stored
            .as_ref()
            .is_some_and(|stored| stored.version == version)
    }
}

/// An upload that a relay has confirmed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct ConfirmedUpload {
    pub(super) version: Version,
    pub(super) at: Timestamp,
    pub(super) marks: ChangeMarks,
    /// The peers of whom something was left out.
    pub(super) shortened: Vec<String>,
}

/// For each relay whose backup lacks original files, the size from which they are left out. Their
/// names are not stored, since the next backup would hold that of a file that was removed.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct FilesLeftOut(BTreeMap<String, u64>);

impl Coded for FilesLeftOut {}

impl SingletonRow for FilesLeftOut {
    const NAME: &'static str = "relay-backup/files-left-out";
}

impl FilesLeftOut {
    pub(super) async fn note(api: &Api, relay: &RelayUrl, from_bytes: Option<u64>) -> Reply<()> {
        let relay = relay.to_string();
        let change = move |row: &mut Self| {
            match from_bytes {
                Some(from_bytes) => row.0.insert(relay, from_bytes),
                None => row.0.remove(&relay),
            };
        };
        api.note_in_row(change).await
    }

    /// The names of the files that the backup at this relay lacks.
    pub(super) async fn load_names(api: &Api, relay: &RelayUrl) -> Reply<Vec<String>> {
        let Some(&from_bytes) = api.load_row::<Self>().await?.0.get(relay.as_str()) else {
            return Ok(Vec::new());
        };
        let mut stored = api.step(|tx| Ok(files::list(tx)?)).await?;
        stored.retain(|file| file.size_bytes >= from_bytes);
        Ok(stored.into_iter().map(|file| file.name).collect())
    }
}

/// Orders the uploads of all devices that have the same 24 words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Version {
    /// The time in milliseconds at which she chose the relay on the uploading device, so her
    /// latest choice wins.
    pub(super) era: u64,
    pub(super) upload: u64,
}

impl Version {
    /// The version before the first upload of the era that began at `since`, when the person chose
    /// the relay.
    pub(super) fn first(since: Timestamp) -> Self {
        Self {
            era: since.as_millis(),
            upload: 0,
        }
    }

    /// The version of the next upload in the same era.
    pub(super) fn next(self) -> Self {
        Self {
            upload: self.upload.saturating_add(1),
            ..self
        }
    }

    /// The first version of the following era. It is higher than all versions of this era, even if
    /// the device that began this one had a clock that ran ahead.
    pub(super) fn next_era(self) -> Self {
        Self {
            era: self.era.saturating_add(1),
            upload: 0,
        }
    }
}

impl From<Version> for BackupVersion {
    fn from(Version { era, upload }: Version) -> Self {
        Self(u128::from(era) << 64 | u128::from(upload))
    }
}

impl From<BackupVersion> for Version {
    fn from(BackupVersion(bits): BackupVersion) -> Self {
        let low_half =
            |bits: u128| u64::try_from(bits & u128::from(u64::MAX)).expect("it was masked");
        Self {
            era: low_half(bits >> 64),
            upload: low_half(bits),
        }
    }
}

impl BackupPlan {
    pub(super) async fn load(api: &Api) -> Reply<Self> {
        api.step(|tx| Ok(tx.get(&Key::meta(ROW))?.unwrap_or_default()))
            .await
    }

    pub(super) async fn save(&self, api: &Api) -> Reply<()> {
        api.output(SavePlan(self.clone())).await
    }

    /// The relays that should have a backup: those that the person chose for it, and then all her
    /// own. There are none while backups are off.
    pub(super) fn targets(&self, own_relays: &[RelayUrl]) -> Vec<RelayUrl> {
        if self.chosen.is_empty() {
            return Vec::new();
        }
        self.chosen
            .iter()
            .chain(own_relays)
            .unique()
            .cloned()
            .collect()
    }

    /// Returns our backups at the relays that are not among `targets`. They are still to be
    /// deleted.
    pub(super) fn leftovers(&self, targets: &[RelayUrl]) -> Vec<Replica> {
        self.replicas
            .iter()
            .filter(|replica| !targets.contains(&replica.relay))
            .cloned()
            .collect()
    }

    pub(super) fn find(&self, relay: &RelayUrl) -> Option<&Replica> {
        self.replicas.iter().find(|replica| replica.relay == *relay)
    }

    /// The backup at a relay, which is added if it is new.
    pub(super) fn replica_or_insert(&mut self, relay: &RelayUrl) -> &mut Replica {
        let known = self
            .replicas
            .iter()
            .position(|replica| replica.relay == *relay);
        if let Some(index) = known {
            return &mut self.replicas[index];
        }

        let index = self.replicas.len();
        self.replicas.push(Replica {
            relay: relay.clone(),
            version: Version::first(self.since),
            stored: None,
            too_large: None,
            is_tentative: false,
        });
        &mut self.replicas[index]
    }

    /// Makes this device the one that renews the backups at these relays. It raises their versions
    /// to an era that begins `now`, so that they win over the uploads of a device that was chosen
    /// earlier.
    pub(super) fn take_over(&mut self, relays: &[RelayUrl], now: Timestamp) {
        self.since = now;
        for relay in relays {
            let replica = self.replica_or_insert(relay);
            replica.version = replica.version.max(Version::first(now));
            replica.is_tentative = false;
        }
    }
}

#[derive(Debug)]
struct SavePlan(BackupPlan);

impl Task for SavePlan {
    type Output = ();
    // A revocation on a full disk must reach the backup too.
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        tx.put(&Key::meta(ROW), &self.0);
        Ok(Revision::begin(tx)?)
    }
}
