//! Keeps the items that a company's shards share in sync: when one shard changes an item, all
//! others adopt the change.
//!
//! ```text
//! command ─▶ this shard's store, with a mark ─▶ table `company` ─▶ each other shard's store ─▶ the answer
//! ```
//!
//! One task does all publishing (writing our changes to the table) and adopting (applying those of
//! other shards). One pass of both is a round. A command asks the task for a round, and waits for
//! it.

mod rounds;

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use allod_core::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    system::run_until_flag,
};
use allod_protocol::{
    peer::petname::EVERYBODY,
    step::{
        command::{Answer, AnyCommand, AnyOutput},
        shared::ChangedNames,
    },
};
use allod_store::postgres::{CURRENT_FOR, Member, Shard};
use tokio::{
    sync::watch,
    time::{Instant, sleep, timeout},
};

use super::node::Node;

/// How long a caller waits for its change to be published. A fail-over of the database takes about
/// half of this.
const PUBLISHED_WITHIN: Duration = Duration::from_secs(60);
/// How long a new shard's callers wait for the first shard, which may have been started at the same
/// time.
const FOUNDED_WITHIN: Duration = Duration::from_secs(10);
/// The interval at which a waiting caller polls.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// One node's part in its company. It does nothing on a local store.
#[derive(Default)]
pub struct Company {
    /// How many rounds were asked for.
    rounds_requested: watch::Sender<u64>,
    progress: watch::Sender<Progress>,
}

#[derive(Default)]
struct Progress {
    /// How many rounds had been requested when the last finished round began.
    requests_served: u64,
    /// The company's version at the end of that round: the sum of the versions of its shared rows.
    version: i64,
    /// Whether the first shard has yet to publish what the company had before it was moved.
    awaits_first_shard: bool,
    /// How often another shard's change has won against ours.
    conflict_count: u64,
    /// For each item that lost a conflict, the count of conflicts after its last loss.
    last_conflicts: BTreeMap<String, u64>,
    /// The failure that stops every round, if the rows are damaged and retrying won't help.
    damage: Option<Failure>,
}

impl Company {
    /// Publishes this shard's changes to the shared items, and adopts those of other shards, until
    /// the node stops. It returns at once on a local store.
    pub async fn run_sync(self: Arc<Self>, node: Arc<Node>) {
        let Some(shard) = &node.shard else { return };
        run_until_flag(node.stopping(), rounds::run(&self, &node, shard)).await;
    }

    /// Runs a command, once this shard has the latest shared items. If the command changes a shared
    /// item, this returns when every serving shard has the change. Bulk changes (prices given to
    /// everybody, imports and their undoing) don't wait for the other shards.
    ///
    /// # Errors
    /// Those of the command. Also if another shard changed the same item first, which undoes our
    /// change of it, or if the database does not confirm the change, which is then published later.
    pub(crate) async fn run(
        &self,
        node: &Node,
        command: AnyCommand,
    ) -> Result<Answer<AnyOutput>, Failure> {
        let Some(shard) = &node.shard else {
            return node.engine.run_erased(command).await;
        };

        let is_price =
            matches!(command.innermost(), AnyCommand::Give { peer, .. } if peer.is_text(EVERYBODY));
        let is_bulk = is_price
            || matches!(
                command.innermost(),
                AnyCommand::Import { .. } | AnyCommand::UndoImport { .. }
            );
        if !matches!(command, AnyCommand::Status { .. }) {
            self.wait_until_current(node, shard).await?;
        }
        if is_price {
            // The same record may have been written through another shard a moment ago.
            self.request_round()
                .await
                .ok_or(NodeRefusal::CompanyUnread {})?;
        }

        let changed = ChangedNames::default();
        let conflicts_before = self.progress.borrow().conflict_count;
        let answer = node
            .engine
            .run_erased(command.recording_changes_in(Arc::clone(&changed)))
            .await?;
        let Some(names) = changed.get().filter(|names| !names.is_empty()) else {
            return Ok(answer);
        };

        let version = self
            .request_round()
            .await
            .ok_or(NodeRefusal::CompanyUnconfirmed {})?;
        let is_lost = |name: &&String| {
            let progress = self.progress.borrow();
            let last_conflict = progress.last_conflicts.get(*name);
            last_conflict.is_some_and(|count| *count > conflicts_before)
        };

        if let Some(name) = names.iter().find(is_lost) {
            let (sort, id) = name.split_once('/').unwrap_or_default();
            return Err(NodeRefusal::CompanyConflict {
                sort: sort.to_owned(),
                item: id.to_owned(),
            }
            .into());
        }

        if !is_bulk {
            wait_for_other_shards(shard, version).await;
        }
        Ok(answer)
    }

    /// Waits until this shard has the latest shared items, also through a takeover or a fail-over
    /// of the database. It fails if the node stops, the rows are damaged, or shard 0 has not
    /// published the company's items in time.
    async fn wait_until_current(&self, node: &Node, shard: &Shard) -> Result<(), Failure> {
        let began = Instant::now();
        while !shard.is_current() {
            if shard.end_reason().is_some() || node.shutdown.engine_stopped.borrow().is_some() {
                return Err(NodeRefusal::Stopping {}.into());
            }
            if self.progress.borrow().awaits_first_shard && began.elapsed() > FOUNDED_WITHIN {
                return Err(NodeRefusal::CompanyNotShared {}.into());
            }

            sleep(POLL_INTERVAL).await;
            let damage = self.progress.borrow().damage.clone();
            if let Some(failure) = damage {
                return Err(failure);
            }
        }
        Ok(())
    }

    /// Requests a sync of the shared items, and waits for the end of a round that begins after this
    /// call. Returns the company's version after that round, or `None` on a timeout.
    async fn request_round(&self) -> Option<i64> {
        let mut request_number = 0;
        let mut progress = self.progress.subscribe();
        self.rounds_requested.send_modify(|requested| {
            *requested += 1;
            request_number = *requested;
        });

        let served = progress.wait_for(|progress| progress.requests_served >= request_number);
        match timeout(PUBLISHED_WITHIN, served).await {
            Ok(Ok(progress)) => Some(progress.version),
            Ok(Err(_)) | Err(_) => None,
        }
    }
}

/// Waits until every other shard with a writer reports at least this `version` of the shared items.
/// It gives up after [`CURRENT_FOR`], since a shard that has not caught up by then stops serving.
async fn wait_for_other_shards(shard: &Arc<Shard>, version: i64) {
    // A writer that seems down may get its lease back at once, and still rely on what it read
    // before this version.
    let is_behind = |Member { row, .. }: &Member| {
        row.writer.is_some() && row.shard != shard.number() && row.notice.company_version < version
    };
    let all_caught_up = async {
        loop {
            let members = shard.members();
            if !members.is_empty() && !members.iter().any(is_behind) {
                return;
            }
            sleep(POLL_INTERVAL).await;
            let _ = poll_database(shard).await;
        }
    };
    let _ = timeout(CURRENT_FOR, all_caught_up).await;
}

/// Reads the state of the company and of its shards from the database.
async fn poll_database(shard: &Arc<Shard>) -> Result<(), Failure> {
    let shard = Arc::clone(shard);
    blocking(move || Ok(shard.poll_shards()?)).await
}
