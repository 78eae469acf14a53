//! A company's side of buying: the wishes that it can answer, its standing offers and quotes, and who chose them.
//!
//! The engine keeps the offers and the wishes of customers. This feature does all that concerns markets: it reads their
//! boards (`following`), posts what the engine hands out (`posting`), and takes choices (`choices`).

mod boards;
mod choices;
pub mod commands;
mod following;
pub mod intents;
pub mod own;
pub mod page;
mod posting;
pub mod routes;
pub mod selling;
pub mod shards;
pub mod wording;

use allod_api::{IntentJson, OwnOfferJson};

use crate::cli::notes::Notes;

super::commands! {
    Intents(commands::IntentsArgs) => commands::intents, Notes::items::<IntentJson>();
    Offers(crate::cli::Page) => commands::offers, Notes::items::<OwnOfferJson>();
}
