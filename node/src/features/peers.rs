//! Listing, renaming and syncing paired peers, and showing their state.

pub mod commands;

pub mod doubts;
pub mod page;
pub mod routes;
pub mod shown;
pub mod untold;

use allod_api::PeerJson;

use crate::cli::notes::Notes;

super::commands! {
    Peers(commands::PeersArgs) => commands::peers, Notes::items::<PeerJson>().example("allod peers").reminding();
    Sync(commands::SyncArgs) => commands::sync, Notes::items::<PeerJson>().reminding();
}
