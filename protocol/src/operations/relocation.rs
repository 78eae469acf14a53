//! Moves a home to another device, with its live keys (`docs/protocol/move.md` §34).
//!
//! ```text
//! Begin -> Sealing -> Offered -> Erasing
//!             |          |  \--> Arrived -> Erasing
//!             \--Cancel--/
//! ```
//!
//! A home is retired for as long as it has a [`Departure`]. Its engine then sends and changes
//! nothing, so its copy can go on with its logs. The caller restarts the engine after
//! [`Relocate::Begin`] and a cancellation, carries the copy, and runs [`arrive`] on it.

mod code;
mod key;
mod mark;

use serde::{Deserialize, Serialize};

pub use self::{
    code::MoveCode,
    key::MoveKey,
    mark::{Mark, MarkKey},
};
use crate::{
    model::{codec::Coded, id::RelationshipId, refusal::Refusal, time::Timestamp},
    peer::{log, relationship::Relationship},
    sharing::recalls::Recalls,
    step::{
        job::Job,
        store::{StoreResult, View},
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The move of a retired home. No backup holds this row.
#[derive(Debug, Serialize, Deserialize)]
pub struct Departure {
    /// How the copy reaches the new home.
    pub way: Way,
    /// How far the move has come.
    pub stage: Stage,
    /// The number of its copy. It is 1, unless an older program has revoked during this move.
    pub copy: u64,
    /// Whether the owner has written down her 24 words, so that the new home need not remind her.
    pub has_words: bool,
    /// The peers from which an older program took something back after it had offered a copy, each
    /// with the number of a copy that may never have been stored.
    revocations: Vec<(String, u64)>,
}

impl Coded for Departure {}

/// How a copy reaches the new home.
#[derive(Debug, Serialize, Deserialize)]
pub enum Way {
    /// It waits at the relay of this code.
    Relay(MoveCode),
    /// It is a file, which is sealed to this key of the new home.
    File(MoveKey),
}

/// How far a move has come, as the old home knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stage {
    /// Neither the code nor a file has been handed out, so no other home can exist.
    Sealing,
    /// A new home may exist.
    Offered,
    /// The new home runs, from a copy that may lack a revocation. The owner has to be told.
    Arrived {
        /// The number of that copy.
        copy: u64,
    },
    /// The new home runs, and this one is to be erased.
    Erasing,
}

impl Departure {
    /// The key of its row.
    #[must_use]
    pub fn key() -> Key {
        Key::meta("departure")
    }

    /// Whether the home with these rows is retired. It needs none of the home's keys.
    ///
    /// # Errors
    /// `StoreFault` if the store fails.
    pub fn exists(view: &dyn View) -> StoreResult<bool> {
        Ok(view.get(Self::key().as_bytes())?.is_some())
    }

    /// Loads the move of a retired home.
    ///
    /// # Errors
    /// `Refusal::NotMoving` if the home is not retired.
    pub fn load(tx: &Tx<'_>) -> StepResult<Self> {
        Ok(tx.get(&Self::key())?.ok_or(Refusal::NotMoving {})?)
    }

    /// The petnames of the peers whose revocations the owner must repeat on the new device.
    #[must_use]
    pub fn peers_to_repeat(&self) -> Vec<String> {
        let peers = self.revocations.iter().map(|(peer, _)| peer.clone());
        peers.collect()
    }

    /// A mark does not show that its copy holds a revocation, so the owner must read of each.
    fn record_arrival(&mut self, copy: u64) {
        self.stage = if self.revocations.is_empty() {
            Stage::Erasing
        } else {
            Stage::Arrived { copy }
        };
    }

    fn require_undecided(&self) -> Result<(), Refusal> {
        match self.stage {
            Stage::Sealing | Stage::Offered => Ok(()),
            Stage::Arrived { .. } | Stage::Erasing => Err(Refusal::HasMoved {}),
        }
    }

    /// Deletes the row, and shreds it, since its secret opens a copy that a relay may have kept.
    fn delete(tx: &mut Tx<'_>) -> StoreResult<()> {
        tx.delete(&Self::key());
        Job::schedule_reseal(tx, Self::key().bucket())
    }
}

/// When a move was last cancelled on its owner's word alone. Its copy may run on another device.
#[derive(Serialize, Deserialize)]
struct ForcedCancellation(Timestamp);

impl Coded for ForcedCancellation {}

impl ForcedCancellation {
    fn key() -> Key {
        Key::meta("forced cancellation")
    }
}

/// Whether a move was cancelled by force, and this peer has not answered since. Another device may
/// then renew its loans, so no date can be given for their end.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn is_unheard_since_forced_cancel(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    let Some(ForcedCancellation(at)) = tx.get(&ForcedCancellation::key())? else {
        return Ok(false);
    };
    // The copy knows no peer that was met later.
    let Some(peer) = Relationship::find(tx, peer)?.filter(|peer| peer.since <= at) else {
        return Ok(false);
    };

    // A post that has waited at a relay is no answer, so the time of its signature counts too.
    let peer_log = log::load_peer(tx, &peer)?;
    let signed_at = peer_log.head.map(|head| head.at);
    Ok(peer_log.last_seen.min(signed_at) <= Some(at))
}

/// Reads or changes the move of this home. The output is the move afterwards, if there is one.
///
/// All but `Show` and `Begin` are refused as `NotMoving` by a home that is not retired.
#[derive(Debug)]
pub enum Relocate {
    /// Changes nothing.
    Show,
    /// Retires the home. It is refused as `Moving` if the home is retired already.
    Begin {
        /// How the copy will reach the new home.
        way: Way,
        /// See [`Departure::has_words`].
        has_words: bool,
    },
    /// Records that the code or a file is about to be handed out.
    Offer,
    /// Records that a new home runs, from the copy with this number.
    Arrive(u64),
    /// Records that this home is to be erased. The caller knows that the new one runs.
    Erase,
    /// Ends the retirement. The caller knows that no new home runs, or ever will. It is refused as
    /// `HasMoved` after `Arrive` or `Erase`.
    Cancel,
    /// Like `Cancel`, where only the owner's word says that no new home runs.
    CancelByForce,
}

impl Task for Relocate {
    type Output = Option<Departure>;

    // A full disk is a reason to move.
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Option<Departure>> {
        let departure = match self {
            Self::Show => return Ok(tx.get(&Departure::key())?),
            Self::Begin { .. } if tx.has(&Departure::key())? => {
                return Err(Refusal::Moving {}.into());
            }
            Self::Begin { way, has_words } => Departure {
                way,
                stage: Stage::Sealing,
                copy: 1,
                has_words,
                revocations: Vec::new(),
            },
            Self::Offer => {
                let mut departure = Departure::load(tx)?;
                departure.require_undecided()?;
                departure.stage = Stage::Offered;
                departure
            }
            Self::Arrive(copy) => {
                let mut departure = Departure::load(tx)?;
                departure.record_arrival(copy);
                departure
            }
            Self::Erase => Departure {
                stage: Stage::Erasing,
                ..Departure::load(tx)?
            },
            Self::Cancel => {
                Departure::load(tx)?.require_undecided()?;
                Departure::delete(tx)?;
                return Ok(None);
            }
            Self::CancelByForce => {
                let cancellation = ForcedCancellation(tx.wall());
                tx.put(&ForcedCancellation::key(), &cancellation);
                return Self::Cancel.run(tx);
            }
        };

        tx.put(&Departure::key(), &departure);
        Ok(Some(departure))
    }
}

/// Makes a running home of a retired one's copy, before an engine is opened on it. Returns the move
/// as the copy held it.
///
/// # Errors
/// `Refusal::NotMoving` if the copy was made of a home that was not retired.
pub fn arrive(tx: &mut Tx<'_>) -> StepResult<Departure> {
    let departure = Departure::load(tx)?;
    Departure::delete(tx)?;

    // The old home posts its recalls too if it runs an older program, or is made to run again. It
    // must not replace a newer one.
    for key in tx.scan_keys(&Key::table(Table::Recalls))? {
        Recalls::change_stored_slot(tx, key.relationship_id())?;
    }
    Ok(departure)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_move_in_which_an_older_program_has_revoked_names_the_peers_and_is_not_erased() {
        let code = MoveCode::parse("move:77777777777777777777777777777777@relay.example");
        let mut departure = Departure {
            way: Way::Relay(code.unwrap()),
            stage: Stage::Offered,
            copy: 2,
            has_words: true,
            revocations: vec![("shop".to_owned(), 2)],
        };
        assert_eq!(departure.peers_to_repeat(), ["shop"]);

        for copy in [1, 2] {
            departure.record_arrival(copy);
            assert_eq!(departure.stage, Stage::Arrived { copy });
            assert_eq!(departure.peers_to_repeat(), ["shop"]);
        }
    }
}
