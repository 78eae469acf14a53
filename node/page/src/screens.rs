//! The screens that combine several features, and the router of those that all devices share.
//!
//! A screen of a single feature is in that feature's folder.

mod companies;
pub mod data;
pub mod editing;
pub mod holders;
mod lending;
pub mod news;
pub mod settings;
pub mod today;

use axum::Router;

use crate::framework::{Page, happened, live};

pub fn routes() -> Router<Page> {
    Router::new()
        .merge(crate::asks::routes())
        .merge(crate::breaches::routes())
        .merge(crate::domain::routes())
        .merge(crate::gifts::routes())
        .merge(crate::grants::routes())
        .merge(crate::markets::routes())
        .merge(crate::pairing::routes())
        .merge(crate::peers::routes())
        .merge(crate::rights::routes())
        .merge(crate::rules::routes())
        .merge(crate::terms::routes())
        .merge(today::routes())
        .merge(happened::routes())
        .merge(data::routes())
        .merge(editing::routes())
        .merge(companies::routes())
        .merge(lending::routes())
        .merge(settings::routes())
        .merge(live::routes())
}
