//! Sends single statements to the leader, and waits for their answers.
//!
//! Each statement is a transaction of its own, so a node that is frozen holds no lock.

use std::{collections::HashMap, time::Duration};

use tokio::{
    runtime::{Builder, Runtime},
    time::timeout,
};
use tokio_postgres::{Row, Statement, config::TargetSessionAttrs, types::ToSql};

use super::{connection::Connection, fault::Fault, target::DatabaseTarget};

/// The time after which a database counts as hung. It doubles while that repeats, so that a slow
/// statement gets done.
const STATEMENT_TIMEOUT: Duration = Duration::from_secs(8);
const STATEMENT_TIMEOUT_MAX: Duration = Duration::from_secs(256);

/// A commit must be durable, and its warning must be sent. Commits that are sent again must not
/// pile up behind one that waits for a replica. Before the tables have statistics, the planner
/// would read them whole.
const SETTINGS: &str = "
    SELECT set_config('synchronous_commit', 'on', false) \
        WHERE current_setting('synchronous_commit') <> 'remote_apply';
    SET client_min_messages = warning;
    SET default_transaction_isolation = 'read committed';
    SET lock_timeout = '4s';
    SET plan_cache_mode = force_generic_plan;
    SET enable_seqscan = off;
    SET enable_bitmapscan = off;
    SET jit = off";

pub(super) type Parameters<'a> = &'a [&'a (dyn ToSql + Sync)];

/// A connection that is made again after each fault.
pub(super) struct Session {
    target: DatabaseTarget,
    connected: Option<Connected>,
    timeout: Duration,
    /// `None` before the first statement.
    runtime: Option<Runtime>,
}

struct Connected {
    connection: Connection,
    prepared: HashMap<&'static str, Statement>,
}

impl Connected {
    async fn connect(target: &DatabaseTarget) -> Result<Self, Fault> {
        Ok(Self {
            connection: Connection::open(target).await?,
            prepared: HashMap::new(),
        })
    }

    /// Runs a statement, which is prepared at its first use.
    async fn query(
        &mut self,
        sql: &'static str,
        parameters: Parameters<'_>,
    ) -> Result<Vec<Row>, Fault> {
        let client = &self.connection.client;
        if !self.prepared.contains_key(sql) {
            self.prepared.insert(sql, client.prepare(sql).await?);
        }
        Ok(client.query(&self.prepared[sql], parameters).await?)
    }
}

impl Session {
    pub(super) fn new(target: &DatabaseTarget) -> Self {
        let mut target = target.clone();
        // A replica's rows may be stale, also where the URL names a single host.
        target
            .config
            .target_session_attrs(TargetSessionAttrs::ReadWrite);
        Self {
            target,
            connected: None,
            timeout: STATEMENT_TIMEOUT,
            runtime: None,
        }
    }

    /// Runs a statement once. After a fault it may have been committed or not.
    pub(super) fn query(
        &mut self,
        sql: &'static str,
        parameters: Parameters<'_>,
    ) -> Result<Vec<Row>, Fault> {
        self.run(async |open| open.query(sql, parameters).await)
    }

    /// Runs several statements as one transaction.
    pub(super) fn execute(&mut self, statements: &str) -> Result<(), Fault> {
        self.run(async |open| Ok(open.connection.client.batch_execute(statements).await?))
    }

    /// Makes the next statement look for the leader again.
    pub(super) fn close(&mut self) {
        self.connected = None;
    }

    /// Connects if necessary, and blocks until `work` is done. After a fault the connection is
    /// closed.
    fn run<T>(
        &mut self,
        work: impl AsyncFnOnce(&mut Connected) -> Result<T, Fault>,
    ) -> Result<T, Fault> {
        let runtime = match &mut self.runtime {
            Some(runtime) => runtime,
            empty => {
                let runtime = Builder::new_current_thread().enable_all().build();
                empty.insert(runtime.map_err(|_| Fault::Lost)?)
            }
        };

        let outcome = runtime.block_on(async {
            let is_new = self.connected.is_none();
            let mut open = match self.connected.take() {
                Some(open) => open,
                None => Connected::connect(&self.target).await?,
            };

            let answering = async {
                if is_new {
                    open.connection.client.batch_execute(SETTINGS).await?;
                }
                work(&mut open).await
            };
            let Ok(answer) = timeout(self.timeout, answering).await else {
                self.timeout = (self.timeout * 2).min(STATEMENT_TIMEOUT_MAX);
                return Err(Fault::Silent);
            };
            let answer = answer?;

            open.connection.warnings.require_none()?;
            self.connected = Some(open);
            self.timeout = STATEMENT_TIMEOUT;
            Ok(answer)
        });

        if outcome.is_err() {
            // The socket is closed when the runtime drops the connection's task.
            runtime.block_on(tokio::task::yield_now());
        }
        outcome
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        self.connected = None;
        // Its last owner may be asynchronous code, which must not wait for a runtime.
        if let Some(runtime) = self.runtime.take() {
            runtime.shutdown_background();
        }
    }
}
