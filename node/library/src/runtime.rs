//! The parts from which both [`NodeBuilder`](crate::NodeBuilder) and the program `allod` start a
//! node. They are public for that program alone, and may change in any version.
//!
//! [`daemon`] starts and stops the node, [`control`] assembles its API from its modules, and
//! [`process`] is how the program around it takes part.

pub mod control;
pub mod daemon;
mod lifecycle;
mod limits;
pub mod process;
mod relocation;
