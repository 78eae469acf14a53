//! The wording that the household's logic, its interface and the market share, with the texts and the
//! laws of letters.

#[macro_use]
extern crate allod_messages;

pub mod bills;
pub mod corrections;
pub mod insights;
pub mod letters;
pub mod senders;
pub mod statements;

/// The sentences of this crate and of the household's logic.
pub const CATALOGUE: allod_messages::Catalogue = catalogue![
    "bills",
    "corrections",
    "insights",
    "letters",
    "moving",
    "other",
    "senders"
];
