//! The logic of the market: [`buying`] for a person, and [`selling`] for a company, whose programs
//! also sell through the `gateway`. [`LOGIC`] adds it to a node.

#[macro_use]
extern crate allod_handlers;
#[macro_use]
extern crate allod_messages;

pub mod buying;
mod gateway;
pub mod selling;

use allod_handlers::server::{Logic, Routes};
use allod_household::insights::contracts::offers::ChosenOffers;
use allod_runtime::computer::spawn;

/// The market's logic. It needs that of the household and of the shop.
pub static LOGIC: Logic = Logic {
    routes: || Routes::from([buying::routes::routes(), selling::routes::routes()]),
    catalogues: &[catalogue!["other"]],
    contributions: &[&gateway::ROUTES, &CHOSEN_OFFERS],
    start: Some(|api| {
        spawn(buying::market_sync::run_scheduler(api.clone()));
        spawn(selling::background::sell_forever(api.clone()));
    }),
    describe_dealings: Some(|api, name, dealings| {
        Box::pin(selling::choices::add_chosen_offers(api, name, dealings))
    }),
    ..Logic::NONE
};

static CHOSEN_OFFERS: ChosenOffers =
    ChosenOffers(|api, books| Box::pin(buying::switches::load_chosen_offers(api, books)));
