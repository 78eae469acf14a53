//! One connection to the mirror's database, and all statements that go over it.
//!
//! Each change of rows is one transaction that first moves the fence, this node's position in
//! `allod.writer`. So a database with the expected position has every change. Values are always
//! parameters. Nothing is set or prepared for longer than a transaction, so a pooler may stand in
//! between.
//!
//! A shard's writer commits only with its lease. It holds the fence's row then, so its successor's
//! first statement comes after that commit.

use std::{sync::Arc, time::Duration};

use allod_daemon::Node;
use allod_protocol::model::database::DatabaseUrl;
use allod_store::postgres::{Connection, DatabaseTarget, Fault, Shard, Warnings};
use itertools::Itertools;
use tokio::time::timeout;
use tokio_postgres::{
    IsolationLevel, Transaction,
    types::{FromSqlOwned, ToSql, Type},
};

use super::{rows::PersonRows, schema};

/// The time after which a database counts as hung. The server ends a slow statement sooner, and
/// says so.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(30);
/// People whom one statement removes when a database is emptied. That takes about a second.
const EMPTY_BATCH_SIZE: i64 = 10_000;

/// The settings of each transaction. A commit must be durable, and a frozen node must not keep its
/// locks. Before the tables have statistics, the planner would read them whole for each batch.
const TRANSACTION_SETTINGS: &str = "
    SELECT set_config('synchronous_commit', 'on', true) \
    WHERE current_setting('synchronous_commit') <> 'remote_apply';
    SET LOCAL statement_timeout = '20s';
    SET LOCAL idle_in_transaction_session_timeout = '30s';
    SET LOCAL lock_timeout = '3s';
    SET LOCAL enable_seqscan = off;
    SET LOCAL jit = off";
/// A locked table stops everybody, so it is waited for first. After that, a lock can only be on
/// somebody's row.
const LOCK_TABLES: &str =
    "LOCK TABLE allod.held, allod.lent IN ROW EXCLUSIVE MODE; SET LOCAL lock_timeout = '100ms'";

const INCREMENT_FENCE: &str =
    "UPDATE allod.writer SET position = position + 1, at = now() WHERE node = $1 AND position = $2";
/// Skips the position that the former writer may have tried last.
const ADVANCE_FENCE: &str = "UPDATE allod.writer SET position = position + 2, at = now() \
    WHERE node = $1 RETURNING position";
const SET_FENCE: &str = "
    INSERT INTO allod.writer AS w VALUES ($1, $2, now())
    ON CONFLICT (node) DO UPDATE SET position = excluded.position, at = excluded.at \
    WHERE w.position < $2";
const HAVE_ROWS: &str = "
    SELECT EXISTS (SELECT FROM allod.held WHERE person = ANY($1))
        OR EXISTS (SELECT FROM allod.lent WHERE person = ANY($1))";
/// `NOT IN` would take quadratic time for somebody who lends more keys than fit into the server's
/// working memory.
const DELETE_RECORDS: &str = "
    DELETE FROM allod.lent l USING (
        SELECT person, grant_id, kind, record FROM allod.lent WHERE person = ANY($1)
        EXCEPT SELECT * FROM unnest($2, $3, $4, $5)) x
    WHERE (l.person, l.grant_id, l.kind, l.record) = (x.person, x.grant_id, x.kind, x.record)";
const DELETE_GRANTS: &str = "
    DELETE FROM allod.held h USING (
        SELECT person, grant_id FROM allod.held WHERE person = ANY($1) \
        EXCEPT SELECT * FROM unnest($2, $3)) x
    WHERE (h.person, h.grant_id) = (x.person, x.grant_id)";
const INSERT_GRANTS: &str = "
    INSERT INTO allod.held AS h \
    (node, person, grant_id, customer, purpose, ends, readable_until, is_cut)
    SELECT $1, * FROM unnest($2, $3, $4, $5, $6, $7, $8)";
const ON_CONFLICT_UPDATE_GRANTS: &str = "
    ON CONFLICT (person, grant_id) DO UPDATE SET node = excluded.node, customer = excluded.customer,
        purpose = excluded.purpose, ends = excluded.ends, readable_until = excluded.readable_until,
        is_cut = excluded.is_cut
    WHERE (h.node, h.customer, h.purpose, h.ends, h.readable_until, h.is_cut) IS DISTINCT FROM
        (excluded.node, excluded.customer, excluded.purpose, excluded.ends, \
        excluded.readable_until, excluded.is_cut)";
const INSERT_RECORDS: &str = "
    INSERT INTO allod.lent AS l (person, grant_id, kind, record, fields, changed_at)
    SELECT p, g, k, r, f::jsonb, least(a, now()) \
    FROM unnest($1, $2, $3, $4, $5, $6) x(p, g, k, r, f, a)";
const ON_CONFLICT_UPDATE_RECORDS: &str = "
    ON CONFLICT (person, grant_id, kind, record) DO UPDATE
    SET fields = excluded.fields, changed_at = excluded.changed_at \
    WHERE l.fields <> excluded.fields";
const SELECT_PEOPLE: &str = "SELECT DISTINCT person FROM allod.held \
    WHERE node = $1 AND person > $2 ORDER BY person LIMIT $3";
const SELECT_RELATIONS: &str = "
    SELECT relname::text FROM pg_namespace n LEFT JOIN pg_class c ON c.relnamespace = n.oid \
    WHERE nspname = 'allod'";

/// The SQLSTATE of a statement that ran out of time.
const QUERY_CANCELED: &str = "57014";

/// What to do about the rows in a database that the mirror leaves, if they can't be removed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OldCopies {
    /// The mirror stays where it is.
    MustBeRemoved,
    /// The owner says that they no longer exist, so the mirror leaves anyway.
    DeclaredGone,
}

impl OldCopies {
    /// The choice that a request or a shared setting makes with its flag.
    pub(super) fn from_are_gone(are_gone: bool) -> Self {
        if are_gone {
            Self::DeclaredGone
        } else {
            Self::MustBeRemoved
        }
    }
}

/// A value of a statement, with its type.
type Parameter<'a> = (&'a (dyn ToSql + Sync), Type);

/// What came of writing some people's rows.
pub(super) enum WriteOutcome {
    Committed,
    /// Nothing was written because of some of these people, and the connection is still good.
    Refused(Fault),
}

/// An open connection, which is closed on drop.
pub(super) struct Database {
    connection: Connection,
    node_name: String,
    shard: Option<Arc<Shard>>,
}

impl Database {
    /// Connects on behalf of the node with this name.
    pub(super) async fn connect(
        target: &DatabaseTarget,
        name: &str,
        node: &Node,
    ) -> Result<Self, Fault> {
        Ok(Self {
            connection: Connection::open(target).await?,
            node_name: name.to_owned(),
            shard: node.shard.clone(),
        })
    }

    /// Returns when the connection has ended.
    pub(super) async fn wait_until_closed(&mut self) {
        self.connection.closed().await;
    }

    /// Returns once the server hangs, if the URL names others.
    pub(super) fn wait_until_hung(&self) -> impl Future<Output = ()> + use<> {
        self.connection.wait_until_hung()
    }

    /// Tests the user's rights: creates the schema and runs every kind of statement, and then rolls
    /// all of that back.
    pub(super) async fn dry_run(&mut self) -> Result<(), Fault> {
        let tx = self.begin().await?;
        tx.create_missing_relations().await?;
        tx.execute(SET_FENCE, &[(&"", Type::TEXT), (&0_i64, Type::INT8)])
            .await?;
        tx.sync_rows(&[]).await?;
        tx.rollback().await
    }

    /// Creates what is missing of the schema. What is there stays as it is, with the rights that
    /// were granted on it.
    pub(super) async fn create_schema(&mut self) -> Result<(), Fault> {
        let tx = self.begin().await?;
        tx.create_missing_relations().await?;
        tx.commit().await
    }

    /// Creates the views that are missing, as after an update. Tables and indexes are left alone,
    /// since building one would hold up purges.
    pub(super) async fn add_views(&mut self) -> Result<(), Fault> {
        let tx = self.begin().await?;
        let existing = tx.list_relations().await?.unwrap_or_default();
        let statements = schema::relations()
            .into_iter()
            .filter(|(name, sql)| sql.starts_with("CREATE VIEW") && !existing.contains(name))
            .map(|(_, sql)| sql)
            .join(";\n");
        if statements.is_empty() {
            return tx.rollback().await;
        }

        with_timeout(tx.inner.batch_execute(&statements)).await?;
        tx.commit().await
    }

    /// Reads the fence. It is `None` if this node has no row, or if one of the tables is gone.
    pub(super) async fn read_fence(&mut self) -> Result<Option<i64>, Fault> {
        let tx = self.begin().await?;
        let existing = tx.list_relations().await?.unwrap_or_default();
        let has_all_tables = ["writer", "held", "lent"]
            .iter()
            .all(|table| existing.iter().any(|name| name == table));

        let mut position = None;
        if has_all_tables {
            let select = "SELECT position FROM allod.writer WHERE node = $1";
            position = tx.query_column(select, &[tx.node_parameter()]).await?.pop();
        }

        tx.rollback().await?;
        Ok(position)
    }

    /// Moves the fence forward to this position, which shuts out every earlier writer of this
    /// node's rows.
    pub(super) async fn take_over(&mut self, position: i64) -> Result<(), Fault> {
        let tx = self.begin().await?;
        tx.create_missing_relations().await?;
        tx.move_fence(SET_FENCE, position).await?;
        tx.commit().await
    }

    /// Shuts out a shard's former writer, wherever its last commit has left the fence. Returns the
    /// new position.
    pub(super) async fn advance_fence(&mut self) -> Result<i64, Fault> {
        let tx = self.begin().await?;
        let mut positions = tx
            .query_column(ADVANCE_FENCE, &[tx.node_parameter()])
            .await?;
        let position = positions.pop().ok_or(Fault::Fenced)?;
        tx.commit().await?;
        Ok(position)
    }

    /// The people of this node who have rows, in the database's order.
    pub(super) async fn people_after(
        &mut self,
        after: &str,
        limit: i64,
    ) -> Result<Vec<String>, Fault> {
        let tx = self.begin().await?;
        let people = tx.people_after(after, limit).await?;
        tx.rollback().await?;
        Ok(people)
    }

    /// Moves the fence on by one from `position`, and makes these people's rows equal to what they
    /// lend.
    pub(super) async fn write(
        &mut self,
        position: i64,
        people: &[PersonRows],
    ) -> Result<WriteOutcome, Fault> {
        let tx = self.begin().await?;
        tx.move_fence(INCREMENT_FENCE, position).await?;
        with_timeout(tx.inner.batch_execute(LOCK_TABLES)).await?;
        let written = if people.is_empty() {
            Ok(())
        } else {
            tx.sync_rows(people).await
        };

        // A company's own constraint may be deferred, and then fails the commit.
        let outcome = match written {
            Ok(()) => tx.commit().await,
            Err(Fault::Silent) => Err(Fault::Silent),
            Err(fault) => tx.rollback().await.and(Err(fault)),
        };
        match outcome {
            Ok(()) => Ok(WriteOutcome::Committed),
            Err(fault) if fault.is_contention() || fault.is_about_rows() => {
                Ok(WriteOutcome::Refused(fault))
            }
            // Somebody who lends thousands of records must not make every batch run out of time.
            Err(fault) if fault.sqlstate() == QUERY_CANCELED && has_large_lender(people) => {
                Ok(WriteOutcome::Refused(fault))
            }
            Err(fault) => Err(fault),
        }
    }

    /// Removes all rows of this node, or none. The schema stays, since other nodes may share it.
    pub(super) async fn delete_own_rows(&mut self) -> Result<(), Fault> {
        let tx = self.begin().await?;
        let existing = tx.list_relations().await?.unwrap_or_default();
        let has_table = |table: &str| existing.iter().any(|name| name == table);
        if has_table("writer") {
            // This waits for a write that is still on its way, and shuts out later ones.
            tx.execute(
                "DELETE FROM allod.writer WHERE node = $1",
                &[tx.node_parameter()],
            )
            .await?;
        }

        if has_table("held") || has_table("lent") {
            tx.delete_all_people().await?;
        }
        tx.commit().await
    }

    async fn begin(&mut self) -> Result<MirrorTransaction<'_>, Fault> {
        let Connection {
            client, warnings, ..
        } = &mut self.connection;
        let builder = client
            .build_transaction()
            .isolation_level(IsolationLevel::ReadCommitted);
        let inner = with_timeout(builder.start()).await?;
        with_timeout(inner.batch_execute(TRANSACTION_SETTINGS)).await?;

        Ok(MirrorTransaction {
            inner,
            warnings,
            node: &self.node_name,
            shard: self.shard.as_deref(),
        })
    }
}

/// A transaction on behalf of one node.
struct MirrorTransaction<'a> {
    inner: Transaction<'a>,
    warnings: &'a Warnings,
    node: &'a str,
    shard: Option<&'a Shard>,
}

impl MirrorTransaction<'_> {
    /// Commits, unless this node's shard has lost its lease.
    async fn commit(self) -> Result<(), Fault> {
        if self.shard.is_some_and(|shard| !shard.holds_lease()) {
            return self.rollback().await.and(Err(Fault::Fenced));
        }
        with_timeout(self.inner.commit()).await?;
        self.warnings.require_none()
    }

    async fn rollback(self) -> Result<(), Fault> {
        with_timeout(self.inner.rollback()).await
    }

    fn node_parameter(&self) -> Parameter<'_> {
        (&self.node, Type::TEXT)
    }

    async fn execute(&self, statement: &str, values: &[Parameter<'_>]) -> Result<u64, Fault> {
        with_timeout(self.inner.execute_typed(statement, values)).await
    }

    /// The first column of each row.
    async fn query_column<T: FromSqlOwned>(
        &self,
        statement: &str,
        values: &[Parameter<'_>],
    ) -> Result<Vec<T>, Fault> {
        let rows = with_timeout(self.inner.query_typed(statement, values)).await?;
        Ok(rows.iter().map(|row| row.try_get(0)).try_collect()?)
    }

    /// Runs a statement that changes this node's position, unless another writer has moved that.
    async fn move_fence(&self, statement: &str, position: i64) -> Result<(), Fault> {
        let moved = self
            .execute(statement, &[self.node_parameter(), (&position, Type::INT8)])
            .await?;
        if moved == 0 {
            Err(Fault::Fenced)
        } else {
            Ok(())
        }
    }

    /// The names of the tables, indexes and views in the schema, or `None` if there is no schema.
    async fn list_relations(&self) -> Result<Option<Vec<String>>, Fault> {
        let names = self
            .query_column::<Option<String>>(SELECT_RELATIONS, &[])
            .await?;
        Ok((!names.is_empty()).then(|| names.into_iter().flatten().collect()))
    }

    async fn create_missing_relations(&self) -> Result<(), Fault> {
        let existing = self.list_relations().await?;
        let mut statements = Vec::new();
        if existing.is_none() {
            statements.push("CREATE SCHEMA allod".to_owned());
        }

        let existing = existing.unwrap_or_default();
        for (name, sql) in schema::relations() {
            if !existing.contains(&name) {
                statements.push(sql);
            }
        }

        if statements.is_empty() {
            Ok(())
        } else {
            with_timeout(self.inner.batch_execute(&statements.join(";\n"))).await
        }
    }

    async fn people_after(&self, after: &str, limit: i64) -> Result<Vec<String>, Fault> {
        self.query_column(
            SELECT_PEOPLE,
            &[
                self.node_parameter(),
                (&after, Type::TEXT),
                (&limit, Type::INT8),
            ],
        )
        .await
    }

    /// Deletes the grants and records of all people of this node, in batches.
    async fn delete_all_people(&self) -> Result<(), Fault> {
        let mut after = String::new();
        loop {
            let people = self.people_after(&after, EMPTY_BATCH_SIZE).await?;
            let Some(last) = people.last() else {
                return Ok(());
            };

            for table in ["lent", "held"] {
                let delete = format!("DELETE FROM allod.{table} WHERE person = ANY($1)");
                self.execute(&delete, &[text_array(&people)]).await?;
            }
            after.clone_from(last);
        }
    }

    /// Removes the rows that these people no longer lend, and writes those that are new or have
    /// changed.
    async fn sync_rows(&self, people: &[PersonRows]) -> Result<(), Fault> {
        let ids = column(people, |person| person.id.to_full_string());
        let mut grants = Vec::new();
        let mut records = Vec::new();
        for (id, person) in ids.iter().zip(people) {
            for grant in &person.grants {
                grants.push((id, person, grant));
                records.extend(
                    grant
                        .records
                        .iter()
                        .map(|record| (id, &grant.grant, record)),
                );
            }
        }

        // Each statement takes one array for each column.
        let lenders = column(&grants, |(id, ..)| *id);
        let grant_ids = column(&grants, |(.., grant)| &grant.grant);
        let record_lenders = column(&records, |(id, ..)| *id);
        let record_grants = column(&records, |(_, grant_id, _)| *grant_id);
        let kinds = column(&records, |(.., record)| &record.kind);
        let record_ids = column(&records, |(.., record)| &record.id);
        let record_keys = [
            text_array(&record_lenders),
            text_array(&record_grants),
            text_array(&kinds),
            text_array(&record_ids),
        ];

        // While a database is filled, nobody has rows yet. Plain inserts then take much less time.
        let are_new = people.len() > 1
            && self
                .query_column::<bool>(HAVE_ROWS, &[text_array(&ids)])
                .await?
                == [false];
        if !are_new {
            let record_parameters = [&[text_array(&ids)], &record_keys[..]].concat();
            self.execute(DELETE_RECORDS, &record_parameters).await?;
            let grant_parameters = [
                text_array(&ids),
                text_array(&lenders),
                text_array(&grant_ids),
            ];
            self.execute(DELETE_GRANTS, &grant_parameters).await?;
        }
        let upsert = |insert: &str, on_conflict: &str| {
            if are_new {
                insert.to_owned()
            } else {
                [insert, on_conflict].concat()
            }
        };

        let customers = column(&grants, |(_, person, _)| &person.customer);
        let purposes = column(&grants, |(.., grant)| &grant.purpose);
        let ends = column(&grants, |(.., grant)| grant.ends);
        let readable_until = column(&grants, |(.., grant)| grant.readable_until);
        let are_truncated = column(&grants, |(_, person, _)| person.is_truncated);
        let held = [
            self.node_parameter(),
            text_array(&lenders),
            text_array(&grant_ids),
            text_array(&customers),
            text_array(&purposes),
            (&ends, Type::TIMESTAMPTZ_ARRAY),
            (&readable_until, Type::TIMESTAMPTZ_ARRAY),
            (&are_truncated, Type::BOOL_ARRAY),
        ];
        self.execute(&upsert(INSERT_GRANTS, ON_CONFLICT_UPDATE_GRANTS), &held)
            .await?;

        let fields = column(&records, |(.., record)| &record.fields);
        let dates = column(&records, |(.., record)| record.as_of);
        let record_values = [text_array(&fields), (&dates, Type::TIMESTAMPTZ_ARRAY)];
        let lent = [&record_keys[..], &record_values].concat();
        self.execute(&upsert(INSERT_RECORDS, ON_CONFLICT_UPDATE_RECORDS), &lent)
            .await?;
        Ok(())
    }
}

/// Empties a database that the mirror leaves. Returns whether copies may be left in it.
pub(super) async fn leave_database(
    url: &DatabaseUrl,
    name: &str,
    node: &Node,
    old_copies: OldCopies,
) -> Result<bool, Fault> {
    let emptying = async {
        let target = DatabaseTarget::parse(url).map_err(|_| Fault::Lost)?;
        Database::connect(&target, name, node)
            .await?
            .delete_own_rows()
            .await
    };

    match emptying.await {
        Ok(()) => Ok(false),
        // A lease that lapsed says nothing about this database.
        Err(fault) if old_copies == OldCopies::DeclaredGone && fault != Fault::Fenced => Ok(true),
        Err(fault) => Err(fault),
    }
}

/// Whether one of these people lends far more records than is usual.
fn has_large_lender(people: &[PersonRows]) -> bool {
    const RECORDS_USUAL: usize = 1_000;

    people.iter().any(|person| {
        let records: usize = person.grants.iter().map(|grant| grant.records.len()).sum();
        records > RECORDS_USUAL
    })
}

/// Waits for the database's answer, for at most [`ANSWER_TIMEOUT`].
async fn with_timeout<T>(
    call: impl Future<Output = Result<T, tokio_postgres::Error>>,
) -> Result<T, Fault> {
    match timeout(ANSWER_TIMEOUT, call).await {
        Ok(result) => Ok(result?),
        Err(_) => Err(Fault::Silent),
    }
}

/// Collects one cell of each row.
fn column<'a, Row, T>(rows: &'a [Row], cell: impl Fn(&'a Row) -> T) -> Vec<T> {
    rows.iter().map(cell).collect()
}

fn text_array(column: &(dyn ToSql + Sync)) -> Parameter<'_> {
    (column, Type::TEXT_ARRAY)
}
