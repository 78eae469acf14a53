//! Fills the index from the store, and brings it up to date with the commits since.
//!
//! The index travels to the engine's thread inside a task, so that no record is copied on its way.
//! Each task is one short step, and other commands run in between.

use allod_protocol::{
    model::path::RecordPath,
    operations::scan,
    step::{
        command::Command,
        task::Task,
        tx::{RecordChange, StepError, Tx},
    },
};
use allod_runtime::{
    changes::{Changes, RecordReader},
    failure::Failure,
    system::{System, downcast_answer},
};

use super::Index;

/// Records that one step reads in the store's order, and by their paths. Either takes a few
/// milliseconds.
const SCANNED_PER_STEP: usize = 1_000;
const LOOKED_UP_PER_STEP: usize = 250;

impl Index {
    /// Returns this index, or a new one, with all that was committed so far. After a failure there
    /// is no index.
    ///
    /// # Errors
    /// If the engine can't read the records, for example because the node is locked.
    pub async fn refresh(
        index: Option<Self>,
        system: &dyn System,
        changes: &Changes,
        owner: &str,
    ) -> Result<Self, Failure> {
        let (Some(changes), Some(mut index)) =
            (changes.take_record_changes(RecordReader::Search), index)
        else {
            return Self::build(system, owner).await;
        };

        let mut stale = Vec::new();
        for change in changes {
            match change {
                RecordChange::Record(record) => stale.push(record),
                RecordChange::Gift(giver, kind) => {
                    let given = index.gift_paths(giver, kind.as_str());
                    stale.extend(given.iter().flat_map(|record| record.parse::<RecordPath>()));
                }
            }
        }

        while !stale.is_empty() {
            let task = ReloadTask { index, stale };
            (ReloadTask { index, stale }, _) =
                downcast_answer(system.run_erased(task.into_any()).await?)?;
        }
        if index.budgets.is_worth_refilling() {
            drop(index);
            return Self::build(system, owner).await;
        }

        // Freeing what is stale takes too long for the engine's thread, so a step only marks it.
        index.derived.retain(|cached| !cached.is_stale);
        Ok(index)
    }

    /// Builds a new index from all records in the store, in short steps. `owner` is the node's
    /// name.
    async fn build(system: &dyn System, owner: &str) -> Result<Self, Failure> {
        let mut fill = FillTask {
            index: Self::new(owner),
            after: None,
        };
        loop {
            (fill, _) = downcast_answer(system.run_erased(fill.into_any()).await?)?;
            if fill.after.is_none() {
                return Ok(fill.index);
            }
        }
    }
}

/// Adds the next records of the store.
#[derive(Debug)]
struct FillTask {
    index: Index,
    after: Option<RecordPath>,
}

impl Task for FillTask {
    type Output = Self;

    fn run(mut self, tx: &mut Tx<'_>) -> Result<Self, StepError> {
        self.after = scan::visit_page(tx, self.after.as_ref(), SCANNED_PER_STEP, &mut |record| {
            self.index.upsert(record)
        })?;
        Ok(self)
    }
}

/// Reads some of the stale records as they are now.
#[derive(Debug)]
struct ReloadTask {
    index: Index,
    stale: Vec<RecordPath>,
}

impl Task for ReloadTask {
    type Output = Self;

    fn run(mut self, tx: &mut Tx<'_>) -> Result<Self, StepError> {
        let start = self.stale.len().saturating_sub(LOOKED_UP_PER_STEP);
        let count = scan::visit_records(tx, &self.stale[start..], &mut |record| {
            self.index.upsert(record)
        })?;
        self.stale.drain(start..start + count);
        Ok(self)
    }
}
