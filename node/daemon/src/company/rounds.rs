//! The task that carries shared items between the engine and the table `company`.
//!
//! It reads rows only when the sum of their versions differs from the sum that it knows. A row is
//! written only in place of the version that this shard agreed on, so of two changes one wins, and
//! a writer that was replaced does no harm.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use allod_core::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
};
use allod_protocol::{
    model::refusal::Code,
    operations::shared::{self, Item, Join, Published, Unpublished, Versions},
};
use allod_store::postgres::{
    COMPANY_PAGE, CURRENT_FOR, CompanyRow, Database, DatabaseError, Look, Shard,
};
use tokio::time::sleep;

use super::{Company, PAUSE, look};
use crate::node::Node;

/// The row that shard 0 writes after all that its home had. Until then the table does not show the
/// company.
const FOUNDED: &str = "founded";
/// The pause after a round that failed.
const RETRY: Duration = Duration::from_millis(500);

/// The version of each row that this process has dealt with, also of those that it could not adopt.
type Known = BTreeMap<String, i64>;

struct Rounds<'a> {
    company: &'a Company,
    node: &'a Node,
    shard: &'a Arc<Shard>,
    known: Known,
    /// The sum of the known versions.
    version: i64,
}

/// It never returns.
pub(super) async fn run(company: &Company, node: &Node, shard: &Arc<Shard>) {
    let mut asked = company.asked.subscribe();
    let mut changed = node.event_buffer.changes.shared();
    let known = loop {
        match join(node, shard.number()).await {
            Ok(known) => break known,
            Err(_) => sleep(RETRY).await,
        }
    };
    let mut rounds = Rounds {
        company,
        node,
        shard,
        version: known.values().sum(),
        known,
    };
    let mut has_marks = true;

    loop {
        let turn = *asked.borrow_and_update();
        let is_asked = turn > company.progress.borrow().answered.0;
        has_marks |= is_asked || changed.borrow_and_update().has_changed();
        match rounds.one(is_asked, has_marks).await {
            Ok(Some(version)) => {
                has_marks = false;
                company.progress.send_modify(|progress| {
                    (progress.answered, progress.damage) = ((turn, version), None)
                });
            }
            Ok(None) => {}
            Err(failure) => {
                tracing::debug!(
                    id = failure.id,
                    "the company's shared rows were not exchanged"
                );
                let is_known = company.progress.borrow().damage.is_some();
                if failure.code == Code::Damaged && !is_known {
                    tracing::error!(
                        id = failure.id,
                        "the company's rows are damaged, so this shard serves nobody"
                    );
                    company
                        .progress
                        .send_modify(|progress| progress.damage = Some(failure));
                }
                sleep(RETRY).await;
            }
        }

        tokio::select! {
            _ = asked.changed() => {}
            _ = changed.changed() => has_marks = true,
            () = sleep(PAUSE * 2) => {}
        }
    }
}

async fn join(node: &Node, shard: u8) -> Result<Known, Failure> {
    while !node.engine.output(Join(shard)).await? {}
    let mut known = Known::new();
    let mut after = None;
    loop {
        let page = node.engine.output(Versions(after)).await?;
        let Some((last, _)) = page.last() else {
            return Ok(known);
        };
        after = Some(last.clone());
        known.extend(page);
    }
}

impl Rounds<'_> {
    /// Adopts and publishes all that is due. Returns the company's version, or `None` if it waits
    /// for shard 0.
    async fn one(
        &mut self,
        mut wants_look: bool,
        mut has_marks: bool,
    ) -> Result<Option<i64>, Failure> {
        loop {
            let look = self.look(wants_look).await?;
            if look.version != self.version {
                self.adopt(look.version < self.version).await?;
            }

            let is_founded = self.known.contains_key(FOUNDED);
            let waits = !is_founded && self.shard.number() != 0;
            self.company
                .progress
                .send_modify(|progress| progress.awaits_first_shard = waits);
            if waits {
                return Ok(None);
            }

            self.shard.caught_up(look);
            if has_marks {
                let (items, is_all) = self.node.engine.output(Unpublished).await?;
                if items.is_empty() && is_founded {
                    return Ok(Some(look.version.max(self.version)));
                }
                has_marks = !(self.publish(items).await? && is_all);
            } else if is_founded {
                return Ok(Some(look.version));
            } else {
                let database = Arc::clone(self.shard.database());
                blocking(move || Ok(database.put_company_row(FOUNDED, 0, &[])?)).await?;
            }
            wants_look = true;
        }
    }

    /// The shard's last look, or a new one if that is too old to go by.
    async fn look(&self, is_wanted: bool) -> Result<Look, Failure> {
        let is_good = |last: &Look| {
            !is_wanted && last.version >= self.version && last.age() < CURRENT_FOR * 2 / 3
        };
        if !self.shard.last_look().as_ref().is_some_and(is_good) {
            look(self.shard).await?;
        }
        Ok(self
            .shard
            .last_look()
            .ok_or(NodeRefusal::CompanyUnread {})?)
    }

    /// Hands the rows that we don't know to the engine. If the table went back, it compares all of
    /// them.
    async fn adopt(&mut self, went_back: bool) -> Result<(), Failure> {
        let database = Arc::clone(self.shard.database());
        let known = self.known.clone();
        let (known, items) = blocking(move || Ok(read(&database, known, went_back)?)).await?;
        if went_back {
            tracing::warn!(
                "the company's shared rows are older than this shard's, and are published again"
            );
        }

        let mut skipped = 0;
        for step in shared::in_steps(items) {
            let adopted = self.node.engine.output(step).await?;
            skipped += adopted.skipped;
            self.company.progress.send_modify(|progress| {
                for name in adopted.lost {
                    progress.losses += 1;
                    progress.lost.insert(name, progress.losses);
                }
            });
        }

        if skipped > 0 {
            tracing::warn!(
                skipped,
                "shared rows need a newer program, or clash with a record of this shard"
            );
        }

        self.version = known.values().sum();
        self.known = known;
        Ok(())
    }

    /// Returns whether all were written. The others' rows are read in the next step.
    async fn publish(&mut self, items: Vec<Item>) -> Result<bool, Failure> {
        let database = Arc::clone(self.shard.database());
        let (items, are_written) = blocking(move || {
            let rows = Vec::from_iter(
                items
                    .iter()
                    .map(|item| (&*item.name, item.version, item.value.as_slice())),
            );
            let are_written = database.put_company_rows(&rows)?;
            Ok((items, are_written))
        })
        .await?;
        let mut written = Vec::new();
        let mut versions = Vec::new();

        for (item, is_written) in items.into_iter().zip(&are_written) {
            let version = item.version + i64::from(*is_written);
            versions.push((item.name.clone(), version));
            if *is_written {
                written.push(Item { version, ..item });
            }
        }

        self.node.engine.run(Published(written)).await?;
        self.known.extend(versions);
        self.version = self.known.values().sum();
        Ok(!are_written.contains(&false))
    }
}

/// The rows that differ from the known ones, as they were at one moment, and what is known with
/// them. With `are_all`, a known row that is gone comes as version 0.
fn read(
    database: &Database,
    mut known: Known,
    are_all: bool,
) -> Result<(Known, Vec<Item>), DatabaseError> {
    let gone = if are_all {
        std::mem::take(&mut known)
    } else {
        Known::new()
    };
    let mut rows = BTreeMap::from_iter(gone.into_keys().map(|name| (name, (0, Vec::new().into()))));
    loop {
        let page = database.company_rows(&known)?;
        let is_last = page.len() < COMPANY_PAGE;
        for CompanyRow {
            name,
            version,
            value,
        } in page
        {
            known.insert(name.clone(), version);
            rows.insert(name, (version, value));
        }

        if is_last {
            rows.remove(FOUNDED);
            return Ok((
                known,
                rows.into_iter()
                    .map(|(name, (version, value))| Item {
                        name,
                        version,
                        value,
                    })
                    .collect(),
            ));
        }
    }
}
