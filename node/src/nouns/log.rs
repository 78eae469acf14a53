//! The signed history shared with each peer.

pub mod routes;
pub mod verbs;

super::verbs! {
    Log(verbs::LogArgs) => verbs::log,
}
