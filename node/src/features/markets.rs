//! The markets that a person or a company chose, and the clients through which other features call them.

mod carried;
pub mod commands;
pub mod ours;
pub mod page;
pub mod routes;

use allod_api::MarketJson;

use crate::cli::notes::Notes;

super::commands! {
    Market(commands::MarketArgs) => commands::market,
        Notes::items::<MarketJson>().example("allod market add market.example");
    Markets(crate::cli::Page) => commands::markets, Notes::items::<MarketJson>();
}
