//! The screens that combine several features, and the router of the whole page.
//!
//! A screen of a single feature is in that feature's folder.

mod bring;
mod companies;
mod customer;
mod data;
mod editing;
mod finding;
mod first;
mod lending;
mod moving;
mod news;
mod notices;
mod restart;
mod settings;
mod shop;
mod today;

use axum::Router;

use crate::{
    features,
    page::{Page, happened, live},
};

/// All screens.
pub fn routes() -> Router<Page> {
    features::screens()
        .merge(today::routes())
        .merge(happened::routes())
        .merge(data::routes())
        .merge(editing::routes())
        .merge(bring::routes())
        .merge(companies::routes())
        .merge(customer::routes())
        .merge(lending::routes())
        .merge(finding::routes())
        .merge(moving::routes())
        .merge(settings::routes())
        .merge(restart::routes())
        .merge(first::routes())
        .merge(live::routes())
}
