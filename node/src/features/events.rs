//! Live stream of the node's events.

pub mod commands;
pub mod routes;

use crate::cli::notes::Notes;

super::commands! {
    Watch(commands::WatchArgs) => commands::watch,
        Notes::keys(r#"{"event":"field_changed"|"granted"|"revoked"|"asked"|"peer_online"|…,…}, one a line"#);
}
