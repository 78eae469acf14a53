//! Folders whose files the daemon imports as they appear.

pub mod commands;
mod disk;
mod folders;
mod given_up;
pub mod page;
pub mod routes;
pub mod watcher;

use allod_api::CollectedJson;

use crate::cli::notes::Notes;

super::commands! {
    Collect(commands::CollectArgs) => commands::collect,
        Notes::items::<CollectedJson>().example("allod collect add ~/Downloads");
}
