//! Events as they happen.

pub mod routes;
pub mod verbs;

use crate::cli::notes::Notes;

super::verbs! {
    Watch(verbs::WatchArgs) => verbs::watch,
        Notes::keys(r#"{"event":"field_changed"|"granted"|"revoked"|"asked"|"peer_online"|…,…}, one a line"#);
}
