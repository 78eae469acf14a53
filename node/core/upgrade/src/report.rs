//! What an upgrade could not bring over, for its user to read once.

use std::time::Duration;

use allod_protocol::{
    model::{codec::Coded, sorting::CompactSort, time::Timestamp},
    step::{
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};
use serde::{Deserialize, Serialize};

use crate::CURRENT;

const LISTED_FOR: Duration = Duration::from_hours(30 * 24);

/// Something that did not come over, and that its user has to do again. A peer goes by its petname.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Loss {
    /// A company's printed codes no longer work.
    Signs,
    /// The file on a company's site lacks what customers now look for.
    DomainFile,
    /// An invitation that nobody had used no longer works.
    Invitation,
    /// A code that she had scanned had not reached its company.
    Scan,
    /// What she had agreed to lend at a check-in had not been sent.
    CheckIn {
        /// The company.
        peer: String,
    },
    /// A loan has delivered another address before the one that its history now names.
    EarlierAddress {
        /// The company.
        peer: String,
    },
    /// The address that she chose for a peer is not the one that every new loan would start from.
    Address {
        /// The company.
        peer: String,
    },
}

impl Loss {
    /// The id of the message that says what to do, and the peer that it names.
    #[must_use]
    pub fn message(&self) -> (&'static str, Option<&str>) {
        match self {
            Self::Signs => ("upgrade-signs", None),
            Self::DomainFile => ("upgrade-domain-file", None),
            Self::Invitation => ("upgrade-invitation", None),
            Self::Scan => ("upgrade-scan", None),
            Self::CheckIn { peer } => ("upgrade-check-in", Some(peer)),
            Self::EarlierAddress { peer } => ("upgrade-earlier-address", Some(peer)),
            Self::Address { peer } => ("upgrade-address", Some(peer)),
        }
    }
}

/// The row that an upgrade commits together with the converted ones.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Report {
    /// The data folder's format that the rows have reached.
    pub(crate) format: u32,
    at: Timestamp,
    pub(crate) losses: Vec<Loss>,
}

impl Coded for Report {}

impl Report {
    fn key() -> Key {
        Key::meta("upgrade")
    }

    pub(crate) fn load(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Self::key())?.unwrap_or_default())
    }

    /// Records that the rows are now in the current format.
    pub(crate) fn save_as_current(mut self, tx: &mut Tx<'_>) {
        self.format = CURRENT.home;
        self.at = tx.wall();
        self.losses.compact_sort();
        self.losses.dedup();
        tx.put(&Self::key(), &self);
    }
}

/// Lists what an upgrade in the last 30 days could not bring over.
#[derive(Debug)]
pub struct ListLosses;

impl Task for ListLosses {
    type Output = Vec<Loss>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<Loss>> {
        let report = Report::load(tx)?;
        let is_recent = tx.wall().since(report.at) < LISTED_FOR;
        Ok(if is_recent { report.losses } else { Vec::new() })
    }
}
