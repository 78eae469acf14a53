//! The screens that combine several features, and the router of the whole page.
//!
//! A screen of a single feature is in that feature's folder.

mod companies;
mod customer;
mod data;
mod editing;
mod finding;
mod first;
mod importing;
mod lending;
mod moving;
mod news;
mod notices;
mod restart;
mod settings;
mod shop;
mod today;

use axum::Router;

use crate::framework::{Page, happened, live};

/// All screens.
pub fn routes() -> Router<Page> {
    Router::new()
        .merge(crate::answers::routes())
        .merge(crate::asks::routes())
        .merge(crate::assistants::routes())
        .merge(crate::bills::routes())
        .merge(crate::breaches::routes())
        .merge(crate::buying::routes())
        .merge(crate::codes::routes())
        .merge(crate::collect::routes())
        .merge(crate::companies::routes())
        .merge(crate::customer_list::routes())
        .merge(crate::customers::routes())
        .merge(crate::daily_backups::routes())
        .merge(crate::domain::routes())
        .merge(crate::files::routes())
        .merge(crate::gifts::routes())
        .merge(crate::grants::routes())
        .merge(crate::insights::routes())
        .merge(crate::mail::routes())
        .merge(crate::mailboxes::routes())
        .merge(crate::markets::routes())
        .merge(crate::pairing::routes())
        .merge(crate::payments::routes())
        .merge(crate::peers::routes())
        .merge(crate::review::routes())
        .merge(crate::rights::routes())
        .merge(crate::rules::routes())
        .merge(crate::selling::routes())
        .merge(crate::terms::routes())
        .merge(today::routes())
        .merge(happened::routes())
        .merge(data::routes())
        .merge(editing::routes())
        .merge(importing::routes())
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
