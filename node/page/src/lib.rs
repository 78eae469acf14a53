//! The page, which is Allod's interface in a browser. It reaches the logic only through the operations of `allod-api`.
//!
//! [`framework`] has the server and the parts of screens. [`screens`] has the router, and the screens that combine
//! several features. Each other module has the screens of one feature.

#[macro_use]
extern crate allod_messages;

mod answers;
mod asks;
mod assistants;
mod bills;
mod breaches;
mod buying;
mod codes;
mod collect;
mod companies;
mod corrections;
mod customer_list;
mod customers;
mod daily_backups;
mod domain;
pub mod files;
pub mod framework;
mod gifts;
mod grants;
mod insights;
pub mod letters;
mod limits;
mod mail;
pub mod mailboxes;
mod markets;
mod pairing;
mod payments;
mod peers;
mod review;
mod rights;
mod rules;
pub mod screens;
mod selling;
mod terms;
