//! Tests of the importers.

mod amplified;
mod calendars;
mod exports;
mod public;
mod samples;
mod statements;

mod inspect;

use inspect::*;
