//! The signed history shared with each peer.

pub mod commands;
pub mod routes;

use self::routes::VerifiedJson;
use crate::{api::json::EntryJson, cli::notes::Notes};

super::commands! {
    Log(commands::LogArgs) => commands::log, Notes::items::<EntryJson>().or::<VerifiedJson>("--verify");
}
