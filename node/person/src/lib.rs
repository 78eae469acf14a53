//! The logic of a person's own affairs: companies, money, bills, mail, letters, rules and buying.
//!
//! Rights requests and terms are listed together with the person's letters, so their handlers are here for both sides.

#[macro_use]
extern crate allod_app;
#[macro_use]
extern crate allod_messages;

mod answers;
pub mod bills;
pub mod buying;
pub mod collect;
pub mod companies;
mod insights;
mod letters;
pub mod mail;
pub mod mailboxes;
mod payments;
mod rights;
mod rules;
mod terms;

use allod_app::server::Routes;

/// This crate's part of the control API.
#[must_use]
pub fn routes() -> Routes {
    Routes::from([
        answers::routes(),
        bills::routes::routes(),
        buying::routes::routes(),
        collect::routes::routes(),
        companies::routes::routes(),
        insights::routes::routes(),
        mail::routes::routes(),
        mailboxes::routes::routes(),
        payments::routes(),
        rights::routes(),
        rules::routes(),
        terms::routes::routes(),
    ])
}
