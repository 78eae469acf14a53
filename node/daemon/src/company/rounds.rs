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
    operations::shared::{self, Item, Join, ListUnpublished, ListVersions, MarkPublished},
};
use allod_store::postgres::{
    COMPANY_PAGE_ROWS, CURRENT_FOR, CompanyPoll, CompanyRow, Database, DatabaseError, Shard,
};
use tokio::time::sleep;

use super::{Company, POLL_INTERVAL, poll_database};
use crate::node::Node;

/// The row that shard 0 writes once it has published all shared items of its home. Until then the
/// table is incomplete, and the other shards wait.
const FOUNDED: &str = "founded";
/// The pause after a round that failed.
const RETRY_AFTER: Duration = Duration::from_millis(500);

/// The version of each row that this process has dealt with, also of those that it could not adopt.
type KnownVersions = BTreeMap<String, i64>;

/// The state that lasts from one round to the next.
struct Rounds<'a> {
    company: &'a Company,
    node: &'a Node,
    shard: &'a Arc<Shard>,
    known: KnownVersions,
    /// The sum of the known versions.
    version: i64,
}

/// Runs a round on request, after a local change, and at short intervals. It never returns.
pub(super) async fn run(company: &Company, node: &Node, shard: &Arc<Shard>) {
    let mut requests = company.rounds_requested.subscribe();
    let mut changed = node.event_buffer.changes.subscribe_shared_items();
    let known = loop {
        match join_company(node, shard.number()).await {
            Ok(known) => break known,
            Err(_) => sleep(RETRY_AFTER).await,
        }
    };
    let mut rounds = Rounds {
        company,
        node,
        shard,
        version: known.values().sum(),
        known,
    };
    let mut has_unpublished = true;

    loop {
        let request_number = *requests.borrow_and_update();
        let is_requested = request_number > company.progress.borrow().requests_served;
        has_unpublished |= is_requested || changed.borrow_and_update().has_changed();

        match rounds.run_round(is_requested, has_unpublished).await {
            Ok(Some(version)) => {
                has_unpublished = false;
                company.progress.send_modify(|progress| {
                    progress.requests_served = request_number;
                    progress.version = version;
                    progress.damage = None;
                });
            }
            Ok(None) => {}
            Err(failure) => {
                report_failure(company, failure);
                sleep(RETRY_AFTER).await;
            }
        }

        tokio::select! {
            _ = requests.changed() => {}
            _ = changed.changed() => has_unpublished = true,
            () = sleep(POLL_INTERVAL * 2) => {}
        }
    }
}

/// Logs a failed round. Damage is also passed on to waiting callers, since no retry will help.
fn report_failure(company: &Company, failure: Failure) {
    tracing::debug!(
        id = failure.id,
        "the company's shared rows were not exchanged"
    );

    let is_reported = company.progress.borrow().damage.is_some();
    if failure.code == Code::Damaged && !is_reported {
        tracing::error!(
            id = failure.id,
            "the company's rows are damaged, so this shard serves nobody"
        );
        company
            .progress
            .send_modify(|progress| progress.damage = Some(failure));
    }
}

/// Makes the engine a shard of the company, and returns the version of each shared item in its
/// store.
async fn join_company(node: &Node, shard: u8) -> Result<KnownVersions, Failure> {
    // `Join` works a page at a time, and returns `true` when it is done.
    while !node.engine.output(Join(shard)).await? {}

    let mut known = KnownVersions::new();
    let mut after = None;
    loop {
        let page = node.engine.output(ListVersions(after)).await?;
        let Some((last, _)) = page.last() else {
            return Ok(known);
        };
        after = Some(last.clone());
        known.extend(page);
    }
}

impl Rounds<'_> {
    /// Adopts other shards' changes to the shared items, and publishes ours if `has_unpublished`.
    /// With `needs_poll` it begins with a new poll of the database. Returns the company's version,
    /// or `None` if shard 0 has yet to publish the first items.
    async fn run_round(
        &mut self,
        mut needs_poll: bool,
        mut has_unpublished: bool,
    ) -> Result<Option<i64>, Failure> {
        loop {
            let look = self.recent_poll(needs_poll).await?;
            if look.version != self.version {
                // Versions only grow, so a lower sum means that the table was rolled back.
                self.adopt(look.version < self.version).await?;
            }

            let is_founded = self.known.contains_key(FOUNDED);
            let awaits_first_shard = !is_founded && self.shard.number() != 0;
            self.company
                .progress
                .send_modify(|progress| progress.awaits_first_shard = awaits_first_shard);
            if awaits_first_shard {
                return Ok(None);
            }

            self.shard.mark_adopted(look);
            if has_unpublished {
                let (items, is_all) = self.node.engine.output(ListUnpublished).await?;
                if items.is_empty() && is_founded {
                    return Ok(Some(look.version.max(self.version)));
                }
                let is_published = self.publish(items).await?;
                has_unpublished = !(is_published && is_all);
            } else if is_founded {
                return Ok(Some(look.version));
            } else {
                let database = Arc::clone(self.shard.database());
                blocking(move || Ok(database.put_company_row(FOUNDED, 0, &[])?)).await?;
            }
            needs_poll = true;
        }
    }

    /// Returns the shard's last poll of the company's version. It polls again first if `is_forced`,
    /// or if that poll is behind our own version or in the last third of its validity.
    async fn recent_poll(&self, is_forced: bool) -> Result<CompanyPoll, Failure> {
        let is_fresh = |last: &CompanyPoll| {
            !is_forced && last.version >= self.version && last.age() < CURRENT_FOR * 2 / 3
        };
        if !self.shard.last_poll().as_ref().is_some_and(is_fresh) {
            poll_database(self.shard).await?;
        }
        Ok(self
            .shard
            .last_poll()
            .ok_or(NodeRefusal::CompanyUnread {})?)
    }

    /// Reads the shared rows whose versions are new to this shard, has the engine apply them, and
    /// records which of our own changes lost against them. If the table was rolled back, it passes
    /// on all rows.
    async fn adopt(&mut self, is_rolled_back: bool) -> Result<(), Failure> {
        let database = Arc::clone(self.shard.database());
        let known = self.known.clone();
        let (known, items) =
            blocking(move || Ok(read_changed_rows(&database, known, is_rolled_back)?)).await?;
        if is_rolled_back {
            tracing::warn!(
                "the company's shared rows are older than this shard's, and are published again"
            );
        }

        let mut skipped = 0;
        for step in shared::split_into_steps(items) {
            let adopted = self.node.engine.output(step).await?;
            skipped += adopted.skipped;
            self.company.progress.send_modify(|progress| {
                for name in adopted.lost {
                    progress.conflict_count += 1;
                    progress
                        .last_conflicts
                        .insert(name, progress.conflict_count);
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

    /// Writes our changes to the table, and returns whether all were written. Rows that another
    /// shard changed first are adopted in the next step.
    async fn publish(&mut self, items: Vec<Item>) -> Result<bool, Failure> {
        let database = Arc::clone(self.shard.database());
        let (items, are_written) = blocking(move || {
            let rows: Vec<_> = items
                .iter()
                .map(|item| (&*item.name, item.version, item.value.as_slice()))
                .collect();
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

        self.node.engine.run(MarkPublished(written)).await?;
        self.known.extend(versions);
        self.version = self.known.values().sum();
        Ok(!are_written.contains(&false))
    }
}

/// Reads the rows that differ from the known ones, and returns them with the updated versions.
/// After a rollback it reads all rows, and a known row that is gone comes as version 0.
fn read_changed_rows(
    database: &Database,
    mut known: KnownVersions,
    is_rolled_back: bool,
) -> Result<(KnownVersions, Vec<Item>), DatabaseError> {
    let mut rows = BTreeMap::new();
    if is_rolled_back {
        for name in std::mem::take(&mut known).into_keys() {
            rows.insert(name, (0, Vec::new().into()));
        }
    }

    loop {
        let page = database.load_company_rows(&known)?;
        let is_last = page.len() < COMPANY_PAGE_ROWS;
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
            break;
        }
    }

    rows.remove(FOUNDED);
    let items = rows
        .into_iter()
        .map(|(name, (version, value))| Item {
            name,
            version,
            value,
        })
        .collect();
    Ok((known, items))
}
