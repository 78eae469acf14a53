//! Paired peers: listing, renaming, forgetting, and resuming after a restore.

pub mod doubts;
pub mod routes;
pub mod shown;
pub mod verbs;

use self::routes::{ForgottenJson, PeerJson, ResumedJson};
use crate::cli::notes::Notes;

super::verbs! {
    Peers(verbs::PeersArgs) => verbs::peers, Notes::items::<PeerJson>().example("allod peers").reminding();
    Sync(verbs::SyncArgs) => verbs::sync, Notes::items::<PeerJson>().reminding();
    Forget(verbs::ForgetArgs) => verbs::forget, Notes::json::<ForgottenJson>().example("allod forget 'Corner Shop'");
    Resume(verbs::ResumeArgs) => verbs::resume, Notes::json::<ResumedJson>().example("allod resume 'Corner Shop'");
}
