//! Paired peers: listing, renaming, forgetting, and resuming after a restore.

pub mod doubts;
pub mod routes;
pub mod verbs;

super::verbs! {
    Peers(verbs::PeersArgs) => verbs::peers,
    Sync(verbs::SyncArgs) => verbs::sync,
    Forget(verbs::ForgetArgs) => verbs::forget,
    Resume(verbs::ResumeArgs) => verbs::resume,
}
