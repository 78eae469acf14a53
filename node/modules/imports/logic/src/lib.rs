//! The handlers that import a file and undo an import, for a person and a company alike. [`LOGIC`]
//! adds them to a node.

#[macro_use]
extern crate allod_handlers;

pub mod health;
pub mod mailed;
pub mod pairing;
pub mod routes;

use allod_formats::{import, reply};
use allod_handlers::server::Logic;

/// The logic of imports.
pub static LOGIC: Logic = Logic {
    routes: routes::routes,
    jobs: &[
        &import::confined::RECORDS,
        &import::mail::HEADERS_JOB,
        &import::opening::OPEN_JOB,
        &import::document::DOCUMENT_JOB,
        &import::document::mail::UNWRAP_JOB,
        &reply::REPLY_JOB,
    ],
    ..Logic::NONE
};
