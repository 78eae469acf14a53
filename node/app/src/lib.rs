//! The logic that a person's node and a company's share: records, imports, peers, lending and backups.
//!
//! [`server`] has what all handlers need. Each other module is one feature, with the handlers of its operations.

#[macro_use]
extern crate allod_messages;

#[macro_use]
pub mod server;

mod asks;
pub mod assistants;
mod backup;
mod breaches;
pub mod daily_backups;
pub mod domain;
mod events;
pub mod files;
mod gifts;
mod grants;
pub mod imports;
mod log;
pub mod markets;
pub mod pairing;
pub mod peers;
pub mod records;
mod relationships;
pub mod rights;
pub mod shards;
mod terms;

use self::server::Routes;

/// This crate's part of the control API.
#[must_use]
pub fn routes() -> Routes {
    Routes::from([
        asks::routes::routes(),
        assistants::routes::routes(),
        backup::routes(),
        breaches::routes(),
        daily_backups::routes::routes(),
        domain::routes::routes(),
        events::routes(),
        files::routes::routes(),
        gifts::routes(),
        grants::routes(),
        imports::routes::routes(),
        log::routes(),
        markets::routes::routes(),
        pairing::routes::routes(),
        peers::routes(),
        records::routes::routes(),
        relationships::routes::routes(),
    ])
}
