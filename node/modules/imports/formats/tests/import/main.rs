//! Tests of the importers.

mod amplification;
mod calendars;
mod exports;
mod samples;
mod statements;
mod third_party_files;

mod inspect;

use inspect::*;
