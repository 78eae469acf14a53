//! Sealed rows in which a feature stores its own state.
//!
//! They are not records, so they are never searched, exported or imported.

use allod_protocol::{
    model::codec::Coded,
    step::{
        command::Output,
        job::Job,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};
use allod_runtime::failure::Failure;
use sha2::{Digest, Sha256};

use super::Api;

type StepFn<T> = Box<dyn FnOnce(&mut Tx<'_>) -> StepResult<T> + Send + Sync>;

/// A task of the engine that runs a closure.
#[derive(Debug)]
struct ClosureTask<T>(Opaque<StepFn<T>>);

/// Prints nothing of what it holds.
struct Opaque<T>(T);

impl<T> std::fmt::Debug for Opaque<T> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Opaque(..)")
    }
}

impl<T: Output> Task for ClosureTask<T> {
    type Output = T;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<T> {
        let Self(Opaque(work)) = self;
        work(tx)
    }
}

/// A row that exists once in a home. It has its default value until it is written.
pub trait SingletonRow: Coded + Default + Clone + PartialEq + Send + Sync + 'static {
    const NAME: &'static str;
}

/// What else the write of a row brings about.
#[derive(Clone, Copy, PartialEq, Eq)]
enum WriteKind {
    /// The next backup follows soon. The former value's bytes may stay in the store's files.
    Change,
    /// It calls for no backup.
    Note,
    /// It is a change, and the row's bucket is sealed again, so that the old bytes can't be read.
    Shred,
}

impl Api {
    /// Loads a row, or its default if it was never written.
    pub async fn load_row<R: SingletonRow>(&self) -> Result<R, Failure> {
        self.change_row(|_| {}).await
    }

    /// Changes a row in one durable step, and returns it as it was before.
    pub async fn change_row<R: SingletonRow>(
        &self,
        change: impl FnOnce(&mut R) + Send + Sync + 'static,
    ) -> Result<R, Failure> {
        self.write_row(change, WriteKind::Change).await
    }

    /// Like [`Self::change_row`], for what an idle node notes again and again. No backup follows.
    pub async fn note_in_row<R: SingletonRow>(
        &self,
        change: impl FnOnce(&mut R) + Send + Sync + 'static,
    ) -> Result<(), Failure> {
        self.write_row(change, WriteKind::Note).await.map(drop)
    }

    /// Changes a row to remove something private. The row's bucket is then sealed again in the
    /// background, so that the old value can't be read from the store's files.
    pub async fn shred_in_row<R: SingletonRow>(
        &self,
        change: impl FnOnce(&mut R) + Send + Sync + 'static,
    ) -> Result<(), Failure> {
        self.write_row(change, WriteKind::Shred).await.map(drop)
    }

    /// Applies `change` to a row in one durable step, and returns the row as it was before. Nothing
    /// is written if the row stays the same.
    async fn write_row<R: SingletonRow>(
        &self,
        change: impl FnOnce(&mut R) + Send + Sync + 'static,
        kind: WriteKind,
    ) -> Result<R, Failure> {
        self.step(move |tx| {
            let key = Key::meta(R::NAME);
            let before: R = tx.get(&key)?.unwrap_or_default();
            let mut row = before.clone();
            change(&mut row);
            if row != before {
                tx.put(&key, &row);
                match kind {
                    WriteKind::Change => {}
                    WriteKind::Note => tx.mark_routine(),
                    WriteKind::Shred => Job::schedule_reseal(tx, key.bucket())?,
                }
            }
            Ok(before)
        })
        .await
    }

    /// Runs `work` as one durable step of the engine.
    pub async fn step<T: Send + Sync + 'static>(
        &self,
        work: impl FnOnce(&mut Tx<'_>) -> StepResult<T> + Send + Sync + 'static,
    ) -> Result<T, Failure> {
        let task = ClosureTask(Opaque(Box::new(|tx| work(tx).map(Opaque))));
        let Opaque(output) = self.output(task).await?;
        Ok(output)
    }
}

/// A short digest that is the same in every version, for rows that only need to recognise
/// something.
pub fn short_digest(bytes: &[u8]) -> u64 {
    let digest = Sha256::digest(bytes);
    digest
        .iter()
        .take(8)
        .fold(0, |number, byte| number << 8 | u64::from(*byte))
}
