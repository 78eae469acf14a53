//! The commands by which an operator runs a market. They need no `init` and no running node.
//!
//! `allod_market` does the work. The commands stand under `market`, which the feature `markets` declares.

pub mod commands;
