//! What a home remembers of its backups at markets.

use allod_core::market::json::BackupVersion;
use allod_protocol::{
    model::{codec::Coded, market::MarketUrl, time::Timestamp},
    operations::revision::Revision,
    step::{
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};
use itertools::Itertools;
use serde::{Deserialize, Serialize};

use super::snapshot::ChangeMarks;
use crate::server::{Api, Reply};

const ROW: &str = "market-backup/plan";

/// The markets that the person chose, and what each market may have.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct BackupPlan {
    /// It is empty while backups are off.
    pub(super) chosen: Vec<MarketUrl>,
    /// When she last chose, on this device.
    pub(super) since: Timestamp,
    /// The backup at each market. One whose market is not among the [`BackupPlan::targets`] is
    /// still to be deleted.
    pub(super) replicas: Vec<Replica>,
}

impl Coded for BackupPlan {}

/// The backup at one market.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Replica {
    pub(super) market: MarketUrl,
    /// The highest version that this home may have sent. It is stored before the upload, so a
    /// higher one at the market is another device's.
    pub(super) version: Version,
    /// The last upload that the market confirmed.
    pub(super) stored: Option<ConfirmedUpload>,
    /// The home's [`ChangeMarks`] at the last attempt, if its backup was too large for this market.
    pub(super) too_large: Option<ChangeMarks>,
    /// Its first upload got no answer, so an earlier backup there is not ours to delete.
    pub(super) is_tentative: bool,
}

/// An upload that a market has confirmed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct ConfirmedUpload {
    pub(super) version: Version,
    pub(super) at: Timestamp,
    pub(super) marks: ChangeMarks,
    /// The peers of whom something was left out.
    pub(super) shortened: Vec<String>,
}

/// Orders the uploads of all devices that have the same 24 words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Version {
    /// The time in milliseconds at which she chose the market on the uploading device, so her
    /// latest choice wins.
    pub(super) era: u64,
    pub(super) upload: u64,
}

impl Version {
    /// The version before the first upload of the era that began at `since`, when the person chose
    /// the market.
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

    /// The markets that should have a backup: those that the person chose for it, and then all her
    /// own. There are none while backups are off.
    pub(super) fn targets(&self, own_markets: &[MarketUrl]) -> Vec<MarketUrl> {
        if self.chosen.is_empty() {
            return Vec::new();
        }
        self.chosen
            .iter()
            .chain(own_markets)
            .unique()
            .cloned()
            .collect()
    }

    /// Returns our backups at the markets that are not among `targets`. They are still to be
    /// deleted.
    pub(super) fn leftovers(&self, targets: &[MarketUrl]) -> Vec<Replica> {
        self.replicas
            .iter()
            .filter(|replica| !targets.contains(&replica.market))
            .cloned()
            .collect()
    }

    pub(super) fn find(&self, market: &MarketUrl) -> Option<&Replica> {
        self.replicas
            .iter()
            .find(|replica| replica.market == *market)
    }

    /// The backup at a market, which is added if it is new.
    pub(super) fn replica_or_insert(&mut self, market: &MarketUrl) -> &mut Replica {
        let known = self
            .replicas
            .iter()
            .position(|replica| replica.market == *market);
        if let Some(index) = known {
            return &mut self.replicas[index];
        }

        let index = self.replicas.len();
        self.replicas.push(Replica {
            market: market.clone(),
            version: Version::first(self.since),
            stored: None,
            too_large: None,
            is_tentative: false,
        });
        &mut self.replicas[index]
    }

    /// Makes this device the one that renews the backups at these markets. It raises their versions
    /// to an era that begins `now`, so that they win over the uploads of a device that was chosen
    /// earlier.
    pub(super) fn take_over(&mut self, markets: &[MarketUrl], now: Timestamp) {
        self.since = now;
        for market in markets {
            let replica = self.replica_or_insert(market);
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
