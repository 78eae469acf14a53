//! Folders whose files the daemon brings in as they appear.

mod disk;
mod folders;
mod given_up;
pub mod page;
pub mod routes;
pub mod verbs;
pub mod watcher;

use crate::cli::notes::Notes;

super::verbs! {
    Collect(verbs::CollectArgs) => verbs::collect,
        Notes::items::<routes::CollectedJson>().example("allod collect add ~/Downloads");
}
