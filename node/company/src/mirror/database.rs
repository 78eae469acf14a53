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
use allod_protocol::sharing::mirror::DatabaseUrl;
use allod_store::postgres::{Connection, DatabaseTarget, Fault, Shard, Warnings};
use itertools::Itertools;
use tokio::time::timeout;
use tokio_postgres::{
    IsolationLevel, Transaction,
    types::{FromSqlOwned, ToSql, Type},
};

use super::{rows::Person, schema};

/// The time after which a database counts as hung. The server ends a slow statement sooner, and
/// says so.
const ANSWER_WITHIN: Duration = Duration::from_secs(30);
/// People whom one statement removes when a database is emptied. That takes about a second.
const EMPTIED_AT_ONCE: i64 = 10_000;

/// The settings of each transaction. A commit must be durable, and a frozen node must not keep its
/// locks. Before the tables have statistics, the planner would read them whole for each batch.
const SETTINGS: &str = "
    SELECT set_config('synchronous_commit', 'on', true) WHERE current_setting('synchronous_commit') <> 'remote_apply';
    SET LOCAL statement_timeout = '20s';
    SET LOCAL idle_in_transaction_session_timeout = '30s';
    SET LOCAL lock_timeout = '3s';
    SET LOCAL enable_seqscan = off;
    SET LOCAL jit = off";
/// A locked table stops everybody, so it is waited for first. After that, a lock can only be on
/// somebody's row.
const BEFORE_ROWS: &str =
    "LOCK TABLE allod.held, allod.lent IN ROW EXCLUSIVE MODE; SET LOCAL lock_timeout = '100ms'";

const FENCE: &str =
    "UPDATE allod.writer SET position = position + 1, at = now() WHERE node = $1 AND position = $2";
/// It passes the position that the former writer may have tried last.
const ADVANCE: &str = "UPDATE allod.writer SET position = position + 2, at = now() WHERE node = $1 RETURNING position";
const TAKE_OVER: &str = "
    INSERT INTO allod.writer AS w VALUES ($1, $2, now())
    ON CONFLICT (node) DO UPDATE SET position = excluded.position, at = excluded.at WHERE w.position < $2";
const HAVE_ROWS: &str = "
    SELECT EXISTS (SELECT FROM allod.held WHERE person = ANY($1))
        OR EXISTS (SELECT FROM allod.lent WHERE person = ANY($1))";
/// `NOT IN` would take quadratic time for somebody who lends more keys than fit into the server's
/// working memory.
const DROP_RECORDS: &str = "
    DELETE FROM allod.lent l USING (
        SELECT person, grant_id, kind, record FROM allod.lent WHERE person = ANY($1)
        EXCEPT SELECT * FROM unnest($2, $3, $4, $5)) x
    WHERE (l.person, l.grant_id, l.kind, l.record) = (x.person, x.grant_id, x.kind, x.record)";
const DROP_LOANS: &str = "
    DELETE FROM allod.held h USING (
        SELECT person, grant_id FROM allod.held WHERE person = ANY($1) EXCEPT SELECT * FROM unnest($2, $3)) x
    WHERE (h.person, h.grant_id) = (x.person, x.grant_id)";
const PUT_LOANS: &str = "
    INSERT INTO allod.held AS h (node, person, grant_id, customer, purpose, ends, readable_until, is_cut)
    SELECT $1, * FROM unnest($2, $3, $4, $5, $6, $7, $8)";
const OR_CHANGE_LOANS: &str = "
    ON CONFLICT (person, grant_id) DO UPDATE SET node = excluded.node, customer = excluded.customer,
        purpose = excluded.purpose, ends = excluded.ends, readable_until = excluded.readable_until,
        is_cut = excluded.is_cut
    WHERE (h.node, h.customer, h.purpose, h.ends, h.readable_until, h.is_cut) IS DISTINCT FROM
        (excluded.node, excluded.customer, excluded.purpose, excluded.ends, excluded.readable_until, excluded.is_cut)";
const PUT_RECORDS: &str = "
    INSERT INTO allod.lent AS l (person, grant_id, kind, record, fields, changed_at)
    SELECT p, g, k, r, f::jsonb, least(a, now()) FROM unnest($1, $2, $3, $4, $5, $6) x(p, g, k, r, f, a)";
const OR_CHANGE_RECORDS: &str = "
    ON CONFLICT (person, grant_id, kind, record) DO UPDATE
    SET fields = excluded.fields, changed_at = excluded.changed_at WHERE l.fields <> excluded.fields";
const PEOPLE: &str = "SELECT DISTINCT person FROM allod.held WHERE node = $1 AND person > $2 ORDER BY person LIMIT $3";
const PARTS: &str = "
    SELECT relname::text FROM pg_namespace n LEFT JOIN pg_class c ON c.relnamespace = n.oid WHERE nspname = 'allod'";

/// A value of a statement, with its type.
type Parameter<'a> = (&'a (dyn ToSql + Sync), Type);

/// What came of writing some people's rows.
pub(super) enum Written {
    Committed,
    /// Nothing was written because of some of these people, and the connection is still good.
    Refused(Fault),
}

/// An open connection, which is closed on drop.
pub(super) struct Database {
    connection: Connection,
    node: String,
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
            node: name.to_owned(),
            shard: node.shard.clone(),
        })
    }

    /// Returns when the connection has ended.
    pub(super) async fn closed(&mut self) {
        self.connection.closed().await;
    }

    /// Returns once the server hangs, if the URL names others.
    pub(super) fn hung(&self) -> impl Future<Output = ()> + use<> {
        self.connection.wait_until_hung()
    }

    /// Creates the schema and runs every kind of statement, and then takes all of that back.
    pub(super) async fn try_out(&mut self) -> Result<(), Fault> {
        let tx = self.begin().await?;
        tx.create().await?;
        tx.execute(TAKE_OVER, &[(&"", Type::TEXT), (&0_i64, Type::INT8)])
            .await?;
        tx.make_equal(&[]).await?;
        tx.rollback().await
    }

    /// Creates what is missing of the schema. What is there stays as it is, with the rights that
    /// were granted on it.
    pub(super) async fn create(&mut self) -> Result<(), Fault> {
        let tx = self.begin().await?;
        tx.create().await?;
        tx.commit().await
    }

    /// Creates the views that an older program did not have. Tables and indexes are left alone,
    /// since building one would hold up purges.
    pub(super) async fn add_views(&mut self) -> Result<(), Fault> {
        let tx = self.begin().await?;
        let found = tx.parts().await?.unwrap_or_default();
        let is_wanted = |(name, sql): &(String, String)| {
            sql.starts_with("CREATE VIEW") && !found.contains(name)
        };
        let statements = schema::parts()
            .into_iter()
            .filter(is_wanted)
            .map(|(_, sql)| sql)
            .join(";\n");
        if statements.is_empty() {
            return tx.rollback().await;
        }

        answer(tx.inner.batch_execute(&statements)).await?;
        tx.commit().await
    }

    /// The fence. It is `None` if this node has no row, or if one of the tables is gone.
    pub(super) async fn position(&mut self) -> Result<Option<i64>, Fault> {
        let tx = self.begin().await?;
        let found = tx.parts().await?.unwrap_or_default();
        let mut position = None;
        if ["writer", "held", "lent"]
            .iter()
            .all(|table| found.iter().any(|name| name == table))
        {
            position = tx
                .query(
                    "SELECT position FROM allod.writer WHERE node = $1",
                    &[tx.node()],
                )
                .await?
                .pop();
        }

        tx.rollback().await?;
        Ok(position)
    }

    /// Moves the fence forward to this position, which shuts out every earlier writer of this
    /// node's rows.
    pub(super) async fn take_over(&mut self, position: i64) -> Result<(), Fault> {
        let tx = self.begin().await?;
        tx.create().await?;
        tx.move_fence(TAKE_OVER, position).await?;
        tx.commit().await
    }

    /// Shuts out a shard's former writer, wherever its last commit has left the fence. Returns the
    /// new position.
    pub(super) async fn advance(&mut self) -> Result<i64, Fault> {
        let tx = self.begin().await?;
        let position = tx
            .query(ADVANCE, &[tx.node()])
            .await?
            .pop()
            .ok_or(Fault::Fenced)?;
        tx.commit().await.map(|()| position)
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
        people: &[Person],
    ) -> Result<Written, Fault> {
        let tx = self.begin().await?;
        tx.move_fence(FENCE, position).await?;
        answer(tx.inner.batch_execute(BEFORE_ROWS)).await?;
        let written = if people.is_empty() {
            Ok(())
        } else {
            tx.make_equal(people).await
        };

        // A company's own constraint may be deferred, and then fails the commit.
        let outcome = match written {
            Ok(()) => tx.commit().await,
            Err(Fault::Silent) => Err(Fault::Silent),
            Err(fault) => tx.rollback().await.and(Err(fault)),
        };
        match outcome {
            Ok(()) => Ok(Written::Committed),
            Err(fault) if fault.is_contention() || fault.is_about_rows() => {
                Ok(Written::Refused(fault))
            }
            // Somebody who lends thousands of records must not make every batch run out of time.
            Err(fault) if fault.sqlstate() == "57014" && is_large(people) => {
                Ok(Written::Refused(fault))
            }
            Err(fault) => Err(fault),
        }
    }

    /// Removes all rows of this node, or none. The schema stays, since other nodes may share it.
    pub(super) async fn empty(&mut self) -> Result<(), Fault> {
        let tx = self.begin().await?;
        let found = tx.parts().await?.unwrap_or_default();
        let has = |table: &str| found.iter().any(|name| name == table);
        if has("writer") {
            // This waits for a write that is still on its way, and shuts out later ones.
            tx.execute("DELETE FROM allod.writer WHERE node = $1", &[tx.node()])
                .await?;
        }

        if has("held") || has("lent") {
            let mut after = String::new();
            loop {
                let people = tx.people_after(&after, EMPTIED_AT_ONCE).await?;
                let Some(last) = people.last() else { break };
                for table in ["lent", "held"] {
                    tx.execute(
                        &format!("DELETE FROM allod.{table} WHERE person = ANY($1)"),
                        &[texts(&people)],
                    )
                    .await?;
                }
                after.clone_from(last);
            }
        }
        tx.commit().await
    }

    async fn begin(&mut self) -> Result<Tx<'_>, Fault> {
        let Connection {
            client, warnings, ..
        } = &mut self.connection;
        let inner = answer(
            client
                .build_transaction()
                .isolation_level(IsolationLevel::ReadCommitted)
                .start(),
        )
        .await?;
        answer(inner.batch_execute(SETTINGS)).await?;

        Ok(Tx {
            inner,
            warnings,
            node: &self.node,
            shard: self.shard.as_deref(),
        })
    }
}

/// A transaction on behalf of one node.
struct Tx<'a> {
    inner: Transaction<'a>,
    warnings: &'a Warnings,
    node: &'a str,
    shard: Option<&'a Shard>,
}

impl Tx<'_> {
    async fn commit(self) -> Result<(), Fault> {
        if self.shard.is_some_and(|shard| !shard.holds_lease()) {
            return self.rollback().await.and(Err(Fault::Fenced));
        }
        answer(self.inner.commit()).await?;
        self.warnings.require_none()
    }

    async fn rollback(self) -> Result<(), Fault> {
        answer(self.inner.rollback()).await
    }

    fn node(&self) -> Parameter<'_> {
        (&self.node, Type::TEXT)
    }

    async fn execute(&self, statement: &str, values: &[Parameter<'_>]) -> Result<u64, Fault> {
        answer(self.inner.execute_typed(statement, values)).await
    }

    /// The first column of each row.
    async fn query<T: FromSqlOwned>(
        &self,
        statement: &str,
        values: &[Parameter<'_>],
    ) -> Result<Vec<T>, Fault> {
        let rows = answer(self.inner.query_typed(statement, values)).await?;
        Ok(rows.iter().map(|row| row.try_get(0)).try_collect()?)
    }

    /// Runs a statement that changes this node's position, unless another writer has moved that.
    async fn move_fence(&self, statement: &str, position: i64) -> Result<(), Fault> {
        let moved = self
            .execute(statement, &[self.node(), (&position, Type::INT8)])
            .await?;
        if moved == 0 {
            Err(Fault::Fenced)
        } else {
            Ok(())
        }
    }

    /// The names of the tables, indexes and views in the schema, or `None` if there is no schema.
    async fn parts(&self) -> Result<Option<Vec<String>>, Fault> {
        let names = self.query::<Option<String>>(PARTS, &[]).await?;
        Ok((!names.is_empty()).then(|| names.into_iter().flatten().collect()))
    }

    async fn create(&self) -> Result<(), Fault> {
        let found = self.parts().await?;
        let mut statements =
            Vec::from_iter(found.is_none().then(|| "CREATE SCHEMA allod".to_owned()));
        let found = found.unwrap_or_default();
        statements.extend(
            schema::parts()
                .into_iter()
                .filter(|(name, _)| !found.contains(name))
                .map(|(_, sql)| sql),
        );
        if statements.is_empty() {
            Ok(())
        } else {
            answer(self.inner.batch_execute(&statements.join(";\n"))).await
        }
    }

    async fn people_after(&self, after: &str, limit: i64) -> Result<Vec<String>, Fault> {
        self.query(
            PEOPLE,
            &[self.node(), (&after, Type::TEXT), (&limit, Type::INT8)],
        )
        .await
    }

    /// Removes the rows that these people no longer lend, and writes those that are new or have
    /// changed.
    async fn make_equal(&self, people: &[Person]) -> Result<(), Fault> {
        let ids = column(people, |person| person.id.long());
        let mut loans = Vec::new();
        let mut records = Vec::new();
        for (id, person) in ids.iter().zip(people) {
            for loan in &person.loans {
                loans.push((id, person, loan));
                records.extend(loan.records.iter().map(|record| (id, &loan.grant, record)));
            }
        }

        let lenders = column(&loans, |row| row.0);
        let grants = column(&loans, |row| &row.2.grant);
        let owners = column(&records, |row| row.0);
        let under = column(&records, |row| row.1);
        let kinds = column(&records, |row| &row.2.kind);
        let names = column(&records, |row| &row.2.id);
        let record_keys = [texts(&owners), texts(&under), texts(&kinds), texts(&names)];

        // While a database is filled, nobody has rows yet. Plain inserts then take much less time.
        let are_new =
            people.len() > 1 && self.query::<bool>(HAVE_ROWS, &[texts(&ids)]).await? == [false];
        if !are_new {
            self.execute(DROP_RECORDS, &[&[texts(&ids)], &record_keys[..]].concat())
                .await?;
            self.execute(DROP_LOANS, &[texts(&ids), texts(&lenders), texts(&grants)])
                .await?;
        }

        let put =
            |insert: &str, or_change: &str| [insert, if are_new { "" } else { or_change }].concat();
        let customers = column(&loans, |row| &row.1.customer);
        let purposes = column(&loans, |row| &row.2.purpose);
        let ends = column(&loans, |row| row.2.ends);
        let untils = column(&loans, |row| row.2.readable_until);
        let are_cut = column(&loans, |row| row.1.is_cut);
        let held = [
            self.node(),
            texts(&lenders),
            texts(&grants),
            texts(&customers),
            texts(&purposes),
            (&ends, Type::TIMESTAMPTZ_ARRAY),
            (&untils, Type::TIMESTAMPTZ_ARRAY),
            (&are_cut, Type::BOOL_ARRAY),
        ];

        self.execute(&put(PUT_LOANS, OR_CHANGE_LOANS), &held)
            .await?;
        let fields = column(&records, |row| &row.2.fields);
        let dates = column(&records, |row| row.2.as_of);
        let record_values = [texts(&fields), (&dates, Type::TIMESTAMPTZ_ARRAY)];
        let lent = [&record_keys[..], &record_values].concat();
        self.execute(&put(PUT_RECORDS, OR_CHANGE_RECORDS), &lent)
            .await
            .map(drop)
    }
}

/// Whether two URLs name one database.
pub(super) fn is_same(one: &DatabaseUrl, other: &DatabaseUrl) -> bool {
    matches!((DatabaseTarget::parse(one), DatabaseTarget::parse(other)), (Ok(one), Ok(other)) if one.is_same(&other))
}

/// Empties a database that the mirror leaves. Returns whether copies may be left in it.
pub(super) async fn leave(
    url: &DatabaseUrl,
    name: &str,
    node: &Node,
    are_gone: bool,
) -> Result<bool, Fault> {
    let emptying = async {
        let target = DatabaseTarget::parse(url).map_err(|_| Fault::Lost)?;
        Database::connect(&target, name, node).await?.empty().await
    };
    match emptying.await {
        Ok(()) => Ok(false),
        // A lease that lapsed says nothing about this database.
        Err(fault) if are_gone && fault != Fault::Fenced => Ok(true),
        Err(fault) => Err(fault),
    }
}

fn is_large(people: &[Person]) -> bool {
    const RECORDS_USUAL: usize = 1_000;
    people.iter().any(|person| {
        person
            .loans
            .iter()
            .map(|loan| loan.records.len())
            .sum::<usize>()
            > RECORDS_USUAL
    })
}

async fn answer<T>(
    call: impl Future<Output = Result<T, tokio_postgres::Error>>,
) -> Result<T, Fault> {
    Ok(timeout(ANSWER_WITHIN, call)
        .await
        .map_err(|_| Fault::Silent)??)
}

fn column<'a, Row, T>(rows: &'a [Row], cell: impl Fn(&'a Row) -> T) -> Vec<T> {
    rows.iter().map(cell).collect()
}

fn texts(column: &(dyn ToSql + Sync)) -> Parameter<'_> {
    (column, Type::TEXT_ARRAY)
}
