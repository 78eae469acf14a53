//! Buying: a person's wishes, the offers that their node ranks, and the choice of one.
//!
//! The engine keeps wishes, quotes and choices. This feature prices and orders offers, shows what
//! would leave, and does the work at markets.

mod intent;
mod lines;
mod offer;

use allod_api::{ChoiceJson, ComparedJson, WishJson, WishSentJson};

use crate::terminal::{arguments::ActionArgs, help_notes::HelpNotes};

commands! {
    Intent(ActionArgs<intent::Action>) => intent::intent,
        HelpNotes::json::<WishJson>()
            .with_option::<WishSentJson>("send")
            .example("allod intent add 'Cheaper electricity' --category energy --area FR");
    Offer(offer::OfferArgs) => offer::offer,
        HelpNotes::items::<ComparedJson>().with_option::<ChoiceJson>("accept");
}
