//! Tests that need the sentences of all modules: those of the catalogues themselves, and those of the
//! file readers that check what is said of what was left out or refused.

mod ambiguous_tables;
mod catalogues;
mod contacts;
mod damaged_files;
#[path = "../../modules/imports/formats/tests/import/inspect.rs"]
mod inspect;
mod json;
mod tables;
mod uses;

use allod_messages::{Lang, Messages};

use inspect::*;

/// The program's messages in a language.
fn messages(lang: Lang) -> &'static Messages {
    allod_node::ALL_MODULES.install();
    Messages::of(lang)
}
