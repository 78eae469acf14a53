//! The page, which is Allod's interface in a browser. It reaches the logic only through the
//! operations of `allod-api`.
//!
//! [`framework`] has the parts of screens, and [`framework::Page`], which makes a router of them.
//! `screens` has those that combine several features. Each other module has the screens of one
//! feature.
//!
//! Two modules are not compiled for phones, and no other names them: `server` serves the page on a
//! local port, and `computer` has the features that only computers run.

#[macro_use]
extern crate allod_messages;

mod asks;
mod breaches;
mod checks;
#[cfg(not(target_arch = "wasm32"))]
mod computer;
mod devices;
mod domain;
pub mod framework;
mod gifts;
mod grants;
mod market_backup;
mod markets;
mod pairing;
mod peers;
mod phone;
mod recipients;
mod recovery;
mod rights;
mod rules;
mod screens;
#[cfg(not(target_arch = "wasm32"))]
pub mod server;
mod terms;
mod threads;

#[cfg(not(target_arch = "wasm32"))]
pub use self::computer::Computer;
pub use self::phone::Phone;
