//! A company's sealed rows in PostgreSQL, with one writer for each shard.
//!
//! PostgreSQL replicates and elects its leader. This module only decides which node writes a shard:
//!
//! ```text
//! Database ─ makes the schema and the shards
//! Shard ──── watches one shard, takes it over, and holds its lease
//!  └ PostgresStore ─ the shard's rows, through a cache
//! ```
//!
//! Every read and every commit names the writer and the position that it expects. So a node that
//! was replaced, or whose database went back in time, neither reads nor writes a row.
//!
//! All calls block, and must not be made from asynchronous code, unless their documentation says
//! that they don't wait.

mod cache;
mod connection;
mod database;
mod dual_instant;
mod failure;
mod fault;
mod fetched;
mod key_range;
mod lease;
mod marks;
mod root_file;
mod rows;
mod schema;
mod secret;
mod session;
mod shard;
mod target;
mod upgrade;

pub use self::{
    connection::{Connection, Warnings},
    database::{Database, DatabaseError, Replicas, ShardNotice, ShardRow, ShardState},
    fault::Fault,
    marks::{MARKS_FILE, read_marks},
    rows::PostgresStore,
    schema::COMMIT,
    secret::{SECRET_MIN_BYTES, Secret},
    shard::{LeaseTiming, Member, Shard, StatementCounts, WatchOutcome},
    target::{BadUrl, DatabaseTarget},
};
