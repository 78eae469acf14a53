//! Lets several steps of the engine share a commit, and withholds their effects until it is
//! durable.
//!
//! A driver runs each step over [`Uncommitted::view`] and passes the result to
//! [`Uncommitted::add`], until no event waits or the batch [is full](Uncommitted::is_full). Only
//! [`Uncommitted::commit`] gives the effects back.
//!
//! The commit may be asynchronous, as it is in a browser. The driver takes no new event until it
//! has ended and the effects are performed, since a step would not see the writes that are under
//! way. If it fails or is cancelled, the driver must drop the engine, whose memory may be ahead of
//! the store.

use allod_protocol::{
    engine::Step,
    step::{
        effect::Effect,
        store::{Batch, Overlay, StoreFault, View},
        tx::RecordChange,
    },
};

use crate::{changes::Changes, limits::BATCH_MAX_BYTES};

/// Steps whose writes are not durable yet.
#[derive(Default)]
#[must_use]
pub struct Uncommitted {
    writes: Batch,
    /// A step that did not fit into `writes`. It ends the batch, and gets its own commit right
    /// after.
    overflow: Option<Batch>,
    effects: Vec<Effect>,
    changed: Vec<RecordChange>,
    /// A step asked to rewrite the vault. That ends the batch, since no row may be sealed under a
    /// key that is not durable yet.
    replaces_vault: bool,
}

impl Uncommitted {
    /// Adds a step that ran over [`Self::view`].
    ///
    /// # Panics
    /// If the step before it did not fit, because this one has not seen those writes.
    pub fn add(&mut self, step: Step) {
        assert!(
            self.overflow.is_none(),
            "a full batch is committed before the next step"
        );

        let combined_bytes = self.writes.size_bytes() + step.writes.size_bytes();
        if self.writes.is_empty() || combined_bytes <= BATCH_MAX_BYTES {
            self.writes.append(step.writes);
        } else {
            self.overflow = Some(step.writes);
        }

        self.replaces_vault |= step
            .effects
            .iter()
            .any(|effect| matches!(effect, Effect::ReplaceVault));
        self.effects.extend(step.effects);
        self.changed.extend(step.changed);
    }

    /// The store as the next step must see it. Messages are read from the store itself, after the
    /// commit.
    #[must_use]
    pub fn view<'a>(&'a self, store: &'a dyn View) -> Overlay<'a> {
        Overlay::new(store, &self.writes)
    }

    /// Whether the steps must be committed before another one runs.
    #[must_use]
    pub fn is_full(&self) -> bool {
        self.replaces_vault
            || self.overflow.is_some()
            || self.writes.size_bytes() >= BATCH_MAX_BYTES
    }

    /// Commits the writes, notes them in `changes`, and returns the effects in their order.
    ///
    /// `write` applies a batch atomically, and ends when that is durable. It is not called if the
    /// steps only read. Nothing else is awaited, so with a blocking store the first poll completes
    /// this.
    ///
    /// # Errors
    /// The first fault of `write`. All effects are dropped then.
    pub async fn commit(
        self,
        changes: &Changes,
        mut write: impl AsyncFnMut(&Batch) -> Result<(), StoreFault>,
    ) -> Result<Vec<Effect>, StoreFault> {
        for writes in std::iter::once(self.writes).chain(self.overflow) {
            if !writes.is_empty() {
                write(&writes).await?;
                changes.record_commit(&writes);
            }
        }
        changes.add_record_changes(&self.changed);
        Ok(self.effects)
    }
}

#[cfg(test)]
mod tests {
    use std::{
        cell::RefCell,
        future::poll_fn,
        pin::pin,
        task::{Context, Poll, Waker},
    };

    use super::*;

    #[test]
    fn effects_wait_for_every_write_of_an_asynchronous_store() {
        let changes = Changes::default();
        let begun = RefCell::new(Vec::new());
        let durable = RefCell::new(None);
        let mut commit = pin!(overflowing().commit(&changes, async |writes| {
            begun.borrow_mut().push(writes.len());
            poll_fn(|_| durable.take().map_or(Poll::Pending, Poll::Ready)).await
        }));
        for expected in [&[2][..], &[2, 1]] {
            assert!(poll(&mut commit).is_pending());
            assert_eq!(*begun.borrow(), expected);
            durable.replace(Some(Ok(())));
        }
        assert!(matches!(poll(commit), Poll::Ready(Ok(effects)) if effects.len() == 3));
    }

    #[test]
    fn a_failed_write_is_the_last_and_releases_no_effect() {
        for failing in [1, 2] {
            let mut count = 0;
            let outcome = poll(overflowing().commit(&Changes::default(), async |_| {
                count += 1;
                if count == failing {
                    Err(StoreFault::Full)
                } else {
                    Ok(())
                }
            }));
            assert!(matches!(outcome, Poll::Ready(Err(StoreFault::Full))));
            assert_eq!(count, failing);
        }
    }

    #[test]
    #[should_panic(expected = "a full batch")]
    fn no_step_follows_writes_that_it_cannot_see() {
        overflowing().add(Step::default());
    }

    /// Two small steps, and one that does not fit beside them.
    fn overflowing() -> Uncommitted {
        let mut steps = Uncommitted::default();
        for (key, size_bytes) in [(1, 1), (2, 1), (3, BATCH_MAX_BYTES)] {
            assert!(!steps.is_full());
            let mut step = Step::default();
            step.writes.put(vec![key], vec![0; size_bytes]);
            step.effects.push(Effect::Subscribe { topics: Vec::new() });
            steps.add(step);
        }
        assert!(steps.is_full());
        steps
    }

    fn poll<F: Future>(future: F) -> Poll<F::Output> {
        pin!(future).poll(&mut Context::from_waker(Waker::noop()))
    }
}
