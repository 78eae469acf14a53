//! Paired peers: listing, renaming and syncing them, and how each is doing.

pub mod domain;
pub mod doubts;
pub mod page;
pub mod routes;
pub mod shown;
pub mod untold;
pub mod verbs;

use self::routes::PeerJson;
use crate::cli::notes::Notes;

super::verbs! {
    Peers(verbs::PeersArgs) => verbs::peers, Notes::items::<PeerJson>().example("allod peers").reminding();
    Sync(verbs::SyncArgs) => verbs::sync, Notes::items::<PeerJson>().reminding();
}
