//! Lets a restored person resume her grants to a peer that has not been heard yet.
//!
//! Only the peer's statement shows which grants ended after the backup was made, so nothing may be
//! lent before it. Her decision is stored, and takes effect in the step that applies the statement.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::RelationshipId},
    peer::{incarnation, relationship::Relationship},
    step::{
        command::PeerState,
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

const ROW: &str = "early-resume";

/// The peers whose grants resume as soon as they are heard.
#[derive(Default, Serialize, Deserialize)]
struct EarlyResumes(Vec<RelationshipId>);

impl Coded for EarlyResumes {}

impl EarlyResumes {
    fn load(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Key::meta(ROW))?.unwrap_or_default())
    }

    fn save(&self, tx: &mut Tx<'_>) {
        if self.0.is_empty() {
            tx.delete(&Key::meta(ROW));
        } else {
            tx.put(&Key::meta(ROW), self);
        }
    }
}

/// Has the grants to the peer with this petname or id resume as soon as it is heard. The output is
/// `false`, and nothing is stored, unless we were restored and still wait for that peer.
#[derive(Debug)]
pub struct ResumeWhenHeard(pub String);

impl Task for ResumeWhenHeard {
    type Output = bool;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        let peer = Relationship::resolve(tx, &self.0)?;
        if peer.state != PeerState::Restored || !incarnation::awaits_peer(tx, &peer)? {
            return Ok(false);
        }

        let mut peers = EarlyResumes::load(tx)?;
        if !peers.0.contains(&peer.id) {
            peers.0.push(peer.id);
            peers.save(tx);
        }
        Ok(true)
    }
}

/// Lists the peers whose grants resume as soon as they are heard.
#[derive(Debug)]
pub struct ListEarlyResumes;

impl Task for ListEarlyResumes {
    type Output = Vec<RelationshipId>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<RelationshipId>> {
        Ok(EarlyResumes::load(tx)?.0)
    }
}

/// Whether she has decided to resume her grants to this peer.
pub(crate) fn has(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    Ok(EarlyResumes::load(tx)?.0.contains(&peer))
}

/// Removes the decision for a peer that has now been heard, and returns whether there was one.
pub(super) fn take(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    let mut peers = EarlyResumes::load(tx)?;
    let Some(index) = peers.0.iter().position(|id| *id == peer) else {
        return Ok(false);
    };

    peers.0.remove(index);
    peers.save(tx);
    Ok(true)
}

/// Drops all decisions. One that a backup holds was made for an earlier restore.
pub(super) fn clear(tx: &mut Tx<'_>) {
    EarlyResumes::default().save(tx);
}
