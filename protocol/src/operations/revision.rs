//! Counts the commands that change a home, so that its owner can tell whether a backup still holds
//! all that she did.
//!
//! The engine counts each command that writes, so no feature can be forgotten. Work that repeats by
//! itself opts out with [`Tx::mark_routine`]. Of what peers send, only a restore that we believe
//! counts.

use serde::{Deserialize, Serialize};

use crate::{
    model::codec::Coded,
    step::{
        command::AnyCommand,
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// The prefix of the names of the rows about a backup at a relay. Writing only these is no change.
const BOOKKEEPING_PREFIX: &str = "relay-backup";
/// The tables that a command writes only when the person has done something, beside those of her
/// records.
const EDITED_TABLES: [Table; 5] = [
    Table::Messages,
    Table::Files,
    Table::Acceptance,
    Table::Cases,
    Table::EndedAsks,
];

/// The counts since [`Revision::begin`]. A command is counted under the first that fits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Revision {
    /// Commands that removed something or ended a grant.
    pub removals: u64,
    /// Commands that changed a record, a file, a message, a request or a decision.
    pub edits: u64,
    /// All others, such as settings and the notes of background work.
    pub others: u64,
}

impl Coded for Revision {}

impl Revision {
    /// The key of its row.
    #[must_use]
    pub fn key() -> Key {
        Key::meta("relay-backup/revision")
    }

    /// Starts counting, unless that has begun. A home without automatic backups pays for no row.
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged.
    pub fn begin(tx: &mut Tx<'_>) -> StoreResult<()> {
        if !tx.has(&Self::key())? {
            tx.put(&Self::key(), &Self::default());
        }
        Ok(())
    }

    /// The present counts, which are all zero before [`Self::begin`].
    ///
    /// # Errors
    /// `StoreFault` if the store fails or is damaged.
    pub fn load_or_default(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Self::key())?.unwrap_or_default())
    }

    /// Counts a change that no command has made, and that a backup must not miss.
    pub(crate) fn count_edit(tx: &mut Tx<'_>) -> StoreResult<()> {
        if let Some(mut revision) = tx.get::<Self>(&Self::key())? {
            revision.edits += 1;
            tx.put(&Self::key(), &revision);
        }
        Ok(())
    }

    /// Counts the command that this step has run, if it wrote anything.
    pub(crate) fn count_command(tx: &mut Tx<'_>, is_removal: bool) -> StoreResult<()> {
        if tx.is_routine {
            return Ok(());
        }

        let bookkeeping = Key::meta(BOOKKEEPING_PREFIX);
        let bookkeeping_rows = tx
            .written_keys()
            .filter(|(key, _)| key.as_bytes().starts_with(bookkeeping.as_bytes()))
            .count();
        let (rows_written, _) = tx.write_totals();
        if rows_written == bookkeeping_rows {
            return Ok(());
        }
        let Some(mut revision) = tx.get::<Self>(&Self::key())? else {
            return Ok(());
        };

        let wrote_to = |table: Table| {
            tx.written_keys()
                .any(|(key, _)| Table::from_key(key.as_bytes()) == Some(table))
        };
        if is_removal || wrote_to(Table::EndedGrants) {
            revision.removals += 1;
        } else if !tx.changed_records.is_empty() || EDITED_TABLES.into_iter().any(wrote_to) {
            revision.edits += 1;
        } else {
            revision.others += 1;
        }
        tx.put(&Self::key(), &revision);
        Ok(())
    }
}

/// Whether a command removes or revokes something.
pub(crate) fn is_removal(command: &AnyCommand) -> bool {
    match command {
        AnyCommand::WithActor(_, inner)
        | AnyCommand::WithRider(_, inner)
        | AnyCommand::WithAnswers(_, inner) => is_removal(inner),
        AnyCommand::Edit(edit) => edit.is_removal(),
        AnyCommand::Ending(..)
        | AnyCommand::Remove { .. }
        | AnyCommand::RemoveAddress { .. }
        | AnyCommand::RemoveGift { .. }
        | AnyCommand::ReplaceAddress { .. }
        | AnyCommand::RevokeGrant { .. }
        | AnyCommand::RevokePeer { .. }
        | AnyCommand::Forget { .. } => true,
        _ => false,
    }
}

/// A number that grows when a peer's gift is stored, or a message of either side.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn received_count(tx: &Tx<'_>) -> StoreResult<u64> {
    Ok(crate::sharing::gift::load_counter(tx)? + crate::exchanges::threads::total_count(tx)?)
}
