//! Every operation of a node, with its request and its answer.
//!
//! Each is declared once, in its feature's file. That gives its route, its OpenAPI entry and its
//! typed call. The node serves an [`Operation`], and the page and the command line send it as a
//! [`Request`]. This crate does no I/O.
//!
//! Each operation says whether it is stable. Later versions keep the routes and the JSON of the
//! stable ones, and may change or remove any other.
//!
//! A listing answers with [`Items`], and a refusal with [`ErrorJson`]. States are a [`Word`], and
//! times in answers a [`Time`]. A purpose or a time in a request is an [`OrText`]. The doc comments
//! of operations and of their types are the text of the OpenAPI document.
//!
//! ```
//! use allod_api::{ListGrants, Request};
//!
//! let call = ListGrants::new().peer("Toits d’Avril").to_call();
//!
//! assert_eq!(call.url.as_str(), "/v1/grants?peer=Toits%20d%E2%80%99Avril");
//! ```

// `operations!` names this crate in a text, which must also work here.
extern crate self as allod_api;

#[macro_use]
mod field;
#[macro_use]
mod json;
#[macro_use]
mod operation;
#[macro_use]
mod word;

mod addresses;
mod answers;
mod app_address;
mod asks;
mod assistants;
mod backups;
mod bills;
mod breaches;
mod buying;
mod call;
mod check_ins;
mod checkout;
mod checks;
mod codes;
mod collect;
mod companies;
mod corrections;
mod counter;
mod customer_list;
mod customers;
pub mod data_categories;
mod described;
mod devices;
mod domain;
mod error;
mod events;
pub mod export_layout;
pub mod file_format;
mod files;
mod gateway;
mod gifts;
mod grants;
mod imports;
mod insights;
pub mod invoice;
mod keys;
mod letters;
mod log;
mod mail;
mod mirror;
mod node;
mod or_text;
mod pairing;
mod parcels;
mod payments;
mod peers;
mod reach;
mod recipients;
mod records;
mod relays;
mod relocation;
mod reply;
mod review;
mod rights;
mod route;
mod rules;
mod selling;
mod senders;
mod staff;
mod statements;
mod suggestions;
pub mod table;
mod terms;
mod text;
mod threads;
mod time;
mod today;
mod url;

// All names are distinct, as the OpenAPI document needs them to be.
pub use self::{
    addresses::*, answers::*, app_address::*, asks::*, assistants::*, backups::*, bills::*,
    breaches::*, buying::*, call::*, check_ins::*, checkout::*, checks::*, codes::*, collect::*,
    companies::*, corrections::*, counter::*, customer_list::*, customers::*, described::*,
    devices::*, domain::*, error::*, events::*, field::*, files::*, gateway::*, gifts::*,
    grants::*, imports::*, insights::*, keys::*, letters::*, log::*, mail::*, mirror::*, node::*,
    operation::*, or_text::*, pairing::*, parcels::*, payments::*, peers::*, reach::*,
    recipients::*, records::*, relays::*, relocation::*, reply::*, review::*, rights::*, route::*,
    rules::*, selling::*, senders::*, staff::*, statements::*, suggestions::*, terms::*, text::*,
    threads::*, time::*, today::*, url::*, word::*,
};
