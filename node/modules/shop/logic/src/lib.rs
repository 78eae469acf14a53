//! The logic of a company's node: its customers, counter codes, logins, the gateway and the mirror.
//!
//! [`LOGIC`] adds it to a node.
//!
//! [`gateway::server::serve`] answers the company's own programs at a
//! [`gateway::listener::Listener`], and [`staff::port`] serves the page to its employees.
//!
//! [`customers::indexing`] follows the feed for the lists of customers, and [`mirror`] copies what they
//! lend into the company's PostgreSQL database.
//!
//! If the store is in PostgreSQL, a standby passes calls on with its [`standby::WriterClient`].

#[macro_use]
extern crate allod_handlers;

mod ask_everybody;
pub mod checkout;
pub mod checks;
pub mod codes;
mod customer_list;
pub mod customers;
pub mod feed_query;
pub mod gateway;
pub mod gateway_errors;
mod give;
mod idempotency_key;
mod lent_address;
pub mod mirror;
mod own_checkout;
pub mod own_domain;
mod parcels;
mod recipients;
pub mod review;
pub mod sign_test;
pub mod staff;
pub mod standby;

use allod_handlers::server::{Api, Logic, Routes};
use allod_runtime::{computer::spawn, doctor::Check};

/// The shop's logic.
pub static LOGIC: Logic = Logic {
    routes,
    catalogues: &[allod_messages::catalogue!["other", "sign_test"]],
    start: Some(|api| {
        spawn(mirror::start(api.clone()));
        spawn(customers::indexing::follow_forever(api.clone()));
        spawn(codes::follow_relay_limits(api.clone()));
    }),
    wake: Some(customers::indexing::wake),
    wipe: Some(|api| Box::pin(customers::indexing::wipe(api))),
    examine: Some(|api| Box::pin(examine(api))),
    ..Logic::NONE
};

fn routes() -> Routes {
    Routes::from([
        ask_everybody::routes(),
        checkout::routes(),
        checks::routes(),
        codes::routes(),
        customer_list::routes(),
        customers::routes::routes(),
        gateway::admin_routes::routes(),
        give::routes(),
        mirror::routes::routes(),
        own_domain::routes(),
        parcels::routes(),
        recipients::routes(),
        review::routes(),
        sign_test::routes(),
        staff::routes(),
    ])
}

async fn examine(api: &Api) -> Vec<Check> {
    let mut found = Vec::from_iter(mirror::routes::check_mirror(api).await);
    if api.is_company() {
        // The core's checks have already named a lock or an unreadable store.
        found.extend(checks::run_checks(api).await.unwrap_or_default());
        found.extend(sign_test::check_for_doctor(api).await);
        found.extend(checkout::check_checkout(api).await);
    }
    found.extend(review::check_review(api).await);
    found
}
