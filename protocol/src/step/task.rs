//! Tasks: commands that need only the store, and so can live in the module that they concern.
//!
//! The engine runs a task as one step and answers after the commit. If the task appended entries,
//! the engine sends them and reports who has received them. Every task is a
//! [`crate::step::command::Command`]. Commands that need the engine's memory, such as sessions or
//! pairings, are declared in [`crate::step::command`] instead.

use std::{
    any::Any,
    fmt::{self, Debug},
};

use crate::step::{
    answer::{AnyOutput, Output, debug_unless_phone},
    tx::{StepResult, Tx},
};

/// A command that runs in one transaction. A refused task writes nothing.
pub trait Task: Debug + Send + Sync + 'static {
    /// What it returns if it is not refused.
    type Output: Output;

    /// Whether it may write on a full disk, because revoking depends on it.
    const MAY_USE_RESERVE: bool = false;
    /// Whether its answer waits for the peers that it wrote to.
    const AWAITS_DELIVERY: bool = true;
    /// Whether it opens values that are lent to us. It then waits for our relays after a start.
    const READS_LENT_VALUES: bool = false;

    /// Does the work.
    ///
    /// # Errors
    /// A refusal, or a failure of the store. Nothing is written then.
    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output>;
}

/// What is written together with a command's change, and not at all if the command changes nothing.
pub trait Rider: Debug + Send + Sync {
    /// Adds its rows to the command's step.
    fn write(&self, tx: &mut Tx<'_>) -> StepResult<()>;
}

/// A type-erased [`Task`].
pub trait AnyTask: Any + Send + Sync {
    /// Calls [`Task::run`], and boxes its output.
    fn run_boxed(self: Box<Self>, tx: &mut Tx<'_>) -> StepResult<AnyOutput>;

    /// See [`Task::MAY_USE_RESERVE`].
    fn may_use_reserve(&self) -> bool;

    /// See [`Task::AWAITS_DELIVERY`].
    fn awaits_delivery(&self) -> bool;

    /// See [`Task::READS_LENT_VALUES`].
    fn reads_lent_values(&self) -> bool;

    /// Writes it as [`Debug`] does.
    fn debug_task(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result;
}

impl<T: Task> AnyTask for T {
    fn run_boxed(self: Box<Self>, tx: &mut Tx<'_>) -> StepResult<AnyOutput> {
        Ok(Box::new(self.run(tx)?))
    }

    /// Whether the task may write on a full disk, because revoking depends on it.
    fn may_use_reserve(&self) -> bool {
        T::MAY_USE_RESERVE
    }

    /// Whether the task's answer waits for the peers that it wrote entries for.
    fn awaits_delivery(&self) -> bool {
        T::AWAITS_DELIVERY
    }

    fn reads_lent_values(&self) -> bool {
        T::READS_LENT_VALUES
    }

    fn debug_task(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        debug_unless_phone(self, f)
    }
}

impl Debug for dyn AnyTask {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.debug_task(f)
    }
}
