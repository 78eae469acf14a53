//! Every operation of a node, with its request and its answer.
//!
//! Each is declared once, in its feature's file. That gives its route, its OpenAPI entry and its typed call. The node
//! serves an [`Operation`], and the page and the command line send it as a [`Request`]. This crate does no I/O.
//!
//! ```
//! use allod_api::{ListGrants, Request};
//!
//! let call = ListGrants::new().peer("Toits d’Avril").to_call();
//!
//! assert_eq!(call.url.as_str(), "/v1/grants?peer=Toits%20d%E2%80%99Avril");
//! ```

#[macro_use]
mod operation;
#[macro_use]
mod word;

mod agents;
mod answers;
mod asks;
mod backups;
mod call;
mod codes;
mod collect;
mod companies;
mod corrections;
mod customer_list;
mod customers;
mod documents;
mod domain;
mod error;
mod field;
mod files;
mod gateway;
mod gifts;
mod grants;
mod imports;
mod insights;
mod keys;
mod letters;
mod log;
mod mail;
mod markets;
mod mirror;
mod node;
mod offers;
mod pairing;
mod payments;
mod peers;
mod records;
mod reply;
mod review;
mod rights;
mod route;
mod rules;
mod terms;
mod text;
pub mod things;
mod time;
mod url;
mod watching;
mod wishes;

// All names are distinct, as the OpenAPI document needs them to be.
pub use self::{
    agents::*, answers::*, asks::*, backups::*, call::*, codes::*, collect::*, companies::*, corrections::*,
    customer_list::*, customers::*, documents::*, domain::*, error::*, field::*, files::*, gateway::*, gifts::*,
    grants::*, imports::*, insights::*, keys::*, letters::*, log::*, mail::*, markets::*, mirror::*, node::*,
    offers::*, operation::*, pairing::*, payments::*, peers::*, records::*, reply::*, review::*, rights::*, route::*,
    rules::*, terms::*, text::*, time::*, url::*, watching::*, wishes::*, word::*,
};
