//! The signed history shared with each peer.

pub mod commands;
pub mod routes;

use allod_api::{EntryJson, VerifiedJson};

use crate::cli::notes::Notes;

super::commands! {
    Log(commands::LogArgs) => commands::log, Notes::items::<EntryJson>().or::<VerifiedJson>("--verify");
}
