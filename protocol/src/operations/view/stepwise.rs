//! A company's listings, read for a few customers in each step, so that no revocation waits behind
//! one.

use std::{collections::BTreeSet, fmt::Debug};

use super::{
    entries_since, entry_cursor, field_access_among, grant_views, latest::list_latest,
    undelivered_ends, verify::verify_logs,
};
use crate::{
    model::{id::RelationshipId, path::FieldPath, time::Timestamp},
    peer::{case::Case, log, relationship::Relationship},
    sharing::{ask::Ask, grant::Grant},
    step::{
        command::{
            self, AskDirection, AskView, Direction, EntryView, GrantView, Output, VerifiedView,
        },
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// How many rows of each leading table decide whom a step reads. It reads all rows of these
/// customers.
const LEADING_ROWS: usize = 100;
/// A step that reads logs ends with the customer who takes it beyond so many entries. Checking them
/// takes 50 ms.
const ENTRIES_MAX: u64 = 500;

/// A listing that can be read customer by customer.
pub trait Stepwise: Clone + Debug + Send + Sync + 'static {
    /// One item of the listing.
    type Item: Output;
    /// The other tables of which it reads a few rows for each customer.
    const PREFETCHED_TABLES: &[Table];
    /// Whether it reads the customers' logs, whose length then limits a step too.
    const READS_LOGS: bool = false;

    /// Only customers who have a row in one of these tables are read.
    fn leading_tables(&self) -> &'static [Table] {
        &[Table::Relationships]
    }

    /// Reads the items of one customer.
    ///
    /// # Errors
    /// A fault of the store.
    fn read_customer(&self, tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<Self::Item>>;
}

/// An item of a listing that has pages. Those of one customer come oldest first.
#[derive(Debug)]
pub struct Dated<T> {
    /// The time by which items of different customers are merged.
    pub at: Timestamp,
    /// The cursor of a page that ends with this item.
    pub cursor: String,
    /// The item itself.
    pub item: T,
}

/// Reads the next customers of a listing, in the order of their ids.
#[derive(Debug)]
pub struct ReadPart<L> {
    /// The listing to read.
    pub listing: L,
    /// The last customer of the previous step. `None` starts at the first.
    pub after: Option<RelationshipId>,
}

/// What one step has read.
#[derive(Debug)]
pub struct Part<T> {
    /// The items, each with its customer.
    pub items: Vec<(RelationshipId, T)>,
    /// The `after` of the next step, unless this was the last.
    pub next: Option<RelationshipId>,
}

impl<L: Stepwise> Task for ReadPart<L> {
    type Output = Part<L::Item>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let (ids, mut next) = next_customers(tx, self.listing.leading_tables(), self.after)?;
        tx.prefetch(
            L::PREFETCHED_TABLES
                .iter()
                .copied()
                .chain([Table::Relationships]),
            ids.iter().copied(),
        )?;

        let mut peers = Vec::new();
        let mut entries = 0;
        for id in ids {
            let Some(peer) = Relationship::find(tx, id)? else {
                continue;
            };
            if L::READS_LOGS {
                entries += log::load_own(tx, &peer)?.next_sequence
                    + log::load_peer(tx, &peer)?.next_sequence;
            }

            peers.push(peer);
            if entries > ENTRIES_MAX {
                next = Some(id);
                break;
            }
        }

        if L::READS_LOGS {
            prefetch_logs(tx, &peers)?;
        }

        let mut items = Vec::new();
        for peer in &peers {
            for item in self.listing.read_customer(tx, peer)? {
                items.push((peer.id, item));
            }
        }
        Ok(Part { items, next })
    }
}

/// The next customers after `after` who have a row in one of these tables. The second value is the
/// cursor for the next call, or `None` if no customers are left.
fn next_customers(
    tx: &Tx<'_>,
    tables: &[Table],
    after: Option<RelationshipId>,
) -> StoreResult<(BTreeSet<RelationshipId>, Option<RelationshipId>)> {
    let mut ids = BTreeSet::new();
    let mut last: Option<RelationshipId> = None;
    for table in tables.iter().copied().map(Key::table) {
        // This key sorts after every row of the customer `after`.
        let start = after.map(|id| table.clone().join(id.as_bytes()).join(&[u8::MAX; 64]));
        let rows = tx.scan_raw(&table, start.as_ref(), LEADING_ROWS)?;
        let found: Vec<_> = rows.iter().map(|(key, _)| key.relationship_id()).collect();

        if let Some(&page_end) = found.get(LEADING_ROWS - 1)
            && last.is_none_or(|last| page_end < last)
        {
            last = Some(page_end);
        }
        ids.extend(found);
    }

    // A table whose page was full may have rows of the later ones too.
    ids.retain(|id| last.is_none_or(|last| *id <= last));
    Ok((ids, last))
}

/// Fetches logs from a remote store: the short ones together, and each long one with a read of its
/// own.
fn prefetch_logs(tx: &Tx<'_>, peers: &[Relationship]) -> StoreResult<()> {
    const ROWS_MAX: usize = 512;
    if !tx.is_remote() {
        return Ok(());
    }

    let mut logs = Vec::new();
    for peer in peers {
        logs.push(*peer.id.scope(peer.my_first_log).as_bytes());
        logs.push(*peer.id.scope(peer.their_first_log).as_bytes());
    }

    let tables = [Table::Entries, Table::EntryKeys];
    tx.prefetch(tables, logs.iter().copied())?;
    for table in tables {
        for log in &logs {
            tx.scan_raw(&Key::table(table).join(log), None, ROWS_MAX)?;
        }
    }
    Ok(())
}

/// Whether there are more relationships than this.
#[derive(Debug)]
pub struct HasMorePeers(pub usize);

impl Task for HasMorePeers {
    type Output = bool;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<bool> {
        Ok(tx.count_up_to(&Key::table(Table::Relationships), self.0 + 1)? > self.0)
    }
}

/// The grants in one direction, or in both.
#[derive(Clone, Debug)]
pub struct Grants(pub Option<Direction>);

impl Stepwise for Grants {
    type Item = Dated<GrantView>;
    const PREFETCHED_TABLES: &[Table] = &[Table::TheirLogs, Table::Suspended];

    fn leading_tables(&self) -> &'static [Table] {
        &[Table::Grants, Table::EndedGrants]
    }

    fn read_customer(&self, tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<Self::Item>> {
        let mut grants = Grant::load_all_with(tx, peer.id)?;
        grants.retain(|grant| self.0.is_none_or(|direction| direction == grant.direction));
        grants.sort_by_key(|grant| (grant.not_before, grant.id));

        let views = grant_views(tx, &grants)?;
        let mut items = Vec::new();
        for (grant, item) in grants.iter().zip(views) {
            items.push(Dated {
                at: grant.not_before,
                cursor: grant.shown_id.to_full_string(),
                item,
            });
        }
        Ok(items)
    }
}

/// The grants under which a field is or was lent.
#[derive(Clone, Debug)]
pub struct Access(pub FieldPath);

impl Stepwise for Access {
    type Item = GrantView;
    const PREFETCHED_TABLES: &[Table] = Grants::PREFETCHED_TABLES;

    fn leading_tables(&self) -> &'static [Table] {
        Grants(None).leading_tables()
    }

    fn read_customer(&self, tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<GrantView>> {
        Ok(field_access_among(
            tx,
            &self.0,
            &Grant::load_all_with(tx, peer.id)?,
        )?)
    }
}

/// The asks, as [`super::ListAsks`] chooses them.
#[derive(Clone, Debug)]
pub struct Asks {
    /// Only the asks to us, or only ours. `None` lists both.
    pub direction: Option<AskDirection>,
    /// Whether to leave out the asks that have ended.
    pub only_open: bool,
}

impl Stepwise for Asks {
    type Item = Dated<AskView>;
    const PREFETCHED_TABLES: &[Table] = &[];

    fn leading_tables(&self) -> &'static [Table] {
        if self.only_open {
            &[Table::Asks]
        } else {
            &[Table::Asks, Table::EndedAsks]
        }
    }

    fn read_customer(&self, tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<Self::Item>> {
        let mut asks = if self.only_open {
            Ask::load_open_with(tx, peer.id)?
        } else {
            Ask::load_all_with(tx, peer.id)?
        };
        asks.retain(|ask| {
            self.direction
                .is_none_or(|direction| direction == ask.direction)
        });
        asks.sort_by_key(|ask| (ask.at, ask.id));
        let dated = |ask: Ask| Dated {
            at: ask.at,
            cursor: ask.shown_id.to_full_string(),
            item: ask.effective_in(peer.state).view(&peer.petname),
        };
        Ok(asks.into_iter().map(dated).collect())
    }
}

/// The entries since a time, or all.
#[derive(Clone, Debug)]
pub struct Log(pub Option<Timestamp>);

impl Stepwise for Log {
    type Item = Dated<EntryView>;
    const PREFETCHED_TABLES: &[Table] = &[
        Table::OwnLogs,
        Table::TheirLogs,
        Table::Incarnations,
        Table::Grants,
        Table::EndedGrants,
        Table::Asks,
        Table::EndedAsks,
        Table::UseReports,
    ];
    const READS_LOGS: bool = true;

    fn read_customer(&self, tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<Self::Item>> {
        let entries = entries_since(tx, std::slice::from_ref(peer), self.0)?;
        Ok(entries
            .into_iter()
            .map(|item| Dated {
                at: item.at,
                cursor: entry_cursor(&item),
                item,
            })
            .collect())
    }
}

/// Up to this many of each customer's newest entries, as [`super::ListLatestEntries`] chooses them.
#[derive(Clone, Debug)]
pub struct Latest(pub usize);

impl Stepwise for Latest {
    type Item = EntryView;
    const PREFETCHED_TABLES: &[Table] = Log::PREFETCHED_TABLES;
    const READS_LOGS: bool = true;

    fn read_customer(&self, tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<EntryView>> {
        list_latest(tx, std::slice::from_ref(peer), 0, self.0, usize::MAX)
    }
}

/// What checking each customer's logs finds.
#[derive(Clone, Debug)]
pub struct Verify;

impl Stepwise for Verify {
    type Item = VerifiedView;
    const PREFETCHED_TABLES: &[Table] = &[Table::OwnLogs, Table::TheirLogs, Table::Incarnations];
    const READS_LOGS: bool = true;

    fn read_customer(&self, tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<VerifiedView>> {
        Ok(vec![verify_logs(tx, std::slice::from_ref(peer))?])
    }
}

/// The customers who have not been notified of a revocation or a removal, each with their petname.
#[derive(Clone, Debug)]
pub struct UndeliveredEnds;

impl Stepwise for UndeliveredEnds {
    type Item = (String, command::UndeliveredRevocations);
    const PREFETCHED_TABLES: &[Table] = &[Table::OwnLogs, Table::Overdue];

    fn leading_tables(&self) -> &'static [Table] {
        Grants(None).leading_tables()
    }

    fn read_customer(&self, tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<Self::Item>> {
        Ok(match undelivered_ends(tx, peer)? {
            Some(summary) => vec![(peer.petname.clone(), summary)],
            None => Vec::new(),
        })
    }
}
