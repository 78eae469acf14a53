//! Events as they happen.

pub mod routes;
pub mod verbs;

super::verbs! {
    Watch(verbs::WatchArgs) => verbs::watch,
}
