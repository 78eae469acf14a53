//! The node: the only part of Allod that touches the world.

pub mod api;
mod cli;
pub mod client;
pub mod control;
pub mod demo;
mod features;
#[cfg(test)]
mod fixtures;
pub mod letter;
pub mod messages;
pub mod page;
pub mod program;
pub mod run;
mod screens;
pub mod typed;

pub use features::agents::mcp::serve as serve_mcp;
