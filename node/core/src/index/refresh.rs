//! Fills the index from the store, and brings it up to date with the commits since.
//!
//! The index travels to the engine's thread inside a task, so that no record is copied on its way. Each task is one
//! short step, and other commands run in between.

use allod_protocol::{
    model::path::RecordPath,
    operations::scan,
    step::{
        task::Task,
        tx::{RecordChange, StepError, Tx},
    },
};

use super::Index;
use crate::{daemon::Node, failure::Failure};

/// Records that one step reads in the store's order, and by their paths. Either takes a few milliseconds.
const SCANNED_PER_STEP: usize = 1_000;
const LOOKED_UP_PER_STEP: usize = 250;

impl Index {
    /// Returns this index, or a new one, with all that was committed so far. After a failure there is no index.
    pub async fn refreshed(index: Option<Self>, node: &Node) -> Result<Self, Failure> {
        let Some((changes, mut index)) = node.event_buffer().changes.take_records().zip(index) else {
            return Self::filled(node).await;
        };
        let mut stale = Vec::new();
        for change in changes {
            match change {
                RecordChange::Record(record) => stale.push(record),
                RecordChange::Gift(giver, kind) => {
                    let given = index.given(giver, kind.as_str());
                    stale.extend(given.iter().flat_map(|record| record.parse::<RecordPath>()));
                }
            }
        }
        while !stale.is_empty() {
            (ReadAgain { index, stale }, _) = node.engine().run(ReadAgain { index, stale }).await?;
        }
        if index.budgets.is_worth_refilling() {
            drop(index);
            return Self::filled(node).await;
        }
        // Freeing the books takes too long for the engine's thread, so a step only marks them.
        index.books.take_if(|_| index.are_books_stale);
        Ok(index)
    }

    async fn filled(node: &Node) -> Result<Self, Failure> {
        let mut fill = Fill { index: Self::new(&node.settings().name), after: None };
        loop {
            (fill, _) = node.engine().run(fill).await?;
            if fill.after.is_none() {
                return Ok(fill.index);
            }
        }
    }
}

/// Adds the next records of the store.
#[derive(Debug)]
struct Fill {
    index: Index,
    after: Option<RecordPath>,
}

impl Task for Fill {
    type Output = Self;

    fn run(mut self, tx: &mut Tx<'_>) -> Result<Self, StepError> {
        self.after = scan::page(tx, self.after.as_ref(), SCANNED_PER_STEP, &mut |record| self.index.put(record))?;
        Ok(self)
    }
}

/// Reads some of the stale records as they are now.
#[derive(Debug)]
struct ReadAgain {
    index: Index,
    stale: Vec<RecordPath>,
}

impl Task for ReadAgain {
    type Output = Self;

    fn run(mut self, tx: &mut Tx<'_>) -> Result<Self, StepError> {
        let start = self.stale.len().saturating_sub(LOOKED_UP_PER_STEP);
        let read = scan::these(tx, &self.stale[start..], &mut |record| self.index.put(record))?;
        self.stale.drain(start..start + read);
        Ok(self)
    }
}
