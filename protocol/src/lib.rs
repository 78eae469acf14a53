//! What two Allod nodes say to each other, and the machine that says it.
//!
//! No clock, no random source, no disk and no network live here: all are handed in. Start at [`path`] and [`value`] for what is kept, at
//! [`command`] for what can be wanted, at [`store`] for what is asked of a disk.

pub mod dispatch;
pub mod engine;
pub mod exchanges;
pub mod link;
pub mod model;
pub mod operations;
pub mod peer;
pub mod record;
pub mod sharing;
pub mod step;
pub mod wire;
