//! Edits: commands of other crates that write our own records, such as an import.
//!
//! An edit only writes. It reports what it has changed, and the engine delivers that to the peers
//! that follow it, in the same step. So no other crate decides who gets what.

use std::{any::Any, fmt::Debug};

use crate::{
    model::path::RecordPath,
    step::{
        answer::{AnyOutput, RecordRemoval, RecordSubject, RemovedField, WrittenField},
        tx::{StepResult, Tx},
    },
};

/// A command that writes our own records in one transaction. A refused edit writes nothing.
pub trait Edit: Any + Debug + Send + Sync {
    /// Does the work, and returns its command's output with what it has changed.
    ///
    /// # Errors
    /// A refusal, or a failure of the store.
    fn run(self: Box<Self>, tx: &mut Tx<'_>) -> StepResult<(AnyOutput, Changes)>;

    /// Whether it only says what it would write, and so may run on a full disk.
    fn is_dry_run(&self) -> bool {
        false
    }

    /// Whether it removes something, which a backup should soon stop holding.
    fn is_removal(&self) -> bool {
        false
    }
}

/// What an [`Edit`] has changed.
#[derive(Debug, Default)]
pub struct Changes {
    /// The fields that were written.
    pub written: Vec<WrittenField>,
    /// The new subjects of records that were about nobody or did not exist.
    pub about: Vec<(RecordPath, RecordSubject)>,
    /// The fields that were removed, and stay in their history.
    pub emptied: Vec<RemovedField>,
    /// The records and fields that were removed with their history.
    pub removed: Vec<RecordRemoval>,
}
