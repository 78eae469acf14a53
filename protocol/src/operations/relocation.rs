//! Moves a home to another device, with its live keys (`docs/protocol/move.md` §34).
//!
//! ```text
//! Begin -> Sealing -> Offered -> Erasing
//!             |          |  \--> Arrived -> Erasing
//!             \--Cancel--/
//! ```
//!
//! A home is retired for as long as it has a [`Departure`]. Its engine then sends nothing but
//! recalls, so a copy of it that is made at any later moment can go on with its logs. The caller
//! restarts the engine after [`Relocate::Begin`] and [`Relocate::Cancel`], carries the copy, and
//! runs [`arrive`] on it.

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
    model::{codec::Coded, refusal::Refusal},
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
    /// The number of the copy that holds all revocations so far. It begins at 1.
    pub copy: u64,
    /// Whether the owner has written down her 24 words, so that the new home need not remind her.
    pub has_words: bool,
    /// The peers from which something was taken back after the first copy was offered, each with
    /// the number of the first copy that holds all of that.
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
    /// The new home runs, from a copy that lacks a revocation. The owner has to be told.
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

    /// The petnames of the peers whose revocations the new home lacks, or may lack.
    #[must_use]
    pub fn missed_revocations(&self) -> Vec<String> {
        let newest_copy_taken = match (self.stage, &self.way) {
            (Stage::Arrived { copy }, _) => copy,
            // Nothing shows which file the new home has read.
            (Stage::Offered, Way::File(_)) => 0,
            _ => self.copy,
        };
        self.revocations
            .iter()
            .filter(|(_, copy)| *copy > newest_copy_taken)
            .map(|(peer, _)| peer.clone())
            .collect()
    }

    /// Records that this step revokes something of a peer, which makes all earlier copies outdated.
    /// It is refused once the new home runs.
    pub(crate) fn note_revocation(tx: &mut Tx<'_>, peer: String) -> StepResult<()> {
        let mut departure = Self::load(tx)?;
        departure.require_undecided()?;

        departure.copy += 1;
        if departure.stage == Stage::Offered {
            departure.revocations.retain(|(other, _)| *other != peer);
            departure.revocations.push((peer, departure.copy));
        }
        tx.put(&Self::key(), &departure);
        Ok(())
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
                departure.stage = Stage::Arrived { copy };
                if departure.missed_revocations().is_empty() {
                    departure.stage = Stage::Erasing;
                }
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

    // The old home repeats its recalls until it is erased, and must not replace a newer one.
    for key in tx.scan_keys(&Key::table(Table::Recalls))? {
        Recalls::change_stored_slot(tx, key.relationship_id())?;
    }
    Ok(departure)
}
