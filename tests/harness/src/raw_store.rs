//! Reads the rows of a stopped node's store directly from its files.

use allod_crypto::Vault;
use allod_protocol::step::{
    store::{Row, Store},
    table::Table,
    tx::open_row,
};
use allod_store::EngineName;

use super::{Engine, Node};

/// How many rows of this table are there.
///
/// # Panics
/// When the store does not open.
#[must_use]
pub fn rows(node: &Node, engine: Engine, table: Table) -> usize {
    stored(node, engine, table).len()
}

fn stored(node: &Node, engine: Engine, table: Table) -> Vec<Row> {
    open(node, engine)
        .scan(&[table.byte()], None, 100_000)
        .expect("it reads")
}

/// The store itself.
///
/// # Panics
/// When it does not open.
#[must_use]
pub fn open(node: &Node, engine: Engine) -> Box<dyn Store> {
    let engine = match engine {
        Engine::Sled => EngineName::Sled,
        Engine::Redb => EngineName::Redb,
    };
    allod_store::open(
        engine,
        &node.home.join("store"),
        allod_store::IfMissing::Fail,
    )
    .expect("the store opens")
}

/// The rows of a table as its node reads them, behind the two bytes of their version.
///
/// # Panics
/// When they do not open.
#[must_use]
pub fn decrypted_rows(node: &Node, engine: Engine, vault: &Vault, table: Table) -> Vec<Vec<u8>> {
    let rows = stored(node, engine, table);
    rows.iter()
        .map(|(key, row)| open_row(vault, key, row).expect("it opens").1[2..].to_vec())
        .collect()
}
