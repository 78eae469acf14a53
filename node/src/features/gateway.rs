//! A company's gateway, through which its own programs reach the node with keys that have scopes.
//!
//! ```text
//! a program ─HTTP(S)─ `door` (seat, key) ─ `calls` (scope) ─ `shards` ─ a handler ─ the engine
//!                      └ `inner` (another node's page)      └ the door of another shard
//! ```
//!
//! [`routes`] and [`commands`] manage keys and systems, over the control socket alone.

mod caller;
mod calls;
pub mod commands;
mod connect;
pub mod door;
mod feed;
mod inner;
mod metrics;
mod people;
mod refusals;
mod rights;
pub mod routes;
mod selling;
mod shards;

use allod_api::{AddedKeyJson, AddedSystemJson, KeyJson, SystemJson};

use crate::cli::notes::Notes;

super::commands! {
    Keys(commands::KeysArgs) => commands::keys,
        Notes::items::<KeyJson>().or::<AddedKeyJson>("add").example("allod keys add site --scope connect");
    Systems(commands::SystemsArgs) => commands::systems,
        Notes::items::<SystemJson>().or::<AddedSystemJson>("add").example("allod systems add crm");
}
