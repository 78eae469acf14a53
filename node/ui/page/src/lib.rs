//! The page, which is Allod's interface in a browser. It reaches the logic only through the
//! operations of `allod-api`.
//!
//! The main types are:
//!
//! - [`framework::Page`], the state of one home's page, which builds the router of its screens;
//! - [`framework::PageContext`], which each screen receives to call the node and to respond;
//! - [`framework::Features`], the screens of one kind of device: `Computer` or [`Phone`];
//! - [`framework::Host`], the program that serves the page and manages its sessions.
//!
//! [`framework`] has the building blocks of screens, and `screens` has the screens that combine
//! several features. Each other module has the screens of one feature.
//!
//! Two modules are not compiled for phones, and no other imports them: `server` serves the page on
//! a local port, and `computer` has the features that only computers run.

#[macro_use]
extern crate allod_messages;

mod age_checks;
mod asks;
mod breaches;
#[cfg(not(target_arch = "wasm32"))]
mod computer;
mod devices;
mod domain;
mod file_downloads;
pub mod framework;
mod gifts;
mod grants;
mod invoices;
mod orders;
mod other_devices;
mod pairing;
mod peers;
mod phone;
mod recipients;
mod recovery;
mod relay_backup;
mod relays;
mod relocation;
mod resume;
mod rights;
mod rules;
mod screens;
#[cfg(not(target_arch = "wasm32"))]
pub mod server;
mod terms;
mod threads;
mod transfer;
mod upgrade_notes;

#[cfg(not(target_arch = "wasm32"))]
pub use self::computer::Computer;
pub use self::phone::Phone;
