//! The importers, and how these tests look at what was read.

mod amplified;
mod calendars;
mod exports;
mod public;
mod samples;
mod statements;

mod inspect;

use inspect::*;
