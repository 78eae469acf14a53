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

use allod_protocol::model::target::IS_PHONE_BUILD;

use crate::{
    asks, breaches, devices, domain, file_downloads,
    framework::{
        NewsContext, Routes, Screens, agenda, help, history, live_updates, news::NewsSource,
        parts::locale,
    },
    gifts, grants, pairing, peers, relay_backup, relays, relocation, resume,
    rights::{self, new_request, queue},
    rules, terms, threads,
};

/// The screens that all devices share.
pub struct Shared;

impl Screens for Shared {
    fn routes(&self) -> Routes {
        routes()
    }

    fn default_routes(&self) -> Vec<Routes> {
        let requests = Routes::new()
            .get("/requests/new", new_request::new_request)
            .post("/requests", new_request::send_request);
        vec![requests, Routes::new().get("/move", addresses::show_move)]
    }

    fn news_sources<'c>(&self, reader: &'c NewsContext) -> Vec<NewsSource<'c>> {
        // These are about a person, and read all relationships.
        if locale().for_company {
            return Vec::new();
        }
        news::of_lending(reader)
    }
}

fn routes() -> Routes {
    let routes = Routes::new().merge([
        asks::routes,
        breaches::routes,
        devices::routes,
        domain::routes,
        file_downloads::routes,
        gifts::routes,
        grants::routes,
        relay_backup::routes,
        relays::routes,
        pairing::routes,
        peers::routes,
        relocation::routes,
        resume::routes,
        rights::routes,
        rules::routes,
        terms::routes,
        threads::routes,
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
    routes.merge([queue::routes, live_updates::routes])
}
