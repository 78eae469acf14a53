//! The screens that combine several features, and the router of those that all devices share.
//!
//! A screen of a single feature is in that feature's folder.

pub mod addresses;
mod companies;
pub mod data;
pub mod editing;
pub mod holders;
mod lending;
pub mod news;
pub mod settings;
pub mod today;

use crate::framework::{Routes, agenda, help, history, live_updates};
use allod_protocol::model::target::IS_PHONE_BUILD;

/// The routes of the screens that all devices share.
pub fn routes() -> Routes {
    let routes = Routes::new().merge([
        crate::asks::routes,
        crate::breaches::routes,
        crate::devices::routes,
        crate::domain::routes,
        crate::file_downloads::routes,
        crate::gifts::routes,
        crate::grants::routes,
        crate::relay_backup::routes,
        crate::relays::routes,
        crate::pairing::routes,
        crate::peers::routes,
        crate::relocation::routes,
        crate::resume::routes,
        crate::rights::routes,
        crate::rules::routes,
        crate::terms::routes,
        crate::threads::routes,
        today::routes,
        agenda::routes,
        help::routes,
        history::routes,
        data::routes,
        editing::routes,
        addresses::routes,
        companies::routes,
        lending::routes,
        settings::routes,
    ]);

    // A phone receives no rights requests, and its shell refreshes the screens itself.
    if IS_PHONE_BUILD {
        return routes;
    }
    routes.merge([crate::rights::queue::routes, live_updates::routes])
}
