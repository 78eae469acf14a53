//! Tests of the file readers that also check the sentences about what was left out or refused.

mod ambiguous_tables;
mod contacts;
mod damaged_files;
#[path = "../../modules/imports/formats/tests/import/inspect.rs"]
mod inspect;
mod json;
mod tables;

use inspect::*;
