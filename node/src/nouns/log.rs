//! The signed history shared with each peer.

pub mod routes;
pub mod verbs;

use self::routes::{EntryJson, VerifiedJson};
use crate::cli::notes::Notes;

super::verbs! {
    Log(verbs::LogArgs) => verbs::log, Notes::items::<EntryJson>().or::<VerifiedJson>("--verify");
}
