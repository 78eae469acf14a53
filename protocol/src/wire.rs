//! The wire formats of `docs/protocol/`, without the logic that acts on them.

pub mod announcement;
pub mod body;
pub mod card;
pub mod dismissal;
pub mod doubt;
pub mod extras;
pub mod frame;
pub mod header;
pub mod hint;
pub mod kind;
pub mod notice;
pub mod offer;
pub mod opening;
pub mod pair;
pub mod post;
pub mod preview;
pub mod recall;
pub mod relayed;
pub(crate) mod retired;
pub mod session;
pub mod statement;
pub mod sweep;
