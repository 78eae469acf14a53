//! Tests of the file readers that also check the sentences about what was left out or refused.

mod contacts;
mod damaged;
#[path = "../../formats/tests/import/inspect.rs"]
mod inspect;
mod questions;
mod tables;

use inspect::*;
