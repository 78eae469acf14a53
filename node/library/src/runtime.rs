//! The parts from which both [`NodeBuilder`](crate::NodeBuilder) and the program `allod` start a
//! node. They are public for that program alone, and may change in any version.
//!
//! [`daemon`] starts and stops the node, [`control`] assembles its API, and [`extension`] is where
//! the program adds its own features.

pub mod control;
pub mod daemon;
pub mod extension;
mod lifecycle;
mod limits;
mod relocation;
