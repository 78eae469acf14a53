//! The logic that a person's node and a company's share: records, peers and lending.
//!
//! [`LOGIC`] has the handlers of this crate. Each handler takes a
//! [`server::Api`], through which it runs commands in the engine, and an operation of
//! [`allod_api`]. A handler's name appears in a company's audit, so it must not change.
//!
//! [`server`] has what all handlers need. Each other module is one feature. A phone runs this crate
//! too. Modules take part in its routes through their [`server::Logic`].

#[macro_use]
extern crate allod_messages;

#[macro_use]
pub mod server;

pub mod addresses;
mod ask_answers;
pub mod asks;
mod breaches;
pub mod devices;
pub mod domain;
pub mod events;
pub mod files;
mod gifts;
mod grants;
pub mod index;
#[cfg(not(target_arch = "wasm32"))]
mod listings;
mod log;
mod namesakes;
pub mod pairing;
pub mod peers;
pub mod records;
pub mod relationships;
pub mod relay_backup;
pub mod relays;
pub mod relocation;
pub mod rights;
mod rules;
#[cfg(not(target_arch = "wasm32"))]
mod search;
mod similar_values;
pub mod terms;
pub mod threads;
mod today;
pub mod warm_up;

use self::server::{Logic, Routes};

/// The logic that every node has.
pub static LOGIC: Logic = Logic {
    routes,
    ..Logic::NONE
};

pub fn routes() -> Routes {
    Routes::from([
        asks::routes::routes(),
        breaches::routes(),
        devices::routes(),
        domain::routes::routes(),
        events::routes(),
        files::routes::download_routes(),
        gifts::routes(),
        grants::routes(),
        index::routes(),
        log::routes(),
        relay_backup::routes(),
        relays::routes::routes(),
        pairing::links::routes(),
        pairing::check_ins::routes(),
        pairing::relay_consent::routes(),
        pairing::routes::routes(),
        peers::routes(),
        records::routes::routes(),
        addresses::routes(),
        relationships::routes::routes(),
        relocation::routes(),
        rights::routes::routes(),
        rules::routes(),
        terms::routes::routes(),
        threads::routes(),
        today::routes(),
        #[cfg(not(target_arch = "wasm32"))]
        Routes::from([
            files::routes::upload_routes(),
            rights::answers::routes(),
            search::routes(),
        ]),
    ])
}
