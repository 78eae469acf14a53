//! Tests of the importers.

mod amplification;
mod calendars;
mod exports;
mod round_trips;
mod samples;
mod statements;
mod third_party_files;

mod inspect;

use inspect::*;
