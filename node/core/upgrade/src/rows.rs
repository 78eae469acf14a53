//! A step's access to the sealed rows of one home. It reads them as they were before the step.

use std::collections::BTreeSet;

use allod_crypto::{CryptoRng, KeyedHmac, Vault};
use allod_protocol::{
    model::database::DatabaseName,
    step::{
        store::{Batch, StoreFault, StoreResult, View},
        table::Table,
        tx::{open_row, seal_row},
    },
};

use crate::{
    Context, UpgradeError,
    fields::{Id, NewRow, OldRow, Time},
    report::Loss,
};

/// How many rows are in memory at once while a table is read.
const PAGE_ROWS: usize = 1_000;

/// What is called with each key and its row.
type Visitor<'v, 'a, Row> = &'v mut dyn FnMut(&mut Rows<'a>, &[u8], &Row) -> StoreResult<()>;

/// The rows of a home, and what a step makes of them.
pub(crate) struct Rows<'a> {
    view: &'a dyn View,
    vault: &'a Vault,
    /// What precedes each key in the store, for the rows of an assistant.
    namespace: Vec<u8>,
    pub(crate) rng: &'a mut dyn CryptoRng,
    pub(crate) now: Time,
    pub(crate) name_database: fn(&str) -> Option<DatabaseName>,
    /// Whether the rows came out of a backup.
    pub(crate) is_of_backup: bool,
    pub(crate) batch: Batch,
    /// The buckets whose replaced rows held secrets.
    pub(crate) shredded: BTreeSet<u8>,
    pub(crate) losses: Vec<Loss>,
}

impl<'a> Rows<'a> {
    pub(crate) fn new(
        view: &'a dyn View,
        context: &'a mut Context<'_>,
        is_of_backup: bool,
    ) -> Self {
        Self {
            view,
            vault: context.vault,
            namespace: Vec::new(),
            rng: context.rng,
            now: context.now.wall.as_millis(),
            name_database: context.name_database,
            is_of_backup,
            batch: Batch::new(),
            shredded: BTreeSet::new(),
            losses: Vec::new(),
        }
    }

    /// Runs `convert` on the rows under this prefix, which another vault seals.
    pub(crate) fn within(
        &mut self,
        namespace: Vec<u8>,
        vault: &Vault,
        convert: fn(&mut Rows<'_>) -> Result<(), UpgradeError>,
    ) -> Result<(), UpgradeError> {
        let mut inner = Rows {
            vault,
            namespace,
            rng: self.rng,
            is_of_backup: false,
            batch: Batch::new(),
            shredded: BTreeSet::new(),
            losses: Vec::new(),
            ..*self
        };
        convert(&mut inner)?;
        self.batch.append(inner.batch);
        Ok(())
    }

    fn stored_key(&self, key: &[u8]) -> Vec<u8> {
        [&self.namespace, key].concat()
    }

    fn open(&self, key: &[u8], stored: &[u8]) -> StoreResult<OldRow> {
        OldRow::new(&open_row(self.vault, key, stored)?.1)
    }

    pub(crate) fn get(&self, key: &[u8]) -> StoreResult<Option<OldRow>> {
        let stored = self.view.get(&self.stored_key(key))?;
        stored.map(|stored| self.open(key, &stored)).transpose()
    }

    pub(crate) fn has_any(&self, prefix: &[u8]) -> StoreResult<bool> {
        Ok(self.view.count(&self.stored_key(prefix), None, 1)? > 0)
    }

    /// Calls `visit` with the key and the stored bytes of each row under a prefix.
    pub(crate) fn for_each_raw(
        &mut self,
        prefix: &[u8],
        visit: Visitor<'_, 'a, [u8]>,
    ) -> StoreResult<()> {
        let stored_prefix = self.stored_key(prefix);
        let mut after = None;
        loop {
            let mut page = self
                .view
                .scan(&stored_prefix, after.as_deref(), PAGE_ROWS)?;
            for (key, stored) in &page {
                visit(self, &key[self.namespace.len()..], stored)?;
            }
            if page.len() < PAGE_ROWS {
                return Ok(());
            }
            after = page.pop().map(|(key, _)| key);
        }
    }

    /// Calls `visit` with the key and the plaintext of each row under a prefix.
    pub(crate) fn for_each(
        &mut self,
        prefix: &[u8],
        visit: Visitor<'_, 'a, OldRow>,
    ) -> StoreResult<()> {
        self.for_each_raw(prefix, &mut |rows, key, stored| {
            let old = rows.open(key, stored)?;
            visit(rows, key, &old).map_err(|fault| match fault {
                StoreFault::Damaged { detail } => StoreFault::Damaged {
                    detail: format!("{detail} (table {})", Table::letter(key)),
                },
                other => other,
            })
        })
    }

    /// Replaces each row under a prefix with what `convert` makes of it.
    pub(crate) fn convert_each(
        &mut self,
        prefix: &[u8],
        convert: fn(&mut Self, &[u8], &OldRow) -> StoreResult<NewRow>,
    ) -> StoreResult<()> {
        self.for_each(prefix, &mut |rows, key, old| {
            let new = convert(rows, key, old)?;
            rows.put(key, new);
            Ok(())
        })
    }

    pub(crate) fn put(&mut self, key: &[u8], row: NewRow) {
        let stored = seal_row(self.vault, key, &row.into_bytes(), self.rng);
        self.batch.put(self.stored_key(key), stored);
    }

    pub(crate) fn delete(&mut self, key: &[u8]) {
        self.batch.delete(self.stored_key(key));
    }

    /// Deletes the rows under a prefix whose key passes the test.
    pub(crate) fn delete_where(
        &mut self,
        prefix: &[u8],
        test: fn(&[u8]) -> bool,
    ) -> StoreResult<()> {
        self.for_each_raw(prefix, &mut |rows, key, _| {
            if test(key) {
                rows.delete(key);
            }
            Ok(())
        })
    }

    /// Gives a row another key, if it exists.
    pub(crate) fn rename(&mut self, from: &[u8], to: &[u8]) -> StoreResult<()> {
        if let Some(old) = self.get(from)? {
            let mut new = NewRow::new();
            new.copy(old.fields().rest());
            self.delete(from);
            self.put(to, new);
        }
        Ok(())
    }

    /// Has the old bytes of this row made unreadable, since they hold a secret.
    pub(crate) fn shred(&mut self, key: &[u8]) {
        self.shredded.extend(key.get(1));
    }

    /// The blinded form of a name, as keys hold it. `label` says what it names.
    pub(crate) fn tag(&self, label: &str, name: &[u8]) -> Id {
        KeyedHmac::new(self.vault.index_key()).hmac16(&[label.as_bytes(), &[0], name])
    }
}
