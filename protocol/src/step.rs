//! One step of the engine: the commands and events that go in, the effects that come out, and its
//! transaction.

pub mod answer;
pub mod command;
pub(crate) mod deadline;
pub mod edit;
pub mod effect;
pub mod event;
pub mod job;
pub mod outside_secrets;
pub(crate) mod pack;
pub mod secret;
pub mod shard;
pub mod short_id;
pub mod store;
pub mod table;
pub mod task;
pub mod tx;
