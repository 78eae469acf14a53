//! A company's review after a restore: its keys and counter codes are off, and no purge is confirmed, until it says so.

pub mod commands;
pub mod page;
pub mod routes;

use allod_api::ReviewJson;

use crate::cli::notes::Notes;

super::commands! {
    Review(commands::ReviewArgs) => commands::review,
        Notes::json::<ReviewJson>().example("allod review --approve systems");
}
