//! Buying: a person's wishes, the offers that are judged for them at home, and the choice of one.
//!
//! The engine keeps wishes, quotes and choices. This feature prices and orders offers, shows what would leave, and does
//! the work at markets.

mod boards;
mod choosing;
pub mod errands;
mod gathering;
mod intent_commands;
mod judging;
pub mod letter;
mod lines;
mod offer_commands;
pub mod page;
pub mod routes;
mod telling;
mod views;
pub mod wording;

use allod_api::{ChoiceJson, ComparedJson, WishJson, WishSentJson};

use crate::cli::notes::Notes;

super::commands! {
    Intent(intent_commands::IntentArgs) => intent_commands::intent,
        Notes::json::<WishJson>()
            .or::<WishSentJson>("send")
            .example("allod intent add 'Cheaper electricity' --category energy --area FR");
    Offer(offer_commands::OfferArgs) => offer_commands::offer,
        Notes::items::<ComparedJson>().or::<ChoiceJson>("accept");
}
