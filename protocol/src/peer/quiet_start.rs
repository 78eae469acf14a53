//! The companies that a person's node leaves alone for a while, because a code has started it
//! (`docs/protocol/devices.md` §29.1).
//!
//! A phone's app runs only while it is open. If it called its companies whenever a code opens it,
//! each would learn when she scans elsewhere, and the code's own company would learn who is
//! looking.

use std::{collections::BTreeSet, time::Duration};

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId, time::Timestamp},
    step::{
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// A quiet start lasts at least this long, and up to three times as long. The time is random, so
/// that a company can't count back from her call to a scan.
const QUIET_MIN: Duration = Duration::from_secs(600);

/// What has started a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StartCause {
    /// Its owner, or her system.
    #[default]
    Owner,
    /// A link with a code or an invitation.
    Code,
}

/// The quiet start of the running engine. Each start replaces or deletes this row.
#[derive(Serialize, Deserialize)]
pub(crate) struct QuietStart {
    /// The companies that are neither called nor answered.
    pub(crate) peers: BTreeSet<RelationshipId>,
    /// It is on the wall clock, since the other one stops while a phone sleeps.
    pub(crate) until: Timestamp,
}

impl Coded for QuietStart {}

impl QuietStart {
    /// A quiet start that begins now.
    pub(crate) fn new(tx: &mut Tx<'_>, peers: BTreeSet<RelationshipId>) -> Self {
        let fraction = f64::from(tx.rng.next_u32()) / f64::from(u32::MAX);
        let length = QUIET_MIN.mul_f64(1.0 + 2.0 * fraction);
        Self {
            peers,
            until: tx.wall().after(length),
        }
    }

    pub(crate) fn find(tx: &Tx<'_>) -> StoreResult<Option<Self>> {
        tx.get(&Self::key())
    }

    /// Whether this peer is left alone.
    pub(crate) fn covers(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
        Ok(Self::find(tx)?.is_some_and(|quiet| quiet.peers.contains(&peer)))
    }

    /// Stores it, and returns when it ends. One without peers is over, and is deleted instead.
    pub(crate) fn save(&self, tx: &mut Tx<'_>) -> StoreResult<Option<Timestamp>> {
        if self.peers.is_empty() {
            Self::delete(tx)?;
            return Ok(None);
        }
        tx.put(&Self::key(), self);
        Ok(Some(self.until))
    }

    pub(crate) fn delete(tx: &mut Tx<'_>) -> StoreResult<()> {
        if tx.has(&Self::key())? {
            tx.delete(&Self::key());
        }
        Ok(())
    }

    fn key() -> Key {
        Key::meta("quiet-start")
    }
}

/// Tells whether any company is left alone, so that its news may be waiting.
#[derive(Debug)]
pub struct IsQuiet;

impl Task for IsQuiet {
    type Output = bool;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        Ok(QuietStart::find(tx)?.is_some())
    }
}
