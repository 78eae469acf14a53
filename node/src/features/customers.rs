//! A company's customers as a table, what they did last, and the files that they were downloaded into.

pub mod commands;
mod downloads;
mod file;
mod merged;
pub mod news;
pub mod page;
pub mod roster;
pub mod routes;
mod rows;
mod shards;
pub mod wording;

use allod_api::{DownloadJson, ListedCustomerJson, WrittenFileJson};

use crate::cli::notes::Notes;

super::commands! {
    Customers(commands::CustomersArgs) => commands::customers,
        Notes::items::<ListedCustomerJson>().or::<WrittenFileJson>("--csv");
    Downloads(commands::DownloadsArgs) => commands::downloads,
        Notes::items::<DownloadJson>().example("allod downloads gone d-27znhewh");
}
