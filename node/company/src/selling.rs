//! A company's side of buying: the wishes that it can answer, its standing offers and quotes, and who chose them.

pub mod background;
mod boards;
mod choices;
mod following;
pub(crate) mod intents;
pub(crate) mod own;
mod posting;
pub(crate) mod routes;
pub mod shards;
