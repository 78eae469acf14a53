//! The logic of a company's node: its customers, counter codes, selling, logins, the gateway and
//! the mirror.
//!
//! [`routes()`] is this crate's part of the control API. The node also starts these:
//!
//! [`gateway::server::serve`] answers the company's own programs at a
//! [`gateway::listener::Listener`], and [`staff::port`] serves the page to its employees.
//!
//! [`customers::indexing`] follows the feed for the lists of customers, and [`mirror`] copies what they
//! lend into the company's PostgreSQL database. [`selling::background`] sells on its markets.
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
mod feed_query;
pub mod gateway;
mod gateway_errors;
mod give;
mod idempotency_key;
mod lent_address;
pub mod mirror;
mod own_checkout;
pub mod own_domain;
mod parcels;
mod recipients;
pub mod review;
pub mod selling;
pub mod sign_test;
pub mod staff;
pub mod standby;

use allod_handlers::server::Routes;

/// This crate's part of the control API.
#[must_use]
pub fn routes() -> Routes {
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
        selling::routes::routes(),
        sign_test::routes(),
        staff::routes(),
    ])
}
