//! The person's own AI assistants, which ask for and receive grants as companies do.

pub mod preferences;
pub mod routes;
pub mod sockets;
pub mod summary_sweep;
mod tools;

use allod_handlers::server::Logic;
use allod_runtime::computer::spawn;

/// The routes and the sockets of assistants, which a node inside another program lacks.
pub static LOGIC: Logic = Logic {
    routes: routes::routes,
    start: Some(|api| {
        sockets::start(api.clone());
        spawn(summary_sweep::remove_unused(api.clone()));
    }),
    wake: Some(|api| spawn(summary_sweep::remove_unused(api.clone()))),
    ..Logic::NONE
};
