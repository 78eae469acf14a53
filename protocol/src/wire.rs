//! What travels: the byte layouts of `docs/PROTOCOL.md`, and nothing that acts on them.

pub mod body;
pub mod doubt;
pub mod extras;
pub mod header;
pub mod hint;
pub mod kind;
pub mod notice;
pub mod pair;
pub mod session;
pub mod statement;
