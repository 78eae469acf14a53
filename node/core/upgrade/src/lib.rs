//! Brings what an earlier program stored into today's format.
//!
//! A [`Step`] leads from one released format to the next. It has its own frozen copy of the layouts
//! that it reads and writes, so a later format adds a step and edits none. Nothing here writes: the
//! caller commits the result at once, so the original stays whole until the upgrade has succeeded.

mod fields;
mod from_2;
mod from_8;
pub mod report;
mod rows;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use allod_crypto::{CryptoRng, Vault};
use allod_protocol::{
    model::{database::DatabaseName, time::Now},
    operations::upgraded,
    step::{
        job::Job,
        store::{Batch, Overlay, StoreFault, View},
        tx::Tx,
    },
};

use crate::{report::Report, rows::Rows};

/// The numbers by which each kind of store names one format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Format {
    /// In a data folder's `config.toml`.
    pub home: u32,
    /// At the head of a backup.
    pub backup: u32,
    /// In a phone's settings.
    pub phone: u64,
    /// In PostgreSQL's `allod_store.format`.
    pub postgres: i32,
    /// The `user_version` of a relay's database.
    pub relay: i64,
}

/// The format that this program writes.
pub const CURRENT: Format = Format {
    home: 9,
    backup: 12,
    phone: 8,
    postgres: 6,
    relay: 5,
};

/// The steps, oldest first. The last one leads to [`CURRENT`].
pub const STEPS: &[Step] = &[from_2::STEP, from_8::STEP];

/// The way from one released format to the next.
pub struct Step {
    /// The format that it reads.
    pub from: Format,
    rows: fn(&mut Rows<'_>) -> Result<(), UpgradeError>,
    settings: fn(&str) -> String,
    relay_sql: &'static str,
}

/// Why a format is not opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unsupported {
    /// A later program wrote it.
    Newer,
    /// No step reads it.
    Older,
}

/// Why an upgrade failed. Nothing was written.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UpgradeError {
    /// The store failed, or a row is damaged.
    #[error(transparent)]
    Store(#[from] StoreFault),
    /// It has rows from before the format that it names.
    #[error("the store has rows of an earlier format")]
    Older,
}

/// What a step needs beside the stored rows.
pub struct Context<'a> {
    /// The keys that seal the rows.
    pub vault: &'a Vault,
    /// The source of new keys and of nonces.
    pub rng: &'a mut dyn CryptoRng,
    /// The present time.
    pub now: Now,
    /// Parses the URL of a company's mirror. Returns `None` if it can't.
    pub name_database: fn(&str) -> Option<DatabaseName>,
}

/// The steps from a stored format to [`CURRENT`]. There are none if it is that one.
#[derive(Clone, Copy, Default)]
pub struct Upgrade {
    steps: &'static [Step],
    is_of_backup: bool,
}

impl Upgrade {
    /// Finds the steps from the format of which `number` picks the `found` one.
    ///
    /// # Errors
    /// If no released format has this number.
    pub fn find<N: Ord>(found: N, number: fn(&Format) -> N) -> Result<Self, Unsupported> {
        let mut formats = STEPS.iter().map(|step| &step.from).chain([&CURRENT]);
        match formats.position(|format| number(format) == found) {
            Some(index) => Ok(Self {
                steps: &STEPS[index..],
                is_of_backup: false,
            }),
            None if found > number(&CURRENT) => Err(Unsupported::Newer),
            None => Err(Unsupported::Older),
        }
    }

    /// Finds the steps for a backup of this version.
    ///
    /// # Errors
    /// As [`Self::find`].
    pub fn of_backup(version: u32) -> Result<Self, Unsupported> {
        // These two differ only in what precedes the rows.
        let version = if version == 4 { 5 } else { version };
        Ok(Self {
            is_of_backup: true,
            ..Self::find(version, |format| format.backup)?
        })
    }

    /// Whether the stored format is not the current one.
    #[must_use]
    pub fn is_needed(self) -> bool {
        !self.steps.is_empty()
    }

    /// The text of a data folder's `config.toml` or `outside.toml` in the current format, with its
    /// owner's comments.
    #[must_use]
    pub fn settings(self, text: &str) -> String {
        let steps = self.steps.iter();
        steps.fold(text.to_owned(), |text, step| (step.settings)(&text))
    }

    /// The statements that convert a relay's database, for one transaction.
    #[must_use]
    pub fn relay_sql(self) -> String {
        self.steps.iter().map(|step| step.relay_sql).collect()
    }

    /// The writes that convert a home's rows, for one commit. Steps that the rows have been through
    /// are left out, so the commit and the change of a format's number may come apart.
    ///
    /// # Errors
    /// If the store fails, or a row can't be read in its format.
    pub fn rows(self, view: &dyn View, context: &mut Context<'_>) -> Result<Batch, UpgradeError> {
        if !self.is_needed() {
            return Ok(Batch::new());
        }

        let mut report = Report::load(&Tx::new(view, context.vault, context.rng, context.now))?;
        let reached = report.format;
        report.losses.clear();
        let mut batch = Batch::new();
        if reached == CURRENT.home {
            return Ok(batch);
        }

        let mut shredded = BTreeSet::new();
        for step in self.steps.iter().filter(|step| step.from.home >= reached) {
            let before = Overlay::new(view, &batch);
            let mut rows = Rows::new(&before, context, self.is_of_backup);
            (step.rows)(&mut rows)?;

            shredded.append(&mut rows.shredded);
            report.losses.append(&mut rows.losses);
            let writes = rows.batch;
            batch.append(writes);
        }

        let converted = Overlay::new(view, &batch);
        let mut tx = Tx::new(&converted, context.vault, context.rng, context.now);
        upgraded::complete(&mut tx)?;
        if !self.is_of_backup && self.steps[0].from == from_2::STEP.from && reached == 0 {
            upgraded::tell_waiting_peers(&mut tx)?;
        }
        for bucket in shredded {
            Job::schedule_reseal(&mut tx, bucket)?;
        }
        report.save_as_current(&mut tx);

        let (writes, _) = tx.finish();
        batch.append(writes);
        Ok(batch)
    }
}
