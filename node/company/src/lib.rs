//! The logic of a company's node: its customers, counter codes, selling, the gateway and the mirror.

#[macro_use]
extern crate allod_app;

mod codes;
mod customer_list;
pub mod customers;
pub mod gateway;
pub mod mirror;
pub mod review;
pub mod selling;

use allod_app::server::Routes;

/// This crate's part of the control API.
#[must_use]
pub fn routes() -> Routes {
    Routes::from([
        codes::routes(),
        customer_list::routes(),
        customers::routes::routes(),
        gateway::routes::routes(),
        mirror::routes(),
        review::routes(),
        selling::routes::routes(),
    ])
}
