//! The page, which is Allod's interface in a browser. It reaches the logic only through the
//! operations of `allod-api`.
//!
//! The main types are:
//!
//! - [`framework::Page`], the state of one home's page, which builds the router of its screens;
//! - [`framework::PageContext`], which each screen receives to call the node and to respond;
//! - [`framework::Screens`], which a module implements, as `Computer` and [`Phone`] do;
//! - [`framework::Host`], the program that serves the page and manages its sessions.
//!
//! [`framework`] has the building blocks of screens, and `screens` has the screens that combine
//! several features. Each other module has the screens of one feature.
//!
//! Two modules are not compiled for phones, and no other imports them: `server` serves the page on
//! a local port, and `computer` has the screens that only computers show.

#[macro_use]
extern crate allod_messages;

mod age_checks;
pub mod asks;
mod breaches;
#[cfg(not(target_arch = "wasm32"))]
pub mod computer;
mod devices;
pub mod domain;
pub mod file_downloads;
pub mod framework;
pub mod gifts;
mod grants;
mod orders;
mod other_devices;
pub mod pairing;
pub mod peers;
mod phone;
mod recipients;
mod recovery;
mod relay_backup;
pub mod relays;
mod relocation;
mod resume;
pub mod rights;
mod rules;
pub mod screens;
#[cfg(not(target_arch = "wasm32"))]
pub mod server;
pub mod terms;
pub mod threads;
pub mod upgrade_notes;

#[cfg(not(target_arch = "wasm32"))]
pub use self::computer::Computer;
use self::framework::Screens;
pub use self::phone::Phone;

/// Lists the shared screens, those of these modules, and those of a device, in the order in which a
/// page asks them.
pub fn on_device(
    device: &'static dyn Screens,
    modules: impl IntoIterator<Item = &'static dyn Screens>,
) -> Vec<&'static dyn Screens> {
    let mut all: Vec<&dyn Screens> = vec![&screens::Shared];
    all.extend(modules);
    all.push(device);
    all
}
