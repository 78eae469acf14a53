//! The logic of a company's node: its customers, counter codes, selling, the gateway, the mirror
//! and shards.

#[macro_use]
extern crate allod_app;

mod ask_everybody;
pub mod checks;
pub mod codes;
mod customer_list;
pub mod customers;
mod feed_query;
pub mod gateway;
mod gateway_errors;
mod give;
mod idempotency_key;
pub mod mirror;
mod own_domain;
mod recipients;
pub mod review;
pub mod selling;
pub mod shards;
pub mod staff;

use allod_app::server::Routes;

/// This crate's part of the control API.
#[must_use]
pub fn routes() -> Routes {
    Routes::from([
        ask_everybody::routes(),
        checks::routes(),
        codes::routes(),
        customer_list::routes(),
        customers::routes::routes(),
        shards::routes::routes(),
        gateway::admin_routes::routes(),
        give::routes(),
        mirror::routes::routes(),
        own_domain::routes(),
        recipients::routes(),
        review::routes(),
        selling::routes::routes(),
        staff::routes(),
    ])
}
